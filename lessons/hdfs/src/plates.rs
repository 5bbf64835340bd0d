//! The layout of the stage, and the facts on the plates. The stage follows one file. Its holders are blue, and the tab
//! of each (the role label on its plate) says how much of the file it has.
//!
//! Each file is one block, so a block's number also identifies its file. A file is *open* while it is being written,
//! and has no `len` until it is closed. Its generation *stamp* rises when a write is recovered. `Nodes` is a bit set.
//! Positions are fractions of the stage, from 0 at the left or top to 1 at the right or bottom.

use super::cluster::{Cluster, counted, down_nodes, file, files, letter, name_node, names, writing};
use crate::protocol::{Hdfs, NameNode, Node, Nodes, Order, State};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId};
use kit::joined;
use kit::scene::{Cell, Fact, Form, Piece, Spot, Tint, Zone};

/// The colour of file data.
pub const DATA: Tint = Tint(5);
/// The colour of a fault.
pub const FAULT: Tint = Tint(6);
/// The colour of an excess replica, and of a node that is being decommissioned.
const EXTRA: Tint = Tint(1);
pub const STAMP: Tint = Tint(4);

/// The generation stamp of a new file. Plates stress the stamp once it has risen.
const FIRST_STAMP: u32 = 1;
/// The most files that fit on a data node's plate.
const CELLS_MAX: usize = 4;
// The part of a laptop's stage that the racks take, to the right of the name node and the clients.
const RACKS_LEFT: f64 = 0.36;
const RACKS_WIDTH: f64 = 0.64;

/// Each rack is a column. On a phone its plates have no room for facts, so their tabs must say enough.
pub fn zones(hdfs: &Hdfs, lang: Lang) -> Vec<Zone> {
    let captions = [("Rack 1", "机架 1"), ("Rack 2", "机架 2"), ("Rack 3", "机架 3"), ("Rack 4", "机架 4")];
    let laptop_width_px = if hdfs.racks > 3 { 150.0 } else { 170.0 };
    let phone_width_px = if hdfs.racks > 3 { 76.0 } else { 108.0 };
    let phone_top = if hdfs.per_rack > 3 { 0.36 } else { 0.42 };
    let rack = |(rack, (en, zh))| {
        let x = f64::from(rack) / f64::from(hdfs.racks - 1);
        let laptop_x = RACKS_LEFT + RACKS_WIDTH * x;
        let nodes = hdfs.data_nodes().only(&|id| hdfs.rack(id) == rack);
        Zone::of(Form::Line, nodes)
            .on_laptop(Spot::on_stage().x(laptop_x).y(0.02..=1.0).box_width_px(laptop_width_px).box_rows(1))
            .on_phone(Spot::on_stage().x(x).y(phone_top..=1.0).box_width_px(phone_width_px))
            .captioned(lang.pick(en, zh))
    };
    let name = hdfs.name_node();
    let mut zones: Vec<Zone> = (0..hdfs.racks).zip(captions).map(rack).collect();
    zones.push(
        Zone::of(Form::Line, [name])
            .on_laptop(Spot::on_stage().x(0.0).y(0.58).box_width_px(232.0).box_rows(3))
            .on_phone(Spot::on_stage().x(1.0).y(0.0).box_width_px(218.0).box_rows(2)),
    );
    let laptop = Spot::on_stage().x(0.0).box_width_px(150.0);
    let phone = Spot::on_stage().x(0.0).box_width_px(104.0);
    // The clients are at the left edge. Their ids follow the name node's.
    let client_spots = [(laptop.y(0.0), phone.y(0.16)), (laptop.y(1.0), phone.y(0.0))];
    for (number, (laptop, phone)) in (1..=hdfs.clients).zip(client_spots) {
        zones.push(Zone::of(Form::Line, [NodeId(name.0 + number)]).on_laptop(laptop).on_phone(phone));
    }
    zones
}

/// The file that the stage follows: the newest that a client wrote, or else the first.
pub fn followed_block(world: &Cluster) -> u16 {
    let count = files(world).len();
    match count > world.protocol().initial.len() {
        true => u16::try_from(count - 1).unwrap_or(0),
        false => 0,
    }
}

/// The nodes that have yet to confirm the deletion of their replica of a block.
pub fn pending_deletes(world: &Cluster, block: u16) -> Nodes {
    let entry = |id: NodeId| name_node(world)?.entries.get(id.index());
    let is_doomed = |id| entry(id).is_some_and(|it| it.orders.contains(&Order::Delete(block)));
    world.protocol().data_nodes().only(&is_doomed)
}

fn is_outdated(world: &Cluster, id: NodeId, block: u16) -> bool {
    let replica = world.slots()[id.index()].disk.replica(block);
    file(world, block).is_none_or(|file| file.len.is_some() && !file.matches(replica))
}

pub fn file_words(block: u16, lang: Lang) -> String {
    say!(lang, "file {}", "文件 {}", letter(block))
}

pub fn stamp_words(stamp: u32, lang: Lang) -> String {
    say!(lang, "stamp {stamp}", "世代戳 {stamp}")
}

/// The colour and the tab of a data node.
pub fn data_node_tab(world: &Cluster, id: NodeId, lang: Lang) -> (Tint, String) {
    let (hdfs, block) = (world.protocol(), followed_block(world));
    let replica = world.slots()[id.index()].disk.replica(block);
    let is_open = file(world, block).is_some_and(|it| it.len.is_none());
    let (len, all) = (replica.len, hdfs.packets);
    match name_node(world) {
        Some(name) if name.dead.has(id) => (FAULT, say!(lang, "dead", "死亡")),
        Some(name) if name.stale.has(id) => (FAULT, say!(lang, "stale", "失联")),
        _ if hdfs.decommissioned.has(id) => (EXTRA, say!(lang, "leaving", "退役")),
        _ if replica.state == State::Absent => match file(world, block) {
            Some(file) if is_open && file.pipeline.contains(&id) => (DATA, say!(lang, "chosen", "被选中")),
            _ => (Tint::NEUTRAL, String::new()),
        },
        _ if is_outdated(world, id, block) => (FAULT, say!(lang, "outdated", "已过时")),
        _ if pending_deletes(world, block).has(id) => (EXTRA, say!(lang, "excess", "多余")),
        _ if is_open => (DATA, say!(lang, "packet {len}/{all}", "数据包 {len}/{all}")),
        _ => (DATA, file_words(block, lang)),
    }
}

/// The tab of a client.
pub fn client_tab(node: &Node, packets: u16, lang: Lang) -> String {
    let Some(packet) = node.writing() else {
        return String::new();
    };
    // Packets are numbered from 1, and this one is not acknowledged yet.
    let done = packet.number - 1;
    say!(lang, "{done}/{packets} stored", "已存 {done}/{packets}")
}

/// Whether a name node in safe mode has restarted. Until safe mode ends, each block's `since` is the time of the boot.
fn has_restarted(name: &NameNode) -> bool {
    name.blocks.iter().any(|block| block.since > Micros::ZERO)
}

/// The tab of the name node. It is in safe mode after every boot, but the tab says so only after a restart.
pub fn mode(name: &NameNode, lang: Lang) -> &'static str {
    match (name.safe_mode, has_restarted(name)) {
        (false, _) => "",
        (true, false) => lang.pick("starting", "正在启动"),
        (true, true) => lang.pick("restarted: safe mode", "已重启：安全模式"),
    }
}

/// What a data node stores: the followed file with its stamp, if that is open or was recovered, or else all its files.
pub fn stored(world: &Cluster, id: NodeId, lang: Lang) -> Fact {
    let (disk, block) = (&world.slots()[id.index()].disk, followed_block(world));
    let own = disk.replica(block);
    let is_open = writing(world).is_some_and(|packet| packet.block == block);
    let does_stamp_matter = is_open || file(world, block).is_some_and(|file| file.stamp > FIRST_STAMP);
    if own.state != State::Absent && does_stamp_matter {
        let value = vec![Piece::Words(file_words(block, lang)), Piece::Chip(stamp_words(own.stamp, lang), STAMP)];
        return Fact::new("replica", "", value).on_disk();
    }
    let held = (0..).zip(&disk.replicas);
    let held = held.filter(|(_, replica)| replica.state != State::Absent);
    let cell = |(other, _)| Cell {
        label: letter(other).to_string(),
        tint: match is_outdated(world, id, other) {
            true => FAULT,
            false if other == block => DATA,
            false => Tint::NEUTRAL,
        },
        solid: true,
    };
    let mut cells: Vec<Cell> = held.map(cell).collect();
    // A full plate hides its first cells. The tasks are about the first files, so those go last.
    if cells.len() > CELLS_MAX {
        cells.reverse();
    }
    let omitted_cells = 0;
    let value = vec![Piece::Cells(cells, omitted_cells)];
    Fact::new("files", lang.pick("files", "文件"), value).on_disk()
}

/// What the name node knows.
pub fn name_node_facts(world: &Cluster, lang: Lang) -> Vec<Fact> {
    let (block, mut facts) = (followed_block(world), Vec::new());
    if let (Some(name), Some(file)) = (name_node(world), file(world, block)) {
        let (live, pending_deletes) = (counted(world, block), pending_deletes(world, block));
        let extra = pending_deletes.only(&|id| !is_outdated(world, id, block));
        // A valid replica counts until its deletion is confirmed. After an old block report, the two sets can overlap.
        let holders = Nodes(live.0 | extra.0);
        let (count, wanted) = (holders.size(), file.wanted);
        let down = Nodes(live.0 & down_nodes(world).0);
        let tally = say!(lang, "{count} of {wanted} replicas", "{count} 个副本，应有 {wanted}");
        let tally = match count {
            _ if file.len.is_none() => Piece::Words(say!(lang, "being written", "正在写入")),
            0 if name.safe_mode => Piece::Words(say!(lang, "location unknown", "位置未知")),
            _ if count < wanted => Piece::Bad(tally),
            _ if count > wanted => {
                Piece::Words(say!(lang, "{count} replicas, not {wanted}", "{count} 个副本，应有 {wanted}"))
            }
            _ if down.size() > 0 => Piece::Words(say!(lang, "still counts {count}", "仍算作 {count} 个副本")),
            _ => Piece::Good(tally),
        };
        let chip = Piece::Chip(file_words(block, lang), DATA);
        facts.push(Fact::new("count", "", vec![chip, tally]));
        if pending_deletes.size() > 0 {
            let label = lang.pick("to delete on", "待删除的副本");
            facts.push(Fact::words("delete", label, names(pending_deletes)));
        }
        if file.stamp > FIRST_STAMP {
            let value = vec![Piece::Chip(stamp_words(file.stamp, lang), STAMP)];
            facts.push(Fact::new("stamp", lang.pick("current", "当前"), value).on_disk());
        }
        facts.extend(silent_nodes_fact(world, name, lang));
        let unnoticed = down.only(&|id| !name.stale.has(id));
        if unnoticed.size() > 0 {
            let value = vec![Piece::Bad(say!(lang, "{} down", "{} 宕机", names(unnoticed)))];
            facts.push(Fact::new("unnoticed", lang.pick("not noticed", "尚未发现"), value));
        }
        if file.len.is_none() {
            let path = joined(file.pipeline.iter().map(|id| format!("D{id}")), " → ");
            facts.push(Fact::words("where", lang.pick("goes to", "写往"), path));
        } else if count > 0 {
            facts.push(Fact::words("where", lang.pick("is on", "位于"), names(holders)));
        }
    }
    let count = files(world).iter().filter(|file| file.wanted > 0).count();
    let label = lang.pick("file names", "文件名");
    facts.push(Fact::words("files", label, count.to_string()).on_disk());
    facts.extend(safe_mode_fact(world, block, lang));
    facts
}

/// In safe mode: how many replicas the name node must keep, or after a restart, that it copies and deletes nothing yet.
fn safe_mode_fact(world: &Cluster, block: u16, lang: Lang) -> Option<Fact> {
    let name = name_node(world).filter(|name| name.safe_mode)?;
    let wanted = file(world, block)?.wanted;
    Some(match has_restarted(name) {
        true => Fact::words("duty", lang.pick("copies or deletes", "复制和删除"), lang.pick("nothing yet", "暂停")),
        false => {
            Fact::words("duty", lang.pick("must keep", "必须保住"), say!(lang, "{wanted} replicas", "{wanted} 个副本"))
        }
    })
}

/// The nodes that the name node no longer hears, and for how much cluster time it has not heard the first.
fn silent_nodes_fact(world: &Cluster, name: &NameNode, lang: Lang) -> Option<Fact> {
    let hdfs = world.protocol();
    let (nodes, label) = match name.dead.size() {
        0 => (name.stale, lang.pick("stale", "失联")),
        _ => (name.dead, lang.pick("dead", "死亡")),
    };
    // `Nodes` is its own iterator, so taking the first member needs a copy.
    let mut members = nodes;
    let heard = name.entries[members.next()?.index()].heard;
    let now = world.slot(hdfs.name_node())?.clock.monotonic(world.now());
    let (who, seconds) = (names(nodes), (now - heard).0 / hdfs.second.0);
    let words = match seconds {
        _ if nodes.size() > 1 => who,
        ..120 => say!(lang, "{who}, silent {seconds} s", "{who}，{seconds} 秒无心跳"),
        _ => say!(lang, "{who}, silent {} min", "{who}，{} 分钟无心跳", seconds / 60),
    };
    Some(Fact::new("silent", label, vec![Piece::Bad(words)]))
}
