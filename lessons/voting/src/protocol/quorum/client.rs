//! Clients (Gifford 1979): they inquire, ask, count votes and decide.

use super::{Decision, Disk, Message, Note, Quorum, Reply, Request, Timer, Variant, Version};
use engine::sim::{Cx, NodeId};

/// How often a client asks before it gives up.
pub const ATTEMPTS_MAX: u32 = 8;
/// The largest number of requests that wait in a client.
pub const QUEUE_MAX: usize = 32;

/// A representative's answer to an inquiry.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Answer {
    /// The representative.
    pub from: NodeId,
    pub version: Version,
    pub value: u64,
}

/// How far a request got.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub enum Phase {
    /// Until r votes have answered.
    Inquiring(Vec<Answer>),
    /// Until w votes agree, or can no longer.
    Asking {
        /// The version that the update makes.
        version: Version,
        value: u64,
        /// The representatives that agreed.
        agreed: Vec<NodeId>,
        /// The representatives that refused.
        refused: Vec<NodeId>,
    },
}

/// A client's request in progress.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Waiting {
    /// Its number.
    pub op: u64,
    pub request: Request,
    /// How often it has asked in this phase.
    pub attempts: u32,
    /// How far it got.
    pub phase: Phase,
}

/// Volatile state of a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// The request in progress.
    pub waiting: Option<Waiting>,
    /// The requests queued behind it.
    pub queue: Vec<Request>,
    /// The votes that it last learned the current version from, kept only for display.
    pub learned: Tally,
    /// The votes that its last update passed with, kept only for display.
    pub passed: Tally,
}

/// The votes that formed a read quorum or a write quorum.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Tally {
    /// The version that was learned, or passed.
    pub version: Version,
    /// The representatives that answered or agreed.
    pub from: Vec<NodeId>,
}

impl Quorum {
    /// Starts a user's request at once if the client is idle, and queues it otherwise.
    pub(super) fn on_user_request(&self, client: &mut Client, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        if client.waiting.is_none() {
            self.begin(client, disk, request, cx);
        } else if client.queue.len() < QUEUE_MAX {
            client.queue.push(request);
        } else {
            cx.note(Note::QueueFull);
        }
    }

    fn begin(&self, client: &mut Client, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        // Written to disk first, so that request numbers are never reused.
        disk.ops += 1;
        let waiting = Waiting { op: disk.ops, request, attempts: 0, phase: Phase::Inquiring(Vec::new()) };
        cx.invoke(waiting.op, request);
        self.ask_rest(client.waiting.insert(waiting), cx);
    }

    /// Asks everyone who has not answered in this phase.
    fn ask_rest(&self, waiting: &mut Waiting, cx: &mut Cx<Self>) {
        waiting.attempts += 1;
        let op = waiting.op;
        for id in self.representative_ids() {
            match &waiting.phase {
                Phase::Inquiring(answers) if !answers.iter().any(|answer| answer.from == id) => {
                    cx.send(id, Message::Inquire { op });
                }
                Phase::Asking { version, value, agreed, refused }
                    if !agreed.contains(&id) && !refused.contains(&id) =>
                {
                    let (version, value) = (*version, *value);
                    cx.send(id, Message::Ask { op, version, value });
                }
                _ => {}
            }
        }
        cx.arm(Timer::Retry, self.retry);
    }

    pub(super) fn on_answer(
        &self,
        client: &mut Client,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) {
        match *message {
            Message::Have { op, version, value } => {
                let answer = Answer { from, version, value };
                self.on_have(client, disk, (op, answer), cx);
            }
            Message::Agree { op } | Message::Refuse { op } => {
                let agrees = matches!(message, Message::Agree { .. });
                self.on_vote(client, disk, (op, from, agrees), cx);
            }
            Message::Doubt { op } => tell_what_came(client, disk, from, op, cx),
            // A locked representative is asked again later. The other messages are for
            // representatives only.
            Message::Locked { .. }
            | Message::Inquire { .. }
            | Message::Ask { .. }
            | Message::Execute { .. }
            | Message::Abandon { .. } => {}
        }
    }

    fn on_have(&self, client: &mut Client, disk: &mut Disk, (op, answer): (u64, Answer), cx: &mut Cx<Self>) {
        let Some(waiting) = client.waiting.as_mut().filter(|waiting| waiting.op == op) else {
            return;
        };
        let Phase::Inquiring(answers) = &mut waiting.phase else {
            return;
        };
        if answers.iter().any(|known| known.from == answer.from) {
            return;
        }
        answers.push(answer);
        let votes = self.votes_of(answers.iter().map(|answer| answer.from));
        if votes < self.r() {
            return;
        }
        let current = answers.iter().max_by_key(|answer| answer.version);
        let (version, value) = current.map_or((0, 0), |answer| (answer.version, answer.value));
        cx.note(Note::Knows { version, votes });
        client.learned = Tally { version, from: answers.iter().map(|answer| answer.from).collect() };
        match waiting.request {
            Request::Read => self.finish(client, disk, Reply::Value(version, value), cx),
            Request::Add(more) => {
                waiting.attempts = 0;
                waiting.phase = Phase::Asking {
                    version: version + 1,
                    value: value.saturating_add(u64::from(more)),
                    agreed: Vec::new(),
                    refused: Vec::new(),
                };
                self.ask_rest(waiting, cx);
            }
        }
    }

    fn on_vote(
        &self,
        client: &mut Client,
        disk: &mut Disk,
        (op, from, agrees): (u64, NodeId, bool),
        cx: &mut Cx<Self>,
    ) {
        let current = client.waiting.as_mut().filter(|waiting| waiting.op == op);
        let Some(Phase::Asking { version, value, agreed, refused }) = current.map(|waiting| &mut waiting.phase) else {
            if agrees {
                // It agreed too late to count, but still needs to learn the outcome.
                tell_what_came(client, disk, from, op, cx);
            }
            return;
        };
        if agreed.contains(&from) || refused.contains(&from) {
            return;
        }
        if agrees {
            agreed.push(from);
        } else {
            refused.push(from);
        }
        let (version, value) = (*version, *value);
        let votes = self.votes_of(agreed.iter().copied());
        let possible = self.votes_all() - self.votes_of(refused.iter().copied());
        if votes >= self.w() {
            // The update passes here and now, on disk before anyone executes it.
            disk.passed.push(Decision { op, version, value });
            client.passed = Tally { version, from: agreed.clone() };
            cx.note(Note::Passed { op, version, value, votes });
            for id in self.representative_ids() {
                cx.send(id, Message::Execute { op, version, value });
            }
            self.finish(client, disk, Reply::Passed(version, value), cx);
        } else if possible < self.w() {
            self.abandon(client, disk, op, Reply::Refused, cx);
        }
    }

    fn abandon(&self, client: &mut Client, disk: &mut Disk, op: u64, reply: Reply, cx: &mut Cx<Self>) {
        cx.note(Note::Abandoned { op });
        for id in self.representative_ids() {
            cx.send(id, Message::Abandon { op });
        }
        self.finish(client, disk, reply, cx);
    }

    fn finish(&self, client: &mut Client, disk: &mut Disk, reply: Reply, cx: &mut Cx<Self>) {
        if let Some(waiting) = client.waiting.take() {
            cx.reply(waiting.op, reply);
        }
        cx.disarm(Timer::Retry);
        if !client.queue.is_empty() {
            let next = client.queue.remove(0);
            self.begin(client, disk, next, cx);
        }
    }

    pub(super) fn on_retry(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::SilenceAgrees) {
            self.count_the_silent(client, disk, cx);
        }
        let Some(waiting) = &mut client.waiting else {
            return;
        };
        if waiting.attempts < ATTEMPTS_MAX {
            self.ask_rest(waiting, cx);
            return;
        }
        let op = waiting.op;
        match waiting.phase {
            Phase::Inquiring(_) => self.finish(client, disk, Reply::TooFew, cx),
            Phase::Asking { .. } => self.abandon(client, disk, op, Reply::TooFew, cx),
        }
    }

    /// Counts every representative that has not voted on the update as agreeing.
    fn count_the_silent(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Some(op) = client.waiting.as_ref().map(|waiting| waiting.op) else {
            return;
        };
        let is_asking = |client: &Client| {
            let waiting = client.waiting.as_ref().filter(|waiting| waiting.op == op);
            waiting.is_some_and(|waiting| matches!(waiting.phase, Phase::Asking { .. }))
        };
        for id in self.representative_ids() {
            if is_asking(client) {
                self.on_vote(client, disk, (op, id, true), cx);
            }
        }
    }
}

/// Tells a representative the outcome of an update. It passed if it is recorded on disk; otherwise
/// it is either still open or has failed for good.
fn tell_what_came(client: &Client, disk: &Disk, to: NodeId, op: u64, cx: &mut Cx<Quorum>) {
    if client.waiting.as_ref().is_some_and(|waiting| waiting.op == op) {
        return;
    }
    let passed = disk.passed.iter().find(|decision| decision.op == op);
    cx.send(
        to,
        match passed {
            Some(&Decision { version, value, .. }) => Message::Execute { op, version, value },
            None => Message::Abandon { op },
        },
    );
}
