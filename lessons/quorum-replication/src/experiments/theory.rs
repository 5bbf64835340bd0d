//! The formulas that the experiments are compared with, and curves for common misconceptions. A *home* is one of the N
//! servers that keep a copy. A write waits for W copies, and a read for R. A *stand-in* takes the copy of a home that
//! is down.
//!
//! `exactly(n, k, p)` and `at_least(n, k, p)` are binomial probabilities: k successes in n tries of probability p.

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
/// read must choose R homes that lacked the write then, and the write must reach none of them before it is read. The
/// write's delays are exponential, so only the sum of those R waits matters.
fn stale(params: &Params, r: u32, after_ms: f64) -> f64 {
    // With W > 1, the write ends one message delay after its last copy is stored, when the confirmation arrives.
    let confirmation_delays = u32::from(params.get(&super::STALE, "w") > 1);
    // The read's coordinator checks its own copy at once, and each other copy one delay later.
    let query_delays = r - 1;
    let delays_ms = f64::from(r * confirmation_delays + query_delays) * DELAY.0 as f64 / 1_000.0;
    let total_wait_ms = f64::from(r) * after_ms + delays_ms;
    missed(params, &super::STALE, r) * libm::exp(-total_wait_ms / params.get(&super::STALE, "mean_ms") as f64)
}

/// The probability that a read misses one given version.
fn version_missed(params: &Params) -> f64 {
    missed(params, &super::VERSIONS, params.count(&super::VERSIONS, "r").into())
}

// The cluster of the two experiments on stand-ins. `QUORUM` is both R and W.
const HOMES: u32 = 3;
const STAND_INS: u32 = 2;
const QUORUM: u32 = 2;

/// The probability that a read misses an acknowledged write, if each server was up with probability `p` during the
/// write. That needs a write which reached at most one home, and a read of two other homes.
fn sloppy_miss_probability(p: f64) -> f64 {
    const PAIRS_OF_HOMES: f64 = 3.0;
    let acknowledged_and_missed = |homes_up: u32| {
        let enough_stand_ins = at_least(STAND_INS, QUORUM - homes_up, p);
        let pairs_without_write = choose(HOMES - homes_up, QUORUM);
        exactly(HOMES, homes_up, p) * enough_stand_ins * pairs_without_write / PAIRS_OF_HOMES
    };
    let acknowledged = at_least(HOMES + STAND_INS, QUORUM, p);
    (0..=1).map(acknowledged_and_missed).sum::<f64>() / acknowledged
}

/// The probability that a write loses to an earlier one: that the server whose clock is `ahead_s` seconds ahead took a
/// write in the last `ahead_s` seconds.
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
        Some(at_least(HOMES, QUORUM, p))
    }),
    curve(Text::new("2 of all 5 are up", "全部 5 台中 2 台正常"), WITH_STAND_INS, |_, p| {
        Some(at_least(HOMES + STAND_INS, QUORUM, p))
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
