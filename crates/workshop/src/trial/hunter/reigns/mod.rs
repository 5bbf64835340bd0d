//! An adversary for Raft that enacts a script (`Story`) of reigns. Each `Reign` says who leads, who votes, and which
//! followers get the leader's entries. The script names servers by parts, A to E, as in a play; `Parts` is a bit set of
//! them. It may also name a kind of message (`Stale`) to hold, and to deliver in a later reign.
//!
//! The chosen server wins its election because it is the only one up until it asks for votes. Its voters restart while
//! that request is on its way. So no timer has to fire early, and no cut loses a held reply.

mod stories;

pub(crate) use stories::LATE_APPEND;
pub(crate) use stories::LATE_VOTE;
pub(crate) use stories::LEFTOVERS;
pub(crate) use stories::LONG_LOG;
pub(crate) use stories::LONG_TAIL;
pub(crate) use stories::MINORITY;
pub(crate) use stories::OVERWRITTEN;
pub(crate) use stories::SHORTENED;
pub use stories::{ANY, FIGURE_8, Story};

use super::{Hunter, Step, duplicate_and_hold};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Power, Random, Target};
use stories::{A, C, NOBODY, Parts, Reign, Stale};

/// A run whose election takes longer is given up. It is shorter than the time after which an answer is due.
const ELECTION_MAX: Micros = Micros::from_s(4);
/// How long a leader waits for a request, or for its followers' replies.
const WAIT_MAX: Micros = Micros::from_ms(700);
/// The next leader stays down until the last messages of the former one are lost.
const INTERREGNUM: Micros = Micros::from_ms(31);
/// So many replies of each follower let a leader bring a short log up to date.
const REPLIES: u32 = 4;
/// The append that is duplicated is one of the first so many of a reign.
const EARLY_APPENDS: u64 = 3;
/// In one reign of so many, held replies arrive at its start rather than after its requests.
const EARLY_REPLIES_ONE_IN: u64 = 4;
/// In one reign of so many, held appends are kept for a later reign rather than delivered at its end.
const KEPT_APPENDS_ONE_IN: u64 = 4;

/// The index of a single part: 0 for A, 1 for B, and so on.
fn index_of(part: Parts) -> usize {
    part.trailing_zeros() as usize
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    /// The next leader is the only server that is up.
    Alone,
    Election,
    /// The leader waits for this many more requests from clients.
    Serving(u32),
    /// The leader replicates its log, until it has got this many more replies.
    Replicating(u32),
    /// These followers' next replies are held.
    Closing(Parts),
    Done,
}

pub struct Reigns {
    random: Random,
    reigns: Vec<Reign>,
    stale: Option<Stale>,
    /// The server of each part.
    cast: Vec<NodeId>,
    reign_index: usize,
    phase: Phase,
    /// When the current phase began, for its timeout.
    since: Micros,
    /// The held messages, each with its receiver.
    held: Vec<(MessageId, NodeId)>,
    /// How many messages of the leader pass before one is copied; `None` if no copy is due.
    appends_to_pass: Option<u64>,
    /// The acts that follow this step at once.
    inputs: Vec<Input>,
    /// The acts that follow this step after `INTERREGNUM`.
    later: Vec<Input>,
}

impl Reigns {
    pub fn new(story: &Story, mut random: Random, servers: u16) -> Self {
        let (reigns, stale) = story.draw(servers, &mut random);
        let first = random.below(servers.into()) as u16;
        Self {
            random,
            reigns,
            stale,
            cast: (0..servers).map(|part| NodeId((first + part) % servers)).collect(),
            reign_index: 0,
            phase: Phase::Election,
            since: Micros::ZERO,
            held: Vec::new(),
            appends_to_pass: None,
            inputs: Vec::new(),
            later: Vec::new(),
        }
    }

    fn reign(&self) -> Reign {
        self.reigns[self.reign_index]
    }

    fn leader(&self) -> NodeId {
        self.cast[index_of(self.reign().leader)]
    }

    fn part(&self, server: NodeId) -> Parts {
        let index = self.cast.iter().position(|it| *it == server);
        1 << index.expect("every server has a part")
    }

    fn is_among(&self, server: NodeId, parts: Parts) -> bool {
        self.part(server) & parts != NOBODY
    }

    fn followers(&self) -> Parts {
        self.reign().followers & !self.reign().leader
    }

    fn enter(&mut self, phase: Phase, step: &Step<'_>) {
        (self.phase, self.since) = (phase, step.world.now());
    }

    /// Leaves only the leader and these parts running.
    fn run_only(&mut self, parts: Parts, step: &Step<'_>) {
        let leader = self.leader();
        // A server that resumes takes its steps at once, so the others must be down by then.
        let mut servers = Vec::from_iter(step.servers());
        servers.sort_by_key(|it| self.is_among(*it, parts) || *it == leader);
        for server in servers {
            let part = self.part(server);
            let is_wanted = part & parts != NOBODY || server == leader;
            // A sleeper is paused and cut off instead of crashed, so that it keeps its memory.
            let sleeps = part & self.reign().sleepers != NOBODY;
            let is_cut = step.world.network().cut(leader, server).is_some();
            if is_wanted {
                let cuts = step.world.network().cuts().filter(|(_, to)| *to == server);
                self.inputs.extend(cuts.map(|(from, to)| Input::Heal(from, to)));
            } else if sleeps && !is_cut {
                self.inputs.push(Input::Cut(leader, server));
            }
            let fault = match (is_wanted, step.world.slots()[server.index()].power) {
                (true, Power::Down(_)) => NodeFault::Restart,
                (true, Power::Paused(_)) => NodeFault::Resume,
                (false, Power::Up) if sleeps => NodeFault::Pause,
                (false, Power::Up) => NodeFault::Crash,
                _ => continue,
            };
            self.inputs.push(Input::node(server, fault));
        }
    }

    /// Delivers what is held for these parts, if it is of this kind.
    fn release(&mut self, stale: Stale, parts: Parts) {
        if self.stale == Some(stale) {
            let held = core::mem::take(&mut self.held).into_iter();
            let (due, kept): (Vec<_>, _) = held.partition(|(_, to)| self.is_among(*to, parts));
            self.held = kept;
            self.inputs.extend(due.into_iter().map(|(id, _)| Input::Message(id, MessageFault::DeliverNow)));
        }
    }

    fn begin_reign(&mut self, step: &Step<'_>) {
        self.run_only(self.followers(), step);
        self.enter(Phase::Serving(self.reign().requests), step);
        self.appends_to_pass = (self.stale == Some(Stale::Appends)).then(|| self.random.below(EARLY_APPENDS));
        if self.random.below(EARLY_REPLIES_ONE_IN) == 0 {
            self.release(Stale::Replies, self.reign().leader);
        }
    }

    fn end_reign(&mut self, step: &Step<'_>) {
        if self.random.below(KEPT_APPENDS_ONE_IN) > 0 {
            self.release(Stale::Appends, self.followers());
        }
        let Some(next) = self.reigns.get(self.reign_index + 1) else {
            return self.enter(Phase::Done, step);
        };
        let has_same_leader = next.leader == self.reign().leader;
        self.reign_index += 1;
        if has_same_leader {
            return self.begin_reign(step);
        }
        self.run_only(NOBODY, step);
        // The others stop at once, but the next leader starts only after `INTERREGNUM`.
        let leader = self.leader();
        let wakes = |input: &mut Input| {
            matches!(input, Input::Heal(..)) || matches!(input, Input::Node(Target::Node(id), _) if *id == leader)
        };
        self.later.extend(self.inputs.extract_if(.., wakes));
        self.enter(Phase::Alone, step);
    }

    fn elect(&mut self, step: &Step<'_>) {
        let candidate = step.broadcast().map(|it| it.from);
        if let Some(winner) = step.new_leader() {
            // If the winner is not the scripted leader, the two swap parts.
            let (actual, scripted) = (index_of(self.part(winner)), index_of(self.reign().leader));
            self.cast.swap(actual, scripted);
            self.begin_reign(step);
        } else if step.world.now() > self.since + ELECTION_MAX {
            self.enter(Phase::Done, step);
        } else if self.phase == Phase::Alone && candidate == Some(self.leader()) {
            self.release(Stale::Votes, self.reign().leader);
            self.run_only(self.reign().voters, step);
            self.phase = Phase::Election;
        } else if self.reign_index > 0 && candidate.is_some_and(|it| it != self.leader()) {
            // A voter stands for election itself, so the scripted leader has failed. Let it try again alone.
            self.run_only(NOBODY, step);
            self.phase = Phase::Alone;
        } else if let Some(vote) = step.reply().filter(|_| self.reign_index == 0 && self.stale == Some(Stale::Votes)) {
            self.inputs.extend(duplicate_and_hold(vote.id));
            self.held.push((vote.id, vote.to));
        }
    }

    fn copy_an_append(&mut self, step: &Step<'_>) {
        let append = step.sent().find(|it| it.from == self.leader() && self.is_among(it.to, self.followers()));
        if let Some((append, count)) = append.zip(self.appends_to_pass) {
            self.appends_to_pass = count.checked_sub(1);
            if count == 0 {
                self.inputs.extend(duplicate_and_hold(append.id));
                self.held.push((append.id, append.to));
            }
        }
    }

    /// Holds a duplicate of the first leader's first message to C. Delivers it when C hears from the last leader.
    fn delay_first_append(&mut self, step: &Step<'_>) {
        let is_to_c = |from, to| from == self.leader() && self.part(to) == C;
        if self.reign_index == 0 && self.held.is_empty() {
            if let Some(append) = step.sent().find(|it| is_to_c(it.from, it.to)) {
                self.inputs.extend(duplicate_and_hold(append.id));
                self.held.push((append.id, append.to));
            }
        } else if self.reign_index + 1 == self.reigns.len()
            && step.heard().is_some_and(|(_, from, to)| is_to_c(from, to))
        {
            self.release(Stale::FirstAppend, C);
        }
    }

    /// Advances a reign through `Serving`, `Replicating` and `Closing`.
    fn lead(&mut self, step: &Step<'_>) {
        let (leader, has_timed_out) = (self.leader(), step.world.now() > self.since + WAIT_MAX);
        let got_reply = step.heard().is_some_and(|(_, from, to)| to == leader && from != leader);
        self.copy_an_append(step);
        if self.stale == Some(Stale::FirstAppend) {
            self.delay_first_append(step);
        }
        match self.phase {
            Phase::Serving(left) if left == 0 || has_timed_out => {
                self.release(Stale::Replies, self.reign().leader);
                self.enter(Phase::Replicating(REPLIES * self.followers().count_ones()), step);
            }
            Phase::Serving(left) if step.asked() == Some(leader) => self.enter(Phase::Serving(left - 1), step),
            Phase::Replicating(left) if left == 0 || has_timed_out => {
                // A is the first leader. Replies to it are held only if it leads again, and can mistake them for new.
                let a_leads_again = self.reigns[self.reign_index + 1..].iter().any(|it| it.leader == A);
                let holds = self.stale == Some(Stale::Replies) && self.reign().leader == A && a_leads_again;
                self.enter(Phase::Closing(if holds { self.followers() } else { NOBODY }), step);
            }
            Phase::Replicating(left) if got_reply => self.phase = Phase::Replicating(left - 1),
            Phase::Closing(owing) if owing == NOBODY || has_timed_out => return self.end_reign(step),
            Phase::Closing(owing) => {
                if let Some(reply) = step.reply().filter(|it| it.to == leader && self.is_among(it.from, owing)) {
                    self.inputs.push(Input::Message(reply.id, MessageFault::Hold));
                    self.held.push((reply.id, leader));
                    self.phase = Phase::Closing(owing & !self.part(reply.from));
                }
            }
            _ => {}
        }
        // Further requests would add entries that the script does not have.
        if !matches!(self.phase, Phase::Serving(1..)) && self.followers() != NOBODY {
            self.inputs.extend(step.requests_to(leader).map(|(id, _)| Input::Message(id, MessageFault::Drop)));
        }
    }
}

impl Hunter for Reigns {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let is_electing = matches!(self.phase, Phase::Alone | Phase::Election);
        if is_electing && (!step.is_act() || step.new_leader().is_some()) {
            self.elect(step);
        }
        // Wait for a handler's step: right after an act, other acts of the same instant may not have been applied yet.
        if !step.is_act() && !matches!(self.phase, Phase::Alone | Phase::Election | Phase::Done) {
            self.lead(step);
        }
        let mut acts = step.at_once(core::mem::take(&mut self.inputs));
        let at = step.next_moment() + INTERREGNUM;
        acts.extend(self.later.drain(..).map(|input| Planned::once(at, input)));
        acts
    }

    fn is_done(&self) -> bool {
        self.phase == Phase::Done
    }
}
