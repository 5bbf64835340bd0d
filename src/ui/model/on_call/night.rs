//! One draw of a case: a seed and a cause.

use super::cause::{Cause, TAKES};
use super::evidence::Evidence;
use super::run::Run;
use super::{Case, Ending, Name, users};
use crate::i18n::Lang;
use crate::sim::Micros;

/// A line has a case, a seed and a cause. Addresses count a case's lines, so none is ever changed, added or removed.
const DRAWS: &str = include_str!("draws.txt");

#[derive(Copy, Clone)]
pub struct Draw {
    pub seed: u64,
    pub cause: Cause,
}

impl Draw {
    /// The recorded draws of a case.
    pub fn all(case: &Case) -> Vec<Self> {
        let causes = case.causes();
        let draw = |line: &str| {
            let (seed, cause) = line.strip_prefix(case.listed.id)?.strip_prefix(' ')?.split_once(' ')?;
            Some(Self { seed: seed.parse().ok()?, cause: *causes.iter().find(|it| it.id() == cause)? })
        };
        DRAWS.lines().filter_map(draw).collect()
    }

    /// Nights are numbered from one. After the last draw, the first comes again.
    pub fn of_night(case: &Case, number: u32) -> Self {
        let all = Self::all(case);
        all[(number as usize - 1) % all.len()]
    }

    pub fn take(self) -> usize {
        (self.seed % TAKES as u64) as usize
    }
}

/// What all nights with one seed have in common.
pub struct Quiet {
    /// The run up to the fault.
    pub onset: Run,
    /// The run without a fault, up to the alert.
    pub run: Run,
    pub evidence: Evidence,
}

impl Quiet {
    pub fn after(onset: Run) -> Self {
        let mut run = onset.unmonitored_fork();
        run.play_until(onset.case.alert_ms());
        Self { evidence: Evidence::of(&run, &users::bars(&run)), onset, run }
    }

    pub fn usual(&self) -> &[u32] {
        &self.evidence.users.usual
    }

    pub fn was_leader(&self, node: Name) -> bool {
        self.onset.session.scene(Micros::ZERO, Lang::En).nodes[self.onset.id(node).index()].glance.crowned
    }

    /// `None` for a cause that is never drawn.
    pub fn ending(&self, cause: Cause) -> Option<&'static Ending> {
        let were_leaders = || cause.places().all(|node| self.was_leader(node));
        let endings = self.onset.case.endings.iter();
        let mut of_place = endings.filter(|it| it.fault == cause.fault.id && cause.first.starts_with(it.at));
        of_place.find(|it| it.of_leaders.is_none_or(|wanted| wanted == were_leaders()))
    }
}

pub struct Night {
    pub draw: Draw,
    pub quiet: Quiet,
    /// It stands at the alert.
    pub run: Run,
}

impl Night {
    pub fn play(quiet: Quiet, draw: Draw) -> Self {
        Self { run: quiet.onset.fork().with(draw.cause, draw.take()), quiet, draw }
    }

    pub fn evidence(&self) -> Evidence {
        Evidence::of(&self.run, self.quiet.usual())
    }
}
