//! What the nodes keep in memory and on disk. Times are in microseconds.

use engine::sim::NodeId;

/// What a crash erases.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The time server has nothing but its clock.
    Time,
    /// A server.
    Server(Server),
    /// The client.
    Client(Client),
}

/// A server that synchronises.
#[derive(Copy, Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// When it sent its open question.
    pub asked_us: Option<i64>,
    /// Its last measurement.
    pub sample: Option<Sample>,
    /// How far that moved its estimate forward.
    pub offset_us: i64,
    /// The last write that reached it.
    pub write: Option<Write>,
}

/// One question with its reply.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Sample {
    /// When the question left, by the server's clock.
    pub asked_us: i64,
    /// The time in the reply.
    pub time_us: i64,
    /// When the reply arrived, by the server's clock.
    pub answered_us: i64,
}

/// What a server knows of the present time.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Interval {
    /// It is not earlier than this.
    pub earliest_us: i64,
    /// The best guess.
    pub estimate_us: i64,
    /// It is not later than this.
    pub latest_us: i64,
}

/// A write at a server.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Write {
    /// The client's number for it.
    pub op: u64,
    /// Its stamp and when it got that, by the server's clock. It gets none before the server has synchronised.
    pub stamped: Option<(i64, i64)>,
    /// Whether its commit wait is over.
    pub is_committed: bool,
}

/// The client.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// The servers at which it has yet to write. The write at the first is under way.
    pub queue: Vec<NodeId>,
    /// The server and the stamp of its last write but one, and of its last.
    pub stamps: [Option<(NodeId, i64)>; 2],
}

/// What survives a crash.
#[derive(Copy, Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// The number of the client's last write.
    pub op: u64,
}
