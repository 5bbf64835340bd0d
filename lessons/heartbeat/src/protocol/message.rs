//! The messages that nodes exchange, and the notes they emit.

use super::{LocalUs, Packet, Update};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A server runs.
    Heartbeat {
        /// When it was sent, by the server's clock.
        sent_at: LocalUs,
    },
    /// The monitor has received a heartbeat.
    Ack {
        /// When that heartbeat was sent, by the server's clock.
        sent_at: LocalUs,
    },
    /// A server is to stop.
    Stop {
        /// When it sent the last heartbeat that the monitor has heard, by its own clock.
        heard: LocalUs,
    },
    /// A server has stopped as ordered. Only edition 1 sends this, which does not say which order it confirms.
    Stopped,
    /// A message between the members of a SWIM group.
    Swim(Packet),
    /// The process that an order was for has stopped, or is gone.
    StoppedFor {
        /// The heartbeat that the order named.
        heard: LocalUs,
    },
}

/// The timers of nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A server sends its next heartbeat.
    Beat,
    /// The monitor looks at its servers.
    Look,
    /// A member begins its next probe.
    Period,
    /// A member stops waiting for a direct acknowledgement.
    Ack,
    /// The time for this suspect to refute is over.
    Suspicion(NodeId),
}

/// These nodes take no requests.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Never {}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The node has heard nothing new of another for too long.
    Suspected {
        /// The other.
        node: NodeId,
    },
    /// The node has heard of another that it suspected.
    Trusted {
        /// The other.
        node: NodeId,
    },
    /// The node detects that it was paused, and suspends judgement of others for now.
    WasAway {
        /// How long its clock went on since it last looked, in microseconds.
        gap_us: LocalUs,
    },
    /// The monitor trusts no majority of its servers any more: it may be cut off itself.
    Doubts {
        /// How many it still trusts.
        trusted: u16,
    },
    /// The monitor decides that a server has to stop.
    Ordered {
        /// The server.
        node: NodeId,
    },
    /// A server stops as ordered.
    StoppedAsTold,
    /// A period has ended without an acknowledgement.
    Unanswered {
        /// The target of the probe.
        node: NodeId,
    },
    /// A member changes its entry for another member.
    Listed(Update),
    /// A member refutes an accusation.
    Refuted {
        /// Its new incarnation.
        incarnation: u32,
    },
}
