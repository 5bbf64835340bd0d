//! The parameters of a run, and its initial world.

use super::TracingLesson;
use super::TracingLesson as This;
use crate::protocol::{DATABASE, Route, Tracing, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "tracing",
    stage: Stage::Locate,
    title: Text::new("Tracing", "链路追踪"),
    after: &["monitoring"],
    minutes: 40,
};

broken! {
    Variant::None => { label: ("Correct", "正确") }
    Variant::QueueUntraced => {
        id: "queue-untraced",
        label: ("Starts the clock when the work begins", "开始处理时才计时"),
        breaks: "from-arrival",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::ContextDropped => {
        id: "context-dropped",
        label: ("Jobs begin a trace of their own", "后台任务另起一条调用链"),
        breaks: "one-trace",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::HeaderPassedOn => {
        id: "header-passed-on",
        label: ("Passes on the header as it came", "原样转发请求头"),
        breaks: "parent-known",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::FlagsWhole => {
        id: "flags-whole",
        label: ("Compares all flags at once", "把标志位当作整体比较"),
        breaks: "sampled",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::WallDurations => {
        id: "wall-durations",
        label: ("Measures with the wall clock", "用日历时钟测量时长"),
        breaks: "true-durations",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::DecidesAgain => {
        id: "decides-again",
        label: ("Every service decides for itself", "每个服务各自决定"),
        when: is_sampled,
        settings: ["mode" = "sample"],
        breaks: "sampled",
        found_within_runs: 100,
        example_seed: 0,
    }
    Variant::LateAlone => {
        id: "late-alone",
        label: ("Judges late spans by themselves", "单独判断迟到的跨度"),
        when: is_sampled,
        settings: ["mode" = "sample"],
        breaks: "one-decision",
        found_within_runs: 1_000,
        example_settings: ["ask_ms" = 400],
        example_seed: 0,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "receive", when: ["mode" = "follow"] {
        line "arrival" => { role: Needed, if_left_out: Variant::QueueUntraced }
        line "forward" => { role: Wrong, if_included: Variant::HeaderPassedOn }
        line "job" => { role: Needed, if_left_out: Variant::ContextDropped }
        line "twice" => { role: Idle, if_included: Variant::ReadsTwice }
        line "bit" => { role: Needed, if_left_out: Variant::FlagsWhole }
        line "clock" => { role: Needed, if_left_out: Variant::WallDurations }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 13] = [
    param!("mode",
        among [
            "follow" => ("One request", "一个请求"),
            "sample" => ("Many requests", "许多请求"),
            "clocks" => ("Clocks that disagree", "不一致的时钟"),
        ],
        default: "follow",
        label: ("About", "内容"),
        help: (
            "What one trace shows, which traces are recorded when there are many, or what wrong clocks do to them.",
            "一条调用链能显示什么；请求很多时记录哪些调用链；或者时钟不准会给它们带来什么。",
        )),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of tracing, so that you can see what it is for.",
            "去掉追踪的一条规则，看看它为何存在。",
        )),
    param!(latency 1..=50, default: 5),
    param!("database_ms", 1..=200 "ms", default: 16,
        label: ("Database: work on a request", "数据库：处理一个请求"),
        help: ("How long D works on each request of an order.", "D 为订单处理每个请求所需的时间。")),
    param!("report_ms", 1..=500 "ms", default: 100,
        label: ("Database: work on a report", "数据库：处理一份报表"),
        help: (
            "How long D works on a report. Everything else has to wait.",
            "D 处理一份报表所需的时间，其他请求都得等待。",
        )),
    param!("percent", 1..=100 "%", default: 25, when: is_sampled,
        label: ("Traces that are recorded", "记录的调用链"),
        help: ("So many traces in a hundred are recorded.", "每一百条调用链中记录多少条。")),
    param!("rule", built of RULES),
    param!("collectors",
        among [
            "one" => ("One", "一个"),
            "by-trace" => ("Two, by trace ID", "两个，按调用链编号分配"),
            "in-turn" => ("Two, in turn", "两个，轮流分配"),
        ],
        default: "one", when: is_sampled,
        label: ("Collectors", "收集器"),
        help: (
            "Where services send their spans. The stage shows only the traces at C.",
            "各服务把跨度发往何处。舞台只显示 C 上的调用链。",
        )),
    param!("own_rates", flag, default: 0, when: is_sampled,
        label: ("Separate sampling rates", "各用各的采样率"),
        help: (
            "Each service decides by the trace ID. S records half as many traces as F, and D a fifth.",
            "各服务根据调用链编号自行决定。S 的采样率是 F 的一半，D 是五分之一。",
        )),
    param!("slow_ms", 0..=1_000 "ms", default: 0, when: is_sampled,
        label: ("Keep traces slower than", "保留慢调用链的阈值"),
        help: (
            "The collector also keeps a trace if it has received a longer span. Zero turns this off.",
            "收集器收到超过此时长的跨度时，也保留其调用链。零表示关闭。",
        )),
    param!("workers", 1..=4, default: 1,
        label: ("Threads per service", "每个服务的线程数"),
        help: (
            "A service works on this many requests at once. The others wait in its queue.",
            "一个服务能同时处理的请求数，其余请求排队等待。",
        )),
    param!("ask_ms", 0..=5_000 "ms", default: 0,
        label: ("Time between orders, mean", "订单的平均间隔"),
        help: (
            "U orders at random times. Short intervals overload D. Zero turns this off.",
            "U 在随机的时刻下单，间隔太短会使 D 过载。零表示关闭。",
        )),
    param!("tracestate", flag, default: 0, when: is_sampled,
        label: ("Send the threshold", "发送采样阈值"),
        help: (
            "Recorded calls carry the sampling threshold in a second header, tracestate.",
            "被记录的调用通过另一个请求头 tracestate 携带采样阈值。",
        )),
];

/// Whether only a share of all traces is recorded.
pub fn is_sampled(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "sample")
}

/// Whether the story on clocks is chosen.
pub fn has_clocks(params: &Params) -> bool {
    kit::chosen!(params, "mode" = "clocks")
}

impl Lesson for TracingLesson {
    type P = Tracing;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "One request passes through five services, and it is slow. Follow it by the header that travels with it, and find out where the time went.",
        "一个请求要经过五个服务，而它很慢。借助随它传递的请求头跟踪它，找出时间花在了哪里。",
    );
    const QUESTION: Text =
        Text::new("Five services, one slow request. Who is to blame?", "一个请求经过五个服务，慢在哪里？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    // A message takes a third of a second to watch, and an order seven.
    const SPEED_MILLI: u32 = 14;
    // The user's request is on its way to the first service.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(200), Micros::from_ms(202));
    const ROWS: Option<Rows<Tracing>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Tracing {
        let chosen = params.of(&PARAMS);
        let mut tracing = Tracing::new();
        tracing.work[DATABASE.index()] = chosen.ms("database_ms");
        tracing.report = chosen.ms("report_ms");
        tracing.threads = chosen.count("workers");
        tracing.order_every = chosen.ms("ask_ms");
        let percent = chosen.count("percent");
        tracing.percent = is_sampled(params).then_some(u8::try_from(percent).unwrap_or(100));
        if is_sampled(params) {
            tracing.route = chosen.place("collectors", &[Route::Single, Route::ByTrace, Route::InTurn]);
            tracing.sends_state = chosen.is_on("tracestate");
            tracing.own_rates = chosen.is_on("own_rates");
            tracing.slow = Some(chosen.ms("slow_ms")).filter(|slow| *slow > Micros::ZERO);
        }
        tracing.variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        tracing
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// An order and a report keep the database busy for less than half of this.
    fn pace(params: &Params) -> Micros {
        let tracing = Self::protocol(params);
        let busy = tracing.report + tracing.work[DATABASE.index()];
        Micros::from_ms(200) + busy + busy
    }
}
