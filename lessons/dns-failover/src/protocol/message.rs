//! Messages, timers, requests and notes.

use super::Zone;
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// A site, which also stands for its address.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Site {
    /// The site that is preferred at first.
    #[default]
    A,
    /// The standby site.
    B,
}

impl Site {
    /// Both sites.
    pub const ALL: [Self; 2] = [Self::A, Self::B];

    /// The site that runs on this node.
    pub fn of(id: NodeId) -> Self {
        if id.0 == 0 { Self::A } else { Self::B }
    }

    /// Its node.
    pub const fn id(self) -> NodeId {
        NodeId(self as u16)
    }

    /// The other site.
    pub fn other(self) -> Self {
        Self::ALL[1 - self as usize]
    }
}

/// A domain name.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Name {
    /// The name of the service.
    Www,
    /// A second name for the service. It exists only after the operator adds it.
    New,
}

impl Name {
    /// Both names.
    pub const ALL: [Self; 2] = [Self::Www, Self::New];
}

/// The response code and the addresses of an answer.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Data {
    /// One address.
    One(Site),
    /// Both addresses.
    Both,
    /// The name exists but has no address.
    Empty,
    /// The name does not exist.
    NxDomain,
    /// The server cannot answer.
    ServFail,
}

impl Data {
    /// Whether it contains an address.
    pub fn has_address(self) -> bool {
        matches!(self, Self::One(_) | Self::Both)
    }
}

/// The answer to a query.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Answer {
    /// Its content.
    pub data: Data,
    /// The time for which the receiver may cache it.
    pub ttl_s: u32,
    /// Whether it comes from an expired cache entry.
    pub is_stale: bool,
}

impl Answer {
    /// The answer of a server that has no usable data.
    pub const FAILURE: Self = Self::fresh(Data::ServFail, 0);

    /// An answer that is not stale.
    pub const fn fresh(data: Data, ttl_s: u32) -> Self {
        Self { data, ttl_s, is_stale: false }
    }
}

/// A message.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// A user asks a resolver, or a resolver asks a name server.
    Query {
        /// The sender's number for the query.
        id: u64,
        /// The name to look up.
        name: Name,
    },
    /// The response to a query.
    Response {
        /// The number of the query.
        id: u64,
        /// The name in the query.
        name: Name,
        answer: Answer,
    },
    /// A checker tests a site.
    Probe {
        /// The number of the probe.
        seq: u64,
    },
    /// The site replies.
    ProbeOk {
        /// The number of the probe.
        seq: u64,
    },
    /// A checker reports to the primary.
    Verdict {
        /// The probed site.
        site: Site,
        /// The number of the probe.
        seq: u64,
        /// The checker's opinion after that probe.
        is_healthy: bool,
    },
    /// The primary announces a change.
    Notify {
        /// The new serial, which is only a hint.
        serial: u32,
    },
    /// A secondary asks for the serial.
    SoaQuery,
    /// The primary sends its start-of-authority record.
    Soa {
        /// The primary's serial.
        serial: u32,
    },
    /// A secondary asks for the zone.
    TransferQuery,
    /// The primary sends the zone.
    Transfer(Zone),
    /// A user connects to a site.
    Connect {
        /// The number of the visit.
        id: u64,
    },
    /// The site sends its page.
    Page {
        /// The number of the visit.
        id: u64,
    },
}

/// A timer.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A checker sends its next probes.
    Probe,
    /// Unanswered probes fail.
    ProbeTimeout,
    /// A secondary compares serials.
    Refresh,
    /// A secondary repeats an unfinished refresh.
    Retry,
    /// A secondary's zone expires.
    Expire,
    /// A resolver tries the next name server.
    Try(Name),
    /// A resolver falls back on a stale answer.
    Client(Name),
    /// A user begins the next visit.
    Next,
    /// A user stops waiting for an address or a page.
    GiveUp,
}

/// A request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Ask {
    /// A user visits this name.
    Get(Name),
    /// The primary sets the TTL, in seconds.
    Ttl(u16),
    /// The primary prefers this site.
    Point(Site),
    /// The primary adds the name `new`.
    AddNew,
    /// A resolver empties its cache.
    Flush,
}

/// The result of a visit.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Outcome {
    /// This site sent its page.
    Served(Site),
    /// This site did not reply.
    TimedOut(Site),
    /// The name does not exist.
    NoSuchName,
    /// The lookup gave no address.
    NoAddress,
}

/// A noteworthy event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// A probe of this site failed.
    ProbeFailed(Site),
    /// The primary published this zone.
    Changed(Zone),
    /// A secondary stored the zone with this serial.
    Transferred(u32),
    /// A secondary completed a refresh.
    Refreshed,
    /// A secondary's zone expired.
    Expired,
    /// A resolver accepted this answer from a name server.
    Fetched(Name, Answer),
    /// A resolver answered from its cache.
    Hit,
    /// A resolver tried all name servers in vain.
    AllFailed(Name),
}
