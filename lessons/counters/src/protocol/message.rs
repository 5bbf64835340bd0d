//! Messages, timers, requests and notes.

use super::{Count, Counter, Counters, Identity, Interval};
use engine::sim::{Cx, Lie, NodeId};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

/// The sender's hardware flips a high bit of one slot, after the checksum is computed.
pub const FLIPS: Lie = Lie(1);
/// The sender reports a million in another replica's slot, with a valid checksum.
pub const INVENTS: Lie = Lie(2);

/// A wall-clock time in microseconds, and a replica's number to break ties.
pub type Stamp = (i64, u16);

/// A user's request to a client.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Adds an amount.
    Add(u32),
    /// Subtracts an amount.
    Sub(u32),
    /// Reads the value.
    Read,
}

impl Request {
    /// The signed amount of an update; `None` for a read.
    pub fn amount(self) -> Option<i64> {
        match self {
            Self::Add(amount) => Some(i64::from(amount)),
            Self::Sub(amount) => Some(-i64::from(amount)),
            Self::Read => None,
        }
    }
}

/// The result of a request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// The update by this amount is on the replica's disk.
    Counted(i64),
    /// The replica's value.
    Value(i64),
}

/// The unique name of a request or an operation.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Ticket {
    /// The node that issued it.
    pub issuer: Identity,
    /// Its sequence number, from one.
    pub sequence: u64,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A client's request.
    Ask(Ticket, Request),
    /// The answer to a client.
    Answer(Ticket, Reply),
    /// All slots.
    State(Sealed),
    /// A request for all slots.
    Pull,
    /// The total and its last change, if the last writer wins.
    Latest(Count, Stamp),
    /// The slots that changed in an interval.
    Delta(Interval, Sealed),
    /// The interval was merged. The number is the random id of the disk that merged it.
    DeltaAck(Interval, u64),
    /// The amounts of consecutive operations, with the name of the first.
    Op(Ticket, Vec<i64>),
    /// All operations up to this one were applied.
    OpAck(Ticket),
}

/// Slots in transit, with a checksum if checksums are on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Sealed {
    /// The slots.
    pub counter: Counter,
    checksum: Option<u64>,
}

impl Sealed {
    /// Prepares slots for sending. A faulty sender falsifies them here.
    pub(super) fn new(counters: &Counters, mut counter: Counter, cx: &Cx<Counters>) -> Self {
        if cx.lie() == INVENTS {
            let mut owners = counter.slots().iter().map(|slot| slot.0);
            let node = NodeId((cx.me().0 + 1) % counters.replicas);
            let victim = owners.find(|owner| owner.node != cx.me());
            counter.set(victim.unwrap_or(Identity { node, life: 0 }), Count::of(1_000_000));
        }
        let checksum = counters.checksum.then(|| checksum(&counter));
        if cx.lie() == FLIPS
            && let Some(&(owner, mut count)) = counter.slots().first()
        {
            count.p ^= 1 << 20;
            counter.set(owner, count);
        }
        Self { counter, checksum }
    }

    /// Whether the checksum fails to match the slots.
    pub(super) fn is_corrupt(&self) -> bool {
        self.checksum.is_some_and(|sum| sum != checksum(&self.counter))
    }
}

fn checksum(counter: &Counter) -> u64 {
    let mut sum = 0;
    for (owner, count) in counter.slots() {
        for word in [owner.node.0.into(), owner.life.cast_signed(), count.p, count.n] {
            sum = xxh64(&word.to_le_bytes(), sum);
        }
    }
    sum
}

/// A timer.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A replica's next round.
    Gossip,
    /// A client's timeout.
    Retry,
    /// A client's next automatic addition.
    Next,
}

/// A notable event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A replica counted and confirmed an update by this amount.
    Counted(i64),
    /// A peer's message changed a replica, which now has this value.
    Learned(i64),
    /// A replica recognised a request or an operation that it had already counted.
    Duplicate,
    /// A replica ignored an operation because an earlier one is missing.
    Gap,
    /// A replica discarded a message with a wrong checksum.
    Corrupt,
    /// A client sent its request again, to this replica.
    Retried(NodeId),
    /// A client refused a request because its queue is full.
    QueueFull,
    /// A client refused to subtract from a G-counter.
    GrowOnly,
}
