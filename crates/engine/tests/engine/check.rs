//! `Check` finds each kind of failure, tells it so that it can be read, and passes what is correct.

use netsplit_engine::explore::Budgets;
use netsplit_engine::sim::{Clock, Cx, Input, Micros, NodeFault, NodeId, Protocol};
use netsplit_engine::{Cause, Check};
use std::sync::atomic::{AtomicU32, Ordering};

const SENDER: NodeId = NodeId(0);
const COUNTER: NodeId = NodeId(1);

/// When it is asked, the sender has the counter count to one.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Once {
    Correct,
    CountsCopies,
    ForgetsInACrash,
    NeverSends,
    NeverRests,
    ReadsAGlobal,
}

const ASKED: u32 = 1;
const ACKNOWLEDGED: u32 = 2;

impl Once {
    fn send(self, disk: u32, cx: &mut Cx<Self>) {
        static GLOBAL: AtomicU32 = AtomicU32::new(0);
        if cx.me() == SENDER && disk == ASKED && self != Self::NeverSends {
            let is_global = self == Self::ReadsAGlobal;
            cx.send(COUNTER, if is_global { GLOBAL.fetch_add(1, Ordering::Relaxed) } else { 7 });
            cx.arm((), if self == Self::NeverRests { Micros::ZERO } else { Micros::from_ms(50) });
        }
    }
}

impl Protocol for Once {
    type Node = ();
    type Disk = u32;
    type Message = u32;
    type Timer = ();
    type Request = ();
    type Reply = ();
    type Note = ();

    fn node_count(&self) -> u16 {
        2
    }

    fn boot(&self, disk: &mut u32, cx: &mut Cx<Self>) {
        if *self != Self::ForgetsInACrash {
            self.send(*disk, cx);
        }
    }

    fn on_request(&self, _: &mut (), disk: &mut u32, _: (), cx: &mut Cx<Self>) {
        if *disk == 0 {
            *disk = ASKED;
            self.send(*disk, cx);
        }
    }

    fn on_timer(&self, _: &mut (), disk: &mut u32, _: (), cx: &mut Cx<Self>) {
        self.send(*disk, cx);
    }

    fn on_message(&self, _: &mut (), disk: &mut u32, from: NodeId, _: &u32, cx: &mut Cx<Self>) {
        if cx.me() == SENDER {
            *disk = ACKNOWLEDGED;
        } else {
            *disk = if *self == Self::CountsCopies { *disk + 1 } else { 1 };
            cx.send(from, 0);
        }
    }
}

fn check(protocol: Once) -> Check<Once> {
    Check::new(protocol)
        .request(SENDER, ())
        .always("counted once", |world| world.slots()[1].disk <= 1)
        .eventually("counted", |world| world.slots()[1].disk >= 1)
}

const BUDGETS: Budgets = Budgets { drops: 1, duplicates: 1, crashes: 1, timers: 2, requests: 1, lies: 0, disks: 0 };

#[test]
fn what_is_correct_holds_in_both_searches() {
    let random = check(Once::Correct).fuzz(0..300);
    random.assert_holds();
    assert_eq!(random.runs, 300);
    let every = check(Once::Correct).explore(BUDGETS);
    every.assert_holds();
    assert!(every.is_complete && every.states > 100, "{every}");
}

#[test]
fn a_search_that_stops_early_says_so() {
    let report = check(Once::Correct).states_max(10).explore(BUDGETS);
    assert!(!report.is_complete);
    assert!(report.to_string().contains("raise `states_max`"), "{report}");
}

#[test]
fn a_violation_is_shrunk_and_found_again_by_its_seed() {
    let check = check(Once::CountsCopies);
    let report = check.fuzz(0..300);
    let failure = report.assert_fails();
    assert_eq!((failure.cause, failure.property), (Cause::Violated, "counted once"));
    assert_eq!(failure.script.len(), 2, "a request and one fault: {failure}");
    assert_eq!(check.fuzz(failure.seed..failure.seed + 1).assert_fails(), failure);
    let words = report.to_string();
    for part in [&format!("seed {}", failure.seed), "ask node 0: ()", "node 1 receives from node 0: 7"] {
        assert!(words.contains(part), "{words} lacks {part}");
    }
    assert_eq!(check.explore(BUDGETS).assert_fails().property, "counted once");
}

#[test]
fn the_guided_search_passes_what_is_correct_and_finds_a_violation_again_by_its_seed() {
    let [usual, guided] = [Check::fuzz, Check::fuzz_guided].map(|search| search(&check(Once::Correct), 0..100));
    guided.assert_holds();
    assert!(guided.steps > usual.steps * 3 / 2, "{guided} {usual}");
    // Without a phase of faults, a seed's own plan can find nothing.
    let check = check(Once::CountsCopies).phases(Micros::ZERO, Micros::from_s(5));
    check.fuzz(0..100).assert_holds();
    let report = check.fuzz_guided(0..100);
    let failure = report.assert_fails();
    assert_eq!((failure.cause, failure.property, failure.script.len()), (Cause::Violated, "counted once", 2));
    assert_eq!(check.fuzz_guided(failure.seed..failure.seed + 1).assert_fails(), failure);
}

#[test]
fn a_lack_of_progress_is_found_with_the_fault_that_causes_it() {
    let check = check(Once::ForgetsInACrash);
    for report in [check.fuzz(0..1_000), check.explore(BUDGETS)] {
        let failure = report.assert_fails();
        assert_eq!((failure.cause, failure.property), (Cause::Overdue, "counted"));
        let has = |fault| failure.script.iter().any(|act| act.input == Input::node(SENDER, fault));
        assert!(has(NodeFault::Crash) && has(NodeFault::Restart), "{failure}");
        assert!(failure.script.len() <= 6, "{failure}");
    }
}

#[test]
fn a_protocol_that_does_nothing_does_not_pass() {
    let check = check(Once::NeverSends);
    for report in [check.fuzz(0..1), check.explore(BUDGETS)] {
        let failure = report.assert_fails();
        assert_eq!(failure.cause, Cause::Overdue);
        assert!(failure.script.iter().all(|act| !act.input.is_fault()), "{failure}");
    }
}

#[test]
fn a_run_that_never_ends_does_not_pass() {
    let report = check(Once::NeverRests).steps_max(500).fuzz(0..1);
    assert_eq!(report.assert_fails().cause, Cause::Endless);
}

#[test]
fn nondeterminism_is_found_at_its_first_step() {
    let check = check(Once::ReadsAGlobal);
    for report in [check.fuzz(0..1), check.explore(BUDGETS)] {
        let failure = report.assert_fails();
        assert_eq!(failure.cause, Cause::Nondeterministic);
        let sends = failure.trace.iter().filter(|line| line.contains("node 0 sends node 1"));
        let sends: Vec<_> = sends.collect();
        assert!(sends.len() == 2 && sends[0] != sends[1], "{failure}");
    }
}

#[test]
fn clients_do_not_crash() {
    let check = check(Once::ForgetsInACrash).clients([SENDER]);
    check.fuzz(0..1_000).assert_holds();
    check.explore(BUDGETS).assert_holds();
    check
        .clients([COUNTER])
        .always("all run", |world| world.steps() < 2 || world.node(SENDER).is_some())
        .fuzz(0..50)
        .assert_holds();
}

#[test]
#[should_panic(expected = "\"counted once\" is violated, with seed")]
fn asserting_a_failure_away_panics_with_it() {
    check(Once::CountsCopies).fuzz(0..300).assert_holds();
}

#[test]
#[should_panic(expected = "there is no NodeId(2): the protocol has 2 nodes")]
fn a_request_to_nobody_is_refused() {
    let _ = check(Once::Correct).request(NodeId(2), ());
}

#[test]
fn clocks_are_right_again_in_the_quiet_time() {
    let is_right = |world: &netsplit_engine::sim::World<Once>| {
        // Drift leaves an offset too, but only a jump parts the wall clock from the monotonic one.
        let jumped_us = |clock: &Clock| clock.read(world.now()) - clock.monotonic(world.now()).0 as i64;
        world.slots().iter().all(|slot| jumped_us(&slot.clock).abs() < 100)
    };
    check(Once::Correct).eventually("no clock is set wrong", is_right).fuzz(0..300).assert_holds();
}
