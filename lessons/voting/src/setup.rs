//! The parameters of a run, and its initial world.

use super::VotingLesson as This;
use super::{VotingLesson, view, words};
use crate::protocol::Voting;
use crate::protocol::byzantine::{self, Byzantine};
use crate::protocol::majority::{self, Majority};
use crate::protocol::quorum::{self, Quorum};
use engine::i18n::Text;
use engine::protocols::variants::{Variant, Variants};
use engine::sim::{Latency, LinkSettings, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About =
    About { id: "voting", stage: Stage::Agree, title: Text::new("Voting", "表决"), minutes: 60, after: &[] };

/// A broken variant of one of the three algorithms.
#[derive(Clone, Copy)]
enum Bug {
    None,
    Majority(majority::Variant),
    Quorum(quorum::Variant),
    Byzantine(byzantine::Variant),
    /// The correct Byzantine algorithm, with only 3m generals for m traitors.
    TooFewGenerals,
}

broken! {
    Bug::None => { label: ("Correct", "正确的协议") }
    Bug::Majority(majority::Variant::FirstAnswer) => {
        id: "first-answer",
        label: ("Majority: takes the first answer", "多数表决：采用最先到的答案"),
        when: ["mode" = "majority"],
        settings: ["mode" = "majority"],
        breaks: "right-output",
        found_within_runs: 100,
        example_seed: 16,
    }
    // Five modules, because half of three rounds down to one, which is the same as taking the first answer.
    Bug::Majority(majority::Variant::HalfIsEnough) => {
        id: "half-is-enough",
        label: ("Majority: half is enough", "多数表决：半数即可"),
        when: ["mode" = "majority"],
        settings: ["mode" = "majority", "modules" = 5],
        breaks: "right-output",
        found_within_runs: 1_000,
        example_seed: 876,
    }
    Bug::Majority(majority::Variant::OfThoseThatCame) => {
        id: "of-those-that-came",
        label: ("Majority: ignores silent modules", "多数表决：只在到达的答案中取多数"),
        when: ["mode" = "majority"],
        settings: ["mode" = "majority"],
        breaks: "right-output",
        found_within_runs: 1_000,
        example_seed: 144,
    }
    Bug::Majority(majority::Variant::InputUnchecked) => {
        id: "input-unchecked",
        label: ("Majority: counts answers to earlier inputs", "多数表决：不核对输入编号"),
        when: ["mode" = "majority"],
        settings: ["mode" = "majority"],
        breaks: "right-output",
        found_within_runs: 100,
        example_seed: 165,
    }
    Bug::Quorum(quorum::Variant::HalfPasses) => {
        id: "half-passes",
        label: ("Quorum: half the votes suffice", "法定人数：半数即通过"),
        when: ["mode" = "quorum"],
        settings: ["mode" = "quorum"],
        breaks: "one-update-a-version",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 4,
    }
    Bug::Quorum(quorum::Variant::ReadsOne) => {
        id: "reads-one",
        label: ("Quorum: reads only one copy", "法定人数：只读一个副本"),
        when: ["mode" = "quorum"],
        settings: ["mode" = "quorum"],
        breaks: "fresh-read",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 483,
    }
    Bug::Quorum(quorum::Variant::VersionUnchecked) => {
        id: "version-unchecked",
        label: ("Quorum: versions unchecked", "法定人数：不比较版本"),
        when: ["mode" = "quorum"],
        settings: ["mode" = "quorum"],
        breaks: "one-update-a-version",
        found_within_runs: 1_000,
        example_seed: 98,
    }
    Bug::Quorum(quorum::Variant::DoubtAbandons) => {
        id: "doubt-abandons",
        label: ("Quorum: unlocks on timeout", "法定人数：存疑即放弃"),
        when: ["mode" = "quorum"],
        settings: ["mode" = "quorum"],
        breaks: "one-update-a-version",
        found_within_runs: 5_000,
        example_settings: ["nodes" = 3],
        example_seed: 0,
    }
    Bug::TooFewGenerals => {
        id: "three-m",
        label: ("Byzantine: only 3m generals", "拜占庭：只有 3m 个将军"),
        when: ["mode" = "byzantine"],
        settings: ["mode" = "byzantine"],
        breaks: "ic2",
        found_within_runs: 100,
        example_seed: 193,
    }
    // Random message loss gives a shorter example, but one with a lying general is easier to follow.
    Bug::Byzantine(byzantine::Variant::OneRoundShort) => {
        id: "one-round-short",
        label: ("Byzantine: one round short", "拜占庭：少一轮消息"),
        when: ["mode" = "byzantine"],
        settings: ["mode" = "byzantine", "generals" = 7, "m" = 2],
        breaks: "ic1",
        found_within_runs: 5_000,
        example_seed: 1_421,
    }
    Bug::Byzantine(byzantine::Variant::TieKeepsOwn) => {
        id: "tie-keeps-own",
        label: ("Byzantine: ties favour the order received", "拜占庭：平票时各信所闻"),
        when: ["mode" = "byzantine"],
        settings: ["mode" = "byzantine", "generals" = 5],
        breaks: "ic1",
        found_within_runs: 1_000,
        example_seed: 467,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "update", when: ["mode" = "quorum"] {
        line "silent" => { role: Wrong, if_included: quorum::Variant::SilenceAgrees }
        line "newer" => { role: Needed, if_left_out: quorum::Variant::VersionUnchecked }
        line "voteless" => { role: Idle, if_included: quorum::Variant::VotelessIgnored }
        line "half" => { role: Needed, if_left_out: quorum::Variant::HalfPasses }
        line "one" => { role: Needed, if_left_out: quorum::Variant::AgreesAgain }
    }
    rule "order", when: ["mode" = "byzantine"] {
        line "majority" => { role: Needed, if_left_out: byzantine::Variant::ReportsIgnored }
        line "all" => { role: Wrong, if_included: byzantine::Variant::AttackNeedsAll }
        line "pass-on" => { role: Needed, if_left_out: byzantine::Variant::OneRoundShort }
        line "sorted" => { role: Idle, if_included: byzantine::Variant::ReportsSorted }
        line "tie" => { role: Needed, if_left_out: byzantine::Variant::TieKeepsOwn }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 16] = [
    param!("mode",
        among [
            "majority" => ("Majority", "多数表决"),
            "quorum" => ("Quorum", "法定人数"),
            "byzantine" => ("Byzantine", "拜占庭"),
        ],
        default: "majority",
        label: ("Kind of voting", "表决方式"),
        help: ("Three short lessons; each uses its own settings below.", "三节短课，各用下面自己的设置。")),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of its kind of voting. The other kinds are not affected.",
            "去掉所属方式的一条规则，对其他方式没有影响。",
        )),
    param!("modules", one of [1, 3, 5, 7, 9], default: 3, when: ["mode" = "majority"],
        label: ("Majority: modules", "多数表决：模块数"),
        help: ("Fewer than half of them may be wrong.", "可以容忍不到半数的模块出错。")),
    param!("voters", one of [1, 3], default: 1, when: ["mode" = "majority"],
        label: ("Majority: voters", "多数表决：表决器数"),
        help: (
            "With three, the client uses the output that two of them agree on.",
            "有三个时，客户端采用其中两个一致的输出。",
        )),
    param!("module_fault_pct", 0..=100 "%", default: 0, when: ["mode" = "majority"],
        label: ("Majority: a module is wrong", "多数表决：模块出错概率"),
        help: ("The probability for each input, independent of the others.", "每个输入各自独立的出错概率。")),
    param!("voter_fault_pct", 0..=100 "%", default: 0, when: ["mode" = "majority"],
        label: ("Majority: a voter is wrong", "多数表决：表决器出错概率"),
        help: ("The probability for each input, independent of the others.", "每个输入各自独立的出错概率。")),
    param!("nodes", 3..=7, default: 5, when: ["mode" = "quorum"],
        label: ("Quorum: representatives", "法定人数：副本数"),
        help: (
            "Each stores a copy, and has one vote unless you choose otherwise.",
            "每个副本保存一份数据，默认各有一票。",
        )),
    param!("first_votes", 1..=5, default: 1, when: ["mode" = "quorum"],
        label: ("Quorum: votes of the first representative", "法定人数：首个副本的票数"),
        help: ("The others have one each.", "其余副本各有一票。")),
    param!("r", 0..=11, default: 0, when: ["mode" = "quorum"],
        label: ("Quorum: votes for a read (r)", "法定人数：读所需票数 r"),
        help: ("Zero: more than half of all votes.", "0 表示超过总票数的一半。")),
    param!("w", 0..=11, default: 0, when: ["mode" = "quorum"],
        label: ("Quorum: votes for an update (w)", "法定人数：更新所需票数 w"),
        help: ("Zero: more than half of all votes.", "0 表示超过总票数的一半。")),
    param!("clients", 1..=3, default: 2, when: ["mode" = "quorum"],
        label: ("Quorum: clients", "法定人数：客户端数"),
        help: ("Two can update at the same time.", "两个客户端可以同时更新。")),
    param!("generals", 3..=7, default: 4, when: ["mode" = "byzantine"],
        label: ("Byzantine: generals (n)", "拜占庭：将军数 n"),
        help: ("More than 3m generals are needed to tolerate m traitors.", "要容忍 m 个叛徒，需要多于 3m 个将军。")),
    param!("m", 0..=2, default: 1, when: ["mode" = "byzantine"],
        label: ("Byzantine: traitors tolerated (m)", "拜占庭：容忍叛徒数 m"),
        help: ("OM(m) takes m + 1 rounds of messages.", "OM(m) 需要 m + 1 轮消息。")),
    param!(latency 1..=5_000, default: 20),
    param!("rule", built of RULES),
    param!("story",
        among [
            "usual" => ("Introduction", "入门"),
            "three-generals" => ("Why three generals are too few", "为什么三位将军不够"),
        ],
        default: "usual", when: offers_story,
        label: ("Story", "故事"),
        help: ("Chooses the cards and the questions. The protocol is the same.", "只决定卡片和问题，协议不变。")),
];

/// Whether the story about three generals is chosen.
fn tells_three_generals(params: &Params) -> bool {
    params.place(&PARAMS, "story", &[false, true])
}

/// The story about three generals disables tasks in every mode, so the learner must always be able to turn it off.
fn offers_story(params: &Params) -> bool {
    tells_three_generals(params) || kit::chosen!(params, "mode" = "byzantine")
}

impl Lesson for VotingLesson {
    type P = Voting;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Outvote faulty modules, make quorums overlap, and reach agreement although some generals lie.",
        "以多数票压过出错的模块，让法定人数彼此相交，在有将军说谎时仍达成一致。",
    );
    const QUESTION: Text = Text::new("Can computers agree if some of them lie?", "有计算机说谎，还能达成一致吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    // A message takes two thirds of a second to watch.
    const SPEED_MILLI: u32 = 30;
    // The answers of all modules are on their way to the voter.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(35));
    const ROWS: Option<Rows<Voting>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Voting {
        if kit::chosen!(params, "mode" = "majority") {
            Voting::Majority(majority(params))
        } else if kit::chosen!(params, "mode" = "quorum") {
            Voting::Quorum(quorum(params))
        } else {
            Voting::Byzantine(byzantine(params))
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        let mean = mean_delay_times(params, 1);
        let latency = Latency::Uniform(Micros(mean.0 / 2), Micros(mean.0 + mean.0 / 2));
        WorldConfig { seed, link: LinkSettings::with_latency(latency) }
    }
    fn pace(params: &Params) -> Micros {
        mean_delay_times(params, 20)
    }
}

fn number(params: &Params, key: &str) -> u16 {
    params.count(&PARAMS, key)
}

/// The given multiple of the mean message delay.
fn mean_delay_times(params: &Params, times: u64) -> Micros {
    Micros::from_ms(params.number(&PARAMS, "latency_ms") * times)
}

fn chosen_bug(params: &Params) -> Bug {
    params.place(&PARAMS, "variant", VARIANT_BY_CHOICE)
}

/// The variants that the lines of the user-built rule amount to, if it is the given rule.
fn built<V: Variant>(params: &Params, rule: &str) -> Variants<V> {
    let built = params.built(&PARAMS).filter(|built| built.rule.id == rule);
    Variants::of_bits(built.map_or(0, |built| built.variants()))
}

fn majority(params: &Params) -> Majority {
    let variants = if let Bug::Majority(variant) = chosen_bug(params) { variant.into() } else { Variants::NONE };
    let ppm = |key| u32::from(number(params, key)) * 10_000;
    Majority {
        voters: number(params, "voters"),
        module_fault_ppm: ppm("module_fault_pct"),
        voter_fault_ppm: ppm("voter_fault_pct"),
        deadline: mean_delay_times(params, 4),
        variants,
        ..Majority::new(number(params, "modules"))
    }
}

fn quorum(params: &Params) -> Quorum {
    let variants = if let Bug::Quorum(variant) = chosen_bug(params) { variant.into() } else { Variants::NONE };
    let mut votes = vec![1; usize::from(number(params, "nodes"))];
    votes[0] = number(params, "first_votes");
    let quorum = Quorum::new(votes, number(params, "clients"));
    let all = quorum.votes_all();
    let chosen = |key, more_than_half: u16| match number(params, key) {
        0 => more_than_half,
        votes => votes.min(all),
    };
    Quorum {
        r: chosen("r", quorum.r),
        w: chosen("w", quorum.w),
        retry: mean_delay_times(params, 8),
        doubt: mean_delay_times(params, 20),
        variants: built(params, "update").and(variants),
        ..quorum
    }
}

fn byzantine(params: &Params) -> Byzantine {
    let (generals, m) = match number(params, "m") {
        // OM(0) tolerates no traitors, so it cannot have one general too few.
        m if matches!(chosen_bug(params), Bug::TooFewGenerals) => (3 * m.max(1), m.max(1)),
        m => (number(params, "generals"), m),
    };
    let variants = if let Bug::Byzantine(variant) = chosen_bug(params) { variant.into() } else { Variants::NONE };
    Byzantine {
        delay_max: mean_delay_times(params, 2),
        variants: built(params, "order").and(variants),
        ..Byzantine::new(generals, m)
    }
}
