//! A run's parameters and its initial world.

use super::{BalancingLesson as This, view, words};
use crate::protocol::{Balancing, Check, Policy, Settings, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "load-balancing",
    stage: Stage::Prevent,
    title: Text::new("Load balancing", "负载均衡"),
    minutes: 35,
    after: &["retry", "heartbeat"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::BlackHole => {
        id: "black-hole",
        label: ("Trusts probes alone", "只相信探测"),
        when: has_checks,
        settings: ["mode" = "health"],
        breaks: "errors-bounded",
        found_within_runs: 50,
        example_seed: 1,
    }
    Variant::EjectsEveryone => {
        id: "ejects-everyone",
        label: ("Ejects without a limit", "无限制地摘除"),
        when: has_checks,
        settings: ["mode" = "health", "nodes" = 3, "rate" = 8, "cold" = 1, "orders_pct" = 80],
        breaks: "capped",
        found_within_runs: 50,
        example_seed: 1,
    }
    Variant::DeepCheck => {
        id: "deep-check",
        label: ("Deep probes, no panic mode", "深层探测且无恐慌模式"),
        when: has_checks,
        settings: ["mode" = "health", "nodes" = 3, "rate" = 8, "cold" = 1, "inter_ms" = 500],
        breaks: "never-nobody",
        found_within_runs: 50,
        example_seed: 1,
    }
    Variant::NoSlowStart => {
        id: "no-slow-start",
        label: ("Full weight at once", "立即恢复全部权重"),
        when: has_checks,
        settings: ["mode" = "health", "policy" = "round-robin"],
        breaks: "no-flood",
        found_within_runs: 50,
        example_settings: ["inter_ms" = 500, "passive" = "off"],
        example_seed: 1,
    }
    Variant::StaleLoad => {
        id: "stale-load",
        label: ("Uses old load reports", "使用过时的负载报告"),
        breaks: "share-bounded",
        found_within_runs: 50,
        example_settings: ["report_ms" = 2000],
        example_seed: 1,
    }
    Variant::Pardons => {
        id: "pardons",
        label: ("A passed probe ends an ejection", "探测通过即结束摘除"),
        when: has_checks,
        settings: ["mode" = "health"],
        breaks: "errors-bounded",
        found_within_runs: 50,
        example_seed: 1,
    }
    Variant::StartsOver => {
        id: "starts-over",
        label: ("Round robin starts over", "轮询从头开始"),
        when: ["mode" = "spread"],
        settings: ["policy" = "round-robin"],
        breaks: "turns-kept",
        found_within_runs: 50,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "pick", search_settings: ["nodes" = 3, "rate" = 8, "cold" = 1, "fall" = 1] {
        line "usable" => { role: Needed, if_left_out: Variant::NoFilter }
        line "reports" => { role: Wrong, if_included: Variant::StaleLoad }
        line "single" => { role: Idle, if_included: Variant::Shortcut }
        line "panic" => { role: Needed, if_left_out: Variant::NoPanic }
    }
    rule "turn", search_settings: ["nodes" = 3, "rate" = 6, "cold" = 1, "weight" = 3] {
        line "weight" => { role: Needed, if_left_out: Variant::EqualCredit }
        line "offset" => { role: Idle, if_included: Variant::Offset }
        line "zero" => { role: Wrong, if_included: Variant::ZeroesCredit }
        line "subtract" => { role: Needed, if_left_out: Variant::KeepsCredit }
    }
}

/// The choice of a policy, in the order of [`Policy::ALL`].
#[rustfmt::skip]
const POLICY: Param = param!("policy",
    among [
        "round-robin" => ("round robin", "轮询"),
        "random" => ("random", "随机"),
        "two-choices" => ("two choices", "随机二选一"),
        "least" => ("least connections", "最少连接"),
    ],
    default: "least",
    label: ("Policy", "策略"),
    help: ("The rule that chooses a server for each request.", "为每个请求选择服务器的规则。"));

/// The choice of a probe, in the order of [`Check::ALL`].
#[rustfmt::skip]
const CHECK: Param = param!("check",
    among ["off" => ("off", "关闭"), "shallow" => ("shallow", "浅层"), "deep" => ("deep", "深层")],
    default: "shallow", when: has_checks,
    label: ("Probes", "探测"),
    help: ("A deep probe also tests the database.", "深层探测还会检查数据库。"));

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 28] = [
    param!("mode",
        among ["spread" => ("Policies", "分配策略"), "health" => ("Health checks", "健康检查")],
        default: "spread",
        label: ("Topic", "主题"),
        help: ("The first topic has no health checks.", "第一个主题不使用健康检查。")),
    param!("nodes", 3..=20, default: 6,
        label: ("Servers", "服务器数"),
        help: ("Each server handles one request at a time.", "每台服务器一次处理一个请求。")),
    param!("variant", variants VARIANTS,
        help: ("Breaks a rule of the balancer.", "破坏均衡器的一条规则。")),
    POLICY,
    param!("balancers", 1..=2, default: 1,
        label: ("Balancers", "均衡器数"),
        help: ("Each balancer counts only its own requests.", "每个均衡器只统计自己的请求。")),
    param!("users", 1..=3, default: 2,
        label: ("Groups of users", "用户组数"),
        help: ("Each group uses one balancer.", "每组用户使用一个均衡器。")),
    param!("rate", 1..=100, default: 24,
        label: ("Requests per second", "每秒请求数"),
        help: ("The mean over all users.", "所有用户合计的平均值。")),
    param!("work_ms", 20..=500 "ms", default: 150,
        label: ("Work per request", "每个请求的处理时间"),
        help: ("The mean, without waiting.", "不含排队的平均时间。")),
    param!("work", among ["exp" => ("exponential", "指数分布"), "fixed" => ("fixed", "固定")], default: "exp",
        label: ("Distribution of work", "处理时间的分布"),
        help: ("Exponential times vary widely.", "指数分布的处理时间长短悬殊。")),
    param!("queue", 2..=50, default: 8,
        label: ("Queue capacity", "队列容量"),
        help: ("A full queue refuses requests.", "队列满时拒绝请求。")),
    param!("weight", 1..=10, default: 1,
        label: ("Weight of S1", "S1 的权重"),
        help: ("The other servers have weight 1.", "其他服务器的权重为 1。")),
    param!("orders_pct", 0..=100 "%", default: 20,
        label: ("Orders", "订单比例"),
        help: ("Orders need the database; pages do not.", "订单需要数据库，页面不需要。")),
    param!("timeout_s", 1..=3 "s", default: 3,
        label: ("Request timeout", "请求超时"),
        help: ("The balancer waits this long for a result.", "均衡器等待结果的时间。")),
    param!("cold", 1..=20, default: 10,
        label: ("Slowdown after a restart", "重启后的减速倍数"),
        help: ("Empty caches slow a server for 5 s.", "缓存为空，服务器会变慢 5 秒。")),
    param!(latency 1..=50, default: 10),
    param!("report_ms", 100..=20_000 "ms", default: 10_000, when: ["variant" = "stale-load"],
        label: ("Report interval", "报告间隔"),
        help: ("The time between load reports.", "两次负载报告之间的时间。")),
    CHECK,
    param!("inter_ms", 500..=10_000 "ms", default: 2_000, when: has_checks,
        label: ("Probe interval", "探测间隔"),
        help: ("A probe times out after 1 s.", "探测在 1 秒后超时。")),
    param!("fall", 1..=5, default: 3, when: has_checks,
        label: ("Failed probes", "探测失败次数"),
        help: ("This many in a row mark a server down.", "连续达到此次数，服务器下线。")),
    param!("rise", 1..=5, default: 2, when: has_checks,
        label: ("Passed probes", "探测通过次数"),
        help: ("This many in a row mark a server up.", "连续达到此次数，服务器上线。")),
    param!("passive", flag, default: 1, when: has_checks,
        label: ("Passive check", "被动检查"),
        help: ("Five failed requests in a row eject a server.", "连续五个请求失败，就摘除服务器。")),
    param!("base_s", 1..=30 "s", default: 5, when: has_checks,
        label: ("First ejection", "首次摘除时长"),
        help: ("Repeated ejections last longer.", "再次摘除的时间更长。")),
    param!("max_ejection_pct", 0..=100 "%", default: 10, when: has_checks,
        label: ("Ejection cap", "摘除上限"),
        help: ("One server can always be ejected.", "至少允许摘除一台服务器。")),
    param!("panic_pct", 0..=100 "%", default: 50, when: has_checks,
        label: ("Panic threshold", "恐慌阈值"),
        help: (
            "With fewer usable servers, the balancer ignores its checks.",
            "可用服务器低于此比例时，均衡器忽略检查结果。",
        )),
    param!("slow_start_s", 0..=60 "s", default: 30, when: has_checks,
        label: ("Slow start", "慢启动"),
        help: ("A returning server regains its weight over this time.", "恢复的服务器在这段时间内逐步取回权重。")),
    param!("aggression_pct", 50..=300 "%", default: 100, when: has_checks,
        label: ("Shape of slow start", "慢启动曲线"),
        help: ("100 % is linear; larger values rise earlier.", "100% 为线性，数值越大，前期上升越快。")),
    param!("rule", built of RULES),
    param!(edition, newest: 2,
        help: (
            "In edition 1, round robin starts over whenever the candidates change.",
            "在第 1 版中，候选服务器一变，轮询就从头开始。",
        )),
];

/// Whether the run has health checks.
pub fn has_checks(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "health")
}

impl Lesson for This {
    type P = Balancing;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Spread requests over many servers, and see how the rule that spares a slow server feeds a broken one.",
        "把请求分摊给多台服务器，看看一条能避开慢服务器的规则，为何反而偏爱出错的服务器。",
    );
    const QUESTION: Text =
        Text::new("What if the fastest server is the broken one?", "最快的服务器恰好是坏的，怎么办？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[
        Role::new(0, "balancer", Text::new("the balancer", "均衡器")),
        Role::new(1, "busiest", Text::new("the busiest server", "最忙的服务器")),
        Role::new(2, "ill", Text::new("the worst server", "最差的服务器")),
    ];
    // About one request arrives in each second of real time.
    const SPEED_MILLI: u32 = 40;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(5));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Ended", "request outcome"), ("Closed", "node outcome"), ("Ejected", "node duration"), ("Panic", "began")];
    const ROWS: Option<Rows<Balancing>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Balancing {
        let chosen = params.of(&PARAMS);
        let count = |key| chosen.count(key);
        let number = |key| chosen.number(key);
        let check = chosen.place("check", &Check::ALL);
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Balancing {
            servers: count("nodes"),
            balancers: count("balancers"),
            users: count("users"),
            settings: Settings {
                policy: chosen.place("policy", &Policy::ALL),
                check: if has_checks(params) { check } else { Check::Off },
                passive: has_checks(params) && chosen.is_on("passive"),
            },
            first_weight: count("weight").into(),
            gap: Micros(1_000_000 / number("rate")),
            orders_pct: count("orders_pct").into(),
            work: chosen.ms("work_ms"),
            is_work_fixed: kit::chosen!(params, "work" = "fixed"),
            queue: count("queue"),
            cold: number("cold"),
            timeout: Micros::from_s(number("timeout_s")),
            inter: chosen.ms("inter_ms"),
            fall: count("fall"),
            rise: count("rise"),
            base: Micros::from_s(number("base_s")),
            max_ejection_pct: count("max_ejection_pct"),
            panic_pct: count("panic_pct"),
            slow_start_s: count("slow_start_s"),
            aggression_pct: count("aggression_pct"),
            report: chosen.ms("report_ms"),
            variants,
            edition: params.edition(&PARAMS),
        }
    }

    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
}
