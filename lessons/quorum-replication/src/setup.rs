//! The parameters of a run, and its initial world.

use super::QuorumReplicationLesson;
use super::QuorumReplicationLesson as This;
use crate::protocol::{Quorums, Repair, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "quorum-replication",
    stage: Stage::Recover,
    title: Text::new("Quorum replication", "法定人数复制"),
    minutes: 50,
    after: &["consistent-hashing", "logs-and-clocks", "voting"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::LatestWins => {
        id: "latest-wins",
        label: ("The latest write wins", "最后写入者胜"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "no-lost-write",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::HintsCount => {
        id: "hints-count",
        label: ("Stand-ins count for writes only", "替补只算作写入的副本"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "fresh-read",
        found_within_runs: 1_000,
        example_seed: 0,
    }
    Variant::NoDots => {
        id: "no-dots",
        label: ("One vector for all values", "所有值共用一个向量"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "true-siblings",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::TombstoneDropped => {
        id: "tombstone-dropped",
        label: ("Forgets deletions after two seconds", "两秒后忘记删除"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "fresh-read",
        found_within_runs: 1_000,
        example_seed: 0,
    }
    Variant::CountForgotten => {
        id: "count-forgotten",
        label: ("Numbers writes from memory", "凭内存给写入编号"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "no-lost-write",
        found_within_runs: 100,
        example_settings: ["write_every_ms" = 200],
        example_seed: 6,
    }
    Variant::JoinsEmpty => {
        id: "joins-empty",
        label: ("An empty disk answers reads", "空磁盘也应答读取"),
        when: ["mode" = "quorum" | "disk"],
        breaks: "fresh-read",
        found_within_runs: 1_000,
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "merge", when: ["mode" = "quorum"] {
        line "replaced" => { role: Needed, if_left_out: Variant::ReplacedKept }
        line "latest" => { role: Wrong, if_included: Variant::LatestWins }
        line "new" => { role: Needed, if_left_out: Variant::NewIgnored }
        line "equal" => { role: Idle, if_included: Variant::EqualSkipped }
        line "vector" => { role: Needed, if_left_out: Variant::VectorKept }
        line "together" => { role: Wrong, if_included: Variant::NoDots }
    }
    rule "put", when: ["mode" = "quorum"] {
        line "number" => { role: Needed, if_left_out: Variant::CountForgotten }
        line "context" => { role: Idle, if_included: Variant::ContextChecked }
        line "all" => { role: Wrong, if_included: Variant::ReplacesAll }
        line "store" => { role: Needed, if_left_out: Variant::OwnCopySkipped }
        line "wait" => { role: Needed, if_left_out: Variant::AnswersAtOnce }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 20] = [
    param!("mode",
        among [
            "quorum" => ("Quorums", "法定人数"),
            "sloppy" => ("Sloppy quorums", "宽松的法定人数"),
            "disk" => ("An empty disk", "空磁盘"),
        ],
        default: "quorum",
        label: ("About", "内容"),
        help: (
            "Quorums and versions; servers that stand in for others; or a server whose disk is replaced.",
            "法定人数与版本；替别的服务器保管数据的服务器；或者换了磁盘的服务器。",
        )),
    param!("nodes", 1..=7, default: 3,
        label: ("Replicas (N)", "副本数（N）"),
        help: ("So many servers keep a copy.", "保存副本的服务器数量。")),
    param!("r", 1..=7, default: 2,
        label: ("Copies for a read (R)", "读取所需的副本数（R）"),
        help: (
            "A read is answered once so many copies are there. More than N means N.",
            "读到这么多个副本后才答复。大于 N 时按 N 计算。",
        )),
    param!("w", 1..=7, default: 2,
        label: ("Copies for a write (W)", "写入所需的副本数（W）"),
        help: (
            "A write is answered once so many servers have it. More than N means N.",
            "这么多台服务器写入后才答复。大于 N 时按 N 计算。",
        )),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one rule, so that you can see what it is for.", "去掉一条规则，看看它为何存在。")),
    param!("repair",
        among [
            "off" => ("No", "不修复"),
            "after" => ("After the answer", "答复之后"),
            "before" => ("Before the answer", "答复之前"),
        ],
        default: "after",
        label: ("Read repair", "读修复"),
        help: ("What a read does about copies that are behind.", "读取时发现落后的副本，应当怎么办。")),
    param!("compare_ms", 0..=10_000 "ms", default: 1_000,
        label: ("Compare copies every", "副本比对间隔"),
        help: (
            "How often servers compare their copies (anti-entropy). Zero means never.",
            "服务器之间多久比对一次副本（反熵）。0 表示从不。",
        )),
    param!("clients", 1..=3, default: 2,
        label: ("Clients", "客户端数"),
        help: ("Each has a server that it asks first.", "每个客户端先询问自己的那台服务器。")),
    param!(latency 1..=500, default: 12),
    param!("rule", built of RULES),
    param!("read_fan",
        among ["all" => ("All replicas", "所有副本"), "r" => ("Only R replicas", "仅 R 个副本")],
        default: "all",
        label: ("A read asks", "读取发给"),
        help: (
            "If only R are asked, one silent server makes the read fail.",
            "若只询问 R 个副本，有一台不应答，读取就会失败。",
        )),
    param!("write_fan",
        among ["all" => ("All replicas", "所有副本"), "w" => ("Only W replicas", "仅 W 个副本")],
        default: "all",
        label: ("A write goes to", "写入发给"),
        help: ("If only W get the write, the others depend on repairs.", "若只发给 W 个副本，其余副本只能靠修复补齐。")),
    param!("op_timeout_ms", 500..=15_000 "ms", default: 500,
        label: ("Timeout of a request", "请求的期限"),
        help: ("After this time, the outcome is reported as unknown.", "超过这段时间，就报告结果未知。")),
    param!("spares", 1..=2, default: 2,
        label: ("Stand-ins", "替补数"),
        help: ("Only if stand-ins count towards a quorum.", "仅在替补计入法定人数时起作用。")),
    param!("fallback_ms", 10..=400 "ms", default: 80,
        label: ("Ask stand-ins after", "多久之后找替补"),
        help: ("A coordinator waits this long for the usual servers.", "协调者先等原有的服务器这么久。")),
    param!("grace_ms", 100..=60_000 "ms", default: 2_000,
        label: ("Deletions are forgotten after", "多久之后忘记删除"),
        help: ("Only in the variant that forgets deletions.", "仅在会忘记删除的变体中起作用。")),
    param!("write_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: ("Half of these requests are writes. Zero turns them off.", "其中一半是写入。0 表示不自动请求。")),
    param!("join",
        among [
            "all" => ("All other replicas", "其他所有副本"),
            "epochs" => ("N − W + 1, with epochs", "N − W + 1 个，使用纪元"),
        ],
        default: "all",
        label: ("An empty disk waits for", "空磁盘要等待"),
        help: ("Epochs apply only if there are no stand-ins.", "纪元仅在没有替补时起作用。")),
    param!("keys", 1..=3, default: 1,
        label: ("Keys", "键的数量"),
        help: (
            "They are called x, y and z. A request that names no key uses x.",
            "依次名为 x、y、z。未指明键的请求使用 x。",
        )),
    param!("story",
        among ["conflicts" => ("Conflicts", "冲突"), "overlap" => ("R + W > N", "R + W > N")],
        default: "conflicts",
        label: ("Story", "故事"),
        help: (
            "Which of the two stories on quorums is told. The servers behave the same.",
            "讲述法定人数的两个故事中的哪一个。服务器的行为不变。",
        )),
];

/// Whether a run tells the story on conflicts, the only one that shows version vectors.
pub fn is_about_conflicts(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "quorum") && !params.is_on(&PARAMS, "story")
}

impl Lesson for QuorumReplicationLesson {
    type P = Quorums;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Choose how many replicas a read and a write must reach, and measure what R + W > N promises and what it does not.",
        "选择读和写各需到达多少个副本，实测 R + W > N 保证了什么、没有保证什么。",
    );
    const QUESTION: Text = Text::new("Three copies differ. Which one is right?", "三个副本不一致，以哪个为准？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "coordinator", Text::new("the coordinator", "请求的协调者"))];
    // A message takes about half a second to watch.
    const SPEED_MILLI: u32 = 25;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(200), Micros::from_ms(222));
    const ROWS: Option<Rows<Quorums>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Quorums {
        let chosen = params.of(&PARAMS);
        let homes = chosen.count("nodes");
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        let sloppy = kit::chosen!(params, "mode" = "sloppy");
        let has_spares = sloppy || variants.has(Variant::HintsCount);
        Quorums {
            spares: if has_spares { chosen.count("spares") } else { 0 },
            clients: chosen.count("clients"),
            r: chosen.count("r").min(homes),
            w: chosen.count("w").min(homes),
            keys: u8::try_from(chosen.get("keys")).unwrap_or(1),
            sloppy,
            epochs: chosen.is_on("join") && !has_spares,
            repair: chosen.place("repair", &Repair::ALL),
            compare_every: chosen.ms("compare_ms"),
            asks_few: ["read_fan", "write_fan"].map(|key| chosen.is_on(key)),
            deadline: chosen.ms("op_timeout_ms"),
            stand_ins_after: chosen.ms("fallback_ms"),
            forget_after: chosen.ms("grace_ms"),
            period: chosen.ms("write_every_ms"),
            variants,
            ..Quorums::new(homes)
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// The time in which a request times out and the copies are compared once.
    fn pace(params: &Params) -> Micros {
        let chosen = params.of(&PARAMS);
        chosen.ms("op_timeout_ms") + chosen.ms("compare_ms")
    }
    fn offers(params: &Params, key: &str, value: i64) -> bool {
        match key {
            "r" | "w" => value <= params.get(&PARAMS, "nodes"),
            _ => params.offers(&PARAMS, key, value),
        }
    }
}
