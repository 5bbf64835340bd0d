//! The lesson's experiments: the cost of a transaction, the time in doubt, blocking, splits and compensations.
//!
//! - A bank is *in doubt*, and its account locked, from its yes vote until it learns the outcome. It is *blocked* if
//!   nobody can tell it. With *help*, it asks the other banks as well as the coordinator.
//! - In a *split*, one bank commits a transaction and another aborts it.
//! - The coordinator crashes just after the votes arrive or, in an *early* crash, just before.
//!
//! A trial function takes the parameters, the index of a series, the x value and a seed, and returns one y value.
//! Beside the measured series, `law` draws the predicted curve, and `wrong` a common misconception.

use super::queries::{Record, World, all_locked, bank_in_state, banks, coordinator, locks};
use super::story::SHARE;
use crate::protocol::{Body, Mode, Note, Request, State, Transactions, Tx};
use engine::explore::drive;
use engine::i18n::Text;
use engine::sim::{
    Input, Latency, LinkSettings, MessageFault, MessageId, Micros, NodeFault, NodeId, Random, What, WorldConfig,
};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{Formula, axis, lines, wrong};
use kit::{ask, notes, param, sent};
use libm::{exp, pow, round};

/// The random stream of a trial's faults; nodes and links use lower-numbered streams.
const STREAM: u64 = 1 << 33;
const FIXED_LATENCY: Latency = Latency::Fixed(Micros::from_ms(20));
// With that latency, the banks vote after two hops (request, prepare), and their votes arrive after a third.
const BANKS_VOTE_MS: u64 = 40;
const VOTES_ARRIVE_MS: u64 = 60;
/// The number of a trial's only transaction.
const ONLY_TX: Tx = 1;

// The series of `tx-cost` and `tx-records`.
const COMMIT_2PC: usize = 0;
const PRESUMED_ABORT: usize = 1;
const ACKNOWLEDGED_ABORT: usize = 2;
const COMMIT_3PC: usize = 3;

// The series of `tx-in-doubt`.
pub const TIME_IN_DOUBT: usize = 0;

// The series of `tx-blocked`.
pub const NO_HELP: usize = 0;
pub const HELP: usize = 1;
pub const EARLY_CRASH_HELP: usize = 2;
pub const EARLY_CRASH_NO_HELP: usize = 3;

// The series of `tx-3pc-split`.
pub const SPLIT_3PC: usize = 0;
pub const SPLIT_2PC: usize = 1;
pub const BLOCKED_2PC: usize = 2;

// The series of `tx-saga-undo`.
pub const COMPENSATIONS: usize = 0;
pub const COMPLETED: usize = 1;

/// One transaction, from the client's request on.
struct Trial {
    world: World,
    records: Vec<Record>,
    random: Random,
}

impl Trial {
    fn new(protocol: Transactions, latency: Latency, request: Request, seed: u64) -> Self {
        let (client, link) = (protocol.client(0), LinkSettings::with_latency(latency));
        let world = World::new(protocol, WorldConfig { seed, link });
        let mut trial = Self { world, records: Vec::new(), random: Random::stream(seed, STREAM) };
        trial.run_until_ms(0);
        trial.act(&ask(client, &request));
        trial
    }

    fn act(&mut self, input: &Input) {
        self.world.apply(input, self.world.now(), &mut self.records);
    }

    fn run_until_ms(&mut self, ms: u64) {
        drive(&mut self.world, &mut [], &[], Micros::from_ms(ms), &mut self.records);
    }

    /// Crashes the coordinator once all banks are prepared: either before or just after it receives their votes. Each
    /// message in flight is lost with probability `loss`.
    fn with_crashed_coordinator(protocol: Transactions, after_votes: bool, loss: f64, seed: u64) -> Self {
        let mut trial = Self::new(protocol, FIXED_LATENCY, SHARE, seed);
        trial.run_until_ms(if after_votes { VOTES_ARRIVE_MS } else { BANKS_VOTE_MS });
        debug_assert!(all_locked(&trial.world));
        trial.act(&Input::node(coordinator(&trial.world), NodeFault::Crash));
        let flights: Vec<MessageId> = trial.world.in_flight().keys().copied().collect();
        for id in flights {
            if trial.random.unit() < loss {
                trial.act(&Input::Message(id, MessageFault::Drop));
            }
        }
        trial
    }

    fn count_log_records(&self, counts: impl Fn(State) -> bool) -> f64 {
        notes(&self.records).filter(|(_, note)| matches!(note, Note::Wrote(_, state) if counts(*state))).count() as f64
    }
}

struct Cost {
    /// The messages between servers.
    messages: f64,
    /// The records that must reach the disk before a message leaves.
    records: f64,
}

fn cost(series: usize, count: f64, seed: u64) -> Cost {
    let mode = if series == COMMIT_3PC { Mode::ThreePhase } else { Mode::TwoPhase };
    let presumes_abort = series != ACKNOWLEDGED_ABORT;
    // The payer has only 100, so it votes no to 120.
    let amount = if matches!(series, PRESUMED_ABORT | ACKNOWLEDGED_ABORT) { 120 } else { 12 };
    let protocol = Transactions { presumes_abort, ..Transactions::new(mode, count as u16) };
    let mut trial = Trial::new(protocol, FIXED_LATENCY, Request::Share(amount, NodeId(0)), seed);
    trial.run_until_ms(1_000);
    let messages = sent(&trial.records).filter(|(_, message)| !matches!(message.body, Body::Ask(_) | Body::Answer(_)));
    Cost {
        messages: messages.count() as f64,
        records: trial.count_log_records(|state| state != State::Aborted || !presumes_abort),
    }
}

/// The mean time from a bank's vote to the release of its lock, in milliseconds.
fn in_doubt(params: &Params, _: usize, count: f64, seed: u64) -> Option<f64> {
    let never = Micros::from_s(600);
    let protocol = Transactions { delay_max: never, doubt: never, ..Transactions::new(Mode::TwoPhase, count as u16) };
    let latency = Latency::Exponential(Micros::ZERO, params.ms(&DELAY, "latency_ms"));
    // An audit locks every bank, and needs no second bank as a transfer does.
    let mut trial = Trial::new(protocol, latency, Request::Audit, seed);
    trial.run_until_ms(never.as_ms());
    // The sum of all release times, minus the sum of all vote times.
    let signed_us = trial.records.iter().map(|record| match record.what {
        What::Noted { note: Note::Wrote(_, State::Prepared), .. } => -(record.at.0 as f64),
        What::Noted { note: Note::Wrote(..), .. } => record.at.0 as f64,
        _ => 0.0,
    });
    Some(signed_us.sum::<f64>() / count / 1_000.0)
}

/// The expected maximum of `count` round trips, in units of the mean of an exponential one-way delay.
fn slowest_round_trip(count: f64) -> f64 {
    const STEP: f64 = 0.01;
    const STEPS_SUMMED: i32 = 3_000;
    // The mean is the integral over `t` of the chance that not all round trips are over by `t`.
    let times = (0..STEPS_SUMMED).map(|step| (f64::from(step) + 0.5) * STEP);
    let slices = times.map(|t| {
        // The sum of two exponential delays has an Erlang distribution.
        let one_is_over = 1.0 - exp(-t) * (1.0 + t);
        STEP * (1.0 - pow(one_is_over, count))
    });
    slices.sum()
}

/// 1 if a bank stays locked after the coordinator's crash, and otherwise 0.
fn blocked(params: &Params, series: usize, loss: f64, seed: u64) -> Option<f64> {
    let protocol = Transactions {
        help: matches!(series, HELP | EARLY_CRASH_HELP),
        ..Transactions::new(Mode::TwoPhase, n(params) as u16)
    };
    let after_votes = matches!(series, NO_HELP | HELP);
    let mut trial = Trial::with_crashed_coordinator(protocol, after_votes, loss, seed);
    trial.run_until_ms(600);
    Some(f64::from(locks(&trial.world) > 0))
}

/// Crashes the coordinator, and partitions the banks at random. 1 if they then disagree, or for [`BLOCKED_2PC`] if all
/// stay locked.
fn split(params: &Params, series: usize, loss: f64, seed: u64) -> Option<f64> {
    let mode = if series == SPLIT_3PC { Mode::ThreePhase } else { Mode::TwoPhase };
    let protocol = Transactions::new(mode, n(params) as u16);
    let after_votes = matches!(series, SPLIT_3PC | SPLIT_2PC);
    let mut trial = Trial::with_crashed_coordinator(protocol, after_votes, loss, seed);
    let (left, right) = banks(&trial.world).partition(|_| trial.random.below(2) == 0);
    trial.act(&Input::Partition(vec![left, right]));
    trial.run_until_ms(1_200);
    if series == BLOCKED_2PC {
        return Some(f64::from(all_locked(&trial.world)));
    }
    let has = |state| bank_in_state(&trial.world, ONLY_TX, state).is_some();
    Some(f64::from(has(State::Committed) && has(State::Aborted)))
}

/// The probability that at least one bank misses its message.
fn any_loss(params: &Params, loss: f64) -> Option<f64> {
    Some(1.0 - pow(1.0 - loss, n(params)))
}

/// The probability that both sides of the partition have banks, and only one side has received a pre-commit.
fn split_chance(params: &Params, loss: f64) -> Option<f64> {
    let all = |chance| pow(chance, n(params));
    // By inclusion and exclusion, for the case that the left side has no pre-commit. The right side doubles it.
    let none_received_left = all((1.0 + loss) / 2.0);
    let left_is_empty = all(0.5);
    let none_received = all(loss);
    let empty_and_none_received = all(loss / 2.0);
    Some(2.0 * (none_received_left - left_is_empty - none_received + empty_and_none_received))
}

/// Runs a saga in which each bank refuses its step with probability `refusal`, because its account is frozen.
fn saga(params: &Params, series: usize, refusal: f64, seed: u64) -> Option<f64> {
    let mut trial = Trial::new(Transactions::new(Mode::Saga, n(params) as u16), FIXED_LATENCY, SHARE, seed);
    for bank in banks(&trial.world) {
        let frozen = trial.random.unit() < refusal;
        trial.act(&ask(bank, &Request::Freeze(frozen)));
    }
    trial.run_until_ms(1_000);
    let counted = if series == COMPENSATIONS { State::Undone } else { State::Committed };
    Some(trial.count_log_records(|state| state == counted))
}

/// The expected number of steps to undo, if each step is refused with probability `p`.
/// Exactly k steps are undone with probability qᵏp, so this is the sum of k·qᵏp over all k below n.
fn compensations(params: &Params, p: f64) -> Option<f64> {
    let (n, q) = (n(params), 1.0 - p);
    Some(q * (1.0 - n * pow(q, n - 1.0) + (n - 1.0) * pow(q, n)) / p)
}

#[rustfmt::skip]
static BANKS: [Param; 1] = [param!("nodes", 2..=5, default: 3,
    label: ("Banks", "银行数"),
    help: ("Every bank takes part.", "每家银行都参与。"))];
#[rustfmt::skip]
static STEPS: [Param; 1] = [param!("nodes", 2..=5, default: 5,
    label: ("Steps", "步骤数"),
    help: ("Each bank takes one step.", "每家银行执行一步。"))];
#[rustfmt::skip]
static DELAY: [Param; 1] = [param!("latency_ms", 1..=1_000 "ms", default: 20,
    label: ("Message delay, mean", "消息平均延迟"),
    help: ("Delays are exponentially distributed.", "延迟服从指数分布。"))];

/// The number of banks or steps.
fn n(params: &Params) -> f64 {
    params.get(&BANKS, "nodes") as f64
}

fn mean_ms(params: &Params) -> f64 {
    params.get(&DELAY, "latency_ms") as f64
}

fn chances(_: &Params) -> Vec<f64> {
    (1..20).map(|step| f64::from(step) / 20.0).collect()
}

const TINTS: [Tint; 4] = [Tint(5), Tint(3), Tint(1), Tint(7)];

fn cost_series(_: &Params) -> Vec<Series> {
    lines(
        &TINTS,
        [
            Text::new("two-phase commit", "两阶段提交"),
            Text::new("presumed abort", "假定中止"),
            Text::new("acknowledged abort", "需确认的中止"),
            Text::new("three-phase commit", "三阶段提交"),
        ],
    )
}

/// The formula that a series should follow.
const fn law(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

/// Rounds `x` if it is near a whole number of banks. A formula is thus drawn as a short dash at each count.
fn whole(x: f64) -> Option<f64> {
    Some(round(x)).filter(|count| (x - count).abs() < 0.3)
}

const BY_BANKS: Axis = axis(Text::new("Banks", "银行数"), "");
const BY_LOSS: Axis = axis(Text::new("Probability of message loss", "消息丢失的概率"), "");
const SHARE_OF_TRIALS: Axis = axis(Text::new("Share of transactions", "占全部事务的比例"), "");

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 6] = [
    Experiment {
        id: "tx-cost", title: Text::new("Messages per transaction", "每个事务的消息数"),
        x: BY_BANKS, y: axis(Text::new("Messages", "消息数"), ""),
        params: &[], points: |_| vec![2.0, 3.0, 4.0, 5.0], series: cost_series,
        trial: |_, series, count, seed| Some(cost(series, count, seed).messages),
        summary: Summary::Mean, trials: 10,
        theory: &[
            law(COMMIT_2PC, Text::new("two-phase commit", "两阶段提交"), |_, n| whole(n).map(|n| 4.0 * n)),
            law(PRESUMED_ABORT, Text::new("presumed abort", "假定中止"), |_, n| whole(n).map(|n| 3.0 * n - 1.0)),
            law(ACKNOWLEDGED_ABORT, Text::new("acknowledged abort", "需确认的中止"),
                |_, n| whole(n).map(|n| 4.0 * n - 2.0)),
            law(COMMIT_3PC, Text::new("three-phase commit", "三阶段提交"), |_, n| whole(n).map(|n| 6.0 * n)),
            wrong(Text::new("“One message per phase”", "“每阶段一条消息”"), |_, n| whole(n).map(|n| 2.0 * n)),
        ],
    },
    Experiment {
        id: "tx-records", title: Text::new("Forced records per transaction", "每个事务的强制写盘次数"),
        x: BY_BANKS, y: axis(Text::new("Forced records", "强制写盘次数"), ""),
        params: &[], points: |_| vec![2.0, 3.0, 4.0, 5.0], series: cost_series,
        trial: |_, series, count, seed| Some(cost(series, count, seed).records), summary: Summary::Mean, trials: 10,
        theory: &[
            law(COMMIT_2PC, Text::new("two-phase commit", "两阶段提交"), |_, n| whole(n).map(|n| 2.0 * n + 1.0)),
            law(PRESUMED_ABORT, Text::new("presumed abort", "假定中止"), |_, n| whole(n).map(|n| n - 1.0)),
            law(ACKNOWLEDGED_ABORT, Text::new("acknowledged abort", "需确认的中止"), |_, n| whole(n).map(|n| 2.0 * n)),
            law(COMMIT_3PC, Text::new("three-phase commit", "三阶段提交"), |_, n| whole(n).map(|n| 3.0 * n + 2.0)),
            wrong(Text::new("“One write per bank”", "“每家银行写一次”"), |_, n| whole(n)),
        ],
    },
    Experiment {
        id: "tx-in-doubt", title: Text::new("Time in doubt", "存疑的时长"),
        x: BY_BANKS, y: axis(Text::new("Time in doubt per bank", "每家银行存疑的时长"), "ms"),
        params: &DELAY, points: |_| vec![1.0, 2.0, 3.0, 4.0, 5.0],
        series: |_| lines(&TINTS, [Text::new("measured", "实测")]),
        trial: in_doubt, summary: Summary::Mean, trials: 1_000,
        theory: &[
            law(TIME_IN_DOUBT, Text::new("the slowest round trip", "最慢的一次往返"),
                |params, n| whole(n).map(|n| mean_ms(params) * slowest_round_trip(n))),
            wrong(Text::new("“One round trip”", "“一次往返”"), |params, _| Some(2.0 * mean_ms(params))),
        ],
    },
    Experiment {
        id: "tx-blocked", title: Text::new("How often a bank is blocked", "银行被阻塞的概率"),
        x: BY_LOSS, y: SHARE_OF_TRIALS, params: &BANKS, points: chances,
        series: |_| lines(&TINTS, [
            Text::new("without help", "不互相询问"),
            Text::new("with help", "互相询问"),
            Text::new("early crash, with help", "提前崩溃，互相询问"),
            Text::new("early crash, without help", "提前崩溃，不互相询问"),
        ]),
        trial: blocked, summary: Summary::Share, trials: 1_000,
        theory: &[
            law(NO_HELP, Text::new("any one message lost", "任意一条消息丢失"), any_loss),
            law(HELP, Text::new("all messages lost", "所有消息都丢失"), |params, p| Some(pow(p, n(params)))),
            law(EARLY_CRASH_HELP, Text::new("always", "总是"), |_, _| Some(1.0)),
            law(EARLY_CRASH_NO_HELP, Text::new("always", "总是"), |_, _| Some(1.0)),
            wrong(Text::new("“Help always works”", "“互相询问总能解决”"), |_, _| Some(0.0)),
        ],
    },
    Experiment {
        id: "tx-3pc-split", title: Text::new("Two outcomes after a partition", "分区后出现两种结果的概率"),
        x: BY_LOSS, y: SHARE_OF_TRIALS, params: &BANKS, points: chances,
        series: |_| lines(&TINTS, [
            Text::new("three-phase commit", "三阶段提交"),
            Text::new("two-phase commit", "两阶段提交"),
            Text::new("two-phase, early crash: all blocked", "两阶段，提前崩溃：全部阻塞"),
        ]),
        trial: split, summary: Summary::Share, trials: 1_000,
        theory: &[
            law(SPLIT_3PC, Text::new("pre-commit on one side only", "只有一边收到预提交"), split_chance),
            law(SPLIT_2PC, Text::new("never", "从不"), |_, _| Some(0.0)),
            law(BLOCKED_2PC, Text::new("always", "总是"), |_, _| Some(1.0)),
            wrong(Text::new("“One loss is enough”", "“丢一条就有分歧”"), any_loss),
        ],
    },
    Experiment {
        id: "tx-saga-undo", title: Text::new("Compensations per saga", "每个 Saga 的补偿次数"),
        x: axis(Text::new("Probability that a step is refused", "步骤被拒绝的概率"), ""),
        y: axis(Text::new("Mean per saga", "每个 Saga 的平均值"), ""),
        params: &STEPS, points: chances,
        series: |_| lines(&TINTS, [Text::new("compensations", "补偿次数"), Text::new("share completed", "完成的比例")]),
        trial: saga, summary: Summary::Mean, trials: 1_000,
        theory: &[
            law(COMPENSATIONS, Text::new("steps before the refusal", "被拒绝之前的步骤"), compensations),
            law(COMPLETED, Text::new("no step refused", "没有步骤被拒绝"), |params, p| Some(pow(1.0 - p, n(params)))),
            wrong(Text::new("“One per refusal”", "“每次拒绝补偿一次”"), |params, p| Some(n(params) * p)),
        ],
    },
];
