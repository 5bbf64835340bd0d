//! Where the nodes stand, and what their plates say.
//!
//! Storage nodes are members of the ring from the start, or spares that may join. The keeper is the router that decides
//! on the members, and an epoch numbers its rings. `is_idea` means the first story's minimal system. A spot's x and y
//! are fractions of the stage.

use super::Ch;
use super::idea::{self, is_idea};
use super::properties::ring_now;
use super::ranges;
use super::story::STORY_KEY;
use super::story::ranges::neighbours;
use super::story::virtual_nodes::gained;
use super::view::{self, CENTRE, FOLLOWED};
use crate::protocol::{Key, Node, Op, Timer};
use core::ops::Range;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot, World};
use kit::scene::{Area, Cell, Fact, Form, NodeKind, Pictogram, Piece, Point, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::timer_arc;

/// The colours belong to the nodes, so a key's chip has none.
pub const KEY: Tint = Tint::NEUTRAL;

/// In the first story each storage node stands near its only point on the ring.
fn idea_zones(config: &Ch) -> Vec<Zone> {
    let laptop = Spot::on_stage().box_width_px(180.0).box_rows(1);
    let phone = Spot::on_stage().box_width_px(114.0).box_rows(1);
    let storage = config.storage_ids().zip([
        (laptop.x(1.0).y(1.0), phone.x(0.5).y(1.0)),
        (laptop.x(1.0).y(0.55), phone.x(1.0).y(1.0)),
        (laptop.x(0.2).y(0.0), phone.x(0.5).y(0.0)),
        (laptop.x(1.0).y(0.1), phone.x(1.0).y(0.0)),
        (laptop.x(0.21).y(1.0), phone.x(0.0).y(1.0)),
    ]);
    let mut zones: Vec<_> =
        storage.map(|(id, (laptop, phone))| Zone::of(Form::Line, [id]).on_laptop(laptop).on_phone(phone)).collect();
    zones.extend([
        Zone::of(Form::Line, [config.keeper()])
            .on_laptop(laptop.x(0.0).y(0.57))
            .on_phone(phone.x(0.0).y(0.62).box_width_px(112.0)),
        Zone::of(Form::Line, config.client_ids())
            .on_laptop(laptop.x(0.0).y(1.0).box_width_px(140.0))
            .on_phone(phone.x(0.0).y(0.0)),
        Zone::of(Form::Backdrop(Area { at: CENTRE, size: Point { x: 350.0, y: 336.0 } }), [])
            .on_laptop(Spot::on_stage().x(0.29..=0.79).y(0.01..=0.99))
            .on_phone(Spot::on_stage().x(0.34..=1.0).y(0.22..=0.755)),
    ]);
    zones
}

/// Under the key ranges, the storage nodes stand in the order of their ranges, above the routers and the clients.
fn range_zones(config: &Ch) -> Vec<Zone> {
    const IN_A_ROW_MAX: u16 = 5;
    let laptop = Spot::on_stage().box_width_px(132.0).box_rows(1);
    let phone = Spot::on_stage().box_width_px(72.0).box_rows(1);
    let storage = match config.members + config.spares {
        ..=IN_A_ROW_MAX => Zone::of(Form::Line, config.storage_ids()).on_laptop(laptop.y(0.59)).on_phone(phone.y(0.5)),
        _ => Zone::of(Form::Grid, config.storage_ids())
            .on_laptop(laptop.y(0.54..=0.77).box_width_px(112.0))
            .on_phone(phone.y(0.43..=0.72)),
    };
    // The clients stand between the two routers.
    let mut routers = config.router_ids();
    let front = routers.next().into_iter().chain(config.client_ids()).chain(routers);
    vec![
        storage,
        Zone::of(Form::Line, front)
            .on_laptop(laptop.x(0.25..=0.75).y(1.0))
            .on_phone(phone.y(1.0).box_width_px(if config.clients == 1 { 112.0 } else { 80.0 })),
        Zone::of(Form::Backdrop(ranges::AREA), [])
            .on_laptop(Spot::on_stage().y(0.0..=0.44))
            .on_phone(Spot::on_stage().y(0.0..=0.36)),
    ]
}

/// A row of evenly spaced storage nodes, as a zone for its members and one for its spares. The spares come last in
/// `ids`, and a card leaves them out unless it concerns them.
fn storage_row(config: &Ch, ids: &[NodeId], y: f64) -> [Zone; 2] {
    // On a laptop, the row is to the right of the ring.
    const LAPTOP_LEFT: f64 = 0.54;
    const LAPTOP_WIDTH: f64 = 0.46;
    let members = ids.partition_point(|id| id.0 < config.members);
    // With one copy, keys go from member to member. Two spares then stand between two members, to make room for arrows.
    let has_spares_inside = config.replicas == 1 && members == 2 && ids.len() == 4;
    let seat_x = |seat: usize| if ids.len() > 1 { seat as f64 / (ids.len() - 1) as f64 } else { 0.5 };
    let zone = |indexes: Range<usize>| {
        let (outer_seats, inner_seats) = ((0, 3), (1, 2));
        let (first_seat, last_seat) = match indexes.start {
            0 if has_spares_inside => outer_seats,
            _ if has_spares_inside => inner_seats,
            _ => (indexes.start, indexes.end.saturating_sub(1)),
        };
        let (from, to) = (seat_x(first_seat), seat_x(last_seat));
        let laptop_x = LAPTOP_LEFT + LAPTOP_WIDTH * from..=LAPTOP_LEFT + LAPTOP_WIDTH * to;
        Zone::of(Form::Line, ids[indexes].to_vec())
            .on_laptop(Spot::on_stage().x(laptop_x).y(y).box_width_px(124.0).box_rows(2))
            .on_phone(Spot::on_stage().x(from..=to).y(y).box_width_px(85.0).box_rows(1))
    };
    [zone(0..members), zone(members..ids.len()).aside()]
}

/// Except in the first story, the storage nodes stand in two rows, with the routers and clients between them.
pub fn zones(config: &Ch) -> Vec<Zone> {
    if is_idea(config) {
        return idea_zones(config);
    } else if config.is_by_key_range() {
        return range_zones(config);
    }
    let keeper = config.keeper();
    let second_router = NodeId(keeper.0 + 1);
    let storage: Vec<_> = config.storage_ids().collect();
    // The upper row gets the larger half. But with one copy, seven nodes leave four below, for `has_spares_inside`.
    let upper_count = if config.replicas == 1 && storage.len() == 7 { 3 } else { storage.len().div_ceil(2) };
    let (upper, lower) = storage.split_at(upper_count);
    let extra_clients = f64::from(config.clients - 1);
    let mut zones = Vec::from([storage_row(config, upper, 0.0), storage_row(config, lower, 1.0)].as_flattened());
    zones.extend([
        Zone::of(Form::Line, [keeper])
            .on_laptop(Spot::on_stage().x(0.57).y(0.5).box_width_px(140.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0).y(0.5).box_width_px(112.0).box_rows(1))
            .aside(),
        Zone::of(Form::Line, [second_router])
            .on_laptop(Spot::on_stage().x(1.0).y(0.66).box_width_px(124.0))
            .on_phone(Spot::on_stage().x(0.0).y(0.715).box_width_px(112.0))
            .aside(),
        Zone::of(Form::Line, config.client_ids())
            .on_laptop(
                Spot::on_stage()
                    .x(1.0)
                    .y(0.34..=0.34 + 0.16 * extra_clients)
                    .box_width_px(124.0)
                    .box_rows(u8::from(config.clients == 1)),
            )
            .on_phone(
                Spot::on_stage().x(0.0..=0.28 * extra_clients).y(0.285).box_width_px(112.0 - 36.0 * extra_clients),
            )
            .aside(),
        Zone::of(Form::Backdrop(Area { at: CENTRE, size: Point { x: 302.0, y: 302.0 } }), [])
            .on_laptop(Spot::on_stage().x(0.0..=0.425).y(0.02..=0.98))
            .on_phone(Spot::on_stage().x(0.46..=0.99).y(0.255..=0.745)),
    ]);
    zones
}

pub fn kind(config: &Ch, id: NodeId, lang: Lang) -> NodeKind {
    if config.is_storage(id) {
        NodeKind::new(Pictogram::Server, lang.pick("Node", "节点"))
    } else if config.is_router(id) {
        NodeKind::new(Pictogram::Balancer, lang.pick("Router", "路由器"))
    } else {
        NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端"))
    }
}

fn chip(key: Key) -> Piece {
    Piece::Chip(key.to_string(), KEY)
}

/// A number of keys in words.
pub fn counted(keys: usize, lang: Lang) -> String {
    match keys {
        1 => say!(lang, "1 key", "1 个键"),
        _ => say!(lang, "{keys} keys", "{keys} 个键"),
    }
}

pub fn verb(op: Op, lang: Lang) -> &'static str {
    match op {
        Op::Put(..) => lang.pick("write", "写入"),
        Op::Get(_) => lang.pick("read", "读取"),
    }
}

pub fn node(world: &World<Ch>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (config, Some(slot)) = (world.protocol(), world.slot(id)) else {
        return;
    };
    facts.inspect(|| view::rows(config, id, slot, lang));
    if config.is_storage(id) {
        storage(world, id, slot, lang, facts);
    } else if config.is_router(id) {
        let (nodes, epoch) = (slot.disk.view.members.nodes.len(), slot.disk.view.epoch());
        let members = if nodes == 1 {
            say!(lang, "1 node", "1 个节点")
        } else {
            say!(lang, "{nodes} nodes", "{nodes} 个节点")
        };
        facts.show(Fact::words("members", lang.pick("knows", "已知"), members));
        // In the first story the router does no more than pass requests on.
        let shows_keeper = id == config.keeper() && !is_idea(config);
        if shows_keeper {
            facts.role(lang.pick("keeper", "管理者")).crowned(true);
            facts.timer(timer_arc(slot, &Timer::Heartbeat));
        }
        // The number says nothing while there has been only one ring.
        if !is_idea(config) && (epoch > 1 || slot.disk.pending.is_some()) {
            let label = lang.pick("uses ring", "环的编号");
            facts.show(Fact::words("ring", label, epoch.to_string()).on_disk());
        } else if shows_keeper {
            let job = lang.pick("decides who joins", "决定谁能加入");
            facts.show(Fact::words("job", "", job));
        }
    } else {
        let waiting = slot.node.as_ref().and_then(|node| node.client()?.waiting);
        facts.timer(timer_arc(slot, &Timer::ClientRetry));
        facts.show(match waiting {
            Some(it) => Fact::new("wish", verb(it.op, lang), vec![chip(it.op.key())]),
            None => Fact::new("wish", lang.pick("no request", "没有请求"), Vec::new()),
        });
    }
}

/// The keys on a node's disk: by name while they are few, or else their number.
fn keys(config: &Ch, slot: &Slot<Ch>, lang: Lang) -> Fact {
    let mut stored: Vec<Key> = config.key_ids().collect();
    stored.retain(|key| slot.disk.item(*key).is_some());
    let cell = |key: &Key| Cell { label: key.to_string(), tint: KEY, solid: false };
    match stored[..] {
        [] => Fact::words("keys", "", lang.pick("no data", "暂无数据")),
        _ if is_idea(config) && stored.len() <= 3 => {
            let chips = stored.into_iter().map(chip).collect();
            Fact::new("keys", lang.pick("has", "存"), chips)
        }
        // All the keys are among the few that the stage names. Cells fit a narrow plate, where chips would be cut off.
        [.., last] if last.0 < FOLLOWED && !config.is_by_key_range() => {
            let cells = Piece::Cells(stored.iter().map(cell).collect(), 0);
            Fact::new("keys", "", vec![cells])
        }
        _ => Fact::words("keys", "", counted(stored.len(), lang)),
    }
}

fn storage(world: &World<Ch>, id: NodeId, slot: &Slot<Ch>, lang: Lang, facts: &mut NodeFacts) {
    let config = world.protocol();
    let keeper = world.slot(config.keeper());
    let next_ring = keeper.and_then(|keeper| keeper.disk.pending.as_ref());
    if ring_now(world).is_some_and(|ring| ring.contains(id)) {
        facts.tint(view::tint(id));
        if next_ring.is_some_and(|next_ring| !next_ring.view.contains(id)) {
            facts.role(lang.pick("leaving", "正在离开"));
        } else if config.is_by_key_range() {
            facts.role(ranges::range_of(world, id));
        } else if config.replicas == 1
            && let Some((_, share)) = idea::shares(world).into_iter().find(|it| it.0 == id)
        {
            // On a phone the plate has no row to spare.
            facts.role(say!(lang, "{share}% of ring", "份额 {share}%"));
        }
    } else if next_ring.is_some_and(|next_ring| next_ring.view.contains(id)) {
        facts.tint(view::tint(id));
        facts.role(lang.pick("joining", "正在加入"));
    } else {
        let (en, zh) =
            if config.is_by_key_range() { ("no range", "没有范围") } else { ("not in ring", "不在环中") };
        facts.role(lang.pick(en, zh));
    }
    facts.timer(timer_arc(slot, &Timer::Fetch));
    facts.show(keys(config, slot, lang).on_disk());
    if is_idea(config) {
        // The plate has one row, so its point is for those who hear it, or read the table of nodes.
        if ring_now(world).is_some_and(|ring| ring.contains(id)) {
            let percent = (idea::point(config, id) * 100.0) as u32;
            let place = say!(lang, "{percent}% round the ring", "环的 {percent}% 处");
            facts.show(Fact::words("point", lang.pick("point at", "点位于"), place));
        }
        return;
    }
    let node = slot.node.as_ref();
    if let Some(fetch) = node.and_then(|node| node.storage()?.fetch.as_ref()) {
        let count = say!(lang, "{}", "{} 个", fetch.missing.len());
        facts.show(Fact::words("missing", lang.pick("needs", "还缺"), count));
    } else if config.replicas == 1
        && let count @ 1.. = gained(world, id)
    {
        let count = say!(lang, "{count}", "{count} 个");
        facts.show(Fact::words("gained", lang.pick("gained", "新增"), count));
    }
    // The last fact is this node's relation to one key. The first of the key's replicas is its owner.
    let key = key_in_focus(world);
    let has_key = |slot: &Slot<Ch>| slot.disk.item(key).is_some();
    let key_fact = |en, zh| Fact::new("part", lang.pick(en, zh), vec![chip(key)]);
    let replicas = ring_now(world).map_or(&[][..], |ring| ring.replicas(key));
    if replicas.first() == Some(&id) {
        let owns = Piece::Words(say!(lang, "owns", "负责"));
        let mut fact = Fact::new("part", "", vec![owns, chip(key)]);
        fact.durable = has_key(slot);
        facts.show(fact);
    } else if has_key(slot) && next_ring.is_none() && !replicas.is_empty() && !replicas.contains(&id) {
        facts.show(key_fact("extra", "多余").on_disk());
    } else if has_key(slot) {
        facts.show(key_fact("copy", "副本").on_disk());
    } else if replicas.contains(&id) && world.slots().iter().any(has_key) {
        facts.show(key_fact("awaits", "等待"));
    }
}

/// The key whose replicas the plates name: one on the ring that a client asks for, or else the story's.
fn key_in_focus(world: &World<Ch>) -> Key {
    let nodes = world.slots().iter().filter_map(|slot| slot.node.as_ref());
    let mut asked = nodes.filter_map(|node| Some(Node::client(node)?.waiting?.op.key()));
    asked.find(|key| key.0 < FOLLOWED || neighbours(world).contains(key)).unwrap_or(STORY_KEY)
}
