//! Node state, in memory and on disk.

use super::message::{Call, LogEntry, Outcome, Request};
use super::policy::breaker::{Breaker, Permit};
use super::policy::budget::{PercentBudget, TokenBucket};
use super::policy::idempotency::{Key, Ledger};
use super::stats::Stats;
use engine::sim::{Micros, NodeId};

/// Durable state, which survives a crash. Each kind of node uses its own part.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A client: the number of its last request, so that numbers are never reused.
    pub sequence: u64,
    /// The service: the receipts for its charges, by idempotency key.
    pub receipts: Ledger<u64>,
    /// The service: how often it charged.
    pub charges: u64,
    /// The service: how much it charged in all.
    pub charged: u64,
    /// The backup: payments that the service has still to be given.
    pub kept: Vec<Call>,
    /// The operator: the reports received, oldest first.
    pub log: Vec<LogEntry>,
    /// The operator: the requests in the log, so that none is written twice.
    pub logged: Ledger<Outcome>,
}

/// Volatile state, which is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The service.
    Service(Service),
    /// The backup.
    Backup(Backup),
    /// The operator's log.
    Operator(Operator),
    /// A client.
    Client(Box<Client>),
}

impl Node {
    /// The service's state, if this node is the service.
    pub fn service(&self) -> Option<&Service> {
        match self {
            Self::Service(service) => Some(service),
            _ => None,
        }
    }

    /// The client, if it is one.
    pub fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            _ => None,
        }
    }

    /// The operator's log, if this node is the operator.
    pub fn operator(&self) -> Option<&Operator> {
        match self {
            Self::Operator(operator) => Some(operator),
            _ => None,
        }
    }
}

/// A call that waits for a worker, or is with one.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Job {
    /// The node to reply to.
    pub from: NodeId,
    /// The call to serve.
    pub call: Call,
}

/// The service: workers that take one call at a time, and a queue before them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Service {
    /// Each worker's current job.
    pub workers: Vec<Option<Job>>,
    /// The waiting jobs, oldest first.
    pub queue: Vec<Job>,
    /// How many calls were turned away.
    pub shed: u64,
    /// The time of refusals that the workers have not yet spent.
    pub owed: Micros,
    /// How many calls its workers finished.
    pub finished: u64,
    /// How many of these had been charged before.
    pub duplicates: u64,
}

/// The backup: it keeps payments and passes them on, one at a time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Backup {
    /// Whether the timer that forwards payments is armed.
    pub at_work: bool,
}

/// The operator's log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Operator {
    /// True while the operator is being called.
    pub alert: bool,
    /// Reports since the alert began.
    pub reports: u32,
}

/// A retry budget of one of its kinds.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Budget {
    /// Retry as often as the policy allows.
    None,
    /// A bucket of tokens.
    Tokens(TokenBucket),
    /// A share of the requests.
    Percent(PercentBudget),
}

impl Budget {
    /// A new request was begun.
    pub fn on_request(&mut self, now: Micros) {
        if let Self::Percent(budget) = self {
            budget.on_request(now);
        }
    }

    /// An attempt failed.
    pub fn on_failure(&mut self) {
        if let Self::Tokens(bucket) = self {
            bucket.on_failure();
        }
    }

    /// A request succeeded.
    pub fn on_success(&mut self) {
        if let Self::Tokens(bucket) = self {
            bucket.on_success();
        }
    }

    /// Takes a retry out of the budget; false when there is none in it.
    pub fn take_retry(&mut self, now: Micros) -> bool {
        match self {
            Self::None => true,
            Self::Tokens(bucket) => bucket.allows(),
            Self::Percent(budget) => budget.take(now),
        }
    }

    /// Takes a hedge out of the budget. No failure has paid for it, so here it costs a token
    /// itself; gRPC A6 only asks that the bucket be above half.
    pub fn take_hedge(&mut self, now: Micros) -> bool {
        let allowed = self.take_retry(now);
        if allowed {
            self.on_failure();
        }
        allowed
    }
}

/// The stage that a client's request has reached.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stage {
    /// It waits for the service's answer.
    Calling,
    /// It waits before it tries again.
    Waiting,
    /// It has asked the backup.
    AtBackup(super::Why),
}

/// A request under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Op {
    /// The client's number for it.
    pub sequence: u64,
    /// The user's request.
    pub request: Request,
    /// When the request began, by the client's clock.
    pub began: Micros,
    /// When its time is over, by the client's clock.
    pub deadline: Micros,
    /// How many attempts were made, hedges included.
    pub attempts: u32,
    /// The number of the current round's first attempt. A round is an attempt and its hedge, if any.
    pub round_from: u32,
    /// How many attempts of the current round the service refused.
    pub turned_away: u32,
    /// When the current round began.
    pub sent: Micros,
    /// The wait before the last retry; at first the base.
    pub wait: Micros,
    /// How often it has retried.
    pub retries: u32,
    /// The breaker's permit for the outstanding call.
    pub permit: Option<Permit>,
    /// True once a call has gone to the service or to the backup, so that the request may take effect.
    pub unknown: bool,
    /// The current stage of the request.
    pub stage: Stage,
}

/// A client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// Its requests under way, in order.
    pub ops: Vec<Op>,
    /// Its retry budget.
    pub budget: Budget,
    /// Its circuit breaker.
    pub breaker: Option<Breaker>,
    /// The last price that the service returned.
    pub price: Option<u32>,
    /// Outcomes still to be reported to the operator, oldest first.
    pub unreported: Vec<(Key, Outcome)>,
    /// The client's statistics.
    pub stats: Stats,
}
