//! Runs side by side, and `netsplit compare`: all get the same acts, and their counts differ as the page says.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use netsplit::lessons::{self, COMPARISONS, Compared};
use netsplit::session::{SideBySide, Tally};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};
use serde_json::Value;

const UNTIL: Micros = Micros::from_s(60);

fn start_comparison(id: &str, seed: u64) -> SideBySide {
    let comparison = COMPARISONS.iter().find(|comparison| comparison.id == id);
    let find = |lesson: &str| lessons::find(lesson).map(|entry| entry.opening);
    let compared = Compared::known(comparison.expect(id), &find);
    compared.expect("the lessons take the settings").begin(seed)
}

/// Plays a comparison for a minute with each of three seeds, and passes its runs' counts to `check`.
fn for_each_seed(id: &str, check: impl Fn(&[Tally])) {
    for seed in 1..=3 {
        let mut runs = start_comparison(id, seed);
        assert!(runs.advance(UNTIL, u32::MAX));
        let tallies: Vec<Tally> = runs.sides().map(|(_, tally)| *tally).collect();
        check(&tallies);
    }
}

#[test]
fn raft_and_multi_paxos_cost_and_give_about_the_same() {
    for_each_seed("raft-paxos", |tallies| {
        let [raft, paxos] = tallies else { panic!("two runs") };
        assert!(raft.answers.abs_diff(paxos.answers) * 50 < raft.answers, "{raft:?} {paxos:?}");
        assert!(raft.messages.abs_diff(paxos.messages) * 10 < raft.messages, "{raft:?} {paxos:?}");
        let silence = |tally: &Tally| tally.silence(UNTIL).0;
        assert!(silence(raft).abs_diff(silence(paxos)) * 5 < silence(raft), "{raft:?} {paxos:?}");
    });
}

#[test]
fn without_pre_vote_a_server_that_returns_costs_answers() {
    for_each_seed("pre-vote", |tallies| {
        let [without, with] = tallies else { panic!("two runs") };
        assert!(without.answers + 50 < with.answers, "{without:?} {with:?}");
    });
}

#[test]
fn waiting_saves_messages_and_costs_no_answers() {
    for_each_seed("backoffs", |tallies| {
        let [none, fixed, exponential, ..] = tallies else { panic!("five runs") };
        assert!(none.messages > fixed.messages * 9 / 5, "{none:?} {fixed:?}");
        assert!(fixed.messages > exponential.messages, "{fixed:?} {exponential:?}");
        let fewest = tallies.iter().map(|tally| tally.answers).min();
        let most = tallies.iter().map(|tally| tally.answers).max();
        assert!(most.unwrap() - fewest.unwrap() < 40, "{tallies:?}");
    });
}

#[test]
fn what_is_done_strikes_all_of_them_at_one_time() {
    let mut runs = start_comparison("pre-vote", 1);
    runs.advance(Micros::from_s(1), u32::MAX);
    let crash = Input::node(NodeId(4), NodeFault::Crash);
    runs.act(&crash);
    runs.advance(Micros::from_s(2), u32::MAX);
    for (run, _) in runs.sides() {
        let script = run.script();
        let last = script.0.last().expect("something was done");
        assert_eq!((last.at, &last.input), (Micros::from_s(1), &crash));
    }
}

#[test]
fn the_counts_are_those_of_the_trace_in_parts_too() {
    let mut at_once = start_comparison("raft-paxos", 2);
    at_once.advance(UNTIL, u32::MAX);
    let mut in_parts = start_comparison("raft-paxos", 2);
    while !in_parts.advance(UNTIL, 100) {}
    for ((run, a), (other, b)) in at_once.sides().zip(in_parts.sides()) {
        assert_eq!((a, run.digest()), (b, other.digest()));
        let mut trace = String::new();
        run.print_trace(&mut trace, netsplit::i18n::Lang::En).unwrap();
        // A note may say "sends" too, but only after the colon that follows its node.
        let is_sent = |line: &&str| line.split(':').next().unwrap().contains(" sends ");
        let sent = trace.lines().filter(is_sent).count();
        assert_eq!(a.messages as usize, sent);
    }
}

#[test]
fn all_stop_where_one_of_them_is_at_its_limit() {
    let mut runs = start_comparison("backoffs", 1);
    assert!(runs.advance(Micros::from_s(3_600), u32::MAX));
    assert!(runs.is_over());
    let (now, times) = (runs.now(), runs.sides().map(|(run, _)| run.status().now));
    let times: Vec<Micros> = times.collect();
    assert!(now > UNTIL && times.iter().all(|at| *at < Micros::from_s(3_600)), "{times:?}");
}

fn compare(args: &[&str]) -> std::process::Output {
    run_with_stdin(program().arg("compare").args(args), b"")
}

fn json(args: &[&str]) -> Value {
    let output = compare(&[args, &["--json"]].concat());
    assert_eq!(text(&output.stderr), "", "{args:?}");
    serde_json::from_slice(&output.stdout).expect("standard output is JSON")
}

#[test]
fn links_are_compared_with_the_seed_and_acts_of_the_first() {
    let known = json(&["pre-vote", "--until", "20s"]);
    let link = |index: usize| known["runs"][index]["link"].as_str().expect("a link").to_owned();
    // Each link contains all acts, so comparing the links gives the same numbers.
    let again = json(&[&link(0), &link(1), "--until", "20s"]);
    for index in 0..2 {
        let (a, b) = (&known["runs"][index], &again["runs"][index]);
        for key in ["messages", "bytes", "answers", "silence_us", "link"] {
            assert_eq!(a[key], b[key], "{key}");
        }
    }
}

#[test]
fn what_can_not_be_compared_is_refused() {
    let check = |args: &[&str], expect: &str| assert_refused(&compare(args), args, expect);
    check(&["pre-votes"], "did you mean `pre-vote`?");
    check(&["pre-vote", "backoffs"], "link");
    check(&["pre-vote", "--until", "soon"], "soon");
}
