//! The teaching, and what the four stories share.

mod conflicts;
mod empty_disk;
mod quorums;
mod sloppy;

use crate::protocol::{Command, Message, Node, Quorums, Register, Request, VersionVector};
use crate::view::{latest, newest};
use crate::{QuorumReplicationLesson as This, experiments, outlook, tasks};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching};
use kit::{ask, sent, strung};

type Script = kit::session::story::Script<Quorums>;
type Card = kit::session::story::Card<Quorums>;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

impl Teaching for This {
    kit::teaching!([quorums, conflicts, sloppy, empty_disk], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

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

/// The act of having a client ask, once nothing is under way.
fn asks(world: &World<Quorums>, client: usize, command: Command, server: Option<NodeId>) -> Option<Input> {
    let id = world.protocol().client_ids().nth(client)?;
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

fn yes_or_no(_: &World<Quorums>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

fn listed(register: &Register) -> String {
    strung(register.values().map(|value| format!("x={value}")), ", ")
}

fn homes(seen: &Seen<'_, Quorums>) -> Vec<NodeId> {
    seen.world.protocol().home_ids().collect()
}

fn client(seen: &Seen<'_, Quorums>, place: u16) -> NodeId {
    NodeId(seen.world.protocol().servers() + place)
}

fn request(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Ask { .. }))
}

fn answer(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Answer { .. } | Message::Unknown { .. }))
}

/// One message stands for all that say the same.
fn one_message(seen: &Seen<'_, Quorums>, to: Option<NodeId>, is: fn(&Message) -> bool) -> Option<Subject> {
    seen.message(|it| Some(it.to) == to && is(it.payload)).or(seen.all_carrying(is))
}

fn write_quorum(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.once_card_reached(Subject::Set(0))
}

fn read_quorum(seen: &Seen<'_, Quorums>) -> Option<Subject> {
    seen.once_card_reached(Subject::Set(usize::from(newest(seen.world, true).is_some())))
}
