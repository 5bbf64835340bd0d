//! One trial of each experiment. Messages take almost no time, so rounds never overlap.

use super::{DEDUPLICATED, RESENT, SENT_ONCE};
use crate::cluster::{R1, R2, World, agree, total, unacked};
use crate::protocol::{Counters, Gossip, Message, Mode, Request, Variant};
use engine::protocols::variants::Variants;
use engine::sim::{
    Input, Latency, LinkChange, LinkSettings, LinkTo, MessageFault, Micros, NodeId, Random, WorldConfig,
};
use kit::ask;

/// The time in which any exchange of messages completes.
const EXCHANGE: Micros = Micros::from_ms(1);
/// A trial gives up after this many rounds.
const ROUNDS_MAX: u32 = 1_000;
/// The random stream of the workload. Nodes and links use lower numbers.
const WORKLOAD: u64 = 1 << 34;

fn start(counters: Counters, seed: u64) -> World {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros(10)));
    let mut world = World::new(counters, WorldConfig { seed, link });
    settle(&mut world);
    world
}

/// Runs the next event and the exchange that it starts. With no message in flight, that is one round of gossip.
fn settle(world: &mut World) {
    let until = world.next_at().map(|at| at + EXCHANGE);
    while world.next_at() <= until && world.step(&mut ()) {}
}

/// Runs a round whose pushes arrive after its pulls, so every answer holds a state from the start of the round.
fn round_with_late_pushes(world: &mut World) {
    let start = world.next_at();
    while world.next_at() == start && world.step(&mut ()) {}
    let flights = world.in_flight().iter();
    let pushes = flights.filter(|(_, flight)| matches!(*flight.payload, Message::State(_)));
    let pushes: Vec<_> = pushes.map(|(id, _)| *id).collect();
    for id in pushes {
        let delay = Input::Message(id, MessageFault::Delay(Micros(1)));
        world.apply(&delay, world.now(), &mut ());
    }
    settle(world);
}

fn add_one(world: &mut World, replica: NodeId) {
    // The clients' ids follow the replicas', in the same order.
    let client = NodeId(world.protocol().replicas + replica.0);
    world.apply(&ask(client, &Request::Add(1)), world.now(), &mut ());
    settle(world);
}

fn rounds_until(world: &mut World, round: fn(&mut World), is_done: fn(&World) -> bool) -> Option<u32> {
    for rounds in 0..ROUNDS_MAX {
        if is_done(world) {
            return Some(rounds);
        }
        round(world);
    }
    None
}

/// The share of additions that one round loses, at a mean of `load` additions per round.
///
/// Busy rounds hold more of a long run's additions, so they must weigh more. The trial therefore plays the round around
/// a randomly chosen addition, which holds that addition and a Poisson number of others.
pub fn lost_share(is_lww: bool, replicas: u16, load: f64, seed: u64) -> f64 {
    let variant = if is_lww { Variant::PlainLww } else { Variant::None };
    let counters = Counters { to_all: true, variants: variant.into(), ..Counters::new(Mode::State, replicas) };
    let mut world = start(counters, seed);
    let mut random = Random::stream(seed, WORKLOAD);
    let (mut additions, mut elapsed) = (0.0, 0.0);
    // Time is measured in mean gaps between additions, so the round lasts for `load`.
    while elapsed <= load {
        add_one(&mut world, NodeId(random.below(replicas.into()) as u16));
        additions += 1.0;
        let exponential_gap = -libm::log(1.0 - random.unit());
        elapsed += exponential_gap;
    }
    settle(&mut world);
    1.0 - total(&world, R1).value() as f64 / additions
}

/// The number of rounds until one addition has reached every replica.
pub fn rounds(series: usize, replicas: u16, seed: u64) -> Option<f64> {
    // There is one series for each direction of gossip, and a last one for "push and pull, pulls first".
    let (gossip, round): (_, fn(&mut World)) = match Gossip::ALL.get(series) {
        Some(gossip) => (*gossip, settle),
        None => (Gossip::Both, round_with_late_pushes),
    };
    let counters = Counters { gossip, clients: 1, ..Counters::new(Mode::State, replicas) };
    let mut world = start(counters, seed);
    add_one(&mut world, R1);
    rounds_until(&mut world, round, agree).map(f64::from)
}

/// The final value of R2 after one addition at R1.
pub fn times_counted(series: usize, loss: f64, duplication_percent: u16, seed: u64) -> Option<f64> {
    let undeduped = Variants::from(Variant::OpsUndeduped);
    let (mode, variants, percent) = match series {
        SENT_ONCE => (Mode::Op, undeduped.and(Variant::SentOnce.into()), duplication_percent),
        RESENT => (Mode::Op, undeduped, 0),
        DEDUPLICATED => (Mode::Op, Variants::NONE, 0),
        _ => (Mode::State, Variants::NONE, 0),
    };
    let mut world = start(Counters { variants, ..Counters::new(mode, 2) }, seed);
    // Links take probabilities in parts per million.
    let loss = LinkChange::Loss((loss * 1e6) as u32);
    let duplication = LinkChange::Duplication(u32::from(percent) * 10_000);
    for (from, to, change) in [(R1, R2, loss), (R2, R1, loss), (R1, R2, duplication)] {
        world.apply(&Input::Link(LinkTo::OneWay(from, to), change), Micros::ZERO, &mut ());
    }
    add_one(&mut world, R1);
    rounds_until(&mut world, settle, |world| match world.protocol().mode {
        Mode::Op => unacked(world, R1).next().is_none(),
        _ => total(world, R2).value() > 0,
    })?;
    // One more round gives a repeated message the chance to count.
    settle(&mut world);
    Some(total(&world, R2).value() as f64)
}
