//! Clients that contend for one row: the savings from backoff and jitter, following Brooker 2015.

use crate::protocol::policy::backoff::{Backoff, Growth, Jitter};
use crate::protocols::contention::{Contention, Node, ROW};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary};
use kit::session::{Param, Params};

static PARAMS: [Param; 5] = [
    kit::param!("clients", 0..=1_000, default: 0,
    label: ("Clients", "客户端数"),
    help: (
        "One number of clients. With 0, several numbers from 10 to 200.",
        "只测一种客户端数。取 0 时，依次测量 10 到 200 之间的几种。",
    )),
    kit::param!("base_ms", 1..=1_000 "ms", default: 5,
        label: ("Base of the backoff", "退避基数"),
        help: ("The first wait is twice that.", "首次等待为其两倍。")),
    kit::param!("cap_ms", 1..=60_000 "ms", default: 2_000,
        label: ("Longest wait", "最长等待"),
        help: ("No wait is longer.", "等待不超过此值。")),
    kit::param!("delay_ms", 1..=1_000 "ms", default: 10,
    label: ("Network delay, mean", "网络平均延迟"),
    help: (
        "For each message. A read takes two messages, and so does a write.",
        "每条消息的延迟：读和写各需两条消息。",
    )),
    kit::param!("delay_sd_ms", 0..=1_000 "ms", default: 2,
        label: ("Network delay, standard deviation", "网络延迟标准差"),
        help: ("The delay is normally distributed.", "延迟服从正态分布。")),
];

/// How clients wait after a conflict, in the order of the series: (label, tint, growth, jitter).
const POLICIES: [(Text, u8, Growth, Jitter); 5] = [
    (Text::new("no backoff", "无退避"), 0, Growth::None, Jitter::None),
    (Text::new("exponential", "指数退避"), 6, Growth::Exponential, Jitter::None),
    (Text::new("equal jitter", "等量抖动"), 1, Growth::Exponential, Jitter::Equal),
    (Text::new("full jitter", "完全抖动"), 5, Growth::Exponential, Jitter::Full),
    (Text::new("decorrelated jitter", "去相关抖动"), 3, Growth::Exponential, Jitter::Decorrelated),
];

fn series(_: &Params) -> Vec<Series> {
    let to_series = |(label, tint, ..): (Text, u8, Growth, Jitter)| Series { label, tint: Tint(tint) };
    POLICIES.into_iter().map(to_series).collect()
}

fn ms(params: &Params, key: &str) -> Micros {
    Micros::from_ms(params.get(&PARAMS, key).unsigned_abs())
}

/// Runs until every client has written: the writes that were tried, and how long it took.
fn run(params: &Params, policy: usize, clients: f64, seed: u64) -> Option<(u64, Micros)> {
    let (_, _, growth, jitter) = POLICIES.into_iter().nth(policy)?;
    let (mean, sd) = (ms(params, "delay_ms"), ms(params, "delay_sd_ms"));
    let contention = Contention {
        clients: clients as u16,
        backoff: Backoff { growth, jitter, base: ms(params, "base_ms"), cap: ms(params, "cap_ms") },
        // No message is lost, so this timeout never expires.
        timeout: Micros::from_s(60),
    };
    let link = LinkSettings::with_latency(Latency::Normal(mean, sd));
    let mut world = World::new(contention, WorldConfig { seed, link });
    while world.step(&mut ()) {}
    match world.node(ROW)? {
        Node::Row { calls } => Some((*calls, world.now())),
        Node::Client { .. } => None,
    }
}

const CLIENTS: Axis = Axis { label: Text::new("Clients", "客户端数"), unit: "", log: false };

/// From about 140 clients on, full jitter needs less time than decorrelated jitter.
fn points(params: &Params) -> Vec<f64> {
    match params.get(&PARAMS, "clients") {
        0 => vec![10.0, 25.0, 50.0, 75.0, 100.0, 125.0, 140.0, 150.0, 200.0],
        clients => vec![clients as f64],
    }
}

pub(super) const CALLS: Experiment = Experiment {
    id: "retry-contention-calls",
    title: Text::new(
        "Write attempts until every contending client has succeeded",
        "相互竞争的客户端全部写成之前，共尝试多少次写入",
    ),
    x: CLIENTS,
    y: Axis { label: Text::new("Writes tried", "写入次数"), unit: "", log: true },
    params: &PARAMS,
    points,
    series,
    trial: |params, policy, clients, seed| run(params, policy, clients, seed).map(|(writes, _)| writes as f64),
    summary: Summary::Mean,
    theory: &[],
    trials: 20,
};

pub(super) const TIME: Experiment = Experiment {
    id: "retry-contention-time",
    title: Text::new("Time until every contending client has succeeded", "相互竞争的客户端全部写成所需的时间"),
    x: CLIENTS,
    y: Axis { label: Text::new("Completion time", "完成时间"), unit: "ms", log: true },
    params: &PARAMS,
    points,
    series,
    trial: |params, policy, clients, seed| {
        run(params, policy, clients, seed).map(|(_, Micros(took_us))| took_us as f64 / 1_000.0)
    },
    summary: Summary::Mean,
    theory: &[],
    trials: 20,
};
