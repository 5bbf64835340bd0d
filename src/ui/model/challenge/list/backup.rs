//! A backup that takes over without an answered write, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::{HEARTBEAT, LOG, RECORD};
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const WRITE: Tool = Tool::new(("Write x = 1", "写入 x = 1"), "request C1 put x 1");
const CRASH: Tool = Tool::crash(("Crash a server", "让服务器崩溃"), "S1 S2");

const ANSWER: Line =
    Line::in_text(("primary: log a write, and answer “written”", "主节点：把写入记进日志，答复“已写入”"));
const COPY: Line = Line::in_text((
    "primary: copy the log to the backup when it joins, and every 2 s",
    "主节点：备节点加入时把日志复制给它，此后每 2 s 一次",
));
const SEND: Line =
    Line::in_text(("primary: log a write, and send it to the backup", "主节点：把写入记进日志，并发给备节点"));
const REPLACE: Line = Line::in_text((
    "view service: replace a server after 0.5 s of silence, if the other is ready",
    "视图服务：服务器沉默 0.5 s，且另一台已就绪，就替换它",
));

const FIRST: Round = Round {
    task: "lose-one",
    settings: "",
    picture: Picture::new(
        &["C1 L", "S1 S2"],
        140.0,
        &[PlateRows::of("S", &["log"]).with_role(), PlateRows::of_clients("C")],
    ),
    tools: &[WRITE, CRASH],
    pace: Pace::stopping_at(&[Pattern::ANSWER]),
    best_moves: 2,
    system: (
        "The view service names the primary server and its backup. Each line-up is called a view.",
        "视图服务指定主节点和它的备节点。每一种阵容叫作一个视图。",
    ),
    goal: ("The new primary lacks an answered write", "新的主节点缺少一次已答复的写入"),
    hints: [
        ("For how long does only one server have the write?", "有多长时间只有一台服务器存着这次写入？"),
        ("Write, and crash S1 as soon as it has answered. Then go on.", "写入，等 S1 一答复就让它崩溃。然后继续。"),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note("appended").of("S2"),
        why: ("S2 has stored the write, so it no longer depends on S1.", "S2 已经存下了这次写入，它不再只依赖 S1。"),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "The primary said “written” while it had the only copy. The server that took over had never heard of the write.",
        "主节点答复“已写入”时，只有它自己存着这次写入。接手的服务器从没听说过它。",
    ),
};

const AT_MOST: Round = Round {
    tools: &[WRITE, CRASH, Tool::cut("S1-L S2-L S1-S2")],
    best_moves: 3,
    hints: [
        ("How can the backup miss a write, and yet stay in the view?", "备节点怎样才能既错过写入，又留在视图里？"),
        (
            "Cut the link S1–S2, and write. Crash S1 once it has answered.",
            "切断 S1–S2 的链路，然后写入。等 S1 答复后让它崩溃。",
        ),
    ],
    flaw: (
        "The primary stopped waiting, and answered while it had the only copy. The backup was still in the view, so it could take over.",
        "主节点不再等待，在只有自己存着写入时就答复了。备节点仍在视图里，所以它可以接手。",
    ),
    ..FIRST
};

pub static LOSE_ONE: Challenge = Challenge {
    lesson: "primary-backup",
    settings: "clients=1",
    start: "0s latency all fixed 20ms\n500ms end",
    title: ("Lose a write that was answered", "弄丢已答复的写入"),
    known_as: ("Lost write in a failover", "故障切换丢失写入"),
    moral: ("An asynchronous backup lacks the latest writes.", "异步复制的备节点缺少最近的写入。"),
    program: &[ANSWER, COPY, REPLACE],
    terms: &[RECORD, HEARTBEAT, LOG],
    first: FIRST,
    remedy: (
        "Every answered write is on each server of the view, so whichever takes over has it.",
        "每次已答复的写入都存在视图里的每台服务器上，所以无论谁接手都有它。",
    ),
    patches: &[
        Patch {
            name: ("Wait for the backup", "等待备节点"),
            settings: "wait=all",
            program: &[
                SEND,
                Line::in_text((
                    "primary: answer when the backup has it, or is out of the view",
                    "主节点：等备节点存下它，或被移出视图，再答复",
                )),
                REPLACE,
            ],
            event: Some(Pattern::note("appended").of("S2")),
            settles_in: Micros::from_s(2),
            class: Class::Holds {
                held: Held::KnownAs(("This is synchronous replication", "这就是同步复制")),
                system: FIRST.system,
                price: (
                    "Every write waits for a round trip to the backup. While only the link between the two is cut, no write is answered.",
                    "每次写入都要多等一次到备节点的往返。如果只有两者之间的链路断了，写入就得不到答复。",
                ),
            },
        },
        Patch {
            name: ("Wait for it, within reason", "等待，但有限度"),
            settings: "wait=at-most",
            program: &[
                SEND,
                Line::in_text((
                    "primary: answer when the backup has it or is out of the view, or after 0.5 s",
                    "主节点：等备节点存下它或被移出视图，或过了 0.5 s，再答复",
                )),
                REPLACE,
            ],
            event: Some(Pattern::note("appended").of("S2")),
            settles_in: Micros::from_s(2),
            class: Class::Hole { id: "at-most", round: &AT_MOST },
        },
        Patch {
            name: ("Replace it later", "晚点再替换"),
            settings: "dead_pings=20",
            program: &[
                ANSWER,
                COPY,
                Line::in_text((
                    "view service: replace a server after 2 s of silence, if the other is ready",
                    "视图服务：服务器沉默 2 s，且另一台已就绪，才替换它",
                )),
            ],
            event: None,
            settles_in: Micros::from_s(3),
            class: Class::Useless {
                attack: "500ms request C1 put x 1\n540ms crash S1\n4s end",
                why: (
                    "A crashed primary copies nothing, however long the others wait.",
                    "崩溃的主节点不会再复制任何东西，别人等多久都没用。",
                ),
            },
        },
    ],
};
