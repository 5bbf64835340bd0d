//! The story of a lying primary: R1 proposes B to one backup and A to the others. No request gets enough commits, and
//! the view change carries over the one that was prepared.
//!
//! R2 gets B, and is also the primary of the next view. R3 and R4 get A, and become prepared for it. Their view
//! changes carry a *proof* of that, which forces R2 to propose A. Each card has the condition that reaches it,
//! perhaps an `act` that leads there, and one pin for each sentence of its text.

use super::{
    BOTH_OR_NEITHER, Card, PROPOSALS, Script, has_changed_view, honest_replicas, make_r1_lie, next_proposal, send,
};
use crate::PbftLesson as This;
use crate::protocol::lies::TWO_PROPOSALS;
use crate::protocol::{CLIENT, Message, Note, Pbft, Value};
use crate::replicas::{R1, R2, R3, Step, client, executed, executions, honest, lies, replica};
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{NO, Question, YES, everybody_runs, given, no_or_yes, noted, on_note, phrases, track};

pub const SCRIPT: Script =
    Script::new("liar", track!("Two proposals", "两个提议", ["story" = "liar", "nodes" = 4]), CARDS, questions)
        .fallback_pin(honest_replicas)
        .playground(playground);

/// The position in [`backups`] from which they get the proposal A.
const AFTER_R2: usize = 1;

const CARDS: &[Card] = &[
    Card::new("choice", everybody_runs)
        .pins(|seen| vec![seen.fact(CLIENT, "requests"), seen.node(R1), seen.nodes(&backups(seen))]),
    Card::new("proposals", on_note!(Note::ProposedBoth))
        .act(|world| make_r1_lie(world, TWO_PROPOSALS).or_else(|| send(world)))
        .pins(|seen| {
            vec![seen.between(R1, R2), seen.messages(|it| it.from == R1 && it.to != R2), seen.fact(R1, "votes")]
        }),
    Card::new("compare", |world, _| {
        is_none_in_flight(world, |it| matches!(it, Message::Propose { .. } | Message::Prepare { .. }))
    })
    .pins(|seen| {
        let prepares = seen.messages(|it| it.from == R3 && matches!(it.payload, Message::Prepare { .. }));
        vec![prepares, seen.facts(&backups(seen)[AFTER_R2..], "prepares"), seen.fact(R2, "votes")]
    }),
    Card::new("short", |world, _| world.in_flight().is_empty())
        .pins(|seen| vec![commit(seen), seen.facts(&backups(seen)[AFTER_R2..], "votes")]),
    Card::new("change", |world, _| r2_has_received_proof(world) || has_changed_view(world))
        .pins(|seen| vec![seen.facts(&backups(seen), "view"), proofs_for_r2(seen)]),
    Card::new("forced", |world, _| {
        replica(world, last_replica(world)).view > 0 && replica(world, last_replica(world)).accepted.is_some()
    })
    .pins(|seen| vec![seen.fact(R2, "proof"), seen.all_carrying(|it| matches!(it, Message::NewView { .. }))]),
    Card::new("agreed", |world, _| have_executed(world) && client(world).is_some_and(|it| it.result.is_some()))
        .pins(|seen| vec![seen.facts(&backups(seen), "request"), seen.fact(CLIENT, "replies")])
        .offer_replay(given!["votes" = "off"], executions),
];

fn backups(seen: &Seen<'_, Pbft>) -> Vec<NodeId> {
    seen.world.protocol().replica_ids().skip(1).collect()
}

fn last_replica(world: &World<Pbft>) -> NodeId {
    NodeId(world.protocol().replicas)
}

fn is_none_in_flight(world: &World<Pbft>, is: fn(&Message) -> bool) -> bool {
    !world.in_flight().values().any(|it| is(&it.payload))
}

/// A commit between two backups, if one was on its way since the last card.
fn commit(seen: &Seen<'_, Pbft>) -> Option<Subject> {
    let is_commit = |it: &Message| matches!(it, Message::Commit { .. });
    seen.message(|it| it.to != R1 && is_commit(it.payload)).or(seen.carrying(is_commit))
}

/// Whether R2 has left the first view, and holds a proof and the view changes of two backups: its own and another.
fn r2_has_received_proof(world: &World<Pbft>) -> bool {
    let r2 = replica(world, R2);
    r2.view > 0
        && r2.changes.iter().filter(|it| it.from != R1).count() >= 2
        && r2.changes.iter().any(|it| it.proof.is_some())
}

fn proofs_for_r2(seen: &Seen<'_, Pbft>) -> Option<Subject> {
    seen.messages(|it| it.to == R2 && it.from != R1 && matches!(it.payload, Message::ViewChange { .. }))
}

fn have_executed(world: &World<Pbft>) -> bool {
    honest(world).into_iter().all(|id| executed(world, id).is_some())
}

fn questions(_: &Params) -> Vec<Prediction<Pbft>> {
    vec![
        Question::<Pbft>::new("executes")
            .asked_when(has_commit_under_way)
            .options(no_or_yes)
            .answer(executes_in_first_view)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<Pbft>::new("proposes")
            .asked_when(has_given_up)
            .options(|_| PROPOSALS.to_vec())
            .answer(next_proposal)
            .within(Micros::from_s(5))
            .otherwise(BOTH_OR_NEITHER),
    ]
}

fn has_commit_under_way(world: &World<Pbft>, _: Step) -> bool {
    lies(world, R1) && replica(world, R3).is_prepared() && replica(world, last_replica(world)).is_prepared()
}

fn executes_in_first_view(world: &World<Pbft>, step: Step) -> Option<usize> {
    noted(step, |id, note| !lies(world, id) && matches!(note, Note::Executed(0, _))).then_some(YES)
}

fn has_given_up(_: &World<Pbft>, step: Step) -> bool {
    noted(step, |id, note| id != R1 && *note == Note::AskedForView(1))
}

/// Long enough for the first view to time out, and for the second to decide.
const DECIDED_MS: u64 = 1_700;

fn playground() -> Playground<Pbft> {
    let votes = Safeguard::new(
        (Text::new("With votes", "有投票"), &[]),
        (Text::new("Without votes", "无投票"), given!["votes" = "off"]),
    );
    let scene = Text::new(
        "Four replicas must execute the same one of two requests, A or B. R1 leads, and proposes one. The others can simply obey, or first vote, by telling each other what R1 said.",
        "四个副本必须从请求 A 和 B 中执行同一个。R1 领头，由它提议。其他副本可以直接照办，也可以先投票，互相告知 R1 说了什么。",
    );
    Playground::new(votes, Micros::from_ms(DECIDED_MS), outcome, explain)
        .start(scene, &[WaitMs(10)])
        .suggest(Text::new("Make R1 lie", "让 R1 说谎"), &[Do(|world| make_r1_lie(world, TWO_PROPOSALS)), WaitMs(10)])
        .suggest(Text::new("Send A and B", "发送 A 和 B"), &[Do(send), WaitMs(DECIDED_MS)])
}

fn outcome(played: &Played<Pbft>, lang: Lang) -> Outcome {
    let is_executed = |value| honest(played.world).into_iter().any(|id| executed(played.world, id) == Some(value));
    match (is_executed(Value::A), is_executed(Value::B)) {
        (false, false) => Outcome::neutral(executions(played.world, lang)),
        (has_a, has_b) => {
            let all_agree = !(has_a && has_b);
            Outcome::new(all_agree, executions(played.world, lang))
        }
    }
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

/// The number in a note is its view, counted from zero. R2 speaks for all honest replicas where they act alike.
fn explain(played: &Played<Pbft>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let event = (*note, node);
        let words = phrases! { lang, match event {
            (Note::ProposedBoth, _) => say(
                "R1 proposes B to R2, and A to R3 and R4.",
                "R1 向 R2 提议 B，向 R3 和 R4 提议 A。"),
            (Note::Proposed(0, value), _) => say("R1 proposes {value:?} to everyone.", "R1 向所有副本提议 {value:?}。"),
            (Note::Executed(_, value), R2 | R3) if !played.world.protocol().votes => say(
                "R{} obeys, and executes {value:?}.",
                "R{} 照办，执行了 {value:?}。", node.0),
            (Note::AskedForView(1), R2) => say(
                "The votes differ, and neither request gets enough to be executed. So the others replace R1.",
                "投票不一致，两个请求都得不到执行所需的票数。于是其他副本撤换了 R1。"),
            (Note::Executed(0, value), R2) => say(
                "The votes agree, so R2 executes {value:?}, like the others.",
                "投票一致，所以 R2 和其他副本一样执行了 {value:?}。"),
            (Note::Executed(_, value), R2) => say(
                "R2 leads now, and proposes {value:?} to all. The three honest replicas vote for it, and execute it.",
                "现在由 R2 领头，它向所有副本提议 {value:?}。三个诚实的副本都投了它，并执行了它。"),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences.truncate(SENTENCES_MAX);
    sentences
}
