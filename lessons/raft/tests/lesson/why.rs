//! The page's *Why?* lists the causes of an event. For a timeout it names the fault behind it, and it leaves out lost
//! heartbeats that nobody waited for.

use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId, Target};
use kit::session::{EventKind, Session};

/// A cluster that has a leader.
fn run_with_leader() -> Box<Session> {
    kit::entry::first_run(&lesson_raft::OPENING).unwrap()
}

fn wait(run: &mut Session, ms: u64) {
    run.advance(run.status().now + Micros::from_ms(ms), 10_000);
}

/// The causes of the last timer that ran out, a line each.
fn why_the_last_timer(run: &Session) -> String {
    let last = run.events(None, 1, None, &[EventKind::Timer], Lang::En);
    let rows = run.why(last[0].id, Lang::En);
    rows.iter().map(|row| row.words.clone() + "\n").collect()
}

#[test]
fn an_election_has_the_crash_of_the_leader() {
    let mut run = run_with_leader();
    wait(&mut run, 200);
    run.inject(Input::Node(Target::Role(0), NodeFault::Crash)).unwrap();
    wait(&mut run, 400);
    let causes = why_the_last_timer(&run);
    assert!(causes.contains("crash S"), "{causes}");
}

#[test]
fn a_heartbeat_does_not_have_those_that_were_lost_before() {
    let mut run = run_with_leader();
    wait(&mut run, 200);
    let leader = run.events(None, 1, None, &[EventKind::Timer], Lang::En)[0].node;
    let follower = (0..).map(NodeId).find(|id| Some(*id) != leader).unwrap();
    run.inject(Input::node(follower, NodeFault::Crash)).unwrap();
    // Soon after the crash, and long after it.
    for ms in [300, 5_000] {
        wait(&mut run, ms);
        let causes = why_the_last_timer(&run);
        assert!(!causes.contains("lost"), "{causes}");
    }
}
