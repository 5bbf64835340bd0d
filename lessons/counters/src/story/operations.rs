//! Replicas send the updates themselves, and one that arrives twice must count only once.

use super::{
    Card, Script, WILL, WILL_NOT, adds, client_request, drop_one, drops, fact_of_peers, fact_of_updated, highest_value,
    is_settled, request, yes_or_no,
};
use crate::CountersLesson as This;
use crate::cluster::{R1, Record, World, agree, has_spread, merged, total};
use crate::protocol::{Counters, Message, Note, Request};
use engine::sim::{Micros, What};
use kit::session::{Params, Prediction};
use kit::{Question, everybody_runs, given, noted, on_note, track};

pub const SCRIPT: Script = Script::new("operations", track!("Operations", "操作", ["mode" = "op"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("totals", everybody_runs).pins(|seen| vec![seen.fact(R1, "value"), fact_of_peers(seen, "sends")]),
    Card::new("op", on_note!(Note::Counted(_))).act(|world| request(world, R1, Request::Add(5))).pins(|seen| {
        // The last replica is the farthest, so its arrow has room for the label.
        let op = seen.message(|it| it.to.0 + 1 == seen.world.protocol().replicas && is_op(it.payload));
        vec![client_request(seen), op, fact_of_updated(seen, "outbox")]
    }),
    Card::new("applied", |world, _| has_spread(world))
        .pins(|seen| vec![fact_of_peers(seen, "applied"), seen.carrying(is_op_ack)]),
    Card::new("ack-lost", drops)
        .act(|world| drop_one(world, |_, message| is_op_ack(message)))
        .waits_for_message()
        .pins(|seen| vec![seen.message(|it| it.lost), seen.fact(R1, "acks")]),
    Card::new("twice", on_note!(Note::Duplicate))
        .pins(|seen| {
            let receiver = |fact| seen.noted(|note| *note == Note::Duplicate).and_then(|id| seen.fact(id, fact));
            vec![seen.carrying(is_op), receiver("duplicates"), receiver("value")]
        })
        .offer_replay(given!["variant" = "ops-undeduped"], highest_value),
    Card::new("acked", |world, _| is_settled(world))
        .pins(|seen| vec![seen.carrying(is_op_ack), seen.fact(R1, "outbox")]),
];

fn is_op(message: &Message) -> bool {
    matches!(message, Message::Op(..))
}

fn is_op_ack(message: &Message) -> bool {
    matches!(message, Message::OpAck(_))
}

fn questions(_: &Params) -> Vec<Prediction<Counters>> {
    vec![
        Question::<Counters>::new("waits")
            .asked_when(|_, records| adds(records))
            .options(yes_or_no)
            .answer(|world, records| {
                noted(records, |_, note| matches!(note, Note::Counted(_)))
                    .then(|| if agree(world) { WILL } else { WILL_NOT })
            })
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Counters>::new("resent")
            .asked_when(loses_ack)
            .options(yes_or_no)
            .answer(|world, _| if has_overcounted(world) { Some(WILL) } else { is_settled(world).then_some(WILL_NOT) })
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
    ]
}

/// Whether a replica has counted more than all contributions.
fn has_overcounted(world: &World) -> bool {
    let sum = merged(world).total();
    world.protocol().replica_ids().any(|id| !sum.covers(total(world, id)))
}

/// Whether R1 loses a message from a peer that has applied all its operations.
fn loses_ack(world: &World, records: &[Record]) -> bool {
    let is_ack =
        |record: &Record| matches!(record.what, What::Lost { from, to: R1, .. } if world.protocol().is_replica(from));
    records.iter().any(is_ack) && agree(world) && !is_settled(world)
}
