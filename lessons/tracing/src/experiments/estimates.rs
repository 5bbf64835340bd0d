//! Two estimates made from traces: the number of requests, and the offset between two clocks.
//!
//! - The count scales up the sampled traces: at a rate of 10 %, each stands for ten requests.
//! - The offset is the shift that centres the callee's span (`work`) in the caller's (`call`). That assumes equal
//!   delays there and back, so it errs by half their difference.
//!
//! A `Theory` is a predicted curve. One with `about: None` and a quoted label is a common misconception.

use super::clocks::span;
use crate::protocol::{Kind, ORDERS, STOCK, adjusted_count, centring_us, is_in_share};
use engine::i18n::Text;
use engine::sim::{Micros, Random};
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep;

#[rustfmt::skip]
static PARAMS: [Param; 1] = [
    param!("requests", 100..=10_000, default: 1_000,
        label: ("Requests, N", "请求数 N"),
        help: ("The true number of requests.", "实际的请求数。")),
];

/// The only series of [`COUNT`].
pub const MEASURED: usize = 0;

/// The relative error of a request count that is estimated from sampled traces.
fn count_error(params: &Params, _: usize, percent: f64, seed: u64) -> Option<f64> {
    let (requests, percent) = (params.count(&PARAMS, "requests"), percent as u8);
    let mut random = Random::stream(seed, 0);
    let kept = (0..requests).filter(|_| is_in_share(random.between(0, u64::MAX).into(), percent));
    Some(kept.count() as f64 * adjusted_count(percent) / f64::from(requests) - 1.0)
}

fn requests(params: &Params) -> f64 {
    params.count(&PARAMS, "requests").into()
}

static COUNT_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, percent| Some(libm::sqrt((100.0 / percent - 1.0) / requests(params))),
    },
    Theory {
        label: Text::new("“Only the traffic matters”", "“只取决于请求总数”"),
        tint: Tint(6),
        about: None,
        value: |params, _| Some(1.0 / libm::sqrt(requests(params))),
    },
];

/// Counting requests from a sample.
pub const COUNT: Experiment = Experiment {
    id: "tracing-estimate",
    title: Text::new("Counting requests from a sample", "根据样本估计请求数"),
    x: sweep::log_axis(Text::new("Sampling rate", "采样率"), "%"),
    y: sweep::axis(Text::new("Relative error (root mean square)", "相对误差（均方根）"), ""),
    params: &PARAMS,
    points: |_| vec![1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 80.0],
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: count_error,
    summary: Summary::RootMeanSquare,
    theory: &COUNT_THEORY,
    trials: 1_000,
};

// The series of `OFFSET`.
pub const RANDOM_DELAYS: usize = 0;
pub const UNEVEN_DELAYS: usize = 1;

/// The range of a message's delay.
const FASTEST_US: u64 = 5_000;
const SLOWEST_US: u64 = 15_000;
/// The error that uneven delays cause: half of their difference.
const ASYMMETRY_MS: f64 = 5.0;

/// The error of the clock offset estimated from the fastest of several calls, in milliseconds. Both clocks are right.
fn offset_error(_: &Params, series: usize, calls: f64, seed: u64) -> Option<f64> {
    let mut random = Random::stream(seed, 0);
    let delays = (0..calls as u32).map(|_| match series {
        RANDOM_DELAYS => (random.between(FASTEST_US, SLOWEST_US), random.between(FASTEST_US, SLOWEST_US)),
        _ => (FASTEST_US, SLOWEST_US),
    });
    let (there, back) = delays.min_by_key(|(there, back)| there + back)?;
    let (began_ms, work_ms) = (0, 30);
    let mut call = span(ORDERS, Kind::Client, began_ms, work_ms);
    let mut work = span(STOCK, Kind::Server, began_ms, work_ms);
    call.took += Micros(there + back);
    work.began_us = there as i64;
    Some(centring_us(&call, &work) as f64 / 1e3)
}

/// The standard deviation of [`offset_error`] with random delays, by integration over the fastest round trip.
///
/// A round trip is the sum of two uniform delays, so its distribution is a triangle. Given a round trip at distance `m`
/// from the nearer end of the triangle, the error is uniform over a range of width `m`, so its variance is `m² / 12`.
fn offset_deviation(calls: f64) -> f64 {
    /// The width of the range of one delay. The triangle is twice as wide.
    const SPREAD_MS: f64 = (SLOWEST_US - FASTEST_US) as f64 / 1e3;
    const SPREAD_SQUARED: f64 = SPREAD_MS * SPREAD_MS;
    const STEPS: i32 = 400;
    const STEP_MS: f64 = 2.0 * SPREAD_MS / STEPS as f64;
    let variance = (0..STEPS).map(|step| {
        let above_least_ms = (f64::from(step) + 0.5) * STEP_MS;
        let m = above_least_ms.min(2.0 * SPREAD_MS - above_least_ms);
        // The triangle's height here is `m / SPREAD_SQUARED`, and `tail` is its area up to the nearer end.
        let tail = m * m / (2.0 * SPREAD_SQUARED);
        let chance_of_slower = if above_least_ms < SPREAD_MS { 1.0 - tail } else { tail };
        // Any one of the calls takes this long, and all the others are slower.
        let density_of_fastest = calls * libm::pow(chance_of_slower, calls - 1.0) * m / SPREAD_SQUARED;
        density_of_fastest * m * m / 12.0 * STEP_MS
    });
    libm::sqrt(variance.sum())
}

static OFFSET_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: random delays", "理论值：随机延迟"),
        tint: Tint(5),
        about: Some(RANDOM_DELAYS),
        value: |_, calls| Some(offset_deviation(calls)),
    },
    Theory {
        label: Text::new("theory: unequal ways", "理论值：往返不对称"),
        tint: Tint(3),
        about: Some(UNEVEN_DELAYS),
        value: |_, _| Some(ASYMMETRY_MS),
    },
    Theory {
        label: Text::new("“Repetition removes asymmetry”", "“多测几次就能消除不对称”"),
        tint: Tint(6),
        about: None,
        value: |_, calls| Some(ASYMMETRY_MS / libm::sqrt(calls)),
    },
];

/// Estimating a clock offset.
pub const OFFSET: Experiment = Experiment {
    id: "tracing-offset",
    title: Text::new("Estimating a clock offset", "估计时钟偏差"),
    x: sweep::log_axis(Text::new("Calls to choose from", "可供挑选的调用次数"), ""),
    y: sweep::axis(Text::new("Error (root mean square)", "误差（均方根）"), "ms"),
    params: &[],
    points: |_| vec![1.0, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0, 32.0],
    series: |_| {
        vec![
            Series { label: Text::new("5 to 15 ms each way", "单程 5 至 15 ms"), tint: Tint(5) },
            Series { label: Text::new("always 5 ms out, 15 ms back", "固定往 5 ms、返 15 ms"), tint: Tint(3) },
        ]
    },
    trial: offset_error,
    summary: Summary::RootMeanSquare,
    theory: &OFFSET_THEORY,
    trials: 2_000,
};
