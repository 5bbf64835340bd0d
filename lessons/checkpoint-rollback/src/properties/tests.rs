//! Each monitor can fire, and faulty disks break only the stated assumptions.
//!
//! In the scripts, P1 to P3 are processes, K is the keeper that leads their recovery, D is the database, and C1 and C2
//! are clients. `pay 3 1>2` sends 3 coins from P1 to P2, `move 60 1>3` moves 60 between two accounts, and `drop 0`
//! loses the run's first message. A hit of an `Always` property is a violation, and any other hit is a success.

use super::*;
use engine::checks::{Kind, Verdict};
use engine::explore::{Bounds, Budgets};
use engine::i18n::Lang;
use engine::sim::{DiskFault, Input, NodeFault, NodeId};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{ExploreAsk, LinearVerdict, Session, explore_link, linearity};
use testkit::requests_read_back;

// The values of the parameter `mode`.
const CHECKPOINT_MODE: i64 = 0;
const SNAPSHOT_MODE: i64 = 1;
const WAL_MODE: i64 = 2;

const WAL: &[Setting] = given!["mode" = "wal"];

fn played(settings: &[Setting], script: &str, seed: u64) -> Session {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let mut run = Session::new::<This>(params, seed).unwrap().started();
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    run
}

/// The ids of the properties of this kind whose monitors have hit.
fn hits(run: &Session, kind: Kind) -> Vec<&'static str> {
    let all = run.properties().into_iter().filter(|view| view.kind == kind);
    all.filter(|view| matches!(view.verdict, Verdict::Violated(..) | Verdict::Witnessed(..)))
        .map(|view| view.id)
        .collect()
}

#[test]
fn requests_are_read_as_they_are_written() {
    requests_read_back::<This>(
        &["pay 10 1>2", "move 255 6>256", "snapshot 2", "checkpoint 1", "audit"],
        &["pay 1 0>1", "pay 256 1>2", "move 1", "audit 1"],
    );
}

#[test]
fn odd_requests_are_harmless_at_every_node() {
    let odd =
        ["pay 1 1>1", "pay 1 1>4", "pay 255 1>2", "move 1 1>9", "move 0 1>2", "snapshot 256", "checkpoint 4", "audit"];
    for (mode, nodes) in [(CHECKPOINT_MODE, 5), (SNAPSHOT_MODE, 5), (WAL_MODE, 3)] {
        let script: String = (1..=nodes).flat_map(|id| odd.map(|it| format!("1ms request {id} {it}\n"))).collect();
        assert!(hits(&played(&[("mode", mode)], &(script + "3s end"), 1), Kind::Always).is_empty());
    }
}

#[test]
fn a_rollback_undoes_an_answer_unless_it_was_saved() {
    for (at, expect) in [("500ms", &["undone"][..]), ("700ms", &[])] {
        let script = format!("1ms request C1 pay 3 1>2; {at} crash P1; 800ms restart P1; 2s end");
        assert_eq!(hits(&played(&[], &script, 1), Kind::Sometimes), expect);
    }
}

#[test]
fn an_overtaken_marker_makes_an_orphan_unless_payments_have_colours() {
    let script = "1ms request P1 snapshot 1; 2ms drop 0; 3ms request P1 pay 3 1>2; 1s crash P3; 1s restart P3; 2s end";
    let violated = |settings| hits(&played(settings, script, 1), Kind::Always);
    assert_eq!(
        violated(given!["mode" = "snapshots", "variant" = "unordered"]),
        ["snapshot-sums", "line-consistent", "money"]
    );
    assert!(violated(given!["mode" = "snapshots", "cut" = "colours"]).is_empty());
}

#[test]
fn an_overtaken_payment_is_noticed() {
    let script = "1ms request P1 pay 1 1>2; 2ms drop 0; 3ms request P1 pay 3 1>2; 1s end";
    assert_eq!(hits(&played(given!["mode" = "snapshots", "variant" = "unordered"], script, 1), Kind::Always), ["fifo"]);
}

#[test]
fn a_snapshot_written_in_place_is_lost_with_the_keeper() {
    let script = "2220ms crash K; 2.3s restart K; 2.3s crash P1; 2.3s restart P1; 3s end";
    assert_eq!(hits(&played(given!["mode" = "snapshots", "variant" = "in-place"], script, 1), Kind::Always), ["money"]);
}

#[test]
fn all_methods_survive_torn_writes() {
    for (mode, servers) in [(CHECKPOINT_MODE, 4), (SNAPSHOT_MODE, 4), (WAL_MODE, 1)] {
        for seed in 0..8 {
            let mut script = "0s every 310ms: request 2 move 1 1>3; 0s every 430ms: request 3 move 1 4>5; ".to_owned();
            for id in 1..=servers {
                // Each server and each seed has its own period, so that different writes are torn.
                let ms = 900 * id + 170 * seed;
                script += &format!("0s every {ms}ms x3: disk {id} tears; 0s every 250ms: restart {id}; ");
            }
            let run = played(&[("mode", mode), ("rate", 3), ("gap_ms", 500)], &(script + "15s end"), seed);
            assert_eq!(hits(&run, Kind::Always), [""; 0], "mode {mode}, seed {seed}");
            // A torn write crashes its node, so an outage proves that one happened.
            let outages = run.space_time(engine::sim::Micros::ZERO, run.status().now, usize::MAX).down;
            assert!(!outages.is_empty());
        }
    }
}

#[test]
fn a_lost_commit_breaks_durability_and_serializability() {
    for (fault, holds) in [("sound", true), ("tears", true), ("lies", false), ("loses", false)] {
        let script = format!(
            "10ms request C1 move 60 1>3; 250ms disk D {fault}; 250ms every 150ms x1: crash D; 500ms restart D; \
             3s request C2 move 60 1>5; 3s request C1 audit; 5s end"
        );
        let run = played(WAL, &script, 1);
        assert_eq!(!hits(&run, Kind::Always).contains(&"durable"), holds, "{fault}");
        let verdict = linearity::<This>(&run.link().unwrap(), 1_000, Lang::En).unwrap().verdict;
        assert_eq!(matches!(verdict, LinearVerdict::Yes(_)), holds, "{fault}");
    }
}

#[test]
fn the_explorer_breaks_the_log_only_with_a_faulty_disk() {
    let link = played(WAL, "10ms request C1 move 10 1>3; 250ms end", 1).link().unwrap();
    for disks in [0, 1] {
        let budgets = Budgets { disks, crashes: 1, timers: 3, ..Budgets::default() };
        let ask = ExploreAsk { seed: 1, budgets, bounds: Bounds::default(), property: None };
        let found = explore_link::<This>(&link, &ask, &mut |_| None).unwrap().properties;
        assert_eq!(found.iter().any(|(_, kind, find)| *kind == Kind::Always && find.is_some()), disks == 1);
    }
}

#[test]
fn a_restart_during_undo_asks_whether_undo_starts_again() {
    let mut run = played(WAL, "10ms request C1 move 10 1>3; 250ms crash D; 300ms restart D; 475ms crash D", 1);
    run.set_questions(true);
    let restart = kit::session::repairs(&run).remove(0);
    run.inject(restart).unwrap();
    assert_eq!(run.prediction().unwrap().id, "again");
    assert_eq!(run.answer(kit::YES).unwrap().right, Some(kit::NO));
}

#[test]
fn frequent_snapshots_complete_on_the_slowest_ring() {
    let ring = given!["mode" = "snapshots", "edges" = "ring", "nodes" = 8, "latency_ms" = 500, "gap_ms" = 200];
    let run = played(ring, "0s latency all fixed 750ms; 9s end", 1);
    assert!(hits(&run, Kind::Eventually).contains(&"progress"));
}

#[test]
fn a_growing_disk_counts_as_memory_and_its_copies_count_as_work() {
    let params = Params::defaults(This::PARAMS);
    let mut world = Sim::new(This::protocol(&params), This::config(&params, 1));
    let mut records = Vec::new();
    for _ in 0..1_000 {
        world.step(&mut records);
    }
    let bytes: usize = world.slots().iter().map(|slot| size_of_val(&slot.disk.checkpoints[..])).sum();
    // A unit of weight stands for about 200 bytes.
    assert!((150..250).contains(&(bytes / This::weight(&world))));
    assert_eq!(This::step_work(&world), 0);
    for fault in [DiskFault::Tears, DiskFault::Lies] {
        let input = Input::node(NodeId(0), NodeFault::Disk(fault));
        world.apply(&input, world.now(), &mut records);
        assert!(This::step_work(&world) > 0);
    }
}

#[test]
fn the_default_run_recovers_after_100_000_steps() {
    let run = played(&[], "67000s crash P1; 67001s restart P1; 67005s end", 1);
    assert!(run.status().step > 100_000);
    assert_eq!(hits(&run, Kind::Eventually), ["resumed", "progress"]);
}

#[test]
fn random_plans_tear_the_writes_of_servers_and_clients() {
    let faults = testkit::usual_faults::<This>(&[NodeId(0)], &[NodeId(1)]);
    let is_torn = |id| faults.contains(&Input::node(NodeId(id), NodeFault::Disk(DiskFault::Tears)));
    assert_eq!([0, 1].map(is_torn), [true, true]);
}
