//! Markers record a consistent snapshot while payments go on, and a crash returns everybody to it.

use super::{Card, Script, fact_of_all, keeper, pay_once, payment_from};
use crate::CheckpointLesson as This;
use crate::bank::{P1, P2, Sim, Step, completed_snapshot, has, is_working, process, recorded, total};
use crate::protocol::{Bank, Load, Message, Note, Transfer};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{NO, Question, YES, crash, everybody_runs, is_down, no_or_yes, notes, restart_somebody, track};

pub const SCRIPT: Script =
    Script::new("snapshots", track!("Snapshots", "快照", ["mode" = "snapshots"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("channels", everybody_runs).pins(|seen| {
        let all: Vec<NodeId> = seen.world.protocol().process_ids().collect();
        vec![Some(fact_of_all(seen, "balance")), seen.links(&all, &all), seen.node(keeper(seen))]
    }),
    Card::new("record", |_, records| has!(records, Note::Recorded(_))).act(slow_channel).pins(|seen| {
        let begin = seen.carrying(|it| matches!(it, Message::Begin(..)));
        vec![begin.or(seen.node(keeper(seen))), seen.fact(P1, "recorded"), markers(seen, P1, None)]
    }),
    Card::new("marker", |_, records| has!(records, Note::Recorded(_))).pins(|seen| {
        let recorder = seen.noted(|note| matches!(note, Note::Recorded(_))).unwrap_or(P2);
        vec![seen.node(recorder), markers(seen, recorder, None), seen.fact(recorder, "transit")]
    }),
    Card::new("behind", pays_behind_marker)
        .act(|world| pay_in_snapshot(world, Transfer { amount: 2, from: 0, to: 1 }))
        .pins(|seen| vec![payment_from(seen, P1), markers(seen, P1, Some(P2)), seen.fact(P2, "recorded")]),
    Card::new("caught", |_, records| has!(records, Note::Caught(_)))
        .act(|world| pay_in_snapshot(world, Transfer { amount: 3, from: 1, to: 0 }))
        .pins(|seen| vec![payment_from(seen, P2), seen.fact(P2, "recorded"), seen.fact(P1, "transit")]),
    Card::new("complete", |_, records| has!(records, Note::Complete(_)))
        .pins(|seen| vec![seen.once_card_reached(fact_of_all(seen, "recorded")), seen.fact(keeper(seen), "total")]),
    Card::new("fail", |world, _| is_down(world, P2))
        .act(|world| crash(world, P2))
        .pins(|seen| vec![seen.node(P2), seen.fact(keeper(seen), "total")]),
    Card::new("restored", |world, _| is_working(world))
        .act(restart_somebody::<This>)
        .pins(|seen| vec![seen.fact(keeper(seen), "snapshot"), seen.fact(P1, "balance"), seen.fact(P2, "balance")]),
];

fn markers(seen: &Seen<'_, Bank>, from: NodeId, to: Option<NodeId>) -> Option<Subject> {
    let is_marker = |message: &Message| matches!(message, Message::Data(_, _, Load::Marker(..)));
    seen.messages(|it| it.from == from && to.is_none_or(|to| it.to == to) && is_marker(it.payload)).or(seen.node(from))
}

/// Makes the channel from P1 to P2 slower than the detour through P3, but too fast for a resend.
fn slow_channel(world: &Sim) -> Option<Input> {
    let latency = Latency::Fixed(Micros(world.protocol().resend.0 * 5 / 8));
    let is_due = world.network().special().next().is_none();
    is_due.then_some(Input::Link(LinkTo::OneWay(P1, P2), LinkChange::Latency(latency)))
}

fn is_recording(world: &Sim, id: NodeId) -> bool {
    process(world, id).is_some_and(|node| node.recordings.iter().any(|open| !open.is_finished))
}

fn pay_in_snapshot(world: &Sim, payment: Transfer) -> Option<Input> {
    pay_once(world, payment).filter(|_| is_recording(world, P1))
}

fn pays_behind_marker(world: &Sim, records: &Step) -> bool {
    matches!(notes(records).next(), Some((id, Note::Paid(_))) if is_recording(world, id))
}

// The options of `what-sum`.
const TOO_LITTLE: usize = 0;
const EXACT: usize = 1;
const TOO_MUCH: usize = 2;
const NO_SNAPSHOT: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<Bank>> {
    vec![
        Question::<Bank>::new("which-channel")
            .asked_when(pays_behind_marker)
            .options(no_or_yes)
            .answer(has_late_payment)
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Bank>::new("what-sum")
            .asked_when(|_, records| has!(records, Note::Caught(_)))
            .options(|world| {
                let sum = |sign| Text::same(format!("{sign} {}", total(world)));
                vec![sum("<"), sum("="), sum(">"), Text::new("no complete snapshot", "没有完整的快照")]
            })
            .answer(|world, records| {
                let (held, moving) = recorded(completed_snapshot(world, records)?);
                Some(match held + moving - total(world) {
                    ..0 => TOO_LITTLE,
                    0 => EXACT,
                    1.. => TOO_MUCH,
                })
            })
            .within(Micros::from_s(10))
            .otherwise(NO_SNAPSHOT),
    ]
}

/// Whether the completed snapshot has a payment that was sent after its sender recorded.
fn has_late_payment(world: &Sim, records: &Step) -> Option<usize> {
    let mut parts = completed_snapshot(world, records)?.iter();
    let has_one = parts.any(|part| part.caught.iter().any(|payment| payment.index >= part.state.index));
    Some(if has_one { YES } else { NO })
}
