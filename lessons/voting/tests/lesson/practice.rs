//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Drop, Duplicate, Line, Request};
use testkit::practice::Search;

/// The voter itself stays honest.
const INPUTS: &[Act] =
    &[Request, Request, Request, Line("lie M2 alike"), Line("lie M3 silent"), Drop, Duplicate, Duplicate, Delay];
/// M1's answers arrive during the vote on the next input.
const SLOW_MODULE: &str = "0ms latency M1>V fixed 80ms
    5ms end";
const TWO_LIARS: &str = "5ms lie M2 alike
    5ms lie M4 alike
    6ms end";

const BATTLES: &[Act] = &[Line("request G1 attack"), Line("request G1 attack"), Line("request G1 retreat"), Drop];
const LYING_COMMANDER: &str = "5ms lie G1 random
    6ms end";
const LYING_LIEUTENANT: &str = "5ms lie G3 opposite
    6ms end";

const VOTER: Search = Search::of(&["voter"]).acts(INPUTS).gap_max_ms(60);
const GENERAL: Search = Search::of(&["general"]).opening(LYING_COMMANDER).acts(BATTLES).acts_max(5);

const SEARCHES: &[Search] = &[
    VOTER.settings("modules=3 module_fault_pct=20"),
    VOTER.settings("modules=3").opening(SLOW_MODULE),
    VOTER.settings("modules=5 module_fault_pct=20"),
    VOTER.settings("modules=5").opening(SLOW_MODULE),
    VOTER.settings("modules=5 module_fault_pct=10").opening(TWO_LIARS),
    VOTER.settings("modules=7 module_fault_pct=20").opening(TWO_LIARS),
    GENERAL.settings("mode=byzantine generals=4"),
    GENERAL.settings("mode=byzantine generals=4").opening(LYING_LIEUTENANT),
    GENERAL.settings("mode=byzantine generals=5"),
    GENERAL.settings("mode=byzantine generals=6"),
];

testkit::practice_tests!(lesson_voting::PRACTICE, SEARCHES);
