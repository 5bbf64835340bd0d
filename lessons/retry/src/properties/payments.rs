//! Tells payments apart after a client has lost data, and so uses its request numbers again.
//!
//! Each such payment gets an index of its own, which is tracked beside its calls: from the client over the network,
//! perhaps through the backup, to the service.
//!
//! For example, a wiped client numbers a new payment 1 again. Charging it is right, although number 1 was charged
//! before. Only the index shows whether a call belongs to the new payment or to the old one.

use crate::protocol::policy::idempotency::Key;
use crate::protocol::{BACKUP, Call, Message, Note, Request, Retry, SERVICE};
use core::hash::{Hash, Hasher};
use engine::sim::{MessageId, NodeId, Record, What, World};
use kit::add_once;
use litemap::LiteMap;

/// An index into [`Payments::charged`].
type Payment = usize;

/// Follows each payment that a client begins after it has lost data. All others have unique numbers.
#[derive(Clone, Default)]
pub(super) struct Payments {
    /// The clients that have lost data.
    forgetful: Vec<NodeId>,
    /// Whether each payment was charged.
    charged: Vec<bool>,
    /// The latest payment with each request number.
    latest: LiteMap<Key, Payment>,
    /// The calls in flight.
    flights: LiteMap<MessageId, (Key, Payment)>,
    /// The calls that the service has accepted and not finished, oldest first.
    jobs: Vec<(Key, Payment)>,
    /// What the backup has ever stored for those clients, oldest first. `None` is a payment from before the loss.
    stored: Vec<(Key, Option<Payment>)>,
}

/// Leaves out `flights`, whose message ids would make equal states hash differently.
impl Hash for Payments {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.forgetful, &self.charged, &self.latest, &self.jobs, &self.stored).hash(hasher);
    }
}

impl Payments {
    /// Observes a step. If the service finishes a call of a tracked payment in it, returns whether that payment had
    /// been charged before.
    pub(super) fn follow(&mut self, world: &World<Retry>, records: &[Record<Retry>]) -> Option<bool> {
        let damaged = world.last_data_loss()?.node;
        if world.protocol().is_client(damaged) {
            add_once(&mut self.forgetful, damaged);
        }
        // The tracked call that is delivered in this step. The notes that follow tell what its receiver did with it.
        let mut arrived = None;
        let mut was_charged = None;
        for record in records {
            match &record.what {
                What::Invoked { node, op, request: Request::Pay { .. } } if self.forgetful.contains(node) => {
                    let new_payment: Payment = self.charged.len();
                    self.latest.insert(Key { client: *node, sequence: *op }, new_payment);
                    self.charged.push(false);
                }
                What::Sent { message, from, payload, .. } => {
                    if let Message::Call(call) = &**payload
                        && let Some(payment) = self.payment_behind(world, *from, call)
                    {
                        self.flights.insert(*message, (call.id, payment));
                    }
                }
                What::Lost { message, .. } => _ = self.flights.remove(message),
                What::Delivered { message, to, .. } => {
                    arrived = self.flights.remove(message);
                    self.jobs.extend(arrived.filter(|_| *to == SERVICE));
                }
                // A crash empties the service's queue.
                What::Booted { node } if *node == SERVICE => self.jobs.clear(),
                What::Noted { note, .. } => match *note {
                    // The service has refused the call, so the job that its delivery added is removed.
                    Note::Shed { .. } if arrived.is_some() => _ = self.jobs.pop(),
                    Note::Kept { id } if self.forgetful.contains(&id.client) => {
                        self.stored.push((id, arrived.map(|(_, payment)| payment)));
                    }
                    Note::Charged { id, .. } | Note::KnownKey { id } => {
                        let charges = matches!(note, Note::Charged { .. });
                        was_charged = self.finish(id, charges);
                    }
                    _ => {}
                },
                _ => {}
            }
        }
        was_charged
    }

    /// The payment behind a call that is being sent.
    fn payment_behind(&self, world: &World<Retry>, from: NodeId, call: &Call) -> Option<Payment> {
        if call.request == Request::Quote || !self.forgetful.contains(&call.id.client) {
            return None;
        }
        if from != BACKUP {
            return self.latest.get(&call.id).copied();
        }
        // The backup forwards payments in order. So if its disk still has two calls with this number, it is sending
        // the second to last that it stored.
        let still_kept = world.slot(BACKUP)?.disk.kept.iter().filter(|kept| kept.id == call.id).count();
        let mut ever_stored = self.stored.iter().filter(|(id, _)| *id == call.id);
        let (_, payment) = ever_stored.nth_back(still_kept.checked_sub(1)?)?;
        *payment
    }

    /// Ends a job, and tells whether its payment was charged before. `None` if the job is not tracked.
    fn finish(&mut self, id: Key, charges: bool) -> Option<bool> {
        let index = self.jobs.iter().position(|(number, _)| *number == id)?;
        let (_, payment) = self.jobs.remove(index);
        let was_charged = self.charged[payment];
        self.charged[payment] |= charges;
        Some(was_charged)
    }
}
