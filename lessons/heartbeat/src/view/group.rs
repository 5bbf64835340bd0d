//! The picture of a SWIM group: members in a ring, each with its list.
//!
//! A member's list has an entry for every member: a status and an incarnation. An entry that says suspect or faulty is
//! an accusation, which the accused refutes by raising its own incarnation.

use super::super::properties::running_members;
use super::super::words::status_word;
use super::plates::unlabelled_fact;
use super::{ALIVE, SUSPECTED};
use crate::protocol::{Entry, Heartbeat, Kind, Member, Packet, Status, Timer, Update};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, Slot, World};
use kit::scene::{Capsule, Fact, Form, Piece, Spot, Tint, Zone};
use kit::session::{NodeFacts, ViewRow};
use kit::{joined, memory_row, row_if, timer_arc};

/// The largest group that leaves room for lists and idle links on the stage.
pub const DETAILED_MAX: u16 = 8;
/// The largest group that leaves room for timers.
const TIMED_MAX: u16 = 16;
/// The largest group that leaves room for plates. Larger groups are drawn as dots.
const PLATES_MAX: u16 = 12;

pub fn zone(members: u16, lang: Lang) -> Zone {
    let all = (0..members).map(NodeId);
    match members {
        ..=DETAILED_MAX => Zone::of(Form::Ring, all)
            .on_laptop(Spot::on_stage().x(0.04..=0.96).y(0.0..=1.0).box_width_px(170.0).box_rows(2))
            .on_phone(Spot::on_stage().box_width_px(120.0).box_rows(1)),
        _ if members <= PLATES_MAX => Zone::of(Form::Ring, all)
            .on_laptop(Spot::on_stage().box_width_px(120.0).box_rows(1))
            .on_phone(Spot::on_stage().box_width_px(64.0)),
        _ => Zone::of(Form::Ring, all).captioned(lang.pick("Members", "成员")),
    }
}

/// An entry as a chip, the same in a list and on a message.
fn chip(Update { node, entry }: Update, lang: Lang) -> (String, Tint) {
    let status = status_word(entry.status, lang);
    let tint = match entry.status {
        Status::Alive => ALIVE,
        Status::Suspect => Tint(1),
        Status::Faulty => SUSPECTED,
    };
    (say!(lang, "S{node}: {status}", "S{node}：{status}"), tint)
}

/// A member's facts: the worst entry of its list, its open probe, and its incarnation.
pub fn facts(id: NodeId, member: &Member, lang: Lang) -> Vec<Fact> {
    let entries = (0..).map(NodeId).zip(member.list.iter().copied());
    let accused = entries.filter(|(_, entry)| entry.status != Status::Alive);
    let list = match accused.clone().max_by_key(|(_, entry)| entry.status) {
        Some((node, entry)) => {
            let (words, tint) = chip(Update { node, entry }, lang);
            Piece::Chip(words, tint)
        }
        None => Piece::Good(say!(lang, "list: all alive", "全部成员存活")),
    };
    let mut facts = vec![unlabelled_fact("list", list)];
    if let more @ 1.. = accused.count().saturating_sub(1) {
        facts[0].value.push(Piece::Words(format!("+{more}")));
    }
    if let Some(probe) = member.probe {
        let words = say!(lang, "waits for S{}", "等待 S{} 答复", probe.target);
        facts.push(unlabelled_fact("probe", Piece::Words(words)));
    }
    if let own @ 1.. = member.list[id.index()].incarnation {
        let words = say!(lang, "incarnation {own}", "化身号 {own}");
        facts.push(unlabelled_fact("incarnation", Piece::Words(words)));
    }
    facts
}

/// A message's label, with the worst status among the updates that it carries.
pub fn capsule(packet: &Packet, lang: Lang) -> Capsule {
    let target = packet.probe.target;
    let capsule = Capsule::new(match packet.kind {
        Kind::Ping => say!(lang, "ping", "探测"),
        Kind::PingReq => say!(lang, "ping S{target} for me", "请代为探测 S{target}"),
        Kind::Ack => say!(lang, "S{target} answers", "S{target} 的答复"),
    });
    // The default entry, alive in the first incarnation, is what every list starts with.
    let news = packet.updates.iter().filter(|it| it.entry != Entry::default());
    match news.max_by_key(|it| it.entry.status) {
        Some(update) => {
            let (words, tint) = chip(*update, lang);
            capsule.carrying(words, tint)
        }
        None => capsule,
    }
}

/// A member has the colour of suspicion while any running member accuses it.
pub fn describe(
    world: &World<Heartbeat>,
    (id, member): (NodeId, &Member),
    slot: &Slot<Heartbeat>,
    lang: Lang,
    facts: &mut NodeFacts,
) {
    let members = world.protocol().servers;
    let entries = running_members(world).map(|(_, other)| other.list[id.index()]);
    let accusation = entries.filter(|entry| entry.status != Status::Alive).max();
    let is_accused = accusation.is_some();
    let incarnation = member.list[id.index()].incarnation;
    let is_refuted = |accusation: Entry| accusation.incarnation < incarnation;
    if members <= DETAILED_MAX && accusation.is_some_and(is_refuted) {
        facts.role(lang.pick("I am alive!", "我还活着！"));
    }
    let timer = timer_arc(slot, &Timer::Ack).or_else(|| timer_arc(slot, &Timer::Period));
    facts.tint(if is_accused { SUSPECTED } else { ALIVE });
    facts.timer(timer.filter(|_| members <= TIMED_MAX));
    facts.inspect(|| rows(id, member, lang));
}

/// The list by status, with incarnations in brackets, and the open probe.
fn rows(id: NodeId, member: &Member, lang: Lang) -> Vec<ViewRow> {
    let own = member.list[id.index()].incarnation;
    let mut rows = vec![memory_row(lang.pick("incarnation", "化身号"), own.to_string())];
    for status in [Status::Alive, Status::Suspect, Status::Faulty] {
        let entries = (0..).map(NodeId).zip(&member.list);
        let entries = entries.filter(|(other, entry)| *other != id && entry.status == status);
        let names = entries.map(|(other, entry)| format!("S{other} ({})", entry.incarnation));
        rows.push(memory_row(status_word(status, lang), joined(names, ", ")));
    }
    let target = member.probe.map(|probe| format!("S{}", probe.target));
    let is_on_disk = false;
    rows.push(row_if(lang.pick("waiting for", "正在等待"), target, is_on_disk));
    rows
}

/// Whether a message is background traffic: a ping or an answer that passes no helper and does not accuse its
/// receiver. Until some member has finished a probe, nothing is, so that the learner sees one whole probe.
pub fn is_routine(world: &World<Heartbeat>, flight: &InFlight<Heartbeat>, packet: &Packet) -> bool {
    let ends = [packet.probe.origin, packet.probe.target];
    let is_direct = packet.kind != Kind::PingReq && ends.contains(&flight.from) && ends.contains(&flight.to);
    let accuses = packet.updates.iter().any(|update| update.node == flight.to && update.entry.status != Status::Alive);
    let has_finished_probe = |member: &Member| {
        let (begun, still_open) = (member.seq, u32::from(member.probe.is_some()));
        begun > still_open
    };
    is_direct && !accuses && running_members(world).any(|(_, member)| has_finished_probe(member))
}
