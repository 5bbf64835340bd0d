//! The picture: the view service, the servers with their logs, and the clients.
//!
//! A *view* is a numbered list of servers, whose first is the primary or the head of the chain. On a server's disk,
//! `seen` is the newest view that it knows, and `sync` the number of the view whose log it holds, or 0 for none.
//! The view service is the `keeper` node, shown as L for "log node", and its `book` holds the current view. Node ids
//! run in this order: the servers, the view service, the clients.

mod logs;
mod plates;

pub use plates::{WRITE, facts, tint};

use super::store::disk;
use super::words::{described, first_role};
use super::{PrimaryBackupLesson, outlook};
use crate::protocol::{Disk, Event, Happened, Message, Mode, Record, Replica, Store, View};
use core::cmp::Ordering;
use engine::i18n::{Lang, say};
use engine::protocols::served::Message as Sent;
use engine::sim::{InFlight, NodeId, Slot, World};
use kit::register::command;
use kit::scene::{Column, NodeKind, NodeTable, Pictogram, Tint, Zone, decimal};
use kit::session::{Lesson, Logs, Params, Picture, ViewRow};
use kit::{disk_row, joined, memory_row};

/// How many records or events the State tab shows: the last.
const ROWS_MAX: usize = 8;

const VIEW_COLUMN: Column = Column::fact("view", ("view", "视图"));
const LOG_COLUMN: Column = Column::log(("log", "日志"));
const COLUMNS: &[Column] = &[VIEW_COLUMN, Column::variable("committed", ("committed", "已提交")), LOG_COLUMN];
const LEASE_COLUMNS: &[Column] = &[VIEW_COLUMN, Column::fact("lease", ("lease", "租约")), LOG_COLUMN];

impl Picture for PrimaryBackupLesson {
    type Memo = ();

    fn kind(world: &World<Store>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id.cmp(&world.protocol().server.keeper()) {
            Ordering::Less => (Pictogram::Server, "Server", "服务器"),
            Ordering::Equal => (Pictogram::Book, "View service", "视图服务"),
            Ordering::Greater => (Pictogram::Laptop, "Client", "客户端"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let server = Self::protocol(params).server;
        (server.replicas > 2).then_some(match server.leases {
            true => &const { NodeTable::ring(Pictogram::Server, LEASE_COLUMNS) },
            false => &const { NodeTable::ring(Pictogram::Server, COLUMNS) },
        })
    }
    fn logs(_: &Params) -> Option<Logs<Store>> {
        Some(logs::logs())
    }
    fn name(world: &World<Store>, id: NodeId) -> String {
        let keeper = world.protocol().server.keeper();
        match id.cmp(&keeper) {
            Ordering::Less => format!("S{id}"),
            Ordering::Equal => "L".to_owned(),
            Ordering::Greater => format!("C{}", id.0 - keeper.0),
        }
    }
    fn is_server(world: &World<Store>, id: NodeId) -> bool {
        world.protocol().is_server(id)
    }
    /// Clients talk neither with the view service nor with each other.
    fn is_linked(world: &World<Store>, a: NodeId, b: NodeId) -> bool {
        let is_replica = |id: NodeId| id < world.protocol().server.keeper();
        is_replica(a) || is_replica(b)
    }
    fn side(world: &World<Store>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    /// Heartbeats and lease messages are background, except the one with which a primary confirms a new view.
    fn is_background(world: &World<Store>, message: &InFlight<Store>) -> bool {
        match &*message.payload {
            Sent::Server(Message::Ping { sync, .. } | Message::Renew(_, sync, _)) => {
                let book = disk(world, message.to).map(|disk| &disk.book);
                book.is_none_or(|book| {
                    let confirms = book.view.first() == Some(message.from) && *sync == book.view.number;
                    book.confirmed || !confirms
                })
            }
            Sent::Server(Message::Beat(_) | Message::Lease(..)) => true,
            _ => false,
        }
    }
}

/// The colour of a view; a server without one has none.
pub fn colour(view: u64) -> Tint {
    match view {
        0 => Tint::NEUTRAL,
        view => Tint::cycle(view),
    }
}

pub fn badge(view: u64, lang: Lang) -> String {
    match view {
        0 => String::new(),
        view => say!(lang, "view {view}", "视图 {view}"),
    }
}

/// A server's role in the newest view it knows.
fn role(world: &World<Store>, id: NodeId, view: &View, lang: Lang) -> &'static str {
    let Some(place) = view.place(id) else {
        return lang.pick("spare", "备用");
    };
    let is_last = place + 1 == view.members.len();
    match world.protocol().server.mode {
        _ if place == 0 => first_role(world, lang),
        Mode::Pair => lang.pick("backup", "备份"),
        Mode::Chain if is_last => lang.pick("tail", "链尾"),
        Mode::Chain => lang.pick("middle", "中间"),
    }
}

/// The names of servers.
pub fn listed(ids: &[NodeId], between: &str) -> String {
    joined(ids.iter().map(|id| format!("S{id}")), between)
}

fn keeper_rows(world: &World<Store>, slot: &Slot<Store>, lang: Lang) -> Vec<ViewRow> {
    let (disk, book) = (&slot.disk.server, &slot.disk.server.book);
    let keeper = slot.node.as_ref().and_then(|node| node.server()?.keeper());
    let line = |event: &Event| {
        let at_s = decimal(event.at_us as f64 / 1_000_000.0, 3);
        let what = match &event.what {
            Happened::Decided(view) => described(view, lang),
            Happened::Silent(id) => say!(lang, "S{id} is silent", "S{id} 没有心跳"),
            Happened::Emptied(id) => say!(lang, "S{id} has an empty disk", "S{id} 的磁盘是空的"),
        };
        format!("{at_s} s {what}")
    };
    let mut rows = vec![
        disk_row("view", book.view.number.to_string()),
        disk_row(lang.pick("members", "成员"), listed(&book.view.members, " ")),
        disk_row(
            lang.pick("confirmed", "已确认"),
            if book.confirmed { lang.pick("yes", "是") } else { lang.pick("no", "否") },
        ),
    ];
    rows.extend(keeper.map(|keeper| memory_row(lang.pick("heard lately", "近来有心跳"), listed(&keeper.heard, " "))));
    rows.extend(
        world.protocol().server.witness.then(|| disk_row(lang.pick("records", "记录数"), disk.last().to_string())),
    );
    // The newest first: a cell shows only how its text begins.
    rows.push(disk_row(
        lang.pick("decisions", "决定"),
        joined(book.events.iter().rev().take(ROWS_MAX).map(line), "; "),
    ));
    rows
}

fn replica_rows(disk: &Disk, node: Option<&Replica>, lang: Lang) -> Vec<ViewRow> {
    let hidden = disk.log.len().saturating_sub(ROWS_MAX);
    let words = |(index, record): (u64, &Record)| format!("{index} {}", command(record.asked.command));
    let mut rows = vec![
        disk_row("seen", disk.seen.number.to_string()),
        disk_row(lang.pick("members", "成员"), listed(&disk.seen.members, " ")),
        disk_row("sync", disk.sync.to_string()),
        disk_row("log[]", joined((1..).zip(&disk.log).skip(hidden).map(words), ", ")),
    ];
    if let Some(node) = node {
        let values = node.register.values.iter().map(|(key, value)| format!("{key}={value}"));
        rows.extend([
            memory_row("serves", joined(node.serves.map(|view| view.to_string()), "")),
            memory_row("held", joined(node.held.iter().map(|(id, upto)| format!("S{id}:{upto}")), " ")),
            memory_row("committed", node.committed.to_string()),
            memory_row(lang.pick("files", "文件"), joined(values, " ")),
        ]);
    }
    rows
}
