//! What the cache, the database and the apps hold, for the stage, the stories and the checks.

use crate::protocol::{App, CACHE, Cache, DATABASE, LookAside, Node, Operation, Reply, Request};
use engine::sim::{NodeId, Record, What, World};
use litemap::LiteMap;

pub const A1: NodeId = NodeId(2);
pub const A2: NodeId = NodeId(3);

/// The cache and the database have the first ids, and all other nodes are apps.
pub fn is_app(id: NodeId) -> bool {
    id > DATABASE
}

/// What the cache holds; nothing while it is down.
pub fn cache(world: &World<LookAside>) -> Cache {
    match world.node(CACHE) {
        Some(Node::Cache(cache)) => *cache,
        _ => Cache::default(),
    }
}

/// The database's price.
pub fn price(world: &World<LookAside>) -> u32 {
    world.slots()[DATABASE.index()].disk.price()
}

pub fn queries(world: &World<LookAside>) -> u32 {
    world.slots()[DATABASE.index()].disk.queries
}

/// The cached price, if the database has another.
pub fn stale(world: &World<LookAside>) -> Option<u32> {
    cache(world).price.filter(|cached| *cached != price(world))
}

pub fn app(world: &World<LookAside>, id: NodeId) -> Option<&App> {
    match world.node(id)? {
        Node::App(app) => Some(app),
        _ => None,
    }
}

/// The open operations of all apps that run.
pub fn open(world: &World<LookAside>) -> impl Iterator<Item = &Operation> {
    let apps = world.ids().filter_map(|id| app(world, id));
    apps.flat_map(|app| app.open.values())
}

/// Whether the database or a writer will still send a delete.
pub fn is_delete_due(world: &World<LookAside>) -> bool {
    world.slots()[DATABASE.index()].disk.owes_delete || open(world).any(|it| it.request == Request::Raise)
}

/// Detects reads that return too old a price. Prices only rise, so each read has a floor: the highest price that had
/// been answered when the read began.
#[derive(Clone, Hash, Default)]
pub struct Floors {
    highest: u32,
    /// The floor of each open read, by its app and operation number.
    floor: LiteMap<(NodeId, u64), u32>,
}

impl Floors {
    /// Processes one record. `new_floor` gives the price of each reply that later reads must not fall below. If the
    /// record answers a read below its floor, returns the app, the price and the floor.
    pub fn record(
        &mut self,
        record: &Record<LookAside>,
        new_floor: fn(Reply) -> Option<u32>,
    ) -> Option<(NodeId, u32, u32)> {
        match record.what {
            What::Invoked { node, op, request: Request::Read } => _ = self.floor.insert((node, op), self.highest),
            What::Replied { node, op, reply: Some(reply) } => {
                self.highest = self.highest.max(new_floor(reply).unwrap_or(0));
                let (Reply::Read(price), floor) = (reply, self.floor.remove(&(node, op))?) else {
                    return None;
                };
                return (price < floor).then_some((node, price, floor));
            }
            _ => {}
        }
        None
    }
}
