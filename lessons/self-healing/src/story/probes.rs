//! Probes take a slow worker out of service and restart it, and leave healthy ones alone while the database is down.
//!
//! The faulty worker is P1 (`FIRST`). A *herd* is many workers that start at once, and queue at the database.
//!
//! Each card has one pin for each sentence, and a sentence appears once its pin is `Some`. So `event.map(|_| subject)`
//! waits for an event, and then points at something else. `event.and(pin)` does the same.

use super::{Card, Script, fault, is_exit, is_kill, is_start, redeploy, request, sent_by};
use crate::SelfHealingLesson as This;
use crate::parts::{CRASH_LOOP_FAILURES, FIRST, NO_BUG, System, all_run, disk, in_service, looping, record};
use crate::protocol::{CRASHES, Cause, Healing, Message, Node, Note};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, find_in_notes, given, is_down, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("probes", track!("Probes and restarts", "探针与重启", ["mode" = "probes"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("probed", |world, _| all_serve(world)).pins(|seen| {
        vec![
            sent_by(seen, kubelet(seen), |it| matches!(it, Message::Probe(_))),
            replies_with_readiness(seen, true).and(workers(seen)),
            seen.fact(balancer(seen), "ready"),
        ]
    }),
    Card::new("unready", |world, _| is_first_slow(world) && !first_serves(world))
        .act(|world| fault(world, FIRST, NodeFault::Slow(world.protocol().probing.timeout)))
        .fast_forward()
        .pins(|seen| vec![seen.fact(FIRST, "probes"), seen.node(FIRST), seen.fact(balancer(seen), "ready")]),
    Card::new("killed", on_note!(Note::Kills(FIRST, Cause::Liveness)))
        .fast_forward()
        .pins(|seen| vec![seen.fact(FIRST, "probes"), sent_by(seen, kubelet(seen), is_kill), seen.node(FIRST)]),
    Card::new("back", |world, _| all_serve(world))
        .act(|world| fault(world, FIRST, NodeFault::Slow(Micros::ZERO)))
        .fast_forward()
        .pins(|seen| {
            vec![
                starts(seen),
                sent_by(seen, database(seen), |it| matches!(it, Message::Done(_))),
                seen.fact(kubelet(seen), "startup"),
            ]
        }),
    Card::new("loop", |world, _| looping(world) > 0)
        .act(|world| fault(world, FIRST, NodeFault::Lie(CRASHES)))
        .fast_forward()
        .pins(|seen| {
            vec![sent_by(seen, FIRST, is_exit).map(|_| Subject::node(FIRST)), starts(seen), seen.fact(FIRST, "pauses")]
        })
        .offer_replay(given!["variant" = "no-backoff"], count_of_starts)
        .compare_outcomes_after(Micros::from_s(3)),
    Card::new("fixed", |world, _| all_serve(world))
        .act(|world| fault(world, FIRST, NodeFault::Lie(NO_BUG)))
        .fast_forward()
        .pins(|seen| {
            vec![Some(Subject::fact(FIRST, "pauses")), sent_by(seen, FIRST, |it| matches!(it, Message::Started(_)))]
        }),
    Card::new("outage", |world, _| is_down(world, world.protocol().database()) && in_service(world) == 0)
        .act(|world| fault(world, world.protocol().database(), NodeFault::Crash))
        .fast_forward()
        .pins(|seen| {
            let out_of_service = (0..seen.world.protocol().workers).map(NodeId).chain([balancer(seen)]);
            vec![
                Some(Subject::node(database(seen))),
                replies_with_readiness(seen, false).map(|_| Subject::Nodes(out_of_service.collect())),
                seen.fact(kubelet(seen), "kills"),
            ]
        }),
    Card::new("restored", |world, _| all_serve(world))
        .act(|world| fault(world, world.protocol().database(), NodeFault::Restart))
        .fast_forward()
        .pins(|seen| {
            vec![
                Some(Subject::node(database(seen))),
                replies_with_readiness(seen, true).and(workers(seen)),
                seen.fact(database(seen), "jobs"),
            ]
        }),
    Card::new("herd", |world, _| is_herd(world))
        .act(|world| request(world, all_run(world), world.protocol().kubelet(), redeploy(world)))
        .pins(|seen| {
            vec![
                starts(seen).and(workers(seen)),
                seen.fact(database(seen), "jobs"),
                seen.fact(kubelet(seen), "starting"),
            ]
        }),
];

fn kubelet(seen: &Seen<'_, Healing>) -> NodeId {
    seen.world.protocol().kubelet()
}

fn database(seen: &Seen<'_, Healing>) -> NodeId {
    seen.world.protocol().database()
}

fn balancer(seen: &Seen<'_, Healing>) -> NodeId {
    seen.world.protocol().balancer()
}

fn workers(seen: &Seen<'_, Healing>) -> Option<Subject> {
    Some(Subject::Nodes((0..seen.world.protocol().workers).map(NodeId).collect()))
}

fn starts(seen: &Seen<'_, Healing>) -> Option<Subject> {
    sent_by(seen, kubelet(seen), is_start)
}

fn replies_with_readiness(seen: &Seen<'_, Healing>, is_ready: bool) -> Option<Subject> {
    seen.messages(|it| matches!(*it.payload, Message::Health { ready, .. } if ready == is_ready))
}

fn count_of_starts(world: &System, lang: Lang) -> String {
    let starts = disk(world, FIRST).incarnation;
    say!(lang, "P1 was started {starts}×", "P1 已启动 {starts} 次")
}

fn is_first_slow(world: &System) -> bool {
    world.slots()[FIRST.index()].slow > Micros::ZERO
}

fn first_serves(world: &System) -> bool {
    let first_bit: u32 = 1 << FIRST.0;
    in_service(world) & first_bit != 0
}

fn all_serve(world: &System) -> bool {
    in_service(world).count_ones() == u32::from(world.protocol().workers)
}

/// Whether every worker that may start has a job at the database.
fn is_herd(world: &System) -> bool {
    let healing = world.protocol();
    let admitted = healing.workers.min(healing.probing.limit(disk(world, healing.kubelet())).into());
    matches!(world.node(healing.database()), Some(Node::Database(database)) if database.jobs().count() >= admitted.into())
}

// The options of "first-sign".
const OUT_OF_SERVICE: usize = 0;
const KILLED: usize = 1;
const NOTHING: usize = 2;
// The options of "when-next".
const AT_ONCE: usize = 0;
const WITHIN_8_S: usize = 1;
const LATER: usize = 2;
// The options of "how-many".
const NONE_KILLED: usize = 0;
const SOME_KILLED: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Healing>> {
    vec![
        Question::<Healing>::new("first-sign")
            .asked_when(|world, _| is_first_slow(world) && first_serves(world))
            .options(|_| {
                vec![
                    Text::new("P1 is taken out of service", "P1 不再接收请求"),
                    Text::new("P1 is killed", "P1 被终止"),
                    Text::new("nothing", "什么也不发生"),
                ]
            })
            .answer(|world, records| {
                find_in_notes(records, |_, note| matches!(note, Note::Kills(FIRST, _)).then_some(KILLED))
                    .or((!first_serves(world)).then_some(OUT_OF_SERVICE))
            })
            .within(Micros::from_s(30))
            .otherwise(NOTHING),
        Question::<Healing>::new("when-next")
            .asked_when(|world, _| record(world, FIRST).is_some_and(|child| child.failures == CRASH_LOOP_FAILURES))
            .options(|_| {
                vec![
                    Text::new("at once", "立即"),
                    Text::new("after a pause of up to 8 seconds", "先等待，至多 8 秒"),
                    Text::new("later", "更晚"),
                ]
            })
            .answer(|world, records| {
                let pause = record(world, FIRST)?.pause;
                let option = match pause {
                    Micros::ZERO => AT_ONCE,
                    _ if pause <= Micros::from_s(8) => WITHIN_8_S,
                    _ => LATER,
                };
                noted(records, |_, note| *note == Note::Starts(FIRST)).then_some(option)
            })
            .within(Micros::from_s(30))
            .otherwise(LATER),
        Question::<Healing>::new("how-many")
            .asked_when(|world, _| is_down(world, world.protocol().database()))
            .options(|_| vec![Text::new("none", "一个也没有"), Text::new("some or all", "部分或全部")])
            .answer(|_, records| {
                find_in_notes(records, |_, note| matches!(note, Note::Kills(..)).then_some(SOME_KILLED))
            })
            .within(Micros::from_s(10))
            .otherwise(NONE_KILLED),
    ]
}
