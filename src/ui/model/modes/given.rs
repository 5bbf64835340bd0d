//! What a run that somebody else played solves already. Going on with it does not make that the reader's.

use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::run::RunCell;

/// The tasks that such a run solves, and how many acts it has.
#[derive(Clone, Default)]
pub struct Given {
    tasks: Vec<&'static str>,
    acts: usize,
}

impl Given {
    /// What a run that was brought solves at its moment. A stored one stands at its start, and is asked at its end.
    pub fn of(run: Option<&RunCell>, is_stored: bool) -> Self {
        let mut given = Self::default();
        if let Some(mut run) = run.map(|run| run.borrow_mut()) {
            let status = run.status();
            let is_ahead = is_stored && status.now == Micros::ZERO;
            if is_ahead {
                run.seek(status.steps_known);
            }
            given.note(&**run);
            if is_ahead {
                run.seek_time(Micros::ZERO);
            }
        }
        given
    }

    /// The reader is about to act. An act that takes the place of given ones makes another run of it.
    pub fn before_act(&mut self, run: &dyn Session, is_own: bool) {
        if run.script().0.len() < self.acts {
            *self = Self::default();
        }
        if !is_own {
            self.note(run);
        }
    }

    pub fn has(&self, task: &str) -> bool {
        self.tasks.contains(&task)
    }

    fn note(&mut self, run: &dyn Session) {
        let solved = run.tasks().into_iter().filter(|task| task.solved.is_some());
        self.tasks.extend(solved.map(|task| task.id));
        self.acts = run.script().0.len();
    }
}
