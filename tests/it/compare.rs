//! Runs side by side, and `netsplit compare`: all get the same acts, and their counts differ as the page says.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use netsplit::i18n::{Lang, Text};
use netsplit::lessons::{self, COMPARISONS, Compared, Side};
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::session::{Outcome, Session, SideBySide, Tally};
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
        assert!(raft.served.abs_diff(paxos.served) * 50 < raft.served, "{raft:?} {paxos:?}");
        assert!(raft.messages.abs_diff(paxos.messages) * 10 < raft.messages, "{raft:?} {paxos:?}");
        let silence = |tally: &Tally| tally.longest_unserved(UNTIL).0;
        assert!(silence(raft).abs_diff(silence(paxos)) * 5 < silence(raft), "{raft:?} {paxos:?}");
    });
}

#[test]
fn without_pre_vote_a_server_that_returns_costs_served_requests() {
    for_each_seed("pre-vote", |tallies| {
        let [without, with] = tallies else { panic!("two runs") };
        assert!(without.served + 50 < with.served, "{without:?} {with:?}");
    });
}

#[test]
fn waiting_saves_messages_and_requests() {
    for_each_seed("backoffs", |tallies| {
        let [none, fixed, exponential, ..] = tallies else { panic!("five runs") };
        assert!(none.messages > fixed.messages * 9 / 5, "{none:?} {fixed:?}");
        assert!(fixed.messages > exponential.messages, "{fixed:?} {exponential:?}");
        for waiting in &tallies[1..] {
            assert!(waiting.failed * 10 < none.failed && waiting.served > none.served + 100, "{none:?} {waiting:?}");
        }
    });
}

#[test]
fn the_five_ways_to_wait_differ_after_the_first_skip() {
    let mut runs = start_comparison("backoffs", 1);
    runs.advance(Micros::from_s(10), u32::MAX);
    let tallies = Vec::from_iter(runs.sides().map(|(_, tally)| *tally));
    assert!(tallies[1..].iter().all(|it| it.failed < tallies[0].failed), "{tallies:?}");
}

/// A run of `LESSON KEY=VALUE…` that has played a script.
fn played(side: &'static str, script: &str) -> Box<Session> {
    let (lesson, settings) = side.split_once(' ').unwrap_or((side, ""));
    let opening = lessons::find(lesson).expect(lesson).opening;
    let params = Side { name: Text::new("", ""), lesson, settings }.params(opening.params).expect(settings);
    let mut run = (opening.open)(params, 1).unwrap();
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    run
}

/// Counts a run's requests by the words of their replies, and holds its tally and its history to that.
fn check_counts(run: &Session, failures: &[&str], fallbacks: &[&str]) -> Tally {
    let (mut served, mut failed, mut substitutes, mut pending) = (0, 0, 0, 0);
    let mut served_at = vec![Micros::ZERO, run.status().now];
    for operation in run.history(usize::MAX, Lang::En) {
        let served_before = served;
        match &operation.outcome {
            Outcome::Pending => pending += 1,
            Outcome::Unknown => failed += 1,
            Outcome::Answered(reply) if failures.iter().any(|words| reply.contains(words)) => failed += 1,
            Outcome::Answered(reply) if fallbacks.iter().any(|words| reply.contains(words)) => substitutes += 1,
            Outcome::Answered(_) => {
                served += 1;
                served_at.push(operation.ended.unwrap().at);
            }
        }
        assert_eq!(operation.is_served, served > served_before, "{operation:?}");
    }
    let mut tally = Tally::default();
    run.tally(&mut tally);
    assert_eq!([tally.served, tally.failed, tally.fallbacks, tally.pending], [served, failed, substitutes, pending]);
    served_at.sort();
    let longest = served_at.windows(2).map(|pair| pair[1] - pair[0]).max();
    assert_eq!(lessons::longest_unserved(run, &tally), longest);
    tally
}

#[test]
fn errors_and_fallbacks_are_answers_but_serve_nobody() {
    let check = |side| {
        let run = played(side, "2s crash S; 8s restart S; 12s end");
        let tally = check_counts(&run, &["may have been charged", "assumes no charge"], &["accepted", "last known"]);
        assert!(tally.served > 0 && tally.served + 20 < tally.answers, "{tally:?}");
        assert!(tally.silence(run.status().now) < Micros::from_s(3), "{tally:?}");
        assert!(tally.longest_unserved(run.status().now) > Micros::from_s(5), "{tally:?}");
        tally
    };
    assert!(check("retry clients=5 ask_every_ms=300").fallbacks > 20);
    let without_fallbacks = check("retry clients=5 ask_every_ms=300 backup=off cache=off");
    assert!(without_fallbacks.failed > 20 && without_fallbacks.fallbacks == 0, "{without_fallbacks:?}");
}

#[test]
fn a_vote_without_a_majority_has_failed() {
    let script = "1s request C compute 7; 3s crash M1; 3s crash M2; 4s request C compute 7; 9s end";
    let tally = check_counts(&played("voting", script), &["no majority"], &[]);
    assert_eq!([tally.answers, tally.served, tally.failed], [2, 1, 1]);
}

#[test]
fn a_request_is_pending_until_its_client_gives_up() {
    let counts = |end: &str| {
        let script = format!("0s crash S2; 0s crash S3; 1s request C1 put 1; {end} end");
        let tally = check_counts(&played("quorum-replication", &script), &[], &[]);
        [tally.answers, tally.pending, tally.failed]
    };
    assert_eq!([counts("1010ms"), counts("60s")], [[0, 1, 0], [0, 0, 1]]);
}

#[test]
fn a_run_without_requests_has_no_time_with_none_served() {
    let link = played("heartbeat", "1s end").link().unwrap();
    let run = &json(&[&link, &link, "--until", "1s"])["runs"][0];
    assert_eq!((&run["served"], run.get("unserved_us")), (&Value::from(0), Some(&Value::Null)));
}

#[test]
fn runs_are_named_by_what_differs() {
    let check = |sides: &[&'static str], lang, expected: &[&str]| {
        let runs = Vec::from_iter(sides.iter().map(|side| played(side, "0s end")));
        let links = Vec::from_iter(runs.iter().map(|run| run.link().unwrap()));
        let openings = runs.iter().map(|run| lessons::find(run.about().id).unwrap().opening);
        let compared = Compared::of_links(openings.zip(links.iter().map(String::as_str))).unwrap();
        assert_eq!(compared.names(lang), expected);
    };
    let waits = ["retry clients=3 base_ms=50", "retry clients=3 cache=off"];
    check(&waits, Lang::En, &["First wait: 50 ms; Cached prices: on", "First wait: 100 ms; Cached prices: off"]);
    check(&waits, Lang::Zh, &["首次等待：50 ms；价格缓存：开", "首次等待：100 ms；价格缓存：关"]);
    check(&["raft", "retry attempts=2", "retry"], Lang::En, &["Raft", "Retry; Attempts: 2", "Retry; Attempts: 4"]);
    check(&["raft", "raft edition=1"], Lang::En, &["Raft", "Raft (old rules)"]);
    check(&["retry", "retry"], Lang::En, &["Run 1 (Retry)", "Run 2 (Retry)"]);
    check(
        &["retry", "retry clients=2 attempts=1 base_ms=50 workers=3 queue=5"],
        Lang::En,
        &[
            "Clients: 1; Attempts: 4; First wait: 100 ms; and 2 more",
            "Clients: 2; Attempts: 1; First wait: 50 ms; and 2 more",
        ],
    );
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
        run.print_trace(&mut trace, Lang::En).unwrap();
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
    assert_eq!([&again["runs"][0]["name"], &again["runs"][1]["name"]], ["Pre-vote: off", "Pre-vote: on"]);
}

#[test]
fn the_command_prints_what_clients_got_after_its_older_columns() {
    let mut runs = start_comparison("backoffs", 1);
    runs.advance(Micros::from_s(10), u32::MAX);
    let (run, tally) = runs.sides().next().unwrap();
    let counts = [tally.served, tally.failed, tally.fallbacks, tally.pending];
    let in_json = &json(&["backoffs", "--until", "10s"])["runs"][0];
    assert_eq!(["served", "failed", "fallbacks", "pending"].map(|key| in_json[key].clone()), counts.map(Value::from));
    assert_eq!(in_json["unserved_us"], tally.longest_unserved(run.status().now).0);

    let output = compare(&["backoffs", "--until", "10s"]);
    let table = text(&output.stdout);
    let cells = |line| {
        let cells = table.lines().nth(line).unwrap().split("  ").map(str::trim);
        Vec::from_iter(cells.filter(|cell| !cell.is_empty()))
    };
    assert_eq!(
        cells(0).join(","),
        "messages,bytes,answers,longest without an answer,served,failed,fallbacks,pending,longest with none served"
    );
    assert_eq!(cells(1)[3], tally.answers.to_string());
    assert_eq!(cells(1)[5..9], counts.map(|count| count.to_string()));
}

#[test]
fn what_can_not_be_compared_is_refused() {
    let check = |args: &[&str], expect: &str| assert_refused(&compare(args), args, expect);
    check(&["pre-votes"], "did you mean `pre-vote`?");
    check(&["pre-vote", "backoffs"], "link");
    check(&["pre-vote", "--until", "soon"], "soon");
}
