//! The parameters, the broken variants and the rule to build.

use crate::protocol::{ClockSync, Variant};
use crate::{ClockSyncLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "clock-sync",
    stage: Stage::Locate,
    title: Text::new("Clock synchronisation", "时钟同步"),
    minutes: 35,
    after: &["logs-and-clocks"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::IgnoresTrip => {
        id: "ignores-trip",
        label: ("Ignores the round trip", "忽略往返时间"),
        breaks: "contains",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::AnyReply => {
        id: "any-reply",
        label: ("Takes any reply", "任何回复都接受"),
        breaks: "contains",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::WallClock => {
        id: "wall-clock",
        label: ("Measures by the wall clock", "用日历时钟计时"),
        breaks: "contains",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::TrustsEstimate => {
        id: "trusts-estimate",
        label: ("Trusts its estimate", "相信估计值"),
        breaks: "contains",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoWait => {
        id: "no-wait",
        label: ("No commit wait", "没有提交等待"),
        when: ["mode" = "commit"],
        settings: ["mode" = "commit"],
        breaks: "order",
        found_within_runs: 300,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "interval" {
        line "wall" => { role: Wrong, if_included: Variant::WallClock }
        line "trip" => { role: Needed, if_left_out: Variant::IgnoresTrip }
        line "negative" => { role: Idle, if_included: Variant::RefusesNegativeTrip }
        line "open" => { role: Needed, if_left_out: Variant::AnyReply }
        line "estimate" => { role: Wrong, if_included: Variant::TrustsEstimate }
        line "drift" => { role: Needed, if_left_out: Variant::IgnoresDrift }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 6] = [
    param!("mode",
        among [
            "sync" => ("One server", "一台服务器"),
            "commit" => ("Two servers and a client", "两台服务器和一个客户端"),
        ],
        default: "sync",
        label: ("System", "系统"),
        help: ("With a client, the servers stamp its writes.", "有客户端时，服务器为它的写入打时间戳。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("poll_ms", 3_000..=60_000 "ms", default: 10_000,
        label: ("Synchronise every", "同步间隔"),
        help: ("How often a server asks the time server.", "服务器每隔多久询问一次时间服务器。")),
    param!("allowance_ppm", 0..=50_000 "ppm", default: 10_000,
        label: ("Drift allowance (ρ)", "漂移上限（ρ）"),
        help: (
            "By how many parts per million a clock is assumed to run wrong at most. 10,000 is 1 %, far more than for a real clock.",
            "假定时钟的快慢最多偏差百万分之几。10000 即 1%，远大于真实的时钟。",
        )),
    param!("latency_ms", 1..=200 "ms", default: 10,
        label: ("A message takes", "消息用时"),
        help: ("The same in both directions, until you change a link.", "两个方向相同，除非你改动某条链路。")),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = ClockSync;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Set a clock over a network, know how wrong it may still be, and wait that long to order writes by their stamps.",
        "通过网络校准时钟，算出它还可能差多少，再等待这么久，让时间戳反映写入的顺序。",
    );
    const QUESTION: Text = Text::new("How wrong can a synchronised clock be?", "刚同步过的时钟还能差多少？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 12;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(15));
    const ROWS: Option<Rows<ClockSync>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> ClockSync {
        let chosen = params.of(&PARAMS);
        ClockSync {
            has_writes: kit::chosen!(params, "mode" = "commit"),
            poll: chosen.ms("poll_ms"),
            allowance_ppm: chosen.get("allowance_ppm") as i32,
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    /// Delays are fixed, so that every error on the stage has a cause that the reader can see.
    fn config(params: &Params, seed: u64) -> WorldConfig {
        WorldConfig { seed, link: LinkSettings::with_latency(Latency::Fixed(params.ms(&PARAMS, "latency_ms"))) }
    }
    fn pace(params: &Params) -> Micros {
        Micros(params.ms(&PARAMS, "latency_ms").0 * 10).max(Micros::from_ms(500))
    }
    fn drift_max_ppm(params: &Params) -> Option<i32> {
        Some(Self::protocol(params).allowance_ppm)
    }
}
