//! *My story* in the browser's storage.

use crate::ui::browser::documents::documents;
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::SLOT;
use crate::ui::model::my_story::library::Library;
use crate::ui::model::route::asked;

pub fn library() -> Library<'static> {
    Library::open(documents())
}

/// The story that an address names, or else the one that was used last.
pub fn asked_slot(hash: &str) -> Option<Slot> {
    match asked(hash, SLOT) {
        // An invalid number becomes a slot that no story has, so that the page reports a missing story.
        Some(slot) => Some(slot.parse().unwrap_or(Slot::MAX)),
        None => library().last_used(),
    }
}
