//! Messages, timers, requests and notes. A block has the number of its file.

use super::{Nodes, Replica};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// The numbers that put the messages between a data node and the name node in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Header {
    /// The registration; zero without one.
    pub registration: u64,
    /// The number of replicas that the node has completed or deleted since then.
    pub changes: u32,
    /// The number of orders that it has carried out since then.
    pub done: u32,
}

/// An order in the reply to a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Order {
    /// Copy a block to a node.
    Copy(u16, NodeId),
    /// Delete the replica of a block.
    Delete(u16),
    /// Lead the recovery of a block, with this stamp, among these nodes.
    Recover(u16, u32, Nodes),
    /// Do nothing. The next heartbeat counts this order, and so shows that a holder of the block ran after it was given.
    Check(u16),
}

/// A part of a block.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[allow(missing_docs)]
pub struct Packet {
    pub block: u16,
    /// The generation stamp.
    pub stamp: u32,
    /// Its number, from one.
    pub number: u16,
    /// The client.
    pub writer: NodeId,
    /// The data nodes, in order.
    pub pipeline: Vec<NodeId>,
}

/// A client's call to the name node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Call {
    /// The first call of a request.
    Begin(Request),
    /// Remove these nodes from the pipeline of a block, and raise its stamp.
    NewStamp(u16, Nodes),
    /// Extend the lease on a file.
    Renew(u16),
    /// Close a file.
    Complete(u16),
}

/// A message. The flag on file data is true if the checksum is wrong.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Message {
    /// A request to register, with a unique number.
    Register(u64),
    /// The reply to `Register`: the number of the request, and that of the new registration.
    Registered(u64, u64),
    /// This registration is void.
    Reregister(u64),
    /// A data node is running.
    Heartbeat(Header),
    /// The reply to a heartbeat, with all unconfirmed orders.
    Orders(Header, Vec<Order>),
    /// The reply to a heartbeat if a report is missing.
    ReportNow,
    /// The replica of one block, or all replicas if no block is named.
    Report(Header, Option<u16>, Vec<Replica>),
    /// A call for the request with this number.
    Call(u64, Call),
    /// For a request: the block, its stamp, and the nodes to write to or read from.
    Located(u64, u16, u32, Vec<NodeId>),
    /// The result of a request.
    Answer(u64, Reply),
    /// A packet travels down the pipeline.
    Write(Packet, bool),
    /// The acknowledgement of a packet: the failed nodes, and whether a checksum was wrong.
    Ack(Packet, Nodes, bool),
    /// A request for a block with this stamp.
    Read(u16, u32),
    /// The contents of a block, for a reader or a new holder.
    Data(u16, Replica, bool),
    /// A block arrived from this node with a wrong checksum.
    BadBlock(u16, NodeId),
    /// The recovery of a block begins with this stamp.
    InitRecovery(u16, u32),
    /// The answer: the node's replica of that block.
    Found(u16, Replica),
    /// Finalize a block with this stamp and length.
    Truncate(u16, u32, u16),
}

/// A timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The next heartbeat.
    Heartbeat,
    /// The next full report.
    Report,
    /// The wait for the next node in the pipeline of a block.
    Ack(u16),
    /// The transfer of a block to a node.
    Copy(u16, NodeId),
    /// The wait for the members of a recovery.
    Recovery,
    /// The next check for dead nodes.
    Monitor,
    /// The next count of replicas.
    Redundancy,
    /// The end of safe mode.
    SafeMode,
    /// A client's wait for an answer.
    Retry,
}

/// A user's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Request {
    /// Write a file under the next free name.
    Put,
    /// Read a file, by default the newest closed one.
    Get(Option<u16>),
    /// Set the replication factor of a file. Zero deletes it.
    SetRep(u16, u16),
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Reply {
    /// A file was closed: its block, and the number of known replicas.
    Written(u16, u16),
    /// A file was read: its block, and the number of packets.
    Read(u16, u16),
    /// The replication factor was set.
    Done,
    /// No holder delivered the file.
    Unreadable,
    /// No node of the pipeline is left.
    Failed,
    /// The name node refused.
    Refused,
    /// The node cannot handle the request now.
    Busy,
}

/// An event that a handler reports. A leading `u16` is the number of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Note {
    /// Safe mode has ended.
    LeftSafeMode,
    /// A new block goes to these nodes.
    Placed(u16, Nodes),
    /// A block, and the number of its packets that are acknowledged.
    Acked(u16, u16),
    /// A writer drops these nodes. The flag is true after a checksum error.
    Dropped(Nodes, bool),
    /// A reader gives up on this node.
    Skipped(NodeId),
    /// A pipeline continues with a new stamp.
    Restamped(u16, u32),
    /// The lease on a file has expired.
    Expired(u16),
    /// Recovery changes a replica of a block from one length to another.
    Truncated(u16, u16, u16),
    /// A file is closed with this length.
    Closed(u16, u16),
    /// A node is stale.
    Stale(NodeId),
    /// A node is dead.
    Dead(NodeId),
    /// A copy of a block to this node is ordered.
    Copying(u16, NodeId),
    /// The ordered copy of a block has arrived at this node.
    Copied(u16, NodeId),
    /// The replica on this node is outdated, and will be deleted.
    Outdated(u16, NodeId),
    /// The replica on this node is one too many, and will be deleted.
    Excess(u16, NodeId),
    /// The replica on this node was reported as bad, and will be deleted.
    Bad(u16, NodeId),
    /// The journal lacks this block, so the replica on this node will be deleted.
    Unknown(u16, NodeId),
    /// A data node has deleted this replica.
    Deleted(u16, Replica),
}
