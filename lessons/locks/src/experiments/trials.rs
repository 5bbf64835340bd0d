//! One trial of each experiment, run on the lesson's protocol.
//!
//! In a job, a worker takes the lock, reads, computes for the time `think`, and writes. `ttl` is the length of a lease.
//! A trial returns `None` if the event that it waits for never happens.

use crate::protocol::{Fence, Locks, Message, Mode, Note, Request};
use engine::sim::{
    Input, Latency, LinkSettings, MessageFault, Micros, NodeFault, NodeId, Random, Record, World, WorldConfig,
};
use kit::{ask, notes};

/// The first worker. Node 0 is the lock service, and node 1 the storage.
const HOLDER: NodeId = NodeId(2);
/// The random stream of a trial. Nodes and links use lower numbers.
const STREAM: u64 = 1 << 34;
/// No trial needs more steps.
const STEPS_MAX: u32 = 20_000;
const USUAL_LATENCY: Latency = Latency::Fixed(Micros::from_ms(20));

/// A world in which all workers begin a job at time zero.
struct Race {
    world: World<Locks>,
    /// The records of the last step.
    records: Vec<Record<Locks>>,
}

impl Race {
    fn new(locks: Locks, latency: Latency, seed: u64) -> Self {
        let (workers, link) = (locks.worker_ids(), LinkSettings::with_latency(latency));
        let mut race = Self { world: World::new(locks, WorldConfig { seed, link }), records: Vec::new() };
        for id in workers {
            race.apply_at(Micros::ZERO, &ask(id, &Request::Work));
        }
        race
    }

    fn apply_at(&mut self, at: Micros, input: &Input) {
        self.world.run_until(at, &mut ());
        self.world.apply(input, at, &mut ());
    }

    fn step(&mut self) -> Option<()> {
        self.records.clear();
        (self.world.steps() < STEPS_MAX && self.world.step(&mut self.records)).then_some(())
    }

    /// Runs to the next note of this kind.
    fn until(&mut self, is_wanted: fn(&Note) -> bool) -> Option<Note> {
        loop {
            self.step()?;
            if let Some((_, note)) = notes(&self.records).find(|(_, note)| is_wanted(note)) {
                return Some(*note);
            }
        }
    }
}

/// One worker whose job outlasts every trial.
fn lone_holder(ttl: Micros) -> Locks {
    Locks { ttl, think: Micros::from_s(86_400), ..Locks::new(Mode::Lease, 1) }
}

/// A moment between the first two renewals, and an exponentially distributed span.
fn random_offset_and_span(locks: &Locks, mean_us: f64, seed: u64) -> (Micros, Micros) {
    let mut random = Random::stream(seed, STREAM);
    let at = locks.renewal() + random.span(Micros::ZERO, locks.renewal());
    (at, Micros((-mean_us * libm::log(1.0 - random.unit())) as u64))
}

/// Whether a pause costs the lease. Its mean length is a share of the lease.
pub fn pause_costs_lease(ttl: Micros, share: f64, seed: u64) -> Option<bool> {
    let locks = lone_holder(ttl);
    let (offset, length) = random_offset_and_span(&locks, share * ttl.0 as f64, seed);
    let mut race = Race::new(locks, USUAL_LATENCY, seed);
    race.until(|note| matches!(note, Note::Holds(_)))?;
    let at = race.world.now() + offset;
    race.apply_at(at, &Input::node(HOLDER, NodeFault::Pause));
    race.apply_at(at + length, &Input::node(HOLDER, NodeFault::Resume));
    // Nothing is cut: this only lets the run continue for one more lease.
    race.apply_at(at + length + ttl, &Input::HealAll);
    let leases = &race.world.slot(Locks::SERVICE)?.disk.book.entries;
    Some(leases.is_empty())
}

/// Whether the last write of a crashed holder arrives after the lock has become available again.
pub fn write_is_late(ttl: Micros, lock_delay: Micros, mean: Micros, seed: u64) -> Option<bool> {
    let locks = lone_holder(ttl);
    let (think, delay) = random_offset_and_span(&locks, mean.0 as f64, seed);
    let mut race = Race::new(Locks { think, lock_delay, fence: Fence::None, ..locks }, USUAL_LATENCY, seed);
    let write = loop {
        race.step()?;
        let mut flights = race.world.in_flight().iter();
        if let Some((id, _)) = flights.find(|(_, flight)| matches!(*flight.payload, Message::Write(..))) {
            break *id;
        }
    };
    let now = race.world.now();
    race.apply_at(now, &Input::Message(write, MessageFault::Delay(delay)));
    race.apply_at(now, &Input::node(HOLDER, NodeFault::Crash));
    Some(race.until(|note| matches!(note, Note::Reopened | Note::Wrote(..)))? == Note::Reopened)
}

/// The milliseconds for which a cut-off holder trusts its lease after a service with a fast clock has ended it.
pub fn overlap(ttl: Micros, delay: Micros, drift_ppm: i32, seed: u64) -> Option<f64> {
    let end_ms = |is_wanted: fn(&Note) -> bool| {
        let mut race = Race::new(lone_holder(ttl), Latency::Fixed(delay), seed);
        race.apply_at(Micros::ZERO, &Input::node(Locks::SERVICE, NodeFault::Drift(drift_ppm)));
        race.apply_at(delay, &Input::Cut(HOLDER, Locks::SERVICE));
        race.until(is_wanted)?;
        Some(race.world.now().0 as f64 / 1_000.0)
    };
    let holder_gives_up_ms = end_ms(|note| *note == Note::Lapsed)?;
    let service_reopens_ms = end_ms(|note| *note == Note::Reopened)?;
    Some(holder_gives_up_ms - service_reopens_ms)
}

/// The smallest drift that causes an overlap, in parts per million. Bisection searches up to 5 %.
pub fn drift_limit(ttl: Micros, delay: Micros, seed: u64) -> Option<i32> {
    let (mut safe, mut overlapping) = (0, 50_000);
    while overlapping - safe > 1 {
        let middle = i32::midpoint(safe, overlapping);
        if overlap(ttl, delay, middle, seed)? > 0.0 {
            overlapping = middle;
        } else {
            safe = middle;
        }
    }
    Some(overlapping)
}

/// Whether the first attempts of all workers fail. The minimum delay lets every request arrive before any withdrawal.
pub fn nobody_wins(servers: u16, workers: u16, seed: u64) -> Option<bool> {
    let latency = Latency::Exponential(Micros::from_ms(20), Micros::from_ms(2));
    let mut race = Race::new(Locks { servers, ..Locks::new(Mode::Redlock, workers) }, latency, seed);
    for _ in 0..workers {
        if race.until(|note| matches!(note, Note::Holds(_) | Note::Outvoted))? != Note::Outvoted {
            return Some(false);
        }
    }
    Some(true)
}

/// The number of watch events until every worker has had its turn.
pub fn watch_events(herd: bool, workers: u16, seed: u64) -> u16 {
    let mut race = Race::new(Locks { herd, ..Locks::new(Mode::Queue, workers) }, USUAL_LATENCY, seed);
    let mut events = 0;
    while let Some(Note::Released(_, woken)) = race.until(|note| matches!(note, Note::Released(..))) {
        events += woken;
    }
    events
}
