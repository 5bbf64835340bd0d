//! Read-only queries on the state of all nodes: which database is the primary, and what has become of the orders.
//!
//! Every disk has a set `orders`, whose meaning depends on the node: confirmed for the users, charged for the provider,
//! and stored for a database. `table_to_be` is a database's set once its whole Raft log is applied. `Users::latest` has
//! a bit for each of the last 64 finished requests, which is set if it was served.

use crate::protocol::{
    BALANCER, Database, Disk, Node, ORDER_EVERY, Orders, PRIMARY, PROVIDER, Part, STANDBY, Server, Shop, USERS, Users,
    is_order, table_to_be,
};
use engine::sim::{NodeId, World};

pub type ShopWorld = World<Shop>;

/// The share of requests that a shop must serve.
pub const TARGET_PERCENT: u32 = 95;
/// Users send so many new requests in two seconds.
const USUAL_OPEN_MAX: u32 = 100;
/// The bounded queues of four servers hold so many requests.
const USUAL_QUEUED_MAX: usize = 20;

pub fn disk(world: &ShopWorld, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

pub fn users(world: &ShopWorld) -> Option<&Users> {
    match world.node(USERS)? {
        Node::Users(users) => Some(users),
        _ => None,
    }
}

pub fn server(world: &ShopWorld, id: NodeId) -> Option<&Server> {
    match world.node(id)? {
        Node::Server(server) => Some(server),
        _ => None,
    }
}

pub fn database(world: &ShopWorld, id: NodeId) -> Option<&Database> {
    match world.node(id)? {
        Node::Database(database) => Some(database),
        _ => None,
    }
}

pub fn servers(world: &ShopWorld) -> Vec<NodeId> {
    world.protocol().design.nodes(|part| matches!(part, Part::Server(_)))
}

pub fn databases(world: &ShopWorld) -> impl Iterator<Item = NodeId> + use<> {
    (PRIMARY.0..PRIMARY.0 + world.protocol().design.databases()).map(NodeId)
}

/// Whether two of three databases can talk to each other, and are online.
pub fn has_majority(world: &ShopWorld) -> bool {
    databases(world).any(|one| {
        !is_offline(world, one) && databases(world).any(|other| one < other && kit::can_talk(world, one, other))
    })
}

/// The orders that the acting primary has. Raft's last leader may have lost its disk. Until the next one is elected, the
/// other copies count instead.
pub fn kept(world: &ShopWorld) -> Orders {
    let primary = acting_primary(world);
    let mut orders = table_to_be(disk(world, primary));
    let term = |id| disk(world, id).raft.current_term;
    let still_leads = || serves(world, primary) && databases(world).all(|id| term(id) <= term(primary));
    if world.protocol().design.has_raft() && world.last_data_loss().is_some() && !still_leads() {
        for id in databases(world) {
            table_to_be(disk(world, id)).iter().for_each(|order| _ = orders.insert(order));
        }
    }
    orders
}

/// The database whose table counts: the standby, once it knows that it is promoted, or Raft's latest leader.
pub fn acting_primary(world: &ShopWorld) -> NodeId {
    if world.protocol().design.has_raft() {
        return databases(world).filter_map(|id| disk(world, id).leader).max().map_or(PRIMARY, |(_, leader)| leader);
    }
    if world.protocol().design.has_failover { disk(world, STANDBY).primary() } else { PRIMARY }
}

/// Whether a database runs, and would accept an order now.
pub fn serves(world: &ShopWorld, id: NodeId) -> bool {
    let slot = &world.slots()[id.index()];
    let now = slot.clock.monotonic(world.now());
    database(world, id).is_some_and(|it| it.serves(world.protocol(), &slot.disk, id, now))
}

/// The orders whose users have received a confirmation.
pub fn confirmed(world: &ShopWorld) -> &Orders {
    &disk(world, USERS).orders
}

/// The confirmed orders that the acting primary lacks.
pub fn lost(world: &ShopWorld) -> Orders {
    confirmed(world).without(&kept(world))
}

pub fn charged(world: &ShopWorld) -> &Orders {
    &disk(world, PROVIDER).orders
}

pub fn charged_twice(world: &ShopWorld) -> &Orders {
    &disk(world, PROVIDER).repeated
}

/// How many requests are in the queues of all servers.
pub fn waiting(world: &ShopWorld) -> usize {
    let design = &world.protocol().design;
    (0..design.servers).filter_map(|index| server(world, design.server(index))).map(|it| it.queue.len()).sum()
}

/// The percentage of the last 64 finished requests that were served.
pub fn served_percent(world: &ShopWorld) -> Option<u32> {
    let users = users(world)?;
    (users.latest.count_ones() * 100).checked_div(users.ended.min(u64::BITS))
}

/// The number of open requests, if the shop is overloaded. With retries, a request ends up to ten seconds after it
/// began, so [`served_percent`] shows an overload that much later.
pub fn backlog(world: &ShopWorld) -> Option<u32> {
    Some(users(world)?.open.len() as u32).filter(|open| *open > USUAL_OPEN_MAX || waiting(world) > USUAL_QUEUED_MAX)
}

/// Whether the last 64 requests all failed.
pub fn serves_nobody(world: &ShopWorld) -> bool {
    users(world).is_some_and(|users| users.latest == 0 && users.ended >= u64::BITS)
}

/// The request whose messages the stage labels: the learner's latest order, or else the one that the settings name.
pub fn followed(world: &ShopWorld) -> u32 {
    const NO_ORDER: u32 = 0;
    match disk(world, USERS).by_hand {
        NO_ORDER => world.protocol().followed,
        order => order,
    }
}

/// Once the shop has closed and every request has ended: the shares of pages and of orders that were served.
pub fn final_percents(world: &ShopWorld) -> Option<[u32; 2]> {
    let disk = disk(world, USERS);
    let users = users(world).filter(|users| disk.is_open == Some(false) && users.ended == disk.last)?;
    // Requests are numbered from 1 to `disk.last`. An order with a declined card counts as served.
    let orders = disk.last / ORDER_EVERY;
    let orders_served = disk.orders.count() + users.declined;
    let pages_served = users.served.checked_sub(orders_served)?;
    let pages_percent = (pages_served * 100).checked_div(users.ended - orders)?;
    Some([pages_percent, (orders_served * 100).checked_div(orders)?])
}

/// The lower of [`final_percents`].
pub fn final_percent(world: &ShopWorld) -> Option<u32> {
    final_percents(world)?.into_iter().min()
}

fn zone_of(world: &ShopWorld, id: NodeId) -> Option<u16> {
    let design = &world.protocol().design;
    design.zone(design.part(id))
}

/// The nodes in an availability zone. Zone A is 0.
pub fn zone(world: &ShopWorld, zone: u16) -> Vec<NodeId> {
    world.ids().filter(|id| zone_of(world, *id) == Some(zone)).collect()
}

/// Whether a node is in a zone whose links to all other nodes are cut.
pub fn is_offline(world: &ShopWorld, id: NodeId) -> bool {
    let Some(own) = zone_of(world, id) else { return false };
    let is_inside = |id| zone_of(world, id) == Some(own);
    let crosses_border = |from, to| is_inside(from) != is_inside(to);
    world.ids().all(|from| world.ids().all(|to| !crosses_border(from, to) || world.network().cut(from, to).is_some()))
}

/// Whether the acting primary is down or offline, so that nobody can read the orders that it has.
pub fn is_primary_away(world: &ShopWorld) -> bool {
    let primary = acting_primary(world);
    kit::is_down(world, primary) || world.network().cut(primary, BALANCER).is_some()
}

/// The confirmed orders that have not been charged.
pub fn unpaid(world: &ShopWorld) -> Orders {
    confirmed(world).without(charged(world))
}

/// How many orders were charged although they ended without a confirmation.
pub fn failed_but_charged(world: &ShopWorld) -> u32 {
    let mut failed = charged(world).without(confirmed(world));
    let open = users(world).into_iter().flat_map(|users| users.open.keys());
    open.filter(|call| is_order(call.request)).for_each(|call| failed.remove(call.request));
    failed.count()
}
