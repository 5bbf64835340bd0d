//! Known answers for dotted version vector sets, and example runs of replicas (*homes*), coordinators and stand-ins.

use super::{
    Actor, Command, Dot, Note, Quorums, Register, Repair, Reply, Request, Sibling, Value, Variant, VersionVector,
};
use engine::sim::{
    Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Payload, Record, What, World,
    WorldConfig,
};

fn actor(server: u16) -> Actor {
    Actor { server: NodeId(server), life: 0 }
}

fn dot(server: u16, number: u32) -> Dot {
    Dot { actor: actor(server), number }
}

/// A vector from (server, number of its last write).
fn vector(entries: &[(u16, u32)]) -> VersionVector {
    let mut vector = VersionVector::default();
    for (server, number) in entries {
        vector.add(dot(*server, *number));
    }
    vector
}

/// A copy in the form of the tests of dvvset.erl: for each server, the number of its last write, and the values of its last
/// ones that are left, the newest first.
fn register(entries: &[(u16, u32, &[Value])]) -> Register {
    let vectors: Vec<(u16, u32)> = entries.iter().map(|(id, last, _)| (*id, *last)).collect();
    let mut siblings = Vec::new();
    for (server, last, values) in entries {
        for (value, back) in values.iter().zip(0..) {
            siblings.push(Sibling { dot: dot(*server, last - back), value: Some(*value), at_us: 0 });
        }
    }
    siblings.sort();
    Register { vector: vector(&vectors), siblings }
}

/// A write that a server takes: its number is the next one.
fn update(old: &Register, context: &[(u16, u32)], server: u16, value: Value) -> Register {
    let write = Sibling { dot: dot(server, old.vector.last_of(actor(server)) + 1), value: Some(value), at_us: 0 };
    Quorums::new(3).written(old, write, &vector(context))
}

#[test]
fn writes_replace_what_their_writers_had_seen() {
    // dvvset.erl, update_test, with a = 0 and b = 1.
    let first = update(&Register::default(), &[], 0, 1);
    assert_eq!(first, register(&[(0, 1, &[1])]));
    let second = update(&first, &[(0, 1)], 0, 2);
    assert_eq!(second, register(&[(0, 2, &[2])]));
    let third = update(&second, &[(0, 2)], 1, 3);
    assert_eq!(third, register(&[(0, 2, &[]), (1, 1, &[3])]));
    // Somebody who had seen nothing replaces nothing.
    let blind = update(&first, &[], 0, 2);
    assert_eq!(blind, register(&[(0, 2, &[2, 1])]));
    // The last two writers have seen only the first value, so three values remain.
    let fifth = update(&update(&blind, &[(0, 1)], 0, 3), &[(0, 1)], 0, 4);
    assert_eq!(fifth, register(&[(0, 4, &[4, 3, 2])]));
}

#[test]
fn merging_keeps_what_the_other_has_not_heard_of() {
    let quorums = Quorums::new(3);
    let check = |one: &Register, other: &Register, expect: &Register| {
        assert_eq!(quorums.merged(one, other), *expect);
        assert_eq!(quorums.merged(other, one), *expect);
        assert_eq!(quorums.merged(expect, one), *expect, "merged again");
    };
    // dvvset.erl, sync_test, with a = 0, b = 1 and x = 2.
    let (a, b) = (register(&[(0, 1, &[1])]), register(&[(1, 1, &[2])]));
    let x = register(&[(2, 1, &[])]);
    check(&x, &a, &register(&[(0, 1, &[1]), (2, 1, &[])]));
    check(&a, &b, &register(&[(0, 1, &[1]), (1, 1, &[2])]));
    check(&a, &register(&[(0, 2, &[2])]), &register(&[(0, 2, &[2])]));
    check(&a, &Register::default(), &a);
}

#[test]
fn vectors_take_the_larger_number_of_each_server() {
    // vclock.erl, merge_test and example_test.
    let mut merged = vector(&[(1, 1), (2, 2), (4, 4)]);
    merged.join(&vector(&[(3, 3), (4, 3)]));
    assert_eq!(merged, vector(&[(1, 1), (2, 2), (3, 3), (4, 4)]));
    let (a1, b1, a2) = (vector(&[(0, 1)]), vector(&[(1, 1)]), vector(&[(0, 2)]));
    let c1 = vector(&[(0, 2), (1, 1), (2, 1)]);
    assert!(c1.descends_from(&a2) && c1.descends_from(&b1));
    assert!(!b1.descends_from(&c1) && !b1.descends_from(&a1));
    assert!(a2.descends_from(&a1) && a1.descends_from(&VersionVector::default()));
}

/// The clients of three homes and no spares.
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// Three homes that do not compare their copies.
fn three_homes() -> Quorums {
    Quorums::new(3)
}

/// The records of a run in which every message takes 10 ms, with acts at these times in milliseconds; and the world at the end.
fn run(quorums: Quorums, acts: &[(u64, Input)], until_ms: u64) -> (World<Quorums>, Vec<Record<Quorums>>) {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
    let mut world = World::new(quorums, WorldConfig { seed: 1, link });
    let mut records = Vec::new();
    let until = |world: &mut World<Quorums>, records: &mut Vec<_>, at_ms| {
        while world.next_at().is_some_and(|next| next < Micros::from_ms(at_ms)) {
            world.step(records);
        }
    };
    for (at_ms, act) in acts.iter().filter(|(at_ms, _)| *at_ms < until_ms) {
        until(&mut world, &mut records, *at_ms);
        world.apply(act, Micros::from_ms(*at_ms), &mut records);
    }
    until(&mut world, &mut records, until_ms);
    (world, records)
}

fn ask(client: NodeId, command: Command) -> Input {
    Input::Request(client, Payload::of(&Request::Ask(command, None)))
}

fn ask_at(client: NodeId, command: Command, server: NodeId) -> Input {
    Input::Request(client, Payload::of(&Request::Ask(command, Some(server))))
}

/// What clients were told, in order: the values of reads, nothing for writes, `None` where they gave up.
fn replies(records: &[Record<Quorums>]) -> Vec<Option<Vec<Value>>> {
    let reply = |record: &Record<Quorums>| match &record.what {
        What::Replied { reply, .. } => Some(reply.as_ref().map(|reply| match reply {
            Reply::Written(_) => Vec::new(),
            Reply::Found(register) => register.values().collect(),
        })),
        _ => None,
    };
    records.iter().filter_map(reply).collect()
}

fn has_note(records: &[Record<Quorums>], wanted: &Note) -> bool {
    let is_wanted = |record: &Record<Quorums>| matches!(&record.what, What::Noted { note, .. } if note == wanted);
    records.iter().any(is_wanted)
}

/// The values of a server's copy.
fn values(world: &World<Quorums>, id: NodeId) -> Vec<Value> {
    world.slot(id).unwrap().disk.register.values().collect()
}

#[test]
fn a_write_is_answered_by_two_of_three_and_not_by_one() {
    let down = |ids: &[NodeId]| {
        let crash = |id: &NodeId| (50, Input::node(*id, NodeFault::Crash));
        let crashes = ids.iter().map(crash);
        let acts: Vec<_> = crashes.chain([(100, ask(C1, Command::Put(1)))]).collect();
        replies(&run(three_homes(), &acts, 2_000).1)
    };
    assert_eq!(down(&[]), [Some(vec![])]);
    assert_eq!(down(&[S3]), [Some(vec![])]);
    assert_eq!(down(&[S2, S3]), [None]);
}

#[test]
fn the_newer_copy_wins_and_the_older_is_repaired() {
    let acts = [(50, Input::Cut(S1, S3)), (100, ask(C1, Command::Put(1))), (200, ask(C2, Command::Get))];
    let (world, records) = run(three_homes(), &acts, 400);
    assert_eq!(replies(&records), [Some(vec![]), Some(vec![1])]);
    assert!(has_note(&records, &Note::Repairs(S3)));
    assert_eq!(values(&world, S3), [1]);
    let off = Quorums { repair: Repair::Off, ..three_homes() };
    let (world, records) = run(off, &acts, 400);
    assert_eq!(replies(&records), [Some(vec![]), Some(vec![1])]);
    assert_eq!(values(&world, S3), [0; 0]);
}

#[test]
fn two_writers_who_had_not_seen_each_other_leave_two_values() {
    let acts = [(100, ask(C1, Command::Put(1))), (200, ask(C2, Command::Put(2))), (300, ask(C2, Command::Put(3)))];
    assert_eq!(values(&run(three_homes(), &acts, 290).0, S3), [1, 2]);
    assert_eq!(values(&run(three_homes(), &acts, 400).0, S3), [3]);
}

#[test]
fn the_outcome_of_a_write_without_enough_copies_is_open() {
    let acts = [
        (50, Input::Cut(S1, S2)),
        (50, Input::Cut(S1, S3)),
        (100, ask(C1, Command::Put(1))),
        (900, Input::HealAll),
        (1_000, ask_at(C2, Command::Get, S1)),
    ];
    let (_, records) = run(three_homes(), &acts, 1_500);
    assert!(has_note(&records, &Note::TimedOut));
    assert_eq!(replies(&records), [None, Some(vec![1])]);
}

#[test]
fn who_writes_back_before_the_answer_never_reads_old_after_new() {
    // The write stands on S1 alone when it is read there, and then at S2.
    let acts = [
        (50, Input::Cut(S1, S2)),
        (50, Input::Cut(S1, S3)),
        (100, ask(C1, Command::Put(1))),
        (150, Input::Heal(S1, S2)),
        (150, Input::Heal(S1, S3)),
        (200, ask_at(C2, Command::Get, S1)),
        (300, ask_at(C2, Command::Get, S2)),
    ];
    let reads = |repair| {
        let quorums = Quorums { repair, ..three_homes() };
        let (_, records) = run(quorums, &acts, 400);
        replies(&records)
    };
    assert_eq!(reads(Repair::Before), [Some(vec![1]), Some(vec![1])]);
    // S2 hears from S1 first, so only one that hears from S3 first reads the old value: see the lesson's stored run.
    assert_eq!(reads(Repair::After)[0], Some(vec![1]));
}

#[test]
fn stand_ins_count_and_hand_over() {
    let sloppy = Quorums { spares: 2, sloppy: true, ..three_homes() };
    let (c1, s4) = (NodeId(5), NodeId(3));
    let acts = [
        (50, Input::node(S2, NodeFault::Crash)),
        (50, Input::node(S3, NodeFault::Crash)),
        (100, ask(c1, Command::Put(1))),
        (900, Input::node(S2, NodeFault::Restart)),
        (900, Input::node(S3, NodeFault::Restart)),
    ];
    let (world, records) = run(sloppy.clone(), &acts, 800);
    assert_eq!(replies(&records), [Some(vec![])]);
    assert_eq!(values(&world, s4), [1]);
    let (world, _) = run(sloppy, &acts, 1_500);
    assert_eq!([S2, S3].map(|id| values(&world, id)), [[1], [1]]);
    assert_eq!(values(&world, s4), [0; 0], "it keeps nothing any more");
}

#[test]
fn an_empty_disk_is_filled_before_it_is_read() {
    let acts = [
        (50, Input::Cut(S1, S3)),
        (100, ask(C1, Command::Put(1))),
        (200, replace(S2)),
        (201, ask_at(C2, Command::Get, S3)),
    ];
    let (world, records) = run(three_homes(), &acts, 800);
    assert!(has_note(&records, &Note::Joined));
    assert_eq!(replies(&records), [Some(vec![]), Some(vec![1])]);
    assert_eq!(values(&world, S2), [1]);
    let wrong = Quorums { variants: Variant::JoinsEmpty.into(), ..three_homes() };
    let (_, records) = run(wrong, &acts, 800);
    assert_eq!(replies(&records)[1], Some(vec![]), "S2 and S3 have nothing");
}

#[test]
fn a_request_that_arrives_twice_is_taken_once() {
    let twice = Input::Link(LinkTo::All, LinkChange::Duplication(1_000_000));
    let acts = [(50, twice), (100, ask(C1, Command::Put(1)))];
    let (world, records) = run(three_homes(), &acts, 400);
    let takes = |record: &&Record<Quorums>| matches!(&record.what, What::Noted { note: Note::Took { .. }, .. });
    assert_eq!(records.iter().filter(takes).count(), 1);
    assert_eq!(values(&world, S2), [1]);
}

#[test]
fn anti_entropy_repairs_a_copy_without_any_read() {
    let acts = [(50, Input::Cut(S1, S3)), (100, ask(C1, Command::Put(1))), (200, Input::HealAll)];
    let copy = |every_ms| {
        let compare_every = Micros::from_ms(every_ms);
        values(&run(Quorums { compare_every, ..three_homes() }, &acts, 600).0, S3)
    };
    assert_eq!(copy(0), [0; 0]);
    assert_eq!(copy(500), [1]);
}

#[test]
fn a_single_home_answers_alone() {
    let quorums = Quorums { compare_every: Micros::from_ms(50), ..Quorums::new(1) };
    let acts = [
        (100, ask(NodeId(1), Command::Put(1))),
        (200, ask(NodeId(2), Command::Get)),
        (300, Input::node(S1, NodeFault::Crash)),
        (400, ask(NodeId(2), Command::Get)),
    ];
    assert_eq!(replies(&run(quorums, &acts, 2_000).1), [Some(vec![]), Some(vec![1]), None]);
}

fn replace(id: NodeId) -> Input {
    Input::Request(id, Payload::of(&Request::Replace))
}

#[test]
fn with_epochs_three_complete_copies_of_five_fill_an_empty_disk() {
    let crash = |id| (50, Input::node(id, NodeFault::Crash));
    let joins = |epochs, faults: &[(u64, Input)]| {
        let acts = [faults, &[(100, replace(S2))]].concat();
        has_note(&run(Quorums { epochs, ..Quorums::new(5) }, &acts, 900).1, &Note::Joined)
    };
    assert!(joins(true, &[crash(S1)]));
    assert!(!joins(false, &[crash(S1)]));
    assert!(!joins(true, &[crash(S1), crash(S3)]));
    assert!(!joins(true, &[crash(S1), (100, replace(S3))]));
}

#[test]
fn a_confirmation_from_a_lost_disk_is_requested_again() {
    // S2 confirms, loses its disk, and joins from S3 before the write arrives there.
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_ms(150)));
    let acts = [
        (50, Input::Link(LinkTo::OneWay(S1, S3), slow)),
        (100, ask(C1, Command::Put(1))),
        (140, Input::Cut(S2, S1)),
        (150, replace(S2)),
        (200, Input::Heal(S2, S1)),
    ];
    let until = |ms| run(Quorums { epochs: true, w: 3, ..three_homes() }, &acts, ms);
    let (world, records) = until(250);
    assert!(has_note(&records, &Note::Joined) && values(&world, S2).is_empty());
    assert!(!has_note(&until(285).1, &Note::PutDone));
    let (world, records) = until(400);
    assert_eq!((replies(&records), values(&world, S2)), (vec![Some(vec![])], vec![1]));
}

#[test]
fn keys_have_separate_values_and_contexts_and_all_are_fetched() {
    let ask = |client, key, command| Input::Request(client, Payload::of(&Request::of((key, command, None))));
    let acts = [
        (100, ask(C1, 1, Command::Put(1))),
        (100, ask(C1, 0, Command::Put(2))),
        (100, ask(C1, 1, Command::Put(3))),
        (300, ask(C2, 0, Command::Put(4))),
        (300, ask(C2, 9, Command::Put(5))),
        (400, replace(S3)),
    ];
    let (world, _) = run(Quorums { keys: 3, ..three_homes() }, &acts, 500);
    let parts = world.slot(S3).unwrap().disk.parts();
    let values: Vec<Vec<Value>> = parts.map(|part| part.register.values().collect()).collect();
    assert_eq!(values, [vec![2, 4], vec![3], vec![]]);
}
