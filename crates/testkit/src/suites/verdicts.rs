//! Checks that monitors report no false success in runs whose faults are never repaired.
//!
//! An *eventually* property is `Witnessed` once its monitor has seen it come true. Times are in *paces*: multiples of
//! `Session::pace`, the time that the lesson's system takes to recover from a fault.

use crate::Tested;
use crate::seeds::seeds;
use engine::checks::{Kind, Verdict};
use engine::i18n::Lang;
use engine::sim::{DiskFault, Input, Micros, NodeFault, NodeId, Random, Target};
use kit::session::{EventKind, LinearVerdict, Operation, Outcome, Params, PropertyView, Returned, Session};
use std::collections::{BTreeMap, BTreeSet};

const RUNS: u64 = 40;
/// The fewest runs, even in a quick test: it takes several to find out which properties describe a state.
const RUNS_MIN: u64 = 8;
const STEPS_MAX: u32 = 3_000;

/// Advances the run by `paces`, with one random request at the start of each.
fn run_with_requests(run: &mut Session, paces: u64, random: &mut Random) {
    for _ in 0..paces {
        let requests = run.requests();
        if let Some(choice) = requests.get(random.below(requests.len().max(1) as u64) as usize) {
            // A client that is down refuses it.
            let _ = run.inject(Input::Request(choice.node, choice.request.clone()));
        }
        run.advance(run.status().now + run.pace(), STEPS_MAX);
    }
}

type Faults = fn(&[NodeId], &mut Random) -> Vec<Input>;

/// All nodes crash, and then return in this way.
fn outage(nodes: &[NodeId], restart: NodeFault) -> Vec<Input> {
    let each = |fault| nodes.iter().map(move |id| Input::node(*id, fault));
    each(NodeFault::Crash).chain(each(restart)).collect()
}

/// Faults that are never cured, or disks that lose data.
fn lasting_faults(nodes: &[NodeId], random: &mut Random) -> Vec<Input> {
    let mut pick = || nodes[random.below(nodes.len() as u64) as usize];
    let (one, other) = (pick(), pick());
    match random.below(8) {
        0 => vec![Input::Cut(one, other), Input::Cut(other, one)],
        1..=3 => vec![Input::Partition(vec![vec![one], nodes.iter().copied().filter(|id| *id != one).collect()])],
        4 => vec![Input::node(one, NodeFault::Crash)],
        5 => vec![Input::node(one, NodeFault::Disk(DiskFault::Loses))],
        6 => outage(&[one], NodeFault::RestartWiped),
        _ => outage(nodes, NodeFault::RestartWiped),
    }
}

/// A run with requests, then faults, then further requests.
fn faulty_run(entry: &Tested, params: &Params, seed: u64, faults: Faults) -> Box<Session> {
    let mut run = (entry.open)(params.clone(), seed).expect("these are allowed");
    run.set_questions(false);
    run.set_violation_stops(false);
    let mut random = Random::stream(seed, 0);
    run_with_requests(&mut run, 2, &mut random);
    let nodes: Vec<NodeId> = run.nodes().into_iter().map(|(id, ..)| id).collect();
    for fault in faults(&nodes, &mut random) {
        // Some are refused, such as a fault of a disk that a lesson lacks.
        let _ = run.inject(fault);
    }
    run.advance(run.status().now + run.pace(), STEPS_MAX);
    run_with_requests(&mut run, 1 + random.below(4), &mut random);
    run
}

/// The *eventually* properties that are witnessed after one more step, and whether that step had no note and no reply.
/// `None` if no step comes within a minute.
fn witnessed_after_a_step(run: &mut Session) -> Option<(BTreeSet<&'static str>, bool)> {
    let (steps, records) = (run.status().step, run.record_count());
    run.advance(run.status().now + Micros::from_s(60), 1);
    if run.status().step <= steps {
        return None;
    }
    let events = run.events(None, (run.record_count() - records) as usize, None, &[], Lang::En);
    let is_idle = events.iter().all(|row| !matches!(row.kind, EventKind::Note | EventKind::Client));
    let views = run.properties().into_iter();
    let witnessed = views.filter(|it| it.kind == Kind::Eventually && matches!(it.verdict, Verdict::Witnessed(..)));
    Some((witnessed.map(|it| it.id).collect(), is_idle))
}

/// Plays each run twice, and ends one copy with a no-op act, which resets the monitors. A property that is then
/// witnessed in a step without notes or replies describes a state, not an event. Whenever such a property is witnessed
/// in the plain copy, it must also be in the reset copy; otherwise its verdict was stale.
pub fn each_good_verdict_is_true_of_the_final_state(entry: &Tested) {
    for params in entry.algorithms() {
        let (mut state_properties, mut stale) = (BTreeSet::new(), BTreeMap::new());
        for seed in 0..seeds(RUNS).max(RUNS_MIN) {
            let [mut run, mut reset_run] = [(); 2].map(|()| faulty_run(entry, &params, seed, lasting_faults));
            let no_op = Input::node(NodeId(0), NodeFault::Skew(0));
            reset_run.inject(no_op).expect("a clock can always be set");
            if let Some(((witnessed, _), (witnessed_after_reset, is_idle))) =
                witnessed_after_a_step(&mut run).zip(witnessed_after_a_step(&mut reset_run))
            {
                stale.extend(witnessed.difference(&witnessed_after_reset).map(|id| (*id, seed)));
                state_properties.extend(witnessed_after_reset.into_iter().filter(|_| is_idle));
            }
        }
        stale.retain(|id, _| state_properties.contains(id));
        assert_eq!(stale, BTreeMap::new(), "witnessed, but false at the end of the run with this seed");
    }
}

/// An *eventually* property whose name contains one of these words reads as a promise that clients are served.
const PROMISES_SERVICE: [&str; 9] =
    ["answer", "served", "service", "recovers", "progress", "result", "go on", "operations", "users"];
/// A request that has had no answer for this many paces is overdue.
const PATIENCE_PACES: u64 = 4;

fn promises_service(view: &PropertyView) -> bool {
    let name = view.name.en.to_lowercase();
    view.kind == Kind::Eventually && PROMISES_SERVICE.iter().any(|word| name.contains(word))
}

/// Makes a request, plays a few steps, and returns lasting faults for the caller to inject.
fn faults_after_request(run: &mut Session, random: &mut Random) -> Vec<Input> {
    let nodes: Vec<NodeId> = run.nodes().into_iter().map(|(id, ..)| id).collect();
    let requests = run.requests();
    let Some(choice) = requests.get(random.below(requests.len().max(1) as u64) as usize) else { return Vec::new() };
    let _ = run.inject(Input::Request(choice.node, choice.request.clone()));
    run.advance(run.status().now + run.pace(), random.below(24) as u32);
    let others = || nodes.iter().copied().filter(|id| *id != choice.node);
    // Only the client's outgoing links are cut, so a reply in flight still arrives, and might fool a monitor.
    let outgoing_cuts = others().map(|id| Input::Cut(choice.node, id));
    match random.below(6) {
        0 | 1 => outgoing_cuts.collect(),
        2 => others().map(|id| Input::node(id, NodeFault::Crash)).collect(),
        3 => outgoing_cuts.chain(outage(&[choice.node], NodeFault::Restart)).collect(),
        4 => vec![Input::node(choice.node, NodeFault::Pause)],
        _ => lasting_faults(&nodes, random),
    }
}

/// Describes how clients are not being served, judged by their history alone; `None` if they are served.
fn service_failure(run: &Session, promise: &PropertyView, crashed: &[NodeId]) -> Option<String> {
    let overdue_before = run.status().now - Micros(run.pace().0 * PATIENCE_PACES);
    let is_open = |it: &Operation| it.outcome == Outcome::Pending;
    let mut history = run.history(usize::MAX, Lang::En);
    let is_only_about_writes = promise.name.en.starts_with("Writes");
    history.retain(|it| !(is_only_about_writes && it.request.starts_with("read")));
    // An open request counts only once it is overdue.
    history.retain(|it| !is_open(it) || it.invoked.at < overdue_before);
    if let Some(it) = history.iter().find(|it| is_open(it) && !crashed.contains(&it.client)) {
        return Some(format!("{} has waited since {} for `{}`", it.name, it.invoked.at, it.request));
    }
    let last = history.last()?;
    // One refusal may be the right answer, as to a transfer from an empty account.
    let are_refused = history.iter().rev().take_while(|it| it.returned == Some(Returned::Failed)).count() >= 3;
    let is_unanswered = !matches!(last.outcome, Outcome::Answered(_));
    (is_unanswered || are_refused).then(|| format!("the latest request failed: `{}`", last.request))
}

/// Compares the monitors' verdicts with the clients' history, which is independent of them.
pub fn no_promise_of_service_is_witnessed_while_clients_go_without(entry: &Tested) {
    let open = |params: &Params, seed| (entry.open)(params.clone(), seed).expect("these are allowed");
    let mut settings = entry.fuzzed();
    settings.retain(|params| open(params, 0).properties().iter().any(promises_service));
    let mut untrue = BTreeMap::new();
    for (params, seed) in settings.iter().cycle().zip(0..seeds(3 * RUNS).max(RUNS)) {
        let (mut run, mut random) = (open(params, seed), Random::stream(seed, 0));
        run.set_questions(false);
        run.set_violation_stops(false);
        run_with_requests(&mut run, 2, &mut random);
        let mut crashed = Vec::new();
        for fault in faults_after_request(&mut run, &mut random) {
            if let (Ok(()), Input::Node(Target::Node(id), NodeFault::Crash)) = (run.inject(fault.clone()), fault) {
                crashed.push(id);
            }
        }
        run_with_requests(&mut run, random.below(4), &mut random);
        run.advance(run.status().now + Micros(run.pace().0 * (PATIENCE_PACES + 1)), STEPS_MAX * 5);
        let is_good = |view: &PropertyView| promises_service(view) && matches!(view.verdict, Verdict::Witnessed(..));
        for view in run.properties().into_iter().filter(is_good) {
            untrue.extend(service_failure(&run, &view, &crashed).map(|why| (view.id, (why, run.link()))));
        }
    }
    assert_eq!(untrue, BTreeMap::new(), "witnessed, although clients go without: see `Claims::SERVICES`");
}

/// If wiping all disks makes the history non-linearizable, and a plain restart does not, some safety property must no
/// longer be reported as holding.
pub fn data_that_clients_miss_leaves_a_property_unclaimed_or_violated(entry: &Tested) {
    let is_linearizable = |run: &Session| {
        let report = (entry.linearity)(&run.link().ok()?, 10_000, Lang::En).ok()?;
        Some(!matches!(report.verdict, LinearVerdict::No(_)))
    };
    for params in entry.algorithms() {
        for seed in 0..seeds(RUNS / 4) {
            let wiped = faulty_run(entry, &params, seed, |nodes, _| outage(nodes, NodeFault::RestartWiped));
            let restarted = || faulty_run(entry, &params, seed, |nodes, _| outage(nodes, NodeFault::Restart));
            if is_linearizable(&wiped) == Some(false) && is_linearizable(&restarted()) == Some(true) {
                let safety = Vec::from_iter(wiped.properties().into_iter().filter(|it| it.kind == Kind::Always));
                // An eventually consistent store promises nothing of its history.
                assert!(safety.is_empty() || safety.iter().any(|it| it.verdict != Verdict::Holding), "seed {seed}");
            }
        }
    }
}
