//! Draws the plan of a run from a seed: its requests and faults, each with a time.
//!
//! A typical run has a period of faults, and then a healthy period in which the program must make progress. The faults
//! come from a `Climate`: the quality of the links, faults at random times (`Blow`), and optionally a `Hunter`, an
//! adversary that adds faults while the run is under way.

use super::climate::{Blow, Climate, Twist};
use super::hunter::{Aim, HOP, Hunter, Outage};
use super::recast::{Recast, Struck};
use super::{DELAY_MAX_MS, Ending, LATENCY};
use crate::assignment::Assignment;
use crate::protocol::{Ask, Op};
use engine::explore::Planned;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Payload, Random, Target};
use std::collections::VecDeque;

/// The first random stream for plans, far from the streams that a world uses.
const STREAM: u64 = 1 << 49;
const HUNTER_STREAM: u64 = STREAM + 1;
const OUTAGE_STREAM: u64 = STREAM + 2;
const FIRST_CLIENT: u16 = 0;
const FIRST_REQUEST_MS: u64 = 10;
/// The time between requests in a run without faults.
const CALM_GAP_MS: u64 = 25;
/// The time between the adds that keep a leader busy.
const ADD_GAP_MS: u64 = 20;
/// The longest time between the first requests of two clients.
const OPENING_GAP_MAX_MS: u64 = 40;
/// Extra time after the faults, in which clients work off their queued requests.
const CATCH_UP_MS: u64 = 1_000;
/// In one run of so many, a minority stays down after the faults, if the program must tolerate that.
const MINORITY_DOWN_ONE_IN: u64 = 3;
/// Whichever server leads when the fault strikes.
const CURRENT_LEADER: Target = Target::Role(0);
const LAG: Latency = Latency::Uniform(Micros::from_ms(200), Micros::from_ms(DELAY_MAX_MS));
/// A run whose clients still wait goes on for so long at most.
const OVERTIME: Micros = Micros::from_s(10);
/// This and the next three are the time limits of runs that a hunter normally ends earlier.
const BALLOTS_MS: u64 = 2_000;
const DELAYS_MS: u64 = 4_000;
const REIGNS_MS: u64 = 20_000;
const SHORT_MS: u64 = 8_000;
/// More requests than any scripted series of leaders needs.
const REIGNS_REQUESTS: u16 = 18;
/// How long the nodes run between the two pauses of a long outage, and by how much a pause outlasts the longest timer.
const AWAKE_MS: u64 = 700;
/// Every other long outage lasts at least so long, for a program that compares times instead of setting a timer.
const OUTAGE_MS: u64 = 600_000;
/// How often clocks jump in a run, and how far at most.
const CLOCK_JUMPS: u32 = 6;
const JUMP_BACK_MS: u64 = 600;
const JUMP_AHEAD_MS: u64 = 400;
/// Links take their probabilities in parts per million.
const PPM_PER_PERCENT: u32 = 10_000;

#[derive(Default)]
pub struct Plan {
    /// In order of time.
    pub(super) acts: VecDeque<Planned>,
    /// The run goes on until then, and for so much longer while a client waits.
    pub(super) until: Micros,
    pub(super) overtime: Micros,
    pub(super) hunter: Option<Box<dyn Hunter>>,
    /// While shrinking, maps the message ids in `acts` to those of this run.
    pub(super) recast: Recast,
    /// Whether a server is paused where it would crash and restart.
    pub spares_memory: bool,
    /// The run is given up after so much work.
    pub work_max: Option<u64>,
}

impl Plan {
    /// A plan that repeats acts of an earlier run. `struck` has the messages that faults hit in that run.
    pub fn again(acts: &[Planned], until: Micros, struck: Struck) -> Self {
        Self {
            acts: acts.iter().take_while(|act| act.at <= until).cloned().collect(),
            until,
            recast: Recast::new(struck),
            ..Self::default()
        }
    }

    /// One request, and no faults.
    pub(super) fn one_request(assignment: &'static Assignment, until: Micros) -> Self {
        let mut planner = Planner::new(assignment, 0);
        planner.request(FIRST_REQUEST_MS, FIRST_CLIENT);
        Self { until, ..planner.plan }
    }

    /// S1 is asked for an id, restarts, and is asked again.
    pub(super) fn two_lives(assignment: &'static Assignment) -> Self {
        let mut planner = Planner::new(assignment, 0);
        let (op, value, server) = (Op::Id, 0, 0);
        let life_ms = 400;
        planner.ask(FIRST_REQUEST_MS, FIRST_CLIENT, Ask { op, value, server });
        planner.schedule(life_ms, Input::node(NodeId(server), NodeFault::Crash));
        planner.schedule(life_ms + 1, Input::node(NodeId(server), NodeFault::Restart));
        planner.ask(life_ms + FIRST_REQUEST_MS, FIRST_CLIENT, Ask { op, value, server });
        planner.stop_at(2 * life_ms)
    }

    /// Adds an act after all that are no later.
    pub(super) fn add(&mut self, act: Planned) {
        let index = self.acts.partition_point(|it| it.at <= act.at);
        self.acts.insert(index, act);
    }
}

struct Planner {
    assignment: &'static Assignment,
    random: Random,
    plan: Plan,
    requests: u32,
    /// The server that the opening blows strike. It is the last to get a proposal.
    first: NodeId,
}

/// A run without faults. Its requests follow each other closely.
pub fn calm(assignment: &'static Assignment, seed: u64) -> Plan {
    let mut planner = Planner::new(assignment, seed);
    let count = assignment.trial.calm_requests;
    for index in 0..count {
        let client = index as u16 % assignment.clients;
        planner.request(FIRST_REQUEST_MS + u64::from(index) * CALM_GAP_MS, client);
    }
    planner.end_after_progress(u64::from(count) * CALM_GAP_MS)
}

/// A seed gives up to three runs with a climate: a main, a second and a short one. These are the first two climates.
pub(crate) fn climates_of(assignment: &Assignment, seed: u64) -> (&'static Climate, Option<&'static Climate>) {
    let (first, second) = (assignment.trial.climates, assignment.trial.second_climates);
    let index = |count: usize| (seed % count as u64) as usize;
    (&first[index(first.len())], second[index(second.len())].as_ref())
}

/// The climate of a seed's short run, if it has one.
pub(crate) fn short_climate_of(assignment: &Assignment, seed: u64) -> Option<&'static Climate> {
    let climates = assignment.trial.short_climates;
    climates[(seed % climates.len() as u64) as usize].as_ref()
}

/// A run under faults.
pub(crate) fn harsh(assignment: &'static Assignment, climate: &Climate, seed: u64) -> Plan {
    let (mut planner, trial) = (Planner::new(assignment, seed), assignment.trial);
    planner.degrade_links(climate);
    planner.blows(climate);
    if let Some(aim) = climate.aim {
        let (random, until) = (Random::stream(seed, HUNTER_STREAM), trial.faults_ms);
        let hunter = aim.hunter(random, assignment.servers, Micros::from_ms(until));
        planner.plan.hunter = Some(hunter);
        match aim {
            Aim::Ballots(_) | Aim::Swarm => return planner.one_request_per_client(BALLOTS_MS),
            Aim::Reigns(_) => return planner.adds(assignment.clients, REIGNS_MS),
            Aim::Delays => {
                planner.schedule(0, Input::Link(LinkTo::All, LinkChange::Reordering(100 * PPM_PER_PERCENT)));
                // The last client is left for the hunter's reads.
                return planner.adds(assignment.clients - 1, DELAYS_MS);
            }
            Aim::Takeover | Aim::Lives(_) | Aim::SecondVote | Aim::OldVotes | Aim::TiedWrites => {
                // The hunter makes the requests.
                planner.schedule(0, Input::Link(LinkTo::All, LinkChange::Latency(Latency::Fixed(HOP))));
                return planner.stop_at(SHORT_MS);
            }
            // The other hunters join a typical run, and may leave links cut.
            _ => planner.schedule(until, Input::HealAll),
        }
    }
    let jumps = trial.clocks_jump && !matches!(climate.aim, Some(Aim::Clock));
    for _ in 0..if jumps { CLOCK_JUMPS } else { 0 } {
        let (at_ms, server) = (planner.random.below(trial.faults_ms), planner.server());
        let jump_ms = planner.random.below(JUMP_BACK_MS + JUMP_AHEAD_MS) as i64 - JUMP_BACK_MS as i64;
        planner.schedule(at_ms, Input::node(server, NodeFault::Skew(jump_ms * 1_000)));
    }
    planner.requests(trial.requests);
    // Progress is not judged on five servers.
    if climate.twist == Some(Twist::FiveServers) {
        return planner.stop_at(trial.faults_ms);
    }
    if trial.minority_fails && planner.random.below(MINORITY_DOWN_ONE_IN) == 0 {
        let first = planner.server().0;
        for next in 0..(assignment.servers - 1) / 2 {
            let server = NodeId((first + next) % assignment.servers);
            planner.schedule(trial.faults_ms + 1, Input::node(server, NodeFault::Crash));
        }
    }
    for client in (0..assignment.clients).filter(|_| trial.ending == Ending::Requests) {
        planner.request(trial.faults_ms + 1 + DELAY_MAX_MS, client);
    }
    planner.end_after_progress(trial.faults_ms + 1)
}

/// A run with one outage that outlasts a timer of this length.
///
/// All nodes are paused for most of it, so its length costs no steps. They are paused once more after it has ended, so
/// that a program that retries ever more slowly has no timer left to wait for when its progress is due.
pub fn long_outage(assignment: &'static Assignment, seed: u64, timer: Micros) -> Plan {
    let (mut planner, trial) = (Planner::new(assignment, seed), assignment.trial);
    let random = Random::stream(seed, OUTAGE_STREAM);
    planner.plan.hunter = Some(Box::new(Outage::new(random, Micros::from_ms(trial.faults_ms), assignment.servers > 1)));
    planner.requests(trial.requests);
    let pause_min_ms = if planner.random.below(2) == 0 { 0 } else { OUTAGE_MS };
    let pause_ms = (timer.as_ms() + AWAKE_MS).max(pause_min_ms);
    let resumed_ms = planner.pause_all(trial.faults_ms + 1, pause_ms);
    (0..assignment.clients).for_each(|client| planner.request(resumed_ms + 1, client));
    let healed_ms = resumed_ms + AWAKE_MS;
    // The hunter has isolated a node or crashed a server. Repair both.
    planner.schedule(healed_ms, Input::HealAll);
    (0..assignment.servers)
        .for_each(|server| planner.schedule(healed_ms, Input::node(NodeId(server), NodeFault::Restart)));
    let healthy_ms = planner.pause_all(healed_ms + 1, timer.as_ms() + 1);
    for client in (0..assignment.clients).filter(|_| trial.ending == Ending::Requests) {
        planner.request(healthy_ms + DELAY_MAX_MS, client);
    }
    match trial.minority_fails {
        // All timers fire at once then, and a correct program can lose that race. So progress is not judged.
        true => planner.stop_at(healthy_ms + DELAY_MAX_MS + AWAKE_MS),
        false => planner.end_after_progress(healthy_ms),
    }
}

impl Planner {
    fn new(assignment: &'static Assignment, seed: u64) -> Self {
        let mut random = Random::stream(seed, STREAM);
        Self {
            assignment,
            first: NodeId(random.below(assignment.servers.into()) as u16),
            random,
            plan: Plan::default(),
            requests: 0,
        }
    }

    fn schedule(&mut self, at_ms: u64, input: Input) {
        self.plan.add(Planned::once(Micros::from_ms(at_ms), input));
    }

    /// Pauses every node for so long, and returns when they go on.
    fn pause_all(&mut self, at_ms: u64, span_ms: u64) -> u64 {
        for id in (0..self.assignment.servers + self.assignment.clients).map(NodeId) {
            self.schedule(at_ms, Input::node(id, NodeFault::Pause));
            self.schedule(at_ms + span_ms, Input::node(id, NodeFault::Resume));
        }
        at_ms + span_ms
    }

    /// Each client begins at once, and goes on at random.
    fn requests(&mut self, count: u32) {
        let (trial, clients) = (self.assignment.trial, self.assignment.clients);
        let mut at_ms = 0;
        for index in 0..count {
            let (client, gap_ms) = match index as u16 {
                first if first < clients => (first, OPENING_GAP_MAX_MS),
                // A gap averages half of its maximum, so the requests spread over the period of faults.
                _ => (self.random.below(clients.into()) as u16, 2 * trial.faults_ms / u64::from(trial.requests)),
            };
            at_ms = (at_ms + self.random.between(1, gap_ms)).min(trial.faults_ms);
            self.request(at_ms, client);
        }
    }

    /// Each client makes one request.
    fn one_request_per_client(mut self, until_ms: u64) -> Plan {
        self.requests(self.assignment.clients.into());
        self.stop_at(until_ms)
    }

    /// Keeps the first `clients` clients busy with adds. Reads would not do, since they may leave no entry in a log.
    fn adds(mut self, clients: u16, until_ms: u64) -> Plan {
        for index in 0..REIGNS_REQUESTS {
            let ask = self.assignment.ask(0, &mut self.random);
            self.ask(FIRST_REQUEST_MS + ADD_GAP_MS * u64::from(index), index % clients, ask);
        }
        self.stop_at(until_ms)
    }

    /// Finishes a plan that ends at this time, with no period in which progress is checked.
    fn stop_at(mut self, until_ms: u64) -> Plan {
        self.plan.until = Micros::from_ms(until_ms);
        self.plan
    }

    /// Adds the assignment's next request, with a random value and server.
    fn request(&mut self, at_ms: u64, client: u16) {
        if !self.assignment.ops.is_empty() {
            let mut ask = self.assignment.ask(self.requests, &mut self.random);
            // Rivals for one value must begin at different servers.
            if ask.op == Op::Propose && self.requests < self.assignment.servers.into() {
                ask.server = (self.first.0 + 1 + self.requests as u16) % self.assignment.servers;
            }
            self.requests += 1;
            self.ask(at_ms, client, ask);
        }
    }

    fn ask(&mut self, at_ms: u64, client: u16, ask: Ask) {
        let client = NodeId(self.assignment.servers + client);
        self.schedule(at_ms, Input::Request(client, Payload::of(&ask)));
    }

    fn server(&mut self) -> NodeId {
        NodeId(self.random.below(self.assignment.servers.into()) as u16)
    }

    /// A random node among the first `count`, other than `victim`.
    fn other(&mut self, victim: NodeId, count: u16) -> NodeId {
        NodeId((victim.0 + 1 + self.random.below(u64::from(count) - 1) as u16) % count)
    }

    /// Sets what all links do for the whole time of faults.
    fn degrade_links(&mut self, climate: &Climate) {
        use LinkChange::{Duplication, Loss, Reordering};
        let mut changes = Vec::new();
        if climate.delay_ms > 0 {
            let slow = Latency::Uniform(Micros::from_ms(5), Micros::from_ms(climate.delay_ms));
            changes.push((LinkChange::Latency(slow), LinkChange::Latency(LATENCY)));
            changes.push((Reordering(100 * PPM_PER_PERCENT), Reordering(0)));
        }
        changes.push((Loss(climate.loss_percent * PPM_PER_PERCENT), Loss(0)));
        let twice = climate.duplication_percent * PPM_PER_PERCENT;
        changes.push((Duplication(twice), Duplication(0)));
        let until_ms = self.assignment.trial.faults_ms;
        for (change, undo) in changes.into_iter().filter(|(change, undo)| change != undo) {
            self.schedule(0, Input::Link(LinkTo::All, change));
            self.schedule(until_ms, Input::Link(LinkTo::All, undo));
        }
    }

    fn blows(&mut self, climate: &Climate) {
        for blow in climate.opening {
            self.add_temporary_fault(0, climate.lasting_ms, *blow, self.first);
        }
        let mut at_ms = self.random.between(1, climate.gap_ms);
        while at_ms < self.assignment.trial.faults_ms && !climate.blows.is_empty() {
            let lasting_ms = self.random.between(1, climate.lasting_ms);
            let blow = climate.blows[self.random.below(climate.blows.len() as u64) as usize];
            let victim = self.server();
            self.add_temporary_fault(at_ms, lasting_ms, blow, victim);
            at_ms += self.random.between(1, climate.gap_ms);
        }
    }

    fn add_temporary_fault(&mut self, at_ms: u64, lasting_ms: u64, blow: Blow, victim: NodeId) {
        let lasting_ms = lasting_ms.min(self.assignment.trial.faults_ms - at_ms);
        let input = self.fault(blow, victim);
        // The engine knows no undoing of a delay.
        if let Input::Link(link, _) = input {
            let undo = Input::Link(link, LinkChange::Latency(LATENCY));
            self.schedule(at_ms + lasting_ms, undo);
        }
        self.plan.add(Planned { at: Micros::from_ms(at_ms), input, undo_after: Some(Micros::from_ms(lasting_ms)) });
    }

    fn fault(&mut self, blow: Blow, victim: NodeId) -> Input {
        let servers = self.assignment.servers;
        let after = |count: u16| NodeId((victim.0 + count) % servers);
        // Counts the servers from `victim`. The first `bridges` stay connected to all, and the rest split at `boundary`.
        let groups = |bridges: u16, boundary: u16| {
            let groups = [bridges..boundary, boundary..servers];
            Input::Partition(groups.map(|it| it.map(after).collect()).into())
        };
        match blow {
            Blow::CrashLeader if self.assignment.has_leader() => Input::Node(CURRENT_LEADER, NodeFault::Crash),
            Blow::Crash | Blow::CrashLeader => Input::node(victim, NodeFault::Crash),
            Blow::Pause => Input::node(victim, NodeFault::Pause),
            Blow::Isolate if servers > 1 => groups(0, 1),
            Blow::Split if servers > 1 => groups(0, servers / 2),
            Blow::Bridge if servers > 2 => groups(1, servers.div_ceil(2)),
            Blow::Hide => {
                let clients = (servers..servers + self.assignment.clients).map(NodeId);
                Input::Partition(vec![vec![victim], clients.collect()])
            }
            Blow::Lag if servers > 1 => {
                let link = LinkTo::OneWay(victim, self.other(victim, servers));
                Input::Link(link, LinkChange::Latency(LAG))
            }
            // A one-way cut, which also replaces any fault for which there are too few servers.
            _ => match self.other(victim, servers + self.assignment.clients) {
                other if self.random.below(2) == 0 => Input::Cut(victim, other),
                other => Input::Cut(other, victim),
            },
        }
    }

    /// Finishes a plan whose faults end at `healthy_ms`, adding the time and the requests that show progress.
    fn end_after_progress(mut self, healthy_ms: u64) -> Plan {
        let (assignment, ending) = (self.assignment, self.assignment.trial.ending);
        let settled_ms = healthy_ms + self.assignment.trial.settle().as_ms() + CATCH_UP_MS;
        match ending {
            Ending::Reads => {
                for server in 0..assignment.servers {
                    let (op, value, client) = (Op::Read, 0, server % assignment.clients);
                    self.ask(settled_ms, client, Ask { op, value, server });
                }
            }
            Ending::LateRequest => self.request(settled_ms, FIRST_CLIENT),
            Ending::Requests | Ending::Wait => {}
        }
        self.plan.overtime = OVERTIME;
        self.plan.until = match self.plan.acts.back() {
            Some(last) if ending != Ending::Wait => last.at,
            _ => Micros::from_ms(settled_ms),
        };
        self.plan
    }
}
