//! The parameters, the broken variants and the rule to build.

use crate::protocol::{Level, Store, Variant};
use crate::{ConsistencyLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{Setting, broken, built, given, param};

static ABOUT: About = About {
    id: "consistency",
    stage: Stage::Agree,
    title: Text::new("Consistency models", "一致性模型"),
    minutes: 45,
    after: &["quorum-replication", "broadcast"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::StickyTimer => {
        id: "sticky-timer",
        label: ("A timer in place of the token", "用定时器代替令牌"),
        when: has_token,
        settings: ["mode" = "eventual", "own_writes" = "on", "ask_every_ms" = 400],
        breaks: "own-writes",
        found_within_runs: 100,
        example_settings: ["ask_every_ms" = 0],
        example_seed: 1,
    }
    Variant::TokenOfWrites => {
        id: "token-of-writes",
        label: ("Reads do not raise the token", "读取不更新令牌"),
        when: has_token,
        settings: ["mode" = "causal", "ask_every_ms" = 400],
        breaks: "causal",
        found_within_runs: 100,
        example_settings: ["ask_every_ms" = 0],
        example_seed: 1,
    }
    Variant::TokenInMemory => {
        id: "token-in-memory",
        label: ("The token is kept in memory", "令牌只存在内存里"),
        when: has_token,
        settings: ["mode" = "causal", "ask_every_ms" = 400],
        breaks: "causal",
        found_within_runs: 300,
        example_settings: ["ask_every_ms" = 0],
        example_seed: 1,
    }
    Variant::LocalRead => {
        id: "local-read",
        label: ("Any replica answers reads", "任何副本都直接答复读取"),
        when: ["mode" = "linearizable"],
        settings: ["mode" = "linearizable", "ask_every_ms" = 400],
        breaks: "linearizable",
        found_within_runs: 100,
        example_settings: ["ask_every_ms" = 0],
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "token", search_settings: ["nodes" = 3, "clients" = 3, "ask_every_ms" = 400] {
        line "writes" => { role: Needed, if_left_out: Variant::TokenOfReads }
        line "reads" => { role: Needed, if_left_out: Variant::TokenOfWrites }
        line "replace" => { role: Idle, if_included: Variant::ReplacesToken }
        line "disk" => { role: Needed, if_left_out: Variant::TokenInMemory }
        line "impatient" => { role: Wrong, if_included: Variant::RepeatsWithoutToken }
        line "copies" => { role: Needed, if_left_out: Variant::CopiesDoNotWait }
    }
}

/// The parameters of the session guarantees, in their order.
const GUARANTEES: [&str; 4] = ["own_writes", "monotonic_reads", "monotonic_writes", "follow_reads"];

#[rustfmt::skip]
pub const NONE: &[Setting] = given!["own_writes" = "off", "monotonic_reads" = "off", "monotonic_writes" = "off", "follow_reads" = "off"];
#[rustfmt::skip]
pub const ALL: &[Setting] = given!["own_writes" = "on", "monotonic_reads" = "on", "monotonic_writes" = "on", "follow_reads" = "on"];

#[rustfmt::skip]
static PARAMS: [Param; 12] = [
    param!("mode",
        among [
            "eventual" => ("Eventual", "最终一致"),
            "causal" => ("Causal", "因果一致"),
            "sequential" => ("Sequential", "顺序一致"),
            "linearizable" => ("Linearizable", "可线性化"),
        ],
        default: "eventual",
        label: ("Level", "一致性级别"),
        help: (
            "A stronger level allows fewer old answers, and waits more often.",
            "级别越强，允许的旧答案越少，等待也越多。",
        )),
    param!("nodes", 2..=3, default: 2,
        label: ("Replicas", "副本数"),
        help: ("Each has a copy of x and of y.", "每个副本都存有 x 和 y。")),
    param!("clients", 2..=3, default: 2,
        label: ("Clients", "客户端数"),
        help: ("Each uses one replica, until it moves to another.", "每个客户端使用一个副本，直到改用另一个。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("own_writes", flag, default: 0,
        label: ("Read your writes", "读己之写"),
        help: (
            "A read waits for the client's own writes. All levels above eventual include this.",
            "读取要等到客户端自己的写入到达。高于最终一致的级别都包含这一条。",
        )),
    param!("monotonic_reads", flag, default: 0,
        label: ("Monotonic reads", "单调读"),
        help: (
            "A read waits for what the client has read before. All levels above eventual include this.",
            "读取要等到客户端此前读到的内容到达。高于最终一致的级别都包含这一条。",
        )),
    param!("monotonic_writes", flag, default: 0,
        label: ("Monotonic writes", "单调写"),
        help: (
            "A write waits for the client's earlier writes. All levels above eventual include this.",
            "写入要等到客户端更早的写入到达。高于最终一致的级别都包含这一条。",
        )),
    param!("follow_reads", flag, default: 0,
        label: ("Writes follow reads", "写跟随读"),
        help: (
            "A write waits for what the client has read before. All levels above eventual include this.",
            "写入要等到客户端此前读到的内容到达。高于最终一致的级别都包含这一条。",
        )),
    param!(latency 1..=1_000, default: 50),
    param!("resend_ms", 100..=5_000 "ms", default: 2_000,
        label: ("Resend after", "重发间隔"),
        help: ("How long a node waits for an answer or a confirmation.", "节点等待答复或确认的时间。")),
    param!("ask_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: (
            "The mean time between random reads, writes and moves. Zero turns them off.",
            "随机读取、写入或改用副本的平均间隔。0 表示不自动请求。",
        )),
    param!("rule", built of RULES),
];

/// Whether a client carries a token from one replica to the next.
fn has_token(params: &Params) -> bool {
    let Store { level, guarantees, .. } = This::protocol(params);
    level != Level::Linearizable && (level > Level::Eventual || guarantees.contains(&true))
}

impl Lesson for This {
    type P = Store;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Tell linearizable, sequential, causal and eventual consistency apart, and see what each costs when the network splits.",
        "分清可线性化、顺序一致、因果一致和最终一致，看看网络分区时它们各有什么代价。",
    );
    const QUESTION: Text = Text::new("Which old answers may a store give?", "存储系统可以给出哪些旧答案？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 40;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const CLIENTS_FAIL: bool = true;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Began", "command"),
        ("Finished", "command value"),
        ("Accepted", "node write"),
        ("Applied Held", "write"),
        ("Waits", "node command"),
    ];
    const ROWS: Option<Rows<Store>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Store {
        let chosen = params.of(&PARAMS);
        let levels = [Level::Eventual, Level::Causal, Level::Sequential, Level::Linearizable];
        Store {
            replicas: chosen.count("nodes"),
            clients: chosen.count("clients"),
            level: chosen.place("mode", &levels),
            guarantees: GUARANTEES.map(|key| chosen.is_on(key)),
            resend: chosen.ms("resend_ms"),
            period: chosen.ms("ask_every_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        let us = |key| params.ms(&PARAMS, key).0;
        Micros((10 * us("latency_ms")).max(us("resend_ms") / 2))
    }
}
