//! A run's parameters and its initial world.

use super::{RedundancyLesson as This, view, words};
use crate::protocol::{Drill, Redundancy, Variant, Wear};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "redundancy",
    stage: Stage::Prevent,
    title: Text::new("Redundancy", "冗余"),
    minutes: 35,
    after: &["heartbeat"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::NeverPromotes => {
        id: "never-promotes",
        label: ("The spare never takes over", "备机从不接管"),
        when: ["mode" = "standby"],
        settings: ["mode" = "standby"],
        breaks: "promoted",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 1,
    }
    Variant::UntestedStandby => {
        id: "untested-standby",
        label: ("A ping replaces the drill", "用探测代替演练"),
        when: ["mode" = "standby"],
        settings: ["mode" = "standby", "drill_s" = 10],
        breaks: "ready-proved",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 1,
    }
    Variant::SameMistake => {
        id: "same-mistake",
        label: ("One version everywhere", "全部使用同一版本"),
        breaks: "not-all-at-once",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::SameRoom => {
        id: "same-room",
        label: ("All in one room", "全部放在同一机房"),
        breaks: "not-all-at-once",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::StandbyTooSmall => {
        id: "standby-too-small",
        label: ("The spare is too small", "备机容量不足"),
        when: ["mode" = "standby"],
        settings: ["mode" = "standby", "rate" = 6],
        breaks: "carries",
        found_within_runs: 20,
        example_settings: ["nodes" = 2],
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "count", search_settings: ["rate" = 1] {
        line "first" => { role: Wrong, if_included: Variant::FirstIsEnough }
        line "distinct" => { role: Needed, if_left_out: Variant::CountsCopies }
        line "versions" => { role: Needed, if_left_out: Variant::SameMistake }
        line "sender" => { role: Idle, if_included: Variant::ChecksSender }
        line "rooms" => { role: Needed, if_left_out: Variant::SameRoom }
    }
    rule "takeover", search_settings: ["rate" = 1, "drill_s" = 10] {
        line "promote" => { role: Needed, if_left_out: Variant::NeverPromotes }
        line "own" => { role: Idle, if_included: Variant::IgnoresItself }
        line "skew" => { role: Wrong, if_included: Variant::LongSkew }
        line "yield" => { role: Needed, if_left_out: Variant::NeverYields }
        line "prove" => { role: Needed, if_left_out: Variant::UntestedStandby }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 24] = [
    param!("mode",
        among ["together" => ("k of n", "n 中取 k"), "standby" => ("Standby", "备用"), "repair" => ("Repair", "维修")],
        default: "together",
        label: ("Arrangement", "冗余方式"),
        help: (
            "All modules work, or spares wait, or modules also fail at random and are repaired.",
            "所有模块同时工作，或者由备机待命，或者模块还会随机失效并得到维修。",
        )),
    param!("nodes", 1..=7, default: 3,
        label: ("Modules (n)", "模块数（n）"),
        help: ("Each module can do the whole job.", "每个模块都能独立完成工作。")),
    param!("needed", 1..=7, default: 2, when: ["mode" = "together" | "repair"],
        label: ("Results needed (k)", "所需结果数（k）"),
        help: ("A value above n counts as n.", "大于 n 时按 n 计。")),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one precaution, to show its purpose.", "去掉一项防范措施，看看它的作用。")),
    param!("versions", 1..=3, default: 3,
        label: ("Program versions", "程序版本数"),
        help: ("Modules with the same version have the same bug.", "版本相同的模块有相同的缺陷。")),
    param!("rooms", 1..=3, default: 3,
        label: ("Rooms", "机房数"),
        help: ("Modules in the same room lose power together.", "同一机房的模块会同时断电。")),
    param!("interval_ms", 100..=10_000 "ms", default: 1_000, when: ["mode" = "standby"],
        label: ("Heartbeat interval", "心跳间隔"),
        help: (
            "A spare takes over after a little more than three silent intervals.",
            "连续三个多间隔收不到心跳，备机就接管。",
        )),
    param!("preempt", flag, default: 0, when: ["mode" = "standby"],
        label: ("Preemption", "抢占"),
        help: ("A spare displaces an active module of lower priority.", "备机会取代优先级较低的主用模块。")),
    param!("self_test", flag, default: 1, when: ["mode" = "standby"],
        label: ("Self-test", "自检"),
        help: ("The active module resigns if its worker hangs.", "工作线程卡死时，主用模块主动让位。")),
    param!("start",
        among [
            "hot" => ("Hot: at once", "热备：立即"),
            "warm" => ("Warm: 5 s", "温备：5 秒"),
            "cold" => ("Cold: 30 s", "冷备：30 秒"),
        ],
        default: "hot", when: ["mode" = "standby"],
        label: ("Start of a spare", "备机启动"),
        help: ("The time until a spare can work.", "备机能够工作之前所需的时间。")),
    param!("start_ok_pct", 0..=100 "%", default: 100, when: ["mode" = "standby"],
        label: ("Successful starts", "启动成功率"),
        help: ("After a failed start, the next spare tries.", "启动失败后，由下一台备机尝试。")),
    param!("drill",
        among [
            "switch" => ("Real takeover", "真实切换"),
            "side" => ("Side job", "旁路任务"),
            "off" => ("None", "不演练"),
        ],
        default: "switch", when: ["mode" = "standby"],
        label: ("Drill", "演练"),
        help: ("A side job tests the spare, but not its takeover.", "旁路任务只检验备机，不检验接管过程。")),
    param!("drill_s", 10..=600 "s", default: 60, when: ["mode" = "standby"],
        label: ("Time between drills", "演练间隔"),
        help: ("The spares are tested in turn.", "各台备机轮流接受检验。")),
    param!("resend", flag, default: 0, when: ["mode" = "standby"],
        label: ("Resend", "重发"),
        help: (
            "The next active module gets the first unanswered request.",
            "把第一个未获答复的请求交给下一个主用模块。",
        )),
    param!("restart_s", 0..=120 "s", default: 20,
        label: ("Duration of a halt", "停机时长"),
        help: (
            "This applies to bugs, power cuts and failed tests. Zero means forever.",
            "适用于程序缺陷、断电和检验失败。零表示永不恢复。",
        )),
    param!("mtbf_s", 20..=2_000 "s", default: 40, when: ["mode" = "repair"],
        label: ("Mean time to failure", "平均失效前时间"),
        help: ("A module works for this long on average.", "模块平均能连续工作这么久。")),
    param!("mttr_s", 1..=300 "s", default: 4, when: ["mode" = "repair"],
        label: ("Mean time to repair", "平均修复时间"),
        help: ("This excludes the wait for a free crew.", "不含等待维修组的时间。")),
    param!("crews", 0..=7, default: 1, when: ["mode" = "repair"],
        label: ("Repair crews", "维修组数"),
        help: ("Each crew repairs one module at a time.", "每个维修组一次修理一个模块。")),
    param!("beta_pct", 0..=50 "%", default: 0, when: ["mode" = "repair"],
        label: ("Failures with a common cause", "共因故障比例"),
        help: ("These failures strike all modules at once.", "这类故障会同时波及所有模块。")),
    param!("capacity", 4..=50 "/s", default: 10,
        label: ("Capacity of a module", "模块容量"),
        help: ("The number of jobs that a module can do per second.", "一个模块每秒能完成的任务数。")),
    param!("rate", 1..=20 "/s", default: 2,
        label: ("Request rate", "请求速率"),
        help: ("The two clients take turns.", "两个客户端轮流发出请求。")),
    param!(latency 1..=50, default: 40),
    param!("rule", built of RULES),
    param!(edition, newest: 2,
        help: (
            "In edition 1, an active module that is late with every result stays in service.",
            "在第 1 版中，主用模块即使每个结果都迟到，也不会被停用。",
        )),
];

/// The role for which `World::player` returns the active module.
pub const ACTIVE_ROLE: u8 = 0;

impl Lesson for This {
    type P = Redundancy;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Run more modules than you need, and see that copies help only if they fail separately, get repaired and have been tested.",
        "多配几个模块，看看为什么副本只有各自独立失效、得到维修并经过检验，才真正有用。",
    );
    const QUESTION: Text = Text::new("Do more machines mean fewer outages?", "机器越多，停机就越少吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[
        Role::new(ACTIVE_ROLE, "active", Text::new("the active module", "主用模块")),
        Role::new(1, "next", Text::new("the first spare", "第一台备机")),
        Role::new(2, "front", Text::new("the front end", "前端")),
    ];
    const SPEED_MILLI: u32 = 150;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(21));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[("Served", "job"), ("Halted", "cause")];
    const ROWS: Option<Rows<Redundancy>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Redundancy {
        let chosen = params.of(&PARAMS);
        let count = |key| chosen.count(key);
        let seconds = |key| Micros::from_s(count(key).into());
        let period = |key| Micros(1_000_000 / u64::from(count(key)));
        let ppm = |key| u32::from(count(key)) * 10_000;
        let is_standby = kit::chosen!(params, "mode" = "standby");
        Redundancy {
            modules: count("nodes"),
            needed: if is_standby { 1 } else { count("needed").min(count("nodes")) },
            is_standby,
            versions: count("versions"),
            rooms: count("rooms"),
            interval: chosen.ms("interval_ms"),
            preempts: chosen.is_on("preempt"),
            tests_itself: chosen.is_on("self_test"),
            start: Micros::from_s(chosen.place("start", &[0, 5, 30])),
            start_ok_ppm: ppm("start_ok_pct"),
            drill: chosen.place("drill", &[Drill::Switch, Drill::Side, Drill::Off]),
            drill_every: seconds("drill_s"),
            resends: chosen.is_on("resend"),
            restart: (count("restart_s") > 0).then(|| seconds("restart_s")),
            work: period("capacity"),
            ask_every: Some(period("rate")),
            wear: (kit::chosen!(params, "mode" = "repair")).then(|| Wear {
                mtbf: seconds("mtbf_s"),
                mttr: seconds("mttr_s"),
                crews: count("crews"),
                common_ppm: ppm("beta_pct"),
            }),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            edition: params.edition(&PARAMS),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        let plant = Self::protocol(params);
        let takeover = u64::from(plant.is_standby) * plant.takeover_max().0;
        Micros(takeover / 3).max(Micros::from_s(1))
    }
    /// The role "active" in standby, and otherwise the role "front".
    fn roles(params: &Params) -> &'static [Role] {
        if Self::protocol(params).is_standby { &Self::ROLES[..1] } else { &Self::ROLES[2..] }
    }
}
