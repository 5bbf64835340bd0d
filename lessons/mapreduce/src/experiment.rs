//! The experiment: how much time backup attempts save when some workers are slow.

use crate::job::job;
use crate::protocol::{COORDINATOR, MapReduce, Request, STRAGGLES, Variant};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, param};

/// The stream that chooses the stragglers, apart from those of the world.
const STRAGGLERS: u64 = 1 << 40;

// The indexes of the series.
const WITHOUT_BACKUPS: usize = 0;
const WITH_BACKUPS: usize = 1;

#[rustfmt::skip]
static SETTINGS: [Param; 2] = [
    param!("slow_pct", 1..=30 "%", default: 10,
        label: ("Share of stragglers (p)", "掉队者的比例（p）"),
        help: ("Each worker is one with this probability.", "每个工作节点都以这个概率成为掉队者。")),
    param!("slowdown", 2..=10, default: 5,
        label: ("Times slower (s)", "慢的倍数（s）"),
        help: ("A task takes one second, or on a straggler this many.", "任务用时一秒，在掉队者上则是这么多秒。")),
];

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "backup-attempts",
    title: Text::new("What backup attempts are worth", "备用尝试值多少"),
    x: axis(Text::new("Maps (n)", "Map 数（n）"), ""),
    y: axis(Text::new("Time for all maps", "全部 Map 的用时"), "s"),
    params: &SETTINGS,
    points: |_| vec![1.0, 2.0, 5.0, 10.0, 20.0, 30.0],
    series: |_| vec![
        Series { label: Text::new("without backups", "没有备用尝试"), tint: Tint(5) },
        Series { label: Text::new("with backups", "有备用尝试"), tint: Tint(3) },
    ],
    trial: measure_seconds,
    summary: Summary::Mean,
    theory: &[
        Theory {
            label: Text::new("s − (s−1)(1−p)ⁿ", "s − (s−1)(1−p)ⁿ"), tint: Tint(5),
            about: Some(WITHOUT_BACKUPS), value: |params, n| Some(expected_seconds(params, n)[WITHOUT_BACKUPS]),
        },
        Theory {
            label: Text::new("s − (s−2)(1−p²)ⁿ − (1−p)ⁿ", "s − (s−2)(1−p²)ⁿ − (1−p)ⁿ"), tint: Tint(3),
            about: Some(WITH_BACKUPS), value: |params, n| Some(expected_seconds(params, n)[WITH_BACKUPS]),
        },
    ],
    trials: 300,
}];

/// The expected time for `n` maps in each series. A backup attempt helps unless it also runs on a straggler.
fn expected_seconds(params: &Params, n: f64) -> [f64; 2] {
    let (p, s) = (params.get(&SETTINGS, "slow_pct") as f64 / 100.0, params.get(&SETTINGS, "slowdown") as f64);
    let (none_slow, none_slow_twice) = (libm::pow(1.0 - p, n), libm::pow(1.0 - p * p, n));
    [s - (s - 1.0) * none_slow, s - (s - 2.0) * none_slow_twice - none_slow]
}

/// A job of maps alone, with a spare worker for each. Messages take no time, and nobody is counted as failed.
fn measure_seconds(params: &Params, series: usize, maps: f64, seed: u64) -> Option<f64> {
    let protocol = MapReduce {
        workers: 2 * maps as u16,
        maps: maps as u8,
        reduces: 0,
        task_time: Micros::from_s(1),
        slowdown: params.get(&SETTINGS, "slowdown") as u64,
        timeout: Micros::from_s(3_600),
        // Just after the maps on sound workers have finished.
        backup_after: (series == WITH_BACKUPS).then_some(Micros(1_000_001)),
        variants: Variant::None.into(),
    };
    let (workers, mut random) = (protocol.worker_ids(), Random::stream(seed, STRAGGLERS));
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::ZERO));
    let mut world = World::new(protocol, WorldConfig { seed, link });
    world.run_until(Micros::ZERO, &mut ());
    for id in workers.filter(|_| random.below(100) < params.get(&SETTINGS, "slow_pct") as u64) {
        world.apply(&Input::node(id, NodeFault::Lie(STRAGGLES)), Micros::ZERO, &mut ());
    }
    world.apply(&ask(COORDINATOR, &Request::Start), Micros::ZERO, &mut ());
    while job(&world)?.took.is_none() && world.step(&mut ()) {}
    Some((job(&world)?.took?.0 / 1_000) as f64 / 1e3)
}
