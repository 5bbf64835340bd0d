//! Liveness for tasks in which the learner builds a protocol's rule from a choice of lines ([`Built`]).
//!
//! A rule that refuses everything is safe. So the task also needs a *proof*: a run in which the protocol makes
//! progress.

use super::Entry;
use crate::session::{Built, Params, TaskView, built_task};
use engine::sim::{Input, Micros, NodeFault};

/// The seed of the runs that a rule is tried in.
pub const SEED: u64 = 1;
/// The interval between two requests, and their maximum number.
const REQUEST_INTERVAL: Micros = Micros::from_ms(500);
const REQUESTS_MAX: u32 = 40;
/// A server crashes after this many requests, to exercise the rules that handle crashes.
const REQUESTS_BEFORE_CRASH: u32 = 10;
const STEPS_MAX: u32 = 2_000;

/// The task in which the learner builds this rule.
pub fn task_of(entry: &Entry, built: Built) -> Option<TaskView> {
    let run = (entry.open)(Params::defaults(entry.params), SEED).ok()?;
    let id = built_task(built.rule.id);
    run.tasks().into_iter().find(|task| task.id == id)
}

/// Sends requests, and crashes a server on the way, until the rule's task is solved. Returns the solved task and a link
/// to the run.
/// It tries up to eight seeds, each passed through `map_seed`.
pub fn proof(entry: &Entry, built: Built, map_seed: fn(u64) -> u64) -> Option<(TaskView, String)> {
    (SEED..SEED + 8).find_map(|seed| proof_for_seed(entry, built, map_seed(seed)))
}

fn proof_for_seed(entry: &Entry, built: Built, seed: u64) -> Option<(TaskView, String)> {
    let task = task_of(entry, built)?;
    let params = Params::defaults(entry.params);
    let params = params.with_each(entry.params, task.params).ok()?;
    let mut run = (entry.open)(params, seed).ok()?;
    run.set_questions(false);
    let nodes = run.nodes();
    let is_server = |id| nodes.iter().any(|(node, _, server)| *node == id && *server);
    let server = nodes.iter().find(|(_, _, server)| *server);
    let crash = server.map(|(id, ..)| Input::node(*id, NodeFault::Crash));
    for round in 0..REQUESTS_MAX {
        run.advance(run.status().now + REQUEST_INTERVAL, STEPS_MAX);
        let mut tasks = run.tasks().into_iter();
        if let Some(task) = tasks.find(|it| it.id == task.id && it.solved.is_some()) {
            return run.link().ok().map(|link| (task, link));
        }
        // The clients' requests are sent in turn. A lesson without clients uses the requests of its servers.
        let (server_requests, client_requests): (Vec<_>, Vec<_>) =
            run.requests().into_iter().partition(|choice| is_server(choice.node));
        let choices = if client_requests.is_empty() { server_requests } else { client_requests };
        let next_request =
            (round != REQUESTS_BEFORE_CRASH).then(|| choices.into_iter().cycle().nth(round as usize)).flatten();
        let next_request = next_request.map(|choice| Input::Request(choice.node, choice.request));
        // A client that cannot send a request now does so later, and a node that is down cannot crash.
        if let Some(input) = next_request.or_else(|| crash.clone()) {
            let _ = run.inject(input);
        }
    }
    None
}
