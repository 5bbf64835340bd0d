//! Trials of the whole protocol, on a network with negligible delay.
//!
//! A `Site` is the simulated world. Its `gap` is the mean time between two requests, so n gaps last about n requests.
//! A backend is the balancer's record of a server, and `S3` is the server that fails.

use super::super::BalancingLesson as This;
use super::super::parts::{ENDED, FAILURES, S3, Site, backend, balancer, totals};
use crate::protocol::{Balancing, Check, Policy, QUICK_ERROR};
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::{Lesson, Params};

/// The mean work per request.
pub const WORK_MS: f64 = 150.0;
/// The traffic in [`response_ms`], as a share of one server's capacity.
pub const LIGHT_LOAD: f64 = 0.15;
/// A random stream that no node or link uses.
const CRASH_STREAM: u64 = 1 << 33;
const LATENCY: Micros = Micros(10);
/// The utilisation in the trials with health checks.
const USUAL_LOAD: f64 = 0.6;

/// A site that serves only pages and has no checks.
fn plain_site(policy: Policy, servers: u16, load: f64) -> Balancing {
    let mut protocol = Balancing {
        servers,
        users: 1,
        orders_pct: 0,
        work: Micros::from_ms(WORK_MS as u64),
        gap: Micros((WORK_MS * 1e3 / (load * f64::from(servers))) as u64),
        ..This::protocol(&Params::defaults(This::PARAMS))
    };
    protocol.settings.policy = policy;
    protocol
}

fn start(protocol: Balancing, seed: u64, until: Micros) -> Site {
    let mut world = Site::new(protocol, kit::world(seed, LATENCY));
    advance(&mut world, until);
    world
}

fn advance(world: &mut Site, until: Micros) {
    world.run_until(until, &mut ());
}

/// The share of failures between two times, which are given as multiples of the gap between requests.
fn failure_share(world: &mut Site, gaps: [u64; 2]) -> Option<f64> {
    let [before, after] = gaps.map(|gaps| {
        advance(world, Micros(world.protocol().gap.0 * gaps));
        totals(world)
    });
    (after[ENDED] > before[ENDED])
        .then(|| f64::from(after[FAILURES] - before[FAILURES]) / f64::from(after[ENDED] - before[ENDED]))
}

/// The share of requests that go to a server with quick errors.
pub fn black_hole(policy: Policy, servers: u16, load: f64, seed: u64) -> Option<f64> {
    let mut world = start(plain_site(policy, servers, load), seed, Micros::ZERO);
    world.apply(&Input::node(S3, NodeFault::Lie(QUICK_ERROR)), Micros::ZERO, &mut ());
    let mut share = 0.0;
    // The balancer remembers its last 200 choices, so the three samples are about 200 requests apart.
    for gaps in [260, 460, 660] {
        let until = Micros(world.protocol().gap.0 * gaps);
        advance(&mut world, until);
        share += f64::from(backend(&world, S3)?.picked) / balancer(&world)?.recent.len() as f64;
    }
    Some(share / 3.0)
}

/// The requests that a crashed server loses before probes mark it down.
/// It crashes at a random time between two probes. With `passive`, failed requests count against it too.
pub fn lost(policy: Policy, passive: bool, probe_interval_s: f64, seed: u64) -> Option<f64> {
    const SERVERS: u16 = 6;
    const WARM_UP: Micros = Micros::from_s(2);
    let inter = Micros((probe_interval_s * 1e6) as u64);
    let mut protocol = Balancing { inter, ..plain_site(policy, SERVERS, USUAL_LOAD) };
    (protocol.settings.check, protocol.settings.passive) = (Check::Shallow, passive);
    let crash_at = WARM_UP + Random::stream(seed, CRASH_STREAM).span(Micros::ZERO, inter);
    let mut world = start(protocol, seed, crash_at);
    world.apply(&Input::node(S3, NodeFault::Crash), crash_at, &mut ());
    while backend(&world, S3)?.up && world.step(&mut ()) {}
    backend(&world, S3).map(|it| f64::from(it.failed + it.open))
}

/// The share of successes while a share of ten servers is marked down. They have crashed, or only lost the database.
pub fn successes(panics: bool, crashed: bool, down: f64, seed: u64) -> Option<f64> {
    const SERVERS: u16 = 10;
    /// Measuring begins once the checks have found the faults.
    const MEASURED_GAPS: [u64; 2] = [400, 1_600];
    // With `fall: 1`, one failed probe marks a server down. A deep probe also tests the database.
    let mut protocol = Balancing {
        queue: 10,
        fall: 1,
        panic_pct: if panics { 50 } else { 0 },
        ..plain_site(Policy::Random, SERVERS, USUAL_LOAD)
    };
    protocol.settings.check = Check::Deep;
    let database = protocol.database();
    let mut world = start(protocol, seed, Micros::ZERO);
    for id in (0..libm::round(down * f64::from(SERVERS)) as u16).map(NodeId) {
        let fault = if crashed { Input::node(id, NodeFault::Crash) } else { Input::Cut(id, database) };
        world.apply(&fault, Micros::ZERO, &mut ());
    }
    Some(1.0 - failure_share(&mut world, MEASURED_GAPS)?)
}

/// The mean response time under light traffic: the total time that requests are open, divided by their number.
pub fn response_ms(servers: u16, seed: u64) -> Option<f64> {
    const REQUESTS: u32 = 400;
    let mut world = start(plain_site(Policy::Random, servers, LIGHT_LOAD / f64::from(servers)), seed, Micros::ZERO);
    let mut open_us = 0;
    while totals(&world)[ENDED] < REQUESTS {
        let open: u32 = balancer(&world)?.backends.iter().map(|it| it.open).sum();
        open_us += u64::from(open) * (world.next_at()? - world.now()).0;
        world.step(&mut ());
    }
    Some(open_us as f64 / 1e3 / f64::from(REQUESTS))
}
