//! Helpers of the Raft stories and their playgrounds: conditions on the world, inputs, and targets for pins. The
//! scripted stories use five servers with fixed roles.
//!
//! A playground applies each input once. A card's `act` is called again and again, so it needs helpers such as
//! [`ensure_split`], which return `None` once their effect is there. A story stops applying inputs as soon as the
//! card's condition would come true without them, so that condition must depend on the card's last input.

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

// These wrappers label the numbers in the stories' calls, as in `have_entry(world, &[S5], AtIndex(2), InTerm(3))`.
pub struct AtIndex(pub Index);
pub struct InTerm(pub Term);
/// Which of a client's requests is meant, counted from one.
pub struct Nth(pub u64);

// The two replies that `vote` can look for.
pub const GRANTED: bool = true;
pub const REFUSED: bool = false;

/// Whether a run asks for this story, and has five servers and enough clients. Any other run gets the first story,
/// which fits any cluster.
pub fn fits_story(params: &Params, story: Story, clients: u16) -> bool {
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
pub fn have_entry(world: &World<Raft>, ids: &[NodeId], AtIndex(index): AtIndex, InTerm(term): InTerm) -> bool {
    ids.iter().all(|id| log(world, *id).term_at(index) == Some(term))
}

/// Whether S1 leads, and knows that this server has its log up to the index.
pub fn has_acked(world: &World<Raft>, id: NodeId, AtIndex(index): AtIndex) -> bool {
    server(world, S1).is_some_and(|it| it.match_index.get(id.index()) >= Some(&index))
}

pub fn is_quiet(world: &World<Raft>) -> bool {
    world.in_flight().values().next().is_none()
}

/// Whether every server knows that this index is committed, and no message is under way.
pub fn is_settled(world: &World<Raft>, AtIndex(index): AtIndex) -> bool {
    let knows = |id| server(world, id).is_some_and(|it| it.commit_index >= index);
    is_quiet(world) && SERVERS.into_iter().all(knows)
}

/// How many requests a client has begun.
pub fn asked(world: &World<Raft>, id: NodeId) -> u64 {
    world.slot(id).map_or(0, |slot| slot.disk.sequence)
}

/// Whether a client's nth request is its latest, and has ended.
pub fn is_served(world: &World<Raft>, id: NodeId, Nth(nth): Nth) -> bool {
    asked(world, id) == nth && client(world, id).is_some_and(|it| it.waiting.is_none())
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

/// Fires a server's election timer.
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
pub fn request(world: &World<Raft>, id: NodeId, Nth(nth): Nth, leader: NodeId, command: Command) -> Option<Input> {
    (is_served(world, id, Nth(nth - 1)) && leads(world, leader)).then(|| ask(id, &command))
}

pub fn time_out_if_armed(world: &World<Raft>, id: NodeId) -> Option<Input> {
    world.slot(id)?.timers.get(&Timer::Election).and_then(|_| time_out(id))
}

/// Makes a server stand for election, unless it has reached this term. The first election also sets the delays.
pub fn campaign(world: &World<Raft>, id: NodeId, InTerm(term): InTerm) -> Option<Input> {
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

/// Splits the network, unless it is split that way already. One link tells that for two consecutive sides: the link
/// from the last node of one to the first node of the next.
pub fn ensure_split(world: &World<Raft>, sides: &[&[NodeId]]) -> Option<Input> {
    let are_connected = |two_sides: &[&[NodeId]]| match two_sides {
        [[.., last], [first, ..]] => !is_cut(world, *last, *first),
        _ => false,
    };
    if sides.windows(2).any(are_connected) { split(sides) } else { None }
}

pub fn ensure_healed(world: &World<Raft>) -> Option<Input> {
    heal(world).filter(|_| has_cuts(world))
}

/// The fallback pin, for a card that the learner's own faults have triggered in an unplanned way.
pub fn all_servers(seen: &Seen<'_, Raft>) -> Pin {
    seen.nodes(&SERVERS)
}

/// The entries at these indexes in the logs of these servers.
pub fn log_cells(seen: &Seen<'_, Raft>, ids: &[NodeId], indexes: &[Index]) -> Pin {
    let mut log_cells = Vec::new();
    for id in ids {
        log_cells.extend(indexes.iter().map(|index| (*id, *index)));
    }
    seen.once_card_reached(Subject::Cells(log_cells))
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
pub fn cut_link(seen: &Seen<'_, Raft>, a: NodeId, b: NodeId) -> Pin {
    seen.world.network().cut(a, b).map(|_| Subject::Link(a, b))
}

/// The messages `all`, with `first` moved to the front, where the pin's number is drawn.
pub fn numbered_on(first: Pin, mut all: Pin) -> Pin {
    if let (Some(Subject::Messages(first)), Some(Subject::Messages(all))) = (first, &mut all)
        && let Some(index) = all.iter().position(|sent| first.contains(sent))
    {
        all.swap(0, index);
    }
    all
}

pub fn answer(seen: &Seen<'_, Raft>) -> Pin {
    seen.message(|it| matches!(it.payload, Message::ClientReply { .. }))
}

/// A server's reply to a candidate in this term, if its `vote_granted` equals `granted`.
pub fn vote(seen: &Seen<'_, Raft>, from: NodeId, InTerm(term): InTerm, granted: bool) -> Pin {
    seen.message(|it| match it.payload {
        Message::RequestVoteReply(reply) => (it.from, reply.term, reply.vote_granted) == (from, term, granted),
        _ => false,
    })
}

/// The first such note, and who made it.
pub fn first_note<'a>(
    played: &Played<'a, Raft>,
    is_wanted: fn(NodeId, &Note) -> bool,
) -> Option<(&'a Record<Raft>, NodeId)> {
    let found = played.notes().find(|(_, id, note)| is_wanted(*id, note));
    found.map(|(record, id, _)| (record, id))
}

/// A client's request in a playground, made after the starting scene.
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
