//! What Raft and Paxos assume of disks: that a write is whole or absent, and there when the disk says so.

use netsplit::checks::Verdict;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::Params;
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::sim::{DiskFault, Input, Micros, NodeFault, Schedule};

const SEEDS: u64 = 12;

const RUN: Micros = Micros::from_ms(20_000);

fn repeated(every_ms: u64, input: Input) -> Input {
    Input::Every(Box::new(Schedule { every: Micros::from_ms(every_ms), times: 0, input, undo_after: None }))
}

/// The properties that a run violates when every server's disk has `fault` repeatedly, while servers crash and restart
/// and clients send requests. The periods differ by server, so that the faults meet in many orders.
fn violated(lesson: &str, fault: DiskFault, seed: u64) -> Vec<&'static str> {
    let entry = lessons::find(lesson).expect("the lesson is there");
    // The last algorithm of Paxos chooses many values, so it keeps writing.
    let params = entry.algorithms().pop().expect("there is one");
    let mut run = (entry.open)(params, seed).expect("these are allowed");
    run.set_questions(false);
    run.advance(Micros::from_ms(1), u32::MAX);
    let mut acts = Vec::new();
    let servers = run.nodes().into_iter().filter(|(_, _, is_server)| *is_server);
    for (number, (id, ..)) in (1..).zip(servers) {
        let disk = NodeFault::Disk(fault);
        acts.push(repeated(500 + 130 * number, Input::node(id, disk)));
        acts.push(repeated(1_700 + 310 * number, Input::node(id, NodeFault::Crash)));
        // A power failure takes all servers down at once.
        acts.push(repeated(6_000, Input::node(id, NodeFault::Crash)));
        acts.push(repeated(350, Input::node(id, NodeFault::Restart)));
    }
    for (number, choice) in (1..).zip(run.requests()) {
        acts.push(repeated(400 + 90 * number, Input::Request(choice.node, choice.request)));
    }
    for act in acts {
        run.inject(act).expect("it is allowed");
    }
    run.advance(RUN, u32::MAX);
    let views = run.properties().into_iter();
    let broken = views.filter(|view| matches!(view.verdict, Verdict::Violated(..)));
    broken.map(|view| view.id).collect()
}

/// The seeds whose runs violate a property, each with the violated properties.
fn violations(lesson: &str, fault: DiskFault) -> Vec<(u64, Vec<&'static str>)> {
    let all = (0..SEEDS).map(|seed| (seed, violated(lesson, fault, seed)));
    all.filter(|(_, broken)| !broken.is_empty()).collect()
}

#[test]
fn raft_and_paxos_stand_writes_that_are_torn() {
    for lesson in ["raft", "paxos"] {
        assert_eq!(violations(lesson, DiskFault::Tears), [], "{lesson}");
    }
}

#[test]
fn neither_stands_a_disk_that_loses_what_it_says_is_written() {
    for lesson in ["raft", "paxos"] {
        for fault in [DiskFault::Lies, DiskFault::Loses] {
            let found = violations(lesson, fault);
            println!("{lesson}, {fault:?}: {} of {SEEDS} runs: {:?}", found.len(), found.first());
            assert!(!found.is_empty(), "{lesson}, {fault:?}");
        }
    }
}

#[test]
fn every_lesson_that_keeps_a_log_accepts_all_three_faults() {
    for lesson in [
        "checkpoint-rollback",
        "hdfs",
        "locks",
        "logs-and-clocks",
        "paxos",
        "primary-backup",
        "raft",
        "retry",
        "transactions",
    ] {
        let entry = lessons::find(lesson).expect("the lesson is there");
        assert!(entry.has_disks, "{lesson}: the search offers no disk faults");
        let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("these are allowed");
        run.set_questions(false);
        let script = "1ms disk 1 lies\n2ms disk 1 loses\n3ms disk 1 tears\n4ms end";
        let script = parse(script, &NamesOf(&run)).expect("the script is well formed");
        play(&mut run, &script).unwrap_or_else(|error| panic!("{lesson}: {error:?}"));
    }
}

#[test]
fn a_torn_write_is_shown_as_a_crash() {
    let shown = |fault: &str| {
        let entry = lessons::find("raft").expect("the lesson is there");
        let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("these are allowed");
        run.set_questions(false);
        let script = format!("{fault}\n50ms restart S1\n60ms end");
        let script = parse(&script, &NamesOf(&run)).expect("the script is well formed");
        play(&mut run, &script).expect("the script plays");
        let last = run.faults(Micros::ZERO, 10, Lang::En).pop();
        let down = run.space_time(Micros::ZERO, run.status().now, 100).down;
        (last.map(|fault| (fault.at, fault.until)), down)
    };
    let crash = shown("10ms crash S1");
    assert!(crash.0.is_some() && !crash.1.is_empty());
    assert_eq!(shown("5ms disk S1 tears\n10ms fire S1 election timeout"), crash);
}

#[test]
fn a_violation_of_paxos_names_the_assumption_only_after_a_disk_lost_data() {
    let is_named = |link: &str| {
        let run = (netsplit::lessons::find("paxos").unwrap().open_link)(link).unwrap();
        let why = run.properties().into_iter().find_map(|view| match view.verdict {
            netsplit::checks::Verdict::Violated(_, why) => Some(why),
            _ => None,
        });
        why.unwrap().en.contains("broke an assumption")
    };
    let wiped = include_str!("cli_grade/cases/quirks/short-of-the-text.csv");
    assert!(is_named(wiped.trim().rsplit_once("run=").unwrap().1));
    let mut stored = include_str!("../../lessons/paxos/recorded/runs.txt").lines();
    assert!(!is_named(stored.find_map(|it| it.strip_prefix("task.break-ballots ")).unwrap()));
}
