//! The courses, briefs or exams that a browser keeps, each as the query of its link.
//!
//! A *draft* follows the editor's changes. A *final* entry does not, because students may have its link, and their
//! marks depend on exactly that version.

use crate::ui::model::documents::dates::Dates;
use crate::ui::model::documents::{Documents, List, Slot};

const DRAFT_PREFIX: &str = "draft ";

/// An entry as it is stored.
pub fn stored(query: &str, is_draft: bool) -> String {
    [if is_draft { DRAFT_PREFIX } else { "" }, query].concat()
}

#[derive(Clone, PartialEq, Debug)]
pub struct SavedLink {
    pub query: String,
    pub is_draft: bool,
}

impl SavedLink {
    pub fn read(stored: &str) -> Self {
        Self { query: stored.trim_start_matches(DRAFT_PREFIX).to_owned(), is_draft: stored.starts_with(DRAFT_PREFIX) }
    }
}

pub struct SavedLinks<'a> {
    documents: &'a Documents,
    list: List,
}

impl<'a> SavedLinks<'a> {
    pub fn courses(documents: &'a Documents) -> Self {
        Self { documents, list: List::Courses }
    }

    pub fn briefs(documents: &'a Documents) -> Self {
        Self { documents, list: List::Briefs }
    }

    pub fn exams(documents: &'a Documents) -> Self {
        Self { documents, list: List::Exams }
    }

    pub fn all(&self) -> impl Iterator<Item = SavedLink> {
        self.documents.all(self.list).map(|(_, text)| SavedLink::read(&text))
    }

    /// The final entry with this query, or else the one that its draft is an edit of.
    pub fn sent_version(&self, query: &str) -> Option<String> {
        let based_on =
            || self.documents.dates(&self.list.id(self.documents.find(self.list, &stored(query, true))?)).based_on;
        self.documents.get(&self.list.id(self.documents.find(self.list, query).or_else(based_on)?))
    }

    /// Saves an edit in the draft that was edited, or else in a new one, if there is room. A draft that is changed back
    /// to a final entry is removed.
    pub fn save_edit(&self, before: &str, after: &str) {
        let based_on = self.documents.find(self.list, before);
        let (before, draft) = (stored(before, true), stored(after, true));
        match (self.documents.find(self.list, &before), self.documents.find(self.list, after)) {
            (Some(edited), None) => self.documents.write(&self.list.id(edited), Some(&before), &draft),
            (Some(edited), Some(_)) => self.documents.remove_duplicate(&self.list.id(edited)),
            (None, None) => {
                if let Some(id) = self.documents.add(self.list, &draft).map(|slot| self.list.id(slot)) {
                    self.documents.set_dates(&id, Dates { based_on, ..self.documents.dates(&id) });
                }
            }
            (None, Some(_)) => {}
        }
    }

    /// Makes a draft final, or else adds a final entry. `None` if there is no room.
    pub fn save_final(&self, query: &str) -> Option<Slot> {
        self.finalize_draft(query).or_else(|| self.documents.add(self.list, query))
    }

    /// Like [`Self::save_final`], and records now as the date of handing out. An entry that was already final keeps its
    /// date.
    pub fn hand_out(&self, query: &str) {
        if self.finalize_draft(query).is_none()
            && let Some(slot) = self.documents.add(self.list, query)
        {
            self.documents.mark_handed_out(&self.list.id(slot));
        }
    }

    /// The slot of the final entry with this query. If there is only a draft with it, that becomes final.
    pub fn finalize_draft(&self, query: &str) -> Option<Slot> {
        self.documents.find(self.list, query).or_else(|| {
            let draft = stored(query, true);
            let slot = self.documents.find(self.list, &draft)?;
            self.documents.write(&self.list.id(slot), Some(&draft), query);
            self.documents.mark_handed_out(&self.list.id(slot));
            Some(slot)
        })
    }
}
