//! A design: the parts of a shop and their settings.
//!
//! It also numbers the nodes, in this order: users, balancer, provider, databases, servers, caches, monitor, backup.

use super::{BALANCER, PRIMARY, PROVIDER, USERS};
use engine::sim::NodeId;

/// How the balancer checks its servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Checks {
    Off,
    /// The server answers a probe itself.
    Shallow,
    /// The server passes the probe on to its database.
    Deep,
}

/// What users do when an attempt fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retries {
    Off,
    AtOnce,
    Backoff,
}

/// How long a worker waits for the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payment {
    /// For ever.
    Wait,
    Timeout,
    /// With a timeout, and not at all after several of them.
    Breaker,
}

/// When the primary confirms an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standby {
    Off,
    /// At once.
    Async,
    /// When the standby has it.
    Sync,
    /// When the standby has it, or after a second.
    Semi,
    /// When two of three copies have it.
    Raft,
}

/// What the backup copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Backup {
    Off,
    Snapshots,
    Log,
}

/// The choices that make a shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Design {
    pub servers: u16,
    pub checks: Checks,
    pub retries: Retries,
    /// Whether a payment carries an idempotency key.
    pub has_key: bool,
    pub payment: Payment,
    /// Whether an order whose payment times out is confirmed anyway, and charged later.
    pub has_fallback: bool,
    pub is_queue_bounded: bool,
    pub is_database_large: bool,
    pub caches: u16,
    pub standby: Standby,
    /// Whether a monitor promotes the standby when the primary is silent. It needs a standby.
    pub has_failover: bool,
    pub backup: Backup,
    /// No handler reads it: it only decides which nodes an outage of a zone strikes.
    pub zones: u16,
    /// Whether the primary serves only under a lease from the monitor. It needs failover.
    pub has_fencing: bool,
}

/// What a node is. Databases, servers and caches each have an index, from zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Part {
    Users,
    Balancer,
    Provider,
    Database(u16),
    Server(u16),
    Cache(u16),
    Monitor,
    Backup,
}

impl Part {
    /// The availability zone that the part is in if the design has enough zones: 0 for A, 1 for B, 2 for C. At least
    /// half of several servers are on the primary's side, so that a partition between the sides matters.
    pub fn side(self) -> Option<u16> {
        match self {
            Self::Database(side) | Self::Cache(side) => Some(side),
            // The four servers are in B, A, A and B. The primary is in A.
            Self::Server(1 | 2) => Some(0),
            Self::Server(_) => Some(1),
            _ => None,
        }
    }
}

impl Design {
    pub fn has_standby(&self) -> bool {
        self.databases() == 2
    }

    pub fn has_raft(&self) -> bool {
        self.standby == Standby::Raft
    }

    pub fn databases(&self) -> u16 {
        match self.standby {
            Standby::Off => 1,
            Standby::Raft => 3,
            _ => 2,
        }
    }

    /// The zone of a part, from 0 for A. One whose side has no zone of its own is in A.
    pub fn zone(&self, part: Part) -> Option<u16> {
        part.side().map(|side| if side < self.zones { side } else { 0 })
    }

    pub fn server(&self, index: u16) -> NodeId {
        NodeId(PRIMARY.0 + self.databases() + index)
    }

    pub fn cache(&self, index: u16) -> NodeId {
        // The ids of the caches continue those of the servers.
        self.server(self.servers + index)
    }

    /// The cache that a server reads, in a design that has one: that of its own side, or else the only one.
    pub fn cache_of(&self, server: NodeId) -> NodeId {
        self.cache(self.part(server).side().unwrap_or(0) % self.caches)
    }

    pub fn monitor(&self) -> Option<NodeId> {
        let after_caches = self.cache(self.caches);
        self.has_failover.then_some(after_caches)
    }

    pub fn backup(&self) -> Option<NodeId> {
        (self.backup != Backup::Off).then(|| NodeId(self.node_count() - 1))
    }

    pub fn node_count(&self) -> u16 {
        let after_caches = self.cache(self.caches);
        after_caches.0 + u16::from(self.has_failover) + u16::from(self.backup != Backup::Off)
    }

    /// The ids of the parts that pass a test.
    pub fn nodes(&self, is_wanted: impl Fn(Part) -> bool) -> Vec<NodeId> {
        (0..self.node_count()).map(NodeId).filter(|id| is_wanted(self.part(*id))).collect()
    }

    pub fn part(&self, id: NodeId) -> Part {
        match id {
            USERS => Part::Users,
            BALANCER => Part::Balancer,
            PROVIDER => Part::Provider,
            _ if id < self.server(0) => Part::Database(id.0 - PRIMARY.0),
            _ if id < self.cache(0) => Part::Server(id.0 - self.server(0).0),
            _ if id < self.cache(self.caches) => Part::Cache(id.0 - self.cache(0).0),
            _ if Some(id) == self.monitor() => Part::Monitor,
            _ => Part::Backup,
        }
    }
}
