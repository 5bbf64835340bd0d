//! The experiments reproduce independently computed values.
//!
//! `gives` takes an experiment, its settings, (series, number of trials), and a list of (x, expected y, tolerance).

use super::estimates::{COUNT, MEASURED, OFFSET, RANDOM_DELAYS, UNEVEN_DELAYS};
use super::sampling::{BROKEN, EACH_DECIDES, ONE_PERCENT, OWN_RATES, RARE, TEN_PERCENT};
use super::{FROM_ARRIVAL, QUEUE};
use kit::session::Params;
use testkit::gives;

#[test]
fn head_sampling_misses_rare_errors_and_tail_sampling_keeps_them() {
    gives(&RARE, &[("fine", 1)], (ONE_PERCENT, 3_000), &[(1.0, 0.01, 0.03), (10.0, 0.0956, 0.03), (50.0, 0.395, 0.03)]);
    gives(&RARE, &[], (TEN_PERCENT, 3_000), &[(10.0, 0.651, 0.03)]);
    let tail = Params::defaults(RARE.params).with(RARE.params, "tail", 1).expect("it is a flag");
    assert!((0..20).all(|seed| (RARE.trial)(&tail, ONE_PERCENT, 1.0, seed) == Some(1.0)));
}

#[test]
fn the_share_of_broken_traces() {
    gives(&BROKEN, &[("parts", 2)], (EACH_DECIDES, 3_000), &[(50.0, 0.667, 0.02)]);
    gives(
        &BROKEN,
        &[("parts", 4)],
        (EACH_DECIDES, 3_000),
        &[(10.0, 0.9997, 0.02), (50.0, 0.933, 0.02), (90.0, 0.344, 0.02)],
    );
    gives(&BROKEN, &[], (EACH_DECIDES, 3_000), &[(90.0, 0.469, 0.02)]);
    gives(&BROKEN, &[("own_rates", 1)], (OWN_RATES, 3_000), &[(50.0, 0.8, 0.02)]);
}

#[test]
fn the_error_of_an_estimated_count() {
    gives(&COUNT, &[], (MEASURED, 1_000), &[(1.0, 0.315, 0.016), (10.0, 0.0949, 0.005), (50.0, 0.0316, 0.002)]);
}

#[test]
fn the_time_at_a_busy_service() {
    gives(&QUEUE, &[], (FROM_ARRIVAL, 120), &[(50.0, 30.0, 1.5), (70.0, 43.3, 2.16)]);
}

#[test]
fn the_error_of_an_estimated_offset() {
    gives(
        &OFFSET,
        &[],
        (RANDOM_DELAYS, 2_000),
        &[(1.0, 2.041, 0.1), (4.0, 1.77, 0.1), (8.0, 1.36, 0.1), (16.0, 0.99, 0.1)],
    );
    gives(&OFFSET, &[], (UNEVEN_DELAYS, 1), &[(1.0, 5.0, 0.0), (32.0, 5.0, 0.0)]);
}
