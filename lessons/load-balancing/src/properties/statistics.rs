//! Limits on shares and failures. They hold in the usual runs, but a correct balancer can exceed them, so they are
//! tested here and not claimed as properties.
//!
//! `run` takes the settings, a seed, faults of the server S3 with their times in milliseconds, and the seconds to run.
//! The setting `policy` numbers the four policies from 0.

use super::super::parts::{S3, Site, totals};
use super::This;
use super::tests::{health_params, run};
use crate::protocol::{Ask, Balancing, HANG, Message, Note, Outcome, QUICK_ERROR, RECENT};
use engine::explore::drive;
use engine::sim::{Micros, NodeFault, NodeId, Record};
use kit::session::Lesson;
use kit::{Setting, ask, given, notes, sent};

type Trace = [Record<Balancing>];

const FAILS_QUICKLY: &[(u64, NodeFault)] = &[(1, NodeFault::Lie(QUICK_ERROR))];
const REBOOT: &[(u64, NodeFault)] = &[(1, NodeFault::Crash), (8_000, NodeFault::Restart)];

fn choices(records: &Trace) -> Vec<NodeId> {
    let forwards = sent(records).filter(|(_, it)| matches!(it, Message::Forward(..)));
    forwards.map(|(to, _)| to).collect()
}

fn between(records: &Trace, from: Micros, seconds: u64) -> &Trace {
    let index = |at| records.partition_point(|it| it.at < at);
    &records[index(from)..index(from + Micros::from_s(seconds))]
}

/// The largest share of one server in any 200 consecutive choices, as a multiple of the fair share.
fn peak(settings: &[Setting], seed: u64, faults: &[(u64, NodeFault)]) -> f64 {
    let (world, records) = run(settings, seed, faults, 30);
    let servers = usize::from(world.protocol().servers);
    let (chosen, mut counts, mut most) = (choices(&records), vec![0; servers], 0);
    for (index, id) in chosen.iter().enumerate() {
        if let Some(old) = index.checked_sub(RECENT) {
            counts[chosen[old].index()] -= 1;
        }
        counts[id.index()] += 1;
        most = most.max(counts[id.index()]);
    }
    (most * servers) as f64 / RECENT as f64
}

#[test]
fn no_server_gets_much_more_than_twice_its_share() {
    for policy in 0..4 {
        let peak = peak(&[("policy", policy)], 1, &[]);
        assert!(peak <= 2.2, "policy {policy}: {peak}");
    }
    assert!(peak(&[], 1, FAILS_QUICKLY) <= 2.2);
    assert!(peak(given!["variant" = "stale-load"], 1, &[]) > 2.2);
    assert!(peak(given!["variant" = "black-hole", "latency_ms" = 2], 1, FAILS_QUICKLY) > 2.2);
    // Among many servers, chance alone exceeds the limit.
    let many = given!["policy" = "random", "nodes" = 20, "rate" = 80];
    assert!((0..40).any(|seed| peak(many, seed, &[]) > 2.2));
}

/// The largest share of failures in 30 seconds, from 20 seconds after the start.
fn worst_failures(settings: &[Setting], faults: &[(u64, NodeFault)]) -> f64 {
    let (_, records) = run(settings, 1, faults, 80);
    let failure_share_from = |from_s| {
        let (mut ended, mut failed) = (0.0, 0.0);
        for (_, note) in notes(between(&records, Micros::from_s(from_s), 30)) {
            if let Note::Ended(_, outcome) = note {
                ended += 1.0;
                failed += f64::from(*outcome != Outcome::Served);
            }
        }
        failed / ended
    };
    (20..=50).map(failure_share_from).fold(0.0, f64::max)
}

#[test]
fn failures_stay_below_five_percent() {
    for fault in [NodeFault::Crash, NodeFault::Lie(QUICK_ERROR), NodeFault::Lie(HANG)] {
        for policy in 0..4 {
            let worst = worst_failures(&[("policy", policy)], &[(1, fault)]);
            assert!(worst <= 0.05, "policy {policy}, {fault:?}: {worst}");
        }
    }
    assert!(worst_failures(given!["variant" = "black-hole"], FAILS_QUICKLY) > 0.25);
    assert!(worst_failures(given!["variant" = "pardons"], FAILS_QUICKLY) > 0.05);
    // At 90 % utilisation, random choices overflow a queue of eight with 7 % of the requests.
    assert!(worst_failures(given!["policy" = "random", "rate" = 36], &[]) > 0.05);
}

/// The requests that S3 gets in the ten seconds after its return, and the failures among them.
fn after_return(settings: &[Setting], seed: u64) -> (usize, usize) {
    let (_, records) = run(settings, seed, REBOOT, 23);
    let back = records.chunks(1).find(|it| notes(it).any(|(_, note)| *note == Note::Returned(S3)));
    let records = between(&records, back.unwrap()[0].at, 10);
    let is_failure = |note: &Note| matches!(note, Note::Closed(S3, it) if *it != Outcome::Served);
    (
        choices(records).iter().filter(|id| **id == S3).count(),
        notes(records).filter(|(_, note)| is_failure(note)).count(),
    )
}

#[test]
fn a_returning_server_is_used_but_not_flooded() {
    let hasty = given!["policy" = "round-robin", "variant" = "no-slow-start"];
    for seed in 0..5 {
        let (got, failed) = after_return(given!["policy" = "round-robin"], seed);
        assert!(got > 0 && failed <= 10, "seed {seed}: {failed} of {got}");
    }
    assert!((0..5).any(|seed| matches!(after_return(hasty, seed), (_, failed) if failed > 10)));
    // Least connections prefers any idle server to one in slow start.
    assert!((0..5).any(|seed| {
        let (got, _) = after_return(&[], seed);
        got == 0
    }));
}

#[test]
fn without_one_server_a_half_of_two_and_two_thirds_of_three_remain() {
    for (servers, headroom) in [(2, 0.5), (3, 0.667)] {
        let params = health_params(given!["mode" = "spread", "work" = "fixed", "orders_pct" = 0]);
        let usual = This::protocol(&params);
        // The traffic would keep all servers fully busy.
        let gap = Micros(usual.work.0 / u64::from(servers));
        let mut world = Site::new(Balancing { servers, gap, ..usual }, This::config(&params, 1));
        let balancer = NodeId(servers);
        let drain = (Micros::ZERO, ask(balancer, &Ask::Drain(NodeId(0))));
        let end = Micros::from_s(60);
        drive(&mut world, &mut [], &[drain], end, &mut Vec::new());
        let [ended, failed, _] = totals(&world);
        let carried = f64::from(ended - failed) / (end.0 / gap.0) as f64;
        assert!((carried - headroom).abs() < 0.015, "{servers}: {carried}");
    }
}
