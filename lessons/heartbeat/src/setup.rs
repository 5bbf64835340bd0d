//! A run's parameters and its initial world.

use super::HeartbeatLesson;
use super::HeartbeatLesson as This;
use crate::protocol::{Accrual, Distribution, Heartbeat, Swim, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Latency, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "heartbeat",
    stage: Stage::Detect,
    title: Text::new("Heartbeats", "心跳检测"),
    minutes: 42,
    after: &["retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::BlamesOwnPause => {
        id: "blames-own-pause",
        label: ("Blames others for its own pause", "把自己的停顿算在别人头上"),
        when: ["scheme" = "monitor"],
        breaks: "calm",
        found_within_runs: 100,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::WallClock => {
        id: "wall-clock",
        label: ("Measures silence by the wall clock", "用日历时钟计量静默"),
        when: ["scheme" = "monitor"],
        breaks: "calm",
        found_within_runs: 100,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::LateCounts => {
        id: "late-counts",
        label: ("Counts late heartbeats from their arrival", "迟到的心跳从到达时算起"),
        when: ["scheme" = "monitor", "mode" = "fixed"],
        settings: ["latency_ms" = 80],
        breaks: "in-time",
        found_within_runs: 100,
        example_settings: ["nodes" = 2],
        example_seed: 6,
    }
    Variant::ActsInDoubt => {
        id: "acts-in-doubt",
        label: ("Acts although it may be cut off", "自身可能被隔离仍下命令"),
        when: ["scheme" = "monitor"],
        settings: ["act" = "on"],
        breaks: "no-order-in-doubt",
        found_within_runs: 100,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::OutagesCount => {
        id: "outages-count",
        label: ("Takes outages for normal", "把中断当作常态"),
        when: learns,
        settings: ["mode" = "phi"],
        breaks: "in-time",
        found_within_runs: 100,
        example_settings: ["nodes" = 2],
        example_seed: 0,
    }
    Variant::StaleAliveDropped => {
        id: "stale-alive-dropped",
        label: ("Never tells the accused", "不把指控告诉被指控者"),
        when: ["scheme" = "swim"],
        settings: ["scheme" = "swim"],
        breaks: "views-agree",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    // Delays that vary much, so that a late heartbeat can hide a crash.
    rule "suspect", when: ["scheme" = "monitor", "mode" = "fixed"], search_settings: ["latency_ms" = 80] {
        line "one" => { role: Wrong, if_included: Variant::OneIsEnough }
        line "pause" => { role: Needed, if_left_out: Variant::BlamesOwnPause }
        line "trusted" => { role: Idle, if_included: Variant::OnlyTrusted }
        line "sent" => { role: Needed, if_left_out: Variant::LateCounts }
        line "forever" => { role: Wrong, if_included: Variant::NeverForgives }
        line "clock" => { role: Needed, if_left_out: Variant::WallClock }
    }
    rule "order", when: ["scheme" = "monitor", "mode" = "fixed"], search_settings: ["missed" = 1] {
        line "expires" => { role: Wrong, if_included: Variant::DoubtExpires }
        line "nobody" => { role: Idle, if_included: Variant::NeedsOneTrusted }
        line "majority" => { role: Needed, if_left_out: Variant::ActsInDoubt }
    }
    rule "learn", when: learns, search_settings: ["nodes" = 2, "missed" = 4] {
        line "negative" => { role: Idle, if_included: Variant::SkipsNegative }
        line "outage" => { role: Needed, if_left_out: Variant::OutagesCount }
        line "shorter" => { role: Wrong, if_included: Variant::OnlyShorter }
    }
    rule "merge", when: ["scheme" = "swim"] {
        line "equal" => { role: Wrong, if_included: Variant::EqualClears }
        line "higher" => { role: Needed, if_left_out: Variant::NeverCleared }
        line "known" => { role: Idle, if_included: Variant::SkipsKnown }
        line "raise" => { role: Wrong, if_included: Variant::AccuserRaises }
        line "tell" => { role: Needed, if_left_out: Variant::StaleAliveDropped }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 22] = [
    param!("mode", among ["fixed" => ("Fixed", "固定"), "phi" => ("Learned (φ)", "学习得到（φ）")], default: "fixed",
        when: ["scheme" = "monitor"],
        label: ("Timeout", "超时"),
        help: (
            "The monitor always waits equally long, or learns from earlier heartbeats how long to wait.",
            "监控器每次等待同样长的时间，或从以往的心跳中学习应当等多久。",
        )),
    param!("nodes", 2..=30, default: 5,
        label: ("Servers", "服务器数"),
        help: (
            "A monitor watches at most 12 servers. SWIM uses at least 3.",
            "监控器最多监视 12 台服务器；SWIM 至少使用 3 台。",
        )),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of the detector, so that you can see what it is for.",
            "去掉检测器的一条规则，看看它为何存在。",
        )),
    param!("interval_ms", 20..=2_000 "ms", default: 100, when: ["scheme" = "monitor"],
        label: ("Heartbeat interval", "心跳间隔"),
        help: ("The time between two heartbeats of a server.", "一台服务器两次心跳之间的时间。")),
    param!("missed", 1..=10, default: 3, when: ["scheme" = "monitor"],
        label: ("Missing heartbeats", "缺失的心跳数"),
        help: (
            "A server is suspected when this many heartbeats in a row are missing.",
            "连续缺失这么多次心跳，服务器就会被怀疑。",
        )),
    param!("latency_ms", 1..=1_000 "ms", default: 12,
        label: ("Message delay, mean", "消息平均延迟"),
        help: (
            "With uniform delays, each message takes between ½ and 1½ times this.",
            "均匀分布时，实际延迟在其一半到一倍半之间。",
        )),
    param!("threshold", one of [1, 2, 3, 5, 8, 12], default: 8, when: learns,
        label: ("Learned: threshold of φ", "学习得到：φ 的阈值"),
        help: ("A server is suspected when its φ reaches this value.", "服务器的 φ 达到这个值时，就会被怀疑。")),
    param!("window", 10..=1_000, default: 20, when: learns,
        label: ("Learned: intervals remembered", "学习得到：记住的间隔数"),
        help: (
            "The monitor learns from this many intervals between heartbeats of each server.",
            "监控器从每台服务器最近这么多次心跳间隔中学习。",
        )),
    param!("act", flag, default: 0, when: ["scheme" = "monitor"],
        label: ("Stop suspected servers", "停掉被怀疑的服务器"),
        help: (
            "The monitor orders suspected servers to stop, so that others can take over.",
            "监控器命令被怀疑的服务器停止，好让别的服务器接管。",
        )),
    param!("rule", built of RULES),
    param!("scheme",
        among ["monitor" => ("A monitor", "监控器"), "swim" => ("The group (SWIM)", "全体成员（SWIM）")],
        default: "monitor",
        label: ("Watched by", "由谁监视"),
        help: (
            "Servers send heartbeats to a monitor, or they probe each other.",
            "服务器向监控器发送心跳，或者互相探测。",
        )),
    param!("monitors", 1..=2, default: 1, when: ["scheme" = "monitor"],
        label: ("Monitors", "监控器数"),
        help: ("Each monitor judges on its own, so two can disagree.", "每个监控器独立判断，因此两者可能意见不一。")),
    param!("delays",
        among ["uniform" => ("Uniform", "均匀分布"), "exponential" => ("Exponential", "指数分布")],
        default: "uniform",
        label: ("Distribution of delays", "延迟的分布"),
        help: (
            "Exponential delays have no upper bound, so no timeout is safe.",
            "指数分布的延迟没有上界，任何超时都可能误报。",
        )),
    param!("cdf",
        among [
            "exact" => ("Normal", "正态分布"),
            "logistic" => ("Logistic (Akka)", "逻辑斯谛近似（Akka）"),
            "exponential" => ("Exponential (Cassandra)", "指数分布（Cassandra）"),
        ],
        default: "exact", when: learns,
        label: ("Learned: assumed distribution", "学习得到：假定的分布"),
        help: (
            "The same threshold gives a different timeout for each distribution.",
            "同一个阈值，在不同的分布下对应不同的超时。",
        )),
    param!("deviation_ms", 0..=200 "ms", default: 10, when: learns,
        label: ("Learned: minimum deviation", "学习得到：最小标准差"),
        help: ("The monitor assumes that intervals vary at least this much.", "监控器假定间隔的波动不小于这个值。")),
    param!("period_ms", 100..=2_000 "ms", default: 500, when: ["scheme" = "swim"],
        label: ("Probe period", "探测周期"),
        help: ("Each member probes one other member in this time.", "每个成员在这段时间内探测另一个成员。")),
    param!("ack_ms", 10..=1_000 "ms", default: 150, when: ["scheme" = "swim"],
        label: ("Wait for a direct answer", "等待直接答复的时间"),
        help: ("A member then asks helpers, unless the period is over.", "此后如果周期尚未结束，成员就请求协助。")),
    param!("helpers", 0..=5, default: 3, when: ["scheme" = "swim"],
        label: ("Helpers", "协助者数"),
        help: ("This many members are asked to ping a silent target.", "请这么多成员代为探测没有答复的目标。")),
    param!("retransmit", 1..=6, default: 3, when: ["scheme" = "swim"],
        label: ("Repeats of gossip", "流言的转发次数"),
        help: (
            "A member passes on each change this often, or twice as often in a group of ten or more.",
            "成员把每项变化转发这么多次；成员数达到十个时次数加倍。",
        )),
    param!("suspicion", 1..=10, default: 3, when: ["scheme" = "swim"],
        label: ("Periods to refute", "可供反驳的周期数"),
        help: (
            "After this many periods, a suspect is declared faulty. Groups of more than ten wait a little longer.",
            "经过这么多个周期，可疑成员就被判定为故障。成员超过十个时，等待会稍长。",
        )),
    param!("order",
        among ["shuffle" => ("Shuffled rounds", "洗牌后轮流"), "random" => ("Random", "随机")],
        default: "shuffle", when: ["scheme" = "swim"],
        label: ("Order of probes", "探测顺序"),
        help: (
            "A round visits every member once. Random choices can miss a member for a long time.",
            "每一轮把所有成员各探测一次；随机选择则可能长时间漏掉某个成员。",
        )),
    param!(edition, newest: 3,
        help: (
            "In editions 1 and 2, a slow watcher never suspects anybody. In edition 1, an old answer can also end a new order or a suspicion, and φ can learn from the monitor's own pause.",
            "在第 1、2 版中，缓慢的观察者永远不会怀疑任何节点。在第 1 版中，旧的答复还可能终止新的命令或解除怀疑，φ 也可能从监控器自己的停顿中学习。",
        )),
];

/// The choices of the parameter `cdf`.
const DISTRIBUTIONS: [Distribution; 3] = [Distribution::Normal, Distribution::Logistic, Distribution::Exponential];

/// The settings of SWIM, if it is chosen.
fn swim(params: &Params) -> Option<Swim> {
    let chosen = params.of(&PARAMS);
    (kit::chosen!(params, "scheme" = "swim")).then(|| Swim {
        members: chosen.count("nodes").max(3),
        period: chosen.ms("period_ms"),
        ack_timeout: chosen.ms("ack_ms"),
        helpers: chosen.count("helpers"),
        retransmit: chosen.count("retransmit"),
        suspicion: chosen.count("suspicion"),
        shuffles: kit::chosen!(params, "order" = "shuffle"),
        in_step: false,
        variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
    })
}

/// Whether a monitor learns its timeout from the gaps between heartbeats.
fn learns(params: &Params) -> bool {
    kit::chosen!(params, "scheme" = "monitor") && kit::chosen!(params, "mode" = "phi")
}

impl Lesson for HeartbeatLesson {
    type P = Heartbeat;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Tell a crashed server from a slow one, as far as that is possible: heartbeats, fixed and learned timeouts, monitors that are wrong, and SWIM.",
        "尽可能分清崩溃与缓慢：心跳、固定的和学习得到的超时、会出错的监控器，以及 SWIM。",
    );
    const QUESTION: Text = Text::new("Has the server crashed, or is it only slow?", "服务器是崩溃了，还是只是变慢了？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "monitor", Text::new("the monitor", "监控器"))];
    // A message takes half a second to watch, an interval three.
    const SPEED_MILLI: u32 = 30;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(200), Micros::from_ms(217));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[("Listed", "update")];
    const ROWS: Option<Rows<Heartbeat>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Heartbeat {
        let chosen = params.of(&PARAMS);
        if let Some(swim) = swim(params) {
            return swim.into();
        }
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Heartbeat {
            servers: chosen.count("nodes").min(12),
            monitors: chosen.count("monitors"),
            swim: None,
            interval: chosen.ms("interval_ms"),
            missed: chosen.count("missed"),
            accrual: (kit::chosen!(params, "mode" = "phi")).then(|| Accrual {
                threshold: chosen.count("threshold"),
                window: chosen.count("window"),
                least_deviation: chosen.ms("deviation_ms"),
                distribution: chosen.place("cdf", &DISTRIBUTIONS),
            }),
            acts: chosen.is_on("act"),
            variants,
            edition: params.edition(&PARAMS),
        }
    }
    fn roles(params: &Params) -> &'static [Role] {
        swim(params).map_or(Self::ROLES, |_| &[])
    }
    fn always_had_right_timers(params: &Params) -> bool {
        swim(params).is_some() || !params.edition(&PARAMS).is_first()
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        let chosen = params.of(&PARAMS);
        let mean = chosen.ms("latency_ms");
        let mut config = kit::world(seed, mean);
        if kit::chosen!(params, "delays" = "exponential") {
            config.link.latency = Latency::Exponential(Micros::ZERO, mean);
        }
        config
    }
    /// A timeout until a silent server is suspected, and about as long until all is well again.
    fn pace(params: &Params) -> Micros {
        let timeout = Self::protocol(params).timeout();
        swim(params).map_or(timeout + timeout, |swim| Micros(swim.period.0 * 3))
    }
}
