//! Monitors of the service that users get, and of its recovery.

use super::super::parts::{Site, Step, balancer, chosen};
use crate::protocol::{Backend, Balancing, DEADLINE, Message, Note, Outcome};
use engine::checks::{Monitor, Signal};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeId, What};
use kit::session::Traffic;
use kit::{add_once, inputs, is_down, notes};

#[derive(Clone, PartialEq, Hash)]
struct OpenRequest {
    user: NodeId,
    id: u64,
    deadline: Micros,
}

/// The open requests in order of their deadlines, and the users that have had a fault.
#[derive(Clone, Default, Hash)]
pub struct Waiting {
    open: Vec<OpenRequest>,
    faulty: Vec<NodeId>,
}

/// Finds a request that ends twice, or that is still open after its deadline at a user without faults.
pub fn one_outcome(Waiting { open, faulty }: &mut Waiting, world: &Site, records: &Step) -> Option<Text> {
    let is_user = |id: NodeId| id > world.protocol().database();
    for record in records {
        match &record.what {
            What::Input { input, node: Some(node) } if matches!(**input, Input::Node(..)) && is_user(*node) => {
                add_once(faulty, *node);
                // A user that crashes forgets its requests.
                open.retain(|it| Some(it.user) != record.crashed());
            }
            What::Sent { from, payload, .. } => {
                // Skip duplicates: the network's copy follows the original, and the learner's is an input.
                if let Message::Request(id, _) = **payload
                    && open.last() != Some(&OpenRequest { user: *from, id, deadline: record.at + DEADLINE })
                    && !inputs(records).any(|input| matches!(input, Input::Message(..)))
                {
                    open.push(OpenRequest { user: *from, id, deadline: record.at + DEADLINE });
                }
            }
            What::Noted { node, note: Note::Ended(id, _) } => {
                let Some(index) = open.iter().position(|it| (it.user, it.id) == (*node, *id)) else {
                    return Some(Text::new("A request ended twice.", "一个请求结束了两次。"));
                };
                open.remove(index);
            }
            _ => {}
        }
    }
    let oldest = open.iter().find(|it| !faulty.contains(&it.user))?;
    (world.now() > oldest.deadline)
        .then(|| Text::new("A request is open after its deadline.", "一个请求过了期限仍未结束。"))
}

fn has_fault_or_repair(records: &Step) -> bool {
    inputs(records).any(|input| !matches!(input, Input::Request(..)))
}

/// The number of requests over which failures are counted: five seconds of traffic, within limits.
pub fn window(protocol: &Balancing) -> u32 {
    (Micros::from_s(5).0 / protocol.gap.0).clamp(40, 120) as u32
}

/// One failure in this many requests, or 5 %, still counts as rare.
const REQUESTS_PER_FAILURE: u32 = 20;

/// Hits when failures are rare in a full window. Counting starts one deadline after the last fault, because until then
/// requests that the fault lost may still time out.
#[derive(Clone, Default, Hash)]
pub struct ErrorsRare {
    fault_at: Micros,
    /// A bit for each request in the window, set for a failure.
    failure_bits: u128,
    ended: u32,
}

impl Monitor<Balancing> for ErrorsRare {
    fn observe(&mut self, world: &Site, records: &Step) -> Signal {
        if has_fault_or_repair(records) {
            (self.fault_at, self.failure_bits, self.ended) = (world.now(), 0, 0);
            return Signal::Reset;
        }
        let window = window(world.protocol());
        for (_, note) in notes(records) {
            if let Note::Ended(_, outcome) = note
                && world.now() > self.fault_at + DEADLINE
            {
                let newest_bit = u128::from(*outcome != Outcome::Served);
                let window_mask: u128 = (1 << window) - 1;
                self.failure_bits = (self.failure_bits << 1 | newest_bit) & window_mask;
                self.ended += 1;
            }
        }
        if self.ended < window || self.failure_bits.count_ones() * REQUESTS_PER_FAILURE > window {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("At most 5 % of the latest requests failed.", "最近的请求中至多 5% 失败。"))
    }
}

/// The request that ends in a step.
pub fn traffic(_: &Site, records: &Step) -> Option<Traffic> {
    notes(records).find_map(|(_, note)| match note {
        Note::Ended(_, outcome) => Some(Traffic::ended(*outcome == Outcome::Served)),
        _ => None,
    })
}

/// Whether every running server is marked up, and one of them can get requests.
pub fn are_in_use(world: &Site) -> bool {
    balancer(world).is_some_and(|balancer| {
        let mut running = balancer.backends.iter().filter(|it| !is_down(world, it.id));
        running.clone().any(Backend::is_usable) && running.all(|it| it.up)
    })
}

/// Hits when all running servers are marked up, and each of the highest weight has been chosen since the last fault.
/// Lighter servers are exempt, because least connections prefers any idle server of a higher weight.
#[derive(Clone, Default, Hash)]
pub struct AllUsed {
    chosen_bits: u32,
}

impl Monitor<Balancing> for AllUsed {
    fn observe(&mut self, world: &Site, records: &Step) -> Signal {
        if has_fault_or_repair(records) {
            self.chosen_bits = 0;
            return Signal::Reset;
        }
        let (Some(server), Some(balancer)) = (chosen(records), balancer(world)) else {
            return Signal::Quiet;
        };
        self.chosen_bits |= 1 << server.0;
        let weight = |it: &Backend| u32::from(it.is_usable()) * it.weight * it.ramp_pct;
        let mut running = balancer.backends.iter().filter(|it| !is_down(world, it.id));
        let highest = running.clone().map(weight).max().unwrap_or(0);
        let was_chosen = |backend: &Backend| self.chosen_bits >> backend.id.0 & 1 == 1;
        if highest > 0 && running.all(|it| it.up && (weight(it) < highest || was_chosen(it))) {
            return Signal::Hit(Text::new("The healthy servers get requests.", "健康的服务器都得到了请求。"));
        }
        Signal::Quiet
    }
}
