//! The account, which tells what happened after each fault, in runs whose causes are known.
//!
//! An account consists of chapters. Each has a title that names an act, and lines about what followed it.

use crate::common::cli::{program, run_with_stdin, text};
use crate::free_play::{
    act, assert_contains_in_order, chapters, lines_after, open, raft_with_leader, report_after, title, wait,
};
use kit::session::{Account, Chapter};
use netsplit::i18n::Lang;
use netsplit::session::Session;

/// Raft after a minority has stored a write, and the network has healed.
fn healed() -> Box<Session> {
    let mut run = raft_with_leader();
    act(&mut run, "partition S5,S2,C1 | S1,S3,S4; request C1 put x 2 at S5");
    wait(&mut run, 700);
    act(&mut run, "heal all");
    wait(&mut run, 2_000);
    run
}

#[test]
fn raft_tells_that_the_minoritys_entry_is_overwritten() {
    let account_lines = lines_after(&mut healed(), 0);
    assert_contains_in_order(
        &account_lines,
        &["S5 becomes a follower again", "Each of S2 and S5 deletes its log from entry 1", "ends with “written”"],
    );
}

#[test]
fn retries_and_their_losses_are_folded() {
    let mut run = open("retry", &[]);
    act(&mut run, "crash S; request C1 pay 5");
    assert_contains_in_order(
        &lines_after(&mut run, 4_000),
        &["are lost, because S is down", "times out 4 times", "no attempts left"],
    );
}

#[test]
fn the_learners_requests_and_their_ends_are_never_folded() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S1");
    for _ in 0..7 {
        act(&mut run, "request C1 get x");
    }
    let account_lines = lines_after(&mut run, 5_000);
    assert_eq!(["You gave", "ends with"].map(|words| account_lines.matches(words).count()), [7, 7], "{account_lines}");
}

#[test]
fn automatic_load_adds_no_more_lines_however_long_it_lasts() {
    let mut run = raft_with_leader();
    act(&mut run, "every 100ms: request C1 put x 1; crash S5");
    let [early, late] = [3_000, 10_000].map(|ms| {
        wait(&mut run, ms);
        chapters(&run)[0].lines.len()
    });
    assert!(early == late && late <= 25, "{early}, then {late}");
}

#[test]
fn a_rewind_gives_the_account_of_that_moment() {
    let (mut run, mut account) = (healed(), Account::default());
    let steps = run.status().step;
    for step in (0..steps).rev().step_by(7).chain((0..steps).step_by(31)) {
        run.seek(step);
        account.read(&run, 0, 0, Lang::En);
        assert_eq!(account.chapters(&run), chapters(&run), "step {step}");
    }
}

#[test]
fn the_command_line_prints_the_same_account() {
    let print = |more: &[&str]| {
        let output = run_with_stdin(
            program().args(["run", "raft", "--explain", "--script", "-"]).args(more),
            b"400ms crash S5\n1s end",
        );
        text(&output.stdout).to_owned()
    };
    let mut run = raft_with_leader();
    act(&mut run, "crash S5");
    wait(&mut run, 600);
    let chapter = chapters(&run).remove(0);
    let lines = Vec::from_iter(chapter.lines.iter().map(|line| &*line.sentence));
    assert_contains_in_order(&print(&[]), &[&["You crashed S5\n  "], &lines[..], &["\nNow: S2 leads"]].concat());
    let json: serde_json::Value = serde_json::from_str(&print(&["--json"])).unwrap();
    let account_lines = json["account"]["chapters"][0]["lines"].as_array().unwrap();
    assert_eq!(Vec::from_iter(account_lines.iter().map(|line| line["text"].as_str().unwrap())), lines);
}

/// The lines that the page shows at first, as one text.
fn key_lines(run: &mut Session, ms: u64) -> String {
    let report = report_after(run, ms);
    let shown = |chapter: &Chapter| {
        let is_key = chapter.key_lines(&report.credited, report.first_effect);
        let lines = chapter.lines.iter().zip(is_key).filter(|(_, is_key)| *is_key);
        lines.fold(chapter.title.clone() + ". ", |text, (line, _)| text + &line.sentence + " ")
    };
    chapters(run).iter().map(|it| shown(it)).collect()
}

#[test]
fn a_short_account_keeps_the_charge_before_a_cut_and_names_the_requests_lost_messages() {
    let mut run = open("retry", &[]);
    act(&mut run, "request C1 pay 5");
    wait(&mut run, 95);
    act(&mut run, "partition S | B,L,C1");
    assert_contains_in_order(&key_lines(&mut run, 1), &["charges 5", "You cut S off"]);
    wait(&mut run, 3_000);
    act(&mut run, "heal all");
    let shown = key_lines(&mut run, 3_000);
    assert_contains_in_order(&shown, &["charges 5", "ends with", "You healed", "does not charge again"]);
    assert_contains_in_order(&shown, &["You cut S off", "are lost at the cut", "You healed"]);
    act(&mut run, "crash S; request C1 pay 7");
    assert_contains_in_order(&key_lines(&mut run, 1), &["You crashed", "the request “pay 7”"]);
}

#[test]
fn a_short_account_shows_the_cause_in_place_of_the_first_major_event() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S5");
    let shown = key_lines(&mut run, 2_000);
    assert!(shown.contains("becomes leader of term 2") && !shown.contains("starts an election"), "{shown}");
}

#[test]
fn a_short_account_tells_an_earlier_commit_from_a_later_requests_abort() {
    let mut run = open("transactions", &[]);
    act(&mut run, "request C1 move 5 1>2");
    while !run.events(None, 3, None, &[], Lang::En).iter().any(|row| row.words.contains("commits transaction 1")) {
        assert!(run.step());
    }
    act(&mut run, "crash B3");
    wait(&mut run, 1_000);
    // After a repair, the crash is no longer compared with a run without it.
    act(&mut run, "request C1 move 7 1>3");
    wait(&mut run, 2_000);
    act(&mut run, "restart B3");
    assert_contains_in_order(
        &key_lines(&mut run, 2_000),
        &["commits transaction 1", "“committed”", "B3 is down", "aborts transaction 2", "request “move 7", "aborted"],
    );
}

#[test]
fn a_short_account_shows_what_the_fault_has_changed_and_not_what_would_have_happened_anyway() {
    let mut run = open("locks", &[]);
    act(&mut run, "request W1 work");
    while !run.events(None, 3, None, &[], Lang::En).iter().any(|row| row.words.contains("gets the lock")) {
        assert!(run.step());
    }
    act(&mut run, "cut K-W1; request W2 work");
    let shown = key_lines(&mut run, 15_000);
    assert!(shown.contains("run out") && !shown.contains("from 0 to 1"), "{shown}");
}

#[test]
fn a_short_account_keeps_the_end_of_ones_request_or_the_request_while_it_waits() {
    let mut run = open("retry", &[]);
    act(&mut run, "latency all fixed 900ms; request C1 pay 5");
    assert_contains_in_order(&key_lines(&mut run, 10_000), &["charges 5", "request “pay 5” ends with"]);
    let mut run = raft_with_leader();
    act(&mut run, "crash S1; crash S2; crash S5; request C1 put x 1");
    assert_contains_in_order(&key_lines(&mut run, 1_000), &["You gave Client C1", "lost, because"]);
}

#[test]
fn a_short_account_names_the_lost_messages_of_ones_request() {
    let mut run = open("voting", &[]);
    act(&mut run, "loss C>M1 100%; loss M3>V 100%; loss V>C 100%; request C compute 7");
    let shown = key_lines(&mut run, 1_000);
    assert_contains_in_order(&shown, &["C's request loses", "from C to M1", "from M3 to V", "from V to C", "gives up"]);
    assert_contains_in_order(&report_after(&mut run, 0).conclusion.unwrap(), &["did not get 2 equal answers"]);
}

#[test]
fn a_short_account_puts_no_other_nodes_work_beside_ones_request() {
    let mut run = open("locks", &[]);
    act(&mut run, "request W1 work");
    while !run.events(None, 3, None, &[], Lang::En).iter().any(|row| row.words.contains("gets the lock")) {
        assert!(run.step());
    }
    act(&mut run, "crash K; request W2 work");
    let shown = key_lines(&mut run, 15_000);
    let (_, after_request) = shown.split_once("You gave Worker W2").unwrap();
    assert!(after_request.contains("because K is down") && !after_request.contains("from 0 to 1"), "{shown}");
    assert_contains_in_order(&lines_after(&mut run, 0), &["from 0 to 1"]);
}

#[test]
fn the_count_of_a_requests_lost_messages_includes_those_that_a_timer_sends_again() {
    let mut run = raft_with_leader();
    act(&mut run, "partition S5,S2,C1 | S1,S3,S4; request C1 put x 2 at S5");
    let all = lines_after(&mut run, 1_000);
    assert!(all.contains("For C1's request, 43 messages are lost") && !all.contains("append x=2"), "{all}");
}

#[test]
fn one_line_counts_all_the_ballots_that_a_proposer_gives_up() {
    for loss in [35, 40, 45, 50] {
        let mut run = open("paxos", &[]);
        act(&mut run, &format!("loss all {loss}%; request P1 propose 1"));
        let all = lines_after(&mut run, 10_000);
        assert_eq!(all.matches("P1 gives up").count(), 1, "{all}");
    }
}

#[test]
fn a_gauge_is_told_with_its_present_value() {
    let mut run = open("load-balancing", &[]);
    wait(&mut run, 2_000);
    act(&mut run, "crash D");
    let figures = [2_000, 4_000, 6_000].map(|ms| report_after(&mut run, ms).gauges.concat());
    assert!(
        figures[0].contains("Failed requests") && figures[0] != figures[1] && figures[1] != figures[2],
        "{figures:?}"
    );
}

#[test]
fn a_count_of_repeats_does_not_pass_for_the_total_if_an_earlier_line_has_more() {
    let mut run = open("retry", &[]);
    act(&mut run, "latency S-C1 fixed 900ms; request C1 pay 5");
    let all = lines_after(&mut run, 8_000);
    assert_contains_in_order(&all, &["does not charge again.", "does not charge again (", " more times)"]);
}

#[test]
fn now_names_the_step_that_the_outcome_turns_on() {
    for (lesson, acts, expected) in [
        ("retry", "cut S>C1; crash B; request C1 pay 5", "The backup did not confirm it either"),
        (
            "raft",
            "crash S2; crash S3; cut S4>S5",
            "2 of 5 servers in both directions, but Raft needs a majority to commit. In the next 10 s, no new write is answered. The others that run still hear S5",
        ),
        (
            "raft",
            "latency all fixed 250ms",
            "nobody is elected. A message takes about 250 ms, longer than the shortest election timeout",
        ),
        ("raft", "latency all fixed 140ms", "round trip takes about 280 ms"),
        ("paxos", "crash A1; crash A2; cut A3>P1; request P1 propose 1", "reaches 2 in both directions"),
    ] {
        let mut run = if lesson == "raft" { raft_with_leader() } else { open(lesson, &[]) };
        act(&mut run, acts);
        let conclusion = report_after(&mut run, 6_000).conclusion.unwrap();
        assert!(conclusion.contains(expected), "{acts}: {conclusion}");
    }
}

#[test]
fn now_tells_from_whom_a_bank_has_the_decision_of_a_crashed_coordinator() {
    for (acts, expected) in [("crash T", "T had already sent it"), ("cut T>B2; crash T", "B1 told it the outcome")] {
        let mut run = open("transactions", &[]);
        act(&mut run, "request C1 move 10 1>2");
        // T has sent its decision, and no bank has it yet.
        wait(&mut run, 65);
        act(&mut run, acts);
        let now = report_after(&mut run, 2_000).conclusion.unwrap();
        assert_contains_in_order(&now, &["B2 is not in doubt", expected, "T is down"]);
    }
}

#[test]
fn a_cause_from_before_the_first_act_is_told_with_the_conclusion() {
    let mut run = open("retry", &[]);
    act(&mut run, "every 10s: request C1 pay 5");
    while !run.events(None, 3, None, &[], Lang::En).iter().any(|row| row.words.contains("charges 5")) {
        assert!(run.step());
    }
    act(&mut run, "cut S>C1");
    assert_contains_in_order(&report_after(&mut run, 2_000).earlier.concat(), &["charges 5"]);
}

#[test]
fn a_lost_write_is_told_where_it_happens_and_only_if_one_is_lost() {
    let mut run = open("paxos", &[]);
    act(&mut run, "disk A2 loses; request P1 propose 1");
    assert_contains_in_order(&key_lines(&mut run, 500), &["A2 promises", "but its disk loses that write"]);
    let mut run = raft_with_leader();
    act(&mut run, "disk S1 lies; disk S2 lies; crash S1; request C1 put x 1");
    wait(&mut run, 2_000);
    act(&mut run, "crash S2");
    let shown = key_lines(&mut run, 1);
    assert!(
        shown.contains("S2 loses the writes that were only in its disk's cache") && !shown.contains("S1 loses"),
        "{shown}"
    );
}

#[test]
fn acts_at_one_moment_are_each_named() {
    let mut run = raft_with_leader();
    for (acts, expected) in [
        (
            "loss all 90%; latency all fixed 30ms",
            "You set every link to lose 90 % of messages, and made messages take 30 ms on every link",
        ),
        ("crash S1; cut S2-S3; cut S4>S5", "You cut S2–S3, S4→S5"),
        ("restart S1; heal all", "You restarted S1, and healed the network"),
    ] {
        act(&mut run, acts);
        assert_eq!(title(&run), expected);
    }
}

#[test]
fn a_folded_line_describes_its_first_event_and_holds_no_opposite_one() {
    let mut run = open("tracing", &[("mode", 1)]);
    act(&mut run, "every 300ms: request U order; crash W");
    wait(&mut run, 8_000);
    let rows = run.events(None, usize::MAX, None, &[], Lang::En);
    let words = |id| &rows.iter().find(|row| row.id == id).unwrap().words;
    let lines =
        Vec::from_iter(chapters(&run)[0].lines.iter().filter(|it| it.sentence.contains("does not record")).cloned());
    assert!(lines.iter().any(|line| line.records.len() > 1), "{lines:?}");
    assert!(lines.iter().flat_map(|line| &line.records).all(|id| words(*id).contains("does not record")));
}

#[test]
fn a_request_with_an_old_number_is_told_after_a_wipe_and_not_after_a_restart() {
    for (lesson, request) in [("retry", "pay 5"), ("transactions", "move 10 1>2"), ("raft", "put x 1")] {
        for (restart, is_reused) in [("wipe", true), ("restart", false)] {
            let mut run = open(lesson, &[]);
            act(&mut run, &format!("request C1 {request}"));
            wait(&mut run, 2_000);
            act(&mut run, &format!("crash C1; {restart} C1; request C1 {request}"));
            let shown = key_lines(&mut run, 2_000);
            assert_eq!(shown.contains("the number of an earlier request"), is_reused, "{shown}");
        }
    }
}

#[test]
fn no_loss_after_the_end_of_a_request_is_charged_to_it() {
    let mut run = open("raft", &[]);
    act(&mut run, "crash S2; crash S3; loss S1-S4 70%; request C1 get x");
    wait(&mut run, 10_000);
    let end = run.history(1, Lang::En)[0].ended.expect("the read is answered").record;
    let chapter = chapters(&run).pop().unwrap();
    let charged = Vec::from_iter(chapter.lines.iter().filter(|line| line.sentence.starts_with("For C1's request")));
    assert!(!charged.is_empty() && charged.iter().flat_map(|line| &line.records).all(|id| *id < end), "{charged:?}");
}

#[test]
fn a_change_of_one_direction_is_not_told_as_one_of_the_link() {
    let mut run = raft_with_leader();
    for (acts, expected) in [
        ("latency S3>S2 fixed 800ms", "You made messages take 800 ms on the link from S3 to S2"),
        ("loss S1>S2 40%", "You set the link from S1 to S2 to lose 40 % of messages"),
        ("loss S1-S4 40%", "You set the link between S1 and S4 to lose 40 % of messages"),
        ("cut S1-S3; heal S3>S1", "You healed the link from S3 to S1"),
    ] {
        act(&mut run, acts);
        assert_eq!(title(&run), expected);
        wait(&mut run, 1);
    }
    assert_contains_in_order(&report_after(&mut run, 0).conclusion.unwrap(), &["from S3 to S2 takes about 800 ms"]);
}

#[test]
fn a_rewind_among_queued_and_refused_requests_gives_the_account_of_that_moment() {
    let (mut run, mut account) = (open("retry", &[]), Account::default());
    act(&mut run, "loss all 30%; every 700ms: request C1 quote");
    for amount in 0..60 {
        act(&mut run, &format!("request C1 pay {}", 1 + amount % 7));
        wait(&mut run, 50);
    }
    let steps = run.status().step;
    for step in (0..steps).rev().step_by(11).chain((0..steps).step_by(7)) {
        run.seek(step);
        account.read(&run, 0, 0, Lang::En);
        assert_eq!(account.chapters(&run), chapters(&run), "step {step}");
    }
}
