//! The parameters, the broken variants and the rule to build.

use crate::protocol::{Pbft, Variant};
use crate::{PbftLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "pbft",
    stage: Stage::Agree,
    title: Text::new("PBFT", "PBFT"),
    minutes: 45,
    after: &["voting", "paxos"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoCommit => {
        id: "no-commit",
        label: ("No commit phase", "没有提交阶段"),
        breaks: "agreement",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::CountsMessages => {
        id: "counts-messages",
        label: ("Counts votes, not voters", "数票，不数投票者"),
        breaks: "agreement",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::TwoFPlusOne => {
        id: "two-f-plus-one",
        label: ("A quorum is always 2f + 1", "法定人数总是 2f + 1"),
        settings: ["nodes" = 5],
        breaks: "agreement",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::ForgetsProof => {
        id: "forgets-proof",
        label: ("A view change has no proof", "视图切换不带证明"),
        breaks: "agreement",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::TrustsNewView => {
        id: "trusts-new-view",
        label: ("Backups trust a new view", "备份节点轻信新视图"),
        settings: ["liars" = "r2"],
        breaks: "agreement",
        found_within_runs: 1_000,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "agree" {
        line "voters" => { role: Needed, if_left_out: Variant::CountsMessages }
        line "second" => { role: Idle, if_included: Variant::IgnoresSecondProposal }
        line "commit" => { role: Needed, if_left_out: Variant::NoCommit }
        line "reply" => { role: Wrong, if_included: Variant::FirstReply }
        line "proof" => { role: Needed, if_left_out: Variant::ForgetsProof }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 9] = [
    param!("story",
        among [
            "liar" => ("Two proposals", "两个提议"),
            "commit" => ("Why commit?", "为什么要提交？"),
            "four" => ("Why four?", "为什么要四个？"),
        ],
        default: "liar",
        label: ("Story", "讲解"),
        help: ("Chooses the story. The algorithm is the same in all.", "选择讲解的内容，算法都相同。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("nodes", 3..=5, default: 4,
        label: ("Replicas", "副本数"),
        help: ("Four or five tolerate one liar, and three none.", "四个或五个能容忍一个说谎者，三个则不能。")),
    param!("liars",
        among [
            "r1" => ("R1", "R1"),
            "r2" => ("R2", "R2"),
            "both" => ("R1 and R2", "R1 和 R2"),
            "any" => ("Any replica", "任何副本"),
        ],
        default: "r1",
        label: ("Who can lie", "谁可以说谎"),
        help: (
            "You and the search for failures can make these replicas lie. R1 is the first primary, and R2 the second.",
            "你和故障搜索可以让这些副本说谎。R1 是第一个主节点，R2 是第二个。",
        )),
    param!("votes", flag, default: 1,
        label: ("Replicas vote", "副本投票"),
        help: (
            "Without votes, a replica executes whatever is proposed. One liar or a partition can then break agreement.",
            "不投票时，主节点提议什么，副本就执行什么。这样一个说谎者或一次网络分区就能破坏一致。",
        )),
    param!("all", flag, default: 0,
        label: ("Wait for all replicas", "等待所有副本"),
        help: (
            "A quorum is then every replica, so one silent replica stops all.",
            "法定人数就是全部副本，因此一个沉默的副本就能让大家停下。",
        )),
    param!("timeout_ms", 800..=3_000 "ms", default: 1_000,
        label: ("Timeout", "超时时间"),
        help: (
            "How long a replica waits in the first view. It doubles with each view, up to eight times.",
            "副本在第一个视图中等待的时间。每换一个视图就加倍，最多到八倍。",
        )),
    param!(latency 1..=100, default: 50),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Pbft;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Agree on a request although the primary lies, and see why that takes two rounds of votes and four replicas.",
        "在主节点说谎时仍对请求达成一致，并看清为什么需要两轮投票和四个副本。",
    );
    const QUESTION: Text =
        Text::new("How do four replicas agree when their leader lies?", "领头的副本说谎，四个副本如何达成一致？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 50;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] =
        &[("Proposed Accepted Executed", "view value"), ("Refused Prepared", "value"), ("AskedForView", "view")];
    const ROWS: Option<Rows<Pbft>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Pbft {
        let chosen = params.of(&PARAMS);
        // Bit sets of node ids. Node 0 is the client.
        let (r1, r2, all_replicas) = (1 << 1, 1 << 2, !1);
        Pbft {
            replicas: chosen.count("nodes"),
            waits_for_all: chosen.is_on("all"),
            votes: chosen.is_on("votes"),
            liars: chosen.place("liars", &[r1, r2, r1 | r2, all_replicas]),
            timeout: chosen.ms("timeout_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// The fault-free end of a random run grows with this, and must outlast two of the longest timeouts.
    fn pace(params: &Params) -> Micros {
        params.ms(&PARAMS, "timeout_ms")
    }
}
