//! What the nodes keep in memory and on disk.

use engine::sim::NodeId;
use serde::Serialize;

/// One of the client's two requests.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub enum Value {
    /// The request that a primary proposes in an even view, if it is free to choose.
    A,
    /// The request that it proposes in an odd view.
    B,
}

impl Value {
    /// The other request.
    pub fn other(self) -> Self {
        if self == Self::A { Self::B } else { Self::A }
    }
}

/// What a crash erases.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The client.
    Client(Client),
    /// A replica keeps everything on disk.
    Replica,
}

/// The client.
#[derive(Copy, Clone, Default, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Client {
    /// Whether it has sent its requests.
    pub has_asked: bool,
    pub replies: Votes,
    /// The result that it has accepted.
    pub result: Option<Value>,
}

/// The votes for each of the two requests.
#[derive(Copy, Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Votes {
    /// For A and for B: the replicas that have voted for it, as a bit set.
    voters: [u32; 2],
    /// Further votes of the same voters. Only a broken variant counts any.
    repeats: [u8; 2],
}

impl Votes {
    pub(super) fn add(&mut self, from: NodeId, value: Value, counts_repeats: bool) {
        let voters = &mut self.voters[value as usize];
        let repeats = &mut self.repeats[value as usize];
        *repeats = repeats.saturating_add(u8::from(counts_repeats && *voters & (1 << from.0) != 0));
        *voters |= 1 << from.0;
    }

    /// How many votes a request has.
    pub fn count(&self, value: Value) -> u32 {
        self.voters[value as usize].count_ones() + u32::from(self.repeats[value as usize])
    }
}

/// A quorum of signed votes for a request in a view.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Proof {
    pub view: u32,
    /// The request.
    pub value: Value,
}

/// A replica's signed request for a new view.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Change {
    /// The replica.
    pub from: NodeId,
    /// The view that it wants.
    pub view: u32,
    /// What it was last prepared for.
    pub proof: Option<Proof>,
}

/// A replica's disk.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Replica {
    /// Whether it knows of the requests, and has not executed one.
    pub is_waiting: bool,
    pub view: u32,
    /// The proposal that it has accepted in that view.
    pub accepted: Option<Value>,
    /// The prepares of that view.
    pub prepares: Votes,
    /// The commits of that view.
    pub commits: Votes,
    /// What it was last prepared for.
    pub prepared: Option<Proof>,
    /// The latest view change of each replica that has sent one, in the order of the replicas.
    pub changes: Vec<Change>,
    /// What it has executed.
    pub executed: Option<Proof>,
}

impl Replica {
    /// Whether it is prepared in its present view.
    pub fn is_prepared(&self) -> bool {
        self.prepared.is_some_and(|it| it.view == self.view)
    }

    /// Whether it has asked for its view, and waits for that view's proposal.
    pub fn is_changing(&self) -> bool {
        self.view > 0 && self.accepted.is_none() && self.executed.is_none()
    }
}
