//! Looks for what is stuck although new requests succeed: a request that gets no answer even if it is repeated, and a
//! promise of progress that is overdue. Like the trial, it plays copies of the run for one and a half spans.

use super::outcome::latest_requests;
use super::trial::{INTERVALS, REQUESTS, ROUNDS_MIN};
use crate::session::api::history::Outcome;
use crate::session::api::views::PropertyView;
use crate::session::run::future::{Future, Halt};
use crate::session::run::session::Session;
use crate::session::world::trace::AnyEvent;
use engine::checks::{Kind, Verdict};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeId, RecordId};

/// How many clients have their last request tried.
const REPEATS_MAX: usize = 2;

/// What the copies have shown.
#[derive(Default)]
pub(super) struct Stuck {
    /// A client, and the record of its request.
    pub unanswered: Option<(NodeId, RecordId)>,
    /// The name of a property.
    pub overdue: Option<Text>,
}

impl Stuck {
    pub fn is_any(&self) -> bool {
        self.unanswered.is_some() || self.overdue.is_some()
    }
}

enum Suspect {
    /// A client's last request, which is open or was given up.
    Request { client: NodeId, invoked: RecordId, is_waiting: bool },
    /// The promises that are pending long after the last fault.
    Promises(Vec<PropertyView>),
}

/// One copy of the run, on which a suspicion is tried.
struct Probe {
    suspect: Suspect,
    future: Future,
    intervals_begun: u64,
    records_read: u32,
}

pub(super) struct Probes {
    pub from: Micros,
    span: Micros,
    /// A shorter copy shows nothing.
    played_min: Micros,
    waiting: Vec<Probe>,
    pub stuck: Stuck,
}

impl Probes {
    pub fn new(run: &Session) -> Self {
        let probe = |suspect, future| Probe { suspect, future, intervals_begun: 0, records_read: run.record_count() };
        let mut waiting = Vec::new();
        let promises = long_pending(run);
        if !promises.is_empty() {
            waiting.push(probe(Suspect::Promises(promises), Future::monitored(run.fork())));
        }
        let mut clients = Vec::new();
        for request in latest_requests(run, Lang::En).iter().rev() {
            let is_last = !clients.contains(&request.client);
            clients.push(request.client);
            if !is_last || matches!(request.outcome, Outcome::Answered(_)) || waiting.len() > REPEATS_MAX {
                continue;
            }
            let (client, invoked) = (request.client, request.invoked.record);
            let mut probe = probe(
                Suspect::Request { client, invoked, is_waiting: request.outcome == Outcome::Pending },
                Future::new(run.fork()),
            );
            let Some(payload) = run.trace().payload(invoked) else { continue };
            if run.is_running(client) && probe.future.run.inject(Input::Request(client, payload)).is_ok() {
                waiting.push(probe);
            }
        }
        let played_min = Micros(ROUNDS_MIN * run.round().0);
        Self { from: run.now, span: run.span(), played_min, waiting, stuck: Stuck::default() }
    }

    /// Plays the copies, until that is done or it is `time_to_stop`. Returns whether it is done.
    pub fn work(&mut self, time_to_stop: &dyn Fn() -> bool) -> bool {
        while let Some(mut probe) = self.waiting.pop() {
            if self.play(&mut probe, time_to_stop) == Halt::Interrupted {
                self.waiting.push(probe);
                return false;
            }
            if probe.is_cleared() || probe.future.run.now < self.from + self.played_min {
                continue;
            }
            match probe.suspect {
                // A client may ignore a request that it cannot make now.
                Suspect::Request { is_waiting: false, .. } => {}
                Suspect::Request { client, invoked, .. } => self.stuck.unanswered = Some((client, invoked)),
                Suspect::Promises(promises) => self.stuck.overdue = promises.into_iter().next().map(|it| it.name),
            }
        }
        true
    }

    fn play(&self, probe: &mut Probe, time_to_stop: &dyn Fn() -> bool) -> Halt {
        let interval = (self.span.0 * 3 / 2).div_ceil(INTERVALS);
        loop {
            let until = self.from + Micros(interval * probe.intervals_begun);
            let halt = probe.future.play_until(until, time_to_stop, &mut |_| ());
            if halt != Halt::Arrived || probe.intervals_begun == INTERVALS || probe.is_cleared() {
                return halt;
            }
            if matches!(probe.suspect, Suspect::Promises(_)) && probe.intervals_begun < REQUESTS {
                send_next(&mut probe.future.run, probe.intervals_begun as usize);
            }
            probe.intervals_begun += 1;
        }
    }
}

/// Many promises are kept only by serving a request, so the copy gets requests from all over the lesson's list.
fn send_next(run: &mut Session, turn: usize) {
    let mut requests = run.requests();
    let stride = requests.len().div_ceil(REQUESTS as usize);
    if let Some(index) = (turn * stride).checked_rem(requests.len()) {
        let choice = requests.swap_remove(index);
        // A client that is down refuses it.
        let _ = run.inject(Input::Request(choice.node, choice.request));
    }
}

impl Probe {
    /// Reads the copy as far as it has come. Returns whether that refutes the suspicion.
    fn is_cleared(&mut self) -> bool {
        let run = &self.future.run;
        match &mut self.suspect {
            Suspect::Promises(promises) => {
                let pending = pending(run);
                promises.retain(|promise| pending.iter().any(|it| it.id == promise.id));
                promises.is_empty()
            }
            Suspect::Request { client, is_waiting, .. } => {
                for record in run.trace().range(self.records_read, run.record_count()) {
                    match record.what {
                        AnyEvent::Replied { client: to, is_answered: true, .. } if to == *client => return true,
                        AnyEvent::Invoked { client: by, .. } if by == *client => *is_waiting = true,
                        _ => {}
                    }
                    self.records_read = record.id.0 + 1;
                }
                false
            }
        }
    }
}

fn pending(run: &Session) -> Vec<PropertyView> {
    let mut views = run.properties();
    views.retain(|it| it.kind == Kind::Eventually && it.verdict == Verdict::Pending);
    views
}

/// The promises of progress that are pending, if the last fault or repair is half a span ago.
fn long_pending(run: &Session) -> Vec<PropertyView> {
    let script = &run.branch().script;
    let done = &script.0[..script.count_before(run.state.at.steps)];
    let last = done.iter().rfind(|act| !matches!(act.input, Input::Request(..)));
    if last.is_some_and(|act| act.at + Micros(run.span().0 / 2) <= run.now) { pending(run) } else { Vec::new() }
}
