//! The picture: the replicas with their slots, and each client beside its replica.
//!
//! A counter has one *slot* for each replica, with the totals that this replica has added (P) and subtracted (N). A
//! replica whose disk is wiped starts a new slot. The *surviving* count is what merging all disks would give now. The
//! replicas have the lowest ids, and the clients follow.

mod plates;

pub use plates::counts;

use super::CountersLesson;
use super::cluster::{World, agree, client, disks, is_honest, merged, surviving, total, unacked};
use super::words::{count, slots};
use crate::protocol::{Client, Counter, Counters, Disk, Identity, Message, Mode};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId};
use kit::register::request_rows;
use kit::scene::{Cell, Column, Glance, NodeKind, NodeTable, Pictogram, SceneSet, Shape, Tint, Zone};
use kit::session::{Backdrop, Lesson, NodeFacts, NodeView, Params, Picture, ViewRow, Wording};
use kit::{badged, blank, disk_row, joined, key_of, row, row_if};
use litemap::LiteMap;

/// The most slots of wiped disks that a replica shows.
const FORMER_SLOTS_MAX: usize = 4;

/// The longest label that fits into a slot's cell.
const CELL_CHARS_MAX: usize = 5;
/// The number of colours for replicas, including the neutral one at 0.
const TINT_COUNT: u64 = 8;
const SEVERAL_SLOTS_TINT: Tint = Tint(7);
/// The `durable` flag of a row in the State tab whose value a crash loses.
const IN_MEMORY: bool = false;

// The columns of the table of replicas, for each kind of counter.
const VALUE: Column = Column::fact("value", ("value", "值"));
const SLOTS: &[Column] = &[Column::fact("slots", ("slots", "槽位")), VALUE];
const OPERATIONS: &[Column] =
    &[VALUE, Column::fact("outbox", ("outbox", "发件箱")), Column::fact("applied", ("has applied", "已执行"))];
const STAMPED: &[Column] = &[VALUE, Column::variable("timestamp", ("timestamp", "时间戳"))];

impl Picture for CountersLesson {
    type Memo = ();

    fn kind(world: &World, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match Self::is_server(world, id) {
            true => (Pictogram::Disk, "Replica", "副本"),
            false => (Pictogram::Laptop, "Client", "客户端"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }

    fn table(params: &Params) -> Option<&'static NodeTable> {
        let counters = Self::protocol(params);
        (counters.replicas > 2).then_some(match counters.mode {
            Mode::Op => &const { NodeTable::ring(Pictogram::Disk, OPERATIONS) },
            _ if counters.has_slots() => &const { NodeTable::ring(Pictogram::Disk, SLOTS) },
            _ => &const { NodeTable::ring(Pictogram::Disk, STAMPED) },
        })
    }

    fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }

    /// Gossip among honest replicas that already agree.
    fn is_background(world: &World, message: &InFlight<Counters>) -> bool {
        use Message::{Delta, Latest, Pull, State};
        let is_gossip = matches!(*message.payload, State(_) | Delta(..) | Latest(..) | Pull);
        is_gossip && agree(world) && is_honest(world)
    }

    fn lying(lang: Lang) -> &'static str {
        lang.pick("wrong data", "数据有误")
    }

    fn name(world: &World, id: NodeId) -> String {
        // A `NodeId` prints counting from 1.
        let client_index = id.0.checked_sub(world.protocol().replicas);
        client_index.map_or_else(|| format!("R{id}"), |index| format!("C{}", NodeId(index)))
    }

    fn is_server(world: &World, id: NodeId) -> bool {
        world.protocol().is_replica(id)
    }

    fn is_linked(world: &World, a: NodeId, b: NodeId) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        let are_both_replicas = Self::is_server(world, high);
        // Otherwise `high` is a client, which is linked only to the replica that serves it.
        are_both_replicas || world.protocol().home(high) == low
    }

    /// A node's compact drawing. It is written by hand, because the default cannot frame a replica's own slot.
    fn glance(world: &World, id: NodeId, lang: Lang) -> Glance {
        if !Self::is_server(world, id) {
            return blank(Shape::Square);
        }
        let (known, has_slots) = (total(world, id), world.protocol().has_slots());
        let role = match known.covers(surviving(world)) {
            true => "",
            false => lang.pick("out of date", "已过时"),
        };
        Glance {
            role: role.to_owned(),
            strip_framed: has_slots.then_some(id.0),
            ..badged(Shape::Circle, tint(id), format!("= {}", short(known.value())))
        }
    }

    fn backdrop_key(world: &World) -> u64 {
        key_of(&(merged(world), surviving(world)))
    }

    fn backdrop(world: &World, _: &mut (), lang: Lang) -> Backdrop {
        let view = NodeView {
            name: say!(lang, "All disks merged", "合并所有磁盘"),
            role: String::new(),
            rows: vec![
                disk_row(lang.pick("value", "值"), surviving(world).value().to_string()),
                disk_row(lang.pick("contributions", "各副本的贡献"), slots(&merged(world))),
            ],
        };
        Backdrop { views: vec![view], ..Backdrop::default() }
    }

    fn sets(world: &World, lang: Lang) -> Vec<SceneSet> {
        let value = crate::properties::on_disks(world).value();
        let label = say!(lang, "all disks merged: {value}", "合并所有磁盘：{value}");
        vec![SceneSet { nodes: Vec::new(), tint: Tint::NEUTRAL, label }]
    }
}

pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    for fact in plates::facts(world, id, lang).unwrap_or_default() {
        facts.show(fact);
    }
    facts.inspect(|| match (disks(world).nth(id.index()), client(world, id)) {
        (Some((_, disk)), _) => replica_rows(world, id, disk, lang),
        (_, client) => client.map_or(Vec::new(), |client| client_rows(client, lang)),
    });
}

/// The colour of a replica and of its slot.
pub fn tint(id: NodeId) -> Tint {
    Tint::cycle(u64::from(id.0 + 1) % TINT_COUNT)
}

/// The colour of a message with no slot, one slot or several.
fn message_tint(counter: &Counter) -> Tint {
    match counter.slots() {
        [] => Tint::NEUTRAL,
        [(owner, _)] => tint(owner.node),
        _ => SEVERAL_SLOTS_TINT,
    }
}

/// A number that fits into a cell, such as `12k`.
pub fn short(mut value: i64) -> String {
    let mut units = ["k", "M", "G", "T", "P", "E"].into_iter();
    let mut unit = "";
    while value.unsigned_abs() >= 1_000 {
        value /= 1_000;
        unit = units.next().unwrap_or(unit);
    }
    format!("{value}{unit}")
}

/// One cell for each replica, followed by the slots of wiped disks. A cell is dashed while it is out of date.
fn cells(world: &World, disk: &Disk) -> Vec<Cell> {
    let latest = merged(world);
    let current = || disks(world).map(|(id, disk)| disk.identity(id));
    let known = disk.counter.slots().iter().map(|(owner, _)| *owner);
    let former = known.filter(|owner| current().all(|other| other != *owner));
    let cell = |owner: Identity| {
        let held = disk.counter.get(owner);
        // A hyphen is narrower than a minus sign, and fits the cell on a phone.
        let label = Some(count(held).replace('−', "-")).filter(|label| label.chars().count() <= CELL_CHARS_MAX);
        Cell {
            label: label.unwrap_or_else(|| short(held.value())),
            tint: tint(owner.node),
            solid: held == latest.get(owner),
        }
    };
    current().chain(former.take(FORMER_SLOTS_MAX)).map(cell).collect()
}

fn client_rows(client: &Client, lang: Lang) -> Vec<ViewRow> {
    let waiting = client.waiting.map(|(_, request)| CountersLesson::request(&request, lang));
    let last = client.last.map(|reply| CountersLesson::reply(&reply, lang));
    let replica = format!("R{}", client.replica);
    let [waiting, replica, queue] = request_rows(waiting, replica, client.queue.count(), lang);
    vec![waiting, replica, queue, row_if(lang.pick("last answer", "最近的答复"), last, IN_MEMORY)]
}

fn replica_rows(world: &World, id: NodeId, disk: &Disk, lang: Lang) -> Vec<ViewRow> {
    let (counters, name) = (world.protocol(), |id| CountersLesson::name(world, id));
    let last_numbers =
        |map: &LiteMap<Identity, u64>| joined(map.iter().map(|(of, last)| format!("{} #{last}", name(of.node))), ", ");
    let mut rows = vec![
        disk_row(lang.pick("value", "值"), counters.total(disk).value().to_string()),
        match counters.mode {
            Mode::Op => disk_row(lang.pick("last operations", "最近的操作"), last_numbers(&disk.applied)),
            _ if counters.is_lww() => {
                let written_us = disk.stamp.0;
                disk_row(lang.pick("timestamp", "时间戳"), format!("{} ms", written_us / 1_000))
            }
            _ => disk_row(lang.pick("slots (P−N)", "槽位（P−N）"), slots(&disk.counter)),
        },
        disk_row(lang.pick("last requests", "最近的请求"), last_numbers(&disk.sessions)),
    ];
    if counters.mode != Mode::State {
        let peers = joined(unacked(world, id).map(name), ", ");
        let is_on_disk = counters.mode == Mode::Op;
        rows.push(row(lang.pick("unacknowledged by", "尚未确认的副本"), peers, is_on_disk));
    }
    rows
}
