//! Finds the columns that identify the students in a table of homework, as exported by a course platform or a web form.
//! Each row is a submission, with a link to a student's solution.
//!
//! The teacher's choice comes first, and then known titles such as "Student ID". Other columns are guessed from their
//! cells: one in which over two thirds of the rows look like mail addresses, IDs or names is taken to hold those.
//!
//! An *ID* is an identifier that students know, such as a user name or mail address. A *number* is a platform's
//! internal key for a student. Either can be confused with a serial number of the submissions, which would split a
//! student who submits twice into two. So a doubtful column counts only if each student has one value in all rows.

use super::links::links;
use crate::hand_in::Columns;
use crate::hand_in::columns::{Column, column, is_like_id, is_like_name, is_mail, is_placeholder, place};
use crate::hand_in::names::joined;
use crate::hand_in::who::{Basis, Who};
use std::collections::{BTreeMap, BTreeSet};

/// Titles, in lower case, of columns whose cells can look like a person's name.
const NAMES_OF_THINGS: [&str; 5] = ["problem name", "course name", "assignment name", "activity name", "quiz name"];
/// From this many rows on, a column with one value throughout is not taken to identify students.
const ROWS_TO_EXPECT_VARIETY: usize = 3;

/// Which names and IDs occur together in a table's rows.
#[derive(Default)]
struct Pairings {
    ids_by_name: BTreeMap<String, BTreeSet<String>>,
    names_by_id: BTreeMap<String, BTreeSet<String>>,
}

/// What is known of a table's columns, which are given by their indexes.
#[derive(Default)]
pub struct Header {
    pub titles: Vec<String>,
    /// One column of full names, or the columns of first and last names.
    names: Vec<usize>,
    /// The columns of a platform's internal numbers. `ids` has those of the IDs that students know.
    numbers: Vec<usize>,
    ids: Vec<usize>,
    /// How many titles are recognised, apart from those of scores and groups. They show that a row is a header.
    pub known: usize,
    /// How far the column of numbers has counted 1, 2, 3 and so on. [`Header::who`] ignores such row numbers.
    row_numbers_seen: usize,
    task: Option<usize>,
    link: Option<usize>,
    pub score: Option<usize>,
    /// The columns of a quiz's questions and right answers. Links in them are the teacher's, and no submissions.
    pub teachers: Vec<usize>,
}

impl Header {
    /// Reads a row as a header if it looks like one: it has several cells, a known title and no link.
    pub fn of(cells: &[String]) -> Option<Self> {
        Some(Self::titled(cells))
            .filter(|header| cells.len() > 1 && header.known > 0 && cells.iter().all(|cell| links(cell).is_empty()))
    }

    /// Reads a row as a header, whatever it looks like.
    pub fn titled(cells: &[String]) -> Self {
        Self::with_kinds(cells, &cells.iter().map(|cell| column(cell)).collect::<Vec<_>>())
    }

    /// If a column of names is empty in all `rows`, returns a header that ignores all empty columns of names and IDs.
    /// For example, a form exports an empty "Name" column if nobody had to sign in.
    pub(crate) fn without_empty_names(&self, rows: &[&[String]]) -> Option<Self> {
        let is_empty = |at: usize| rows.iter().all(|row| filled_cells(row, &[at]).is_empty());
        let is_name_or_id = |kind: Column| kind.is_name() || kind == Column::Id;
        let kind = |(at, title): (usize, &String)| column(title).filter(|kind| !is_name_or_id(*kind) || !is_empty(at));
        let kinds: Vec<_> = self.titles.iter().enumerate().map(kind).collect();
        self.names.iter().any(|at| is_empty(*at)).then(|| Self::with_kinds(&self.titles, &kinds))
    }

    /// `kinds` says what each column holds, and has `None` for an unknown title.
    fn with_kinds(cells: &[String], kinds: &[Option<Column>]) -> Self {
        let columns = |kind| (0..cells.len()).filter(|at| kinds[*at] == Some(kind)).collect::<Vec<_>>();
        let first = |kind| columns(kind).first().copied();
        // Beside a column of first names, "Name" means the last name, and vice versa.
        let name_parts = [Column::FirstName, Column::LastName].map(|kind| first(kind).or(first(Column::Name)));
        let has_only_one_part = first(Column::FirstName).is_some() != first(Column::LastName).is_some();
        let full_name = first(Column::Name).filter(|_| !has_only_one_part);
        // Microsoft Forms, which is recognised by its "Start time", has serial numbers under "ID". Ignore them.
        let numbers = columns(Column::Number).into_iter().filter(|_| first(Column::StartTime).is_none());
        let is_quiz = cells.iter().any(|it| it.starts_with("Response "));
        let is_teachers =
            |at: &usize| is_quiz && ["Question ", "Right answer "].iter().any(|it| cells[*at].starts_with(it));
        Self {
            teachers: (0..cells.len()).filter(is_teachers).collect(),
            titles: cells.to_vec(),
            names: full_name.map_or_else(|| name_parts.into_iter().flatten().collect(), |at| vec![at]),
            numbers: numbers.collect(),
            ids: columns(Column::Id),
            known: kinds
                .iter()
                .flatten()
                .filter(|kind| ![Column::Score, Column::Group, Column::Groups].contains(kind))
                .count(),
            row_numbers_seen: 0,
            task: first(Column::Task),
            link: first(Column::Link),
            score: first(Column::Score),
        }
    }

    /// Uses the columns that the teacher has chosen. Returns false if none are chosen, or if the table lacks one.
    pub fn choose(&mut self, chosen: &Columns) -> bool {
        if *chosen == Columns::default() {
            return false;
        }
        let columns = |asked: &[String]| asked.iter().map(|it| place(&self.titles, it)).collect::<Option<Vec<_>>>();
        let (Some(names), Some(ids)) = (columns(&chosen.names), columns(chosen.id.as_slice())) else {
            return false;
        };
        if !names.is_empty() {
            self.names = names;
        }
        if !ids.is_empty() {
            (self.numbers, self.ids) = (Vec::new(), ids);
        }
        true
    }

    /// Whether its titles show a column of names or IDs.
    pub(crate) fn has_titled_students(&self) -> bool {
        !(self.names.is_empty() && self.ids.is_empty() && self.numbers.is_empty())
    }

    /// Guesses from `rows` the columns that the titles do not identify; names only if `may_guess_names`. Returns
    /// whether the students can be told apart.
    pub fn recognise(&mut self, rows: &[&[String]], may_guess_names: bool) -> bool {
        let mails = self.unknown_columns_like(rows, is_mail);
        let ids = self.unknown_columns_like(rows, is_like_id);
        let mut names = self.unknown_columns_like(rows, is_like_name);

        // Guess the names: one column of full names, or first and last names side by side.
        names.retain(|at| !NAMES_OF_THINGS.contains(&&*self.titles[*at].trim().to_lowercase()));
        let is_one_or_adjacent_pair =
            matches!(names[..], [_]) || matches!(names[..], [first, last] if last == first + 1);
        if self.names.is_empty() && may_guess_names && is_one_or_adjacent_pair {
            if !self.has_titled_students() && self.has_likelier_id_column(rows, &names) {
                return false;
            }
            self.names = names;
        }

        // IDs or numbers with a known title suffice, unless the numbers turn out to be serial numbers.
        if let Some(&number_column) = self.numbers.first()
            && let Some(&id_column) = self.ids.first().or(mails.first())
            && self.has_student_with_several_numbers(rows, id_column, number_column)
        {
            self.numbers.clear();
        }
        if !self.ids.is_empty() || !self.numbers.is_empty() {
            return true;
        }

        // Guess the IDs: mail addresses, or else cells that look like IDs if there are names to check them against.
        let checkable_ids = ids.first().filter(|_| !self.names.is_empty());
        let Some(&id_column) = mails.first().or(checkable_ids) else {
            return !self.names.is_empty();
        };
        // If there is just one column of addresses, two addresses with the same name are taken for two students.
        let allows_namesakes = mails.len() == 1;
        let Pairings { ids_by_name, names_by_id } = self.pairings(rows, id_column);
        let is_confirmed =
            has_one_value_per_key(&names_by_id) && (allows_namesakes || has_one_value_per_key(&ids_by_name));
        if is_confirmed {
            self.ids.push(id_column);
        }
        is_confirmed
    }

    /// The columns with an unknown title whose cells vary, and pass `looks_right` in over two thirds of the rows.
    fn unknown_columns_like(&self, rows: &[&[String]], looks_right: fn(&str) -> bool) -> Vec<usize> {
        let qualifies = |at: &usize| {
            let cells: Vec<&String> = rows.iter().filter_map(|row| row.get(*at)).filter(|it| !it.is_empty()).collect();
            let varies = rows.len() < ROWS_TO_EXPECT_VARIETY || cells.iter().any(|cell| *cell != cells[0]);
            column(&self.titles[*at]).is_none()
                && varies
                && 3 * cells.iter().filter(|cell| looks_right(cell)).count() > 2 * rows.len()
        };
        (0..self.titles.len()).filter(qualifies).collect()
    }

    /// Whether some ID occurs with several numbers, although each ID belongs to a single name.
    fn has_student_with_several_numbers(&self, rows: &[&[String]], id_column: usize, number_column: usize) -> bool {
        let ids_with_numbers: BTreeSet<_> = rows
            .iter()
            .filter_map(|row| Some((filled_cells(row, &[id_column]).pop()?, row.get(number_column)?)))
            .collect();
        let id_count = ids_with_numbers.iter().map(|(id, _)| id).collect::<BTreeSet<_>>().len();
        id_count < ids_with_numbers.len() && has_one_value_per_key(&self.pairings(rows, id_column).names_by_id)
    }

    /// Whether the guessed `names` repeat, while another column has a different user name in every row. The names may
    /// then be those of tutors or courses.
    fn has_likelier_id_column(&self, rows: &[&[String]], names: &[usize]) -> bool {
        let distinct_values = |columns: &[usize]| -> BTreeSet<Vec<String>> {
            rows.iter().map(|row| filled_cells(row, columns)).collect()
        };
        let is_user_name = |cells: &Vec<String>| matches!(&cells[..], [cell] if is_like_user_name(cell));
        let mut others = (0..self.titles.len()).filter(|at| !names.contains(at) && column(&self.titles[*at]).is_none());
        distinct_values(names).len() < rows.len()
            && others.any(|at| {
                let cells = distinct_values(&[at]);
                cells.len() == rows.len() && cells.iter().all(is_user_name)
            })
    }

    fn pairings(&self, rows: &[&[String]], id_column: usize) -> Pairings {
        let mut pairings = Pairings::default();
        for row in rows {
            let text_in = |columns: &[usize]| filled_cells(row, columns).join(" ").to_lowercase();
            let (name, id) = (text_in(&self.names), text_in(&[id_column]));
            if !name.is_empty() && !id.is_empty() {
                pairings.ids_by_name.entry(name.clone()).or_default().insert(id.clone());
                pairings.names_by_id.entry(id).or_default().insert(name);
            }
        }
        pairings
    }

    /// The columns of name, task and link, if it has all three.
    pub fn list(&self) -> Option<[usize; 3]> {
        Some([*self.names.first()?, self.task?, self.link?])
    }

    /// Whether the table is a list of names, tasks and links, whose names the students typed themselves.
    pub(crate) fn is_plain_list(&self) -> bool {
        self.list().is_some() && self.names.len() == 1
    }

    /// The student whom a row names. Call it on the rows in order, so that it notices row numbers under "ID".
    pub fn who(&mut self, cells: &[String]) -> Option<Who> {
        let mut numbers = filled_cells(cells, &self.numbers);
        let is_next_row_number = numbers == [(self.row_numbers_seen + 1).to_string()];
        if is_next_row_number {
            self.row_numbers_seen += 1;
            numbers.clear();
        }
        let has_number = !numbers.is_empty();
        let who = Who::new(
            &joined(&filled_cells(cells, &self.names)),
            &[numbers, filled_cells(cells, &self.ids)].concat(),
            Basis::Columns,
        )?;
        Some(Who { has_number, ..who })
    }
}

fn has_one_value_per_key(map: &BTreeMap<String, BTreeSet<String>>) -> bool {
    map.values().all(|values| values.len() == 1)
}

/// Whether a cell looks like `ada.e` or `2026-117`. Dates have two separators and row numbers are short, so both fail.
fn is_like_user_name(cell: &str) -> bool {
    const NUMBER_CHARS_MIN: usize = 4;
    let separators = cell.chars().filter(|it| !it.is_alphanumeric()).count();
    let is_login = cell.starts_with(char::is_alphabetic) && !cell.contains('-');
    let is_number = cell.len() >= NUMBER_CHARS_MIN && separators <= 1 && cell.starts_with(char::is_numeric);
    cell.chars().all(|it| it.is_alphanumeric() || "._-".contains(it)) && (is_login || is_number)
}

/// The cells in `columns`, without blanks, spreadsheet errors and links.
fn filled_cells(cells: &[String], columns: &[usize]) -> Vec<String> {
    let cells = columns.iter().filter_map(|at| cells.get(*at));
    cells
        .filter(|cell| {
            let is_error = cell.starts_with('#') && cell.ends_with(['!', '?']);
            // Below a cell that spans rows, a link may have moved into a column of names.
            !is_error && !is_placeholder(cell) && links(cell).is_empty()
        })
        .cloned()
        .collect()
}
