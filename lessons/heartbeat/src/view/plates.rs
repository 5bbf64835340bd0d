//! The stage in words: where the nodes stand, and what their plates say.

use super::super::HeartbeatLesson;
use super::super::properties::watched;
use super::super::story::{phi, runs, silence_us};
use super::{ALIVE, SUSPECTED, group};
use crate::protocol::{Accrual, Heartbeat, LocalUs, Monitor, Node, Watched};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::scene::{Cell, Fact, Form, Piece, Spot, Zone, decimal};
use kit::session::Picture;

/// The monitors stand above their servers. A phone has no room for five in a row, so the outer two move up.
pub fn zones(heartbeat: &Heartbeat, lang: Lang) -> Vec<Zone> {
    let (count, all) = (heartbeat.servers, heartbeat.server_ids());
    if heartbeat.swim.is_some() {
        return vec![group::zone(count, lang)];
    }
    let width = if heartbeat.monitors == 1 { 360.0 } else { 176.0 };
    let mut zones = vec![
        Zone::of(Form::Line, heartbeat.monitor_ids())
            .on_laptop(Spot::on_stage().x(0.15..=0.85).y(0.0).box_width_px(370.0).box_rows(3))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(width).box_rows(3)),
    ];
    let row = |left, right| Spot::on_stage().x(left..=right).y(1.0).box_width_px(160.0).box_rows(2);
    let low = |y| Spot::on_stage().x(0.0..=1.0).y(y).box_width_px(115.0).box_rows(1);
    match count {
        ..=3 => zones.push(Zone::of(Form::Line, all).on_laptop(row(0.0, 1.0)).on_phone(low(1.0))),
        4 | 5 => {
            let (last, step) = (count - 1, 1.0 / f64::from(count - 1));
            zones.push(Zone::of(Form::Line, [NodeId(0), NodeId(last)]).on_laptop(row(0.0, 1.0)).on_phone(low(0.66)));
            zones.push(Zone::of(Form::Line, (1..last).map(NodeId)).on_laptop(row(step, 1.0 - step)).on_phone(low(1.0)));
        }
        _ => zones.push(
            Zone::of(Form::Grid, all)
                .on_laptop(Spot::on_stage().x(0.0..=1.0).y(0.66..=1.0).box_width_px(116.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.6..=1.0).box_width_px(68.0)),
        ),
    }
    zones
}

pub fn facts(world: &World<Heartbeat>, id: NodeId, lang: Lang) -> Vec<Fact> {
    match world.node(id) {
        Some(Node::Member(member)) => group::facts(id, member, lang),
        Some(Node::Monitor(monitor)) => of_monitor(world, id, monitor, lang),
        _ if id < world.protocol().monitor() => of_server(world, id, lang),
        _ => Vec::new(),
    }
}

/// A fact without a label. It fits a narrow plate, and stays while the node is down.
pub fn bare(id: &'static str, piece: Piece) -> Fact {
    Fact::new(id, "", vec![piece])
}

fn local(span: Micros) -> LocalUs {
    LocalUs::try_from(span.0).unwrap_or(LocalUs::MAX)
}

pub fn span(us: LocalUs) -> String {
    match us / 1_000 {
        ms @ ..1_000 => format!("{ms} ms"),
        ms => format!("{}.{} s", ms / 1_000, ms / 100 % 10),
    }
}

pub fn clock(world: &World<Heartbeat>, id: NodeId) -> LocalUs {
    let slot = world.slot(id);
    slot.map_or(0, |slot| local(slot.clock.monotonic(world.now())))
}

pub fn is_suspected(world: &World<Heartbeat>, id: NodeId) -> bool {
    let mut monitors = world.protocol().monitor_ids();
    monitors.any(|monitor| watched(world, monitor, id).is_some_and(|it| !it.trusted))
}

/// Whether a monitor has ended a suspicion within the last timeout.
fn is_back(world: &World<Heartbeat>, monitor: NodeId, seen: &Watched) -> bool {
    let ago = clock(world, monitor) - seen.since;
    seen.trusted && seen.since > 0 && (0..local(world.protocol().timeout())).contains(&ago)
}

/// What the monitor knows of a server stands on that server's plate, where it can be compared with the truth.
fn of_server(world: &World<Heartbeat>, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (heartbeat, mut facts) = (world.protocol(), Vec::new());
    let server = world.node(id).and_then(Node::server);
    let views = server.into_iter().flat_map(|server| &server.monitors);
    for (monitor, _) in heartbeat.monitor_ids().zip(views).filter(|it| !it.1.trusted) {
        let name = HeartbeatLesson::name(world, monitor);
        let words = say!(lang, "suspects {name}", "怀疑 {name}");
        facts.push(bare("view", Piece::Chip(words, SUSPECTED)));
    }
    let mut monitors = heartbeat.monitor_ids();
    let Some((monitor, seen)) = monitors.find_map(|it| Some((it, watched(world, it, id)?))) else {
        return facts;
    };
    let is_back = is_back(world, monitor, seen);
    let verdict = match is_suspected(world, id) {
        true => Piece::Chip(say!(lang, "suspected", "被怀疑"), SUSPECTED),
        false if is_back => Piece::Good(say!(lang, "trusted again", "重获信任")),
        false => Piece::Good(say!(lang, "trusted", "受信任")),
    };
    facts.insert(0, bare("verdict", verdict));
    // A server that has restarted is heard long before it has run for a timeout.
    let when_back = clock(world, id) - (clock(world, monitor) - seen.since);
    let has_run = server.is_some_and(|it| when_back - it.booted_at > local(heartbeat.timeout()));
    if is_back && has_run && seen.newest.is_some() {
        let words = say!(lang, "a false alarm", "刚才是误报");
        facts.push(bare("alarm", Piece::Words(words)));
    }
    let words = match &heartbeat.accrual {
        _ if seen.heard_at.is_none() => say!(lang, "not heard yet", "尚无心跳"),
        Some(Accrual { threshold, .. }) => match phi(world, monitor, id) {
            phi if phi < f64::from(*threshold) => format!("φ = {}", decimal(phi, 1)),
            _ => format!("φ ≥ {threshold}"),
        },
        None => match Micros(silence_us(world, monitor, id)) {
            // The timeout runs from when the last heartbeat was due, which may be before it came.
            silence if !seen.trusted && silence < heartbeat.timeout() => {
                say!(lang, "timed out", "已超时")
            }
            silence => say!(lang, "silent {}", "静默 {}", span(local(silence))),
        },
    };
    facts.push(bare("silence", Piece::Words(words)));
    facts
}

fn of_monitor(world: &World<Heartbeat>, id: NodeId, monitor: &Monitor, lang: Lang) -> Vec<Fact> {
    let heartbeat = world.protocol();
    let servers = || heartbeat.server_ids().zip(&monitor.servers);
    let list = |name, label, trusted: bool| {
        let cell = |(of, _): (NodeId, _)| Cell {
            label: format!("S{of}"),
            tint: if trusted { ALIVE } else { SUSPECTED },
            solid: true,
        };
        let found = servers().filter(|(_, seen)| seen.trusted == trusted);
        let cells: Vec<Cell> = found.map(cell).collect();
        match cells.is_empty() {
            true => Fact::words(name, label, lang.pick("nobody", "无")),
            false => Fact::new(name, label, vec![Piece::Cells(cells, 0)]),
        }
    };
    let suspects = list("suspects", lang.pick("suspects", "怀疑"), false);
    let Some(accrual) = &heartbeat.accrual else {
        let timeout = span(local(heartbeat.timeout()));
        let words = say!(lang, "{timeout} of silence", "静默 {timeout}");
        return vec![
            list("trusts", lang.pick("trusts", "信任"), true),
            suspects,
            Fact::words("timeout", lang.pick("timeout", "超时"), words),
        ];
    };
    // There is room for what it has learned of one server: the one that something has happened to.
    let mut eventful = servers().filter(|(of, seen)| !runs(world, *of) || is_back(world, id, seen));
    let shown = eventful.next().or_else(|| servers().next());
    let mut facts = shown.map_or_else(Vec::new, |it| learned(heartbeat, accrual, it, lang));
    if monitor.trusted() < heartbeat.servers {
        // Beside a suspicion, the timeout matters more than the intervals.
        facts.sort_by_key(|fact| fact.id == "intervals");
        facts.insert(0, suspects);
    }
    facts
}

fn learned(heartbeat: &Heartbeat, accrual: &Accrual, (of, seen): (NodeId, &Watched), lang: Lang) -> Vec<Fact> {
    let timeout = span(accrual.patience(&seen.intervals));
    let (mean, deviation) = accrual.usual(&seen.intervals);
    let steady = accrual.deadline(local(heartbeat.interval), local(accrual.least_deviation));
    let mut facts = vec![
        Fact::words(
            "intervals",
            lang.pick("usual interval", "通常的心跳间隔"),
            format!("S{of}: {} ± {} ms", mean / 1_000, deviation / 1_000),
        ),
        Fact::words("timeout", lang.pick("learned timeout", "学到的超时"), format!("S{of}: {timeout}")),
        Fact::words(
            "threshold",
            lang.pick("threshold for suspicion", "怀疑的阈值"),
            format!("φ = {}", accrual.threshold),
        ),
        Fact::words("steady", lang.pick("timeout on a steady network", "网络稳定时的超时"), span(steady)),
    ];
    // The gap that has just ended caused a suspicion. Had it been learned, the last interval would be that long.
    let is_usual = seen.intervals.split_last().is_some_and(|(last, before)| *last < accrual.patience(before));
    if seen.trusted && seen.heard_at == Some(seen.since) && is_usual {
        let words = say!(lang, "not learned", "不参与学习");
        facts.insert(0, Fact::new("gap", lang.pick("the long outage", "长时间的中断"), vec![Piece::Good(words)]));
    }
    facts
}
