//! Challenges: tasks for someone who has had no course, each with a prepared start, a few tools and a fix.
//!
//! A [`Challenge`] is a row of `list/`. An [`Attempt`](attempt::Attempt) is a run of one, which stands still until the
//! learner makes a *move* with a tool, or lets time pass.

pub mod address;
pub mod attempt;
mod events;
pub mod fix;
pub mod harm;
pub mod list;
pub mod names;
pub mod picture;
pub mod playback;
pub mod progress;
pub mod setup;
pub mod terms;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod tools;

use crate::i18n::Lang;
use crate::session::Session;
use crate::sim::Micros;
use events::Pattern;
use harm::{Harm, Reading};
use picture::Picture;
use terms::Term;
use tools::Tool;

/// A text in English and in Chinese.
pub type Words = (&'static str, &'static str);

pub fn in_lang((english, chinese): Words, lang: Lang) -> &'static str {
    lang.pick(english, chinese)
}

pub struct Challenge {
    pub lesson: &'static str,
    pub task: &'static str,
    /// What it sets besides the task's settings, as `key=value` with spaces between.
    pub settings: &'static str,
    /// The script that has run before the first move.
    pub start: &'static str,
    pub picture: Picture,
    pub tools: &'static [Tool],
    pub pace: Pace,
    /// The fewest moves known to solve it.
    pub best_moves: usize,
    pub title: Words,
    /// What the system does, and what is weak about it.
    pub system: Words,
    /// The terms of its events that `system` does not define. Those that come first are shown first.
    pub terms: &'static [Term],
    pub goal: Words,
    pub harm: fn(Reading) -> Harm,
    /// A question, and then what to do.
    pub hints: [Words; 2],
    pub near_miss: Option<NearMiss>,
    /// If the harm is seen only after the task's goal is reached: the event that shows it.
    pub evidence: Option<Pattern>,
    /// If the task counts runs that the challenge does not: whether a run that solved it at this step is a win.
    pub is_win: Option<fn(&dyn Session, u32) -> bool>,
    /// What went wrong, in words that are true of every solution.
    pub flaw: Words,
    /// The fix, or why there is none.
    pub remedy: Words,
    pub fix: Option<Fix>,
}

/// There is only one of each.
impl PartialEq for Challenge {
    fn eq(&self, other: &Self) -> bool {
        core::ptr::eq(self, other)
    }
}

impl Challenge {
    /// Its name in addresses and in the stored progress.
    pub fn id(&self) -> String {
        format!("{}/{}", self.lesson, self.task)
    }
}

/// How the learner lets time pass. *Go on* plays to the next moment at which a choice matters, and *One step* less far.
#[derive(Copy, Clone)]
pub struct Pace {
    /// The span of one step, where events are too many to go through. Without it, a step plays to the next event.
    pub step: Option<Micros>,
    /// The most time that *Go on* lets pass.
    pub span_max: Micros,
    /// The events at which it stops.
    pub results: &'static [Pattern],
    /// Those at which it stops only while no fault of the learner's lasts, because they are the moments for one. A node's
    /// next step in its program is such a moment too.
    pub openings: &'static [Pattern],
}

impl Pace {
    pub const fn stopping_at(results: &'static [Pattern]) -> Self {
        Self { step: None, span_max: Micros::from_s(12), results, openings: &[] }
    }

    pub const fn and_before_a_fault_at(self, openings: &'static [Pattern]) -> Self {
        Self { openings, ..self }
    }

    pub const fn in_spans(self, step: Micros, span_max: Micros) -> Self {
        Self { step: Some(step), span_max, ..self }
    }
}

/// A likely try that does not count.
#[derive(Copy, Clone)]
pub struct NearMiss {
    /// The event that gives it away.
    pub event: Pattern,
    pub why: Words,
}

/// The repaired system.
pub struct Fix {
    /// What it changes in the challenge's settings.
    pub settings: &'static str,
    /// The names of the flawed system and of the repaired one.
    pub names: [Words; 2],
    /// The result of a run that reaches the goal, and of one that does not.
    pub results: [Words; 2],
    /// Takes the place of [`Challenge::system`].
    pub system: Words,
    /// The event in which the fix is seen at work, if there is one.
    pub event: Option<Pattern>,
    /// What the fix costs, in words that are true of every run.
    pub price: Words,
    /// For how long a replay goes on after the moment of the harm.
    pub settles_in: Micros,
}

/// Which system is played.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum System {
    Flawed,
    Repaired,
}
