//! The messages that nodes exchange, and the notes they emit.

use super::Sample;
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// A reason to look at the service.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Alert {
    /// A node does not answer the monitor.
    Silent { node: NodeId },
    /// Too many requests of users fail.
    Errors,
    /// Requests fail fast enough to exhaust a month's budget in two days.
    FastBurn,
    /// Requests fail fast enough to exhaust a month's budget in five days.
    SlowBurn,
    /// The disk of a server will soon be full.
    FullSoon {
        /// The server.
        node: NodeId,
    },
    /// A server fails the deep health check.
    Unhealthy {
        /// The server.
        node: NodeId,
    },
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A request of a user.
    Request {
        /// When it was sent, by the clock of the users' entry.
        sent_at: Micros,
    },
    /// The answer to it.
    Answer {
        /// When the request was sent.
        sent_at: Micros,
        /// Whether it succeeded.
        ok: bool,
    },
    /// The monitor asks for the counters of a node.
    Scrape {
        /// When it asks, by its own clock.
        asked_at: Micros,
    },
    /// The counters.
    Sample {
        /// When the monitor asked for them.
        asked_at: Micros,
        /// The node's sample.
        sample: Sample,
    },
    /// Everything that fires at the monitor.
    Report {
        /// When, by the monitor's clock.
        at: Micros,
        /// The alerts, in the order in which they began to fire.
        firing: Vec<Alert>,
    },
    /// A server is to delete half of its data.
    CleanUp,
}

/// The timers of nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A user sends the next request.
    Ask,
    /// The monitor begins its next round.
    Scrape,
    /// The operator has had no report for too long.
    Silence,
    /// A server finishes the oldest request in its queue.
    Work,
}

/// The requests that nodes accept.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Ask {
    /// Have all servers delete half of their data.
    CleanUp,
    /// Have a server fill this percentage of its disk at once.
    Dump(u8),
}

/// Requests have no replies.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Never {}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Note {
    /// An alert begins to fire.
    Fires { alert: Alert },
    /// An alert has ended.
    Resolved { alert: Alert },
    /// The operator is woken.
    Woken {
        /// By this urgent alert.
        alert: Alert,
    },
    /// The operator misses the monitor's reports.
    MonitorMissing,
}
