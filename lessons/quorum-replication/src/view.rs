//! The picture: servers with their copies, clients, and the quorums of the newest read and write.
//!
//! A *home* is one of the N servers that keep a copy, and other servers can stand in for one. A `Running` is a request
//! that a server coordinates. A disk has one *part* for each key. A *dot* is the unique id of a write, and *siblings*
//! are concurrent values of one key.

mod plates;

pub use plates::{Access, VALUES_MAX, facts, newest, replicas_lacking_write, tint};

use super::setup::is_about_conflicts;
use super::words::{asked, dot, keyed, value, vector};
use super::{QuorumReplicationLesson, outlook};
use crate::protocol::{Client, Disk, Phase, Quorums, Register, Running, Variant};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::register::request_rows;
use kit::scene::{Column, NodeTable, Pictogram, SceneSet, Tint, Zone};
use kit::session::{Lesson, Params, Picture, ViewRow};
use kit::{disk_row, join_with, joined, memory_row};

/// The colours of reads and of writes.
const READ: Tint = Tint(5);
pub const WRITE: Tint = Tint(3);

const COPY: Column = Column::fact("copy", ("has", "存有"));
const COLUMNS_WITH_STATE: &[Column] = &[COPY, Column::fact("state", ("state", "状态"))];
const COLUMNS_WITH_VECTOR: &[Column] = &[COPY, Column::variable("version vector", ("version vector", "版本向量"))];

impl Picture for QuorumReplicationLesson {
    type Memo = ();

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), is_about_conflicts(params))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let quorums = Self::protocol(params);
        let has_vectors = is_about_conflicts(params) && !quorums.variants.has(Variant::LatestWins);
        (quorums.servers() > 2).then_some(match has_vectors {
            true => &const { NodeTable::ring(Pictogram::Server, COLUMNS_WITH_VECTOR) },
            false => &const { NodeTable::ring(Pictogram::Server, COLUMNS_WITH_STATE) },
        })
    }
    fn name(world: &World<Quorums>, id: NodeId) -> String {
        name(world.protocol(), id)
    }
    fn is_server(world: &World<Quorums>, id: NodeId) -> bool {
        world.protocol().is_server(id)
    }
    /// Clients do not talk with each other.
    fn is_linked(world: &World<Quorums>, a: NodeId, b: NodeId) -> bool {
        // Servers have the lower ids, so this asks whether either node is a server.
        world.protocol().is_server(a.min(b))
    }
    fn side(world: &World<Quorums>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    /// The servers that count for the newest write, and for the newest read, as long as their coordinators remember.
    /// Last come the replicas at which a read would miss that write.
    fn sets(world: &World<Quorums>, lang: Lang) -> Vec<SceneSet> {
        let quorums = world.protocol();
        let quorum_of = |access: Access| {
            let request = newest(world, access)?;
            let (nodes, needed) = (plates::members(quorums, request), plates::needed(quorums, request));
            let (name, letter) = match (access, request.phase) {
                (Access::Write, _) if plates::is_sloppy(quorums, request) => {
                    (lang.pick("sloppy quorum", "宽松的法定人数"), 'W')
                }
                (Access::Write, _) => (lang.pick("write quorum", "写法定人数"), 'W'),
                (Access::Read, Phase::Reads) => (lang.pick("read quorum", "读法定人数"), 'R'),
                (Access::Read, Phase::Writes) => (lang.pick("read repair", "读修复"), 'W'),
            };
            let label = say!(lang, "{name}: {letter} = {needed}", "{name}：{letter} = {needed}");
            Some(SceneSet { nodes, tint: if access == Access::Write { WRITE } else { READ }, label })
        };
        // A read's quorum is no longer shown once its client has begun a later write.
        let both = newest(world, Access::Write).zip(newest(world, Access::Read));
        let is_read_outdated =
            both.is_some_and(|(write, read)| write.op.client == read.op.client && write.op.number > read.op.number);
        let read = quorum_of(Access::Read).filter(|_| !is_read_outdated);
        let missed = replicas_lacking_write(world).map(|nodes| SceneSet {
            nodes,
            tint: READ,
            label: say!(lang, "a read here misses the write", "在这里读不到这次写入"),
        });
        [quorum_of(Access::Write), read, missed].into_iter().flatten().collect()
    }
}

/// S1, S2, … for the servers, and C1, C2, … for the clients, whose ids follow theirs.
pub fn name(quorums: &Quorums, id: NodeId) -> String {
    match id.0.checked_sub(quorums.servers()) {
        None => format!("S{id}"),
        Some(client) => format!("C{}", client + 1),
    }
}

pub fn names(quorums: &Quorums, ids: impl IntoIterator<Item = NodeId>) -> String {
    let mut ids: Vec<NodeId> = ids.into_iter().collect();
    engine::sim::sort_few(&mut ids);
    join_with(ids.into_iter().map(|id| name(quorums, id)), " ")
}

/// The merge of all copies of the first key.
pub fn latest(world: &World<Quorums>) -> Register {
    latest_of(world, 0)
}

/// The merge of all copies of a key, including those on servers that are down.
fn latest_of(world: &World<Quorums>, key: u8) -> Register {
    let quorums = world.protocol();
    let servers = world.slots().iter().take(quorums.servers().into());
    let parts = servers.filter_map(|slot| slot.disk.parts().nth(key.into()));
    parts.fold(Register::default(), |all, part| quorums.merged(&all, &part.register))
}

fn role(quorums: &Quorums, disk: &Disk, id: NodeId, lang: Lang) -> &'static str {
    if !quorums.is_home(id) {
        return lang.pick("stand-in", "替补");
    }
    let is_refilling_new_disk = disk.parts().any(|part| !part.missing.is_empty());
    if is_refilling_new_disk {
        return lang.pick("no reads yet", "暂不应答读取");
    }
    ""
}

fn server_rows(quorums: &Quorums, disk: &Disk, running: &[Running], lang: Lang) -> Vec<ViewRow> {
    let mut rows = Vec::new();
    // Adds one row with the text that `show` gives for each key, unless all those texts are empty.
    let mut add_disk_row = |name, show: &dyn Fn(&Disk) -> String| {
        let texts = disk.parts().map(|part| (part.key, show(part)));
        let texts = texts.filter(|(_, text)| !text.is_empty());
        let text = join_with(texts.map(|(key, text)| keyed(key, text)), "; ");
        if !text.is_empty() {
            rows.push(disk_row(name, text));
        }
    };
    add_disk_row(lang.pick("values", "值"), &|part| {
        let siblings = part.register.siblings.iter();
        joined(siblings.map(|sibling| format!("{} ({})", value(sibling.value), dot(sibling.dot))), ", ")
    });
    add_disk_row(lang.pick("version vector", "版本向量"), &|part| vector(&part.register.vector, quorums));
    if quorums.epochs {
        add_disk_row(lang.pick("epoch", "纪元"), &|part| vector(&part.epoch, quorums));
    }
    add_disk_row(lang.pick("keeps it for", "代为保管"), &|part| names(quorums, part.kept_for.iter().copied()));
    add_disk_row(lang.pick("still asks", "还在询问"), &|part| names(quorums, part.missing.iter().copied()));
    let running = joined(running.iter().map(|request| describe_request(quorums, request, lang)), "; ");
    rows.push(memory_row(lang.pick("coordinates", "正在协调"), running));
    rows
}

/// A request and the servers that count for it.
fn describe_request(quorums: &Quorums, request: &Running, lang: Lang) -> String {
    let heard = request.heard.iter().map(|(id, _)| *id);
    let (client, names) = (name(quorums, request.op.client), names(quorums, heard));
    let what = match request.phase {
        Phase::Reads => lang.pick("read", "读取"),
        Phase::Writes => lang.pick("write", "写入"),
    };
    say!(lang, "{what} of {client}: {names}", "{client} 的{what}：{names}")
}

fn client_rows(quorums: &Quorums, client: &Client, lang: Lang) -> Vec<ViewRow> {
    let keys = || (0..quorums.keys).zip(&client.seen);
    let seen = keys().flat_map(|(key, seen)| seen.siblings.iter().map(move |sibling| keyed(key, value(sibling.value))));
    let contexts = keys().map(|(key, seen)| keyed(key, vector(&seen.vector, quorums)));
    let waiting = client.waiting.map(|waiting| keyed(waiting.key, asked(waiting.command, lang)));
    let mut rows = Vec::from(request_rows(waiting, name(quorums, client.server), client.queue.count(), lang));
    rows.push(memory_row(lang.pick("was told", "得知的值"), joined(seen, ", ")));
    rows.push(memory_row(lang.pick("context", "上下文"), joined(contexts, "; ")));
    rows
}
