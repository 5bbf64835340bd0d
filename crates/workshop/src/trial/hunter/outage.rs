//! An adversary that starts one outage while a server's message is in flight: it isolates the sender or the receiver,
//! or crashes the receiver. The run's plan repairs that later.

use super::{Hunter, Step};
use engine::explore::Planned;
use engine::sim::{Input, Micros, NodeFault, Random, What};

/// A random number of messages below this passes first, so that the outage can begin in any phase of a request.
const PASSING_MAX: u64 = 12;
/// The bound for a single server, which sends only answers.
const PASSING_ALONE_MAX: u64 = 2;

pub struct Outage {
    random: Random,
    /// The outage begins between these times.
    span: (Micros, Micros),
    /// How many messages are still to pass; `None` once the outage has begun.
    to_pass: Option<u64>,
}

impl Outage {
    pub fn new(mut random: Random, until: Micros, has_peers: bool) -> Self {
        let from = Micros(random.below(until.0 / 2));
        let to_pass = Some(random.below(if has_peers { PASSING_MAX } else { PASSING_ALONE_MAX }));
        Self { random, span: (from, until), to_pass }
    }
}

impl Hunter for Outage {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let workshop = step.world.protocol();
        if !(self.span.0..self.span.1).contains(&step.next_moment()) {
            return Vec::new();
        }
        for record in step.records {
            let (What::Sent { from, to, .. }, Some(count)) = (&record.what, self.to_pass) else { continue };
            if !workshop.is_server(*from) {
                continue;
            }
            self.to_pass = count.checked_sub(1);
            if count == 0 {
                // A quarter of the runs isolate the sender, and a quarter crash the receiver unless it is a client.
                return match self.random.below(4) {
                    0 => step.isolate(*from),
                    1 if workshop.is_server(*to) => step.at_once(vec![Input::node(*to, NodeFault::Crash)]),
                    _ => step.isolate(*to),
                };
            }
        }
        Vec::new()
    }
}
