//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Duplicate, Fire, Heal, Line, Partition, Request, Restart};
use testkit::practice::Search;

/// Leaders change often, and each leaves entries on a few servers.
const CHURN: &[Act] = &[
    Request,
    Request,
    Request,
    Request,
    Partition,
    Partition,
    Heal,
    Line("crash leader"),
    Restart,
    Restart,
    Fire,
    Duplicate,
    Delay,
];

/// Figure 8 of the paper up to (b): S1 and S2 hold an entry of term 1, and S5 a rival of term 2.
const FIGURE_8: &str = "0ms latency all fixed 5ms
    10ms fire 1 election timeout
    25ms request C1 put x 1
    60ms partition 1,2 | 3,4,5
    61ms request C1 put x 2
    80ms fire 5 election timeout
    97ms partition 1,2,3,4 | 5
    98ms request C2 put y 1 at S5
    110ms end";

/// Requests overlap and overtake each other, so that followers differ in how far they are.
const BUSY: &[Act] = &[Request, Request, Request, Request, Delay, Delay, Partition, Heal, Fire];

/// S1 or S3 can win with S2's vote before the other hears of the election.
const SLOW_LINK: &str = "0ms latency all fixed 10ms
    0ms latency 1>3 fixed 50ms
    0ms latency 3>1 fixed 50ms
    10ms fire 2 election timeout
    40ms end";

const ABOUT_LOGS: &[&str] = &["vote", "append", "commit", "electable", "kept"];

const SEARCHES: &[Search] = &[
    Search::of(ABOUT_LOGS).settings("clients=3").acts(CHURN).acts_max(24).gap_max_ms(200),
    Search::of(ABOUT_LOGS).settings("clients=3").opening(FIGURE_8).acts(CHURN),
    Search::of(&["append", "commit"]).settings("clients=3").opening(FIGURE_8).acts(BUSY).acts_max(24).gap_max_ms(40),
    Search::of(&["newer-term"])
        .settings("nodes=3")
        .opening(SLOW_LINK)
        .acts(&[Fire, Fire, Fire, Partition, Heal, Delay]),
];

testkit::practice_tests!(lesson_raft::PRACTICE, SEARCHES);
