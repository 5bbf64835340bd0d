//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Drop, Fire, Heal, Line, Partition};
use testkit::practice::Search;

/// Proposers compete, and their ballots reach only some acceptors. A proposer keeps the first value that it is given.
const CONTEST: &[Act] = &[
    Line("request P1 propose 7"),
    Line("request P1 propose 9"),
    Line("request P2 propose 8"),
    Line("request P2 propose 7"),
    Line("request P3 propose 9"),
    Line("request P3 propose 8"),
    Partition,
    Partition,
    Heal,
    Drop,
    Drop,
    Delay,
    Fire,
];

/// The acceptors `$few` accept the first proposer's value. Then A3 alone accepts the second's, in a higher ballot.
#[rustfmt::skip]
macro_rules! rivals {
    ($first:literal wants $one:literal, $second:literal wants $other:literal, $few:literal | $rest:literal) => {
        concat!(
            "0ms latency all fixed 10ms\n",
            "1ms request ", $first, " propose ", $one, "\n",
            "25ms partition ", $first, ",", $few, " | ", $second, ",A3,", $rest, "\n",
            "39ms request ", $second, " propose ", $other, "\n",
            "40ms fire ", $second, " ballot timeout\n",
            "65ms partition ", $second, ",A3 | ", $first, ",", $few, ",", $rest, "\n",
            "85ms heal all\n",
            "85ms latency all uniform 5ms 20ms\n",
            "86ms end",
        )
    };
}

/// One acceptor alone accepts the first proposer's value, and its vote is slow. The second's value is then chosen, but
/// the learner hears only of A3's vote.
fn late_vote([first, second]: [u8; 2], [one, other]: [u8; 2], [late, unheard]: [&str; 2]) -> String {
    format!(
        "0ms latency all fixed 10ms
        0ms latency {late}>L1 fixed 70ms
        1ms request P{first} propose {one}
        25ms partition P{first},{late} | P{second},A3,{unheard}
        26ms cut {unheard}>L1
        26ms cut P{second}>L1
        39ms request P{second} propose {other}
        40ms fire P{second} ballot timeout
        41ms end"
    )
}

const ANY: Search = Search::of(&["acceptor", "value", "chosen"]).acts(CONTEST).gap_max_ms(40);
const THREE: Search = ANY.settings("nodes=3 proposers=3 backoff_ms=0");
const FIVE: Search = ANY.settings("proposers=3 backoff_ms=0");

const SEARCHES: &[Search] = &[
    THREE,
    FIVE,
    THREE.opening(rivals!("P1" wants 7, "P2" wants 8, "A1" | "A2")),
    THREE.opening(rivals!("P2" wants 8, "P3" wants 9, "A2" | "A1")),
    THREE.opening(rivals!("P3" wants 9, "P1" wants 7, "A1" | "A2")),
    FIVE.opening(rivals!("P3" wants 7, "P2" wants 9, "A1,A2" | "A4,A5")),
    FIVE.opening(rivals!("P1" wants 8, "P3" wants 7, "A4,A5" | "A1,A2")),
    FIVE.opening(rivals!("P2" wants 9, "P1" wants 8, "A1,A5" | "A2,A4")),
];

fn searches() -> &'static [Search] {
    let late = Search::of(&["chosen"]).settings("nodes=3 proposers=3 backoff_ms=0").acts(&[Drop, Delay]).acts_max(2);
    let mut all = SEARCHES.to_vec();
    for proposers in [[1, 2], [1, 3], [2, 3], [2, 1], [3, 1], [3, 2]] {
        for (values, acceptors) in
            [([7, 8], ["A1", "A2"]), ([9, 7], ["A2", "A1"]), ([8, 9], ["A1", "A2"]), ([9, 8], ["A2", "A1"])]
        {
            all.push(late.gap_max_ms(40).opening(late_vote(proposers, values, acceptors).leak()));
        }
    }
    all.leak()
}

testkit::practice_tests!(lesson_paxos::PRACTICE, searches());
