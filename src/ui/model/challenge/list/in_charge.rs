//! Challenges on who may decide.

use super::election::{CRASH, CUT_OFF, LEADER_ELECTED, RAFT, RAFT_TERMS, SERVERS, WRITE};
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::{HEARTBEAT, RECORD, Term};
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const FOLLOWER: Term = Term::new(
    ("follower", "跟随者"),
    ("a server that neither leads nor asks for votes", "既不是领导者、也没在请求投票的服务器"),
);

pub static BREAK_ALONE: Challenge = Challenge {
    lesson: "primary-backup",
    settings: "",
    start: "0s latency all fixed 20ms\n500ms end",
    title: ("The backup decides alone", "备节点自作主张"),
    known_as: ("Split brain", "脑裂"),
    moral: ("Two primaries answer, each without the other.", "两个主节点互不知情，各自答复。"),
    program: &[],
    terms: &[
        Term::new(
            ("primary", "主节点"),
            ("the server that answers writes, and copies them to its backup", "答复写入，并把它复制给备节点的服务器"),
        ),
        RECORD,
        HEARTBEAT,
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
            held: Held::Because((
                "The backup waits for the referee, which names only one server to be in charge.",
                "备节点会等裁判发话，而裁判只指定一台服务器来主事。",
            )),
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
    known_as: ("Stale leader", "过时的领导者"),
    moral: ("A leader cannot be sure that it still leads.", "领导者无法确定自己仍是领导者。"),
    program: &[],
    terms: RAFT_TERMS,
    first: Round {
        task: "two-leaders",
        settings: "",
        picture: RAFT,
        tools: &[WRITE, CRASH, CUT_OFF],
        pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("became-leader")]),
        best_moves: 2,
        system: (
            "When their leader is silent, the servers elect a new one, in a numbered round called a term. A write is confirmed once two logs have it. Until then, the client tries one server after another.",
            "领导者沉默时，服务器会选出新的领导者，每轮选举有一个编号，叫作任期。有两份日志记下写入，它就得到确认。在此之前，客户端会逐台尝试。",
        ),
        goal: ("A write is confirmed while there are two leaders", "有两个领导者时，一次写入得到确认"),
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

pub static BREAK_VOTE: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3",
    start: "0s latency all fixed 10ms\n0s cut S1-S3\n10ms fire S1 election timeout\n16ms end",
    title: ("One server, two votes", "一台服务器，两张票"),
    known_as: ("Double vote", "重复投票"),
    moral: ("A vote must be on disk before it is sent.", "投票必须先存盘再发出。"),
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
            held: Held::Because((
                "A vote on disk survives a restart. So a second candidate in the same term is told “no vote”.",
                "磁盘上的投票在重启后还在。所以同一任期的第二个候选人只会得到“不投”。",
            )),
            system: (
                "Each server has one vote in each election, or term, and two votes make a leader. These servers keep their vote on disk. S1 and S3 cannot reach each other.",
                "每轮选举（任期）中，每台服务器只有一票，得到两票就成为领导者。这些服务器把投票记在磁盘上。S1 和 S3 互不相通。",
            ),
            price: ("Every vote waits for the disk.", "每次投票都要等待写盘。"),
        },
    }],
};
