//! The experiments reproduce independently computed values. `gives` takes the settings, (series, trials), and a list of
//! (x, expected, tolerance).

use super::counts::{COUNTER, CUT};
use super::tests::{BACKUP, ONE_PAYMENT, WHOLE_LOG};
use super::{EXPERIMENTS, MEASURED};
use testkit::gives;

// The second series of the experiment on backups.
const BY_HYBRID_TIME: usize = 1;

fn with_tolerance((x, share): (f64, f64)) -> (f64, f64, f64) {
    (x, share, 0.03)
}

#[test]
fn wall_clocks_reverse_payments() {
    gives(
        &EXPERIMENTS[ONE_PAYMENT],
        &[],
        (MEASURED, 2_000),
        &[(2.0, 0.0002), (5.0, 0.0786), (10.0, 0.24), (20.0, 0.362), (50.0, 0.444)].map(with_tolerance),
    );
    gives(
        &EXPERIMENTS[WHOLE_LOG],
        &[],
        (MEASURED, 1_000),
        &[(2.0, 0.0023), (5.0, 0.49), (10.0, 0.894), (20.0, 0.985)].map(with_tolerance),
    );
}

#[test]
fn only_backups_by_wall_clocks_are_inconsistent() {
    let shares = [(5.0, 0.0), (20.0, 0.181), (30.0, 0.33), (60.0, 0.632), (110.0, 0.865)];
    gives(&EXPERIMENTS[BACKUP], &[], (MEASURED, 1_500), &shares.map(with_tolerance));
    gives(&EXPERIMENTS[BACKUP], &[("hybrid", 1)], (BY_HYBRID_TIME, 100), &shares.map(|(x, _)| (x, 0.0, 0.0)));
}

#[test]
fn the_counter_grows_until_the_wall_clock_catches_up() {
    gives(&COUNTER, &[], (MEASURED, 1), &[(5.0, 0.0, 0.0), (20.0, 11.0, 0.0), (50.0, 41.0, 0.0), (100.0, 91.0, 0.0)]);
}

#[test]
fn one_payment_rules_out_a_share_of_the_cuts() {
    for (events, sent, received, share) in [(4, 2, 3.0, 0.84), (9, 5, 5.0, 0.75), (9, 9, 1.0, 0.19)] {
        gives(&CUT, &[("events", events), ("sent", sent)], (MEASURED, 2_000), &[with_tolerance((received, share))]);
    }
}
