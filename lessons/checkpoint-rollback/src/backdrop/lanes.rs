//! Draws a horizontal timeline (lane) for each process. Its states are squares, payments are arrows between lanes, and
//! work that a rollback loses is a thick bar. During a recovery the keeper has a candidate state for each process. Once
//! the candidates are consistent, the recovery line joins them. Coordinates are about pixels of a phone.

use super::{Landmark, PLAIN, Sketch};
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

/// The recent states of one process. Its memory comes last, unless a crash has erased it.
struct Lane {
    y: i32,
    /// Each state with its x, oldest first.
    states: Vec<(i32, State)>,
    /// The x of `candidate`.
    line: Option<i32>,
    /// The state that the keeper has chosen, until the process moves on from it.
    candidate: Option<State>,
}

/// Lays out the lanes, with all checkpoints evenly spaced in order of time. Also returns whether labels fit.
fn lanes(world: &Sim) -> (Vec<Lane>, bool) {
    let bank = world.protocol();
    let shown = if bank.processes > 4 { 2 } else { 4 };
    let recent = |id: NodeId| last(&world.slots()[id.index()].disk.checkpoints, shown);
    let saved_by = |until: u64| -> i32 {
        let all = bank.process_ids().flat_map(recent);
        all.map(|state| i32::from(state.saved_at.0 <= until)).sum()
    };
    let pitch = (NOW - START) / (saved_by(u64::MAX).max(3) + 1);
    let lane_gap = 144 / (i32::from(bank.processes) - 1);
    let mut lanes = Vec::new();
    for id in bank.process_ids() {
        let mut states = Vec::new();
        if recent(id).len() < shown {
            states.push((START, bank.initial(id)));
        }
        for state in recent(id) {
            states.push((START + pitch * saved_by(state.saved_at.0), **state));
        }
        let memory = process(world, id).map(|node| node.state);
        states.extend(memory.map(|state| (NOW, state)));
        let candidate = keeper(world).and_then(|node| node.reports.get(id.index())?.last());
        let restored = store(world).line.get(id.index()).map(|part| part.state);
        let chosen = candidate.map(|state| **state);
        let line = chosen.or(restored.filter(|_| restored == memory));
        let find_drawn = |state| states.iter().find(|it| it.1 == state);
        lanes.push(Lane {
            y: 52 + lane_gap * i32::from(id.0),
            line: line.map(|state| find_drawn(state).map_or(START - 14, |it| it.0)),
            candidate: line,
            states,
        });
    }
    (lanes, pitch.min(lane_gap) >= LABEL_ROOM_MIN)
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
    sketch.rect([START, 10, 8, 8], tint, true);
    sketch.landmark(Landmark::Headline, START, 10, 8.0);
    sketch.text(START + 14, 10, Align::Start, &text, tint);
    for (from, (lane, number)) in lanes.iter().zip(1..).enumerate() {
        sketch.text(6, lane.y, Align::Start, &format!("P{number}"), PLAIN);
        sketch.rect([START.midpoint(NOW), lane.y, NOW - START, 1], PLAIN, true);
        for to in 0..lanes.len() {
            draw_payments(sketch, &lanes, (from, to), label_lang);
        }
        if let Some(next) = lanes.get(from + 1).filter(|_| has_line)
            && let (Some(x), Some(below)) = (lane.line, next.line)
        {
            draw_elbow(sketch, (x, lane.y), (below, next.y), CONTROL);
            if has_labels && from + 2 == lanes.len() {
                let (x, y) = (x.min(below).min(NOW - 130), lane.y.midpoint(next.y));
                let name = lang.pick("recovery line", "恢复线");
                sketch.text(x + 24, y - 11, Align::Start, name, CONTROL);
                sketch.landmark(Landmark::Line, x + 126, y - 8, 0.0);
            }
        }
        draw_states(sketch, lane, from, has_line, label_lang);
    }
}

/// What the balances add up to, or how the search for the line stands.
fn headline(world: &Sim, lanes: &[Lane], lang: Lang) -> (String, Tint) {
    let sum = latest_money(world);
    let (all, orphans) = (total(world), keeper(world).map_or(0, |node| node.orphans));
    let has_saved = |lane: &Lane| lane.line.is_none() && lane.states.len() > 2;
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

/// Draws the states of a lane, and the work that its process loses. `label_lang` is `None` if labels do not fit.
fn draw_states(sketch: &mut Sketch, lane: &Lane, id: usize, has_line: bool, label_lang: Option<Lang>) {
    let y = lane.y;
    let last_saved_x = lane.states.last().map(|it| it.0).filter(|x| *x < NOW);
    let rollback_x = lane.line.or(last_saved_x);
    if let Some(x) = rollback_x {
        if x < NOW {
            sketch.rect([x.midpoint(NOW - 8), y, NOW - 8 - x, 9], UNDONE, true);
        }
        let (en, zh, tint) = match x {
            NOW => ("work kept", "工作保留", SAVED),
            START => ("all work lost", "工作全部丢失", UNDONE),
            _ => ("work lost", "工作丢失", UNDONE),
        };
        if let Some(lang) = label_lang.filter(|_| has_line || x < NOW) {
            sketch.text(NOW + 30, y + 19, Align::End, lang.pick(en, zh), tint);
        }
        let (middle, radius) = if x == NOW { (NOW, 12.0) } else { (x.clamp(NOW - 116, NOW - 46), 10.0) };
        sketch.landmark(Landmark::Work(id), middle, y, radius);
    }
    for &(x, state) in &lane.states {
        let (en, zh, tint) = match x {
            START => ("start", "初始", SAVED),
            NOW => ("now", "当前", MONEY),
            _ if rollback_x.is_some_and(|rollback_x| x > rollback_x) => ("discarded", "已作废", UNDONE),
            _ => ("checkpoint", "检查点", SAVED),
        };
        let name = label_lang.map_or("", |lang| lang.pick(en, zh));
        sketch.rect([x, y, 16, 16], tint, x != NOW);
        if has_line && id > 0 && lane.line == Some(x) {
            // The recovery line passes through the place of the words.
            sketch.text(x - 5, y - 20, Align::End, &state.balance.to_string(), tint);
        } else if !has_line || lane.line == Some(x) {
            let text = numbered(name, state.balance);
            sketch.text(x, y - 20, Align::Middle, text.trim_start(), tint);
        } else if label_lang.is_some() && lane.line < Some(x) {
            // Once the line is found, only the balances on it matter.
            sketch.text(x, y - 20, Align::Middle, name, tint);
        }
        if x != NOW {
            sketch.landmark(Landmark::Checkpoint(id), x, y, 12.0);
        }
    }
}

/// A line that runs vertically from both ends, with a horizontal piece in the middle.
fn draw_elbow(sketch: &mut Sketch, (x1, y1): (i32, i32), (x2, y2): (i32, i32), tint: Tint) {
    let y = y1.midpoint(y2);
    sketch.rect([x1, y1.midpoint(y), 2, (y1 - y).abs()], tint, true);
    sketch.rect([x1.midpoint(x2), y, (x1 - x2).abs() + 2, 2], tint, true);
    sketch.rect([x2, y2.midpoint(y), 2, (y2 - y).abs()], tint, true);
}

/// One arrow for all payments between an interval of the sender and an interval of the receiver.
fn draw_payments(sketch: &mut Sketch, lanes: &[Lane], (from, to): (usize, usize), label_lang: Option<Lang>) {
    let (sender, receiver) = (&lanes[from], &lanes[to]);
    let (side, head) = if from < to { (-1, "▼") } else { (1, "▲") };
    let saved = sender.states.iter().filter(|it| it.0 < NOW);
    for (index, (left, before)) in saved.enumerate() {
        let next = sender.states.get(index + 1);
        let (right, sent) = next.map_or((NOW, u32::MAX), |it| (it.0, it.1.sent[to]));
        for pair in receiver.states.windows(2) {
            let ((start, old), (end, new)) = (&pair[0], &pair[1]);
            // Skip the pair unless some payment was both sent in the one interval and received in the other.
            if before.sent[to].max(old.received[from]) >= sent.min(new.received[from]) {
                continue;
            }
            // The offset keeps opposite arrows apart, and clear of the words above the checkpoints.
            let x = right.min(*end).midpoint(*left.max(start)) + 4 * side - 8;
            let x1 = x.max(left + 12).min(right - 12);
            let x2 = x.max(start + 12).min(end - 12);
            let (en, zh, tint) = match sender.line {
                line if line.is_none_or(|line| line > *left) => ("pays", "付款", MONEY),
                // The keeper has not yet found this orphan: its receiver has not moved back.
                _ if receiver.line >= Some(*end) => ("forgotten", "被忘记", MONEY),
                _ => ("orphan", "孤儿", UNDONE),
            };
            let (tip, y) = (receiver.y + 10 * side, sender.y.midpoint(receiver.y));
            draw_elbow(sketch, (x1, sender.y), (x2, tip), tint);
            sketch.text(x2, tip, Align::Middle, head, tint);
            if let Some(lang) = label_lang {
                let x = x1.max(x2) + 10;
                // Payments that cross have their words one above the other.
                sketch.text(x, y + 7 * side, Align::Start, lang.pick(en, zh), tint);
            }
            sketch.landmark(Landmark::Arrow(from, to), x2 - 8, y - 5, 0.0);
        }
    }
}
