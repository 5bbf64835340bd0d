//! The account, which tells what happened after each fault, in runs whose causes are known.
//!
//! An account consists of chapters. Each has a title that names an act, and lines about what followed it.

use crate::common::cli::{program, run_with_stdin, text};
use crate::free_play::{act, assert_contains_in_order, chapters, lines_after, open, raft_with_leader, wait};
use kit::session::Account;
use netsplit::i18n::Lang;
use netsplit::session::Session;

/// Raft after a minority has stored a write, and the network has healed.
fn healed() -> Box<dyn Session> {
    let mut run = raft_with_leader();
    act(&mut *run, "partition S5,S2,C1 | S1,S3,S4; request C1 put x 2 at S5");
    wait(&mut *run, 700);
    act(&mut *run, "heal all");
    wait(&mut *run, 2_000);
    run
}

#[test]
fn raft_tells_that_the_minoritys_entry_is_overwritten() {
    let account_lines = lines_after(&mut *healed(), 0);
    assert_contains_in_order(
        &account_lines,
        &["S5 steps down", "Each of S2 and S5 deletes its log from entry 1", "ends with “written”"],
    );
}

#[test]
fn retries_and_their_losses_are_folded() {
    let mut run = open("retry", &[]);
    act(&mut *run, "crash S; request C1 pay 5");
    assert_contains_in_order(
        &lines_after(&mut *run, 4_000),
        &["are lost, because S is down", "times out 4 times", "no attempts left"],
    );
}

#[test]
fn the_learners_requests_and_their_ends_are_never_folded() {
    let mut run = raft_with_leader();
    act(&mut *run, "crash S1");
    for _ in 0..7 {
        act(&mut *run, "request C1 get x");
    }
    let account_lines = lines_after(&mut *run, 5_000);
    assert_eq!(["You gave", "ends with"].map(|words| account_lines.matches(words).count()), [7, 7], "{account_lines}");
}

#[test]
fn automatic_load_adds_no_more_lines_however_long_it_lasts() {
    let mut run = raft_with_leader();
    act(&mut *run, "every 100ms: request C1 put x 1; crash S5");
    let [early, late] = [3_000, 10_000].map(|ms| {
        wait(&mut *run, ms);
        chapters(&*run)[0].lines.len()
    });
    assert!(early == late && late <= 25, "{early}, then {late}");
}

#[test]
fn a_rewind_gives_the_account_of_that_moment() {
    let (mut run, mut account) = (healed(), Account::default());
    let steps = run.status().step;
    for step in (0..steps).rev().step_by(7).chain((0..steps).step_by(31)) {
        run.seek(step);
        account.read(&*run, 0, 0, Lang::En);
        assert_eq!(account.chapters(&*run), chapters(&*run), "step {step}");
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
    act(&mut *run, "crash S5");
    wait(&mut *run, 600);
    let chapter = chapters(&*run).remove(0);
    let lines = Vec::from_iter(chapter.lines.iter().map(|line| &*line.sentence));
    assert_contains_in_order(&print(&[]), &[&["You crashed S5\n  "], &lines[..], &["\nNow: S2 leads"]].concat());
    let json: serde_json::Value = serde_json::from_str(&print(&["--json"])).unwrap();
    let account_lines = json["account"]["chapters"][0]["lines"].as_array().unwrap();
    assert_eq!(Vec::from_iter(account_lines.iter().map(|line| line["text"].as_str().unwrap())), lines);
}
