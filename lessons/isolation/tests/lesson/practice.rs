//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Line};
use testkit::practice::Search;

const PROGRAMS: &[Act] = &[
    Line("request C1 deposit x 10"),
    Line("request C1 move 10 x>y"),
    Line("request C1 withdraw y 20"),
    Line("request C2 deposit y 20"),
    Line("request C2 move 20 y>x"),
    Line("request C2 withdraw x 10"),
    Line("request C3 deposit x 30"),
    Line("request C3 audit"),
    Delay,
];

const DEPOSITS: &str = "0ms request C1 deposit x 10
    0ms request C2 deposit x 20";

const AUDITED_DEPOSIT: &str = "0ms request C1 deposit y 30
    0ms request C2 audit";

const AUDITED_MOVE: &str = "0ms request C1 get x
    0ms request C1 put x 40
    0ms request C1 put y 60
    0ms request C1 commit
    0ms request C2 audit";

const AUDITED_MOVE_BACK: &str = "0ms request C1 get y
    0ms request C1 get x
    0ms request C1 commit
    0ms request C2 get y
    0ms request C2 put y 20
    0ms request C2 put x 80
    0ms request C2 commit";

const AUDITED_SPLIT: &str = "0ms request C2 put x 75
    0ms request C2 put y 25
    0ms request C2 commit
    150ms request C1 audit";

const WITHDRAWALS_FROM_BOTH: &str = "0ms request C1 get x
    0ms request C1 get y
    0ms request C1 put x -40
    0ms request C1 commit
    0ms request C2 get x
    0ms request C2 get y
    0ms request C2 put y -30
    0ms request C2 commit";

const WITHDRAWALS_FROM_ONE: &str = "0ms request C1 get x
    0ms request C1 get y
    0ms request C1 put y -40
    0ms request C1 commit
    0ms request C2 get x
    0ms request C2 get y
    0ms request C2 put y -30
    0ms request C2 commit";

const CROSSED_UPDATES: &str = "0ms request C1 get x
    0ms request C1 put y 60
    0ms request C1 commit
    0ms request C2 get y
    0ms request C2 put x 70
    0ms request C2 commit";

const WRITES: Search = Search::of(&["write"]).acts(PROGRAMS).acts_max(8).gap_max_ms(300);

/// Interleaves one transaction of C1 with one of C2. No value may be written twice, so that a read names its write.
const fn interleaved(transactions: &'static str, settings: &'static str) -> Search {
    Search::of(&["anomaly"]).settings(settings).opening(transactions).acts(&[Delay]).acts_max(4).gap_max_ms(200)
}

const SEARCHES: &[Search] = &[
    WRITES.settings("clients=3 level=read-committed"),
    WRITES.settings("clients=3 level=snapshot"),
    WRITES.settings("clients=3 level=serializable"),
    interleaved(DEPOSITS, "level=read-committed variant=dirty-read"),
    interleaved(AUDITED_DEPOSIT, "level=read-committed variant=dirty-read"),
    interleaved(CROSSED_UPDATES, "level=read-committed variant=dirty-read"),
    // A dirty read of half a move could also be called read skew, so these runs have none.
    interleaved(AUDITED_MOVE, "level=read-committed"),
    interleaved(AUDITED_MOVE_BACK, "level=read-committed"),
    interleaved(AUDITED_SPLIT, "level=read-committed"),
    interleaved(AUDITED_MOVE, "level=snapshot"),
    interleaved(AUDITED_SPLIT, "level=snapshot"),
    interleaved(WITHDRAWALS_FROM_ONE, "level=read-committed"),
    interleaved(WITHDRAWALS_FROM_BOTH, "level=read-committed"),
];

testkit::practice_tests!(lesson_isolation::PRACTICE, SEARCHES);
