//! The formulas that the experiments are compared with, and curves for common misconceptions. A *home* is one of the N
//! servers that keep a copy.

use super::trials::DELAY;
use super::{HOMES_ONLY, MEASURED, ONE_VECTOR, READS_ONE, READS_TWO, WITH_DOTS, WITH_STAND_INS};
use engine::i18n::Text;
use kit::session::experiment::Theory;
use kit::session::{Param, Params};
use kit::sweep::{Formula, wrong};
use kit::{at_least, choose, exactly};

/// The probability that R homes, chosen at random, all lack a write that is on W of N.
fn missed(params: &Params, specs: &[Param], r: u32) -> f64 {
    let [n, w] = ["nodes", "w"].map(|key| u32::from(params.count(specs, key)));
    choose(n - w, r) / choose(n, r)
}

/// The probability that a read is stale if it starts `after_ms` milliseconds after the write has its W copies. The
/// coordinator checks its own copy first, and the others one delay later. A confirmation also takes one delay.
fn stale(params: &Params, r: u32, after_ms: f64) -> f64 {
    let confirmation_delays = u32::from(params.get(&super::STALE, "w") > 1);
    // The time that the write has had to arrive, summed over the R copies that are read.
    let total_wait_ms = f64::from(r) * after_ms + f64::from(r * confirmation_delays + r - 1) * DELAY.0 as f64 / 1_000.0;
    missed(params, &super::STALE, r) * libm::exp(-total_wait_ms / params.get(&super::STALE, "mean_ms") as f64)
}

fn version_missed(params: &Params) -> f64 {
    missed(params, &super::VERSIONS, params.count(&super::VERSIONS, "r").into())
}

/// The probability that a read of two homes misses an acknowledged write, if each of three homes and two stand-ins was
/// up with probability `p`. That needs a write which reached at most one home. The divisor is the probability that the
/// write was acknowledged at all.
fn sloppy_miss_probability(p: f64) -> f64 {
    let missed = |homes: u32| {
        let spares = at_least(2, 2 - homes, p);
        exactly(3, homes, p) * spares * choose(3 - homes, 2) / 3.0
    };
    (0..=1).map(missed).sum::<f64>() / at_least(5, 2, p)
}

/// The probability that another client writes within `ahead_s` seconds.
fn overtaken(params: &Params, ahead_s: f64) -> f64 {
    1.0 - libm::exp(-expected_writes(params, ahead_s))
}

fn expected_writes(params: &Params, ahead_s: f64) -> f64 {
    ahead_s * params.get(&super::SKEW, "writes_per_s") as f64
}

/// A formula in the colour of its series.
const fn curve(label: Text, series: usize, value: Formula) -> Theory {
    Theory { label, tint: super::TINTS[series], about: Some(series), value }
}

pub static STALE: [Theory; 3] = [
    curve(Text::new("theory, one copy read", "理论值：读一个副本"), READS_ONE, |params, after| {
        Some(stale(params, 1, after))
    }),
    curve(Text::new("theory, two copies read", "理论值：读两个副本"), READS_TWO, |params, after| {
        Some(stale(params, 2, after))
    }),
    wrong(Text::new("“The share never falls”", "“比例不会下降”"), |params, _| {
        Some(missed(params, &super::STALE, 1))
    }),
];

pub static VERSIONS: [Theory; 2] = [
    curve(Text::new("theory", "理论值"), MEASURED, |params, versions| {
        Some(1.0 - libm::pow(version_missed(params), versions))
    }),
    wrong(
        Text::new("“Each adds the same share”", "“每个版本增加同样的比例”"),
        |params, versions| Some((versions * (1.0 - version_missed(params))).min(1.0)),
    ),
];

pub static SKEW: [Theory; 2] = [
    curve(Text::new("theory", "理论值"), MEASURED, |params, ahead| Some(overtaken(params, ahead))),
    wrong(Text::new("“It grows in proportion”", "“按比例增长”"), |params, ahead| {
        Some(expected_writes(params, ahead))
    }),
];

pub static SLOPPY: [Theory; 2] = [
    curve(Text::new("2 of 3 homes are up", "3 台原有服务器中 2 台正常"), HOMES_ONLY, |_, p| {
        Some(at_least(3, 2, p))
    }),
    curve(Text::new("2 of all 5 are up", "全部 5 台中 2 台正常"), WITH_STAND_INS, |_, p| {
        Some(at_least(5, 2, p))
    }),
];

pub static PRICE: [Theory; 2] = [
    curve(Text::new("both homes were down", "两台当时都宕机"), MEASURED, |_, p| {
        Some(sloppy_miss_probability(p))
    }),
    wrong(Text::new("“Quorums always overlap”", "“法定人数必然相交”"), |_, _| Some(0.0)),
];

pub static SIBLINGS: [Theory; 2] = [
    curve(Text::new("always two", "总是两个"), WITH_DOTS, |_, _| Some(2.0)),
    curve(Text::new("one for each write", "每次写入一个"), ONE_VECTOR, |_, writes| Some(writes)),
];
