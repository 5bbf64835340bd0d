//! A secondary copies the zone, a cache remembers a missing name, and the copy expires without its primary.

use super::{
    Card, Script, WILL, WILL_NOT, edit, fact_of_each, ids, is_served, is_visiting, point_to_b, r1, r1_responses, visit,
    yes_or_no,
};
use crate::DnsLesson as This;
use crate::parts::{Step, fired, is_in_sync, outcome, points_to_b, zone};
use crate::protocol::{Ask, Data, Dns, Job, Message, Name, Note, Outcome, PRIMARY, Timer};
use crate::words::content;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, answers, crash, everybody_runs, given, is_down, on_note, sent, track};

const FIRST_USER: u16 = 0;

pub const SCRIPT: Script =
    Script::new("zone", track!("Copies of a zone", "区域的副本", ["mode" = "zone"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("copies", everybody_runs).pins(|seen| vec![seen.node(PRIMARY), seen.node(last_server(seen.world))]),
    Card::new("notify", asks_for_serial).act(point_to_b).pins(|seen| {
        let notify = seen.carrying(|it| matches!(it, Message::Notify { .. }));
        vec![seen.node(PRIMARY), notify, secondary_fact(seen, "record")]
    }),
    Card::new("transfer", |world, _| is_in_sync(world))
        .pins(|seen| {
            let last = last_server(seen.world);
            // If the learner's faults have prevented the transfer, the pin points at the secondary instead.
            let transfer = seen.carrying(|it| matches!(it, Message::Transfer(_))).or_else(|| seen.node(last));
            vec![Some(Subject::node(PRIMARY)), transfer, seen.node(last)]
        })
        .offer_replay(given!["variant" = "serial-forgotten"], secondary_says),
    Card::new("negative", is_missing).act(|world| visit(world, FIRST_USER, Name::New)).pins(|seen| {
        let resolver = r1(seen);
        vec![
            seen.message(|it| it.to == resolver && matches!(it.payload, Message::Query { name: Name::New, .. })),
            seen.message(|it| it.to == resolver && matches!(it.payload, Message::Response { name: Name::New, .. }))
                .or_else(|| seen.node(resolver)),
            seen.fact(resolver, "new"),
        ]
    }),
    Card::new("added", |world, _| has_new(world) && is_in_sync(world))
        .act(|world| edit(world, has_new(world), Ask::AddNew))
        .pins(|seen| vec![seen.fact(PRIMARY, "new"), secondary_fact(seen, "new")]),
    Card::new("still", is_missing).act(|world| visit(world, FIRST_USER, Name::New)).pins(|seen| {
        let servers = Subject::Facts(ids(seen, Job::NameServer), "new");
        vec![Some(servers), r1_responses(seen, Name::New), seen.fact(r1(seen), "new")]
    }),
    Card::new("alone", |_, step| fired(step) == Some(Timer::Retry))
        .act(|world| crash(world, PRIMARY))
        .fast_forward()
        .pins(|seen| {
            let lost = seen.message(|it| it.lost && matches!(it.payload, Message::SoaQuery));
            vec![seen.node(PRIMARY), lost.or_else(|| seen.node(last_server(seen.world))), secondary_fact(seen, "valid")]
        }),
    Card::new("expired", on_note!(Note::Expired))
        .fast_forward()
        .pins(|seen| vec![secondary_fact(seen, "record"), fact_of_each(seen, Job::Resolver, "ttl")]),
];

fn last_server(world: &World<Dns>) -> NodeId {
    let dns = world.protocol();
    dns.id(Job::NameServer, dns.secondaries)
}

fn secondary_fact(seen: &Seen<'_, Dns>, fact: &'static str) -> Option<Subject> {
    seen.fact(last_server(seen.world), fact)
}

fn secondary_says(world: &World<Dns>, lang: Lang) -> String {
    let copy = zone(world, last_server(world));
    let site = content(copy.map_or(Data::Empty, |zone| zone.www), lang);
    say!(lang, "the secondary says {site}", "辅服务器回答 {site}")
}

fn asks_for_serial(world: &World<Dns>, step: &Step) -> bool {
    points_to_b(world) && sent(step).any(|(_, it)| matches!(it, Message::SoaQuery))
}

fn is_missing(_: &World<Dns>, step: &Step) -> bool {
    outcome(step) == Some(Outcome::NoSuchName)
}

fn has_new(world: &World<Dns>) -> bool {
    zone(world, PRIMARY).is_some_and(|zone| zone.has_new)
}

fn questions(_: &Params) -> Vec<Prediction<Dns>> {
    vec![
        Question::<Dns>::new("new-name")
            .asked_when(|world, _| has_new(world) && is_visiting(world, FIRST_USER, Name::New))
            .options(yes_or_no)
            .answer(|world, step| {
                let first = world.protocol().id(Job::User, FIRST_USER);
                answers(step).any(|(id, ..)| id == first).then(|| if is_served(world, step) { WILL } else { WILL_NOT })
            })
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
        Question::<Dns>::new("no-primary")
            .asked_when(|world, _| is_down(world, PRIMARY))
            .options(yes_or_no)
            .answer(next_visit)
            .within(Micros::from_s(70))
            .or_undecided(),
    ]
}

fn next_visit(world: &World<Dns>, step: &Step) -> Option<usize> {
    outcome(step).map(|_| if is_served(world, step) { WILL } else { WILL_NOT })
}
