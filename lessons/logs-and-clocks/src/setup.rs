//! A run's parameters and its initial world.

use super::ClocksLesson;
use super::ClocksLesson as This;
use crate::protocol::{Clocks, Order, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "logs-and-clocks",
    stage: Stage::Locate,
    title: Text::new("Logs and clocks", "日志与时钟"),
    minutes: 40,
    after: &[],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::ReceiveIgnored => {
        id: "receive-ignored",
        label: ("Ignores the number in payments", "忽略付款带来的计数"),
        when: ["mode" = "counters"],
        breaks: "causes-first",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::RestartForgets => {
        id: "restart-forgets",
        label: ("Forgets its count in a crash", "崩溃后忘记计数"),
        when: ["mode" = "counters"],
        breaks: "causes-first",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::VectorPruned => {
        id: "vector-pruned",
        label: ("Sends shortened vectors", "只发送截短的向量"),
        when: ["mode" = "counters"],
        breaks: "vector-exact",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::SendsOnce => {
        id: "sends-once",
        label: ("Sends each entry only once", "每个日志条目只发送一次"),
        when: ["mode" = "counters"],
        breaks: "complete",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::EqualNotCounted => {
        id: "equal-not-counted",
        label: ("Does not count equal times", "时间相同时不计数"),
        when: ["mode" = "hybrid" | "backup"],
        settings: ["mode" = "hybrid"],
        breaks: "hybrid-first",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::BelievesAll => {
        id: "believes-all",
        label: ("Believes every clock", "相信任何时钟"),
        when: ["mode" = "hybrid"],
        settings: ["mode" = "hybrid"],
        breaks: "near",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::CutByOwnWall => {
        id: "cut-by-own-wall",
        label: ("Takes snapshots by wall clocks", "按各自的时钟做快照"),
        when: ["mode" = "backup"],
        settings: ["mode" = "backup"],
        breaks: "cut-consistent",
        found_within_runs: 100,
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "count", when: ["mode" = "counters"] {
        line "payments" => { role: Wrong, if_included: Variant::PaymentsOnly }
        line "larger" => { role: Needed, if_left_out: Variant::ReceiveIgnored }
        line "equal" => { role: Idle, if_included: Variant::KeepsEqual }
        line "disk" => { role: Needed, if_left_out: Variant::RestartForgets }
        line "sender" => { role: Wrong, if_included: Variant::TakesSenders }
        line "receipt" => { role: Needed, if_left_out: Variant::ReceiptUncounted }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 8] = [
    param!("mode",
        among [
            "counters" => ("Counters", "计数器"),
            "hybrid" => ("Hybrid clocks", "混合时钟"),
            "backup" => ("Backups", "备份"),
        ],
        default: "counters",
        label: ("About", "内容"),
        help: (
            "Lamport times and vectors; times of day that respect causes; or backups that are made of the log.",
            "Lamport 时间和向量；尊重因果的时刻；或者根据日志做出的备份。",
        )),
    param!("nodes", 2..=6, default: 3,
        label: ("Banks", "银行数"),
        help: (
            "They pay each other, and one collector puts their logs together. The full story needs at least three.",
            "它们互相付款，由一个收集器汇总它们的日志。完整的讲解至少需要三家。",
        )),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one rule, so that you can see what it is for.", "去掉一条规则，看看它为何存在。")),
    param!(latency 1..=1_000, default: 20),
    param!("bound_ms", 0..=60_000 "ms", default: 500, when: ["mode" = "hybrid"],
        label: ("Hybrid: bound", "混合时钟：上限"),
        help: (
            "A bank refuses payments whose time is further ahead of its own clock.",
            "付款的时间如果比银行自己的时钟超前更多，就会被拒绝。",
        )),
    param!("rule", built of RULES),
    param!("act_ms", 0..=5_000 "ms", default: 0,
        label: ("Time between events, mean", "事件的平均间隔"),
        help: (
            "Each bank pays or checks its books at random, until its log has 40 entries. Zero turns this off.",
            "每家银行随机地付款或核对账目，直到日志达到 40 条。零表示关闭。",
        )),
    param!("story",
        among ["skew" => ("From clock skew", "从时钟偏差讲起"), "rules" => ("Rule by rule", "逐条讲规则")],
        default: "skew", when: ["mode" = "counters"],
        label: ("Story", "故事"),
        help: (
            "Which story is told about the counters. The banks behave the same in both.",
            "用哪个故事讲计数器。两个故事中，银行的行为相同。",
        )),
];

impl Lesson for ClocksLesson {
    type P = Clocks;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Merge the logs of many nodes whose clocks disagree: Lamport clocks give an order, vector clocks show what is concurrent.",
        "各节点的时钟并不可信，怎样合并它们的日志：Lamport 时钟给出次序，向量时钟分辨并发。",
    );
    const QUESTION: Text = Text::new("The clocks disagree. What happened first?", "时钟各不相同，哪件事先发生？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    // A message takes almost a second to watch.
    const SPEED_MILLI: u32 = 25;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(200), Micros::from_ms(206));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Sorts", "order"), ("BackedUp", "entries"), ("Compared", "comparison")];
    const ROWS: Option<Rows<Clocks>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Clocks {
        let chosen = params.of(&PARAMS);
        let is_hybrid = kit::chosen!(params, "mode" = "hybrid");
        Clocks {
            banks: chosen.count("nodes"),
            order: if is_hybrid { Order::Hybrid } else { Order::Clock },
            bound: is_hybrid.then(|| chosen.ms("bound_ms")),
            backs_up: kit::chosen!(params, "mode" = "backup"),
            act_every: chosen.ms("act_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// A lost message is resent after a tenth of a second, and must then be acknowledged.
    fn pace(params: &Params) -> Micros {
        let latency = params.ms(&PARAMS, "latency_ms");
        Micros::from_ms(100) + latency + latency
    }
}
