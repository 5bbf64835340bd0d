//! The search for a failure (a *hunt*) from a moment of a run. An `Attempt` is one continuation from that moment.
//!
//! First come random schedules of faults, which reach deep states, each with a guided search if that is wanted; then, on
//! request, every schedule within budgets, breadth first. The failing script is shrunk before it is returned.
//!
//! An *eventually* counts as broken only after all faults, including the reader's, have been repaired and, for a variant,
//! only if the correct protocol satisfies it under the same acts. Violations from before the search are ignored, and the
//! report says so.

use super::explore::ExploreAsk;
use super::parallel::{Cleared, Scouted};
use super::shrink::{CONTINUATION, Shrunk, WHOLE_RUN, shrink};
use super::start::{BOOTED, NOT_BOOTED, Start};
use crate::session::api::limits::LinkError;
use crate::session::lesson::declarations::Breakage;
use crate::session::lesson::params::Params;
use crate::session::lesson::traits::Taught;
use engine::checks::{Kind, Verdict};
use engine::explore::{Act, Progress, Stopped};
use engine::i18n::Text;
use engine::internal::attempt::{Attempt, Broken};
use engine::internal::guided::Guided;
use engine::internal::shrink::Effort;
use engine::sim::{DiskFault, Micros};
use serde::{Deserialize, Serialize};

/// So many random runs are played again for a property that is broken where it is not claimed.
const UNCLAIMED_RUNS_MAX: u32 = 40;

/// The request for a failure search (a hunt): the property to look for, and the bounds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HuntAsk {
    /// The property to check; `None` for all.
    pub property: Option<String>,
    /// The number of runs under random faults.
    pub runs_max: u32,
    /// The ways in which disks fail in those runs.
    pub disk_faults: Vec<DiskFault>,
    /// The budgets of the exhaustive search that follows; its seed and property are ignored.
    pub explore: Option<ExploreAsk>,
    /// The budget of runs for shrinking.
    pub shrink_max: u32,
}

/// The progress of a failure search.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HuntProgress {
    /// Random faults: the number of runs and the total number of steps.
    Random(u32, u64),
    /// Every schedule: the number of states and the depth in actions.
    Every(u64, u32),
    /// A failure was found and is being shrunk: the number of runs and of acts left.
    Shrinking(u32, u32),
}

/// The result of a failure search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HuntEnd {
    /// No violation was found.
    Nothing,
    /// Every property to check was violated already when the hunt began.
    BrokenAlready,
    /// A violation was found.
    Found(Box<HuntFind>),
}

/// Why a failure search ended without a result.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HuntStop {
    /// All random runs were done, and no exhaustive search was requested.
    Runs,
    /// The exhaustive search visited every state within its budgets.
    Complete,
    /// The bound on states was reached.
    States,
    /// The bound on memory was reached.
    Memory,
    /// The caller stopped it.
    Time,
}

/// The report of a failure search: its effort and its result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HuntReport {
    /// How many runs under random faults.
    pub runs: u32,
    /// How many steps they had in all.
    pub steps: u64,
    /// How many states of every schedule were looked at.
    pub states: u64,
    /// Why it ended, where nothing was found.
    pub stopped: HuntStop,
    /// The properties that were violated before the hunt began; they are not checked again.
    pub passed_over: Vec<String>,
    /// The violation, if one was found.
    pub end: HuntEnd,
    /// Where none was: a run in which a property is not claimed, and in fact broken.
    pub broken_in_fact: Option<HuntFind>,
}

/// What a failure search found: a violation, with the shrunk script that leads to it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct HuntFind {
    pub property: String,
    /// The violation in words.
    pub why: Text,
    /// The number of acts after the start of the hunt, before shrinking.
    pub acts_found: u32,
    /// The number of acts after shrinking.
    pub acts: u32,
    /// How long it takes from the moment of the hunt.
    pub after: Micros,
    /// The run, which begins as the one that was hunted from, as the value of `run=`; `None` when it is
    /// too long for a link.
    pub link: Option<String>,
    /// The smallest run from the very beginning, where there is one with fewer acts or nodes: how
    /// many acts it has, how many nodes that are servers, and its link.
    pub smallest: Option<(u32, u32, String)>,
}

impl HuntFind {
    fn new(start: &Start, attempt: &Attempt, broke: Broken, acts_found: u32) -> Self {
        Self {
            property: broke.property.to_owned(),
            why: broke.why,
            acts_found,
            acts: count(attempt.acts.len()),
            after: broke.at - start.now,
            link: start.shared(&attempt.acts, attempt.steps, broke.at).encode().ok(),
            smallest: None,
        }
    }
}

/// The failure search: looks for a violation from the moment at which a run was shared. `on_progress` receives the
/// progress, and can stop the search.
pub fn hunt<L: Taught>(
    link: &str,
    settings: &HuntAsk,
    on_progress: &mut dyn FnMut(HuntProgress) -> bool,
) -> Result<HuntReport, LinkError> {
    Ok(Hunter::of::<L>(link, settings)?.hunt(Cleared::default(), on_progress))
}

/// A failure search that has yet to begin. Several of them can share its random runs: see
/// [`crate::session::Scouting`].
pub struct Hunter<'a> {
    start: Start,
    settings: &'a HuntAsk,
    passed_over: Vec<String>,
    /// Whether any property is left to check.
    has_properties: bool,
    /// Whether each random run is one of its own, whose number is its seed, instead of a continuation of `start`.
    uses_new_runs: bool,
    is_guided: bool,
}

impl<'a> Hunter<'a> {
    /// The hunt from the moment at which a run was shared.
    pub fn of<L: Taught>(link: &str, settings: &'a HuntAsk) -> Result<Self, LinkError> {
        Start::of_link::<L>(link).map(|start| Self::new(start, settings))
    }

    fn new(mut start: Start, settings: &'a HuntAsk) -> Self {
        let (mut passed_over, mut has_properties) = (Vec::new(), false);
        start.moment = start.moment.with(&mut |id, kind, verdict| {
            // A *sometimes* cannot be violated.
            let is_selected = kind != Kind::Sometimes && settings.property.as_ref().is_none_or(|asked| asked == id);
            // A property that is violated already would be reported at once.
            let is_broken = matches!(verdict, Verdict::Violated(..));
            passed_over.extend((is_selected && is_broken).then(|| id.to_owned()));
            has_properties |= is_selected && !is_broken;
            is_selected && !is_broken
        });
        Self { start, settings, passed_over, has_properties, uses_new_runs: false, is_guided: false }
    }

    /// Lets a guided search follow each random run, and a search for a shorter run follow a find. What the random runs
    /// find is still found, so the hunt takes no more runs than without it.
    pub fn guided(self) -> Self {
        Self { is_guided: true, ..self }
    }

    /// The hunt for this variant of the lesson, in new runs with the settings that are known to break it. Its runs are
    /// those of `netsplit fuzz --variant`, so it has a find within [`Breakage::runs_max`] of them.
    ///
    /// # Panics
    /// When the variant is of another lesson.
    pub fn in_settings_of(self, variant: &Breakage) -> Self {
        let lesson = self.start.lesson;
        let params = Params::defaults(lesson.params).with_each(lesson.params, variant.params);
        let start = params.and_then(|params| Start::new(lesson, &params, 0, BOOTED));
        let start = start.expect("a variant has its lesson's settings");
        Self { uses_new_runs: true, is_guided: self.is_guided, ..Self::new(start, self.settings) }
    }

    /// Where the random run with this number begins.
    fn start_of(&self, run: u32) -> Start {
        let Start { lesson, params, .. } = &self.start;
        if !self.uses_new_runs {
            return self.start.clone();
        }
        let start = Start::new(lesson, params, run.into(), NOT_BOOTED);
        Self::new(start.expect("they were checked"), self.settings).start
    }

    /// Plays the random run with this number.
    fn attempt(&self, run: u32) -> Tried {
        let start = self.start_of(run);
        let mut guided = self.is_guided.then(|| start.guided(run.into()));
        let (attempt, steps) = start.search(run.into(), &self.settings.disk_faults, guided.as_mut());
        Tried { start, attempt, steps, guided }
    }

    fn is_broken_already(&self) -> bool {
        !self.has_properties && !self.passed_over.is_empty()
    }

    /// Tries only the random run with this number, without shrinking, for a worker of a parallel search.
    pub fn scout(&self, run: u32) -> Scouted {
        let Tried { attempt, steps, .. } = self.attempt(run);
        let is_clear = attempt.broke.is_none() && !self.is_broken_already();
        Scouted { run, steps: is_clear.then_some(steps) }
    }

    /// Runs the search, skipping the first runs, which parallel workers have `cleared`. The report still counts them.
    pub fn hunt(&self, cleared: Cleared, on_progress: &mut dyn FnMut(HuntProgress) -> bool) -> HuntReport {
        let mut hunt = FailureSearch {
            hunter: self,
            on_progress,
            runs: cleared.runs,
            steps: cleared.steps,
            states: 0,
            stopped: HuntStop::Runs,
        };
        hunt.report()
    }
}

/// A random run of a hunt.
struct Tried {
    start: Start,
    attempt: Attempt,
    /// The steps after the start.
    steps: u32,
    guided: Option<Guided>,
}

struct FailureSearch<'a> {
    hunter: &'a Hunter<'a>,
    on_progress: &'a mut dyn FnMut(HuntProgress) -> bool,
    runs: u32,
    steps: u64,
    states: u64,
    stopped: HuntStop,
}

impl FailureSearch<'_> {
    fn report(&mut self) -> HuntReport {
        let end = if self.hunter.is_broken_already() {
            HuntEnd::BrokenAlready
        } else {
            let mut found = self.search_randomly();
            if found.is_none() && self.stopped != HuntStop::Time {
                found = self.search_exhaustively();
            }
            found.map_or(HuntEnd::Nothing, |find| HuntEnd::Found(Box::new(find)))
        };
        HuntReport {
            broken_in_fact: if end == HuntEnd::Nothing { self.search_unclaimed() } else { None },
            runs: self.runs,
            steps: self.steps,
            states: self.states,
            stopped: self.stopped,
            passed_over: self.hunter.passed_over.clone(),
            end,
        }
    }

    /// Runs random schedules of faults.
    fn search_randomly(&mut self) -> Option<HuntFind> {
        while self.runs < self.hunter.settings.runs_max {
            if !(self.on_progress)(HuntProgress::Random(self.runs, self.steps)) {
                self.stopped = HuntStop::Time;
                return None;
            }
            let tried = self.hunter.attempt(self.runs);
            self.runs += 1;
            self.steps += u64::from(tried.steps);
            if let Some(find) = self.shrink_violation(tried) {
                return Some(find);
            }
        }
        None
    }

    /// The run's violation with its shrunk script; `None` without one, or when it is an *eventually* and a fault still
    /// persists.
    fn shrink_violation(&mut self, Tried { start, mut attempt, guided, .. }: Tried) -> Option<HuntFind> {
        let (start, acts_found) = (&start, count(attempt.acts.len()));
        if let Some(mut guided) = guided {
            attempt = guided.shortest(attempt, self.hunter.settings.shrink_max, &mut |runs, acts| {
                (self.on_progress)(HuntProgress::Shrinking(runs, count(acts)))
            });
        }
        let broke = attempt.broke.clone()?;
        let continuation = self.shrunk(start.clone(), &attempt.acts, &broke, CONTINUATION);
        if continuation.is_none() && broke.kind == Kind::Eventually {
            return None;
        }
        let whole = self.smallest(start, &attempt.acts, &broke);
        let (attempt, broke) = match continuation {
            Some(small) => (small.attempt, small.broke),
            None => (attempt, broke),
        };
        let acts = count(attempt.acts.len());
        let before = count(start.script.len());
        let servers = servers(start);
        // The shrunk whole run is offered only if it has fewer acts, or as many acts and fewer servers.
        let smallest =
            whole.filter(|(act_count, server_count, _)| (*act_count, *server_count) < (before + acts, servers));
        Some(HuntFind { smallest, ..HuntFind::new(start, &attempt, broke, acts_found) })
    }

    /// Shrinks the whole run, including the acts before the search. Returns the numbers of acts and servers, and the
    /// link.
    fn smallest(&mut self, start: &Start, acts: &[Act], broke: &Broken) -> Option<(u32, u32, String)> {
        let Start { lesson, params, seed, .. } = start;
        let whole = Start::new(lesson, params, *seed, NOT_BOOTED).ok()?;
        let all: Vec<Act> = start.script.iter().chain(acts).cloned().collect();
        let small = self.shrunk(whole, &all, broke, WHOLE_RUN)?;
        let Shrunk { start, attempt, broke } = small;
        let link = start.shared(&attempt.acts, attempt.steps, broke.at).encode().ok()?;
        Some((count(attempt.acts.len()), servers(&start), link))
    }

    fn shrunk(&mut self, start: Start, acts: &[Act], broke: &Broken, is_whole: bool) -> Option<Shrunk> {
        let on_progress = &mut self.on_progress;
        let mut effort = Effort::new(self.hunter.settings.shrink_max, |runs, acts| {
            on_progress(HuntProgress::Shrinking(runs, count(acts)))
        });
        shrink(start, acts, broke, is_whole, &mut effort)
    }

    /// Plays the first random runs again, for a property that one of them did not claim, and in fact broke.
    fn search_unclaimed(&mut self) -> Option<HuntFind> {
        for run in 0..self.runs.min(UNCLAIMED_RUNS_MAX) {
            let start = self.hunter.start_of(run);
            let start = Start { moment: start.moment.in_fact(None)?, ..start };
            let (attempt, _) = start.search(run.into(), &self.hunter.settings.disk_faults, None);
            let Some(broke) = attempt.broke.clone() else { continue };
            let acts_found = count(attempt.acts.len());
            let (attempt, broke) = match self.shrunk(start.clone(), &attempt.acts, &broke, CONTINUATION) {
                Some(small) => (small.attempt, small.broke),
                None => (attempt, broke),
            };
            return Some(HuntFind::new(&start, &attempt, broke, acts_found));
        }
        None
    }

    /// Runs the exhaustive search.
    fn search_exhaustively(&mut self) -> Option<HuntFind> {
        let settings =
            ExploreAsk { property: self.hunter.settings.property.clone(), ..self.hunter.settings.explore.clone()? };
        let on_progress = &mut self.on_progress;
        let outcome = self.hunter.start.moment.explore(&self.hunter.start, &settings, &mut |progress: &Progress| {
            let goes_on = on_progress(HuntProgress::Every(progress.distinct, progress.depth));
            (!goes_on).then_some(Stopped::Time)
        });
        self.states = outcome.progress.distinct;
        self.stopped = match outcome.stopped {
            Stopped::Complete => HuntStop::Complete,
            Stopped::States => HuntStop::States,
            Stopped::Bytes => HuntStop::Memory,
            Stopped::Violated | Stopped::Time => HuntStop::Time,
        };
        let mut found = outcome.properties.into_iter();
        let (property, find) = found.find_map(|(id, kind, find)| {
            let is_always = kind == Kind::Always;
            find.filter(|_| is_always).map(|find| (id, find))
        })?;
        // Breadth-first search returns a shortest path, so there is nothing to shrink.
        Some(HuntFind {
            property: property.to_owned(),
            why: find.why,
            acts_found: find.inputs,
            acts: find.inputs,
            after: find.at.max(self.hunter.start.now) - self.hunter.start.now,
            link: find.link.ok(),
            smallest: None,
        })
    }
}

fn servers(start: &Start) -> u32 {
    let servers = start.ids().filter(|id| start.moment.is_server(*id));
    count(servers.count())
}

fn count(of: usize) -> u32 {
    u32::try_from(of).unwrap_or(u32::MAX)
}
