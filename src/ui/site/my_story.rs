//! *My story* in the browser's storage. It is read anew for each change, since another tab may have added to it.

use crate::i18n::Lang;
use crate::ui::browser::storage;
use crate::ui::model::my_story::Story;

const STORY: &str = "my-story";
/// The story before its last change.
const BEFORE: &str = "my-story.before";
/// The last story that another has taken the place of. It outlasts any changes of that other.
const REPLACED: &str = "my-story.replaced";

pub fn text() -> String {
    storage::get(STORY).unwrap_or_default()
}

pub fn kept(lang: Lang) -> Result<Story, String> {
    Story::read(&text(), lang)
}

/// False when the browser refuses.
pub fn keep(story: &Story) -> bool {
    storage::ask_to_persist();
    storage::set(BEFORE, &text());
    amend(story)
}

/// Keeps a change that [`undo`] passes over, such as a letter of the title.
pub fn amend(story: &Story) -> bool {
    storage::set(STORY, &story.write())
}

/// Keeps the present story aside, before `other` takes its place. Returns whether there was one to lose.
pub fn set_aside(other: &Story) -> bool {
    let is_lost = kept(Lang::En).map_or(true, |own| !own.moments.is_empty() && own != *other);
    if is_lost {
        storage::set(REPLACED, &text());
    }
    is_lost
}

pub fn replaced(lang: Lang) -> Option<Story> {
    Story::read(&storage::get(REPLACED).filter(|it| *it != text())?, lang).ok()
}

pub fn can_undo() -> bool {
    storage::get(BEFORE).is_some_and(|before| !before.is_empty() && before != text())
}

/// Doing it twice restores the change.
pub fn undo() {
    let before = storage::get(BEFORE).unwrap_or_default();
    storage::set(BEFORE, &text());
    storage::set(STORY, &before);
}
