//! What the stories and their playgrounds share. Each scripted story gives its five servers fixed parts.
//!
//! A playground's move is made once, whatever the world is like. A card's act is offered until the world shows its
//! effect, so it needs the forms that look first, such as [`ensure_split`]. The drive stops acting once a card would
//! come by itself, so a card's event has to need the last of its acts.

use super::leads;
use crate::protocol::{Client, Command, Index, Key, Log, Message, Note, Raft, Reply, Role, Server, Term, Timer, Value};
use crate::setup::{PARAMS, Story};
use crate::view::term_of;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Payload, Record, What, World};
use kit::ask;
use kit::scene::Subject;
use kit::session::playground::Played;
use kit::session::{Params, Seen};

pub const S1: NodeId = NodeId(0);
pub const S2: NodeId = NodeId(1);
pub const S3: NodeId = NodeId(2);
pub const S4: NodeId = NodeId(3);
pub const S5: NodeId = NodeId(4);
pub const SERVERS: [NodeId; 5] = [S1, S2, S3, S4, S5];
pub const C1: NodeId = NodeId(5);
pub const C2: NodeId = NodeId(6);
pub const C3: NodeId = NodeId(7);
pub const X: Key = Key(0);
pub const Y: Key = Key(1);
pub const READ: Command = Command::Get { key: X };

/// An election then takes 10 ms and a write 20 ms, so no random timer runs out between two acts.
const DELAY: Latency = Latency::Fixed(Micros::from_ms(5));

pub type Pin = Option<Subject>;

/// Whether a run asks for this story, and has the nodes for its parts. One that lacks them gets the first story, which
/// fits any cluster.
pub fn is_cast(params: &Params, story: Story, clients: u16) -> bool {
    let chosen = params.of(&PARAMS);
    Story::of(params) == story && chosen.count("nodes") == 5 && chosen.count("clients") >= clients
}

pub fn server(world: &World<Raft>, id: NodeId) -> Option<&Server> {
    world.node(id)?.server()
}

pub fn client(world: &World<Raft>, id: NodeId) -> Option<&Client> {
    world.node(id)?.client()
}

pub fn log(world: &World<Raft>, id: NodeId) -> &Log {
    &world.slots()[id.index()].disk.log
}

pub fn has_role(world: &World<Raft>, id: NodeId, role: Role) -> bool {
    server(world, id).is_some_and(|it| it.role == role)
}

pub fn follows(world: &World<Raft>, id: NodeId, leader: NodeId) -> bool {
    server(world, id).is_some_and(|it| it.leader == Some(leader))
}

/// Whether all these servers have an entry of this term at this index.
pub fn store(world: &World<Raft>, ids: &[NodeId], index: Index, term: Term) -> bool {
    ids.iter().all(|id| log(world, *id).term_at(index) == Some(term))
}

/// Whether S1 leads, and knows that this server has its log up to the index.
pub fn has_acked(world: &World<Raft>, id: NodeId, index: Index) -> bool {
    server(world, S1).is_some_and(|it| it.match_index.get(id.index()) >= Some(&index))
}

pub fn is_quiet(world: &World<Raft>) -> bool {
    world.in_flight().values().next().is_none()
}

/// Whether every server knows that this index is committed, and no message is under way.
pub fn is_settled(world: &World<Raft>, index: Index) -> bool {
    let knows = |id| server(world, id).is_some_and(|it| it.commit_index >= index);
    is_quiet(world) && SERVERS.into_iter().all(knows)
}

/// How many requests a client has begun.
pub fn asked(world: &World<Raft>, id: NodeId) -> u64 {
    world.slot(id).map_or(0, |slot| slot.disk.sequence)
}

/// Whether a client has made exactly so many requests, and waits for none.
pub fn is_served(world: &World<Raft>, id: NodeId, count: u64) -> bool {
    asked(world, id) == count && client(world, id).is_some_and(|it| it.waiting.is_none())
}

pub fn is_cut(world: &World<Raft>, from: NodeId, to: NodeId) -> bool {
    world.network().cut(from, to).is_some()
}

pub fn has_cuts(world: &World<Raft>) -> bool {
    world.network().cuts().next().is_some()
}

pub fn put(value: Value) -> Command {
    Command::Put { key: X, value }
}

pub fn fix_delays(_: &World<Raft>) -> Option<Input> {
    Some(Input::Link(LinkTo::All, LinkChange::Latency(DELAY)))
}

pub fn heal(_: &World<Raft>) -> Option<Input> {
    Some(Input::HealAll)
}

pub fn split(sides: &[&[NodeId]]) -> Option<Input> {
    Some(Input::Partition(sides.iter().map(|it| it.to_vec()).collect()))
}

pub fn time_out(id: NodeId) -> Option<Input> {
    Some(Input::FireTimer(id, Payload::of(&Timer::Election)))
}

/// Saves the wait for a leader's next heartbeat.
pub fn heartbeat(id: NodeId) -> Option<Input> {
    Some(Input::FireTimer(id, Payload::of(&Timer::Heartbeat)))
}

pub fn restart(id: NodeId) -> Option<Input> {
    Some(Input::node(id, NodeFault::Restart))
}

pub fn ask_put(client: NodeId, key: Key, value: Value) -> Option<Input> {
    Some(ask(client, &Command::Put { key, value }))
}

/// A client's nth request, once the one before it is answered and this server leads.
pub fn request(world: &World<Raft>, (id, nth): (NodeId, u64), leader: NodeId, command: Command) -> Option<Input> {
    (is_served(world, id, nth - 1) && leads(world, leader)).then(|| ask(id, &command))
}

pub fn time_out_if_armed(world: &World<Raft>, id: NodeId) -> Option<Input> {
    world.slot(id)?.timers.get(&Timer::Election).and_then(|_| time_out(id))
}

/// Makes a server stand for election, unless it has reached this term. The first election also sets the delays.
pub fn stand(world: &World<Raft>, id: NodeId, term: Term) -> Option<Input> {
    if term_of(world, id) >= term || has_role(world, id, Role::PreCandidate) {
        None
    } else if world.network().default_settings().latency != DELAY {
        fix_delays(world)
    } else {
        time_out_if_armed(world, id)
    }
}

pub fn ensure_running(world: &World<Raft>, id: NodeId) -> Option<Input> {
    restart(id).filter(|_| world.node(id).is_none())
}

/// Splits the network, unless the nodes next to each border are cut off from each other already.
pub fn ensure_split(world: &World<Raft>, sides: &[&[NodeId]]) -> Option<Input> {
    let is_open = |two: &[&[NodeId]]| match two {
        [[.., a], [b, ..]] => !is_cut(world, *a, *b),
        _ => false,
    };
    sides.windows(2).any(is_open).then(|| split(sides))?
}

pub fn ensure_healed(world: &World<Raft>) -> Option<Input> {
    heal(world).filter(|_| has_cuts(world))
}

/// What a sentence points at if the reader's own faults bring its card about in another way.
pub fn all_servers(seen: &Seen<'_, Raft>) -> Pin {
    seen.nodes(&SERVERS)
}

pub fn cells(seen: &Seen<'_, Raft>, ids: &[NodeId], indexes: &[Index]) -> Pin {
    let mut cells = Vec::new();
    for id in ids {
        cells.extend(indexes.iter().map(|index| (*id, *index)));
    }
    seen.once_card_reached(Subject::Cells(cells))
}

/// A server, as soon as it is down.
pub fn down(seen: &Seen<'_, Raft>, id: NodeId) -> Pin {
    seen.world.node(id).is_none().then(|| Subject::node(id))
}

/// A server's term, as soon as it leads.
pub fn elected(seen: &Seen<'_, Raft>, id: NodeId) -> Pin {
    leads(seen.world, id).then(|| Subject::fact(id, "term"))
}

/// The link between two servers, as soon as it is cut.
pub fn border(seen: &Seen<'_, Raft>, a: NodeId, b: NodeId) -> Pin {
    seen.world.network().cut(a, b).map(|_| Subject::Link(a, b))
}

/// All these messages, with the sentence's number on the one that has most room for it.
pub fn led_by(first: Pin, mut all: Pin) -> Pin {
    if let (Some(Subject::Messages(first)), Some(Subject::Messages(all))) = (first, &mut all)
        && let Some(place) = all.iter().position(|sent| first.contains(sent))
    {
        all.swap(0, place);
    }
    all
}

pub fn answer(seen: &Seen<'_, Raft>) -> Pin {
    seen.message(|it| matches!(it.payload, Message::ClientReply { .. }))
}

/// A server's vote in a term, if it was granted or refused as said.
pub fn vote(seen: &Seen<'_, Raft>, from: NodeId, term: Term, granted: bool) -> Pin {
    seen.message(|it| match it.payload {
        Message::RequestVoteReply(reply) => (it.from, reply.term, reply.vote_granted) == (from, term, granted),
        _ => false,
    })
}

/// The first such note, and who made it.
pub fn first_note<'a>(
    played: &Played<'a, Raft>,
    is_such: fn(NodeId, &Note) -> bool,
) -> Option<(&'a Record<Raft>, NodeId)> {
    let found = played.notes().find(|(_, id, note)| is_such(*id, note));
    found.map(|(record, id, _)| (record, id))
}

/// A request that began after the start.
pub struct Request<'a> {
    pub asked: &'a Record<Raft>,
    pub client: NodeId,
    pub command: Command,
    pub answer: Option<(&'a Record<Raft>, Reply)>,
}

pub fn requests<'a>(played: &Played<'a, Raft>) -> Vec<Request<'a>> {
    let mut all = Vec::new();
    for &record in &played.records {
        match &record.what {
            What::Invoked { node, request, .. } => {
                all.push(Request { asked: record, client: *node, command: *request, answer: None })
            }
            // A client has one request open at a time.
            What::Replied { node, reply, .. } => {
                if let Some(open) = all.iter_mut().rfind(|it| it.client == *node) {
                    open.answer = reply.map(|reply| (record, reply));
                }
            }
            _ => {}
        }
    }
    all
}
