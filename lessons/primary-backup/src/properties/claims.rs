//! The checks behind the properties, and behind their assumptions. Each runs after every step, and returns a text
//! when it finds what it looks for. A first `&mut` argument is its memory between steps. A `Record` here is an
//! entry of a server's log. Its `Index` counts from 1.
//!
//! On a server's disk, `seen` is the newest view that it knows, and `sync` the number of the view whose log it holds,
//! or 0 for none. The view service is the `keeper` node, and its `book` holds the current view.

use crate::protocol::{Disk, Index, Note, Record, Store, Timer, ViewNumber};
use crate::store::{book, disk, replica, server_notes, serving};
use engine::i18n::{Text, text};
use engine::protocols::register::{Command, Reply};
use engine::protocols::served::{Asked, Timer as AnyTimer};
use engine::sim::{Input, NodeId, Record as TraceRecord, What, World};
use litemap::LiteMap;

// The values of `KEEPS_ALL`: every answered record must survive, or only those that all backups have confirmed.
pub const ALL_ANSWERED: bool = true;
pub const ONLY_REPLICATED: bool = false;

/// A view so late that its primary must have every kept record.
const AFTER_ALL_VIEWS: ViewNumber = ViewNumber::MAX;

/// The records that must not be lost, indexed by log position, each with the first view in which it was relied on.
#[derive(Clone, Hash, Default)]
pub struct Kept(Vec<(ViewNumber, Record)>);

impl Kept {
    /// From now on the log up to this index must stay.
    fn keep(&mut self, view: ViewNumber, log: &[Record], upto: Index) {
        let upto = usize::try_from(upto).unwrap_or(usize::MAX).min(log.len());
        // Losing a read does no harm.
        let is_read = |record: &&Record| matches!(record.asked.command, Command::Get { .. });
        let trailing_reads = log[..upto].iter().rev().take_while(is_read).count();
        for record in log[..upto - trailing_reads].iter().skip(self.0.len()) {
            self.0.push((view, *record));
        }
    }

    /// The index of the first record that the primary of `view` must have, but `log` lacks.
    fn lacking(&self, view: ViewNumber, log: &[Record]) -> Option<Index> {
        let mut kept = self.0.iter().enumerate();
        let (position, _) =
            kept.find(|(position, (since, record))| *since <= view && log.get(*position) != Some(record))?;
        Some(position as Index + 1)
    }

    /// Whether some server lacks one of the records.
    pub fn is_missing_somewhere(&self, world: &World<Store>) -> bool {
        let mut disks = world.protocol().server.replica_ids().filter_map(|id| disk(world, id));
        disks.any(|disk| self.lacking(AFTER_ALL_VIEWS, &disk.log).is_some())
    }

    /// Reports a primary that lacks one of the records.
    fn broken(&self, world: &World<Store>) -> Option<Text> {
        serving(world).into_iter().find_map(|id| {
            let view = replica(world, id)?.serves?;
            let index = self.lacking(view, &disk(world, id)?.log)?;
            Some(text!(
                "S{id} is primary of view {view}, but it lacks record {index}, which had been answered.",
                "S{id} 是视图 {view} 的主节点，却缺少已经答复过的第 {index} 条记录。"
            ))
        })
    }
}

/// Whether a step changes which node serves, or which requests have been answered.
fn is_takeover_or_answer(note: &Note) -> bool {
    matches!(note, Note::Serves(_) | Note::Answered { .. })
}

/// Reports a primary that lacks a record that was acknowledged to a client.
pub fn lost(kept: &mut Kept, world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    for (id, note) in server_notes(records) {
        if let (Note::Answered { index, .. }, Some(disk)) = (note, disk(world, id)) {
            kept.keep(disk.seen.number, &disk.log, *index);
        }
    }
    let needs_check = server_notes(records).any(|(_, note)| is_takeover_or_answer(note));
    needs_check.then(|| kept.broken(world)).flatten()
}

/// A record that is to be kept, and whose last copy a disk loses in this step. `KEEPS_ALL` keeps every answered record,
/// and not only those that every backup has confirmed.
pub fn on_no_disk<const KEEPS_ALL: bool>(
    kept: &mut Kept,
    world: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    // These checks are called only to bring `kept` up to date.
    let _ = if KEEPS_ALL { lost(kept, world, records) } else { confirmed_lost(kept, world, records) };
    kit::data_loss(world, records)?;
    let logs = || world.slots().iter().map(|slot| &slot.disk.server.log);
    let mut all = kept.0.iter().enumerate();
    let index = 1 + all.position(|(position, (_, record))| logs().all(|log| log.get(position) != Some(record)))?;
    Some(text!(
        "Record {index} had been answered, and is on no disk.",
        "第 {index} 条记录已经答复过，却不在任何磁盘上。"
    ))
}

/// Reports a lost record even after an assumption has failed: it is [`on_no_disk`], or a server answers without it.
/// [`lost`] misses the latter once the view service has lost its data and numbers its views anew. It never sees
/// a write that is [`unwritten`].
pub fn lost_regardless(
    (kept, views_restarted, requests): &mut (Kept, bool, Requests),
    world: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    *views_restarted |= views_lost(world, records).is_some();
    let gone = on_no_disk::<ALL_ANSWERED>(kept, world, records).or_else(|| unwritten(requests, world, records));
    if gone.is_some() || !*views_restarted {
        return gone;
    }
    let answered_without = server_notes(records).find_map(|(id, note)| {
        let Note::Answered { index, .. } = note else { return None };
        let first = kept.lacking(AFTER_ALL_VIEWS, &disk(world, id)?.log).filter(|first| first <= index)?;
        Some(text!(
            "S{id} answered a client, but it lacks record {first}, which had been answered.",
            "S{id} 答复了客户端，却缺少已经答复过的第 {first} 条记录。"
        ))
    });
    answered_without.or_else(|| lost(kept, world, records))
}

/// Like [`lost_regardless`], for the records that every backup has confirmed.
pub fn confirmed_lost_regardless(
    kept: &mut Kept,
    world: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    on_no_disk::<ONLY_REPLICATED>(kept, world, records).or_else(|| confirmed_lost(kept, world, records))
}

/// The latest request of each client. They are noted only once some client has lost its request number.
#[derive(Clone, Hash, Default)]
pub struct Requests {
    are_numbers_lost: bool,
    latest: LiteMap<NodeId, Command>,
}

/// A client is told that its write is done, but no log has it: it was taken for an earlier request with that number.
fn unwritten(requests: &mut Requests, world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    requests.are_numbers_lost |= numbers_lost(world, records).is_some();
    if !requests.are_numbers_lost {
        return None;
    }
    records.iter().find_map(|record| match record.what {
        What::Invoked { node, request, .. } => {
            requests.latest.insert(node, request);
            None
        }
        What::Replied { node, op, reply: Some(Reply::Written | Reply::Swapped(true)) } => {
            let asked = Asked { client: node, sequence: op, command: *requests.latest.get(&node)? };
            let is_write = !matches!(asked.command, Command::Get { .. });
            let mut logged = world.slots().iter().flat_map(|slot| &slot.disk.server.log);
            (is_write && !logged.any(|entry| entry.asked == asked)).then(|| {
                Text::new(
                    "A client was told that its write is done, but no log has that write.",
                    "客户端得知写入已完成，但任何日志里都没有这次写入。",
                )
            })
        }
        _ => None,
    })
}

/// A client has lost the number of its last request, so its next requests pass for repeats.
pub fn numbers_lost(world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    let loss = kit::data_loss(world, records)?;
    (!world.protocol().is_server(loss.node))
        .then(|| Text::new("a client lost the number of its last request.", "有客户端丢失了上一个请求的编号。"))
}

/// More is lost than the protocol tolerates: the views, every copy of a record that is to be kept, or a client's
/// request number.
pub fn too_much_lost<const KEEPS_ALL: bool>(
    kept: &mut Kept,
    world: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    if on_no_disk::<KEEPS_ALL>(kept, world, records).is_some() {
        return Some(match kit::data_loss(world, records)?.is_wipe {
            true => Text::new("every server that had a write lost its disk.", "存有某次写入的服务器都丢失了磁盘。"),
            false => Text::new("every disk that had a write lost it.", "存有某次写入的所有磁盘都丢失了它。"),
        });
    }
    views_lost(world, records).or_else(|| numbers_lost(world, records))
}

/// The view service has lost its decisions.
pub fn views_lost(world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    let loss = kit::data_loss(world, records).filter(|loss| loss.node == world.protocol().server.keeper())?;
    Some(match loss.is_wipe {
        true => Text::new("the view service lost its disk.", "视图服务丢失了磁盘。"),
        false => Text::new("the disk of the view service lost data.", "视图服务的磁盘丢失了数据。"),
    })
}

/// Reports a clock below half or above double speed, which makes leases unsafe.
pub fn drifts_too_far(world: &World<Store>, _: &[TraceRecord<Store>]) -> Option<Text> {
    const HALF_SPEED_PPM: i32 = -500_000;
    const DOUBLE_SPEED_PPM: i32 = 1_000_000;
    let is_off =
        world.slots().iter().any(|slot| !(HALF_SPEED_PPM..=DOUBLE_SPEED_PPM).contains(&slot.clock.drift_ppm()));
    is_off.then(|| {
        Text::new(
            "a clock ran at less than half or more than double speed.",
            "有时钟的速率低于正常值的一半，或超过了两倍。",
        )
    })
}

/// Reports that the view service's wait for a server is ended by hand, which acts as a fast clock.
pub fn wait_cut_short(records: &[TraceRecord<Store>]) -> Option<Text> {
    let is_by_hand = kit::inputs(records).any(|input| matches!(input, Input::FireTimer(..)));
    let ends_wait = |record: &TraceRecord<Store>| {
        matches!(record.what, What::Fired { timer: AnyTimer::Server(Timer::Dead(_)), .. })
    };
    (is_by_hand && records.iter().any(ends_wait)).then(|| {
        Text::new("the view service's wait for a server was ended by hand.", "视图服务对某台服务器的等待被手动结束。")
    })
}

/// A read under a lease must include all acknowledged writes.
pub fn stale_read(kept: &mut Kept, world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    server_notes(records).find_map(|(id, note)| match note {
        Note::Answered { index, .. } => {
            let disk = disk(world, id)?;
            kept.keep(disk.seen.number, &disk.log, *index);
            None
        }
        Note::ReadLocally(index) if *index < kept.0.len() as Index => Some(text!(
            "S{id} answered a read under its lease, but it lacks a write that had been answered.",
            "S{id} 凭租约答复了读请求，却缺少一次已答复的写入。"
        )),
        _ => None,
    })
}

/// Reports a primary that lacks a record that every backup of a view had confirmed.
pub fn confirmed_lost(kept: &mut Kept, world: &World<Store>, _: &[TraceRecord<Store>]) -> Option<Text> {
    let server = &world.protocol().server;
    for id in serving(world) {
        let (Some(node), Some(disk)) = (replica(world, id), disk(world, id)) else {
            continue;
        };
        // Keep what is committed and acknowledged by every server directly downstream.
        let below = server.below(&disk.seen, id).into_iter();
        let held = below.map(|id| node.held.get(&id).copied().unwrap_or(0));
        let upto = held.min().unwrap_or(0).min(node.committed);
        kept.keep(disk.seen.number, &disk.log, upto);
    }
    kept.broken(world)
}

/// Reports two different records that were answered at the same index of the log.
pub fn two_histories(
    answered: &mut LiteMap<Index, Record>,
    world: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    server_notes(records).find_map(|(id, note)| {
        let Note::Answered { client, sequence, index } = note else {
            return None;
        };
        let record = *disk(world, id)?.after(index.checked_sub(1)?).first()?;
        // A reply served from a later state reveals nothing about the record at that index.
        if (record.asked.client, record.asked.sequence) != (*client, *sequence) {
            return None;
        }
        let first = *answered.entry(*index).or_insert(record);
        (first != record).then(|| {
            text!(
                "S{id} answered record {index}, but another record had been answered at that place.",
                "S{id} 答复了第 {index} 条记录，而这个位置上早已答复过另一条。"
            )
        })
    })
}

/// Whether a server holds the log of the view that it is in.
fn in_sync(disk: &Disk) -> bool {
    disk.sync > 0 && disk.sync == disk.seen.number
}

/// Reports a backup whose log is not a prefix of its upstream server's log in the same view.
pub fn prefix((): &mut (), world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    let changes = |note: &Note| matches!(note, Note::Appended(_) | Note::Copied(_) | Note::Serves(_));
    if !server_notes(records).any(|(_, note)| changes(note)) {
        return None;
    }
    let server = &world.protocol().server;
    server.replica_ids().find_map(|id| {
        let follower = disk(world, id).filter(|disk| in_sync(disk))?;
        let above = server.above(&follower.seen, id)?;
        let leader = disk(world, above).filter(|disk| in_sync(disk))?;
        let follows = leader.seen != follower.seen || leader.log.starts_with(&follower.log);
        (!follows).then(|| {
            text!(
                "S{id} is in the same view as S{above}, but its log is not a beginning of the log of S{above}.",
                "S{id} 与 S{above} 在同一视图中，它的日志却不是 S{above} 日志的开头部分。"
            )
        })
    })
}

/// Reports a new primary that is not among the `members` of the last confirmed view. A view without members means
/// that the log is being restored; the servers that copy the log in that view may then become primary.
pub fn succession(members: &mut Vec<NodeId>, world: &World<Store>, records: &[TraceRecord<Store>]) -> Option<Text> {
    server_notes(records).find_map(|(id, note)| match note {
        Note::Decided(view) if view.members.is_empty() => {
            members.clear();
            None
        }
        Note::Copied(number) => {
            let view = &book(world)?.view;
            members.extend((view.number == *number && view.members.is_empty()).then_some(id));
            None
        }
        Note::Confirmed(_) => {
            members.clone_from(&book(world)?.view.members);
            None
        }
        Note::Decided(view) => {
            let first = view.first()?;
            let number = view.number;
            (number > 1 && !members.contains(&first)).then(|| {
                text!(
                    "S{first} is first in view {number}, but it was no member of the last confirmed view.",
                    "S{first} 是视图 {number} 的第一台，却不是上一个已确认视图的成员。"
                )
            })
        }
        _ => None,
    })
}

/// The view service can never change its view again, because each server that could go on has lost its disk.
pub fn log_is_gone(world: &World<Store>, _: &[TraceRecord<Store>]) -> Option<Text> {
    let book = book(world)?;
    let (view, first) = (&book.view, book.view.first()?);
    let is_empty = |id: &NodeId| {
        disk(world, *id).is_some_and(|disk| match view.number {
            // The first view begins without a log.
            1 if !book.confirmed => disk.is_new,
            _ => disk.sync == 0,
        })
    };
    let can_be_restored = world.protocol().server.restores && view.members.len() == 1;
    let is_gone = match book.confirmed {
        true => view.members.iter().all(is_empty) && !can_be_restored,
        false => is_empty(&first),
    };
    is_gone.then(|| {
        text!(
            "S{first} has lost its disk, and no other server is known to have every answered write.",
            "S{first} 丢失了磁盘，又无法确定其他服务器拥有全部已答复的写入。"
        )
    })
}

/// Reports a fail-over: a client is answered after one server has taken over from another.
pub fn failed_over(
    (last, took_over): &mut (Option<NodeId>, bool),
    _: &World<Store>,
    records: &[TraceRecord<Store>],
) -> Option<Text> {
    server_notes(records).find_map(|(id, note)| match note {
        Note::Serves(_) => {
            *took_over |= last.replace(id).is_some_and(|last| last != id);
            None
        }
        Note::Answered { .. } if *took_over => {
            let first = (*last)?;
            Some(text!("S{first} took over, and S{id} answered a client.", "S{first} 接管之后，S{id} 答复了客户端。"))
        }
        _ => None,
    })
}
