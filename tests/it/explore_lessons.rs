//! The state explorer on the lessons' protocols: it finds each variant's violation, as a run that can be replayed.

use crate::common::explored::{ZERO_BUDGETS, explored, in_parallel, is_violated, lesson_with, view};
use netsplit::checks::{Kind, Verdict};
use netsplit::explore::{Bounds, Budgets, Stopped};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::{ExploreAsk, ExploreFind};

/// Checks that a counterexample's link opens as a run whose last step violates the property.
#[track_caller]
fn assert_replays(id: &str, property: &str, find: &ExploreFind) {
    let entry = lessons::find(id).expect("there is such a lesson");
    let link = find.link.as_ref().expect("it fits into a link");
    let mut run = (entry.open_link)(link).expect("the link opens");
    assert_eq!((run.status().step, run.status().now), (find.steps, find.at));
    let broken = view(run.as_ref(), property);
    let Verdict::Violated(mark, why) = &broken.verdict else {
        panic!("{property} is {:?} at the end", broken.verdict);
    };
    assert_eq!((mark.step, why), (find.steps, &find.why));
    assert!(!why.get(Lang::Zh).is_empty());
    let digest = run.digest();
    run.seek(find.steps - 1);
    assert!(!run.properties().iter().any(is_violated), "one step earlier all holds");
    run.seek(find.steps);
    assert!(is_violated(&view(run.as_ref(), property)));
    assert_eq!(run.digest(), digest);
    assert_eq!(run.script().0.len(), find.inputs as usize);
}

/// Checks that the shortest counterexample violates `property`, has `actions` actions, and replays.
#[track_caller]
fn check(id: &str, settings: &[(&str, &str)], budgets: Budgets, property: &str, actions: u32) {
    let outcome = explored(id, settings, budgets, 1_000_000);
    assert_eq!(outcome.stopped, Stopped::Violated, "{:?}", outcome.progress);
    let broken = outcome.properties.iter();
    let broken = broken.filter(|(_, kind, find)| *kind == Kind::Always && find.is_some());
    let found: Vec<_> = broken.map(|(id, _, find)| (*id, find.clone())).collect();
    let (name, find) = &found[0];
    let find = find.as_ref().expect("it was found");
    assert_eq!((*name, find.actions), (property, actions), "{}", find.why.get(Lang::En));
    assert_replays(id, property, find);
}

const VOTES_TWICE: [(&str, &str); 2] = [("nodes", "3"), ("variant", "vote-not-persisted")];

#[test]
fn raft_without_its_vote_on_disk_elects_two_leaders() {
    let budgets = Budgets { timers: 2, crashes: 1, ..ZERO_BUDGETS };
    check("raft", &VOTES_TWICE, budgets, "election-safety", 8);
}

#[test]
fn what_takes_a_crash_is_not_found_without_one() {
    let budgets = Budgets { timers: 2, ..ZERO_BUDGETS };
    let outcome = explored("raft", &VOTES_TWICE, budgets, 1_000_000);
    assert_eq!(outcome.stopped, Stopped::Complete);
    let found = |(_, kind, find): &(_, Kind, Option<_>)| *kind == Kind::Always && find.is_some();
    assert!(!outcome.properties.iter().any(found));
    assert!(outcome.progress.distinct > 500);
}

#[test]
fn raft_without_its_check_of_logs_loses_what_was_committed() {
    let settings = [("nodes", "3"), ("variant", "no-up-to-date-check")];
    let budgets = Budgets { timers: 2, requests: 1, ..ZERO_BUDGETS };
    check("raft", &settings, budgets, "leader-completeness", 10);
}

#[test]
fn raft_whose_term_is_written_after_its_vote_elects_two_leaders() {
    let settings = [("nodes", "3"), ("variant", "term-vote-apart")];
    let budgets = Budgets { timers: 2, crashes: 1, ..ZERO_BUDGETS };
    check("raft", &settings, budgets, "election-safety", 8);
}

#[test]
fn raft_that_repeats_no_vote_takes_one_back() {
    let settings = [("nodes", "3"), ("variant", "revote-refused")];
    let budgets = Budgets { timers: 1, duplicates: 1, ..ZERO_BUDGETS };
    check("raft", &settings, budgets, "vote-stands", 4);
}

#[test]
fn correct_raft_holds_in_every_state_within_the_budgets() {
    for (crashes, timers, requests) in [(1, 1, 0), (0, 1, 1)] {
        let budgets = Budgets { timers, crashes, requests, ..ZERO_BUDGETS };
        let outcome = explored("raft", &[("nodes", "3")], budgets, 1_000_000);
        assert_eq!(outcome.stopped, Stopped::Complete);
        for (id, kind, find) in &outcome.properties {
            // A commit takes a request.
            let expect = match (*kind, *id) {
                (Kind::Always, _) => false,
                (_, "commit") => requests > 0,
                _ => true,
            };
            assert_eq!(find.is_some(), expect, "{id}");
        }
    }
}

#[test]
fn paxos_whose_quorums_need_not_meet_chooses_two_values() {
    let settings = [("nodes", "3"), ("variant", "quorums-apart")];
    let budgets = Budgets { requests: 2, ..ZERO_BUDGETS };
    check("paxos", &settings, budgets, "one-chosen", 12);
}

#[test]
fn a_liar_is_believed_by_whoever_takes_the_first_answer() {
    let settings = [("mode", "majority"), ("variant", "first-answer")];
    let budgets = Budgets { requests: 1, lies: 1, ..ZERO_BUDGETS };
    check("voting", &settings, budgets, "right-output", 5);
    let correct = explored("voting", &settings[..1], budgets, 1_000_000);
    assert_eq!(correct.stopped, Stopped::Complete);
}

#[test]
fn a_payment_without_a_key_is_charged_for_its_copy_too() {
    let settings = [("variant", "no-key")];
    let budgets = Budgets { requests: 1, duplicates: 1, timers: 2, ..ZERO_BUDGETS };
    check("retry", &settings, budgets, "charged-once", 6);
    let correct = explored("retry", &[], budgets, 1_000_000);
    assert_eq!(correct.stopped, Stopped::Complete);
    let is_repeat_recognised = |(id, _, find): &(_, Kind, Option<_>)| *id == "known-key" && find.is_some();
    assert!(correct.properties.iter().any(is_repeat_recognised), "the copy came, and was not charged");
}

#[test]
fn a_search_is_the_same_each_time_and_may_look_at_one_property_alone() {
    let budgets = Budgets { timers: 2, requests: 1, ..ZERO_BUDGETS };
    let settings = [("nodes", "3")];
    let all = explored("raft", &settings, budgets, 20_000);
    assert_eq!(all, explored("raft", &settings, budgets, 20_000));
    assert_eq!(all.stopped, Stopped::States);
    let (entry, params) = lesson_with("raft", &settings);
    let options = |property: Option<&str>| ExploreAsk {
        seed: 1,
        budgets: Budgets { timers: 1, requests: 1, ..ZERO_BUDGETS },
        bounds: Bounds::default(),
        property: property.map(str::to_owned),
    };
    let run = |property| {
        let outcome = (entry.explore)(&params, &options(property), &mut |_| None, &in_parallel);
        outcome.expect("these parameters are allowed")
    };
    let (one, all) = (run(Some("election-safety")), run(None));
    let ids: Vec<&str> = one.properties.iter().map(|(id, ..)| *id).collect();
    assert_eq!(ids, ["election-safety"]);
    assert!(one.progress.distinct <= all.progress.distinct && all.properties.len() > 1);
}
