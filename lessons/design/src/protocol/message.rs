//! The shop's messages, timers, requests and notes.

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
pub enum Message {
    /// A user's request, with the number of the page that it wants. An order ignores the page.
    Ask(Call, u8),
    /// The answer to a user, with whether the request was served.
    Answer(Call, bool),
    Probe,
    Healthy,
    /// A server asks a cache for this page.
    Get(Call, u8),
    /// Whether the cache has the page.
    Got(Call, bool),
    /// A server adds this page to a cache.
    Put(u8),
    /// A server asks a database to read a page or to store an order.
    Query(Call),
    /// Whether the database carried out the query. Only a primary does.
    Queried(Call, bool),
    Charge(Call),
    Charged(Call),
    /// To the standby: the entries of the primary's log from this index on.
    Ship(u32, Vec<Entry>),
    /// The length of the standby's log.
    Holds(u32),
    /// The primary is alive at this time of its own clock.
    Beat(Micros),
    /// The answer to the beat of that time.
    Lease(Micros),
    /// The standby is the primary now.
    Promoted,
    /// The backup asks for new orders. It has read this many entries of the log.
    Fetch(u32),
    /// The length of the log, and the orders to save.
    Copy(u32, Orders),
    Restore(Orders),
    /// The card of this order is declined. It goes from the provider all the way to the user.
    Declined(Call),
    /// Between three databases.
    Raft(raft::protocol::Message),
    /// The sender is the Raft leader of this term.
    Leads(Term),
    /// The beat of a primary that cannot serve, because it has no lease.
    Unleased(Micros),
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
    /// The provider has finished declining a card for this server.
    Refusal(NodeId, Call),
    Raft(raft::protocol::Timer),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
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
    /// A server queues a request behind `ahead` others. All its workers are busy, most of them waiting for `wait`.
    Queues {
        call: Call,
        wait: Wait,
        ahead: u32,
    },
    /// A server refuses a request, because its workers are busy and its queue is full.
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
    /// A semi-synchronous primary stops waiting for its standby.
    GoesAlone,
    /// The standby has caught up, so the primary waits for it again.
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
    /// A user learns that the card was declined. The request counts as served, but no order is confirmed.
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
