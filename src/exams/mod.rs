//! Exams on paper and banks for Moodle, as the page and the command line write them.
//!
//! An [`Exam`] lists the names of its questions. A [`Catalog`] renders each as an [`item::Item`], which `paper` and
//! `moodle` lay out.
//!
//! A question is either a *moment*, which is a step of a recorded run, or a *fixed question* from a lesson's guide.
//! Moments of one *case* test the same reasoning, so an exam's versions (A, B, …) use different moments of one case.

mod arrangement;
pub mod catalog;
mod choice;
pub mod item;
mod link;
pub mod moodle;
pub mod paper;
mod tables;
#[cfg(test)]
mod tests;

use crate::i18n::{Lang, Text};
use arrangement::Arrangement;
pub use catalog::Catalog;
pub use link::ADDRESS;
use xxhash_rust::xxh64::xxh64;

/// Versions are named A to Z.
pub const VERSIONS_MAX: usize = 26;
/// How many questions a link takes. With all versions and the longest texts, it then stays below 16,000 characters.
pub const QUESTIONS_MAX: usize = 50;
pub const TITLE_CHARS_MAX: usize = 80;
pub const DATE_CHARS_MAX: usize = 60;
pub const INSTRUCTIONS_CHARS_MAX: usize = 600;
/// The most that one question is worth.
pub const POINTS_MAX: usize = 20;
const CODE_CHARS: usize = 4;
/// The instructions of a new exam, which the teacher may rewrite.
static INSTRUCTIONS: Text = Text::new(
    "There is no partial credit: a question counts only if you circle all of its right letters and no others.",
    "没有部分得分：圈出全部正确选项，且没有圈出其他选项，该题才得分。",
);
/// The kind of the fixed questions in a lesson's guide.
pub const GUIDE: &str = "guide";

/// An exam. It names every question of every version, so it stays the same when lessons gain questions.
#[derive(Clone, PartialEq, Debug)]
pub struct Exam {
    /// It may be empty.
    pub title: String,
    /// The date, time or duration, as the teacher typed it. It may be empty.
    pub date: String,
    pub instructions: String,
    /// What each question is worth. With 0, the paper names no points.
    pub points: usize,
    pub lang: Lang,
    pub versions: usize,
    /// False for an exam that was begun in format 1 of the link. See [`Arrangement`].
    pub is_shuffled: bool,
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

/// Keeps up to `chars_max` characters, and turns into spaces those that XML forbids.
fn cleaned(typed: &str, chars_max: usize) -> String {
    let is_forbidden = |it: char| it.is_control() && it != '\n' || matches!(it, '\u{fffe}' | '\u{ffff}');
    typed.chars().map(|it| if is_forbidden(it) { ' ' } else { it }).take(chars_max).collect()
}

impl Exam {
    pub fn new(lang: Lang) -> Self {
        let (title, date, instructions) = (String::new(), String::new(), INSTRUCTIONS.get(lang).to_owned());
        Self { title, date, instructions, points: 1, lang, versions: 1, is_shuffled: true, rows: Vec::new() }
    }

    pub fn set_title(&mut self, typed: &str) {
        self.title = cleaned(&typed.replace('\n', " "), TITLE_CHARS_MAX);
    }

    pub fn set_date(&mut self, typed: &str) {
        self.date = cleaned(&typed.replace('\n', " "), DATE_CHARS_MAX);
    }

    pub fn set_instructions(&mut self, typed: &str) {
        self.instructions = cleaned(&typed.replace("\r\n", "\n"), INSTRUCTIONS_CHARS_MAX);
    }

    /// Instructions that the teacher has not changed follow the language.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn set_lang(&mut self, lang: Lang) {
        if self.instructions == INSTRUCTIONS.get(self.lang) {
            self.set_instructions(INSTRUCTIONS.get(lang));
        }
        self.lang = lang;
    }

    /// The ids of its lessons, in the order of their questions.
    pub fn lessons(&self) -> Vec<&str> {
        kit::distinct(self.rows.iter().map(|row| row.lesson.as_str()))
    }

    /// A short code that a version and its key bear. It changes only with that version's questions.
    pub fn code(&self, version: usize) -> String {
        // No two of these look alike.
        const SIGNS: &[u8] = b"2346789ACDEFGHJKMNPRTUVWXY";
        let ids = if self.is_shuffled {
            // A shuffled version's order and letters follow from its questions and those of earlier versions.
            let ids = (0..=version).flat_map(|it| self.rows.iter().map(move |row| row.id(it)));
            format!("shuffled {}", kit::joined(ids, " "))
        } else {
            kit::joined(self.rotated(version).into_iter().map(|index| self.rows[index].id(version)), " ")
        };
        let hash = xxh64(ids.as_bytes(), version as u64);
        (0..CODE_CHARS).map(|place| char::from(SIGNS[(hash >> (12 * place) & 0xfff) as usize % SIGNS.len()])).collect()
    }
}

impl Row {
    /// Such as `raft/vote/17`.
    fn id(&self, version: usize) -> String {
        format!("{}/{}/{}", self.lesson, self.kind, self.names[version])
    }
}
