//! Which documents there are, and the keys under which a browser keeps them.

/// The number of a document in its list. A new document takes a number that nothing in the list or its bin has.
pub type Slot = u64;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum List {
    Stories,
    Courses,
    Briefs,
    /// What was typed into the form for a brief, and not saved as a brief.
    UnfinishedBriefs,
    Exams,
}

impl List {
    pub(super) const COUNT: usize = 5;

    pub(super) fn key_prefix(self) -> &'static str {
        match self {
            Self::Stories => "my-stories.",
            Self::Courses => "my-courses.",
            Self::Briefs => "my-briefs.",
            Self::UnfinishedBriefs => "drafts.brief.",
            Self::Exams => "my-exams.",
        }
    }

    /// The most documents that it takes.
    pub const fn capacity(self) -> usize {
        match self {
            Self::Stories => 60,
            Self::Courses | Self::Briefs | Self::UnfinishedBriefs | Self::Exams => 100,
        }
    }

    pub const fn id(self, slot: Slot) -> Id {
        Id::Listed(self, slot)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Id {
    Listed(List, Slot),
    /// The Python program for this assignment. `scope` is empty for the one in the editor, and otherwise names the
    /// student for whom it is put away.
    Program {
        assignment: &'static str,
        scope: String,
    },
    /// The latest design of each level. `scope` tells apart the students of a course who share a browser.
    Designs {
        scope: String,
    },
}

impl Id {
    pub(super) fn key(&self) -> String {
        match self {
            Self::Listed(list, slot) => format!("{}{slot}", list.key_prefix()),
            Self::Program { assignment, scope } => format!("workshop.draft.{assignment}{scope}"),
            Self::Designs { scope } => format!("drafts.design{scope}"),
        }
    }

    /// The key of its part of the bin. The documents of a list share theirs.
    pub(super) fn bin_key(&self) -> String {
        match self {
            Self::Listed(list, _) => format!("{}bin", list.key_prefix()),
            Self::Program { assignment, scope } => format!("workshop.earlier.{assignment}{scope}"),
            Self::Designs { scope } => format!("replaced.design{scope}"),
        }
    }

    /// What stands between two entries of the bin.
    pub(super) fn bin_separator(&self) -> &'static str {
        match self {
            Self::Designs { .. } => " ",
            Self::Listed(..) | Self::Program { .. } => "\0",
        }
    }

    /// A text as the bin stores it. One from a list begins with its slot and a space.
    pub(super) fn bin_entry(&self, text: &str) -> String {
        match self {
            Self::Listed(_, slot) => format!("{slot} {text}"),
            Self::Program { .. } | Self::Designs { .. } => text.to_owned(),
        }
        .replace('\0', "")
    }
}
