//! *Find me a failure*, which the code calls a hunt: it continues a run many times with random faults, and shrinks the
//! first violation. These tests check that its failures are real, and that its report is accurate.

use netsplit::checks::Verdict;
use netsplit::i18n::Lang;
use netsplit::lessons::{self, Entry};
use netsplit::session::Search;
use netsplit::session::{HuntAsk, HuntEnd, HuntReport, HuntStop, Params, Session, Unjudged};
use netsplit::sim::{DiskFault, Input, LinkChange, LinkTo, MessageFault, Micros, NodeFault, NodeId};

// Values of the parameter `variant`.
const RAFT_NO_UP_TO_DATE_CHECK: i64 = 2;
const RETRY_NEVER_HALF_OPENS: i64 = 4;

fn entry(lesson: &str) -> &'static Entry {
    lessons::find(lesson).expect("the lesson is there")
}

fn opened(lesson: &str, params: &[(&str, i64)]) -> Box<Session> {
    let entry = entry(lesson);
    let params = Params::defaults(entry.params).with_each(entry.params, params);
    (entry.open)(params.expect("the parameters are there"), 1).expect("they are allowed")
}

fn search_from(session: &Session, options: &HuntAsk) -> HuntReport {
    let link = session.link().expect("a short run fits into a link");
    let entry = entry(session.about().id);
    (entry.hunt)(&link, options, &mut |_| true).expect("the link opens")
}

fn options(runs_max: u32) -> HuntAsk {
    HuntAsk { property: None, runs_max, disk_faults: Vec::new(), explore: None, shrink_max: 400 }
}

/// A fault that the reader injects before the search.
type EarlierFault = fn(&Session) -> Input;

fn client(session: &Session) -> NodeId {
    let nodes = session.nodes();
    let client = nodes.iter().find(|(_, _, is_server)| !is_server);
    client.expect("there is a client").0
}

#[test]
fn what_the_reader_broke_before_is_not_held_against_a_correct_protocol() {
    let broken: [(&str, EarlierFault); 4] = [
        ("a client is down", |session| Input::node(client(session), NodeFault::Crash)),
        ("a client is paused", |session| Input::node(client(session), NodeFault::Pause)),
        ("nothing arrives", |_| Input::Link(LinkTo::All, LinkChange::Loss(1_000_000))),
        ("a server is slow", |_| Input::node(NodeId(0), NodeFault::Slow(Micros::from_s(2)))),
    ];
    for (what, input) in broken {
        let mut session = opened("raft", &[]);
        session.seek_time(Micros::from_s(2));
        let input = input(session.as_ref());
        session.inject(input).unwrap_or_else(|error| panic!("{what}: {error:?}"));
        let report = search_from(session.as_ref(), &options(8));
        assert_eq!(report.end, HuntEnd::Nothing, "{what}");
        assert_eq!(report.runs, 8, "{what}");
    }
}

#[test]
fn a_message_that_is_held_travels_on_before_progress_is_asked_for() {
    let mut session = opened("raft", &[]);
    session.seek_time(Micros::from_s(2));
    let message = |session: &Session| {
        let scene = session.scene(Micros::ZERO, Lang::En);
        scene.messages.first().map(|message| message.id)
    };
    while message(session.as_ref()).is_none() {
        session.step();
    }
    let held = message(session.as_ref()).expect("one is on its way");
    let hold = Input::Message(held, MessageFault::Hold);
    session.inject(hold).expect("it is in flight");
    assert_eq!(search_from(session.as_ref(), &options(4)).end, HuntEnd::Nothing);
}

#[test]
fn a_mistake_is_found_even_where_the_reader_broke_things_before() {
    let mut session = opened("raft", &[("variant", RAFT_NO_UP_TO_DATE_CHECK)]);
    session.seek_time(Micros::from_s(1));
    let crash = Input::node(client(session.as_ref()), NodeFault::Crash);
    session.inject(crash).expect("it is up");
    let report = search_from(session.as_ref(), &options(200));
    let HuntEnd::Found(find) = report.end else {
        panic!("nothing was found in {} runs", report.runs);
    };
    let link = find.link.expect("it fits into a link");
    let again = (entry("raft").open_link)(&link).expect("it opens");
    let broken = again.properties();
    let broken = broken.iter().find(|property| property.id == find.property);
    let verdict = &broken.expect("it is claimed").verdict;
    assert!(matches!(verdict, Verdict::Violated(..)), "{verdict:?}");
}

#[test]
fn what_does_not_come_about_is_made_small_from_the_start_of_a_run_too() {
    let session = opened("retry", &[("variant", RETRY_NEVER_HALF_OPENS)]);
    let report = search_from(session.as_ref(), &HuntAsk { shrink_max: 2_000, ..options(200) });
    let HuntEnd::Found(find) = report.end else {
        panic!("nothing was found in {} runs", report.runs);
    };
    assert!(find.acts <= 8, "{} acts of {}", find.acts, find.acts_found);
}

#[test]
fn a_report_says_what_was_passed_over_and_why_it_stopped() {
    let entry = entry("voting");
    let stored = (entry.stored)();
    let run = stored.iter().find(|run| run.name == "variant.reads-one");
    let session = (entry.open_link)(&run.expect("it is stored").link).expect("it opens");
    let report = search_from(session.as_ref(), &options(3));
    assert_eq!(report.passed_over.len(), 1, "{:?}", report.passed_over);
    assert_eq!(report.stopped, HuntStop::Runs);
    let only = HuntAsk { property: Some(report.passed_over[0].clone()), ..options(3) };
    assert_eq!(search_from(session.as_ref(), &only).end, HuntEnd::BrokenAlready);

    let session = opened("raft", &[]);
    let link = session.link().expect("it fits into a link");
    let mut polls = 0;
    let should_continue = &mut |_| {
        polls += 1;
        polls < 3
    };
    let raft = self::entry("raft");
    let report = (raft.hunt)(&link, &options(50), should_continue).expect("the link opens");
    assert_eq!((report.runs, report.stopped), (2, HuntStop::Time));
}

/// A queue of many clients takes longer to drain than the fault-free time that the fuzzer plans at the end of a run.
#[test]
fn a_correct_protocol_is_waited_for_until_its_line_is_worked_off() {
    let entry = entry("retry");
    let busy = [("clients", 10), ("ask_every_ms", 500)];
    let params = Params::defaults(entry.params).with_each(entry.params, &busy);
    let params = params.expect("the parameters are there");
    for seed in [4, 5] {
        let outcome = entry.searches.run(&Search::USUAL, &params, seed).expect("they are allowed");
        assert_eq!(outcome.violation, None, "seed {seed}");
    }
}

#[test]
fn a_history_without_anything_to_compare_with_is_told_from_one_that_nobody_began() {
    let linearizability = |session: &Session| {
        let link = session.link().expect("a short run fits into a link");
        (entry("voting").linearity)(&link, 10_000, Lang::En)
    };
    // Majority voting: a module computes, and keeps nothing.
    let mut session = opened("voting", &[("mode", 0)]);
    assert_eq!(linearizability(session.as_ref()), Err(Unjudged::NoCalls));
    let request = session.requests().swap_remove(0);
    let asked = Input::Request(request.node, request.request);
    session.inject(asked).expect("it can be asked");
    session.advance(Micros::from_s(5), 10_000);
    assert_eq!(linearizability(session.as_ref()), Err(Unjudged::NoModel));
}

#[test]
fn disks_lie_only_on_request_and_only_after_the_moment_of_the_search() {
    let mut session = opened("raft", &[]);
    // Later than the end of any plan that begins at time zero.
    session.seek_time(Micros::from_s(60));
    let end = |disk_faults| {
        let options = HuntAsk { disk_faults, shrink_max: 1, ..options(12) };
        search_from(session.as_ref(), &options).end
    };
    assert_eq!(end(vec![]), HuntEnd::Nothing);
    assert_eq!(end(vec![DiskFault::Tears]), HuntEnd::Nothing);
    let HuntEnd::Found(find) = end(vec![DiskFault::Lies]) else {
        panic!("Raft cannot survive lying disks");
    };
    let run = (entry("raft").open_link)(&find.link.expect("the run fits")).expect("it opens");
    let broken = run.properties().into_iter().find(|view| view.id == find.property);
    assert!(broken.is_some_and(|view| matches!(view.verdict, Verdict::Violated(..))));
}

#[test]
fn scouts_find_what_one_thread_finds() {
    use netsplit::session::{Hunter, Scouting};
    let entry = lessons::find("raft").expect("the lesson is there");
    let options = HuntAsk { property: None, runs_max: 40, disk_faults: Vec::new(), explore: None, shrink_max: 30 };
    let mut ends = Vec::new();
    for variant in 0..8 {
        let params = Params::defaults(entry.params).with(entry.params, "variant", variant);
        let link = (entry.open)(params.unwrap(), 5).unwrap().link().unwrap();
        let single_threaded = (entry.hunt)(&link, &options, &mut |_| true).unwrap();
        let is_found = matches!(single_threaded.end, HuntEnd::Found(_));
        ends.push((is_found, single_threaded.runs));
        let hunter = Hunter::of::<lessons::raft::RaftLesson>(&link, &options).unwrap();
        let mut scouting = Scouting::new(options.runs_max);
        // A scout is one worker of a parallel search. Of these three, the one with the first run reports last.
        for first in [2, 1, 0] {
            assert!(!scouting.is_over());
            for run in (first..options.runs_max).step_by(3) {
                scouting.take(hunter.scout(run));
            }
        }
        assert!(scouting.is_over());
        assert_eq!(scouting.cleared().runs + u32::from(is_found), single_threaded.runs);
        assert_eq!(hunter.hunt(scouting.cleared(), &mut |_| true), single_threaded);
    }
    assert_eq!(ends[0], (false, options.runs_max), "the correct protocol");
    let is_late_find = |&(is_found, runs): &(bool, u32)| is_found && runs > 3;
    assert!(ends.iter().any(is_late_find), "{ends:?}");
}

#[test]
fn a_hunt_that_finds_nothing_shows_a_promise_that_was_broken_where_it_was_not_claimed() {
    let run = opened("transactions", &[("mode", 1)]);
    let report = search_from(&run, &options(40));
    assert_eq!(report.end, HuntEnd::Nothing);
    let find = report.broken_in_fact.expect("three-phase commit is not atomic after a partition");
    let shown = (entry("transactions").open_link)(&find.link.unwrap()).unwrap();
    let view = shown.properties().into_iter().find(|it| it.id == find.property).unwrap();
    assert!(matches!(&view.verdict, Verdict::Unclaimed(_, why) if why.en.contains("in fact broken")), "{view:?}");
    assert_eq!(search_from(&opened("transactions", &[]), &options(8)).broken_in_fact, None);
}
