//! When the documents of a list were changed and handed out, and which one each continues. A date has a key of its own,
//! so that earlier releases still read the document. If the browser refuses a date, the document goes without.

use super::{Documents, Id, Slot};

/// In milliseconds since 1970. Releases before 0.1.7 kept none.
#[derive(Copy, Clone, Default, PartialEq, Debug)]
pub struct Dates {
    pub changed_ms: Option<u64>,
    pub handed_out_ms: Option<u64>,
    /// The final entry whose edit it is.
    pub based_on: Option<Slot>,
}

fn key(id: &Id) -> String {
    id.key() + ".dates"
}

impl Documents {
    pub fn now_ms(&self) -> u64 {
        self.storage.now_ms()
    }

    pub fn dates(&self, id: &Id) -> Dates {
        let stored = self.storage.get(&key(id)).unwrap_or_default();
        let number = |place| stored.split(' ').nth(place)?.parse().ok();
        Dates { changed_ms: number(0), handed_out_ms: number(1), based_on: number(2) }
    }

    pub fn set_dates(&self, id: &Id, dates: Dates) {
        let text = |date: Option<u64>| date.map_or_else(String::new, |ms| ms.to_string());
        if dates == Dates::default() {
            self.storage.remove(&key(id));
        } else {
            let based_on = dates.based_on.map(|slot| format!(" {slot}")).unwrap_or_default();
            self.storage.set(&key(id), &([dates.changed_ms, dates.handed_out_ms].map(text).join(" ") + &based_on));
        }
    }

    /// Stores a text with its date. False if the browser refuses the text.
    pub(super) fn set_dated(&self, id: &Id, text: &str) -> bool {
        let is_saved = self.storage.set(&id.key(), text);
        if is_saved && matches!(id, Id::Listed(..)) {
            self.set_dates(id, Dates { changed_ms: Some(self.now_ms()), ..self.dates(id) });
        }
        is_saved
    }

    pub fn mark_handed_out(&self, id: &Id) {
        self.set_dates(id, Dates { handed_out_ms: Some(self.now_ms()), ..self.dates(id) });
    }

    /// Removes the dates of a slot that is empty, since a new document may take it.
    pub(super) fn remove_unused_dates(&self, id: &Id) {
        if self.get(id).is_none() {
            self.set_dates(id, Dates::default());
        }
    }
}
