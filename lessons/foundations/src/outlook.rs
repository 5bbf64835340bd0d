//! Says who has decided, and what keeps each of the others from it.

use crate::decisions::{deciders, decision, disagreement, disk, has_anybody_begun, name, names};
use crate::protocol::{Bit, Consensus, Mode, NODES, Tie};
use crate::story::is_on_its_way;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, is_awake, is_down};

pub fn outlook(world: &World<Consensus>, lang: Lang) -> Outlook {
    if let Some((for_zero, for_one)) = disagreement(world) {
        let (one, other) = (name(for_zero), name(for_one));
        let sentence = say!(
            lang,
            "{one} has decided 0, and {other} has decided 1. Decisions are final, so no repair can mend this.",
            "{one} 决定了 0，{other} 决定了 1。决定不能更改，所以任何修复都无法挽回。"
        );
        return Outlook::new(Some(for_zero), sentence);
    }
    if !has_anybody_begun(world) {
        let sentence = say!(lang, "No node has begun yet. Ask one to begin.", "还没有节点开始。请让一个节点开始。");
        return Outlook::new(None, sentence);
    }
    let Some(waiting) = deciders(world, None).min_by_key(|id| !is_awake(world, *id)) else {
        let sentence = say!(
            lang,
            "All three nodes have decided on the same value, and decisions are final.",
            "三个节点都已决定同一个值，而决定不能更改。"
        );
        return Outlook::new(None, sentence);
    };
    let value = world.ids().find_map(|id| decision(world, id));
    let decided = |value: Bit| {
        say!(lang, "{} decided {value}.", "{} 已决定 {value}。", names(deciders(world, Some(value)), lang))
    };
    let mut sentences = Vec::from_iter(value.map(decided));
    let mut unhindered = Vec::new();
    for id in deciders(world, None) {
        match obstacle(world, id, lang) {
            Some(sentence) => sentences.push(sentence),
            None => unhindered.push(id),
        }
    }
    sentences.extend(prospect(world, &unhindered, lang));
    Outlook::new(Some(waiting), sentences.join(lang.pick(" ", "")))
}

/// The fault that keeps an undecided node from going on, if there is one.
fn obstacle(world: &World<Consensus>, id: NodeId, lang: Lang) -> Option<String> {
    let who = name(id);
    if !is_awake(world, id) {
        let state = if is_down(world, id) { lang.pick("down", "崩溃") } else { lang.pick("paused", "暂停") };
        return Some(say!(lang, "{who} is {state}, and has not decided.", "{who} 已{state}，还没有决定。"));
    }
    if !will_begin(world, id, NODES.len()) {
        return Some(say!(
            lang,
            "{who} has not begun, and hears no node that has.",
            "{who} 还没有开始，也收不到已开始的节点的消息。"
        ));
    }
    let withheld = names(unheard(world, id).filter(|other| !can_tell(world, *other, id)), lang);
    let heard = names(senders(world, id), lang);
    match world.protocol().mode {
        Mode::All if withheld.is_empty() => None,
        Mode::All => Some(say!(
            lang,
            "{who} needs all three values, but cannot get one from {withheld}.",
            "{who} 需要全部三个值，却得不到 {withheld} 的值。"
        )),
        Mode::Timeout => None,
        Mode::Rounds if can_go_on(world, id, NODES.len()) => None,
        Mode::Rounds if heard.is_empty() => Some(say!(
            lang,
            "{who} needs to hear one other node, but no new message comes.",
            "{who} 需要收到另一个节点的消息，却不会再有新消息到来。"
        )),
        Mode::Rounds => Some(say!(
            lang,
            "{who} hears only {heard}, which cannot go on.",
            "{who} 只能收到 {heard} 的消息，而对方无法继续。"
        )),
    }
}

/// How the undecided nodes go on that no fault holds up. `None` if there are none.
fn prospect(world: &World<Consensus>, unhindered: &[NodeId], lang: Lang) -> Option<String> {
    let first = *unhindered.first()?;
    let who = name(first);
    let lacking = names(unheard(world, first), lang);
    let keeps_value = |id: &NodeId| world.protocol().tie_of(disk(world, *id)) == Tie::Keep;
    let is_pair = unhindered.len() == 2 && deciders(world, None).count() == NODES.len();
    Some(match world.protocol().mode {
        Mode::All => say!(
            lang,
            "{who} needs all three values, and still waits for {lacking}.",
            "{who} 需要全部三个值，仍在等待 {lacking}。"
        ),
        Mode::Timeout => say!(
            lang,
            "{who} lacks the value of {lacking}. Once it has begun, it waits only until its timeout.",
            "{who} 还缺 {lacking} 的值。它开始之后，只会等到超时为止。"
        ),
        Mode::Rounds if is_pair && unhindered.iter().all(keeps_value) => say!(
            lang,
            "{} go on, but each keeps its value in a tie. So if their values differ, they can tie for ever.",
            "{} 仍在继续，但平局时各自保留自己的值。所以只要两个值不同，它们就可能永远打平。",
            names(unhindered.iter().copied(), lang)
        ),
        Mode::Rounds => say!(
            lang,
            "{who} has not decided. To finish a phase, it needs to hear only one other node.",
            "{who} 还没有决定。它只要收到另一个节点的消息，就能完成一个阶段。"
        ),
    })
}

/// Whether a node in the rounds keeps getting news: along a chain of senders from one that has decided, or from nodes that
/// hear each other in a circle. A chain with as many `links` as there are nodes contains such a circle.
fn can_go_on(world: &World<Consensus>, id: NodeId, links: usize) -> bool {
    links == 0 || decision(world, id).is_some() || senders(world, id).any(|other| can_go_on(world, other, links - 1))
}

/// Whether one node's value can still get to another. A node that has the other's value repeats its own only when asked.
fn can_tell(world: &World<Consensus>, from: NodeId, to: NodeId) -> bool {
    let will_send = can_deliver(world, to, from) || unheard(world, from).any(|id| id == to);
    is_on_its_way(world, from, to) || will_send && senders(world, to).any(|id| id == from)
}

/// A node begins at its first message, which can come along a chain of so many `links`.
fn will_begin(world: &World<Consensus>, id: NodeId, links: usize) -> bool {
    let wakes_it = |other| can_deliver(world, other, id) && will_begin(world, other, links - 1);
    disk(world, id).has_begun || links > 0 && world.ids().any(wakes_it)
}

/// The other nodes that send new messages, and reach this one.
fn senders(world: &World<Consensus>, id: NodeId) -> impl Iterator<Item = NodeId> {
    world
        .ids()
        .filter(move |other| *other != id && can_deliver(world, *other, id) && will_begin(world, *other, NODES.len()))
}

fn unheard(world: &World<Consensus>, id: NodeId) -> impl Iterator<Item = NodeId> {
    world.node(id).into_iter().flat_map(|node| node.unheard()).filter(move |other| *other != id)
}
