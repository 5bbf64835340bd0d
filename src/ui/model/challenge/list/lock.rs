//! A lock that expires under its holder, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const LEASE: Line = Line::in_text(("lock service: let a lock expire after 10 s", "锁服务：锁在 10 s 后过期"));
const ACCEPT_ALL: Line = Line::in_text(("storage: accept every read and write", "存储：接受所有读取和写入"));

const FIRST: Round = Round {
    task: "break-token",
    settings: "",
    picture: Picture::new(
        &["W1 W2", "K S"],
        160.0,
        &[PlateRows::of("W", &["has"]), PlateRows::of("K", &["holder"]), PlateRows::of("S", &["rule|value"])],
    ),
    tools: &[
        Tool::new(("Give a job", "派一个作业"), "request {0} work").on("W1 W2"),
        Tool::crash(("Crash a worker", "让工作节点\u{200b}崩溃"), "W1 W2"),
        Tool::pause(("Pause a worker", "暂停\u{200b}工作节点"), "W1 W2"),
    ],
    pace: Pace::stopping_at(&[Pattern::ANSWER]),
    best_moves: 4,
    system: ("Each new holder gets a higher number, its token.", "每个新的持有者都得到更大的编号：令牌。"),
    goal: ("The storage accepts an older token after a newer one", "存储在较新的令牌之后接受了较旧的令牌"),
    hints: [
        ("After which step does a worker no longer look at its lock?", "过了哪一步，工作节点就不再看它的锁了？"),
        (
            "Give W1 a job, and pause it when it has checked the lock but not yet sent its write. Let W2 finish a job. Then resume W1.",
            "给 W1 派作业，等它检查完锁、还没发出写入时暂停它。让 W2 做完一个作业，再让 W1 继续。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note_with("decided", "false"),
        why: (
            "The worker checked its lock after the pause, and noticed that it was gone.",
            "工作节点在暂停之后才检查锁，发现锁已经没了。",
        ),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "The worker's lock expired while it was paused. It had checked the lock before the pause, and sent its write without checking again. The storage did not stop it.",
        "工作节点暂停期间，它的锁过期了。它在暂停之前检查过锁，之后没有再检查就发出了写入。存储没有阻止它。",
    ),
};

const WRITES_ONLY: Round = Round {
    task: "break-reads",
    pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::arrival("R+")]),
    goal: ("Two jobs add 1, and one addition is lost", "两个作业各加 1，却丢了一次加法"),
    hints: [
        ("From which moment does the storage know W2's token?", "存储从什么时候起才知道 W2 的令牌？"),
        (
            "Pause W1 just before its write, as before. Give W2 a job, and resume W1 as soon as W2 has read the number.",
            "像之前一样，在 W1 即将写入时暂停它。给 W2 派作业，等 W2 一读完数字就让 W1 继续。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note("refused"),
        why: ("The storage had already seen a write with a higher token.", "存储已经见过带更大令牌的写入了。"),
    }),
    flaw: (
        "The old holder wrote after the new one had read, and before it had written. The read had not shut the old token out, so both added 1 to the same number.",
        "旧的持有者在新的持有者读取之后、写入之前完成了写入。读取没有把旧令牌挡在外面，所以两者都在同一个数上加了 1。",
    ),
    ..FIRST
};

pub static BREAK_TOKEN: Challenge = Challenge {
    lesson: "locks",
    settings: "workers=2",
    start: "0s latency all fixed 20ms",
    title: ("Write with an old token", "用旧令牌写入"),
    known_as: ("Expired lease", "租约过期"),
    moral: ("A pause can follow any check, so use a fencing token.", "任何检查之后都可能暂停，所以要用防护令牌。"),
    program: &[
        Line::step("W", ("get the lock", "获取锁"), "lock"),
        Line::step("W", ("read the number", "读取数字"), "read"),
        Line::step("W", ("check the lock", "检查锁"), "check"),
        Line::step("W", ("write it, plus 1", "加 1 后写回"), "write"),
        LEASE,
        ACCEPT_ALL,
    ],
    terms: &[],
    first: FIRST,
    remedy: (
        "A pause can follow any check by the worker, so the storage has to do the checking.",
        "工作节点的任何检查之后都可能暂停，所以必须由存储来检查。",
    ),
    patches: &[
        Patch {
            name: ("A longer lease", "加长锁的期限"),
            settings: "ttl_ms=60000",
            program: &[
                Line::in_text(("lock service: let a lock expire after 60 s", "锁服务：锁在 60 s 后过期")),
                ACCEPT_ALL,
            ],
            event: None,
            settles_in: Micros::from_ms(100),
            class: Class::Useless {
                attack: "0s request W1 work\n480ms pause W1\n60.02s request W2 work\n60.66s resume W1\n61s end",
                why: ("A pause can outlast any lease.", "再长的期限，暂停都可能比它更久。"),
            },
        },
        Patch {
            name: ("Check tokens on writes", "写入时检查令牌"),
            settings: "variant=writes-only",
            program: &[
                LEASE,
                Line::in_text((
                    "storage: refuse a write after a write with a higher token",
                    "存储：如果之前的写入带过更大的令牌，就拒绝写入",
                )),
            ],
            event: Some(Pattern::note("refused")),
            settles_in: Micros::from_ms(100),
            class: Class::Hole { id: "writes-only", round: &WRITES_ONLY },
        },
        Patch {
            name: ("Check tokens on every request", "每个请求都检查令牌"),
            settings: "variant=none",
            program: &[
                LEASE,
                Line::in_text((
                    "storage: refuse any request after one with a higher token",
                    "存储：如果之前的请求带过更大的令牌，就拒绝请求",
                )),
            ],
            event: Some(Pattern::note("refused")),
            settles_in: Micros::from_ms(100),
            class: Class::Holds {
                held: Held::KnownAs(("This is a fencing token", "这就是防护令牌")),
                system: FIRST.system,
                price: (
                    "The storage has to check every token, and a worker that it refuses has worked in vain.",
                    "存储必须检查每个令牌；被它拒绝的工作节点等于白干了一场。",
                ),
            },
        },
    ],
};
