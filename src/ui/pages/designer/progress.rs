//! What the browser keeps of the reader's play: the latest design of each level, and the wins.

use crate::lessons::design::scorecard::{Choices, Level};
use crate::ui::browser::{enrolment, storage};
use crate::ui::model::design::drafts::Drafts;
use crate::ui::model::route::DESIGN;
use crate::ui::site::progress::solved_before;

fn key(what: &str) -> String {
    format!("{what}.{DESIGN}{}", enrolment::scope())
}

pub fn won_levels() -> Vec<Level> {
    let solved = solved_before(DESIGN);
    Level::all().filter(|level| solved.iter().any(|task| Some(&*task.id) == level.task())).collect()
}

/// A brief is no task, since a new task would change the marks of courses that set the whole lesson.
pub fn won_briefs() -> Vec<Level> {
    let names = storage::get(&key("briefs")).unwrap_or_default();
    names.split_whitespace().filter_map(|name| Level::parse_brief(name).ok()).collect()
}

/// Returns whether the browser has kept it.
pub fn keep_won_brief(brief: Level) -> bool {
    let names = storage::get(&key("briefs")).unwrap_or_default();
    won_briefs().contains(&brief) || storage::set(&key("briefs"), &format!("{names} {}", brief.name()))
}

/// The first that is not won yet, or else the first.
pub fn next_brief() -> Option<Level> {
    let won = won_briefs();
    Level::briefs().min_by_key(|brief| won.contains(brief))
}

pub fn drafts() -> Drafts {
    Drafts(storage::get(&key("drafts")).unwrap_or_default()).with_won(won_levels().into_iter())
}

/// Returns whether the browser has kept it.
pub fn keep_draft(level: Level, choices: Choices) -> bool {
    let mut drafts = drafts();
    drafts.keep(level, choices);
    storage::set(&key("drafts"), &drafts.0)
}
