//! Tests of the acceptor (phases 1b and 2b). `accept(2, 1, 7)` is an accept request for value 7 in ballot 2.1.

use super::*;

fn reject(asked: (u64, u16), promised: (u64, u16)) -> Message {
    Message::Reject { ballot: ballot(asked.0, asked.1), promised: ballot(promised.0, promised.1) }
}

#[test]
fn it_promises_a_higher_ballot_and_refuses_a_lower_one() {
    let mut node = TestNode::single(A1);
    assert_eq!(node.receives(P2, prepare(1, 2)), [(P2, promise(1, 2, &[]))]);
    let refused = reject((1, 1), (1, 2));
    assert_eq!(node.receives(P1, prepare(1, 1)), [(P1, refused.clone())]);
    assert_eq!(node.receives(P1, accept(1, 1, 7)), [(P1, refused)]);
    assert_eq!(node.disk.votes.len(), 0);
    assert_eq!(node.receives(P1, prepare(2, 1)), [(P1, promise(2, 1, &[]))]);
}

#[test]
fn it_accepts_what_it_has_not_promised_to_refuse_and_tells_proposer_and_learners() {
    let mut node = TestNode::single(A1);
    node.receives(P1, prepare(1, 1));
    let announcement = accepted(vote(1, 1, 7));
    assert_eq!(node.receives(P1, accept(1, 1, 7)), to_each(&[P1, L1], &announcement));
    // No prepare request is needed: an acceptor may have missed it.
    let announcement = accepted(vote(3, 2, 7));
    assert_eq!(node.receives(P2, accept(3, 2, 7)), to_each(&[P2, L1], &announcement));
    assert_eq!(node.receives(P1, prepare(2, 1)), [(P1, reject((2, 1), (3, 2)))]);
}

#[test]
fn it_reports_its_vote_of_the_highest_ballot() {
    let mut node = TestNode::single(A1);
    node.receives(P1, accept(1, 1, 7));
    node.receives(P2, accept(2, 2, 8));
    let report = promise(3, 1, &[vote(2, 2, 8)]);
    assert_eq!(node.receives(P1, prepare(3, 1)), [(P1, report)]);
}

#[test]
fn a_restart_forgets_neither_promise_nor_vote() {
    let mut node = TestNode::single(A1);
    node.receives(P1, accept(1, 1, 7));
    node.receives(P2, prepare(2, 2));
    let mut node = node.restarted();
    assert_eq!(node.receives(P1, accept(1, 1, 7)), [(P1, reject((1, 1), (2, 2)))]);
    let report = promise(3, 1, &[vote(1, 1, 7)]);
    assert_eq!(node.receives(P1, prepare(3, 1)), [(P1, report)]);
}

#[test]
fn the_variant_forgets_its_promise_but_not_its_vote() {
    let paxos = Paxos { variants: Variant::PromiseForgotten.into(), ..Paxos::single(2, 3, 1) };
    let mut node = TestNode::start(paxos, A1, Disk::default());
    node.receives(P1, accept(1, 1, 7));
    node.receives(P2, prepare(2, 2));
    let mut node = node.restarted();
    assert_eq!(node.receives(P1, accept(1, 1, 9)).len(), 2, "accepted below its promise");
    let report = promise(3, 1, &[vote(1, 1, 9)]);
    assert_eq!(node.receives(P1, prepare(3, 1)), [(P1, report)]);
}

#[test]
fn what_arrives_twice_changes_nothing() {
    let mut node = TestNode::single(A1);
    let once = node.receives(P1, prepare(1, 1)).to_vec();
    assert_eq!(node.receives(P1, prepare(1, 1)), once);
    assert_eq!(node.effects.notes, []);
    let once = node.receives(P1, accept(1, 1, 7)).to_vec();
    assert_eq!(node.receives(P1, accept(1, 1, 7)), once);
    assert_eq!(node.effects.notes, []);
}

#[test]
fn to_accept_in_a_ballot_is_to_promise_for_it() {
    let check = |variant: Variant, expect: Vote| {
        let paxos = Paxos { variants: variant.into(), ..Paxos::single(2, 3, 1) };
        let mut node = TestNode::start(paxos, A1, Disk::default());
        // It missed the prepare request of ballot 1.2.
        node.receives(P2, accept(1, 2, 8));
        node.receives(P1, accept(1, 1, 7));
        assert_eq!(node.disk.votes.get(&1), Some(&expect));
    };
    check(Variant::None, vote(1, 2, 8));
    check(Variant::AcceptPromisesNothing, vote(1, 1, 7));
}
