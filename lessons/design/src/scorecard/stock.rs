//! The game's own briefs. Their budgets and targets are invented. Changing one, or their order, would change marks.

use super::Incident::{self, *};
use super::{Brief, Targets};

pub(super) struct Stock {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    pub brief: Brief,
    /// One of the cheapest designs that win it, as the long sweep finds them.
    pub cheapest: &'static str,
}

pub(super) static STOCK: &[Stock] = &[
    Stock {
        id: "start-up",
        brief: Brief::new(
            10,
            &[Loss, Cache, Deletion],
            Targets { pages_percent: 94, orders_percent: 94, lost_max: Some(40), ..Targets::USUAL },
        ),
        cheapest: "retries=backoff key=on queue=bounded backup=snapshots",
    },
    Stock {
        id: "news",
        brief: Brief::new(
            16,
            &[Server, Provider, Database],
            Targets { orders_percent: 0, lost_max: None, ..Targets::USUAL },
        ),
        cheapest: "servers=3 checks=shallow payment=timeout",
    },
    Stock {
        id: "tickets",
        brief: Brief::new(
            16,
            &[Rush, Deletion],
            Targets { pages_percent: 98, orders_percent: 98, slow_ms_max: Some(1_200), ..Targets::USUAL },
        ),
        cheapest: "servers=2 database=large backup=log",
    },
    Stock {
        id: "taxi",
        brief: Brief::new(
            13,
            &[Loss, Database, Spares],
            Targets { lost_max: Some(10), slow_ms_max: Some(2_200), ..Targets::USUAL },
        ),
        cheapest: "retries=at-once key=on standby=async failover=on",
    },
    Stock {
        id: "bank",
        brief: Brief::new(
            21,
            &[Server, Cards, Deletion, Split, Encore],
            Targets { pages_percent: 40, orders_percent: 0, slow_ms_max: Some(1_500), ..Targets::USUAL },
        ),
        cheapest: "servers=2 payment=timeout queue=bounded standby=sync failover=on backup=log zones=2",
    },
    Stock {
        id: "market",
        brief: Brief::new(31, &Incident::ALL, Targets::USUAL),
        cheapest: "servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded caches=2 \
            standby=raft backup=log zones=3",
    },
];
