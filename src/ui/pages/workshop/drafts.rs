//! A student's programs in the browser's storage. A draft that is replaced, other than by typing, is kept as an earlier one.

use crate::ui::browser::storage;
use workshop::Assignment;

/// No program holds this.
const BETWEEN: &str = "\0";

fn key(kind: &str, assignment: &str) -> String {
    format!("{}.{kind}.{assignment}", workshop::ID)
}

/// The link of the last program that passed.
pub fn passed(assignment: &str) -> Option<String> {
    storage::get(&key("passed", assignment)).filter(|link| !link.is_empty())
}

/// Keeps the link of a program in which the check found no failure, to be handed in. False if it has none, or the
/// browser refuses.
pub fn keep_passed(assignment: &str, link: Option<&str>) -> bool {
    link.is_some_and(|link| storage::set(&key("passed", assignment), link))
}

/// The draft of one assignment.
pub struct Draft {
    assignment: &'static Assignment,
    pub source: String,
    /// False once the browser has refused to store it.
    pub is_kept: bool,
}

impl Draft {
    pub fn load(assignment: &'static Assignment) -> Self {
        let stored = storage::get(&key("draft", assignment.id));
        let source = stored.unwrap_or_else(|| assignment.starter.to_owned());
        Self { assignment, source, is_kept: true }
    }

    pub fn edit(&mut self, source: String) {
        let key = key("draft", self.assignment.id);
        let stored = storage::get(&key);
        if stored.is_none() {
            storage::ask_to_persist();
        }
        // What another tab has written is overwritten only once it is among the earlier drafts.
        let of_other_tab = stored.filter(|stored| *stored != self.source);
        self.is_kept = of_other_tab.is_none_or(|other| self.set_aside(&other)) && storage::set(&key, &source);
        self.source = source;
    }

    /// False if the draft stays, because it could not be set aside.
    pub fn replace(&mut self, source: String) -> bool {
        let is_safe = source == self.source || self.set_aside(&self.source);
        match is_safe {
            true => self.edit(source),
            false => self.is_kept = false,
        }
        is_safe
    }

    /// The latest first.
    pub fn earlier(&self) -> Vec<String> {
        let all = storage::get(&key("earlier", self.assignment.id)).unwrap_or_default();
        all.split(BETWEEN).filter(|it| !it.is_empty()).map(str::to_owned).collect()
    }

    fn set_aside(&self, source: &str) -> bool {
        if source == self.assignment.starter {
            return true;
        }
        let mut all = self.earlier();
        all.retain(|earlier| earlier != source);
        all.insert(0, source.replace(BETWEEN, ""));
        storage::set(&key("earlier", self.assignment.id), &all.join(BETWEEN))
    }
}
