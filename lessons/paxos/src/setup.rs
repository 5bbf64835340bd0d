//! A run's parameters and its initial world.

use super::PaxosLesson;
use super::PaxosLesson as This;
use crate::protocol::{LEADER_ROLE, Learning, Mode, Paxos, Quorums, Roles, Variant};
use crate::{rows, view};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About =
    About { id: "paxos", stage: Stage::Agree, title: Text::new("Paxos", "Paxos"), minutes: 45, after: &["raft"] };

broken! {
    Variant::None => { label: ("Correct Paxos", "正确的 Paxos") }
    Variant::PromiseForgotten => {
        id: "promise-forgotten",
        label: ("Promise not on disk", "承诺不落盘"),
        settings: ["mode" = "multi"],
        breaks: "one-chosen",
        found_within_runs: 5_000,
        example_settings: ["nodes" = 3],
        example_seed: 3_549,
    }
    Variant::VotesIgnored => {
        id: "votes-ignored",
        label: ("Ignores accepted values", "无视已接受的值"),
        breaks: "one-chosen",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 62,
    }
    Variant::QuorumsApart => {
        id: "quorums-apart",
        label: ("Quorums that need not meet", "法定人数可能不相交"),
        breaks: "one-chosen",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 156,
    }
    Variant::SameBallot => {
        id: "same-ballot",
        label: ("Ballots not unique", "提案编号不唯一"),
        breaks: "one-chosen",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 133,
    }
    Variant::AcceptPromisesNothing => {
        id: "accept-promises-nothing",
        label: ("Accepting promises nothing", "接受不算承诺"),
        settings: ["nodes" = 3, "backoff_ms" = 0, "ballot_timeout_ms" = 30],
        breaks: "one-chosen",
        found_within_runs: 5_000,
        example_seed: 3_474,
    }
    Variant::StalePromiseCounts => {
        id: "stale-promise-counted",
        label: ("Counts stale promises", "过时的承诺也计数"),
        settings: ["backoff_ms" = 0, "ballot_timeout_ms" = 30],
        breaks: "one-chosen",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 137,
    }
    Variant::BallotReused => {
        id: "ballot-reused",
        label: ("Reuses a ballot after a restart", "重启后重用提案编号"),
        settings: ["nodes" = 3, "proposers" = 3, "phase_1_quorum" = 1],
        breaks: "one-chosen",
        found_within_runs: 5_000,
        example_settings: ["proposers" = 2, "phase_1_quorum" = 0],
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "promise", search_settings: ["mode" = "multi", "clients" = 2, "write_every_ms" = 100] {
        line "lower" => { role: Needed, if_left_out: Variant::LowerBallotObeyed }
        line "first" => { role: Wrong, if_included: Variant::FirstVoteKept }
        line "second" => { role: Idle, if_included: Variant::SecondValueRefused }
        line "report" => { role: Needed, if_left_out: Variant::VotesUnreported }
        line "disk" => { role: Needed, if_left_out: Variant::PromiseForgotten }
    }
    rule "value", search_settings: ["backoff_ms" = 0, "ballot_timeout_ms" = 30] {
        line "most" => { role: Wrong, if_included: Variant::MostReportsWin }
        line "majority" => { role: Needed, if_left_out: Variant::OnePromiseEnough }
        line "reported" => { role: Needed, if_left_out: Variant::VotesIgnored }
        line "higher" => { role: Idle, if_included: Variant::HigherVotesIgnored }
        line "stale" => { role: Wrong, if_included: Variant::StalePromiseCounts }
        line "highest" => { role: Needed, if_left_out: Variant::FirstReportWins }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 16] = [
    param!("mode",
        among [
            "single" => ("One value", "选定一个值"),
            "multi" => ("Many values (Multi-Paxos)", "选定一串值（Multi-Paxos）"),
        ],
        default: "single",
        label: ("What to choose", "选定什么"),
        help: (
            "A single value, or one value after another for a replicated register.",
            "只选定一个值，或为复制的寄存器一个接一个地选定。",
        )),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of Paxos, so that you can see what it is for.",
            "去掉 Paxos 的一条规则，看看它为何存在。",
        )),
    param!("nodes", one of [3, 5, 7], default: 5,
        label: ("Acceptors", "接受者数"),
        help: ("2f + 1 acceptors survive the crash of any f.", "2f + 1 个接受者可以容忍任意 f 个崩溃。")),
    param!("proposers", 1..=5, default: 2,
        label: ("Proposers", "提议者数"),
        help: (
            "Where roles share machines, every machine proposes.",
            "若角色合并在同一台机器上，则每台机器都是提议者。",
        )),
    param!("layout",
        among [
            "usual" => ("Apart for one value, together for many", "一个值时分开，一串值时合并"),
            "apart" => ("Each role on its own machine", "每种角色各用一台机器"),
            "together" => ("All roles on every machine", "每台机器兼任所有角色"),
        ],
        default: "usual",
        label: ("Roles", "角色分布"),
        help: (
            "A machine may be proposer, acceptor and learner at once.",
            "一台机器可以同时是提议者、接受者和学习者。",
        )),
    param!("phase_1_quorum", 0..=7, default: 0,
        label: ("Quorum of phase 1", "第一阶段的法定人数"),
        help: (
            "Zero: majorities. Otherwise phase 2 needs just enough acceptors to meet every quorum of phase 1.",
            "0 表示两个阶段都用多数派；填其他数时，第二阶段取能保证两种法定人数相交的最小数。",
        )),
    param!("backoff_ms", 0..=5_000 "ms", default: 50,
        label: ("Random wait after a failed ballot", "提案失败后的随机等待"),
        help: (
            "The limit of the first wait. It doubles each time. Zero: try again at once.",
            "首次等待的上限，此后逐次加倍。0 表示立即重试。",
        )),
    param!("ballot_timeout_ms", 1..=60_000 "ms", default: 100,
        label: ("Timeout for a quorum", "等待法定人数的时限"),
        help: ("How long a proposer waits for a quorum in each phase.", "提议者在每个阶段等待法定人数答复的时间。")),
    param!(latency 1..=5_000, default: 12),
    param!("election_ms", 20..=5_000 "ms", default: 150,
        label: ("Many values: election timeout", "一串值：选举超时下限"),
        help: (
            "When the leader has been silent for one to two times this long, another machine tries to take over.",
            "领导者沉默一到两倍于此的时间后，就会有机器尝试接任。",
        )),
    param!("clients", 1..=3, default: 1,
        label: ("Many values: clients", "一串值：客户端数"),
        help: ("Each sends one request at a time.", "每个客户端一次只发一个请求。")),
    param!("write_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Many values: each client asks every", "一串值：客户端自动请求间隔"),
        help: ("Zero: clients send requests only when you tell them to.", "0 表示只在你要求时才发请求。")),
    param!("rule", built of RULES),
    param!("story",
        among ["usual" => ("How values are chosen", "如何选定值"), "duel" => ("Two proposers duel", "两个提议者争抢")],
        default: "usual",
        label: ("Story", "故事"),
        help: (
            "Chooses the cards and the questions for one value. The machines behave the same.",
            "只决定选定一个值时的卡片和问题，机器的行为不变。",
        )),
    param!(edition, newest: 2,
        help: (
            "In edition 1, the task with eight abandoned ballots may also count those that came after a value was chosen.",
            "在第 1 版中，要求放弃八个提案的任务可能把值被选定之后放弃的提案也算在内。",
        )),
    param!("client_timeout_ms", 10..=60_000 "ms", default: 500,
        label: ("Many values: client timeout", "一串值：客户端超时"),
        help: ("The client then asks the next machine.", "超时后，客户端改问下一台机器。")),
];

/// The default of `client_timeout_ms`. The pace has room for it, and grows by whatever a longer timeout adds.
const CLIENT_TIMEOUT_USUAL: Micros = Micros::from_ms(500);

impl Lesson for PaxosLesson {
    type P = Paxos;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Choose one value although proposers compete and machines crash, then a whole sequence with a stable leader.",
        "提议者相互竞争、机器会崩溃，仍要选定唯一的值；再靠稳定的领导者选定一整串值。",
    );
    const QUESTION: Text =
        Text::new("One seat, two buyers, nobody in charge. Who wins?", "两人争一个座位，无人主持，归谁？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] =
        &[Role::new(LEADER_ROLE, "leader", Text::new("the leading proposer", "领先的提议者"))];
    // A message takes half a second to watch.
    const SPEED_MILLI: u32 = 25;
    // Accept requests are on their way.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(31));
    const ROWS: Option<Rows<Paxos>> = Some(Rows::new(rows::message, rows::note, view::node));

    fn protocol(params: &Params) -> Paxos {
        let chosen = params.of(&PARAMS);
        let (mode, acceptors) = (mode(params), chosen.count("nodes"));
        let apart = chosen.place("layout", &[mode == Mode::Single, true, false]);
        let (machines, learning) = if apart {
            let paxos = Paxos::single(chosen.count("proposers"), acceptors, 1);
            (paxos.machines, paxos.learning)
        } else {
            let learning = Learning::Distinguished;
            (vec![Roles::ALL; usize::from(acceptors)], learning)
        };
        let election_timeout_min = chosen.ms("election_ms");
        Paxos {
            mode,
            machines,
            learning,
            clients: match mode {
                Mode::Single => 0,
                Mode::Multi => chosen.count("clients"),
            },
            quorums: quorums(acceptors, chosen.count("phase_1_quorum")),
            ballot_timeout: chosen.ms("ballot_timeout_ms"),
            backoff: chosen.ms("backoff_ms"),
            election_timeout_min,
            election_timeout_max: election_timeout_min + election_timeout_min,
            client_retry_timeout: chosen.ms("client_timeout_ms"),
            client_period: chosen.ms("write_every_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        let paxos = Self::protocol(params);
        match paxos.mode {
            // One value is chosen within a few messages: faults have to come that fast.
            Mode::Single => Micros(paxos.ballot_timeout.0 / 3),
            // One timeout until a node tries to lead, and another in case several do.
            Mode::Multi => {
                let election = paxos.election_timeout_max + paxos.election_timeout_max;
                election + paxos.client_retry_timeout.since(CLIENT_TIMEOUT_USUAL)
            }
        }
    }
}

/// Whether a run tells the story of the duel.
pub fn is_duel(params: &Params) -> bool {
    mode(params) == Mode::Single && params.place(&PARAMS, "story", &[false, true])
}

/// How many values are to be chosen.
pub fn mode(params: &Params) -> Mode {
    params.place(&PARAMS, "mode", &[Mode::Single, Mode::Multi])
}

/// Majorities, or the smallest phase-2 quorum that meets every phase-1 quorum of this size.
fn quorums(acceptors: u16, phase_1: u16) -> Quorums {
    match phase_1.min(acceptors) {
        0 => Quorums::majority(acceptors),
        phase_1 => Quorums { phase_1, phase_2: acceptors - phase_1 + 1 },
    }
}
