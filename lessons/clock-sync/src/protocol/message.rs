//! Messages, timers, requests and notes. Times and durations are in microseconds.

use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// What nodes send.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// To the time server: what time is it?
    Ask {
        /// When the asker sent this, by its own clock. That also names the question.
        asked_us: i64,
    },
    /// The time server's reply.
    Time {
        /// The question that it answers.
        asked_us: i64,
        /// The time server's clock when it answered.
        time_us: i64,
    },
    /// To a server: commit a write.
    Write {
        /// The client's number for it.
        op: u64,
    },
    /// The write is committed.
    Committed {
        /// The client's number for it.
        op: u64,
        /// Its stamp.
        stamp_us: i64,
    },
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// It is time to synchronise again.
    Poll,
    /// A question or a write has had no answer.
    Resend,
    /// The commit wait should be over.
    Wait,
    /// A program on the server wants to know the time.
    Read,
}

/// What a user asks for.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// A server synchronises now.
    Sync,
    /// A server says what time it is.
    Read,
    /// The client writes at this server, once its earlier writes are answered.
    Write(NodeId),
}

/// What the client answers.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Reply {
    /// The stamp of its write.
    pub stamp_us: i64,
}

/// The events that nodes report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A server asks for the time.
    Asked,
    /// The time server answers.
    Answered {
        /// Its clock.
        time_us: i64,
    },
    /// A server takes a reply.
    Synchronised {
        /// How far that moves its estimate forward: NTP's offset θ.
        offset_us: i64,
        /// The round trip: NTP's delay δ.
        trip_us: i64,
        /// Its new estimate.
        estimate_us: i64,
    },
    /// It ignores a reply that is not to its open question.
    Ignored,
    /// It tells a program the time.
    Read {
        /// The beginning of its interval.
        earliest_us: i64,
        /// The end.
        latest_us: i64,
    },
    /// It cannot tell the time, since it has not synchronised.
    Unsynchronised,
    /// It stamps a write.
    Stamped {
        /// The stamp.
        stamp_us: i64,
        /// The width of its interval.
        width_us: i64,
    },
    /// It answers a write.
    Committed {
        /// The stamp.
        stamp_us: i64,
        /// How long ago it gave that stamp.
        waited_us: i64,
    },
    /// A node does not take a request.
    Declined,
}
