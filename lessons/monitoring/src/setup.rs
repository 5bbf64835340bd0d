//! A run's parameters and its initial world.

use super::MonitoringLesson;
use super::MonitoringLesson as This;
use crate::protocol::{Disks, Monitoring, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "monitoring",
    stage: Stage::Detect,
    title: Text::new("Monitoring", "监控"),
    minutes: 40,
    after: &["heartbeat"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::ServersOnly => {
        id: "servers-only",
        label: ("Looks at the servers only", "只看服务器"),
        breaks: "noticed",
        found_within_runs: 100,
        example_settings: ["nodes" = 1],
        example_seed: 0,
    }
    Variant::NoDataIsFine => {
        id: "no-data-is-fine",
        label: ("Takes missing data for good news", "把没有数据当作好消息"),
        breaks: "no-false-all-clear",
        found_within_runs: 100,
        example_settings: ["nodes" = 1],
        example_seed: 0,
    }
    Variant::ResetIsNegative => {
        id: "reset-is-negative",
        label: ("Overlooks that a counter begins anew", "忽略计数器重新开始"),
        breaks: "true-counts",
        found_within_runs: 100,
        example_settings: ["nodes" = 1],
        example_seed: 0,
    }
    Variant::OneWindow => {
        id: "one-window",
        label: ("One long window only", "只用一个长窗口"),
        when: has_budget,
        settings: ["mode" = "budget"],
        breaks: "no-stale-alert",
        found_within_runs: 100,
        example_settings: ["nodes" = 1],
        example_seed: 0,
    }
    Variant::FireAndForget => {
        id: "fire-and-forget",
        label: ("Reports each change once", "每个变化只报告一次"),
        breaks: "missed",
        found_within_runs: 100,
        example_settings: ["nodes" = 1],
        example_seed: 0,
    }
    Variant::TwoSamples => {
        id: "two-samples",
        label: ("Sees a trend in two samples", "凭两次数据就断定趋势"),
        when: ["mode" = "disk", "warning" = "trend"],
        settings: ["mode" = "disk"],
        breaks: "no-false-warning",
        found_within_runs: 100,
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "alert", when: ["mode" = "signals"] {
        line "users" => { role: Needed, if_left_out: Variant::ServersOnly }
        line "forever" => { role: Wrong, if_included: Variant::NeverResolves }
        line "unknown" => { role: Needed, if_left_out: Variant::NoDataIsFine }
        line "once" => { role: Idle, if_included: Variant::FiresOnce }
        line "reset" => { role: Needed, if_left_out: Variant::ResetIsNegative }
        line "repeat" => { role: Needed, if_left_out: Variant::FireAndForget }
    }
    // Fewer requests make the search faster.
    rule "burn", when: has_budget, search_settings: ["ask_ms" = 160] {
        line "wait" => { role: Wrong, if_included: Variant::WaitsOutWindow }
        line "failure" => { role: Idle, if_included: Variant::NeedsOneFailure }
        line "short" => { role: Needed, if_left_out: Variant::OneWindow }
    }
}

/// The switch for the guard on trend warnings.
#[rustfmt::skip]
pub const GUARD: Param = param!("guard", flag, default: 0, when: ["mode" = "disk", "warning" = "trend"],
    label: ("Warn only below 40 % free", "剩余不足 40% 才预警"),
    help: (
        "The monitor ignores the trend while at least 40 % of the disk is free.",
        "磁盘剩余空间不少于 40% 时，监控器不按趋势预警。",
    ));

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 16] = [
    param!("mode",
        among [
            "signals" => ("Share of failures", "失败比例"),
            "budget" => ("Error budget", "错误预算"),
            "disk" => ("Failures and full disks", "失败比例与磁盘"),
        ],
        default: "signals",
        label: ("Alert on", "告警依据"),
        help: (
            "An alert fires when too many requests fail at the moment, or when they use up too quickly what may fail in a month, or also when a disk will soon be full.",
            "当前失败的请求太多时告警，或者一个月允许的失败消耗得太快时告警，或者在磁盘快要写满时也告警。",
        )),
    param!("nodes", 1..=10, default: 3,
        label: ("Servers", "服务器数"),
        help: ("Users' requests go to them in turn.", "用户的请求轮流发给它们。")),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of the monitor, so that you can see what it is for.",
            "去掉监控的一条规则，看看它为何存在。",
        )),
    param!("ask_ms", 40..=2_000 "ms", default: 80,
        label: ("Time between requests", "请求间隔"),
        help: ("The time between two requests of users.", "用户两次请求之间的时间。")),
    param!(latency 1..=60, default: 30),
    param!("slo",
        among ["90" => ("90 %", "90%"), "99" => ("99 %", "99%"), "99.9" => ("99.9 %", "99.9%")],
        default: "99", when: has_budget,
        label: ("Error budget: promised success", "错误预算：承诺的成功率"),
        help: (
            "So many requests are to succeed in a month. The others are the error budget.",
            "一个月内应当有这么多请求成功，其余的就是错误预算。",
        )),
    param!("write", 1..=50 "‰", default: 8, when: has_disks,
        label: ("Disks: written by each request", "磁盘：每个请求写入"),
        help: ("How much of a server's disk each request takes.", "每个请求占用服务器磁盘的多少。")),
    param!("warning", among ["trend" => ("The trend", "趋势"), "nearly" => ("90 % full", "已用 90%")], default: "trend",
        when: has_disks,
        label: ("Disks: warn by", "磁盘：预警依据"),
        help: (
            "The monitor warns when the trend says that a disk will be full within ten seconds, or when it is 90 % full.",
            "按趋势推断磁盘将在十秒内写满时预警，或者在已用 90% 时预警。",
        )),
    param!("rule", built of RULES),
    param!("measure",
        among ["users" => ("The users", "用户"), "servers" => ("Each server", "各台服务器")],
        default: "users",
        label: ("Count failures at", "失败的统计位置"),
        help: (
            "A server can count its own errors, but not the requests that never reach it.",
            "服务器能统计自己的错误，却统计不到从未到达的请求。",
        )),
    param!("for_ms", 0..=5_000 "ms", default: 0,
        label: ("Wait before alerting", "告警前的等待时间"),
        help: (
            "An alert about failures fires only after its condition has held for this long.",
            "条件持续成立这么久之后，才发出关于请求失败的告警。",
        )),
    param!("work_ms", 0..=500 "ms", default: 0,
        label: ("Work per request", "每个请求的处理时间"),
        help: (
            "A server handles one request at a time. Its queue holds 16 requests, and any further ones fail.",
            "服务器一次处理一个请求。队列可容纳 16 个请求，超出的请求直接失败。",
        )),
    param!("health", among ["shallow" => ("Shallow", "浅层"), "deep" => ("Deep", "深层")], default: "shallow",
        when: has_disks,
        label: ("Disks: health check", "磁盘：健康检查"),
        help: (
            "Any answer passes a shallow check. A deep check also requires that the last write succeeded.",
            "浅层检查只要求服务器答复，深层检查还要求最近一次写入成功。",
        )),
    param!("jitter", 0..=5 "%", default: 0, when: has_disks,
        label: ("Disks: noise in samples", "磁盘：样本噪声"),
        help: (
            "The standard deviation of the disk usage that a server reports. Above a third of the growth per second, “A full disk was foreseen” does not apply.",
            "服务器所报告的磁盘用量的标准差。超过每秒增长量的三分之一时，“磁盘写满，事先有预警”不再适用。",
        )),
    GUARD,
    param!(edition, newest: 2,
        help: (
            "In edition 1, an old sample, a gap between samples or a restarted counter can end an alert.",
            "在第 1 版中，过时的样本、样本之间的空缺或重新开始的计数器都可能解除告警。",
        )),
];

/// How many requests in a million may fail, in the order of the choices of `slo`.
const BUDGETS_PPM: [u32; 3] = [100_000, 10_000, 1_000];

/// Whether alerts go by an error budget.
pub fn has_budget(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "budget")
}

/// Whether requests fill the disks of servers.
pub fn has_disks(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "disk")
}

impl Lesson for MonitoringLesson {
    type P = Monitoring;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "All servers are healthy, and yet users cannot work: what a monitor can know, when it should wake somebody, and who notices when it is down itself.",
        "服务器全都健康，用户却无法使用：监控器能知道什么，何时应当把人叫醒，以及它自己停了有谁会发现。",
    );
    const QUESTION: Text =
        Text::new("All servers are healthy. Why can nobody work?", "服务器全都正常，用户为何用不了？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    // A message takes a third of a second to watch, and a user asks every second.
    const SPEED_MILLI: u32 = 80;
    // The first request is on its way to S1.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(40), Micros::from_ms(51));
    const ROWS: Option<Rows<Self::P>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Monitoring {
        let chosen = params.of(&PARAMS);
        let budget_ppm = chosen.place("slo", &BUDGETS_PPM);
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Monitoring {
            servers: chosen.count("nodes"),
            ask_every: chosen.ms("ask_ms"),
            work: chosen.ms("work_ms"),
            budget_ppm: has_budget(params).then_some(budget_ppm),
            disks: has_disks(params).then(|| Disks {
                is_guarded: chosen.is_on("guard"),
                jitter_ppm: u32::from(chosen.count("jitter")) * 10_000,
                checks_writes: kit::chosen!(params, "health" = "deep"),
                ..Disks::new(u32::from(chosen.count("write")) * 1_000, kit::chosen!(params, "warning" = "trend"))
            }),
            at_servers: kit::chosen!(params, "measure" = "servers"),
            pending_for: chosen.ms("for_ms"),
            is_eager: false,
            variants,
            edition: params.edition(&PARAMS),
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_first()
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// A second until failures are noticed, or a node is missed.
    fn pace(_: &Params) -> Micros {
        Micros::from_s(1)
    }
}
