//! The longer formulas behind the experiments' theory curves, from balls-into-bins and queueing theory.
//!
//! Both formulas for the largest load use `E(max) = P(max > 0) + P(max > 1) + …`. A parameter `load` is a utilisation.

use kit::choose;
use libm::{exp, pow};

/// The expected largest load after `n` random choices among `n` servers. It is exact up to ten servers. Beyond that,
/// the loads count as independent Poisson variables.
pub fn max_of_one(n: u32) -> f64 {
    let size = f64::from(n);
    if n <= 10 {
        return (0..n).map(|limit| 1.0 - placements(n, limit) / pow(size, size)).sum();
    }
    const NEGLIGIBLE_LOAD: i32 = 16;
    // For one server, whose load has mean 1: the probabilities of exactly k - 1 requests, and of at most k - 1.
    let (mut exactly, mut at_most, mut sum) = (exp(-1.0), 0.0, 0.0);
    for k in 1..NEGLIGIBLE_LOAD {
        at_most += exactly;
        exactly /= f64::from(k);
        sum += 1.0 - pow(at_most, size);
    }
    sum
}

/// The number of ways to place `n` requests on `n` servers with at most `limit` on each.
fn placements(n: u32, limit: u32) -> f64 {
    // `ways[r]` counts the placements of r requests on the servers so far. Each round adds a server, which takes `own`.
    let mut ways = vec![0.0; n as usize + 1];
    ways[0] = 1.0;
    for _ in 0..n {
        let with_next_server = |requests: u32| {
            (0..=limit.min(requests)).map(|own| choose(requests, own) * ways[(requests - own) as usize]).sum()
        };
        ways = (0..=n).map(with_next_server).collect();
    }
    ways[n as usize]
}

/// The expected largest load after `n` requests with two choices each.
pub fn max_of_two(n: f64) -> f64 {
    // The number of servers with at least i requests is about Poisson with mean n · s(i).
    shares_of_two()[1..].iter().map(|share| 1.0 - exp(-n * share)).sum()
}

/// The share s(i) of servers that end with at least `i` requests. It grows at the rate s(i-1)² - s(i)².
/// Euler's method integrates that from no requests to one request per server.
pub fn shares_of_two() -> [f64; 6] {
    const STEPS: u32 = 2_000;
    let mut shares = [1.0, 0.0, 0.0, 0.0, 0.0, 0.0];
    for _ in 0..STEPS {
        for i in 1..shares.len() {
            shares[i] += (shares[i - 1] * shares[i - 1] - shares[i] * shares[i]) / f64::from(STEPS);
        }
    }
    shares
}

/// The mean response time under round robin, in units of work. Each server gets every n-th arrival, so it is an
/// En/M/1 queue. The probability that an arrival finds it busy is the fixed point below 1 of this iteration.
pub fn round_robin_response(servers: f64, load: f64) -> f64 {
    const ITERATIONS: i32 = 300;
    let rate = servers * load;
    let busy = (0..ITERATIONS).fold(0.0, |busy, _| pow(rate / (rate + 1.0 - busy), servers));
    1.0 / (1.0 - busy)
}

/// The share of a server that is always idle, under least connections. The number of busy servers is a birth-death
/// process, and a request chooses evenly among the idle ones.
pub fn black_hole_share(servers: u16, load: f64) -> f64 {
    // `weight` is proportional to the probability that `busy` servers are busy.
    let (mut weight, mut total, mut share) = (1.0, 0.0, 0.0);
    for busy in 0..servers {
        let idle = f64::from(servers - busy);
        total += weight;
        share += weight / idle;
        let arrival_rate_at_healthy = load * f64::from(servers) * (idle - 1.0) / idle;
        let finish_rate = f64::from(busy + 1);
        weight *= arrival_rate_at_healthy / finish_rate;
    }
    share / total
}

/// The share of requests that queues of ten admit at 60 % utilisation, after this share of the servers is removed.
pub fn admitted(down: f64) -> f64 {
    const CAPACITY: i32 = 10;
    const LOAD: f64 = 0.6;
    // In an M/M/1/K queue, the probability of a length is proportional to this weight. Only a full queue refuses.
    let weight = |length: i32| pow(LOAD / (1.0 - down), length.into());
    1.0 - weight(CAPACITY) / (0..=CAPACITY).map(weight).sum::<f64>()
}
