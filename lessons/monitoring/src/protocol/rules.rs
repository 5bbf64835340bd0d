//! When failures justify paging someone: conditions on the error rate (Site Reliability Workbook
//! 2018, chapter 5).
//!
//! The *budget* is the share of requests that may fail over 30 days. Shares are in parts per million (ppm).

use super::counters::beginning;
use super::{Alert, FRESH, Monitoring, Sample, Variant, old};
use engine::sim::Micros;

/// The simulated time that represents one hour in the workbook.
pub const HOUR: Micros = Micros::from_s(12);
/// The window of the rule without a budget, and of the numbers of servers.
pub const WINDOW: Micros = Micros::from_s(2);
/// The limit of the rule without a budget: 5 %.
const FIXED_LIMIT_PPM: u64 = 50_000;
/// The period of a budget.
const BUDGET_HOURS: u64 = 30 * 24;
/// A rule's long window is this many times its short one.
const WINDOW_RATIO: u64 = 12;

/// An alert that fires while the share of failures exceeds a limit in both of its windows.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Rule {
    pub alert: Alert,
    /// How many requests in a million may fail.
    pub limit_ppm: u64,
    /// The long window shows that it is serious.
    pub long: Micros,
    /// The short window shows that it still goes on.
    pub short: Micros,
}

/// The failure rate, in parts per million, that spends `percent` of a 30-day budget in `hours`.
pub(super) fn burn_limit_ppm(budget_ppm: u64, percent: u64, hours: u64) -> u64 {
    budget_ppm * percent * BUDGET_HOURS / (100 * hours)
}

impl Monitoring {
    /// The rules for user requests. With a budget, a *burn rate* of 1 spends exactly the budget: at
    /// 14.4, one hour consumes 2 % of the 30-day budget, and at 6, six hours consume 5 %.
    pub fn rules(&self) -> Vec<Rule> {
        let Some(budget_ppm) = self.budget_ppm.map(u64::from) else {
            return vec![Rule { alert: Alert::Errors, limit_ppm: FIXED_LIMIT_PPM, long: WINDOW, short: WINDOW }];
        };
        let rule = |alert, percent, hours: u64| Rule {
            alert,
            limit_ppm: burn_limit_ppm(budget_ppm, percent, hours),
            long: Micros(HOUR.0 * hours),
            short: Micros(HOUR.0 * hours / WINDOW_RATIO),
        };
        vec![rule(Alert::FastBurn, 2, 1), rule(Alert::SlowBurn, 5, 6)]
    }

    /// Whether a rule's condition holds; `None` if the samples are inconclusive.
    pub fn holds(&self, rule: &Rule, samples: &[Sample]) -> Option<bool> {
        let long = self.exceeds(rule.limit_ppm, rule.long, samples);
        if self.variants.has(Variant::OneWindow) {
            return long;
        }
        match (long, self.exceeds(rule.limit_ppm, rule.short, samples)) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }

    /// Whether the failures in a window exceed `limit_ppm`. Time for which there are no samples counts as time without
    /// failures: this can show that the limit is exceeded, but not that it is kept.
    fn exceeds(&self, limit_ppm: u64, window: Micros, samples: &[Sample]) -> Option<bool> {
        let grown = self.increase(samples, window);
        // Tests (failed / requests) × (sampled time / window) > limit, multiplied out to avoid division.
        let weighted = |count: u64, span: Micros| u128::from(count) * u128::from(span.0);
        let failed = weighted(grown.failed, grown.over.min(window)) * 1_000_000;
        let allowed = weighted(grown.requests, window) * u128::from(limit_ppm);
        let lacks_failure = self.variants.has(Variant::NeedsOneFailure) && grown.failed == 0;
        let is_over = failed > allowed && !lacks_failure;
        if is_over || self.edition.has(old::OLD_SAMPLES_COUNT) {
            return (is_over || grown.over >= window).then_some(is_over);
        }
        if grown.over > window + FRESH {
            // The window begins in a gap between samples, whose many good requests can hide the recent failures.
            return self.exceeds(limit_ppm, window, &samples[beginning(samples, window) + 1..]);
        }
        // A counter that has begun anew does not know what failed before.
        let counted_for = samples.last().map_or(Micros::ZERO, |newest| newest.at - newest.born);
        (grown.over >= window && counted_for >= window).then_some(false)
    }
}
