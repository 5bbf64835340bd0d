//! The verdicts on histories, and the known values of the experiments.
//!
//! In the result of `failures`, "history" means that the run is not linearizable.

use super::SharedMemoryLesson as This;
use super::experiments::{EXPERIMENTS, FAST_READS, WITHOUT_WRITE_BACK, WRITE_TO_ALL, WRITE_TO_MAJORITY};
use super::memory::READ;
use super::properties::written;
use crate::protocol::{Abd, Note, Stamp, Version, Writers};
use engine::checks::linearizable::Verdict;
use engine::explore::drive;
use engine::protocols::register::{Command, Reply};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, RecordId, What, World};
use kit::register::FIRST_WRITE;
use kit::session::{Claims, Lesson, Params};
use kit::{ask, given, script, world};
use litemap::LiteMap;
use testkit::{failures, ids, measures, mistakes_differ, played, watched};

/// The second series of "sm-inversion".
const WITH_WRITE_BACK: usize = 1;
const NONE: [&str; 0] = [];
/// The clients follow the three servers.
const FIRST_CLIENT: NodeId = NodeId(3);

#[test]
fn without_the_write_back_the_register_is_only_regular() {
    let run = |settings| failures::<This>(settings, 1, script!("invert.txt"));
    assert_eq!(run(given!["variant" = "no-write-back"]), ["order", "history"]);
    assert_eq!(run(given!["fast" = "off"]), NONE);
    assert_eq!(run(given!["fast" = "on"]), NONE);
}

#[test]
fn a_wiped_disk_loses_a_finished_write() {
    let script = "0s cut C1>S3\n0s request C1 put x 1\n100ms crash S1\n100ms crash S2\n100ms wipe S2\n200ms request C2 get x\n1s end";
    assert_eq!(failures::<This>(&[], 1, script), ["order", "regular", "history"]);
}

#[test]
fn a_wiped_reader_can_return_another_registers_value_and_the_verdict_blames_its_disk() {
    let verdict = |restart: &str| {
        let script = format!(
            "0s latency all fixed 10ms; 0s request C1 put x 7; 100ms request C2 get x; 115ms crash C2; \
             115ms {restart} C2; 115ms request C2 get y; 300ms end"
        );
        let properties = played::<This>(given!["keys" = 2], 1, &script).run.properties();
        properties.into_iter().find(|it| it.id == "written").unwrap().verdict
    };
    assert!(matches!(verdict("restart"), engine::checks::Verdict::Holding));
    assert!(
        matches!(verdict("wipe"), engine::checks::Verdict::Violated(_, why) if why.en.contains("broke an assumption"))
    );
}

#[test]
fn growing_stamps_are_not_claimed_once_a_disk_has_lost_one() {
    let unclaimed = |restart| {
        let acts = [
            (0, ask(FIRST_CLIENT, &FIRST_WRITE)),
            (100, Input::node(NodeId(0), NodeFault::Crash)),
            (200, Input::node(NodeId(0), restart)),
        ];
        let params = Params::defaults(This::PARAMS);
        let (abd, config) = (This::protocol(&params), This::config(&params, 1));
        let watches = watched(abd, config, This::properties(&params), &acts, 1);
        ids(&watches, |it| matches!(it, engine::checks::Verdict::Unclaimed(..)))
    };
    assert_eq!(unclaimed(NodeFault::Restart), NONE);
    assert_eq!(unclaimed(NodeFault::RestartWiped), ["grows"]);
}

#[test]
fn a_lost_increment_is_linearizable() {
    assert_eq!(failures::<This>(given!["mode" = "several"], 1, script!("lost-count.txt")), NONE);
}

#[test]
fn histories_under_faults_are_linearizable() {
    let script = "0s loss all 30%\n0s duplication all 20%\n0s reordering all 50%\n\
        0s every 700ms undo 200ms: crash newest\n0s every 900ms undo 100ms: crash C1\n6s end";
    for seed in 0..24 {
        let settings = [("mode", seed % 2), ("fast", seed / 2 % 2), ("write_every_ms", 60)];
        assert_eq!(failures::<This>(&settings, seed.unsigned_abs(), script), NONE, "seed {seed}");
    }
}

fn quiet_world() -> World<Abd> {
    World::new(Abd::new(Writers::One, 3), world(1, Micros::from_ms(10)))
}

#[test]
fn a_value_without_a_write_is_caught() {
    let (mut world, mut records) = (quiet_world(), Vec::new());
    let acts = [(1, FIRST_WRITE), (2, READ)].map(|(s, it)| (Micros::from_s(s), ask(FIRST_CLIENT, &it)));
    drive(&mut world, &mut [], &acts, Micros::from_s(3), &mut records);
    // The monitor sees the read, but not the write.
    records.retain(|record| record.at >= Micros::from_s(2));
    assert!(written(&mut LiteMap::new(), &world, &records).is_some());
}

/// Whether a history is regular, and whether it is linearizable. It has a write of 1 that begins at time zero, and
/// reads as (value, call, return). The value 0 stands for the empty register.
fn classify(write_returns: Option<u32>, reads: &[(u32, u32, u32)]) -> (bool, bool) {
    let reads = reads.iter().map(|&(value, call, end)| (READ, value, call, Some(end)));
    let mut events = Vec::new();
    for ((request, value, call, end), id) in reads.chain([(FIRST_WRITE, 1, 0, write_returns)]).zip(FIRST_CLIENT.0..) {
        let (node, op) = (NodeId(id), 1);
        let version =
            Version { stamp: Stamp { counter: value.into(), writer: 0 }, value: (value > 0).then_some(value) };
        let reply = Some(match request {
            Command::Get { .. } => Reply::Value(version.value),
            _ => Reply::Written,
        });
        let note = Note::Returned(request, version);
        events.push((call, What::Invoked { node, op, request }));
        events.extend(end.map(|end| (end, What::Replied { node, op, reply })));
        events.extend(end.map(|end| (end, What::Noted { node, note })));
    }
    events.sort_by_key(|(at, _)| *at);
    let record = |(step, what)| Record { id: RecordId(step), step, at: Micros::ZERO, cause: None, blame: None, what };
    let records: Vec<Record<Abd>> = events.into_iter().map(record).collect();
    let holds = |id| {
        let mut watches = This::properties(&Params::defaults(This::PARAMS)).into_iter();
        let mut watch = watches.find(|watch| watch.id == id).expect("the lesson claims it");
        for step in records.chunks(1) {
            watch.observe(&quiet_world(), step);
        }
        // Only a violation settles a safety property.
        !watch.is_settled()
    };
    let judged = This::linearizable(&mut records.iter(), 1_000).expect("the lesson has a register");
    assert_eq!(holds("order"), matches!(judged.report.verdict, Verdict::Linearizable(_)));
    (holds("regular"), holds("order"))
}

#[test]
fn monitors_and_checker_classify_the_known_histories() {
    let (linearizable, only_regular, neither) = ((true, true), (true, false), (false, false));
    // Two reads during the write: new and then old, or old and then new.
    assert_eq!(classify(Some(10), &[(1, 2, 4), (0, 5, 7)]), only_regular);
    assert_eq!(classify(Some(10), &[(0, 2, 4), (1, 5, 7)]), linearizable);
    // A read misses a finished write.
    assert_eq!(classify(Some(1), &[(0, 2, 3)]), neither);
    // A write that never returns may take effect at any time.
    assert_eq!(classify(None, &[(0, 2, 3), (1, 100, 101)]), linearizable);
}

#[test]
fn experiments_give_the_known_values() {
    let [inversion, cost, latency] = &EXPERIMENTS;
    let known = [(0.0, 0.0241), (5.0, 0.0776), (7.0, 0.0809), (8.0, 0.0804), (20.0, 0.0435), (40.0, 0.0079)];
    measures(inversion, &[], WITHOUT_WRITE_BACK, &known);
    measures(inversion, &[], WITH_WRITE_BACK, &[(0.0, 0.0), (7.0, 0.0), (20.0, 0.0)]);
    measures(cost, &[], FAST_READS, &[(0.0, 0.0928), (10.0, 0.4882), (40.0, 0.2243)]);
    measures(latency, &[], WRITE_TO_MAJORITY, &[(1.0, 20.0), (3.0, 18.2), (5.0, 17.7), (7.0, 17.5)]);
    measures(latency, &[], WRITE_TO_ALL, &[(1.0, 20.0), (3.0, 32.1), (5.0, 38.1), (7.0, 42.0)]);
    mistakes_differ(&EXPERIMENTS);
}
