//! Views, log records, messages, timers and notes. The log node is the view service, which chooses the primary.

use engine::protocols::served::Asked;
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// The place of a record in a log, from one; zero is before the first.
pub type Index = u64;
/// The number of a view, from one; zero is before the first.
pub type ViewNumber = u64;

/// The servers that store the files. Views are numbered to show which of two is newer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[allow(missing_docs)]
pub struct View {
    pub number: ViewNumber,
    /// Its members, the primary first.
    pub members: Vec<NodeId>,
}

impl View {
    /// The primary, or the head of the chain.
    pub fn first(&self) -> Option<NodeId> {
        self.members.first().copied()
    }

    /// The place of a server among the members, from zero.
    pub fn place(&self, id: NodeId) -> Option<usize> {
        self.members.iter().position(|member| *member == id)
    }
}

/// One client request, as stored in a log.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Record {
    /// The view in which it was written down first.
    pub view: ViewNumber,
    /// The request and its client.
    pub asked: Asked,
}

/// The messages exchanged by servers and the log node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// To the log node: the sender is running.
    Ping {
        /// The newest view that it has heard of.
        seen: ViewNumber,
        /// The view whose log it holds; zero for an empty disk.
        sync: ViewNumber,
    },
    /// From the log node: this is the current view.
    View(View),
    /// A whole log, to begin a view with.
    Install { view: View, log: Vec<Record> },
    /// The receiver of the view's log now holds it, as do all servers downstream of it.
    Installed {
        view: ViewNumber,
        /// How many records it holds.
        upto: Index,
    },
    /// Records to be written down.
    Forward {
        view: ViewNumber,
        /// The index before the first of them.
        after: Index,
        records: Vec<Record>,
        /// The index up to which all members hold the log, as far as the sender knows.
        safe: Index,
    },
    /// The log is on disk up to here.
    Ack {
        view: ViewNumber,
        /// The last index.
        upto: Index,
    },
    /// The view that the receiver works in is over; this one is newer.
    Refuse(View),
    /// The primary is running. Only [`super::Variant::Alone`] listens for it.
    Beat(ViewNumber),
    /// A ping that also asks for a lease: `seen`, `sync`, and the end of the lease on the sender's clock.
    Renew(ViewNumber, ViewNumber, u64),
    /// From the log node: a lease in this view, with the requested end.
    Lease(ViewNumber, u64),
    /// From a tail without a lease to the head: a read that must pass through the log.
    Relay(Asked),
    /// Begins a view, and asks for the end of the receiver's log.
    Link(View),
    /// The answer: the view, the last index, and the last record.
    Have(ViewNumber, Index, Option<Record>),
    /// The view, the receiver's last index, and the records after it.
    Fix(ViewNumber, Index, Vec<Record>),
    /// To the log node, in place of a ping: the identity of a disk that has not been admitted.
    NewDisk(u64),
    /// From the log node: the disk with this identity takes part from this view on.
    Admit(u64, View),
}

/// The timers of servers and of the log node.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// Time to ping the log node.
    Ping,
    /// Time to resend unacknowledged data.
    Resend,
    /// Time to send new records when replication is asynchronous.
    Ship,
    /// The client of this record has waited long enough for the backups.
    WaitMax(Index),
    /// At the log node: this server has been silent for too long.
    Dead(NodeId),
    /// The primary has been silent for too long. Only [`super::Variant::Alone`] judges it.
    Alone,
}

/// A noteworthy event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Note {
    /// The log node decides on a view.
    Decided(View),
    /// The log node learns that all members of a view hold its log.
    Confirmed(ViewNumber),
    /// The log node takes a silent server for dead.
    Silent(NodeId),
    /// The log node finds a member whose disk is empty.
    Emptied(NodeId),
    /// A server took over the log of a view.
    Copied(ViewNumber),
    /// A server begins to act as the primary of a view, or as the head of its chain.
    Serves(ViewNumber),
    /// A primary hears of a newer view in which it is not the primary.
    SteppedDown(ViewNumber),
    /// A server that worked in an older view was refused.
    Fenced(ViewNumber),
    /// A server wrote down records, up to this index.
    Appended(Index),
    /// All members hold the log up to this index, as far as this server knows.
    Committed(Index),
    /// A client is answered, from the log up to this index.
    Answered {
        client: NodeId,
        /// Its request number.
        sequence: u64,
        /// The last record that the answer rests on.
        index: Index,
    },
    /// A client had to wait too long, and is answered before the backups hold the record.
    Degraded(Index),
    /// A request came again, and is not written down again.
    Duplicate {
        client: NodeId,
        /// Its request number.
        sequence: u64,
    },
    /// A backup hears nothing from its primary, and makes a view of itself.
    TookOver(ViewNumber),
    /// A server answers a read under its lease, from the log up to this index.
    ReadLocally(Index),
}
