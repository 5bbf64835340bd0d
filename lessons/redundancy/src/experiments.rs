//! The experiments on redundancy, with their formulas: the availability and lifetime of k of n modules, and the effect
//! of repair crews, common causes, takeovers and drills.
//!
//! A service of *k of n* works while k of its n modules do; a `Size` is that pair. MTTF and MTTR are a module's mean
//! times to failure and to repair. A *drill* is a test of the spare.
//!
//! In the closures, `x` is the value on the horizontal axis. `points` takes the usual values of `x`, and those that a
//! finer sweep adds. `formula` draws the right prediction for a series, and `wrong` a common misconception.

use super::parts::unavailability;
use super::trials::{self, MTTF, RATIO, Size, TAKEOVER};
use engine::i18n::{Text, text};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{self, FINE, Formula, axis, lines, points, wrong};
use kit::{at_least, param};

const TINTS: [Tint; 3] = [Tint(5), Tint(3), Tint(2)];
/// The size in each series of "red-k-of-n".
const MAJORITIES: [Size; 3] = [(1, 2), (2, 3), (3, 5)];
/// The size in each series of "red-common".
const COPIES: [Size; 3] = [(1, 3), (1, 2), (2, 3)];
/// The repair crews in each series of "red-repair". Seven are enough for any number of modules.
const CREWS: [u16; 2] = [1, 7];
const UNAVAILABLE: Axis = Axis { label: Text::new("Unavailability", "不可用度"), unit: "", log: true };
const LIFE: Axis = axis(Text::new("Time to first outage / MTTF", "首次中断前的时间 / MTTF"), "");

#[rustfmt::skip]
static SIZE: [Param; 3] = [
    FINE,
    param!("nodes", 1..=7, default: 2,
        label: ("Modules (n)", "模块数（n）"),
        help: ("They fail independently.", "各模块独立失效。")),
    param!("needed", 1..=7, default: 1,
        label: ("Modules needed (k)", "所需模块数（k）"),
        help: ("A value above n counts as n.", "大于 n 时按 n 计。")),
];
#[rustfmt::skip]
static DOWN: [Param; 2] = [
    FINE,
    param!("down_pct", 1..=50 "%", default: 10,
        label: ("Unavailability of a module (u)", "单个模块的不可用度（u）"),
        help: ("It includes the common cause.", "其中包含共因故障。")),
];
#[rustfmt::skip]
static SPEED: [Param; 2] = [
    FINE,
    param!("repair", 0..=100, default: 10,
        label: ("Repair rate (μ)", "修复率（μ）"),
        help: ("It is a multiple of the failure rate. Zero means no repair.", "以失效率的倍数表示。零表示不维修。")),
];

/// The index of the series in an experiment that has only one.
pub const MEASURED: usize = 0;
// The series of "red-k-of-n".
pub const ONE_OF_TWO: usize = 0;
pub const TWO_OF_THREE: usize = 1;
pub const THREE_OF_FIVE: usize = 2;
// The series of "red-lifetime".
pub const ONE_OF_N: usize = 0;
pub const TWO_OF_N: usize = 1;
// The series of "red-repair".
pub const ONE_CREW: usize = 0;
pub const N_CREWS: usize = 1;
// The series of "red-common".
pub const COMMON_1_OF_3: usize = 0;
pub const COMMON_1_OF_2: usize = 1;
pub const COMMON_2_OF_3: usize = 2;
// The series of "red-drill".
pub const WITH_DRILLS: usize = 0;
pub const WITHOUT_DRILLS: usize = 1;

/// The formula of a series.
const fn formula(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

fn sizes(all: [Size; 3]) -> Vec<Series> {
    lines(&TINTS, all.map(|(k, n)| text!("{k} of {n}", "{n} 中取 {k}")))
}

fn measured(_: &Params) -> Vec<Series> {
    vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }]
}

fn size(params: &Params) -> Size {
    let chosen = params.of(&SIZE);
    let modules = chosen.count("nodes");
    (chosen.count("needed").min(modules), modules)
}

fn down(params: &Params) -> f64 {
    f64::from(params.count(&DOWN, "down_pct")) / 100.0
}

fn repair(params: &Params) -> f64 {
    params.count(&SPEED, "repair").into()
}

/// The availability of k of n independent modules.
pub fn available((k, n): Size, each: f64) -> f64 {
    at_least(n.into(), k.into(), each)
}

/// The unavailability in the beta-factor model: each module is down with probability `down`, and the share `beta` of
/// that has a cause which stops all modules at once.
pub fn with_common(size: Size, down: f64, beta: f64) -> f64 {
    1.0 - (1.0 - beta * down) * available(size, 1.0 - (1.0 - beta) * down)
}

/// The mean lifetime of k of n without repair, in MTTFs. With `left` modules, the next failure takes 1 / `left`.
fn mean_life(k: u16, n: f64) -> Option<f64> {
    (k <= n as u16).then(|| (k..=n as u16).map(|left| 1.0 / f64::from(left)).sum())
}

/// The mean lifetime of a pair whose takeovers succeed with probability `coverage`, in MTTFs. The pair goes through
/// cycles of one failure and one repair, until a takeover fails or the second module fails during the repair.
fn covered_life(coverage: f64, repair: f64) -> f64 {
    let time_to_first_failure = 0.5;
    // Half of the first failures strike the spare, and need no takeover.
    let survives_failure = 0.5 + coverage / 2.0;
    let cycle_time = time_to_first_failure + survives_failure / (1.0 + repair);
    let survives_cycle = survives_failure * repair / (1.0 + repair);
    cycle_time / (1.0 - survives_cycle)
}

/// The share of time in which both modules of a pair are down.
fn double_failure_share() -> f64 {
    let (one_of_two, crews) = ((1, 2), 2);
    unavailability(one_of_two, crews, RATIO)
}

/// The share of time spent on takeovers, with one after each lifetime of the active module.
fn takeover_share(takeover_s: f64) -> f64 {
    let mttf_s = MTTF.0 as f64 / 1e6;
    takeover_s / (mttf_s + takeover_s)
}

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 8] = [
    Experiment {
        id: "red-k-of-n",
        title: Text::new("The availability of k of n", "n 中取 k 的可用度"),
        x: axis(Text::new("Availability of a module", "单个模块的可用度"), ""),
        y: axis(Text::new("Share of requests served", "请求成功率"), ""),
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.2, 0.4, 0.5, 0.6, 0.8, 0.9, 0.99], &[0.1, 0.3, 0.7, 0.95]),
        series: |_| sizes(MAJORITIES),
        trial: |_, series, x, seed| {
            let (own, common, min_draw_probability) = (1.0 - x, 0.0, 0.0);
            Some(1.0 - trials::failures(MAJORITIES[series], own, common, min_draw_probability, seed))
        },
        summary: Summary::Mean,
        theory: &[
            formula(ONE_OF_TWO, Text::new("1 of 2", "2 中取 1"),
                |_, x| Some(available(MAJORITIES[ONE_OF_TWO], x))),
            formula(TWO_OF_THREE, Text::new("2 of 3", "3 中取 2"),
                |_, x| Some(available(MAJORITIES[TWO_OF_THREE], x))),
            formula(THREE_OF_FIVE, Text::new("3 of 5", "5 中取 3"),
                |_, x| Some(available(MAJORITIES[THREE_OF_FIVE], x))),
            wrong(Text::new("“2 of 3 fails only if all do”", "“3 中取 2 全坏才失效”"),
                |_, x| Some(available((1, 3), x))),
            wrong(Text::new("“A pair is half as available”", "“两个的可用度减半”"), |_, x| Some(x / 2.0)),
        ],
        trials: 10,
    },
    Experiment {
        id: "red-lifetime",
        title: Text::new("Lifetime without repair", "不维修时的寿命"),
        x: axis(Text::new("Modules", "模块数"), ""),
        y: LIFE,
        params: &[],
        points: |_| (1..=7).map(f64::from).collect(),
        series: |_| lines(&TINTS, [Text::new("1 of n", "n 中取 1"), Text::new("2 of n", "n 中取 2")]),
        trial: |_, series, x, seed| {
            let (k, n) = (series as u16 + 1, x as u16);
            let (crews, repair_ratio) = (0, 100.0); // Without a crew, nothing is repaired.
            (k <= n).then(|| trials::lifetime((k, n), crews, repair_ratio, seed))
        },
        summary: Summary::Mean,
        theory: &[
            formula(ONE_OF_N, Text::new("until the last one fails", "直到最后一个失效"), |_, x| mean_life(1, x)),
            formula(TWO_OF_N, Text::new("until one is left", "直到只剩一个"), |_, x| mean_life(2, x)),
            wrong(Text::new("“n times as long”", "“寿命是 n 倍”"), |_, x| Some(x)),
            wrong(Text::new("“Any failure ends it”", "“坏一个就中断”"), |_, x| Some(1.0 / x)),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "red-repair",
        title: Text::new("Waiting for a crew", "等待维修组"),
        x: Axis { label: Text::new("MTTR / MTTF", "MTTR / MTTF"), unit: "", log: true },
        y: UNAVAILABLE,
        params: &SIZE,
        points: |params| points(params, &[0.01, 0.03, 0.1, 0.3], &[0.02, 0.05, 0.2, 0.5]),
        series: |_| lines(&TINTS, [Text::new("one crew", "一个维修组"), Text::new("n crews", "n 个维修组")]),
        trial: |params, series, x, seed| trials::downtime(size(params), CREWS[series], x, seed),
        summary: Summary::Mean,
        theory: &[
            formula(ONE_CREW, Text::new("repairs queue up", "维修要排队"),
                |params, x| Some(unavailability(size(params), CREWS[ONE_CREW], x))),
            formula(N_CREWS, Text::new("no repair waits", "维修不用排队"),
                |params, x| Some(unavailability(size(params), CREWS[N_CREWS], x))),
            wrong(Text::new("“One crew is as good”", "“一个维修组也一样”"),
                |params, x| Some(1.0 - available(size(params), 1.0 / (1.0 + x)))),
        ],
        trials: 100,
    },
    Experiment {
        id: "red-common",
        title: Text::new("A common cause", "共因故障"),
        x: axis(Text::new("Share with a common cause (β)", "共因所占比例（β）"), ""),
        y: UNAVAILABLE,
        params: &DOWN,
        points: |params| points(params, &[0.0, 0.01, 0.05, 0.1, 0.2], &[0.02, 0.03, 0.07, 0.15]),
        series: |_| sizes(COPIES),
        trial: |params, series, x, seed| {
            let (own, common, min_draw_probability) = ((1.0 - x) * down(params), x * down(params), 0.5);
            Some(trials::failures(COPIES[series], own, common, min_draw_probability, seed))
        },
        summary: Summary::Mean,
        theory: &[
            formula(COMMON_1_OF_3, Text::new("1 of 3", "3 中取 1"),
                |params, x| Some(with_common(COPIES[COMMON_1_OF_3], down(params), x))),
            formula(COMMON_1_OF_2, Text::new("1 of 2", "2 中取 1"),
                |params, x| Some(with_common(COPIES[COMMON_1_OF_2], down(params), x))),
            formula(COMMON_2_OF_3, Text::new("2 of 3", "3 中取 2"),
                |params, x| Some(with_common(COPIES[COMMON_2_OF_3], down(params), x))),
            wrong(Text::new("“Three fail independently”", "“三个总是独立失效”"),
                |params, _| Some(libm::pow(down(params), 3.0))),
        ],
        trials: 100,
    },
    Experiment {
        id: "red-switch",
        title: Text::new("The time of a takeover", "接管所需的时间"),
        x: axis(Text::new("Heartbeat interval", "心跳间隔"), "s"),
        y: axis(Text::new("From crash to takeover", "从崩溃到接管"), "s"),
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.1, 0.5, 1.0, 2.0, 3.0], &[0.25, 1.5, 2.5, 5.0]),
        series: measured,
        trial: |_, _, x, seed| trials::switch_time(x, seed),
        summary: Summary::Mean,
        theory: &[
            formula(MEASURED, Text::new("the rest of the timeout", "剩余的超时"), |_, x| Some(TAKEOVER * x)),
            // `TAKEOVER` leaves out the half interval that has passed at the crash, on average.
            wrong(Text::new("“The whole timeout”", "“完整的超时”"), |_, x| Some((TAKEOVER + 0.5) * x)),
        ],
        trials: 200,
    },
    Experiment {
        id: "red-takeover",
        title: Text::new("The cost of takeovers", "接管的代价"),
        x: axis(Text::new("Mean time of a takeover", "平均接管时间"), "s"),
        y: UNAVAILABLE,
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.0, 1.0, 2.7, 5.0, 10.0, 20.0, 30.0], &[0.5, 1.5, 7.5, 15.0]),
        series: measured,
        trial: |_, _, x, seed| trials::pair_downtime(x, seed),
        summary: Summary::Mean,
        theory: &[
            formula(MEASURED, Text::new("takeovers and double failures", "接管与双重故障"),
                |_, x| Some(takeover_share(x) + double_failure_share())),
            wrong(Text::new("double failures alone", "只算双重故障"),
                |_, _| Some(double_failure_share())),
        ],
        trials: 60,
    },
    Experiment {
        id: "red-drill",
        title: Text::new("Does the spare still work?", "备机还能用吗？"),
        x: axis(Text::new("Hidden defects per period (λT)", "每个周期的隐蔽故障数（λT）"), ""),
        y: axis(Text::new("Share of spares that work", "备机可用的比例"), ""),
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.1, 0.5, 1.0, 2.0, 3.0, 5.0], &[0.02, 0.25, 1.5, 4.0]),
        series: |_| lines(&TINTS, [Text::new("a drill every T", "每隔 T 演练"), Text::new("no drill, at age T", "不演练，经过 T")]),
        trial: |_, series, x, seed| Some(u8::from(trials::spare_works(x, series == WITH_DRILLS, seed)).into()),
        summary: Summary::Share,
        theory: &[
            formula(WITH_DRILLS, Text::new("with drills", "定期演练"), |_, x| Some((1.0 - libm::exp(-x)) / x)),
            formula(WITHOUT_DRILLS, Text::new("without drills", "从不演练"), |_, x| Some(libm::exp(-x))),
            wrong(Text::new("“It worked when we bought it”", "“买来时是好的”"), |_, _| Some(1.0)),
        ],
        trials: 3_000,
    },
    Experiment {
        id: "red-coverage",
        title: Text::new("Starts that fail", "启动失败的影响"),
        x: axis(Text::new("Share of successful starts (c)", "启动成功率（c）"), ""),
        y: LIFE,
        params: &SPEED,
        points: |params| points(params, &[0.5, 0.7, 0.9, 0.99, 1.0], &[0.6, 0.8, 0.85, 0.95]),
        series: measured,
        trial: |params, _, x, seed| Some(trials::pair_lifetime(x, repair(params), seed)),
        summary: Summary::Mean,
        theory: &[
            formula(MEASURED, Text::new("with failed starts", "计入启动失败"),
                |params, x| Some(covered_life(x, repair(params)))),
            wrong(Text::new("“Every start succeeds”", "“启动总会成功”"),
                |params, _| Some(covered_life(1.0, repair(params)))),
        ],
        trials: 1_000,
    },
];
