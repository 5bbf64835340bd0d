//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Cut, Delay, Drop, Duplicate, Heal, Request};
use testkit::practice::Search;

/// Many posts, of which some are overtaken or arrive twice.
const BUSY: &[Act] = &[Request, Request, Request, Request, Request, Drop, Drop, Delay, Duplicate, Cut, Heal];
const SEARCH: Search = Search::of(&["deliver"]).acts(BUSY).acts_max(18);

const SEARCHES: &[Search] = &[
    SEARCH.settings("order=causal retry_ms=300"),
    SEARCH.settings("order=causal retry_ms=300 nodes=4"),
    SEARCH.settings("order=fifo retry_ms=300"),
    SEARCH.settings("order=total retry_ms=300"),
];

testkit::practice_tests!(lesson_broadcast::PRACTICE, SEARCHES);
