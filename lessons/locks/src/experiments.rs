//! The experiments and their formulas: pauses, lock delay, drift, split attempts, and the herd effect.
//!
//! `ttl` is the length of a lease. A lock delay keeps the lock unavailable for a while after a lease has expired. An
//! overlap is how long a holder still trusts a lease that the service has ended. `theory_of` gives the formula
//! of a measured line, and `wrong` a common misconception.

#[cfg(test)]
mod tests;
mod trials;

use engine::i18n::Text;
use engine::sim::Micros;
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{Formula, axis, lines, wrong};

pub static EXPERIMENTS: [Experiment; 6] = [PAUSE, DELAY, DRIFT, LIMIT, NOBODY, HERD];

#[rustfmt::skip]
const TTL: Param = param!("ttl_ms", 1_000..=60_000 "ms", default: 10_000,
    label: ("Lease length T", "租约时长 T"),
    help: ("The holder renews after each third.", "持有者每过三分之一就续期一次。"));
static PAUSE_PARAMS: [Param; 1] = [TTL];
#[rustfmt::skip]
static DELAY_PARAMS: [Param; 2] = [TTL, param!("write_ms", 100..=60_000 "ms", default: 5_000,
    label: ("Mean delay w of the write", "写入的平均延迟 w"),
    help: ("The delay is exponentially distributed.", "延迟服从指数分布。"))];
#[rustfmt::skip]
static DRIFT_PARAMS: [Param; 2] = [TTL, param!("latency_ms", 1..=90 "ms", default: 20,
    label: ("Message delay d", "消息延迟 d"),
    help: ("Every message takes this long.", "每条消息都耗时这么久。"))];
#[rustfmt::skip]
static NOBODY_PARAMS: [Param; 1] = [param!("servers", one of [3, 5, 7], default: 5,
    label: ("Servers N", "服务器数 N"),
    help: ("A worker needs more than half of them.", "工作节点需要得到其中半数以上的同意。"))];

/// A holder trusts only this share of its lease, to allow for drift.
const TRUSTED_SHARE: f64 = 0.99;
const PPM_PER_PERCENT: f64 = 10_000.0;

/// The colours of the first and second series.
const TINTS: [Tint; 2] = [Tint(5), Tint(3)];

/// The formula of a series.
const fn theory_of(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

// The series of an experiment that has only one.
const MEASURED: usize = 0;

fn one_line(_: &Params) -> Vec<Series> {
    lines(&TINTS, [Text::new("measured", "实测")])
}

/// The probability that an exponential span, whose mean is `share` times the lease, outlasts the lease. Renewals come
/// after each third, so the time left is uniform between 2/3 of the lease and all of it.
fn outlasts(share: f64) -> f64 {
    3.0 * share * (libm::exp(-2.0 / (3.0 * share)) - libm::exp(-1.0 / share))
}

/// The probability that no worker gets a majority, if each server grants its key to a random worker.
/// At most one worker has a majority, so the workers' binomial chances add up.
fn no_majority(servers: u16, workers: f64) -> f64 {
    // `wins` counts the outcomes in which a given worker loses only a minority of the servers. There are `ways` to
    // choose the `lost` servers, and each of them goes to any of the other workers.
    let (mut ways, mut wins) = (1.0, 0.0);
    for lost in (0..=servers / 2).map(f64::from) {
        wins += ways * libm::pow(workers - 1.0, lost);
        ways *= (f64::from(servers) - lost) / (lost + 1.0);
    }
    1.0 - workers * wins / libm::pow(workers, servers.into())
}

static PAUSE_THEORY: [Theory; 2] = [
    theory_of(MEASURED, Text::new("theory", "理论值"), |_, share| Some(outlasts(share))),
    wrong(Text::new("“Only pauses over a lease”", "“只有长于租约的暂停”"), |_, share| {
        Some(libm::exp(-1.0 / share))
    }),
];

const PAUSE: Experiment = Experiment {
    id: "lock-pause",
    title: Text::new("How often a pause costs the lease", "暂停导致租约到期的概率"),
    x: axis(Text::new("Mean pause divided by the lease, m/T", "平均暂停与租约时长之比 m/T"), ""),
    y: axis(Text::new("Share of expired leases", "租约到期的比例"), ""),
    params: &PAUSE_PARAMS,
    points: |_| vec![0.1, 0.2, 0.25, 0.35, 0.5, 0.75, 1.0, 1.5, 2.0],
    series: one_line,
    trial: |params, _, share, seed| {
        trials::pause_costs_lease(params.ms(&PAUSE_PARAMS, "ttl_ms"), share, seed).map(f64::from)
    },
    summary: Summary::Share,
    theory: &PAUSE_THEORY,
    trials: 1_000,
};

static DELAY_THEORY: [Theory; 2] = [
    theory_of(MEASURED, Text::new("theory", "理论值"), |params, delay_s| {
        let [ttl, mean] = ["ttl_ms", "write_ms"].map(|key| params.get(&DELAY_PARAMS, key) as f64);
        // The write must outlast the lease and then the lock delay. Its delay is memoryless, so the chances multiply.
        Some(libm::exp(-1_000.0 * delay_s / mean) * outlasts(mean / ttl))
    }),
    wrong(Text::new("“A lock delay is safe”", "“有锁延迟就安全”"), |_, delay_s| {
        (delay_s > 0.0).then_some(0.0)
    }),
];

const DELAY: Experiment = Experiment {
    id: "lock-delay",
    title: Text::new("The effect of a lock delay", "锁延迟的效果"),
    x: axis(Text::new("Lock delay D", "锁延迟 D"), "s"),
    y: axis(Text::new("Share of late writes", "写入迟到的比例"), ""),
    params: &DELAY_PARAMS,
    points: |_| vec![0.0, 1.0, 3.0, 5.0, 7.0, 10.0, 15.0, 20.0, 30.0],
    series: one_line,
    trial: |params, _, delay_s, seed| {
        let [ttl, mean] = ["ttl_ms", "write_ms"].map(|key| params.ms(&DELAY_PARAMS, key));
        trials::write_is_late(ttl, Micros((delay_s * 1e6) as u64), mean, seed).map(f64::from)
    },
    summary: Summary::Share,
    theory: &DELAY_THEORY,
    trials: 1_000,
};

static DRIFT_THEORY: [Theory; 2] = [
    theory_of(MEASURED, Text::new("theory", "理论值"), |params, percent| {
        let [ttl, delay] = ["ttl_ms", "latency_ms"].map(|key| params.get(&DRIFT_PARAMS, key) as f64);
        // The service starts counting one delay after the holder, on its fast clock.
        Some(TRUSTED_SHARE * ttl - delay - ttl / (1.0 + percent / 100.0))
    }),
    wrong(Text::new("“Any drift overlaps”", "“有漂移就重叠”"), |params, percent| {
        Some(params.get(&DRIFT_PARAMS, "ttl_ms") as f64 * percent / 100.0)
    }),
];

const DRIFT: Experiment = Experiment {
    id: "lock-drift",
    title: Text::new("How much drift a lease tolerates", "租约能容忍多大的漂移"),
    x: axis(Text::new("Drift ρ of the service's clock", "锁服务的时钟漂移 ρ"), "%"),
    y: axis(Text::new("Overlap", "重叠时间"), "ms"),
    params: &DRIFT_PARAMS,
    // With the default settings, the overlap begins between 1.21 % and 1.22 %.
    points: |_| vec![0.0, 0.5, 1.0, 1.21, 1.22, 1.5, 2.0, 3.0, 4.0, 5.0],
    series: one_line,
    trial: |params, _, percent, seed| {
        let [ttl, delay] = ["ttl_ms", "latency_ms"].map(|key| params.ms(&DRIFT_PARAMS, key));
        trials::overlap(ttl, delay, libm::round(percent * PPM_PER_PERCENT) as i32, seed)
    },
    summary: Summary::Mean,
    theory: &DRIFT_THEORY,
    trials: 1,
};

const LIMIT_TTL_MS: u16 = 10_000;

static LIMIT_THEORY: [Theory; 2] = [
    theory_of(MEASURED, Text::new("theory", "理论值"), |_, delay_ms| {
        let ttl = f64::from(LIMIT_TTL_MS);
        // The drift, in parts per million, at which the overlap of `DRIFT_THEORY` is zero.
        Some(libm::ceil(1e6 * (ttl / (TRUSTED_SHARE * ttl - delay_ms) - 1.0)))
    }),
    wrong(Text::new("“The limit is 1 %”", "“上限就是 1%”"), |_, _| Some(PPM_PER_PERCENT)),
];

const LIMIT: Experiment = Experiment {
    id: "lock-drift-limit",
    title: Text::new("The drift limit of a lease", "租约的漂移上限"),
    x: axis(Text::new("Message delay d", "消息延迟 d"), "ms"),
    y: axis(Text::new("Smallest drift with an overlap", "出现重叠的最小漂移"), "ppm"),
    params: &[],
    points: |_| vec![1.0, 5.0, 10.0, 20.0, 30.0, 50.0, 70.0, 90.0],
    series: one_line,
    trial: |_, _, delay_ms, seed| {
        let [ttl, delay] = [LIMIT_TTL_MS.into(), delay_ms as u64].map(Micros::from_ms);
        trials::drift_limit(ttl, delay, seed).map(f64::from)
    },
    summary: Summary::Mean,
    theory: &LIMIT_THEORY,
    trials: 1,
};

static NOBODY_THEORY: [Theory; 2] = [
    theory_of(MEASURED, Text::new("theory", "理论值"), |params, workers| {
        Some(no_majority(params.count(&NOBODY_PARAMS, "servers"), workers))
    }),
    wrong(Text::new("“Somebody always wins”", "“总有胜者”"), |_, _| Some(0.0)),
];

const NOBODY: Experiment = Experiment {
    id: "redlock-nobody",
    title: Text::new("How often nobody wins Redlock", "Redlock 无人胜出的概率"),
    x: axis(Text::new("Competing workers k", "竞争的工作节点数 k"), ""),
    y: axis(Text::new("Share of rounds without a winner", "无人胜出的比例"), ""),
    params: &NOBODY_PARAMS,
    points: |_| (1..=8).map(f64::from).collect(),
    series: one_line,
    trial: |params, _, workers, seed| {
        trials::nobody_wins(params.count(&NOBODY_PARAMS, "servers"), workers as u16, seed).map(f64::from)
    },
    summary: Summary::Share,
    theory: &NOBODY_THEORY,
    trials: 1_000,
};

// The series of `HERD`.
const WATCH_PREDECESSOR: usize = 0;
const WATCH_HOLDER: usize = 1;

static HERD_THEORY: [Theory; 2] = [
    theory_of(WATCH_PREDECESSOR, Text::new("theory: one is woken", "理论：唤醒一个"), |_, n| Some(n - 1.0)),
    theory_of(WATCH_HOLDER, Text::new("theory: all are woken", "理论：全部唤醒"), |_, n| {
        Some(n * (n - 1.0) / 2.0)
    }),
];

const HERD: Experiment = Experiment {
    id: "lock-herd",
    title: Text::new("The cost of the herd effect", "惊群效应的代价"),
    x: axis(Text::new("Workers in the queue, n", "排队的工作节点数 n"), ""),
    y: axis(Text::new("Notifications", "通知次数"), ""),
    params: &[],
    points: |_| vec![2.0, 3.0, 5.0, 7.0, 10.0, 15.0, 20.0],
    series: |_| {
        lines(
            &TINTS,
            [Text::new("watching the predecessor", "监视前驱"), Text::new("watching the holder", "监视持有者")],
        )
    },
    trial: |_, series, workers, seed| Some(trials::watch_events(series == WATCH_HOLDER, workers as u16, seed).into()),
    summary: Summary::Mean,
    theory: &HERD_THEORY,
    trials: 1,
};
