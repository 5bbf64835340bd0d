//! A platform's gradebook, of which one column is filled, or any other list of a class.

mod filling;
mod maximum;
mod sheet;
#[cfg(test)]
mod tests;

pub use crate::marks::scale::Scale;

use crate::hand_in::Student;
use crate::hand_in::columns::{Column, column, is_like_id, is_like_name, is_mail, is_rounded, numbered, rounded_words};
use crate::identity::given::Given;
use crate::identity::listed::{self, Listed};
use crate::intake::class_list::{self, HEADER_ROWS_MAX, known_titles};
use crate::marks::{Marks, Rules};
use crate::replay::check::Checked;
use crate::text::{decode, guess_words};
use engine::i18n::{Lang, say};
use sheet::Sheet;
use std::collections::BTreeMap;

/// The largest gradebook, in bytes.
pub const BYTES_MAX: usize = 8 << 20;
const GRADE_TITLES: [&str; 3] = ["grade", "成绩", "评分"];

/// A gradebook.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Gradebook {
    sheet: Sheet,
    /// The index of the header among the sheet's records.
    header: usize,
    /// False for a roster that begins with its first student.
    has_titles: bool,
    pub(crate) students: Vec<Listed>,
    /// The rosters that were joined to it.
    rosters: Vec<Gradebook>,
}

impl Gradebook {
    /// Reads the CSV file. An error says what is wrong with it.
    pub fn read(bytes: &[u8], lang: Lang) -> Result<Self, String> {
        Self::parse(bytes, false, lang)
    }

    /// Reads a list of a class, as CSV, XLSX, ODS or HTML, with names, IDs, mail addresses or groups. It needs no titles.
    pub fn read_roster(bytes: &[u8], lang: Lang) -> Result<Self, String> {
        Self::parse(bytes, true, lang)
    }

    /// The gradebook with the IDs and groups that a roster has for its students.
    #[must_use]
    pub fn with_roster(mut self, roster: &Self) -> Self {
        listed::enrich(&mut self.students, &roster.students);
        self.rosters.push(roster.clone());
        self
    }

    fn read_students(&self, given: &Given) -> Vec<Listed> {
        let records = &self.sheet.records;
        match records.get(self.header).filter(|_| self.has_titles) {
            Some(titles) => listed::students(titles, records, self.header + 1, given),
            None => listed::students(&[], records, 0, given),
        }
    }

    /// The students, read again with what the hand-ins show about the columns.
    fn students_for(&self, given: &Given) -> Vec<Listed> {
        let mut again = BTreeMap::from_iter(self.read_students(given).into_iter().map(|it| (it.record, it)));
        let rows = self.students.iter().map(|it| again.remove(&it.record).unwrap_or_else(|| it.clone()));
        let mut students = listed::without_repeats(rows.collect());
        self.rosters.iter().for_each(|roster| listed::enrich(&mut students, &roster.students_for(given)));
        students
    }

    fn parse(bytes: &[u8], is_roster: bool, lang: Lang) -> Result<Self, String> {
        if bytes.len() > BYTES_MAX {
            let most = BYTES_MAX >> 20;
            return Err(say!(
                lang,
                "it is larger than {most} MiB, and so no gradebook",
                "它超过 {most} MiB，不会是成绩册"
            ));
        }
        let sheet = match class_list::as_csv(bytes, lang) {
            Ok(None) => Sheet::read(bytes, lang)?,
            _ if !is_roster => {
                return Err(say!(lang, "it is no CSV file; save it as CSV", "它不是 CSV 文件；请另存为 CSV"));
            }
            csv => {
                let mut sheet = Sheet::read(&csv?.unwrap_or_default(), lang)?;
                sheet.guessed = decode(bytes).unless_binary().and_then(|it| it.guess());
                sheet
            }
        };
        if !is_roster && !sheet.is_written_as(bytes) {
            return Err(say!(
                lang,
                "some of its letters are damaged, so it cannot be written back as it is; save it as `CSV UTF-8`",
                "其中有字符已损坏，无法原样写回；请另存为 `CSV UTF-8`"
            ));
        }
        let records = &sheet.records;
        let is_header = |cells: &Vec<String>| (cells.len() > 1 || is_roster) && known_titles(cells) > 0;
        let header_row = records.iter().take(HEADER_ROWS_MAX).position(is_header);
        let has_id = |cells: &Vec<String>| cells.iter().any(|it| is_mail(it.trim()) || is_like_id(it));
        let is_student = |cells: &Vec<String>| {
            has_id(cells) || !records.iter().any(has_id) && cells.iter().all(|it| is_like_name(it.trim()))
        };
        let has_titles = header_row.is_some() || !is_roster || !records.first().is_some_and(is_student);
        let book =
            Self { header: header_row.unwrap_or(0), has_titles, sheet, students: Vec::new(), rosters: Vec::new() };
        let students = book.read_students(&Given::default());
        if students.is_empty() {
            return Err(say!(
                lang,
                "no row has a student's ID or name; use the platform's own export, or title the columns name, student id, email",
                "没有一行带有学生的标识或姓名；请使用平台导出的文件，或把列名写成姓名、学号、邮箱"
            ));
        }
        if let Some(id) = students.iter().flat_map(|it| &it.ids).find(|id| is_rounded(id)) {
            return Err(rounded_words(id, lang));
        }
        Ok(Self { students, ..book })
    }

    /// The titles of its columns.
    pub fn columns(&self) -> &[String] {
        &self.sheet.records[self.header]
    }

    /// The column with this title or this number, from one. With neither, Moodle's grade or Canvas's only assignment.
    pub fn column(&self, asked: Option<&str>, lang: Lang) -> Result<usize, String> {
        let titles = self.columns();
        let is_match = |at: &usize| {
            let title = titles[*at].trim().to_lowercase();
            // Canvas titles an assignment `Name (number)`.
            let (assignment_name, assignment_id) = crate::seat::unsigned(&title);
            match asked.map(|it| it.trim().to_lowercase()) {
                Some(asked) => [
                    &*title,
                    assignment_name,
                    title.split(['[', '<']).next().unwrap_or_default().trim(),
                    &(at + 1).to_string(),
                ]
                .contains(&&*asked),
                None => {
                    GRADE_TITLES.contains(&&*title)
                        || title.contains("[total pts")
                        || title.contains("maxpoints:")
                        || assignment_id.is_some_and(|id| id.parse::<u64>().is_ok())
                }
            }
        };
        if let [one] = (0..titles.len()).filter(is_match).collect::<Vec<_>>()[..] {
            let names = [Column::Name, Column::FirstName, Column::LastName, Column::Number, Column::Id];
            let title = &titles[one];
            return match column(title).is_some_and(|kind| names.contains(&kind)) {
                true => Err(say!(
                    lang,
                    "the column {title:?} says who the students are, and cannot be filled",
                    "{title:?} 这一列用来标识学生，不能填写成绩"
                )),
                false => Ok(one),
            };
        }
        let all = numbered(titles);
        Err(say!(
            lang,
            "it is not clear which column is to be filled; it has {all}",
            "无法确定要填写哪一列；它的各列是 {all}"
        ))
    }

    /// A warning for the teacher, if the file's encoding had to be guessed.
    pub fn guess(&self, lang: Lang) -> Option<String> {
        Some(guess_words(self.sheet.guessed?, lang))
    }
}

impl Marks {
    /// Judges the hand-ins of these students. A gradebook or a roster tells whose each is.
    pub fn of(students: &[Student], checked: &[Checked], rules: &Rules, book: Option<&Gradebook>, lang: Lang) -> Self {
        let list = book.map(|book| book.students_for(&Given::of(students)));
        Self::of_listed(students, checked, rules, list.as_deref(), lang)
    }
}
