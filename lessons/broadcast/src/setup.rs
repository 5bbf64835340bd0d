//! The parameters, the broken variants and the rule to build.

use crate::protocol::{Broadcast, Order, Spread, Variant};
use crate::{BroadcastLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "broadcast",
    stage: Stage::Agree,
    title: Text::new("Broadcast and delivery order", "广播与交付顺序"),
    minutes: 40,
    after: &["logs-and-clocks"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoRelay => {
        id: "no-relay",
        label: ("Only the author repeats a post", "只有作者重发"),
        when: ["spread" = "relay"],
        settings: ["spread" = "relay"],
        breaks: "agreement",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::SeenExpires => {
        id: "seen-expires",
        label: ("Forgets posts after 2 s", "2 秒后忘记收到过的帖子"),
        settings: ["spread" = "relay", "order" = "none"],
        breaks: "once",
        found_within_runs: 100,
        example_settings: ["spread" = "retry"],
        example_seed: 1,
    }
    Variant::CountInMemory => {
        id: "count-in-memory",
        label: ("Numbers from 1 after a restart", "重启后从 1 重新编号"),
        settings: ["order" = "fifo"],
        breaks: "fifo",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::OnePass => {
        id: "one-pass",
        label: ("Looks at held posts only once", "暂存的帖子只检查一遍"),
        when: ["order" = "fifo" | "causal"],
        breaks: "prompt",
        found_within_runs: 200,
        example_seed: 1,
    }
    Variant::OwnSenderOnly => {
        id: "own-sender-only",
        label: ("Waits only for the author's posts", "只等作者自己的帖子"),
        when: ["order" = "causal"],
        breaks: "causal",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "show" {
        line "author" => { role: Needed, if_left_out: Variant::OthersOnly }
        line "exact" => { role: Wrong, if_included: Variant::ExactVector }
        line "others" => { role: Needed, if_left_out: Variant::OwnSenderOnly }
        line "own" => { role: Idle, if_included: Variant::SkipsOwnEntry }
        line "again" => { role: Needed, if_left_out: Variant::OnePass }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 8] = [
    param!("order",
        among [
            "none" => ("None", "无"),
            "fifo" => ("FIFO", "FIFO"),
            "causal" => ("Causal", "因果序"),
            "total" => ("Total", "全序"),
        ],
        default: "causal",
        label: ("Order", "交付顺序"),
        help: ("When a member may show a post that it has received.", "成员收到帖子之后，何时可以显示它。")),
    param!("spread",
        among [
            "once" => ("Send once", "只发一次"),
            "retry" => ("The author retries", "作者重发"),
            "relay" => ("Everyone relays", "人人转发"),
        ],
        default: "retry",
        label: ("Spreading", "传播方式"),
        help: (
            "Who sends a post, and whether it is repeated until it is confirmed.",
            "由谁发送帖子，以及是否重发到对方确认为止。",
        )),
    param!("nodes", 3..=5, default: 3,
        label: ("Members", "成员数"),
        help: ("Each answers the questions of the member before it.", "每个成员回答前一个成员的问题。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!(latency 1..=1_000, default: 50),
    param!("retry_ms", 100..=5_000 "ms", default: 600,
        label: ("Repeat after", "重发间隔"),
        help: ("How long a member waits for a confirmation.", "成员等待确认的时间。")),
    param!("answer_ms", 0..=5_000 "ms", default: 0,
        label: ("Answer after", "回答用时"),
        help: ("How long a member takes to answer a question.", "成员回答一个问题所需的时间。")),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Broadcast;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Get every post to every member of a group, and show it in FIFO, causal or total order.",
        "把每个帖子送到群里的每个成员，并按 FIFO、因果序或全序显示。",
    );
    const QUESTION: Text = Text::new("Can an answer appear before its question?", "回答会比问题先出现吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 40;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Posted Shown Held Relayed Repeated Ignored", "entry"), ("Placed", "entry place")];
    const ROWS: Option<Rows<Broadcast>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Broadcast {
        let chosen = params.of(&PARAMS);
        Broadcast {
            members: chosen.count("nodes"),
            spread: chosen.place("spread", &[Spread::Once, Spread::Retry, Spread::Relay]),
            order: chosen.place("order", &[Order::None, Order::Fifo, Order::Causal, Order::Total]),
            retry: chosen.ms("retry_ms"),
            answer_delay: chosen.ms("answer_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// A question and its answer, with their relays and confirmations, take at most eight delays. Each is at most 1½
    /// times the mean, which makes twelve means.
    fn pace(params: &Params) -> Micros {
        let chosen = params.of(&PARAMS);
        let exchange = Micros(12 * chosen.ms("latency_ms").0) + chosen.ms("answer_ms");
        exchange.max(chosen.ms("retry_ms"))
    }
}
