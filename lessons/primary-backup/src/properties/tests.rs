//! Each property catches its broken variant, and holds for the correct protocol under the same faults.

use super::super::PrimaryBackupLesson as This;
use super::super::store::{disk, replica};
use super::claims::succession;
use crate::protocol::{Note, Store, Variant, View};
use engine::checks::Verdict;
use engine::protocols::register::{Command, Key};
use engine::protocols::served::Note as AnyNote;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Record, RecordId, What, World};
use kit::session::{Claims, Lesson, Params};
use kit::{ask, given};
use testkit::{ids, watched};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const L: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);

fn put(client: NodeId, value: u32) -> Input {
    let key = Key(0);
    ask(client, &Command::Put { key, value })
}

/// Runs for five seconds, with each input at its time in milliseconds. Asserts which safety properties are
/// `violated`, and which awaited events, such as a fail-over, are `seen`.
#[track_caller]
fn check(settings: &[(&'static str, i64)], acts: &[(u64, Input)], violated: &[&str], seen: &[&str]) {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
    let params = params.expect("the lesson has such settings");
    let (protocol, config) = (This::protocol(&params), This::config(&params, 1));
    let watches = watched(protocol, config, This::properties(&params), acts, 5);
    let broken = ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..)));
    assert_eq!(broken, violated, "violated");
    let witnessed = ids(&watches, |verdict| matches!(verdict, Verdict::Witnessed(..)));
    assert_eq!(witnessed, seen, "seen");
}

fn crash(id: NodeId) -> Input {
    Input::node(id, NodeFault::Crash)
}

#[test]
fn a_backup_without_the_write_loses_it() {
    let acts = [(500, Input::Cut(S1, S2)), (510, put(C1, 1)), (600, crash(S1))];
    check(given!["variant" = "ack-early"], &acts, &["nothing-lost"], &[]);
    check(given!["variant" = "none"], &acts, &[], &["failover", "progress"]);
}

#[test]
fn two_servers_that_both_answer_break_one_history() {
    let acts = [(500, Input::Partition(vec![vec![S2, C2], vec![S1, L, C1]])), (1_500, put(C1, 1)), (1_500, put(C2, 2))];
    check(given!["variant" = "alone"], &acts, &["nothing-lost", "one-history"], &["failover", "progress"]);
    check(given!["variant" = "none"], &acts, &[], &["progress"]);
}

#[test]
fn a_record_that_nobody_else_had_breaks_prefix() {
    let acts = [
        (500, Input::Partition(vec![vec![S1, C1], vec![S2, C2, L]])),
        (600, put(C1, 1)),
        (1_500, put(C2, 2)),
        (2_500, Input::HealAll),
    ];
    let seen = ["failover", "fenced", "progress"];
    check(given!["variant" = "keeps-suffix"], &acts, &["prefix"], &seen);
    check(given!["variant" = "none"], &acts, &[], &seen);
}

#[test]
fn a_confirmed_record_that_is_gone_breaks_bounded_loss() {
    let acts = [(500, put(C1, 1)), (900, crash(S1)), (950, Input::node(S1, NodeFault::Restart))];
    let forgets = given!["variant" = "forgets-and-leads", "wait" = "none"];
    check(forgets, &acts, &["bounded-loss"], &[]);
    check(given!["wait" = "none"], &acts, &[], &["progress"]);
}

#[test]
fn an_old_primary_is_seen_to_be_refused() {
    let acts = [(500, Input::Cut(S1, L)), (500, Input::Cut(L, S1)), (1_500, put(C1, 1))];
    check(given!["variant" = "none"], &acts, &[], &["failover", "fenced", "progress"]);
}

#[test]
fn a_stranger_that_leads_breaks_succession() {
    let params = Params::defaults(This::PARAMS);
    let world: World<Store> = World::new(This::protocol(&params), This::config(&params, 1));
    let decides = |number, first| {
        let view = View { number, members: vec![first] };
        let what = What::Noted { node: L, note: AnyNote::Server(Note::Decided(view)) };
        [Record { id: RecordId(0), step: 0, at: Micros::ZERO, cause: None, blame: None, what }]
    };
    let mut members = vec![S1];
    assert_eq!(succession(&mut members, &world, &decides(2, S1)), None);
    assert!(succession(&mut members, &world, &decides(2, S2)).is_some());
}

/// The two invariants of van Renesse and Schneider. A successor's log is a prefix of its predecessor's log
/// (Update Propagation). The predecessor still awaits an acknowledgement for all the rest (Inprocess Requests).
#[test]
fn a_chain_keeps_both_invariants_across_a_crash() {
    for seed in 0..12_u16 {
        let settings = [("mode", 1), ("servers", 3), ("write_every_ms", 50), ("catch_up", i64::from(seed % 2))];
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, &settings).unwrap();
        let mut world = World::new(This::protocol(&params), This::config(&params, seed.into()));
        let mut last_lag = 0;
        for step in 0..1_500 {
            if step == 500 {
                world.apply(&crash(NodeId(seed % 3)), world.now(), &mut ());
            }
            world.step(&mut ());
            let synced = |id| disk(&world, id).filter(|it| it.sync == it.seen.number);
            let pairs = (0..3).map(NodeId).filter_map(|id| {
                let next = synced(id)?;
                let above = world.protocol().server.above(&next.seen, id)?;
                let previous = synced(above).filter(|it| it.seen == next.seen)?;
                Some((previous, replica(&world, above)?.committed, next))
            });
            for (previous, acknowledged, next) in pairs {
                assert!(previous.log.starts_with(&next.log), "seed {seed}");
                assert!(acknowledged <= next.last(), "seed {seed}");
                if next.last() < previous.last() {
                    last_lag = step;
                }
            }
        }
        assert!(last_lag > 1_000, "seed {seed}: writes must resume");
    }
}

/// Whether an answered write is lost: first with the planted fault, then without it.
fn loses(fault: Variant, settings: &[(&'static str, i64)], acts: &[(u64, Input)]) -> [bool; 2] {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
    let params = params.expect("the lesson has such settings");
    [fault, Variant::None].map(|variant| {
        let mut store = This::protocol(&params);
        store.server.variants = variant.into();
        let watches = watched(store, This::config(&params, 1), This::properties(&params), acts, 4);
        ids(&watches, |verdict| matches!(verdict, Verdict::Violated(..))).contains(&"nothing-lost")
    })
}

#[test]
fn a_view_that_is_confirmed_before_the_copy_loses_a_write() {
    let acts = [
        (500, crash(S2)),
        (1_500, put(C1, 1)),
        (2_000, Input::Cut(S1, S2)),
        (2_000, Input::node(S2, NodeFault::Restart)),
        (3_000, crash(S1)),
    ];
    assert_eq!(loses(Variant::ServesAtOnce, &[], &acts), [true, false]);
}

/// S2 and S3 confirm a write of the old primary. The copy of S2's log is older, and erases that write on S3.
#[test]
fn a_new_primary_that_fences_late_loses_a_write() {
    let [s3, keeper, client] = [2, 3, 4].map(NodeId);
    let slow = LinkChange::Latency(Latency::Fixed(Micros::from_s(1)));
    let acts = [
        (500, Input::Partition(vec![vec![S1], vec![keeper]])),
        (500, Input::Cut(keeper, s3)),
        (500, Input::Link(LinkTo::OneWay(S2, s3), slow)),
        (1_150, put(client, 1)),
        (1_300, Input::Heal(keeper, s3)),
        (2_200, crash(S2)),
    ];
    assert_eq!(loses(Variant::FencesLate, given!["servers" = 3], &acts), [true, false]);
}

/// The tail misses a write and returns. Retransmission soon closes the gap, so only an early crash loses the write.
#[test]
fn a_chain_that_skips_the_missing_records_loses_a_write() {
    let outcomes = (2_450..2_900).step_by(25).map(|at_ms| {
        let acts = [
            (500, put(C1, 1)),
            (600, crash(S2)),
            (1_500, put(C1, 2)),
            (2_000, Input::node(S2, NodeFault::Restart)),
            (at_ms, crash(S1)),
        ];
        loses(Variant::SkipsMissing, given!["mode" = "chain", "catch_up" = "suffix"], &acts)
    });
    let outcomes: Vec<_> = outcomes.collect();
    assert!(outcomes.iter().any(|[planted, _]| *planted));
    assert!(outcomes.iter().all(|[_, correct]| !correct));
}

#[test]
fn only_a_failover_needs_the_log_node() {
    let acts = [(500, crash(L)), (600, put(C1, 1)), (700, crash(S1)), (800, put(C2, 2))];
    check(&[], &acts[..2], &[], &["progress"]);
    check(&[], &acts, &[], &[]);
    check(&[], &acts[1..], &[], &["failover", "progress"]);
}

#[test]
fn progress_is_not_claimed_once_the_only_log_is_gone() {
    let progress = |settings, backup_fails: bool| {
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
        let params = params.expect("the lesson has such settings");
        let acts = [
            (500, crash(S2)),
            (2_000, crash(S1)),
            (2_000, Input::node(S1, NodeFault::RestartWiped)),
            (2_500, Input::HealAll),
            (3_000, put(C1, 1)),
        ];
        let acts = &acts[usize::from(!backup_fails)..];
        let (protocol, config) = (This::protocol(&params), This::config(&params, 1));
        let mut watches = watched(protocol, config, This::properties(&params), acts, 5);
        watches.pop().expect("progress is the last").verdict
    };
    assert!(matches!(progress(&[], false), Verdict::Witnessed(..)));
    assert!(matches!(progress(&[], true), Verdict::Unclaimed(..)));
    let restores = given!["log_keeps" = "restores"];
    assert!(matches!(progress(restores, true), Verdict::Witnessed(..)));
}
