//! Each waiter in ZooKeeper's queue watches its predecessor, and looks at the queue again when it is woken.

use super::{
    Card, IT_WILL, IT_WILL_NOT, Script, all_workers, first_worker, inject, jobs_are_manual, long_job, new_holder,
    question_horizon, read_message, service_fact, start_job, worker_facts, yes_or_no,
};
use crate::LocksLesson as This;
use crate::facts::{book, fault, watches, workers};
use crate::protocol::{Locks, Message, Note, Request, Worker};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, can_talk, everybody_runs, given, is_down, noted, on_note, sent, track};

pub const SCRIPT: Script =
    Script::new("zookeeper", track!("ZooKeeper's queue", "ZooKeeper 队列", ["mode" = "queue"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("line", everybody_runs).pins(|seen| vec![all_workers(seen), service_fact(seen, "queue")]),
    Card::new("first", on_note!(Note::Holds(_))).act(long_job).pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Created(_))),
            seen.node(first_worker(seen)),
            service_fact(seen, "lease"),
        ]
    }),
    Card::new("watch", two_watch).act(|world| start_job(world, 3, Request::Work)).pins(|seen| {
        vec![
            service_fact(seen, "queue"),
            worker_facts(seen, Worker::waits, "job"),
            seen.carrying(|it| matches!(it, Message::Exists(..))),
        ]
    }),
    Card::new("leave", |_, records| matches!(fault(records), Some((_, NodeFault::Crash)))).act(crash_middle).pins(
        |seen| {
            let crashed = seen.world.protocol().worker_ids().find(|id| is_down(seen.world, *id));
            vec![crashed.map(Subject::node), service_fact(seen, "queue"), service_fact(seen, "lease")]
        },
    ),
    Card::new("woken", on_note!(Note::Expired(..)))
        .fast_forward()
        .pins(|seen| vec![service_fact(seen, "lease"), watch_event(seen)]),
    Card::new("again", on_note!(Note::Watching(..)))
        .pins(|seen| vec![queue_listing(seen), service_fact(seen, "holder"), worker_facts(seen, Worker::waits, "job")])
        .offer_replay(given!["variant" = "no-recheck"], holders),
    Card::new("release", on_note!(Note::Released(..))).fast_forward().pins(|seen| {
        vec![seen.carrying(|it| matches!(it, Message::Release(_))), service_fact(seen, "queue"), watch_event(seen)]
    }),
    Card::new("turn", on_note!(Note::Holds(_)))
        .pins(|seen| vec![queue_listing(seen), new_holder(seen).map(Subject::node), read_message(seen)]),
];

fn watch_event(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Event(_)))
}

fn queue_listing(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Children(..) | Message::Listed(..)))
}

fn holders(world: &World<Locks>, lang: Lang) -> String {
    let count = workers(world, Worker::holds).count();
    say!(lang, "holders of the lock: {count}", "{count} 个节点持有锁")
}

fn two_watch(world: &World<Locks>, _: &[Record<Locks>]) -> bool {
    watches(world).len() > 1
}

fn crash_middle(world: &World<Locks>) -> Option<Input> {
    match book(world).entries[..] {
        [_, middle, _, ..] => inject(world, middle.owner.worker, NodeFault::Crash),
        _ => None,
    }
}

// The options of "how-many".
const WAKES_ALL: usize = 0;
const WAKES_ONE: usize = 1;
const WAKES_NONE: usize = 2;

fn questions(params: &Params) -> Vec<Prediction<Locks>> {
    let horizon = question_horizon(params);
    vec![
        Question::<Locks>::new("how-many")
            .asked_when(two_watch)
            .options(|_| {
                vec![Text::new("all of them", "全部"), Text::new("one", "一个"), Text::new("none", "一个也没有")]
            })
            .answer(by_note!(
                Note::Released(_, 2..) => WAKES_ALL,
                Note::Released(_, 1) => WAKES_ONE,
                Note::Released(..) => WAKES_NONE
            ))
            .within(horizon)
            .otherwise(WAKES_NONE),
        Question::<Locks>::new("who-next")
            .asked_when(expiry_wakes_one)
            .options(yes_or_no)
            .answer(by_note!(Note::Holds(_) => IT_WILL, Note::Watching(..) => IT_WILL_NOT))
            .within(horizon)
            .otherwise(IT_WILL_NOT),
    ]
}

/// Whether an expiry wakes a waiter in this step, and that waiter alone is about to take the lock or to set a watch.
fn expiry_wakes_one(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    let is_woken = |id: NodeId| sent(records).any(|(to, message)| to == id && matches!(message, Message::Event(_)));
    let is_watching = |id: NodeId| watches(world).iter().any(|(waiter, _)| waiter.owner.worker == id);
    let mut active =
        workers(world, Worker::waits).filter(|id| can_talk(world, *id, Locks::SERVICE) && !is_watching(*id));
    jobs_are_manual(world)
        && noted(records, |_, note| matches!(note, Note::Expired(_, 1)))
        && active.next().is_some_and(is_woken)
        && active.next().is_none()
}
