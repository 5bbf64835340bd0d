//! The experiment: how many queries one empty cache causes. Without leases, the first read queries the database, and so
//! do the λT reads that arrive before the cache is filled. With leases, only the first does, and the others wait.

use crate::prices::queries;
use crate::protocol::{LookAside, Request, Variant};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, param};

/// The id of the random stream for the reads' arrival times. The world's own streams have lower ids.
const ARRIVALS_STREAM: u64 = 1 << 40;

#[rustfmt::skip]
static FILL: [Param; 1] = [
    param!("fill_ms", 4..=100 "ms", default: 50,
        label: ("Time from a miss to its store (T)", "从未命中到回填的时间（T）"),
        help: ("Four messages take this long together.", "这是四条消息加起来的用时。")),
];

// The series, by index.
const WITHOUT_LEASES: usize = 0;
const WITH_LEASES: usize = 1;

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "cache-herd",
    title: Text::new("How large the herd is", "惊群有多大"),
    x: axis(Text::new("Reads per second (λ)", "每秒读取次数（λ）"), ""),
    y: axis(Text::new("Database queries", "查询数据库的次数"), ""),
    params: &FILL,
    points: |_| vec![10.0, 50.0, 100.0, 200.0, 300.0, 400.0],
    series: |_| vec![
        Series { label: Text::new("without leases", "没有租约"), tint: Tint(5) },
        Series { label: Text::new("with leases", "有租约"), tint: Tint(3) },
    ],
    trial: count_queries,
    summary: Summary::Mean,
    theory: &[
        Theory {
            label: Text::new("1 + λT", "1 + λT"),
            tint: Tint(5),
            about: Some(WITHOUT_LEASES),
            value: |params, rate| Some(1.0 + rate * params.get(&FILL, "fill_ms") as f64 / 1e3),
        },
        Theory {
            label: Text::new("one", "一次"),
            tint: Tint(3),
            about: Some(WITH_LEASES),
            value: |_, _| Some(1.0),
        },
    ],
    trials: 300,
}];

/// The first read finds the cache empty. Others follow at random, until well after the cache is filled.
fn count_queries(params: &Params, series: usize, rate: f64, seed: u64) -> Option<f64> {
    let fill = params.ms(&FILL, "fill_ms");
    let (beyond_the_trial, no_expiry) = (Micros::from_s(10), Micros::ZERO);
    let protocol = LookAside {
        apps: 4,
        is_read_only: true,
        database_deletes: false,
        lease: beyond_the_trial,
        wait: fill,
        resend: beyond_the_trial,
        lifetime: no_expiry,
        variants: (*[Variant::NoLease, Variant::None].get(series)?).into(),
    };
    let apps: Vec<_> = protocol.app_ids().collect();
    // A fill takes four messages: the miss, the query, its answer, and the store.
    let link = LinkSettings::with_latency(Latency::Fixed(Micros(fill.0 / 4)));
    let mut world = World::new(protocol, WorldConfig { seed, link });
    let gaps = Latency::Exponential(Micros::ZERO, Micros((1e6 / rate) as u64));
    let (mut random, mut at) = (Random::stream(seed, ARRIVALS_STREAM), Micros::ZERO);
    for app in apps.into_iter().cycle() {
        if at > fill + fill {
            break;
        }
        world.run_until(at, &mut ());
        world.apply(&ask(app, &Request::Read), at, &mut ());
        at += gaps.draw(&mut random);
    }
    while world.step(&mut ()) {}
    Some(queries(&world).into())
}
