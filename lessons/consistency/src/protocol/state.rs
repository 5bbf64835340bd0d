//! What replicas and clients keep in memory and on disk.

use super::{Answer, KEYS, Operation, Request, Vector, Write};
use engine::sim::{Micros, NodeId};
use litemap::LiteMap;

/// What a crash erases.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// At a replica: the operations that wait for its vector, each with the node that it came from.
    pub waiting: Vec<(NodeId, Operation)>,
    /// At a client: the requests that it has not begun.
    pub queue: Vec<Request>,
    /// At a client: whether a user waits for the open operation.
    pub is_awaited: bool,
}

/// What survives a crash. Each kind of node uses its own part.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// A replica's.
    pub stored: Stored,
    /// A client's.
    pub session: Session,
}

/// A replica's disk.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Stored {
    /// For each key, the write with the largest stamp.
    pub latest: [Option<Write>; KEYS.len()],
    /// The writes that it has applied.
    pub vector: Vector,
    /// The copies that it may not apply yet.
    pub held: Vec<Write>,
    /// Its own writes, each with the replicas that have not confirmed their copies.
    pub unconfirmed: Vec<(Write, Vec<NodeId>)>,
    /// The answer to each client's last write, for when the client repeats it.
    pub answered: LiteMap<NodeId, Answer>,
}

/// A client's disk.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Session {
    /// The half of its token that covers its writes.
    pub written: Vector,
    /// The half that covers what it has read.
    pub read: Vector,
    /// The replica that it has moved to.
    pub moved_to: Option<NodeId>,
    /// How many requests it has begun, moves included.
    pub requests: u64,
    /// How many of them were writes.
    pub writes: u32,
    /// Its open operation, and the replica that it asks.
    pub open: Option<(NodeId, Operation)>,
    /// Its last answer.
    pub last: Option<Answer>,
    /// The replica of its last write, and when that was answered.
    pub last_write: Option<(NodeId, Micros)>,
}

/// Whether a vector has all the writes that another counts.
pub(super) fn covers(vector: &Vector, needs: &Vector) -> bool {
    vector.iter().zip(needs).all(|(has, needs)| has >= needs)
}

/// The writes that either vector counts.
pub(super) fn merged(one: Vector, other: Vector) -> Vector {
    core::array::from_fn(|replica| one[replica].max(other[replica]))
}

impl Session {
    /// Both halves of the token in one.
    pub fn token(&self) -> Vector {
        merged(self.written, self.read)
    }
}
