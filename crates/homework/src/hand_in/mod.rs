//! The data of a hand-in: what it is, where it came from, and whose it is said to be.
//!
//! Reading files yields a `RawHandIn` for each link or program. Grouping those by student gives the `Pile`, which holds
//! the `HandIn`s, their `Student`s, and the `Doubt`s that the teacher must settle.

pub mod columns;
pub mod label;
pub mod names;
pub mod who;

use engine::i18n::{Lang, say};
use label::Label;
use names::composed;
use serde::{Deserialize, Serialize};
use who::{Basis, Who};

/// A submission as it is written.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Row {
    /// Name, task and link, without the space around them.
    pub cells: [String; 3],
}

/// Somebody who handed something in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Student {
    /// As the platform has it, or else as it was typed.
    pub name: String,
    /// What the platform knows the student by, in lower case.
    pub ids: Vec<String>,
    /// The name that a platform, a table or a mail gives. It is empty if they give none.
    pub(crate) account_name: String,
    pub(crate) basis: Basis,
    /// Whether the first ID is the platform's own number, which no student types.
    pub(crate) has_number: bool,
    pub(crate) sources: Vec<Source>,
}

impl Student {
    /// The IDs that the student may know: all but a platform's own number. Under "ID", a table may have either kind.
    pub(crate) fn known_ids(&self) -> &[String] {
        &self.ids[usize::from(self.has_number && self.basis.is_platform())..]
    }
}

/// A file or a row that hand-ins came from, with all in it that can tell whose they are.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Source {
    pub path: String,
    /// Whether the file has the work of several students, so that its path names none.
    pub is_shared: bool,
    /// The row's short cells, where the columns of its table were not recognised.
    pub cells: Vec<String>,
    /// The name that was typed before the link.
    pub typed: String,
    /// A hash of its file's name and its first hand-in, which tells it from other work under that name.
    pub tag: u32,
    /// Differs from row to row of a form, since each may be another student's.
    pub row: usize,
    /// An index into [`Pile::doubts`]. The doubt is dropped if a roster identifies the student.
    pub doubt: Option<usize>,
    /// Whether it comes from an LMS's report on the course's SCORM package.
    pub is_of_package: bool,
    /// The score in its row, in hundredths of a per cent.
    pub score: Option<u32>,
    /// Set if this source has nothing that can be graded.
    pub lack: Option<Lack>,
}

/// Something that was handed in, and not graded.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Lack {
    /// What it is, and why.
    pub words: String,
    pub may_solve: MaySolve,
}

/// The tasks whose points something unread may deserve.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum MaySolve {
    Nothing,
    Task(String),
    Programs,
    Any,
}

/// Something that must be settled before all students have marks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Doubt {
    /// What is unclear.
    pub words: String,
    /// What settles it.
    pub remedy: Remedy,
    /// Whether it concerns only some students, whose marks are withheld. The others' marks hold.
    pub is_local: bool,
}

impl Doubt {
    /// The words, and the titles to choose from if there are any.
    pub fn in_full(&self, lang: Lang) -> String {
        match &self.remedy {
            Remedy::Columns(titles) if !titles.is_empty() => {
                say!(lang, "{}; the table has {}", "{}；表格的各列是 {}", self.words, columns::numbered(titles))
            }
            _ => self.words.clone(),
        }
    }

    pub(crate) fn new(words: &str, remedy: Remedy) -> Self {
        Self { words: words.replace(char::is_control, " "), remedy, is_local: false }
    }

    pub(crate) fn local(self) -> Self {
        Self { is_local: true, ..self }
    }
}

/// What settles a doubt.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Remedy {
    /// [`Columns`] chosen among these titles, or a roster.
    Columns(Vec<String>),
    /// A list of the class.
    Roster,
    /// The course, or the teacher's decision to do without checking seeds.
    Course,
    /// The most that a student can get in the gradebook's column.
    Maximum,
    /// A change to the file: a name or an ID.
    Correction,
    /// Another file, which the doubt's words name.
    OtherFile,
    /// The teacher's decision on whether a run that many handed in is their work, or came with the question.
    SharedRuns,
    /// The work in a form that can be read, or the teacher's decision to grade without it.
    Unread,
}

/// The columns of a table that name its students, each by its title or its number from one.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Columns {
    /// The columns that together give the name.
    pub names: Vec<String>,
    /// The column of IDs.
    pub id: Option<String>,
}

/// A link or a program that was handed in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HandIn {
    /// An index into [`Pile::students`].
    pub student: usize,
    /// An index into [`Pile::files`].
    pub file: usize,
    /// Name, task and link.
    pub row: Row,
    /// False for a link by itself, which is handed in for every task that its run solves.
    pub names_task: bool,
    /// An index into its student's `sources`.
    pub(crate) source: usize,
    /// The source in a file of Python, or why there is none in it.
    pub(crate) program: Option<Result<String, String>>,
    pub(crate) label: Label,
}

/// What the teacher should know of a file.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Note {
    /// The name of the file, and what there is to say.
    pub words: String,
    /// Whether somebody's work may be missing because of it.
    pub is_loss: bool,
}

/// All that was handed in.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Pile {
    /// In the order of their first hand-ins.
    pub students: Vec<Student>,
    /// The files that have hand-ins. One in an archive is named as if that were a folder.
    pub files: Vec<String>,
    /// In the order of the files.
    pub hand_ins: Vec<HandIn>,
    /// What was skipped, refused or guessed.
    pub notes: Vec<Note>,
    /// What a roster has to settle: see [`crate::marks::Marks::doubts`].
    pub(crate) doubts: Vec<Doubt>,
    /// The files that may hold ungraded work, and whose student no platform or mail names.
    pub(crate) unread: Vec<Source>,
    /// How many files were read, and how many of those were skipped.
    pub(crate) counts: (usize, usize),
}

/// A hand-in as it was read, before it is assigned to a student. If `source.lack` is set, it is a placeholder for work
/// that could not be read.
pub(crate) struct RawHandIn {
    /// An index into [`Pile::files`]; `usize::MAX` until the reader sets it.
    pub file: usize,
    /// The student according to a platform, a table's columns or a mail's sender.
    pub who: Option<Who>,
    pub name: String,
    /// What gave the name.
    pub basis: Basis,
    pub task: Option<String>,
    pub link: String,
    pub label: Label,
    pub program: Option<Result<String, String>>,
    pub source: Source,
}

impl RawHandIn {
    pub fn new(name: String, task: Option<String>, link: &str) -> Self {
        let (link, source) = (link.to_owned(), Source::default());
        Self {
            file: usize::MAX,
            who: None,
            name: composed(&name).into_owned(),
            basis: Basis::Typed,
            task,
            link,
            label: Label::default(),
            program: None,
            source,
        }
    }

    pub fn lacking(who: Who, lack: Lack) -> Self {
        let source = Source { lack: Some(lack), ..Source::default() };
        Self { who: Some(who), source, ..Self::new(String::new(), None, "") }
    }

    pub const fn is_work(&self) -> bool {
        self.source.lack.is_none()
    }

    pub fn is_guessed(&self) -> bool {
        self.who.as_ref().is_some_and(|who| who.basis.is_guess())
    }
}
