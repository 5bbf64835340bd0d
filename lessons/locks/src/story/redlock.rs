//! A majority of five servers grants the lock, and one clock that jumps lets two workers hold it.

use super::{
    Card, IT_WILL, IT_WILL_NOT, Script, first_worker, first_worker_fact, inject, jobs_are_manual, long_job, new_holder,
    question_horizon, start_job, storage_fact, worker_facts, yes_or_no,
};
use crate::LocksLesson as This;
use crate::facts::{jumped, owner, workers};
use crate::properties::monitors::{late_write, lost_update, two_believe};
use crate::protocol::{Locks, Message, Note, Phase, Request, Worker};
use engine::sim::{Input, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, on_note, sent, track};

pub const SCRIPT: Script = Script::new("redlock", track!("Redlock", "Redlock", ["mode" = "redlock"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("five", everybody_runs).pins(|seen| {
        vec![
            Some(Subject::Nodes(seen.world.protocol().server_ids().collect())),
            worker_facts(seen, |_| true, "needs"),
            storage_fact(seen, "fence"),
        ]
    }),
    Card::new("cut", |world, _| cut_off(world).is_none()).act(cut_off).pins(|seen| {
        vec![
            seen.once_card_reached(Subject::Link(first_worker(seen), DISTANT[0])),
            seen.once_card_reached(Subject::Facts(seen.world.protocol().worker_ids().skip(1).collect(), "has")),
        ]
    }),
    Card::new("majority", on_note!(Note::Holds(_)))
        .act(long_job)
        .pins(|seen| vec![keys(seen), first_worker_fact(seen, "has")]),
    Card::new("rival", on_note!(Note::Outvoted))
        .act(|world| start_job(world, 2, Request::Work))
        .pins(|seen| vec![keys(seen), worker_facts(seen, |node| node.phase == Phase::BackingOff, "has")]),
    Card::new("jump", jumped).act(jump).pins(|seen| vec![seen.node(SHARED), seen.node(first_worker(seen))]),
    Card::new("two", |world, records| two_believe(world, records).is_some()).pins(|seen| {
        vec![
            new_holder(seen).and(seen.once_card_reached(Subject::Set(SECOND_MAJORITY))),
            seen.once_card_reached(Subject::Set(FIRST_MAJORITY)),
            seen.node(SHARED),
        ]
    }),
    Card::new("lost", stale_write)
        .fast_forward()
        .pins(|seen| vec![storage_fact(seen, "writers"), seen.node(seen.world.protocol().storage())]),
];

// The sets of servers that the stage outlines, one for each holder.
const FIRST_MAJORITY: usize = 0;
const SECOND_MAJORITY: usize = 1;

/// The Redlock server that both majorities share.
const SHARED: NodeId = NodeId(2);
/// The Redlock servers that the first worker cannot reach.
const DISTANT: [NodeId; 2] = [NodeId(3), NodeId(4)];

/// The keys that the first worker holds.
fn keys(seen: &Seen<'_, Locks>) -> Option<Subject> {
    let (world, first) = (seen.world, first_worker(seen));
    let granting = world.protocol().server_ids().filter(|id| owner(world, *id).is_some_and(|it| it.worker == first));
    seen.once_card_reached(Subject::Facts(granting.collect(), "key"))
}

fn cut_off(world: &World<Locks>) -> Option<Input> {
    let first = world.protocol().worker_ids().next()?;
    let is_open = DISTANT.iter().any(|id| world.network().cut(first, *id).is_none());
    is_open.then(|| Input::Partition(vec![vec![first], DISTANT.to_vec()]))
}

fn jump(world: &World<Locks>) -> Option<Input> {
    inject(world, SHARED, NodeFault::Skew(world.protocol().ttl.0.cast_signed()))
}

fn stale_write(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    lost_update(world, records).is_some() || late_write(world, records).is_some()
}

fn questions(params: &Params) -> Vec<Prediction<Locks>> {
    let horizon = question_horizon(params);
    vec![
        Question::<Locks>::new("enough")
            .asked_when(|world, records| jobs_are_manual(world) && asks_through_cut(world, records))
            .options(yes_or_no)
            .answer(by_note!(Note::Holds(_) => IT_WILL, Note::Outvoted | Note::TooLate => IT_WILL_NOT))
            .within(horizon)
            .otherwise(IT_WILL_NOT),
        Question::<Locks>::new("jump")
            .asked_when(|world, records| jumped(world, records) && workers(world, Worker::holds).count() == 1)
            .options(yes_or_no)
            .answer(|world, records| two_believe(world, records).map(|_| IT_WILL))
            .within(horizon)
            .otherwise(IT_WILL_NOT),
    ]
}

fn asks_through_cut(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    let mut waiters = workers(world, Worker::waits);
    let (Some(id), None) = (waiters.next(), waiters.next()) else {
        return false;
    };
    sent(records).any(|(to, message)| matches!(message, Message::Set(_)) && world.network().cut(id, to).is_some())
}
