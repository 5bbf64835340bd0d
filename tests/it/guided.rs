//! The guided search finds what needs several rare events, and its scripts are short and replay.

use netsplit::checks::Verdict;
use netsplit::lessons::{self, Entry, raft::RaftLesson};
use netsplit::session::Search;
use netsplit::session::{Cleared, HuntAsk, HuntEnd, Hunter, Params};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};

fn figure_8() -> (&'static Entry, Params) {
    let entry = lessons::find("raft").unwrap();
    let variant = (entry.breakages)().iter().find(|it| it.variant == "commit-by-counting").unwrap();
    (entry, Params::defaults(entry.params).with_each(entry.params, variant.params).unwrap())
}

fn assert_link_violates(entry: &Entry, link: &str, property: &str) {
    let run = (entry.open_link)(link).unwrap();
    let view = run.properties().into_iter().find(|it| it.id == property).unwrap();
    assert!(matches!(view.verdict, Verdict::Violated(..)), "{link}");
}

#[test]
fn figure_8_is_found_where_the_plans_find_nothing_and_shrinks_to_a_dozen_acts() {
    let (entry, params) = figure_8();
    let fails = |seed: &u64| entry.searches.run(&Search::GUIDED, &params, *seed).unwrap().violation.is_some();
    let seeds = Vec::from_iter((0..150).filter(fails).take(5));
    assert_eq!(seeds.len(), 5, "{seeds:?}");
    let mut acts = Vec::new();
    for seed in seeds {
        assert_eq!(entry.searches.run(&Search::USUAL, &params, seed).unwrap().violation, None);
        let found = entry.searches.run(&Search::GUIDED, &params, seed).unwrap().violation.unwrap();
        assert_link_violates(entry, &found.link.unwrap(), found.property);
        let small = entry.searches.minimise(&Search::GUIDED, &params, seed, 1_000).unwrap().unwrap().violation;
        assert_link_violates(entry, &small.link.unwrap(), found.property);
        acts.push(small.acts);
    }
    acts.sort();
    assert!(acts[2] <= 12, "{acts:?}");
}

/// The page searches from one moment, here one with a server down, and its workers share the runs.
#[test]
fn a_hunt_finds_figure_8_from_the_middle_of_a_run_whoever_cleared_the_earlier_runs() {
    let (entry, params) = figure_8();
    let mut run = (entry.open)(params, 1).unwrap();
    run.seek_time(Micros::from_s(2));
    run.inject(Input::node(NodeId(0), NodeFault::Crash)).unwrap();
    let ask = HuntAsk { property: None, runs_max: 200, disk_faults: Vec::new(), explore: None, shrink_max: 200 };
    let hunter = Hunter::of::<RaftLesson>(&run.link().unwrap(), &ask).unwrap().guided();
    let report = hunter.hunt(Cleared::default(), &mut |_| true);
    let HuntEnd::Found(find) = &report.end else { panic!("{report:?}") };
    assert_link_violates(entry, find.link.as_ref().unwrap(), &find.property);
    assert!(find.acts < find.acts_found);
    assert!(!hunter.scout(report.runs - 1).is_clear());
    assert_eq!(hunter.hunt(Cleared { runs: report.runs - 1, steps: 0 }, &mut |_| true).end, report.end);
}
