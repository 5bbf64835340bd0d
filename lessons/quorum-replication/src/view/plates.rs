//! The layout of the stage, and the facts on the plates of servers and clients. A *home* is one of the N servers that
//! keep a copy, and a *spare* can stand in for one.
//!
//! A `Running` is a request that a server coordinates. A disk has one *part* for each key, and a new disk lists in
//! `missing` the servers whose copies it still awaits. A *dot* identifies a write: the *actor* (a server) that took it,
//! and that actor's count of writes. *Siblings* are concurrent values of one key.
//!
//! A `Spot`'s `x` and `y` are fractions of the stage, from its top left corner. A range spreads the nodes along it.

use super::{client_rows, latest_of, names, role, server_rows};
use crate::outlook::has_quorums;
use crate::protocol::{Client, Command, Disk, Node, Phase, Quorums, Register, Repair, Running, Timer, Value, Variant};
use crate::words::{value, vector};
use engine::i18n::{Lang, say};
use engine::protocols::register::Key;
use engine::sim::{NodeId, World};
use kit::scene::{Fact, Form, Piece, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::timer_arc;

/// The most values that a plate or a message shows.
pub const VALUES_MAX: usize = 3;

/// A version vector is the third fact of a plate, so only the story on conflicts has a row for it.
pub fn zones(quorums: &Quorums, has_vectors: bool) -> Vec<Zone> {
    let rows = 2 + u8::from(has_vectors);
    let clients = |phone_spot| {
        Zone::of(Form::Line, quorums.client_ids())
            .on_laptop(Spot::on_stage().x(0.0).y(0.15..=0.85).box_width_px(176.0).box_rows(rows - 1))
            .on_phone(phone_spot)
    };
    let clients_in_top_row_on_phone = clients(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(156.0).box_rows(1));
    let server = |id| Zone::of(Form::Line, [NodeId(id)]);
    let (laptop, phone) = (Spot::on_stage().box_rows(rows), Spot::on_stage().box_rows(2));
    match (quorums.homes, quorums.spares) {
        // The story's two quorums meet in S2.
        (3, 0) => vec![
            clients_in_top_row_on_phone,
            server(0)
                .on_laptop(laptop.x(0.49).y(0.0).box_width_px(220.0))
                .on_phone(phone.x(0.0).y(0.46).box_width_px(146.0)),
            server(1)
                .on_laptop(laptop.x(1.0).y(0.5).box_width_px(220.0))
                .on_phone(phone.x(0.5).y(1.0).box_width_px(220.0)),
            server(2)
                .on_laptop(laptop.x(0.49).y(1.0).box_width_px(220.0))
                .on_phone(phone.x(1.0).y(0.46).box_width_px(146.0)),
        ],
        // The story's partition has S2 and S3 on one side, and all others on the other.
        (3, 1..) if quorums.clients < 3 => vec![
            clients(Spot::on_stage().x(0.0..=1.0).y(0.5).box_width_px(96.0)).aside(),
            server(0)
                .on_laptop(laptop.x(0.55).y(0.5).box_width_px(190.0))
                .on_phone(phone.x(0.5).y(0.5).box_width_px(140.0)),
            Zone::of(Form::Line, [NodeId(1), NodeId(2)])
                .on_laptop(Spot::on_stage().x(1.0).y(0.14..=0.86).box_width_px(190.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(146.0).box_rows(2)),
            Zone::of(Form::Line, quorums.spare_ids())
                .on_laptop(Spot::on_stage().x(0.29).y(0.0..=1.0).box_width_px(190.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(146.0).box_rows(2)),
        ],
        _ => vec![
            clients_in_top_row_on_phone,
            Zone::of(Form::Ring, (0..quorums.servers()).map(NodeId))
                .on_laptop(Spot::on_stage().x(0.36..=1.0).y(0.0..=1.0).box_width_px(190.0).box_rows(rows))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.32..=1.0).box_width_px(116.0).box_rows(1)),
        ],
    }
}

/// The colour of a value. It differs from the colours of the read and write quorums.
pub fn tint(value: Option<Value>) -> Tint {
    match value.map(|value| value % 3) {
        Some(1) => Tint(4),
        Some(2) => Tint(7),
        Some(_) => Tint(1),
        None => Tint::NEUTRAL,
    }
}

fn chip(key: u8, written: Option<Value>) -> Piece {
    Piece::Chip(format!("{}={}", Key(key), value(written)), tint(written))
}

/// A chip for each value of the registers, which come in the order of their keys.
fn values(registers: &mut dyn Iterator<Item = &Register>, lang: Lang) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for (key, register) in (0..).zip(registers) {
        pieces.extend(register.siblings.iter().map(|sibling| chip(key, sibling.value)));
    }
    if pieces.len() > VALUES_MAX {
        pieces.truncate(VALUES_MAX - 1);
        pieces.push(Piece::Words("…".to_owned()));
    }
    if pieces.is_empty() {
        pieces.push(Piece::Words(lang.pick("nothing", "无").to_owned()));
    }
    pieces
}

pub fn facts(world: &World<Quorums>, id: NodeId, lang: Lang, node: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    let (quorums, disk) = (world.protocol(), &slot.disk);
    let vector_fact = |label, register: &Register| Fact::words("vector", label, vector(&register.vector, quorums));
    let own_vector = if let Some(client) = slot.node.as_ref().and_then(Node::client) {
        node.show(client_fact(client, lang));
        node.inspect(|| client_rows(quorums, client, lang));
        vector_fact(lang.pick("saw vector", "见过的版本"), &client.seen[0])
    } else if quorums.is_server(id) {
        let running = world.node(id).map_or(&[][..], Node::running);
        let waiting = running.iter().rfind(|request| !request.is_answered);
        node.role(role(quorums, disk, id, lang));
        node.timer(waiting.and_then(|request| timer_arc(slot, &Timer::Deadline(request.op))));
        node.inspect(|| server_rows(quorums, disk, running, lang));
        node.show(copy_fact(world, disk, lang).on_disk());
        let Some(server) = &slot.node else { return };
        node.show(status_fact(world, id, server, disk, lang));
        vector_fact(vector_label(world, disk, lang), &disk.register).on_disk()
    } else {
        return;
    };
    // Where the latest write wins, no vector decides anything.
    if !quorums.variants.has(Variant::LatestWins) {
        node.show(own_vector);
        if quorums.is_server(id) {
            // A legend: the server that each position of the vector belongs to.
            let all = names(quorums, (0..quorums.servers()).map(NodeId));
            let words = say!(lang, "writes via {all}", "经由 {all} 的写入");
            node.show(Fact::words("places", lang.pick("counts", "统计"), words));
        }
    }
}

/// The label of a copy's version vector, which says whether the copy is concurrent with another, or older.
fn vector_label(world: &World<Quorums>, disk: &Disk, lang: Lang) -> &'static str {
    if concurrent_replica(world, disk).is_some() {
        lang.pick("concurrent", "并发的版本")
    } else if disk.register.vector == latest_of(world, 0).vector {
        lang.pick("vector", "版本向量")
    } else {
        lang.pick("older copy", "较旧的版本")
    }
}

fn is_blank(disk: &Disk) -> bool {
    disk.parts().all(|part| part.register.siblings.is_empty())
}

/// The number of a copy's only value. One number orders the copies only while one actor has taken all writes.
fn version(world: &World<Quorums>, disk: &Disk) -> Option<u32> {
    let [only] = &disk.register.siblings[..] else {
        return None;
    };
    let (quorums, merged) = (world.protocol(), latest_of(world, 0).vector);
    let writes: u32 = quorums.home_ids().map(|id| merged.last_at(id)).sum();
    let one_actor_took_all = writes == merged.last_of(only.dot.actor);
    let number_orders_copies = one_actor_took_all && !quorums.variants.has(Variant::LatestWins);
    // Only the layout for three homes has plates that are wide enough.
    let keys = disk.parts().count();
    let has_room = quorums.homes == 3 && quorums.spares == 0 && keys == 1;
    (number_orders_copies && has_room).then_some(only.dot.number)
}

fn copy_fact(world: &World<Quorums>, disk: &Disk, lang: Lang) -> Fact {
    if is_blank(disk) && !disk.missing.is_empty() {
        let words = lang.pick("new, empty", "新换的空盘");
        return Fact::words("copy", lang.pick("disk", "磁盘"), words);
    }
    let mut values = values(&mut disk.parts().map(|part| &part.register), lang);
    if let Some(number) = version(world, disk) {
        values.push(Piece::Words(say!(lang, "version {number}", "版本 {number}")));
        return Fact::new("copy", "", values);
    }
    Fact::new("copy", lang.pick("has", "存有"), values)
}

/// What a client waits for, or else what it was told last.
fn client_fact(client: &Client, lang: Lang) -> Fact {
    let (label, value) = match client.waiting.map(|it| (it.key, it.command)) {
        None => (lang.pick("has seen", "见过"), values(&mut client.seen.iter(), lang)),
        Some((key, Command::Put(value))) => (lang.pick("is writing", "正在写入"), vec![chip(key, Some(value))]),
        Some((key, command)) => (
            match command {
                Command::Get => lang.pick("is reading", "正在读取"),
                _ => lang.pick("is deleting", "正在删除"),
            },
            vec![Piece::Words(Key(key).to_string())],
        ),
    };
    Fact::new("errand", label, value)
}

/// The two kinds of request.
#[derive(Copy, Clone, PartialEq)]
pub enum Access {
    Read,
    Write,
}

/// The newest write or read that a coordinator still remembers.
pub fn newest(world: &World<Quorums>, access: Access) -> Option<&Running> {
    let nodes = world.ids().filter_map(|id| world.node(id));
    let running = nodes.flat_map(Node::running);
    let wanted = running.filter(|request| request.wrote.is_some() == (access == Access::Write));
    wanted.max_by_key(|request| request.op.number)
}

/// The size of the quorum for the current phase of a request.
pub fn needed(quorums: &Quorums, request: &Running) -> u16 {
    match request.phase {
        Phase::Reads => quorums.r,
        Phase::Writes => quorums.w,
    }
}

/// The servers that count for a request. Those that answer after its quorum is full do not.
pub fn members(quorums: &Quorums, request: &Running) -> Vec<NodeId> {
    let heard = request.heard.iter().map(|(id, _)| *id);
    heard.take(needed(quorums, request).into()).collect()
}

/// The status line of a running server: the first of these cases that applies.
fn status_fact(world: &World<Quorums>, id: NodeId, node: &Node, disk: &Disk, lang: Lang) -> Fact {
    let quorums = world.protocol();
    let fact = |label, piece| Fact::new("state", label, vec![piece]);
    let is_behind = |part: &Disk| part.register.vector != latest_of(world, part.key).vector;
    let waiting = node.running().iter().rfind(|request| !request.is_answered);
    let words = if !disk.missing.is_empty() {
        let names = names(quorums, disk.missing.iter().copied());
        say!(lang, "waits for {names}", "等待 {names}")
    } else if let Some(request) = waiting {
        let (heard, needed) = (request.heard.len(), needed(quorums, request));
        say!(lang, "{heard} of {needed} copies", "副本：{heard} / {needed}")
    } else if !disk.kept_for.is_empty() {
        let names = names(quorums, disk.kept_for.iter().copied());
        say!(lang, "keeps it for {names}", "替 {names} 保管")
    } else if !quorums.is_home(id) {
        say!(lang, "ready to help", "随时帮忙")
    } else if disk.parts().any(|part| part.register.siblings.len() > 1) {
        say!(lang, "a conflict", "有冲突")
    } else if let Some(other) = concurrent_replica(world, disk) {
        say!(lang, "concurrent with S{other}", "与 S{other} 并发")
    } else if disk.parts().any(is_behind) {
        say!(lang, "lacks a write", "缺少一次写入")
    } else if is_blank(disk) {
        let is_cut = |to: &NodeId| world.network().cut(id, *to).is_some();
        let (homes, cut) = (quorums.homes, names(quorums, quorums.home_ids().filter(is_cut)));
        if !cut.is_empty() {
            return fact("", Piece::Bad(say!(lang, "no link to {cut}", "联系不上 {cut}")));
        }
        say!(lang, "1 of N = {homes} replicas", "N = {homes} 个副本之一")
    } else if is_overlap(world, id) {
        let words = say!(lang, "in both quorums", "读写在此相交");
        return fact("R + W > N", Piece::Good(words));
    } else if is_repaired(world, id, disk) {
        say!(lang, "repaired by a read", "读取时已修复")
    } else if replicas_lacking_write(world).is_some() {
        say!(lang, "chose availability", "选可用性，舍一致性")
    } else if outlasts_crash(world, id) {
        say!(lang, "still has a quorum", "仍能凑齐法定人数")
    } else {
        say!(lang, "up to date", "已是最新")
    };
    Fact::words("state", "", words)
}

/// Whether a replica is down, and this server still reaches enough others to read and to write.
fn outlasts_crash(world: &World<Quorums>, id: NodeId) -> bool {
    let is_down = |id| world.node(id).is_none();
    let [can_read, can_write] = has_quorums(world, id, &|other| kit::can_talk(world, id, other));
    world.protocol().home_ids().any(is_down) && can_read && can_write
}

/// A replica whose copy is neither older nor newer than this one.
fn concurrent_replica(world: &World<Quorums>, disk: &Disk) -> Option<NodeId> {
    let own = &disk.register.vector;
    world.protocol().home_ids().find(|id| {
        let other = world.slot(*id).map(|slot| &slot.disk.register.vector);
        other.is_some_and(|other| !own.descends_from(other) && !other.descends_from(own))
    })
}

/// The replicas that lack a write which stand-ins helped to acknowledge, if they are enough for a read.
pub fn replicas_lacking_write(world: &World<Quorums>) -> Option<Vec<NodeId>> {
    let quorums = world.protocol();
    let write = newest(world, Access::Write).filter(|request| request.is_answered && is_sloppy(quorums, request))?;
    let dot = write.wrote?;
    let copy = |id| world.slot(id)?.disk.parts().nth(write.key.into());
    let lacks = |id: &NodeId| copy(*id).is_some_and(|part| !part.register.vector.covers(dot));
    let nodes: Vec<NodeId> = quorums.home_ids().filter(lacks).collect();
    (nodes.len() >= quorums.r.into()).then_some(nodes)
}

/// Whether a stand-in counts for a request.
pub fn is_sloppy(quorums: &Quorums, request: &Running) -> bool {
    members(quorums, request).iter().any(|id| !quorums.is_home(*id))
}

/// Whether the newest read met the newest write at this server, in quorums that must overlap.
fn is_overlap(world: &World<Quorums>, id: NodeId) -> bool {
    let quorums = world.protocol();
    let (Some(write), Some(read)) = (newest(world, Access::Write), newest(world, Access::Read)) else {
        return false;
    };
    let counts = |request: &Running| request.is_answered && members(quorums, request).contains(&id);
    let has_met = write.wrote.is_some_and(|dot| read.register.holds(dot));
    let must_overlap = quorums.r + quorums.w > quorums.homes && quorums.spares == 0;
    must_overlap && has_met && counts(write) && counts(read)
}

/// Whether a server showed the newest read an older copy, and now has the result of that read.
fn is_repaired(world: &World<Quorums>, id: NodeId, disk: &Disk) -> bool {
    let read = newest(world, Access::Read).filter(|_| world.protocol().repair == Repair::After);
    read.is_some_and(|read| {
        let current = &disk.register.vector;
        let has_result = read.register.vector == *current;
        has_result && read.heard.iter().any(|(server, reported)| *server == id && reported != current)
    })
}
