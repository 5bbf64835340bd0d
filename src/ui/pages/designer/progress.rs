//! What the browser keeps of the reader's play: the latest design of each level, and the wins.

use crate::lessons::design::scorecard::{Choices, Level};
use crate::ui::browser::{enrolment, storage};
use crate::ui::model::design::asked::handed_in;
use crate::ui::model::design::drafts::Drafts;
use crate::ui::model::route::DESIGN;
use crate::ui::site::progress::solved_before;

fn drafts_key() -> String {
    format!("drafts.{DESIGN}{}", enrolment::scope())
}

fn replaced_key() -> String {
    format!("replaced.{DESIGN}{}", enrolment::scope())
}

pub fn is_won(level: Level) -> bool {
    level.task().is_some_and(|task| solved_before(DESIGN).iter().any(|it| it.id == task))
}

/// The design with which the reader won, if its run is kept.
pub fn winner(level: Level) -> Option<Choices> {
    let task = level.task()?;
    let link = solved_before(DESIGN).into_iter().find(|it| it.id == task)?.link?;
    handed_in(&link).ok().filter(|it| it.level == level).map(|it| it.choices)
}

/// The first that is not won yet, or else the first.
pub fn next_brief() -> Option<Level> {
    Level::briefs().min_by_key(|brief| is_won(*brief))
}

fn stored(key: &str) -> Drafts {
    Drafts(storage::get(key).unwrap_or_default())
}

pub fn drafts() -> Drafts {
    let solved = solved_before(DESIGN);
    let own_briefs = solved.iter().filter_map(|it| Level::of_task(&it.id).ok()).filter(|it| it.own_brief().is_some());
    let won = Level::all().chain(Level::briefs()).filter(|it| is_won(*it));
    stored(&drafts_key()).with_won(&Vec::from_iter(own_briefs.filter(|it| winner(*it).is_some()).chain(won)), winner)
}

/// The reader's latest design in a level, and those that a design from elsewhere has replaced.
pub fn own_designs(level: Level) -> Vec<Choices> {
    let mut all = Vec::from_iter(stored(&drafts_key()).all_of(level));
    stored(&replaced_key()).all_of(level).for_each(|it| kit::add_once(&mut all, it));
    all
}

/// Saves a design that was made by changing `base`. If the level's draft is not that base, as after a link or in a second
/// tab, the draft is saved apart first. Returns whether the browser has saved both.
pub fn keep_draft(level: Level, base: Choices, choices: Choices) -> bool {
    if let Some(draft) = stored(&drafts_key()).all_of(level).find(|it| ![base, choices].contains(it)) {
        let mut replaced = stored(&replaced_key());
        replaced.push(level, draft);
        if !storage::set(&replaced_key(), &replaced.0) {
            return false;
        }
    }
    let mut drafts = drafts();
    drafts.keep(level, choices);
    storage::set(&drafts_key(), &drafts.0)
}
