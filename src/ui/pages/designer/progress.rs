//! What the browser keeps of the reader's play: the latest design of each level, and the wins.

use crate::lessons::design::scorecard::{Choices, Level};
use crate::ui::browser::documents::documents;
use crate::ui::browser::enrolment;
use crate::ui::model::design::asked::handed_in;
use crate::ui::model::design::drafts::{Drafts, SavedDesigns};
use crate::ui::model::route::DESIGN;
use crate::ui::site::progress::solved_before;

pub fn saved_designs() -> SavedDesigns<'static> {
    SavedDesigns::new(documents(), enrolment::scope())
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

/// The first brief that is not won yet, or the very first if all are won.
pub fn next_brief() -> Option<Level> {
    Level::briefs().min_by_key(|brief| is_won(*brief))
}

/// The saved designs, combined with the winning designs of the levels and briefs that were won.
pub fn drafts() -> Drafts {
    let solved = solved_before(DESIGN);
    let own_briefs = solved.iter().filter_map(|it| Level::of_task(&it.id).ok()).filter(|it| it.own_brief().is_some());
    let won = Level::all().chain(Level::briefs()).filter(|it| is_won(*it));
    saved_designs().drafts().with_won(&Vec::from_iter(own_briefs.filter(|it| winner(*it).is_some()).chain(won)), winner)
}
