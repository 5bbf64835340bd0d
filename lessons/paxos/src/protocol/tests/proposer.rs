//! Tests of the proposer (phases 1a and 2a, and failed ballots). `vote(2, 1, 7)` is a vote for value 7 in ballot
//! 2.1.

use super::*;

const ACCEPTORS: [NodeId; 3] = [A1, A2, A3];

fn proposing(value: Value) -> TestNode {
    let mut node = TestNode::single(P1);
    node.asked(Request::Propose(value));
    node
}

#[test]
fn it_asks_every_acceptor_and_proposes_once_a_quorum_promised() {
    let mut node = TestNode::single(P1);
    let asks = to_each(&ACCEPTORS, &prepare(1, 1));
    assert_eq!(node.asked(Request::Propose(7)), asks);
    assert_eq!(node.receives(A1, promise(1, 1, &[])), []);
    assert_eq!(node.receives(A1, promise(1, 1, &[])), [], "a promise counts once");
    assert_eq!(node.receives(A2, promise(0, 1, &[])), [], "of another ballot");
    let asks = to_each(&ACCEPTORS, &accept(1, 1, 7));
    assert_eq!(node.receives(A2, promise(1, 1, &[])), asks);
    assert_eq!(node.receives(A3, promise(1, 1, &[])), [], "phase 1 is over");
}

#[test]
fn it_proposes_the_value_of_the_highest_ballot_reported() {
    let check = |first: &[Vote], second: &[Vote], expect| {
        let mut node = proposing(7);
        node.receives(A1, promise(1, 1, first));
        let asks = to_each(&ACCEPTORS, &accept(1, 1, expect));
        assert_eq!(node.receives(A2, promise(1, 1, second)), asks);
    };
    check(&[], &[], 7);
    check(&[vote(1, 2, 8)], &[], 8);
    check(&[vote(1, 2, 8)], &[vote(3, 2, 9)], 9);
    check(&[vote(3, 2, 9)], &[vote(1, 2, 8)], 9);
}

#[test]
fn the_variant_proposes_its_own_value_whatever_was_reported() {
    let paxos = Paxos { variants: Variant::VotesIgnored.into(), ..Paxos::single(2, 3, 1) };
    let mut node = TestNode::start(paxos, P1, Disk::default());
    node.asked(Request::Propose(7));
    node.receives(A1, promise(1, 1, &[vote(1, 2, 8)]));
    let asks = to_each(&ACCEPTORS, &accept(1, 1, 7));
    assert_eq!(node.receives(A2, promise(1, 1, &[])), asks);
}

#[test]
fn ballots_are_unique_and_grow_past_every_one_heard_of_and_over_a_restart() {
    let mut node = proposing(7);
    let reject = Message::Reject { ballot: ballot(1, 1), promised: ballot(4, 2) };
    node.receives(A1, reject);
    assert_eq!(node.phase(), Phase::Backoff);
    assert_eq!(node.fires(Timer::Backoff), to_each(&ACCEPTORS, &prepare(5, 1)));
    let mut node = node.restarted();
    let asks = to_each(&ACCEPTORS, &prepare(6, 1));
    assert_eq!(node.asked(Request::Propose(7)), asks, "the disk remembers the number");
    // Another proposer's ballot of the same number is another ballot, but for the variant.
    assert_ne!(TestNode::single(P2).asked(Request::Propose(7)), to_each(&ACCEPTORS, &prepare(1, 1)));
    let same = Paxos { variants: Variant::SameBallot.into(), ..Paxos::single(2, 3, 1) };
    let mut two = TestNode::start(same, P2, Disk::default());
    assert_eq!(two.asked(Request::Propose(7)), to_each(&ACCEPTORS, &prepare(1, 1)));
}

#[test]
fn a_refused_or_slow_ballot_is_abandoned() {
    let mut node = proposing(7);
    let old = Message::Reject { ballot: ballot(0, 1), promised: ballot(4, 2) };
    node.receives(A1, old);
    assert_eq!(node.phase(), Phase::One, "that was another ballot");
    node.fires(Timer::Ballot);
    assert_eq!((node.phase(), node.armed(Timer::Backoff)), (Phase::Backoff, true));
    assert_eq!(node.receives(A1, promise(1, 1, &[])), [], "abandoned");
}

#[test]
fn without_backoff_the_next_ballot_follows_at_once() {
    let paxos = Paxos { backoff: Micros::ZERO, ..Paxos::single(2, 3, 1) };
    let mut node = TestNode::start(paxos, P1, Disk::default());
    node.asked(Request::Propose(7));
    let reject = Message::Reject { ballot: ballot(1, 1), promised: ballot(1, 2) };
    assert_eq!(node.receives(A1, reject), to_each(&ACCEPTORS, &prepare(2, 1)));
}

#[test]
fn everyone_who_asked_is_told_what_was_chosen_own_or_not() {
    let mut node = proposing(7);
    node.asked(Request::Propose(8));
    assert_eq!(node.effects.sends, [], "it has a value to propose");
    node.receives(A1, accepted(vote(1, 2, 9)));
    node.receives(A2, accepted(vote(1, 2, 9)));
    let chosen = Some(Answer::Chosen(9));
    assert_eq!(node.effects.replies, [(1, chosen), (2, chosen)]);
    node.asked(Request::Propose(8));
    assert_eq!(node.effects.replies, [(3, chosen)]);
    assert_eq!(node.effects.sends, [], "there is nothing left to propose");
}

#[test]
fn who_does_not_propose_takes_no_value() {
    let mut node = TestNode::single(A1);
    assert_eq!(node.asked(Request::Propose(7)), []);
    assert_eq!(node.effects.notes, [Note::NotForMe]);
}
