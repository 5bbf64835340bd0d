//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Crash, Cut, Delay, Drop, Duplicate, Line, Restart};
use testkit::practice::Search;

const TRANSFER: &str = "0ms latency all fixed 20ms
    0ms request C1 share 12 1";

/// B3 lacks the money, and votes no.
const REFUSED: &str = "0ms request C1 share 120 3";

/// The commit does not reach B2, which will ask the others.
const B2_IN_DOUBT: &str = "0ms latency all fixed 20ms
    0ms request C1 share 12 1
    50ms cut T>B2";

/// B3 is down during a second transfer, and T crashes before it decides.
const B3_NOT_ASKED: &str = "0ms latency all fixed 20ms
    0ms request C1 share 12 1
    110ms crash B3
    120ms request C1 share 12 2
    170ms crash T";

const NETWORK: &[Act] = &[Drop, Drop, Delay, Duplicate, Duplicate, Cut];

/// Transfers between different banks leave different logs.
const CRASHES: &[Act] = &[
    Line("request C1 share 12 1"),
    Line("request C2 share 12 2"),
    Line("request C1 move 10 1>2"),
    Line("request C2 move 10 2>3"),
    Line("crash T"),
    Crash,
    Crash,
    Restart,
    Restart,
    Restart,
    Restart,
    Drop,
];

const ONE_TRANSFER: Search =
    Search::of(&["coordinator", "committed"]).opening(TRANSFER).acts(NETWORK).acts_max(6).gap_max_ms(80);
const RESTARTS: Search = Search::of(&["recover"]).settings("doubt_ms=100").acts(CRASHES).acts_max(30).gap_max_ms(150);

const SEARCHES: &[Search] = &[
    ONE_TRANSFER.settings("nodes=2 doubt_ms=200"),
    ONE_TRANSFER.settings("nodes=3 doubt_ms=200"),
    ONE_TRANSFER.settings("nodes=4 doubt_ms=200"),
    ONE_TRANSFER.settings("nodes=5 doubt_ms=200"),
    ONE_TRANSFER.settings("nodes=3 doubt_ms=200").opening(B2_IN_DOUBT),
    ONE_TRANSFER.settings("nodes=4 doubt_ms=200").opening(B2_IN_DOUBT),
    ONE_TRANSFER.settings("nodes=3").opening(REFUSED),
    ONE_TRANSFER.settings("nodes=4").opening(REFUSED),
    RESTARTS.opening(TRANSFER),
    RESTARTS.opening(B2_IN_DOUBT),
    RESTARTS.opening(B3_NOT_ASKED),
];

testkit::practice_tests!(lesson_transactions::PRACTICE, SEARCHES);
