//! Banks that block in two-phase commit, and three patches of which none holds.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, NearMiss, Pace, Patch, Round};

const SERVERS: &str = "T B1 B2";
const TRANSFER: Tool = Tool::new(("Transfer 12", "转账 12"), "request C1 move 12 1>2");
const CRASH: Tool = Tool::crash(("Crash a server", "让服务器崩溃"), SERVERS);
const ABORTED: Pattern = Pattern::note_with("wrote", r#""aborted""#);

const VOTE: Line =
    Line::in_text(("lock the account, vote yes, and be “in doubt”", "锁住账户，投赞成票，进入“存疑”状态"));
const WAIT: Line = Line::in_text(("wait 300 ms for the decision", "等待决定，最多 300 ms"));
const ASK: Line =
    Line::in_text(("if none came, or after a restart, keep asking for it", "没等到，或者重启之后，就反复询问"));

const FIRST: Round = Round {
    task: "block",
    settings: "",
    picture: Picture::new(
        &["C1 T", "B1 B2"],
        140.0,
        &[PlateRows::of("B", &["lock"]).with_role(), PlateRows::of("T", &["progress"]), PlateRows::of_clients("C")],
    ),
    tools: &[TRANSFER, CRASH],
    pace: Pace::stopping_at(&[Pattern::ANSWER])
        .and_before_a_fault_at(&[Pattern::note("began"), Pattern::note("wrote")]),
    best_moves: 2,
    system: (
        "Both banks vote on a transfer, and the coordinator then decides. Each bank does this:",
        "两家银行先对转账投票，再由协调者决定。每家银行这样做：",
    ),
    goal: ("Both accounts stay locked for ten seconds", "两个账户都被锁住十秒"),
    hints: [
        ("Who alone can end the banks' waiting?", "只有谁能结束银行的等待？"),
        (
            "Transfer, and crash T while the votes are on their way. Then let time pass.",
            "转账，趁投票还在路上让 T 崩溃。然后让时间过去。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note_with("wrote", r#""committed""#).of("B1"),
        why: ("A bank has heard the decision, so its account is free again.", "有银行得知了决定，所以它的账户解锁了。"),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "Both banks had voted yes, and neither heard a decision. Neither may guess, because the coordinator might have decided either way.",
        "两家银行都投了赞成票，却都没等到决定。谁也不能猜，因为协调者两种决定都可能做过。",
    ),
};

const ABORTS: Round = Round {
    task: "split",
    picture: Picture::new(
        &["C1 T", "B1 B2"],
        140.0,
        &[PlateRows::of("B", &["balance"]).with_role(), PlateRows::of("T", &["progress"]), PlateRows::of_clients("C")],
    ),
    tools: &[TRANSFER, CRASH, Tool::cut_off(("Cut one off", "隔离节点"), SERVERS)],
    system: ("Each bank now does this:", "现在每家银行这样做："),
    goal: ("One bank commits a transfer that the other aborts", "一家银行提交了转账，另一家却中止了它"),
    hints: [
        ("What if only one bank hears the decision?", "如果只有一家银行得知了决定呢？"),
        (
            "Transfer, and cut B2 off while “commit” is on its way. Then go on.",
            "转账，趁“提交”还在路上隔离 B2。然后继续。",
        ),
    ],
    near_miss: None,
    flaw: (
        "A bank stopped waiting and aborted, but the coordinator's decision was to commit. So only half of the transfer was booked.",
        "一家银行不再等待，自行中止，可协调者的决定是提交。于是转账只入账了一半。",
    ),
    ..FIRST
};

const THREE_PHASES: Round = Round {
    hints: [
        ("What does a bank conclude if it hears from nobody at all?", "一家银行如果谁的消息都听不到，会得出什么结论？"),
        (
            "Transfer, and cut B2 off while “pre-commit” is on its way. Then go on.",
            "转账，趁“预提交”还在路上隔离 B2。然后继续。",
        ),
    ],
    flaw: (
        "A bank took silence for a crash, and decided without the others. They decided differently. Three-phase commit is safe only if silence means a crash.",
        "一家银行把沉默当成崩溃，撇开其他节点做了决定，而它们的决定与它不同。只有当沉默一定意味着崩溃时，三阶段提交才是安全的。",
    ),
    ..ABORTS
};

pub static BLOCK: Challenge = Challenge {
    lesson: "transactions",
    settings: "nodes=2 clients=1",
    start: "0s latency all fixed 20ms",
    title: ("Freeze both banks", "让两家银行都卡住"),
    known_as: ("Blocking commit", "提交阻塞"),
    moral: ("Whoever has voted yes may not guess.", "投了赞成票就不能猜。"),
    program: &[VOTE, WAIT, ASK],
    terms: &[
        Term::new(("abort", "中止"), ("to call the transfer off", "取消这笔转账")),
        Term::new(("commit", "提交"), ("to make the transfer final", "让这笔转账最终生效")),
        Term::new(("transaction", "事务"), ("one transfer", "一笔转账")),
    ],
    first: FIRST,
    remedy: (
        "None of these patches holds. A bank that has voted yes must wait or risk the money, so blocking is the price. Keeping the decision on several servers makes it rarer.",
        "这些补丁都挡不住。投了赞成票的银行要么等待，要么拿钱冒险，所以阻塞就是代价。把决定保存在多台服务器上，可以让阻塞少发生。",
    ),
    patches: &[
        Patch {
            name: ("Ask sooner", "早点询问"),
            settings: "doubt_ms=50",
            program: &[VOTE, Line::in_text(("wait 50 ms for the decision", "等待决定，最多 50 ms")), ASK],
            event: None,
            settles_in: Micros::from_s(1),
            class: Class::Useless {
                attack: "0s request C1 move 12 1>2\n50ms crash T\n11s end",
                why: (
                    "Only the coordinator can decide, and asking sooner does not bring it back.",
                    "只有协调者能做决定，早点询问并不能让它回来。",
                ),
            },
        },
        Patch {
            name: ("Stop waiting", "不再等待"),
            settings: "variant=doubt-aborts",
            program: &[
                VOTE,
                WAIT,
                Line::in_text(("if none came, or after a restart, abort", "没等到，或者重启之后，就中止")),
            ],
            event: Some(ABORTED),
            settles_in: Micros::from_s(1),
            class: Class::Hole { id: "aborts", round: &ABORTS },
        },
        Patch {
            name: ("Let the banks decide", "让银行自己决定"),
            settings: "mode=3pc",
            program: &[
                VOTE,
                Line::in_text(("note the coordinator's advance notice, “pre-commit”", "记下协调者的预告“预提交”")),
                Line::in_text((
                    "wait for the decision: B1 for 160 ms, B2 for 320 ms",
                    "等待决定：B1 等 160 ms，B2 等 320 ms",
                )),
                Line::in_text(("if none came, decide with whoever answers:", "没等到，就和答复的银行一起决定：")),
                Line::in_text(("commit if one of you has the notice, else abort", "有谁收到过预告就提交，否则中止")),
                Line::in_text((
                    "a restarted bank has no say and waits, unless both have restarted",
                    "重启过的银行不参与决定，只能等待，除非两家都重启过",
                )),
            ],
            event: Some(ABORTED),
            settles_in: Micros::from_s(1),
            class: Class::Hole { id: "three-phases", round: &THREE_PHASES },
        },
    ],
};
