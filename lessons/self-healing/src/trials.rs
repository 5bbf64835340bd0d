//! The trials of the experiments. Each runs the protocol on links without delay, as the formulas assume.
//!
//! `System` is this lesson's `World`, `Healing` its configuration, and `FIRST` the first worker. A supervisor allows
//! `max_r` restarts within `max_t`, and then gives up.

use super::SelfHealingLesson;
use super::parts::{FIRST, System, disk, is_in};
use super::setup::PARAMS;
use crate::protocol::{CRASHES, Cause, Healing, Mode, Note, Phase, Request};
use engine::sim::{Input, LinkChange, LinkTo, Micros, NodeFault, NodeId, Random, Record, Sink, What};
use kit::ask;
use kit::session::{Lesson, Params};

/// The time after which a redeployment counts as stuck.
const HORIZON: Micros = Micros::from_s(300);
/// The random stream of a trial's own draws, above those of nodes and links.
const STREAM: u64 = 1 << 40;

/// The events of a trial so far.
#[derive(Default)]
struct Counts {
    kills: u32,
    /// Starts of the first worker.
    starts: u32,
    /// Completed starts of any process.
    ups: u32,
}

impl Sink<Healing> for Counts {
    fn record(&mut self, record: Record<Healing>) {
        if let What::Noted { note, .. } = record.what {
            self.kills += u32::from(matches!(note, Note::Kills(_, Cause::Liveness | Cause::Startup)));
            self.starts += u32::from(matches!(note, Note::Starts(FIRST)));
            self.ups += u32::from(matches!(note, Note::Up(_)));
        }
    }
}

struct Trial {
    world: System,
    counts: Counts,
}

impl Trial {
    fn new(healing: Healing, seed: u64) -> Self {
        Self { world: System::new(healing, kit::world(seed, Micros::ZERO)), counts: Counts::default() }
    }

    /// Runs until the condition holds, but not beyond the given time. Returns whether it holds.
    fn run_until(&mut self, until: Micros, done: impl Fn(&Counts) -> bool) -> bool {
        while !done(&self.counts) {
            if self.world.next_at().is_none_or(|at| at > until) {
                return false;
            }
            self.world.step(&mut self.counts);
        }
        true
    }

    /// Applies an input at the given time, with all its immediate consequences.
    fn act(&mut self, at: Micros, input: &Input) {
        self.run_until(at, |_| false);
        self.world.apply(input, at, &mut self.counts);
        self.run_until(at, |_| false);
    }
}

pub fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}

fn exponential(random: &mut Random, mean_s: f64) -> Micros {
    Micros((-mean_s * 1e6 * libm::log(1.0 - random.unit())) as u64)
}

/// The default kubelet, without jitter and without a limit on concurrent starts.
pub fn probed(workers: u16) -> Healing {
    let mut healing = SelfHealingLesson::protocol(&Params::defaults(&PARAMS));
    (healing.mode, healing.workers) = (Mode::Probes, workers);
    healing.probing.backoff.jitter = false;
    healing.probing.max_starting = 0; // Zero means no limit.
    healing
}

/// One worker below a chain of supervisors.
fn chain(levels: u16, max_r: u16, max_t: Micros) -> Trial {
    let mut healing = Healing { mode: Mode::Supervisor, ..probed(1) };
    // The worker is node 0, and the parent of each node is the next one.
    healing.tree.parents = (1..=levels).map(NodeId).collect();
    (healing.tree.max_r, healing.tree.max_t) = (max_r, max_t);
    Trial::new(healing, 0)
}

/// Whether a pause of random length gets a worker killed.
pub fn pause_kills(threshold: u8, period: Micros, mean_s: f64, seed: u64) -> bool {
    let mut healing = probed(1);
    let probing = &mut healing.probing;
    // With next to no timeout, a probe fails exactly if it is sent during the pause.
    (probing.threshold, probing.period, probing.timeout) = (threshold, period, Micros(1));
    let (mut trial, mut random) = (Trial::new(healing, seed), Random::stream(seed, STREAM));
    let from = random.span(Micros::ZERO, period);
    trial.act(from, &Input::node(FIRST, NodeFault::Pause));
    trial.run_until(from + exponential(&mut random, mean_s), |counts| counts.kills > 0)
}

/// The number of probes until a kill, if each fails with probability `q`.
pub fn probes_until_kill(threshold: u8, q: f64, seed: u64) -> f64 {
    let mut healing = probed(1);
    healing.probing.threshold = threshold;
    let (period, mut trial) = (healing.probing.period, Trial::new(healing, seed));
    // A probe fails if it or its answer is lost, so (1 - loss)² = 1 - q.
    let loss_ppm = (1e6 * (1.0 - libm::sqrt(1.0 - q))) as u32;
    trial.act(Micros::ZERO, &Input::Link(LinkTo::All, LinkChange::Loss(loss_ppm)));
    trial.run_until(Micros::END, |counts| counts.kills > 0);
    (trial.world.now().0 / period.0) as f64
}

/// The number of restarts of a process that always crashes after one second.
pub fn restarts_within(base: Micros, cap: Micros, until: Micros) -> u32 {
    let mut healing = probed(1);
    (healing.probing.backoff.base, healing.probing.backoff.cap) = (base, cap);
    let mut trial = Trial::new(healing, 0);
    loop {
        let (starts, at) = (trial.counts.starts, trial.world.now() + Micros::from_s(1));
        trial.act(at, &ask(FIRST, &Request::Exit));
        if at > until || !trial.run_until(until, |counts| counts.starts > starts) {
            return starts;
        }
    }
}

/// The seconds until the given restart under Kubernetes' default backoff, if the process always crashes after `run`.
pub fn restart_time(run: Micros, restart: u32) -> f64 {
    let mut healing = probed(1);
    let backoff = &mut healing.probing.backoff;
    [backoff.base, backoff.cap, backoff.reset] = [10, 300, 600].map(Micros::from_s);
    let (mut trial, exit) = (Trial::new(healing, 0), ask(FIRST, &Request::Exit));
    for _ in 0..restart {
        let starts = trial.counts.starts;
        trial.act(trial.world.now() + run, &exit);
        trial.run_until(Micros::END, |counts| counts.starts > starts);
    }
    seconds(trial.world.now())
}

/// The seconds until a supervisor gives up, if exits form a Poisson process.
pub fn time_to_give_up(max_r: u16, max_t: Micros, mean_s: f64, seed: u64) -> f64 {
    let (mut trial, mut random) = (chain(1, max_r, max_t), Random::stream(seed, STREAM));
    let supervisor = NodeId(1);
    while !is_in(&trial.world, supervisor, Phase::Stopped) {
        trial.act(trial.world.now() + exponential(&mut random, mean_s), &ask(FIRST, &Request::Exit));
    }
    seconds(trial.world.now())
}

/// The number of starts of a worker that always crashes, until the root gives up.
pub fn starts_below(levels: u16, max_r: u16) -> u32 {
    let mut trial = chain(levels, max_r, HORIZON);
    trial.act(Micros::ZERO, &Input::node(FIRST, NodeFault::Lie(CRASHES)));
    trial.run_until(HORIZON, |_| false);
    disk(&trial.world, FIRST).incarnation
}

/// Redeploys all workers. Returns the time until all run (at most [`HORIZON`]), the kills, and the workers that run.
pub fn redeploy(mut healing: Healing) -> (Micros, u32, u32) {
    // Probes have no effect on starting workers, and would take most of the steps.
    healing.probing.period = HORIZON;
    let (workers, kubelet) = (healing.workers, healing.kubelet());
    let mut trial = Trial::new(healing, 0);
    let all_workers = u8::MAX;
    trial.act(Micros::ZERO, &ask(kubelet, &Request::Redeploy(all_workers)));
    trial.run_until(HORIZON, |counts| counts.ups == u32::from(workers));
    (trial.world.now(), trial.counts.kills, trial.counts.ups)
}
