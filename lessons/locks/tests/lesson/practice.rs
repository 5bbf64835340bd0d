//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Drop, Heal, Line, Resume};
use testkit::practice::Search;

const JOBS: &[Act] =
    &[Line("request W1 work"), Line("request W2 work"), Line("request W3 work"), Line("pause holder"), Resume, Delay];

/// W1's renewals are lost, or only their replies.
const CUTS: &[Act] = &[
    Line("cut W1>K"),
    Line("cut K>W1"),
    Line("cut K>W1"),
    Heal,
    Drop,
    Line("request W2 work"),
    Line("request W3 work"),
];

const LONG_JOB: &str = "0ms latency all fixed 20ms
    10ms request W1 long";

const SECOND_JOB: &str = "0ms latency all fixed 20ms
    10ms request W2 work
    700ms request W1 long";

/// W2 pauses between its check and its write.
const PAUSED: &str = "0ms latency all fixed 20ms
    10ms request W2 work
    540ms pause W2
    2s end";

const STORAGE: Search = Search::of(&["storage"]).acts(JOBS).acts_max(16).gap_max_ms(2_000);
const HOLDER: Search = Search::of(&["still-holder"]).opening(LONG_JOB).acts(CUTS).acts_max(6).gap_max_ms(3_000);

const SEARCHES: &[Search] = &[
    STORAGE.settings("ttl_ms=2000 think_ms=1000 check=off"),
    STORAGE.settings("ttl_ms=3000").opening("0ms latency W1>S fixed 2s"),
    STORAGE.settings("ttl_ms=3000").opening(PAUSED),
    HOLDER.settings("ttl_ms=3000"),
    HOLDER.settings("ttl_ms=6000"),
    HOLDER.settings("ttl_ms=9000"),
    HOLDER.settings("ttl_ms=3000").opening(SECOND_JOB),
    HOLDER.settings("ttl_ms=4500").opening(SECOND_JOB),
    HOLDER.settings("ttl_ms=6000").opening(SECOND_JOB),
    HOLDER.settings("ttl_ms=1500").opening(PAUSED).acts(JOBS).acts_max(10),
    HOLDER.settings("ttl_ms=3000").opening(PAUSED).acts(JOBS).acts_max(10),
];

testkit::practice_tests!(lesson_locks::PRACTICE, SEARCHES);
