//! The laws of the merge, known answers from other implementations, and the two delivery layers.

use super::*;
use engine::sim::{Effects, Lie, Random};

const HONEST: Lie = Lie(0);
const PEER: NodeId = NodeId(1);

fn owner(node: u16) -> Identity {
    Identity { node: NodeId(node), life: 1 }
}

/// A counter from slots given as (node, additions, subtractions).
fn counter(slots: &[(u16, i64, i64)]) -> Counter {
    let mut counter = Counter::default();
    for &(node, p, n) in slots {
        counter.set(owner(node), Count { p, n });
    }
    counter
}

/// The cases come from the tests of riak_dt.
#[test]
fn values_and_merges_match_riak() {
    let value = |slots: &[_]| counter(slots).total().value();
    assert_eq!(value(&[(1, 1, 0), (2, 13, 0), (3, 1, 0)]), 15);
    assert_eq!(value(&[(1, 1, 0), (2, 13, 10), (3, 1, 0), (4, 0, 1)]), 4);
    let check = |one: &[_], other: &[_], expect: &[_]| {
        let mut merged = counter(one);
        merged.merge(&counter(other), Variants::NONE);
        assert_eq!(merged, counter(expect));
    };
    check(&[(1, 1, 0), (2, 2, 0), (4, 4, 0)], &[(3, 3, 0), (4, 3, 0)], &[(1, 1, 0), (2, 2, 0), (3, 3, 0), (4, 4, 0)]);
    check(&[(1, 2, 0), (2, 4, 0)], &[(1, 3, 0), (3, 5, 0)], &[(1, 3, 0), (2, 4, 0), (3, 5, 0)]);
    check(&[(5, 5, 0), (7, 0, 4)], &[(5, 0, 2), (6, 6, 0), (7, 7, 0)], &[(5, 5, 2), (6, 6, 0), (7, 7, 4)]);
}

/// Whether a merge is commutative, associative and idempotent, and whether it never lowers a count.
fn laws(variant: Variant) -> [bool; 4] {
    let merge = |mine, theirs| {
        let mut merged = counter(&[(0, mine, 0)]);
        merged.merge(&counter(&[(0, theirs, 0)]), variant.into());
        merged.total().p
    };
    let triples = || (0..125).map(|k| (k / 25, k / 5 % 5, k % 5));
    [
        triples().all(|(a, b, _)| merge(a, b) == merge(b, a)),
        triples().all(|(a, b, c)| merge(merge(a, b), c) == merge(a, merge(b, c))),
        triples().all(|(a, ..)| merge(a, a) == a),
        triples().all(|(a, b, _)| merge(a, b) >= a),
    ]
}

#[test]
fn only_the_maximum_obeys_all_four_laws() {
    assert_eq!(laws(Variant::None), [true; 4]);
    assert_eq!(laws(Variant::MergeAdds), [true, true, false, true]);
    assert_eq!(laws(Variant::Overwrites), [false, true, true, false]);
    assert_eq!(laws(Variant::Averages), [true, false, true, false]);
}

/// Delivers messages to a new replica.
fn replica_after(mode: Mode, messages: &[Message]) -> (Buffer, Disk, Vec<Note>) {
    let (mut random, mut effects) = (Random::stream(1, 0), Effects::new());
    let mut cx = Cx::new(NodeId(0), 0, HONEST, &mut random, &mut effects);
    let counters = Counters::new(mode, 2);
    let mut buffer = Buffer::start(&counters, &mut cx);
    let mut disk = Disk { life: 1, ..Disk::default() };
    for message in messages {
        counters.receive(&mut buffer, &mut disk, PEER, message, &mut cx);
    }
    (buffer, disk, effects.notes)
}

fn ticket(node: u16, sequence: u64) -> Ticket {
    Ticket { issuer: owner(node), sequence }
}

fn increment(sequence: u64) -> Message {
    Message::Ask(ticket(2, sequence), Request::Add(1))
}

#[test]
fn retried_and_late_requests_count_once() {
    let (_, disk, _) = replica_after(Mode::State, &[1, 1, 2, 1].map(increment));
    assert_eq!(disk.counter.total().value(), 2);
}

/// As in Akka's tests, the delta of the second increment is 2.
#[test]
fn a_delta_holds_the_new_count_of_changed_slots_only() {
    let (earlier, ..) = replica_after(Mode::Delta, &[increment(1)]);
    let ack = Message::DeltaAck(earlier.delta_for(PEER, &Counter::default()).0, 1);
    let (buffer, mut disk, _) = replica_after(Mode::Delta, &[increment(1), ack, increment(2)]);
    disk.counter.set(owner(1), Count::of(7));
    assert_eq!(buffer.delta_for(PEER, &disk.counter).1, counter(&[(0, 2, 0)]));
}

#[test]
fn an_acknowledgement_from_before_a_crash_is_ignored() {
    let (mut buffer, disk, _) = replica_after(Mode::Delta, &[]);
    let (stale, _) = Buffer::default().delta_for(PEER, &disk.counter);
    buffer.on_delta_ack(PEER, stale, 1);
    assert!(!buffer.is_acked_by(PEER));
}

#[test]
fn operations_apply_once_and_in_order() {
    let op = |first, amounts: &[i64]| Message::Op(ticket(1, first), amounts.to_vec());
    let (.., notes) = replica_after(Mode::Op, &[op(2, &[-3]), op(1, &[5]), op(1, &[5]), op(1, &[5, -3])]);
    assert_eq!(notes, [Note::Gap, Note::Learned(5), Note::Duplicate, Note::Learned(2)]);
}

#[test]
fn only_acknowledged_operations_leave_the_outbox() {
    let mut stale = ticket(0, 2);
    stale.issuer.life = 9;
    let messages = [increment(1), increment(2), Message::OpAck(stale), Message::OpAck(ticket(0, 1))];
    assert_eq!(replica_after(Mode::Op, &messages).1.outbox.amounts, [1]);
}
