//! The built-in briefs: levels in which a client sets a budget, incidents and targets. The figures are invented.
//! Changing a brief, or their order, would change students' marks.

use super::Incident::{self, *};
use super::brief::bit_set;
use super::{Brief, Targets};

pub(super) struct Stock {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    pub brief: Brief,
    /// One of the cheapest designs that win it, which the tests confirm by a search.
    pub cheapest: &'static str,
}

pub(super) static STOCK: &[Stock] = &[
    Stock {
        id: "start-up",
        brief: Brief {
            budget: 10,
            incidents: bit_set(&[Loss, Cache, Deletion]),
            targets: Targets { pages_percent: 94, orders_percent: 94, lost_max: Some(40), ..Targets::USUAL },
        },
        cheapest: "retries=backoff key=on queue=bounded backup=snapshots",
    },
    Stock {
        id: "news",
        brief: Brief {
            budget: 16,
            incidents: bit_set(&[Server, Provider, Database]),
            targets: Targets { orders_percent: 0, lost_max: None, ..Targets::USUAL },
        },
        cheapest: "servers=3 checks=shallow payment=timeout",
    },
    Stock {
        id: "tickets",
        brief: Brief {
            budget: 16,
            incidents: bit_set(&[Rush, Deletion]),
            targets: Targets { pages_percent: 98, orders_percent: 98, slow_ms_max: Some(1_200), ..Targets::USUAL },
        },
        cheapest: "servers=2 database=large backup=log",
    },
    Stock {
        id: "taxi",
        brief: Brief {
            budget: 13,
            incidents: bit_set(&[Loss, Database, Spares]),
            targets: Targets { lost_max: Some(10), slow_ms_max: Some(2_200), ..Targets::USUAL },
        },
        cheapest: "retries=at-once key=on standby=async failover=on",
    },
    Stock {
        id: "bank",
        brief: Brief {
            budget: 21,
            incidents: bit_set(&[Server, Cards, Deletion, Split, Encore]),
            targets: Targets { pages_percent: 40, orders_percent: 0, slow_ms_max: Some(1_500), ..Targets::USUAL },
        },
        cheapest: "servers=2 payment=timeout queue=bounded standby=sync failover=on backup=log zones=2",
    },
    Stock {
        id: "market",
        brief: Brief { budget: 31, incidents: bit_set(&Incident::ALL), targets: Targets::USUAL },
        cheapest: "servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded caches=2 \
            standby=raft backup=log zones=3",
    },
];
