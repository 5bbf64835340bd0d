//! Each property is violated by its broken variant, and holds for the correct protocol under the same inputs.

use super::{ClocksLesson, properties};
use crate::ClocksLesson as This;
use crate::protocol::{Clocks, Order, Request, Variant};
use engine::checks::{Verdict, Watch};
use engine::sim::{DiskFault, Input, Latency, LinkSettings, Micros, NodeFault, NodeId, Schedule, WorldConfig};
use kit::ask;
use kit::session::{Lesson, Params, Session};
use testkit::{ids, watched};

const B1: NodeId = NodeId(0);
const B2: NodeId = NodeId(1);
const B3: NodeId = NodeId(2);
const L: NodeId = NodeId(3);

/// The properties with their verdicts after three seconds. Each input comes with its time in milliseconds.
fn watches(variant: Variant, inputs: &[(u64, Input)]) -> Vec<Watch<Clocks>> {
    let clocks = Clocks { variants: variant.into(), ..Clocks::new(3) };
    watches_of(clocks, inputs)
}

fn watches_of(clocks: Clocks, inputs: &[(u64, Input)]) -> Vec<Watch<Clocks>> {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
    let config = WorldConfig { seed: 1, link };
    let watches = properties(&clocks);
    watched(clocks, config, watches, inputs, 3)
}

fn violated(variant: Variant, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    let is_violated = |verdict: &Verdict| matches!(verdict, Verdict::Violated(..));
    ids(&watches(variant, inputs), is_violated)
}

/// The *sometimes* and *eventually* properties that have come true.
fn occurred(variant: Variant, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    let is_witnessed = |verdict: &Verdict| matches!(verdict, Verdict::Witnessed(..));
    ids(&watches(variant, inputs), is_witnessed)
}

fn pay(at_ms: u64, from: NodeId, to: NodeId) -> (u64, Input) {
    (at_ms, ask(from, &Request::Pay(to)))
}

fn check(at_ms: u64, bank: NodeId) -> (u64, Input) {
    (at_ms, ask(bank, &Request::Check))
}

#[test]
fn each_wrong_way_to_count_is_caught() {
    // The count of B1 is ahead, then that of B2; both check their books, and B1 restarts.
    let inputs = [
        check(100, B1),
        pay(200, B1, B2),
        check(300, B2),
        check(310, B2),
        check(400, B1),
        pay(500, B1, B2),
        (600, Input::node(B1, NodeFault::Crash)),
        (700, Input::node(B1, NodeFault::Restart)),
        check(800, B1),
    ];
    for variant in [Variant::None, Variant::KeepsEqual] {
        assert_eq!(violated(variant, &inputs), [""; 0], "{variant:?}");
    }
    for variant in [
        Variant::ReceiveIgnored,
        Variant::RestartForgets,
        Variant::ReceiptUncounted,
        Variant::TakesSenders,
        Variant::PaymentsOnly,
    ] {
        assert_eq!(violated(variant, &inputs), ["causes-first"], "{variant:?}");
    }
}

#[test]
fn a_vector_that_lacks_a_number_is_caught() {
    let inputs = [pay(100, B1, B2), pay(200, B3, B2), pay(300, B2, B1)];
    assert_eq!(violated(Variant::None, &inputs), [""; 0]);
    assert_eq!(violated(Variant::VectorPruned, &inputs), ["vector-exact"]);
}

#[test]
fn a_bank_whose_disk_was_wiped_is_a_new_one() {
    let inputs = [
        check(100, B1),
        check(110, B1),
        pay(200, B1, B2),
        (300, Input::node(B1, NodeFault::Crash)),
        (400, Input::node(B1, NodeFault::RestartWiped)),
        pay(500, B2, B1),
        pay(600, B1, B2),
        (700, Input::Cut(B3, B2)),
    ];
    assert_eq!(violated(Variant::None, &inputs), [""; 0]);
    assert_eq!(unclaimed(false, &inputs[..4]), [""; 0]);
    assert_eq!(unclaimed(false, &inputs), ["causes-first", "vector-exact", "complete"]);
    assert_eq!(unclaimed(true, &inputs[..4]), [""; 0]);
    assert_eq!(unclaimed(true, &inputs), ["hybrid-first", "cut-consistent", "money", "complete"]);
}

/// The properties that no longer apply, because the run has broken one of their assumptions.
fn unclaimed(backs_up: bool, inputs: &[(u64, Input)]) -> Vec<&'static str> {
    let clocks = Clocks { backs_up, ..Clocks::new(3) };
    ids(&watches_of(clocks, inputs), |verdict| matches!(verdict, Verdict::Unclaimed(..)))
}

#[test]
fn nothing_is_claimed_of_a_receipt_whose_payment_a_disk_has_lost() {
    let inputs = [(50, Input::node(B1, NodeFault::Disk(DiskFault::Loses))), pay(100, B1, B2)];
    assert_eq!(unclaimed(false, &inputs), ["causes-first", "vector-exact", "complete"]);
}

#[test]
fn what_can_be_seen_is_seen_when_it_happens() {
    let behind = (50, Input::node(B2, NodeFault::Skew(-1_000_000)));
    assert_eq!(occurred(Variant::None, &[pay(100, B1, B2)]), ["complete"], "one payment, and clocks that agree");
    assert_eq!(occurred(Variant::None, &[behind, pay(100, B1, B2)]), ["effect-first", "complete"]);
    assert_eq!(occurred(Variant::None, &[check(100, B1), check(900, B2)]), ["concurrent", "complete"]);
}

#[test]
fn the_log_is_complete_once_everything_gets_through_unless_entries_are_sent_once() {
    let lost = [(50, Input::Cut(B1, L)), check(100, B1)];
    assert_eq!(occurred(Variant::None, &lost), [""; 0]);
    let healed = [lost.as_slice(), &[(500, Input::Heal(B1, L))]].concat();
    assert_eq!(occurred(Variant::None, &healed), ["complete"]);
    assert_eq!(occurred(Variant::SendsOnce, &healed), [""; 0]);
}

/// What is violated, and what is seen, with hybrid clocks and a bound of half a second.
fn hybrid(variant: Variant, inputs: &[(u64, Input)]) -> [Vec<&'static str>; 2] {
    let clocks = Clocks { bound: Some(Micros::from_ms(500)), variants: variant.into(), ..Clocks::new(3) };
    let watches = watches_of(clocks, inputs);
    let violated = ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..)));
    let occurred = ids(&watches, |verdict| matches!(verdict, Verdict::Witnessed(..)));
    [violated, occurred]
}

#[test]
fn hybrid_clocks_are_carried_along_within_the_bound() {
    let inputs = |ahead_ms: i64| {
        let skew = NodeFault::Skew(ahead_ms * 1_000);
        [(50, Input::node(B1, skew)), pay(100, B1, B2), check(200, B2)]
    };
    let check = |variant, ahead_ms, violated: &[&str], occurred: &[&str]| {
        let found = hybrid(variant, &inputs(ahead_ms));
        assert_eq!(found, [violated, occurred], "{variant:?}, {ahead_ms} ms");
    };
    let carried = ["effect-first", "ahead", "complete"];
    check(Variant::None, 5, &[], &["complete"]);
    check(Variant::None, 200, &[], &carried);
    check(Variant::None, 600, &[], &["refused", "complete"]);
    check(Variant::EqualNotCounted, 200, &["hybrid-first"], &carried);
    check(Variant::BelievesAll, 600, &["near"], &carried);
}

#[test]
fn a_backup_by_time_has_too_much_money_and_one_by_hybrid_time_has_not() {
    let found = |order| {
        let clocks = Clocks { order, backs_up: true, ..Clocks::new(3) };
        let inputs =
            [(50, Input::node(B2, NodeFault::Skew(-1_000_000))), pay(100, B1, B2), (200, ask(L, &Request::BackUp(1)))];
        let watches = watches_of(clocks, &inputs);
        ids(&watches, |verdict| matches!(verdict, Verdict::Witnessed(..)))
    };
    assert_eq!(found(Order::Clock), ["effect-first", "doubled", "complete"]);
    assert_eq!(found(Order::Hybrid), ["effect-first", "complete"]);
}

#[test]
fn money_is_conserved_unless_a_disk_loses_a_payment() {
    for (fault, is_created) in [(DiskFault::Sound, false), (DiskFault::Loses, true)] {
        let inputs = [(50, Input::node(B1, NodeFault::Disk(fault))), pay(100, B1, B2)];
        let watches = watches_of(Clocks { backs_up: true, ..Clocks::new(3) }, &inputs);
        let violated = ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..)));
        assert_eq!(violated.contains(&"conserved"), is_created);
    }
}

/// The number of steps in a run in which each bank has a request every second, after these acts.
fn steps_of_a_long_run(mode: i64, first: &[Input]) -> u32 {
    let params = Params::defaults(ClocksLesson::PARAMS).with(ClocksLesson::PARAMS, "mode", mode);
    let mut run = Session::new::<ClocksLesson>(params.expect("a mode"), 1).expect("valid");
    run.set_questions(false);
    for input in first {
        run.advance(run.status().now + Micros::from_ms(200), u32::MAX);
        run.inject(input.clone()).expect("accepted");
    }
    let inputs = [ask(B1, &Request::Pay(B2)), ask(B3, &Request::Check), ask(B2, &Request::Check)];
    for input in inputs {
        let schedule = Schedule { every: Micros::from_s(1), times: 8_400, input, undo_after: None };
        run.inject(Input::Every(Box::new(schedule))).expect("accepted");
    }
    run.advance(Micros::from_s(8_402), u32::MAX);
    run.status().step
}

#[test]
fn requests_keep_a_run_going_for_100_000_steps() {
    assert!(steps_of_a_long_run(kit::choice!("mode" = "counters"), &[]) >= 100_000);
}

#[test]
fn a_small_backup_does_not_shorten_a_run() {
    for backup in [Request::BackUp(3), Request::Snapshot] {
        let steps =
            steps_of_a_long_run(kit::choice!("mode" = "backup"), &[ask(B1, &Request::Pay(B2)), ask(L, &backup)]);
        assert!(steps >= 100_000, "{backup:?}: {steps}");
    }
}

#[test]
fn a_backup_that_needs_the_whole_log_counts_as_work() {
    // The log's index covers only the first 16 entries in each order.
    assert!(steps_of_a_long_run(kit::choice!("mode" = "backup"), &[ask(L, &Request::BackUp(17))]) < 10_000);
}
