//! The state of the servers and of the log node (the view service, which chooses the primary), in memory and on
//! disk.

use super::message::{Index, Record, View, ViewNumber};
use core::hash::{Hash, Hasher};
use engine::protocols::register::Register;
use engine::sim::NodeId;
use litemap::LiteMap;

/// The persistent state of a server or the log node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// Server: the newest view that it has heard of.
    pub seen: View,
    /// The number of the view whose log it holds; zero for none.
    pub sync: ViewNumber,
    /// Everything that clients asked, in order. The log node has a log only as a witness.
    pub log: Vec<Record>,
    /// Log node: its decisions.
    pub book: Book,
    /// Server: random for a disk that has replaced another, zero for the first, and `None` before the first start.
    pub identity: Option<u64>,
    /// Server: whether the log node has yet to admit this disk.
    pub is_new: bool,
}

impl Disk {
    /// The index of the last record.
    pub fn last(&self) -> Index {
        self.log.len() as Index
    }

    /// Appends those records after an index that continue the log. Returns whether any were new.
    pub(super) fn append(&mut self, after: Index, records: &[Record]) -> bool {
        let known = self.last().checked_sub(after);
        let new = known.and_then(|known| records.get(usize::try_from(known).ok()?..)).unwrap_or_default();
        self.log.extend_from_slice(new);
        !new.is_empty()
    }

    /// The records after an index; none when the log does not reach so far.
    pub fn after(&self, index: Index) -> &[Record] {
        let from = usize::try_from(index).unwrap_or(usize::MAX);
        self.log.get(from..).unwrap_or_default()
    }
}

/// The log node's decisions, and the reasons for them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Book {
    /// The current view.
    pub view: View,
    /// Whether all members of the view hold its log.
    pub confirmed: bool,
    /// The last events, oldest first.
    pub events: Vec<Event>,
    /// How many events there were before these.
    pub dropped: u32,
    /// The identity of the last new disk that it has admitted for each server.
    pub disks: LiteMap<NodeId, u64>,
}

/// The largest number of events that the log node keeps.
pub const EVENTS_MAX: usize = 64;

/// One line of the log node's book.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// When, by the log node's own clock, in microseconds.
    pub at_us: i64,
    /// The event.
    pub what: Happened,
}

/// The time decides nothing, so states that differ in it alone count as one.
impl Hash for Event {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.what.hash(hasher);
    }
}

/// The events that the log node records.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Happened {
    /// It decided on a view.
    Decided(View),
    /// A server was silent for too long.
    Silent(NodeId),
    /// A member came back with an empty disk.
    Emptied(NodeId),
}

/// A node's in-memory state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A server that keeps files.
    Replica(Replica),
    /// The log node.
    Keeper(Keeper),
}

impl Node {
    /// The server, when it is one that keeps files.
    pub fn replica(&self) -> Option<&Replica> {
        match self {
            Self::Replica(replica) => Some(replica),
            Self::Keeper(_) => None,
        }
    }

    /// The log node, when it is that.
    pub fn keeper(&self) -> Option<&Keeper> {
        match self {
            Self::Keeper(keeper) => Some(keeper),
            Self::Replica(_) => None,
        }
    }
}

/// The memory of a server that keeps files.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Replica {
    /// The view in which it acts as the primary or the head of the chain, if it does.
    pub serves: Option<ViewNumber>,
    /// The index up to which each downstream server holds the log, according to its
    /// acknowledgements in this view.
    pub held: LiteMap<NodeId, Index>,
    /// The index up to which all members hold the log, according to an upstream server.
    pub told: Index,
    /// Up to here clients are answered although backups may lack records.
    pub waived: Index,
    /// The commit index: records up to here are applied, and their clients answered.
    pub committed: Index,
    /// The files, as of that index.
    pub register: Register,
    /// The end of its lease, on its monotonic clock.
    pub lease_until_us: u64,
    /// For each client, the last request that it has redirected, and to which server.
    pub redirected: LiteMap<NodeId, (u64, Option<NodeId>)>,
}

/// The memory of the log node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Keeper {
    /// The servers heard from recently.
    pub heard: Vec<NodeId>,
    /// The servers that have counted as dead, and have not stayed alive for a whole dead time since.
    pub unsteady: Vec<Unsteady>,
}

/// A server that has been silent.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Unsteady {
    pub id: NodeId,
    /// When its first ping since the silence arrived.
    pub back_at: engine::sim::Micros,
}

impl Keeper {
    pub(super) fn is_unsteady(&self, id: NodeId) -> bool {
        self.unsteady.iter().any(|server| server.id == id)
    }
}
