//! Each waiter in ZooKeeper's queue watches its predecessor, and looks at the queue again when it is woken.

use super::{
    Card, Script, everybody, first_worker, hit, horizon_s, job, long_job, of_service, of_workers, read, taker,
    yes_or_no,
};
use crate::LocksLesson as This;
use crate::facts::{book, fault, watches, workers};
use crate::protocol::{Locks, Message, Note, Request, Worker};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, given, is_down, on_note, track};

pub const SCRIPT: Script =
    Script::new("zookeeper", track!("ZooKeeper's queue", "ZooKeeper 队列", ["mode" = "queue"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("line", everybody_runs).pins(|seen| vec![everybody(seen), of_service(seen, "queue")]),
    Card::new("first", on_note!(Note::Holds(_))).act(long_job).pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Created(_))),
            seen.node(first_worker(seen)),
            of_service(seen, "lease"),
        ]
    }),
    Card::new("watch", two_watch).act(|world| job(world, 3, Request::Work)).pins(|seen| {
        vec![
            of_service(seen, "queue"),
            of_workers(seen, Worker::waits, "job"),
            seen.carrying(|it| matches!(it, Message::Exists(..))),
        ]
    }),
    Card::new("leave", |_, records| matches!(fault(records), Some((_, NodeFault::Crash)))).act(crash_middle).pins(
        |seen| {
            let crashed = seen.world.protocol().worker_ids().find(|id| is_down(seen.world, *id));
            vec![crashed.map(Subject::node), of_service(seen, "queue"), of_service(seen, "lease")]
        },
    ),
    Card::new("woken", on_note!(Note::Expired(..)))
        .fast_forward()
        .pins(|seen| vec![of_service(seen, "lease"), event(seen)]),
    Card::new("again", on_note!(Note::Watching(..)))
        .pins(|seen| vec![listed(seen), of_service(seen, "holder"), of_workers(seen, Worker::waits, "job")])
        .offer_replay(given!["variant" = "no-recheck"], holders),
    Card::new("release", on_note!(Note::Released(..))).fast_forward().pins(|seen| {
        vec![seen.carrying(|it| matches!(it, Message::Release(_))), of_service(seen, "queue"), event(seen)]
    }),
    Card::new("turn", on_note!(Note::Holds(_)))
        .pins(|seen| vec![listed(seen), taker(seen).map(Subject::node), read(seen)]),
];

fn event(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Event(_)))
}

fn listed(seen: &Seen<'_, Locks>) -> Option<Subject> {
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
        [_, middle, _, ..] => hit(world, middle.owner.worker, NodeFault::Crash),
        _ => None,
    }
}

fn questions(params: &Params) -> Vec<Prediction<Locks>> {
    let seconds = horizon_s(params);
    vec![
        Question::<Locks>::new("how-many")
            .asked_when(two_watch)
            .options(|_| {
                vec![Text::new("all of them", "全部"), Text::new("one", "一个"), Text::new("none", "一个也没有")]
            })
            .answer(by_note!(Note::Released(_, 2..) => 0, Note::Released(_, 1) => 1, Note::Released(..) => 2))
            .within(Micros::from_s(seconds))
            .otherwise(2),
        Question::<Locks>::new("who-next")
            .asked_when(on_note!(Note::Expired(_, 1)))
            .options(yes_or_no)
            .answer(by_note!(Note::Holds(_) => 0, Note::Watching(..) => 1))
            .within(Micros::from_s(seconds))
            .otherwise(1),
    ]
}
