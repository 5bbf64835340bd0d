//! The plans of a check: requests, and faults from one of several harsh networks.
//!
//! The plans of the lessons are too kind to grade with: most wrong programs need several faults within a few messages.

use crate::assignment::Assignment;
use crate::protocol::{Ask, Op};
use crate::rules::SETTLE;
use engine::explore::Planned;
use engine::sim::{
    Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Payload, Random, Target,
};

/// The delay of messages without faults.
pub const LATENCY: Latency = Latency::Uniform(Micros::from_ms(10), Micros::from_ms(30));
/// No climate delays a message longer.
pub const DELAY_MAX_MS: u64 = 600;
/// Apart from the streams of worlds.
const STREAM: u64 = 1 << 49;

/// How a run goes on after its faults, so that a lack of progress shows.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Ending {
    /// After faults, every client makes one more request.
    Requests,
    /// Once all has settled, every server is read.
    Reads,
    /// Once all has settled, one request is made.
    LateRequest,
    /// Time passes.
    Wait,
}

/// How an assignment is tried.
#[derive(Copy, Clone, Debug)]
pub struct Trial {
    pub faults_ms: u64,
    pub requests: u32,
    /// The requests of the run without faults, in which costs are measured.
    pub calm_requests: u32,
    pub clocks_jump: bool,
    /// Whether a minority of the servers may stay down.
    pub minority_fails: bool,
    pub ending: Ending,
}

impl Trial {
    pub const USUAL: Self = Self {
        faults_ms: 2_000,
        requests: 14,
        calm_requests: 20,
        clocks_jump: false,
        minority_fails: false,
        ending: Ending::Requests,
    };
}

#[derive(Copy, Clone)]
enum Blow {
    Crash,
    CrashLeader,
    Pause,
    /// One server is cut off from the other servers.
    Isolate,
    Split,
    /// One direction of one link, which may be a client's.
    Cut,
}

struct Climate {
    /// The longest delay; zero for the usual ones.
    delay_ms: u64,
    loss_percent: u32,
    duplication_percent: u32,
    blows: &'static [Blow],
    /// The longest time between two blows, and the longest that one lasts.
    gap_ms: u64,
    lasting_ms: u64,
}

#[rustfmt::skip]
const CLIMATES: [Climate; 6] = {
    use Blow::*;
    [
        // Short crashes, after which a node meets the messages of its former life.
        Climate { delay_ms: 120, loss_percent: 0, duplication_percent: 20, blows: &[Crash], gap_ms: 120, lasting_ms: 20 },
        // A fast network that keeps parting.
        Climate { delay_ms: 0, loss_percent: 0, duplication_percent: 0, blows: &[Isolate, Isolate, Split, Cut, Pause, Crash], gap_ms: 500, lasting_ms: 900 },
        // Heavy loss.
        Climate { delay_ms: 60, loss_percent: 30, duplication_percent: 20, blows: &[Crash], gap_ms: 600, lasting_ms: 50 },
        // Old messages and old copies.
        Climate { delay_ms: DELAY_MAX_MS, loss_percent: 0, duplication_percent: 60, blows: &[Crash, Cut], gap_ms: 900, lasting_ms: 200 },
        // Whoever leads is struck.
        Climate { delay_ms: 0, loss_percent: 20, duplication_percent: 0, blows: &[CrashLeader, CrashLeader, Isolate, Cut], gap_ms: 250, lasting_ms: 400 },
        // All at once.
        Climate { delay_ms: 200, loss_percent: 10, duplication_percent: 30, blows: &[Crash, Crash, CrashLeader, Isolate, Cut], gap_ms: 250, lasting_ms: 150 },
    ]
};

/// The acts of a run, in order.
pub struct Plan {
    pub acts: Vec<Planned>,
    /// The run goes on until then, and for as long as a client waits.
    pub until: Micros,
}

struct Draw {
    assignment: &'static Assignment,
    random: Random,
    acts: Vec<Planned>,
    requests: u32,
}

/// A run without faults. Its requests follow each other closely.
pub fn calm(assignment: &'static Assignment, seed: u64) -> Plan {
    let mut draw = Draw::new(assignment, seed);
    let count = assignment.trial.calm_requests;
    for place in 0..count {
        draw.request(
            10 + u64::from(place) * 25,
            place as u16 % assignment.clients,
        );
    }
    draw.end(u64::from(count) * 25)
}

/// A run under faults.
pub fn harsh(assignment: &'static Assignment, seed: u64) -> Plan {
    let mut draw = Draw::new(assignment, seed);
    let (trial, climate) = (
        assignment.trial,
        &CLIMATES[(seed % CLIMATES.len() as u64) as usize],
    );
    draw.weather(climate);
    let mut at_ms = draw.random.between(1, climate.gap_ms);
    while at_ms < trial.faults_ms {
        let lasting_ms = draw
            .random
            .between(1, climate.lasting_ms)
            .min(trial.faults_ms - at_ms);
        let blow = climate.blows[draw.random.below(climate.blows.len() as u64) as usize];
        let input = draw.blow(blow);
        draw.put(at_ms, input).undo_after = Some(Micros::from_ms(lasting_ms));
        at_ms += draw.random.between(1, climate.gap_ms);
    }
    for _ in 0..if trial.clocks_jump { 6 } else { 0 } {
        let (at_ms, jump_ms) = (
            draw.random.below(trial.faults_ms),
            draw.random.below(1_000) as i64 - 600,
        );
        let server = draw.server();
        draw.put(at_ms, Input::node(server, NodeFault::Skew(jump_ms * 1_000)));
    }
    // Each client begins at once, and goes on at random.
    let mut at_ms = 0;
    for place in 0..trial.requests {
        let client = match place as u16 {
            first if first < assignment.clients => first,
            _ => draw.random.below(assignment.clients.into()) as u16,
        };
        let gap_ms = if place < assignment.clients.into() {
            40
        } else {
            2 * trial.faults_ms / u64::from(trial.requests)
        };
        at_ms = (at_ms + draw.random.between(1, gap_ms)).min(trial.faults_ms);
        draw.request(at_ms, client);
    }
    if trial.minority_fails && draw.random.below(3) == 0 {
        let first = draw.server().0;
        for next in 0..(assignment.servers - 1) / 2 {
            let server = NodeId((first + next) % assignment.servers);
            draw.put(trial.faults_ms + 1, Input::node(server, NodeFault::Crash));
        }
    }
    for client in (0..assignment.clients).filter(|_| trial.ending == Ending::Requests) {
        draw.request(trial.faults_ms + 1 + DELAY_MAX_MS, client);
    }
    draw.end(trial.faults_ms + 1)
}

impl Draw {
    fn new(assignment: &'static Assignment, seed: u64) -> Self {
        Self {
            assignment,
            random: Random::stream(seed, STREAM),
            acts: Vec::new(),
            requests: 0,
        }
    }

    /// Adds an act after all that are no later.
    fn put(&mut self, at_ms: u64, input: Input) -> &mut Planned {
        let at = Micros::from_ms(at_ms);
        let place = self.acts.partition_point(|act| act.at <= at);
        self.acts.insert(place, Planned::once(at, input));
        &mut self.acts[place]
    }

    fn request(&mut self, at_ms: u64, client: u16) {
        if !self.assignment.ops.is_empty() {
            let ask = self.assignment.ask(self.requests, &mut self.random);
            self.requests += 1;
            self.ask(at_ms, client, ask);
        }
    }

    fn ask(&mut self, at_ms: u64, client: u16, ask: Ask) {
        let client = NodeId(self.assignment.servers + client);
        self.put(at_ms, Input::Request(client, Payload::of(&ask)));
    }

    fn server(&mut self) -> NodeId {
        NodeId(self.random.below(self.assignment.servers.into()) as u16)
    }

    /// Sets what all links do for the whole time of faults.
    fn weather(&mut self, climate: &Climate) {
        let slow = Latency::Uniform(Micros::from_ms(5), Micros::from_ms(climate.delay_ms));
        let changes = [
            (
                climate.delay_ms > 0,
                LinkChange::Latency(slow),
                LinkChange::Latency(LATENCY),
            ),
            (
                climate.delay_ms > 0,
                LinkChange::Reordering(1_000_000),
                LinkChange::Reordering(0),
            ),
            (
                climate.loss_percent > 0,
                LinkChange::Loss(climate.loss_percent * 10_000),
                LinkChange::Loss(0),
            ),
            (
                climate.duplication_percent > 0,
                LinkChange::Duplication(climate.duplication_percent * 10_000),
                LinkChange::Duplication(0),
            ),
        ];
        for (_, change, cure) in changes.into_iter().filter(|change| change.0) {
            self.put(0, Input::Link(LinkTo::All, change));
            self.put(
                self.assignment.trial.faults_ms,
                Input::Link(LinkTo::All, cure),
            );
        }
    }

    fn blow(&mut self, blow: Blow) -> Input {
        let (one, servers) = (self.server(), self.assignment.servers);
        let others = servers + self.assignment.clients - 1;
        let other = NodeId((one.0 + 1 + self.random.below(others.into()) as u16) % (others + 1));
        match blow {
            Blow::CrashLeader if self.assignment.has_leader() => {
                Input::Node(Target::Role(0), NodeFault::Crash)
            }
            Blow::Crash | Blow::CrashLeader => Input::node(one, NodeFault::Crash),
            Blow::Pause => Input::node(one, NodeFault::Pause),
            Blow::Isolate | Blow::Split if servers > 1 => {
                let mut is_near = |id: &NodeId| {
                    *id == one || matches!(blow, Blow::Split) && self.random.below(3) == 0
                };
                let (near, far) = (0..servers).map(NodeId).partition(&mut is_near);
                Input::Partition(vec![near, far])
            }
            _ if self.random.below(2) == 0 => Input::Cut(one, other),
            _ => Input::Cut(other, one),
        }
    }

    fn end(mut self, calm_ms: u64) -> Plan {
        let Assignment {
            servers, clients, ..
        } = *self.assignment;
        // Clients may still have requests to catch up with.
        let settled_ms = calm_ms + SETTLE.as_ms() + 1_000;
        match self.assignment.trial.ending {
            Ending::Requests => {}
            Ending::Reads => {
                for server in 0..servers {
                    let (op, value) = (Op::Read, 0);
                    self.ask(settled_ms, server % clients, Ask { op, value, server });
                }
            }
            Ending::LateRequest => self.request(settled_ms, 0),
            Ending::Wait => {}
        }
        let until = match self.acts.last() {
            Some(last) if self.assignment.trial.ending != Ending::Wait => last.at,
            _ => Micros::from_ms(settled_ms),
        };
        Plan {
            acts: self.acts,
            until,
        }
    }
}
