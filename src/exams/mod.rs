//! Exams on paper and banks for Moodle, as the page and the command line write them.
//!
//! An [`Exam`] lists the names of its questions. A [`Catalog`] renders each as an [`item::Item`], which `paper` and
//! `moodle` lay out.
//!
//! A question is either a *moment*, which is a step of a recorded run, or a *fixed question* from a lesson's guide.
//! Moments of one *case* test the same reasoning, so an exam's versions (A, B, …) use different moments of one case.

pub mod catalog;
mod choice;
pub mod item;
mod link;
pub mod moodle;
pub mod paper;
mod tables;
#[cfg(test)]
mod tests;

use crate::i18n::Lang;
pub use catalog::Catalog;
pub use link::ADDRESS;
use xxhash_rust::xxh64::xxh64;

/// Versions are named A to Z.
pub const VERSIONS_MAX: usize = 26;
/// How many questions a link takes. With all versions, it then stays below 8,000 characters.
pub const QUESTIONS_MAX: usize = 50;
pub const TITLE_CHARS_MAX: usize = 80;
const CODE_CHARS: usize = 4;
/// The kind of the fixed questions in a lesson's guide.
pub const GUIDE: &str = "guide";

/// An exam. It names every question of every version, so it stays the same when lessons gain questions.
#[derive(Clone, PartialEq, Debug)]
pub struct Exam {
    /// It may be empty.
    pub title: String,
    pub lang: Lang,
    pub versions: usize,
    pub rows: Vec<Row>,
}

/// One question in all versions.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub lesson: String,
    pub kind: String,
    /// For each version, a moment's number or a fixed question's id. All are of one case. Those beyond
    /// [`Exam::versions`] are *spare*: they belong to versions that were left out, and may be asked for again.
    pub names: Vec<String>,
}

impl Exam {
    pub fn new(lang: Lang) -> Self {
        Self { title: String::new(), lang, versions: 1, rows: Vec::new() }
    }

    /// Keeps one line of characters that XML allows.
    pub fn set_title(&mut self, typed: &str) {
        let allowed = |it: char| if it.is_control() || matches!(it, '\u{fffe}' | '\u{ffff}') { ' ' } else { it };
        self.title = typed.chars().map(allowed).take(TITLE_CHARS_MAX).collect();
    }

    /// The ids of its lessons, in the order of their questions.
    pub fn lessons(&self) -> Vec<&str> {
        let mut lessons = Vec::new();
        self.rows.iter().for_each(|row| kit::add_once(&mut lessons, row.lesson.as_str()));
        lessons
    }

    /// A short code that a version and its key bear. It changes only with that version's questions.
    pub fn code(&self, version: usize) -> String {
        // No two of these look alike.
        const SIGNS: &[u8] = b"2346789ACDEFGHJKMNPRTUVWXY";
        let id = |row: &Row| format!("{}/{}/{} ", row.lesson, row.kind, row.names[version]);
        let hash = xxh64(
            String::from_iter(self.order(version).into_iter().map(|index| id(&self.rows[index]))).as_bytes(),
            version as u64,
        );
        (0..CODE_CHARS).map(|place| char::from(SIGNS[(hash >> (12 * place) & 0xfff) as usize % SIGNS.len()])).collect()
    }

    /// The order in which a version prints the rows. Each lesson's rows are rotated by the version, because questions
    /// of one case often share their answer, and neighbours could copy it. Printed exams depend on this order, so it
    /// must never change.
    pub fn order(&self, version: usize) -> Vec<usize> {
        let mut order = Vec::new();
        for lesson in self.lessons() {
            let mut lesson_rows =
                Vec::from_iter((0..self.rows.len()).filter(|index| self.rows[*index].lesson == lesson));
            let shift = version % lesson_rows.len();
            lesson_rows.rotate_left(shift);
            order.extend(lesson_rows);
        }
        order
    }
}
