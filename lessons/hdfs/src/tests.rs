//! The known values of the experiments, scripted runs, and the monitors that no broken variant triggers.
//!
//! `gives` takes an experiment, its settings, `(series, trials)`, and points as `(x, expected, tolerance)`. The default
//! cluster starts with eight files, in blocks 0 to 7, with three replicas each.

use super::HdfsLesson as This;
use super::cluster::{Cluster, holders};
use super::experiments::{BASELINE, EXPERIMENTS};
use super::properties::{counts_twice, speaks_unasked};
use crate::protocol::{BAD_NIC, Hdfs, Message, Note, Request};
use engine::sim::{Input, MessageId, Micros, NodeFault, NodeId, Record, RecordId, What};
use kit::session::{Lesson, Params};
use testkit::gives;
use testkit::requests_read_back;

// The indexes of the experiments.
const TIME_UNTIL_DEAD: usize = 0;
const TIME_TO_HEAL: usize = 1;
const RACK_LOSS: usize = 2;
const POWER_CUT: usize = 3;
const REPLICA_COUNT: usize = 4;

/// The series that places replicas by the rack rule.
const RACK_RULE: usize = 1;

/// The results that `netsplit measure` gets by default at a point of the first series.
fn trials(experiment: usize, x: f64) -> Vec<f64> {
    let experiment = &EXPERIMENTS[experiment];
    testkit::Trials::of(experiment, &[]).values(BASELINE, x, experiment.trials)
}

#[test]
fn a_node_is_dead_after_627_to_930_seconds() {
    let known = [(5.0, 41.0), (30.0, 103.5), (60.0, 178.5), (300.0, 778.5)];
    gives(&EXPERIMENTS[TIME_UNTIL_DEAD], &[], (BASELINE, 300), &known.map(|(x, y)| (x, y, 0.02 * y)));
    let mut delays = trials(TIME_UNTIL_DEAD, 300.0);
    delays.sort_by(f64::total_cmp);
    let (least, most) = (delays[0], delays[delays.len() - 1]);
    assert!((627.0..1.02 * 627.0).contains(&least), "{least}");
    assert!((0.98 * 930.0..930.01).contains(&most), "{most}");
}

#[test]
fn a_larger_cluster_heals_faster() {
    let params = Params::defaults(EXPERIMENTS[TIME_TO_HEAL].params);
    for (live, best) in [(8.0, 49.0), (17.0, 25.2), (35.0, 14.3)] {
        let times = trials(TIME_TO_HEAL, live);
        let mean = times.iter().sum::<f64>() / times.len() as f64;
        let formula = (EXPERIMENTS[TIME_TO_HEAL].theory[0].value)(&params, live);
        assert!(formula.is_some_and(|predicted| (predicted - best).abs() < 0.05));
        assert!((best..1.4 * best).contains(&mean), "{live}: {mean}");
    }
}

#[test]
fn only_the_rack_rule_survives_the_loss_of_a_rack() {
    for (racks, per_rack, blocks, loss) in [(3, 3, 24.0, 0.25), (4, 5, 100.0, 0.586), (10, 20, 1_000.0, 0.58)] {
        let settings = [("fine", 1), ("racks", racks), ("per_rack", per_rack)];
        gives(&EXPERIMENTS[RACK_LOSS], &settings, (BASELINE, 1_000), &[(blocks, loss, 0.04)]);
        gives(&EXPERIMENTS[RACK_LOSS], &settings, (RACK_RULE, 50), &[(blocks, 0.0, 0.0)]);
    }
}

#[test]
fn the_rack_rule_hardly_helps_in_a_power_cut() {
    for (series, [three, five, ten]) in [(BASELINE, [0.06, 0.461, 0.9994]), (RACK_RULE, [0.054, 0.389, 0.993])] {
        gives(
            &EXPERIMENTS[POWER_CUT],
            &[],
            (series, 300),
            &[(3.0, three, 0.035), (5.0, five, 0.07), (10.0, ten, 0.015)],
        );
    }
}

#[test]
fn the_mistaken_formulas_are_refuted() {
    gives(&EXPERIMENTS[REPLICA_COUNT], &[], (BASELINE, 5), &[(3.0, 3.0, 0.0), (18.0, 3.0, 0.0)]);
    testkit::mistakes_differ(&EXPERIMENTS);
}

#[test]
fn requests_are_read_as_they_are_written() {
    requests_read_back::<This>(
        &["put", "get", "get z", "setrep a 4", "rm b"],
        &["", "put a", "get A", "setrep a 5", "rm"],
    );
}

#[test]
fn an_unrequested_list_with_a_repeated_node_is_caught() {
    let world = Cluster::new(Hdfs::new(2, 2), kit::world(1, Micros(1)));
    let (name_node, client) = (NodeId(4), NodeId(5));
    let (op, block, stamp) = (1, 0, 1);
    let payload = Message::Located(op, block, stamp, vec![NodeId(0); 2]).into();
    let what = What::Sent { message: MessageId(0), from: name_node, to: client, due_at: Micros(1), payload };
    let records = [Record { id: RecordId(0), step: 0, at: Micros::ZERO, cause: None, blame: None, what }];
    assert!(counts_twice(&world, &records));
    assert!(speaks_unasked(&world, &records));
}

// The nodes that follow the nine data nodes of the default cluster.
const NAME_NODE: NodeId = NodeId(9);
const CLIENT: NodeId = NodeId(10);
const SECOND_CLIENT: NodeId = NodeId(11);
/// The block of the first file that a client writes.
const NEW_BLOCK: u16 = 8;

/// A cluster that has left safe mode.
fn ready(settings: &[(&str, i64)]) -> Cluster {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
    let params = params.expect("the settings are allowed");
    let mut world = Cluster::new(This::protocol(&params), This::config(&params, 1));
    play(&mut world, &[], 400);
    world
}

/// Applies the acts, runs for so many milliseconds, and returns the notes.
fn play(world: &mut Cluster, acts: &[Input], ms: u64) -> Vec<Note> {
    let (start, mut records) = (world.now(), Vec::new());
    for act in acts {
        world.apply(act, start, &mut records);
    }
    while world.now() < start + Micros::from_ms(ms) && world.step(&mut records) {}
    kit::notes(&records).map(|(_, note)| *note).collect()
}

#[test]
fn bad_replicas_are_discarded_except_for_the_last() {
    for request in [Request::Get(Some(0)), Request::SetRep(0, 4)] {
        let mut world = ready(&[]);
        let mut acts: Vec<Input> = holders(&world, 0).map(|id| Input::node(id, NodeFault::Lie(BAD_NIC))).collect();
        acts.push(kit::ask(CLIENT, &request));
        // Each deletion waits for the holders to confirm a check.
        play(&mut world, &acts, 220);
        let left = if request == Request::Get(Some(0)) { 1 } else { 2 };
        assert_eq!(holders(&world, 0).size(), left);
        play(&mut world, &[], 1_500);
        assert_eq!(holders(&world, 0).size(), 1);
    }
}

#[test]
fn unknown_blocks_are_deleted_after_safe_mode() {
    let mut world = ready(&[("report_s", 10)]);
    let acts = [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| Input::node(NAME_NODE, fault));
    let deleted = |notes: Vec<Note>| notes.iter().filter(|note| matches!(note, Note::Deleted(..))).count();
    assert_eq!(deleted(play(&mut world, &acts, 300)), 0);
    assert_eq!(deleted(play(&mut world, &[], 300)), 24);
}

#[test]
fn full_nodes_get_no_replicas() {
    let mut world = ready(&[("files", 0), ("capacity", 1)]);
    let puts = [CLIENT, SECOND_CLIENT].map(|id| kit::ask(id, &Request::Put));
    for _ in 0..3 {
        play(&mut world, &puts, 200);
    }
    for id in world.protocol().data_nodes() {
        assert_eq!((0..6).filter(|block| holders(&world, *block).has(id)).count(), 1);
    }
}

#[test]
fn decommissioned_nodes_hand_over_their_blocks() {
    for replication in [1, 3] {
        let mut world = ready(&[("decommissioned", 2), ("replication", replication.into())]);
        play(&mut world, &[], 500);
        for block in 0..8 {
            assert_eq!(holders(&world, block).only(&|id| id.0 >= 2).size(), replication);
        }
    }
}

#[test]
fn latency_delays_a_write_and_the_copy_time_delays_a_copy() {
    for (key, slow, request, block, count) in
        [("latency_ms", 6, Request::Put, NEW_BLOCK, 3), ("copy_s", 20, Request::SetRep(0, 4), 0, 4)]
    {
        for value in [1, slow] {
            let mut world = ready(&[(key, value)]);
            play(&mut world, &[kit::ask(CLIENT, &request)], 90);
            assert_eq!(holders(&world, block).size() == count, value == 1, "{key}");
            play(&mut world, &[], 300);
            assert_eq!(holders(&world, block).size(), count, "{key}");
        }
    }
}

#[test]
fn the_plate_counts_a_holder_once_though_its_old_report_is_trusted() {
    let settings = kit::given!["variant" = "trusts-old-report", "replication" = 2, "files" = 1, "report_s" = 10];
    let script = "400ms cut NN>D1; 400ms cut NN>D8; 400ms request C1 setrep a 1; 1.6s end";
    let world = testkit::played::<This>(settings, 1, script).world;
    let facts = crate::plates::name_node_facts(&world, engine::i18n::Lang::En);
    assert_eq!(facts[0].value[1], kit::scene::Piece::Words("2 replicas, not 1".to_owned()));
}

#[test]
fn a_paused_writer_cannot_write_after_its_empty_file_is_deleted() {
    for replication in [1, 3] {
        let mut world = ready(&[("replication", replication)]);
        let acts = [kit::ask(CLIENT, &Request::Put), Input::node(CLIENT, NodeFault::Pause)];
        let notes = play(&mut world, &acts, 1_000);
        assert!(notes.contains(&Note::Closed(NEW_BLOCK, 0)));
        assert!(notes.iter().any(|note| matches!(note, Note::Deleted(NEW_BLOCK, _))));
        let notes = play(&mut world, &[Input::node(CLIENT, NodeFault::Resume)], 200);
        assert!(notes.iter().any(|note| matches!(note, Note::Dropped(..))));
        assert!(!notes.contains(&Note::Acked(NEW_BLOCK, 1)));
    }
}
