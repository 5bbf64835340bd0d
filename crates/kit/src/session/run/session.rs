//! A run with its branches: stepping, seeking, injecting.
//!
//! A run has one live `State`. Going back restores a checkpoint and steps forward from it. Each branch records its
//! trace only the first time that a step is taken.
//!
//! Steps that a branch has recorded are *known*. `state.at` is the position after the last step, while `now` is the
//! time that is shown, which may lie between two steps.

use super::checkpoints::Checkpoints;
use super::link::Shared;
use super::link_format::LinkFormat;
use super::replay::Replay;
use super::span_cache::SpanCache;
use crate::scene::{NodeTable, Zone};
use crate::session::api::limits::{LinkError, STEPS_MAX, WORK_STRIDE};
use crate::session::api::views::{Answer, TaskView, TimelineMark};
use crate::session::lesson::declarations::{About, Backdrop, MarkKind, Place, ReadStatedTask, Role, Without};
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::samples::Samples;
use crate::session::script::{Entry, INPUTS_MAX, Script};
use crate::session::view::paths::Paths;
use crate::session::world::monitored::Landmarks;
use crate::session::world::state::State;
use crate::session::world::trace::Trace;
use engine::i18n::Lang;
use engine::sim::{Input, InputError, LinkSettings, Micros, NodeId};
use litemap::LiteMap;
use std::cell::RefCell;
use std::rc::Rc;
use xxhash_rust::xxh64::Xxh64;

/// The most branches that a run keeps.
pub const BRANCHES_MAX: usize = 64;

/// One branch of a run: a script, and its results as far as it has been run.
pub(crate) struct Branch {
    pub name: String,
    /// The index of the branch that it grew from, and the step count and the time at which it did.
    pub parent: Option<(usize, u32, Micros)>,
    pub script: Script,
    pub trace: Box<dyn Trace>,
    /// How far it has been run, in steps and in time.
    pub steps: u32,
    pub known_until: Micros,
    pub landmarks: Landmarks,
    /// The data for the chart under the stage.
    pub samples: Samples,
    pub(super) checkpoints: Checkpoints<State>,
}

/// The lesson's constants for a run with these parameters, copied here so that `Session` need not be generic.
#[derive(Clone)]
pub(super) struct LessonInfo {
    pub about: &'static About,
    pub specs: &'static [Param],
    /// Every role that a script can name.
    pub all_roles: &'static [Role],
    /// Those that the page offers.
    pub roles: &'static [Role],
    pub speed_milli: u32,
    /// See [`crate::session::Lesson::pace`].
    pub pace: Micros,
    pub has_rows: bool,
    /// How links behave at the start.
    pub link_settings: LinkSettings,
    /// How far apart in time the numbers of its chart are; `None` without a chart.
    pub sampled_every: Option<Micros>,
    pub has_spans: bool,
    pub accounts: Option<(u16, i32)>,
    #[cfg(not(target_arch = "wasm32"))]
    pub more_requests: &'static [&'static str],
    pub places: Vec<Place>,
    pub stated_task: Option<ReadStatedTask>,
    pub link_format: &'static LinkFormat,
    pub zones: fn(&Params, Lang) -> Vec<Zone>,
    pub table: fn(&Params) -> Option<&'static NodeTable>,
    pub without: &'static [Without],
    pub observed: &'static [&'static str],
    /// The tasks, none of them solved.
    pub tasks: Vec<TaskView>,
    /// What its links carry after the run, and the acts that it refuses: see [`super::typed::Supplied`].
    pub appendix: Rc<[u8]>,
    pub refuses: fn(&Input) -> Option<InputError>,
}

/// A run of some lesson, as the page and the command line see it. Everything about the protocol is behind it.
///
/// A run remembers the steps that it has computed, which are called *known*. The *present moment* is the position that
/// is shown, and may be earlier. An input in the past starts a new *branch*. A *question* asks the learner to predict
/// what happens next.
pub struct Session {
    pub(super) facts: LessonInfo,
    pub(crate) params: Params,
    pub(crate) seed: u64,
    pub(super) paths: Paths,
    pub(super) branches: Vec<Branch>,
    pub(super) current: usize,
    pub(crate) state: State,
    pub(crate) now: Micros,
    /// Whether `advance` stops at questions, at story steps, and at violations.
    pub(super) questions: bool,
    pub(super) story_stops: bool,
    pub(super) violation_stops: bool,
    /// The skipped questions, each as its index and the step at which it came up. `answers` has the same keys.
    pub(super) passed: Vec<(usize, u32)>,
    pub(super) answers: LiteMap<(usize, u32), Answer>,
    /// The last backdrop, with its key and language: the page renders it only when its pointer changes.
    pub(super) backdrop: RefCell<Option<((u64, Lang), Backdrop)>>,
    /// The part of its link that has yet to be replayed.
    pub(super) replay: Option<Replay>,
    digest_cache: RefCell<DigestCache>,
    pub(super) span_cache: RefCell<SpanCache>,
}

/// The hasher's state after `records` records, so that the digest can be extended as the run grows.
struct DigestCache {
    branch: usize,
    records: u32,
    hasher: Xxh64,
    /// The hasher at each multiple of [`DIGEST_STRIDE`] records, so that a step back need not hash the whole run.
    earlier: Vec<Xxh64>,
}

const DIGEST_STRIDE: u32 = 8_192;
/// Values for the `branch` and the `records` of a `DigestCache` that match no run, and so make it start again.
const NO_BRANCH: usize = usize::MAX;
const STALE_RECORDS: u32 = u32::MAX;

impl Session {
    /// A run in which nothing has happened yet.
    pub(super) fn assemble(facts: LessonInfo, params: Params, seed: u64, state: State, trace: Box<dyn Trace>) -> Self {
        let branch = Branch {
            name: String::new(),
            parent: None,
            script: Script::default(),
            trace,
            steps: 0,
            known_until: Micros::ZERO,
            landmarks: Landmarks::default(),
            samples: Samples::default(),
            checkpoints: Checkpoints::new(state.clone()),
        };
        Self {
            facts,
            paths: Paths::default(),
            params,
            seed,
            branches: vec![branch],
            current: 0,
            state,
            now: Micros::ZERO,
            questions: true,
            story_stops: false,
            violation_stops: false,
            passed: Vec::new(),
            answers: LiteMap::new(),
            backdrop: RefCell::default(),
            replay: None,
            digest_cache: RefCell::new(DigestCache {
                branch: 0,
                records: 0,
                hasher: Xxh64::new(0),
                earlier: vec![Xxh64::new(0)],
            }),
            span_cache: RefCell::new(SpanCache::new(0, Lang::default())),
        }
    }

    /// The run once everything that happens at time zero has happened: its nodes have started.
    pub fn started(mut self) -> Self {
        while self.next_at() == Some(Micros::ZERO) && self.step() {}
        self
    }

    /// Lets time pass up to `at`, or to the next step if that is sooner.
    pub(crate) fn wait_until(&mut self, at: Micros) {
        // A link may name any time; where nothing more happens, an hour is long enough.
        let idle_until = self.state.at.now + Micros::from_s(3_600);
        self.set_now(at.min(self.next_at().unwrap_or(idle_until)));
    }

    pub(crate) fn branch(&self) -> &Branch {
        &self.branches[self.current]
    }

    pub(crate) fn trace(&self) -> &(dyn Trace + 'static) {
        &*self.branch().trace
    }

    /// The time that the lesson's system takes to recover from a fault.
    pub fn pace(&self) -> Micros {
        self.facts.pace
    }

    pub(crate) fn stated_task_reader(&self) -> Option<ReadStatedTask> {
        self.facts.stated_task
    }

    pub(crate) fn table(&self) -> Option<&'static NodeTable> {
        (self.facts.table)(&self.params)
    }

    pub(crate) fn observed(&self) -> &'static [&'static str] {
        self.facts.observed
    }

    pub(crate) fn has_rows(&self) -> bool {
        self.facts.has_rows
    }

    pub(crate) fn first_link_settings(&self) -> LinkSettings {
        self.facts.link_settings
    }

    pub(crate) fn next_at(&self) -> Option<Micros> {
        self.state.next_at(&self.branch().script)
    }

    /// True when this branch's known history or its script extends beyond the present moment.
    pub(super) fn in_past(&self) -> bool {
        let (branch, steps) = (self.branch(), self.state.at.steps);
        steps < branch.steps || branch.script.0.last().is_some_and(|entry| entry.step >= steps)
    }

    pub(super) fn set_now(&mut self, at: Micros) {
        self.now = at.min(Micros::END).max(self.state.at.now);
        let branch = &mut self.branches[self.current];
        branch.known_until = branch.known_until.max(self.now);
    }

    /// Takes one step; false when there is none, or at the limit.
    pub fn step(&mut self) -> bool {
        if self.state.is_at_limit() {
            return false;
        }
        if let Some(every) = self.facts.sampled_every {
            self.sample(every);
        }
        let (state, branch) = (&mut self.state, &mut self.branches[self.current]);
        let (work, violations) = (state.work(), state.at.violations);
        if !state.step(&branch.script) {
            return false;
        }
        let (steps, at) = (state.at.steps, state.at.now);
        branch.checkpoints.offer(steps, state, |state| state.world.weight(state.at.requests));
        if steps > branch.steps {
            branch.steps = steps;
            // Costly steps get extra checkpoints, so that seeking need not repeat much work.
            let has_crossed_stride = state.work() > work && state.work() / WORK_STRIDE > work / WORK_STRIDE;
            if has_crossed_stride {
                branch.checkpoints.pin(steps, state);
            }
            state.world.keep(&mut *branch.trace, &mut branch.landmarks);
            if state.at.violations > violations {
                let (step, kind) = (steps - 1, MarkKind::Violation);
                branch.landmarks.marks.push(TimelineMark { step, at, kind });
            }
        }
        self.now = at;
        if at.0 > branch.known_until.0 {
            branch.known_until = at;
        }
        true
    }

    /// Samples the chart's metrics before a step that is taken for the first time.
    fn sample(&mut self, every: Micros) {
        let until = self.next_at();
        let branch = &mut self.branches[self.current];
        if let Some(until) = until.filter(|_| self.state.at.steps >= branch.steps) {
            branch.samples.offer(until, every, || self.state.world.sample());
        }
    }

    /// The step count and the time at which [`Session::next_interesting`] would stop.
    pub fn interesting(&self, steps_max: u32) -> Option<(u32, Micros)> {
        let (mut ahead, mut request_end) = (self.state.clone(), None);
        for steps in 0..steps_max {
            let violations = ahead.at.violations;
            let is_end = ahead.is_at_limit()
                || ahead.work() > self.state.work() + WORK_STRIDE
                || !ahead.step(&self.branch().script);
            let here = (ahead.at.steps, ahead.at.now);
            if is_end {
                return request_end.or((steps > 0).then_some(here));
            }
            if ahead.world.is_marked() || ahead.at.violations > violations {
                return Some(here);
            }
            if ahead.world.ended_request() {
                request_end.get_or_insert(here);
            }
        }
        request_end
    }

    /// Goes to the moment right after `steps` steps, or as near to it as the run gets.
    pub(super) fn go_to(&mut self, steps: u32) {
        self.restore_before(steps);
        while self.state.at.steps < steps {
            if !self.step() {
                break;
            }
        }
        self.now = self.state.at.now;
    }

    /// Takes up the latest checkpoint at or before `steps`, unless the present state is nearer.
    fn restore_before(&mut self, steps: u32) {
        let here = self.state.at.steps;
        if let Some((checkpoint_steps, state)) = self.branch().checkpoints.before(steps)
            && (here > steps || checkpoint_steps > here)
        {
            self.state = (*state).clone();
            // The backdrop's cache key is reliable only while the run goes forward on one branch.
            self.backdrop.take();
        }
    }

    /// Does something to the world at the present moment. In the past it starts a branch.
    pub fn inject(&mut self, input: Input) -> Result<(), InputError> {
        self.check(&input)?;
        if self.in_past() {
            self.start_branch();
        }
        let entry = Entry { step: self.state.at.steps, at: self.now, input };
        let branch = &mut self.branches[self.current];
        branch.script.0.push(entry);
        // An idle run may have been played beyond now. After this input, that stretch is unknown again.
        branch.known_until = self.now;
        self.step();
        Ok(())
    }

    /// Whether an input could be injected now.
    pub fn check(&self, input: &Input) -> Result<(), InputError> {
        if let Some(error) = (self.facts.refuses)(input) {
            return Err(error);
        }
        self.state.world.check(input)?;
        if self.state.is_at_limit() {
            return Err(InputError::AtLimit);
        }
        let inputs = self.branch().script.count_before(self.state.at.steps);
        let branch_needed = self.in_past() && self.branches.len() >= BRANCHES_MAX;
        if inputs >= INPUTS_MAX || branch_needed { Err(InputError::TooMany) } else { Ok(()) }
    }

    fn start_branch(&mut self) {
        self.branches.push(self.branch_so_far());
        self.current = self.branches.len() - 1;
    }

    /// Invalidates the caches after the branch was truncated.
    pub(super) fn forget_caches(&mut self) {
        self.digest_cache.get_mut().branch = NO_BRANCH;
        *self.span_cache.get_mut() = SpanCache::new(self.current, Lang::default());
    }

    /// A branch that grows from the present moment.
    pub(super) fn branch_so_far(&self) -> Branch {
        let steps = self.state.at.steps;
        let branch = self.branch();
        let Landmarks { marks, power, changes, lost_writes } = &branch.landmarks;
        Branch {
            name: String::new(),
            parent: Some((self.current, steps, self.now)),
            script: branch.script.before(steps),
            trace: branch.trace.prefix(self.state.at.records),
            steps,
            known_until: self.now,
            landmarks: Landmarks {
                marks: marks.iter().filter(|mark| mark.step < steps).cloned().collect(),
                power: power[..power.partition_point(|(step, ..)| *step < steps)].to_vec(),
                changes: changes[..changes.partition_point(|id| id.0 < self.state.at.records)].to_vec(),
                lost_writes: lost_writes.iter().copied().filter(|id| id.0 < self.state.at.records).collect(),
            },
            samples: branch.samples.before(self.now, self.facts.sampled_every.unwrap_or(Micros::MAX)),
            checkpoints: branch.checkpoints.prefix(steps),
        }
    }

    /// See [`crate::session::Session::adopt`].
    pub(super) fn adopt_link(&mut self, link: &str) -> Result<bool, LinkError> {
        let shared = match self.facts.link_format.read(link) {
            Err(LinkError::OtherLesson(_)) => return Ok(false),
            read => read?,
        };
        if shared.params != self.params || shared.seed != self.seed || self.branches.len() >= BRANCHES_MAX {
            return Ok(false);
        }
        let (own, other) = (&self.branch().script.0, &shared.script.0);
        let same = own.iter().zip(other).take_while(|(a, b)| a == b).count();
        let divergence = own.get(same).into_iter().chain(other.get(same));
        let divergence = divergence.map(|entry| entry.step).min();
        let (here, now) = (self.state.at.steps, self.now);
        let from = here.min(divergence.unwrap_or(shared.steps_known));
        if from < here {
            self.go_to(from);
        }
        self.start_branch();
        self.branches[self.current].script = shared.script;
        // Run the branch to its end once, so that the timeline shows all of it.
        self.go_to(shared.steps_known.min(STEPS_MAX));
        self.wait_until(shared.known_until);
        self.go_to(from);
        if from == here {
            self.set_now(now);
        }
        Ok(true)
    }

    /// Shows another branch, at the latest moment that both have, or its start.
    pub fn switch_branch(&mut self, id: usize) -> bool {
        if id >= self.branches.len() {
            return false;
        }
        let (steps, now) = (self.state.at.steps, self.now);
        let shared = self.shared_steps(self.current, id);
        let has_diverged = steps > shared;
        self.current = id;
        if has_diverged {
            self.go_to(shared);
        } else {
            self.go_to(steps);
            self.set_now(now);
        }
        true
    }

    /// How many steps two branches have in common.
    fn shared_steps(&self, a: usize, b: usize) -> u32 {
        if a == b {
            return u32::MAX;
        }
        // The branch with the larger number is never the other's ancestor.
        let (young, old) = (a.max(b), a.min(b));
        match self.branches[young].parent {
            Some((parent, step, _)) => step.min(self.shared_steps(parent, old)),
            None => 0,
        }
    }

    /// The digest of the trace up to the present moment.
    pub fn digest(&self) -> u64 {
        let upto = self.state.at.records;
        let cache = &mut *self.digest_cache.borrow_mut();
        if cache.branch != self.current {
            cache.earlier.truncate(1);
            (cache.branch, cache.records) = (self.current, STALE_RECORDS);
        }
        // Go on from the latest saved hasher before `upto`, unless the running hasher is between the two.
        let stride = (upto / DIGEST_STRIDE).min(cache.earlier.len() as u32 - 1);
        if !(stride * DIGEST_STRIDE..=upto).contains(&cache.records) {
            cache.records = stride * DIGEST_STRIDE;
            cache.hasher = cache.earlier[stride as usize].clone();
        }
        while cache.records < upto {
            let next = cache.earlier.len() as u32 * DIGEST_STRIDE;
            self.branch().trace.extend_digest(&mut cache.hasher, cache.records, next.min(upto));
            cache.records = next.min(upto);
            if cache.records == next {
                cache.earlier.push(cache.hasher.clone());
            }
        }
        cache.hasher.digest()
    }

    /// The intervals within a window during which a branch's nodes were down, up to the given step count and time.
    pub(super) fn down_spans(
        &self,
        (branch, steps, now): (usize, u32, Micros),
        (from, until): (Micros, Micros),
    ) -> Vec<(NodeId, Micros, Micros)> {
        let until = until.min(now);
        let mut open: LiteMap<NodeId, Micros> = LiteMap::new();
        let mut spans = Vec::new();
        for &(_, at, node, up) in self.branches[branch].landmarks.power.iter().take_while(|(step, ..)| *step < steps) {
            if !up {
                open.insert(node, at);
            } else if let Some(since) = open.remove(&node) {
                spans.push((node, since, at));
            }
        }
        spans.extend(open.iter().map(|(node, since)| (*node, *since, until)));
        spans.retain(|(_, since, to)| *since <= until && *to >= from);
        spans
    }

    pub(super) fn shared(&self) -> Shared {
        let step = self.state.at.steps;
        self.facts.link_format.marked(Shared {
            lesson: self.facts.about.id.to_owned(),
            params: self.params.clone(),
            seed: self.seed,
            script: self.branch().script.clone(),
            step,
            now: self.now,
            steps_known: self.branch().steps,
            known_until: self.branch().known_until,
        })
    }

    /// True when the last step brought up a question that is still unanswered.
    pub(super) fn question_just_came(&self) -> bool {
        let step = self.state.at.steps;
        let is_open = |index| !self.answers.contains_key(&(index, step)) && !self.passed.contains(&(index, step));
        let asked = &self.state.at.asked;
        self.questions && (0..asked.len()).any(|index| asked[index] == Some(step) && is_open(index))
    }
}
