//! The picture: plates show what each node knows, and the chart compares that with true time.
//!
//! T is the time server. A server's `sample` is its last measurement against T, from which it gets an estimate of the
//! time and an interval around it. Positions are fractions of the stage, from its upper left corner.

use crate::ClockSyncLesson;
use crate::chart::{AREA, Chart};
use crate::clocks::{bound_ms, client, estimate_us, interval, ms, server, waited_us, wall_us};
use crate::protocol::{CLIENT, Client, ClockSync, S1, S2, Server, TIME, Timer};
use crate::words::{colour, signed, stamp_chip};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Fact, Form, NodeKind, Pictogram, Piece, Spot, Zone};
use kit::session::{Backdrop, Lesson, NodeFacts, Params, Picture};
use kit::{can_talk, key_of, memory_row, timer_arc};

impl Picture for ClockSyncLesson {
    type Memo = ();
    const SHOWS_CLOCKS: bool = true;

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let chart = Zone::of(Form::Backdrop(AREA), []).on_phone(Spot::on_stage().x(0.0..=1.0).y(0.66..=1.0));
        if !Self::protocol(params).has_writes {
            // T is on the left and S1 on the right, above the chart. On a phone, S1 is also lower than T.
            return vec![
                Zone::of(Form::Line, [TIME])
                    .on_laptop(Spot::on_stage().x(0.0).y(0.139).box_width_px(210.0).box_rows(1))
                    .on_phone(Spot::on_stage().x(0.0).y(0.0).box_width_px(164.0).box_rows(1)),
                Zone::of(Form::Line, [S1])
                    .on_laptop(Spot::on_stage().x(1.0).y(0.0).box_width_px(210.0).box_rows(4))
                    .on_phone(Spot::on_stage().x(1.0).y(0.47).box_width_px(164.0).box_rows(3)),
                chart.on_laptop(Spot::on_stage().x(0.1..=0.9).y(0.42..=1.0)),
            ];
        }
        // Two rows of two nodes. The chart is to their right on a laptop, and below them on a phone.
        let laptop_row = Spot::on_stage().x(0.0..=0.4).box_width_px(200.0).box_rows(2);
        let phone_row = Spot::on_stage().x(0.0..=1.0).box_width_px(170.0).box_rows(2);
        vec![
            Zone::of(Form::Line, [CLIENT, TIME]).on_laptop(laptop_row.y(0.02)).on_phone(phone_row.y(0.0)),
            Zone::of(Form::Line, [S1, S2]).on_laptop(laptop_row.y(1.0)).on_phone(phone_row.y(0.52)),
            chart.on_laptop(Spot::on_stage().x(0.54..=1.0).y(0.0..=1.0)),
        ]
    }

    fn kind(_: &World<ClockSync>, id: NodeId, lang: Lang) -> NodeKind {
        match id {
            TIME => NodeKind::new(Pictogram::Globe, lang.pick("Time server", "时间服务器")),
            CLIENT => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
            _ => NodeKind::new(Pictogram::Server, lang.pick("Server", "服务器")),
        }
    }
    fn name(_: &World<ClockSync>, id: NodeId) -> String {
        match id {
            TIME => "T".to_owned(),
            CLIENT => "C".to_owned(),
            _ => format!("S{}", id.0),
        }
    }
    /// The time server does not count as a server, so that random faults leave its clock alone.
    fn is_server(_: &World<ClockSync>, id: NodeId) -> bool {
        matches!(id, S1 | S2)
    }
    /// Servers talk to T and to the client, and no other pair talks.
    fn is_linked(world: &World<ClockSync>, a: NodeId, b: NodeId) -> bool {
        Self::is_server(world, a) != Self::is_server(world, b)
    }
    fn side(world: &World<ClockSync>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let server = nodes.iter().find(|id| Self::is_server(world, **id))?;
        Some(match can_talk(world, *server, TIME) {
            true => say!(lang, "reaches T", "能联系到 T"),
            false => say!(lang, "cannot synchronise", "无法同步"),
        })
    }
    fn backdrop_key(world: &World<ClockSync>) -> u64 {
        key_of(&Chart::new(world))
    }
    fn backdrop(world: &World<ClockSync>, (): &mut (), lang: Lang) -> Backdrop {
        Backdrop { marks: Chart::new(world).marks(lang).into(), views: Vec::new() }
    }
}

fn in_ms(us: i64) -> String {
    format!("{} ms", ms(us)).replace('-', "−")
}

/// Fills a node's plate. `show_as` also lists a fact in the State tab, under the given name.
pub fn facts(world: &World<ClockSync>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let clock = |us| Fact::words("clock", lang.pick("clock shows", "时钟读数"), in_ms(us));
    if let Some(server) = server(world, id) {
        let timer = world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Wait).or(timer_arc(slot, &Timer::Poll)));
        facts.tint(colour(id)).timer(timer);
        if world.protocol().has_writes {
            write_facts(id, server, lang, facts);
        } else if server.sample.is_none() {
            facts.show_as(lang.pick("clock", "时钟"), clock(wall_us(world, id)));
        } else {
            let label = lang.pick("estimate", "估计值");
            facts.show_as(label, Fact::words("clock", label, in_ms(estimate_us(world, id))));
        }
        sync_facts(world, id, server, lang, facts);
        if let Some(us) = waited_us(world.protocol(), server) {
            facts.show(Fact::words("wait", lang.pick("commit wait", "提交等待"), in_ms(us)));
        }
    } else if let Some(client) = client(world).filter(|_| id == CLIENT) {
        client_facts(client, lang, facts);
    } else if id == TIME {
        facts.show_as(lang.pick("clock", "时钟"), clock(wall_us(world, id)));
    }
}

fn sync_facts(world: &World<ClockSync>, id: NodeId, server: &Server, lang: Lang, facts: &mut NodeFacts) {
    let (now, unknown) = (interval(world, id), || say!(lang, "unknown", "未知"));
    let bound = now.map_or_else(unknown, |it| format!("±{} ms", bound_ms(it)));
    let offset = now.map_or_else(|| say!(lang, "none yet", "还没有"), |_| signed(server.offset_us));
    let trip = server.sample.map(|it| it.answered_us - it.asked_us);
    let trip_label = lang.pick("round trip", "往返时间");
    let (bound_label, offset_label) = (lang.pick("uncertainty", "不确定度"), lang.pick("correction", "校正量"));
    facts
        .show_as(bound_label, Fact::words("bound", bound_label, bound))
        .show_as(offset_label, Fact::words("offset", offset_label, offset))
        .show(Fact::words("trip", trip_label, trip.map_or_else(unknown, in_ms)))
        .inspect(|| {
            let rows = [
                ("earliest", now.map(|it| it.earliest_us)),
                ("latest", now.map(|it| it.latest_us)),
                (trip_label, trip),
                (lang.pick("wall clock", "日历时钟"), Some(wall_us(world, id))),
            ];
            rows.map(|(name, us)| memory_row(name, us.map_or_else(unknown, in_ms)))
        });
}

fn stamp(id: &'static str, label: &'static str, stamp: Option<(NodeId, i64)>, lang: Lang) -> Fact {
    let piece = match stamp.map(|(server, us)| stamp_chip(server, us, lang)) {
        Some((words, tint)) => Piece::Chip(words, tint),
        None => Piece::Words(say!(lang, "no stamp", "没有时间戳")),
    };
    Fact::new(id, label, vec![piece])
}

fn write_facts(id: NodeId, server: &Server, lang: Lang, facts: &mut NodeFacts) {
    if server.write.is_some_and(|it| !it.is_committed) {
        facts.role(lang.pick("waits", "等待"));
    }
    let stamped = server.write.and_then(|it| it.stamped.map(|(stamp_us, _)| (id, stamp_us)));
    facts.show_as(lang.pick("last stamp", "最近的时间戳"), stamp("stamp", "", stamped, lang));
}

fn client_facts(client: &Client, lang: Lang, facts: &mut NodeFacts) {
    let [earlier, later] = match client.stamps {
        // A single answered write goes in the first row.
        [None, only] => [only, None],
        both => both,
    };
    if !client.queue.is_empty() {
        facts.role(lang.pick("writes", "写入"));
    }
    facts
        .show_as(lang.pick("earlier write", "较早的写入"), stamp("earlier", lang.pick("first", "先"), earlier, lang))
        .show_as(lang.pick("later write", "较晚的写入"), stamp("later", lang.pick("then", "后"), later, lang));
}
