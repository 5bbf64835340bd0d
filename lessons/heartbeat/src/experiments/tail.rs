//! Three ways to compute φ far out in the tail of the normal distribution.

use crate::protocol::Distribution;
use engine::i18n::Text;
use kit::scene::Tint;
use kit::session::Params;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::sweep;

// The first two series. The third subtracts the distribution function from one.
pub(super) const EXACT: usize = 0;
pub(super) const LOGISTIC: usize = 1;

/// φ at this many standard deviations above the mean; `None` where the computation gives infinity.
fn computed_phi(_: &Params, series: usize, deviations: f64, _: u64) -> Option<f64> {
    let later = |distribution: Distribution| distribution.later(deviations, 0.0, 1.0);
    let probability = match series {
        EXACT => later(Distribution::Normal),
        LOGISTIC => later(Distribution::Logistic),
        _ => 1.0 - Distribution::Normal.later(-deviations, 0.0, 1.0),
    };
    (probability > 0.0).then(|| -libm::log10(probability))
}

/// φ by Laplace's continued fraction for the tail, which shares no code with the detector.
fn phi_by_fraction(_: &Params, y: f64) -> Option<f64> {
    let divisor = (1..200).rev().fold(y, |rest, k| y + f64::from(k) / rest);
    let density = libm::exp(-y * y / 2.0) / libm::sqrt(core::f64::consts::TAU);
    Some(-libm::log10(density / divisor))
}

/// φ if the probability were too high by the approximation's largest absolute error.
fn phi_with_error(y: f64) -> f64 {
    -libm::log10(Distribution::Normal.later(y, 0.0, 1.0) + 0.000_14)
}

static THEORY: [Theory; 2] = [
    Theory { label: Text::new("theory", "理论值"), tint: Tint(5), about: Some(EXACT), value: phi_by_fraction },
    sweep::wrong(Text::new("“Off by only 0.00014”", "“误差只有 0.00014”"), |_, y| Some(phi_with_error(y))),
];

pub const APPROXIMATION: Experiment = Experiment {
    id: "heartbeat-approximation",
    title: Text::new("Three ways to compute φ", "计算 φ 的三种方法"),
    x: sweep::axis(Text::new("Standard deviations above the mean", "超出均值的标准差个数"), ""),
    y: sweep::axis(Text::new("Computed φ", "算出的 φ"), ""),
    params: &[],
    points: |_| vec![1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0, 8.3, 9.0],
    series: |_| {
        vec![
            Series { label: Text::new("exact", "精确计算"), tint: Tint(5) },
            Series { label: Text::new("logistic approximation", "逻辑斯谛近似"), tint: Tint(6) },
            Series { label: Text::new("by subtraction: 1 − F", "用减法：1 − F"), tint: Tint(3) },
        ]
    },
    trial: computed_phi,
    summary: Summary::Mean,
    theory: &THEORY,
    trials: 1,
};
