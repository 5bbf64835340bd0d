//! The runs that a lesson shows before its story starts: a still snapshot ([`first_run`]), and autoplay
//! ([`living_run`]), in which a client keeps sending requests.
//!
//! A lesson's `snapshot_at` holds two times: that of the first request, and that of the snapshot.

use super::Opening;
use crate::session::{Params, Session};
use engine::sim::{Input, Micros, NodeId, Payload, Schedule};

/// The seed of the run.
const SEED: u64 = 1;
/// Far more steps than it takes to reach the snapshot.
const STEPS_MAX: u32 = 1_000;

/// The interval between autoplay's requests, in milliseconds of real time at the lesson's usual speed.
const REQUEST_INTERVAL_MS: u64 = 4_000;
/// How many different values autoplay writes. Each needs a `Schedule`, which lengthens a shared link.
const WRITES: u64 = 12;
/// The `Schedule::times` of a schedule that never ends.
const FOR_EVER: u16 = 0;

/// Runs a lesson to its snapshot time; `None` if it cannot be opened with its defaults.
pub fn first_run(entry: &Opening) -> Option<Box<Session>> {
    let (mut run, _) = run_to_first_request(entry, entry.first_params(), SEED)?;
    run.advance(entry.snapshot_at.1, STEPS_MAX);
    Some(run)
}

/// Starts a run and sends its first request. Returns the run and that request.
fn run_to_first_request(entry: &Opening, params: Params, seed: u64) -> Option<(Box<Session>, Option<Payload>)> {
    let mut run = (entry.open)(params, seed).ok()?;
    run.set_questions(false);
    run.advance(entry.snapshot_at.0, STEPS_MAX);
    let first = run.requests().into_iter().next();
    if let Some(choice) = &first {
        // If the client cannot send a request now, the snapshot is quieter but just as accurate.
        let _ = run.inject(Input::Request(choice.node, choice.request.clone()));
    }
    Some((run, first.map(|choice| choice.request)))
}

/// The autoplay run. It starts at the snapshot, or at the first request if it is being shown `again`.
pub fn living_run(entry: &Opening, params: Params, seed: u64, again: bool) -> Option<Box<Session>> {
    let (mut run, first) = run_to_first_request(entry, params, seed)?;
    if !again {
        run.advance(entry.snapshot_at.1, STEPS_MAX);
    }
    let servers = run.nodes().into_iter().filter(|(_, _, server)| *server);
    let servers: Vec<NodeId> = servers.map(|(id, ..)| id).collect();
    let mut requests = run.requests().into_iter();
    // Autoplay repeats the first request that a client can send, with a new value each time if it is a write.
    let Some(choice) = requests.find(|choice| !servers.contains(&choice.node)) else {
        return Some(run);
    };
    let writes = first.and_then(|first| next_writes(&run, &first, &choice.request));
    let requests = writes.unwrap_or_else(|| vec![choice.request]);
    // A schedule first fires after one period. Giving the nth request a period of n intervals therefore sends them in
    // order. The first half are sent once. The second half repeat for ever, and roughly take turns.
    let one_off_count = requests.len() as u64 / 2;
    for (nth, request) in (1..).zip(requests) {
        // The speed is in thousandths, so multiplying by it turns real milliseconds into virtual microseconds.
        let interval_us = u64::from(run.speed_milli()) * REQUEST_INTERVAL_MS;
        let schedule = Schedule {
            every: Micros(interval_us * nth),
            times: if nth <= one_off_count { 1 } else { FOR_EVER },
            input: Input::Request(choice.node, request),
            undo_after: None,
        };
        // If the schedule is refused, the run merely has fewer requests.
        let _ = run.inject(Input::Every(Box::new(schedule)));
    }
    Some(run)
}

/// Continues the sequence of two writes: "put x 1" and "put x 3" give the values 3, 5, 7 and so on. `None` unless both
/// requests are writes. Repeating one value would look like a duplication bug.
fn next_writes(run: &Session, first: &Payload, offered: &Payload) -> Option<Vec<Payload>> {
    let parse_write = |request| {
        let words = run.request_words(request)?;
        let (put, value) = words.rsplit_once(' ').filter(|_| words.starts_with("put "))?;
        Some((put.to_owned(), value.parse::<u32>().ok()?))
    };
    let ((_, first), (put, offered)) = (parse_write(first)?, parse_write(offered)?);
    let stride = u64::from(offered.saturating_sub(first).max(1));
    let values = (1..=WRITES).map(|nth| u64::from(first) + nth * stride);
    values.map(|value| run.parse_request(&format!("{put} {value}"))).collect()
}
