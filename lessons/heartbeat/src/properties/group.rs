//! The properties of a SWIM group: only a member raises its own incarnation, no list goes back to older entries, and
//! all lists end up correct.

use super::{has_begun, member, running_members};
use crate::protocol::{Entry, Heartbeat, Message, Note, Status};
use engine::checks::Watch;
use engine::i18n::{Text, text};
use engine::sim::{NodeId, Record, What, World};
use kit::{event_monitor, is_down, on_note, progress_monitor, sent, stateful_monitor};

#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Heartbeat>> {
    vec![
        Watch::always("own-incarnation", Text::new("No invented incarnations", "化身号不可伪造"), Text::new(
            "No message gives a member a higher incarnation than that member has ever had.",
            "任何消息中某个成员的化身号，都不会高于该成员曾经用过的最大值。",
        ), stateful_monitor(invented_incarnation)),
        Watch::always("view-grows", Text::new("Lists never go back", "成员表不会倒退"), Text::new(
            "Until a member restarts, it replaces an entry only with a higher incarnation, or with a worse status in the same incarnation.",
            "只要成员不重启，它的表项就只会被更高的化身号，或同一化身号下更差的状态取代。",
        ), stateful_monitor(regressed_entry)),
        Watch::sometimes("refuted", Text::new("A refutation", "反驳"), Text::new(
            "An accused member raises its incarnation.",
            "被指控的成员提高自己的化身号。",
        ), event_monitor::<Heartbeat>(Text::new("A member has refuted an accusation.", "一个成员反驳了指控。"), on_note!(Note::Refuted { .. }))),
        Watch::eventually("views-agree", Text::new("All lists are correct", "成员表全部正确"), Text::new(
            "Once the network works and nobody is paused, every list shows running members as alive and crashed members as faulty.",
            "网络恢复且没有成员停顿之后，每张成员表都把运行中的成员记为存活，把崩溃的成员记为故障。",
        ), progress_monitor(|world, _| lists_are_correct(world).then(|| Text::new("Every list matches the truth.", "每张成员表都与事实相符。")))),
    ]
}

/// Whether the list of every running member matches the truth.
pub fn lists_are_correct(world: &World<Heartbeat>) -> bool {
    let truth = |id| {
        if is_down(world, id) { Status::Faulty } else { Status::Alive }
    };
    has_begun(world)
        && running_members(world)
            .all(|(_, member)| world.ids().zip(&member.list).all(|(id, entry)| entry.status == truth(id)))
}

/// The member whose handler ran in this step, with its list.
fn acting_member<'a>(world: &'a World<Heartbeat>, records: &[Record<Heartbeat>]) -> Option<(NodeId, &'a [Entry])> {
    let id = records.iter().find_map(|record| match record.what {
        What::Delivered { to: node, .. } | What::Fired { node, .. } => Some(node),
        _ => None,
    })?;
    Some((id, &member(world, id)?.list))
}

/// Remembers the highest incarnation of each member, and looks for a higher one in messages.
fn invented_incarnation(
    highest: &mut Vec<u32>,
    world: &World<Heartbeat>,
    records: &[Record<Heartbeat>],
) -> Option<Text> {
    let (id, list) = acting_member(world, records)?;
    highest.resize(list.len(), 0);
    highest[id.index()] = highest[id.index()].max(list[id.index()].incarnation);
    let wrong = sent(records).find_map(|(_, message)| {
        let Message::Swim(packet) = message else {
            return None;
        };
        let mut updates = packet.updates.iter();
        updates.find(|update| update.entry.incarnation > highest[update.node.index()])
    })?;
    let node = wrong.node;
    Some(text!(
        "S{id} spreads an incarnation that S{node} has never had.",
        "S{id} 传播了一个 S{node} 从未用过的化身号。"
    ))
}

/// Remembers each list until its member restarts, and looks for an entry that has decreased.
fn regressed_entry(
    lists: &mut Vec<Vec<Entry>>,
    world: &World<Heartbeat>,
    records: &[Record<Heartbeat>],
) -> Option<Text> {
    lists.resize(world.slots().len(), Vec::new());
    for record in records {
        if let What::Booted { node, .. } = record.what {
            lists[node.index()].clear();
        }
    }
    let (id, list) = acting_member(world, records)?;
    let before = &mut lists[id.index()];
    let lower = world.ids().zip(&*before).find(|(other, old)| list[other.index()] < **old);
    let lower = lower.map(|(node, _)| node);
    list.clone_into(before);
    let node = lower?;
    Some(text!(
        "S{id} replaces its entry for S{node} with older news.",
        "S{id} 用更旧的消息覆盖了关于 S{node} 的表项。"
    ))
}
