//! The state explorer on lessons: on several threads, with symmetry, and from the middle of a run.

use crate::common::explored::{ZERO_BUDGETS, explored, explored_within, is_violated, lesson_with, view};
use netsplit::explore::{Bounds, Budgets, Stopped};
use netsplit::lessons::raft::RaftLesson;
use netsplit::session::{ExploreAsk, ExploreOutcome, explore};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};

/// Parameters as pairs of a key and a value.
type Settings = &'static [(&'static str, &'static str)];

#[test]
fn several_threads_come_to_what_one_comes_to() {
    let budgets = Budgets { timers: 2, requests: 1, crashes: 1, ..ZERO_BUDGETS };
    let settings: [Settings; 2] = [&[("nodes", "3")], &[("nodes", "3"), ("variant", "vote-not-persisted")]];
    for settings in settings {
        let (_, params) = lesson_with("raft", settings);
        let options =
            ExploreAsk { seed: 1, budgets, bounds: Bounds { states_max: 20_000, ..Bounds::default() }, property: None };
        let single_threaded = explore::<RaftLesson>(&params, &options, &mut |_| None);
        let single_threaded = single_threaded.expect("these parameters are allowed");
        assert_eq!(explored("raft", settings, budgets, 20_000), single_threaded);
    }
}

/// Symmetry reduction merges states that differ only in the nodes' names. The reduced search must reach the same depth
/// as the full one, and find each property after the same number of actions.
#[test]
fn symmetry_misses_no_state() {
    let once = Budgets { requests: 1, ..ZERO_BUDGETS };
    let crash = Budgets { crashes: 1, ..once };
    let quorum: Settings = &[("mode", "quorum"), ("nodes", "3")];
    let broken: Settings = &[("mode", "quorum"), ("nodes", "3"), ("variant", "reads-one")];
    let cases: [(&str, Settings, Budgets); 4] = [
        ("paxos", &[("nodes", "3")], once),
        ("voting", quorum, once),
        ("voting", quorum, crash),
        ("voting", broken, once),
    ];
    for (id, settings, budgets) in testkit::seeds::share(cases.into()) {
        let search = |symmetry| {
            let bounds = Bounds { symmetry, keep_going: true, states_max: 400_000, ..Bounds::default() };
            explored_within(id, settings, budgets, bounds)
        };
        let (all, reduced) = (search(false), search(true));
        assert_eq!((all.stopped, reduced.stopped), (Stopped::Complete, Stopped::Complete), "{id}");
        let [many, few] = [&all, &reduced].map(|found| found.progress.distinct);
        eprintln!("{id} {settings:?}: {many} states, {few} but for names");
        // Three nodes have six permutations, so at most six states merge into one.
        assert!(few * 2 < many && few * 6 >= many, "{id}: {few} of {many}");
        assert_eq!(all.progress.depth, reduced.progress.depth, "{id}");
        let found = |outcome: &ExploreOutcome| -> Vec<(&'static str, Option<u32>)> {
            let properties = outcome.properties.iter();
            properties.map(|(id, _, find)| (*id, find.as_ref().map(|find| find.actions))).collect()
        };
        assert_eq!(found(&all), found(&reduced), "{id}: as far away as without");
    }
}

#[test]
fn a_search_goes_on_from_the_middle_of_a_run() {
    let (entry, params) = lesson_with("raft", &[("nodes", "3"), ("variant", "vote-not-persisted")]);
    let mut run = (entry.open)(params, 1).expect("these parameters are allowed");
    run.set_questions(false);
    run.advance(Micros::from_ms(220), 1_000);
    run.inject(Input::node(NodeId(0), NodeFault::Crash)).expect("it runs");
    let link = run.link().expect("it fits into a link");
    let options = ExploreAsk {
        seed: 1,
        budgets: Budgets { timers: 2, crashes: 1, ..ZERO_BUDGETS },
        bounds: Bounds { states_max: 200_000, ..Bounds::default() },
        property: Some("election-safety".to_owned()),
    };
    let found = (entry.explore_link)(&link, &options, &mut |_| None).expect("the link opens");
    assert_eq!(found.stopped, Stopped::Violated);
    let (_, _, find) = &found.properties[0];
    let find = find.as_ref().expect("it was found");
    let end = (entry.open_link)(find.link.as_ref().expect("it fits")).expect("it opens");
    assert!(is_violated(&view(end.as_ref(), "election-safety")));
    // The counterexample begins with the crash of the original run.
    let script = end.script();
    assert_eq!(script.0[0], run.script().0[0]);
    assert!(script.0.len() > 1);
}
