//! Each broken variant violates its property under inputs that the correct protocol survives. Inputs are pairs of a
//! time in milliseconds and an action.

use super::{new_then_old, properties};
use crate::QuorumReplicationLesson;
use crate::protocol::{Command, Quorums, Repair, Request, Variant};
use engine::checks::{Verdict, Watch};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, NodeId, WorldConfig};
use kit::entry::Entry;
use kit::session::LinearVerdict;
use kit::{ask, stateful_monitor};
use testkit::{ids, watched};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// Runs three replicas and `spares` stand-ins for seven seconds. Returns the ids of the violated properties, and of the
/// *sometimes* and *eventually* properties that came true.
fn violated_and_reached(variant: Variant, spares: u16, acts: &[(u64, Input)]) -> [Vec<&'static str>; 2] {
    let quorums = Quorums { spares, compare_every: Micros::from_s(1), variants: variant.into(), ..Quorums::new(3) };
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
    let config = WorldConfig { seed: 1, link };
    let watches = watched(quorums.clone(), config, properties(&quorums), acts, 7);
    let violated = ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..)));
    let reached = ids(&watches, |verdict| matches!(verdict, Verdict::Witnessed(..)));
    [violated, reached]
}

/// The correct protocol holds with these acts, and the variant breaks this property.
fn assert_breaks(variant: Variant, spares: u16, property: &str, acts: &[(u64, Input)]) {
    let [violated, _] = violated_and_reached(Variant::None, spares, acts);
    assert_eq!(violated, [""; 0], "without {variant:?}");
    let [violated, _] = violated_and_reached(variant, spares, acts);
    assert!(violated.contains(&property), "{variant:?}: {violated:?}");
}

/// A request to `server` from the client with the node number `client`.
fn asks(at_ms: u64, client: u16, command: Command, server: NodeId) -> (u64, Input) {
    let request = Request::Ask(command, Some(server));
    (at_ms, ask(NodeId(client), &request))
}

// The node numbers of the clients. Each spare server raises them by one.
const C1: u16 = 3;
const C2: u16 = 4;

#[test]
fn the_later_time_wins_over_a_newer_value() {
    let acts = [
        (50, Input::node(S1, NodeFault::Skew(5_000_000))),
        asks(100, C1, Command::Put(1), S1),
        asks(200, C2, Command::Get, S2),
        asks(300, C2, Command::Put(2), S2),
    ];
    assert_breaks(Variant::LatestWins, 0, "no-lost-write", &acts);
}

#[test]
fn a_stand_in_that_no_read_asks_hides_a_write() {
    let acts = [
        (50, Input::node(S2, NodeFault::Crash)),
        (50, Input::node(S3, NodeFault::Crash)),
        asks(100, C1 + 2, Command::Put(1), S1),
        (300, Input::node(S1, NodeFault::Crash)),
        (310, Input::node(S2, NodeFault::Restart)),
        (310, Input::node(S3, NodeFault::Restart)),
        asks(400, C2 + 2, Command::Get, S2),
    ];
    assert_breaks(Variant::HintsCount, 2, "fresh-read", &acts);
}

#[test]
fn one_vector_for_all_values_keeps_what_was_replaced() {
    let acts =
        [asks(100, C1, Command::Put(1), S1), asks(200, C2, Command::Put(2), S2), asks(300, C1, Command::Put(3), S1)];
    assert_breaks(Variant::NoDots, 0, "true-siblings", &acts);
}

#[test]
fn what_was_deleted_comes_back_once_that_is_forgotten() {
    let acts = [
        asks(100, C1, Command::Put(1), S1),
        (200, Input::node(S3, NodeFault::Crash)),
        asks(300, C1, Command::Delete, S1),
        (2_500, Input::node(S3, NodeFault::Restart)),
        asks(2_600, C1, Command::Get, S3),
    ];
    assert_breaks(Variant::TombstoneDropped, 0, "fresh-read", &acts);
}

#[test]
fn a_number_that_is_given_twice_loses_a_write() {
    let acts = [
        asks(100, C1, Command::Put(1), S1),
        (200, Input::node(S1, NodeFault::Crash)),
        (210, Input::node(S1, NodeFault::Restart)),
        asks(300, C1, Command::Put(2), S1),
        asks(400, C2, Command::Put(3), S2),
    ];
    assert_breaks(Variant::CountForgotten, 0, "no-lost-write", &acts);
}

#[test]
fn an_empty_disk_that_answers_hides_a_write() {
    let acts = [
        (50, Input::Cut(S1, S3)),
        asks(100, C1, Command::Put(1), S1),
        (200, ask(S2, &Request::Replace)),
        asks(201, C2, Command::Get, S3),
    ];
    assert_breaks(Variant::JoinsEmpty, 0, "fresh-read", &acts);
}

#[test]
fn each_wrong_way_to_merge_is_caught() {
    // C1 and C2 have not seen each other's values, and C1 replaces its own.
    let acts = [
        asks(100, C1, Command::Put(1), S1),
        asks(105, C2, Command::Put(2), S2),
        asks(300, C1, Command::Put(3), S1),
        asks(400, C2, Command::Get, S2),
    ];
    for variant in [Variant::None, Variant::EqualSkipped] {
        assert_eq!(violated_and_reached(variant, 0, &acts)[0], [""; 0], "{variant:?}");
    }
    for variant in [Variant::ReplacedKept, Variant::NewIgnored, Variant::VectorKept] {
        assert_ne!(violated_and_reached(variant, 0, &acts)[0], [""; 0], "{variant:?}");
    }
}

#[test]
fn what_can_be_seen_is_seen_when_it_happens() {
    let blind = [asks(100, C1, Command::Put(1), S1), asks(200, C2, Command::Put(2), S2)];
    let [_, reached] = violated_and_reached(Variant::None, 0, &blind);
    assert_eq!(reached, ["converge", "progress"]);
    let read = [&blind[..], &[asks(300, C1, Command::Get, S1)]].concat();
    let [_, reached] = violated_and_reached(Variant::None, 0, &read);
    assert_eq!(reached, ["conflict", "converge", "progress"]);
    let missed = [(50, Input::Cut(S1, S3)), blind[0].clone()];
    let read = [&missed[..], &[asks(300, C2, Command::Get, S2)]].concat();
    let [_, reached] = violated_and_reached(Variant::None, 0, &read);
    assert_eq!(reached, ["repaired", "converge", "progress"]);
}

#[test]
fn reads_and_writes_of_more_than_all_copies_are_not_linearizable() {
    let entry = Entry::of::<QuorumReplicationLesson>();
    let stored = (entry.stored)();
    let run = stored.iter().find(|run| run.name == "mistake.strong");
    let link = &run.expect("it is stored").link;
    let judged = (entry.linearity)(link, 10_000, Lang::En);
    let judged = judged.unwrap_or_else(|_| panic!("the lesson keeps a register"));
    assert!(matches!(judged.verdict, LinearVerdict::No(_)));
}

#[test]
fn a_read_that_writes_back_leaves_no_way_back() {
    // S1 alone has the write when it is read there. The next read does not hear from S1.
    let acts = [
        (50, Input::Cut(S1, S2)),
        (50, Input::Cut(S1, S3)),
        asks(100, C1, Command::Put(1), S1),
        (150, Input::HealAll),
        asks(200, C2, Command::Get, S1),
        (300, Input::Cut(S2, S1)),
        asks(300, C2, Command::Get, S2),
    ];
    let violated = |repair| {
        let quorums = Quorums { repair, ..Quorums::new(3) };
        let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
        let config = WorldConfig { seed: 1, link };
        let text = || Text::new("", "");
        let watch = Watch::always("new-stays", text(), text(), stateful_monitor(new_then_old));
        let watches = watched(quorums, config, vec![watch], &acts, 1);
        !ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..))).is_empty()
    };
    assert!(violated(Repair::Off));
    assert!(!violated(Repair::Before));
}

#[test]
fn nothing_is_claimed_of_answered_writes_once_too_many_disks_are_lost() {
    let unclaimed = |sloppy, losses: &[(u64, NodeId)]| {
        let quorums = Quorums { sloppy, spares: sloppy.into(), repair: Repair::Before, ..Quorums::new(3) };
        let acts = losses.iter().map(|(at_ms, id)| (*at_ms, ask(*id, &Request::Replace)));
        let acts: Vec<_> = acts.collect();
        let config = kit::world(1, Micros::from_ms(10));
        let watches = watched(quorums.clone(), config, properties(&quorums), &acts, 2);
        ids(&watches, |verdict| matches!(verdict, Verdict::Unclaimed(..)))
    };
    assert_eq!(unclaimed(false, &[(100, S1), (900, S2)]), [""; 0]);
    assert_eq!(unclaimed(false, &[(100, S1), (101, S2)]), ["fresh-read", "no-lost-write", "new-stays"]);
    assert_eq!(unclaimed(true, &[]), [""; 0]);
    assert_eq!(unclaimed(true, &[(100, S1)]), ["no-lost-write"]);
}
