//! Takes hand-ins as they come: archives, workbooks, documents, mails, markup, tables, exported files and
//! programs, in any encoding. What is no hand-in is named in a note, and never becomes a student.

mod archive;
mod audit;
pub(crate) mod bounds;
pub(crate) mod class_list;
mod cover;
mod delimited;
mod formats;
mod header;
pub(crate) mod inbox;
mod json_cell;
mod lines;
mod links;
mod mail;
mod markup;
pub(crate) mod paths;
pub(crate) mod programs;
mod reader;
pub(crate) mod rows;
mod table;
mod tokens;
mod workbook;

pub use crate::hand_in::{Columns, Doubt, HandIn, Note, Pile, Remedy, Student};
pub use archive::{ARCHIVE_BYTES_MAX, DEPTH_MAX, FILE_BYTES_MAX, FILES_MAX, UNPACKED_BYTES_MAX};

use crate::hand_in::RawHandIn;
use crate::hand_in::who::{Receipts, Who};
use archive::UnpackBudget;
use engine::i18n::{Lang, say};
use lines::Tasks;
use reader::Location;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A known task, with the names by which a hand-in may refer to it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct TaskName {
    pub lesson: String,
    pub id: String,
    /// Its title in each language.
    pub titles: Vec<String>,
}

impl TaskName {
    /// The task of a lesson, with its titles.
    pub fn new(lesson: &str, id: &str, titles: Vec<String>) -> Self {
        let (lesson, id) = (lesson.to_owned(), id.to_owned());
        Self { lesson, id, titles }
    }
}

/// A file from which nothing was taken.
pub(crate) struct Skipped {
    pub path: String,
    /// The sender of the mail around it, or the student of its receipt.
    pub who: Option<Who>,
    pub why: String,
    pub kind: SkipKind,
}

/// Valid links in a file that led to no hand-in.
pub(crate) struct Unread {
    pub path: String,
    /// The sender of the mail around it.
    pub who: Option<Who>,
    pub links: BTreeSet<String>,
}

/// Why a file was skipped. From `Unread` on, that may have lost a student's work.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SkipKind {
    /// It is a text that was read whole, and has no link.
    NoLink,
    /// No work was found in it.
    Empty,
    /// It may hold work, which counts as lost unless its student handed in something else.
    Unread,
    /// It was meant as work.
    Lost,
    /// It is a program that could not be graded.
    Program,
    /// It is past a limit, which the caller has reported.
    Refused,
}

/// Reads files one by one.
pub struct Intake<'a> {
    tasks: Tasks<'a>,
    /// The assignments that were set.
    assignments: &'a [String],
    pub(crate) columns: Columns,
    /// `None` once some table has had the columns that the teacher chose. Until then, the last table's titles, which
    /// are offered instead.
    pub(crate) unmatched_titles: Option<Vec<String>>,
    pub(crate) lang: Lang,
    pub(crate) files: Vec<String>,
    pub(crate) raw_hand_ins: Vec<RawHandIn>,
    pub(crate) notes: Vec<Note>,
    pub(crate) skipped: Vec<Skipped>,
    pub(crate) unread: Vec<Unread>,
    teachers_links: BTreeSet<String>,
    pub(crate) doubts: Vec<Doubt>,
    pub(crate) receipts: Receipts,
    budget: UnpackBudget,
    /// How many hand-ins there were before the current call of `add`.
    before: usize,
}

impl<'a> Intake<'a> {
    /// Begins with nothing. Notes are in this language.
    pub const fn new(tasks: &'a [TaskName], lang: Lang) -> Self {
        Self {
            tasks: Tasks(tasks),
            assignments: &[],
            lang,
            files: Vec::new(),
            raw_hand_ins: Vec::new(),
            notes: Vec::new(),
            columns: Columns { names: Vec::new(), id: None },
            unmatched_titles: Some(Vec::new()),
            skipped: Vec::new(),
            unread: Vec::new(),
            teachers_links: BTreeSet::new(),
            doubts: Vec::new(),
            receipts: Receipts::new(),
            budget: UnpackBudget::FULL,
            before: 0,
        }
    }

    /// Names the assignments that were set. If there is only one, a program need not say that it is for that one.
    pub const fn with_assignments(mut self, assignments: &'a [String]) -> Self {
        self.assignments = assignments;
        self
    }

    /// Says which columns of a table name its students.
    #[must_use]
    pub fn with_columns(mut self, columns: Columns) -> Self {
        self.columns = columns;
        self
    }

    /// Reads a file. If it exceeds a limit, nothing of it is kept, and the error names the limit.
    pub fn add(&mut self, path: &str, bytes: &[u8]) -> Result<(), String> {
        (self.budget, self.before) = (UnpackBudget::FULL, self.raw_hand_ins.len());
        let read = self.all_or_nothing(Location { path, depth: 0, who: None }, bytes);
        read.inspect_err(|_| self.add_refused(path)).map_err(|why| say!(self.lang, "{path}: {why}", "{path}：{why}"))
    }

    /// Takes note of a file that the caller could not read and has reported, since it may hold a student's work.
    pub fn add_refused(&mut self, path: &str) {
        let why = say!(self.lang, "it could not be read", "无法读取");
        self.skipped.push(Skipped { path: path.to_owned(), who: None, why, kind: SkipKind::Refused });
    }
}

/// Whether a file or folder of this name is one that systems add by themselves.
pub fn is_systems_own(name: &str) -> bool {
    // A student with a single name may have "." for the first.
    let is_hidden = name.starts_with('.') && !matches!(name, "." | "..") && !name.starts_with(". ");
    is_hidden || name.starts_with("~$") || ["__MACOSX", "__pycache__", "Thumbs.db", "desktop.ini"].contains(&name)
}
