//! What the members' chats hold, for the stage, the stories and the checks.

use crate::protocol::{Broadcast, Entry, Kind, Post, Unconfirmed};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, World};

pub const P1: NodeId = NodeId(0);
pub const P2: NodeId = NodeId(1);
pub const P3: NodeId = NodeId(2);

/// The delay of the slow link. A question and its answer take less than this on other links, and the slow copy is still
/// confirmed before its author repeats it.
pub const SLOW: Latency = Latency::Fixed(Micros::from_ms(400));
/// The fault of the core story and of the playground.
pub const SLOW_LINK: Input = Input::Link(LinkTo::OneWay(P1, P3), LinkChange::Latency(SLOW));

pub fn chat(world: &World<Broadcast>, id: NodeId) -> &[Entry] {
    world.slot(id).map_or(&[], |slot| &slot.disk.chat)
}

pub fn held(world: &World<Broadcast>, id: NodeId) -> &[Post] {
    world.slot(id).map_or(&[], |slot| &slot.disk.held)
}

/// How many entries a member has written.
pub fn posted(world: &World<Broadcast>, id: NodeId) -> u32 {
    world.slot(id).map_or(0, |slot| slot.disk.posted)
}

/// What a member is still repeating, from memory or from its disk.
pub fn unconfirmed(world: &World<Broadcast>, id: NodeId) -> impl Iterator<Item = &Unconfirmed> {
    let in_memory = world.node(id).map(|member| &member.unconfirmed);
    let on_disk = world.slot(id).map(|slot| &slot.disk.unconfirmed);
    in_memory.into_iter().chain(on_disk).flat_map(|all| all.values())
}

/// Whether two members show the same posts, in whatever order.
pub fn have_same_posts(world: &World<Broadcast>, one: NodeId, other: NodeId) -> bool {
    let (one, other) = (chat(world, one), chat(world, other));
    // An entry has about the same index in both chats, so the search starts at that index and moves outwards.
    let is_in_other = |(index, entry): (usize, &Entry)| {
        let is_at = |at: Option<usize>| at.and_then(|at| other.get(at)) == Some(entry);
        (0..other.len()).any(|distance| is_at(Some(index + distance)) || is_at(index.checked_sub(distance)))
    };
    one.len() == other.len() && one.iter().enumerate().all(is_in_other)
}

/// Whether the entry at `index` in a member's chat is an answer that comes before its question.
pub fn is_early_answer(world: &World<Broadcast>, id: NodeId, index: usize) -> bool {
    let chat = chat(world, id);
    let Kind::Answer { to } = chat[index].kind else {
        return false;
    };
    let asker = world.protocol().before(chat[index].author);
    !chat[..index].iter().rev().any(|it| (it.author, it.nth) == (asker, to))
}

/// The first member that shows an answer before its question.
pub fn overtaken(world: &World<Broadcast>) -> Option<NodeId> {
    let has_early_answer = |id: &NodeId| (0..chat(world, *id).len()).any(|it| is_early_answer(world, *id, it));
    world.ids().find(has_early_answer)
}

/// Whether all members run, and nothing is on its way or will be repeated.
pub fn is_over(world: &World<Broadcast>) -> bool {
    let is_done = |id| kit::is_awake(world, id) && unconfirmed(world, id).next().is_none();
    world.in_flight().is_empty() && world.ids().all(is_done)
}
