//! The runs from which the practice questions are taken.

use testkit::practice::Act::{Crash, Cut, Delay, Drop, Heal};
use testkit::practice::Search;

/// No node pauses, so each is either running or down.
const RUNNING: Search =
    Search::of(&["running"]).acts(&[Crash, Cut, Cut, Heal, Drop, Delay]).acts_max(6).gap_max_ms(200);

const SEARCHES: &[Search] = &[
    RUNNING.settings("nodes=2 missed=2").opening("0ms latency all fixed 20ms"),
    RUNNING.settings("nodes=2 missed=1 interval_ms=200").opening("0ms latency all fixed 40ms"),
    // A sender can be down for a long time before its last message arrives.
    RUNNING.settings("nodes=2").opening("0ms latency all fixed 130ms"),
    RUNNING.settings("nodes=2 missed=2 interval_ms=200").opening("0ms latency all fixed 180ms"),
    RUNNING.settings("nodes=2 missed=4 interval_ms=200").opening("0ms latency all fixed 320ms"),
];

testkit::practice_tests!(lesson_heartbeat::PRACTICE, SEARCHES);
