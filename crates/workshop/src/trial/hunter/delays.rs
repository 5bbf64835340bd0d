//! An adversary for Raft that leaves one leader after another behind: it makes the links between a minority with that
//! leader and the other servers very slow.
//!
//! Unlike a partition, that loses nothing, so old messages can be delivered later. Clients reach every server, so logs
//! diverge. The adversary acts on three triggers: a server wins an election, broadcasts on a client's request, or
//! answers a client. It then either leaves that server behind, or may deliver old messages to it. Each run draws its
//! own probabilities, all in per cent.
//!
//! Old messages are those that were slowed, or duplicated and held. To expose stale reads, the adversary also has a
//! client read from the former leader as soon as a new one has answered.

use super::{Hunter, SLOW, Step, chance, crash_and_restart, duplicate_and_hold, pick_one};
use crate::protocol::{Ask, Op};
use crate::trial::LATENCY;
use engine::explore::Planned;
use engine::sim::{Input, Latency, LinkChange, LinkTo, MessageFault, Micros, NodeId, Payload, Random};

/// The most acts in a run. Shrinking has to try each, and a link holds them all.
const ACTS_MAX: usize = 90;
/// The most replies to the leader that are duplicated and held between two releases.
const REPLIES_KEPT: u32 = 2;
/// The chance that a message is held if it is already on a link that becomes slow.
const HOLD_PERCENT: u64 = 80;
/// The chance that a link's oldest message is released rather than a random one.
const OLDEST_PERCENT: u64 = 50;
/// The chance that the links stay as they are during a read from the former leader.
const SPARE_READ_PERCENT: u64 = 80;
/// Divides the chance of a release while old messages would mostly just depose a former leader.
const HARMLESS_DIVISOR: u64 = 5;
/// The triggers are numbered: 0 is a won election, 1 a client's request, and 2 an answer.
const ON_REQUEST: usize = 1;
/// Just over the longest normal round trip. An older message in flight has been slowed or held.
const ROUND_TRIP: Micros = Micros::from_ms(61);

pub struct Delays {
    random: Random,
    /// For each trigger, the chance that the leader is left behind.
    leave_behind_percent: [u64; 3],
    /// For each trigger, the chance that old messages are delivered to the server.
    release_percent: [u64; 3],
    /// The chance that a server restarts when it is left behind.
    restart_percent: u64,
    /// The chance that a duplicate of a message is held for later.
    copy_percent: u64,
    /// The links that are slow now, as (sender, receiver).
    slow: Vec<(NodeId, NodeId)>,
    /// The winner of the last election; `None` once it has been left behind.
    leader: Option<NodeId>,
    /// The last leader that has got a request. Until then, a leader only repeats old answers.
    serving: Option<NodeId>,
    /// The last server that answered a client while it was `serving`.
    answerer: Option<NodeId>,
    /// Until then, a read is on its way to the former leader, and the slow links stay as they are.
    spared_until: Micros,
    /// How many replies to the present leader have been copied, and wait.
    replies: u32,
    acts: usize,
}

impl Delays {
    pub fn new(mut random: Random) -> Self {
        // Each chance is picked from a list, in which a repeated value is likelier.
        let mut draw = |levels: &[u64]| pick_one(&mut random, levels);
        Self {
            leave_behind_percent: [draw(&[0, 0, 50]), draw(&[0, 20, 60]), draw(&[15, 35, 70])],
            release_percent: [draw(&[0, 100]), draw(&[50, 100, 100]), draw(&[0, 50])],
            restart_percent: draw(&[0, 0, 50]),
            copy_percent: draw(&[0, 20, 40]),
            random,
            slow: Vec::new(),
            leader: None,
            serving: None,
            answerer: None,
            spared_until: Micros::ZERO,
            replies: 0,
            acts: 0,
        }
    }

    /// Slows the links between a minority with this server and the rest, and no others.
    fn leave_behind(&mut self, server: NodeId, step: &Step<'_>) -> Vec<Input> {
        let count = step.servers().count() as u16;
        let mut minority = vec![server];
        minority.extend((1..count / 2).map(|_| NodeId(self.random.below(count.into()) as u16)));
        let links = step.servers().flat_map(|from| step.servers().map(move |to| (from, to)));
        let slow = Vec::from_iter(links.filter(|(from, to)| minority.contains(from) != minority.contains(to)));
        let mut inputs = Vec::new();
        // Links that enter the slow set are slowed, and links that leave it get the normal latency back.
        for (links, others, latency) in [(&slow, &self.slow, Latency::Fixed(SLOW)), (&self.slow, &slow, LATENCY)] {
            let changed = links.iter().filter(|it| !others.contains(it));
            inputs.extend(
                changed.map(|(from, to)| Input::Link(LinkTo::OneWay(*from, *to), LinkChange::Latency(latency))),
            );
        }
        for (id, flight) in step.world.in_flight().iter() {
            if slow.contains(&(flight.from, flight.to))
                && flight.leg.until_at < step.world.now() + ROUND_TRIP
                && chance(&mut self.random, HOLD_PERCENT)
            {
                inputs.push(Input::Message(*id, MessageFault::Hold));
            }
        }
        if chance(&mut self.random, self.restart_percent) {
            inputs.extend(crash_and_restart(server));
        }
        self.slow = slow;
        inputs
    }

    /// Delivers one old message of a link: often the oldest, since a later one may tell of a later term.
    fn release(&mut self, link: (NodeId, NodeId), step: &Step<'_>) -> Option<Input> {
        let flights = step.world.in_flight().iter();
        let old = Vec::from_iter(
            flights.filter(|(_, it)| (it.from, it.to) == link && it.leg.from_at + ROUND_TRIP < step.world.now()),
        );
        let index = match chance(&mut self.random, OLDEST_PERCENT) {
            true => 0,
            false => self.random.below(old.len().max(1) as u64) as usize,
        };
        Some(Input::Message(*old.get(index)?.0, MessageFault::DeliverNow))
    }

    /// Holds a duplicate of a reply to the leader, which takes two acts.
    fn copy_reply(&mut self, step: &Step<'_>) -> Option<[Input; 2]> {
        let reply = step.reply().filter(|it| Some(it.to) == self.leader && self.replies < REPLIES_KEPT)?;
        (self.replies, self.acts) = (self.replies + 1, self.acts + 2);
        Some(duplicate_and_hold(reply.id))
    }

    /// Whether old messages are likely to mislead `server` now. For the leader they are, except at requests after its
    /// first answer. For another server they are only during a read from the former leader.
    fn can_be_misled(&self, server: NodeId, trigger: usize, step: &Step<'_>) -> bool {
        if self.leader == Some(server) {
            let has_answered = self.serving == self.answerer;
            !has_answered || trigger != ON_REQUEST
        } else {
            step.world.now() <= self.spared_until
        }
    }

    /// Once a new server has answered, the last client reads from the one that answered before.
    fn read_from_former(&mut self, server: NodeId, step: &Step<'_>) -> Option<Input> {
        let former = self.answerer.replace(server).filter(|it| *it != server)?;
        let ask = Ask { op: Op::Read, value: 0, server: former.0 };
        Some(Input::Request(step.world.ids().last()?, Payload::of(&ask)))
    }
}

impl Hunter for Delays {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let broadcaster_of_request = step.asked().filter(|_| step.broadcast().is_some());
        let triggers = [step.new_leader(), broadcaster_of_request, step.answerer()];
        let Some((trigger, server)) = (0..).zip(triggers).find_map(|(index, it)| Some((index, it?))) else {
            return step.at_once(self.copy_reply(step).into_iter().flatten().collect());
        };
        if trigger == ON_REQUEST && self.leader == Some(server) {
            self.serving = self.leader;
        }
        let answering_leader = step.answerer().filter(|it| Some(*it) == self.serving);
        let read = answering_leader.and_then(|it| self.read_from_former(it, step));
        if read.is_some() && chance(&mut self.random, SPARE_READ_PERCENT) {
            self.spared_until = step.world.now() + ROUND_TRIP + ROUND_TRIP;
        }
        self.leader = step.new_leader().or(self.leader);
        let (others, mut inputs) = (step.servers().filter(|it| *it != server), Vec::new());
        if self.leader == Some(server)
            && step.world.now() > self.spared_until
            && chance(&mut self.random, self.leave_behind_percent[trigger])
        {
            (self.leader, self.replies) = (None, 0);
            inputs = self.leave_behind(server, step);
            inputs.extend(others.filter_map(|other| self.release((server, other), step)));
        } else {
            for sent in step.sent().filter(|it| !self.slow.contains(&(it.from, it.to))) {
                if chance(&mut self.random, self.copy_percent) {
                    inputs.extend(duplicate_and_hold(sent.id));
                }
            }
            let divisor = if self.can_be_misled(server, trigger, step) { 1 } else { HARMLESS_DIVISOR };
            if chance(&mut self.random, self.release_percent[trigger] / divisor) {
                self.replies = 0;
                inputs.extend(others.filter_map(|other| self.release((other, server), step)));
            }
        }
        self.acts += inputs.len();
        let mut acts = step.at_once(inputs);
        acts.extend(read.map(|it| Planned::once(step.world.now() + ROUND_TRIP, it)));
        acts
    }

    fn is_done(&self) -> bool {
        self.acts > ACTS_MAX
    }
}
