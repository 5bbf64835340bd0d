//! The student whom a hand-in names (`Who`), and the kind of evidence for that (`Basis`).

use super::columns::bare_id;
use super::names::composed;
use crate::seat::plain_id;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Names and IDs are cut to this length, since every row of the results repeats them.
const NAME_CHARS_MAX: usize = 200;
const IDS_MAX: usize = 8;

/// Students' names by their IDs, from the receipt that Blackboard adds to each submission.
pub type Receipts = BTreeMap<String, String>;

/// What a student was recognised by, the most trusted first.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Basis {
    /// The names that a platform gives to the files of its download.
    Moodle,
    Canvas,
    Blackboard,
    Brightspace,
    Teams,
    Sakai,
    /// A table's columns of names or IDs.
    Columns,
    /// The sender of a mail.
    Sender,
    /// The name that the student typed.
    Typed,
    /// What the names of folders and files say besides the assignment.
    Folder,
    /// No evidence: the file's path serves as the student's name.
    File,
}

impl Basis {
    /// Whether a platform has named the file.
    pub(crate) const fn is_platform(self) -> bool {
        matches!(self, Self::Moodle | Self::Canvas | Self::Blackboard | Self::Brightspace | Self::Teams | Self::Sakai)
    }

    /// Whether there is only what the student has typed, or called the file.
    pub(crate) const fn is_students_own(self) -> bool {
        matches!(self, Self::Typed | Self::Folder | Self::File)
    }

    /// Whether the file may hold the work of many, and only look like one student's.
    pub(crate) const fn is_guess(self) -> bool {
        matches!(self, Self::Canvas | Self::Sender)
    }
}

/// A student as a platform names them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Who {
    /// May be empty, if there is an ID.
    pub name: String,
    /// The student's IDs. Hand-ins are grouped by the first.
    pub ids: Vec<String>,
    pub basis: Basis,
    /// Whether the first ID is the platform's own number, which no student types.
    pub has_number: bool,
}

impl Who {
    /// `None` if there is neither name nor ID.
    pub fn new(name: &str, ids: &[impl AsRef<str>], basis: Basis) -> Option<Self> {
        let short = |text: &str| text.trim().chars().take(NAME_CHARS_MAX).collect::<String>();
        let who = Self {
            name: short(&composed(name)),
            ids: ids.iter().take(IDS_MAX).map(|id| plain_id(&short(&bare_id(id.as_ref())))).collect(),
            basis,
            has_number: matches!(basis, Basis::Moodle | Basis::Canvas | Basis::Brightspace),
        };
        (!who.name.is_empty() || who.has_id()).then_some(who)
    }

    pub fn has_id(&self) -> bool {
        !self.ids.is_empty()
    }
}
