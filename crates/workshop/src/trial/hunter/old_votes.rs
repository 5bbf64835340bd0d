//! An adversary for Paxos, which scripts three ballots.
//!
//! Three proposers take turns. The first leaves votes on a minority, the second has another value chosen, and the third
//! hears of both. Only the rule "take the vote of the highest ballot" then finds the chosen value.
//!
//! As in [`super::ballots`], the first type of message that goes to several servers is taken for "prepare", and the second
//! for "accept". All other messages are lost, except those to the proposer.

use super::{HOP, Hunter, OPENING, Sent, Step, crash_and_restart};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId, Random};

/// The most acts in a run. Shrinking has to try each, and a link holds them all.
const ACTS_MAX: usize = 80;
/// A turn ends so long after its accepts were sent. By then its client has any answer.
const FINISHING: Micros = Micros(5 * HOP.0);
const PREPARE: usize = 0;
const ACCEPT: usize = 1;

/// The servers of one ballot, as indexes into a shuffled list. A proposer always hears itself.
struct Turn {
    proposer: usize,
    /// The servers that its prepares reach.
    promisers: &'static [usize],
    /// The servers that its accepts reach.
    voters: &'static [usize],
}

/// With five servers: the last proposer hears of two old votes, and of one for the chosen value.
const OUTNUMBERED: [Turn; 3] = [
    Turn { proposer: 0, promisers: &[1, 2], voters: &[1] },
    Turn { proposer: 4, promisers: &[2, 3], voters: &[2, 3] },
    Turn { proposer: 1, promisers: &[0, 2], voters: &[0, 2] },
];

/// With three servers: the last proposer hears of the chosen value only from one that voted for the old value first.
const OVERWRITTEN: [Turn; 3] = [
    Turn { proposer: 0, promisers: &[1], voters: &[] },
    Turn { proposer: 2, promisers: &[1], voters: &[0] },
    Turn { proposer: 1, promisers: &[0], voters: &[0] },
];

pub struct OldVotes {
    turns: &'static [Turn; 3],
    servers: Vec<NodeId>,
    values: Vec<i16>,
    /// The index of the present turn, and of its client; `None` before the first.
    turn: Option<usize>,
    /// When the present turn ends, once its accepts are sent.
    ends_at: Option<Micros>,
    /// The types that went to several servers, in order.
    kinds: Vec<String>,
    acts: usize,
}

fn shuffled<T>(mut items: Vec<T>, random: &mut Random) -> Vec<T> {
    for last in 1..items.len() {
        items.swap(last, random.below(last as u64 + 1) as usize);
    }
    items
}

impl OldVotes {
    pub fn new(mut random: Random, servers: u16) -> Self {
        Self {
            turns: if servers < 5 { &OVERWRITTEN } else { &OUTNUMBERED },
            servers: shuffled((0..servers).map(NodeId).collect(), &mut random),
            values: shuffled(vec![3, 5, 7], &mut random),
            turn: None,
            ends_at: None,
            kinds: Vec::new(),
            acts: 0,
        }
    }

    fn client(&self, turn: usize) -> NodeId {
        NodeId((self.servers.len() + turn) as u16)
    }

    fn begin(&mut self, index: usize, step: &Step<'_>) -> Vec<Planned> {
        self.turn = Some(index);
        self.ends_at = None;
        let ask =
            |turn: &Turn| step.write(OPENING, self.client(index), self.servers[turn.proposer], self.values[index]);
        Vec::from_iter(self.turns.get(index).map(ask))
    }

    /// The index of a message's type among the broadcast types: `PREPARE`, `ACCEPT`, or a later one.
    fn phase(&self, sent: &Sent<'_>) -> Option<usize> {
        self.kinds.iter().position(|kind| kind == sent.kind)
    }

    fn arrives(&self, sent: &Sent<'_>, turn: &Turn) -> bool {
        let proposer = self.servers[turn.proposer];
        let reached = match self.phase(sent) {
            Some(PREPARE) => turn.promisers,
            Some(ACCEPT) => turn.voters,
            _ => &[],
        };
        [proposer, sent.from].contains(&sent.to)
            || sent.from == proposer && reached.iter().any(|index| self.servers[*index] == sent.to)
    }

    /// Drops the messages that this turn does not allow. Once the accepts are sent, plans the end of the turn: the
    /// proposer restarts and its client is paused, so that neither retries.
    fn steer(&mut self, index: usize, step: &Step<'_>) -> Vec<Planned> {
        let turn = &self.turns[index];
        let proposer = self.servers[turn.proposer];
        if let Some(sent) = step.broadcast().filter(|it| it.from == proposer && step.world.now() >= OPENING) {
            kit::add_once(&mut self.kinds, sent.kind.to_owned());
        }
        let mut lost = Vec::from_iter(step.sent().filter(|it| !self.arrives(it, turn)).map(|it| it.id));
        // An impatient client must not start a second proposer.
        let others = step.servers().filter(|id| *id != proposer && !step.is_act());
        lost.extend(others.flat_map(|id| step.requests_to(id)).map(|(id, _)| id));
        let mut acts = step.at_once(lost.into_iter().map(|id| Input::Message(id, MessageFault::Drop)).collect());
        if self.ends_at.is_none() && step.sent().any(|it| it.from == proposer && self.phase(&it) == Some(ACCEPT)) {
            let at = step.world.now() + FINISHING;
            self.ends_at = Some(at);
            let silence =
                crash_and_restart(proposer).into_iter().chain([Input::node(self.client(index), NodeFault::Pause)]);
            acts.extend(silence.map(|input| Planned::once(at, input)));
        }
        self.acts += acts.len();
        acts
    }
}

impl Hunter for OldVotes {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        match self.turn {
            None => self.begin(0, step),
            Some(index) if self.ends_at.is_some_and(|at| step.world.now() >= at) => self.begin(index + 1, step),
            Some(index) => self.steer(index, step),
        }
    }

    fn is_done(&self) -> bool {
        self.turn == Some(self.turns.len()) || self.acts > ACTS_MAX
    }
}
