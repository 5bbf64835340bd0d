//! Challenges on who may decide.

use super::harms;
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::{HEARTBEAT, LOG, RECORD, Term};
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, NearMiss, Pace, Patch, Round};

const SERVERS: &str = "S1 S2 S3";
/// S1 leads, and has sent its first heartbeats.
const LEADER_ELECTED: &str = "0s latency all fixed 10ms\n10ms fire S1 election timeout\n100ms end";
const RAFT: Picture = Picture::new(
    &["C1 S1 -", "S2 - S3"],
    116.0,
    &[PlateRows::of("S", &["term", "log"]).with_role(), PlateRows::of_clients("C")],
);
const WRITE: Tool = Tool::new(("Write x = 1", "写入 x = 1"), "request C1 put x 1");
const CRASH: Tool = Tool::crash(("Crash a server", "让服务器崩溃"), SERVERS);
const FOLLOWER: Term = Term::new(
    ("follower", "跟随者"),
    ("a server that neither leads nor asks for votes", "既不是领导者、也没在请求投票的服务器"),
);
const RAFT_TERMS: &[Term] = &[
    Term::new(
        ("commit", "提交"),
        ("to make a write final, once two logs have it", "两份日志都记下一次写入后，让它最终生效"),
    ),
    Term::new(
        ("entry", "条目"),
        ("a write in a log, dashed until known to be final", "日志里的一次写入；确知已生效之前画成虚线"),
    ),
    Term::new(("append", "追加"), ("asks a follower to add a write to its log", "请跟随者把写入加进它的日志")),
    Term::new(
        ("term", "任期"),
        ("a numbered election, and the time that its winner leads", "一轮带编号的选举，以及当选者领导的那段时间"),
    ),
    LOG,
];

pub static BREAK_ALONE: Challenge = Challenge {
    lesson: "primary-backup",
    settings: "",
    start: "0s latency all fixed 20ms\n500ms end",
    title: ("The backup decides alone", "备节点自作主张"),
    program: &[],
    terms: &[
        Term::new(
            ("primary", "主节点"),
            ("the server that answers writes, and copies them to its backup", "答复写入，并把它复制给备节点的服务器"),
        ),
        RECORD,
        HEARTBEAT,
        LOG,
    ],
    first: Round {
        task: "break-alone",
        settings: "",
        picture: Picture::new(
            &["C1 L C2", "S1 - S2"],
            116.0,
            &[PlateRows::of("S", &["log"]).with_role(), PlateRows::of("L", &["view"]), PlateRows::of_clients("C")],
        ),
        tools: &[
            Tool::new(("C1 writes x at S1", "C1 在 S1 写 x"), "request C1 put x 1"),
            Tool::new(("C2 writes y at S2", "C2 在 S2 写 y"), "request C2 put y 2"),
            Tool::cut_off(("Cut one off", "隔离节点"), "S1 S2 L"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("took-over")]),
        best_moves: 2,
        system: (
            "L is the referee: its “view” names the primary. If L hears only one server, that one goes on alone. This backup takes over without asking L when the primary is silent. Clients are never cut off.",
            "L 是裁判：它的“视图”规定谁是主节点。如果 L 只听得到一台服务器，就由那台单独工作。这个备节点只要听不到主节点，不问 L 就自己接手。客户端不会被隔离。",
        ),
        goal: ("Two primaries answer writes, each without the other", "两个主节点互不知情，各自答复写入"),
        harm: harms::two_primaries,
        hints: [
            ("Whom must L still hear, to let the old primary go on?", "L 必须还能听到谁，才会让原来的主节点继续工作？"),
            (
                "Cut S2 off, and wait until both are primaries. Then let both clients write.",
                "隔离 S2，等到两台都成为主节点。然后让两个客户端都写入。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::ANSWER.of("C2"),
            why: (
                "One server has answered that write. The goal needs both to answer writes, each without the other.",
                "有一台服务器答复了这次写入。目标要求两台服务器都答复写入，而且各自都不依靠对方。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The backup took silence for a crash, and promoted itself. The referee did not know, so there were two primaries, each with a log of its own.",
            "备节点把沉默当成崩溃，自行升为主节点。裁判并不知情，于是有了两个主节点，各记各的日志。",
        ),
    },
    remedy: (
        "Only the referee may name a primary. A server that cannot reach it has to wait.",
        "只有裁判才能指定主节点。联系不上裁判的服务器只能等待。",
    ),
    patches: &[Patch {
        name: ("The referee decides", "裁判决定"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("decided")),
        settles_in: Micros::from_s(2),
        class: Class::Holds {
            known_as: None,
            system: (
                "L is the referee: its “view” names the primary. If L hears only one server, that one goes on alone. This backup takes over only when L says so.",
                "L 是裁判：它的“视图”规定谁是主节点。如果 L 只听得到一台服务器，就由那台单独工作。这个备节点只在 L 发话时才接手。",
            ),
            price: (
                "While the referee is out of reach, nobody can replace a failed primary.",
                "联系不上裁判时，谁也不能替换出故障的主服务器。",
            ),
        },
    }],
};

pub static TWO_LEADERS: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3",
    start: LEADER_ELECTED,
    title: ("Two leaders at once", "同时有两个领导者"),
    program: &[],
    terms: RAFT_TERMS,
    first: Round {
        task: "two-leaders",
        settings: "",
        picture: RAFT,
        tools: &[WRITE, CRASH, Tool::cut_off(("Cut a server off", "隔离服务器"), SERVERS)],
        pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("became-leader")]),
        best_moves: 2,
        system: (
            "When their leader is silent, the servers elect a new one, in a numbered round called a term. A write is confirmed once two logs have it. Until then, the client tries one server after another.",
            "领导者沉默时，服务器会选出新的领导者，每轮选举有一个编号，叫作任期。有两份日志记下写入，它就得到确认。在此之前，客户端会逐台尝试。",
        ),
        goal: ("A write is confirmed while there are two leaders", "有两个领导者时，一次写入得到确认"),
        harm: harms::two_leaders,
        hints: [
            (
                "How can a leader be silent, and yet go on believing that it leads?",
                "领导者怎样才能既沉默，又仍然以为自己在领导？",
            ),
            (
                "Cut S1 off, and wait for a new leader. Then write, and let time pass.",
                "隔离 S1，等新的领导者选出来。然后写入，让时间过去。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::ANSWER,
            why: (
                "The write was confirmed, but there were not two leaders at that moment.",
                "写入得到了确认，但当时并没有两个领导者。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The old leader had not heard that it was replaced. No server can be sure that it still leads.",
            "原来的领导者不知道自己已被取代。没有哪台服务器能确定自己仍是领导者。",
        ),
    },
    remedy: (
        "None is needed, since no harm is done. A write needs two of the three, and two have moved on to a newer term, so the old leader can confirm nothing new.",
        "不需要修复，因为没有造成损害。写入需要三台中的两台，而有两台已进入更新的任期，所以旧领导者确认不了新的写入。",
    ),
    patches: &[],
};

pub static BREAK_LOG: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3",
    start: LEADER_ELECTED,
    title: ("A leader that knows too little", "知道得太少的领导者"),
    program: &[],
    terms: RAFT_TERMS,
    first: Round {
        task: "break-log",
        settings: "",
        picture: RAFT,
        tools: &[WRITE, CRASH, Tool::cut("S1-S2 S1-S3 S2-S3")],
        pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("became-leader")]),
        best_moves: 2,
        system: (
            "A write is committed, or final, once two of three logs have it. A server that hears no leader asks for votes, and these servers vote for it even if its log lacks a write.",
            "三份日志中有两份记下写入，它就算提交，不能再改。听不到领导者的服务器会请求投票，而这些服务器即使它的日志缺少写入也照投。",
        ),
        goal: ("A new leader lacks a committed write", "新的领导者缺少一次已提交的写入"),
        harm: harms::leader_lacks_write,
        hints: [
            (
                "Which single fault makes a server miss both a write and its leader?",
                "哪一个故障能让服务器既错过写入，又听不到领导者？",
            ),
            ("Cut the link S1–S3, and write at once. Then go on.", "切断 S1–S3 的链路，立刻写入。然后继续。"),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note("became-leader"),
            why: ("The new leader has every write that was committed before.", "新的领导者有此前提交的全部写入。"),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "A server that had the write voted for one that lacked it. Followers copy their leader's log, so the write can now be erased.",
            "存有这次写入的服务器，把票投给了缺少它的服务器。跟随者会照抄领导者的日志，所以这次写入现在可能被抹掉。",
        ),
    },
    remedy: (
        "Refuse to vote for a server whose log is behind your own. Any two voters include one that has the committed write.",
        "不给日志落后于自己的服务器投票。任意两个投票者中，总有一个存有已提交的写入。",
    ),
    patches: &[Patch {
        name: ("Compares the logs", "先比较日志"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("vote-refused-old-log")),
        settles_in: Micros::from_ms(20),
        class: Class::Holds {
            known_as: None,
            system: (
                "A write is committed, or final, once two of three logs have it. A server that hears no leader asks for votes, and gets none from a server whose log is ahead.",
                "三份日志中有两份记下写入，它就算提交，不能再改。听不到领导者的服务器会请求投票，但日志更新的服务器不会投给它。",
            ),
            price: (
                "A server whose log is behind cannot win, so an election can take longer.",
                "日志落后的服务器无法当选，所以选举可能更久。",
            ),
        },
    }],
};

pub static BREAK_QUORUMS: Challenge = Challenge {
    lesson: "paxos",
    settings: "nodes=3",
    start: "0s latency all fixed 10ms",
    title: ("Two values are chosen", "选定了两个值"),
    program: &[],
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
    first: Round {
        task: "break-quorums",
        settings: "",
        picture: Picture::new(
            &["P1 - P2", "A1 A2 A3"],
            116.0,
            &[PlateRows::of("A", &["vote"]), PlateRows::of("P", &["learned|wish"])],
        )
        .without_links_in_rows(),
        tools: &[
            Tool::new(("P1 proposes 1", "P1 提议 1"), "request P1 propose 1"),
            Tool::new(("P2 proposes 2", "P2 提议 2"), "request P2 propose 2"),
            Tool::new(("Isolate P1 with", "隔离 P1 和"), "partition P1,{0} | P2,{1}")
                .on("A1 A2 A3")
                .repaired_by(("Heal the network", "恢复网络"), "heal all"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]).and_before_a_fault_at(&[Pattern::note("proposed")]),
        best_moves: 3,
        system: (
            "Before a proposer asks the acceptors for their votes, two of them must promise to refuse earlier attempts. If one of them has already voted for a value, the proposer must adopt it. Here one vote is enough to choose a value.",
            "提议者请求投票之前，要有两个接受者承诺拒绝更早的尝试。如果其中有谁已经投票给某个值，提议者就必须沿用它。在这里，一票就足以选定一个值。",
        ),
        goal: ("Both 1 and 2 are chosen", "1 和 2 都被选定"),
        harm: harms::two_values,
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
    },
    remedy: (
        "Choose a value only with two votes. Any two promises then include an acceptor that knows of it.",
        "要两票才能选定一个值。这样任意两个承诺中，总有一个来自知道这个值的接受者。",
    ),
    patches: &[Patch {
        name: ("Two votes choose", "两票才能选定"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("learned")),
        settles_in: Micros::from_ms(50),
        class: Class::Holds {
            known_as: None,
            system: (
                "Before a proposer asks the acceptors for their votes, two of them must promise to refuse earlier attempts. If one of them has already voted for a value, the proposer must adopt it. It takes two votes to choose a value.",
                "提议者请求投票之前，要有两个接受者承诺拒绝更早的尝试。如果其中有谁已经投票给某个值，提议者就必须沿用它。要两票才能选定一个值。",
            ),
            price: ("A proposer that reaches only one acceptor has to wait.", "只能联系上一个接受者的提议者只好等待。"),
        },
    }],
};

pub static BREAK_VOTE: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3",
    start: "0s latency all fixed 10ms\n0s cut S1-S3\n10ms fire S1 election timeout\n16ms end",
    title: ("One server, two votes", "一台服务器，两张票"),
    program: &[],
    terms: &[
        Term::new(("no vote", "不投"), ("a refusal to vote for the server that asked", "拒绝投票给提出请求的服务器")),
        FOLLOWER,
    ],
    first: Round {
        task: "break-vote",
        settings: "",
        picture: Picture::new(&["S2", "S1 S3"], 150.0, &[PlateRows::of("S", &["term", "vote|votes"]).with_role()]),
        tools: &[Tool::pause(("Pause a server", "暂停服务器"), SERVERS), CRASH],
        pace: Pace::stopping_at(&[Pattern::note("became-leader")]).and_before_a_fault_at(&[Pattern::arrival("V?")]),
        best_moves: 2,
        system: (
            "Each server has one vote in each election, or term, and two votes make a leader. These servers keep their vote only in memory. S1 and S3 cannot reach each other.",
            "每轮选举（任期）中，每台服务器只有一票，得到两票就成为领导者。这些服务器只把投票记在内存里。S1 和 S3 互不相通。",
        ),
        goal: ("Two leaders are elected in the same term", "同一任期选出了两个领导者"),
        harm: harms::two_votes,
        hints: [
            (
                "Who has to vote twice, and what makes it forget the first time?",
                "谁必须投两次票？什么能让它忘掉第一次？",
            ),
            (
                "When S2 has voted for S1, crash it and restart it at once. Then go on.",
                "等 S2 投票给 S1 之后，让它崩溃并立刻重启。然后继续。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::arrival("V-").of("S2"),
            why: (
                "S2 remembered its vote in this term, and refused a second one.",
                "S2 记得自己在这个任期投过票，拒绝再投。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "A server voted, restarted, and had forgotten its vote. It voted again in the same term, so two candidates each had two of three votes.",
            "一台服务器投了票，重启后忘了这件事。它在同一任期又投了一次，于是两个候选人各得到三票中的两票。",
        ),
    },
    remedy: ("Write the vote to disk before sending it.", "先把投票写入磁盘，再发出去。"),
    patches: &[Patch {
        name: ("The vote is on disk", "投票记在磁盘上"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::arrival("V-")),
        settles_in: Micros::from_ms(10),
        class: Class::Holds {
            known_as: None,
            system: (
                "Each server has one vote in each election, or term, and two votes make a leader. These servers keep their vote on disk. S1 and S3 cannot reach each other.",
                "每轮选举（任期）中，每台服务器只有一票，得到两票就成为领导者。这些服务器把投票记在磁盘上。S1 和 S3 互不相通。",
            ),
            price: ("Every vote waits for the disk.", "每次投票都要等待写盘。"),
        },
    }],
};
