//! The messages that nodes exchange, the requests they accept, and the notes they emit.

use super::{Comparison, Entry, Event, Hybrid, Order, Stamp};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A bank pays another.
    Payment {
        /// The number of its entry in the payer's log.
        entry: u32,
        /// The stamp of that entry, with a shortened vector in one broken variant.
        stamp: Stamp,
        /// Whether the message is displayed with its hybrid time. This is not part of the protocol.
        #[serde(skip)]
        tells_hybrid: bool,
    },
    /// Entries of the sender's log that the collector may not have.
    Entries(Vec<Entry>),
    /// The collector has the receiver's log up to the entry of this number.
    Confirmed(u32),
    /// The collector asks how many entries a bank has up to this hybrid time.
    Snapshot(Hybrid),
    /// The time of a snapshot, and the number of entries up to it.
    Count(Hybrid, u32),
}

/// The timers of nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A bank resends unconfirmed entries.
    Resend,
    /// The collector asks again for the missing counts of a snapshot.
    AskAgain,
    /// A bank has its next automatic event.
    Act,
}

/// The requests that a node accepts.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// A bank is to pay another.
    Pay(NodeId),
    /// Asks a bank to check its books, a purely local event.
    Check,
    /// Asks the collector to change its sort order.
    Sort(Order),
    /// Asks the collector to make a backup from this many entries of its sorted log.
    BackUp(u32),
    /// Asks the collector to take a snapshot of all banks.
    Snapshot,
    /// Asks the collector to include this many of a bank's entries in the backup.
    Cut(NodeId, u32),
    /// Asks the collector to compare two entries, each given by its bank and number.
    Compare([(NodeId, u32); 2]),
}

/// Requests have no replies.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Never {}

/// A noteworthy event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A bank has written an entry.
    Wrote {
        /// The event it records.
        event: Event,
        /// Its Lamport time.
        time: u64,
        /// Its hybrid time. Digests do not cover it.
        #[serde(skip)]
        hybrid: Hybrid,
    },
    /// A bank has refused a payment, since the clock that stamped it is too far ahead.
    Refused {
        /// The payer.
        by: NodeId,
        /// The hybrid time of the payment. Digests do not cover it.
        #[serde(skip)]
        hybrid: Hybrid,
        /// The reading of the bank's own clock. Digests do not cover it.
        #[serde(skip)]
        clock_us: i64,
    },
    /// The collector has new entries.
    Collected {
        /// The bank that wrote them.
        bank: NodeId,
        /// How many.
        entries: u32,
    },
    /// The collector sorts by this from now on.
    Sorts(Order),
    /// The collector has made a backup of this many entries.
    BackedUp(u32),
    /// The collector has completed a snapshot.
    SnapshotTaken,
    /// The user has changed the cut of the backup.
    CutMoved,
    /// The collector has compared two entries.
    Compared(Comparison),
}
