//! The experiments: how often reads would go back in time, the cost of the write-back, and the latency of a quorum.
//!
//! In the ABD protocol, each value has a *stamp* that orders the writes. A write stores its value on a majority. A read
//! queries a majority, and *writes back* the newest value before it returns. A *fast* read skips the write-back if all
//! answers agree. With `asks_few`, a read queries one random majority instead of all servers.

use super::memory::{READ, returned};
use crate::protocol::{Abd, Variant, Writers};
use engine::i18n::Text;
use engine::protocols::register::Command;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, World, WorldConfig};
use kit::register::FIRST_WRITE;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{axis, wrong};
use kit::{ask, at_least, choose, param};
use libm::{exp, pow};

#[rustfmt::skip]
static RACE: [Param; 3] = [
    param!("nodes", one of [3, 5, 7], default: 3,
        label: ("Servers", "服务器数"),
        help: ("A read asks a random majority of them.", "读取随机询问其中的一个多数派。")),
    param!("mean_ms", 1..=100 "ms", default: 20,
        label: ("Mean delay of the write (μ)", "写入的平均延迟（μ）"),
        help: ("Each server gets the write after an exponential delay.", "写入到达各服务器的延迟服从指数分布。")),
    param!("delay_ms", 1..=20 "ms", default: 1,
        label: ("Delay of other messages (d)", "其他消息的延迟（d）"),
        help: ("This delay is fixed.", "这个延迟是固定的。")),
];

#[rustfmt::skip]
static DELAYS: [Param; 1] = [
    param!("mean_ms", 1..=100 "ms", default: 10,
        label: ("Message delay, mean", "消息平均延迟"),
        help: ("Delays are exponential and independent.", "各延迟相互独立，服从指数分布。")),
];

/// The first series of "sm-inversion".
pub const WITHOUT_WRITE_BACK: usize = 0;
/// The only series of "sm-cost".
pub const FAST_READS: usize = 0;
// The first two series of "sm-latency".
pub const WRITE_TO_MAJORITY: usize = 0;
pub const WRITE_TO_ALL: usize = 1;

// The numbers of the clients.
const WRITER: u16 = 1;
const FIRST_READER: u16 = 2;
const SECOND_READER: u16 = 3;

/// No message of a trial is lost, so nothing needs to be resent.
fn start(abd: Abd, latency: Latency, seed: u64) -> World<Abd> {
    let abd = Abd { resend: Micros::from_s(60), ..abd };
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(abd, WorldConfig { seed, link });
    while world.step(&mut ()) {}
    world
}

/// Runs an operation from the given time to its end. Returns whether its result has a value.
fn perform(world: &mut World<Abd>, client: u16, command: Command, at: Micros) -> Option<bool> {
    world.run_until(at, &mut ());
    let client = world.protocol().client(client);
    world.apply(&ask(client, &command), at, &mut ());
    let mut records = Vec::new();
    while world.step(&mut records) {
        if let Some((.., version)) = returned(&records).filter(|(id, ..)| *id == client) {
            return Some(version.value.is_some());
        }
        records.clear();
    }
    None
}

/// A world in which a write has just set out over slow links.
fn race(params: &Params, variant: Variant, fast: bool, seed: u64) -> World<Abd> {
    let chosen = params.of(&RACE);
    let abd = Abd { fast, asks_few: true, variants: variant.into(), ..Abd::new(Writers::One, chosen.count("nodes")) };
    let (writer, servers) = (abd.client(WRITER), abd.server_ids());
    let mut world = start(abd, Latency::Fixed(chosen.ms("delay_ms")), seed);
    let slow = LinkChange::Latency(Latency::Exponential(Micros::ZERO, chosen.ms("mean_ms")));
    let links = servers.map(|id| Input::Link(LinkTo::OneWay(writer, id), slow));
    for input in links.chain([ask(writer, &FIRST_WRITE)]) {
        world.apply(&input, Micros::ZERO, &mut ());
    }
    world
}

/// 1 if a read returns the new value and the next read does not, else 0.
fn inverts(params: &Params, series: usize, after_ms: f64, seed: u64) -> Option<f64> {
    let variant = [Variant::NoWriteBack, Variant::None].get(series)?;
    let fast_reads = false;
    let mut world = race(params, *variant, fast_reads, seed);
    let first = perform(&mut world, FIRST_READER, READ, Micros::from_ms(after_ms as u64))?;
    let now = world.now();
    Some(f64::from(first && !perform(&mut world, SECOND_READER, READ, now)?))
}

/// 1 if a fast read writes back, which shows in its taking longer than one round trip, else 0.
fn writes_back(params: &Params, _: usize, after_ms: f64, seed: u64) -> Option<f64> {
    let fast_reads = true;
    let mut world = race(params, Variant::None, fast_reads, seed);
    let (at, delay) = (Micros::from_ms(after_ms as u64), params.ms(&RACE, "delay_ms"));
    perform(&mut world, FIRST_READER, READ, at)?;
    Some(f64::from(world.now() > at + delay + delay))
}

fn latency_ms(params: &Params, series: usize, servers: f64, seed: u64) -> Option<f64> {
    let plain = Abd::new(Writers::One, servers as u16);
    let by_series = [(plain.quorum, FIRST_WRITE), (plain.servers, FIRST_WRITE), (plain.quorum, READ)];
    let (quorum, command) = *by_series.get(series)?;
    let delays = Latency::Exponential(Micros::ZERO, params.ms(&DELAYS, "mean_ms"));
    let mut world = start(Abd { quorum, ..plain }, delays, seed);
    perform(&mut world, WRITER, command, Micros::ZERO)?;
    Some(world.now().0 as f64 / 1_000.0)
}

/// The probability that a server still lacks the write, some message delays after the first read began.
fn lacks(params: &Params, after_ms: f64, delays: f64) -> f64 {
    let ms = |key| params.get(&RACE, key) as f64;
    exp(-(after_ms + delays * ms("delay_ms")) / ms("mean_ms"))
}

// When the query of each read reaches the servers, in message delays after the first read began.
const FIRST_QUERY: f64 = 1.0;
const SECOND_QUERY: f64 = 3.0;

/// The probability of new, then old: no server of the second read's quorum has the write, but a server that is only in
/// the first read's quorum had it. Each quorum is a random `q` of the `n` servers.
fn inversion(params: &Params, after_ms: f64) -> Option<f64> {
    let n = u32::from(params.count(&RACE, "nodes"));
    let q = n / 2 + 1;
    // The probability that exactly `unshared` servers are only in the first quorum, and that all lack the write.
    let unshared_lack_it = |unshared: u32| {
        let share_of_quorums = choose(q, q - unshared) * choose(n - q, unshared) / choose(n, q);
        share_of_quorums * pow(lacks(params, after_ms, FIRST_QUERY), unshared.into())
    };
    let second_is_old = pow(lacks(params, after_ms, SECOND_QUERY), q.into());
    let first_is_old_too = (0..=n - q).map(unshared_lack_it).sum::<f64>();
    Some(second_is_old * (1.0 - first_is_old_too))
}

/// The probability that some servers of a quorum have the write and others do not.
fn disagreement(params: &Params, after_ms: f64) -> Option<f64> {
    let q = f64::from(params.count(&RACE, "nodes") / 2 + 1);
    let old = lacks(params, after_ms, FIRST_QUERY);
    Some(1.0 - pow(old, q) - pow(1.0 - old, q))
}

/// The mean time until `q` of `n` round trips have ended: the integral of the probability of still waiting.
fn wait_ms(params: &Params, n: u32, q: u32) -> f64 {
    // The midpoint rule, with time in mean message delays.
    const STEP: f64 = 0.1;
    const STEPS: i32 = 200;
    let waiting = (0..STEPS).map(|step| {
        let time = (f64::from(step) + 0.5) * STEP;
        // A round trip is the sum of two exponential delays, which has the Erlang distribution.
        let round_trip_ended = 1.0 - exp(-time) * (1.0 + time);
        1.0 - at_least(n, q, round_trip_ended)
    });
    waiting.sum::<f64>() * STEP * params.get(&DELAYS, "mean_ms") as f64
}

/// Joins the waits of odd numbers of servers with straight lines. `quorum` gives the answers needed from that number.
fn wait_curve(params: &Params, servers: f64, quorum: fn(u32) -> u32) -> Option<f64> {
    // The largest odd number that is not above `servers`.
    let odd = (servers as u32).checked_sub(1)? | 1;
    let [from, to] = [odd, odd + 2].map(|n| wait_ms(params, n, quorum(n)));
    Some(from + (to - from) * (servers - f64::from(odd)) / 2.0)
}

fn read_delays_ms(_: &Params) -> Vec<f64> {
    [0, 2, 4, 5, 7, 8, 10, 15, 20, 30, 40, 60].map(f64::from).into()
}

const AFTER: Axis = axis(Text::new("Time from the write to the read (t)", "写入开始到读取开始的时间（t）"), "ms");

#[rustfmt::skip]
static INVERSION: [Theory; 2] = [
    Theory { label: Text::new("theory", "理论值"), tint: Tint(5), about: Some(WITHOUT_WRITE_BACK), value: inversion },
    wrong(Text::new("“Majorities overlap, so never”", "“多数派相交，所以不会发生”"), |_, _| Some(0.0)),
];

#[rustfmt::skip]
static COST: [Theory; 2] = [
    Theory { label: Text::new("theory", "理论值"), tint: Tint(5), about: Some(FAST_READS), value: disagreement },
    wrong(Text::new("“Half of all reads write”", "“一半的读取要写”"), |_, _| Some(0.5)),
];

#[rustfmt::skip]
static LATENCY: [Theory; 3] = [
    Theory { label: Text::new("the middle round trip", "居中的那次往返"), tint: Tint(5), about: Some(WRITE_TO_MAJORITY),
        value: |params, n| wait_curve(params, n, |n| n / 2 + 1) },
    Theory { label: Text::new("the longest round trip", "最长的那次往返"), tint: Tint(3), about: Some(WRITE_TO_ALL),
        value: |params, n| wait_curve(params, n, |n| n) },
    wrong(Text::new("“More servers, more waiting”", "“服务器越多，等得越久”"),
        |params, n| Some((n + 1.0) * params.get(&DELAYS, "mean_ms") as f64)),
];

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 3] = [
    Experiment {
        id: "sm-inversion",
        title: Text::new("How often reads go back in time", "读取倒退的频率"),
        x: AFTER,
        y: axis(Text::new("Share of pairs: new, then old", "先新后旧的比例"), ""),
        params: &RACE,
        points: read_delays_ms,
        series: |_| vec![
            Series { label: Text::new("without write-back", "不回写"), tint: Tint(5) },
            Series { label: Text::new("with write-back", "回写"), tint: Tint(3) },
        ],
        trial: inverts,
        summary: Summary::Share,
        theory: &INVERSION,
        trials: 4_000,
    },
    Experiment {
        id: "sm-cost",
        title: Text::new("How often a fast read must write", "快速读取需要回写的频率"),
        x: AFTER,
        y: axis(Text::new("Share of reads that write back", "需要回写的读取比例"), ""),
        params: &RACE,
        points: read_delays_ms,
        series: |_| vec![Series { label: Text::new("fast reads", "快速读取"), tint: Tint(5) }],
        trial: writes_back,
        summary: Summary::Share,
        theory: &COST,
        trials: 4_000,
    },
    Experiment {
        id: "sm-latency",
        title: Text::new("Do more servers make it slower?", "服务器越多就越慢吗？"),
        x: axis(Text::new("Servers", "服务器数"), ""),
        y: axis(Text::new("Duration of the operation", "操作耗时"), "ms"),
        params: &DELAYS,
        points: |_| [1, 3, 5, 7, 9, 11].map(f64::from).into(),
        series: |_| vec![
            Series { label: Text::new("write, majority", "写入，等多数派"), tint: Tint(5) },
            Series { label: Text::new("write, all servers", "写入，等所有服务器"), tint: Tint(3) },
            Series { label: Text::new("read, majority", "读取，等多数派"), tint: Tint(2) },
        ],
        trial: latency_ms,
        summary: Summary::Mean,
        theory: &LATENCY,
        trials: 2_000,
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_for_a_majority_falls_steadily_towards_the_median() {
        let wait = |servers| (LATENCY[0].value)(&Params::defaults(&DELAYS), servers);
        assert_eq!(wait(0.5), None);
        let waits = (2..24).map(|halves| wait(f64::from(halves) / 2.0));
        assert!(waits.is_sorted_by(|fewer, more| fewer > more));
        assert!(wait(101.0).is_some_and(|ms| (ms - 16.8).abs() < 0.05));
    }

    #[test]
    fn symmetric_delays_make_every_majority_equally_fast() {
        let delays = Latency::Uniform(Micros::from_ms(5), Micros::from_ms(15));
        for servers in [1, 3, 5, 7] {
            let waits = (0..400).map(|seed| {
                let mut world = start(Abd::new(Writers::One, servers), delays, seed);
                perform(&mut world, WRITER, FIRST_WRITE, Micros::ZERO);
                world.now().0
            });
            let mean_us = waits.sum::<u64>() / 400;
            assert!(mean_us.abs_diff(20_000) < 600, "{servers}: {mean_us}");
        }
    }
}
