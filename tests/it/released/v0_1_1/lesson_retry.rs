//! `lesson_retry`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId, Random};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_retry::{properties, protocol};
use lesson_retry::protocol::{
    Answer, Backup, Budget, BudgetRule, Call, Client, Disk, Job, LogEntry, Message, Node, Note, Op, Operator, Outcome,
    Reply, Request, Retry, RetryAfterForm, Service, Stage, Timer, Variant, Why, stats,
};
use lesson_retry::protocol::policy::http_date;
use lesson_retry::protocol::policy::backoff::{Backoff, Growth, Jitter};
use lesson_retry::protocol::policy::breaker::{
    Breaker, BreakerRule, BreakerState, Outcome as BreakerOutcome, Permit, Window,
};
use lesson_retry::protocol::policy::budget::{PercentBudget, TokenBucket};
use lesson_retry::protocol::policy::idempotency::{Key, Ledger};
use lesson_retry::protocol::policy::retry_after::RetryAfter;
use lesson_retry::protocol::stats::Stats;
use lesson_retry::protocols::contention;
use lesson_retry::protocols::contention::{
    Contention, Disk as ContentionDisk, Message as ContentionMessage, Node as ContentionNode, Note as ContentionNote,
    Timer as ContentionTimer,
};
use lesson_retry::protocols::layers::{Disk as LayersDisk, Layer, Layers, Message as LayersMessage, Pending, Timeout};

const _: () = { use lesson_retry::{RetryLesson, protocols}; };
items!([] lesson_retry {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties { const SPREAD_CLIENTS_MIN: u16; fn properties(&Retry) -> Vec<Watch<Retry>>; });
const _: () = { use lesson_retry::protocol::policy; };
items!([] protocol {
    const BACKUP: NodeId; const CALM_AFTER: Micros; const EPOCH_S: i64; const FIRST_CLIENT: NodeId;
    const LOG_MAX: usize; const OPERATOR: NodeId; const OPS_MAX: usize; const SERVICE: NodeId;
    const UNREPORTED_MAX: usize;
});
variants!([] Answer { Paid { receipt: u64 }, Price { price: u32 }, Queued, Busy { retry_after: Option<String> } });
fields!([] Backup { at_work: bool });
variants!([] Budget { None, Tokens(TokenBucket), Percent(PercentBudget) });
members!([] Budget {
    fn on_request(&mut Budget, Micros); fn on_failure(&mut Budget); fn on_success(&mut Budget);
    fn take_retry(&mut Budget, Micros) -> bool; fn take_hedge(&mut Budget, Micros) -> bool;
});
variants!([] BudgetRule {
    None, Tokens { max_milli: u32, ratio_milli: u32 }, Percent { permille: u32, floor_per_s: u32, window: Micros },
});
fields!([] Call { id: Key, attempt: u32, key: Option<Key>, request: Request });
fields!([] Client {
    ops: Vec<Op>, budget: Budget, breaker: Option<Breaker>, price: Option<u32>, unreported: Vec<(Key, Outcome)>,
    stats: Stats,
});
fields!([] Disk {
    sequence: u64, receipts: Ledger<u64>, charges: u64, charged: u64, kept: Vec<Call>, log: Vec<LogEntry>,
    logged: Ledger<Outcome>,
});
fields!([] Job { from: NodeId, call: Call });
fields!([] LogEntry { id: Key, outcome: Outcome, at_us: i64 });
variants!([] Message {
    Call(Call), Answer { id: Key, attempt: u32, answer: Answer }, Report { id: Key, outcome: Outcome },
    Recorded { id: Key },
});
variants!([] Node { Service(Service), Backup(Backup), Operator(Operator), Client(Box<Client>) });
members!([] Node {
    fn service(&Node) -> Option<&Service>; fn client(&Node) -> Option<&Client>; fn operator(&Node) -> Option<&Operator>;
});
variants!([] Note {
    TimedOut { sequence: u64, attempt: u32 }, TurnedAway { sequence: u64 },
    WillRetry { sequence: u64, attempt: u32, wait: Micros }, Hedged { sequence: u64 },
    StoppedTrying { sequence: u64, why: Why }, AskedBackup { sequence: u64 }, UsedCache { sequence: u64 },
    ReportedFailure { sequence: u64, why: Why }, BreakerOpened, BreakerHalfOpened, BreakerClosed,
    Charged { id: Key, amount: u32 }, KnownKey { id: Key }, Shed { id: Key }, Kept { id: Key }, Settled { id: Key },
    Logged { id: Key }, Alerted, AllClear, NotAClient, TooMany,
});
fields!([] Op {
    sequence: u64, request: Request, began: Micros, deadline: Micros, attempts: u32, round_from: u32, turned_away: u32,
    sent: Micros, wait: Micros, retries: u32, permit: Option<Permit>, unknown: bool, stage: Stage,
});
fields!([] Operator { alert: bool, reports: u32 });
variants!([] Outcome { Backup, Cached, Failed(Why) });
variants!([] Reply {
    Paid { receipt: u64 }, Accepted, Price { price: u32, cached: bool }, Failed { why: Why, unknown: bool },
});
variants!([] Request { Pay { amount: u32 }, Quote });
fields!([] Retry {
    clients: u16, attempts_max: u32, timeout: Micros, deadline: Micros, backoff: Backoff, budget: BudgetRule,
    breaker: Option<BreakerRule>, hedge_after: Option<Micros>, backup: bool, cache: bool, retry_after: RetryAfterForm,
    service_time: Micros, workers: u16, queue_max: u32, keep_keys_for: Micros, client_period: Micros, in_step: bool,
    variants: Variants<Variant>,
});
members!([] Retry {
    fn new(u16) -> Retry; fn client_ids(&Retry) -> _; fn is_client(&Retry, NodeId) -> bool;
    fn retries_max(&Retry, u64, Micros) -> Option<u64>;
});
variants!([] RetryAfterForm { None, Seconds(u32), Date(u32) });
fields!([] Service { workers: Vec<Option<Job>>, queue: Vec<Job>, shed: u64, finished: u64, duplicates: u64 });
variants!([] Stage { Calling, Waiting, AtBackup(Why) });
variants!([] Timer { Attempt(u64), Backoff(u64), Hedge(u64), Deadline(u64), Next, Report, Work(u16), Forward, Calm });
variants!([] Variant { None, NoKey, NoJitter, NoBudget, NeverHalfOpens, KeyForEachAttempt, NoWait, AnswerChecked });
members!([] Variant { const ALL: [Variant]; });
variants!([] Why { Attempts, Budget, Breaker, Deadline });
const _: () = { use lesson_retry::protocol::policy::{backoff, breaker, budget, idempotency, retry_after}; };
fields!([] Backoff { growth: Growth, jitter: Jitter, base: Micros, cap: Micros });
members!([] Backoff { fn wait(&Backoff, u32, Micros, &mut Random) -> Micros; });
variants!([] Growth { None, Fixed, Exponential });
variants!([] Jitter { None, Equal, Full, Decorrelated });
members!([] Breaker {
    fn new(BreakerRule) -> Breaker; fn state(&Breaker) -> BreakerState;
    fn permit(&mut Breaker, Micros) -> Option<Permit>; fn give_back(&mut Breaker, Permit);
    fn record(&mut Breaker, Permit, BreakerOutcome, Micros); fn failure_rate(&Breaker) -> (u32, u32);
});
fields!([] BreakerRule {
    window: Window, failure_permille: u32, slow_percent: u32, slow_after: Micros, minimum_calls: u32,
    open_for: Option<Micros>, half_open_permits: u32,
});
variants!([] BreakerState { Closed, Open(Micros), HalfOpen(u32) });
fields!([] BreakerOutcome { failed: bool, took: Micros });
variants!([] Window { Count(u32), Time(Micros) });
members!([] PercentBudget {
    fn new(u32, u32, Micros) -> PercentBudget; fn on_request(&mut PercentBudget, Micros);
    fn take(&mut PercentBudget, Micros) -> bool; fn retries_max(&PercentBudget, u64) -> u64;
    fn counts(&PercentBudget, Micros) -> (u64, u64);
});
members!([] TokenBucket {
    fn new(u32, u32) -> TokenBucket; fn tokens_milli(&TokenBucket) -> u32; fn on_failure(&mut TokenBucket);
    fn on_success(&mut TokenBucket); fn allows(&TokenBucket) -> bool;
});
items!([] http_date { fn format(i64) -> String; fn parse(&str, i64) -> Option<i64>; });
fields!([] Key { client: NodeId, sequence: u64 });
members!([R: Copy] Ledger<R> {
    fn receipt(&Ledger<R>, Key) -> Option<R>; fn record(&mut Ledger<R>, Key, R, Micros);
    fn forget(&mut Ledger<R>, NodeId, Micros, Micros); fn len(&Ledger<R>) -> usize; fn is_empty(&Ledger<R>) -> bool;
});
variants!([] RetryAfter { Delay(u64), At(i64) });
members!([] RetryAfter { fn parse(&str, i64) -> Option<RetryAfter>; fn wait(RetryAfter, i64) -> Micros; });
items!([] stats { const GOODPUT_S: u64; });
fields!([] Stats { requests: u64, attempts: u64, answered: u64, fallbacks: u64, failed: u64 });
members!([] Stats {
    fn on_success(&mut Stats, Micros, Micros, bool); fn add(&mut Stats, &Stats);
    fn latency(&Stats, u64) -> Option<Micros>; fn amplification_milli(&Stats) -> Option<u64>;
    fn success_percent(&Stats) -> Option<u64>; fn goodput(&Stats, Micros) -> Vec<u32>;
    fn goodput_in(&Stats, u64) -> u32;
});
const _: () = { use lesson_retry::protocols::layers; };
items!([] contention { const ROW: NodeId; });
fields!([] Contention { clients: u16, backoff: Backoff, timeout: Micros });
fields!([] ContentionDisk { version: u64, written: Ledger<u64>, done: bool });
variants!([] ContentionMessage { Read, Version(u64), Write { version: u64, key: Key }, Written(bool) });
variants!([] ContentionNode { Row { calls: u64 }, Client { conflicts: u32, wait: Micros } });
variants!([] ContentionNote { Wrote(u64), Conflict });
variants!([] ContentionTimer { Backoff, Timeout });
fields!([] LayersDisk { last_id: u64 });
fields!([] Layer { pending: Vec<Pending>, calls: u64 });
fields!([] Layers { calling: u16, attempts_max: u32, topmost_only: bool, backend_fails: bool, timeout: Micros });
members!([] Layers { fn backend(&Layers) -> NodeId; });
variants!([] LayersMessage { Call(u64), Answer { id: u64, done: bool } });
fields!([] Pending { id: u64, asked_by: Option<(NodeId, u64)>, attempts: u32 });
fields!([] Timeout { 0: u64 });
