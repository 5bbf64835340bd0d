//! Whole runs of the three designs, and runs that the monitors must catch.

use super::SelfHealingLesson as This;
use super::parts::{FIRST, REPLICA_X, S1, SECOND, System, all_run, images, is_reconciled, record};
use super::setup::PARAMS;
use crate::protocol::{Cause, Healing, Note, Request, STORE};
use engine::checks::{Verdict, Watch};
use engine::explore::drive;
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What};
use kit::session::words::{Act, NamesOf, parse, play};
use kit::session::{Claims, HuntAsk, HuntEnd, Lesson, Params, Session, hunt};
use kit::{Setting, answers, given, notes};
use testkit::{ids, requests_read_back};

const PROBES: &[Setting] = given!["mode" = "probes", "jitter" = "off"];
const RECONCILE: &[Setting] = given!["mode" = "reconcile"];

struct Played {
    world: System,
    watches: Vec<Watch<Healing>>,
    trace: Vec<Record<Healing>>,
}

fn params(settings: &[Setting]) -> Params {
    Params::defaults(&PARAMS).with_each(&PARAMS, settings).unwrap()
}

/// Plays a script whose acts are separated by semicolons.
fn played(settings: &[Setting], script: &str) -> Played {
    played_with_protocol(This::protocol(&params(settings)), settings, script)
}

fn played_with_protocol(healing: Healing, settings: &[Setting], script: &str) -> Played {
    let params = params(settings);
    let names = Session::new::<This>(params.clone(), 1).unwrap();
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&names)).unwrap();
    let acts = script.acts.into_iter().map(|timed| match timed.act {
        Act::Input(input) => (timed.at, input),
        Act::Fire(..) => panic!("these scripts fire no timers"),
    });
    let mut run = Played {
        world: System::new(healing, This::config(&params, 1)),
        watches: This::properties(&params),
        trace: Vec::new(),
    };
    drive(&mut run.world, &mut run.watches, &acts.collect::<Vec<_>>(), script.end.unwrap(), &mut run.trace);
    run
}

impl Played {
    /// The starts and kills after the first second: "-3 +2" means that node 3 was killed, and then node 2 started.
    fn commands(&self) -> String {
        let first = self.trace.partition_point(|record| record.at < Micros::from_s(1));
        let words = notes(&self.trace[first..]).filter_map(|(_, note)| match note {
            Note::Starts(id) => Some(format!("+{id}")),
            Note::Kills(id, _) => Some(format!("-{id}")),
            _ => None,
        });
        words.collect::<Vec<_>>().join(" ")
    }

    /// The properties that no longer apply, because their assumption is broken.
    fn unclaimed(&self) -> Vec<&'static str> {
        ids(&self.watches, |verdict| matches!(verdict, Verdict::Unclaimed(..)))
    }

    fn violated(&self) -> Vec<&'static str> {
        ids(&self.watches, |verdict| matches!(verdict, Verdict::Violated(..)))
    }
}

#[test]
fn each_strategy_restarts_its_own_set_in_order() {
    for (strategy, commands) in (0..).zip(["+2", "-3 +2 +3", "-3 -1 +1 +2 +3"]) {
        assert_eq!(played(&[("strategy", strategy)], "2s request W2 exit; 5s end").commands(), commands);
    }
}

#[test]
fn a_strategy_or_a_crash_repairs_the_stale_reference() {
    let fulfilled = |settings: &[Setting]| {
        let run = played(settings, "2s request W1 exit; 8s end");
        ids(&run.watches, |verdict| matches!(verdict, Verdict::Witnessed(..)))
    };
    assert_eq!(fulfilled(&[]), ["dangling", "up-again"]);
    assert_eq!(fulfilled(given!["strategy" = "rest_for_one"]), ["up-again"]);
    assert_eq!(fulfilled(given!["let_it_crash" = "on", "max_r" = 2]), ["up-again"]);
}

#[test]
fn only_a_person_starts_the_root_again() {
    let runs = |rest| all_run(&played(&[], &format!("1s lie W1 crashes; 6s lie W1 0; {rest}")).world);
    assert!(!runs("20s end"));
    assert!(runs("7s request R start; 9s end"));
}

#[test]
fn a_database_outage_stops_requests_and_kills_no_worker() {
    let run =
        played(PROBES, "1s request B ask; 2s crash D; 8s request B ask; 12s restart D; 15s request B ask; 16s end");
    let served: Vec<_> = answers(&run.trace).map(|(.., reply)| reply.copied()).collect();
    assert_eq!(served, [Some(true), Some(false), Some(true)]);
    assert_eq!(run.commands(), "");
}

#[test]
fn a_rebooted_kubelet_adopts_running_workers() {
    assert_eq!(played(PROBES, "2s crash K; 3s request P2 exit; 4s restart K; 9s end").commands(), "+2");
}

#[test]
fn a_long_run_resets_the_backoff() {
    // P1 exits twice, runs until `at` seconds, and exits twice more. This gives its last pause, in milliseconds.
    let pause = |at: u32| {
        let script = format!(
            "1s request P1 exit; 3s request P1 exit; {at}s request P1 exit; {}s request P1 exit; {}s end",
            at + 4,
            at + 5
        );
        record(&played(PROBES, &script).world, FIRST).unwrap().pause.as_ms()
    };
    assert_eq!([60, 70].map(pause), [4_000, 1_000]);
}

/// The rate limiter of client-go counts five requeues with these pauses, and starts again at 1 ms after `Forget`.
/// Here an immediate restart comes first.
#[test]
fn the_kubelet_counts_and_forgets_failures_as_client_go_does() {
    let settings = given![PROBES; "base_ms" = 1, "cap_ms" = 1000, "reset_s" = 5];
    let times = [1, 3, 5, 7, 9, 11, 20, 22];
    let exits = times.map(|at| format!("{at}s request P1 exit; "));
    // The failures in a row and the pause in milliseconds, a second after this many exits.
    let after = |count: usize| {
        let script = format!("{}{}s end", exits[..count].concat(), times[count - 1] + 1);
        let run = played(settings, &script);
        let child = record(&run.world, FIRST).unwrap();
        (child.failures, child.pause.as_ms())
    };
    assert_eq!([2, 3, 4, 5, 6, 7, 8].map(after), [(2, 1), (3, 2), (4, 4), (5, 8), (6, 16), (1, 0), (2, 1)]);
}

#[test]
fn a_startup_time_of_thirty_periods_allows_five_minutes() {
    let mut healing = This::protocol(&params(PROBES));
    (healing.probing.period, healing.probing.startup) = (Micros::from_s(10), Micros::from_s(30 * 10));
    let until = |end| {
        played_with_protocol(healing.clone(), PROBES, &format!("1s crash D; 1s request P1 exit; {end}s end")).commands()
    };
    assert_eq!([301, 302].map(until), ["+1", "+1 -1"]);
}

#[test]
fn a_silent_host_keeps_its_replica_until_it_is_declared_lost() {
    assert!(!is_reconciled(&played(RECONCILE, "1s crash H1; 20s end").world));
    assert!(is_reconciled(&played(RECONCILE, "1s crash H1; 2s request A forget H1; 3s end").world));
}

#[test]
fn a_host_declared_lost_is_excused_only_until_it_has_caught_up() {
    let behind = played(RECONCILE, "1s crash H1; 1s cut A>A2; 2s request A forget H1; 3s restart H1; 5s end");
    assert_eq!(images(&behind.world, REPLICA_X).count(), 2);
    assert_eq!(behind.violated(), [""; 0]);
    assert_eq!(behind.unclaimed(), ["one-instance"]);
    let caught_up = played(
        given![RECONCILE; "variant" = "older-version"],
        "1s request A forget H3; 2s cut A>A2; 2s request A image 2; 4s crash H1; 4s restart H1; 5s end",
    );
    assert!(caught_up.violated().contains(&"one-instance"));
}

#[test]
fn a_forged_command_breaks_scope_and_order() {
    let mut run = played(&[], "1s end");
    let what = What::Noted { node: S1, note: Note::Kills(SECOND, Cause::Planned) };
    let forged = [Record { what, ..run.trace[0].clone() }];
    for watch in &mut run.watches {
        watch.observe(&run.world, &forged);
    }
    assert_eq!(run.violated(), ["scope", "order"]);
}

#[test]
fn unlimited_starts_and_surplus_replicas_are_caught() {
    let unlimited = given![PROBES; "variant" = "no-backoff", "max_starting" = 2];
    assert_eq!(played(unlimited, "1s request K redeploy 4; 2s end").violated(), ["admission"]);
    let mut small = played(RECONCILE, "1s request A scale 1; 2s end");
    let large = played(RECONCILE, "1s request A scale 3; 2s end");
    let no_surplus = &mut small.watches[2];
    no_surplus.observe(&large.world, &[]);
    assert_eq!(small.violated(), ["no-surplus"]);
}

#[test]
fn nineteen_workers_never_recover_without_backoff() {
    let recovers = |settings| all_run(&played(settings, "1s request K redeploy 19; 60s end").world);
    assert!(recovers(given![PROBES; "workers" = 19]));
    assert!(!recovers(given![PROBES; "workers" = 19, "variant" = "no-backoff"]));
}

/// Some requests are offered only later in a run, so a search from the start never makes them.
#[test]
fn the_properties_hold_while_the_operator_changes_settings() {
    for settings in [&[], PROBES, RECONCILE] {
        let mut run = Session::new::<This>(params(settings), 1).unwrap().started();
        run.set_questions(false);
        let script = parse("1s crash 3", &NamesOf(&run)).unwrap();
        play(&mut run, &script).unwrap();
        let ask = HuntAsk { property: None, runs_max: 100, disk_faults: Vec::new(), explore: None, shrink_max: 0 };
        let report = hunt::<This>(&run.link().unwrap(), &ask, &mut |_| true).unwrap();
        assert!(matches!(report.end, HuntEnd::Nothing), "{settings:?}: {:?}", report.end);
    }
}

#[test]
fn every_node_tolerates_every_request() {
    let all = [
        "exit",
        "start",
        "ask",
        "one_for_all",
        "redeploy 255",
        "threshold 0",
        "limit 255",
        "scale 255",
        "image 0",
        "forget H0",
        "forget H9",
    ];
    requests_read_back::<This>(&all, &["", "scale", "scale 256", "exit 1", "forget 1"]);
    for settings in [&[], PROBES, RECONCILE] {
        let acts = (0..7).map(NodeId).flat_map(|id| all.map(|words| format!("{id}s request {id} {words}; ")));
        assert_eq!(played(settings, &(acts.collect::<String>() + "9s end")).violated(), [""; 0]);
    }
}

#[test]
fn a_property_is_not_claimed_once_its_assumption_is_broken() {
    let cases: [(&[Setting], &str, &[&str]); 6] = [
        (PROBES, "1s request K redeploy 4", &[]),
        (given![PROBES; "base_ms" = 0], "1s request P1 exit", &["restart-rate"]),
        (given![PROBES; "max_starting" = 0], "1s request P1 exit", &["admission"]),
        (PROBES, "1s request K limit 0", &["admission"]),
        (RECONCILE, "1s crash H1; 2s request A forget H1", &[]),
        (RECONCILE, "1s partition H1 | A,A1,A2; 2s request A forget H1", &["one-instance"]),
    ];
    for (settings, acts, unclaimed) in cases {
        let run = played(settings, &format!("{acts}; 5s end"));
        assert_eq!(run.unclaimed(), unclaimed, "{acts}");
        assert_eq!(run.violated(), [""; 0], "{acts}");
    }
}

/// The further faults of 100 random plans.
fn further(settings: &[Setting]) -> Vec<Input> {
    testkit::further_faults::<This>(&params(settings), &[], &[])
}

#[test]
fn random_plans_crash_the_balancer_and_declare_hosts_lost() {
    let balancer = This::protocol(&params(PROBES)).balancer();
    assert!(further(PROBES).contains(&Input::node(balancer, NodeFault::Crash)));
    for host in 1..=3 {
        assert!(further(RECONCILE).contains(&kit::ask(STORE, &Request::Forget(host))));
    }
}
