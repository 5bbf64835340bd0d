//! The experiment: how often two deposits overlap so that one is lost.
//!
//! Both start at random times within a window W. A deposit takes four message delays d from its read to its commit, so
//! they overlap unless they start more than 4d apart, which has the probability (1 − 4d/W)².

use crate::bank::{C1, C2, World, balance};
use crate::protocol::{Isolation, Key, Level, Request, Variant};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, Random, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, param};

// The indexes of the series.
const READ_COMMITTED: usize = 0;
const SNAPSHOT: usize = 1;

const DELAYS_PER_DEPOSIT: f64 = 4.0;

/// The random stream that chooses when the deposits start. Nodes and links use lower numbers.
const START_TIMES: u64 = 1 << 40;

#[rustfmt::skip]
static SETTINGS: [Param; 1] = [param!("latency_ms", 5..=50 "ms", default: 50,
    label: ("Message delay (d)", "消息延迟（d）"),
    help: (
        "From a deposit's read to its commit, four such delays pass.",
        "从一笔存款的读取到它的提交，要经过四次这样的延迟。",
    ))];

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "lost-deposits",
    title: Text::new("How often a deposit is lost", "存款多常丢失"),
    x: axis(Text::new("Both start within (W)", "两笔存款的开始时间范围（W）"), "ms"),
    y: axis(Text::new("Share of runs that lose one", "丢失一笔的运行所占比例"), ""),
    params: &SETTINGS,
    points: |_| vec![200.0, 400.0, 700.0, 1_000.0, 2_000.0, 4_000.0],
    series: |_| vec![
        Series { label: Text::new("read committed", "读已提交"), tint: Tint(5) },
        Series { label: Text::new("snapshot isolation", "快照隔离"), tint: Tint(3) },
    ],
    trial: loses_a_deposit,
    summary: Summary::Share,
    theory: &[
        Theory { label: Text::new("1 − (1 − 4d/W)²", "1 − (1 − 4d/W)²"), tint: Tint(5), about: Some(READ_COMMITTED),
            value: overlap_probability },
        Theory { label: Text::new("never", "从不丢失"), tint: Tint(3), about: Some(SNAPSHOT), value: |_, _| Some(0.0) },
    ],
    trials: 1_000,
}];

fn overlap_probability(params: &Params, window_ms: f64) -> Option<f64> {
    let apart = (1.0 - DELAYS_PER_DEPOSIT * params.get(&SETTINGS, "latency_ms") as f64 / window_ms).max(0.0);
    Some(1.0 - apart * apart)
}

fn loses_a_deposit(params: &Params, series: usize, window_ms: f64, seed: u64) -> Option<f64> {
    let latency = params.ms(&SETTINGS, "latency_ms");
    let protocol = Isolation {
        level: if series == READ_COMMITTED { Level::ReadCommitted } else { Level::Snapshot },
        clients: 2,
        idle_limit: None,
        resend_after: Micros::from_s(1),
        latency,
        variants: Variant::None.into(),
    };
    let mut world =
        World::new(protocol, WorldConfig { seed, link: LinkSettings::with_latency(Latency::Fixed(latency)) });
    let mut random = Random::stream(seed, START_TIMES);
    let [one, other] = [(); 2].map(|()| random.span(Micros::ZERO, Micros::from_ms(window_ms as u64)));
    // Each of the two clients deposits 10.
    let expected = balance(&world, Key::X) + 2 * 10;
    for (client, at) in [(C1, one.min(other)), (C2, one.max(other))] {
        world.run_until(at, &mut ());
        world.apply(&ask(client, &Request::Deposit(Key::X, 10)), at, &mut ());
    }
    while world.step(&mut ()) {}
    Some(f64::from(balance(&world, Key::X) != expected))
}
