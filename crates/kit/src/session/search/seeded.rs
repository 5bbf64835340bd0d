//! One interface for the four searches in which a seed decides the whole run.

use super::fuzz::{self, FuzzOutcome, Minimised};
use super::lasting::LastingSearch;
use super::late::LateSearch;
use super::moment::LessonSpec;
use super::start::{NOT_BOOTED, Start};
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::traits::Taught;
use engine::sim::DiskFault;

/// A kind of search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Search {
    /// Acts of every kind, with these disk faults, and then a quiet period. An *eventually* that is not satisfied by
    /// its end counts as violated.
    Usual(Vec<DiskFault>),
    /// The same. If that violates nothing, it goes on from saved worlds, and aims faults at events.
    Guided(Vec<DiskFault>),
    /// Old messages arrive just after a restart, a wipe or a change of leader.
    Late,
    /// Some faults are never repaired.
    Lasting,
}

impl Search {
    /// The usual search without disk faults.
    pub const USUAL: Self = Self::Usual(Vec::new());
    /// The guided search without disk faults.
    pub const GUIDED: Self = Self::Guided(Vec::new());
}

/// The searches of one lesson.
#[derive(Copy, Clone)]
pub struct Searches {
    lesson: &'static LessonSpec,
    /// It also draws settings, and has the judge of histories.
    pub late: LateSearch,
    /// It also knows which faults the lesson tolerates.
    pub lasting: LastingSearch,
}

impl Searches {
    /// Those of a lesson.
    pub const fn of<L: Taught>() -> Self {
        Self { lesson: LessonSpec::of::<L>(), late: LateSearch::of::<L>(), lasting: LastingSearch::of::<L>() }
    }

    /// Plays the run of a seed in exactly these settings.
    pub fn run(&self, search: &Search, params: &Params, seed: u64) -> Result<FuzzOutcome, ParamError> {
        match search {
            Search::Usual(faults) => Ok(fuzz::usual(&self.start(params, seed)?, faults)),
            Search::Guided(faults) => Ok(fuzz::guided(&self.start(params, seed)?, faults)),
            Search::Late => self.late.run(params, seed),
            Search::Lasting => self.lasting.run(params, seed),
        }
    }

    /// Shrinks the violation that [`Self::run`] finds, within `runs_max` runs; `None` if it finds none.
    pub fn minimise(
        &self,
        search: &Search,
        params: &Params,
        seed: u64,
        runs_max: u32,
    ) -> Result<Option<Minimised>, ParamError> {
        match search {
            Search::Usual(faults) => Ok(fuzz::minimise_usual(self.start(params, seed)?, faults, runs_max)),
            Search::Guided(faults) => Ok(fuzz::minimise_guided(self.start(params, seed)?, faults, runs_max)),
            Search::Late => self.late.minimise(params, seed, runs_max),
            Search::Lasting => self.lasting.minimise(params, seed, runs_max),
        }
    }

    /// Plays a run again, to see whether a property that it did not claim was in fact broken. If so, returns the run up
    /// to there, shrunk within `runs_max` runs.
    pub fn broken_in_fact(
        &self,
        params: &Params,
        run: &FuzzOutcome,
        property: &str,
        runs_max: u32,
    ) -> Option<Minimised> {
        fuzz::broken_in_fact(self.start(params, run.seed).ok()?, run, property, runs_max)
    }

    fn start(&self, params: &Params, seed: u64) -> Result<Start, ParamError> {
        Start::new(self.lesson, params, seed, NOT_BOOTED)
    }
}
