//! The digests of a lesson's runs are those in its `digests.txt`, on every target. See CONTRIBUTING.md on digests.

use crate::Tested;
use engine::sim::{Input, Micros, NodeFault, digest_hex};
use kit::session::Session;

/// Far more than any lesson takes in two seconds.
const STEPS_MAX: u32 = 100_000;

/// Two seconds in which a client asks something, and a server crashes and comes back.
fn disturb(run: &mut Session) {
    run.set_questions(false);
    run.advance(Micros::from_ms(100), STEPS_MAX);
    if let Some(choice) = run.requests().into_iter().next() {
        let asked = run.inject(Input::Request(choice.node, choice.request));
        asked.expect("what a lesson offers to ask can be asked");
    }
    run.advance(Micros::from_ms(300), STEPS_MAX);
    let mut servers = run.nodes().into_iter().filter(|(_, _, server)| *server);
    if let Some((server, ..)) = servers.next_back() {
        let crashed = run.inject(Input::node(server, NodeFault::Crash));
        crashed.expect("a server that runs can crash");
        run.advance(Micros::from_ms(800), STEPS_MAX);
        let restarted = run.inject(Input::node(server, NodeFault::Restart));
        restarted.expect("a server that crashed can start again");
    }
    run.advance(Micros::from_s(2), STEPS_MAX);
}

/// A line for each run that every lesson has: its stored runs, its counterexamples among them, and
/// each of its algorithms in a short run; with the name of the run and the digest at its end.
fn digests(entry: &Tested) -> String {
    let mut lines = String::new();
    let mut add = |name: &str, run: &Session| {
        lines += &format!("{name} {}\n", digest_hex(run.digest()));
    };
    for (at, params) in entry.algorithms().into_iter().enumerate() {
        let mut run = (entry.open)(params, 1).expect("an algorithm of the lesson can be chosen");
        disturb(&mut run);
        add(&format!("algorithm.{at}"), &run);
    }
    let stored = entry.read("runs.txt");
    for (name, link) in stored.lines().filter_map(|line| line.split_once(' ')) {
        let run = (entry.open_link)(link).expect("a stored run opens");
        add(name, &run);
    }
    lines
}

pub fn its_runs_are_the_same_on_every_target(entry: &Tested) {
    let found = digests(entry);
    assert!(found.lines().count() > 1);
    entry.compare("digests.txt", &found);
}
