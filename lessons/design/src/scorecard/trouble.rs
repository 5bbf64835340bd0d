//! Diagnoses why a request is delayed or fails, from the state of the shop at that time.

use super::Reason;
use crate::protocol::{BALANCER, Design, Node, PAGES, PROVIDER, USERS, Wait};
use crate::state::{self, ShopWorld};
use engine::sim::{LossReason, Micros, NodeId};
use serde::{Deserialize, Serialize};

/// How a cause reached a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symptom {
    /// It struck the request itself.
    #[default]
    Direct,
    /// It held up other requests, which had all the workers.
    NoFreeWorker,
    /// It made every server fail its deep health checks.
    FailedChecks,
}

/// Why an attempt went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    pub reason: Reason,
    pub symptom: Symptom,
}

/// Why an order was confirmed late.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delay {
    /// `None` if nothing unusual happened to the order.
    pub reason: Option<Reason>,
    pub is_retried: bool,
}

impl From<Reason> for Trouble {
    fn from(reason: Reason) -> Self {
        Self { reason, symptom: Symptom::Direct }
    }
}

/// Whether a shop fails without any fault. Only a small database without a cache does that.
pub fn is_overloaded(design: &Design) -> bool {
    design.caches == 0 && !design.is_database_large
}

fn is_cut(world: &ShopWorld, from: NodeId, to: NodeId) -> bool {
    world.network().cut(from, to).is_some()
}

fn reaches(world: &ShopWorld, from: NodeId, to: NodeId) -> bool {
    !is_cut(world, from, to) && world.node(to).is_some()
}

/// The servers that run, and that the balancer can reach.
fn reachable_servers(world: &ShopWorld) -> Vec<NodeId> {
    state::servers(world).into_iter().filter(|server| reaches(world, BALANCER, *server)).collect()
}

fn is_every_server_offline(world: &ShopWorld) -> bool {
    state::servers(world).into_iter().all(|server| is_cut(world, BALANCER, server))
}

/// Whether the database that a server takes for the primary would answer it.
fn has_working_primary(world: &ShopWorld, server: NodeId) -> bool {
    let primary = state::disk(world, server).primary();
    reaches(world, server, primary) && state::serves(world, primary)
}

/// Why a message between the users and a server was lost.
pub fn why_message_lost(world: &ShopWorld, loss: LossReason) -> Trouble {
    Trouble::from(match loss {
        LossReason::Chance => Reason::LostMessage,
        _ if is_every_server_offline(world) => Reason::ZoneOffline,
        _ => Reason::DeadServer,
    })
}

/// Why no server has passed its health checks. `None` if the cause is over, and the balancer has yet to learn that.
pub fn why_no_healthy_server(world: &ShopWorld) -> Option<Trouble> {
    let servers = reachable_servers(world);
    if servers.is_empty() {
        let reason = if is_every_server_offline(world) { Reason::ZoneOffline } else { Reason::NoHealthyServer };
        return Some(reason.into());
    }
    let reason = servers.into_iter().find_map(|server| database_problem(world, server))?;
    Some(Trouble { reason, symptom: Symptom::FailedChecks })
}

/// Why a server has no free worker.
pub fn why_server_busy(world: &ShopWorld, server: NodeId, wait: Wait) -> Trouble {
    let reason = held_up_by(world, server, wait).or_else(|| rush_bottleneck(world)).unwrap_or(Reason::TooFewWorkers);
    Trouble { reason, symptom: Symptom::NoFreeWorker }
}

/// The bottleneck during or after a rush of users, or `None` if there has been no rush. It is the database, unless that
/// is large enough for the orders and a cache takes the pages off it.
fn rush_bottleneck(world: &ShopWorld) -> Option<Reason> {
    let design = &world.protocol().design;
    // The flag is `None` until the first rush begins.
    state::disk(world, USERS).is_rush?;
    Some(if design.is_database_large && design.caches > 0 { Reason::ServersBusy } else { Reason::DatabaseSmall })
}

/// Why a worker waits for longer than usual. `None` if nothing is wrong with the parts that its server uses.
pub fn held_up_by(world: &ShopWorld, server: NodeId, wait: Wait) -> Option<Reason> {
    let awaited = match wait {
        Wait::Provider => (world.slots()[PROVIDER.index()].slow > Micros::ZERO).then_some(Reason::SlowProvider),
        Wait::Database => database_problem(world, server),
        Wait::Cache => None,
    };
    awaited.or_else(|| cache_problem(world, server))
}

/// What keeps the database from answering a server, apart from its load.
pub fn database_problem(world: &ShopWorld, server: NodeId) -> Option<Reason> {
    let primary = state::disk(world, server).primary();
    if world.protocol().design.has_raft() {
        return raft_problem(world, server);
    }
    let monitor = world.protocol().design.monitor();
    let has_missed_takeover =
        primary != state::acting_primary(world) && monitor.is_some_and(|monitor| is_cut(world, monitor, server));
    if has_working_primary(world, server) {
        let is_stalled = state::database(world, primary).is_some_and(|database| database.is_stalled(world.now()));
        return is_stalled.then_some(if has_missed_takeover { Reason::OldPrimary } else { Reason::WaitsForStandby });
    }
    // `None` if the design has no monitor.
    let does_monitor_run = monitor.map(|monitor| world.node(monitor).is_some());
    Some(match does_monitor_run {
        // The primary is reachable, but the monitor that renews its lease is down.
        Some(false) if reaches(world, server, primary) => Reason::NoLease,
        // The monitor runs, so the server only has to wait for the failover.
        Some(true) if !has_missed_takeover => Reason::SlowFailover,
        _ if reachable_servers(world).into_iter().any(|other| has_working_primary(world, other)) => {
            Reason::CutOffServer
        }
        _ => Reason::NoDatabase,
    })
}

fn raft_problem(world: &ShopWorld, server: NodeId) -> Option<Reason> {
    if !state::has_majority(world) {
        Some(Reason::NoMajority)
    } else if has_working_primary(world, server) {
        None
    } else if reachable_servers(world).into_iter().any(|other| has_working_primary(world, other)) {
        Some(Reason::CutOffServer)
    } else {
        Some(Reason::SlowFailover)
    }
}

/// The problem that results if a server's cache is absent, unreachable or still filling.
fn cache_problem(world: &ShopWorld, server: NodeId) -> Option<Reason> {
    let design = &world.protocol().design;
    if design.caches == 0 {
        return is_overloaded(design).then_some(Reason::Overloaded);
    }
    let cache = design.cache_of(server);
    match world.node(cache) {
        _ if is_cut(world, server, cache) => Some(Reason::NoCache),
        Some(Node::Cache(own)) if own.pages() == usize::from(PAGES) => None,
        _ if design.is_database_large => Some(Reason::WaitsForCache),
        _ => Some(Reason::DatabaseBusy),
    }
}
