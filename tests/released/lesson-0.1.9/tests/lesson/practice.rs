//! The runs from which the practice questions are taken.

use testkit::practice::Act::{Delay, Drop, Duplicate, Request};
use testkit::practice::Search;

/// Each case needs five different moments. If one has too few, repeat the acts that lead to it, or add a search.
const SEARCHES: &[Search] =
    &[Search::of(&["receive"]).acts(&[Request, Request, Request, Duplicate, Delay, Drop]).acts_max(16)];

testkit::practice_tests!(lesson_released_0_1_9::PRACTICE, SEARCHES);
