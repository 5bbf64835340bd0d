//! The layout of the stage, and the facts on the plates of servers and clients.
//!
//! A `Version` is a value with its *stamp*, a counter and a writer, which orders the writes. `version` reads it from a
//! node's disk: a server's copy, or a client's own last write. `X` is the first register.
//!
//! A `Spot`'s `x` and `y` are fractions of the stage, from its top left corner. A range spreads the nodes along it.

use super::{colour, quorums};
use crate::memory::{X, behind, client, is_majority, newest, operation, version};
use crate::protocol::{Abd, Message, Operation, Phase, Stamp, Version};
use crate::words::{content, stamp};
use engine::i18n::{Lang, say};
use engine::protocols::register::Key;
use engine::sim::{NodeId, World};
use kit::register::command;
use kit::scene::{Fact, Form, Piece, Spot, Tint, Zone};

/// The servers stand in a row, so that majorities are bands that overlap. The clients face them.
pub fn zones(abd: &Abd) -> Vec<Zone> {
    let laptop_row = |count: u16| {
        let margin = if count > 3 { 0.0 } else { 0.04 };
        Spot::on_stage().x(margin..=1.0 - margin).box_width_px(190.0).box_rows(2)
    };
    let phone_row = Spot::on_stage().x(0.0..=1.0).box_width_px(115.0).box_rows(2);
    let clients =
        Zone::of(Form::Line, abd.client_ids()).on_laptop(laptop_row(abd.clients).y(1.0)).on_phone(phone_row.y(1.0));
    if abd.servers <= 5 {
        return vec![
            Zone::of(Form::Line, abd.server_ids())
                .on_laptop(laptop_row(abd.servers).y(0.05))
                .on_phone(phone_row.y(0.05)),
            clients,
        ];
    }
    // Seven do not fit into one row of a phone, so every second one steps down.
    let every_second_from = |first| Zone::of(Form::Line, abd.server_ids().skip(first).step_by(2));
    let laptop = Spot::on_stage().y(0.05).box_width_px(124.0).box_rows(2);
    let phone = Spot::on_stage().box_width_px(64.0).box_rows(1);
    let inset: f64 = 1.0 / 6.0; // One of the six gaps between seven servers.
    vec![
        every_second_from(0).on_laptop(laptop.x(0.0..=1.0)).on_phone(phone.x(0.0..=1.0).y(0.0)),
        every_second_from(1).on_laptop(laptop.x(inset..=1.0 - inset)).on_phone(phone.x(inset..=1.0 - inset).y(0.36)),
        clients,
    ]
}

/// A fact without a label, which fits the plate of a phone.
fn unlabelled(id: &'static str, piece: Piece) -> Fact {
    Fact::new(id, "", vec![piece])
}

pub fn stamp_chip(it: Stamp, lang: Lang) -> (String, Tint) {
    (say!(lang, "stamp {}", "版本戳 {}", stamp(it)), colour(it))
}

fn value_chip(key: Key, version: Version, lang: Lang) -> Piece {
    let words = match version.value {
        Some(_) => content(key, version),
        None => say!(lang, "{key} is empty", "{key} 为空"),
    };
    Piece::Chip(words, colour(version.stamp))
}

/// A value and its stamp. The word "stamp" is left out of the chip only where a plate is too narrow for it.
fn version_facts(abd: &Abd, key: Key, version: Version, lang: Lang) -> Vec<Fact> {
    let words = match abd.servers.max(abd.clients) {
        ..=3 => stamp_chip(version.stamp, lang).0,
        _ => stamp(version.stamp),
    };
    vec![
        unlabelled("value", value_chip(key, version, lang)),
        unlabelled("stamp", Piece::Chip(words, colour(version.stamp))),
    ]
}

pub fn facts(world: &World<Abd>, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (abd, own) = (world.protocol(), version(world, id, X));
    let is_server = id.0 < abd.servers;
    if is_server {
        let register = |key| {
            let held = version(world, id, key);
            let value = vec![value_chip(key, held, lang), Piece::Words(stamp(held.stamp))];
            Fact::new("value", "", value)
        };
        let facts = match abd.keys {
            1 => version_facts(abd, X, own, lang),
            _ => abd.registers().map(register).collect(),
        };
        return facts.into_iter().map(Fact::on_disk).collect();
    }
    let text_only = |words| vec![unlabelled("value", Piece::Words(words))];
    match client(world, id).map(|client| (&client.running, client.result)) {
        Some((Some(running), _)) => operation_facts(world, running, lang),
        Some((None, Some((key, version)))) => {
            let mut facts = version_facts(abd, key, version, lang);
            facts.extend(overlap(world, id, key, lang));
            facts
        }
        // The client has no result yet.
        Some(_) if abd.may_write(id) => text_only(say!(lang, "may write", "可读可写")),
        Some(_) => text_only(say!(lang, "a reader", "读者")),
        // The client is down, but its disk still has its last write.
        None if own.value.is_some() => text_only(say!(lang, "sent {}", "已发出 {}", content(X, own))),
        None => Vec::new(),
    }
}

/// Names another client whose last write was concurrent with that of this client, judging by their counters.
/// Two writers choose the same counter only if neither write was complete when the other began.
fn overlap(world: &World<Abd>, id: NodeId, key: Key, lang: Lang) -> Option<Fact> {
    let (abd, counter) = (world.protocol(), |id| version(world, id, key).stamp.counter);
    let mut others = abd.client_ids().filter(|other| *other != id);
    let other = abd.number(others.find(|other| counter(*other) == counter(id))?);
    let words = say!(lang, "overlaps C{other}", "与 C{other} 重叠");
    let has_written = counter(id) > 0;
    has_written.then(|| unlabelled("overlap", Piece::Words(words)))
}

/// What a client is asking for or storing.
fn operation_facts(world: &World<Abd>, running: &Operation, lang: Lang) -> Vec<Fact> {
    let (abd, key) = (world.protocol(), running.command.key());
    let Phase::Store(version) = running.phase else {
        let request = match running.is_read() {
            true => format!("{key} = ?"),
            false => say!(lang, "wants {}", "要写 {}", command(running.command)),
        };
        let (heard, needed) = (running.heard.len(), abd.quorum);
        let answers = say!(lang, "heard {heard} of {needed}", "应答 {heard}/{needed}");
        return vec![unlabelled("value", Piece::Words(request)), unlabelled("answers", Piece::Words(answers))];
    };
    let (mut facts, largest) = (version_facts(abd, key, version, lang), newest(world, key));
    if version.stamp < largest {
        let order = format!("{} < {}", stamp(version.stamp), stamp(largest));
        facts.push(unlabelled("order", Piece::Words(order)));
    }
    facts
}

/// The servers that two different majorities have in common, while the stage has just two and one is a reader's.
fn in_both_majorities(world: &World<Abd>) -> Vec<NodeId> {
    let reads = |id| operation(world, id).is_some_and(Operation::is_read);
    match quorums(world)[..] {
        [(a, one), (b, other)] if one != other && (reads(a) || reads(b)) => {
            one.iter().copied().filter(|id| other.contains(id)).collect()
        }
        _ => Vec::new(),
    }
}

/// How a server's copy of x compares with the others.
pub fn standing(world: &World<Abd>, id: NodeId, lang: Lang) -> &'static str {
    let own = version(world, id, X).stamp;
    let stores_older_value =
        |it: &Operation| it.command.key() == X && matches!(it.phase, Phase::Store(sent) if sent.stamp < own);
    let confirms_older = world.in_flight().values().any(|flight| {
        flight.from == id
            && matches!(*flight.payload, Message::Stored { .. })
            && operation(world, flight.to).is_some_and(stores_older_value)
    });
    if confirms_older {
        lang.pick("keeps newer", "保留新值")
    } else if own < newest(world, X) {
        lang.pick("behind", "落后")
    } else if is_majority(world, behind(world, X, own)) {
        lang.pick("minority only", "仅少数持有")
    } else if in_both_majorities(world).contains(&id) {
        lang.pick("in both", "两者共有")
    } else {
        ""
    }
}
