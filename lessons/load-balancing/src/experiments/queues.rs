//! Trials of the policies without a network, because their averages need very many requests.

use crate::protocol::{Candidate, Policy, WEIGHT_MAX};
use engine::protocols::variants::Variants;
use engine::sim::Random;

const IDLE: Candidate = Candidate { weight: WEIGHT_MAX, load: 0, credit: 0 };

/// The largest load after `n` requests to `n` servers.
pub fn max_load(policy: Policy, n: usize, seed: u64) -> Option<f64> {
    let (mut pool, mut random) = (vec![IDLE; n], Random::stream(seed, 0));
    for _ in 0..n {
        let index = policy.pick(&mut pool, Variants::NONE, &mut random)?;
        pool[index].load += 1;
    }
    pool.iter().map(|it| it.load).max().map(f64::from)
}

/// The mean response time with unbounded queues, in units of work. The policy sees new loads once per `period`.
/// With a period of zero, it always sees the true loads.
///
/// This simulates a Markov chain. Each event is one draw from 0 to 1 + `load`: a draw below 1 selects a server that
/// finishes a request, if it has any, and any other draw is an arrival.
pub fn response(policy: Policy, servers: usize, load: f64, period: f64, seed: u64) -> Option<f64> {
    let (mut pool, mut random) = (vec![IDLE; servers], Random::stream(seed, 0));
    // `queues` has the true lengths, and `pool` the lengths last reported to the policy.
    let mut queues = vec![0; servers];
    // Queues near saturation need longer to settle. The first fifth of the events is not measured.
    let events = (2_000.0 / ((1.0 - load) * (1.0 - load))).max(20_000.0) as u32;
    let (mut report_age, mut total_response, mut measured) = (0.0, 0.0, 0.0);
    for event in 0..events {
        if period > 0.0 {
            // The time between two events is exponential: -ln(u) / rate.
            let event_rate = servers as f64 * (1.0 + load);
            report_age -= libm::log(1.0 - random.unit()) / event_rate;
            if report_age >= period {
                report_age -= period;
                pool.iter_mut().zip(&queues).for_each(|(it, queue)| it.load = *queue);
            }
        }
        // Each server has a chance to finish at rate 1, and adds `load` to the rate of arrivals.
        let draw = random.unit() * (1.0 + load);
        let mut index = (draw * servers as f64) as usize;
        if let Some(queue) = queues.get_mut(index) {
            *queue = u32::saturating_sub(*queue, 1);
        } else {
            // The draw is beyond the last server, so a request arrives.
            index = policy.pick(&mut pool, Variants::NONE, &mut random)?;
            queues[index] += 1;
            if event >= events / 5 {
                // Exponential work has no memory, so position k means k units of time on average.
                total_response += f64::from(queues[index]);
                measured += 1.0;
            }
        }
        if period == 0.0 {
            pool[index].load = queues[index];
        }
    }
    Some(total_response / measured)
}
