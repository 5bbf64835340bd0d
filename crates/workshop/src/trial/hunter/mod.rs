//! Hunters: adversaries that watch a run, and inject faults just after a server has done something. Faults at random
//! times seldom hit those moments. Each submodule provokes one kind of mistake.
//!
//! A hunter's faults become ordinary acts at fixed times, so a run is shrunk, shared and played without the hunter. It
//! cannot know what a student calls each message, so it goes by who sends what after what, and by announcements.

mod ballots;
mod blows;
mod clock;
mod delays;
mod echo;
mod lives;
mod old_votes;
mod outage;
pub mod reigns;
mod second_vote;
mod swarm;
mod takeover;
mod tied_writes;

pub use ballots::{Odds, Reach};
pub use blows::Prey;
pub use lives::Meanwhile;
pub use outage::Outage;

use crate::assignment::Assignment;
use crate::protocol::{Ask, Message, Op, Workshop};
use crate::rules::copies_a_message;
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Payload, Random, Record, What, World};

/// The delay of every message in the short runs, whose hunters script the requests too.
pub(crate) const HOP: Micros = Micros::from_ms(1);
/// In a short run, how long the first request waits for the servers' first messages.
const OPENING: Micros = Micros::from_ms(60);
/// A request that is made so long after an answer was sent does not overlap the one that was answered.
const AFTER_ANSWER: Micros = Micros(2 * HOP.0);
/// A delay that is longer than a run.
const SLOW: Micros = Micros::from_s(10);

/// Selects a hunter, by the situation that it brings about.
#[derive(Copy, Clone, Debug)]
pub enum Aim {
    /// A server crashes or is cut off just after it has acted.
    Blow(Prey),
    /// A copy of a reply arrives just after its receiver has asked again.
    Echo,
    /// A server restarts, and its clock shows the times of its former life.
    Clock,
    /// The messages of one ballot arrive in another.
    Ballots(Odds),
    /// Chosen leaders follow each other, and each reaches only chosen followers.
    Reigns(&'static reigns::Story),
    /// A few kinds of fault strike single messages.
    Swarm,
    /// One minority after another has very slow links.
    Delays,
    /// A leader is replaced without knowing it, and is read at once.
    Takeover,
    /// A server restarts, asks again, and gets the replies of its former life.
    Lives(Meanwhile),
    /// A server stands for a term that has had its leader.
    SecondVote,
    /// A proposer hears of votes for the chosen value and for an older one.
    OldVotes,
    /// Two writes of one client, or at one server, do not learn of each other.
    TiedWrites,
}

impl Aim {
    /// The hunter of a run whose faults end at this time.
    pub fn hunter(self, random: Random, servers: u16, until: Micros) -> Box<dyn Hunter> {
        match self {
            Self::Blow(prey) => Box::new(blows::Blows::new(prey, random, servers, until)),
            Self::Echo => Box::new(echo::Echo::new(random, until)),
            Self::Swarm => Box::new(swarm::Swarm::new(random)),
            Self::Delays => Box::new(delays::Delays::new(random)),
            Self::Clock => Box::new(clock::Rewinder::new(random, until)),
            Self::Ballots(odds) => Box::new(ballots::Ballots::new(odds, random)),
            Self::Reigns(story) => Box::new(reigns::Reigns::new(story, random, servers)),
            Self::Takeover => Box::new(takeover::Takeover::new(random, servers)),
            Self::SecondVote => Box::new(second_vote::SecondVote::new(random, servers)),
            Self::OldVotes => Box::new(old_votes::OldVotes::new(random, servers)),
            Self::TiedWrites => Box::new(tied_writes::TiedWrites::new(random, servers)),
            Self::Lives(meanwhile) => Box::new(lives::Lives::new(meanwhile, random)),
        }
    }
}

pub trait Hunter {
    /// The faults that follow a step.
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned>;

    /// Whether the run has nothing more to show.
    fn is_done(&self) -> bool {
        false
    }
}

/// A message from one server to another, or to itself.
#[derive(Copy, Clone)]
pub struct Sent<'a> {
    pub id: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    pub kind: &'a str,
    pub json: &'a str,
}

/// The world after a step, and that step's records.
pub struct Step<'a> {
    pub world: &'a World<Workshop>,
    pub records: &'a [Record<Workshop>],
}

impl<'a> Step<'a> {
    /// One microsecond after this step, when faults in response to it take effect.
    pub(crate) fn next_moment(&self) -> Micros {
        self.world.now() + Micros(1)
    }

    pub fn at_once(&self, inputs: Vec<Input>) -> Vec<Planned> {
        let planned = |input| Planned::once(self.next_moment(), input);
        inputs.into_iter().map(planned).collect()
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.world.protocol().assignment.servers).map(NodeId)
    }

    fn assignment(&self) -> &'static Assignment {
        self.world.protocol().assignment
    }

    /// A client reads from a server, so long after this step.
    fn read(&self, after: Micros, client: NodeId, server: NodeId) -> Planned {
        self.request(after, client, Ask { op: Op::Read, value: 0, server: server.0 })
    }

    /// A client makes the assignment's modifying request, such as an add or a proposal, `after` this step.
    fn write(&self, after: Micros, client: NodeId, server: NodeId, value: i16) -> Planned {
        self.request(after, client, Ask { op: self.assignment().ops[0], value, server: server.0 })
    }

    fn request(&self, after: Micros, client: NodeId, ask: Ask) -> Planned {
        Planned::once(self.world.now() + after, Input::Request(client, Payload::of(&ask)))
    }

    /// Cuts a server off from all others, clients too.
    fn isolate(&self, server: NodeId) -> Vec<Planned> {
        let others = self.world.ids().filter(|id| *id != server);
        self.at_once(vec![Input::Partition(vec![vec![server], others.collect()])])
    }

    fn is_act(&self) -> bool {
        matches!(self.records[0].what, What::Input { .. })
    }

    /// The message that a server got from a server: its id, its sender and its receiver.
    pub fn heard(&self) -> Option<(MessageId, NodeId, NodeId)> {
        let is_server = |id| self.world.protocol().is_server(id);
        self.records.iter().find_map(|record| match record.what {
            What::Delivered { message, from, to } if is_server(from) && is_server(to) => Some((message, from, to)),
            _ => None,
        })
    }

    /// The server that got a client's request.
    fn asked(&self) -> Option<NodeId> {
        match self.records[0].what {
            What::Delivered { from, to, .. } if !self.world.protocol().is_server(from) => Some(to),
            _ => None,
        }
    }

    /// The server that answered a client.
    pub(crate) fn answerer(&self) -> Option<NodeId> {
        self.records.iter().find_map(|record| match &record.what {
            What::Sent { from, payload, .. } if matches!(**payload, Message::Answer(..)) => Some(*from),
            _ => None,
        })
    }

    /// The client that got its answer.
    fn answered_client(&self) -> Option<NodeId> {
        self.records.iter().find_map(|record| match &record.what {
            What::Replied { node, reply: Some(_), .. } => Some(*node),
            _ => None,
        })
    }

    /// Of the servers that have the role of leader, the last to have taken it.
    fn current_leader(&self) -> Option<NodeId> {
        self.world.player(0)
    }

    /// The server that announced that it leads.
    pub fn new_leader(&self) -> Option<NodeId> {
        kit::find_in_notes(self.records, |node, note| note.announces_leader().then_some(node))
    }

    /// What a server's handler sent to servers. A copy that an act made is left out.
    pub fn sent(&self) -> impl Iterator<Item = Sent<'a>> + Clone + use<'a> {
        let is_copy = copies_a_message(&self.records[0]);
        let records = if is_copy { &[] } else { self.records };
        records.iter().filter_map(|record| match &record.what {
            What::Sent { message, from, to, payload, .. } => match &**payload {
                Message::Peer(kind, json) => Some(Sent { json, id: *message, from: *from, to: *to, kind }),
                _ => None,
            },
            _ => None,
        })
    }

    /// One of the messages of a type that went to several servers.
    pub fn broadcast(&self) -> Option<Sent<'a>> {
        self.sent().find(|one| self.sent().any(|it| it.kind == one.kind && it.to != one.to))
    }

    /// The reply to the handled message, if the handler sent to no server but that message's sender.
    fn reply(&self) -> Option<Sent<'a>> {
        let (_, asker, server) = self.heard()?;
        let is_alone = self.sent().all(|it| it.to == asker);
        self.sent().next().filter(|_| is_alone && asker != server)
    }

    /// The clients' requests on their way to a server, each with the time of its arrival.
    fn requests_to(&self, server: NodeId) -> impl Iterator<Item = (MessageId, Micros)> + use<'a> {
        let flights = self.world.in_flight().iter();
        flights
            .filter(move |(_, it)| it.to == server && matches!(*it.payload, Message::Ask(..)))
            .map(|(id, it)| (*id, it.leg.until_at))
    }
}

/// Duplicates a message and holds the original, which can be delivered later as a stale duplicate.
fn duplicate_and_hold(message: MessageId) -> [Input; 2] {
    [MessageFault::Duplicate, MessageFault::Hold].map(|fault| Input::Message(message, fault))
}

/// The server crashes, and is back at once.
fn crash_and_restart(server: NodeId) -> [Input; 2] {
    [NodeFault::Crash, NodeFault::Restart].map(|fault| Input::node(server, fault))
}

fn chance(random: &mut Random, percent: u64) -> bool {
    random.below(100) < percent
}

/// Picks one of the values at random.
fn pick_one(random: &mut Random, levels: &[u64]) -> u64 {
    levels[random.below(levels.len() as u64) as usize]
}
