//! Lists the four stories on quorum replication and the requests that a learner can send, and holds the stories'
//! helpers. Those that take a `Seen`, the run as a card shows it, find what a pin points at.

mod conflicts;
mod empty_disk;
mod quorums;
mod sloppy;

use crate::protocol::{Command, Message, Node, Quorums, Register, Reply, Request, VersionVector};
use crate::view::{Access, latest, newest};
use crate::{QuorumReplicationLesson as This, experiments, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{answers, ask, join_with, sent};

type Script = kit::session::story::Script<Quorums>;
type Card = kit::session::story::Card<Quorums>;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

// Indexes among the clients.
const FIRST_CLIENT: u16 = 0;
const SECOND_CLIENT: u16 = 1;

/// The index of the newest write's quorum among the sets on the stage.
const WRITE_QUORUM_SET: usize = 0;

impl Teaching for This {
    kit::teaching!([quorums, conflicts, sloppy, empty_disk], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.deadline)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the timeout for a quorum", "等待法定人数的时限")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("request", "请求"), |it| {
            matches!(it, Request::Ask(Command::Put(_) | Command::Get, _))
        }))
    }
    fn outlook(world: &World<Quorums>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// Every write has a value of its own. Clients come first, so that they ask in the run on the home page.
    fn requests(world: &World<Quorums>) -> Vec<(NodeId, Request)> {
        let quorums = world.protocol();
        let numbers = world.slots().iter().map(|slot| slot.disk.number);
        let value = u32::try_from(numbers.sum::<u64>() + 1).unwrap_or(u32::MAX);
        let own = quorums.client_ids().flat_map(|id| {
            let asks = [Command::Put(value), Command::Get, Command::Delete];
            asks.map(|command| (id, Request::Ask(command, None)))
        });
        let others = quorums.client_ids().flat_map(|id| {
            let server = client_server(world, id);
            let others = (0..quorums.coordinators()).map(NodeId);
            let others = others.filter(move |other| Some(*other) != server);
            others.flat_map(move |other| {
                let asks = [Command::Put(value), Command::Get];
                asks.map(|command| (id, Request::Ask(command, Some(other))))
            })
        });
        let disks = quorums.home_ids().map(|id| (id, Request::Replace));
        let keyed = quorums.client_ids().flat_map(|id| {
            (1..quorums.keys).flat_map(move |key| {
                let asks = [Command::Put(value), Command::Get, Command::Delete];
                asks.map(|command| (id, Request::Keyed(key, command, None)))
            })
        });
        own.chain(keyed).chain(others).chain(disks).collect()
    }
}

/// The server that a client asks.
fn client_server(world: &World<Quorums>, id: NodeId) -> Option<NodeId> {
    Some(world.node(id)?.client()?.server)
}

/// The input that makes a client send a command; `None` while any request or write is under way.
fn asks(world: &World<Quorums>, client: u16, command: Command, server: Option<NodeId>) -> Option<Input> {
    let id = world.protocol().client_ids().nth(client.into())?;
    let is_free = world.node(id)?.client()?.waiting.is_none();
    (is_free && is_settled(world)).then(|| ask(id, &Request::Ask(command, server)))
}

/// Whether no request is waiting for an answer, and no copy on its way to a server.
fn is_settled(world: &World<Quorums>) -> bool {
    let waits = |node: &Node| node.client().is_some_and(|client| client.waiting.is_some());
    let mut nodes = world.ids().filter_map(|id| world.node(id));
    let mut flights = world.in_flight().values();
    !nodes.any(waits) && !flights.any(|flight| matches!(*flight.payload, Message::Write { .. }))
}

/// How many values all copies have together.
fn siblings(world: &World<Quorums>) -> usize {
    latest(world).siblings.len()
}

/// The command that a client sends in this step, with the target server and the client's causal context.
fn asked(records: &[Record<Quorums>]) -> Option<(NodeId, Command, &VersionVector)> {
    sent(records).find_map(|(to, message)| match message {
        Message::Ask { command, context, .. } => Some((to, *command, context)),
        _ => None,
    })
}

// The options of `yes_or_no`.
const WILL: usize = 0;
const WILL_NOT: usize = 1;

fn yes_or_no(_: &World<Quorums>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

/// Whether a client hears "written" or gives up, if either happens in this step. The server's own note would come too
/// early: with W = 1, it is in the step that raises the question.
fn hears_written(_: &World<Quorums>, records: &[Record<Quorums>]) -> Option<usize> {
    answers(records).find_map(|(.., reply)| match reply {
        Some(Reply::Written(_)) => Some(WILL),
        Some(_) => None,
        None => Some(WILL_NOT),
    })
}

fn listed(register: &Register) -> String {
    join_with(register.values().map(|value| format!("x={value}")), ", ")
}

fn homes(seen: &Seen<'_, Quorums>) -> Vec<NodeId> {
    seen.world.protocol().home_ids().collect()
}

fn client(seen: &Seen<'_, Quorums>, index: u16) -> NodeId {
    NodeId(seen.world.protocol().servers() + index)
}

fn request(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Ask { .. }))
}

fn answer(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Answer { .. } | Message::Unknown { .. }))
}

/// The matching message that goes to `to`, or else all matching messages.
fn one_message(seen: &Seen<'_, Quorums>, to: Option<NodeId>, is_wanted: fn(&Message) -> bool) -> Option<Subject> {
    seen.message(|it| Some(it.to) == to && is_wanted(it.payload)).or(seen.all_carrying(is_wanted))
}

fn write_quorum(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.once_card_reached(Subject::Set(WRITE_QUORUM_SET))
}

/// The set of the newest read's quorum. It follows that of the newest write, if there is one.
fn read_quorum(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.once_card_reached(Subject::Set(usize::from(newest(seen.world, Access::Write).is_some())))
}
