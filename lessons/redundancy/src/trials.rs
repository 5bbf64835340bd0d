//! The trials of the experiments. Each runs the lesson's protocol, with instant messages and no routine requests.
//!
//! `Plant` is this lesson's `World`, and `plant` its configuration.
//!
//! A service of *k of n* works while k of its n modules do. A *pair* is an active module, M1, with a spare, M2, which
//! takes over as in VRRP. MTTF and MTTR are a module's mean times to failure and to repair, and `ratio` is MTTR / MTTF.
//! A *lifetime* is one MTTF, and rates are events per lifetime.

use super::RedundancyLesson as This;
use super::parts::{M1, M2, Plant, can_serve, front, is_active, runs, unavailability};
use crate::protocol::{Ask, Drill, HOLLOW, MODULES_MAX, Redundancy, Wear, exponential};
use engine::sim::{Input, Micros, NodeFault, Random};
use kit::ask;
use kit::session::{Lesson, Params};

/// The mean time to failure of a module.
pub const MTTF: Micros = Micros::from_s(600);
/// The mean time of a takeover by M2, in heartbeat intervals: its timeout of 3, less the half that has passed at the
/// crash, plus the skew of (256 − 150) / 256 for its priority of 150.
pub const TAKEOVER: f64 = 2.5 + 106.0 / 256.0;
/// MTTR / MTTF in the experiment on the cost of takeovers.
pub const RATIO: f64 = 0.05;

/// The pair (k, n).
pub type Size = (u16, u16);

fn trial_random(seed: u64) -> Random {
    const STREAM: u64 = 1 << 34; // Above the streams of nodes and links.
    Random::stream(seed, STREAM)
}

fn scaled(span: Micros, factor: f64) -> Micros {
    Micros((span.0 as f64 * factor) as u64)
}

fn share(part: Micros, whole: Micros) -> f64 {
    part.0 as f64 / whole.0 as f64
}

fn plant((needed, modules): Size) -> Redundancy {
    Redundancy {
        modules,
        needed,
        ask_every: None,
        drill: Drill::Off,
        ..This::protocol(&Params::defaults(This::PARAMS))
    }
}

fn pair() -> Redundancy {
    Redundancy { is_standby: true, ..plant((1, 2)) }
}

fn booted(plant: Redundancy, seed: u64) -> Plant {
    let mean_latency = Micros(2);
    let mut world = Plant::new(plant, kit::world(seed, mean_latency));
    run_to(&mut world, Micros::ZERO);
    world
}

fn run_to(world: &mut Plant, at: Micros) {
    world.run_until(at, &mut ());
}

fn act(world: &mut Plant, at: Micros, input: &Input) {
    run_to(world, at);
    world.apply(input, at, &mut ());
}

/// Whether a request at this time is served.
fn serves(mut world: Plant, at: Micros) -> bool {
    let request = ask(world.protocol().clients()[0], &Ask::Work);
    act(&mut world, at, &request);
    let time_to_answer = Micros::from_ms(200);
    run_to(&mut world, at + time_to_answer);
    front(&world).is_some_and(|front| front.served > 0)
}

/// The share of failed requests, if each module is down with probability `own`, and all with probability `common`.
/// The protocol runs once for each set of crashed modules that is drawn.
///
/// Faults that are rarer than `least` are drawn with that probability, and each draw is weighted by how much less
/// likely it really is (importance sampling). Plain draws would meet one failure in a million too seldom.
pub fn failures(size: Size, own: f64, common: f64, least: f64, seed: u64) -> f64 {
    const DRAWS: u32 = 2_000;
    let (plant, mut random) = (plant(size), trial_random(seed));
    // Caches `fails` for each set of crashed modules, which has one bit per module.
    let mut outcomes = [None; 1 << MODULES_MAX];
    let fails = |crashed_bits: usize| {
        let mut world = booted(plant.clone(), seed);
        for id in plant.module_ids().filter(|id| crashed_bits & (1 << id.0) != 0) {
            act(&mut world, Micros::ZERO, &Input::node(id, NodeFault::Crash));
        }
        !serves(world, Micros::ZERO)
    };
    let mut failed = 0.0;
    for _ in 0..DRAWS {
        let mut weight = 1.0;
        let mut draw_fault = |real: f64| {
            let boosted = real.max(least);
            let is_hit = random.unit() < boosted;
            weight *= if is_hit { real / boosted } else { (1.0 - real) / (1.0 - boosted) };
            is_hit
        };
        let has_common_fault = draw_fault(common);
        let mut crashed_bits = 0_usize;
        for _ in 0..plant.modules {
            let is_crashed = has_common_fault || draw_fault(own);
            crashed_bits = (crashed_bits << 1) | usize::from(is_crashed);
        }
        if *outcomes[crashed_bits].get_or_insert_with(|| fails(crashed_bits)) {
            failed += weight;
        }
    }
    failed / f64::from(DRAWS)
}

fn world_with_wear(size: Size, crews: u16, ratio: f64, seed: u64) -> Plant {
    let wear = Some(Wear { mtbf: MTTF, mttr: scaled(MTTF, ratio), crews, common_ppm: 0 });
    booted(Redundancy { wear, ..plant(size) }, seed)
}

/// The share of time without enough modules. Quick repairs make outages rare, so they get a longer run. It is `None`
/// where even that run would almost never meet one: a measured zero would be false.
pub fn downtime(size: Size, crews: u16, ratio: f64, seed: u64) -> Option<f64> {
    let lifetimes = 20.0 + 2.0 / ratio;
    // Both of these times are in lifetimes.
    let expected_downtime = unavailability(size, crews, ratio) * lifetimes;
    let twentieth_of_a_repair = ratio / 20.0;
    if expected_downtime < twentieth_of_a_repair {
        return None;
    }
    // All modules work at first, which would bias the result. The bias shrinks by a factor of e or more per lifetime.
    const WARM_UP_LIFETIMES: f64 = 8.0;
    let (start, span) = (scaled(MTTF, WARM_UP_LIFETIMES), scaled(MTTF, lifetimes));
    let mut world = world_with_wear(size, crews, ratio, seed);
    run_to(&mut world, start);
    let (end, mut down) = (start + span, Micros::ZERO);
    while let Some(next) = world.next_at().filter(|_| world.now() < end) {
        if !can_serve(&world) {
            down += next.min(end) - world.now().max(start);
        }
        world.step(&mut ());
    }
    Some(share(down, span))
}

/// The time until the first outage, in mean lifetimes of a module.
pub fn lifetime(size: Size, crews: u16, ratio: f64, seed: u64) -> f64 {
    let mut world = world_with_wear(size, crews, ratio, seed);
    while can_serve(&world) && world.step(&mut ()) {}
    share(world.now(), MTTF)
}

/// The time from a crash at a random moment until the spare is active; `None` if its start fails.
fn takeover(plant: Redundancy, seed: u64) -> Option<Micros> {
    let at = trial_random(seed).span(Micros::ZERO, plant.interval);
    let mut world = booted(plant, seed);
    act(&mut world, at, &Input::node(M1, NodeFault::Crash));
    while runs(&world, M2) && !is_active(&world, M2) && world.step(&mut ()) {}
    is_active(&world, M2).then(|| world.now() - at)
}

/// The time of one takeover, in seconds.
pub fn switch_time(interval_s: f64, seed: u64) -> Option<f64> {
    let second = Micros::from_s(1);
    let shortest_interval = Micros(10); // Stands in for an interval of zero.
    let interval = scaled(second, interval_s).max(shortest_interval);
    Some(share(takeover(Redundancy { interval, ..pair() }, seed)?, second))
}

/// The unavailability of a pair with two crews. The protocol gives the time of a takeover. Failures and repairs are
/// drawn here, because simulating the heartbeats between them would take millions of steps.
pub fn pair_downtime(takeover_s: f64, seed: u64) -> Option<f64> {
    const EVENTS: i32 = 2_000;
    let takeover_time = scaled(Micros::from_s(1), switch_time(takeover_s / TAKEOVER, seed)?);
    let mut random = trial_random(!seed); // Independent of the draws in `switch_time`.
    let (mut failed, mut up, mut down) = (0, Micros::ZERO, Micros::ZERO);
    for _ in 0..EVENTS {
        let working = f64::from(2 - failed);
        // Each working module fails at rate 1, and each failed one is repaired at rate 1 / RATIO.
        let rate = working + f64::from(failed) / RATIO;
        let total = if failed == 2 { &mut down } else { &mut up };
        *total += exponential(scaled(MTTF, 1.0 / rate), &mut random);
        // Below 1 the active module fails, below `working` the spare fails, and otherwise a repair ends.
        let event = random.unit() * rate;
        let active_fails = event < working.min(1.0);
        if active_fails {
            down += takeover_time;
        }
        failed += if event < working { 1 } else { -1 };
    }
    Some(share(down, up + down))
}

/// Whether a spare works when it is needed. It was sound at time zero, and `defects` arise per period on average. With
/// drills it is needed at a random moment of the period, and otherwise at its end.
pub fn spare_works(defects: f64, has_drills: bool, seed: u64) -> bool {
    let (period, mut random) = (Micros::from_s(1), trial_random(seed));
    let needed_at = if has_drills { random.span(Micros::ZERO, period) } else { period };
    let spoils_at = exponential(scaled(period, 1.0 / defects), &mut random);
    let mut world = booted(pair(), seed);
    if spoils_at < needed_at {
        // `HOLLOW` is a hidden defect: the spare looks alive, but delivers no results.
        act(&mut world, spoils_at, &Input::node(M2, NodeFault::Lie(HOLLOW)));
    }
    act(&mut world, needed_at, &Input::node(M1, NodeFault::Crash));
    let time_to_take_over = Micros::from_ms(3_500);
    serves(world, needed_at + time_to_take_over)
}

/// The time until a pair has no module left, in mean lifetimes. The protocol runs each takeover. `repair` is the
/// repair rate, in multiples of the failure rate. `coverage` is the probability that a spare starts.
pub fn pair_lifetime(coverage: f64, repair: f64, seed: u64) -> f64 {
    let plant = Redundancy { start_ok_ppm: (coverage * 1e6) as u32, ..pair() };
    let (mut random, mut time) = (trial_random(seed), Micros::ZERO);
    loop {
        // Both modules work, until either fails.
        time += exponential(scaled(MTTF, 0.5), &mut random);
        let strikes_active = random.below(2) == 0;
        if strikes_active && takeover(plant.clone(), random.below(u64::MAX)).is_none() {
            break;
        }
        // One module works, until it fails too or the other is repaired.
        time += exponential(scaled(MTTF, 1.0 / (1.0 + repair)), &mut random);
        let fails_before_repair = random.unit() * (1.0 + repair) < 1.0;
        if fails_before_repair {
            break;
        }
    }
    share(time, MTTF)
}
