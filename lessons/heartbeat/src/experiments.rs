//! The experiments on a monitor: how long a crash goes unnoticed, how soon lost heartbeats raise a false alarm, and
//! whether the φ detector keeps its promised rate of false alarms. `EXPERIMENTS` also lists those of the submodules.
//!
//! A series is one measured line of a plot. A `Theory` predicts the series that it is `about`; with `None`, it shows a
//! common misconception. `missed` is the number of missing heartbeats after which the monitor suspects the server.
//! The φ detector with threshold Φ promises that only one heartbeat in 10^Φ raises a false alarm.

mod group;
mod rare;
mod tail;
#[cfg(test)]
mod tests;

use crate::protocol::{Accrual, Distribution, Heartbeat, Message, Note};
use engine::i18n::Text;
use engine::sim::{
    Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Random, Record, Sink, What, World,
    WorldConfig,
};
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep;

/// The one server of a trial.
const SERVER: NodeId = NodeId(0);
/// The latency of every message.
const DELAY: Micros = Micros::from_ms(12);
/// When a trial begins: the monitor has heard the server often enough by then.
const BEGIN: Micros = Micros::from_s(2);
/// The random stream of the moment of a crash; nodes and links have the streams below it.
const CRASH_STREAM: u64 = 1 << 33;

/// Links take their loss in parts per million.
const PPM_PER_PERCENT: u32 = 10_000;

// The series of an experiment that has only one.
const MEASURED: usize = 0;

/// The events that a trial watches for.
#[derive(Default)]
struct Observed {
    /// When the monitor first suspected the server.
    suspected: Option<Micros>,
    /// How many heartbeats were sent between the fault and the suspicion.
    heartbeats: u32,
}

impl Sink<Heartbeat> for Observed {
    fn record(&mut self, record: Record<Heartbeat>) {
        match record.what {
            What::Noted { node, note } if node != SERVER => {
                if matches!(note, Note::Suspected { .. }) {
                    self.suspected = self.suspected.or(Some(record.at));
                }
            }
            What::Sent { payload, .. } => {
                let is_heartbeat = matches!(*payload, Message::Heartbeat { .. });
                self.heartbeats += u32::from(is_heartbeat);
            }
            _ => {}
        }
    }
}

/// Runs one server and its monitor, injects `fault` at the time `at`, and continues until the server is suspected.
fn until_suspected(heartbeat: Heartbeat, fault: &Input, at: Micros, seed: u64) -> Observed {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(heartbeat, WorldConfig { seed, link });
    world.run_before(at, &mut ());
    let mut observed = Observed::default();
    world.apply(fault, at, &mut observed);
    while observed.suspected.is_none() && world.step(&mut observed) {}
    observed
}

/// A detector that waits for the given number of heartbeats.
fn waiting_for(missed: f64, interval: Micros) -> Heartbeat {
    Heartbeat { missed: missed as u16, interval, ..Heartbeat::new(1) }
}

#[rustfmt::skip]
static INTERVAL_PARAMS: [Param; 1] = [
    param!("interval_ms", 50..=1_000 "ms", default: 100,
        label: ("Heartbeat interval", "心跳间隔"),
        help: ("The time between two heartbeats.", "两次心跳之间的时间。")),
];

#[rustfmt::skip]
const LOSS: Param = param!("loss", 5..=50 "%", default: 10,
    label: ("Messages lost", "消息丢失率"),
    help: ("Each message is lost with this probability.", "每条消息以这个概率丢失。"));

static LOSS_PARAMS: [Param; 1] = [LOSS];

#[rustfmt::skip]
static ALARM_PARAMS: [Param; 2] = [
    LOSS,
    param!("missed", 3..=5, default: 3,
        label: ("Most missing heartbeats", "缺失心跳数的上限"),
        help: (
            "Points that need more than 12,000 heartbeats per trial are left out.",
            "每次试验需要超过 12,000 次心跳的点不予测量。",
        )),
];

/// The greatest mean length of a trial on false alarms.
const HEARTBEATS_MAX: f64 = 12_000.0;

#[rustfmt::skip]
static PROMISE_PARAMS: [Param; 2] = [
    param!("threshold", 3..=8, default: 4,
        label: ("Highest threshold", "最高阈值"),
        help: ("Higher thresholds are measured less precisely.", "阈值越高，测量的精度越低。")),
    param!("uniform", flag, default: 0,
        label: ("Add uniform delays", "加入均匀分布的延迟"),
        help: ("Uniform delays have an upper bound.", "均匀分布的延迟有上界。")),
];

/// The chosen probability of loss.
fn loss(params: &Params) -> f64 {
    f64::from(params.count(&LOSS_PARAMS, "loss")) / 100.0
}

fn interval(params: &Params) -> Micros {
    Micros::from_ms(params.get(&INTERVAL_PARAMS, "interval_ms").unsigned_abs())
}

/// The milliseconds from a crash to the suspicion. The server crashes at a random time between two heartbeats.
fn detect_time(params: &Params, missed: f64, seed: u64) -> Option<f64> {
    const WARM_UP_HEARTBEATS: u64 = 10;
    let interval = interval(params);
    let after = Random::stream(seed, CRASH_STREAM).span(Micros::ZERO, interval);
    let crash_at = Micros(interval.0 * WARM_UP_HEARTBEATS) + after;
    let crash = Input::node(SERVER, NodeFault::Crash);
    let observed = until_suspected(waiting_for(missed, interval), &crash, crash_at, seed);
    Some((observed.suspected? - crash_at).0 as f64 / 1_000.0)
}

fn ms(span: Micros) -> f64 {
    span.0 as f64 / 1_000.0
}

static DETECT_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, missed| {
            let heartbeat = waiting_for(missed, interval(params));
            // The timeout starts when the last heartbeat arrives, and is noticed at the monitor's next check.
            let mean_since_heartbeat = ms(heartbeat.interval) / 2.0;
            let mean_until_check = ms(heartbeat.look_every()) / 2.0;
            Some(ms(heartbeat.timeout()) + ms(DELAY) - mean_since_heartbeat + mean_until_check)
        },
    },
    Theory {
        label: Text::new("“One timeout after the crash”", "“崩溃后恰好一个超时”"),
        tint: Tint(6),
        about: None,
        value: |params, missed| Some(ms(waiting_for(missed, interval(params)).timeout())),
    },
];

// The series of the experiment on false alarms, as indexes into `losses`.
const CHOSEN_LOSS: usize = 0;
const LOSS_20: usize = 1;
const LOSS_30: usize = 2;

/// The shares of heartbeats that are lost, in percent, each with its colour.
fn losses(params: &Params) -> [(u32, Tint); 3] {
    [(params.count(&LOSS_PARAMS, "loss").into(), Tint(5)), (20, Tint(1)), (30, Tint(3))]
}

/// How many heartbeats a healthy server sends over a lossy link until it is suspected.
fn false_alarm(params: &Params, series: usize, missed: f64, seed: u64) -> Option<f64> {
    let (percent, _) = losses(params)[series];
    let heartbeat = waiting_for(missed, Micros::from_ms(100));
    let link = LinkTo::OneWay(SERVER, heartbeat.monitor());
    let loss = Input::Link(link, LinkChange::Loss(percent * PPM_PER_PERCENT));
    let observed = until_suspected(heartbeat, &loss, BEGIN, seed);
    Some(f64::from(observed.heartbeats))
}

/// How many independent tries it takes on average until `missed` in a row fail, each with this probability (Feller,
/// *An Introduction to Probability Theory and Its Applications*, volume 1, section XIII.7).
fn tries_until_streak(probability: f64, missed: f64) -> f64 {
    (libm::pow(probability, -missed) - 1.0) / (1.0 - probability)
}

static ALARM_THEORY: [Theory; 4] = [
    Theory {
        label: Text::new("theory, chosen loss", "理论值，所选丢失率"),
        tint: Tint(5),
        about: Some(CHOSEN_LOSS),
        value: |params, missed| Some(tries_until_streak(loss(params), missed)),
    },
    Theory {
        label: Text::new("theory, 20 % lost", "理论值，丢失 20%"),
        tint: Tint(1),
        about: Some(LOSS_20),
        value: |_, missed| Some(tries_until_streak(0.2, missed)),
    },
    Theory {
        label: Text::new("theory, 30 % lost", "理论值，丢失 30%"),
        tint: Tint(3),
        about: Some(LOSS_30),
        value: |_, missed| Some(tries_until_streak(0.3, missed)),
    },
    Theory {
        label: Text::new("“Just multiply”, 30 % lost", "“概率相乘即可”，丢失 30%"),
        tint: Tint(6),
        about: None,
        value: |_, missed| Some(libm::pow(0.3, -missed)),
    },
];

/// The random stream of delays in the experiment on φ.
const DELAY_STREAM: u64 = 1 << 34;
/// How many intervals the φ detector remembers.
const WINDOW: usize = 200;
/// How many heartbeats a trial on φ measures, once the window is full.
const TRIAL_HEARTBEATS: u32 = 500;
/// The time between two heartbeats in the experiment on φ.
const INTERVAL_US: i64 = 100_000;
/// The standard deviation of the heartbeats' delays.
const DEVIATION: Micros = Micros::from_ms(4);
// The series of the experiment on φ that have a formula, as indexes into `DELAYS`.
const NORMAL: usize = 0;
const EXPONENTIAL: usize = 1;

/// Three distributions with the mean `DELAY` and the deviation `DEVIATION`: symmetric, with a long tail, and bounded.
const DELAYS: [Latency; 3] = [
    Latency::Normal(DELAY, DEVIATION),
    Latency::Exponential(Micros::from_ms(8), DEVIATION),
    // `DELAY` ± √3 · `DEVIATION`.
    Latency::Uniform(Micros(5_072), Micros(18_928)),
];

/// The lesson's detector, relying only on the intervals it has learned.
const DETECTOR: Accrual =
    Accrual { threshold: 8, distribution: Distribution::Normal, window: WINDOW as u16, least_deviation: Micros::ZERO };

/// By how many standard deviations an interval must exceed the mean for φ to reach `threshold`. It is found by
/// bisection, because the protocol's table has only a few thresholds.
fn deviations(threshold: f64) -> f64 {
    let promised = libm::pow(10.0, -threshold);
    let (mut low, mut high) = (-10.0, 10.0);
    for _ in 0..32 {
        let middle = f64::midpoint(low, high);
        let standard_normal_tail = DETECTOR.distribution.later(middle, 0.0, 1.0);
        if standard_normal_tail > promised {
            low = middle;
        } else {
            high = middle;
        }
    }
    low
}

/// The share of a healthy server's heartbeats that arrive after the φ detector has suspected it.
fn false_alarm_share(series: usize, threshold: f64, seed: u64) -> Option<f64> {
    if series == NORMAL && threshold > rare::COUNTED_MAX {
        return Some(rare::share(threshold, seed));
    }
    let allowed_deviations = deviations(threshold);
    let mut random = Random::stream(seed, DELAY_STREAM);
    let mut delay = || DELAYS[series].draw(&mut random).0 as i64;
    let (mut intervals, mut previous_delay) = (Vec::with_capacity(WINDOW + 1), delay());
    let mut late = 0;
    for _ in 0..WINDOW as u32 + TRIAL_HEARTBEATS {
        let next_delay = delay();
        let interval = INTERVAL_US + next_delay - previous_delay;
        previous_delay = next_delay;
        if intervals.len() == WINDOW {
            let (mean, deviation) = DETECTOR.usual(&intervals);
            late += u32::from((interval - mean) as f64 > allowed_deviations * deviation as f64);
            intervals.remove(0);
        }
        intervals.push(interval);
    }
    Some(f64::from(late) / f64::from(TRIAL_HEARTBEATS))
}

static PROMISE_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("the promise", "承诺的误报率"),
        tint: Tint(5),
        about: Some(NORMAL),
        value: |_, threshold| Some(libm::pow(10.0, -threshold)),
    },
    Theory {
        label: Text::new("theory, exponential delays", "理论值，指数延迟"),
        tint: Tint(6),
        about: Some(EXPONENTIAL),
        // The difference of two exponential delays has a Laplace distribution, whose tail this is.
        value: |_, threshold| Some(libm::exp(-core::f64::consts::SQRT_2 * deviations(threshold)) / 2.0),
    },
];

const MISSED: Axis = sweep::axis(Text::new("Missing heartbeats that are waited for", "等待的缺失心跳数"), "");

/// The experiments.
pub static EXPERIMENTS: [Experiment; 6] = [
    Experiment {
        id: "heartbeat-detect-time",
        title: Text::new("How long a crash stays unnoticed", "崩溃多久才被发现"),
        x: MISSED,
        y: sweep::axis(Text::new("From crash to suspicion", "从崩溃到被怀疑"), "ms"),
        params: &INTERVAL_PARAMS,
        points: |_| (1..=10).map(f64::from).collect(),
        series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
        trial: |params, _, missed, seed| detect_time(params, missed, seed),
        summary: Summary::Mean,
        theory: &DETECT_THEORY,
        trials: 400,
    },
    Experiment {
        id: "heartbeat-false-alarm",
        title: Text::new("How many heartbeats until a false alarm", "发送多少次心跳后出现误报"),
        x: MISSED,
        y: sweep::log_axis(Text::new("Heartbeats until the first false alarm", "首次误报前的心跳数"), ""),
        params: &ALARM_PARAMS,
        points: |params| {
            let all = (1..=params.count(&ALARM_PARAMS, "missed")).map(f64::from);
            all.filter(|missed| tries_until_streak(loss(params), *missed) <= HEARTBEATS_MAX).collect()
        },
        series: |params| {
            let series = |(percent, tint)| Series {
                label: Text::made(format!("{percent} % lost"), format!("丢失 {percent}%")),
                tint,
            };
            losses(params).map(series).into()
        },
        trial: false_alarm,
        summary: Summary::Mean,
        theory: &ALARM_THEORY,
        // The standard deviation is close to the mean, so the standard error is about 2 %.
        trials: 2_000,
    },
    Experiment {
        id: "heartbeat-phi-promise",
        title: Text::new("What φ promises, and what it keeps", "φ 的承诺与实际"),
        x: sweep::axis(Text::new("Threshold Φ", "阈值 Φ"), ""),
        y: sweep::log_axis(Text::new("Share of heartbeats that raise a false alarm", "引起误报的心跳比例"), ""),
        params: &PROMISE_PARAMS,
        points: |params| {
            // 1, 1.5, 2 and so on.
            (2..=2 * params.count(&PROMISE_PARAMS, "threshold")).map(|halves| f64::from(halves) / 2.0).collect()
        },
        series: |params| {
            let mut all = vec![
                Series { label: Text::new("normal delays", "延迟服从正态分布"), tint: Tint(5) },
                Series { label: Text::new("exponential delays", "延迟服从指数分布"), tint: Tint(6) },
            ];
            if params.is_on(&PROMISE_PARAMS, "uniform") {
                all.push(Series { label: Text::new("uniform delays", "延迟服从均匀分布"), tint: Tint(3) });
            }
            all
        },
        trial: |_, series, threshold, seed| false_alarm_share(series, threshold, seed),
        summary: Summary::Mean,
        theory: &PROMISE_THEORY,
        trials: 400,
    },
    tail::APPROXIMATION,
    group::FIRST_DETECTION,
    group::FALSE_PROBE,
];
