//! Finds which of the learner's requests an event belongs to, by following the records' causes.
//!
//! An event belongs to a request if the request caused it, or if it happens at the client while that works on the
//! request: the grant of a lock may be caused by another client's release. So does the loss of a message that repeats
//! one which the request has lost, whichever timer has sent it. Periodic messages belong to no request.

use crate::session::run::session::Session;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::Lang;
use engine::sim::{NodeId, Payload, RecordId};

/// How many of a request's latest lost messages are recognised when they are repeated.
const LOSSES_MAX: usize = 16;

/// A request of the script, known by its step. Its client may queue it, and so begin it later.
struct OwnRequest {
    step: u32,
    client: NodeId,
    words: Option<String>,
    /// The step at which the client began it, and the number that it got.
    begun: Option<(u32, u64)>,
    /// The step at which the client began another request.
    followed_at: Option<u32>,
    ended_at: Option<u32>,
}

/// Reads the records in order.
#[derive(Default)]
pub(super) struct Origins {
    requests: Vec<OwnRequest>,
    /// For each record, the step of its request.
    of_records: Vec<Option<u32>>,
    /// The latest losses that belong to a request, each with its step.
    losses: Vec<(u32, RecordId)>,
}

impl Origins {
    /// The step of the request that a record which has been read belongs to.
    pub fn of(&self, record: RecordId) -> Option<u32> {
        *self.of_records.get(record.0 as usize)?
    }

    /// Whether a request began with other words than the learner gave it.
    pub(crate) fn is_reworded(&self, step: u32, words: Option<&str>) -> bool {
        self.requests.iter().any(|it| it.step == step && it.words.as_deref() != words)
    }

    /// Forgets all from this step on.
    pub fn truncate(&mut self, step: u32) {
        self.requests.retain(|request| request.step < step);
        self.losses.retain(|(at, _)| *at < step);
        for request in &mut self.requests {
            request.begun.take_if(|(begun, _)| *begun >= step);
            request.followed_at.take_if(|at| *at >= step);
            request.ended_at.take_if(|at| *at >= step);
        }
    }

    /// `request` is given for a record in which the learner makes one.
    pub fn read(&mut self, run: &Session, record: &AnyRecord, request: Option<(NodeId, &Payload)>) {
        let step = record.step;
        let origin = match (request, record.what) {
            (Some((client, request)), _) => {
                let words = run.state.world.request(request, Lang::En);
                self.requests.push(OwnRequest { step, client, words, begun: None, followed_at: None, ended_at: None });
                Some(step)
            }
            _ if self.requests.is_empty() => return,
            (_, AnyEvent::Invoked { client, op }) => self.begin(run, record, client, op),
            (_, AnyEvent::Replied { client, op, .. }) => {
                let is_same = |it: &&mut OwnRequest| it.client == client && it.begun.is_some_and(|it| it.1 == op);
                self.requests.iter_mut().rfind(is_same).map(|it| {
                    it.ended_at = Some(step);
                    it.step
                })
            }
            (_, AnyEvent::Input(_)) => None,
            (_, AnyEvent::Sent | AnyEvent::MessageEnd { .. }) if run.trace().is_periodic(record.id) => None,
            (_, AnyEvent::MessageEnd { lost: Some(_), .. }) => {
                let origin = self.inherited(record).or_else(|| self.repeated(run, record));
                self.losses.extend(origin.map(|_| (step, record.id)));
                origin
            }
            _ => self.inherited(record),
        };
        self.of_records.resize(record.id.0 as usize, None);
        self.of_records.push(origin);
    }

    fn begin(&mut self, run: &Session, record: &AnyRecord, client: NodeId, op: u64) -> Option<u32> {
        let words = run.trace().request(record.id, Lang::En).map(|(words, _)| words);
        let mut begun = None;
        for own in self.requests.iter_mut().filter(|it| it.client == client) {
            if own.begun.is_some() {
                own.followed_at.get_or_insert(record.step);
            } else if begun.is_none() && (own.step == record.step || own.words == words) {
                (own.begun, begun) = (Some((record.step, op)), Some(own.step));
            }
        }
        begun
    }

    fn repeated(&self, run: &Session, loss: &AnyRecord) -> Option<u32> {
        let label = |id| run.trace().capsule(id, Lang::En);
        let (own, mut latest) = (label(loss.id)?, self.losses.iter().rev().take(LOSSES_MAX));
        let (_, same) = latest.find(|(_, id)| label(*id).as_ref() == Some(&own))?;
        self.of(*same)
    }

    fn inherited(&self, record: &AnyRecord) -> Option<u32> {
        let open = || self.requests.iter().rev().filter(|it| it.ended_at.is_none());
        let cause = record.cause.and_then(|id| self.of(id));
        let place = match record.what {
            AnyEvent::MessageEnd { to, .. } => Some(to),
            _ => record.node,
        };
        let works_on = |it: &&OwnRequest| Some(it.client) == place && it.begun.is_some() && it.followed_at.is_none();
        open().find(|it| Some(it.step) == cause).or_else(|| open().find(works_on)).map(|it| it.step)
    }
}
