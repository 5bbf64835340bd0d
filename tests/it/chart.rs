//! The chart below the stage: its numbers match the run, and are the same after playing, rewinding or opening a link.

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::scene::{Chart, ChartBar, ChartLine, ChartPlot};
use netsplit::session::{Params, Session};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};

const SERVICE: NodeId = NodeId(0);

/// A run with the parameters of the story at index `track`.
fn open(id: &str, track: usize) -> Box<Session> {
    let entry = lessons::find(id).expect("the lesson is on the map");
    let defaults = Params::defaults(entry.params);
    let tracks = (entry.tracks)();
    let params = match tracks.get(track) {
        Some(track) => defaults.with_each(entry.params, track.params),
        None => Ok(defaults),
    };
    let params = params.expect("a track has parameters of its lesson");
    let mut run = (entry.open)(params, 1).expect("a track can be opened");
    run.set_questions(false);
    run
}

/// The retry storm, in which twenty clients call one service.
fn storm() -> Box<Session> {
    open("retry", 1)
}

fn chart(run: &Session) -> Chart {
    run.chart(Lang::En).expect("such a run has a chart")
}

fn lines(chart: Chart) -> Vec<ChartLine> {
    match chart.plot {
        ChartPlot::Lines(lines) => lines,
        ChartPlot::Bars(_) => panic!("lines were expected"),
    }
}

fn bars(chart: Chart) -> Vec<ChartBar> {
    match chart.plot {
        ChartPlot::Bars(bars) => bars,
        ChartPlot::Lines(_) => panic!("bars were expected"),
    }
}

/// The number that a line shows now.
fn value(run: &Session, label: &str) -> usize {
    let lines = lines(chart(run));
    let line = lines.iter().find(|line| line.label == label);
    let value = line.map(|line| line.value.parse());
    value.expect("there is such a line").expect("it is a number")
}

fn run_until(run: &mut Session, ms: u64) {
    run.advance(Micros::from_ms(ms), u32::MAX);
}

/// How many messages of the last second went to the service, and how many came from it.
fn calls_and_answers(run: &Session) -> (usize, usize) {
    let now = run.status().now;
    let from = now - Micros::from_s(1);
    let diagram = run.space_time(from, now, usize::MAX);
    let arrows = || diagram.arrows.iter();
    let calls = arrows().filter(|arrow| arrow.to == SERVICE && arrow.sent_at > from);
    let answers =
        arrows().filter(|arrow| arrow.from == SERVICE && arrow.ended.is_some() && arrow.end_at > from && !arrow.lost);
    (calls.count(), answers.count())
}

#[test]
fn the_lines_are_what_was_sent_and_answered() {
    let mut run = storm();
    run_until(&mut run, 5_000);
    let (calls, answers) = calls_and_answers(&run);
    assert!(calls > 20, "{calls} calls");
    assert_eq!(value(&run, "calls sent"), calls);
    assert_eq!(value(&run, "answered in time"), answers);
    assert_eq!(value(&run, "can handle"), 50);
}

#[test]
fn the_lines_part_while_the_service_is_frozen_and_meet_again() {
    let mut run = storm();
    run_until(&mut run, 5_000);
    run.inject(Input::node(SERVICE, NodeFault::Pause)).expect("it runs");
    run_until(&mut run, 6_400);
    assert_eq!(value(&run, "answered in time"), 0);
    assert!(value(&run, "calls sent") > 50, "retries add to the load");
    run.inject(Input::node(SERVICE, NodeFault::Resume)).expect("it is paused");
    run_until(&mut run, 6_500);
    assert!(value(&run, "waiting") > 50, "what was sent meanwhile waits");
    run_until(&mut run, 40_000);
    assert!(value(&run, "answered in time") >= 30 && value(&run, "waiting") < 10);
}

#[test]
fn a_window_grows_to_half_a_minute() {
    let mut run = storm();
    let points = |run: &Session| {
        let all = lines(chart(run));
        let line = all.into_iter().find(|line| line.label == "calls sent");
        line.expect("there is such a line").points
    };
    for (ms, count) in [(1_000, 5), (9_000, 37), (20_000, 81), (30_000, 121), (50_000, 121)] {
        run_until(&mut run, ms);
        let points = points(&run);
        assert_eq!(points.len(), count, "after {ms} ms");
        let is_within = |(x, y): &(f64, f64)| (0.0..=1.0).contains(x) && (0.0..=1.0).contains(y);
        assert!(points.iter().all(is_within) && points.is_sorted());
    }
}

#[test]
fn a_moment_has_the_same_numbers_however_one_comes_to_it() {
    for (mut run, act_name) in [(storm(), "pause"), (open("consistent-hashing", 1), "join")] {
        let mut snapshots = Vec::new();
        for ms in (0..6_000).step_by(130) {
            run_until(&mut run, ms);
            if ms == 2_600 {
                let input = match act_name {
                    "pause" => Input::node(SERVICE, NodeFault::Pause),
                    _ => joins(&run),
                };
                run.inject(input).expect("it can be done");
            }
            let status = run.status();
            snapshots.push((status.step, status.now, chart(&run)));
        }
        for (_, now, expected) in snapshots.iter().rev().step_by(3) {
            run.seek_time(*now);
            assert_eq!(chart(&run), *expected, "back at {now}");
        }
        // An act in the past starts a branch, and leaves the first branch unchanged.
        run.seek_time(Micros::from_ms(1_300));
        run.inject(Input::node(NodeId(1), NodeFault::Crash)).expect("it is up");
        run_until(&mut run, 5_000);
        assert_ne!(chart(&run), snapshots.last().expect("there are some").2);
        let link = run.link().expect("it is short");
        let again = lessons::find(run.about().id).map(|entry| (entry.open_link)(&link));
        let again = again.expect("it is a lesson").expect("it opens");
        assert_eq!(chart(&again), chart(&run), "from its link");
        assert!(run.switch_branch(0));
        let (_, now, expected) = snapshots.last().expect("there are some");
        run.seek_time(*now);
        assert_eq!(chart(&run), *expected, "on the first branch");
    }
}

/// The act that takes the next node into the ring.
fn joins(run: &Session) -> Input {
    let requests = run.requests().into_iter();
    let mut joins = requests.filter(|choice| choice.label.get(Lang::En).contains("into the ring"));
    let choice = joins.next().expect("a node stands by");
    Input::Request(choice.node, choice.request)
}

#[test]
fn the_bars_fill_while_keys_change_hands() {
    let mut run = open("consistent-hashing", 1);
    run_until(&mut run, 500);
    assert!(bars(chart(&run)).iter().all(|bar| bar.share == 0.0));
    run.inject(joins(&run)).expect("it can be asked");
    let mut shares = Vec::new();
    while run.status().now < Micros::from_ms(900) {
        run.step();
        let bars = bars(chart(&run));
        let ring = bars.iter().find(|bar| bar.own).expect("one is in use");
        assert_eq!(ring.label, "ring");
        shares.push((ring.share, bars[0].share));
    }
    assert!(shares.is_sorted(), "they only grow");
    let mut steps = shares.clone();
    steps.dedup();
    assert!(steps.len() > 3, "not all at once: {steps:?}");
    let (ring, modulo) = *shares.last().expect("there are steps");
    assert!((0.1..0.25).contains(&ring) && modulo > 0.7, "{ring} {modulo}");
}

#[test]
fn a_run_without_numbers_has_no_chart() {
    for (id, track) in [("raft", 0), ("retry", 0), ("consistent-hashing", 0)] {
        let mut run = open(id, track);
        run_until(&mut run, 1_000);
        assert_eq!(run.chart(Lang::En), None, "{id}");
    }
}
