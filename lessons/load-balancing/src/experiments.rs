//! The experiments on load balancing. Three run the policies alone: the largest load, response times and stale load
//! reports. Four run the whole protocol: quick errors, the cost of a crash, panic mode and the number of servers.
//!
//! A series is one measured line of a plot. `theory_of` gives its formula, and `wrong` a common misconception. `points`
//! takes the usual x values, and those that the setting `FINE` adds. `load` is the utilisation, from 0 to 1.

mod formulas;
#[cfg(test)]
mod known;
mod queues;
mod sites;

use super::words::policy_name;
use crate::protocol::Policy;
use engine::i18n::Text;
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{self, FINE, Formula, axis, lines, points, wrong};
use libm::log;

const TINTS: [Tint; 5] = [Tint(1), Tint(3), Tint(5), Tint(7), Tint(2)];
// The series of the experiments that compare policies. Only `WAITING` has the last: two choices among 100 servers.
const RANDOM: usize = 0;
const TWO_CHOICES: usize = 1;
const LEAST: usize = 2;
const ROUND_ROBIN: usize = 3;
const TWO_OF_100: usize = 4;

/// The policies in the order of their series.
const POLICIES: [Policy; 4] = [Policy::Random, Policy::TwoChoices, Policy::Least, Policy::RoundRobin];
const UTILISATION: Axis = axis(Text::new("utilisation ρ", "利用率 ρ"), "");
const RESPONSE: Axis = axis(Text::new("response time / work time", "响应时间 / 处理时间"), "");

#[rustfmt::skip]
static BLACK_HOLE_PARAMS: [Param; 2] = [FINE, param!("nodes", 3..=20, default: 6,
    label: ("Servers", "服务器数"),
    help: ("One of them is broken.", "其中一台有故障。"))];

fn nodes(params: &Params) -> u16 {
    params.count(&BLACK_HOLE_PARAMS, "nodes")
}

/// A series for each of the first `count` of `POLICIES`.
fn first_policies(count: usize) -> Vec<Series> {
    let mut all = lines(&TINTS, POLICIES.map(|it| policy_name(it).clone()));
    all.truncate(count);
    all
}

const fn theory_of(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

/// The experiments, in the order of the prose.
pub static EXPERIMENTS: [Experiment; 7] = [MAX_LOAD, WAITING, BLACK_HOLE, STALE, DETECT, PANIC, HARMONIC];

#[rustfmt::skip]
const MAX_LOAD: Experiment = Experiment {
    id: "lb-max-load", title: Text::new("The fullest server", "负载最高的服务器"),
    x: Axis { label: Text::new("requests and servers n", "请求数与服务器数 n"), unit: "", log: true },
    y: axis(Text::new("largest load", "最大负载"), ""),
    params: &sweep::PARAMS,
    points: |params| points(params, &[8.0, 10.0, 32.0, 100.0, 256.0, 1e3, 4_096.0, 1e4], &[16.0, 64.0, 512.0, 2_048.0]),
    series: |_| first_policies(2),
    trial: |_, series, n, seed| queues::max_load(POLICIES[series], n as usize, seed),
    summary: Summary::Mean, trials: 200,
    theory: &[
        theory_of(RANDOM, Text::new("theory: one choice", "理论：只选一次"),
            |_, n| Some(formulas::max_of_one(n as u32))),
        // The formula holds only for large n.
        theory_of(TWO_CHOICES, Text::new("theory: two choices", "理论：随机二选一"),
            |_, n| (n >= 100.0).then(|| formulas::max_of_two(n))),
        wrong(Text::new("growth only, one choice", "仅增长阶：只选一次"), |_, n| Some(log(n) / log(log(n)))),
        wrong(Text::new("growth only, two choices", "仅增长阶：随机二选一"), |_, n| Some(log(log(n)) / log(2.0))),
    ],
};

/// The interval between load reports at which a policy always knows the true loads.
const ALWAYS_FRESH: f64 = 0.0;
/// The number of servers in `WAITING` and `STALE`.
const SERVERS: usize = 10;

#[rustfmt::skip]
const WAITING: Experiment = Experiment {
    id: "lb-waiting", title: Text::new("The power of two choices", "随机二选一的威力"),
    x: UTILISATION, y: RESPONSE,
    params: &sweep::PARAMS,
    points: |params| points(params, &[0.3, 0.5, 0.6, 0.7, 0.8, 0.9], &[0.1, 0.4, 0.75, 0.85]),
    series: |_| {
        let large = lines(&TINTS[TWO_OF_100..], [Text::new("two choices, 100 servers", "随机二选一，100 台服务器")]);
        first_policies(4).into_iter().chain(large).collect()
    },
    trial: |_, series, load, seed| match POLICIES.get(series) {
        Some(policy) => queues::response(*policy, SERVERS, load, ALWAYS_FRESH, seed),
        // The series `TWO_OF_100`.
        None => queues::response(Policy::TwoChoices, 100, load, ALWAYS_FRESH, seed),
    },
    summary: Summary::Mean, trials: 24,
    theory: &[
        theory_of(RANDOM, Text::new("theory: random", "理论：随机"), |_, load| Some(1.0 / (1.0 - load))),
        // The supermarket model: the sum of load^(2^i - 2), whose later terms are negligible.
        theory_of(TWO_OF_100, Text::new("theory: two choices", "理论：随机二选一"),
            |_, load| Some((1..12).map(|i| libm::pow(load, f64::from((1 << i) - 2))).sum())),
        theory_of(ROUND_ROBIN, Text::new("theory: round robin", "理论：轮询"),
            |_, load| Some(formulas::round_robin_response(SERVERS as f64, load))),
        wrong(Text::new("two choices halve the time", "随机二选一使时间减半"), |_, load| Some(0.5 / (1.0 - load))),
    ],
};

#[rustfmt::skip]
const BLACK_HOLE: Experiment = Experiment {
    id: "lb-black-hole", title: Text::new("The pull of quick errors", "快速出错的吸引力"),
    x: UTILISATION,
    y: axis(Text::new("share of the broken server", "故障服务器所占份额"), ""),
    params: &BLACK_HOLE_PARAMS,
    points: |params| points(params, &[0.1, 0.3, 0.5, 0.6, 0.7, 0.9], &[0.2, 0.4, 0.8]),
    series: |_| first_policies(4),
    trial: |params, series, load, seed| sites::black_hole(POLICIES[series], nodes(params), load, seed),
    summary: Summary::Mean, trials: 20,
    theory: &[
        theory_of(LEAST, Text::new("theory: least connections", "理论：最少连接"),
            |params, load| Some(formulas::black_hole_share(nodes(params), load))),
        wrong(Text::new("least connections is even too", "最少连接也会均分"),
            |params, _| Some(1.0 / f64::from(nodes(params)))),
    ],
};

const STALE_LOAD: f64 = 0.9;
/// The response time of random choices at `STALE_LOAD`: 1 / (1 - 0.9).
const RANDOM_RESPONSE: f64 = 10.0;
/// The response time of least connections at `STALE_LOAD`, if it knows the true loads.
const FRESH_LEAST_RESPONSE: f64 = 1.9;

#[rustfmt::skip]
const STALE: Experiment = Experiment {
    id: "lb-stale", title: Text::new("Old load reports", "过时的负载报告"),
    x: axis(Text::new("report interval / work time", "报告间隔 / 处理时间"), ""), y: RESPONSE,
    params: &sweep::PARAMS,
    points: |params| points(params, &[0.0, 1.0, 5.0, 10.0, 20.0, 50.0], &[2.0, 3.0, 15.0, 30.0, 40.0]),
    series: |_| first_policies(3),
    trial: |_, series, period, seed| queues::response(POLICIES[series], SERVERS, STALE_LOAD, period, seed),
    summary: Summary::Mean, trials: 8,
    theory: &[
        theory_of(RANDOM, Text::new("theory: random", "理论：随机"), |_, _| Some(RANDOM_RESPONSE)),
        wrong(Text::new("old reports are just as good", "旧报告与新报告一样好"), |_, _| Some(FRESH_LEAST_RESPONSE)),
    ],
};

// The series of `DETECT`. The first two use round robin.
const PROBES_ONLY: usize = 0;
const WITH_PASSIVE_CHECK: usize = 1;
const WITH_LEAST: usize = 2;

#[rustfmt::skip]
const DETECT: Experiment = Experiment {
    id: "lb-detect", title: Text::new("The cost of a crash", "一次崩溃的代价"),
    x: axis(Text::new("probe interval I", "探测间隔 I"), "s"),
    y: axis(Text::new("lost requests", "丢失的请求"), ""),
    params: &sweep::PARAMS,
    points: |params| points(params, &[0.5, 1.0, 2.0, 5.0, 10.0], &[1.5, 3.0, 4.0, 7.5]),
    series: |_| lines(&TINTS, [
        policy_name(Policy::RoundRobin).clone(),
        Text::new("round robin with the passive check", "轮询加被动检查"),
        policy_name(Policy::Least).clone(),
    ]),
    trial: |_, series, interval_s, seed| {
        let policy = if series == WITH_LEAST { Policy::Least } else { Policy::RoundRobin };
        sites::lost(policy, series == WITH_PASSIVE_CHECK, interval_s, seed)
    },
    summary: Summary::Mean, trials: 30,
    theory: &[
        // The server gets 4 requests a second. Three failed probes take 2.5 intervals on average, plus a 1 s timeout.
        // About one more request is already at the server when it crashes.
        theory_of(PROBES_ONLY, Text::new("theory: round robin", "理论：轮询"),
            |_, interval_s| Some(4.0 * (2.5 * interval_s + 1.0) + 1.0)),
        wrong(Text::new("only one interval is lost", "只失败一个间隔"), |_, interval_s| Some(4.0 * interval_s)),
    ],
};

// The series of `PANIC`.
const NO_PANIC: usize = 0;
const PANIC_WORKING: usize = 1;
const PANIC_CRASHED: usize = 2;
/// With more than this share of servers marked down, a balancer in panic mode ignores its checks and uses them all.
const PANIC_ABOVE: f64 = 0.5;

#[rustfmt::skip]
const PANIC: Experiment = Experiment {
    id: "lb-panic", title: Text::new("Panic mode is a bet", "恐慌模式是一场赌博"),
    x: axis(Text::new("share u of servers marked down", "下线服务器的比例 u"), ""),
    y: axis(Text::new("share of successes", "成功率"), ""),
    params: &sweep::PARAMS,
    points: |params| points(params, &[0.1, 0.3, 0.5, 0.6, 0.7, 0.9], &[0.2, 0.4, 0.8]),
    series: |_| lines(&TINTS, [
        Text::new("no panic mode", "无恐慌模式"),
        Text::new("panic mode, servers work", "恐慌模式，服务器正常"),
        Text::new("panic mode, servers crashed", "恐慌模式，服务器已崩溃"),
    ]),
    trial: |_, series, down, seed| sites::successes(series != NO_PANIC, series == PANIC_CRASHED, down, seed),
    summary: Summary::Mean, trials: 20,
    theory: &[
        theory_of(NO_PANIC, Text::new("the rest carry all the load", "其余服务器承担全部负载"),
            |_, down| Some(formulas::admitted(down))),
        theory_of(PANIC_WORKING, Text::new("all servers share the load", "所有服务器分担负载"),
            |_, down| (down > PANIC_ABOVE).then(|| formulas::admitted(0.0))),
        theory_of(PANIC_CRASHED, Text::new("only running servers answer", "只有未崩溃的服务器答复"),
            |_, down| (down > PANIC_ABOVE).then_some(1.0 - down)),
        wrong(Text::new("one healthy server is enough", "一台健康的服务器就够了"), |_, _| Some(1.0)),
    ],
};

#[rustfmt::skip]
const HARMONIC: Experiment = Experiment {
    id: "lb-harmonic", title: Text::new("More servers, faster answers?", "服务器越多，响应越快？"),
    x: axis(Text::new("servers n", "服务器数 n"), ""),
    y: axis(Text::new("response time", "响应时间"), "ms"),
    params: &sweep::PARAMS,
    points: |params| points(params, &[1.0, 2.0, 3.0, 6.0, 10.0, 20.0], &[4.0, 8.0, 15.0]),
    series: |_| first_policies(1),
    trial: |_, _, servers, seed| sites::response_ms(servers as u16, seed),
    summary: Summary::Mean, trials: 20,
    theory: &[
        theory_of(RANDOM, Text::new("work and waiting", "处理加排队"),
            |_, n| Some(sites::WORK_MS / (1.0 - sites::LIGHT_LOAD / n))),
        wrong(Text::new("more servers divide the time", "服务器越多，时间成倍缩短"), |_, n| Some(sites::WORK_MS / n)),
    ],
};
