//! Fault schedules modelled on published reports about real systems. Each script cites its report in its first lines.
//! The correct protocols must stay safe in all of them.

use netsplit::checks::Verdict;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::session::{EventKind, LinearVerdict, Outcome, Params, Session};
use netsplit::sim::Micros;

/// The script of a lesson's stored run `published.<name>`.
macro_rules! published {
    ($lesson:literal, $name:literal) => {
        include_str!(concat!("../../lessons/", $lesson, "/scripts/published.", $name, ".txt"))
    };
}

/// A run of a script with these settings, at its end.
fn played(lesson: &str, settings: &[(&str, &str)], script: &str) -> Box<Session> {
    let entry = lessons::find(lesson).expect("the lesson is there");
    let mut params = Params::defaults(entry.params);
    for (key, word) in settings {
        let spec = entry.params.iter().find(|spec| spec.key == *key);
        let value = spec.and_then(|spec| spec.parse(word)).expect("a value");
        params = params.with(entry.params, key, value).expect("it is allowed");
    }
    let mut run = (entry.open)(params, 1).expect("these parameters are allowed");
    run.set_questions(false);
    let script = parse(script, &NamesOf(&run)).expect("the script is well formed");
    play(&mut run, &script).expect("the script plays");
    run
}

/// What is violated at the end of a run.
fn violated(run: &Session) -> Vec<&'static str> {
    let views = run.properties().into_iter();
    let broken = views.filter(|view| matches!(view.verdict, Verdict::Violated(..)));
    broken.map(|view| view.id).collect()
}

/// A run of the correct protocol, in which nothing may be violated.
fn played_safely(lesson: &str, settings: &[(&str, &str)], script: &str) -> Box<Session> {
    let run = played(lesson, settings, script);
    assert_eq!(violated(&run), [""; 0], "{settings:?}");
    run
}

/// The time and text of each note that contains `words`, oldest first.
fn notes_with(run: &Session, words: &str) -> Vec<(Micros, String)> {
    let rows = run.events(None, usize::MAX, None, &[EventKind::Note], Lang::En);
    let rows = rows.into_iter().rev().map(|row| (row.at, row.words));
    rows.filter(|(_, text)| text.contains(words)).collect()
}

/// Who became leader, in order, as `S1 of term 1`.
fn leaders(run: &Session) -> Vec<String> {
    let won = notes_with(run, "becomes leader").into_iter();
    won.map(|(_, words)| words.replace(": becomes leader", "")).collect()
}

/// Whether the clients' history is linearizable.
fn is_linearizable(run: &Session) -> bool {
    let entry = lessons::find(run.about().id).expect("the lesson is there");
    let link = run.link().expect("a short run fits into a link");
    let result = (entry.linearity)(&link, 10_000, Lang::En).expect("the lesson keeps a register");
    matches!(result.verdict, LinearVerdict::Yes(_))
}

/// The outcome of the last request. Asserts that the history is linearizable.
fn last_answer(run: &Session) -> Outcome {
    assert!(is_linearizable(run));
    let mut history = run.history(usize::MAX, Lang::En);
    history.pop().expect("a client asked").outcome
}

fn answered(words: &str) -> Outcome {
    Outcome::Answered(words.to_owned())
}

#[test]
fn a_cut_link_makes_two_servers_depose_each_other_unless_they_ask_first() {
    let script = include_str!("../../lessons/raft/scripts/half-cut.txt");
    let to_and_fro = leaders(&played_safely("raft", &[("nodes", "3")], script));
    assert!(to_and_fro.len() > 15, "{to_and_fro:?}");
    for pair in to_and_fro.windows(2) {
        assert_ne!(pair[0][..2], pair[1][..2], "S1 and S3 take turns");
    }
    let run = played_safely("raft", &[("nodes", "3"), ("pre_vote", "on")], script);
    assert_eq!(leaders(&run), ["S3 of term 1"]);
}

#[test]
fn a_deaf_leader_stays_unless_it_checks_its_quorum() {
    let script = published!("raft", "deaf-leader");
    for pre_vote in ["off", "on"] {
        let run = played_safely("raft", &[("nodes", "3"), ("pre_vote", pre_vote)], script);
        assert_eq!(leaders(&run), ["S1 of term 1"]);
        assert_eq!(last_answer(&run), Outcome::Unknown, "C1 gave up");
    }
    let checked = [("nodes", "3"), ("check_quorum", "on")];
    let run = played_safely("raft", &checked, script);
    assert_eq!(last_answer(&run), answered("written"));
    assert!(leaders(&run).len() > 20, "S1 goes on to depose others");
    let both = [checked[0], checked[1], ("pre_vote", "on")];
    let run = played_safely("raft", &both, script);
    assert_eq!(last_answer(&run), answered("written"));
    assert_eq!(leaders(&run), ["S1 of term 1", "S3 of term 2"]);
}

#[test]
fn a_deaf_follower_deposes_every_leader_unless_it_asks_first() {
    let script = published!("raft", "deaf-follower");
    assert!(leaders(&played_safely("raft", &[], script)).len() > 20);
    let run = played_safely("raft", &[("pre_vote", "on")], script);
    assert_eq!(leaders(&run), ["S1 of term 1"]);
}

#[test]
fn a_server_that_comes_back_deposes_the_leader_unless_it_asked_first() {
    let script = published!("raft", "rejoin");
    let run = played_safely("raft", &[("nodes", "3")], script);
    let deposed = notes_with(&run, "S1: becomes a follower again");
    let back = Micros::from_ms(10_100);
    assert!(deposed.first().is_some_and(|(at, _)| *at > back));
    let run = played_safely("raft", &[("nodes", "3"), ("pre_vote", "on")], script);
    assert_eq!(leaders(&run), ["S1 of term 1"]);
}

#[test]
fn old_messages_sleeping_leaders_and_wrong_clocks_make_no_read_stale() {
    let check = |script, value| {
        for reads in ["log", "index", "lease"] {
            let run = played_safely("raft", &[("nodes", "3"), ("reads", reads)], script);
            assert_eq!(last_answer(&run), answered(value), "{reads}");
        }
    };
    check(published!("raft", "old-append"), "4");
    check(published!("raft", "paused-leader"), "2");
    check(published!("raft", "wrong-clocks"), "2");
}

#[test]
fn a_lease_on_a_slow_clock_and_a_leader_that_asks_nobody_make_reads_stale() {
    let slow_clock = include_str!("../../lessons/raft/scripts/stale-read.txt");
    let check = |settings: &[(&str, &str)], is_fresh: bool| {
        let run = played("raft", settings, slow_clock);
        let expect: &[&str] = if is_fresh { &[] } else { &["fresh-reads"] };
        assert_eq!(violated(&run), expect, "{settings:?}");
        assert_eq!(is_linearizable(&run), is_fresh, "{settings:?}");
    };
    check(&[("reads", "log")], true);
    check(&[("reads", "index")], true);
    check(&[("reads", "lease")], false);
    check(&[("variant", "reads-unconfirmed")], false);
}

#[test]
fn a_pre_vote_is_refused_to_an_old_log_and_not_for_ever_to_the_former_leader() {
    let check = |script, winner, variant| {
        let settings = [("nodes", "3"), ("pre_vote", "on"), ("variant", variant)];
        let run = played_safely("raft", &settings[..2], script);
        assert_eq!(leaders(&run), ["S1 of term 1", winner]);
        assert_eq!(notes_with(&run, "S3: starts an election"), []);
        let broken = violated(&played("raft", &settings, script));
        assert_eq!(broken, ["pre-vote-holds"], "{variant}");
    };
    let script = published!("raft", "hopeless-pre-vote");
    check(script, "S2 of term 2", "pre-vote-for-any-log");
    let script = published!("raft", "former-leader");
    check(script, "S1 of term 2", "silent-leader-counts");
}

#[test]
fn late_messages_and_restarts_choose_no_second_value() {
    let check = |timeout, script, value: &str, variant: &str| {
        let settings = [("nodes", "3"), ("proposers", "2"), ("ballot_timeout_ms", timeout), ("variant", variant)];
        let broken = violated(&played("paxos", &settings, script));
        assert!(broken.contains(&"one-chosen"), "{variant}");
        let run = played_safely("paxos", &settings[..3], script);
        let learned = notes_with(&run, "learns that");
        let chosen = format!("learns that value {value} is chosen");
        assert!(!learned.is_empty());
        assert!(learned.iter().all(|(_, words)| words.contains(&chosen)), "{learned:?}");
    };
    let script = published!("paxos", "late-accept");
    check("100", script, "2", "accept-promises-nothing");
    let script = published!("paxos", "late-promise");
    check("1000", script, "2", "stale-promise-counted");
    let script = published!("paxos", "same-ballot-again");
    check("100", script, "1", "ballot-reused");
}

#[test]
fn a_no_op_commits_the_entries_of_earlier_terms() {
    // The followers store the write. S1 crashes before it hears of that, and the client never retries.
    let script = "0s latency all fixed 5ms
        10ms fire 1 election timeout
        50ms request C1 put x 1
        62ms crash 1
        62ms crash C1
        70ms fire 2 election timeout
        2s end";
    let commits = |no_op| {
        let run = played_safely("raft", &[("nodes", "3"), ("no_op", no_op)], script);
        assert_eq!(leaders(&run), ["S1 of term 1", "S2 of term 2"]);
        notes_with(&run, "S2: commits").pop().map(|(_, words)| words)
    };
    assert_eq!(commits("off"), None);
    // The write has index 2, between the no-ops of the two leaders.
    assert_eq!(commits("on").as_deref(), Some("S2: commits the log up to entry 3"));
}

#[test]
fn every_published_schedule_is_stored_and_linked_from_its_lesson() {
    for lesson in ["raft", "paxos"] {
        let folder = format!("lessons/{lesson}");
        let runs = std::fs::read_to_string(format!("{folder}/recorded/runs.txt")).expect("it is there");
        let files = std::fs::read_dir(format!("{folder}/scripts")).expect("it is there");
        let names = files.flatten().map(|file| file.file_name().to_string_lossy().replace(".txt", ""));
        let names: Vec<_> = names.filter(|name| name.starts_with("published.")).collect();
        assert!(!names.is_empty(), "{lesson}");
        for name in names {
            assert!(runs.contains(&format!("\n{name} ")), "{name}");
            let link = format!("#/lesson/{lesson}?show={name}\"");
            for lang in Lang::ALL {
                let mut prose = lessons::prose(lesson, lang).iter();
                assert!(prose.any(|(.., html)| html.contains(&link)), "{link}");
            }
        }
    }
}
