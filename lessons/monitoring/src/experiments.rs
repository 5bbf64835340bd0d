//! Experiments on the monitor: which short outages it detects, how quickly error budget alerts fire and clear, and
//! how early it warns of a full disk.
//!
//! The monitor samples each node once a *round* (`SCRAPE_EVERY`). A *burn alert* fires while the share of failed
//! requests exceeds a limit in both a long and a short window. There are two: a fast one, and a slow one with longer
//! windows and a lower limit. The *lead* of a disk warning is the time from the warning until the disk is full.
//!
//! A `Theory` is a formula that is drawn beside the series it is `about`. One about no series is a common mistake.

#[cfg(test)]
mod known;
mod noise;
mod real;

use super::setup::GUARD;
use crate::parts::HONEST;
use crate::protocol::{Alert, Disks, GUARD_PPM, HOUR, Monitoring, Note, Rule, SCRAPE_EVERY, TREND, Variant};
use engine::i18n::Text;
use engine::sim::{
    Input, Latency, Lie, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Random, Record, Sink, What,
    World, WorldConfig,
};
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{self};

/// The one server of a trial.
const SERVER: NodeId = NodeId(0);
/// The latency of every message.
const DELAY: Micros = Micros::from_ms(12);
/// The earliest start of a trial's fault. The monitor has enough samples by then.
const BEGIN: Micros = Micros::from_s(3);
/// The id of the random stream that chooses when the fault starts. Nodes and links use lower ids.
const BEGIN_STREAM: u64 = 1 << 33;
/// How long after an outage a trial still waits for an alert.
const ALERT_WAIT: Micros = Micros::from_s(3);
const PPM_PER_PERCENT: f64 = 1e4;
/// How much of a disk is free when the fixed limit warns.
const FREE_AT_LIMIT_PERCENT: f64 = 10.0;

// Indexes into `Monitoring::rules`.
const FAST_RULE: usize = 0;
const SLOW_RULE: usize = 1;

// The series of the experiment on short outages, by what detects the outage.
const BY_PROBES: usize = 0;
const BY_USERS: usize = 1;

// The series of an experiment that has only one.
const MEASURED: usize = 0;

// The series of the experiment on when an alert clears.
const LONG_WINDOW: usize = 0;
const BOTH_WINDOWS: usize = 1;

// The series of the experiment on disk warnings.
const BY_TREND: usize = 0;
const BY_LIMIT: usize = 1;

/// The alert that a trial watches for, and when it fired and cleared.
struct AlertTimes {
    alert: Alert,
    fires_at: Option<Micros>,
    ends_at: Option<Micros>,
}

impl Sink<Monitoring> for AlertTimes {
    fn record(&mut self, record: Record<Monitoring>) {
        let What::Noted { note, .. } = record.what else {
            return;
        };
        match note {
            Note::Fires { alert } if alert == self.alert => {
                self.fires_at = self.fires_at.or(Some(record.at));
            }
            Note::Resolved { alert } if alert == self.alert => {
                self.ends_at = self.ends_at.or(Some(record.at));
            }
            _ => {}
        }
    }
}

/// A world with one server, and an observer that watches it for an alert.
struct Trial {
    world: World<Monitoring>,
    times: AlertTimes,
}

impl Trial {
    fn new(monitoring: Monitoring, alert: Alert, seed: u64) -> Self {
        let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
        Self {
            world: World::new(monitoring, WorldConfig { seed, link }),
            times: AlertTimes { alert, fires_at: None, ends_at: None },
        }
    }

    /// Runs until a time, or until `done`.
    fn run(&mut self, until: Micros, done: fn(&AlertTimes) -> bool) {
        while !done(&self.times) && self.world.next_at().is_some_and(|next| next < until) {
            self.world.step(&mut self.times);
        }
    }

    fn inject(&mut self, fault: NodeFault, at: Micros) {
        self.run(at, |_| false);
        self.world.apply(&Input::node(SERVER, fault), at, &mut self.times);
    }
}

/// A random moment between two rounds of the monitor.
fn fault_start(seed: u64) -> Micros {
    BEGIN + Random::stream(seed, BEGIN_STREAM).span(Micros::ZERO, SCRAPE_EVERY)
}

/// Takes the server down for `down_ms` milliseconds. Returns 1 if the alert of the series fires, and otherwise 0.
fn notices(series: usize, down_ms: f64, seed: u64) -> Option<f64> {
    let alert = match series {
        BY_PROBES => Alert::Silent { node: SERVER },
        _ => Alert::Errors,
    };
    let (from, down) = (fault_start(seed), Micros::from_ms(down_ms as u64));
    let mut trial = Trial::new(Monitoring::new(1), alert, seed);
    trial.inject(NodeFault::Crash, from);
    trial.inject(NodeFault::Restart, from + down);
    trial.run(from + down + ALERT_WAIT, |times| times.fires_at.is_some());
    Some(f64::from(u8::from(trial.times.fires_at.is_some())))
}

fn ms(span: Micros) -> f64 {
    span.0 as f64 / 1_000.0
}

static NOTICED_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: health checks", "理论：健康检查"),
        tint: Tint(5),
        about: Some(BY_PROBES),
        // Three probes must fail: an outage of two rounds is never noticed, and one of three always.
        value: |_, down_ms| Some((down_ms / ms(SCRAPE_EVERY) - 2.0).clamp(0.0, 1.0)),
    },
    Theory {
        label: Text::new("theory: users' numbers", "理论：用户的数据"),
        tint: Tint(3),
        about: Some(BY_USERS),
        value: |_, down_ms| {
            // Two requests must fail: the chance rises from 0 to 1 between one and two gaps between requests.
            let every = ms(Monitoring::new(1).ask_every);
            Some((down_ms / every - 1.0).clamp(0.0, 1.0))
        },
    },
    Theory {
        label: Text::new("“It sees all over 250 ms”", "“超过 250 ms 都能看到”"),
        tint: Tint(6),
        about: None,
        value: |_, down_ms| Some((down_ms / ms(SCRAPE_EVERY)).min(1.0)),
    },
];

/// A service that promises 99 %, with fifty requests a second so that shares are exact.
fn service_with_budget(variant: Variant) -> Monitoring {
    Monitoring {
        ask_every: Micros::from_ms(20),
        budget_ppm: Some(10_000),
        variants: variant.into(),
        ..Monitoring::new(1)
    }
}

/// The parameters of both experiments on burn alerts.
static BURN_PARAMS: [Param; 2] = [sweep::FINE, EAGER];
#[rustfmt::skip]
const EAGER: Param = param!("eager", flag, default: 0,
    label: ("Judge on arrival", "收到即判断"),
    help: (
        "The monitor judges a sample when it arrives, not in the next round.",
        "监控器一收到样本就作判断，不等下一轮。",
    ));

fn is_eager(params: &Params) -> bool {
    params.is_on(&BURN_PARAMS, "eager")
}

/// The maximum duration of a trial after the first failure.
const LONGEST: Micros = Micros(HOUR.0 * 6);

/// From a certain moment, the given percentage of requests fail until an alert fires. Returns how many seconds
/// that takes, and the trial at that point.
fn until_alert(params: &Params, variant: Variant, percent: f64, seed: u64) -> Option<(f64, Trial)> {
    let from = fault_start(seed);
    let monitoring = Monitoring { is_eager: is_eager(params), ..service_with_budget(variant) };
    let mut trial = Trial::new(monitoring, first_rule(percent).alert, seed);
    // `Lie(n)` makes a server fail n % of its requests.
    trial.inject(NodeFault::Lie(Lie(percent as u16)), from);
    trial.run(from + LONGEST, |times| times.fires_at.is_some());
    let took = trial.times.fires_at? - from;
    Some((took.0 as f64 / 1e6, trial))
}

/// Stops the failures as soon as the alert fires. Returns the seconds until the alert clears.
fn until_cleared(params: &Params, series: usize, percent: f64, seed: u64) -> Option<f64> {
    let variant = if series == LONG_WINDOW { Variant::OneWindow } else { Variant::None };
    let (_, mut trial) = until_alert(params, variant, percent, seed)?;
    let repaired_at = trial.times.fires_at?;
    trial.inject(NodeFault::Lie(HONEST), repaired_at);
    trial.run(repaired_at + LONGEST, |times| times.ends_at.is_some());
    Some((trial.times.ends_at? - repaired_at).0 as f64 / 1e6)
}

/// The rule that fires first at this failure rate: the slow one, if the fast one's limit is never reached.
fn first_rule(percent: f64) -> Rule {
    let is_within_fast_limit = percent * PPM_PER_PERCENT <= fast_rule().limit_ppm as f64;
    service_with_budget(Variant::None).rules()[if is_within_fast_limit { SLOW_RULE } else { FAST_RULE }]
}

/// The rule of the fast alert.
fn fast_rule() -> Rule {
    service_with_budget(Variant::None).rules()[FAST_RULE]
}

fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}

/// For how many seconds `percent` of the requests must fail until a window reaches its rule's limit.
fn until_limit(window: Micros, percent: f64) -> f64 {
    seconds(window) * (first_rule(percent).limit_ppm as f64 / PPM_PER_PERCENT) / percent
}

/// The monitor's mean delay in seconds: half a round until it takes a sample, and a round until it evaluates it.
fn lag() -> f64 {
    seconds(SCRAPE_EVERY) * 1.5
}

/// The lag of a burn alert. An eager monitor saves a whole round.
fn burn_lag(params: &Params) -> f64 {
    lag() - if is_eager(params) { seconds(SCRAPE_EVERY) } else { 0.0 }
}

static BEGIN_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, percent| match real::is_chosen(params) {
            true => Some(real::until_limit(percent) + burn_lag(params)),
            false => Some(until_limit(first_rule(percent).long, percent) + burn_lag(params)),
        },
    },
    Theory {
        label: Text::new("“It takes the whole hour”", "“要等满一小时”"),
        tint: Tint(6),
        about: None,
        value: |params, _| Some(seconds(if real::is_chosen(params) { real::HOUR } else { HOUR })),
    },
];

/// How long the fast alert goes on after failures that have just reached its limit; `None` if it never fires.
fn alert_lingers_for(window: Micros, percent: f64) -> Option<f64> {
    (first_rule(percent).alert == fast_rule().alert).then(|| seconds(window) - until_limit(window, percent))
}

static END_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: long window", "理论：长窗口"),
        tint: Tint(5),
        about: Some(LONG_WINDOW),
        value: |params, percent| Some(alert_lingers_for(fast_rule().long, percent)? + burn_lag(params)),
    },
    Theory {
        label: Text::new("theory: both windows", "理论：长短窗口"),
        tint: Tint(3),
        about: Some(BOTH_WINDOWS),
        value: |params, percent| Some(alert_lingers_for(fast_rule().short, percent)? + burn_lag(params)),
    },
    Theory {
        label: Text::new("“It ends with the failures”", "“故障一结束，告警就解除”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(0.0),
    },
];

#[rustfmt::skip]
static LEAD_PARAMS: [Param; 4] = [
    sweep::FINE,
    param!("ahead_ms", 5_000..=60_000 "ms", default: 10_000,
        label: ("Horizon, H", "预测距离 H"),
        help: ("How far the trend line is extended.", "趋势直线向前延伸多久。")),
    param!("for_ms", 0..=5_000 "ms", default: 0,
        label: ("Wait before warning, w", "预警前的等待时间 w"),
        help: (
            "A warning fires only after its condition has held for this long.",
            "条件持续成立这么久之后，才发出预警。",
        )),
    GUARD,
];

/// Requests fill the given percentage of a disk per second. Returns how many seconds of warning the monitor gives
/// before the first request finds no space. It warns by the trend, or at a fixed limit of 90 %.
fn lead(params: &Params, series: usize, percent: f64, seed: u64) -> f64 {
    let chosen = params.of(&LEAD_PARAMS);
    let mut monitoring = Monitoring::new(1);
    let ppm_per_request = percent * PPM_PER_PERCENT * seconds(monitoring.ask_every);
    monitoring.disks = Some(Disks {
        ahead: chosen.ms("ahead_ms"),
        is_guarded: chosen.is_on("guard"),
        pending_for: chosen.ms("for_ms"),
        ..Disks::new(ppm_per_request as u32, series == BY_TREND)
    });
    let mut trial = Trial::new(monitoring, Alert::FullSoon { node: SERVER }, seed);
    let latency = Latency::Uniform(Micros(DELAY.0 / 2), Micros(DELAY.0 * 3 / 2));
    let change = Input::Link(LinkTo::All, LinkChange::Latency(latency));
    trial.world.apply(&change, Micros::ZERO, &mut trial.times);
    let last_answer = |world: &World<Monitoring>| {
        let users = world.node(world.protocol().users());
        users.and_then(|node| node.users())?.log.last().copied()
    };
    while last_answer(&trial.world).is_none_or(|(_, succeeded)| succeeded) {
        trial.world.step(&mut trial.times);
    }
    trial.times.fires_at.map_or(0.0, |at| seconds(trial.world.now() - at))
}

/// The seconds of warning that the trend gives in theory. No warning comes before the samples span `TREND`.
fn lead_by_trend(params: &Params, percent: f64) -> f64 {
    let chosen = params.of(&LEAD_PARAMS);
    let seconds_to_fill = 100.0 / percent;
    let lead = seconds(chosen.ms("ahead_ms")).min(seconds_to_fill - seconds(TREND));
    match chosen.is_on("guard") {
        // The guard holds the warning back until less than `GUARD_PPM` is free.
        true => lead.min(f64::from(GUARD_PPM) / PPM_PER_PERCENT / percent),
        false => lead,
    }
}

/// The lead that remains after the monitor has noticed the condition and waited.
fn lead_after_delays(params: &Params, lead: f64) -> f64 {
    (lead - lag() - seconds(params.ms(&LEAD_PARAMS, "for_ms"))).max(0.0)
}

static LEAD_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: trend", "理论：趋势"),
        tint: Tint(5),
        about: Some(BY_TREND),
        value: |params, percent| Some(lead_after_delays(params, lead_by_trend(params, percent))),
    },
    Theory {
        label: Text::new("theory: fixed limit", "理论：固定上限"),
        tint: Tint(3),
        about: Some(BY_LIMIT),
        value: |params, percent| Some(lead_after_delays(params, FREE_AT_LIMIT_PERCENT / percent)),
    },
    Theory {
        label: Text::new("“Always five seconds left”", "“总能留出五秒”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(5.0),
    },
];

const FAILING: Axis = sweep::axis(Text::new("Requests that fail", "失败的请求"), "%");

/// The experiments.
pub static EXPERIMENTS: [Experiment; 6] = [
    Experiment {
        id: "monitoring-short-outage",
        title: Text::new("Which short outages are noticed", "哪些短暂的故障会被发现"),
        x: sweep::axis(Text::new("How long the server is down", "服务器宕机的时长"), "ms"),
        y: sweep::axis(Text::new("Share of outages with an alert", "有告警的故障比例"), ""),
        params: &[],
        points: |_| vec![50.0, 100.0, 150.0, 250.0, 400.0, 550.0, 650.0, 800.0],
        series: |_| {
            vec![
                Series { label: Text::new("the monitor's questions", "监控器的询问"), tint: Tint(5) },
                Series { label: Text::new("the users' numbers", "用户的数据"), tint: Tint(3) },
            ]
        },
        trial: |_, series, down_ms, seed| notices(series, down_ms, seed),
        summary: Summary::Share,
        theory: &NOTICED_THEORY,
        trials: 400,
    },
    Experiment {
        id: "monitoring-burn-begin",
        title: Text::new("How soon the fast alert comes", "快速告警多久会来"),
        x: FAILING,
        y: sweep::axis(Text::new("From the first failure to the alert", "从开始失败到告警"), "s"),
        params: &real::PARAMS,
        points: |params| {
            if real::is_chosen(params) {
                return sweep::points(params, &[2.0, 5.0, 10.0, 25.0, 50.0, 100.0], &[1.5, 3.0, 15.0, 75.0]);
            }
            sweep::points(params, &[15.0, 20.0, 25.0, 50.0, 100.0], &[8.0, 10.0, 12.0, 17.0, 35.0, 75.0])
        },
        series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
        trial: |params, _, percent, seed| match real::is_chosen(params) {
            true => real::until_alert(params, percent, seed),
            false => until_alert(params, Variant::None, percent, seed).map(|(took, _)| took),
        },
        summary: Summary::Mean,
        theory: &BEGIN_THEORY,
        trials: 100,
    },
    Experiment {
        id: "monitoring-burn-end",
        title: Text::new("How long the fast alert goes on", "快速告警还会持续多久"),
        x: FAILING,
        y: sweep::axis(Text::new("From the last failure to the end", "从最后一次失败到解除"), "s"),
        params: &BURN_PARAMS,
        points: |params| sweep::points(params, &[20.0, 25.0, 50.0, 100.0], &[17.0, 30.0, 40.0, 75.0]),
        series: |_| {
            vec![
                Series { label: Text::new("long window only", "只有长窗口"), tint: Tint(5) },
                Series { label: Text::new("both windows", "长短两个窗口"), tint: Tint(3) },
            ]
        },
        trial: until_cleared,
        summary: Summary::Mean,
        theory: &END_THEORY,
        trials: 100,
    },
    Experiment {
        id: "monitoring-lead",
        title: Text::new("How early a full disk is foreseen", "磁盘写满能提前多久预警"),
        x: sweep::axis(Text::new("Growth per second", "每秒增长"), "%"),
        y: sweep::axis(Text::new("From the warning to the first failure", "从预警到首次失败"), "s"),
        params: &LEAD_PARAMS,
        points: |params| sweep::points(params, &[1.0, 2.0, 3.0, 5.0, 8.0], &[0.5, 1.5, 4.0, 6.0]),
        series: |_| {
            vec![
                Series { label: Text::new("by the trend", "按趋势"), tint: Tint(5) },
                Series { label: Text::new("at 90 %", "达到 90% 时"), tint: Tint(3) },
            ]
        },
        trial: |params, series, percent, seed| Some(lead(params, series, percent, seed)),
        summary: Summary::Mean,
        theory: &LEAD_THEORY,
        trials: 50,
    },
    noise::STRIKES,
    noise::TREND,
];

#[cfg(test)]
mod tests {
    use super::*;
    use kit::session::measurement::Measurement;

    // Indexes into `EXPERIMENTS`.
    pub(super) const SHORT_OUTAGE: usize = 0;
    pub(super) const BURN_BEGIN: usize = 1;
    pub(super) const BURN_END: usize = 2;
    pub(super) const DISK_LEAD: usize = 3;
    /// The index of the deliberately wrong formula, in an experiment with two series.
    const MISTAKE: usize = 2;

    fn measured(experiment: &'static Experiment, trials: u32) -> Measurement {
        testkit::Trials::of(experiment, &[]).measured(trials)
    }

    /// How far each point of a series is from a formula. A series and its own formula have the same index.
    fn errors(run: &Measurement, series: usize, theory: usize) -> Vec<f64> {
        let points = 0..run.xs().len();
        let error = |point| {
            let predicted = run.theory(series, point)[theory].expect("it says something everywhere");
            let found = run.sample(series, point).expect("every trial ends").value;
            (found - predicted).abs()
        };
        points.map(error).collect()
    }

    fn all_below(errors: &[f64], most: f64) -> bool {
        errors.iter().all(|error| *error < most)
    }

    #[test]
    fn short_outages_escape_the_monitors_questions_and_not_the_users() {
        let run = measured(&EXPERIMENTS[SHORT_OUTAGE], 400);
        for series in [BY_PROBES, BY_USERS] {
            let errors = errors(&run, series, series);
            assert!(all_below(&errors, 0.08), "{errors:?}");
        }
        assert!(!all_below(&errors(&run, BY_PROBES, MISTAKE), 0.5));
    }

    #[test]
    fn the_fast_alert_comes_when_the_limit_of_the_hour_is_reached() {
        let run = measured(&EXPERIMENTS[BURN_BEGIN], 40);
        let (right_formula, wrong_formula) = (0, 1);
        let errors = errors(&run, MEASURED, right_formula);
        assert!(all_below(&errors, 0.2), "{errors:?}");
        let mistakes = self::errors(&run, MEASURED, wrong_formula);
        assert!(!all_below(&mistakes, 5.0), "{mistakes:?}");
    }

    #[test]
    fn a_short_window_ends_the_alert_and_a_long_one_keeps_it() {
        let run = measured(&EXPERIMENTS[BURN_END], 40);
        for series in [LONG_WINDOW, BOTH_WINDOWS] {
            let errors = errors(&run, series, series);
            assert!(all_below(&errors, 0.3), "{errors:?}");
        }
        assert!(!all_below(&errors(&run, LONG_WINDOW, MISTAKE), 5.0));
    }

    #[test]
    fn a_trend_warns_equally_early_and_a_limit_does_not() {
        let run = measured(&EXPERIMENTS[DISK_LEAD], 20);
        for series in [BY_TREND, BY_LIMIT] {
            let errors = errors(&run, series, series);
            assert!(all_below(&errors, 0.6), "{errors:?}");
        }
        assert!(!all_below(&errors(&run, BY_LIMIT, MISTAKE), 3.0));
    }
}
