//! The experiment: how often a client misses its own write.

use crate::protocol::{Level, Request, Store};
use crate::store::{R1, X, session};
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeId, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, param};

// The indexes of the series.
const WITHOUT_TOKEN: usize = 0;
const WITH_TOKEN: usize = 1;

/// The random stream that picks the replica to read from. Nodes and links use lower numbers.
const REPLICA_STREAM: u64 = 1 << 40;

#[rustfmt::skip]
static PARAMS: [Param; 2] = [
    param!("nodes", 2..=3, default: 3,
        label: ("Replicas (N)", "副本数（N）"),
        help: ("The read goes to a random one.", "读取随机发往其中一个。")),
    param!("lag_ms", 20..=500 "ms", default: 100,
        label: ("Delay of a copy, mean (m)", "复制的平均延迟（m）"),
        help: ("The delay is exponential.", "延迟服从指数分布。")),
];

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "consistency-own-write",
    title: Text::new("How often a client misses its own write", "客户端读不到自己写入的频率"),
    x: axis(Text::new("Time from the write to the read (t)", "从写入到读取的时间（t）"), "ms"),
    y: axis(Text::new("Share of reads that miss the write", "读不到该写入的比例"), ""),
    params: &PARAMS,
    points: |_| vec![0.0, 25.0, 50.0, 100.0, 200.0, 300.0, 500.0],
    series: |_| vec![
        Series { label: Text::new("without a token", "没有令牌"), tint: Tint(5) },
        Series { label: Text::new("with a token", "有令牌"), tint: Tint(3) },
    ],
    trial: misses_own_write,
    summary: Summary::Share,
    theory: &[
        Theory { label: Text::new("the replica is behind", "副本尚未收到"), tint: Tint(5), about: Some(WITHOUT_TOKEN),
            value: miss_probability },
        Theory { label: Text::new("never", "从不"), tint: Tint(3), about: Some(WITH_TOKEN), value: |_, _| Some(0.0) },
    ],
    trials: 2_000,
}];

/// One trial: a client writes x at R1, and reads it `after_ms` later at a random replica. Returns 1 if the read finds
/// nothing, and else 0. Only the copies between replicas have any latency.
fn misses_own_write(params: &Params, series: usize, after_ms: f64, seed: u64) -> Option<f64> {
    let chosen = params.of(&PARAMS);
    let reads_own_writes = *[false, true].get(series)?;
    let store = Store {
        replicas: chosen.count("nodes"),
        clients: 1,
        level: Level::Eventual,
        guarantees: [reads_own_writes, false, false, false],
        resend: Micros::from_s(600),
        period: Micros::ZERO,
        variants: Variants::NONE,
    };
    let lag = LinkChange::Latency(Latency::Exponential(Micros::ZERO, chosen.ms("lag_ms")));
    let links = store.replica_ids().skip(1).map(|to| Input::Link(LinkTo::OneWay(R1, to), lag));
    let (client, at) = (store.client(1), Micros::from_ms(after_ms as u64));
    let replica = NodeId(Random::stream(seed, REPLICA_STREAM).below(store.replicas.into()) as u16);
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::ZERO));
    let mut world = World::new(store, WorldConfig { seed, link });
    while world.step(&mut ()) {}
    for input in links.chain([ask(client, &Request::Write(X, None))]) {
        world.apply(&input, Micros::ZERO, &mut ());
    }
    world.run_until(at, &mut ());
    for request in [Request::Move(replica), Request::Read(X)] {
        world.apply(&ask(client, &request), at, &mut ());
    }
    while world.step(&mut ()) {}
    Some(f64::from(session(&world, client).last?.value.is_none()))
}

/// The probability that the read goes to another replica than R1, and that the copy has not arrived there yet.
fn miss_probability(params: &Params, after_ms: f64) -> Option<f64> {
    let get = |key| params.get(&PARAMS, key) as f64;
    Some((1.0 - 1.0 / get("nodes")) * libm::exp(-after_ms / get("lag_ms")))
}
