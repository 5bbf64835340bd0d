//! The sentence that says, after a fault, whether new posts can still reach every running member.

use crate::protocol::{Broadcast, Order, SEQUENCER};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, is_awake};

/// Whether what one member sends to all gets to another, directly or by relay.
fn spreads(world: &World<Broadcast>, from: NodeId, to: NodeId) -> bool {
    let mut senders = vec![from];
    // With relay, a member that receives the post becomes a sender too. Each round adds at most one.
    for _ in world.ids().filter(|_| world.protocol().relays()) {
        let is_new = |id: &NodeId| !senders.contains(id) && senders.iter().any(|it| can_deliver(world, *it, *id));
        senders.extend(world.ids().find(is_new));
    }
    senders.iter().any(|sender| can_deliver(world, *sender, to))
}

/// Whether an author's new posts get to a member.
fn reaches(world: &World<Broadcast>, author: NodeId, to: NodeId) -> bool {
    match world.protocol().order {
        Order::Total => can_deliver(world, author, SEQUENCER) && spreads(world, SEQUENCER, to),
        _ => spreads(world, author, to),
    }
}

pub fn outlook(world: &World<Broadcast>, lang: Lang) -> Outlook {
    if world.protocol().order == Order::Total && !is_awake(world, SEQUENCER) {
        let words = say!(
            lang,
            "The sequencer P1 is not running, so no new post gets a place, and nobody shows it.",
            "定序者 P1 没有运行，新帖子得不到位置，谁也不会显示它。"
        );
        return Outlook::new(Some(SEQUENCER), words).denying_if(true);
    }
    let awake = || world.ids().filter(|id| is_awake(world, *id));
    let mut pairs = awake().flat_map(|author| awake().map(move |to| (author, to)));
    if let Some((author, to)) = pairs.find(|it| it.0 != it.1 && !reaches(world, it.0, it.1)) {
        let words = say!(lang, "New posts of P{author} cannot reach P{to}.", "P{author} 的新帖子到不了 P{to}。");
        return Outlook::new(Some(to), words);
    }
    let (count, all) = (awake().count(), world.protocol().members);
    let words = match count {
        0 => say!(lang, "No member is running.", "没有成员在运行。"),
        _ => say!(
            lang,
            "New posts can reach {count} of {all} members: all that are running.",
            "新帖子能到达 {all} 个成员中正在运行的 {count} 个。"
        ),
    };
    Outlook::new(None, words).promising_if(count > 0).denying_if(count == 0)
}

/// The caption for one side of a partition.
pub fn side(world: &World<Broadcast>, nodes: &[NodeId], lang: Lang) -> &'static str {
    match world.protocol().order {
        Order::Total if !nodes.contains(&SEQUENCER) => lang.pick("no sequencer", "没有定序者"),
        Order::Total => lang.pick("has the sequencer", "有定序者"),
        _ => lang.pick("can go on posting", "可以继续发帖"),
    }
}
