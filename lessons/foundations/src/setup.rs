//! The parameters and the broken variants.

use crate::protocol::{Bit, Consensus, Mode, Tie, Variant};
use crate::{FoundationsLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage, VARIANT};
use kit::{broken, param};

static ABOUT: About = About {
    id: "foundations",
    stage: Stage::Prevent,
    title: Text::new("What can go wrong", "会出什么错"),
    minutes: 20,
    after: &[],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::OneProposal => {
        id: "one-proposal",
        label: ("One proposal decides", "一个提议就能决定"),
        when: ["mode" = "rounds"],
        settings: ["mode" = "rounds", "tie" = "zero"],
        breaks: "agreement",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::Forgets => {
        id: "forgets",
        label: ("Forgets its round in a crash", "崩溃后忘记轮次"),
        when: ["mode" = "rounds"],
        settings: ["mode" = "rounds", "tie" = "zero"],
        breaks: "agreement",
        found_within_runs: 1_000,
        example_seed: 1,
    }
}

/// The choices of the parameter `values`.
const STARTS: [[Bit; 3]; 4] = [[0, 1, 1], [1, 0, 0], [0, 0, 0], [1, 1, 1]];

/// A node repeats its message after this many mean delays. An answer takes at most three.
const REPEAT_AFTER_DELAYS: u64 = 6;

#[rustfmt::skip]
static PARAMS: [Param; 7] = [
    param!("mode",
        among [
            "all" => ("Wait for all values", "等待所有的值"),
            "timeout" => ("Wait until a timeout", "等到超时为止"),
            "rounds" => ("Ben-Or's rounds", "Ben-Or 的多轮算法"),
        ],
        default: "all",
        label: ("Algorithm", "算法"),
        help: ("How the three nodes come to a decision.", "三个节点如何做出决定。")),
    param!("values",
        among [
            "0-1-1" => ("0, 1, 1", "0、1、1"),
            "1-0-0" => ("1, 0, 0", "1、0、0"),
            "0-0-0" => ("0, 0, 0", "0、0、0"),
            "1-1-1" => ("1, 1, 1", "1、1、1"),
        ],
        default: "0-1-1",
        label: ("Starting values", "初始值"),
        help: ("The values of N1, N2 and N3.", "N1、N2、N3 的值。")),
    param!("tie",
        among [
            "keep" => ("Keep one's own value", "保留自己的值"),
            "zero" => ("Take 0", "取 0"),
            "one" => ("Take 1", "取 1"),
            "coin" => ("Toss a coin", "抛硬币"),
        ],
        default: "keep",
        label: ("Rule for ties", "平局规则"),
        help: (
            "In the rounds: what a node does if no value was proposed to it.",
            "在多轮算法中，节点没有收到任何值的提议时怎么做。",
        )),
    param!("timeout_ms", 10..=10_000 "ms", default: 400,
        label: ("Timeout", "超时时间"),
        help: ("With a timeout: how long a node waits for the others' values.", "使用超时的算法中，节点等待其他节点的值的时间。")),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one rule of the rounds, so that you can see what it is for.", "去掉多轮算法的一条规则，看看它为何存在。")),
    param!(latency 1..=1_000, default: 100),
    param!(edition, newest: 2,
        help: (
            "In edition 1, nodes with a coin skip to later phases, so a network that sees the coins can prevent a decision for ever.",
            "在第 1 版中，有硬币的节点会跳到更靠后的阶段，所以能看到硬币的网络可以永远阻止决定。",
        )),
];

impl Lesson for This {
    type P = Consensus;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Meet the faults of a distributed system, and see what three nodes can and cannot promise in spite of them.",
        "认识分布式系统的各种故障，看看三个节点在故障面前能保证什么、不能保证什么。",
    );
    const QUESTION: Text = Text::new("Has it crashed, or is it only slow?", "它是崩溃了，还是只是慢？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 60;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(41));
    const ROWS: Option<Rows<Consensus>> = Some(Rows::new(words::message, words::note, view::node));

    fn protocol(params: &Params) -> Consensus {
        let chosen = params.of(&PARAMS);
        Consensus {
            mode: chosen.place("mode", &[Mode::All, Mode::Timeout, Mode::Rounds]),
            values: chosen.place("values", &STARTS),
            tie: chosen.place("tie", &[Tie::Keep, Tie::Zero, Tie::One, Tie::Coin]),
            timeout: chosen.ms("timeout_ms"),
            repeat_after: Micros(REPEAT_AFTER_DELAYS * chosen.ms("latency_ms").0),
            variant: chosen.place(VARIANT, VARIANT_BY_CHOICE),
            edition: params.edition(&PARAMS),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        let Consensus { mode, timeout, repeat_after, .. } = Self::protocol(params);
        if mode == Mode::Timeout { timeout.max(repeat_after) } else { repeat_after }
    }
}
