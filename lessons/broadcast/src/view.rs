//! The picture: the members in a ring, each with the end of its chat.

use crate::BroadcastLesson;
use crate::chats::unconfirmed;
use crate::protocol::{Broadcast, Disk, Entry, Order, SEQUENCER};
use crate::words::{colour, label, vector};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Column, Fact, NodeKind, NodeTable, Pictogram, Piece, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{disk_row, joined, layouts, row};

/// The State tab lists this many of a chat's last entries.
const LISTED_MAX: usize = 20;

/// A larger group has smaller plates, and also gets a table of its members.
const SMALL_GROUP: u16 = 3;

/// How many lines of a chat a plate has room for.
fn lines_per_plate(broadcast: &Broadcast) -> u8 {
    if broadcast.members == SMALL_GROUP { 3 } else { 2 }
}

const COLUMNS: &[Column] = &[
    Column::variable("last two posts", ("last two posts", "最后两个帖子")),
    Column::variable("held back", ("held back", "暂存")),
];

impl Picture for BroadcastLesson {
    type Memo = ();

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let broadcast = Self::protocol(params);
        layouts::ring(broadcast.ids(), lines_per_plate(&broadcast))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        (Self::protocol(params).members > SMALL_GROUP).then_some(&const { NodeTable::ring(Pictogram::Person, COLUMNS) })
    }
    fn kind(_: &World<Broadcast>, _: NodeId, lang: Lang) -> NodeKind {
        NodeKind::new(Pictogram::Person, lang.pick("Member", "成员"))
    }
    fn name(_: &World<Broadcast>, id: NodeId) -> String {
        format!("P{id}")
    }
    fn is_server(_: &World<Broadcast>, _: NodeId) -> bool {
        true
    }
    fn side(world: &World<Broadcast>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        Some(crate::outlook::side(world, nodes, lang).to_owned())
    }
}

pub fn facts(world: &World<Broadcast>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (broadcast, Some(slot)) = (world.protocol(), world.slot(id)) else {
        return;
    };
    let (disk, is_total) = (&slot.disk, broadcast.order == Order::Total);
    facts.tint(colour(id)).crowned(is_total && id == SEQUENCER);
    if broadcast.order == Order::Causal {
        let shown = vector(&disk.shown, broadcast.members.into());
        facts.role(say!(lang, "has {shown}", "已有 {shown}"));
    } else if is_total && id == SEQUENCER {
        facts.role(lang.pick("sequencer", "定序者"));
    } else if is_total && disk.posted > disk.shown[id.index()] {
        // The member has written a post that the sequencer has not sent back yet.
        facts.role(lang.pick("awaits a place", "等待定序"));
    }
    for fact in chat_lines(disk, lines_per_plate(broadcast).into(), lang) {
        facts.show(fact.on_disk());
    }
    facts.inspect(|| rows(world, id, disk, lang));
}

/// The last entries of the chat, and below them the posts that are held back. Held posts get the `room` first.
/// Stories point at the lines by their ids: `earlier`, `last` and `held`.
fn chat_lines(disk: &Disk, room: usize, lang: Lang) -> Vec<Fact> {
    let chip = |entry: Entry| Piece::Chip(label(entry, lang), colour(entry.author));
    let line = |id, pieces| Fact::new(id, "", pieces);
    let held = &disk.held[disk.held.len().saturating_sub(room)..];
    let first = disk.chat.len().saturating_sub(room - held.len());
    let mut lines = Vec::new();
    for (place, entry) in (first + 1..).zip(&disk.chat[first..]) {
        let id = if place == disk.chat.len() { "last" } else { "earlier" };
        lines.push(line(id, vec![Piece::Words(format!("{place}.")), chip(*entry)]));
    }
    if disk.chat.is_empty() && held.len() < room {
        lines.push(line("last", vec![Piece::Words(say!(lang, "empty chat", "还没有帖子"))]));
    }
    for post in held {
        lines.push(line("held", vec![Piece::Words(say!(lang, "held", "暂存")), chip(post.entry)]));
    }
    lines
}

fn rows(world: &World<Broadcast>, id: NodeId, disk: &Disk, lang: Lang) -> [ViewRow; 5] {
    let broadcast = world.protocol();
    let first = disk.chat.len().saturating_sub(LISTED_MAX);
    let chat = disk.chat[first..].iter().map(|entry| label(*entry, lang));
    let chat = (first > 0).then(|| "…".to_owned()).into_iter().chain(chat);
    let held = disk.held.iter().map(|post| label(post.entry, lang));
    let last = disk.chat[disk.chat.len().saturating_sub(2)..].iter().map(|entry| label(*entry, lang));
    let repeated = unconfirmed(world, id).count().to_string();
    let is_on_disk = broadcast.relays();
    [
        disk_row(lang.pick("chat", "聊天记录"), joined(chat, ", ")),
        disk_row(lang.pick("last two posts", "最后两个帖子"), joined(last, ", ")),
        disk_row(lang.pick("held back", "暂存"), joined(held, ", ")),
        disk_row(lang.pick("vector", "向量"), vector(&disk.shown, broadcast.members.into())),
        row(lang.pick("unconfirmed posts", "未确认的帖子数"), repeated, is_on_disk),
    ]
}
