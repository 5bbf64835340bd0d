//! The experiment: how the commit wait of a write grows when its server synchronises less often.
//!
//! A server knows only an interval that contains true time. It stamps a write with the end of that interval, and
//! answers once the whole interval has passed the stamp. That delay is the commit wait.

use crate::protocol::{CLIENT, ClockSync, Note, Request, S1, Variant};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, find_in_notes, param};

/// The id of the random stream for the time of the write. The world's own streams have lower ids.
const WRITE_TIME_STREAM: u64 = 1 << 40;

#[rustfmt::skip]
static SETTINGS: [Param; 2] = [
    param!("trip_ms", 2..=100 "ms", default: 20,
        label: ("Round trip (δ)", "往返时间（δ）"),
        help: ("From a question to its reply.", "从发出询问到收到回复。")),
    param!("allowance_ppm", 200..=10_000 "ppm", default: 10_000,
        label: ("Drift allowance (ρ)", "漂移上限（ρ）"),
        help: ("10,000 is 1 %. Spanner's paper uses 200.", "10000 即 1%。Spanner 的论文用的是 200。")),
];

// The series, by index.
const MEASURED: usize = 0;

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "commit-wait",
    title: Text::new("What rare polling costs", "同步得少，代价是什么"),
    x: axis(Text::new("Time between polls (P)", "同步间隔（P）"), "s"),
    y: axis(Text::new("Commit wait", "提交等待"), "ms"),
    params: &SETTINGS,
    points: |_| vec![5.0, 10.0, 20.0, 30.0, 45.0, 60.0],
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(2) }],
    trial: wait_ms,
    summary: Summary::Mean,
    theory: &[Theory {
        label: Text::new("((1+ρ)δ + ρP) / (1−ρ)", "((1+ρ)δ + ρP) / (1−ρ)"),
        tint: Tint(2),
        about: Some(MEASURED),
        value: mean_wait_ms,
    }],
    trials: 300,
}];

/// The wait is about the interval's width. That is δ after a poll, and grows at the rate 2ρ for P/2 on average. The
/// factors 1+ρ and 1−ρ allow for a fast or slow clock during the round trip and the wait.
fn mean_wait_ms(params: &Params, poll_s: f64) -> Option<f64> {
    let (trip, rho) = (params.get(&SETTINGS, "trip_ms") as f64, params.get(&SETTINGS, "allowance_ppm") as f64 / 1e6);
    Some(((1.0 + rho) * trip + rho * poll_s * 1e3) / (1.0 - rho))
}

/// One write, at a random moment between two polls.
fn wait_ms(params: &Params, _: usize, poll_s: f64, seed: u64) -> Option<f64> {
    let (poll, allowance_ppm) = (Micros((poll_s * 1e6) as u64), params.get(&SETTINGS, "allowance_ppm") as i32);
    let protocol = ClockSync { has_writes: true, poll, allowance_ppm, variants: Variant::None.into() };
    let link = LinkSettings::with_latency(Latency::Fixed(Micros(params.ms(&SETTINGS, "trip_ms").0 / 2)));
    let mut world = World::new(protocol, WorldConfig { seed, link });
    let after_first_poll = Micros::from_s(1);
    let at = after_first_poll + Micros(Random::stream(seed, WRITE_TIME_STREAM).below(poll.0));
    world.run_until(at, &mut ());
    world.apply(&ask(CLIENT, &Request::Write(S1)), at, &mut ());
    loop {
        let mut records = Vec::new();
        if !world.step(&mut records) {
            return None;
        }
        let waited = find_in_notes(&records, |_, note| match note {
            Note::Committed { waited_us, .. } => Some(*waited_us as f64 / 1e3),
            _ => None,
        });
        if waited.is_some() {
            return waited;
        }
    }
}
