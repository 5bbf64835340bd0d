//! What the nodes keep in memory and on disk.

use super::{Reply, Request};
use engine::sim::NodeId;
use litemap::LiteMap;

/// What a crash erases.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The cache.
    Cache(Cache),
    /// The database keeps everything on disk.
    Database,
    /// An app.
    App(App),
}

/// The cache never has both a price and a valid lease.
#[derive(Copy, Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Cache {
    /// The cached price.
    pub price: Option<u32>,
    /// The valid lease.
    pub lease: Option<Lease>,
}

/// The permission to store a price once.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lease {
    /// Its number, from 1.
    pub number: u64,
    /// The app that got it.
    pub holder: NodeId,
    /// That app's read.
    pub op: u64,
}

/// An app.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct App {
    /// Its open operations, by their numbers.
    pub open: LiteMap<u64, Operation>,
    /// What it answered last.
    pub last: Option<Reply>,
}

/// A read or a write that is under way.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Operation {
    /// Which of the two.
    pub request: Request,
    /// What it waits for.
    pub step: Step,
    /// The lease that it got.
    pub lease: Option<u64>,
    /// The price that the database told it.
    pub price: Option<u32>,
}

/// The steps of operations.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    /// It asks the cache.
    Get,
    /// It was told to wait.
    Wait,
    /// It asks the database.
    Query,
    /// It stores a price in the cache.
    Store,
    /// It changes the database.
    Write,
    /// It deletes the cached price.
    Delete,
}

/// What survives a crash. Each kind of node uses its own fields.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// The number of the cache's last lease, or of an app's last operation.
    pub counter: u64,
    /// How many writes the database has carried out.
    pub writes: u32,
    /// How many queries it has answered.
    pub queries: u32,
    /// Whether the cache has yet to confirm the database's delete for its last write.
    pub owes_delete: bool,
    /// The last write of each app: its number, and the price that it led to.
    pub last_writes: LiteMap<NodeId, (u64, u32)>,
}

impl Disk {
    /// The database's price.
    pub fn price(&self) -> u32 {
        10 + 2 * self.writes
    }
}
