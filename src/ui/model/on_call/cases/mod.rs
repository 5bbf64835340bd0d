//! The cases.

mod consensus;
mod services;
mod stores;

use super::Case;
use super::listing::{self, Listed};
use super::users::Good;
use crate::ui::model::challenge::picture::Picture;

/// Three fit side by side on a phone.
const NODE_WIDTH_PX: f64 = 112.0;

static CASES: &[&Case] = &[
    &stores::HANGING_READS,
    &services::FAILED_PAYMENTS,
    &services::WRONG_RESULTS,
    &services::FAILED_ORDERS,
    &stores::LATE_ANSWERS,
    &stores::MISSING_VALUE,
    &services::TIMEOUTS,
    &services::FAILED_JOBS,
    &consensus::NO_ANSWERS,
    &consensus::MAINTENANCE,
    &consensus::STUCK_TRANSFERS,
];

pub fn of(listed: &Listed) -> &'static Case {
    CASES.iter().find(|case| case.listed.id == listed.id).expect("the tests open every listed case")
}

const fn map(grid: &'static [&'static str]) -> Picture {
    Picture::new(grid, NODE_WIDTH_PX, &[])
}

/// What a case has unless it says otherwise.
const USUAL: Case = Case {
    listed: &listing::FAILED_PAYMENTS,
    settings: "",
    start: &[],
    traffic: None,
    good: Good::within(1_000),
    onset_ms: 3_000,
    bar_ms: 1_000,
    picture: map(&[]),
    off: "",
    links: "",
    suspects: "",
    suspect_links: "",
    faults: &[],
    log: &[],
    has_quotes: false,
    has_roles: false,
    remedies: &[],
    looks_max: 0,
    system: ("", ""),
    hint: ("", ""),
    endings: &[],
};
