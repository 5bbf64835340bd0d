//! Judges each request of a healthy client, once the system has had time to settle after the last fault. It sees only
//! what clients ask and are told.

use crate::session::lesson::traits::{RequestOf, Taught};
use crate::session::lesson::trial::Success;
use core::cell::Cell;
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Lang, Text, text};
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use std::rc::Rc;

/// What is demanded of a run.
pub(super) struct Demand<L: Taught> {
    pub is_request: fn(&RequestOf<L>) -> bool,
    pub success: Success<L::P>,
    /// Their requests are not judged.
    pub faulty: Vec<NodeId>,
    /// Nor are those that begin within this time of the last fault or repair.
    pub settling: Micros,
    /// How long a request may take.
    pub patience: Micros,
    /// Counts the judged requests that were served.
    pub served: Rc<Cell<u64>>,
}

/// A request that waits for its success.
#[derive(Clone, Hash)]
struct Open<R> {
    client: NodeId,
    request: R,
    at: Micros,
    /// The client's number for it, once it has left the client's queue.
    op: Option<u64>,
}

pub(super) struct EachRequest<L: Taught> {
    demand: Rc<Demand<L>>,
    /// Oldest first.
    open: Vec<Open<RequestOf<L>>>,
    last_fault_at: Micros,
}

impl<L: Taught> Clone for EachRequest<L> {
    fn clone(&self) -> Self {
        Self { demand: self.demand.clone(), open: self.open.clone(), last_fault_at: self.last_fault_at }
    }
}

impl<L: Taught> Hash for EachRequest<L> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.open, self.last_fault_at).hash(hasher);
    }
}

impl<L: Taught> EachRequest<L> {
    pub fn new(demand: Demand<L>) -> Self {
        Self { demand: Rc::new(demand), open: Vec::new(), last_fault_at: Micros::ZERO }
    }

    fn begin(&mut self, open: Open<RequestOf<L>>) {
        let demand = &self.demand;
        let has_settled = open.at >= self.last_fault_at + demand.settling;
        if has_settled && (demand.is_request)(&open.request) && !demand.faulty.contains(&open.client) {
            self.open.push(open);
        }
    }

    /// Returns the description of a request that fails in this record.
    fn read(&mut self, world: &World<L::P>, record: &Record<L::P>) -> Option<Text> {
        let at = record.at;
        match (&record.what, &self.demand.success) {
            (What::Input { input, .. }, _) => match &**input {
                Input::Request(client, payload) => {
                    self.begin(Open { client: *client, request: payload.read()?, at, op: None });
                }
                _ => {
                    self.last_fault_at = at;
                    self.open.clear();
                }
            },
            // An event does not say which request it serves, so it counts for the oldest.
            (_, Success::Event(is_success)) if !self.open.is_empty() && is_success(world, record) => {
                self.open.remove(0);
                self.demand.served.update(|count| count + 1);
            }
            (What::Invoked { node, op, request }, Success::Reply(_)) => {
                // Not by its words: a client may fill in a value, or the server that it has chosen.
                match self.open.iter_mut().find(|it| it.client == *node && it.op.is_none()) {
                    Some(queued) => queued.op = Some(*op),
                    None => self.begin(Open { client: *node, request: request.clone(), at, op: Some(*op) }),
                }
            }
            (What::Replied { node, op, reply }, Success::Reply(is_success)) => {
                let is_served = reply.as_ref().is_some_and(is_success);
                let index = self.open.iter().position(|it| it.client == *node && it.op == Some(*op))?;
                let open = self.open.remove(index);
                self.demand.served.update(|count| count + u64::from(is_served));
                // Some clients drop their request when their user makes another.
                let is_replaced = reply.is_none() && self.open.iter().any(|it| it.client == *node && it.at == at);
                if !is_served && !is_replaced {
                    let how = match reply {
                        Some(reply) => {
                            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| L::reply(reply, lang));
                            Text::made(format!("got the answer “{en}”"), format!("得到的答复是“{zh}”"))
                        }
                        None => Text::new("was given up", "被放弃了"),
                    };
                    return Some(describe::<L>(world, &open, &how));
                }
            }
            _ => {}
        }
        None
    }
}

impl<L: Taught> Monitor<L::P> for EachRequest<L> {
    fn observe(&mut self, world: &World<L::P>, records: &[Record<L::P>]) -> Signal {
        if let Some(failure) = records.iter().find_map(|record| self.read(world, record)) {
            return Signal::Hit(failure);
        }
        let Some(oldest) = self.open.first() else { return Signal::Quiet };
        // No reply can come before the next event.
        let patience = self.demand.patience;
        if world.next_at().is_some_and(|at| at <= oldest.at + patience) {
            return Signal::Quiet;
        }
        Signal::Hit(describe::<L>(
            world,
            oldest,
            &text!("is not served within {patience}", "在 {patience} 内得不到服务"),
        ))
    }
}

fn describe<L: Taught>(world: &World<L::P>, open: &Open<RequestOf<L>>, how: &Text) -> Text {
    let (client, request, at) = (L::name(world, open.client), L::print_request(&open.request), open.at);
    Text::made(
        format!("The request `{request}` of the healthy {client} at {at} {}.", how.en),
        format!("健康的 {client} 于 {at} 发出的请求 `{request}` {}。", how.zh),
    )
}
