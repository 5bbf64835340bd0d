//! Whether a run passes. The page, the command line and the grader all ask this one judge.

use super::order_times::OrderTimes;
use super::{CLOSES, Incident, Targets, Trial};
use crate::properties::Records;
use crate::protocol::{GAP, Note, ORDER_EVERY, RUSH_TIMES, is_order};
use crate::state::{self, ShopWorld};
use serde::{Deserialize, Serialize};

/// An upper bound on the requests of a run without a rush, since they are always at least half the mean gap apart.
const REQUESTS_MAX: u32 = (CLOSES.0 / (GAP.0 / 2)) as u32 + 1;
const ORDERS_MAX: u32 = REQUESTS_MAX / ORDER_EVERY;

/// How many requests of a kind ended, and how many of them were served.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub ended: u32,
    pub served: u32,
}

impl Share {
    /// Rounded down, so that a share below the target never looks like it.
    pub fn percent(self) -> u32 {
        self.served * 100 / self.ended.max(1)
    }

    pub(super) fn add(&mut self, is_served: bool) {
        self.ended += 1;
        self.served += u32::from(is_served);
    }

    /// Whether it would miss the target even if so many requests came in all, and no further one failed.
    fn must_miss_target(self, target_percent: u32, requests_max: u32) -> bool {
        (self.ended - self.served) * 100 > requests_max * (100 - target_percent)
    }
}

/// A figure that a run is judged by. JSON names it after the field that has the figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Target {
    Lost,
    ChargedTwice,
    PagesPercent,
    OrdersPercent,
    Unpaid,
    SlowMs,
}

/// Counts what the rules need to know of a run, beside what its last state shows.
#[derive(Default)]
pub struct Judge {
    pub targets: Targets,
    pub times: OrderTimes,
    pub pages: Share,
    pub orders: Share,
    /// The first order that was charged twice.
    pub first_repeated: Option<u32>,
}

impl Judge {
    pub fn new(targets: Targets) -> Self {
        Self { targets, ..Self::default() }
    }

    pub fn misses_pages(&self) -> bool {
        self.pages.percent() < self.targets.pages_percent
    }

    pub fn misses_orders(&self) -> bool {
        self.orders.percent() < self.targets.orders_percent
    }

    /// Whether every order counts as lost, because its database is out of reach.
    pub fn is_all_gone(&self, world: &ShopWorld) -> bool {
        self.targets.needs_reachable_orders && state::is_primary_away(world)
    }

    pub fn lost(&self, world: &ShopWorld) -> u32 {
        if self.is_all_gone(world) { state::confirmed(world).count() } else { state::lost(world).count() }
    }

    pub fn observe(&mut self, records: Records) {
        self.times.observe(records);
        for (_, note) in kit::notes(records) {
            match *note {
                Note::Ended { call, is_served } if is_order(call.request) => self.orders.add(is_served),
                Note::Ended { is_served, .. } => self.pages.add(is_served),
                Note::ToldOfCard { .. } => self.orders.add(true),
                Note::ChargesAgain { order } => self.first_repeated = self.first_repeated.or(Some(order)),
                _ => {}
            }
        }
    }

    /// The missed targets; empty if the run passes. Lost orders and double charges come before unserved requests.
    pub fn missed(&self, world: &ShopWorld) -> Vec<Target> {
        let all = [
            (Target::Lost, !self.targets.allows_lost(self.lost(world))),
            (Target::ChargedTwice, self.first_repeated.is_some()),
            (Target::PagesPercent, self.misses_pages()),
            (Target::OrdersPercent, self.misses_orders()),
            (Target::Unpaid, !self.targets.allows_unpaid(state::unpaid(world).count())),
            (Target::SlowMs, !self.targets.allows_slow(self.times.percentile(95).took_ms)),
        ];
        all.into_iter().filter_map(|(target, is_missed)| is_missed.then_some(target)).collect()
    }

    /// Whether a cell misses a target now, and will miss it however its run goes on.
    fn has_failed_for_good(&self, load_factor: u32) -> bool {
        self.first_repeated.is_some()
            || self.pages.must_miss_target(self.targets.pages_percent, load_factor * (REQUESTS_MAX - ORDERS_MAX))
            || self.orders.must_miss_target(self.targets.orders_percent, load_factor * ORDERS_MAX)
    }
}

impl Trial {
    /// Whether the run of a cell passes. It looks for no reason, and so can stop early.
    pub fn passes(&self) -> bool {
        let mut judge = Judge::new(self.targets);
        let load_factor = if self.incident == Some(Incident::Rush) { RUSH_TIMES } else { 1 };
        let world = self.play(&mut |_, records| {
            judge.observe(records);
            !judge.has_failed_for_good(load_factor)
        });
        judge.missed(&world).is_empty()
    }
}
