//! The autoplaying run that is made while the page starts.

use crate::i18n::Lang;
use crate::lessons::{Opening, SEED, living_run};
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::browser::chunks;
use crate::ui::browser::deferred::next_task;
use std::cell::RefCell;

thread_local! {
    /// The prepared run, with its lesson's id.
    static PREPARED: RefCell<Option<(&'static str, Box<Session>)>> = const { RefCell::new(None) };
}

/// Prepares a lesson's autoplaying run.
///
/// The calls whose results are dropped are warm-ups. They make the browser compile the engine and the scene code in
/// separate event-loop tasks, instead of in one long task.
pub async fn prepare(lesson: &'static str) -> Option<()> {
    let opening = chunks::opening(lesson)?;
    next_task().await;
    drop((opening.open)(opening.first_params(), 1));
    next_task().await;
    let run = living_run(opening, opening.first_params(), SEED, false)?;
    next_task().await;
    drop(run.staging(Micros::ZERO, None, Lang::En));
    PREPARED.set(Some((lesson, run)));
    Some(())
}

/// Takes the autoplaying run that was prepared for this lesson, or creates one if there is none.
pub fn take_autoplay_run(opening: &Opening) -> Option<Box<Session>> {
    match PREPARED.take() {
        Some((lesson, run)) if lesson == opening.about.id => Some(run),
        _ => living_run(opening, opening.first_params(), SEED, false),
    }
}
