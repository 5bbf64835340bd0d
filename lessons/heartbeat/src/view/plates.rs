//! The layout of monitors and servers, and the facts on their plates: who is trusted, for how long it has been silent,
//! and what the timeout is.
//!
//! A view (`Watched`) is what one node knows of another. `since` is when trust last changed, by the watcher's clock.
//! With `accrual`, the monitor learns each server's timeout from the intervals between heartbeats (the φ detector).
//!
//! In the layout, `x` and `y` run from 0 at the stage's left and top to 1, and `box_rows` is the room for facts.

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
    let monitor_phone_px = if heartbeat.monitors == 1 { 360.0 } else { 176.0 };
    let mut zones = vec![
        Zone::of(Form::Line, heartbeat.monitor_ids())
            .on_laptop(Spot::on_stage().x(0.15..=0.85).y(0.0).box_width_px(370.0).box_rows(3))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(monitor_phone_px).box_rows(3)),
    ];
    let laptop_row = Spot::on_stage().y(1.0).box_width_px(160.0).box_rows(2);
    let phone_row = Spot::on_stage().x(0.0..=1.0).box_width_px(115.0).box_rows(1);
    match count {
        ..=3 => zones.push(Zone::of(Form::Line, all).on_laptop(laptop_row.x(0.0..=1.0)).on_phone(phone_row.y(1.0))),
        4 | 5 => {
            let (last, spacing) = (count - 1, 1.0 / f64::from(count - 1));
            zones.push(
                Zone::of(Form::Line, [NodeId(0), NodeId(last)])
                    .on_laptop(laptop_row.x(0.0..=1.0))
                    .on_phone(phone_row.y(0.66)),
            );
            zones.push(
                Zone::of(Form::Line, (1..last).map(NodeId))
                    .on_laptop(laptop_row.x(spacing..=1.0 - spacing))
                    .on_phone(phone_row.y(1.0)),
            );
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
        Some(Node::Monitor(monitor)) => monitor_facts(world, id, monitor, lang),
        // Servers have the ids below the monitors'. They have facts even while they are down.
        _ if id < world.protocol().monitor() => server_facts(world, id, lang),
        _ => Vec::new(),
    }
}

/// A fact without a label. It fits a narrow plate, and stays while the node is down.
pub fn unlabelled_fact(id: &'static str, piece: Piece) -> Fact {
    Fact::new(id, "", vec![piece])
}

fn signed_us(span: Micros) -> LocalUs {
    LocalUs::try_from(span.0).unwrap_or(LocalUs::MAX)
}

/// A duration as text, such as `350 ms` or `1.2 s`.
pub fn span(us: LocalUs) -> String {
    match us / 1_000 {
        ms @ ..1_000 => format!("{ms} ms"),
        ms => format!("{}.{} s", ms / 1_000, ms / 100 % 10),
    }
}

/// The reading of a node's monotonic clock.
pub fn clock(world: &World<Heartbeat>, id: NodeId) -> LocalUs {
    let slot = world.slot(id);
    slot.map_or(0, |slot| signed_us(slot.clock.monotonic(world.now())))
}

pub fn is_suspected(world: &World<Heartbeat>, id: NodeId) -> bool {
    let mut monitors = world.protocol().monitor_ids();
    monitors.any(|monitor| watched(world, monitor, id).is_some_and(|it| !it.trusted))
}

/// Whether a monitor has ended a suspicion within the last timeout.
fn is_trusted_again(world: &World<Heartbeat>, monitor: NodeId, view: &Watched) -> bool {
    let ago = clock(world, monitor) - view.since;
    let has_ever_changed = view.since > 0;
    view.trusted && has_ever_changed && (0..signed_us(world.protocol().timeout())).contains(&ago)
}

/// What the monitor knows of a server stands on that server's plate, where it can be compared with the truth.
fn server_facts(world: &World<Heartbeat>, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (heartbeat, mut facts) = (world.protocol(), Vec::new());
    let server = world.node(id).and_then(Node::server);
    let views = server.into_iter().flat_map(|server| &server.monitors);
    for (monitor, _) in heartbeat.monitor_ids().zip(views).filter(|(_, view)| !view.trusted) {
        let name = HeartbeatLesson::name(world, monitor);
        let words = say!(lang, "suspects {name}", "怀疑 {name}");
        facts.push(unlabelled_fact("view", Piece::Chip(words, SUSPECTED)));
    }
    let mut monitors = heartbeat.monitor_ids();
    let Some((monitor, view)) = monitors.find_map(|it| Some((it, watched(world, it, id)?))) else {
        return facts;
    };
    let is_trusted_again = is_trusted_again(world, monitor, view);
    let verdict = match is_suspected(world, id) {
        true => Piece::Chip(say!(lang, "suspected", "被怀疑"), SUSPECTED),
        false if is_trusted_again => Piece::Good(say!(lang, "trusted again", "重获信任")),
        false => Piece::Good(say!(lang, "trusted", "受信任")),
    };
    facts.insert(0, unlabelled_fact("verdict", verdict));
    // The suspicion was a false alarm if the server had run for more than a timeout when it was trusted again. A
    // restarted server is heard much sooner. These times are on the server's clock.
    let server_now = clock(world, id);
    let trusted_for = clock(world, monitor) - view.since;
    let trusted_again_at = server_now - trusted_for;
    let ran_throughout = server.is_some_and(|it| trusted_again_at - it.booted_at > signed_us(heartbeat.timeout()));
    if is_trusted_again && ran_throughout && view.newest.is_some() {
        let words = say!(lang, "a false alarm", "刚才是误报");
        facts.push(unlabelled_fact("alarm", Piece::Words(words)));
    }
    let words = match &heartbeat.accrual {
        _ if view.heard_at.is_none() => say!(lang, "not heard yet", "尚无心跳"),
        Some(Accrual { threshold, .. }) => match phi(world, monitor, id) {
            phi if phi < f64::from(*threshold) => format!("φ = {}", decimal(phi, 1)),
            _ => format!("φ ≥ {threshold}"),
        },
        None => match Micros(silence_us(world, monitor, id)) {
            // The timeout runs from when the last heartbeat was due, which may be before it came.
            silence if !view.trusted && silence < heartbeat.timeout() => {
                say!(lang, "timed out", "已超时")
            }
            silence => say!(lang, "silent {}", "静默 {}", span(signed_us(silence))),
        },
    };
    facts.push(unlabelled_fact("silence", Piece::Words(words)));
    facts
}

fn monitor_facts(world: &World<Heartbeat>, id: NodeId, monitor: &Monitor, lang: Lang) -> Vec<Fact> {
    let heartbeat = world.protocol();
    let servers = || heartbeat.server_ids().zip(&monitor.servers);
    let servers_where_trusted_is = |name, label, trusted: bool| {
        let cell = |(server, _): (NodeId, _)| Cell {
            label: format!("S{server}"),
            tint: if trusted { ALIVE } else { SUSPECTED },
            solid: true,
        };
        let found = servers().filter(|(_, view)| view.trusted == trusted);
        let cells: Vec<Cell> = found.map(cell).collect();
        match cells.is_empty() {
            true => Fact::words(name, label, lang.pick("nobody", "无")),
            false => Fact::new(name, label, vec![Piece::Cells(cells, 0)]),
        }
    };
    let suspects = servers_where_trusted_is("suspects", lang.pick("suspects", "怀疑"), false);
    let Some(accrual) = &heartbeat.accrual else {
        let timeout = span(signed_us(heartbeat.timeout()));
        let words = say!(lang, "{timeout} of silence", "静默 {timeout}");
        return vec![
            servers_where_trusted_is("trusts", lang.pick("trusts", "信任"), true),
            suspects,
            Fact::words("timeout", lang.pick("timeout", "超时"), words),
        ];
    };
    // The plate has room for the statistics of one server. Prefer one that is not running or has just regained trust.
    let mut eventful = servers().filter(|(server, view)| !runs(world, *server) || is_trusted_again(world, id, view));
    let shown = eventful.next().or_else(|| servers().next());
    let mut facts = shown.map_or_else(Vec::new, |it| accrual_facts(heartbeat, accrual, it, lang));
    if monitor.trusted() < heartbeat.servers {
        // The suspects take a row, so the intervals move to the end, where they may be cut off.
        facts.sort_by_key(|fact| fact.id == "intervals");
        facts.insert(0, suspects);
    }
    facts
}

/// What the φ detector has learned about one server.
fn accrual_facts(
    heartbeat: &Heartbeat,
    accrual: &Accrual,
    (server, view): (NodeId, &Watched),
    lang: Lang,
) -> Vec<Fact> {
    let timeout = span(accrual.patience(&view.intervals));
    let (mean, deviation) = accrual.usual(&view.intervals);
    let steady = accrual.deadline(signed_us(heartbeat.interval), signed_us(accrual.least_deviation));
    let mut facts = vec![
        Fact::words(
            "intervals",
            lang.pick("usual interval", "通常的心跳间隔"),
            format!("S{server}: {} ± {} ms", mean / 1_000, deviation / 1_000),
        ),
        Fact::words("timeout", lang.pick("learned timeout", "学到的超时"), format!("S{server}: {timeout}")),
        Fact::words(
            "threshold",
            lang.pick("threshold for suspicion", "怀疑的阈值"),
            format!("φ = {}", accrual.threshold),
        ),
        Fact::words("steady", lang.pick("timeout on a steady network", "网络稳定时的超时"), span(steady)),
    ];
    // If a heartbeat ends a suspicion, yet the last learned interval is short, the detector has skipped the outage.
    let is_last_interval_short =
        view.intervals.split_last().is_some_and(|(last, before)| *last < accrual.patience(before));
    let last_heartbeat_ended_suspicion = view.trusted && view.heard_at == Some(view.since);
    if last_heartbeat_ended_suspicion && is_last_interval_short {
        let words = say!(lang, "not learned", "不参与学习");
        facts.insert(0, Fact::new("gap", lang.pick("the long outage", "长时间的中断"), vec![Piece::Good(words)]));
    }
    facts
}
