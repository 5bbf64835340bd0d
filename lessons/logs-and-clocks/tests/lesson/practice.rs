//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Line};
use testkit::practice::Search;

/// The lesson's own requests would also have the collector sort and compare.
const EVENTS: &[Act] = &[
    Line("request B1 pay B2"),
    Line("request B1 pay B3"),
    Line("request B2 pay B1"),
    Line("request B2 pay B3"),
    Line("request B3 pay B1"),
    Line("request B3 pay B2"),
    Line("request B1 check"),
    Line("request B2 check"),
    Line("request B3 check"),
    Delay,
];

const SEARCHES: &[Search] = &[Search::of(&["stamp", "order"]).acts(EVENTS).acts_max(20).gap_max_ms(60)];

testkit::practice_tests!(lesson_logs_and_clocks::PRACTICE, SEARCHES);
