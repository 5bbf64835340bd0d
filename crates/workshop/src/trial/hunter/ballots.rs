//! An adversary for Paxos, which holds the messages of one ballot and delivers them during another.
//!
//! The first type of message that is broadcast is taken for "prepare", and the second for "accept". Acceptors reach
//! only the proposer, and the first server to answer a client is cut off. So the others must find the chosen value
//! again, and a wrong program finds a different one.

use super::{Hunter, Sent, Step};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, NodeId, Random};
use std::collections::BTreeMap;

/// The most acts in a run. Shrinking has to try each, and a link holds them all.
const ACTS_MAX: usize = 80;
/// A probability, in per cent.
const ALWAYS: u64 = 100;

/// Whom a prepare reaches, its sender included.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Reach {
    All,
    BareMajority,
    /// A bare majority until a client is answered, and then one server fewer, whose promises arrive twice.
    TooFew,
}

/// The probability of each fault, in per cent.
#[derive(Copy, Clone, Debug)]
pub struct Odds {
    pub reach: Reach,
    /// A promise is held until its receiver has got a rival's prepare.
    pub overtaken_promise: u64,
    /// A promise is held until its receiver prepares again.
    pub stale_promise: u64,
    /// An accept is held until its receiver has got another.
    pub overtaken_accept: u64,
    /// The reply to an accept is held until its receiver sends accepts again.
    pub stale_accepted: u64,
    /// A reply that is not held arrives twice.
    pub doubled: u64,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    Prepare,
    Accept,
}

/// What a held message waits for at its receiver.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Trigger {
    /// The receiver starts this phase as a proposer.
    Begins(Phase),
    /// The receiver gets another proposer's message of this phase.
    Gets(Phase),
}

pub struct Ballots {
    odds: Odds,
    random: Random,
    /// The types that went to several servers, in order.
    broadcast_kinds: Vec<String>,
    /// The prepares and accepts that have been sent and not yet handled.
    phases: BTreeMap<MessageId, Phase>,
    /// Each held message, with its receiver and the event that releases it.
    held: Vec<(MessageId, NodeId, Trigger)>,
    /// The servers that have answered a client.
    answerers: Vec<NodeId>,
    acts: usize,
}

impl Ballots {
    pub fn new(odds: Odds, random: Random) -> Self {
        Self {
            odds,
            random,
            broadcast_kinds: Vec::new(),
            phases: BTreeMap::new(),
            held: Vec::new(),
            answerers: Vec::new(),
            acts: 0,
        }
    }

    /// Draws whether to inject a fault. Never after the first answer, since the other servers must be able to finish.
    fn draws_fault(&mut self, percent: u64) -> bool {
        self.answerers.is_empty() && self.random.below(100) < percent
    }

    fn reaches_too_few(&self) -> bool {
        self.odds.reach == Reach::TooFew && !self.answerers.is_empty()
    }

    fn hold(&mut self, sent: Sent<'_>, trigger: Trigger) -> MessageFault {
        self.held.push((sent.id, sent.to, trigger));
        MessageFault::Hold
    }

    fn release(&mut self, server: NodeId, trigger: Trigger) -> Vec<Input> {
        let due = self.held.extract_if(.., |(_, to, awaited)| (*to, *awaited) == (server, trigger));
        due.map(|(id, ..)| Input::Message(id, MessageFault::DeliverNow)).collect()
    }

    fn reply_fault(&mut self, sent: Sent<'_>, phase: Phase) -> Option<MessageFault> {
        let odds = self.odds;
        match phase {
            Phase::Prepare if self.draws_fault(odds.overtaken_promise) => Some(self.hold(sent, Trigger::Gets(phase))),
            Phase::Prepare if self.draws_fault(odds.stale_promise) => Some(self.hold(sent, Trigger::Begins(phase))),
            Phase::Accept if self.draws_fault(odds.stale_accepted) => Some(self.hold(sent, Trigger::Begins(phase))),
            Phase::Prepare if self.reaches_too_few() => Some(MessageFault::Duplicate),
            _ => self.draws_fault(odds.doubled).then_some(MessageFault::Duplicate),
        }
    }

    /// An acceptor has handled a proposer's message.
    fn after_acceptor(&mut self, step: &Step<'_>, phase: Phase, proposer: NodeId, acceptor: NodeId) -> Vec<Input> {
        let mut inputs = Vec::new();
        for sent in step.sent().filter(|it| it.to != acceptor) {
            let fault = match sent.to == proposer {
                true => self.reply_fault(sent, phase),
                false => self.draws_fault(ALWAYS).then_some(MessageFault::Drop),
            };
            inputs.extend(fault.map(|fault| Input::Message(sent.id, fault)));
        }
        if proposer != acceptor {
            inputs.extend(self.release(acceptor, Trigger::Gets(phase)));
        }
        inputs
    }

    /// If a server has sent prepares or accepts, drops or holds some, and delivers the messages that waited for that.
    fn after_proposer(&mut self, step: &Step<'_>) -> Vec<Input> {
        if let Some(sent) = step.broadcast() {
            kit::add_once(&mut self.broadcast_kinds, sent.kind.to_owned());
        }
        let mut inputs = Vec::new();
        for (phase, kind) in [Phase::Prepare, Phase::Accept].into_iter().zip(self.broadcast_kinds.clone()) {
            let mut to_acceptors = Vec::from_iter(step.sent().filter(|it| it.kind == kind));
            let Some(proposer) = to_acceptors.first().map(|it| it.from) else {
                continue;
            };
            self.phases.extend(to_acceptors.iter().map(|it| (it.id, phase)));
            to_acceptors.retain(|it| it.to != proposer && !self.answerers.contains(&it.to));
            // With the proposer itself, half of the servers (rounded down) make a bare majority.
            let others_to_reach = step.servers().count() / 2 - usize::from(self.reaches_too_few());
            while phase == Phase::Prepare && self.odds.reach != Reach::All && to_acceptors.len() > others_to_reach {
                let left_out = to_acceptors.remove(self.random.below(to_acceptors.len() as u64) as usize);
                inputs.push(Input::Message(left_out.id, MessageFault::Drop));
            }
            for sent in to_acceptors {
                if phase == Phase::Accept && self.draws_fault(self.odds.overtaken_accept) {
                    inputs.push(Input::Message(sent.id, self.hold(sent, Trigger::Gets(phase))));
                }
            }
            inputs.extend(self.release(proposer, Trigger::Begins(phase)));
        }
        inputs
    }
}

impl Hunter for Ballots {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        if let Some(server) = step.answerer().filter(|it| !self.answerers.contains(it)) {
            self.answerers.push(server);
            return step.isolate(server);
        }
        if step.sent().any(|it| self.answerers.contains(&it.from)) {
            return Vec::new();
        }
        let heard = step.heard().and_then(|(id, from, to)| Some((self.phases.remove(&id)?, from, to)));
        let inputs = match heard {
            Some((phase, proposer, acceptor)) => self.after_acceptor(step, phase, proposer, acceptor),
            None => self.after_proposer(step),
        };
        self.acts += inputs.len();
        step.at_once(inputs)
    }

    fn is_done(&self) -> bool {
        self.answerers.len() > 1 || self.acts > ACTS_MAX
    }
}
