//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Line, Request};
use testkit::practice::Search;

/// The offered requests include joins and leaves. The keys k12 and k13 lie on either side of zero.
const WRITES: &[Act] =
    &[Request, Request, Request, Request, Line("request C1 put k12 1"), Line("request C1 put k13 1")];

const ROUTE: Search = Search::of(&["route"]).acts(WRITES).gap_max_ms(150);
const MOVES: Search = Search::of(&["moves"]).acts(&[Request]).gap_max_ms(250);

const SEARCHES: &[Search] = &[
    ROUTE.settings("nodes=4 vnodes=1 replicas=1"),
    ROUTE.settings("nodes=5 vnodes=1 replicas=2"),
    ROUTE.settings("nodes=5 vnodes=1 replicas=3"),
    ROUTE.settings("nodes=3 vnodes=2 replicas=1"),
    ROUTE.settings("nodes=3 vnodes=2 replicas=2"),
    MOVES.settings("nodes=3 vnodes=1 replicas=1"),
    MOVES.settings("nodes=6 vnodes=1 replicas=1"),
    MOVES.settings("nodes=3 vnodes=2 replicas=1"),
];

testkit::practice_tests!(lesson_consistent_hashing::PRACTICE, SEARCHES);
