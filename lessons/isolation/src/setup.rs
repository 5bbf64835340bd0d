//! The parameters, the broken variants and the rule to build.

use crate::protocol::{Isolation, Level, Variant};
use crate::{IsolationLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "isolation",
    stage: Stage::Prevent,
    title: Text::new("Isolation levels", "隔离级别"),
    minutes: 45,
    after: &["retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::DirtyRead => {
        id: "dirty-read",
        label: ("Reads uncommitted writes", "读取未提交的写入"),
        breaks: "no-dirty-read",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoConflictCheck => {
        id: "no-conflict-check",
        label: ("Writes over a newer version", "覆盖更新的版本"),
        breaks: "no-lost-update",
        found_within_runs: 200,
        example_seed: 1,
    }
    Variant::EarlyUnlock => {
        id: "early-unlock",
        label: ("Frees shared locks early", "过早释放共享锁"),
        settings: ["level" = "serializable"],
        breaks: "serializable",
        found_within_runs: 200,
        example_settings: ["level" = "serializable"],
        example_seed: 1,
    }
    Variant::NoDetection => {
        id: "no-detection",
        label: ("Never looks for deadlocks", "从不检测死锁"),
        breaks: "no-deadlock",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::UnlockOnly => {
        id: "unlock-only",
        label: ("Frees idle locks without aborting", "只释放空闲事务的锁，不中止它"),
        settings: ["idle_ms" = 1000],
        breaks: "no-lost-update",
        found_within_runs: 500,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "isolate" {
        line "dirty" => { role: Wrong, if_included: Variant::DirtyRead }
        line "conflict" => { role: Needed, if_left_out: Variant::NoConflictCheck }
        line "detect" => { role: Needed, if_left_out: Variant::NoDetection }
        line "first-waiter" => { role: Idle, if_included: Variant::FirstWaiter }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 8] = [
    param!("story",
        among [
            "lost-update" => ("Two deposits", "两笔存款"),
            "read-skew" => ("An audit", "一次对账"),
            "write-skew" => ("Two withdrawals", "两笔取款"),
            "orphan" => ("A dead client's lock", "崩溃客户端的锁"),
        ],
        default: "lost-update",
        label: ("Story", "讲解"),
        help: ("Chooses the story.", "选择讲解的内容。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("level",
        among [
            "read-committed" => ("Read committed", "读已提交"),
            "snapshot" => ("Snapshot isolation", "快照隔离"),
            "serializable" => ("Serializable (two-phase locking)", "可串行化（两阶段锁）"),
        ],
        default: "snapshot",
        label: ("Isolation level", "隔离级别"),
        help: (
            "How much a transaction may notice of those that overlap it.",
            "一个事务可以在多大程度上受到并发事务的影响。",
        )),
    param!("clients", 2..=3, default: 2,
        label: ("Clients", "客户端数"),
        help: ("Each runs one transaction at a time.", "每个客户端同一时间只运行一个事务。")),
    param!("idle_ms", one of [0, 1000, 2000, 5000], default: 2000,
        label: ("An idle transaction is aborted after (ms)", "事务空闲多久后中止（毫秒）"),
        help: ("With 0 it never is. One that waits for a lock is not idle.", "为 0 时从不中止。等待锁的事务不算空闲。")),
    param!("resend_ms", 500..=5_000 "ms", default: 1_000,
        label: ("A statement is repeated after", "多久之后重发语句"),
        help: ("A client repeats it until it is answered.", "客户端会一直重发，直到得到答复。")),
    param!(latency 1..=100, default: 50),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Isolation;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Let transactions overlap in one database, and see what snapshots and locks prevent, and at what price.",
        "让多个事务在同一个数据库中交错执行，看看快照和锁能防止什么，代价又是什么。",
    );
    const QUESTION: Text =
        Text::new("Why can a deposit vanish at the read-committed level?", "在读已提交级别下，存款为何会丢失？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 60;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const CLIENTS_FAIL: bool = true;
    const ROWS: Option<Rows<Isolation>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Isolation {
        let chosen = params.of(&PARAMS);
        Isolation {
            level: params.place(&PARAMS, "level", &[Level::ReadCommitted, Level::Snapshot, Level::Serializable]),
            clients: chosen.count("clients"),
            idle_limit: Some(chosen.ms("idle_ms")).filter(|limit| *limit > Micros::ZERO),
            resend_after: chosen.ms("resend_ms"),
            latency: chosen.ms("latency_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// A program must fit into one pace, and a few paces must outlast each timeout.
    fn pace(params: &Params) -> Micros {
        let us = |key| params.ms(&PARAMS, key).0;
        Micros((16 * us("latency_ms")).max(us("resend_ms") / 2).max(us("idle_ms") / 4))
    }
}
