//! Runs that change the drift of a slow node: new ones have right timers, and stored links keep theirs.

use crate::common::cli::{program, run_with_stdin};
use netsplit::i18n::Lang;
use netsplit::lessons::{self, Entry};
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::session::{Origin, Params, Session};
use netsplit::sim::{Micros, NodeId, digest_hex};
use proptest::prelude::*;
use serde_json::Value;

/// Links of release 0.1.9, in every lesson and edition. A row has the lesson, the digest and the link.
const RELEASED: &str = include_str!("released/timers-0.1.9.txt");
/// Links of release 0.2.0, which have right timers, in every lesson.
const RELEASED_RIGHT: &str = include_str!("released/timers-0.2.0.txt");

#[test]
fn released_links_keep_their_digests_also_when_shared_again() {
    assert_eq!([RELEASED, RELEASED_RIGHT].map(|it| it.lines().count()), [54, 32], "they must stay as released");
    for row in RELEASED.lines().chain(RELEASED_RIGHT.lines()) {
        let [id, digest, link] = Vec::from_iter(row.split(' '))[..] else { panic!("{row}") };
        let run = (lessons::find(id).unwrap().open_link)(link).unwrap();
        assert_eq!((&*digest_hex(run.digest()), &*run.link().unwrap()), (digest, link), "{id}");
    }
}

/// A primary's lease must outlast the keeper's patience, but old timers end the keeper's wait at once.
const STALE_READ: &str = "500ms request C1 put x 1\n1064ms cut S1-L\n1064ms slow L 10s\n1064ms drift L +10%\n\
    1064ms slow L 0s\n1072ms request C2 put x 2\n1105ms request C1 get x\n4s end";

fn played(entry: &Entry, script: &str) -> Box<Session> {
    let mut run = (entry.open)(Params::defaults(entry.params), 1).unwrap();
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    run
}

/// Whether release 0.1.9 refuses a link: it checks the parameters just as the link has them.
fn is_marked(entry: &Entry, link: &str) -> bool {
    let (_, params): (String, Params) = postcard::from_bytes(&kit::session::unseal_link(link).unwrap()).unwrap();
    params.checked(entry.params).is_err()
}

/// The report of `netsplit run`, and its standard error.
fn run_command(args: &[&str], script: &str) -> (Value, String) {
    let mut command = program();
    let output = run_with_stdin(command.arg("run").args(args).args(["--json", "--print-script"]), script.as_bytes());
    (serde_json::from_slice(&output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap())
}

#[test]
fn in_every_lesson_a_slowness_that_ends_at_once_leaves_the_timers_as_they_are() {
    let mut differences = 0;
    for entry in lessons::all() {
        let timers = |script: &str| {
            let run = played(entry, &format!("{script}; 300ms end"));
            [0, 1].map(|id| Vec::from_iter(run.timers(NodeId(id), Lang::En).into_iter().map(|(at, ..)| at)))
        };
        let drift = "300ms drift 1 -30%; 300ms drift 2 -30%";
        let while_slow = format!("300ms slow 1 5s; 300ms slow 2 5s; {drift}; 300ms slow 1 0s; 300ms slow 2 0s");
        assert_eq!(timers(&while_slow), timers(drift), "{}", entry.about.id);
        differences += usize::from(timers(&format!("old timers; {while_slow}")) != timers(drift));
    }
    assert!(differences >= 8, "old timers fail this in only {differences} lessons");
}

#[test]
fn a_lease_holds_in_a_new_run_and_the_old_link_says_why_it_does_not() {
    let settings = ["primary-backup", "--param", "reads=lease", "--script", "-"];
    let (new, warnings) = run_command(&settings, STALE_READ);
    assert_eq!((&new["held"], &*warnings), (&true.into(), ""));

    let link = RELEASED.lines().rfind(|row| row.starts_with("primary-backup ")).unwrap().rsplit(' ').next().unwrap();
    let (old, warnings) = run_command(&["primary-backup", "--link", link], "");
    assert!(old["held"] == false && warnings.contains("timers can run out too early"), "{warnings}");
    let old_settings = [&settings[..], &["--param", "edition=2"]].concat();
    for (report, settings) in [(new, &settings[..]), (old, &old_settings[..])] {
        let (replayed, _) = run_command(settings, report["script"].as_str().unwrap());
        assert_eq!([&replayed["digest"], &replayed["link"]], [&report["digest"], &report["link"]]);
    }
}

#[test]
fn only_a_run_that_may_drift_a_slow_node_is_marked_or_warned_of() {
    let entry = lessons::find("hdfs").unwrap();
    for (script, may_differ) in [
        ("1s slow 1 1s; 2s drift 1 +5%", true),
        ("1s drift 1 +5%; 2s slow 1 1s; 3s drift 1 0%", true),
        ("1s every 1s undo 200ms: drift 1 +5%; 2s slow 1 1s", true),
        ("1s every 1s: slow 1 1s; 2s slow 1 0s; 3s drift 1 +5%", true),
        ("1s slow 1 1s; 2s drift 2 +5%", false),
        ("1s drift 1 +5%; 2s slow 1 1s", false),
        ("1s slow 1 1s; 2s slow 1 0s; 3s drift 1 +5%", false),
        ("1s slow 1 1s; 2s drift 1 0%", false),
    ] {
        let [new, old] = ["", "old timers; "].map(|first| played(entry, &format!("{first}{script}; 5s end")));
        let links = [&new, &old].map(|run| run.link().unwrap());
        assert_eq!(links.each_ref().map(|link| is_marked(entry, link)), [may_differ, false], "{script}");
        let opened = links.each_ref().map(|link| (entry.open_link)(link).unwrap());
        assert_eq!(opened.each_ref().map(|run| run.digest()), [new.digest(), old.digest()], "{script}");
        assert_eq!(opened.each_ref().map(|run| run.old_rules_warnings(Lang::En).len()), [0, may_differ.into()]);
        // The detection of copied runs compares these.
        assert_eq!(Origin::of(&links[0]), Origin::of(&links[1]), "{script}");
        let restarted = (entry.open)(opened[1].params().clone(), 1).unwrap();
        assert_eq!(restarted.params(), new.params());
    }
}

#[test]
fn an_edition_that_had_right_timers_needs_no_mark() {
    let raft = lessons::find("raft").unwrap();
    let run = played(raft, "old timers; 1s slow 1 1s; 2s drift 1 +5%");
    assert!(!is_marked(raft, &run.link().unwrap()) && !run.has_old_timers());
}

#[test]
fn old_timers_must_be_asked_for_before_any_act() {
    let mut run = played(lessons::find("hdfs").unwrap(), "1s crash 1");
    assert!(parse("2s crash 2\nold timers", &NamesOf(&run)).unwrap_err().to_string().contains("the first line"));
    let script = parse("old timers\n2s crash 2", &NamesOf(&run)).unwrap();
    assert!(play(&mut run, &script).unwrap_err().to_string().contains("leave that line out"));
    assert_eq!(run.status().now, Micros::from_s(1));
}

#[test]
fn a_run_or_a_search_in_an_old_edition_says_so_on_standard_error() {
    let explore = ["explore", "paxos", "--max-states", "100"];
    for command in [&["run", "raft"][..], &["fuzz", "raft", "--seeds", "0..1"], &explore] {
        let warns = |edition| {
            let output = program().args(command).args(["--param", edition]).output().unwrap();
            String::from_utf8(output.stderr).unwrap().matches("edition 1 of the lesson").count()
        };
        assert_eq!([warns("edition=1"), warns("edition=2")], [1, 0], "{command:?}");
    }
}

#[test]
fn a_comparison_names_the_run_that_has_an_old_edition() {
    let old = RELEASED.lines().find(|row| row.starts_with("raft ")).unwrap().rsplit(' ').next().unwrap();
    let new = played(lessons::find("raft").unwrap(), "1s end").link().unwrap();
    let errors = String::from_utf8(program().args(["compare", &new, old]).output().unwrap().stderr).unwrap();
    assert!(errors.contains(" (old rules): This run follows edition 1"), "{errors}");
    assert!(errors.lines().all(|line| line.contains(" (old rules): ")), "{errors}");
}

fn any_act() -> impl Strategy<Value = String> {
    let repetition = prop::sample::select(&["", "", "", "every 150ms: ", "every 150ms undo 70ms: "][..]);
    let fault = prop::sample::select(&["slow # 300ms", "slow # 0s", "drift # +30%", "drift # 0%"][..]);
    let node = prop::sample::select(&["1", "2"][..]);
    (repetition, fault, node).prop_map(|(repetition, fault, node)| repetition.to_owned() + &fault.replace('#', node))
}

proptest! {
    /// A link without a mark is read by its acts alone, so they must reveal every run in which the timers matter.
    #[test]
    fn a_link_replays_with_either_timers(acts in prop::collection::vec(any_act(), 1..6)) {
        let entry = lessons::find("primary-backup").unwrap();
        // A repetition cannot undo a cure.
        let acts = acts.iter().filter(|act| !act.contains("undo") || !act.contains(" 0"));
        let script = String::from_iter((1..).zip(acts).map(|(nth, act)| format!("{}ms {act}; ", nth * 110))) + "2s end";
        for first in ["", "old timers; "] {
            let run = played(entry, &format!("{first}{script}"));
            prop_assert_eq!((entry.open_link)(&run.link().unwrap()).unwrap().digest(), run.digest(), "{}{}", first, script);
        }
    }
}
