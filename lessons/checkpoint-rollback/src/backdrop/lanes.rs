//! Draws a horizontal timeline (lane) for each process. Its states are squares, payments are arrows between lanes, and
//! work that a rollback loses is a thick bar. During a recovery the keeper has a candidate state for each process. Once
//! the candidates are consistent, the recovery line joins them.
//!
//! The keeper is the node that leads a recovery. An orphan is a payment that one candidate has received, but that its
//! sender's candidate has not sent. An interval is the time between two neighbouring states of a lane. Time runs to the
//! right, so comparing two x compares two times. A unit is about a pixel of a phone.

use super::{FILLED, Landmark, NO_RADIUS, PLAIN, Sketch};
use crate::bank::{Sim, keeper, latest_money, money, process, store, total};
use crate::protocol::State;
use crate::view::{CONTROL, MONEY, SAVED, UNDONE, last};
use crate::words::numbered;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Align, Tint};

/// The x of a lane's two ends: the initial state, and the present.
const START: i32 = 44;
const NOW: i32 = 364;
/// With less room than this between checkpoints or lanes, only numbers are written.
const LABEL_ROOM_MIN: i32 = 60;
/// The x of a candidate that is older than all the states that are drawn.
const BEFORE_START: i32 = START - 14;
const NAME_X: i32 = 6;
const HEADLINE_Y: i32 = 10;
const FIRST_LANE_Y: i32 = 52;
const LAST_LANE_Y: i32 = 196;
/// The side of a state's square, and the radius round it that pins and arrows keep clear.
const SQUARE: i32 = 16;
const CLEARANCE: i32 = 12;
/// The width of arrows and of the recovery line.
const STROKE: i32 = 2;

/// The recent states of one process. Its memory comes last, unless a crash has erased it.
struct Lane {
    y: i32,
    /// Each state with its x, oldest first.
    states: Vec<(i32, State)>,
    /// The x of `candidate`.
    candidate_x: Option<i32>,
    /// The state that the keeper has chosen, until the process moves on from it.
    candidate: Option<State>,
}

/// Lays out the lanes, with all checkpoints evenly spaced in order of time. Also returns whether labels fit.
fn lanes(world: &Sim) -> (Vec<Lane>, bool) {
    let bank = world.protocol();
    let checkpoints_max = if bank.processes > 4 { 2 } else { 4 };
    let recent = |id: NodeId| last(&world.slots()[id.index()].disk.checkpoints, checkpoints_max);
    let count_saved_until = |until: u64| -> i32 {
        let all = bank.process_ids().flat_map(recent);
        all.map(|state| i32::from(state.saved_at.0 <= until)).sum()
    };
    let (checkpoint_count, columns_min) = (count_saved_until(u64::MAX), 3);
    let column_gap = (NOW - START) / (checkpoint_count.max(columns_min) + 1);
    let lane_gap = (LAST_LANE_Y - FIRST_LANE_Y) / (i32::from(bank.processes) - 1);
    let mut lanes = Vec::new();
    for id in bank.process_ids() {
        let mut states = Vec::new();
        if recent(id).len() < checkpoints_max {
            states.push((START, bank.initial(id)));
        }
        for state in recent(id) {
            states.push((START + column_gap * count_saved_until(state.saved_at.0), **state));
        }
        let memory = process(world, id).map(|node| node.state);
        states.extend(memory.map(|state| (NOW, state)));
        let reported = keeper(world).and_then(|node| node.reports.get(id.index())?.last());
        let restored = store(world).line.get(id.index()).map(|part| part.state);
        let candidate = reported.map(|state| **state).or(restored.filter(|_| restored == memory));
        let x_of = |state: State| states.iter().find(|(_, drawn)| *drawn == state).map_or(BEFORE_START, |(x, _)| *x);
        let candidate_x = candidate.map(x_of);
        lanes.push(Lane { y: FIRST_LANE_Y + lane_gap * i32::from(id.0), candidate_x, candidate, states });
    }
    (lanes, column_gap.min(lane_gap) >= LABEL_ROOM_MIN)
}

/// Whether the candidates form a recovery line: none has received more than another has sent.
fn is_consistent(lanes: &[Lane]) -> bool {
    let all = || lanes.iter().map(|lane| lane.candidate).enumerate();
    all().all(|(from, sender)| {
        all().all(|(to, receiver)| {
            sender.zip(receiver).is_some_and(|(sender, receiver)| receiver.received[from] <= sender.sent[to])
        })
    })
}

pub fn draw(sketch: &mut Sketch, world: &Sim, lang: Lang) {
    let (lanes, has_labels) = lanes(world);
    let (label_lang, has_line) = (has_labels.then_some(lang), is_consistent(&lanes));
    let (text, tint) = headline(world, &lanes, lang);
    let (bullet, indent) = (8, 14);
    sketch.rect([START, HEADLINE_Y, bullet, bullet], tint, FILLED);
    sketch.landmark(Landmark::Headline, START, HEADLINE_Y, f64::from(bullet));
    sketch.text(START + indent, HEADLINE_Y, Align::Start, &text, tint);
    for (from, (lane, number)) in lanes.iter().zip(1..).enumerate() {
        sketch.text(NAME_X, lane.y, Align::Start, &format!("P{number}"), PLAIN);
        sketch.rect([START.midpoint(NOW), lane.y, NOW - START, 1], PLAIN, FILLED);
        for to in 0..lanes.len() {
            draw_payments(sketch, &lanes, (from, to), label_lang);
        }
        if let Some(next) = lanes.get(from + 1).filter(|_| has_line)
            && let (Some(x), Some(next_x)) = (lane.candidate_x, next.candidate_x)
        {
            draw_elbow(sketch, (x, lane.y), (next_x, next.y), CONTROL);
            let is_last_piece = from + 2 == lanes.len();
            if has_labels && is_last_piece {
                label_recovery_line(sketch, x.min(next_x), lane.y.midpoint(next.y), lang);
            }
        }
        draw_states(sketch, lane, from, has_line, label_lang);
    }
}

/// Names the recovery line, above its horizontal piece that begins at (`left`, `y`). A pin can follow the name.
fn label_recovery_line(sketch: &mut Sketch, left: i32, y: i32, lang: Lang) {
    let (room_needed, indent, text_width) = (130, 24, 102);
    let (text_x, text_y, pin_y) = (left.min(NOW - room_needed) + indent, y - 11, y - 8);
    sketch.text(text_x, text_y, Align::Start, lang.pick("recovery line", "恢复线"), CONTROL);
    sketch.landmark(Landmark::Line, text_x + text_width, pin_y, NO_RADIUS);
}

/// What the balances add up to, or how the search for the line stands.
fn headline(world: &Sim, lanes: &[Lane], lang: Lang) -> (String, Tint) {
    let sum = latest_money(world);
    let (all, orphans) = (total(world), keeper(world).map_or(0, |node| node.orphans));
    // Any state besides the initial and the present one is a checkpoint.
    let has_saved = |lane: &Lane| lane.candidate_x.is_none() && lane.states.len() > 2;
    // `money` is the coins in balances and in transit, or `None` from a crash until all states are restored.
    let text = match (money(world), orphans) {
        (Some((held, 0)), _) if held != all => {
            say!(lang, "Total: {held} coins, not {all}", "总额：{held} 枚，而不是 {all} 枚")
        }
        (Some((held, 0)), _) if !world.protocol().forces && lanes.iter().all(has_saved) => say!(
            lang,
            "Total: {held} coins. Each saves at its own time",
            "总额：{held} 枚。各进程自行择时保存，互不协调"
        ),
        (Some((held, 0)), _) => say!(lang, "Total: {held} coins", "总额：{held} 枚"),
        (Some((held, moving)), _) => {
            say!(lang, "Total: {held} coins + {moving} in transit", "总额：{held} 枚 + 在途 {moving} 枚")
        }
        (None, 0) if sum > all => {
            say!(lang, "The latest states hold {sum} coins, not {all}", "最新的状态共有 {sum} 枚，而不是 {all} 枚")
        }
        (None, 0) => say!(lang, "A crash has erased memory", "崩溃清空了内存"),
        (None, 1) => say!(lang, "An orphan: received, but never sent", "孤儿消息：收到了，却从未发出"),
        (None, _) => say!(
            lang,
            "{orphans} orphans force {orphans} steps back",
            "{orphans} 条孤儿消息，迫使进程回退 {orphans} 步"
        ),
    };
    let adds_up = money(world).is_some_and(|(held, moving)| held + moving == all);
    (text, if adds_up { PLAIN } else { UNDONE })
}

/// Draws the work that a process loses by going back to the state at `x`. At `NOW` it loses none.
fn draw_lost_work(sketch: &mut Sketch, id: usize, (x, y): (i32, i32), label_lang: Option<Lang>) {
    if x < NOW {
        let (bar_end, thickness) = (NOW - SQUARE / 2, 9);
        sketch.rect([x.midpoint(bar_end), y, bar_end - x, thickness], UNDONE, FILLED);
    }
    let (en, zh, tint) = match x {
        NOW => ("work kept", "工作保留", SAVED),
        START => ("all work lost", "工作全部丢失", UNDONE),
        _ => ("work lost", "工作丢失", UNDONE),
    };
    if let Some(lang) = label_lang {
        let (right_margin, below_lane) = (NOW + 30, y + 19);
        sketch.text(right_margin, below_lane, Align::End, lang.pick(en, zh), tint);
    }
    // The pin goes round the present state, or else on the lane near the label.
    let (pin_x_min, pin_x_max) = (NOW - 116, NOW - 46);
    let (pin_x, radius) = if x == NOW { (NOW, f64::from(CLEARANCE)) } else { (x.clamp(pin_x_min, pin_x_max), 10.0) };
    sketch.landmark(Landmark::Work(id), pin_x, y, radius);
}

/// Draws the states of a lane, and the work that its process loses. `label_lang` is `None` if labels do not fit.
fn draw_states(sketch: &mut Sketch, lane: &Lane, id: usize, has_line: bool, label_lang: Option<Lang>) {
    let (y, label_y) = (lane.y, lane.y - 20);
    // Only the lane of a crashed process ends before `NOW`.
    let surviving_x = lane.states.last().map(|(x, _)| *x).filter(|x| *x < NOW);
    let rollback_x = lane.candidate_x.or(surviving_x);
    if let Some(x) = rollback_x {
        // That work is kept is certain only once the recovery line is found.
        draw_lost_work(sketch, id, (x, y), label_lang.filter(|_| has_line || x < NOW));
    }
    for &(x, state) in &lane.states {
        let (en, zh, tint) = match x {
            START => ("start", "初始", SAVED),
            NOW => ("now", "当前", MONEY),
            _ if rollback_x.is_some_and(|rollback_x| x > rollback_x) => ("discarded", "已作废", UNDONE),
            _ => ("checkpoint", "检查点", SAVED),
        };
        let name = label_lang.map_or("", |lang| lang.pick(en, zh));
        let (is_saved, is_candidate) = (x != NOW, lane.candidate_x == Some(x));
        sketch.rect([x, y, SQUARE, SQUARE], tint, is_saved);
        if has_line && id > 0 && is_candidate {
            // The recovery line comes down from the lane above, where the label would be.
            let left_of_line = x - 5;
            sketch.text(left_of_line, label_y, Align::End, &state.balance.to_string(), tint);
        } else if !has_line || is_candidate {
            let text = numbered(name, state.balance);
            sketch.text(x, label_y, Align::Middle, text.trim_start(), tint);
        } else if label_lang.is_some() && lane.candidate_x < Some(x) {
            // Once the line is found, only the balances on it matter.
            sketch.text(x, label_y, Align::Middle, name, tint);
        }
        if is_saved {
            sketch.landmark(Landmark::Checkpoint(id), x, y, f64::from(CLEARANCE));
        }
    }
}

/// A line that runs vertically from both ends, with a horizontal piece in the middle.
fn draw_elbow(sketch: &mut Sketch, (x1, y1): (i32, i32), (x2, y2): (i32, i32), tint: Tint) {
    let y = y1.midpoint(y2);
    sketch.rect([x1, y1.midpoint(y), STROKE, (y1 - y).abs()], tint, FILLED);
    sketch.rect([x1.midpoint(x2), y, (x1 - x2).abs() + STROKE, STROKE], tint, FILLED);
    sketch.rect([x2, y2.midpoint(y), STROKE, (y2 - y).abs()], tint, FILLED);
}

/// One arrow for all payments between an interval of the sender and an interval of the receiver. A channel numbers
/// its payments, so each interval has a range of numbers. Two intervals share a payment if their ranges overlap.
fn draw_payments(sketch: &mut Sketch, lanes: &[Lane], (from, to): (usize, usize), label_lang: Option<Lang>) {
    let (sender, receiver) = (&lanes[from], &lanes[to]);
    let (towards_sender, head) = if from < to { (-1, "▼") } else { (1, "▲") };
    // These shifts keep opposite arrows and their labels apart, and clear of the labels of checkpoints.
    let (arrow_shift_x, label_shift_y) = (4 * towards_sender - 8, 7 * towards_sender);
    let (tip_gap, label_gap) = (10, 10);
    let saved = sender.states.iter().filter(|(x, _)| *x < NOW);
    for (index, (send_start, before)) in saved.enumerate() {
        // A crashed sender's last interval has no final state, so any later payment belongs to it.
        let next = sender.states.get(index + 1);
        let (send_end, sent_by_end) = next.map_or((NOW, u32::MAX), |(x, state)| (*x, state.sent[to]));
        for pair in receiver.states.windows(2) {
            let ((receive_start, old), (receive_end, new)) = (&pair[0], &pair[1]);
            let share_a_payment = before.sent[to].max(old.received[from]) < sent_by_end.min(new.received[from]);
            if !share_a_payment {
                continue;
            }
            // The arrow aims for the middle of the intervals' overlap, but each end stays within its own interval.
            let x = send_end.min(*receive_end).midpoint(*send_start.max(receive_start)) + arrow_shift_x;
            let tail_x = x.max(send_start + CLEARANCE).min(send_end - CLEARANCE);
            let tip_x = x.max(receive_start + CLEARANCE).min(receive_end - CLEARANCE);
            let sender_remembers = sender.candidate_x.is_none_or(|x| x > *send_start);
            let (en, zh, tint) = if sender_remembers {
                ("pays", "付款", MONEY)
            } else if receiver.candidate_x >= Some(*receive_end) {
                // The keeper has not yet found this orphan: its receiver has not moved back.
                ("forgotten", "被忘记", MONEY)
            } else {
                ("orphan", "孤儿", UNDONE)
            };
            let (tip_y, middle_y) = (receiver.y + tip_gap * towards_sender, sender.y.midpoint(receiver.y));
            draw_elbow(sketch, (tail_x, sender.y), (tip_x, tip_y), tint);
            sketch.text(tip_x, tip_y, Align::Middle, head, tint);
            if let Some(lang) = label_lang {
                let label_x = tail_x.max(tip_x) + label_gap;
                sketch.text(label_x, middle_y + label_shift_y, Align::Start, lang.pick(en, zh), tint);
            }
            let (pin_x, pin_y) = (tip_x - 8, middle_y - 5);
            sketch.landmark(Landmark::Arrow(from, to), pin_x, pin_y, NO_RADIUS);
        }
    }
}
