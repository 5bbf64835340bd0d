//! Each safety property is broken on purpose, by feeding its check made-up notes and replies.

use super::claims::{Agreement, Answers, Invariant, OneChosen, ReplyRoute, Validity};
use crate::protocol::{Answer, Ballot, Command, Decree, Instance, Key, Note, Paxos, Reply, Request, Value, Vote};
use engine::sim::NodeId;

const A1: NodeId = NodeId(2);
const A2: NodeId = NodeId(3);
const A3: NodeId = NodeId(4);
const L1: NodeId = NodeId(5);

fn paxos() -> Paxos {
    Paxos::single(2, 3, 1)
}

fn accepted((number, proposer): (u64, u16), value: Value) -> Note {
    let ballot = Ballot { number, proposer };
    let decree = Decree::Value(value);
    Note::Accepted { instance: 1, vote: Vote { ballot, decree } }
}

fn learned(instance: Instance, decree: Decree) -> Note {
    Note::Learned { instance, decree }
}

#[test]
fn two_quorums_for_two_values_break_one_chosen() {
    let mut check = OneChosen::default();
    let mut accepts = |id, ballot, value| check.noted(&paxos(), id, &accepted(ballot, value));
    assert_eq!(accepts(A1, (1, 1), 7), None);
    assert_eq!(accepts(A1, (1, 1), 7), None, "a vote counts once");
    assert_eq!(accepts(A2, (2, 2), 8), None);
    assert_eq!(accepts(A2, (1, 1), 7), None, "7 is chosen");
    assert_eq!(accepts(A3, (3, 1), 7), None);
    assert_eq!(accepts(A1, (3, 1), 7), None, "and again");
    let broken = accepts(A3, (2, 2), 8).expect("8 has a quorum too");
    let expect = "A1 and A2 chose 7, but then A2 and A3 chose 8.";
    assert_eq!(broken.en, expect);
}

#[test]
fn learning_different_values_breaks_agreement() {
    let mut check = Agreement::default();
    let mut learns = |id, instance, value| {
        let note = learned(instance, Decree::Value(value));
        check.noted(&paxos(), id, &note)
    };
    assert_eq!(learns(L1, 1, 7), None);
    assert_eq!(learns(NodeId(0), 1, 7), None);
    assert_eq!(learns(L1, 2, 8), None, "another instance");
    let broken = learns(NodeId(1), 1, 8).expect("L1 learned 7");
    let expect = "L1 believes that 7 was chosen, but P2 believes that it was 8.";
    assert_eq!(broken.en, expect);
}

#[test]
fn a_value_that_nobody_asked_for_breaks_validity() {
    let mut check = Validity::default();
    check.invoked(NodeId(0), 1, Request::Propose(7));
    assert_eq!(check.noted(&paxos(), A1, &accepted((1, 1), 7)), None);
    assert_eq!(check.noted(&paxos(), L1, &learned(2, Decree::NoOp)), None);
    let broken = check.noted(&paxos(), A1, &accepted((1, 1), 8)).expect("8 came from nowhere");
    assert_eq!(broken.en, "A1 has 8, which nobody ever proposed.");
}

/// Whether the check reports this reply to a client's request number `op` as a violation.
fn rejects(check: &mut Answers, client: NodeId, op: u64, reply: Reply) -> bool {
    let answer = Answer::Register(reply);
    let route = ReplyRoute { id: client, by: NodeId(0) };
    check.replied(&Paxos::multi(3, 2), route, op, answer).is_some()
}

fn asks(check: &mut Answers, client: NodeId, op: u64, command: Command) -> Decree {
    check.invoked(client, op, Request::Ask(command));
    Decree::Command { client, sequence: op, command }
}

const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const PUT: Command = Command::Put { key: Key(0), value: 1 };
const GET: Command = Command::Get { key: Key(0) };

fn learns(check: &mut Answers, instance: Instance, decree: Decree) {
    let broken = check.noted(&Paxos::multi(3, 2), NodeId(0), &learned(instance, decree));
    assert_eq!(broken, None, "only answers can be wrong");
}

#[test]
fn answers_follow_from_the_ledger_in_its_order() {
    let mut check = Answers::default();
    let put = asks(&mut check, C1, 1, PUT);
    let get = asks(&mut check, C2, 1, GET);
    learns(&mut check, 2, get);
    assert!(rejects(&mut check.clone(), C2, 1, Reply::Value(None)), "instance 1 is not known");
    learns(&mut check, 1, put);
    assert!(rejects(&mut check.clone(), C2, 1, Reply::Value(None)), "the write comes first");
    assert!(!rejects(&mut check.clone(), C2, 1, Reply::Value(Some(1))));
    assert!(rejects(&mut check.clone(), C1, 2, Reply::Written), "it did not ask that");
    assert!(!rejects(&mut check, C1, 1, Reply::Written));
}

#[test]
fn an_answer_from_before_the_question_is_too_old() {
    let mut check = Answers::default();
    let put = asks(&mut check, C1, 1, PUT);
    learns(&mut check, 2, put);
    learns(&mut check, 1, Decree::NoOp);
    assert!(!rejects(&mut check, C1, 1, Reply::Written));
    // A read that is asked now must not be applied before what was answered already.
    let mut early = Answers::default();
    let get = asks(&mut early, C2, 1, GET);
    let put = asks(&mut early, C1, 1, PUT);
    learns(&mut early, 1, get);
    learns(&mut early, 2, put);
    assert!(!rejects(&mut early.clone(), C2, 1, Reply::Value(None)), "both were under way");
    assert!(!rejects(&mut early, C1, 1, Reply::Written));
    asks(&mut early, C2, 1, GET);
    assert!(rejects(&mut early, C2, 1, Reply::Value(None)), "the write had been answered");
}

#[test]
fn a_user_is_told_the_value_that_was_learned() {
    let mut check = Answers::default();
    let rejects = |check: &mut Answers, value| {
        let answer = Answer::Chosen(value);
        let route = ReplyRoute { id: NodeId(0), by: NodeId(0) };
        check.replied(&paxos(), route, 1, answer).is_some()
    };
    assert!(rejects(&mut check, 7), "nothing was learned");
    let note = learned(1, Decree::Value(7));
    assert_eq!(check.noted(&paxos(), L1, &note), None);
    assert!(!rejects(&mut check, 7));
    assert!(rejects(&mut check, 8));
}
