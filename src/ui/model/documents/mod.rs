//! The one store for what a user writes: stories, courses, briefs, Python programs and designs.
//!
//! It guarantees that a text goes only by an explicit act, or after a warning:
//!
//! - A deleted text goes to the [bin], and so does one that is overwritten by a tab that has not seen it.
//! - A write that the browser refuses is held for as long as the page lasts, and is tried again. Meanwhile the document
//!   counts as *unsaved*, and its page must say so.

pub mod bin;
pub mod dates;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub mod fake;
mod id;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use id::{Id, List, Slot};
use std::cell::{Cell, RefCell};

/// The browser's storage, which all its tabs share.
pub trait Storage {
    fn get(&self, key: &str) -> Option<String>;
    /// False if the browser refuses.
    fn set(&self, key: &str, text: &str) -> bool;
    fn remove(&self, key: &str);
    fn keys(&self) -> Vec<String>;
    /// The browser's clock, in milliseconds since 1970.
    fn now_ms(&self) -> u64;
}

/// A text to store, as a document or in the bin.
struct Write {
    id: Id,
    text: String,
    target: Target,
    /// The key under which an earlier release kept the text. It is removed once this write is saved.
    old_key: Option<String>,
}

#[derive(PartialEq)]
enum Target {
    /// `base` is the saved text that the writer has seen, and so may overwrite.
    Document {
        base: Option<String>,
    },
    Bin,
}

/// One page's view of the store. It reads the storage anew at each call, since another tab may have changed it.
pub struct Documents {
    storage: Box<dyn Storage>,
    /// The writes that the browser has refused, the oldest first.
    unsaved: RefCell<Vec<Write>>,
    /// The keys and values of the [hints](Self::hint) that it has refused.
    unsaved_hints: RefCell<Vec<(String, String)>>,
    revisions: [Cell<u32>; List::COUNT],
    has_migrated: Cell<bool>,
}

impl Documents {
    pub fn new(storage: impl Storage + 'static) -> Self {
        Self {
            storage: Box::new(storage),
            unsaved: RefCell::default(),
            unsaved_hints: RefCell::default(),
            revisions: Default::default(),
            has_migrated: Cell::default(),
        }
    }

    pub fn get(&self, id: &Id) -> Option<String> {
        let unsaved = self.unsaved.borrow();
        let held = unsaved.iter().find(|write| write.id == *id && write.target != Target::Bin);
        held.map(|write| write.text.clone()).or_else(|| self.saved(id))
    }

    /// A document's text in the storage. An empty text in a list counts as none: release 0.1.6 marked deletions so.
    fn saved(&self, id: &Id) -> Option<String> {
        self.storage.get(&id.key()).filter(|text| !text.is_empty() || !matches!(id, Id::Listed(..)))
    }

    /// The slots that have a key, in ascending order.
    pub fn slots(&self, list: List) -> Vec<Slot> {
        let keys = self.storage.keys();
        let mut slots = Vec::from_iter(keys.iter().filter_map(|key| key.strip_prefix(list.key_prefix())?.parse().ok()));
        slots.extend(self.unsaved.borrow().iter().filter_map(|write| match write.id {
            Id::Listed(own, slot) if own == list => Some(slot),
            _ => None,
        }));
        crate::sim::sort_few(&mut slots);
        slots.dedup();
        slots
    }

    /// The documents of a list, in the order in which they were added.
    pub fn all(&self, list: List) -> impl Iterator<Item = (Slot, String)> {
        self.slots(list).into_iter().filter_map(move |slot| Some((slot, self.get(&list.id(slot))?)))
    }

    /// The last slot with this text.
    pub fn find(&self, list: List, text: &str) -> Option<Slot> {
        self.all(list).filter(|(_, own)| own == text).last().map(|(slot, _)| slot)
    }

    pub fn is_full(&self, list: List) -> bool {
        self.all(list).count() >= list.capacity()
    }

    fn next_slot(&self, list: List) -> Slot {
        let binned = self.binned(list).into_iter().map(|it| it.slot);
        self.slots(list).into_iter().chain(binned).max().map_or(0, |last| last.wrapping_add(1))
    }

    /// `None` if the list is full.
    pub fn add(&self, list: List, text: &str) -> Option<Slot> {
        self.add_from(list, text, None)
    }

    /// Like [`Self::add`], and removes an earlier release's `old_key` once the text is saved.
    pub fn add_from(&self, list: List, text: &str, old_key: Option<&str>) -> Option<Slot> {
        let next = (!self.is_full(list)).then(|| self.next_slot(list))?;
        // Other tabs cannot see a held document, and would give its slot to theirs. So it takes one far beyond those.
        let slot = if self.set_dated(&list.id(next), text) { next } else { next.max(self.now_ms()) };
        let (text, old_key) = (text.to_owned(), old_key.map(str::to_owned));
        self.save_or_hold(Write { id: list.id(slot), text, target: Target::Document { base: None }, old_key });
        Some(slot)
    }

    /// Replaces the `expected` text. If the document has another by now, that goes to the bin first.
    pub fn write(&self, id: &Id, expected: Option<&str>, text: &str) {
        let text = text.to_owned();
        self.save_or_hold(match self.take_unsaved(id) {
            Some(held) => {
                if expected != Some(&held.text) {
                    self.put_in_bin(id, &held.text);
                }
                Write { text, ..held }
            }
            None => {
                let target = Target::Document { base: expected.map(str::to_owned) };
                Write { id: id.clone(), text, target, old_key: None }
            }
        });
    }

    /// Moves a document to the bin.
    pub fn delete(&self, id: &Id) {
        if let Some((text, old_key)) = self.take(id) {
            self.save_or_hold(Write { id: id.clone(), text, target: Target::Bin, old_key });
        }
    }

    /// Removes a document whose text another one has too.
    pub fn remove_duplicate(&self, id: &Id) {
        self.take(id);
        self.remove_unused_dates(id);
    }

    /// Removes a document, and returns its text and its old key.
    fn take(&self, id: &Id) -> Option<(String, Option<String>)> {
        self.count_change(id);
        let (saved, held) = (self.saved(id), self.take_unsaved(id));
        // If another tab has saved a text while ours was unsaved, keep that text: the user has not seen it.
        if held.as_ref().is_none_or(|held| held.target == Target::Document { base: saved.clone() }) {
            self.storage.remove(&id.key());
        }
        held.map(|held| (held.text, held.old_key)).or(saved.map(|text| (text, None)))
    }

    fn take_unsaved(&self, id: &Id) -> Option<Write> {
        let mut unsaved = self.unsaved.borrow_mut();
        let index = unsaved.iter().position(|write| write.id == *id && write.target != Target::Bin)?;
        Some(unsaved.remove(index))
    }

    fn save_or_hold(&self, write: Write) {
        let is_saved = match &write.target {
            Target::Bin => self.save_in_bin(&write.id, &write.text),
            Target::Document { base } => self.save(&write.id, base.as_deref(), &write.text),
        };
        self.count_change(&write.id);
        if !is_saved {
            self.unsaved.borrow_mut().push(write);
        } else if let Some(old_key) = &write.old_key {
            self.storage.remove(old_key);
        }
    }

    /// False if the browser refuses. The saved text is then unchanged.
    fn save(&self, id: &Id, base: Option<&str>, text: &str) -> bool {
        // A refused write may be the saved text's backup in the bin, so do not overwrite that text yet.
        if self.is_unsaved(id) {
            return false;
        }
        // Look for a conflict: a saved text that is neither the one that the writer saw nor the new one.
        match (self.saved(id).filter(|saved| Some(&**saved) != base && saved != text), id) {
            (None, _) => self.set_dated(id, text),
            // Another tab has given this slot to a new document of its own.
            (Some(_), Id::Listed(list, _)) if base.is_none() => self.set_dated(&list.id(self.next_slot(*list)), text),
            (Some(displaced), _) => self.save_in_bin(id, &displaced) && self.set_dated(id, text),
        }
    }

    /// Tries each refused write again.
    pub fn retry(&self) {
        self.unsaved.take().into_iter().for_each(|write| self.save_or_hold(write));
    }

    /// Whether this document's text, or one on its way to the bin, lasts only as long as the page.
    pub fn is_unsaved(&self, id: &Id) -> bool {
        self.unsaved.borrow().iter().any(|write| write.id == *id)
    }

    pub fn has_unsaved(&self, list: List) -> bool {
        self.unsaved.borrow().iter().any(|write| matches!(write.id, Id::Listed(own, _) if own == list))
    }

    /// Drops the programs and designs that only the page holds, since a student has asked to forget their work.
    pub fn forget_unsaved(&self) {
        self.unsaved.borrow_mut().retain(|write| matches!(write.id, Id::Listed(..)));
    }

    /// A counter of this page's changes to a list, so that a view need not reread the list for every frame.
    pub fn revision(&self, list: List) -> u32 {
        self.revisions[list as usize].get()
    }

    fn count_change(&self, id: &Id) {
        if let Id::Listed(list, _) = id {
            self.revisions[*list as usize].update(|count| count.wrapping_add(1));
        }
    }

    /// Runs a migration of earlier releases' data at most once per page load. While the storage is full the old keys
    /// stay, so they cannot show whether it has run.
    pub fn migrate_once(&self, migrate: impl FnOnce()) {
        if !self.has_migrated.replace(true) {
            migrate();
        }
    }

    /// A value beside the documents whose loss needs no warning, such as the story that was selected last.
    pub fn hint(&self, key: &str) -> Option<String> {
        let held = self.unsaved_hints.borrow().iter().find(|(own, _)| own == key).map(|(_, text)| text.clone());
        held.or_else(|| self.storage.get(key)).filter(|text| !text.is_empty())
    }

    pub fn set_hint(&self, key: &str, text: &str) {
        self.remove_hint(key);
        if !self.storage.set(key, text) {
            self.unsaved_hints.borrow_mut().push((key.to_owned(), text.to_owned()));
        }
    }

    pub fn remove_hint(&self, key: &str) {
        self.unsaved_hints.borrow_mut().retain(|(own, _)| own != key);
        self.storage.remove(key);
    }
}
