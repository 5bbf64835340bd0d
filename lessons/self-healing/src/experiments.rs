//! Experiments on restart storms, wrongly killed workers, backoff and the restart limits of supervisors. Most draw the
//! right formula and a common mistake beside the measurements. `trials.rs` has the runs.
//!
//! The kubelet kills a worker that misses `threshold` probes in a row, or its startup deadline. Each start needs one
//! job of a database, which runs `lanes` jobs at a time, so many simultaneous starts can make each other late. A
//! supervisor gives up when it would exceed `max_r` restarts within its window.
//!
//! A `trial` takes the parameters, the index of the series, the value on the horizontal axis, and a seed.

use super::trials::{self, seconds};
use crate::protocol::Healing;
use engine::i18n::Text;
use engine::sim::Micros;
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{Formula, axis, lines, log_axis, wrong};
use libm::{exp, pow};

const WORKERS_MAX: u64 = 30;

/// The colours of the series, in order.
const TINTS: [Tint; 3] = [Tint(5), Tint(1), Tint(3)];

/// The first series of each experiment that is not about a herd.
const MEASURED: usize = 0;
// The series of the experiments on a herd: many workers that start at once.
const IMMEDIATE_RESTARTS: usize = 0;
const WITH_BACKOFF: usize = 1;
const LIMITED_STARTS: usize = 2;

#[rustfmt::skip]
static PAUSE: [Param; 2] = [
    param!("threshold", 1..=10, default: 3,
        label: ("Failure threshold k", "失败阈值 k"),
        help: ("Missed probes in a row before a kill.", "终止之前连续失败的探测次数。")),
    param!("period_ms", 1000..=30000 "ms", default: 10000,
        label: ("Probe period P", "探测周期 P"),
        help: ("The time between two probes.", "两次探测的间隔。")),
];
#[rustfmt::skip]
static LOSS: [Param; 1] = [
    param!("threshold", 1..=3, default: 3,
        label: ("Failure threshold k", "失败阈值 k"),
        help: ("Missed probes in a row before a kill.", "终止之前连续失败的探测次数。")),
];
#[rustfmt::skip]
static BACKOFF: [Param; 2] = [
    param!("base_ms", 100..=10000 "ms", default: 1000,
        label: ("First pause b", "初始退避 b"),
        help: ("Each further failure doubles it.", "每多失败一次就加倍。")),
    param!("cap_ms", 1000..=300000 "ms", default: 30000,
        label: ("Longest pause", "退避上限"),
        help: ("Doubling stops here.", "加倍到此为止。")),
];
#[rustfmt::skip]
static RUN: [Param; 1] = [
    param!("run_s", 1..=60 "s", default: 10,
        label: ("Running time r", "运行时长 r"),
        help: ("The time from each start to the next crash.", "每次从启动到崩溃的时间。")),
];
#[rustfmt::skip]
static WINDOW: [Param; 1] = [
    param!("max_t_s", 1..=60 "s", default: 5,
        label: ("Restart window T", "重启窗口 T"),
        help: ("One restart is allowed within it.", "窗口内允许重启一次。")),
];
#[rustfmt::skip]
static HERD: [Param; 3] = [
    param!("startup_ms", 2000..=60000 "ms", default: 4900,
        label: ("Startup deadline F", "启动期限 F"),
        help: ("A slower start is killed.", "启动超过期限即被终止。")),
    param!("work_ms", 10..=1500 "ms", default: 500,
        label: ("Work per start w", "每次查询耗时 w"),
        help: ("The duration of one database job.", "数据库处理一次查询的时间。")),
    param!("lanes", 1..=4, default: 1,
        label: ("Concurrent jobs c", "数据库并发数 c"),
        help: ("Further jobs wait in a queue.", "其余查询排队等待。")),
];
#[rustfmt::skip]
static LEVELS: [Param; 1] = [
    param!("levels", 1..=3, default: 2,
        label: ("Levels d", "层数 d"),
        help: ("The number of supervisors above the worker.", "工作进程之上的监督者个数。")),
];

/// The curve of the correct formula for a series.
const fn right(series: usize, en: &'static str, zh: &'static str, value: Formula) -> Theory {
    Theory { label: Text::new(en, zh), tint: TINTS[series], about: Some(series), value }
}

fn measured(_: &Params) -> Vec<Series> {
    lines(&TINTS, [Text::new("measured", "实测")])
}

/// The threshold, the chance that a pause meets a probe, and the chance that it lasts for another period.
fn pause_odds(params: &Params, mean_s: f64) -> (f64, f64, f64) {
    let chosen = params.of(&PAUSE);
    let ratio = seconds(chosen.ms("period_ms")) / mean_s;
    // Pauses are exponential, and begin at a random point between two probes.
    let outlasts_period = exp(-ratio);
    let meets_probe = (1.0 - outlasts_period) / ratio;
    (chosen.count("threshold").into(), meets_probe, outlasts_period)
}

/// The chance that `threshold` given probes all fail.
fn all_fail(params: &Params, percent: f64) -> f64 {
    pow(percent / 100.0, params.count(&LOSS, "threshold").into())
}

/// The number of restarts whose running times and pauses add up to at most `until_s`.
fn restarts(params: &Params, until_s: f64) -> Option<f64> {
    let chosen = params.of(&BACKOFF);
    let (mut pause, cap) = (chosen.ms("base_ms"), chosen.ms("cap_ms"));
    let running_time = Micros::from_s(1);
    let (mut count, mut at) = (0.0, running_time);
    while seconds(at) <= until_s {
        count += 1.0;
        at += running_time + pause.min(cap);
        pause += pause;
    }
    Some(count)
}

/// The mean time until two exits fall within one window, if exits come at random, `mean_s` apart on average.
fn give_up_s(window_s: f64, mean_s: f64) -> Option<f64> {
    let short_gap_chance = 1.0 - exp(-window_s / mean_s);
    let mean_exits = 1.0 + 1.0 / short_gap_chance;
    Some(mean_s * mean_exits)
}

/// A kubelet that restarts at once, with backoff, or with backoff and as many concurrent starts as can meet the
/// deadline.
fn herd(params: &Params, series: usize, workers: u16) -> Healing {
    let chosen = params.of(&HERD);
    let mut healing = trials::probed(workers);
    let probing = &mut healing.probing;
    probing.startup = chosen.ms("startup_ms");
    probing.work = chosen.ms("work_ms");
    probing.lanes = chosen.count("lanes") as u8;
    // A job that ends exactly at the deadline is too late.
    let starts_in_time = u64::from(probing.lanes) * ((probing.startup.0 - 1) / probing.work.0);
    match series {
        IMMEDIATE_RESTARTS => probing.backoff.base = Micros::ZERO,
        WITH_BACKOFF => {}
        _ => probing.max_starting = starts_in_time.min(WORKERS_MAX) as u8,
    }
    healing
}

fn herd_series(_: &Params) -> Vec<Series> {
    lines(
        &TINTS,
        [
            Text::new("immediate restarts", "立即重启"),
            Text::new("backoff", "退避"),
            Text::new("limited starts", "限制同时启动数"),
        ],
    )
}

fn herd_sizes(_: &Params) -> Vec<f64> {
    (7..=30).map(f64::from).collect()
}

/// The startup jobs for each of the database's lanes.
fn rounds(params: &Params, workers: f64) -> f64 {
    workers / f64::from(params.count(&HERD, "lanes"))
}

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 9] = [
    Experiment {
        id: "heal-thundering",
        title: Text::new("When a restart storm never ends", "重启风暴何时永不停息"),
        x: axis(Text::new("Workers n", "工作进程数 n"), ""),
        y: log_axis(Text::new("Time until all run (300 at most)", "全部恢复的用时（至多 300）"), "s"),
        params: &HERD,
        points: herd_sizes,
        series: herd_series,
        trial: |params, series, n, _| {
            let (took, _, _) = trials::redeploy(herd(params, series, n as u16));
            Some(seconds(took))
        },
        summary: Summary::Mean,
        theory: &[
            right(LIMITED_STARTS, "no work is wasted", "没有无用功", |params, n| {
                Some(libm::ceil(rounds(params, n)) * seconds(params.ms(&HERD, "work_ms")))
            }),
            wrong(Text::new("“Always as fast as the jobs”", "“查询做完就恢复”"), |params, n| {
                Some(rounds(params, n) * seconds(params.ms(&HERD, "work_ms")))
            }),
        ],
        trials: 1,
    },
    Experiment {
        id: "heal-kills",
        title: Text::new("Kills in a restart storm", "重启风暴中的终止次数"),
        x: axis(Text::new("Workers n", "工作进程数 n"), ""),
        y: axis(Text::new("Kills", "终止次数"), ""),
        params: &HERD,
        points: herd_sizes,
        series: herd_series,
        trial: |params, series, n, _| {
            let (_, kills, _) = trials::redeploy(herd(params, series, n as u16));
            Some(kills.into())
        },
        summary: Summary::Mean,
        theory: &[right(LIMITED_STARTS, "no kills", "没有终止", |_, _| Some(0.0))],
        trials: 1,
    },
    Experiment {
        id: "heal-slow-spell",
        title: Text::new("How often a pause gets a worker killed", "一次停顿导致误杀的概率"),
        x: axis(Text::new("Mean pause m", "平均停顿 m"), "s"),
        y: axis(Text::new("Share killed", "被终止的比例"), ""),
        params: &PAUSE,
        points: |_| (1..=12).map(|k| f64::from(5 * k)).collect(),
        series: measured,
        trial: |params, _, mean_s, seed| {
            let threshold = params.count(&PAUSE, "threshold") as u8;
            Some(trials::pause_kills(threshold, params.ms(&PAUSE, "period_ms"), mean_s, seed).into())
        },
        summary: Summary::Share,
        theory: &[
            right(MEASURED, "theory", "理论值", |params, mean_s| {
                let (threshold, first_miss, next_miss) = pause_odds(params, mean_s);
                Some(first_miss * pow(next_miss, threshold - 1.0))
            }),
            wrong(Text::new("“Misses are independent”", "“各次失败相互独立”"), |params, mean_s| {
                let (threshold, first_miss, _) = pause_odds(params, mean_s);
                Some(pow(first_miss, threshold))
            }),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "heal-independent",
        title: Text::new("How soon message loss gets a worker killed", "丢包多久会导致误杀"),
        x: axis(Text::new("Probes that fail, q", "探测失败率 q"), "%"),
        y: log_axis(Text::new("Probes until the kill", "终止前的探测次数"), ""),
        params: &LOSS,
        points: |_| vec![10.0, 15.0, 20.0, 30.0, 40.0, 50.0, 60.0, 70.0, 80.0],
        series: measured,
        trial: |params, _, percent, seed| {
            Some(trials::probes_until_kill(params.count(&LOSS, "threshold") as u8, percent / 100.0, seed))
        },
        summary: Summary::Mean,
        theory: &[
            right(MEASURED, "theory", "理论值", |params, percent| {
                // The expected number of tries until `threshold` failures in a row.
                Some((1.0 / all_fail(params, percent) - 1.0) / (1.0 - percent / 100.0))
            }),
            wrong(Text::new("“A broken streak is free”", "“中断的连败不算数”"), |params, percent| {
                Some(1.0 / all_fail(params, percent))
            }),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "heal-backoff",
        title: Text::new("How many restarts backoff allows", "退避允许多少次重启"),
        x: log_axis(Text::new("Time t", "时间 t"), "s"),
        y: log_axis(Text::new("Restarts", "重启次数"), ""),
        params: &BACKOFF,
        points: |_| vec![2.0, 5.0, 10.0, 20.0, 40.0, 60.0, 120.0, 300.0],
        series: |_| lines(&TINTS, [Text::new("backoff", "退避"), Text::new("immediate restarts", "立即重启")]),
        trial: |params, series, until_s, _| {
            let base = if series == MEASURED { params.ms(&BACKOFF, "base_ms") } else { Micros::ZERO };
            Some(trials::restarts_within(base, params.ms(&BACKOFF, "cap_ms"), Micros::from_s(until_s as u64)).into())
        },
        summary: Summary::Mean,
        theory: &[
            right(MEASURED, "sum of the pauses", "退避时间求和", restarts),
            wrong(Text::new("“Pauses never grow”", "“等待时间不变”"), |params, until_s| {
                Some(until_s / seconds(params.ms(&BACKOFF, "base_ms")))
            }),
        ],
        trials: 1,
    },
    Experiment {
        id: "heal-kubernetes",
        title: Text::new("Restart times with Kubernetes' backoff", "Kubernetes 退避下的重启时刻"),
        x: axis(Text::new("Restart number j", "重启序号 j"), ""),
        y: axis(Text::new("Time of the restart", "重启时刻"), "s"),
        params: &RUN,
        points: |_| (1..=8).map(f64::from).collect(),
        series: measured,
        trial: |params, _, restart, _| {
            Some(trials::restart_time(Micros::from_s(params.number(&RUN, "run_s")), restart as u32))
        },
        summary: Summary::Mean,
        theory: &[
            right(MEASURED, "sum of the runs and pauses", "运行与退避时间求和", |params, restart| {
                let run = f64::from(params.count(&RUN, "run_s"));
                // The first restart is immediate. The pauses are then 10 s, 20 s, 40 s, … up to 300 s.
                let pause_s = |i: u32| (5.0 * pow(2.0, i.into())).min(300.0);
                Some(run + (1..restart as u32).map(|i| run + pause_s(i)).sum::<f64>())
            }),
            wrong(Text::new("“Every pause lasts 10 s”", "“每次都等 10 s”"), |params, restart| {
                Some(restart * f64::from(params.count(&RUN, "run_s") + 10) - 10.0)
            }),
        ],
        trials: 1,
    },
    Experiment {
        id: "heal-give-up",
        title: Text::new("How soon a supervisor gives up", "监督者多久会放弃"),
        x: axis(Text::new("Mean time between exits, m", "平均退出间隔 m"), "s"),
        y: axis(Text::new("Time until it gives up", "放弃前的时间"), "s"),
        params: &WINDOW,
        points: |_| vec![2.0, 5.0, 10.0, 20.0, 30.0, 45.0, 60.0],
        series: measured,
        trial: |params, _, mean_s, seed| {
            let (max_r, window) = (1, Micros::from_s(params.number(&WINDOW, "max_t_s")));
            Some(trials::time_to_give_up(max_r, window, mean_s, seed))
        },
        summary: Summary::Mean,
        theory: &[
            right(MEASURED, "theory", "理论值", |params, mean_s| {
                give_up_s(params.count(&WINDOW, "max_t_s").into(), mean_s)
            }),
            wrong(Text::new("“At the second exit”", "“第二次退出时”"), |_, mean_s| Some(2.0 * mean_s)),
        ],
        trials: 1_000,
    },
    Experiment {
        id: "heal-same-ratio",
        title: Text::new("The same ratio with a longer window", "比值相同，窗口更长"),
        x: axis(Text::new("Restarts R allowed in 6·R seconds", "6·R 秒内允许的重启次数 R"), ""),
        y: axis(Text::new("Time until it gives up", "放弃前的时间"), "s"),
        params: &[],
        points: |_| (1..=10).map(f64::from).collect(),
        series: measured,
        trial: |_, _, max_r, seed| {
            let (window, mean_s) = (Micros::from_s(6 * max_r as u64), 6.0);
            Some(trials::time_to_give_up(max_r as u16, window, mean_s, seed))
        },
        summary: Summary::Mean,
        // The mistake takes the result for one restart in 6 s to hold for every R.
        theory: &[wrong(Text::new("“Only the ratio counts”", "“只有比值重要”"), |_, _| give_up_s(6.0, 6.0))],
        trials: 1_000,
    },
    Experiment {
        id: "heal-levels",
        title: Text::new("Restarts multiply through the levels", "重启次数逐层相乘"),
        x: axis(Text::new("Restarts allowed, R", "允许的重启次数 R"), ""),
        y: axis(Text::new("Starts of the worker", "工作进程的启动次数"), ""),
        params: &LEVELS,
        points: |_| (0..=8).map(f64::from).collect(),
        series: measured,
        trial: |params, _, max_r, _| Some(trials::starts_below(params.count(&LEVELS, "levels"), max_r as u16).into()),
        summary: Summary::Mean,
        theory: &[
            right(MEASURED, "theory", "理论值", |params, max_r| {
                Some(pow(max_r + 1.0, params.count(&LEVELS, "levels").into()))
            }),
            wrong(Text::new("“Only restarts multiply”", "“只有重启次数相乘”"), |params, max_r| {
                Some(pow(max_r, params.count(&LEVELS, "levels").into()))
            }),
        ],
        trials: 1,
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks a known value against the trials, within three standard errors, and against the formula. Returns whether
    /// the trials refute the mistake.
    fn check(id: &str, settings: &[(&str, i64)], x: f64, known: f64) -> bool {
        let trials = testkit::Trials::named(&EXPERIMENTS, id, settings);
        let sample = trials.sample_of_ended(MEASURED, x, trials.experiment.trials);
        let testkit::Trials { experiment, params } = trials;
        // A 95 % confidence interval is 3.92 standard errors wide.
        let fits = |value: f64| (sample.value - value).abs() <= 3.0 * (sample.high - sample.low) / 3.92;
        assert!(fits(known), "{id} {settings:?} at {x}: {sample:?}");
        let (mistake, formulas) = experiment.theory.split_last().unwrap();
        for formula in formulas {
            let value = (formula.value)(&params, x).unwrap();
            assert!((value / known - 1.0).abs() < 0.005, "{id} at {x}: {value}");
        }
        !fits((mistake.value)(&params, x).unwrap())
    }

    #[test]
    fn one_pause_spans_several_probes() {
        for (mean_s, one, three) in
            [(5.0, 0.4323, 0.0079), (10.0, 0.6321, 0.0855), (20.0, 0.7869, 0.2895), (60.0, 0.9211, 0.66)]
        {
            check("heal-slow-spell", &[("threshold", 1)], mean_s, one);
            assert!(check("heal-slow-spell", &[], mean_s, three));
        }
        check("heal-slow-spell", &[("threshold", 1)], 30.0, 0.8504);
    }

    #[test]
    fn independent_losses_kill_sooner_or_later() {
        for (percent, means) in [(10.0, [10.0, 110.0, 1110.0]), (20.0, [5.0, 30.0, 155.0]), (50.0, [2.0, 6.0, 14.0])] {
            for (threshold, mean) in (1..).zip(means) {
                let refutes = check("heal-independent", &[("threshold", threshold)], percent, mean);
                assert!(refutes || percent < 50.0 || threshold == 1);
            }
        }
    }

    #[test]
    fn backoff_allows_few_restarts() {
        for (until_s, count) in [(10_u32, 3.0), (60, 6.0), (300, 14.0)] {
            assert!(check("heal-backoff", &[], until_s.into(), count));
            assert_eq!(trials::restarts_within(Micros::ZERO, Micros::MAX, Micros::from_s(until_s.into())), until_s);
        }
    }

    #[test]
    fn kubernetes_restarts_at_once_and_then_doubles_its_pauses_up_to_five_minutes() {
        for (restart, at_s) in (1..).zip([10.0, 30.0, 60.0, 110.0, 200.0, 370.0, 680.0]) {
            assert_eq!(check("heal-kubernetes", &[], restart.into(), at_s), restart > 2);
        }
        check("heal-kubernetes", &[("run_s", 60)], 8.0, 1_390.0);
    }

    #[test]
    fn giving_up_depends_on_the_window_and_not_only_on_the_ratio() {
        for (mean_s, known) in [(5.0, 12.9), (20.0, 110.4), (60.0, 810.4)] {
            assert!(check("heal-give-up", &[], mean_s, known));
        }
        let refuted =
            [(1.0, 15.5), (5.0, 46.6), (10.0, 86.5)].map(|(max_r, known)| check("heal-same-ratio", &[], max_r, known));
        assert_eq!(refuted, [false, true, true]);
    }

    #[test]
    fn levels_multiply_starts() {
        for (max_r, levels, starts) in [(1.0, 2, 4.0), (3.0, 2, 16.0), (3.0, 3, 64.0)] {
            assert!(check("heal-levels", &[("levels", levels)], max_r, starts));
        }
    }

    #[test]
    fn only_a_limit_prevents_all_kills() {
        for (series, workers, kills) in
            [(IMMEDIATE_RESTARTS, 19.0, 610.0), (WITH_BACKOFF, 30.0, 162.0), (LIMITED_STARTS, 30.0, 0.0)]
        {
            testkit::gives(&EXPERIMENTS[1], &[], (series, 1), &[(workers, kills, 0.0)]);
        }
    }

    #[test]
    fn a_herd_of_nineteen_never_recovers_without_a_brake() {
        let params = Params::defaults(&HERD);
        let run = |series, workers| {
            let (took, kills, up) = trials::redeploy(herd(&params, series, workers));
            (took.as_ms(), kills, up)
        };
        assert_eq!(
            [9, 12, 15, 17, 18, 19].map(|n| run(IMMEDIATE_RESTARTS, n)),
            [(4_500, 0, 9), (7_500, 3, 12), (11_500, 8, 15), (16_500, 16, 17), (21_500, 25, 18), (300_000, 610, 9)]
        );
        assert_eq!([15, 20, 30].map(|n| run(WITH_BACKOFF, n)), [(11_800, 8, 15), (30_600, 41, 20), (166_600, 162, 30)]);
        assert_eq!([20, 30].map(|n| run(LIMITED_STARTS, n)), [(10_000, 0, 20), (15_000, 0, 30)]);
        assert_eq!((EXPERIMENTS[0].theory[0].value)(&params, 30.0), Some(15.0));
        let patient = params.with(&HERD, "startup_ms", 15_000).unwrap();
        assert_eq!(trials::redeploy(herd(&patient, IMMEDIATE_RESTARTS, 19)), (Micros::from_ms(9_500), 0, 19));
    }
}
