//! An adversary that provokes stale reads. It has a leader replaced without knowing it, and reads from that leader just
//! after its successor has confirmed a write. `Phase` lists the steps.
//!
//! The network is so fast that the election, the write and the read fit into any useful lease. No timer fires early and
//! no clock jumps, so a lease that the followers respect is safe. In a protocol without leaders, the first server to
//! answer is treated as the leader.
//!
//! Servers are addressed by their offset from the old leader. Of five, 0 and 1 are the leader's minority, 2 and 3 are
//! the voters, and 4 is the rival: the follower that is meant to succeed it.

use super::{AFTER_ANSWER, HOP, Hunter, OPENING, SLOW, Step, chance, crash_and_restart, duplicate_and_hold, pick_one};
use core::ops::Range;
use engine::explore::Planned;
use engine::sim::{Input, Latency, LinkChange, LinkTo, MessageFault, MessageId, Micros, NodeId, Random};
use std::collections::BTreeMap;

/// A run is given up after so many messages between servers, since some programs send as fast as the network delivers.
const MESSAGES_MAX: usize = 600;
/// How long the last reads are given. A read may wait for a heartbeat.
const READING: Micros = Micros::from_ms(100);

/// The chance that the first request is a read rather than a write.
const OPENING_READ_PERCENT: u64 = 30;
/// The chance that the leader loses only the rival at first, rather than its whole majority.
const RIVAL_FIRST_PERCENT: u64 = 70;
/// The chances that the rival's requests for votes are delayed, and otherwise that its voters restart.
const DELAY_PERCENT: u64 = 40;
const RESTART_PERCENT: u64 = 40;
const READS_SUCCESSOR_PERCENT: u64 = 35;
/// The values that are written through the old leader and through its successor.
const OLD_VALUE: i16 = 1;
const NEW_VALUE: i16 = 2;

/// The indexes of the three clients. Each asks the server that answered it last, so each keeps to one server.
const OLD_CLIENT: u16 = 0;
const WRITER: u16 = 1;
const SPARE_CLIENT: u16 = 2;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    /// Nobody leads yet.
    Starting,
    /// The leader has a request to answer.
    Serving,
    /// Since then one follower, the rival, hears nothing from the leader. The others still renew its lease.
    RivalCutOff(Micros),
    /// A majority hears nothing from the old leader, and can elect a successor.
    Vacant,
    /// This successor has a write to confirm.
    Writing(NodeId),
    /// The last reads are given until then.
    Reading(Micros),
    Done,
}

pub struct Takeover {
    random: Random,
    servers: u16,
    /// The leader that is replaced.
    old_leader: NodeId,
    phase: Phase,
    /// Whether the successor is read before it has written, when it may not know what is committed.
    reads_successor: bool,
    /// A held copy of one reply of each follower to the old leader.
    replies: BTreeMap<NodeId, MessageId>,
    messages: usize,
}

impl Takeover {
    pub fn new(mut random: Random, servers: u16) -> Self {
        Self {
            old_leader: NodeId(random.below(servers.into()) as u16),
            reads_successor: chance(&mut random, READS_SUCCESSOR_PERCENT),
            random,
            servers,
            phase: Phase::Starting,
            replies: BTreeMap::new(),
            messages: 0,
        }
    }

    fn minority_size(&self) -> u16 {
        self.servers / 2
    }

    fn rival_offset(&self) -> u16 {
        self.servers - 1
    }

    /// The server at this offset from the old leader.
    fn server(&self, offset: u16) -> NodeId {
        NodeId((self.old_leader.0 + offset) % self.servers)
    }

    fn client(&self, offset: u16) -> NodeId {
        NodeId(self.servers + offset)
    }

    /// Separates the servers at these offsets from the old leader's minority. Their links towards it are only slowed,
    /// since a cut would lose the held replies.
    fn separate(&self, offsets: Range<u16>) -> Vec<Input> {
        let mut inputs = Vec::new();
        for inside in (0..self.minority_size()).map(|offset| self.server(offset)) {
            for outside in offsets.clone().map(|offset| self.server(offset)) {
                inputs.push(Input::Cut(inside, outside));
                inputs.push(Input::Link(LinkTo::OneWay(outside, inside), LinkChange::Latency(Latency::Fixed(SLOW))));
            }
        }
        inputs
    }

    fn begin(&mut self, step: &Step<'_>) -> Option<Vec<Planned>> {
        if step.assignment().has_leader() {
            self.old_leader = step.new_leader()?;
        }
        self.phase = Phase::Serving;
        let client = self.client(OLD_CLIENT);
        Some(vec![match chance(&mut self.random, OPENING_READ_PERCENT) {
            true => step.read(OPENING, client, self.old_leader),
            false => step.write(OPENING, client, self.old_leader, OLD_VALUE),
        }])
    }

    fn keep_reply(&mut self, step: &Step<'_>) -> Option<Vec<Planned>> {
        let reply = step.reply().filter(|it| it.to == self.old_leader && !self.replies.contains_key(&it.from))?;
        self.replies.insert(reply.from, reply.id);
        Some(step.at_once(duplicate_and_hold(reply.id).into()))
    }

    /// The first request is answered, and the leader loses the rival or its whole majority.
    fn cut_off_leader(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let (leader, rival) = (step.current_leader(), self.rival_offset());
        self.old_leader = leader.unwrap_or(self.old_leader);
        let elects_leaders = leader.is_some() || step.assignment().has_leader();
        if elects_leaders && chance(&mut self.random, RIVAL_FIRST_PERCENT) {
            self.phase = Phase::RivalCutOff(step.world.now());
            return step.at_once(self.separate(rival..self.servers));
        }
        self.phase = Phase::Vacant;
        let mut acts = step.at_once(self.separate(self.minority_size()..self.servers));
        if !elects_leaders {
            acts.push(self.write(step, AFTER_ANSWER, self.server(rival)));
        }
        acts
    }

    /// Once the rival asks for votes, separates the voters from the leader too. A voter may refuse while it has
    /// recently heard from a leader. So some runs restart the voters, and some delay the request, by less than the
    /// rival's timeout.
    fn help_rival(&mut self, step: &Step<'_>, since: Micros) -> Option<Vec<Planned>> {
        let (rival, voters) = (self.server(self.rival_offset()), self.minority_size()..self.rival_offset());
        step.broadcast().filter(|it| it.from == rival)?;
        self.phase = Phase::Vacant;
        let mut inputs = self.separate(voters.clone());
        let voters = Vec::from_iter(voters.map(|offset| self.server(offset)));
        if chance(&mut self.random, DELAY_PERCENT) {
            let delay = MessageFault::Delay(self.random.span(HOP, step.world.now() - since));
            inputs.extend(step.sent().filter(|it| voters.contains(&it.to)).map(|it| Input::Message(it.id, delay)));
        } else if chance(&mut self.random, RESTART_PERCENT) {
            inputs.extend(voters.into_iter().flat_map(crash_and_restart));
        }
        Some(step.at_once(inputs))
    }

    fn send_requests_to_successor(&mut self, step: &Step<'_>) -> Option<Vec<Planned>> {
        let new = step.new_leader().or_else(|| step.current_leader()).filter(|it| *it != self.old_leader)?;
        if !self.reads_successor {
            return Some(vec![self.write(step, HOP, new)]);
        }
        // The read starts at once, or two round trips later, when the successor has heard from its followers.
        let after = Micros(pick_one(&mut self.random, &[1, 4 * HOP.0]));
        let read = step.read(after, self.client(SPARE_CLIENT), new);
        Some(vec![read, self.write(step, after + HOP, new)])
    }

    fn write(&mut self, step: &Step<'_>, after: Micros, new: NodeId) -> Planned {
        self.phase = Phase::Writing(new);
        step.write(after, self.client(WRITER), new, NEW_VALUE)
    }

    /// Reads from the old leader and from a follower. The held replies reach that leader just before or after the read.
    fn read(&mut self, step: &Step<'_>, new: NodeId) -> Vec<Planned> {
        let now = step.world.now();
        self.phase = Phase::Reading(now + READING);
        let mut acts = vec![step.read(HOP, self.client(OLD_CLIENT), self.old_leader)];
        if !self.reads_successor {
            // The first server after the old leader that is not the successor.
            let follower = self.server(if self.server(1) == new { 2 } else { 1 });
            acts.push(step.read(HOP, self.client(SPARE_CLIENT), follower));
        }
        // The read arrives in two hops. The replies come one hop earlier or, twice as often, one hop later.
        let at = now + Micros(HOP.0 * pick_one(&mut self.random, &[1, 3, 3]));
        acts.extend(self.replies.values().map(|id| Planned::once(at, Input::Message(*id, MessageFault::DeliverNow))));
        acts
    }
}

impl Hunter for Takeover {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        self.messages += usize::from(step.heard().is_some());
        match self.phase {
            Phase::Starting => self.begin(step).unwrap_or_default(),
            Phase::Serving if step.answerer().is_some() => self.cut_off_leader(step),
            Phase::Serving => self.keep_reply(step).unwrap_or_default(),
            Phase::RivalCutOff(since) => self.help_rival(step, since).unwrap_or_default(),
            Phase::Vacant => self.send_requests_to_successor(step).unwrap_or_default(),
            Phase::Writing(new) if step.answered_client() == Some(self.client(WRITER)) => self.read(step, new),
            Phase::Reading(until) if step.world.now() > until => {
                self.phase = Phase::Done;
                Vec::new()
            }
            Phase::Writing(_) | Phase::Reading(_) | Phase::Done => Vec::new(),
        }
    }

    fn is_done(&self) -> bool {
        self.phase == Phase::Done || self.messages > MESSAGES_MAX
    }
}
