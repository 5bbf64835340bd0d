//! The lesson's experiments: the reliability of redundant modules and voters, the availability of quorums, and the
//! number of messages that the Byzantine generals send.
//!
//! A part's *reliability*, `r`, is the probability that it is right. OM(m) is the generals' algorithm for m traitors,
//! and a *battle* is one run of it. A `Theory` is a predicted curve; one with `about: None` is a common misconception.

use crate::protocol::byzantine::{Byzantine, Command, Order, lies};
use crate::protocol::majority::figures::{at_least, reliability};
use crate::protocol::majority::{self, Input as Number, Majority};
use crate::protocol::quorum::{Quorum, Reply, Request};
use engine::i18n::Text;
use engine::sim::{
    Input, Latency, LinkSettings, Micros, NodeFault, NodeId, Payload, Protocol, Random, Record, Sink, What, World,
    WorldConfig,
};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};

/// The random stream that decides which nodes are down; nodes and links draw from lower-numbered streams.
const DOWN_STREAM: u64 = 1 << 33;
/// More steps than any trial takes.
const STEPS_MAX: u32 = 100_000;

/// The experiments, in the order of the prose.
pub static EXPERIMENTS: [Experiment; 4] = [RELIABILITY, VOTERS, AVAILABILITY, MESSAGES];

/// A world of this protocol in which every node runs.
fn started<P: Protocol>(protocol: P, seed: u64) -> World<P> {
    let link = LinkSettings::with_latency(Latency::Uniform(Micros::from_ms(1), Micros::from_ms(2)));
    let mut world = World::new(protocol, WorldConfig { seed, link });
    world.run_until(Micros::ZERO, &mut ());
    world
}

/// Applies an input, and runs until nothing is left to happen.
fn settle<P: Protocol>(world: &mut World<P>, input: &Input, sink: &mut impl Sink<P>) {
    world.apply(input, world.now(), sink);
    let limit = world.steps() + STEPS_MAX;
    while world.steps() < limit && world.step(sink) {}
}

fn request(node: NodeId, request: &impl serde::Serialize) -> Input {
    Input::Request(node, Payload::of(request))
}

fn ppm(share: f64) -> u32 {
    // A share is between 0 and 1, so this fits.
    libm::round(share * 1e6) as u32
}

fn number(params: &Params, specs: &[Param], key: &str) -> u16 {
    // The ranges of these parameters fit in the type.
    u16::try_from(params.get(specs, key)).unwrap_or(1)
}

const fn share_axis(label: Text) -> Axis {
    Axis { label, unit: "", log: false }
}

fn probabilities(_: &Params) -> Vec<f64> {
    (0..=20).map(|k| f64::from(k) / 20.0).collect()
}

/// Whether the right value came out.
#[derive(Default)]
struct RightOutput(bool);

impl Sink<Majority> for RightOutput {
    fn record(&mut self, record: Record<Majority>) {
        if let What::Noted { note: majority::Note::Used { right, .. }, .. } = record.what {
            self.0 |= right;
        }
    }
}

/// The input of every trial. Its square is larger than any number that a faulty voter makes up where there is no
/// majority, so no such number is right by accident.
const INPUT: Number = Number(100);

struct Redundancy {
    modules: u16,
    voters: u16,
}

/// The reliability of a part that never fails.
const PERFECT: f64 = 1.0;

/// One input, with modules and voters that are right with these probabilities: 1 when the output
/// is right.
fn one_input(Redundancy { modules, voters }: Redundancy, r: f64, voter: f64, seed: u64) -> f64 {
    let protocol = Majority {
        voters,
        module_fault_ppm: ppm(1.0 - r),
        voter_fault_ppm: ppm(1.0 - voter),
        ..Majority::new(modules)
    };
    let client = protocol.client_id();
    let mut right = RightOutput::default();
    settle(&mut started(protocol, seed), &request(client, &INPUT), &mut right);
    f64::from(u8::from(right.0))
}

// The series of `RELIABILITY`.
const ONE_MODULE: usize = 0;
const THREE_MODULES: usize = 1;
const FIVE_MODULES: usize = 2;
const NINE_MODULES: usize = 3;

/// The number of modules in each series of [`RELIABILITY`].
const SIZES: [u16; 4] = [1, 3, 5, 9];

static RELIABILITY_PARAMS: [Param; 1] = [kit::param!("voter_pct", 0..=100 "%", default: 100,
label: ("Reliability of the voter", "表决器正确的概率"),
help: (
    "Every output passes through the voter, even that of a single module.",
    "每个输出都要经过表决器，单个模块的输出也不例外。",
))];

fn voter_reliability(params: &Params) -> f64 {
    f64::from(number(params, &RELIABILITY_PARAMS, "voter_pct")) / 100.0
}

static RELIABILITY_THEORY: [Theory; 5] = [
    Theory {
        label: Text::new("one module alone", "仅一个模块"),
        tint: Tint(1),
        about: Some(ONE_MODULE),
        value: |params, r| Some(reliability(1, r, voter_reliability(params))),
    },
    Theory {
        label: Text::new("2 or more of 3", "3 个中至少 2 个"),
        tint: Tint(3),
        about: Some(THREE_MODULES),
        value: |params, r| Some(reliability(3, r, voter_reliability(params))),
    },
    Theory {
        label: Text::new("3 or more of 5", "5 个中至少 3 个"),
        tint: Tint(5),
        about: Some(FIVE_MODULES),
        value: |params, r| Some(reliability(5, r, voter_reliability(params))),
    },
    Theory {
        label: Text::new("5 or more of 9", "9 个中至少 5 个"),
        tint: Tint(6),
        about: Some(NINE_MODULES),
        value: |params, r| Some(reliability(9, r, voter_reliability(params))),
    },
    Theory {
        label: Text::new("“One right of 3 is enough”", "“3 个中一个正确就够”"),
        tint: Tint(3),
        about: None,
        value: |params, r| Some(voter_reliability(params) * at_least(1, 3, r)),
    },
];

const RELIABILITY: Experiment = Experiment {
    id: "voting-nmr",
    title: Text::new("What redundancy is worth", "冗余值多少"),
    x: share_axis(Text::new("Reliability of a module, R", "单个模块的可靠度 R")),
    y: share_axis(Text::new("Share of right outputs", "输出正确的比例")),
    params: &RELIABILITY_PARAMS,
    points: probabilities,
    series: |_| {
        let labels = [
            (Text::new("1 module", "1 个模块"), Tint(1)),
            (Text::new("3 modules", "3 个模块"), Tint(3)),
            (Text::new("5 modules", "5 个模块"), Tint(5)),
            (Text::new("9 modules", "9 个模块"), Tint(6)),
        ];
        labels.map(|(label, tint)| Series { label, tint }).into()
    },
    trial: |params, series, r, seed| {
        Some(one_input(Redundancy { modules: SIZES[series], voters: 1 }, r, voter_reliability(params), seed))
    },
    summary: Summary::Share,
    theory: &RELIABILITY_THEORY,
    trials: 400,
};

// The series of `VOTERS`.
const NO_REDUNDANCY: usize = 0;
const ONE_VOTER: usize = 1;
const THREE_VOTERS: usize = 2;

static VOTERS_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("one module alone", "仅一个模块"),
        tint: Tint(1),
        about: Some(NO_REDUNDANCY),
        value: |_, r| Some(r),
    },
    Theory {
        label: Text::new("the one voter must work", "唯一的表决器须正常"),
        tint: Tint(3),
        about: Some(ONE_VOTER),
        value: |_, r| Some(reliability(3, r, r)),
    },
    Theory {
        label: Text::new("2 of 3 voters must work", "3 个表决器须有 2 个正常"),
        tint: Tint(6),
        about: Some(THREE_VOTERS),
        value: |_, r| {
            let two_of_three_voters = reliability(3, r, PERFECT);
            Some(reliability(3, r, two_of_three_voters))
        },
    },
];

const VOTERS: Experiment = Experiment {
    id: "voting-voters",
    title: Text::new("The voter counts too", "表决器也算在内"),
    x: share_axis(Text::new("Reliability of a module and of a voter, R", "模块与表决器各自的可靠度 R")),
    y: share_axis(Text::new("Share of right outputs", "输出正确的比例")),
    params: &[],
    points: probabilities,
    series: |_| {
        let labels = [
            (Text::new("a single module", "单个模块"), Tint(1)),
            (Text::new("3 modules, 1 voter", "3 个模块，1 个表决器"), Tint(3)),
            (Text::new("3 modules, 3 voters", "3 个模块，3 个表决器"), Tint(6)),
        ];
        labels.map(|(label, tint)| Series { label, tint }).into()
    },
    trial: |_, series, r, seed| {
        Some(match series {
            NO_REDUNDANCY => one_input(Redundancy { modules: 1, voters: 1 }, r, PERFECT, seed),
            ONE_VOTER => one_input(Redundancy { modules: 3, voters: 1 }, r, r, seed),
            _ => one_input(Redundancy { modules: 3, voters: 3 }, r, r, seed),
        })
    },
    summary: Summary::Share,
    theory: &VOTERS_THEORY,
    trials: 400,
};

static AVAILABILITY_PARAMS: [Param; 3] = [
    kit::param!("nodes", 1..=9, default: 5,
        label: ("Representatives (v)", "副本数 v"),
        help: ("Each has one vote.", "每个副本一票。")),
    kit::param!("r", 1..=9, default: 2,
        label: ("Votes for a read (r)", "读所需票数 r"),
        help: ("Limited to the total number of votes.", "不超过总票数。")),
    kit::param!("w", 1..=9, default: 4,
        label: ("Votes for an update (w)", "更新所需票数 w"),
        help: ("Limited to the total number of votes.", "不超过总票数。")),
];

/// The total of votes, and the votes for a read and for an update, which are capped at that total.
fn votes(params: &Params) -> (u16, u16, u16) {
    let setting = |key| number(params, &AVAILABILITY_PARAMS, key);
    let all = setting("nodes");
    (all, setting("r").min(all), setting("w").min(all))
}

/// Whether the request succeeded.
#[derive(Default)]
struct Done(bool);

impl Sink<Quorum> for Done {
    fn record(&mut self, record: Record<Quorum>) {
        if let What::Replied { reply, .. } = record.what {
            self.0 = matches!(reply, Some(Reply::Passed(..) | Reply::Value(..)));
        }
    }
}

/// One request while each representative is down with probability `p`: 1 when it succeeds.
fn one_request(params: &Params, asked: Request, p: f64, seed: u64) -> f64 {
    let (all, r, w) = votes(params);
    let protocol = Quorum { r, w, ..Quorum::new(vec![1; usize::from(all)], 1) };
    let ids: Vec<NodeId> = protocol.representative_ids().collect();
    let mut random = Random::stream(seed, DOWN_STREAM);
    let mut world = started(protocol, seed);
    for id in ids.into_iter().filter(|_| random.chance_ppm(ppm(p))) {
        world.apply(&Input::node(id, NodeFault::Crash), world.now(), &mut ());
    }
    let mut done = Done::default();
    // The client's id follows those of the representatives.
    let client = NodeId(all);
    settle(&mut world, &request(client, &asked), &mut done);
    f64::from(u8::from(done.0))
}

// The series of `AVAILABILITY`.
const READS: usize = 0;
const UPDATES: usize = 1;

static AVAILABILITY_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("enough up for a read", "运行的副本足够读取"),
        tint: Tint(5),
        about: Some(READS),
        value: |params, p| {
            let (all, r, _) = votes(params);
            Some(at_least(r.into(), all.into(), 1.0 - p))
        },
    },
    Theory {
        label: Text::new("enough up for an update", "运行的副本足够更新"),
        tint: Tint(6),
        about: Some(UPDATES),
        value: |params, p| {
            let (all, r, w) = votes(params);
            // An update begins with a read, so it needs both quorums.
            Some(at_least(r.max(w).into(), all.into(), 1.0 - p))
        },
    },
];

const AVAILABILITY: Experiment = Experiment {
    id: "voting-availability",
    title: Text::new("What a quorum costs in availability", "法定人数与可用性"),
    x: share_axis(Text::new("Probability that a representative is down, p", "单个副本宕机的概率 p")),
    y: share_axis(Text::new("Share of requests that succeed", "请求成功的比例")),
    params: &AVAILABILITY_PARAMS,
    points: probabilities,
    series: |_| {
        let labels = [(Text::new("read", "读取"), Tint(5)), (Text::new("update", "更新"), Tint(6))];
        labels.map(|(label, tint)| Series { label, tint }).into()
    },
    trial: |params, series, p, seed| {
        let asked = if series == READS { Request::Read } else { Request::Add(1) };
        Some(one_request(params, asked, p, seed))
    },
    summary: Summary::Share,
    theory: &AVAILABILITY_THEORY,
    trials: 400,
};

/// How many messages were sent.
#[derive(Default)]
struct Sent(u32);

impl Sink<Byzantine> for Sent {
    fn record(&mut self, record: Record<Byzantine>) {
        self.0 += u32::from(matches!(record.what, What::Sent { .. }));
    }
}

/// The number of messages in one battle with the given number of silent lieutenants.
fn one_battle(n: u16, m: u16, silent: u16, seed: u64) -> f64 {
    let mut world = started(Byzantine::new(n, m), seed);
    for id in (1..=silent).map(NodeId) {
        let fault = Input::node(id, NodeFault::Lie(lies::SILENT));
        world.apply(&fault, world.now(), &mut ());
    }
    let mut sent = Sent::default();
    let commander = NodeId(0);
    let command = request(commander, &Command(Order::Attack));
    settle(&mut world, &command, &mut sent);
    f64::from(sent.0)
}

/// How many lieutenants stay silent: zero, one or two, at random.
fn random_silent_count(seed: u64) -> u16 {
    match Random::stream(seed, DOWN_STREAM).below(3) {
        0 => 0,
        1 => 1,
        _ => 2,
    }
}

/// The messages of OM(m) among n generals: (n - 1) + (n - 1)(n - 2) + ..., with m + 1 terms.
fn messages(m: u16, n: f64) -> Option<f64> {
    let mut term = 1.0;
    let next = |k: u16| {
        term *= n - f64::from(k);
        term
    };
    Some((1..=m + 1).map(next).sum())
}

// The series of `MESSAGES`. A fourth runs OM(2) with silent lieutenants.
const OM_0: usize = 0;
const OM_1: usize = 1;
const OM_2: usize = 2;

static MESSAGES_THEORY: [Theory; 3] = [
    Theory { label: Text::new("one round", "一轮"), tint: Tint(5), about: Some(OM_0), value: |_, n| messages(0, n) },
    Theory { label: Text::new("two rounds", "两轮"), tint: Tint(3), about: Some(OM_1), value: |_, n| messages(1, n) },
    Theory {
        label: Text::new("three rounds", "三轮"), tint: Tint(6), about: Some(OM_2), value: |_, n| messages(2, n)
    },
];

const MESSAGES: Experiment = Experiment {
    id: "voting-messages",
    title: Text::new("What a traitor costs in messages", "容忍一个叛徒要多少消息"),
    x: Axis { label: Text::new("Generals, n", "将军数 n"), unit: "", log: false },
    y: Axis { label: Text::new("Messages per battle", "一场战斗的消息数"), unit: "", log: true },
    params: &[],
    points: |_| (4..=7).map(f64::from).collect(),
    series: |_| {
        let labels = [
            (Text::new("OM(0)", "OM(0)"), Tint(5)),
            (Text::new("OM(1)", "OM(1)"), Tint(3)),
            (Text::new("OM(2)", "OM(2)"), Tint(6)),
            (Text::new("OM(2), up to two silent", "OM(2)，至多两人不作声"), Tint(1)),
        ];
        labels.map(|(label, tint)| Series { label, tint }).into()
    },
    trial: |_, series, n, seed| {
        // The points are small whole numbers.
        let n = n as u16;
        let (m, silent) = match series {
            OM_0 => (0, 0),
            OM_1 => (1, 0),
            OM_2 => (2, 0),
            _ => (2, random_silent_count(seed)),
        };
        Some(one_battle(n, m, silent, seed))
    },
    summary: Summary::Mean,
    theory: &MESSAGES_THEORY,
    trials: 40,
};
