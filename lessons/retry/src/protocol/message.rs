//! Messages, user requests and notes.

use super::policy::idempotency::Key;
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// A user's request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Charge this amount, once. It changes something: to do it twice is wrong.
    Pay {
        /// How much.
        amount: u32,
    },
    /// Get the current price. This changes nothing, so asking twice is harmless.
    Quote,
}

/// A reply to a user.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// Charged, with the number of the receipt.
    Paid {
        /// Its number.
        receipt: u64,
    },
    /// The backup keeps the payment and will have it charged: a success of lesser quality.
    Accepted,
    /// The price.
    Price {
        /// How much.
        price: u32,
        /// True when it is the last price known and not a fresh one.
        cached: bool,
    },
    /// It failed, and the failure is reported rather than hidden.
    Failed {
        /// Why the last attempt ended.
        why: Why,
        /// True when an attempt may have taken effect without an answer.
        unknown: bool,
    },
}

/// Why a client stops trying the service.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Why {
    /// It has made as many attempts as it may.
    Attempts,
    /// The retry budget is spent.
    Budget,
    /// The breaker is open.
    Breaker,
    /// The deadline has been reached, or would pass before the next attempt.
    Deadline,
}

/// How a request that the service did not answer came out in the end.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Outcome {
    /// The backup took it.
    Backup,
    /// The cache answered it.
    Cached,
    /// It failed.
    Failed(Why),
}

/// One attempt of a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Call {
    /// The client and its request number, used to match the answer to the call.
    pub id: Key,
    /// The number of the attempt, from one.
    pub attempt: u32,
    /// The idempotency key, if the client sends one: the same for every attempt of one request.
    pub key: Option<Key>,
    pub request: Request,
}

/// The answer to a call.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Answer {
    /// Charged now or before, with the number of the receipt.
    Paid {
        /// Its number.
        receipt: u64,
    },
    /// The price.
    Price {
        /// How much.
        price: u32,
    },
    /// The backup keeps it and will pass it on.
    Queued,
    /// Too much to do; nothing was done. With the field `Retry-After`, if the server sends it.
    Busy {
        /// The value of the field, as text.
        retry_after: Option<String>,
    },
}

/// The messages between nodes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// A client or the backup calls the service, or a client calls the backup.
    Call(Call),
    /// The answer to a call.
    Answer {
        /// The request.
        id: Key,
        /// The attempt that is answered.
        attempt: u32,
        answer: Answer,
    },
    /// A client reports to the operator a request that the service did not carry out.
    Report {
        /// The request.
        id: Key,
        outcome: Outcome,
    },
    /// The operator's log acknowledges a report.
    Recorded {
        /// The request.
        id: Key,
    },
}

/// The timers of all nodes.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A client has waited long enough for the answer to an attempt of this request.
    Attempt(u64),
    /// A client has waited long enough between two attempts of this request.
    Backoff(u64),
    /// A client sends a second copy of this request without waiting for the first to fail.
    Hedge(u64),
    /// The time for this request is over.
    Deadline(u64),
    /// A client sends an automatic request.
    Next,
    /// A client resends a report to the operator.
    Report,
    /// This worker of the service is done with its job.
    Work(u16),
    /// The backup forwards its stored payments.
    Forward,
    /// The operator's log has had no report for a while, so its alert ends.
    Calm,
}

/// An event that a handler reports.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Note {
    /// No answer came in time. The client cannot tell whether the request or the reply was lost.
    TimedOut {
        /// The client's number for the request.
        sequence: u64,
        attempt: u32,
    },
    /// The service was too busy.
    TurnedAway {
        /// The client's number for the request.
        sequence: u64,
    },
    /// The client will try again after a wait.
    WillRetry {
        /// The client's number for the request.
        sequence: u64,
        /// The number of the attempt to come.
        attempt: u32,
        /// How long it waits.
        wait: Micros,
    },
    /// A second copy went out before the first was given up.
    Hedged {
        /// The client's number for the request.
        sequence: u64,
    },
    /// The client stops trying the service.
    StoppedTrying {
        /// The client's number for the request.
        sequence: u64,
        /// Why.
        why: Why,
    },
    /// It asks the backup instead.
    AskedBackup {
        /// The client's number for the request.
        sequence: u64,
    },
    /// The client answers with the last price that it knows.
    UsedCache {
        /// The client's number for the request.
        sequence: u64,
    },
    /// The failure is reported to the user.
    ReportedFailure {
        /// The client's number for the request.
        sequence: u64,
        /// Why.
        why: Why,
    },
    /// A client's breaker opened.
    BreakerOpened,
    /// A client's breaker lets some calls through, to test the service.
    BreakerHalfOpened,
    /// A client's breaker closed.
    BreakerClosed,
    /// The service charged, and wrote the key down in the same transaction.
    Charged {
        /// For which request.
        id: Key,
        /// How much.
        amount: u32,
    },
    /// The service knew the key: it answered as before, and charged nothing.
    KnownKey {
        /// The request.
        id: Key,
    },
    /// The service turned a call away, because its queue was full.
    Shed {
        /// The request.
        id: Key,
    },
    /// The backup keeps a payment, on disk.
    Kept {
        /// The request.
        id: Key,
    },
    /// The service has charged a payment that the backup stored.
    Settled {
        /// The request.
        id: Key,
    },
    /// The operator's log has an entry.
    Logged {
        /// The request.
        id: Key,
    },
    /// The operator is paged.
    Alerted,
    /// The alert has ended.
    AllClear,
    /// Only clients take requests.
    NotAClient,
    /// The client has too many requests under way.
    TooMany,
}

/// The operator's record of a request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct LogEntry {
    /// The request.
    pub id: Key,
    pub outcome: Outcome,
    /// When it was written down, in microseconds of the operator's clock.
    pub at_us: i64,
}

/// Builds the answer to a call, for its sender: the client, or the backup on the client's behalf.
pub(super) fn answer(id: Key, attempt: u32, answer: Answer) -> Message {
    Message::Answer { id, attempt, answer }
}

/// The service.
pub const SERVICE: NodeId = NodeId(0);
/// The backup.
pub const BACKUP: NodeId = NodeId(1);
/// The operator's log.
pub const OPERATOR: NodeId = NodeId(2);
/// The first client.
pub const FIRST_CLIENT: NodeId = NodeId(3);
