//! A cell of the scorecard: the verdict on one run, with its reason, its figures and its curves.
//!
//! `Trial::cell` plays the run once, with two observers. `Judge` counts the requests and decides which targets are
//! missed. `Blame` finds out why. The *final primary* is the database whose table counts at the end.

use super::blame::Blame;
use super::judge::{Judge, Share, Target};
use super::trouble::{Delay, Symptom};
use super::{Incident, Reason, Targets, Trial};
use crate::protocol::PRIMARY;
use crate::state::{self, ShopWorld};
use engine::sim::Micros;
use serde::{Deserialize, Serialize};

/// The time between two points of a cell's curves.
pub const SAMPLE_EVERY: Micros = Micros::from_ms(500);

/// A point of a cell's curves. Each number counts from the start of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample {
    pub attempts: u32,
    pub served: u32,
    pub confirmed: u32,
    /// Confirmed orders that the primary lacks at that time.
    pub lost: u32,
}

/// A target that a run has missed, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    pub target: Target,
    pub reason: Reason,
    pub(super) symptom: Symptom,
}

/// How a design did in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// The reason of the first of `causes`; `None` if the run passed.
    pub reason: Option<Reason>,
    /// The first request that failed for that reason. In a run that passed, the first order after the first fault,
    /// if there is one.
    pub request: Option<u32>,
    /// One for each missed target.
    pub causes: Vec<Cause>,
    /// What held up the orders that took too long.
    pub(super) delay: Delay,
    /// Whether zone A is offline at the end.
    pub(super) is_zone_gone: bool,
    pub(super) incident: Option<Incident>,
    pub targets: Targets,
    pub pages: Share,
    pub orders: Share,
    /// Confirmed orders that the final primary lacks, or all if the targets count them as out of reach.
    pub lost: u32,
    /// Those of them that the old primary accepted after the takeover.
    pub(super) lost_after_takeover: u32,
    /// Whether the final primary is down or offline, so that nobody can read the orders that it has.
    pub is_primary_away: bool,
    /// Orders that were charged more than once.
    pub twice: u32,
    /// Confirmed orders that were never charged.
    pub unpaid: u32,
    /// Orders that were charged but never confirmed. No target limits them.
    pub failed_but_charged: u32,
    /// The median time to confirm an order.
    pub order_ms: u32,
    /// The time within which 95 % were confirmed.
    pub slow_ms: u32,
    /// One for each multiple of [`SAMPLE_EVERY`] up to the last step.
    pub samples: Vec<Sample>,
}

impl Cell {
    /// Whether orders do no better than pages, each measured against its own target.
    pub fn do_orders_decide(&self) -> bool {
        let Targets { pages_percent, orders_percent, .. } = self.targets;
        // This compares `served − target` of both, rearranged so that no unsigned number goes below zero.
        orders_percent > 0 && self.orders.percent() + pages_percent <= self.pages.percent() + orders_percent
    }

    /// The percentage served of orders or of pages, whichever does worse against its target.
    pub fn served_percent(&self) -> u32 {
        if self.do_orders_decide() { self.orders.percent() } else { self.pages.percent() }
    }

    pub fn charges_rightly(&self) -> bool {
        self.twice == 0 && self.targets.allows_unpaid(self.unpaid)
    }

    pub fn serves_enough(&self) -> bool {
        self.pages.percent() >= self.targets.pages_percent && self.orders.percent() >= self.targets.orders_percent
    }
}

fn sample(world: &ShopWorld) -> Sample {
    let users = state::users(world);
    Sample {
        attempts: users.map_or(0, |users| users.attempts),
        served: users.map_or(0, |users| users.served),
        confirmed: state::confirmed(world).count(),
        lost: state::lost(world).count(),
    }
}

impl Trial {
    pub fn cell(&self) -> Cell {
        let mut judge = Judge::new(self.targets);
        let mut blame = Blame::default();
        let mut samples = Vec::new();
        let world = self.play(&mut |world, records| {
            judge.observe(records);
            blame.observe(world, records);
            while SAMPLE_EVERY.0 * samples.len() as u64 <= world.now().0 {
                samples.push(sample(world));
            }
            // Keep playing: a cell needs the whole run.
            true
        });
        let findings = blame.explain(&judge, &world);
        let finding = findings.first().map(|(_, finding)| *finding);
        let causes = findings.iter().map(|(target, it)| Cause {
            target: *target,
            reason: it.trouble.reason,
            symptom: it.trouble.symptom,
        });
        let request = finding.map_or(blame.first_order_after_fault, |finding| finding.request);
        let first_confirmed = state::confirmed(&world).iter().next();
        Cell {
            reason: finding.map(|finding| finding.trouble.reason),
            request: request.or(first_confirmed),
            causes: causes.collect(),
            delay: blame.delay(&judge),
            is_zone_gone: state::is_offline(&world, PRIMARY),
            incident: self.incident,
            failed_but_charged: state::failed_but_charged(&world),
            pages: judge.pages,
            orders: judge.orders,
            targets: self.targets,
            lost: judge.lost(&world),
            lost_after_takeover: blame.lost_after_takeover(&world).len() as u32,
            is_primary_away: state::is_primary_away(&world),
            twice: state::charged_twice(&world).count(),
            unpaid: state::unpaid(&world).count(),
            order_ms: judge.times.percentile(50).took_ms,
            slow_ms: judge.times.percentile(95).took_ms,
            samples,
        }
    }
}
