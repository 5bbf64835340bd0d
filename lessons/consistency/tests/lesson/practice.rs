//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Line, Request};
use testkit::practice::Search;

/// Each client mostly writes one key and reads the other.
const CROSSING: &[Act] = &[
    Line("request C1 write x"),
    Line("request C1 read y"),
    Line("request C2 write y"),
    Line("request C2 read x"),
    Request,
];

/// Readers move between the replicas.
const ROAMING: &[Act] = &[
    Line("request C2 read x"),
    Line("request C2 read y"),
    Line("request C1 read x"),
    Line("request C2 move R1"),
    Request,
    Request,
];

/// R2 has C1's second write, but not its first.
const OVERTAKEN: &str = "0ms cut R1>R2
    0ms request C1 write x
    0ms request C1 move R2
    0ms request C1 write y
    40ms end";

/// Each replica has one write, and lacks the other.
const DIVERGED: &str = "0ms cut R1-R2
    0ms request C2 write x
    0ms request C1 write y";

const RANDOM: Search =
    Search::of(&["model"]).settings("latency_ms=10").acts(&[Request, Request, Request, Request, Delay]);

const SEARCHES: &[Search] = &[
    RANDOM,
    RANDOM.settings("latency_ms=10 clients=3").opening("0ms cut R1>R2").acts(&[Request]),
    RANDOM.acts(CROSSING),
    RANDOM.opening("0ms cut R1-R2").acts(CROSSING),
    RANDOM.opening("0ms cut R2>R1").acts(CROSSING),
    RANDOM.opening(DIVERGED).acts(&[Request]),
    RANDOM.opening("0ms request C2 write x\n0ms request C2 write y").acts(ROAMING),
    RANDOM.opening(OVERTAKEN).acts(ROAMING).acts_max(6),
];

testkit::practice_tests!(lesson_consistency::PRACTICE, SEARCHES);
