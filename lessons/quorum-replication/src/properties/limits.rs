//! The ways in which fewer than W lost disks can break a guarantee. The lesson lists them under "When a disk is lost".
//!
//! Each public function hits when a run has left what a guarantee assumes, and says how. A *home* is one of the N
//! servers that keep a copy. It *refills* a new disk by fetching the copies of the others.

use super::promises::{Losses, too_many_lost};
use crate::protocol::{Command, Message, Note, Quorums, Request};
use crate::view::name;
use engine::i18n::{Text, text};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::{add_once, find_in_notes, noted};
use litemap::LiteMap;

/// What the nodes forget with their disks, and what else these checks need to know of a run.
#[derive(Clone, Hash, Debug, Default)]
pub struct Past {
    /// For each client, the number of its last request.
    numbers: LiteMap<NodeId, u64>,
    /// For each server, key and client, the number of the last write that the server took.
    taken: LiteMap<(NodeId, u8, NodeId), u64>,
    /// The servers that have ever lost a disk.
    emptied: Vec<NodeId>,
    has_message_arrived: bool,
}

/// Hits when a lost disk lets one request count as two, or two as one. That can break every guarantee.
pub fn mistaken_request(past: &mut Past, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    if let Some(server) = emptied_server(world, records) {
        add_once(&mut past.emptied, server);
    }
    reused_number(past, world, records).or_else(|| repeated_write(past, world, records))
}

/// Like [`mistaken_request`], and also hits when a new disk may come to answer reads without an answered write.
pub fn writes_at_risk(past: &mut Past, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    past.has_message_arrived |= records.iter().any(|record| matches!(record.what, What::Delivered { .. }));
    mistaken_request(past, world, records).or_else(|| {
        let server = emptied_server(world, records)?;
        unnoticed_loss(past, world, server).or_else(|| overlapping_loss(world, server))
    })
}

/// Like [`writes_at_risk`], and also hits when a read may count a lost disk among the W that have its result.
pub fn reads_at_risk(past: &mut Past, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    writes_at_risk(past, world, records).or_else(|| loss_during_read(world, emptied_server(world, records)?))
}

/// Hits when an answered write is no longer guaranteed, for any reason.
pub fn writes_unclaimed(
    (losses, past): &mut (Losses, Past),
    world: &World<Quorums>,
    records: &[Record<Quorums>],
) -> Option<Text> {
    too_many_lost(losses, world, records).or_else(|| writes_at_risk(past, world, records))
}

/// Hits when the result of a read is no longer guaranteed to stay, for any reason.
pub fn reads_unclaimed(
    (losses, past): &mut (Losses, Past),
    world: &World<Quorums>,
    records: &[Record<Quorums>],
) -> Option<Text> {
    too_many_lost(losses, world, records).or_else(|| reads_at_risk(past, world, records))
}

/// Like [`writes_unclaimed`], for the judge of histories. It has no memory, so it gives up in a few more cases.
pub(super) fn is_risky_loss(world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
    let quorums = world.protocol();
    let Some(server) = emptied_server(world, records) else {
        return world.last_data_loss().is_some_and(|loss| !loss.is_wipe || !quorums.is_home(loss.node));
    };
    let is_noticed = noted(records, |_, note| *note == Note::Empty);
    let is_other_refilling = world
        .ids()
        .zip(world.slots())
        .any(|(id, slot)| id != server && slot.disk.parts().any(|part| !part.missing.is_empty()));
    let may_repeat_write = world.in_flight().values().any(|flight| {
        let (_, message) = flight.payload.opened();
        flight.to == server && matches!(message, Message::Ask { command: Command::Put(_) | Command::Delete, .. })
    });
    quorums.w < 2 || !quorums.is_home(server) || !is_noticed || is_other_refilling || may_repeat_write
}

/// The server that is wiped in this step, or is given a new disk.
fn emptied_server(world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<NodeId> {
    let id = records.iter().find_map(|record| match &record.what {
        What::Input { input, node } if empties_disk(input) => *node,
        _ => None,
    })?;
    world.protocol().is_server(id).then_some(id)
}

fn empties_disk(input: &Input) -> bool {
    match input {
        Input::Node(_, fault) => matches!(fault, NodeFault::RestartWiped),
        Input::Request(_, request) => request.read::<Request>() == Some(Request::Replace),
        _ => false,
    }
}

/// A client with an empty disk takes its request numbers from its clock, which may not have passed the old ones yet.
fn reused_number(past: &mut Past, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let (client, number) = records.iter().find_map(|record| match &record.what {
        What::Invoked { node, op, .. } => Some((*node, *op)),
        _ => None,
    })?;
    let last = past.numbers.insert(client, number)?;
    if number > last || world.last_data_loss().is_none() {
        return None;
    }
    let who = name(world.protocol(), client);
    Some(text!(
        "the disk of {who} lost data, and its request numbers went back. It can take an old answer for a new one.",
        "{who} 的磁盘丢失了数据，请求编号因此倒退。它可能把旧的答复当成新的。"
    ))
}

/// Only its disk tells a server which requests it has handled.
fn repeated_write(past: &mut Past, world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let server = find_in_notes(records, |id, note| matches!(note, Note::Took { .. }).then_some(id))?;
    // The note lacks the request, which is the newest of those that this server coordinates.
    let request = world.node(server)?.running().last()?;
    let last = past.taken.insert((server, request.key, request.op.client), request.op.number)?;
    if request.op.number > last || !past.emptied.contains(&server) {
        return None;
    }
    let who = name(world.protocol(), server);
    Some(text!(
        "an old write reached the new disk of {who}, which has no record of it. It can take effect twice.",
        "一次旧的写入到达了 {who} 的新磁盘，而新磁盘上没有它的记录。它可能生效两次。"
    ))
}

/// A server takes an empty disk at time zero for its first one, and does not refill it.
fn unnoticed_loss(past: &Past, world: &World<Quorums>, server: NodeId) -> Option<Text> {
    let is_start_of_run = world.slot(server)?.clock.monotonic(world.now()) == Micros::ZERO;
    if !is_start_of_run || !past.has_message_arrived {
        return None;
    }
    let who = name(world.protocol(), server);
    Some(text!(
        "the disk of {who} was lost at time 0. A server takes that for its first start, and fetches no copies.",
        "{who} 的磁盘在 0 时刻丢失。服务器会把这当作首次启动，不去取回副本。"
    ))
}

/// Without epochs, a write can count a disk that is gone. The new disk then relies on the coordinator's copy.
fn overlapping_loss(world: &World<Quorums>, server: NodeId) -> Option<Text> {
    let quorums = world.protocol();
    // With a smaller W, two lost disks are already too many for `too_many_lost`.
    if quorums.epochs || quorums.w <= 2 {
        return None;
    }
    let is_refilling =
        |id: NodeId| world.slot(id).is_some_and(|slot| slot.disk.parts().any(|part| !part.missing.is_empty()));
    let other = quorums.home_ids().find(|id| *id != server && is_refilling(*id))?;
    let who = name(quorums, server);
    let other = name(quorums, other);
    Some(text!(
        "the disk of {who} was lost before {other} had refilled its own. Without epochs, that can lose a write.",
        "{other} 还没有补齐磁盘，{who} 的磁盘就丢失了。不使用纪元时，这可能丢失写入。"
    ))
}

/// Without epochs, a read counts the homes that showed it the result, although they may have lost it since.
fn loss_during_read(world: &World<Quorums>, server: NodeId) -> Option<Text> {
    let quorums = world.protocol();
    let mut requests = quorums.client_ids().filter_map(|id| world.node(id)?.client()?.waiting);
    if quorums.epochs || !requests.any(|request| request.command == Command::Get) {
        return None;
    }
    let who = name(quorums, server);
    Some(text!(
        "the disk of {who} was lost during a read. Without epochs, the read can still count the copy on that disk.",
        "{who} 的磁盘在一次读取期间丢失。不使用纪元时，这次读取可能仍把那块磁盘上的副本计算在内。"
    ))
}
