//! Challenges: tasks for someone who has had no course, each with a prepared start, a few tools and patches.
//!
//! A [`Challenge`] is a row of `list/`. An [`Attempt`](attempt::Attempt) is a run of one, which stands still until the
//! learner makes a *move* with a tool, or lets time pass.

pub mod address;
pub mod attempt;
pub mod dare;
pub mod events;
pub mod list;
pub mod names;
pub mod picture;
pub mod playback;
pub mod program;
pub mod progress;
pub mod replay;
pub mod setup;
pub mod terms;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod tools;

use crate::i18n::Lang;
use crate::session::Session;
use crate::sim::Micros;
use events::Pattern;
use kit::session::harm::Harm;
use picture::Picture;
use program::Line;
use progress::Progress;
use terms::Term;
use tools::Tool;

/// A text in English and in Chinese.
pub type Words = (&'static str, &'static str);

pub fn in_lang((english, chinese): Words, lang: Lang) -> &'static str {
    lang.pick(english, chinese)
}

pub struct Challenge {
    pub lesson: &'static str,
    /// What it sets besides the settings of the first round's task, as `key=value` with spaces between.
    pub settings: &'static str,
    /// The script that has run before the first move.
    pub start: &'static str,
    pub title: Words,
    /// What the trade calls its flaw, and what to remember of it.
    pub known_as: Words,
    pub moral: Words,
    pub program: &'static [Line],
    /// The terms of its events that no other text defines. Those that come first are shown first.
    pub terms: &'static [Term],
    pub first: Round,
    /// Why the patch that holds does so, or why there is none.
    pub remedy: Words,
    /// If there are several, the learner chooses among them.
    pub patches: &'static [Patch],
}

impl Challenge {
    /// Its name in addresses and in the stored progress.
    pub fn id(&self) -> String {
        format!("{}/{}", self.lesson, self.first.task)
    }

    pub fn unpatched(&'static self) -> System {
        System { challenge: self, round: &self.first, patch: None }
    }

    /// The systems that can be broken: the unpatched one, and then each patch with a hole.
    pub fn rounds(&'static self) -> impl Iterator<Item = System> {
        let holes = self.patches.iter().filter(|patch| matches!(patch.class, Class::Hole { .. }));
        [self.unpatched()].into_iter().chain(holes.map(|patch| self.unpatched().with(patch)))
    }

    /// Whether any of its rounds is won. A dare can lead to a later one first.
    pub fn is_solved(&'static self, progress: &Progress) -> bool {
        self.rounds().any(|system| system.moves(progress).is_some())
    }

    /// The patch that holds.
    pub fn fix(&self) -> Option<&'static Patch> {
        self.patches.iter().find(|patch| matches!(patch.class, Class::Holds { .. }))
    }

    /// Whether no patch holds, and the learner has broken them all.
    pub fn is_beyond_repair(&'static self, progress: &Progress) -> bool {
        self.fix().is_none() && self.rounds().skip(1).all(|system| system.moves(progress).is_some())
    }

    pub fn offers_choice(&self) -> bool {
        self.patches.len() > 1
    }

    pub fn cure_elsewhere(&self) -> Option<&'static Cure> {
        list::CURES.iter().find(|cure| cure.challenge.id() == self.id())
    }
}

/// A playground that shows what no patch of a challenge can do, since a patch only changes its own lesson's settings.
pub struct Cure {
    pub challenge: &'static Challenge,
    pub words: Words,
    pub address: &'static str,
}

/// A goal, and the tools to reach it.
pub struct Round {
    /// The lesson's task that judges it. The lesson's `HARMS` have its line of promise and fact.
    pub task: &'static str,
    /// What its tools need besides the challenge's settings.
    pub settings: &'static str,
    pub picture: Picture,
    pub tools: &'static [Tool],
    pub pace: Pace,
    /// The fewest moves known to win it.
    pub best_moves: usize,
    /// What the system does. It leads up to the lines of the program that are on no card.
    pub system: Words,
    pub goal: Words,
    /// A question, and then what to do.
    pub hints: [Words; 2],
    pub near_miss: Option<NearMiss>,
    /// If the harm is seen only after the task's goal is reached: the event that shows it.
    pub evidence: Option<Pattern>,
    /// If the task counts runs that the round does not: whether a run that solved it at this step is a win.
    pub is_win: Option<fn(&Session, u32) -> bool>,
    /// What went wrong, in words that are true of every solution.
    pub flaw: Words,
}

impl Round {
    pub fn harm(&self, run: &Session, lang: Lang) -> Harm {
        run.harm(self.task, lang).expect("every round has its line in the tests")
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
    /// The event that gives it away. So does solving the task without a win: see [`Round::is_win`].
    pub event: Pattern,
    pub why: Words,
}

/// A change to a challenge's unpatched system.
pub struct Patch {
    pub name: Words,
    /// What it changes in the challenge's settings.
    pub settings: &'static str,
    /// All lines of the nodes whose program it changes.
    pub program: &'static [Line],
    /// The event in which it is seen at work, if there is one.
    pub event: Option<Pattern>,
    /// For how long a replay goes on after the moment of the harm.
    pub settles_in: Micros,
    pub class: Class,
}

/// How good a patch is. The tests establish this, since one replay cannot.
pub enum Class {
    /// The first round's trick still works, as the script `attack` shows.
    Useless { attack: &'static str, why: Words },
    /// It stops that trick, and falls to another. `id` names its round in the stored progress.
    Hole { id: &'static str, round: &'static Round },
    /// `system` takes the place of [`Round::system`], and `price` is true of every run.
    Holds { held: Held, system: Words, price: Words },
}

/// What the verdict says of a patch that has held.
#[derive(Copy, Clone)]
pub enum Held {
    /// Its name, if it is one of several. [`Challenge::remedy`] then gives the reason.
    KnownAs(Words),
    /// The reason, in words that are true of every run. The remedy has been read before.
    Because(Words),
}

/// What is played: a challenge's system, with or without a patch, under the rules of one of its rounds.
#[derive(Copy, Clone, PartialEq)]
pub struct System {
    pub challenge: &'static Challenge,
    pub round: &'static Round,
    pub patch: Option<&'static Patch>,
}

impl System {
    /// With this patch instead. A patch with a hole brings its own round.
    pub fn with(self, patch: &'static Patch) -> Self {
        let round = if let Class::Hole { round, .. } = patch.class { round } else { self.round };
        Self { round, patch: Some(patch), ..self }
    }

    /// Its name in the stored progress. `None` if it is no round to be won.
    pub fn id(self) -> Option<String> {
        match self.patch.map(|patch| &patch.class) {
            None => Some(self.challenge.id()),
            Some(Class::Hole { id, .. }) => Some(format!("{}+{id}", self.challenge.id())),
            Some(_) => None,
        }
    }

    /// The fewest moves in which it has been broken.
    pub fn moves(self, progress: &Progress) -> Option<usize> {
        progress.moves(&self.id()?)
    }

    /// The number of its round, from one.
    pub fn number(self) -> Option<usize> {
        Some(self.challenge.rounds().position(|it| it == self)? + 1)
    }
}

/// There is only one of each row.
macro_rules! equal_by_address {
    ($($row:ty),*) => {$(
        impl PartialEq for $row {
            fn eq(&self, other: &Self) -> bool {
                core::ptr::eq(self, other)
            }
        }
    )*};
}
equal_by_address!(Challenge, Round, Patch);
