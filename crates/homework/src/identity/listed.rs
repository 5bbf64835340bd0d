//! Reads the students from the rows of a gradebook or a roster.
//!
//! Columns are classified by their titles, or else by their cells. Rows that are not students, such as totals and
//! headings, are dropped. Moodle's grading worksheet is a special case: its rows begin like "Participant 7001".

use super::folders::may_title_groups;
use super::given::{self, Given};
use super::groups::TITLES;
use super::roster::is_distinctive;
use crate::hand_in::columns::{Column, bare_id, column, is_like_id, is_like_name, is_mail};
use crate::hand_in::names::{composed, contradict, joined, plain, words_of};
use crate::seat::{plain_id, signed, unsigned_retyped};
use std::collections::BTreeSet;

/// What Moodle's worksheet says of a hand-in that its student has not submitted.
const DRAFT: [&str; 5] = ["Draft (", "草稿", "Entwurf", "Brouillon", "Borrador"];

/// What stands for a name in a row that sums a list up.
const SUMS: [&str; 6] = ["total", "sum", "average", "合计", "总计", "平均"];

/// The last line of a list from HIS, which many German universities use.
const HIS_END_MARK: &str = "endHISsheet";
/// The account with which a teacher tries out a course in Canvas.
const TEST_STUDENT: &str = "Student, Test";

/// Of a longer title, the rows keep only the start.
const TITLE_BYTES_MAX: usize = 128;
/// A longer cell is not looked for in paths.
const PATH_CELL_BYTES_MAX: usize = 64;
/// A longer cell is not taken for a group's name.
const GROUP_BYTES_MAX: usize = 128;

/// An ID, an address or a platform's number, as it stands in a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IdCell {
    pub column: usize,
    pub id: String,
}

/// A list as it was read, with what each column was taken for.
pub struct Reading {
    pub students: Vec<Listed>,
    pub kinds: Vec<Option<Column>>,
}

/// A student's row.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Listed {
    pub name: String,
    /// The platform's own number, which no student types.
    pub number: Option<String>,
    pub ids: Vec<String>,
    /// What stands in the place of an ID in other students' rows too, such as a tutor's address.
    pub shared_ids: Vec<String>,
    /// Where `number` and `ids` come from.
    pub id_cells: Vec<IdCell>,
    pub name_columns: Vec<usize>,
    pub groups: Vec<String>,
    /// In Moodle's worksheet, the cells that may name a group under a title that is not known.
    pub others: Vec<String>,
    /// Its cells in columns of an unknown kind that differ in every row, each after its title. They may be user names.
    pub unique_cells: Vec<(String, String)>,
    /// Its (title, cell) pairs from columns in which some cell repeats. They may name a joint submission.
    pub repeated_cells: Vec<(String, String)>,
    /// The row's index among the file's CSV records.
    pub record: usize,
    /// The records of the further rows that list the same student.
    pub repeats: Vec<usize>,
    /// Whether it is a row of Moodle's worksheet.
    pub is_participant: bool,
    pub is_draft: bool,
    /// Whether it has only a name where most rows have IDs, as "Points Possible" has, or is Canvas's test student. It
    /// counts once work fits it.
    pub may_be_remark: bool,
    /// Whether its group may be that of the rows below it too. Of merged cells, a spreadsheet exports only the first.
    pub may_be_merged: bool,
}

impl Listed {
    /// The ID that the marks show.
    pub fn id(&self) -> Option<&String> {
        let plain = self.ids.iter().find(|id| !id.contains('@'));
        self.number.as_ref().or(plain).or(self.ids.first())
    }

    /// The name with an ID, for a message.
    pub fn full_name(&self) -> String {
        let id = self.ids.iter().find(|id| !id.contains('@')).or(self.ids.first()).or(self.id());
        let id = id.filter(|id| **id != self.name && unsigned_retyped(&self.name).1.is_none());
        id.map_or_else(|| self.name.clone(), |id| signed(&self.name, id))
    }
}

/// The students in the records from `first` on. Without titles, each column is told by its cells.
pub fn students(titles: &[String], records: &[Vec<String>], first: usize, given: &Given) -> Reading {
    let repeats_title = |cells: &[String]| {
        cells.iter().zip(titles).any(|(cell, title)| cell == title && column(title).is_some_and(Column::is_of_students))
    };
    let is_row = |cells: &[String]| cells != titles && !repeats_title(cells) && cells[0] != HIS_END_MARK;
    let rows = || (first..records.len()).filter(|at| is_row(&records[*at]));
    let (kinds, id_columns) = kinds(titles, &Vec::from_iter(rows().map(|at| records[at].clone())), given);
    // Students know what stands under "ID", unless it is Canvas's own number and none of them has typed it.
    let is_number_known = !is_canvas(titles) || id_columns.iter().any(|at| kinds[*at] == Some(Column::Number));
    let parse_rows = |is_moodle| Vec::from_iter(rows().filter_map(|at| parse_row(&kinds, &records[at], at, is_moodle)));
    let mut students = parse_rows(true);
    // The rows were read as Moodle's worksheet. Read them again as a plain list if numbers are missing or repeat:
    // "Group 3" looks like "Participant 3".
    let numbers: BTreeSet<&String> = students.iter().flat_map(|it| &it.number).collect();
    let participants = students.iter().filter(|it| it.is_participant).count();
    if numbers.is_empty()
        || numbers.len() < participants
        || students.iter().any(|it| it.number.is_none() && !it.ids.is_empty())
    {
        students = parse_rows(false);
    }
    students.retain(|it| !SUMS.contains(&&*it.name.to_lowercase()));
    let with_id_count = students.iter().filter(|it| it.id().is_some()).count();
    // If about half of the rows or more have an ID, a row without one may be a heading or a remark.
    if with_id_count * 2 >= students.len().saturating_sub(2).max(1) {
        let is_heading = |name: &str| words_of(name).iter().any(|word| TITLES.contains(&&**word));
        // A note below the list may name a student again, under a heading of its own.
        let rows_with_id = || students.iter().filter(|it| it.id().is_some());
        let names: BTreeSet<String> = rows_with_id().map(|it| it.name.clone()).collect();
        let end = rows_with_id().next_back().map_or(0, |last| last.record + 1);
        students.retain(|it| it.record <= end || !names.contains(&it.name));
        let is_numbered = |(cell, kind): (&String, &Option<Column>)| {
            !cell.is_empty() && matches!(kind, Some(Column::RowNumber | Column::Id))
        };
        students.retain_mut(|it| {
            it.may_be_remark = it.id().is_none() && !records[it.record].iter().zip(&kinds).any(is_numbered);
            !it.may_be_remark || is_like_name(&it.name) && !is_heading(&it.name)
        });
    }
    for student in &mut students {
        student.may_be_remark |= student.name == TEST_STUDENT;
        if let Some(number) = student.number.clone().filter(|_| is_number_known && !student.is_participant) {
            kit::add_once(&mut student.ids, number);
        }
    }
    mark_merged(&mut students);
    for (at, kind) in kinds.iter().enumerate() {
        keep_cells(&mut students, titles.get(at).map_or("", |it| it), *kind, |record| records[record].get(at));
    }
    Reading { students, kinds }
}

fn is_canvas(titles: &[String]) -> bool {
    titles.iter().any(|title| title.starts_with("SIS ")) || titles.iter().take(3).eq(["Student", "ID", "Section"])
}

/// Whether a column counts its rows. They may have been sorted since, or some deleted. Under an unknown title, numbers
/// that repeat may be those of groups.
fn has_row_numbers(rows: &[Vec<String>], column: usize, may_repeat: bool) -> bool {
    let cells = Vec::from_iter(given::cells(rows, column));
    let numbers = Vec::from_iter(cells.iter().filter_map(|cell| bare_id(cell).parse::<u64>().ok()));
    numbers.len() * 2 > cells.len()
        && numbers.iter().all(|number| *number <= 2 * rows.len() as u64)
        && (may_repeat || BTreeSet::from_iter(&numbers).len() == numbers.len())
}

/// Whether most cells of a column are a second ID of one kind in their row, and so somebody else's.
pub(crate) fn has_partners_ids(rows: &[Vec<String>], column: usize, kinds: &[Option<Column>]) -> bool {
    let is_second = |row: &&Vec<String>| {
        let mut ids = row.iter().zip(kinds).filter(|(_, kind)| **kind == Some(Column::Id));
        row.get(column).is_some_and(|cell| ids.any(|(id, _)| contradict(id, cell)))
    };
    rows.iter().filter(is_second).count() * 2 > rows.len()
}

/// Gives the students their cells of a column, if those may stand in the paths of their work.
fn keep_cells<'a>(
    students: &mut [Listed],
    title: &str,
    kind: Option<Column>,
    cell: impl Fn(usize) -> Option<&'a String>,
) {
    let usable_cell = |it: &Listed| {
        cell(it.record)
            .filter(|it| it.len() <= PATH_CELL_BYTES_MAX)
            .map(|it| plain_id(it.trim()))
            .filter(|it| !it.is_empty())
    };
    let mut seen = BTreeSet::new();
    let is_unique = students.iter().filter_map(usable_cell).all(|cell| seen.insert(cell));
    // In a list without IDs, a column of submission numbers may have been classified as IDs.
    let may_name_folders =
        matches!(kind, None | Some(Column::Number)) || kind == Some(Column::Id) && may_title_groups(title);
    // Every row gets a copy of the title.
    let title = &title[..title.floor_char_boundary(TITLE_BYTES_MAX)];
    for student in students {
        let Some(own) = usable_cell(student) else { continue };
        // Groups with real names are looked up through `groups`. Only codes such as "7" need to be kept here.
        let is_code = !is_distinctive(&own) || own.bytes().all(|it| it.is_ascii_digit());
        let is_numbered_group = kind == Some(Column::Group) && is_code;
        let is_partners = own.contains(char::is_numeric) && student.ids.iter().any(|id| contradict(id, &own));
        if is_unique && kind.is_none() && !is_partners {
            student.unique_cells.push((title.to_owned(), own));
        } else if !is_unique && (may_name_folders || is_numbered_group) {
            student.repeated_cells.push((title.to_owned(), plain(&bare_id(&own))));
        }
    }
}

/// Sets [`Listed::may_be_merged`]. A list that repeats a group's name has no merged cells.
fn mark_merged(students: &mut [Listed]) {
    let mut seen = BTreeSet::new();
    if !students.iter().flat_map(|it| &it.groups).all(|group| seen.insert(group)) {
        return;
    }
    for at in 1..students.len() {
        let is_blank = students[at].groups.is_empty() && !students[at].may_be_remark;
        let above = &mut students[at - 1];
        above.may_be_merged = is_blank && !above.is_participant && !above.groups.is_empty();
    }
}

/// The groups in a cell of Moodle's list of participants, which joins them with commas. A name may have a comma too.
/// So the candidates are each piece, each pair of adjacent pieces, and the whole cell.
fn groups_in(cell: &str) -> Vec<String> {
    let parts: Vec<&str> = cell.split(", ").collect();
    let lengths = BTreeSet::from([2, parts.len()]).into_iter();
    let runs = lengths.flat_map(|length| parts.windows(length));
    let all = runs.map(|run| run.join(", "));
    let all: BTreeSet<String> = all.chain(group_parts(cell).map(str::to_owned)).collect();
    all.into_iter().collect()
}

/// The pieces of a list of groups, however its separators were typed.
pub(crate) fn group_parts(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ';']).map(str::trim).filter(|it| !it.is_empty())
}

/// What each column holds, and which columns the `given` IDs have shown to hold IDs. Where no title shows the IDs or the
/// names, the cells do.
fn kinds(titles: &[String], rows: &[Vec<String>], given: &Given) -> (Vec<Option<Column>>, Vec<usize>) {
    let mut kinds: Vec<Option<Column>> = titles.iter().map(|title| column(title)).collect();
    kinds.resize(rows.iter().map(Vec::len).max().unwrap_or(0).max(titles.len()), None);
    // The shares of the rows that make a column one of a kind, as (numerator, denominator).
    const MOST: (usize, usize) = (2, 3);
    // First names and last names repeat, so fewer distinct ones suffice.
    const MANY: (usize, usize) = (2, 5);
    // Whether the column's distinct matching cells number more than this share of the rows.
    let holds = |at: usize, looks_right: fn(&str) -> bool, (numerator, denominator): (usize, usize)| {
        let cells: BTreeSet<&str> = given::cells(rows, at).filter(|cell| looks_right(cell)).collect();
        cells.len() * denominator > rows.len() * numerator
    };
    for (at, kind) in kinds.iter_mut().enumerate() {
        let is_empty = given::cells(rows, at).next().is_none();
        match kind {
            Some(Column::Name) if is_empty && at > 0 => *kind = None,
            None | Some(Column::Number) if !is_canvas(titles) && has_row_numbers(rows, at, kind.is_some()) => {
                *kind = Some(Column::RowNumber)
            }
            // GitHub Classroom's "identifier" is whatever the teacher entered, and its "name" what the student did.
            Some(Column::Number) if holds(at, |cell| is_like_name(cell) && cell.contains(' '), MOST) => {
                *kind = Some(Column::Name)
            }
            _ => {}
        }
    }
    let id_columns = given.id_columns(&kinds, rows);
    for at in &id_columns {
        if kinds[*at].is_some() || !has_partners_ids(rows, *at, &kinds) {
            kinds[*at] = kinds[*at].filter(|kind| *kind == Column::Number).or(Some(Column::Id));
        }
    }
    let unknown = |kinds: &[Option<Column>]| (0..kinds.len()).filter(|at| kinds[*at].is_none()).collect::<Vec<_>>();
    if !kinds.contains(&Some(Column::Id)) && !kinds.contains(&Some(Column::Number)) {
        let found = unknown(&kinds).into_iter().find(|at| holds(*at, is_like_id, MOST));
        if let Some(at) = found {
            kinds[at] = Some(Column::Id);
        }
    }
    let has_names = kinds.iter().flatten().any(|kind| kind.is_name());
    if !has_names && (titles.is_empty() || kinds.contains(&Some(Column::Id))) {
        let candidates = unknown(&kinds).into_iter().filter(|at| holds(*at, is_like_name, MANY));
        let found = given.name_columns(candidates.collect(), rows);
        // A name may span two adjacent columns. Both count as first names, which are joined in their order.
        found.iter().filter(|at| **at <= found[0] + 1).for_each(|at| kinds[*at] = Some(Column::FirstName));
    }
    (kinds, id_columns)
}

/// The number in Moodle's "Participant 7001", in any language.
fn participant(cell: &str) -> Option<&str> {
    let word = cell.trim_end_matches(|it: char| it.is_ascii_digit());
    let is_word = !word.is_empty()
        && word.chars().all(|it| it.is_alphabetic() || it.is_whitespace() || it.is_ascii_punctuation());
    Some(&cell[word.len()..])
        .filter(|number| is_word && !number.is_empty() && (word.contains([' ', '/']) || !word.is_ascii()))
}

/// The name in the second cell of a row of Moodle's worksheet. With anonymous marking, that cell has a status such as
/// "Submitted - Graded" instead, and "Participant 7001" serves as the name.
fn participants_name(cells: &[String], has_ids: bool) -> String {
    let name = cells.get(1).cloned().unwrap_or_default();
    let is_anonymous = !has_ids && (name.contains(" - ") || name.is_empty());
    if is_anonymous { cells[0].clone() } else { name }
}

/// The student of a row, if it has an ID or a name.
fn parse_row(kinds: &[Option<Column>], cells: &[String], record: usize, is_moodle: bool) -> Option<Listed> {
    let first = cells.first().filter(|_| is_moodle && kinds[0].is_none_or(|it| it == Column::Number));
    let participant = first.and_then(|cell| participant(cell.trim()));
    let filled = || cells.iter().enumerate().filter(|(_, cell)| cell.contains(char::is_alphanumeric));
    let columns_of = |kind| filled().map(|(at, _)| at).filter(move |at| kinds[*at] == kind);
    let cells_of_kind = |kind| columns_of(kind).map(|at| cells[at].trim());
    let id_cell = |column: usize, cell: &str| IdCell { column, id: plain_id(&bare_id(cell)) };
    let mails = filled().filter(|(_, cell)| is_mail(cell)).map(|(at, _)| at);
    let id_columns = kit::distinct(columns_of(Some(Column::Id)).chain(mails));
    let mut id_cells = Vec::from_iter(id_columns.into_iter().map(|at| id_cell(at, &cells[at])));
    let ids = kit::distinct(id_cells.iter().map(|cell| cell.id.clone()));
    let number_cell = columns_of(Some(Column::Number)).next().map(|at| id_cell(at, &cells[at]));
    let number_cell = participant.map(|number| id_cell(0, number)).or(number_cell);
    let number = number_cell.as_ref().map(|cell| cell.id.clone());
    id_cells.extend(number_cell);
    let parts = columns_of(Some(Column::FirstName)).chain(columns_of(Some(Column::LastName)));
    let whole = columns_of(Some(Column::Name)).next().or(participant.map(|_| 1));
    let name_columns = whole.into_iter().chain(parts).collect();
    let [first_names, last_names] =
        [Column::FirstName, Column::LastName].map(|kind| cells_of_kind(Some(kind)).collect::<Vec<_>>());
    let name = match (cells_of_kind(Some(Column::Name)).next(), participant) {
        // Beside a column of first names, "Name" means the last name, and vice versa.
        (Some(name), _) if last_names.is_empty() => [&first_names[..], &[name]].concat().join(" "),
        (Some(name), _) if first_names.is_empty() => joined(&[&[name], &last_names[..]].concat()),
        (Some(name), _) => name.to_owned(),
        (None, Some(_)) => participants_name(cells, !ids.is_empty()),
        (None, None) => [first_names, last_names].concat().join(" "),
    };
    let further_groups = cells_of_kind(Some(Column::Groups)).flat_map(|cell| match participant {
        Some(_) => vec![cell.to_owned()],
        None => groups_in(cell),
    });
    let others = || cells_of_kind(None).filter(|_| participant.is_some());
    (number.is_some() || !ids.is_empty() || !name.is_empty()).then(|| Listed {
        name: composed(&name).into_owned(),
        number,
        ids,
        id_cells,
        name_columns,
        groups: cells_of_kind(Some(Column::Group)).map(str::to_owned).chain(further_groups).collect(),
        others: others().filter(|cell| cell.len() <= GROUP_BYTES_MAX).map(str::to_owned).collect(),
        record,
        is_participant: participant.is_some(),
        is_draft: others().any(|cell| DRAFT.iter().any(|word| cell.starts_with(word))),
        ..Listed::default()
    })
}
