//! Tracks the tasks that a shared or stored run had already solved, so that continuing it earns no credit for them.

use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::run::RunCell;

/// The tasks that somebody else's run solves, and the length of its script.
#[derive(Clone, Default)]
pub struct Given {
    tasks: Vec<&'static str>,
    act_count: usize,
}

impl Given {
    /// Records what a run solves at its current step. A stored run opens at its start, so it is checked at its end.
    pub fn of(run: Option<&RunCell>, is_stored: bool) -> Self {
        let mut given = Self::default();
        if let Some(mut run) = run.map(|run| run.borrow_mut()) {
            let status = run.status();
            let must_seek = is_stored && status.now == Micros::ZERO;
            if must_seek {
                run.seek(status.steps_known);
            }
            given.record_solved(&run);
            if must_seek {
                run.seek_time(Micros::ZERO);
            }
        }
        given
    }

    /// Called before the reader acts. If some of the run's original acts are gone, its solved tasks are forgotten.
    pub fn before_act(&mut self, run: &Session, is_own: bool) {
        if run.script().0.len() < self.act_count {
            *self = Self::default();
        }
        if !is_own {
            self.record_solved(run);
        }
    }

    pub fn has(&self, task: &str) -> bool {
        self.tasks.contains(&task)
    }

    fn record_solved(&mut self, run: &Session) {
        let solved = run.tasks().into_iter().filter(|task| task.solved.is_some());
        self.tasks.extend(solved.map(|task| task.id));
        self.act_count = run.script().0.len();
    }
}
