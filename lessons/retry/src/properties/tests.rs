//! Breaks the properties that no variant breaks, with forged records or a fault that is never repaired, and checks
//! which faults suspend a property. `tests/lesson/fuzz.rs` tests the properties under random faults.

use super::properties;
use crate::RetryLesson;
use crate::protocol::{BACKUP, FIRST_CLIENT, Request, Retry, SERVICE};
use engine::checks::{Verdict, Watch};
use engine::explore::random::Setting;
use engine::sim::{
    Input, Latency, LinkSettings, Micros, NodeFault, Payload, Random, Record, RecordId, What, World, WorldConfig,
};
use kit::session::{Claims, Lesson, Params};

fn world(retry: Retry) -> (World<Retry>, Vec<Watch<Retry>>) {
    let watches = properties(&retry);
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(5)));
    (World::new(retry, WorldConfig { seed: 1, link }), watches)
}

fn run(world: &mut World<Retry>, watches: &mut [Watch<Retry>], until: Micros) {
    let mut records = Vec::new();
    while world.next_at().is_some_and(|at| at <= until) {
        records.clear();
        world.step(&mut records);
        for watch in watches.iter_mut() {
            watch.observe(world, &records);
        }
    }
}

fn act(world: &mut World<Retry>, watches: &mut [Watch<Retry>], at_ms: u64, input: &Input) {
    run(world, watches, Micros::from_ms(at_ms));
    let mut records = Vec::new();
    world.apply(input, Micros::from_ms(at_ms), &mut records);
    for watch in watches.iter_mut() {
        watch.observe(world, &records);
    }
}

fn verdict<'a>(watches: &'a [Watch<Retry>], id: &str) -> &'a Verdict {
    let found = watches.iter().find(|watch| watch.id == id);
    &found.expect("the lesson has that property").verdict
}

fn periodic_client() -> Retry {
    Retry { client_period: Micros::from_ms(500), ..Retry::new(1) }
}

/// A forged record of a request. The client does not know of it, and so never reports its outcome.
fn forged_request(at: Micros) -> Record<Retry> {
    Record {
        id: RecordId(0),
        step: 0,
        at,
        cause: None,
        blame: None,
        what: What::Invoked { node: FIRST_CLIENT, op: 99, request: Request::Quote },
    }
}

#[test]
fn a_request_that_is_forgotten_breaks_told_in_time() {
    let (mut world, mut watches) = world(periodic_client());
    run(&mut world, &mut watches, Micros::from_s(1));
    for watch in &mut watches {
        watch.observe(&world, &[forged_request(world.now())]);
    }
    run(&mut world, &mut watches, Micros::from_ms(3_700));
    assert_eq!(*verdict(&watches, "told-in-time"), Verdict::Holding);
    run(&mut world, &mut watches, Micros::from_s(5));
    let broken = verdict(&watches, "told-in-time");
    assert!(matches!(broken, Verdict::Violated(..)), "{broken:?}");
}

/// The deadline does not apply to requests that a client loses in a crash.
#[test]
fn a_client_that_crashes_is_excused() {
    let (mut world, mut watches) = world(periodic_client());
    let client = |fault| Input::node(FIRST_CLIENT, fault);
    act(&mut world, &mut watches, 510, &Input::node(SERVICE, NodeFault::Crash));
    let pay = Payload::of(&Request::Pay { amount: 1 });
    act(&mut world, &mut watches, 520, &Input::Request(FIRST_CLIENT, pay));
    act(&mut world, &mut watches, 530, &client(NodeFault::Crash));
    act(&mut world, &mut watches, 540, &client(NodeFault::Restart));
    run(&mut world, &mut watches, Micros::from_s(10));
    assert_eq!(unclaimed(&watches), ["told-in-time", "load-bounded"]);
}

/// The properties that no longer apply, because a fault has broken their assumption.
fn unclaimed(watches: &[Watch<Retry>]) -> Vec<&'static str> {
    testkit::ids(watches, |verdict| matches!(verdict, Verdict::Unclaimed(..)))
}

#[test]
fn only_a_fault_of_a_client_excuses_a_late_outcome() {
    let slow = NodeFault::Slow(Micros::from_s(1));
    for fault in [NodeFault::Pause, slow, NodeFault::Drift(-500_000)] {
        for (node, expect) in [(SERVICE, &[][..]), (FIRST_CLIENT, &["told-in-time"])] {
            let (mut world, mut watches) = world(periodic_client());
            act(&mut world, &mut watches, 500, &Input::node(node, fault));
            run(&mut world, &mut watches, Micros::from_s(5));
            assert_eq!(unclaimed(&watches), expect, "{fault:?}");
        }
    }
}

#[test]
fn payments_that_the_backup_has_lost_are_not_settled() {
    for (restart, expect) in [(NodeFault::Restart, &[][..]), (NodeFault::RestartWiped, &["settles"])] {
        let (mut world, mut watches) = world(periodic_client());
        for (at_ms, node, fault) in [
            (100, SERVICE, NodeFault::Crash),
            (5_000, BACKUP, NodeFault::Crash),
            (5_100, BACKUP, restart),
            (6_000, SERVICE, NodeFault::Restart),
        ] {
            act(&mut world, &mut watches, at_ms, &Input::node(node, fault));
        }
        run(&mut world, &mut watches, Micros::from_s(30));
        assert_eq!(unclaimed(&watches), expect);
        assert_ne!(*verdict(&watches, "settles"), Verdict::Pending);
    }
}

#[test]
fn random_plans_crash_a_client() {
    let setting = Setting {
        servers: vec![SERVICE],
        clients: vec![FIRST_CLIENT],
        roles: Vec::new(),
        pace: Micros::from_s(2),
        faults_for: Micros::from_s(10),
        quiet_for: Micros::from_s(10),
        link: kit::world(1, Micros::from_ms(5)).link,
        requests: Vec::new(),
    };
    let params = Params::defaults(RetryLesson::PARAMS);
    let draw = |seed| RetryLesson::further_faults(&params, &setting, &mut Random::stream(seed, 0));
    let acts: Vec<_> = (0..20).flat_map(draw).collect();
    assert!((1..20).contains(&acts.len()), "some plans have it, and some do not");
    assert_eq!(acts[0].input, Input::node(FIRST_CLIENT, NodeFault::Crash));
    assert!(acts[0].at + acts[0].undo_after.unwrap() <= setting.faults_for);
}

#[test]
fn a_service_that_stays_down_leaves_things_unsettled_and_unwell() {
    let (mut world, mut watches) = world(periodic_client());
    run(&mut world, &mut watches, Micros::from_s(10));
    for id in ["settles", "recovers"] {
        assert!(matches!(verdict(&watches, id), Verdict::Witnessed(..)));
    }
    let crash = Input::node(SERVICE, NodeFault::Crash);
    act(&mut world, &mut watches, 10_000, &crash);
    // Until the backup has something to keep, there is nothing to settle.
    run(&mut world, &mut watches, Micros::from_s(30));
    assert_eq!(*verdict(&watches, "recovers"), Verdict::Pending);
    let restart = Input::node(SERVICE, NodeFault::Restart);
    act(&mut world, &mut watches, 30_000, &restart);
    assert_eq!(*verdict(&watches, "settles"), Verdict::Pending);
    run(&mut world, &mut watches, Micros::from_s(90));
    for id in ["settles", "recovers"] {
        assert!(matches!(verdict(&watches, id), Verdict::Witnessed(..)));
    }
}

#[test]
fn what_is_configured_away_is_not_promised() {
    let ids = |retry: &Retry| -> Vec<&str> { properties(retry).iter().map(|w| w.id).collect() };
    let many = Retry::new(20);
    assert!(ids(&many).contains(&"spread") && ids(&many).contains(&"load-bounded"));
    assert!(!ids(&Retry::new(5)).contains(&"spread"), "too few to tell");
    let mut plain = many;
    plain.budget = crate::protocol::BudgetRule::None;
    plain.backoff.jitter = crate::protocol::policy::backoff::Jitter::None;
    plain.backup = false;
    let ids = ids(&plain);
    for id in ["spread", "load-bounded", "settles"] {
        assert!(!ids.contains(&id), "{id}");
    }
}
