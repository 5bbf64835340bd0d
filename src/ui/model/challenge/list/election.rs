//! A Raft leader that lacks a committed write, and three patches for the vote.

use crate::i18n::Lang;
use crate::scene::{Cell, Piece};
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::{LOG, Term};
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};
use kit::session::RunReader;

pub const SERVERS: &str = "S1 S2 S3";
/// S1 leads, and has sent its first heartbeats.
pub const LEADER_ELECTED: &str = "0s latency all fixed 10ms\n10ms fire S1 election timeout\n100ms end";
pub const RAFT: Picture = Picture::new(
    &["C1 S1 -", "S2 - S3"],
    116.0,
    &[PlateRows::of("S", &["term", "log"]).with_role(), PlateRows::of_clients("C")],
);
pub const WRITE: Tool = Tool::new(("Write x = 1", "写入 x = 1"), "request C1 put x 1");
pub const WRITE_Y: Tool = Tool::new(("Write y = 2", "写入 y = 2"), "request C2 put y 2");
pub const CRASH: Tool = Tool::crash(("Crash a server", "让服务器崩溃"), SERVERS);
pub const RAFT_TERMS: &[Term] = &[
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
pub const CUT_OFF: Tool = Tool::cut_off(("Cut a server off", "隔离服务器"), SERVERS);

const STAND: Line =
    Line::in_text(("after 150 to 300 ms without a leader, ask for votes", "150 到 300 ms 听不到领导者，就请求投票"));
const VOTE: Line = Line::in_text(("in each term, vote for the first that asks", "每个任期只投给第一个来请求的"));

/// Whether, at a step, a leader's log lacks a value that another server has committed. The task also counts a leader
/// that only lacks an entry, although a client has sent it the same write again.
fn lacks_other_write(run: &Session, step: u32) -> bool {
    let mut then = run.fork();
    then.seek(step);
    let log = |id| {
        let facts = RunReader::of(&then).plate(id, Lang::En).1.facts;
        let pieces = facts.into_iter().filter(|fact| fact.id == "log").flat_map(|fact| fact.value);
        Vec::from_iter(pieces.flat_map(|piece| if let Piece::Cells(cells, _) = piece { cells } else { Vec::new() }))
    };
    // A cell's label is its value, and then its term if that is an old one.
    let is_same = |one: &Cell, other: &Cell| one.label.split(' ').next() == other.label.split(' ').next();
    let nodes = then.scene(Micros::ZERO, Lang::En).nodes;
    let committed = Vec::from_iter(nodes.iter().flat_map(|node| log(node.id)).filter(|cell| cell.solid));
    let mut leaders = nodes.iter().filter(|node| node.glance.crowned).map(|node| log(node.id));
    leaders.any(|own| committed.iter().any(|cell| !own.iter().any(|other| is_same(cell, other))))
}

const FIRST: Round = Round {
    task: "break-log",
    settings: "",
    picture: RAFT,
    tools: &[WRITE, CRASH, Tool::cut("S1-S2 S1-S3 S2-S3")],
    pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("became-leader")]),
    best_moves: 2,
    system: (
        "A write is committed, or final, once two logs have it. Each election begins a new term. Each server does this:",
        "有两份日志记下写入，它就算提交，不能再改。每次选举开始一个新的任期。每台服务器这样做：",
    ),
    goal: ("A new leader lacks a committed write", "新的领导者缺少一次已提交的写入"),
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
};

pub const AS_LONG: Round = Round {
    settings: "clients=2",
    picture: Picture::new(
        &["C1 S1 C2", "S2 - S3"],
        100.0,
        &[PlateRows::of("S", &["term", "log"]).with_role().with_width_px(144.0), PlateRows::of_clients("C")],
    ),
    tools: &[
        WRITE,
        WRITE_Y,
        CUT_OFF,
        Tool::new(("Start an election", "发起选举"), "fire {0} election timeout").on(SERVERS),
    ],
    pace: Pace::stopping_at(&[
        Pattern::ANSWER,
        Pattern::note("appended"),
        Pattern::note("became-leader"),
        Pattern::note("stepped-down"),
    ]),
    best_moves: 5,
    system: ("Each entry of a log has the term in which it was written.", "日志的每个条目都带着写入时的任期。"),
    hints: [
        (
            "Can a log be as long as the others, and yet have a different write?",
            "一份日志能不能和别的一样长，记的却是另一次写入？",
        ),
        (
            "Write x, and cut S1 off once it has logged it. Wait for a new leader, write y, and wait until y is committed. Then cut that leader off instead, and start an election at S1 once it is a follower.",
            "写入 x，等 S1 一记下就隔离它。等选出新的领导者，再写入 y，并等到 y 提交。然后改为隔离这个领导者，等 S1 成为跟随者，就在 S1 发起选举。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::NONE,
        why: (
            "The leader lacked a committed entry, but a client had sent it the same write, so no value is lost. Undo, or start again.",
            "领导者缺少一个已提交的条目，但客户端给它发过同样的写入，所以没有丢失任何值。请撤销或重新开始。",
        ),
    }),
    is_win: Some(lacks_other_write),
    flaw: (
        "The winner's log was long enough, but it ended in a write of an old term that was never committed. Length does not show which log has the committed writes.",
        "当选者的日志够长，但它的末尾是旧任期里一次从未提交的写入。从长度看不出哪份日志存有已提交的写入。",
    ),
    ..FIRST
};

pub static BREAK_LOG: Challenge = Challenge {
    lesson: "raft",
    settings: "nodes=3",
    start: LEADER_ELECTED,
    title: ("A leader that knows too little", "知道得太少的领导者"),
    known_as: ("Incomplete leader", "日志不全的领导者"),
    moral: ("The election restriction keeps committed writes.", "选举限制保住了已提交的写入。"),
    program: &[STAND, VOTE],
    terms: RAFT_TERMS,
    first: FIRST,
    remedy: (
        "Any two voters include one that has the committed write, and it votes only for a log that has it too.",
        "任意两个投票者中，总有一个存有已提交的写入，而它只投票给同样存有这次写入的日志。",
    ),
    patches: &[
        Patch {
            name: ("Compare the lengths", "比较长度"),
            settings: "variant=none rule=vote:length+once+disk+up-to-date",
            program: &[
                STAND,
                VOTE,
                Line::in_text((
                    "refuse a vote to a shorter log, unless it ends in a newer term",
                    "不投票给更短的日志，除非它末尾的任期更新",
                )),
            ],
            event: Some(Pattern::note("vote-refused-old-log")),
            settles_in: Micros::from_ms(20),
            class: Class::Hole { id: "as-long", round: &AS_LONG },
        },
        Patch {
            name: ("Compare the last terms", "比较末尾的任期"),
            settings: "variant=none",
            program: &[
                STAND,
                VOTE,
                Line::in_text(("refuse a vote to a log that ends in an older term", "不投票给末尾任期更旧的日志")),
                Line::in_text((
                    "refuse it to a shorter log that ends in the same term",
                    "末尾任期相同时，不投票给更短的日志",
                )),
            ],
            event: Some(Pattern::note("vote-refused-old-log")),
            settles_in: Micros::from_ms(20),
            class: Class::Holds {
                held: Held::KnownAs(("This is Raft's election restriction", "这就是 Raft 的选举限制")),
                system: FIRST.system,
                price: (
                    "A server whose log is behind cannot win, so an election can take longer.",
                    "日志落后的服务器无法当选，所以选举可能更久。",
                ),
            },
        },
        Patch {
            name: ("Wait longer for the leader", "多等领导者一会儿"),
            settings: "election_min_ms=1000",
            program: &[
                Line::in_text((
                    "after 1,000 to 1,150 ms without a leader, ask for votes",
                    "1000 到 1150 ms 听不到领导者，就请求投票",
                )),
                VOTE,
            ],
            event: None,
            settles_in: Micros::from_s(2),
            class: Class::Useless {
                attack: "100ms cut S1-S3\n100ms request C1 put x 1\n2s end",
                why: (
                    "The server that has missed the write still asks for votes, only later.",
                    "错过写入的服务器还是会请求投票，只是晚了一些。",
                ),
            },
        },
    ],
};
