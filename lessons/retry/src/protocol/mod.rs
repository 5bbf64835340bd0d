//! Retries: clients that ask again when no answer comes, a service of limited capacity, a backup
//! and an operator.
//!
//! # What it solves
//! A message or a machine fails now and then. A client that asks again gets its answer all the
//! same; but a client cannot tell a **lost request** from a **lost reply**, so what it asks again
//! may have been done already. And all clients that ask again at once can keep a service down that
//! would have recovered. So: how to ask again, when to stop, and what to do then.
//!
//! # What it assumes
//! Messages may be lost, delayed, duplicated and reordered. Nodes may stop and start again, but
//! what they wrote to disk is still there. Nobody lies. A **wiped disk** breaks the assumption: a
//! service that forgot its receipts charges again what comes again.
//!
//! # How it works
//! A client gives a request a number (on disk), an idempotency key, and a deadline. Then (`client`):
//! 1. An *attempt* waits for its answer until its timeout.
//! 2. After a failed attempt comes another, unless it would be one too many, or come after the
//!    deadline, or have no room in the [retry budget](policy::budget). The wait before it is that
//!    of the [backoff](policy::backoff), on top of what the service asked for by
//!    [`Retry-After`](policy::retry_after): otherwise all refused clients would return together.
//! 3. Every attempt needs a permit from the [circuit breaker](policy::breaker). A *hedge* is a second
//!    copy that goes out while the first may still be answered.
//! 4. When the client stops trying, a payment goes to the backup, which writes it down and has the
//!    service charge it later under the same key; a price comes from the cache. Either way, and
//!    also when the request fails, the operator's log gets an entry, and the operator an alert.
//! 5. At the deadline the user learns the outcome, whatever it is.
//!
//! # Why it is safe
//! *Charged at most once*: the service charges and writes the key down in one transaction (one
//! handler), and looks the key up right before it. Whichever copies arrive, by whatever way and in
//! whatever order, the first to get a worker charges and all others are answered from the
//! [ledger](policy::idempotency), for as long as keys are kept. *Told in time*: the deadline is a
//! timer that is armed before anything is sent. Keys expire by the service's wall clock, so a jump
//! forward shortens their life. A `Retry-After` with a date is read by the client's wall clock, and is
//! wrong by as much as that is. Budgets and breakers use the monotonic clock.
//!
//! # Why it recovers
//! While a service is overloaded, retries add to its load. Once they add more than it can do, they
//! go on doing so when the cause is gone: a *metastable failure* (Bronson, Aghayev, Charapko and
//! Zhu, HotOS 2021). A budget keeps the load of retries below a share of the offered load, and an
//! open breaker stops it; jitter keeps clients that failed together from returning together.
//!
//! # What ties a reply to its request
//! An answer names the client, its number for the request, and the attempt. The number is on disk, so a restart reuses
//! none. A receipt or a price counts whichever attempt it answers. A refusal counts only for the latest attempt or its
//! hedge, and once the backup is asked, only the backup's counts. A duplicate of a refusal can end the wait for a hedge
//! too early. No refusal proves that nothing is charged, because the network may have copied the call. So a client
//! assumes no charge only if it has sent nothing. The backup's receipts and the log's acknowledgements name the client
//! and the number too.
//!
//! A late copy of a call is answered from the ledger, unless its key has expired or the service was wiped: then it is
//! charged again. A wiped client uses its numbers again. A new payment can then get an old one's receipt without being
//! charged, and the backup and the log can take it for a duplicate.
//!
//! # What is decided here
//! - A duplicate takes a worker as long as a first copy: what a service saves by knowing the key
//!   is the charge, not the work of reading, checking and answering the request.
//! - The service does not know deadlines, so it works on what nobody waits for any more.
//! - gRPC A6 uses either retries or hedging for a method; here both can be on.
//! - Four parts of gRPC A6 are not modelled: its jitter of ±20 %, its configurable multiplier, its cap
//!   of five attempts, and negative pushback, by which a server forbids a retry.
//!
//! The service is node 0, the backup 1, the operator's log 2, and clients are those after them.
//!
//! [Brooker 2015]: https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/
//! [gRPC A6]: https://github.com/grpc/proposal/blob/master/A6-client-retries.md
//! [RFC 9110]: https://www.rfc-editor.org/rfc/rfc9110.html
//! [Bronson and others 2021]: https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf
//! [Resilience4j]: https://resilience4j.readme.io/docs/circuitbreaker
//! [idempotent requests]: https://docs.stripe.com/api/idempotent_requests
//! [Site Reliability Engineering]: https://sre.google/sre-book/monitoring-distributed-systems/

mod backup;
mod client;
mod message;
mod old;
mod operator;
pub mod policy;
mod service;
mod state;
pub mod stats;
#[cfg(test)]
mod tests;

pub use client::{OPS_MAX, UNREPORTED_MAX};
pub use message::{
    Answer, BACKUP, Call, FIRST_CLIENT, LogEntry, Message, Note, OPERATOR, Outcome, Reply, Request, SERVICE, Timer, Why,
};
pub use operator::{CALM_AFTER, LOG_MAX};
pub use service::EPOCH_S;
pub use state::{Backup, Budget, Client, Disk, Job, Node, Op, Operator, Service, Stage};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};
use policy::backoff::{Backoff, Growth, Jitter};
use policy::breaker::{BreakerRule, Window};
use policy::budget::{PercentBudget, TokenBucket};
use serde::{Deserialize, Serialize};

/// A rule removed or added, to show why the rules are needed.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Variant {
    /// Nothing is left out.
    #[default]
    None,
    /// Requests carry no idempotency key.
    NoKey,
    /// Waits are not randomised.
    NoJitter,
    /// Retries are not budgeted.
    NoBudget,
    /// An open breaker stays open.
    NeverHalfOpens,
    /// Every attempt carries a key of its own, so the service recognises no retry.
    KeyForEachAttempt,
    /// A client tries again without a wait.
    NoWait,
    /// A client retries only unanswered requests. This changes nothing: an answered request is
    /// already finished.
    AnswerChecked,
    /// The service's keys do not survive a restart.
    KeyInMemory,
}

together!(Variant);

/// A [`BreakerRule::slow_percent`] that cannot be reached.
pub(crate) const NEVER_TOO_SLOW: u32 = 101;

/// The kind of a client's retry budget.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub enum BudgetRule {
    /// None.
    None,
    /// A token bucket that each success partly refills. Capacity and refill are in thousandths of a
    /// token.
    Tokens {
        /// A full bucket.
        max_milli: u32,
        /// The refill per success.
        ratio_milli: u32,
    },
    /// A percentage of the requests in a window, plus a floor.
    Percent {
        /// The share, in thousandths.
        permille: u32,
        /// Retries a second that are allowed in any case.
        floor_per_s: u32,
        window: Micros,
    },
}

/// The form of `Retry-After` that the service sends when it rejects a call.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum RetryAfterForm {
    /// Not at all.
    None,
    /// A number of seconds.
    Seconds(u32),
    /// The date that many seconds from now, as an IMF-fixdate.
    Date(u32),
}

/// Clients, service, backup and operator with their configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Retry {
    /// How many clients.
    pub clients: u16,
    /// How many attempts a request gets, the first and hedges included.
    pub attempts_max: u32,
    /// How long a client waits for the answer to an attempt.
    pub timeout: Micros,
    /// How long a request may take in all.
    pub deadline: Micros,
    /// How long a client waits between attempts.
    pub backoff: Backoff,
    /// The clients' retry budget.
    pub budget: BudgetRule,
    /// The clients' circuit breaker.
    pub breaker: Option<BreakerRule>,
    /// When a second copy goes out; `None` for never.
    pub hedge_after: Option<Micros>,
    /// Whether payments that the service does not take go to the backup.
    pub backup: bool,
    /// Whether to fall back on the last known price when the service returns none.
    pub cache: bool,
    /// The form of `Retry-After` that the service sends when it rejects a call.
    pub retry_after: RetryAfterForm,
    /// How long a worker takes for a call.
    pub service_time: Micros,
    /// The share of the calls that take longer: the *tail* of the distribution of service times.
    pub tail_percent: u32,
    /// The mean extra time of such a call. Each takes between half and one and a half times this.
    pub tail: Micros,
    /// The workers' time that it takes to turn a call away.
    pub refusal_time: Micros,
    /// How many calls the service works on at a time.
    pub workers: u16,
    /// How many calls may wait for a worker.
    pub queue_max: u32,
    /// How long the service keeps idempotency keys.
    pub keep_keys_for: Micros,
    /// The interval between each client's automatic requests; zero for on demand only.
    pub client_period: Micros,
    /// Whether all clients send their automatic requests at the same time.
    pub in_step: bool,
    /// The rules that are left out or put in.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl Retry {
    /// Clients with default settings that send requests only on demand.
    pub fn new(clients: u16) -> Self {
        Self {
            clients,
            attempts_max: 4,
            timeout: Micros::from_ms(250),
            deadline: Micros::from_ms(3_000),
            backoff: Backoff {
                growth: Growth::Exponential,
                jitter: Jitter::Full,
                base: Micros::from_ms(100),
                cap: Micros::from_ms(2_000),
            },
            budget: BudgetRule::Tokens { max_milli: 10_000, ratio_milli: 100 },
            breaker: Some(BreakerRule {
                window: Window::Count(10),
                failure_permille: 500,
                slow_percent: NEVER_TOO_SLOW,
                slow_after: Micros::from_ms(200),
                minimum_calls: 5,
                open_for: Some(Micros::from_s(2)),
                half_open_permits: 2,
            }),
            hedge_after: None,
            backup: true,
            cache: true,
            retry_after: RetryAfterForm::None,
            service_time: Micros::from_ms(20),
            tail_percent: 0,
            tail: Micros::ZERO,
            refusal_time: Micros::ZERO,
            workers: 2,
            queue_max: 20,
            keep_keys_for: Micros::from_s(86_400),
            client_period: Micros::ZERO,
            in_step: false,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// Every client.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (FIRST_CLIENT.0..FIRST_CLIENT.0.saturating_add(self.clients)).map(NodeId)
    }

    /// True for clients.
    pub fn is_client(&self, id: NodeId) -> bool {
        id >= FIRST_CLIENT
    }

    /// Whether a call can take longer than usual, by chance or because others were refused.
    pub fn has_slow_calls(&self) -> bool {
        (self.tail_percent > 0 && self.tail > Micros::ZERO) || self.refusal_time > Micros::ZERO
    }

    /// The mean time for which a call keeps a worker busy, including the tail.
    pub fn mean_service_time(&self) -> Micros {
        self.service_time + Micros(self.tail.0 * u64::from(self.tail_percent) / 100)
    }

    /// A hard upper bound on the retries and hedges that the budgets allow across all clients
    /// within a `window`, given the number of requests they began (counted from one window
    /// earlier); `None` without a budget.
    pub fn retries_max(&self, requests: u64, window: Micros) -> Option<u64> {
        let clients = u64::from(self.clients);
        match self.budget {
            BudgetRule::None => None,
            // Every retry and every hedge costs a token. Half of the bucket may be spent, and each
            // successful request, including some begun before the window, partly refills it.
            BudgetRule::Tokens { max_milli, ratio_milli } => {
                let spent_milli = clients * u64::from(max_milli - max_milli / 2);
                let successes = requests + clients * OPS_MAX as u64;
                // A hedge pays after it has looked at the bucket, so each client's last one may take it below half.
                let last_hedges = if self.hedge_after.is_some() { clients } else { 0 };
                Some((spent_milli + successes * u64::from(ratio_milli)) / 1_000 + last_hedges)
            }
            // Each of the budget's windows that overlaps `window` grants its full allowance. It slides by a tenth, so
            // it spans at least nine tenths of its length.
            BudgetRule::Percent { permille, floor_per_s, window: budget_window } => {
                let windows = window.0.div_ceil((budget_window.0 / 10 * 9).max(1));
                let floor = clients * u64::from(floor_per_s) * budget_window.0 / 1_000_000;
                Some(windows * (floor + requests * u64::from(permille) / 1_000))
            }
        }
    }

    /// The backoff, without jitter where that is left out.
    fn effective_backoff(&self) -> Backoff {
        let jitter = match self.variants.has(Variant::NoJitter) {
            true => Jitter::None,
            false => self.backoff.jitter,
        };
        let growth = match self.variants.has(Variant::NoWait) {
            true => Growth::None,
            false => self.backoff.growth,
        };
        Backoff { growth, jitter, ..self.backoff }
    }

    fn new_budget(&self) -> Budget {
        match self.budget {
            _ if self.variants.has(Variant::NoBudget) => Budget::None,
            BudgetRule::None => Budget::None,
            BudgetRule::Tokens { max_milli, ratio_milli } => Budget::Tokens(TokenBucket::new(max_milli, ratio_milli)),
            BudgetRule::Percent { permille, floor_per_s, window } => {
                Budget::Percent(PercentBudget::new(permille, floor_per_s, window))
            }
        }
    }

    fn breaker_rule(&self) -> Option<BreakerRule> {
        let rule = self.breaker?;
        let open_for = rule.open_for.filter(|_| !self.variants.has(Variant::NeverHalfOpens));
        Some(BreakerRule { open_for, ..rule })
    }

    /// The time by which a client measures how long something has taken.
    fn elapsed(&self, cx: &Cx<Self>) -> Micros {
        if self.edition.has(old::WALL_CLOCK) { clock(cx) } else { cx.monotonic() }
    }
}

/// The node's local clock reading, clamped so that it is never negative.
fn clock(cx: &Cx<Retry>) -> Micros {
    Micros(u64::try_from(cx.now_us()).unwrap_or(0))
}

impl Protocol for Retry {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        FIRST_CLIENT.0.saturating_add(self.clients)
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            SERVICE => Node::Service(self.boot_service(disk)),
            BACKUP => Node::Backup(self.boot_backup(disk, cx)),
            OPERATOR => Node::Operator(state::Operator::default()),
            _ => Node::Client(Box::new(self.boot_client(cx))),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, message) {
            (Node::Service(service), Message::Call(call)) => {
                self.on_call(service, from, call, cx);
            }
            (Node::Backup(backup), Message::Call(call)) => {
                self.on_call_for_backup(backup, disk, from, call, cx);
            }
            (Node::Backup(backup), Message::Answer { id, answer, .. }) => {
                self.on_answer_for_backup(backup, disk, *id, answer, cx);
            }
            (Node::Operator(operator), Message::Report { id, outcome }) => {
                self.on_report(operator, disk, from, (*id, *outcome), cx);
            }
            (Node::Client(client), message) => self.on_client_message(client, from, message, cx),
            // These nodes are never sent any other message.
            (Node::Service(_) | Node::Backup(_) | Node::Operator(_), _) => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Service(service), Timer::Work(worker)) => {
                self.on_work_done(service, disk, worker, cx);
            }
            (Node::Backup(backup), Timer::Forward) => self.on_forward(backup, disk, cx),
            (Node::Operator(operator), Timer::Calm) => self.on_calm(operator, cx),
            (Node::Client(client), timer) => self.on_client_timer(client, disk, timer, cx),
            // No other timer is ever armed at that kind of node.
            (Node::Service(_) | Node::Backup(_) | Node::Operator(_), _) => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match node {
            Node::Client(client) => self.begin(client, disk, request, cx),
            Node::Service(_) | Node::Backup(_) | Node::Operator(_) => cx.note(Note::NotAClient),
        }
    }
}
