//! The last challenge: figure 8 of the Raft paper, on three servers.

use super::election::{AS_LONG, LEADER_ELECTED, RAFT_TERMS, SERVERS, WRITE, WRITE_Y};
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, Pace, Patch, Round};

/// It parts the server from the clients too. Otherwise a client's retry would bring it the write that it has to lack.
const CUT_OFF: Tool = Tool::new(("Cut a server off", "隔离服务器"), "partition {0} | {1},C1,C2")
    .on(SERVERS)
    .repaired_by(("Reconnect {0}", "重新接通 {0}"), "heal all");

const VOTE: Line = Line::in_text((
    "vote for no older log: compare last terms, then lengths",
    "只投票给不旧于自己的日志：先比末尾任期，再比长度",
));
const COPY: Line =
    Line::in_text(("as leader, make the others' logs like your own", "作为领导者，把别人的日志改得和自己的一样"));

pub static FIGURE_8: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3 clients=2",
    start: LEADER_ELECTED,
    title: ("Erase a committed write", "抹掉已提交的写入"),
    known_as: ("Raft's figure 8", "Raft 的图 8"),
    moral: ("Copies alone do not commit an old entry.", "光靠副本数，不能提交旧条目。"),
    program: &[
        VOTE,
        COPY,
        Line::in_text(("as leader, commit any entry that two logs have", "作为领导者，两份日志都有的条目就提交")),
    ],
    terms: RAFT_TERMS,
    first: Round {
        task: "break-commit",
        settings: "",
        tools: &[WRITE, WRITE_Y, CUT_OFF],
        pace: Pace::stopping_at(&[
            Pattern::note("appended"),
            Pattern::note("committed"),
            Pattern::note("became-leader"),
            Pattern::note("stepped-down"),
        ]),
        best_moves: 7,
        system: (
            "This is Raft, but for one line. Each server does this:",
            "这就是 Raft，只有一行不同。每台服务器这样做：",
        ),
        hints: [
            (
                "Can two logs have an entry, while the third ends in a newer term and lacks it?",
                "能不能让两份日志都有某个条目，而第三份没有它，末尾的任期却更新？",
            ),
            (
                "Write x, and cut S1 off once it has logged it. Wait for a new leader, and then write y. Once that leader has logged y, cut it off instead. When x is committed, cut S1 off instead.",
                "写入 x，等 S1 一记下就隔离它。等选出新的领导者，再写入 y。等这个领导者一记下 y，就改为隔离它。等 x 提交后，再改为隔离 S1。",
            ),
        ],
        evidence: Some(Pattern::note("truncated")),
        flaw: (
            "A leader committed an entry of an earlier term, because two logs had it. But the third log ended in a newer term, so that server could still be elected.",
            "领导者因为两份日志都有，就提交了一个更早任期的条目。可第三份日志末尾的任期更新，所以那台服务器仍然可以当选。",
        ),
        ..AS_LONG
    },
    remedy: (
        "A leader counts copies only for entries of its own term. Once one of those is committed, all before it are too.",
        "领导者只为自己任期的条目数副本。这样的条目一旦提交，它之前的条目也都随之提交。",
    ),
    patches: &[Patch {
        name: ("Count only in your own term", "只为自己的任期计数"),
        settings: "variant=none",
        program: &[
            VOTE,
            COPY,
            Line::in_text((
                "as leader, commit up to an entry of your own term that two logs have",
                "作为领导者，提交到自己任期里两份日志都有的条目为止",
            )),
        ],
        event: None,
        settles_in: Micros::from_ms(20),
        class: Class::Holds {
            held: Held::Because((
                "An old entry is committed only with one of the leader's own term. From then on, no server that lacks it can be elected.",
                "旧条目只会连同领导者自己任期的条目一起提交。从那以后，缺少它的服务器就无法当选。",
            )),
            system: (
                "A leader commits an entry of an earlier term only together with one of its own.",
                "更早任期的条目，领导者只会连同自己任期的条目一起提交。",
            ),
            price: (
                "An old entry stays uncommitted until the leader has written a new one, even if every log has it.",
                "在领导者写入新条目之前，旧条目一直不算提交，即使每份日志都有它。",
            ),
        },
    }],
};
