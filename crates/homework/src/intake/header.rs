//! Finds the columns of a table that identify its students.
//!
//! The teacher's choice comes first, and then known titles such as "Student ID". Other columns are guessed from their
//! cells: one in which over two thirds of the rows look like mail addresses, IDs or names is taken to hold those.
//!
//! An *ID* is one that students know, such as a user name. A *number* is a platform's internal key. A form may also
//! number its answers, so a doubtful column is checked against the names: a student must keep one ID in all rows.

use super::links::links;
use crate::hand_in::Columns;
use crate::hand_in::columns::{Column, column, is_like_id, is_like_name, is_mail, place};
use crate::hand_in::names::joined;
use crate::hand_in::who::{Basis, Who};
use std::collections::{BTreeMap, BTreeSet};

/// What people and programs write where there is no name or ID.
#[rustfmt::skip]
const BLANKS: [&str; 13] = ["", "-", "--", "—", "?", "anonymous", "NaN", "#N/A", "none", "None", "null", "unknown", "无"];

/// Titles, in lower case, of columns whose cells can look like a person's name. Open edX's report has the first.
const NAMES_OF_THINGS: [&str; 5] = ["problem name", "course name", "assignment name", "activity name", "quiz name"];
/// Indexes into the result of [`Header::pairs`].
const IDS_BY_NAME: usize = 0;
const NAMES_BY_ID: usize = 1;

/// What is known of a table's columns, which are given by their indexes.
#[derive(Default)]
pub struct Header {
    pub titles: Vec<String>,
    names: Vec<usize>,
    /// The columns of a platform's internal numbers. `ids` has those of the IDs that students know.
    numbers: Vec<usize>,
    ids: Vec<usize>,
    /// How many of its titles are known.
    pub known: usize,
    /// How many rows have counted 1, 2, 3 under "ID": those are no students' numbers.
    row_numbers_seen: usize,
    task: Option<usize>,
    link: Option<usize>,
    pub score: Option<usize>,
    /// The columns of a quiz's questions and right answers.
    pub teachers: Vec<usize>,
}

impl Header {
    /// The header that these cells are, if at least one title is known.
    pub fn of(cells: &[String]) -> Option<Self> {
        Some(Self::titled(cells))
            .filter(|header| cells.len() > 1 && header.known > 0 && cells.iter().all(|cell| links(cell).is_empty()))
    }

    pub fn titled(cells: &[String]) -> Self {
        Self::with_kinds(cells, &cells.iter().map(|cell| column(cell)).collect::<Vec<_>>())
    }

    /// This header without the columns of names and IDs that are empty in all `rows`; `None` if no column of names is.
    /// A form's own "Name" is empty if nobody had to sign in.
    pub fn without_empty_names(&self, rows: &[&[String]]) -> Option<Self> {
        let is_empty = |at: usize| rows.iter().all(|row| filled(row, &[at]).is_empty());
        let kind = |(at, title): (usize, &String)| {
            column(title).filter(|kind| {
                ![Column::Name, Column::FirstName, Column::LastName, Column::Id].contains(kind) || !is_empty(at)
            })
        };
        let kinds: Vec<_> = self.titles.iter().enumerate().map(kind).collect();
        self.names.iter().any(|at| is_empty(*at)).then(|| Self::with_kinds(&self.titles, &kinds))
    }

    fn with_kinds(cells: &[String], kinds: &[Option<Column>]) -> Self {
        let columns = |kind| (0..cells.len()).filter(|at| kinds[*at] == Some(kind)).collect::<Vec<_>>();
        let first = |kind| columns(kind).first().copied();
        // Beside a column of first names, "Name" means the last name, and vice versa.
        let name_parts = [Column::FirstName, Column::LastName].map(|kind| first(kind).or(first(Column::Name)));
        let full_name =
            first(Column::Name).filter(|_| first(Column::FirstName).is_some() == first(Column::LastName).is_some());
        // Microsoft Forms, which is recognised by its "Start time", numbers its answers under "ID".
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

    /// Takes the teacher's choice, if there is one and the table has those columns.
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
    pub fn has_titled_students(&self) -> bool {
        !(self.names.is_empty() && self.ids.is_empty() && self.numbers.is_empty())
    }

    /// Guesses from `rows` the columns that the titles do not identify; names only if `may_guess_names`. Returns
    /// whether the students can be told apart.
    pub fn recognise(&mut self, rows: &[&[String]], may_guess_names: bool) -> bool {
        let columns_like = |is: fn(&str) -> bool| {
            let holds = |at: &usize| {
                let cells: Vec<&String> =
                    rows.iter().filter_map(|row| row.get(*at)).filter(|it| !it.is_empty()).collect();
                let varies = rows.len() < 3 || cells.iter().any(|cell| *cell != cells[0]);
                column(&self.titles[*at]).is_none()
                    && varies
                    && 3 * cells.iter().filter(|cell| is(cell)).count() > 2 * rows.len()
            };
            (0..self.titles.len()).filter(holds).collect::<Vec<_>>()
        };
        let (mails, ids, mut names) = (columns_like(is_mail), columns_like(is_like_id), columns_like(is_like_name));
        names.retain(|at| !NAMES_OF_THINGS.contains(&&*self.titles[*at].trim().to_lowercase()));
        let is_one_or_adjacent_pair =
            matches!(names[..], [_]) || matches!(names[..], [first, last] if last == first + 1);
        if self.names.is_empty() && may_guess_names && is_one_or_adjacent_pair {
            if !self.has_titled_students() && self.has_likelier_id_column(rows, &names) {
                return false;
            }
            self.names = names;
        }
        // If one student's ID or address appears with several numbers, those number the answers and not the students.
        if let Some((&number, &id)) = self.numbers.first().zip(self.ids.first().or(mails.first())) {
            let ids_with_numbers: BTreeSet<_> =
                rows.iter().filter_map(|row| Some((filled(row, &[id]).pop()?, row.get(number)?))).collect();
            let id_count = ids_with_numbers.iter().map(|(id, _)| id).collect::<BTreeSet<_>>().len();
            if id_count < ids_with_numbers.len() && self.has_one_name_per_id(rows, id) {
                self.numbers.clear();
            }
        }
        if !self.ids.is_empty() || !self.numbers.is_empty() {
            return true;
        }
        // A column that only looks like one of IDs may number the answers. It is taken where the names bear it out.
        let id = mails.first().or(ids.first().filter(|_| !self.names.is_empty())).copied();
        let is_one_to_one = |id: usize| self.pairs(rows, id).iter().all(|by| by.values().all(|all| all.len() == 1));
        if let Some(id) = id {
            // Namesakes may differ in their addresses, so a sole column of addresses need not be one-to-one.
            let is_confirmed = mails.len() == 1 && self.has_one_name_per_id(rows, id) || is_one_to_one(id);
            if !is_confirmed {
                return false;
            }
            self.ids.push(id);
        }
        !self.names.is_empty() || !self.ids.is_empty()
    }

    /// Whether guessed names repeat while another column has a user name or number of its own in each row. They may then name a
    /// course or a tutor.
    fn has_likelier_id_column(&self, rows: &[&[String]], names: &[usize]) -> bool {
        let distinct_values =
            |columns: &[usize]| -> BTreeSet<Vec<String>> { rows.iter().map(|row| filled(row, columns)).collect() };
        let is_user_name = |cells: &Vec<String>| matches!(&cells[..], [cell] if is_like_user_name(cell));
        let mut others = (0..self.titles.len()).filter(|at| !names.contains(at) && column(&self.titles[*at]).is_none());
        distinct_values(names).len() < rows.len()
            && others.any(|at| {
                let cells = distinct_values(&[at]);
                cells.len() == rows.len() && cells.iter().all(is_user_name)
            })
    }

    fn has_one_name_per_id(&self, rows: &[&[String]], id: usize) -> bool {
        self.pairs(rows, id)[NAMES_BY_ID].values().all(|names| names.len() == 1)
    }

    /// Two maps for the ID column `id`: each name's IDs at [`IDS_BY_NAME`], and each ID's names at [`NAMES_BY_ID`].
    fn pairs(&self, rows: &[&[String]], id: usize) -> [BTreeMap<String, BTreeSet<String>>; 2] {
        let mut pairs = [BTreeMap::<String, BTreeSet<String>>::new(), BTreeMap::new()];
        for row in rows {
            let [name, id] = [&self.names[..], &[id]].map(|columns| filled(row, columns).join(" ").to_lowercase());
            if !name.is_empty() && !id.is_empty() {
                pairs[IDS_BY_NAME].entry(name.clone()).or_default().insert(id.clone());
                pairs[NAMES_BY_ID].entry(id).or_default().insert(name);
            }
        }
        pairs
    }

    /// The columns of name, task and link, if it has all three.
    pub fn list(&self) -> Option<[usize; 3]> {
        Some([*self.names.first()?, self.task?, self.link?])
    }

    /// Whether the table is a list of names, tasks and links, whose names the students typed themselves.
    pub fn is_plain_list(&self) -> bool {
        self.list().is_some() && self.names.len() == 1
    }

    /// The student whom a row names. Call it on the rows in order, so that it notices row numbers under "ID".
    pub fn who(&mut self, cells: &[String]) -> Option<Who> {
        let mut numbers = filled(cells, &self.numbers);
        if numbers == [(self.row_numbers_seen + 1).to_string()] {
            self.row_numbers_seen += 1;
            numbers.clear();
        }
        let has_number = !numbers.is_empty();
        let who = Who::new(
            &joined(&filled(cells, &self.names)),
            &[numbers, filled(cells, &self.ids)].concat(),
            Basis::Columns,
        )?;
        Some(Who { has_number, ..who })
    }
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
fn filled(cells: &[String], columns: &[usize]) -> Vec<String> {
    let cells = columns.iter().filter_map(|at| cells.get(*at));
    cells
        .filter(|cell| {
            let is_error = cell.starts_with('#') && cell.ends_with(['!', '?']);
            let is_blank = BLANKS.contains(&cell.as_str()) || cell.eq_ignore_ascii_case("n/a");
            // Below a cell that spans rows, a link may have moved into a column of names.
            !is_error && !is_blank && links(cell).is_empty()
        })
        .cloned()
        .collect()
}
