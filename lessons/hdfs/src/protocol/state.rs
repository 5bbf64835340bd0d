//! The memory and the disks of the nodes.

use super::{Call, Header, Order, Packet};
use engine::sim::{Micros, NodeId, Random};
use serde::Serialize;

/// A set of data nodes, with one bit for each. Iteration removes the nodes in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(rename = "NodeSet")]
pub struct Nodes(pub u64);

impl Nodes {
    /// The set of these nodes.
    pub fn of(ids: &[NodeId]) -> Self {
        Self(ids.iter().fold(0, |bits, id| bits | 1 << id.0))
    }
    /// Whether a node is a member.
    pub fn has(self, id: NodeId) -> bool {
        self.0 >> id.0 & 1 == 1
    }
    /// Adds or removes a node.
    pub fn set(&mut self, id: NodeId, is_member: bool) {
        self.0 = self.0 & !(1 << id.0) | u64::from(is_member) << id.0;
    }
    /// The number of members.
    pub fn size(self) -> u16 {
        self.0.count_ones() as u16
    }
    /// The members that pass a test.
    pub fn only(mut self, test: &dyn Fn(NodeId) -> bool) -> Self {
        for id in self {
            self.set(id, test(id));
        }
        self
    }
    /// A random member.
    pub fn pick(mut self, random: &mut Random) -> Option<NodeId> {
        self.nth(random.below(self.size().into()) as usize)
    }
}

impl Iterator for Nodes {
    type Item = NodeId;

    fn next(&mut self) -> Option<NodeId> {
        let id = NodeId(self.0.trailing_zeros() as u16);
        self.0 &= self.0.checked_sub(1)?;
        Some(id)
    }
}

/// The state of a replica, from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum State {
    /// It is complete.
    Finalized,
    /// A replica being written.
    Rbw,
    /// A replica waiting to be recovered: its node restarted during the write.
    Rwr,
    /// The node has no replica.
    #[default]
    Absent,
}

/// One data node's copy of a block.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[allow(missing_docs)]
pub struct Replica {
    pub state: State,
    /// Its generation stamp.
    pub stamp: u32,
    /// The highest stamp seen. Writes with a lower stamp are refused, even after a deletion.
    pub fence: u32,
    /// Its length in packets.
    pub len: u16,
}

impl Replica {
    /// A complete replica.
    pub fn finalized(stamp: u32, len: u16) -> Self {
        Self { state: State::Finalized, stamp, fence: stamp, len }
    }
}

/// A file and its block in the journal. The journal does not track the locations of replicas.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct File {
    /// The current generation stamp.
    pub stamp: u32,
    /// The length, once the file is closed.
    pub len: Option<u16>,
    /// The replication factor; zero for a deleted file.
    pub wanted: u16,
    /// The client that got the lease, and its request. Lease recovery clears it.
    pub writer: Option<(NodeId, u64)>,
    /// The latest pipeline, which a recovery needs.
    pub pipeline: Vec<NodeId>,
}

impl File {
    /// Whether a replica is a valid copy of the block.
    pub fn matches(&self, replica: Replica) -> bool {
        replica.state == State::Finalized
            && replica.stamp == self.stamp
            && self.len.is_none_or(|len| len == replica.len)
    }
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The source of unique numbers for registrations and requests.
    pub counter: u64,
    /// The name node's journal, by block.
    pub files: Vec<File>,
    /// A data node's replicas, by block.
    pub replicas: Vec<Replica>,
}

impl Disk {
    /// The replica of a block, which may be absent.
    pub fn replica(&self, block: u16) -> Replica {
        self.replicas.get(usize::from(block)).copied().unwrap_or_default()
    }

    pub(super) fn store(&mut self, block: u16, replica: Replica) {
        while self.replicas.len() <= block.into() {
            self.replicas.push(Replica::default());
        }
        self.replicas[usize::from(block)] = replica;
    }
}

/// The name node's knowledge of a block.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Block {
    /// The holders of replicas that count.
    pub live: Nodes,
    /// The holders of replicas with a wrong stamp or length.
    pub corrupt: Nodes,
    /// The targets of ordered copies.
    pub pending: Nodes,
    /// The start of the lease of an open file, or the time of the last order to copy.
    pub since: Micros,
    /// The holders that were reported to send damaged data.
    pub suspect: Nodes,
    /// When the name node noticed the present reason to delete a replica: an excess, or a suspect.
    pub excess_since: Option<Micros>,
    /// The holders that have been given a check since then.
    pub checked: Nodes,
}

impl Block {
    /// The reason to delete has changed, so earlier checks prove nothing.
    pub(super) fn forget_checks(&mut self) {
        self.excess_since = None;
        self.checked = Nodes(0);
    }
}

/// The name node's knowledge of a data node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The number of its latest request to register.
    pub nonce: u64,
    /// Its registration, and the changes and completed orders that the name node knows.
    pub known: Header,
    /// The time of its last heartbeat.
    pub heard: Micros,
    /// The orders that it has not confirmed.
    pub orders: Vec<Order>,
    /// The copies that wait for its next heartbeat.
    pub transfers: u16,
}

/// The memory of the name node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub struct NameNode {
    pub blocks: Vec<Block>,
    /// The data nodes.
    pub entries: Vec<Entry>,
    /// The living nodes that have sent a full report since they registered.
    pub reported: Nodes,
    /// The nodes that have been silent for 30 seconds.
    pub stale: Nodes,
    /// The nodes that were declared dead.
    pub dead: Nodes,
    /// Whether all changes are suspended.
    pub safe_mode: bool,
    /// Whether enough blocks were reported for safe mode to end.
    pub threshold_reached: bool,
}

/// A lease recovery at its primary data node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recovery {
    pub block: u16,
    pub stamp: u32,
    pub awaited: Nodes,
    /// The answers, by node.
    pub replicas: Vec<Replica>,
}

/// The memory of a data node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DataNode {
    /// Its registration and its progress since then.
    pub header: Header,
    /// The forwarded packets that await an acknowledgement.
    pub(super) forwarded: Vec<Packet>,
    pub(super) recovery: Option<Recovery>,
}

/// The answer that a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The name node's answer to this call.
    Calling(Call),
    /// The acknowledgement of a packet.
    Writing,
    /// The contents of a block.
    Reading,
}

/// A client's current request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub struct Job {
    /// Its number.
    pub op: u64,
    pub phase: Phase,
    /// The number of calls that went unanswered.
    pub retries: u16,
    /// The time at which it last asked for its lease.
    pub renewed: Micros,
    /// The first unacknowledged packet. For a read, its pipeline lists the holders still to try.
    pub packet: Packet,
}

/// The memory of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The name node.
    Name(NameNode),
    /// A data node.
    Data(DataNode),
    /// A client.
    Client(Option<Job>),
}

impl Node {
    /// The packet that a client is writing.
    pub fn writing(&self) -> Option<&Packet> {
        match self {
            Self::Client(Some(job)) if job.phase == Phase::Writing => Some(&job.packet),
            _ => None,
        }
    }
}
