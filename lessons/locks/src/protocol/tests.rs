//! Known answers from the sources, and the handling of repeated messages.
//!
//! Tokens start at 33. The notes are `Wrote(token, old value, new value)`, `Released(token, waiters woken)`,
//! `Expired(token, waiters woken)` and `Watching(waiter's token, watched token)`.

use super::*;
use engine::sim::{
    Effects, Input, Latency, Lie, LinkSettings, MessageFault, MessageId, NodeFault, Payload, Random, What, World,
    WorldConfig,
};

const W1: NodeId = NodeId(2);
const W2: NodeId = NodeId(3);
const W3: NodeId = NodeId(4);
const HONEST: Lie = Lie(0);

fn job(id: NodeId, request: Request) -> Input {
    Input::Request(id, Payload::of(&request))
}

/// The notes of one minute, with their times in milliseconds. Every message takes 20 ms.
fn notes(locks: Locks, acts: &[(u64, Input)]) -> Vec<(u64, Note)> {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(20)));
    let mut world = World::new(locks, WorldConfig { seed: 1, link });
    let mut records = Vec::new();
    // Nothing is cut: the final `HealAll` only makes the loop run to the end of the minute.
    for (ms, input) in acts.iter().chain(&[(60_000, Input::HealAll)]) {
        let at = Micros::from_ms(*ms);
        world.run_until(at, &mut records);
        world.apply(input, at, &mut records);
    }
    let notes = records.iter().filter_map(|record| match record.what {
        What::Noted { note, .. } => Some((record.at.as_ms(), note)),
        _ => None,
    });
    notes.collect()
}

fn time_ms_of(notes: &[(u64, Note)], note: Note) -> u64 {
    let found = notes.iter().find(|(_, other)| *other == note);
    found.unwrap_or_else(|| panic!("no {note:?} in {notes:?}")).0
}

/// Whether the storage accepts each access. An access with a value is a write.
fn accepted<const N: usize>(fence: Fence, accesses: [(NodeId, Token, Option<u64>); N]) -> [bool; N] {
    let locks = Locks { fence, ..Locks::new(Mode::Lease, 2) };
    let mut store = Store::default();
    accesses.map(|(worker, token, value)| {
        let (mut random, mut effects) = (Random::stream(1, 1), Effects::new());
        let mut cx = Cx::new(locks.storage(), 0, HONEST, &mut random, &mut effects);
        let access = Access { claim: Claim { worker, attempt: 1 }, token };
        match value {
            Some(value) => locks.on_write(&mut store, access, value, &mut cx),
            None => locks.on_read(&mut store, access, &mut cx),
        }
        !matches!(effects.sends[0].1, Message::Refused(..))
    })
}

#[test]
fn token_33_is_refused_after_34_has_read_or_written() {
    for value in [None, Some(1)] {
        let accesses = [(W1, 33, None), (W2, 34, value), (W1, 33, Some(1))];
        assert_eq!(accepted(Fence::Token, accesses), [true, true, false]);
        assert_eq!(accepted(Fence::None, accesses), [true; 3]);
    }
}

#[test]
fn a_repeated_write_is_confirmed_even_after_a_newer_write() {
    let accesses = [(W1, 33, Some(1)), (W2, 34, Some(2)), (W1, 33, Some(1))];
    assert_eq!(accepted(Fence::Token, accesses), [true; 3]);
}

#[test]
fn the_later_stamp_wins_and_a_duplicate_restores_no_stamp() {
    let accesses = [(W2, 34, None), (W1, 33, None), (W1, 33, Some(1)), (W2, 34, None), (W2, 34, Some(1))];
    assert_eq!(accepted(Fence::Stamp, accesses), [true, true, true, false, false]);
}

#[test]
fn redlock_subtracts_the_elapsed_time_and_the_drift() {
    for (ttl, elapsed, expect) in [(10_000, 50, Some(9_848)), (30_000, 200, Some(29_498)), (1_000, 990, None)] {
        let locks = Locks { ttl: Micros::from_ms(ttl), think: Micros::from_s(50), ..Locks::new(Mode::Redlock, 1) };
        // The worker follows five servers and the storage. Its pause makes the attempt take `elapsed` ms.
        let id = NodeId(6);
        let notes = notes(
            locks,
            &[
                (0, job(id, Request::Work)),
                (1, Input::node(id, NodeFault::Pause)),
                (elapsed, Input::node(id, NodeFault::Resume)),
            ],
        );
        match expect {
            Some(valid) => assert_eq!(time_ms_of(&notes, Note::Lapsed) - time_ms_of(&notes, Note::Holds(0)), valid),
            None => assert_eq!(notes[0], (elapsed, Note::TooLate)),
        }
    }
}

#[test]
fn sessions_and_names_follow_zookeeper() {
    let granted = [1, 10, 60].map(|asked| session_timeout(Micros::from_s(asked)));
    assert_eq!(granted, [4, 10, 40].map(Micros::from_s));
    assert_eq!(entry_name(33), "lock-0000000033");
}

#[test]
fn three_waiters_take_turns_as_in_zookeepers_write_lock_test() {
    let notes = notes(Locks::new(Mode::Queue, 3), &[W1, W2, W3].map(|id| (0, job(id, Request::Work))));
    let turns = [
        Note::Holds(33),
        Note::Released(33, 1),
        Note::Holds(34),
        Note::Released(34, 1),
        Note::Holds(35),
        Note::Wrote(35, 2, 3),
    ];
    assert!(turns.map(|note| time_ms_of(&notes, note)).is_sorted());
}

#[test]
fn the_lock_delay_follows_an_expiry_but_not_a_release() {
    let locks = Locks { lock_delay: Micros::from_s(15), think: Micros::from_ms(2_760), ..Locks::new(Mode::Lease, 3) };
    let work = |ms, id| (ms, job(id, Request::Work));
    // The release arrives at 3,000 ms, and the request of W2 a millisecond later.
    let released = notes(locks.clone(), &[work(0, W1), work(2_981, W2)]);
    assert_eq!(time_ms_of(&released, Note::Released(33, 0)), 3_000);
    assert_eq!(time_ms_of(&released, Note::Issued(34, W2)), 3_001);
    let crash = (100, Input::node(W1, NodeFault::Crash));
    // The lease and the delay last 25 s together. W2 asks a millisecond too early, and W3 just in time.
    let expired = notes(locks, &[work(0, W1), crash, work(24_999, W2), work(25_000, W3)]);
    assert_eq!(time_ms_of(&expired, Note::Issued(34, W3)), 20 + 25_000);
}

#[test]
fn a_restarted_service_grants_a_full_lease_and_keeps_its_counter() {
    let acts = [
        (0, job(W1, Request::Long)),
        (100, Input::node(W1, NodeFault::Crash)),
        (200, Input::node(Locks::SERVICE, NodeFault::Crash)),
        (9_000, Input::node(Locks::SERVICE, NodeFault::Restart)),
        (9_000, job(W2, Request::Work)),
    ];
    let notes = notes(Locks::new(Mode::Lease, 2), &acts);
    assert_eq!(time_ms_of(&notes, Note::Expired(33, 0)), 19_000);
    assert!(time_ms_of(&notes, Note::Holds(34)) > 19_000);
}

/// The notes of one job of W1 in the queue. A fault is (milliseconds, message id, fault), and the create is message 0.
fn queued(locks: Locks, faults: &[(u64, u32, MessageFault)]) -> Vec<(u64, Note)> {
    let mut acts = vec![(0, job(W1, Request::Work))];
    for &(ms, id, fault) in faults {
        acts.push((ms, Input::Message(MessageId(id), fault)));
    }
    notes(locks, &acts)
}

fn has(notes: &[(u64, Note)], note: Note) -> bool {
    notes.iter().any(|(_, other)| *other == note)
}

#[test]
fn after_a_lost_reply_the_worker_finds_its_guid_in_the_queue() {
    let lost_reply = [(30, 1, MessageFault::Drop)];
    let correct = Locks::new(Mode::Queue, 1);
    let notes = queued(correct.clone(), &lost_reply);
    assert!(time_ms_of(&notes, Note::Found(33)) < time_ms_of(&notes, Note::Wrote(33, 0, 1)));
    assert!(!has(&notes, Note::Issued(34, W1)));

    let blind = Locks { variants: Variant::NoGuid.into(), ..correct.clone() };
    let notes = queued(blind, &lost_reply);
    assert!(has(&notes, Note::Watching(34, 33)) && !has(&notes, Note::Holds(34)));

    let first = Locks { edition: Edition::FIRST, ..correct };
    let notes = queued(first, &lost_reply);
    assert!(has(&notes, Note::Wrote(33, 0, 1)) && !has(&notes, Note::Found(33)));
}

#[test]
fn a_lost_create_is_repeated_after_the_search() {
    let notes = queued(Locks::new(Mode::Queue, 1), &[(10, 0, MessageFault::Drop)]);
    assert!(has(&notes, Note::Wrote(33, 0, 1)) && !has(&notes, Note::Found(33)));
}

#[test]
fn a_repeated_create_makes_a_second_entry_and_the_worker_deletes_the_spare_one() {
    // The reply about the first entry is lost, so only the list shows that entry.
    let faults = [(10, 0, MessageFault::Duplicate), (25, 2, MessageFault::Drop)];
    let notes = queued(Locks::new(Mode::Queue, 1), &faults);
    assert!(time_ms_of(&notes, Note::Issued(34, W1)) < time_ms_of(&notes, Note::Released(33, 0)));
    assert!(time_ms_of(&notes, Note::Wrote(34, 0, 1)) < 1_000);
}
