//! An *attempt* runs a copy of a world under a plan of faults, and reports the first violated property. Fuzzing and
//! shrinking make many attempts from one starting point. Liveness properties (*eventually*) are judged at the end.

use crate::checks::{Kind, Verdict, Watch};
use crate::explore::random::{Plan, Setting};
use crate::explore::runner::sort;
use crate::explore::{Act, Limits, Outcome, Planned, run};
use crate::i18n::{Text, text};
use crate::sim::{Input, Lie, LinkSettings, Micros, Network, Power, Protocol, World, Writes};

/// The length of the phase with faults, in paces. A pace is roughly the protocol's recovery time.
pub const FAULTS_PACES: u64 = 24;
/// The length of the fault-free phase that follows, in paces.
pub const QUIET_PACES: u64 = 24;

/// The result of one continuation.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// How many steps the world has taken at its end.
    pub steps: u32,
    /// The time up to which it was to run.
    pub until: Micros,
    /// The acts that took place, with roles resolved to nodes; refused acts are left out.
    pub acts: Vec<Act>,
    /// The first violated property.
    pub broke: Option<Broken>,
    /// Whether all faults of nodes and links had ended by its end.
    pub is_calm: bool,
    /// The properties that no longer applied at its end, because their assumptions were broken.
    pub unclaimed: Vec<&'static str>,
}

/// A violated property.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Broken {
    /// Its name.
    pub property: &'static str,
    pub kind: Kind,
    /// How many steps had been taken.
    pub step: u32,
    /// When.
    pub at: Micros,
    /// How, in words.
    pub why: Text,
}

/// A starting point for attempts, with the protocol's types erased.
pub trait Origin {
    /// Runs these acts until a time, or until a property is violated: any, or only this one. An *eventually*
    /// that has not been witnessed by then counts as violated.
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt;
}

/// A starting point for attempts: a world with its monitors.
#[derive(Clone)]
#[allow(missing_docs)]
pub struct Watched<P: Protocol> {
    pub world: World<P>,
    /// The watches, which have seen all earlier steps.
    pub watches: Vec<Watch<P>>,
    /// The settings of links without faults.
    pub link: LinkSettings,
    /// No continuation takes the world beyond this many steps.
    pub steps_max: u32,
}

impl<P: Protocol> Watched<P> {
    /// Takes every step that is due at time zero: the nodes start.
    pub fn settle(&mut self) {
        self.settle_within(self.steps_max);
    }

    /// Starts the nodes, and fires none of their timers.
    pub(crate) fn settle_nodes(&mut self) {
        self.settle_within(self.world.protocol().node_count().into());
    }

    fn settle_within(&mut self, steps_max: u32) {
        let mut records = Vec::new();
        while self.world.steps() < steps_max && self.world.step_by(Micros::ZERO, &mut records) {
            Watch::observe_all(&mut self.watches, &self.world, &records);
            records.clear();
        }
    }

    /// Copies of the watches that are wanted.
    pub fn chosen(&self, is_wanted: &dyn Fn(&Watch<P>) -> bool) -> Vec<Watch<P>> {
        self.watches.iter().map(|watch| watch.clone().for_search()).filter(is_wanted).collect()
    }

    /// Whether nodes and links are free of faults.
    pub fn is_calm(&self, world: &World<P>) -> bool {
        are_links_healthy(world.network(), self.link)
            && world.schedules_running() == 0
            && world.in_flight().values().all(|flight| !flight.held)
            && world.slots().iter().all(|slot| {
                matches!(slot.power, Power::Up | Power::Off)
                    && slot.slow == Micros::ZERO
                    && slot.clock.drift_ppm() == 0
                    && slot.lie == Lie(0)
                    && matches!(slot.writes, Writes::Durable)
            })
    }
}

impl<P: Protocol> Origin for Watched<P> {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let mut world = self.world.clone();
        // A *sometimes* cannot be violated.
        let mut watches = self.chosen(&|watch| watch.kind != Kind::Sometimes && only.is_none_or(|id| id == watch.id));
        let limits = Limits { until, steps_max: self.steps_max };
        let outcome = run(&mut world, &mut watches, acts, limits);
        debug_assert_eq!(world.is_sound(), Ok(()));
        let is_pending = |watch: &&Watch<P>| watch.kind == Kind::Eventually && watch.verdict == Verdict::Pending;
        let pending = watches.iter().find(is_pending).map(|watch| watch.id);
        let mut attempt = into_attempt(outcome, pending, limits, self.is_calm(&world));
        for watch in &watches {
            if let Verdict::Unclaimed(..) = watch.verdict {
                attempt.unclaimed.push(watch.id);
            }
        }
        attempt
    }
}

fn are_links_healthy(network: &Network, link: LinkSettings) -> bool {
    network.cuts().next().is_none()
        && network.default_settings() == link
        && network.special().all(|(.., settings)| settings == link)
}

/// Converts a run's outcome. `pending` names an *eventually* that has not happened; it counts as violated unless the
/// step limit cut the run short.
fn into_attempt(outcome: Outcome, pending: Option<&'static str>, limits: Limits, is_calm: bool) -> Attempt {
    let Outcome { steps, violated, script: acts } = outcome;
    let quiet = limits.until - quiet_from(&mut acts.iter().map(|act| (act.at, &act.input)));
    let broke = match violated {
        Some(violated) => Some(Broken {
            property: violated.property,
            kind: Kind::Always,
            step: violated.mark.step,
            at: violated.mark.at,
            why: violated.text,
        }),
        None => pending.filter(|_| steps < limits.steps_max).map(|property| Broken {
            property,
            kind: Kind::Eventually,
            step: steps,
            at: limits.until,
            why: text!("It had not happened {quiet} after the last fault.", "最后一次故障过去 {quiet} 后仍未实现。"),
        }),
    };
    Attempt { steps, until: limits.until, acts, broke, is_calm, unclaimed: Vec::new() }
}

/// Adds one request per pace, round robin, until the plan ends. An idle protocol could not show that it makes progress.
pub fn keep_asking(plan: &mut Plan, setting: &Setting) {
    let mut at = setting.pace;
    for (node, request) in setting.requests.iter().cycle() {
        if at >= plan.until {
            break;
        }
        plan.acts.push(Planned::once(at, Input::Request(*node, request.clone())));
        at += setting.pace;
    }
    put_in_order(plan);
}

/// Sorts the acts of a plan by time.
pub fn put_in_order(plan: &mut Plan) {
    sort(&mut plan.acts);
}

/// The time of the last act that is no request of a user; acts are in order.
pub(super) fn quiet_from(acts: &mut dyn DoubleEndedIterator<Item = (Micros, &Input)>) -> Micros {
    let mut faults = acts.filter(|(_, input)| !matches!(input, Input::Request(..)));
    faults.next_back().map_or(Micros::ZERO, |(at, _)| at)
}
