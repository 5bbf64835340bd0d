//! The parameters of a run, and its initial world.

use super::{CountersLesson as This, view, words};
use crate::protocol::{Counters, Gossip, Mode, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "counters",
    stage: Stage::Recover,
    title: Text::new("Counters that merge", "可合并的计数器"),
    minutes: 35,
    after: &["logs-and-clocks"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::PlainLww => {
        id: "plain-lww",
        label: ("The last writer wins", "最后写入者胜"),
        when: ["mode" = "state"],
        breaks: "no-lost-add",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::MergeAdds => {
        id: "merge-adds",
        label: ("The merge adds", "合并时相加"),
        when: ["mode" = "state" | "delta"],
        breaks: "never-over",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::OneMap => {
        id: "one-map",
        label: ("One number per slot", "每个槽位只有一个数"),
        when: ["mode" = "state" | "delta"],
        breaks: "no-lost-add",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::RetriesElsewhere => {
        id: "retries-elsewhere",
        label: ("Retries at another replica", "换一个副本重试"),
        breaks: "never-over",
        found_within_runs: 50,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::SlotForgotten => {
        id: "slot-forgotten",
        label: ("Own slot only in memory", "自己的槽位只在内存中"),
        when: ["mode" = "state" | "delta"],
        breaks: "no-lost-add",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::OpsUndeduped => {
        id: "ops-undeduped",
        label: ("No check for duplicates", "操作不去重"),
        when: ["mode" = "op"],
        settings: ["mode" = "op"],
        breaks: "never-over",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "merge", when: ["mode" = "state"] {
        line "sum" => { role: Wrong, if_included: Variant::MergeAdds }
        line "larger" => { role: Needed, if_left_out: Variant::KnownKept }
        line "theirs" => { role: Wrong, if_included: Variant::Overwrites }
        line "mean" => { role: Wrong, if_included: Variant::Averages }
        line "equal" => { role: Idle, if_included: Variant::EqualSkipped }
        line "new" => { role: Needed, if_left_out: Variant::NewIgnored }
    }
    rule "count", when: ["mode" = "state"] {
        line "disk" => { role: Needed, if_left_out: Variant::SlotForgotten }
        line "zero" => { role: Idle, if_included: Variant::ZeroSkipped }
        line "minus" => { role: Needed, if_left_out: Variant::OneMap }
        line "elsewhere" => { role: Wrong, if_included: Variant::RetriesElsewhere }
        line "once" => { role: Needed, if_left_out: Variant::RetriesCounted }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 13] = [
    param!("mode",
        among ["state" => ("States", "状态"), "delta" => ("Deltas", "增量"), "op" => ("Operations", "操作")],
        default: "state",
        label: ("Replicas send", "副本发送的内容"),
        help: (
            "All slots, only the changed slots, or the updates themselves.",
            "全部槽位、有变化的槽位，或更新操作本身。",
        )),
    param!("nodes", 2..=8, default: 4,
        label: ("Replicas", "副本数"),
        help: ("Each replica keeps a copy of the counter.", "每个副本各保存一份计数器。")),
    param!("clients", 1..=8, default: 2,
        label: ("Clients", "客户端数"),
        help: ("C1 uses R1, C2 uses R2, and so on.", "C1 使用 R1，C2 使用 R2，依此类推。")),
    param!("variant", variants VARIANTS,
        help: ("Breaks one rule to show its purpose.", "破坏一条规则，看看它的作用。")),
    param!("gossip",
        among [
            "push" => ("Push", "推"),
            "pull" => ("Pull", "拉") when ["mode" = "state"],
            "both" => ("Push and pull", "推拉结合") when ["mode" = "state"],
        ],
        default: "push",
        label: ("Gossip direction", "Gossip 方向"),
        help: (
            "A replica sends its state, asks for a peer's state, or does both.",
            "副本发送自己的状态、索取对方的状态，或两者都做。",
        )),
    param!("fan",
        among [
            "one" => ("One at random", "随机一个"),
            "all" => ("All", "全部") when ["mode" = "state" | "delta"],
        ],
        default: "one",
        label: ("Peers per round", "每轮联系的副本"),
        help: ("Contacting all peers is faster, but takes more messages.", "联系全部副本传播更快，但消息更多。")),
    param!("gossip_ms", 50..=10_000 "ms", default: 500,
        label: ("Time between rounds", "每轮的间隔"),
        help: ("Replicas gossip, or resend operations, at this interval.", "副本按此间隔进行 Gossip 或重发操作。")),
    param!("kind", among ["g" => ("G-counter", "G-Counter"), "pn" => ("PN-counter", "PN-Counter")], default: "pn",
        label: ("Counter type", "计数器类型"),
        help: ("A G-counter only grows. A PN-counter can also subtract.", "G-Counter 只增不减，PN-Counter 可增可减。")),
    param!("lies",
        among [
            "none" => ("None", "无"),
            "flips" => ("Flipped bits", "比特翻转") when ["mode" = "state" | "delta"],
            "all" => ("Flipped bits and invented counts", "比特翻转与捏造计数") when ["mode" = "state" | "delta"],
        ],
        default: "none",
        label: ("False messages", "错误消息"),
        help: (
            "Adds these faults to each replica's menu and to the search. The algorithm assumes that they never happen.",
            "把这些故障加入副本的菜单和自动搜索。算法假定它们不会发生。",
        )),
    param!("checksum", flag, default: 0, when: ["mode" = "state" | "delta"],
        label: ("Checksums", "校验和"),
        help: ("A replica discards any state or delta with a wrong checksum.", "副本丢弃校验和不符的状态或增量。")),
    param!(latency 1..=1_000, default: 40),
    param!("write_every_ms", 0..=10_000 "ms", default: 0,
        label: ("Clients add 1 every", "自动加 1 的间隔"),
        help: ("Zero turns automatic additions off.", "0 表示不自动累加。")),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Counters;

    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Count on every replica and merge by gossip without losing an increment: G-counters and PN-counters.",
        "每个副本各自计数，通过 Gossip 合并而不丢失任何一次增加：G-Counter 与 PN-Counter。",
    );
    const QUESTION: Text =
        Text::new("Can servers that are cut off keep one count?", "网络断开，各副本还能把数计对吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "largest", Text::new("the highest replica", "值最大的副本"))];
    const SPEED_MILLI: u32 = 100;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[("Counted", "amount"), ("Learned", "value")];
    const ROWS: Option<Rows<Counters>> = Some(Rows::new(words::message, words::note, view::facts));
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(300), Micros::from_ms(512));

    fn protocol(params: &Params) -> Counters {
        let chosen = params.of(&PARAMS);
        Counters {
            mode: chosen.place("mode", &[Mode::State, Mode::Delta, Mode::Op]),
            replicas: chosen.count("nodes"),
            clients: chosen.count("clients"),
            gossip: chosen.place("gossip", &Gossip::ALL),
            to_all: kit::chosen!(params, "fan" = "all"),
            gossip_every: chosen.ms("gossip_ms"),
            subtracts: kit::chosen!(params, "kind" = "pn"),
            checksum: chosen.is_on("checksum"),
            lies: chosen.count("lies"),
            retry_after: round_trip_max(params) + Micros::from_ms(300),
            write_every: chosen.ms("write_every_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }

    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }

    /// An update takes about four rounds to reach every replica.
    fn pace(params: &Params) -> Micros {
        Micros(4 * params.ms(&PARAMS, "gossip_ms").max(round_trip_max(params)).0)
    }
}

fn round_trip_max(params: &Params) -> Micros {
    Micros(3 * params.ms(&PARAMS, "latency_ms").0)
}
