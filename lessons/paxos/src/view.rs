//! The picture: nodes on the stage, and their variables in the State tab.
//!
//! A *machine* is any node but a client. Either each machine has one role (proposer, acceptor or learner), or all have
//! every role. `Mode::Single` chooses one value, or *decree*; `Mode::Multi` chooses one for each *instance*, a position
//! in the log. A machine's `ledger` holds the decrees that it knows to be chosen. The *duel* is the story in which
//! proposers keep outbidding each other.

mod ballots;
mod logs;
mod plates;

pub use plates::{asked, fruitless, value_tint, value_words};

use super::PaxosLesson;
use super::setup::{PARAMS, is_duel, mode};
use super::words::decree;
use crate::protocol::{
    Ballot, Decree, Disk, FIRST_INSTANCE, Instance, LEADER_ROLE, Machine, Message, Mode, Paxos, Phase, Roles, Timer,
    Vote,
};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, World};
use kit::register::client_rows;
use kit::scene::{self, Cell, Column, Dot, NodeKind, NodeTable, Pictogram, Point, SceneSet, Tint, Zone};
use kit::session::{Lesson, Logs, NodeFacts, Params, Picture, Place, ReadHistory, ViewRow};
use kit::{NOBODY, disk_row, joined, memory_row, placed, row, timer_arc};

/// How many cells of a sequence the stage shows: the last.
const CELLS_MAX: usize = 5;
/// How many instances the State tab shows: the last.
const ROWS_MAX: usize = 8;
/// How many characters fit in a cell.
const CELL_CHARS: usize = 4;

// The geometry of `places`, in stage units. The margins leave room for the labels on each node's outer side.
const RING_TOP_LEFT: Point = Point { x: 96.0, y: 132.0 };
const RING_BOTTOM_RIGHT: Point = Point { x: 704.0, y: 446.0 };
const RING_CLIENTS_Y: f64 = 574.0;
const PROPOSERS_Y: f64 = 120.0;
const ACCEPTORS_Y: f64 = 318.0;
const LEARNER_Y: f64 = 505.0;
const FIRST_CLIENT: Point = Point { x: 60.0, y: 550.0 };
const CLIENT_SPACING: f64 = 100.0;
const ROW_NODE_RADIUS: f64 = 36.0;
const LEARNER_RADIUS: f64 = 32.0;
const CLIENT_RADIUS: f64 = 30.0;

const PROMISED: Column = Column::fact("promised", ("promised", "已承诺"));
const VOTES: &[Column] =
    &[PROMISED, Column::fact("vote", ("vote", "已接受")), Column::fact("in", ("in ballot", "接受时的编号"))];
const LOGS: &[Column] = &[PROMISED, Column::log(("log", "日志"))];

impl Picture for PaxosLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];
    const HISTORY: Option<ReadHistory<Paxos>> = Some(ballots::history);

    /// Machines that play every role form a ring, with the clients below. Separate roles form rows: proposers,
    /// acceptors, and the learner with the clients beside it.
    fn places(params: &Params) -> Vec<Place> {
        let settings = params.of(&PARAMS);
        let paxos = Self::protocol(params);
        if paxos.machines.iter().all(|roles| *roles == Roles::ALL) {
            let machines = paxos.machine_count();
            let radius = if machines > 5 { 35.0 } else { 46.0 };
            return placed(scene::ring(machines, RING_TOP_LEFT, RING_BOTTOM_RIGHT), radius)
                .chain(placed(scene::row(paxos.clients, RING_CLIENTS_Y), CLIENT_RADIUS))
                .collect();
        }
        let in_row = |count, y, radius| placed(scene::row(count, y), radius);
        let clients = (0..paxos.clients)
            .map(|ordinal| Point { x: FIRST_CLIENT.x + CLIENT_SPACING * f64::from(ordinal), y: FIRST_CLIENT.y });
        in_row(settings.count("proposers"), PROPOSERS_Y, ROW_NODE_RADIUS)
            .chain(in_row(settings.count("nodes"), ACCEPTORS_Y, ROW_NODE_RADIUS))
            .chain(in_row(1, LEARNER_Y, LEARNER_RADIUS))
            .chain(placed(clients.collect(), CLIENT_RADIUS))
            .collect()
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let paxos = Self::protocol(params);
        let mut zones = plates::zones(&paxos);
        zones.extend(is_duel(params).then(|| ballots::zones(&paxos)).into_iter().flatten());
        zones
    }
    /// The duel has no table: it shows plates around its history of ballots.
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let has_all_roles = Self::protocol(params).roles(NodeId(0)) == Roles::ALL;
        (!is_duel(params)).then_some(match (mode(params), has_all_roles) {
            (Mode::Single, false) => &const { NodeTable::row(Pictogram::Ballot, VOTES) },
            (Mode::Single, true) => &const { NodeTable::ring(Pictogram::Server, VOTES) },
            (Mode::Multi, false) => &const { NodeTable::row(Pictogram::Ballot, LOGS) },
            (Mode::Multi, true) => &const { NodeTable::ring(Pictogram::Server, LOGS) },
        })
    }
    fn kind(world: &World<Paxos>, id: NodeId, lang: Lang) -> NodeKind {
        plates::kind(world.protocol().roles(id), lang)
    }
    fn sets(world: &World<Paxos>, lang: Lang) -> Vec<SceneSet> {
        let set = plates::goal(world, lang).or_else(|| plates::quorum(world, lang));
        set.or_else(|| plates::stalled(world, lang)).into_iter().collect()
    }
    fn name(world: &World<Paxos>, id: NodeId) -> String {
        name(world.protocol(), id)
    }
    fn is_server(world: &World<Paxos>, id: NodeId) -> bool {
        world.protocol().is_machine(id)
    }
    /// Machines with one role each are linked only if exactly one of the two is an acceptor.
    fn is_linked(world: &World<Paxos>, a: NodeId, b: NodeId) -> bool {
        let paxos = world.protocol();
        let (one, other) = (paxos.roles(a), paxos.roles(b));
        let is_client = !paxos.is_machine(a) || !paxos.is_machine(b);
        is_client || one == Roles::ALL || one.acceptor != other.acceptor
    }
    fn logs(params: &Params) -> Option<Logs<Paxos>> {
        (mode(params) == Mode::Multi).then(logs::logs)
    }
    fn side(world: &World<Paxos>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }
}

/// The facts of a node, for its plate and its State tab.
pub fn node(world: &World<Paxos>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    let (paxos, disk, node) = (world.protocol(), &slot.disk, slot.node.as_ref());
    if !paxos.is_machine(id) {
        let client = node.and_then(|node| node.client());
        facts
            .timer(timer_arc(slot, &Timer::ClientRetry))
            .show(plates::wish(client, lang))
            .inspect(|| client_rows(disk.sequence, client, |id| name(paxos, id), lang));
        return;
    }
    let (roles, machine) = (paxos.roles(id), node.and_then(|node| node.machine()));
    for fact in plates::facts(paxos, roles, slot, machine, lang) {
        facts.show(fact);
    }
    facts.inspect(|| machine_rows(paxos, roles, disk, machine));
    if let Some(machine) = machine {
        facts
            .role(phase(world, id, machine, disk, lang))
            .tint(node_tint(machine))
            .crowned(paxos.mode == Mode::Multi && machine.proposer.phase == Phase::Two)
            .timer(timer(paxos.mode, machine).and_then(|timer| timer_arc(slot, &timer)));
    }
}

/// A node's name: P, A and L for roles apart, S for machines that play several, C for clients.
pub fn name(paxos: &Paxos, id: NodeId) -> String {
    let roles = paxos.roles(id);
    let (letter, first) = match (roles.proposer, roles.acceptor, roles.learner) {
        (true, false, false) => ("P", paxos.proposers().next()),
        (false, true, false) => ("A", paxos.acceptors().next()),
        (false, false, true) => ("L", paxos.learners().next()),
        (false, false, false) => ("C", Some(NodeId(paxos.machine_count()))),
        _ => ("S", Some(NodeId(0))),
    };
    let first = first.map_or(0, |first| first.0);
    format!("{letter}{}", id.0.saturating_sub(first) + 1)
}

/// The names of several nodes, as a list.
pub fn names(paxos: &Paxos, nodes: &[NodeId], lang: Lang) -> String {
    let names: Vec<String> = nodes.iter().map(|id| name(paxos, *id)).collect();
    names.join(lang.pick(", ", "、"))
}

/// The colour of a ballot: each proposer has its own.
pub fn tint(ballot: Ballot) -> Tint {
    Tint::cycle(u64::from(ballot.proposer))
}

/// The acceptors that promised or, for a single value, voted in a proposer's ballot.
fn dots(paxos: &Paxos, machine: &Machine) -> Vec<Dot> {
    let proposer = &machine.proposer;
    let votes = machine.tally.get(&FIRST_INSTANCE).map_or(&[][..], |votes| votes);
    let voted = |of: NodeId| {
        let mut votes = votes.iter();
        votes.any(|(voter, vote)| *voter == of && vote.ballot == proposer.ballot)
    };
    let is_filled = |of: NodeId| match (paxos.mode, proposer.phase) {
        (_, Phase::One) => Some(proposer.promises.contains(&of)),
        (Mode::Single, Phase::Two) => Some(voted(of)),
        _ => None,
    };
    let dot = |of: NodeId| Some(Dot { of, tint: tint(proposer.ballot), filled: is_filled(of)? });
    paxos.acceptors().filter_map(dot).collect()
}

/// The leader that a machine can hear, if its ballot is higher than the machine's promise.
fn newer_leader(world: &World<Paxos>, id: NodeId, machine: &Machine) -> Option<NodeId> {
    let leader = world.player(LEADER_ROLE)?;
    let proposer = &world.node(leader)?.machine()?.proposer;
    let is_ahead = proposer.phase == Phase::Two && proposer.ballot > machine.promised;
    let is_reachable = || kit::count_reachable(world, id, [leader].into_iter()) == 1;
    (is_ahead && is_reachable()).then_some(leader)
}

/// The label for what a machine is doing, such as "phase 1" or "follows S2". It may be empty.
fn phase(world: &World<Paxos>, id: NodeId, machine: &Machine, disk: &Disk, lang: Lang) -> String {
    let paxos = world.protocol();
    let knows_result = paxos.mode == Mode::Single && !disk.ledger.is_empty();
    let is_awaited_promise = |it: &InFlight<Paxos>| {
        let asker = world.node(it.to).and_then(|node| node.machine());
        it.from == id
            && matches!(*it.payload, Message::Promise { .. })
            && asker.is_some_and(|asker| asker.proposer.phase == Phase::One)
    };
    let words = match (machine.proposer.phase, paxos.mode) {
        (Phase::One, Mode::Single) => lang.pick("phase 1", "第一阶段"),
        (Phase::One, Mode::Multi) => lang.pick("tries to lead", "争当领导者"),
        (Phase::Two, Mode::Single) => lang.pick("phase 2", "第二阶段"),
        (Phase::Two, Mode::Multi) => lang.pick("leader", "领导者"),
        (Phase::Backoff, _) => lang.pick("backing off", "退避中"),
        (Phase::Idle, _) if knows_result && !machine.roles.acceptor => lang.pick("knows", "已知结果"),
        (Phase::Idle, Mode::Multi) if machine.roles.proposer => match machine.leader {
            // It names its leader only while it has promised nothing above the highest ballot that it heard of.
            Some(id) if machine.promised <= machine.heard => {
                return say!(lang, "follows {}", "跟随 {}", name(paxos, id));
            }
            // The disk has a higher ballot than the memory, so the machine has restarted.
            None if disk.tried > machine.proposer.ballot.number => match newer_leader(world, id, machine) {
                Some(leader) => {
                    return say!(lang, "back, will follow {}", "已重启，将跟随 {}", name(paxos, leader));
                }
                None => lang.pick("restarted", "已重启"),
            },
            None if machine.promised.number == 0 => lang.pick("no leader", "没有领导者"),
            _ => "",
        },
        (Phase::Idle, _) if disk.votes.is_empty() && world.in_flight().values().any(is_awaited_promise) => {
            lang.pick("promises", "作出承诺")
        }
        (Phase::Idle, _) => "",
    };
    words.to_owned()
}

/// A proposer has the colour of its ballot, an acceptor that of its promise.
fn node_tint(machine: &Machine) -> Tint {
    let tries = matches!(machine.proposer.phase, Phase::One | Phase::Two);
    match (tries, machine.roles.acceptor) {
        (true, _) => tint(machine.proposer.ballot),
        (false, true) => tint(machine.promised),
        (false, false) => Tint::NEUTRAL,
    }
}

/// A ballot as text. `None` before the first ballot, which `joined` shows as a dash.
fn ballot(ballot: Ballot) -> Option<String> {
    (ballot != Ballot::default()).then(|| ballot.to_string())
}

/// The timer that shows what a machine is waiting for.
fn timer(mode: Mode, machine: &Machine) -> Option<Timer> {
    if !machine.roles.proposer {
        return machine.roles.learner.then_some(Timer::Learn);
    }
    Some(match (machine.proposer.phase, mode) {
        (Phase::Idle, Mode::Single) => Timer::Learn,
        (Phase::Idle, Mode::Multi) => Timer::Election,
        (Phase::One, _) | (Phase::Two, Mode::Single) => Timer::Ballot,
        // A leader's ballot has no timeout.
        (Phase::Two, Mode::Multi) => Timer::Heartbeat,
        (Phase::Backoff, _) => Timer::Backoff,
    })
}

/// One cell for each instance: solid when known to be chosen, dashed when only accepted.
/// Returns the last few cells, and how many come before them.
fn strip(paxos: &Paxos, disk: &Disk) -> (Vec<Cell>, u32) {
    let last = logs::last_instance(disk);
    let first = last.saturating_sub(CELLS_MAX as Instance) + 1;
    let cell = |instance: Instance| {
        let (vote, known) = (disk.votes.get(&instance), disk.ledger.get(&instance));
        let value = known.copied().or(vote.map(|vote| vote.decree));
        Cell {
            label: value.map_or_else(String::new, |value| short(paxos.mode, value)),
            tint: value.map_or(Tint::NEUTRAL, plates::value_tint),
            solid: known.is_some(),
        }
    };
    let hidden = u32::try_from(first - 1).unwrap_or(u32::MAX);
    if last == 0 {
        return (Vec::new(), 0);
    }
    ((first..=last).map(cell).collect(), hidden)
}

/// A form short enough to fit in a cell.
fn short(mode: Mode, value: Decree) -> String {
    let words = decree(value);
    match (mode, value) {
        (_, Decree::NoOp) => NOBODY.to_owned(),
        (Mode::Multi, _) if words.chars().count() > CELL_CHARS => {
            words.chars().take(CELL_CHARS - 1).chain(['…']).collect()
        }
        _ => words,
    }
}

/// Lists the last few of the per-instance descriptions.
fn listed(words: impl Iterator<Item = String>) -> String {
    let mut words: Vec<String> = words.collect();
    let hidden = words.len().saturating_sub(ROWS_MAX);
    words.drain(..hidden);
    match (words.is_empty(), hidden > 0) {
        (true, _) => NOBODY.to_owned(),
        (false, true) => format!("… {}", words.join(", ")),
        (false, false) => words.join(", "),
    }
}

fn instance_label(instance: &Instance, value: Decree) -> String {
    format!("{instance}: {}", decree(value))
}

fn vote_label((instance, vote): (&Instance, &Vote)) -> String {
    format!("{} ({})", instance_label(instance, vote.decree), vote.ballot)
}

fn machine_rows(paxos: &Paxos, roles: Roles, disk: &Disk, machine: Option<&Machine>) -> Vec<ViewRow> {
    let mut rows = Vec::new();
    if roles.acceptor {
        let votes = disk.votes.iter().map(vote_label);
        let promised = machine.map_or(disk.promised, |machine| machine.promised);
        let is_on_disk = promised == disk.promised;
        rows.push(row("promised", joined(ballot(promised), ""), is_on_disk));
        rows.push(disk_row("accepted[]", listed(votes)));
    }
    if roles.proposer {
        rows.push(disk_row("tried", disk.tried.to_string()));
    }
    if roles.proposer || roles.learner {
        let ledger = disk.ledger.iter().map(|(i, value)| instance_label(i, *value));
        rows.push(disk_row("ledger[]", listed(ledger)));
    }
    let Some(machine) = machine else {
        return rows;
    };
    if roles.proposer {
        let proposer = &machine.proposer;
        let names = proposer.promises.iter().map(|id| name(paxos, *id));
        let open = proposer.open.iter();
        let open = open.map(|(i, open)| instance_label(i, open.decree));
        let reported = proposer.reported.iter().map(vote_label);
        rows.extend([
            memory_row("ballot", joined(ballot(proposer.ballot), "")),
            memory_row("promises", listed(names)),
            memory_row("reported[]", listed(reported)),
            memory_row("proposed[]", listed(open)),
        ]);
    }
    if roles.proposer || roles.learner {
        let votes = machine.tally.iter().flat_map(|(i, votes)| {
            votes.iter().map(move |(of, vote)| {
                let (of, value) = (name(paxos, *of), decree(vote.decree));
                format!("{i}: {of} {value} ({})", vote.ballot)
            })
        });
        rows.push(memory_row("votes[]", listed(votes)));
    }
    if paxos.mode == Mode::Multi && roles.proposer {
        let values = machine.register.values.iter();
        let values = values.map(|(key, value)| format!("{key}={value}"));
        let leader = joined(machine.leader.map(|id| name(paxos, id)), "");
        rows.extend([
            memory_row("leader", leader),
            memory_row("applied", machine.applied.to_string()),
            memory_row("register", listed(values)),
        ]);
    }
    rows
}
