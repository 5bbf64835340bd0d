//! The trials of the experiments. Each public function simulates one run and returns what it measures. Times are in
//! seconds, and rates are per second. In a `Bank`, `gap` is the time between a node's checkpoints, and `cost` the time
//! to write one.

use super::bank::{C1, DATABASE, P1, P2, Sim, is_working, process, store};
use crate::protocol::{Bank, Entry, Mode, Note, PROCESSES_MAX, Request, Transfer, Variant};
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Random, WorldConfig};
use kit::{ask, notes};

/// A time too short to affect a measurement.
const INSTANT: Micros = Micros(1);
/// A time longer than any trial.
const NEVER: Micros = Micros::from_s(1_000_000);
/// Seconds that are negligible too, but leave time for many events of one `INSTANT`.
const BRIEF_S: f64 = 1e-4;
/// The random stream of a trial. Nodes and links use lower numbers.
const STREAM: u64 = 1 << 33;

fn from_seconds(seconds: f64) -> Micros {
    Micros((seconds * 1e6) as u64)
}

struct Trial {
    world: Sim,
    random: Random,
    notes: Vec<Note>,
}

impl Trial {
    /// The processes are too rich to run out of money.
    fn new(bank: Bank, latency: Micros, seed: u64) -> Self {
        let bank = Bank { opening: [1_000_000; PROCESSES_MAX], ..bank };
        let link = LinkSettings::with_latency(Latency::Fixed(latency));
        Self {
            world: Sim::new(bank, WorldConfig { seed, link }),
            random: Random::stream(seed, STREAM),
            notes: Vec::new(),
        }
    }

    /// Runs until a condition holds or a time is reached. Returns whether the condition holds.
    fn run(&mut self, until: Micros, is_done: fn(&Sim) -> bool) -> bool {
        let mut records = Vec::new();
        while !is_done(&self.world) && self.world.next_at().is_some_and(|at| at <= until) {
            self.world.step(&mut records);
            self.notes.extend(notes(&records).map(|(_, note)| *note));
            records.clear();
        }
        is_done(&self.world)
    }

    fn act(&mut self, at: Micros, input: &Input) {
        self.run(at, |_| false);
        self.world.apply(input, at, &mut ());
    }

    fn crash_and_recover(&mut self, at: Micros, id: NodeId) {
        self.act(at, &Input::node(id, NodeFault::Crash));
        self.act(at, &Input::node(id, NodeFault::Restart));
        self.run(NEVER, is_working);
    }

    fn count(&self, is: impl Fn(&Note) -> bool) -> f64 {
        self.notes.iter().filter(|note| is(note)).count() as f64
    }

    /// Orders transfers at a steady rate with a random phase, and then crashes the database.
    fn transfer_until_crash(&mut self, rate: f64, from: f64, until: f64) {
        let (mut at, mut payer) = (from + self.random.unit() / rate, 0);
        while at < until {
            // One coin goes back and forth between accounts 0 and 1.
            let payee = 1 - payer;
            self.act(from_seconds(at), &ask(C1, &Request::Move(Transfer { amount: 1, from: payer, to: payee })));
            (at, payer) = (at + 1.0 / rate, payee);
        }
        self.crash_and_recover(from_seconds(until), DATABASE);
    }
}

/// Two processes save `count` checkpoints in turn. The last one to save crashes just before the next turn. Returns the
/// steps back and the forced checkpoints. With `forces`, a payment from a process with a higher checkpoint index
/// forces its receiver to save.
pub fn domino(forces: bool, rate: f64, [count, turn, delay]: [f64; 3], seed: u64) -> (f64, f64) {
    let bank = Bank {
        forces,
        pay_every: Some(from_seconds(1.0 / rate)),
        gap: from_seconds(2.0 * turn),
        resend: NEVER,
        ..Bank::new(Mode::Checkpoints, 2)
    };
    let mut trial = Trial::new(bank, INSTANT, seed);
    for link in [LinkTo::OneWay(P1, P2), LinkTo::OneWay(P2, P1)] {
        trial.act(Micros::ZERO, &Input::Link(link, LinkChange::Latency(Latency::Fixed(from_seconds(delay)))));
    }
    let (next_turn, last_to_save) = ((count + 1.0) * turn, NodeId((count as u16 + 1) % 2));
    trial.crash_and_recover(from_seconds(next_turn - BRIEF_S), last_to_save);
    // Each orphan, a payment that was received but not sent, costs one step back.
    (trial.count(|note| matches!(note, Note::Orphan(..))), trial.count(|note| *note == Note::Forced))
}

/// The number of payments that one snapshot records in the channels into each process.
pub fn in_transit(processes: u16, rate: f64, delay: f64, seed: u64) -> Vec<f64> {
    let pay_every = Some(from_seconds(1.0 / (rate * f64::from(processes - 1))));
    let bank = Bank { pay_every, gap: NEVER, resend: NEVER, ..Bank::new(Mode::Snapshots, processes) };
    let mut trial = Trial::new(bank, from_seconds(delay), seed);
    trial.act(from_seconds(delay), &ask(P1, &Request::Snapshot(0)));
    trial.run(NEVER, |world| store(world).complete() > 0);
    store(&trial.world).line.iter().map(|part| part.caught.len() as f64).collect()
}

/// The time that one process needs for each unit of saved work.
pub fn slowdown(interval: f64, [cost, restart, uptime]: [f64; 3], seed: u64) -> Option<f64> {
    const CHECKPOINTS: u32 = 10;
    let bank = Bank {
        gap: from_seconds(interval),
        cost: from_seconds(cost),
        restart: from_seconds(restart),
        resend: Micros(10),
        ..Bank::new(Mode::Checkpoints, 1)
    };
    let mut trial = Trial::new(bank, INSTANT, seed);
    loop {
        // The time until the next crash is exponential, with the mean `uptime`.
        let crash_at = trial.world.now() + from_seconds(-uptime * libm::log(1.0 - trial.random.unit()));
        if trial.run(crash_at, |world| process(world, P1).is_some_and(|node| node.state.index == CHECKPOINTS)) {
            return Some(trial.world.now().0 as f64 / process(&trial.world, P1)?.state.work.0 as f64);
        }
        trial.crash_and_recover(crash_at, P1);
    }
}

fn fast_database(flush: f64) -> Bank {
    Bank { step: INSTANT, flush: from_seconds(flush), gap: NEVER, ..Bank::new(Mode::Wal, 0) }
}

/// The number of transaction records that redo reads, if `rate` records are logged per second.
pub fn redone(interval: f64, rate: f64, duration: f64, seed: u64) -> f64 {
    let mut trial = Trial::new(
        Bank { gap: from_seconds(interval), cost: from_seconds(duration), ..fast_database(BRIEF_S) },
        INSTANT,
        seed,
    );
    // Transfers begin shortly before the first checkpoint. The crash comes within one interval of its completion.
    let (records_per_transfer, warm_up) = (3.0, 0.2);
    let crash_at = interval + duration + interval * trial.random.unit();
    trial.transfer_until_crash(rate / records_per_transfer, interval - warm_up, crash_at);
    let is_checkpoint = |lsn| matches!(store(&trial.world).log_from(lsn), [(_, Entry::Checkpoint(..)), ..]);
    trial.count(|note| matches!(note, Note::Redone(lsn, _) if !is_checkpoint(*lsn)))
}

/// The number of confirmed transfers that a crash loses.
pub fn lost(variant: Variant, flush: f64, rate: f64, seed: u64) -> f64 {
    let mut trial = Trial::new(Bank { variants: variant.into(), ..fast_database(flush) }, INSTANT, seed);
    let crash_at = flush * (1.0 + trial.random.unit());
    trial.transfer_until_crash(rate, 0.0, crash_at);
    let kept = store(&trial.world).log.iter().filter(|record| matches!(record.1, Entry::Commit(..)));
    trial.count(|note| matches!(note, Note::Confirmed(..))) - kept.count() as f64
}

/// The time from a request until its commit record is on disk.
pub fn wait(flush: f64, seed: u64) -> f64 {
    let mut trial = Trial::new(fast_database(flush), INSTANT, seed);
    let asked_at = from_seconds(flush * trial.random.unit());
    trial.act(asked_at, &ask(C1, &Request::Move(Transfer { amount: 1, from: 0, to: 1 })));
    trial.run(NEVER, |world| matches!(store(world).log.last(), Some((_, Entry::Commit(..)))));
    (trial.world.now() - asked_at).0 as f64 / 1e6
}
