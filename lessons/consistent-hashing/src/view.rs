//! The picture: the nodes on the stage and the data they store. Ids run from the storage nodes through the routers to
//! the clients. The first router is the keeper, which decides on the ring's members.

use super::census::Census;
use super::idea::{self, is_idea};
use super::words::{labels, op};
use super::{Ch, HashingLesson, backdrop, chart, outlook, plates, ranges};
use crate::protocol::{Call, Key, Members, Node, Receipt, Write, node_label};
use engine::i18n::Lang;
use engine::sim::{NodeId, Slot, World};
use kit::scene::{self, Chart, NodeKind, Point, Tint, Zone};
use kit::session::{Backdrop, Lesson, Params, Past, Picture, Place, Sampling, ViewRow};
use kit::{joined, row};

/// The keys that are followed on the stage: the first of the catalogue.
pub const FOLLOWED: u16 = 6;
/// The middle of the ring.
pub const CENTRE: Point = Point { x: 400.0, y: 310.0 };
/// The horizontal and vertical distance of storage nodes from it: far enough that their labels clear the ring.
pub const NODES_OUT: Point = Point { x: 300.0, y: 194.0 };

impl Picture for HashingLesson {
    type Memo = Census;
    const OBSERVED: &'static [&'static str] = &["role"];
    const SAMPLING: Option<Sampling<Ch>> = Some(chart::SAMPLING);

    /// Storage nodes round the ring, the keeper in its middle, the other routers and clients below.
    fn places(params: &Params) -> Vec<Place> {
        let config = Self::protocol(params);
        if is_idea(&config) {
            return idea::places(&config);
        }
        let storage_count = config.members + config.spares;
        let corner = |side: f64| Point { x: CENTRE.x + side * NODES_OUT.x, y: CENTRE.y + side * NODES_OUT.y };
        let storage = scene::ring(storage_count, corner(-1.0), corner(1.0));
        // The keeper talks to every node; the other routers are placed clear of the traffic.
        let (right_edge, router_gap, routers_y, clients_y) = (800.0, 76.0, 556.0, 582.0);
        let other_routers =
            (1..config.routers).map(|k| Point { x: right_edge - router_gap * f64::from(k), y: routers_y });
        // An even number of storage nodes puts one at the bottom centre. An empty seat keeps clients off its caption.
        let empty_seats = u16::from(storage_count.is_multiple_of(2) && !config.clients.is_multiple_of(2));
        let clients = scene::row(config.clients + empty_seats, clients_y);
        let (router_radius, client_radius) = (33.0, 30.0);
        let with_radius = |radius| move |at| Place { at, radius };
        let storage_radius = if storage_count > 8 { 27.0 } else { 33.0 };
        storage
            .into_iter()
            .map(with_radius(storage_radius))
            .chain(core::iter::once(CENTRE).chain(other_routers).map(with_radius(router_radius)))
            .chain(clients.into_iter().take(config.clients.into()).map(with_radius(client_radius)))
            .collect()
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }
    fn kind(world: &World<Ch>, id: NodeId, lang: Lang) -> NodeKind {
        plates::kind(world.protocol(), id, lang)
    }
    /// `S` for storage, `R` for routers, `C` for clients.
    fn name(world: &World<Ch>, id: NodeId) -> String {
        let config = world.protocol();
        let first_client = config.keeper().0 + config.routers;
        if config.is_storage(id) {
            node_label(id)
        } else if id.0 < first_client {
            format!("R{}", id.0 - config.keeper().0 + 1)
        } else {
            format!("C{}", id.0 - first_client + 1)
        }
    }
    fn is_server(world: &World<Ch>, id: NodeId) -> bool {
        let config = world.protocol();
        config.is_storage(id) || config.is_router(id)
    }
    /// Clients talk with routers alone.
    fn is_linked(world: &World<Ch>, a: NodeId, b: NodeId) -> bool {
        let config = world.protocol();
        let (low, high) = (a.min(b), a.max(b));
        let has_client = high.0 >= config.keeper().0 + config.routers;
        let has_storage_node = low < config.keeper();
        !(has_client && has_storage_node)
    }
    fn backdrop_key(world: &World<Ch>) -> u64 {
        if world.protocol().is_by_key_range() { ranges::key(world) } else { backdrop::key(world) }
    }
    fn backdrop(world: &World<Ch>, census: &mut Census, lang: Lang) -> Backdrop {
        if world.protocol().is_by_key_range() {
            return Backdrop { marks: ranges::marks(world, lang).into(), views: Vec::new() };
        }
        backdrop::backdrop(world, census, lang)
    }
    fn chart(world: &World<Ch>, past: &Past<'_>, census: &mut Census, lang: Lang) -> Option<Chart> {
        chart::chart(world, past, census, lang)
    }
    fn side(world: &World<Ch>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
}

/// The colour of a storage node. The palette has two oranges and two blues: the second of each comes last.
pub fn tint(id: NodeId) -> Tint {
    Tint([1, 5, 3, 7, 4, 6, 2][id.index() % 7])
}

/// What the State tab lists of a node: what is on its disk, and then what is in its memory.
pub fn rows(config: &Ch, id: NodeId, slot: &Slot<Ch>, lang: Lang) -> Vec<ViewRow> {
    const ON_DISK: bool = true;
    const IN_MEMORY: bool = false;
    let (disk, is_keeper, mut rows) = (&slot.disk, id == config.keeper(), Vec::new());
    let mut add = |en, zh, value: String, durable| rows.push(row(lang.pick(en, zh), value, durable));
    let pending = joined(disk.pending.iter().map(|next| members(&next.view.members)), "");
    if config.is_storage(id) {
        let items = config.key_ids().filter_map(|key| Some(format!("{key}={}", disk.item(key)?.value)));
        add("items", "存储的键", joined(items, " "), ON_DISK);
        let request = |it: Receipt| format!("{}: C{} #{}", it.key, it.client.0 - config.first_client() + 1, it.number);
        if config.edition.is_before(5) {
            let receipts = config.key_ids().flat_map(|key| config.receipts(disk, key));
            add("receipts", "回执", joined(receipts.map(request), ", "), ON_DISK);
        } else {
            let reserved = disk.reservations.iter().map(|it| request(config.receipt_for(it.key, it.call)));
            add("reservations", "预留", joined(reserved, ", "), ON_DISK);
        }
        add("ring", "环", members(&disk.view.members), ON_DISK);
        add("next ring", "下一个环", pending, ON_DISK);
        add("in sync for", "已同步到环", disk.synced_epoch.to_string(), ON_DISK);
    } else if config.is_router(id) {
        add("members", "成员", members(&disk.view.members), ON_DISK);
        if is_keeper {
            add("next members", "下一批成员", pending, ON_DISK);
            add("wanted", "应有的成员", node_list(&disk.wanted), ON_DISK);
        }
    } else {
        add("requests", "请求次数", disk.sequence.to_string(), ON_DISK);
    }
    match &slot.node {
        Some(Node::Storage(storage)) => {
            let missing = storage.fetch.iter().flat_map(|fetch| &fetch.missing);
            let waits = |write: &Write| format!("{} ({})", write.key, labels(&write.waiting));
            add("missing", "缺少的键", joined(missing.map(Key::to_string), " "), IN_MEMORY);
            add("writes waiting", "等待中的写入", joined(storage.writes.iter().map(waits), " "), IN_MEMORY);
        }
        Some(Node::Router(router)) => {
            let call = |call: &Call| format!("{} ×{}", op(call.op), call.attempts);
            add("calls", "调用", joined(router.calls.iter().map(call), " "), IN_MEMORY);
            if is_keeper {
                let silent = (0..).map(NodeId).zip(&router.silent).filter(|(_, pings)| **pings > 1);
                let silent = silent.map(|(id, pings)| format!("S{id}: {pings}"));
                add("unanswered pings", "未答复的 ping", joined(silent, " "), IN_MEMORY);
                add("prepared", "已准备好", node_list(&router.prepared), IN_MEMORY);
            }
        }
        Some(Node::Client(client)) => {
            let waiting = client.waiting.iter().map(|it| format!("#{} {}", it.number, op(it.op)));
            add("waits for", "等待中", joined(waiting, ""), IN_MEMORY);
            add("queue", "队列", client.queue.len().to_string(), IN_MEMORY);
        }
        None => {}
    }
    rows
}

fn node_list(nodes: &[NodeId]) -> String {
    joined(nodes.iter().map(|id| node_label(*id)), " ")
}

fn members(members: &Members) -> String {
    format!("{}: {}", members.epoch, node_list(&members.nodes))
}
