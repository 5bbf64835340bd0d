//! Challenges that a fault wins only between two particular steps.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const FETCH: Line = Line::step("C", ("fetch one", "拉取记录"), "fetch");
const COMMIT: Line = Line::step("C", ("commit it", "提交"), "commit");
const APPLY: Line = Line::step("C", ("apply it", "应用"), "apply");
const CONSUMER: &[Line] = &[FETCH, COMMIT, APPLY];

pub static SKIP: Challenge = Challenge {
    lesson: "message-log",
    settings: "",
    start: "0s latency all fixed 20ms\n500ms request P send\n550ms request P send\n600ms end",
    title: ("Skip a record", "漏掉一条记录"),
    known_as: ("At-most-once delivery", "至多一次投递"),
    moral: ("What is reported as done too early may never be done.", "过早报告完成的事，可能永远没人做。"),
    program: CONSUMER,
    terms: &[
        Term::new(("offset", "偏移量"), ("a position in the list of records", "记录在日志中的位置")),
        Term::new(("view", "视图"), ("K's notice of which consumer reads", "K 的通知，说明由哪个消费者读取")),
        Term::new(
            ("controller", "控制器"),
            ("remembers what is done, and picks who reads", "记住进度，并指定由谁读取"),
        ),
    ],
    first: Round {
        task: "skip",
        settings: "",
        picture: Picture::new(
            &["B1 K DB", "C1 - C2"],
            116.0,
            &[
                PlateRows::of("B", &["log"]),
                PlateRows::of("K", &["offset"]).labelled(("done", "已完成")),
                PlateRows::of("DB", &["applied"]),
                PlateRows::of("C", &[]),
            ],
        ),
        tools: &[Tool::DROP, Tool::crash(("Crash a consumer", "让消费者崩溃"), "C1 C2")],
        pace: Pace::stopping_at(&[Pattern::note("applied")]),
        best_moves: 1,
        system: (
            "The consumer C1 fetches the records m1 and m2 from B1, and applies them to the database. It first commits each, which tells K “done up to here”. If C1 falls silent, C2 goes on from there.",
            "消费者 C1 从 B1 拉取记录 m1 和 m2，再应用到数据库。它先提交每条记录，也就是告诉 K“到这里已完成”。如果 C1 沉默了，C2 就从那里接着做。",
        ),
        goal: ("The database gets m2, but never m1", "数据库得到了 m2，却始终没有 m1"),
        hints: [
            ("When does K believe that m1 is done, although it is not?", "什么时候 K 以为 m1 已完成，其实还没有？"),
            (
                "Crash C1 while “commit 1” is on its way to K. Then go on.",
                "趁提交 m1 的消息还在去 K 的路上，让 C1 崩溃。然后继续。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("applied", r#""number":1,"#),
            why: ("The database has m1 now. Undo, or start again.", "数据库已经有 m1 了。请撤销或重新开始。"),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The consumer reported m1 as done before it was, and then never did it. Work went on after the reported place.",
            "消费者还没做完 m1 就报告已完成，之后也没再做。后面的工作从它报告的位置继续。",
        ),
    },
    remedy: (
        "Apply a record first, and commit it afterwards. A crash may then repeat a record, so the database must recognise repeats.",
        "先应用记录，再提交。这样崩溃可能让一条记录重复，所以数据库必须能认出重复。",
    ),
    patches: &[Patch {
        name: ("Apply, then commit", "先应用，再提交"),
        settings: "variant=none",
        program: &[FETCH, APPLY, COMMIT],
        event: Some(Pattern::note_with("applied", r#""number":1,"#)),
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            held: Held::Because((
                "A record is reported as done only after the database has it, so none can be skipped.",
                "数据库有了一条记录之后，它才被报告为已完成，所以哪条都不会被漏掉。",
            )),
            system: (
                "The consumer C1 fetches the records m1 and m2 from B1, and applies them to the database. Afterwards it commits each, which tells K “done up to here”. If C1 falls silent, C2 goes on from there.",
                "消费者 C1 从 B1 拉取记录 m1 和 m2，再应用到数据库。写完之后它才提交，也就是告诉 K“到这里已完成”。如果 C1 沉默了，C2 就从那里接着做。",
            ),
            price: ("A record can reach the database twice.", "同一条记录可能两次送到数据库。"),
        },
    }],
};
