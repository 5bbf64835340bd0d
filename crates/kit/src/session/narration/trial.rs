//! Tries whether clients are still served: each sends the lesson's trial request several times, on its own copy of the run.
//!
//! A copy is played for one and a half spans (see `run::future`). So what it shows of "the next span" stays true while
//! the learner's run goes on for half a span, and only then is it tried again.

use crate::session::run::future::{Future, Halt, rounded_down};
use crate::session::run::session::Session;
use crate::session::world::trial::{AnyTrialRequest, Sign};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeId, RecordId};

/// Clients whose links are alike may still differ, as in the replica that they use. Up to this many are tried anyway.
const ALIKE_CLIENTS_MAX: usize = 3;
const COPIES_MAX: usize = 6;
/// A copy's time is divided into this many intervals. The first `REQUESTS` of them begin with a request.
pub(super) const INTERVALS: u64 = 10;
pub(super) const REQUESTS: u64 = 8;
/// Service is steady with this many successes, if fewer requests than that were sent after the last of them.
const STEADY_SUCCESSES: u64 = 3;
/// Steady service may begin with failures, but has at most this many after its first success.
const RELAPSES_MAX: u64 = 1;
/// A copy that ends within so many rounds has had too little time to show that nothing succeeds.
pub(super) const ROUNDS_MIN: u64 = 3;

/// How a client was served, from worst to best.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Served {
    Never,
    /// The copy came to its limit too soon.
    Unknown,
    Sometimes,
    Steadily,
}

/// What a trial has shown.
pub(super) struct Evidence {
    /// What the lesson calls the request, and its success.
    pub noun: Text,
    pub verb: Text,
    /// When the copies set out, and for how long what they show holds.
    pub from: Micros,
    pub span: Micros,
    /// The clients that were tried, each with its best result.
    pub clients: Vec<(NodeId, Served)>,
    /// The lesson's sentences on the first copy in which nothing succeeded.
    pub obstacle: Option<Text>,
}

impl Evidence {
    /// `None` if no client could send the request.
    pub fn best(&self) -> Option<Served> {
        self.clients.iter().map(|(_, served)| *served).max()
    }

    /// The clients that were served like this.
    pub fn served(&self, how: Served) -> impl Iterator<Item = NodeId> {
        self.clients.iter().filter(move |(_, served)| *served == how).map(|(id, _)| *id)
    }

    pub(crate) fn is_fresh_at(&self, now: Micros) -> bool {
        (self.from..=self.from + Micros(self.span.0 / 2)).contains(&now)
    }
}

/// A client, and the index of a request among those that it can try.
type Sender = (NodeId, usize);

/// One copy, and what its sender has had from it.
struct Attempt {
    future: Future,
    sender: Sender,
    intervals_begun: u64,
    tally: Tally,
}

#[derive(Default)]
struct Tally {
    records_read: u32,
    /// The numbers of the client's requests that began on the copy.
    begun: Vec<u64>,
    sent: u64,
    successes: u64,
    sent_at_last_success: u64,
    /// The requests that have failed since the first success.
    relapses: u64,
}

pub(super) struct Trial {
    request: Box<dyn AnyTrialRequest>,
    start: Session,
    /// In reverse order.
    waiting: Vec<Sender>,
    attempt: Option<Attempt>,
    pub evidence: Evidence,
}

impl Trial {
    /// A trial from the run's present. `None` if the lesson has no trial request.
    pub fn new(run: &Session) -> Option<Self> {
        let request = run.state.world.trial_request()?;
        let ([noun, verb], from, span) = (request.noun_and_verb(), run.now, run.span());
        let waiting = senders(run, &*request).into_iter().rev().collect();
        let evidence = Evidence { noun, verb, from, span, clients: Vec::new(), obstacle: None };
        Some(Self { request, start: run.fork(), waiting, attempt: None, evidence })
    }

    /// Plays the copies, until that is done or it is `time_to_stop`. Returns whether it is done.
    pub fn work(&mut self, time_to_stop: &dyn Fn() -> bool) -> bool {
        while let Some(mut attempt) = self.attempt.take().or_else(|| self.next_attempt()) {
            match attempt.play(&*self.request, &self.start, time_to_stop) {
                Halt::Interrupted => {
                    self.attempt = Some(attempt);
                    return false;
                }
                _ => self.judge(&attempt),
            }
        }
        true
    }

    fn next_attempt(&mut self) -> Option<Attempt> {
        let (sender, tally) =
            (self.waiting.pop()?, Tally { records_read: self.start.state.at.records, ..Tally::default() });
        Some(Attempt { future: Future::new(self.start.fork()), sender, intervals_begun: 0, tally })
    }

    fn judge(&mut self, Attempt { future, sender: (client, _), tally, .. }: &Attempt) {
        let (evidence, played) = (&mut self.evidence, future.run.now - self.start.now);
        let is_lasting = tally.sent_at_last_success + STEADY_SUCCESSES > tally.sent && tally.relapses <= RELAPSES_MAX;
        let served = match tally.successes {
            0 if played.0 < ROUNDS_MIN * self.start.round().0 => Served::Unknown,
            0 => Served::Never,
            successes if successes >= STEADY_SUCCESSES.min(tally.sent) && is_lasting => Served::Steadily,
            _ => Served::Sometimes,
        };
        evidence.span = evidence.span.min(rounded_down(Micros(played.0 * 2 / 3)));
        if served == Served::Never && evidence.obstacle.is_none() {
            let read = |lang| self.request.obstacle([&self.start.state, &future.run.state], future.run.trace(), lang);
            evidence.obstacle = read(Lang::En).zip(read(Lang::Zh)).map(|(en, zh)| Text::made(en, zh));
        }
        match evidence.clients.iter_mut().find(|(id, _)| id == client) {
            Some((_, best)) => *best = served.max(*best),
            None => evidence.clients.push((*client, served)),
        }
    }
}

impl Attempt {
    fn play(&mut self, request: &dyn AnyTrialRequest, start: &Session, time_to_stop: &dyn Fn() -> bool) -> Halt {
        let ((client, index), interval) = (self.sender, (start.span().0 * 3 / 2).div_ceil(INTERVALS));
        // An event does not say which request it serves, so those that were under way get a round to end.
        let events_count_from = start.now + start.round();
        loop {
            let until = start.now + Micros(interval * self.intervals_begun);
            let mut read = |run: &Session| self.tally.read(run, request, client, events_count_from);
            let halt = self.future.play_until(until, time_to_stop, &mut read);
            if halt != Halt::Arrived || self.intervals_begun == INTERVALS {
                return halt;
            }
            let run = &mut self.future.run;
            // The request is looked up again, since a write may need a new value each time.
            let next = request.requests(&run.state).into_iter().filter(|(id, _)| *id == client).nth(index);
            if let Some((_, payload)) = next.filter(|_| self.intervals_begun < REQUESTS) {
                self.tally.sent += u64::from(run.inject(Input::Request(client, payload)).is_ok());
                self.tally.read(run, request, client, events_count_from);
            }
            self.intervals_begun += 1;
        }
    }
}

impl Tally {
    /// Reads the records of the last step.
    fn read(&mut self, run: &Session, request: &dyn AnyTrialRequest, client: NodeId, events_count_from: Micros) {
        for id in core::mem::replace(&mut self.records_read, run.state.at.records)..run.state.at.records {
            let is_success = match request.sign(&run.state, run.trace(), RecordId(id)) {
                Some(Sign::Begun(by, op)) if by == client => {
                    self.begun.push(op);
                    false
                }
                Some(Sign::Ended { client: of, op, is_success }) if of == client && self.begun.contains(&op) => {
                    self.relapses += u64::from(!is_success && self.successes > 0);
                    is_success
                }
                Some(Sign::Served) if run.now >= events_count_from => {
                    // No event tells of a failure, but each request that was sent between two successes was one.
                    let failed = self.sent.saturating_sub(self.sent_at_last_success + 1);
                    self.relapses += if self.successes > 0 { failed } else { 0 };
                    true
                }
                _ => false,
            };
            if is_success {
                (self.successes, self.sent_at_last_success) = (self.successes + 1, self.sent);
            }
        }
    }
}

/// The requests to try. Clients whose links to the servers differ come first, so that each side of a partition is tried.
fn senders(run: &Session, request: &dyn AnyTrialRequest) -> Vec<Sender> {
    let (world, network) = (&run.state.world, run.state.world.network());
    let mut requests = request.requests(&run.state);
    requests.retain(|(id, payload)| run.is_running(*id) && world.check(&Input::Request(*id, payload.clone())).is_ok());
    let links = |from, to| (network.cut(from, to).is_some(), network.settings(from, to));
    let are_alike = |one, other| {
        let mut servers = world.ids().filter(|id| world.is_server(*id));
        servers.all(|id| (links(one, id), links(id, one)) == (links(other, id), links(id, other)))
    };
    let mut clients = Vec::new();
    for (may_be_alike, clients_max) in [(false, COPIES_MAX), (true, ALIKE_CLIENTS_MAX)] {
        for (id, _) in &requests {
            let is_new = |known: &NodeId| known != id && (may_be_alike || !are_alike(*known, *id));
            if clients.len() < clients_max && clients.iter().all(is_new) {
                clients.push(*id);
            }
        }
    }
    let pairs = (0..COPIES_MAX).flat_map(|index| clients.iter().map(move |id| (*id, index)));
    let exists = |(client, index): &Sender| requests.iter().filter(|(id, _)| id == client).count() > *index;
    pairs.filter(exists).take(COPIES_MAX).collect()
}
