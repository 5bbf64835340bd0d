//! Paxos that chooses two values, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const PROPOSE_1: Tool = Tool::new(("P1 proposes 1", "P1 提议 1"), "request P1 propose 1");
const PROPOSE_2: Tool = Tool::new(("P2 proposes 2", "P2 提议 2"), "request P2 propose 2");

const PREPARE: Line = Line::in_text(("proposer: get two promises within 100 ms", "提议者：在 100 ms 内得到两个承诺"));
const ADOPT: Line = Line::in_text((
    "ask for votes for the latest reported value, or your own",
    "请大家投票给报告中最新的值；没有就用自己的",
));
const ONE_VOTE: Line = Line::in_text(("one vote chooses the value", "一票即可选定这个值"));
const TWO_VOTES: Line = Line::in_text(("two votes choose the value", "两票才能选定这个值"));

const FIRST: Round = Round {
    task: "break-quorums",
    settings: "",
    picture: Picture::new(
        &["P1 - P2", "A1 A2 A3"],
        116.0,
        &[PlateRows::of("A", &["vote"]), PlateRows::of("P", &["learned|wish"])],
    )
    .without_links_in_rows(),
    tools: &[
        PROPOSE_1,
        PROPOSE_2,
        Tool::new(("Isolate P1 with", "隔离 P1 和"), "partition P1,{0} | P2,{1}")
            .on("A1 A2 A3")
            .repaired_by(("Heal the network", "恢复网络"), "heal all"),
    ],
    pace: Pace::stopping_at(&[Pattern::ANSWER]).and_before_a_fault_at(&[Pattern::note("proposed")]),
    best_moves: 3,
    system: (
        "An acceptor promises to refuse earlier attempts, and reports its last vote.",
        "接受者会承诺拒绝更早的尝试，并报告自己上一次的投票。",
    ),
    goal: ("Both 1 and 2 are chosen", "1 和 2 都被选定"),
    hints: [
        (
            "How can P2 get two promises, and still not hear of P1's vote?",
            "P2 怎样才能得到两个承诺，却听不到 P1 得到的那一票？",
        ),
        (
            "Let P1 propose. When its “accept” messages are on their way, cut it off with A1. Then let P2 propose.",
            "让 P1 提议。等它请求接受的消息发出后，把它连同 A1 一起隔离。然后让 P2 提议。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note_with("proposed", r#""reported":true"#),
        why: (
            "A promise told the proposer of the earlier vote, so it adopted that value.",
            "有个承诺把之前的投票告诉了提议者，所以它沿用了那个值。",
        ),
    }),
    evidence: Some(Pattern::note("learned")),
    is_win: None,
    flaw: (
        "One vote was enough to choose a value. So the other proposer could get two promises without hearing of it.",
        "一票就足以选定一个值。所以另一个提议者可以得到两个承诺，却对这一票毫不知情。",
    ),
};

const PROMISE_IN_MEMORY: Round = Round {
    task: "break-promise",
    picture: Picture::new(
        &["P1 - P2", "A1 A2 A3"],
        116.0,
        &[PlateRows::of("A", &["promised", "vote"]), PlateRows::of("P", &["learned|wish"])],
    )
    .without_links_in_rows(),
    tools: &[PROPOSE_1, PROPOSE_2, Tool::DROP, Tool::crash(("Crash an acceptor", "让接受者\u{200b}崩溃"), "A1 A2 A3")],
    pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("proposed")]),
    best_moves: 5,
    hints: [
        (
            "Which acceptor has to vote for both values, and which promise stands in its way?",
            "哪个接受者必须给两个值都投票？是哪个承诺挡着它？",
        ),
        (
            "Let P1 propose, and P2 right after it. Drop the message from P2 to A3. When P1 asks for votes, crash A2 and restart it. Then go on.",
            "让 P1 提议，紧接着让 P2 提议。丢弃 P2 发给 A3 的消息。等 P1 请求投票时，让 A2 崩溃并重启。然后继续。",
        ),
    ],
    evidence: Some(Pattern::note("learned").of("P2")),
    flaw: (
        "An acceptor forgot a promise in a restart, and voted in an earlier attempt. The later proposer had relied on that promise, and never heard of the vote.",
        "一个接受者重启后忘了承诺，给更早的尝试投了票。后来的提议者信了那个承诺，对这一票毫不知情。",
    ),
    ..FIRST
};

pub static BREAK_QUORUMS: Challenge = Challenge {
    lesson: "paxos",
    settings: "nodes=3",
    start: "0s latency all fixed 10ms",
    title: ("Two values are chosen", "选定了两个值"),
    known_as: ("Disjoint quorums", "不相交的法定人数"),
    moral: ("Those who promise must include one who has voted.", "做出承诺的节点中必须有投过票的。"),
    program: &[PREPARE, ADOPT, ONE_VOTE],
    terms: &[
        Term::new(
            ("ballot", "提案"),
            (
                "an attempt; 1.2 is the first by P2, and outranks 1.1 by P1",
                "一次尝试；1.2 是 P2 的第一次，高于 P1 的 1.1",
            ),
        ),
        Term::new(("proposer", "提议者"), ("a server that wants a value chosen", "想让某个值被选定的服务器")),
    ],
    first: FIRST,
    remedy: (
        "Any two promises include one from an acceptor that has voted for the chosen value.",
        "任意两个承诺中，总有一个来自投票给已选定值的接受者。",
    ),
    patches: &[
        Patch {
            name: ("Two votes, and fewer disk writes", "两票，并少写磁盘"),
            settings: "variant=promise-forgotten",
            program: &[
                PREPARE,
                ADOPT,
                TWO_VOTES,
                Line::in_text(("acceptor: write votes to disk, but not promises", "接受者：投票写入磁盘，承诺不写")),
            ],
            event: Some(Pattern::note("learned")),
            settles_in: Micros::from_ms(50),
            class: Class::Hole { id: "promise-in-memory", round: &PROMISE_IN_MEMORY },
        },
        Patch {
            name: ("Be more patient", "更有耐心"),
            settings: "ballot_timeout_ms=1000",
            program: &[
                Line::in_text(("proposer: get two promises within 1 s", "提议者：在 1 s 内得到两个承诺")),
                ADOPT,
                ONE_VOTE,
            ],
            event: None,
            settles_in: Micros::from_s(1),
            class: Class::Useless {
                attack: "0s request P1 propose 1\n25ms partition P1,A1 | P2,A2,A3\n25ms request P2 propose 2\n100ms end",
                why: (
                    "Two promises are still enough, and they can both miss the one vote.",
                    "两个承诺仍然够用，而它们可能都不知道那一票。",
                ),
            },
        },
        Patch {
            name: ("Two votes", "两票"),
            settings: "variant=none",
            program: &[PREPARE, ADOPT, TWO_VOTES],
            event: Some(Pattern::note("learned")),
            settles_in: Micros::from_ms(50),
            class: Class::Holds {
                held: Held::KnownAs(("This is quorum intersection", "这就是法定人数相交")),
                system: FIRST.system,
                price: (
                    "A proposer that reaches only one acceptor has to wait.",
                    "只能联系上一个接受者的提议者只好等待。",
                ),
            },
        },
    ],
};
