//! Finds which of the learner's requests an event belongs to, by following the records' causes.
//!
//! An event belongs to a request if the request caused it, or if it happens at the client while that works on the
//! request: the grant of a lock may be caused by another client's release. So does the loss of a message that repeats
//! one which the request has lost, whichever timer has sent it. Periodic messages belong to no request, and
//! nothing belongs to one that has ended.

use crate::session::run::session::Session;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::Lang;
use engine::sim::{NodeId, Payload, RecordId};
use litemap::LiteMap;
use std::collections::BTreeSet;

/// How many of a request's latest lost messages are recognised when they are repeated.
const LOSSES_MAX: usize = 16;

/// A request of the script. Its client may queue it, and so begin it later.
struct OwnRequest {
    client: NodeId,
    words: Option<String>,
    begun_at: Option<u32>,
    ended_at: Option<u32>,
}

/// A client begins a request, and gives it the number `op`.
struct Beginning {
    step: u32,
    op: u64,
    /// `None` if the request is automatic.
    request: Option<u32>,
}

/// Reads the records in order. A request is known by its step.
#[derive(Default)]
pub(super) struct Origins {
    requests: LiteMap<u32, OwnRequest>,
    /// The client, the words and the step of each request that has not begun. One that was refused stays for ever.
    waiting: BTreeSet<(NodeId, Option<String>, u32)>,
    /// Those of each client, in order. It works on the last.
    beginnings: LiteMap<NodeId, Vec<Beginning>>,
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
        self.requests.get(&step).is_some_and(|it| it.words.as_deref() != words)
    }

    /// Forgets all from this step on.
    pub fn truncate(&mut self, step: u32) {
        self.requests.retain(|at, _| *at < step);
        self.losses.retain(|(at, _)| *at < step);
        for (_, beginnings) in self.beginnings.iter_mut() {
            beginnings.retain(|it| it.step < step);
        }
        self.waiting.clear();
        for (at, request) in self.requests.iter_mut() {
            request.begun_at.take_if(|at| *at >= step);
            request.ended_at.take_if(|at| *at >= step);
            if request.begun_at.is_none() {
                self.waiting.insert((request.client, request.words.clone(), *at));
            }
        }
    }

    /// `request` is given for a record in which the learner makes one.
    pub fn read(&mut self, run: &Session, record: &AnyRecord, request: Option<(NodeId, &Payload)>) {
        let step = record.step;
        let origin = match (request, record.what) {
            (Some((client, request)), _) => {
                let words = run.state.world.request(request, Lang::En);
                self.waiting.insert((client, words.clone(), step));
                self.requests.insert(step, OwnRequest { client, words, begun_at: None, ended_at: None });
                Some(step)
            }
            _ if self.requests.is_empty() => return,
            (_, AnyEvent::Invoked { client, op }) => self.begin(run, record, client, op),
            (_, AnyEvent::Replied { client, op, .. }) => self.end(step, client, op),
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
        let mut with_same_words = self.waiting.range((client, words.clone(), 0)..=(client, words, u32::MAX));
        // A request that begins at once may have been reworded.
        let step = with_same_words.next().map_or(record.step, |(.., step)| *step);
        let mut request = None;
        if let Some(own) = self.requests.get_mut(&step).filter(|it| it.client == client && it.begun_at.is_none()) {
            own.begun_at = Some(record.step);
            self.waiting.remove(&(client, own.words.clone(), step));
            request = Some(step);
        }
        self.beginnings.entry(client).or_default().push(Beginning { step: record.step, op, request });
        request
    }

    fn end(&mut self, step: u32, client: NodeId, op: u64) -> Option<u32> {
        let request = self.beginnings.get(&client)?.iter().rfind(|it| it.op == op)?.request?;
        self.requests.get_mut(&request)?.ended_at = Some(step);
        Some(request)
    }

    fn is_open(&self, request: u32) -> bool {
        self.requests.get(&request).is_some_and(|it| it.ended_at.is_none())
    }

    fn repeated(&self, run: &Session, loss: &AnyRecord) -> Option<u32> {
        let label = |id| run.trace().capsule(id, Lang::En);
        let (own, mut latest) = (label(loss.id)?, self.losses.iter().rev().take(LOSSES_MAX));
        let (_, same) = latest.find(|(_, id)| label(*id).as_ref() == Some(&own))?;
        self.of(*same).filter(|request| self.is_open(*request))
    }

    fn inherited(&self, record: &AnyRecord) -> Option<u32> {
        let cause = record.cause.and_then(|id| self.of(id));
        let place = match record.what {
            AnyEvent::MessageEnd { to, .. } => Some(to),
            _ => record.node,
        };
        let worked_on = place.and_then(|id| self.beginnings.get(&id)?.last()?.request);
        cause.into_iter().chain(worked_on).find(|request| self.is_open(*request))
    }
}
