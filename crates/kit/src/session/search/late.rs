//! The search with late messages: one run a seed, in settings from their whole ranges, under a plan of `late_plan`.
//!
//! It judges safety alone, since at the ends of the settings a correct protocol need not make progress. Half of its runs
//! wipe disks, and judge only the properties that tolerate that.

use super::fuzz::{FuzzOutcome, Minimised, minimised, outcome};
use super::moment::{LessonSpec, Typed};
use super::start::{NOT_BOOTED, Start};
use crate::session::lesson::history_judge;
use crate::session::lesson::params::{EDITION, Param, ParamError, ParamKind, Params, VARIANT, span};
use crate::session::lesson::traits::Taught;
use crate::session::run::session::Session;
use engine::checks::Kind;
use engine::explore::Act;
use engine::i18n::Text;
use engine::internal::attempt::Attempt;
use engine::sim::{Input, MessageFault, NodeFault, Random, has_disks};
use std::rc::Rc;

/// The random streams for settings and for the number of wipes, separate from those of worlds and plans.
const SETTINGS_STREAM: u64 = 1 << 53;
const WIPES_STREAM: u64 = 1 << 54;
/// The most disks that a run wipes.
const WIPES_MAX: u64 = 3;

/// The search with late messages in one lesson.
#[derive(Copy, Clone)]
pub struct LateSearch {
    lesson: &'static LessonSpec,
    is_unsafe_on_purpose: fn(&Params) -> bool,
    has_history_judge: fn(&Params) -> bool,
    objection: fn(&Session) -> Option<Text>,
    begin: fn(&Params, u64) -> Result<LateStart, ParamError>,
}

struct LateStart {
    /// It has only the properties that the run judges.
    start: Start,
    wipes_max: u64,
}

impl LateSearch {
    /// The search in a lesson.
    pub const fn of<L: Taught>() -> Self {
        Self {
            lesson: LessonSpec::of::<L>(),
            is_unsafe_on_purpose: L::is_unsafe_on_purpose,
            has_history_judge: |params| L::history_judge(params).is_some(),
            objection: objection::<L>,
            begin: begin::<L>,
        }
    }

    /// The settings of a seed: `base`, with some values drawn anew. The variant, the rule, the edition and the parameters
    /// named in `kept` stay.
    pub fn settings(&self, base: &Params, kept: &[&str], seed: u64) -> Params {
        let mut random = Random::stream(seed, SETTINGS_STREAM);
        // Many extreme values at once leave a protocol little to do, so most runs draw few numbers.
        let numbers_percent = [0, 10, 30, 100][random.below(4) as usize];
        let mut params = base.clone();
        for spec in self.lesson.params {
            let is_number = matches!(spec.kind, ParamKind::Range(..) | ParamKind::Span(..));
            let is_drawn = random.below(100) < if is_number { numbers_percent } else { 40 };
            let Some(value) = draw(spec, &mut random) else { continue };
            let stays = [VARIANT, EDITION].contains(&spec.key) || kept.contains(&spec.key);
            if is_drawn && !stays && (self.lesson.offers)(&params, spec.key, value) {
                let drawn = params.with(self.lesson.params, spec.key, value).expect("it was drawn from the range");
                if !(self.is_unsafe_on_purpose)(&drawn) {
                    params = drawn;
                }
            }
        }
        params
    }

    /// Plays the plan of a seed in exactly these settings.
    pub(super) fn run(&self, params: &Params, seed: u64) -> Result<FuzzOutcome, ParamError> {
        let (start, attempt) = self.attempt(params, seed, None)?;
        let reached = count_late_messages(&attempt.acts);
        Ok(outcome(&start, attempt, reached))
    }

    /// Shrinks the violation that [`Self::run`] finds, within `runs_max` runs.
    pub(super) fn minimise(&self, params: &Params, seed: u64, runs_max: u32) -> Result<Option<Minimised>, ParamError> {
        let (start, attempt) = self.attempt(params, seed, None)?;
        Ok(minimised(start, attempt, runs_max))
    }

    /// Whether the judge of histories alone finds a violation in the run of a seed. `None` if these settings have no judge.
    pub fn is_history_wrong(&self, params: &Params, seed: u64) -> Result<Option<bool>, ParamError> {
        if !self.has_history_judge(params) {
            return Ok(None);
        }
        let (_, attempt) = self.attempt(params, seed, Some(history_judge::ID))?;
        Ok(Some(attempt.broke.is_some()))
    }

    /// Whether the lesson has a judge of histories in these settings.
    pub fn has_history_judge(&self, params: &Params) -> bool {
        (self.has_history_judge)(params)
    }

    /// What that judge objects to in a run of the lesson, even if the run has broken an assumption.
    pub fn objection(&self, run: &Session) -> Option<Text> {
        (self.objection)(run)
    }

    /// Judges all properties, or only this one.
    fn attempt(&self, params: &Params, seed: u64, only: Option<&str>) -> Result<(Start, Attempt), ParamError> {
        let LateStart { start, wipes_max } = (self.begin)(params, seed)?;
        let mut plan = start.usual_plan(seed, &[]);
        let until = start.add_late_messages(&mut plan, seed, wipes_max);
        let attempt = start.moment.attempt(&plan.acts, until, only);
        Ok((start, attempt))
    }
}

/// The messages that were held before a restart, and delivered after it.
fn count_late_messages(acts: &[Act]) -> u64 {
    let (mut held, mut held_across, mut count) = (Vec::new(), Vec::new(), 0);
    for act in acts {
        match act.input {
            Input::Message(id, MessageFault::Hold) => held.push(id),
            Input::Node(_, NodeFault::Restart | NodeFault::RestartWiped) => held_across.append(&mut held),
            Input::Message(id, MessageFault::DeliverNow) if held_across.contains(&id) => count += 1,
            _ => {}
        }
    }
    count
}

fn objection<L: Taught>(run: &Session) -> Option<Text> {
    L::history_judge(run.params())?.objection(run.trace().typed::<L>().0.range(0, run.record_count()))
}

fn begin<L: Taught>(params: &Params, seed: u64) -> Result<LateStart, ParamError> {
    let start = Start::new(LessonSpec::of::<L>(), params, seed, NOT_BOOTED)?;
    let mut random = Random::stream(seed, WIPES_STREAM);
    let tolerates_wipes = |id: &str| !L::ASSUMES_DURABLE_DISKS || L::TOLERATE_WIPES.contains(&id);
    let mut moment = Typed::<L>::begin(&start.params, seed, NOT_BOOTED);
    let watches = &mut moment.0.watches;
    watches.retain(|watch| watch.kind == Kind::Always);
    let mut wipes_max = 0;
    if has_disks::<L::P>() && watches.iter().any(|watch| tolerates_wipes(watch.id)) && random.below(2) == 0 {
        wipes_max = random.between(1, WIPES_MAX);
        watches.retain(|watch| tolerates_wipes(watch.id));
    }
    watches.extend(L::history_judge(&start.params).map(|judge| judge.into_watch()));
    Ok(LateStart { start: Start { moment: Rc::new(moment), ..start }, wipes_max })
}

/// Any value of a parameter, or `None` for a rule.
fn draw(spec: &Param, random: &mut Random) -> Option<i64> {
    Some(match spec.kind {
        ParamKind::Choice(choices) => choices[random.below(choices.len() as u64) as usize].value,
        ParamKind::Flag => random.below(2) as i64,
        ParamKind::Range(low, high, _) => number(low, high, random),
        ParamKind::Span(low, high, _) => {
            let from = number(low, high, random);
            span(from, number(from, high, random))
        }
        ParamKind::Rule(_) => return None,
    })
}

/// One of the two ends, or a number between them of which every order of magnitude is as likely.
fn number(low: i64, high: i64, random: &mut Random) -> i64 {
    let width = low.abs_diff(high);
    let above_low = match random.below(4) {
        0 => 0,
        1 => width,
        _ => {
            let halvings = random.below(u64::from(width.max(1).ilog2()) + 1);
            random.between(0, width >> halvings)
        }
    };
    low.saturating_add_unsigned(above_low)
}
