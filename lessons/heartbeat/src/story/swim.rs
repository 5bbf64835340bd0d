//! A group watches itself with SWIM: a probe, a detour, an accusation and its refutation.

use super::{Card, S1, S2, Script};
use crate::HeartbeatLesson as This;
use crate::properties::{listed, running_members};
use crate::protocol::{Heartbeat, Kind, Message, Note, Packet, Probe, Status};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::story::Pins;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crash, find_in_notes, given, inputs, is_down, on_note, restart_somebody, sent, track};

pub const SCRIPT: Script =
    Script::new("swim", track!("No monitor (SWIM)", "不用监控器（SWIM）", ["scheme" = "swim"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("ping", |_, records| sends(records, Kind::Ping))
        .pins(|seen| vec![Some(Subject::Nodes(members(seen))), seen.carrying(|it| has_kind(it, Kind::Ping))]),
    Card::new("ack", |_, records| sends(records, Kind::Ack)).pins(|seen| {
        let latest = seen.records.iter().rev().copied().find_map(sent_ack);
        vec![latest.and_then(|it| ack_from(seen, it)), seen.facts(&members(seen), "list")]
    }),
    Card::new("asked", |world, records| cut(world).is_none() && sends(records, Kind::PingReq)).act(cut).pins(|seen| {
        vec![
            seen.message(|it| it.lost).map(|_| Subject::Link(S1, S2)),
            seen.all_carrying(|it| has_kind(it, Kind::PingReq)),
        ]
    }),
    Card::new("relayed", |_, records| records.iter().any(|record| relayed_ack(record).is_some()))
        .pins(detour_pins)
        // By then the period of the probe is over.
        .offer_replay(given!["helpers" = 0], suspicions)
        .compare_outcomes_after(Micros::from_ms(340)),
    Card::new("suspect", |world, _| is_down(world, S3) && !accusers(world, Status::Suspect).is_empty())
        .act(|world| crash(world, S3))
        .fast_forward()
        .pins(|seen| vec![Some(Subject::node(S3)), lost_probe(seen), lists_of_accusers(seen)]),
    Card::new("spread", |world, _| accusers(world, Status::Suspect).len() * 2 > running_members(world).count())
        .fast_forward()
        .pins(|seen| {
            vec![
                seen.message(|it| it.arrived && accuses_s3(it.payload)).or_else(|| lists_of_accusers(seen)),
                lists_of_accusers(seen),
            ]
        }),
    Card::new("faulty", |world, _| accusers(world, Status::Faulty).len() == running_members(world).count())
        .fast_forward()
        .pins(|seen| vec![Some(Subject::node(S3)), lists_of_accusers(seen)]),
    Card::new("rejoin", on_note!(Note::Refuted { .. })).act(restart_somebody::<This>).pins(|seen| {
        vec![
            seen.message(|it| it.to == S3 && it.arrived && accuses_s3(it.payload)),
            seen.noted(|note| matches!(note, Note::Refuted { .. })).map(|id| Subject::fact(id, "incarnation")),
            lists_of_accusers(seen),
        ]
    }),
];

/// The member that the story crashes.
const S3: NodeId = NodeId(2);

fn packet(message: &Message) -> Option<&Packet> {
    match message {
        Message::Swim(packet) => Some(packet),
        _ => None,
    }
}

fn has_kind(message: &Message, kind: Kind) -> bool {
    packet(message).is_some_and(|packet| packet.kind == kind)
}

fn accuses_s3(message: &Message) -> bool {
    packet(message).is_some_and(|packet| {
        packet.updates.iter().any(|update| update.node == S3 && update.entry.status != Status::Alive)
    })
}

fn sends(records: &[Record<Heartbeat>], kind: Kind) -> bool {
    sent(records).any(|(_, message)| has_kind(message, kind))
}

/// The probe that a message acknowledges.
fn acknowledged(message: &Message) -> Option<Probe> {
    packet(message).filter(|packet| packet.kind == Kind::Ack).map(|packet| packet.probe)
}

/// The acknowledgement that is sent in a record: its sender, and its probe.
fn sent_ack(record: &Record<Heartbeat>) -> Option<(NodeId, Probe)> {
    match &record.what {
        What::Sent { from, payload, .. } => Some((*from, acknowledged(payload)?)),
        _ => None,
    }
}

/// The acknowledgement that a helper passes on in a record: the helper, and the probe.
fn relayed_ack(record: &Record<Heartbeat>) -> Option<(NodeId, Probe)> {
    sent_ack(record).filter(|(from, probe)| probe.target != *from)
}

/// The running members that list S3 with this status or a worse one.
fn accusers(world: &World<Heartbeat>, status: Status) -> Vec<NodeId> {
    running_members(world).filter(|(_, member)| member.list[S3.index()].status >= status).map(|(id, _)| id).collect()
}

fn members(seen: &Seen<'_, Heartbeat>) -> Vec<NodeId> {
    seen.world.ids().collect()
}

fn lists_of_accusers(seen: &Seen<'_, Heartbeat>) -> Option<Subject> {
    seen.facts(&accusers(seen.world, Status::Suspect), "list")
}

/// An acknowledgement as it leaves its sender.
fn ack_from(seen: &Seen<'_, Heartbeat>, (by, probe): (NodeId, Probe)) -> Option<Subject> {
    seen.message(|it| it.from == by && acknowledged(it.payload) == Some(probe))
}

/// The latest acknowledgement that a helper has passed on, on both its legs.
fn detour_pins(seen: &Seen<'_, Heartbeat>) -> Pins {
    let Some((by, probe)) = seen.records.iter().rev().copied().find_map(relayed_ack) else {
        return vec![None, None, seen.facts(&members(seen), "list")];
    };
    let coming = seen.message(|it| it.to == by && acknowledged(it.payload) == Some(probe));
    vec![coming, ack_from(seen, (by, probe)), seen.fact(probe.origin, "list")]
}

/// A message that S3 has missed, if possible from one of its accusers.
fn lost_probe(seen: &Seen<'_, Heartbeat>) -> Option<Subject> {
    let accusers = accusers(seen.world, Status::Suspect);
    let own = seen.message(|it| it.to == S3 && it.lost && accusers.contains(&it.from));
    own.or_else(|| seen.message(|it| it.to == S3 && it.lost))
}

fn suspicions(world: &World<Heartbeat>, lang: Lang) -> String {
    let mut entries = running_members(world).flat_map(|(_, member)| &member.list);
    match entries.any(|entry| entry.status != Status::Alive) {
        true => say!(lang, "a member is suspected", "有成员被怀疑"),
        false => say!(lang, "nobody is suspected", "没有成员被怀疑"),
    }
}

fn cut(world: &World<Heartbeat>) -> Option<Input> {
    let is_open = world.network().cut(S1, S2).is_none();
    is_open.then(|| Input::Partition(vec![vec![S1], vec![S2]]))
}

// The options of "indirect".
const SOMEBODY_SUSPECTED: usize = 0;
const NOBODY_SUSPECTED: usize = 1;

// The options of "clears".
const REFUTED: usize = 0;
const DECLARED_FAULTY: usize = 1;
const NEITHER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Heartbeat>> {
    vec![
        Question::<Heartbeat>::new("indirect")
            .asked_when(one_link_cut)
            .options(|_| {
                vec![
                    Text::new("yes, at least one member", "会，至少一个成员"),
                    Text::new("no, nobody", "不会，谁也不会"),
                ]
            })
            .answer(|_, records| listed(records, Status::Suspect).map(|_| SOMEBODY_SUSPECTED))
            .within(Micros::from_s(5))
            .otherwise(NOBODY_SUSPECTED),
        Question::<Heartbeat>::new("clears")
            .asked_when(|_, records| listed(records, Status::Suspect).is_some())
            .options(|_| {
                vec![
                    Text::new("a suspect shows that it is alive", "可疑成员证明自己存活"),
                    Text::new("a suspect is declared faulty", "可疑成员被判定为故障"),
                    Text::new("neither, within 30 seconds", "30 秒内两者都不发生"),
                ]
            })
            .answer(|_, records| find_in_notes(records, outcome))
            .within(Micros::from_s(30))
            .otherwise(NEITHER),
    ]
}

/// Whether a link has just been cut, and all other links work.
fn one_link_cut(world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> bool {
    inputs(records).any(|input| match input {
        Input::Cut(..) => world.network().cuts().count() == 1,
        Input::Partition(_) => world.network().cuts().count() == 2,
        _ => false,
    })
}

/// The option for the end of a suspicion.
fn outcome(_: NodeId, note: &Note) -> Option<usize> {
    match note {
        Note::Refuted { .. } => Some(REFUTED),
        Note::Listed(update) if update.entry.status == Status::Faulty => Some(DECLARED_FAULTY),
        _ => None,
    }
}
