//! The button *Continue*, which plays a story to its next card: its pace, and what it does after the reader's own
//! faults.
//!
//! `press` presses it once. `hurried` lists the messages that passed too quickly to be read.

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::{Drive, Driven, MESSAGE_US_MIN, Params, STEPS_MAX, Session, repairs};
use netsplit::sim::{Input, Micros, NodeFault, NodeId, Target};
use testkit::seeds::share;
use testkit::suites::drive::{CONTINUE_US_MAX, FRAME_US, Pressed, every, hurried, is_followed, open, press};
use testkit::suites::story::tracks;

#[test]
fn a_run_at_one_speed_hurries_and_is_caught() {
    let raft = lessons::find("raft").expect("the lesson is there");
    let mut run = open(raft, &Params::defaults(raft.params), 1);
    run.set_questions(false);
    let mut pressed = press(&mut run).expect("there is a story");
    while run.story().iter().filter(|step| step.reached.is_some()).count() < 3 {
        let due = Micros(u64::from(run.speed_milli()) * FRAME_US / 1_000);
        run.advance(run.status().now + due, STEPS_MAX);
        pressed.times.push(run.status().now);
    }
    let found = hurried(&run, &pressed);
    assert!(found.iter().any(|words| is_followed(words)), "{found:?}");
}

/// The ids of the cards that the run has reached.
fn reached(run: &Session) -> Vec<&'static str> {
    let story = run.story().into_iter();
    story.filter(|step| step.reached.is_some()).map(|step| step.id).collect()
}

/// Raft up to a step of its story.
fn raft_at(id: &str) -> Box<Session> {
    let raft = lessons::find("raft").expect("the lesson is there");
    let mut run = open(raft, &Params::defaults(raft.params), 1);
    run.set_questions(false);
    while !reached(&run).contains(&id) {
        press(&mut run).expect("the story has the step");
    }
    run
}

#[test]
fn back_and_continue_plays_what_is_known_again() {
    let mut run = raft_at("commit");
    let (digest, branches) = (run.digest(), run.branches().len());
    let story = run.story();
    let leader = story.iter().find(|step| step.id == "leader").and_then(|step| step.reached);
    run.seek(leader.expect("it was reached").0);
    assert_eq!(reached(&run).last(), Some(&"leader"));
    while reached(&run).last() != Some(&"commit") {
        let pressed = press(&mut run).expect("the story goes on");
        assert_eq!(pressed.driven, Driven::Arrived);
    }
    assert_eq!((run.digest(), run.branches().len()), (digest, branches));
}

#[test]
fn a_leader_that_is_crashed_early_takes_the_story_with_it() {
    let mut run = raft_at("leader");
    let views = run.views(Lang::En);
    let leader = views.iter().position(|view| view.role.starts_with("leader"));
    let leader = NodeId(leader.expect("somebody leads") as u16);
    let crash = Input::Node(Target::Node(leader), NodeFault::Crash);
    run.inject(crash).expect("it is up");
    assert_eq!(reached(&run).last(), Some(&"crash"));
    let skipped = run.story().into_iter().filter(|step| step.skipped);
    assert!(skipped.map(|step| step.id).eq(["write", "commit"]));
    while let Some(pressed) = press(&mut run) {
        assert_eq!(pressed.driven, Driven::Arrived, "{}", pressed.id);
    }
    assert_eq!(reached(&run).last(), Some(&"heal"));
}

#[test]
fn another_crash_leaves_the_story_where_it_is() {
    let mut run = raft_at("timeout");
    run.inject(Input::node(NodeId(0), NodeFault::Crash)).expect("it is up");
    assert_eq!(reached(&run), ["boot", "timeout"]);
    assert!(run.story().iter().all(|step| !step.skipped));
}

/// Presses *Continue* to the story's end, and repairs all faults whenever it is stuck. Returns the card that could not
/// be reached even so, if any.
fn finish_story(run: &mut Session) -> Option<&'static str> {
    let mut repaired = None;
    while let Some(pressed) = press(run) {
        if pressed.driven == Driven::Arrived {
            continue;
        }
        let needed = repairs(run);
        if needed.is_empty() || repaired == Some(pressed.id) {
            return Some(pressed.id);
        }
        repaired = Some(pressed.id);
        for repair in needed {
            run.inject(repair).expect("it was broken");
        }
    }
    None
}

#[test]
fn whoever_breaks_something_early_can_go_on_with_the_story() {
    const SERVERS_MAX: usize = 5;
    let (mut tried, mut stuck) = (0, Vec::new());
    for entry in share(lessons::all().iter().collect()) {
        for (story, params) in tracks(entry).into_iter().enumerate() {
            let servers = open(entry, &params, 1).nodes();
            let servers = servers.into_iter().filter(|(_, _, server)| *server);
            for (node, name, _) in servers.take(SERVERS_MAX) {
                let mut run = open(entry, &params, 1);
                run.set_questions(false);
                press(&mut run);
                tried += 1;
                if run.inject(Input::node(node, NodeFault::Crash)).is_ok()
                    && let Some(step) = finish_story(&mut run)
                {
                    stuck.push(format!("{} {story} {name}: {step}", entry.about.id));
                }
            }
        }
    }
    // A crash can make the event of a card impossible, so some stories stay stuck: fewer than a third may.
    assert!(stuck.len() * 3 < tried, "{tried} were tried: {stuck:#?}");
    // Raft's first story takes whoever is elected. The others need certain servers in certain terms.
    assert!(!stuck.iter().any(|stuck| stuck.starts_with("raft 0")), "{stuck:#?}");
}

#[test]
fn a_story_that_can_not_go_on_says_so_at_once() {
    let mut run = raft_at("leader");
    for node in [0, 1, 2] {
        run.inject(Input::node(NodeId(node), NodeFault::Crash)).expect("it is up");
    }
    let mut pressed = press(&mut run);
    while let Some(Pressed { driven: Driven::Arrived, .. }) = pressed {
        pressed = press(&mut run);
    }
    let pressed = pressed.expect("the story is not at its end");
    assert_eq!(pressed.driven, Driven::Stuck, "{}", pressed.id);
    assert!(pressed.real_us() < 1_000_000, "{} ms", pressed.real_us() / 1_000);
}

#[test]
fn a_story_that_goes_in_circles_is_stuck_until_it_is_repaired() {
    let hashing = lessons::find("consistent-hashing").expect("the lesson is there");
    let mut runs = tracks(hashing).into_iter().map(|params| open(hashing, &params, 1));
    let mut run = runs.find(|run| run.story().iter().any(|step| step.id == "neighbours")).expect("the story is there");
    run.set_questions(false);
    press(&mut run);
    // The next card reads three keys of this node in turn, and begins again when they fail.
    run.inject(Input::node(NodeId(1), NodeFault::Crash)).expect("it is up");
    let pressed = press(&mut run).expect("the story is not at its end");
    assert_eq!((pressed.id, pressed.driven), ("neighbours", Driven::Stuck));
    assert_eq!(finish_story(&mut run), None);
}

#[test]
fn what_is_worth_seeing_is_played_to_and_ends_where_a_leap_would() {
    let (mut events, mut played_visibly) = (0, 0);
    for entry in lessons::all() {
        every(entry, |entry, run| {
            for _ in 0..5 {
                let Some((step, _)) = run.interesting(20_000) else {
                    return;
                };
                let mut drive = Drive::to_event(run).expect("there is an event");
                let mut took_us = 0;
                while !drive.is_there(run) {
                    drive.frame(run, FRAME_US);
                    run.pass_question();
                    took_us += FRAME_US;
                    let id = entry.about.id;
                    assert!(took_us < CONTINUE_US_MAX, "{id}: the event of step {step}");
                }
                assert_eq!(run.status().step, step, "{}", entry.about.id);
                events += 1;
                played_visibly += u32::from(took_us > MESSAGE_US_MIN / 2);
            }
        });
    }
    assert!(events > 40 && played_visibly > events / 2, "{played_visibly} of {events} were played to");
}
