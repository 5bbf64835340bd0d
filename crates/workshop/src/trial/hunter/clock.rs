//! An adversary for ids that are made from the clock. It notes a server's clock at its first few requests, restarts the
//! server with its clock at zero, and then skews the clock so that each new request arrives at a noted reading.
//!
//! A life is the time from one start of the server to its next crash.

use super::{Hunter, Step};
use engine::explore::Planned;
use engine::sim::{Input, MessageId, Micros, NodeFault, NodeId, Random};

/// A program may treat its first life differently, so two more follow it.
const RESTARTS: u32 = 2;

pub struct Rewinder {
    /// When faults end.
    until: Micros,
    /// How many requests a life lasts.
    requests_per_life: usize,
    /// The first server to get a request.
    server: Option<NodeId>,
    /// What its clock showed at the requests of its first life.
    readings_us: Vec<i64>,
    /// How many requests it has got in this life.
    served: usize,
    restarts: u32,
    /// The request for whose arrival the clock is set.
    awaited: Option<MessageId>,
}

impl Rewinder {
    pub fn new(mut random: Random, until: Micros) -> Self {
        Self {
            until,
            requests_per_life: random.between(1, 3) as usize,
            server: None,
            readings_us: Vec::new(),
            served: 0,
            restarts: 0,
            awaited: None,
        }
    }
}

impl Hunter for Rewinder {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        self.server = self.server.or(step.asked());
        let Some(server) = self.server.filter(|_| step.next_moment() < self.until) else {
            return Vec::new();
        };
        let clock = &step.world.slots()[server.index()].clock;
        // The skew that makes the clock show `reading_us` at the time `at`.
        let skew_to = |at, reading_us: i64| NodeFault::Skew(reading_us - clock.read(at));
        let acts = |faults: &[NodeFault]| step.at_once(faults.iter().map(|it| Input::node(server, *it)).collect());
        if step.asked() == Some(server) {
            self.served += 1;
            if self.restarts == 0 {
                self.readings_us.push(clock.read(step.world.now()));
            }
            if self.served == self.requests_per_life && self.restarts < RESTARTS {
                (self.served, self.restarts, self.awaited) = (0, self.restarts + 1, None);
                return acts(&[NodeFault::Crash, skew_to(step.next_moment(), 0), NodeFault::Restart]);
            }
        }
        let next = step.requests_to(server).min_by_key(|(_, at)| *at);
        // While the server is down, its clock has yet to be set back to zero, so a skew computed now would be wrong.
        let is_up = step.world.node(server).is_some();
        match next.zip(self.readings_us.get(self.served)) {
            Some(((request, at), reading_us)) if is_up && self.awaited != Some(request) => {
                self.awaited = Some(request);
                acts(&[skew_to(at, *reading_us)])
            }
            _ => Vec::new(),
        }
    }
}
