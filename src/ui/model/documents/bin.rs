//! The bin: texts that were deleted or overwritten. Only the user removes one.
//!
//! All documents of a list share one storage key for the bin. Its value is a sequence of *entries*, each a slot (the
//! number of a document in its list), a space and a text. A program and the designs have a key each, and entries
//! without slots. A write that the browser has refused is *held* in `Documents::unsaved`.

use super::{Documents, Id, List, Slot, Target, Write};

/// A document of a list, in the bin.
#[derive(Clone, PartialEq, Debug)]
pub struct Binned {
    pub list: List,
    pub slot: Slot,
    pub text: String,
}

impl Documents {
    /// The raw entries under this document's bin key, including unsaved ones, the latest first.
    pub fn bin_entries(&self, id: &Id) -> Vec<String> {
        let unsaved = self.unsaved.borrow();
        let held =
            unsaved.iter().rev().filter(|write| write.target == Target::Bin && write.id.bin_key() == id.bin_key());
        kit::distinct(held.map(|write| write.id.bin_entry(&write.text)).chain(self.saved_entries(id)))
    }

    fn saved_entries(&self, id: &Id) -> Vec<String> {
        let saved = self.storage.get(&id.bin_key()).unwrap_or_default();
        saved.split(id.bin_separator()).filter(|entry| !entry.is_empty()).map(str::to_owned).collect()
    }

    /// A list's documents in the bin, the latest first.
    pub fn binned(&self, list: List) -> Vec<Binned> {
        let read = |entry: &String| {
            let (slot, text) = entry.split_once(' ')?;
            Some(Binned { list, slot: slot.parse().ok()?, text: text.to_owned() })
        };
        // Every slot of the list leads to the same bin.
        let any_document = list.id(0);
        self.bin_entries(&any_document).iter().filter_map(read).collect()
    }

    /// Keeps a text that is about to be replaced. The document is not overwritten until this is saved.
    pub fn put_in_bin(&self, id: &Id, text: &str) {
        self.put_in_bin_from(id, text, None);
    }

    /// Like [`Self::put_in_bin`], and removes an earlier release's `old_key` once the text is saved.
    pub fn put_in_bin_from(&self, id: &Id, text: &str, old_key: Option<String>) {
        self.save_or_hold(Write { id: id.clone(), text: text.to_owned(), target: Target::Bin, old_key });
    }

    /// False if the browser refuses.
    pub(super) fn save_in_bin(&self, id: &Id, text: &str) -> bool {
        let entry = id.bin_entry(text);
        let mut entries = self.saved_entries(id);
        entries.retain(|other| *other != entry);
        entries.insert(0, entry);
        self.save_entries(id, &entries)
    }

    fn save_entries(&self, id: &Id, entries: &[String]) -> bool {
        if entries.is_empty() {
            self.storage.remove(&id.bin_key());
            return true;
        }
        self.storage.set(&id.bin_key(), &entries.join(id.bin_separator()))
    }

    /// Deletes a document of a list for good.
    pub fn erase(&self, binned: &Binned) {
        let id = binned.list.id(binned.slot);
        self.erase_text(&id, &binned.text);
        self.remove_unused_dates(&id);
    }

    /// Deletes a text from a document's part of the bin.
    pub fn erase_text(&self, id: &Id, text: &str) {
        let is_this_text = |write: &mut Write| write.target == Target::Bin && write.id == *id && write.text == text;
        for old_key in self.unsaved.borrow_mut().extract_if(.., is_this_text).filter_map(|write| write.old_key) {
            self.storage.remove(&old_key);
        }
        let mut entries = self.saved_entries(id);
        entries.retain(|entry| *entry != id.bin_entry(text));
        // Browsers accept a shorter value even when they are full.
        self.save_entries(id, &entries);
    }

    /// Gives a document and its part of the bin another id. A text that is there already goes to that one's bin. If the
    /// browser refuses a copy, the originals stay.
    pub fn move_with_bin(&self, from: &Id, to: &Id) {
        let entries = self.bin_entries(from);
        entries.iter().rev().for_each(|entry| self.put_in_bin(to, entry));
        if let Some(text) = self.get(from) {
            self.write(to, None, &text);
        }
        if !self.is_unsaved(to) {
            entries.iter().for_each(|entry| self.erase_text(from, entry));
            self.remove_duplicate(from);
        }
    }

    /// Puts a text back into its list: in its old slot, unless that has another text by now. `None` if the list is full.
    pub fn restore(&self, binned: &Binned) -> Option<Slot> {
        let Binned { list, slot, ref text } = *binned;
        let present = self.get(&list.id(slot));
        // Another tab may have restored it already.
        let is_restored = present.as_ref() == Some(text);
        if !is_restored && self.is_full(list) {
            return None;
        }
        let dates = self.dates(&list.id(slot));
        self.erase(binned);
        match present {
            Some(_) if !is_restored => return self.add(list, text),
            Some(_) => {}
            None => {
                self.write(&list.id(slot), None, text);
                self.set_dates(&list.id(slot), dates);
            }
        }
        Some(slot)
    }
}
