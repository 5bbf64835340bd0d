//! The briefs: clients whose needs call for different designs. Their budgets and targets are invented.

use super::Incident::{self, *};
use super::Targets;

pub struct Brief {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    pub budget: u8,
    pub incidents: &'static [Incident],
    pub targets: Targets,
    /// One of the cheapest designs that win it, as the long sweep finds them.
    pub(super) cheapest: &'static str,
}

pub(super) static BRIEFS: &[Brief] = &[
    Brief {
        id: "start-up",
        budget: 10,
        incidents: &[Calm, Loss, Cache, Deletion],
        targets: Targets { pages_percent: 94, orders_percent: 94, lost_max: Some(40), ..Targets::USUAL },
        cheapest: "retries=backoff key=on queue=bounded backup=snapshots",
    },
    Brief {
        id: "news",
        budget: 16,
        incidents: &[Calm, Server, Provider, Database],
        targets: Targets { orders_percent: 0, lost_max: None, ..Targets::USUAL },
        cheapest: "servers=3 checks=shallow payment=timeout",
    },
    Brief {
        id: "tickets",
        budget: 16,
        incidents: &[Calm, Rush, Deletion],
        targets: Targets { pages_percent: 98, orders_percent: 98, slow_ms_max: Some(1_200), ..Targets::USUAL },
        cheapest: "servers=2 database=large backup=log",
    },
    Brief {
        id: "taxi",
        budget: 13,
        incidents: &[Calm, Loss, Database, Spares],
        targets: Targets { lost_max: Some(10), slow_ms_max: Some(2_200), ..Targets::USUAL },
        cheapest: "retries=at-once key=on standby=async failover=on",
    },
    Brief {
        id: "bank",
        budget: 21,
        incidents: &[Calm, Server, Cards, Deletion, Split, Encore],
        targets: Targets { pages_percent: 40, orders_percent: 0, slow_ms_max: Some(1_500), ..Targets::USUAL },
        cheapest: "servers=2 payment=timeout queue=bounded standby=sync failover=on backup=log zones=2",
    },
    Brief {
        id: "market",
        budget: 31,
        incidents: &Incident::ALL,
        targets: Targets::USUAL,
        cheapest: "servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded caches=2 \
            standby=raft backup=log zones=3",
    },
];
