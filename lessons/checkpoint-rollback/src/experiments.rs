//! The experiments on recovery, with their formulas: how far a rollback goes, how many payments a snapshot finds in
//! transit, which checkpoint interval is best, and what redo and log flushes cost. `trials` runs the simulations.

#[cfg(test)]
mod tests;

use super::trials;
use crate::protocol::Variant;
use engine::i18n::Text;
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{Formula, axis, lines, wrong};

/// The colours of the series, in order.
const TINTS: [Tint; 3] = [Tint(5), Tint(3), Tint(7)];

// The indexes of series. An experiment with a single series has only `MEASURED`.
const MEASURED: usize = 0;
// `ck-domino`
const STEPS_INDEPENDENT: usize = 0;
const STEPS_BY_INDEX: usize = 1;
const FORCED_CHECKPOINTS: usize = 2;
// `ck-in-transit`
const ALL_CHANNELS: usize = 0;
const INTO_INITIATOR: usize = 1;
// `ck-lost`
const EARLY_ANSWER: usize = 0;
const SAFE_ANSWER: usize = 1;

const THEORY: Text = Text::new("theory", "理论值");

/// The correct formula for a series. The kit's `wrong` draws a common misconception beside it.
const fn theory(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

fn measured(_: &Params) -> Vec<Series> {
    lines(&TINTS, [Text::new("measured", "实测")])
}

/// The values of an experiment's parameters, with times in seconds.
fn values<const N: usize>(params: &Params, specs: &[Param; N]) -> [f64; N] {
    specs.each_ref().map(|spec| params.get(specs, spec.key) as f64 / if spec.key.ends_with("_ms") { 1e3 } else { 1.0 })
}

#[rustfmt::skip]
static DOMINO: [Param; 3] = [
    param!("checkpoints", 1..=20, default: 10,
        label: ("Checkpoints K", "检查点数 K"),
        help: ("The total of both processes.", "两个进程的总数。")),
    param!("turn_ms", 200..=2_000 "ms", default: 1_000,
        label: ("Turn g", "间隔 g"),
        help: ("The time between two checkpoints.", "相邻两个检查点之间的时间。")),
    param!("latency_ms", 1..=100 "ms", default: 20,
        label: ("Delay d", "延迟 d"),
        help: ("The delay of each payment.", "每笔付款的延迟。")),
];
#[rustfmt::skip]
static TRANSIT: [Param; 2] = [
    param!("nodes", 2..=8, default: 3,
        label: ("Processes n", "进程数 n"),
        help: ("All pairs have channels.", "进程两两之间都有信道。")),
    param!("rate", 1..=20, default: 10,
        label: ("Rate λ", "速率 λ"),
        help: ("Payments per second on each channel.", "每条信道每秒的付款次数。")),
];
#[rustfmt::skip]
static INTERVAL: [Param; 3] = [
    param!("cost_ms", 100..=5_000 "ms", default: 1_000,
        label: ("Cost C", "开销 C"),
        help: ("The time to write a checkpoint.", "写入一个检查点的时间。")),
    param!("restart_ms", 0..=10_000 "ms", default: 2_000,
        label: ("Restart R", "重启时间 R"),
        help: ("The downtime after a crash.", "崩溃后的停机时间。")),
    param!("uptime_s", 15..=600 "s", default: 60,
        label: ("Mean uptime M", "平均无故障时间 M"),
        help: ("The mean time until a crash.", "距下一次崩溃的平均时间。")),
];
#[rustfmt::skip]
static REDO: [Param; 2] = [
    param!("rate", 10..=100, default: 50,
        label: ("Rate r", "速率 r"),
        help: ("Log records per second.", "每秒的日志记录数。")),
    param!("duration_ms", 0..=400 "ms", default: 100,
        label: ("Duration s", "耗时 s"),
        help: ("The time to complete a checkpoint.", "完成一个检查点的时间。")),
];
#[rustfmt::skip]
static LOST: [Param; 1] = [param!("rate", 1..=100, default: 20,
    label: ("Rate c", "速率 c"),
    help: ("Transfers per second.", "每秒的转账次数。"))];

/// The probability of one more step back, and of going all the way back. A step back is needed if some payment was both
/// sent and received within one turn. Payments are a Poisson process with this rate.
fn chances(params: &Params, rate: f64) -> (f64, f64) {
    let [count, turn, delay] = values(params, &DOMINO);
    let step = 1.0 - libm::exp(-rate * (turn - delay));
    (step, libm::pow(step, count + 1.0))
}

/// The expected time per unit of work, if crashes come at random with a mean distance of `uptime`.
fn slowdown(interval: f64, [cost, restart, uptime]: [f64; 3]) -> f64 {
    (uptime + restart) * (libm::exp((interval + cost) / uptime) - 1.0) / interval
}

/// Fixed intervals, together with the best one and Young's approximation, both rounded to milliseconds.
fn intervals(params: &Params) -> Vec<f64> {
    let [cost, _, uptime] = values(params, &INTERVAL);
    let young = libm::sqrt(2.0 * cost * uptime);
    // The slowdown is smallest where τ = M (1 − e^(−(τ+C)/M)). Newton's method solves this equation.
    let best =
        (0..5).fold(young, |interval, _| interval + uptime - interval / (1.0 - libm::exp(-(interval + cost) / uptime)));
    let mut all = vec![2.0, 3.0, 5.0, 6.0, 8.0, 10.0, 12.0, 15.0, 20.0, 30.0, 40.0];
    all.extend([best, young].map(|interval| libm::round(interval * 1e3) / 1e3));
    all.sort_unstable_by(f64::total_cmp);
    all.dedup();
    all
}

const RATE: Axis = axis(Text::new("Payments per second in each direction", "每个方向每秒的付款次数"), "");
const GAP: Axis = axis(Text::new("Checkpoint interval", "检查点间隔"), "s");
const FLUSH: Axis = axis(Text::new("Flush interval", "刷盘间隔"), "ms");
const RATES: [f64; 8] = [0.25, 0.5, 1.0, 1.5, 2.0, 2.5, 3.0, 4.0];
const FLUSHES: [f64; 7] = [10.0, 100.0, 200.0, 400.0, 600.0, 800.0, 1_000.0];

pub static EXPERIMENTS: [Experiment; 7] = [
    Experiment {
        id: "ck-domino",
        title: Text::new("The length of a rollback", "回滚的距离"),
        x: RATE,
        y: axis(Text::new("Count per run", "每次运行的数量"), ""),
        params: &DOMINO,
        points: |_| RATES.to_vec(),
        series: |_| {
            lines(
                &TINTS,
                [
                    Text::new("steps back, independent", "回退步数（各自独立）"),
                    Text::new("steps back, by index", "回退步数（按编号强制）"),
                    Text::new("forced checkpoints", "强制检查点数"),
                ],
            )
        },
        trial: |params, series, rate, seed| {
            let forces = series != STEPS_INDEPENDENT;
            let (steps, forced) = trials::domino(forces, rate, values(params, &DOMINO), seed);
            Some(if series == FORCED_CHECKPOINTS { forced } else { steps })
        },
        summary: Summary::Mean,
        theory: &[
            theory(STEPS_INDEPENDENT, Text::new("theory: independent", "理论值：各自独立"), |params, rate| {
                let (step, all) = chances(params, rate);
                // The geometric sum step + step² + … + all.
                Some(step * (1.0 - all) / (1.0 - step))
            }),
            theory(STEPS_BY_INDEX, Text::new("theory: by index", "理论值：按编号强制"), |params, rate| {
                let (step, _) = chances(params, rate);
                Some(step)
            }),
            wrong(Text::new("“The latest states fit”", "“最新的状态总是一致”"), |_, _| Some(0.0)),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "ck-to-the-start",
        title: Text::new("The risk of losing all work", "前功尽弃的概率"),
        x: RATE,
        y: axis(Text::new("Share of crashes", "占全部崩溃的比例"), ""),
        params: &DOMINO,
        points: |_| RATES.to_vec(),
        series: measured,
        trial: |params, _, rate, seed| {
            let settings @ [checkpoints, ..] = values(params, &DOMINO);
            let forces = false;
            let (steps, _) = trials::domino(forces, rate, settings, seed);
            Some((steps > checkpoints).into())
        },
        summary: Summary::Share,
        theory: &[
            theory(MEASURED, THEORY, |params, rate| {
                let (_, to_the_start) = chances(params, rate);
                Some(to_the_start)
            }),
            wrong(Text::new("“Some checkpoint survives”", "“总有检查点可用”"), |_, _| Some(0.0)),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "ck-in-transit",
        title: Text::new("Payments in the channels of a snapshot", "快照中的在途付款"),
        x: axis(Text::new("Message delay", "消息延迟"), "ms"),
        y: axis(Text::new("Recorded payments", "记录的付款数"), ""),
        params: &TRANSIT,
        points: |_| vec![25.0, 50.0, 100.0, 150.0, 200.0, 300.0],
        series: |_| {
            lines(
                &TINTS,
                [Text::new("all channels", "所有信道"), Text::new("channels into the initiator", "通向发起者的信道")],
            )
        },
        trial: |params, series, ms, seed| {
            let [nodes, rate] = values(params, &TRANSIT);
            let counts = trials::in_transit(nodes as u16, rate, ms / 1e3, seed);
            Some(if series == ALL_CHANNELS { counts.iter().sum() } else { *counts.first()? })
        },
        summary: Summary::Mean,
        theory: &[
            theory(ALL_CHANNELS, Text::new("theory: all channels", "理论值：所有信道"), |params, ms| {
                let [nodes, rate] = values(params, &TRANSIT);
                Some(rate * ms / 1e3 * nodes * (nodes - 1.0))
            }),
            theory(
                INTO_INITIATOR,
                Text::new("theory: into the initiator", "理论值：通向发起者"),
                |params, ms| {
                    let [nodes, rate] = values(params, &TRANSIT);
                    // The initiator records each incoming channel for a round trip: its marker out, and one back.
                    Some(2.0 * rate * ms / 1e3 * (nodes - 1.0))
                },
            ),
            wrong(Text::new("“Channels are empty”", "“信道是空的”"), |_, _| Some(0.0)),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "ck-interval",
        title: Text::new("The best checkpoint interval", "最佳检查点间隔"),
        x: GAP,
        y: axis(Text::new("Time per unit of work", "单位工作量的耗时"), ""),
        params: &INTERVAL,
        points: intervals,
        series: measured,
        trial: |params, _, interval, seed| trials::slowdown(interval, values(params, &INTERVAL), seed),
        summary: Summary::Mean,
        theory: &[
            theory(MEASURED, THEORY, |params, interval| Some(slowdown(interval, values(params, &INTERVAL)))),
            wrong(Text::new("“More often is better”", "“越频繁越好”"), |params, interval| {
                let [_, restart, uptime] = values(params, &INTERVAL);
                Some(slowdown(interval, [0.0, restart, uptime]))
            }),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "ck-redo",
        title: Text::new("The length of redo", "重做的长度"),
        x: GAP,
        y: axis(Text::new("Records read", "读取的记录数"), ""),
        params: &REDO,
        points: |_| vec![0.5, 1.0, 2.0, 4.0, 7.0, 10.0],
        series: measured,
        trial: |params, _, interval, seed| {
            let [rate, duration] = values(params, &REDO);
            Some(trials::redone(interval, rate, duration, seed))
        },
        summary: Summary::Mean,
        theory: &[
            theory(MEASURED, THEORY, |params, interval| {
                let [rate, duration] = values(params, &REDO);
                Some(rate * (interval / 2.0 + duration))
            }),
            wrong(Text::new("“A whole interval”", "“整个间隔”"), |params, interval| {
                let [rate, _] = values(params, &REDO);
                Some(rate * interval)
            }),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "ck-lost",
        title: Text::new("The risk of an early answer", "提前答复的风险"),
        x: FLUSH,
        y: axis(Text::new("Confirmed transfers lost", "丢失的已确认转账数"), ""),
        params: &LOST,
        points: |_| FLUSHES.to_vec(),
        series: |_| {
            lines(
                &TINTS,
                [
                    Text::new("answer before the flush", "刷盘之前答复"),
                    Text::new("answer after the flush", "刷盘之后答复"),
                ],
            )
        },
        trial: |params, series, ms, seed| {
            let variant = if series == EARLY_ANSWER { Variant::AckBeforeLog } else { Variant::None };
            let [rate] = values(params, &LOST);
            Some(trials::lost(variant, ms / 1e3, rate, seed))
        },
        summary: Summary::Mean,
        theory: &[
            theory(EARLY_ANSWER, Text::new("theory: early answer", "理论值：提前答复"), |params, ms| {
                let [rate] = values(params, &LOST);
                // On average, a crash loses the transfers of half an interval.
                Some(rate * ms / 2e3)
            }),
            theory(SAFE_ANSWER, Text::new("theory: safe answer", "理论值：刷盘后答复"), |_, _| Some(0.0)),
            wrong(Text::new("“A whole interval”", "“整个间隔”"), |params, ms| {
                let [rate] = values(params, &LOST);
                Some(rate * ms / 1e3)
            }),
        ],
        trials: 4_000,
    },
    Experiment {
        id: "ck-wait",
        title: Text::new("The price of a safe answer", "安全答复的代价"),
        x: FLUSH,
        y: axis(Text::new("Wait for the flush", "等待刷盘的时间"), "ms"),
        params: &[],
        points: |_| FLUSHES.to_vec(),
        series: measured,
        trial: |_, _, ms, seed| Some(trials::wait(ms / 1e3, seed) * 1e3),
        summary: Summary::Mean,
        theory: &[
            theory(MEASURED, THEORY, |_, ms| Some(ms / 2.0)),
            wrong(Text::new("“A whole interval”", "“整个间隔”"), |_, ms| Some(ms)),
        ],
        trials: 1_000,
    },
];
