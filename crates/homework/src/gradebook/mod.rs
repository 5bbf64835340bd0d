//! A platform's gradebook, of which one column is filled, or any other list of a class.

mod filling;
mod maximum;
mod sheet;
#[cfg(test)]
mod tests;

use crate::intake::rows::ENDS;
pub use crate::marks::scale::Scale;

use crate::hand_in::columns::{Column, column, is_like_name, is_rounded, numbered, rounded_words};
use crate::hand_in::names::contradict;
use crate::hand_in::{Doubt, Pile};
use crate::identity::given::Given;
use crate::identity::joining;
use crate::identity::listed::{self, IdCell, Listed};
use crate::intake::class_list::{self, has_id};
use crate::marks::{Marks, Rules};
use crate::replay::check::Checked;
use crate::text::{decode, guess_words};
use engine::i18n::{Lang, say};
use sheet::{Sheet, open_quote_words};
use std::collections::{BTreeMap, BTreeSet};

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
    is_roster: bool,
    pub(crate) students: Vec<Listed>,
    /// The rosters that were joined to it.
    rosters: Vec<Gradebook>,
}

/// The students of a gradebook and its rosters, each once.
struct Joined {
    students: Vec<Listed>,
    /// For each list, a sentence on the columns that were used.
    accounts: Vec<String>,
    doubts: Vec<Doubt>,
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
        self.rosters.push(roster.clone());
        self
    }

    fn read_students(&self, given: &Given) -> listed::Reading {
        let records = &self.sheet.records;
        match records.get(self.header).filter(|_| self.has_titles) {
            Some(titles) => listed::students(titles, records, self.header + 1, given),
            None => listed::students(&[], records, 0, given),
        }
    }

    /// The students, read again with what the hand-ins show about the columns.
    fn joined(&self, given: &Given, lang: Lang) -> Joined {
        let listed::Reading { students, kinds } = self.read_students(given);
        let mut again = BTreeMap::from_iter(students.into_iter().map(|it| (it.record, it)));
        let rows = self.students.iter().map(|it| again.remove(&it.record).unwrap_or_else(|| it.clone()));
        let students = joining::without_repeats(rows.collect());
        let mut all = Joined { accounts: vec![self.account(&students, &kinds, lang)], students, doubts: Vec::new() };
        for roster in self.rosters.iter().map(|roster| roster.joined(given, lang)) {
            all.doubts.extend(joining::enrich(&mut all.students, &roster.students, lang));
            all.accounts.extend(roster.accounts);
        }
        all
    }

    /// Says which columns gave the names, IDs and groups of these students.
    fn account(&self, students: &[Listed], kinds: &[Option<Column>], lang: Lang) -> String {
        let of_kind =
            |is_wanted: fn(Column) -> bool| (0..kinds.len()).filter(move |at| kinds[*at].is_some_and(is_wanted));
        let title = |at: usize| match self.columns().get(at).filter(|title| self.has_titles && !title.is_empty()) {
            Some(title) => format!("{title:?}"),
            None => say!(lang, "column {}", "第 {} 列", at + 1),
        };
        let words = |columns: BTreeSet<usize>| match Vec::from_iter(columns.into_iter().map(title)) {
            titles if titles.is_empty() => say!(lang, "none", "无"),
            titles => titles.join(lang.pick(", ", "、")),
        };
        let names = words(students.iter().flat_map(|it| it.name_columns.clone()).collect());
        let ids = words(students.iter().flat_map(|it| &it.id_cells).map(|cell| cell.column).collect());
        let groups = words(of_kind(|kind| matches!(kind, Column::Group | Column::Groups)).collect());
        let list = if self.is_roster { lang.pick("roster", "名单") } else { lang.pick("gradebook", "成绩册") };
        say!(
            lang,
            "Columns used in the {list}: for names {names}; for IDs {ids}; for groups {groups}.",
            "{list}中用到的列：姓名取自 {names}；标识取自 {ids}；小组取自 {groups}。"
        )
    }

    /// A title that shows a second student in each row, as in a list of two halves: one of names or IDs that the header
    /// has twice, or that of a second ID of one kind beside a second name. "Name 1" and "Name 2" are one title.
    fn second_students_title(&self, kinds: &[Option<Column>]) -> Option<&String> {
        let key = |title: &String| {
            let unnumbered = title.trim_end_matches(|it: char| !it.is_alphabetic());
            let title = if column(unnumbered).is_some_and(Column::is_name) { unnumbered } else { title };
            column(title).is_some_and(Column::is_of_students).then(|| title.to_lowercase().replace(' ', ""))
        };
        let has_two_names = kinds.iter().filter(|kind| **kind == Some(Column::Name)).count() > 1;
        let is_partners = |at: usize| {
            has_two_names
                && kinds[at] == Some(Column::Id)
                && listed::has_partners_ids(&self.sheet.records[self.header + 1..], at, kinds)
        };
        let mut seen = BTreeSet::new();
        let mut titles = self.columns().iter().enumerate().filter(|_| self.has_titles);
        Some(titles.find(|(at, title)| key(title).is_some_and(|key| !seen.insert(key)) || is_partners(*at))?.1)
    }

    /// Whether a cell of a student's row holds further rows, as after two stray quotes.
    fn holds_rows(&self, student: &Listed) -> bool {
        let separator = self.sheet.separator;
        let is_wide = |text: &str| text.matches(separator).count() + 1 >= self.columns().len();
        let is_others = |line: &str| {
            let differs =
                |own: &IdCell| line.split(separator).nth(own.column).is_some_and(|id| contradict(id, &own.id));
            is_wide(line) && student.id_cells.iter().any(differs)
        };
        student.ids.iter().chain([&student.name]).any(|cell| cell.contains(ENDS) && is_wide(cell))
            || self.sheet.lines_of(student.record).skip(1).any(is_others)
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
        let converted = class_list::as_csv(bytes, lang);
        let is_csv = converted == Ok(None);
        let sheet = match converted {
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
        let header_row = class_list::header(records, lang)?;
        let is_student = |cells: &Vec<String>| {
            has_id(cells) || !records.iter().any(|it| has_id(it)) && cells.iter().all(|it| is_like_name(it))
        };
        let has_titles = header_row.is_some() || !is_roster || !records.first().is_some_and(is_student);
        let header = header_row.unwrap_or(0);
        let book = Self { header, has_titles, is_roster, sheet, students: Vec::new(), rosters: Vec::new() };
        let listed::Reading { students, kinds } = book.read_students(&Given::default());
        if let Some(title) = book.second_students_title(&kinds) {
            let line = book.sheet.line_of(header);
            let place = if is_csv { say!(lang, " in line {line}", "（第 {line} 行）") } else { String::new() };
            return Err(say!(
                lang,
                "the header{place} has names or IDs twice, as under {title:?}, so a row may hold two students; give each student a row, and each column its own title",
                "表头{place}中的姓名或标识出现了两次（例如 {title:?} 列），一行里可能有两名学生；请让每名学生各占一行，每一列各用一个列名"
            ));
        }
        if let Some(student) = students.iter().find(|it| book.holds_rows(it)) {
            return Err(open_quote_words(book.sheet.line_of(student.record), lang));
        }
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
        self.sheet.records.get(self.header).map_or(&[], Vec::as_slice)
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
            let title = &titles[one];
            return match column(title).is_some_and(Column::is_of_students) {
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
    /// Judges the hand-ins of a pile. A gradebook or a roster tells whose each is.
    pub fn of(pile: &Pile, checked: &[Checked], rules: &Rules, book: Option<&Gradebook>, lang: Lang) -> Self {
        let list = book.map(|book| book.joined(&Given::of(&pile.students), lang));
        let mut marks = Self::of_listed(pile, checked, rules, list.as_ref().map(|it| &*it.students), lang);
        if let Some(Joined { accounts, doubts, .. }) = list {
            marks.list_accounts.splice(..0, accounts);
            marks.doubts.splice(..0, doubts);
        }
        marks
    }
}
