//! A student's Python program for one assignment. One that is replaced, other than by typing, is kept as an earlier draft.

use super::documents::{Documents, Id};
use crate::homework::seat::Seat;
use workshop::{Assignment, LISTED};

/// Puts away the drafts of the student with the `earlier` ID, and brings back those of the `next`.
pub fn change_student(documents: &Documents, earlier: &str, next: &str) {
    // A seed serves as a fingerprint of the ID, however that was typed.
    let [earlier, next] = [earlier, next].map(|id| format!(".{}", Seat::of("", id).seed(0)));
    for listed in LISTED.iter().filter(|_| earlier != next) {
        let id = |scope: &str| Id::Program { assignment: listed.id, scope: scope.to_owned() };
        documents.move_with_bin(&id(""), &id(&earlier));
        documents.move_with_bin(&id(&next), &id(""));
    }
}

pub struct ProgramDraft {
    id: Id,
    starter: &'static str,
    pub source: String,
}

impl ProgramDraft {
    pub fn load(documents: &Documents, assignment: &'static Assignment) -> Self {
        let id = Id::Program { assignment: assignment.id, scope: String::new() };
        let source = documents.get(&id).unwrap_or_else(|| assignment.starter.to_owned());
        Self { id, starter: assignment.starter, source }
    }

    pub fn edit(&mut self, documents: &Documents, source: String) {
        documents.write(&self.id, Some(&self.source), &source);
        self.source = source;
    }

    pub fn replace(&mut self, documents: &Documents, source: String) {
        if source != self.source && self.source != self.starter {
            documents.put_in_bin(&self.id, &self.source);
        }
        self.edit(documents, source);
    }

    /// The latest first.
    pub fn earlier(&self, documents: &Documents) -> Vec<String> {
        let mut earlier = documents.bin_entries(&self.id);
        earlier.retain(|source| source != self.starter);
        earlier
    }

    /// Deletes an earlier draft for good. A refused save may then find room.
    pub fn erase(&self, documents: &Documents, earlier: &str) {
        documents.erase_text(&self.id, earlier);
        documents.retry();
    }

    pub fn is_unsaved(&self, documents: &Documents) -> bool {
        documents.is_unsaved(&self.id)
    }
}
