//! The experiments on SWIM: the time until a crash is first detected, and the share of probes that fail wrongly.
//!
//! In every period, each member probes one other member, chosen at random or from a shuffled list. Without an answer,
//! it asks some helpers to probe for it. A `sweep::wrong` curve shows a common misconception.

use super::{DELAY, LOSS_PARAMS, MEASURED, PPM_PER_PERCENT, SERVER, loss};
use crate::protocol::{Heartbeat, Note, Swim};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep;
use kit::{noted, param, sent};
use libm::pow;

/// A group whose members have just started.
fn started(swim: &Swim, loss_ppm: u32, seed: u64) -> World<Heartbeat> {
    let link = LinkSettings { loss_ppm, ..LinkSettings::with_latency(Latency::Fixed(DELAY)) };
    let mut world = World::new(swim.clone().into(), WorldConfig { seed, link });
    world.run_until(Micros::ZERO, &mut ());
    world
}

// The series of `FIRST_DETECTION`. In the first two, the members are in step: their periods begin together.
pub(super) const RANDOM: usize = 0;
const SHUFFLED: usize = 1;
const OUT_OF_STEP: usize = 2;

/// The periods from a crash to the first probe of the crashed member. In step, the period of that probe counts too.
fn first_detection(_: &Params, series: usize, members: f64, seed: u64) -> Option<f64> {
    let swim = Swim { shuffles: series == SHUFFLED, in_step: series != OUT_OF_STEP, ..Swim::new(members as u16) };
    let loss_ppm = 0;
    let mut world = started(&swim, loss_ppm, seed);
    let mut records = Vec::new();
    world.apply(&Input::node(SERVER, NodeFault::Crash), Micros::ZERO, &mut records);
    while !sent(&records).any(|(to, _)| to == SERVER) {
        records.clear();
        if !world.step(&mut records) {
            return None;
        }
    }
    let elapsed_periods = world.now().0 as f64 / swim.period.0 as f64;
    let period_of_probe = f64::from(swim.in_step);
    Some(elapsed_periods + period_of_probe)
}

/// The probability that this many random choices all miss one member of a group.
fn all_miss(members: f64, choices: f64) -> f64 {
    pow(1.0 - 1.0 / (members - 1.0), choices)
}

/// The expected periods until the first probe, in a group of `n` ≥ 2 members.
static FIRST_THEORY: [Theory; 4] = [
    Theory {
        label: Text::new("theory, random", "理论值，随机"),
        tint: Tint(5),
        about: Some(RANDOM),
        // A geometric distribution: a period finds the crash unless all n - 1 probes miss it.
        value: |_, n| (n >= 2.0).then(|| 1.0 / (1.0 - all_miss(n, n - 1.0))),
    },
    Theory {
        label: Text::new("theory, shuffled", "理论值，洗牌"),
        tint: Tint(3),
        about: Some(SHUFFLED),
        // The mean of the crashed member's earliest position in the other members' shuffled lists.
        value: |_, n| {
            let others = libm::round(n) - 1.0;
            (n >= 2.0).then(|| (1..=others as u32).map(|t| pow(f64::from(t) / others, others)).sum())
        },
    },
    Theory {
        label: Text::new("theory, out of step", "理论值，周期不同步"),
        tint: Tint(1),
        about: Some(OUT_OF_STEP),
        // The mean wait within one period, in which probes come at uniform times, times the mean number of periods.
        value: |_, n| (n >= 2.0).then(|| (n - 1.0) * (1.0 - all_miss(n, n)) / (n * (1.0 - all_miss(n, n - 1.0)))),
    },
    sweep::wrong(Text::new("“One whole round”", "“整整一轮”"), |_, n| Some(n - 1.0)),
];

#[rustfmt::skip]
static LARGEST: [Param; 1] = [
    param!("members", 5..=100, default: 20,
        label: ("Largest group", "最大成员数"),
        help: ("Larger groups take longer to measure.", "成员越多，测量越久。")),
];

pub const FIRST_DETECTION: Experiment = Experiment {
    id: "swim-first-detection",
    title: Text::new("How soon SWIM finds a crash", "SWIM 多快发现崩溃"),
    x: sweep::axis(Text::new("Members", "成员数"), ""),
    y: sweep::log_axis(Text::new("Periods", "周期数"), ""),
    params: &LARGEST,
    points: |params| {
        let largest = params.count(&LARGEST, "members");
        let smaller = [3, 4, 5, 7, 10, 14, 20, 30, 50].into_iter().filter(|n| *n < largest);
        smaller.chain([largest]).map(f64::from).collect()
    },
    series: |_| {
        vec![
            Series { label: Text::new("random, in step", "随机，周期同步"), tint: Tint(5) },
            Series { label: Text::new("shuffled, in step", "洗牌，周期同步"), tint: Tint(3) },
            Series {
                label: Text::new("out of step, until the ping", "周期不同步，到发出探测为止"), tint: Tint(1)
            },
        ]
    },
    trial: first_detection,
    summary: Summary::Mean,
    theory: &FIRST_THEORY,
    trials: 1_000,
};

/// The length of a trial on lost messages.
const PERIODS: u16 = 40;

/// The share of probes that fail although every member runs. No suspicion expires, so every helper stays available.
fn false_probes(params: &Params, _: usize, helpers: f64, seed: u64) -> Option<f64> {
    let swim = Swim { helpers: helpers as u16, suspicion: PERIODS * 2, in_step: true, ..Swim::new(7) };
    let mut world = started(&swim, u32::from(params.count(&LOSS_PARAMS, "loss")) * PPM_PER_PERCENT, seed);
    // The last probes are judged as their period ends, so the trial runs a little longer.
    let end = Micros(swim.period.0 * u64::from(PERIODS)) + DELAY;
    let (mut failed, mut records) = (0, Vec::new());
    while world.now() < end && world.step(&mut records) {
        failed += u32::from(noted(&records, |_, note| matches!(note, Note::Unanswered { .. })));
        records.clear();
    }
    Some(f64::from(failed) / f64::from(PERIODS * swim.members))
}

static FALSE_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, helpers| {
            // The direct probe needs two messages to arrive, and the probe through each helper needs four.
            let arrives = 1.0 - loss(params);
            Some((1.0 - pow(arrives, 2.0)) * pow(1.0 - pow(arrives, 4.0), helpers))
        },
    },
    sweep::wrong(Text::new("“One message a path”", "“每条路径一条消息”"), |params, helpers| {
        Some(pow(loss(params), helpers + 1.0))
    }),
];

pub const FALSE_PROBE: Experiment = Experiment {
    id: "swim-false-probe",
    title: Text::new("How often a healthy member fails a probe", "对健康成员的探测有多少会失败"),
    x: sweep::axis(Text::new("Helpers", "协助者数"), ""),
    y: sweep::log_axis(Text::new("Share of probes that fail", "失败的探测所占比例"), ""),
    params: &LOSS_PARAMS,
    points: |_| (0..=5).map(f64::from).collect(),
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: false_probes,
    summary: Summary::Mean,
    theory: &FALSE_THEORY,
    trials: 200,
};
