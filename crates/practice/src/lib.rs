//! Practice: questions about moments of real runs.
//!
//! A lesson declares each [`Kind`] of question, and lists them with [`kinds!`]. Its tests search random runs for moments
//! that fit, and record them as a pool. The page replays one moment to ask one question.

mod kind;
mod pool;
mod prompt;
mod replay;
mod step;

pub use kind::{Answer, CANNOT_TELL, Case, Explanation, Form, Kind, NO, WrongRule, YES};
pub use kind::{Given, KindInfo};
pub use pool::Moment;
pub use prompt::{Choice, Field, Prompt, RingMark, Value};
#[doc(hidden)]
pub use replay::{Marked, Replay, Simulation, reader};
pub use step::{Outcome, View};

use kit::entry::Opening;
use kit::session::Params;

/// A lesson's practice, without its types. [`kinds!`] defines it.
pub struct Practice {
    /// The lesson whose runs they are steps of.
    pub lesson: &'static Opening,
    /// The kinds of question, the plainest first.
    pub kinds: &'static [KindInfo],
    /// The text of `recorded/practice.txt`.
    pub pools: &'static str,
    /// Begins a run for [`Practice::replay`].
    pub start: Start,
}

/// Starts a run with these checked parameters and this seed.
type Start = fn(&Params, u64) -> Box<dyn Simulation>;

#[doc(hidden)]
impl Practice {
    pub const fn new(lesson: &'static Opening, kinds: &'static [KindInfo], pools: &'static str, start: Start) -> Self {
        Self { lesson, kinds, pools, start }
    }

    /// Every stored moment.
    pub fn moments(&self) -> Vec<Moment> {
        Moment::parse_all(self.pools, self.kinds)
    }

    /// Replays a stored link up to its moment.
    pub fn replay(&self, link: &str) -> Option<Box<dyn Simulation>> {
        let shared = self.lesson.link_format.read(link).ok()?;
        let mut run = (self.start)(&shared.params, shared.seed);
        for step in 0..shared.step {
            run.step(shared.script.at_step(step));
        }
        Some(run)
    }
}

/// Defines a lesson's `PRACTICE` from its kinds, the plainest first: `kinds!(RaftLesson: Vote, Append)`.
#[macro_export]
macro_rules! kinds {
    ($lesson:ty: $($kind:ty),+ $(,)?) => {
        /// The lesson's questions.
        pub static PRACTICE: $crate::Practice = $crate::Practice::new(
            &OPENING,
            &[$($crate::KindInfo::of::<$kind>()),+],
            include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/recorded/practice.txt")),
            |params, seed| Box::new($crate::Replay::<$lesson>::new(params, seed, &[$($crate::reader::<$kind>),+])),
        );
    };
}
