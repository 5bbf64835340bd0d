//! What the parts send, wait for, are asked and report.

use super::Orders;
use engine::sim::{Micros, NodeId};
use raft::protocol::Term;
use serde::{Deserialize, Serialize};

/// Every fifth request is an order. Five shares no factor with any number of servers, or one would get all the orders.
pub const ORDER_EVERY: u32 = 5;

pub fn is_order(request: u32) -> bool {
    request.is_multiple_of(ORDER_EVERY)
}

/// One attempt at a request. The number of the request is also that of its order, and its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Call {
    pub request: u32,
    /// From 1. It is 0 when a server charges an order that it had put off.
    pub attempt: u8,
}

/// A change of a database's table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Entry {
    Order(u32),
    DeleteAll,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[non_exhaustive]
pub enum Message {
    /// An order, or a request for this page.
    Ask(Call, u8),
    /// Whether it was served.
    Answer(Call, bool),
    Probe,
    Healthy,
    Get(Call, u8),
    /// Whether the cache has the page.
    Got(Call, bool),
    Put(u8),
    Query(Call),
    /// Whether the database did it. Only a primary does.
    Queried(Call, bool),
    Charge(Call),
    Charged(Call),
    /// The log from this index on.
    Ship(u32, Vec<Entry>),
    /// The length of the standby's log.
    Holds(u32),
    /// The primary is alive at this time of its own clock.
    Beat(Micros),
    /// The answer to the beat of that time.
    Lease(Micros),
    /// The standby is the primary now.
    Promoted,
    /// The backup has read so much of the log.
    Fetch(u32),
    /// The length of the log, and the orders to save.
    Copy(u32, Orders),
    Restore(Orders),
    /// The card of this order is declined. It goes from the provider all the way to the user.
    Declined(Call),
    /// Between three databases.
    Raft(raft::protocol::Message),
    /// The sender leads them in this term.
    Leads(Term),
}

impl Message {
    /// The attempt that it belongs to.
    pub(crate) fn call(&self) -> Option<Call> {
        match self {
            Self::Ask(call, _) | Self::Get(call, _) => Some(*call),
            Self::Answer(call, _) | Self::Got(call, _) | Self::Queried(call, _) => Some(*call),
            Self::Query(call) | Self::Charge(call) | Self::Charged(call) | Self::Declined(call) => Some(*call),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Timer {
    /// What a part does periodically.
    Tick,
    Beat,
    /// A database has done a piece of work.
    Work,
    /// An order has waited too long for the standby.
    Alone,
    Retry(Call),
    Timeout(Call),
    /// The provider has done a charge for this server.
    Receipt(NodeId, Call),
    /// The same for a card that it has declined.
    Refusal(NodeId, Call),
    Raft(raft::protocol::Timer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Request {
    /// One user places an order.
    Order,
    /// Users begin to come.
    Open,
    Close,
    /// Somebody deletes all orders by mistake.
    Delete,
    /// The backup is put back into the database.
    Restore,
    /// A design is handed in for a level, as the values of its choices.
    Submit {
        level: u8,
        choices: [u8; 14],
    },
    /// Four times as many users come.
    Rush,
    EndRush,
    /// From now on the provider declines every seventh card.
    DeclineCards,
    /// A design is handed in for a teacher's own brief, which has these terms.
    SubmitOwn {
        terms: [u16; 7],
        choices: [u8; 14],
    },
}

/// What a worker waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Wait {
    Cache,
    Provider,
    Database,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[non_exhaustive]
pub enum Note {
    /// A request has ended with this attempt.
    Ended {
        call: Call,
        is_served: bool,
    },
    /// A user has had no answer in time.
    TimedOut {
        call: Call,
    },
    NoServer {
        call: Call,
    },
    Removes {
        server: NodeId,
    },
    Readmits {
        server: NodeId,
    },
    /// All workers are busy, most of them with this, and so many requests wait already.
    Queues {
        call: Call,
        wait: Wait,
        ahead: u32,
    },
    /// The same when the queue is full.
    Refuses {
        call: Call,
        wait: Wait,
    },
    Fails {
        call: Call,
        wait: Wait,
    },
    /// The fallback: the order is confirmed, and will be charged later.
    Defers {
        order: u32,
    },
    BreakerOpens,
    BreakerCloses,
    Charges {
        order: u32,
    },
    ChargesAgain {
        order: u32,
    },
    KnowsKey {
        order: u32,
    },
    /// A database tells a server that an order is stored.
    Commits {
        order: u32,
    },
    GoesAlone,
    Rejoins,
    Promotes,
    TakesOver,
    Deletes {
        orders: u32,
    },
    Restores {
        orders: u32,
    },
    /// The request is meant for another part.
    Declines,
    /// The provider charges nothing.
    DeclinesCard {
        order: u32,
    },
    /// The user is told so. That ends the request as served, with no order.
    ToldOfCard {
        call: Call,
    },
    /// One of three databases asks for votes.
    Stands {
        term: Term,
    },
    Elected {
        term: Term,
    },
    Follows,
}
