//! The stories that a browser keeps, each with its last change for *Undo*.
//!
//! Stories are documents in the store. The previous version of each, and the last used slot, are the store's *hints*:
//! values that may be lost without a warning.

use super::Story;
use crate::i18n::{Lang, fill};
use crate::strings::StoryStrings;
use crate::ui::model::documents::bin::Binned;
use crate::ui::model::documents::{Documents, List, Slot};

const STORIES: List = List::Stories;

/// The key of the slot that was last opened in any tab. Moments are added to that story, unless the teacher chooses another.
const LAST_USED: &str = "my-stories.selected";
/// The keys of release 0.1.5: its one story, that story before its last change, and the story that it replaced.
const OLD_STORY: &str = "my-story";
const OLD_UNDO: &str = "my-story.before";
const OLD_SPARE: &str = "my-story.replaced";

/// A row in the list of stories.
#[derive(Clone, PartialEq, Debug)]
pub struct Summary {
    pub slot: Slot,
    pub name: String,
    pub moments: usize,
    pub is_unsaved: bool,
}

/// Where a story is after [`Library::add`].
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Added {
    pub slot: Slot,
    /// False if the list had the same story already.
    pub is_new: bool,
}

#[derive(Copy, Clone)]
pub struct Library<'a>(&'a Documents);

/// The key of a story as it was before its last change. Release 0.1.6 also kept a deleted story there.
fn undo_key(slot: Slot) -> String {
    format!("my-stories.{slot}.before")
}

/// The values of one field in a stored story. This also reads a story of a later release.
fn values<'a>(text: &'a str, field: &'a str) -> impl Iterator<Item = &'a str> {
    text.lines().filter_map(move |line| line.strip_prefix(field)?.strip_prefix(": ")).filter(|it| !it.is_empty())
}

/// The name of a stored story.
pub fn name(text: &str, lang: Lang) -> String {
    values(text, "Story").chain(values(text, "Moment")).next().unwrap_or(StoryStrings::of(lang).untitled).to_owned()
}

impl<'a> Library<'a> {
    pub fn open(documents: &'a Documents) -> Self {
        let library = Self(documents);
        documents.migrate_once(|| {
            library.migrate_deleted();
            library.migrate_single_story();
        });
        library
    }

    /// Moves deleted stories, which release 0.1.6 left under their undo keys, to the bin.
    fn migrate_deleted(self) {
        for slot in self.0.slots(STORIES).into_iter().filter(|slot| self.text(*slot).is_none()) {
            if let Some(text) = self.0.hint(&undo_key(slot)) {
                self.0.put_in_bin_from(&STORIES.id(slot), &text, Some(undo_key(slot)));
            }
        }
    }

    /// Moves the stories under the three keys of release 0.1.5 into the list.
    fn migrate_single_story(self) {
        let [story, undo, spare] = [OLD_STORY, OLD_UNDO, OLD_SPARE].map(|key| self.0.hint(key).unwrap_or_default());
        if let Some(slot) = self.migrate_key(OLD_STORY) {
            self.set_last_used(slot);
            // The undo text is an earlier version of this story only if they share a run. Otherwise it gets its own
            // slot below.
            if values(&undo, "Run").any(|run| story.contains(run)) && undo != spare {
                self.0.remove_hint(OLD_UNDO);
                self.0.set_hint(&undo_key(slot), &undo);
            }
        }
        self.migrate_key(OLD_SPARE);
        self.migrate_key(OLD_UNDO);
    }

    /// Moves the story under an old key into the list. Returns its slot, unless the list had it already.
    fn migrate_key(self, old_key: &str) -> Option<Slot> {
        let text = self.0.hint(old_key).filter(|text| *text != Story::default().write())?;
        let Some(known) = self.0.find(STORIES, &text) else { return self.0.add_from(STORIES, &text, Some(old_key)) };
        if !self.is_unsaved(known) {
            self.0.remove_hint(old_key);
        }
        None
    }

    pub fn stories(self, lang: Lang) -> Vec<Summary> {
        let summary = |(slot, text): (Slot, String)| Summary {
            slot,
            name: name(&text, lang),
            moments: values(&text, "Moment").count(),
            is_unsaved: self.is_unsaved(slot),
        };
        self.0.all(STORIES).map(summary).collect()
    }

    /// The slot of the story that was last opened, or of the first story if that one is gone.
    pub fn last_used(self) -> Option<Slot> {
        let noted = self.0.hint(LAST_USED).and_then(|slot| slot.parse().ok());
        noted.into_iter().chain(self.0.slots(STORIES)).find(|slot| self.text(*slot).is_some())
    }

    pub fn set_last_used(self, slot: Slot) {
        self.0.set_hint(LAST_USED, &slot.to_string());
    }

    pub fn text(self, slot: Slot) -> Option<String> {
        self.0.get(&STORIES.id(slot))
    }

    pub fn story(self, slot: Slot, lang: Lang) -> Result<Story, String> {
        Story::read(&self.text(slot).ok_or(StoryStrings::of(lang).gone)?, lang)
    }

    pub fn is_unsaved(self, slot: Slot) -> bool {
        self.0.is_unsaved(&STORIES.id(slot))
    }

    /// Adds a story, unless the list has the same. It takes the slot of a story in which nothing was ever written, if there is one.
    pub fn add(self, story: &Story, lang: Lang) -> Result<Added, String> {
        if let Some(slot) = self.0.find(STORIES, &story.write()) {
            return Ok(Added { slot, is_new: false });
        }
        let blank = self.0.find(STORIES, &Story::default().write()).filter(|slot| !self.can_undo(*slot));
        let filled = blank.inspect(|slot| self.amend(*slot, &Story::default().write(), story));
        let slot = filled.or_else(|| self.0.add(STORIES, &story.write()));
        let slot = slot.ok_or_else(|| full(lang))?;
        self.0.remove_hint(&undo_key(slot));
        Ok(Added { slot, is_new: true })
    }

    pub fn save(self, slot: Slot, story: &Story) {
        self.replace(slot, &story.write());
    }

    /// Saves a change that [`Self::undo`] passes over, such as a letter of the title. `shown` is the stored text that
    /// the teacher was looking at. Any other goes to the bin.
    pub fn amend(self, slot: Slot, shown: &str, story: &Story) {
        self.0.write(&STORIES.id(slot), Some(shown), &story.write());
    }

    /// Saves a text, and keeps the previous one for *Undo*. The old undo text is removed first, to free space for the
    /// story.
    fn replace(self, slot: Slot, text: &str) {
        if let Some(before) = self.text(slot).filter(|before| before != text) {
            self.0.remove_hint(&undo_key(slot));
            self.0.write(&STORIES.id(slot), Some(&before), text);
            self.0.set_hint(&undo_key(slot), &before);
        }
    }

    /// Moves a story to the bin. `None` if it is gone already.
    pub fn delete(self, slot: Slot) -> Option<Binned> {
        let text = self.text(slot)?;
        self.0.remove_hint(&undo_key(slot));
        self.0.delete(&STORIES.id(slot));
        Some(Binned { list: STORIES, slot, text })
    }

    pub fn can_undo(self, slot: Slot) -> bool {
        self.0.hint(&undo_key(slot)).is_some()
    }

    /// Takes back a story's last change. Doing it twice restores the change.
    pub fn undo(self, slot: Slot) {
        if let Some(before) = self.0.hint(&undo_key(slot)) {
            self.replace(slot, &before);
        }
    }
}

/// Says that no story can be added.
pub fn full(lang: Lang) -> String {
    fill(StoryStrings::of(lang).too_many_stories, &[&STORIES.capacity().to_string()])
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
