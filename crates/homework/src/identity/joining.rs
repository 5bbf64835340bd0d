//! Finds the rows that are one student's, in one list or in two.
//!
//! Only a value that *identifies* joins rows. One does not if it is a placeholder, or if it stands in rows with different
//! names, logins or addresses.

use super::listed::{IdCell, Listed};
use super::name_index::NameIndex;
use super::work::Rows;
use crate::hand_in::columns::is_placeholder;
use crate::hand_in::names::{contradict, id_key, words_of};
use crate::hand_in::{Doubt, Remedy};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// An ID with fewer digits may be a login.
const NUMBER_DIGITS_MIN: usize = 5;

/// A column, and what all spellings of a value in it share.
type Key = (usize, String);

fn key(cell: &IdCell) -> Key {
    (cell.column, id_key(&cell.id))
}

/// Whether the rows have one name, but for further words. "Li, Wei" is "Wei Li", but "Li Wei" may be somebody else.
fn have_one_name(rows: &[&Listed]) -> bool {
    let words = |row: &&Listed| Vec::from_iter(row.name.rsplit(',').flat_map(words_of));
    let mut names = Vec::from_iter(rows.iter().map(words));
    names.sort_by_key(Vec::len);
    names.array_windows().all(|[few, many]| {
        let mut rest = many.iter();
        few.is_empty() == many.is_empty() && few.iter().all(|word| rest.any(|other| other == word))
    })
}

/// Whether no column gives the rows two IDs, or two words under one of the titles that may be those of `logins`.
fn have_same_ids(rows: &[&Listed], logins: &BTreeSet<String>) -> bool {
    let (mut ids, mut titles) = (BTreeMap::new(), BTreeSet::new());
    let mut unique_cells = rows.iter().flat_map(|row| &row.unique_cells).filter(|(title, _)| logins.contains(title));
    rows.iter().flat_map(|row| &row.id_cells).map(key).all(|(at, id)| *ids.entry(at).or_insert(id.clone()) == id)
        && unique_cells.all(|(title, _)| titles.insert(title))
}

/// The unknown titles under which most rows have a word that no other has.
fn titles_of_logins(rows: &[Listed]) -> BTreeSet<String> {
    let is_like_login = |cell: &str| cell.starts_with(|it: char| it.is_ascii_alphabetic()) && !cell.contains(' ');
    let mut counts = BTreeMap::<&String, usize>::new();
    for (title, _) in rows.iter().flat_map(|row| &row.unique_cells).filter(|(_, cell)| is_like_login(cell)) {
        *counts.entry(title).or_default() += 1;
    }
    counts.into_iter().filter(|(_, count)| count * 3 > rows.len() * 2).map(|(title, _)| title.clone()).collect()
}

/// Keeps only the values that `identify`. The others become [`Listed::shared_ids`], unless they are placeholders.
fn keep_identifying(rows: &mut [Listed], identify: impl Fn(&[&Listed]) -> bool) {
    let mut holders = BTreeMap::<Key, Vec<&Listed>>::new();
    for row in rows.iter() {
        row.id_cells.iter().for_each(|cell| holders.entry(key(cell)).or_default().push(row));
    }
    // In a column of student numbers, "pending" and "0" are placeholders too.
    let mut excess_of_numbers = BTreeMap::<usize, isize>::new();
    for (column, id) in holders.keys() {
        let is_number = id.matches(char::is_numeric).count() >= NUMBER_DIGITS_MIN;
        *excess_of_numbers.entry(*column).or_default() += if is_number { 1 } else { -1 };
    }
    let is_blank = |cell: &IdCell| {
        let lacks_number = !cell.id.contains(|it| matches!(it, '1'..='9' | '@'));
        is_placeholder(&cell.id) || lacks_number && excess_of_numbers[&cell.column] >= 0
    };
    let identifies = BTreeMap::from_iter(holders.into_iter().map(|(key, all)| (key, identify(&all))));
    for row in rows {
        row.id_cells.retain(|cell| !is_blank(cell));
        row.shared_ids.extend(row.id_cells.extract_if(.., |cell| !identifies[&key(cell)]).map(|cell| cell.id));
        let is_kept = |id: &String| row.id_cells.iter().any(|cell| cell.id == *id);
        row.ids.retain(is_kept);
        row.number.take_if(|number| !is_kept(number));
    }
}

/// Each student once. A list may have a row for each of a student's sections.
pub(crate) fn without_repeats(mut rows: Vec<Listed>) -> Vec<Listed> {
    // Names go first, so that the tutors of two sections do not make two students of one.
    keep_identifying(&mut rows, have_one_name);
    let logins = titles_of_logins(&rows);
    keep_identifying(&mut rows, |rows| have_same_ids(rows, &logins));
    let (mut students, mut index_by_key) = (Vec::<Listed>::new(), BTreeMap::new());
    for row in rows {
        let known = row.id_cells.iter().find_map(|cell| index_by_key.get(&key(cell)).copied());
        index_by_key.extend(row.id_cells.iter().map(|cell| (key(cell), known.unwrap_or(students.len()))));
        let Some(first) = known.map(|index| &mut students[index]) else {
            students.push(row);
            continue;
        };
        first.repeats.push(row.record);
        add_cells(first, &row);
    }
    students
}

fn add_cells(student: &mut Listed, row: &Listed) {
    student.ids.extend_from_slice(&row.ids);
    student.shared_ids.extend_from_slice(&row.shared_ids);
    student.unique_cells.extend_from_slice(&row.unique_cells);
    student.repeated_cells.extend_from_slice(&row.repeated_cells);
    student.groups.extend_from_slice(&row.groups);
    student.may_be_merged |= row.may_be_merged;
}

/// Gives each student the IDs and groups that a roster has for them: by an ID, or else by a name that each list has once.
/// Returns a doubt if an ID joins two rows of which one has a name that fits another row better.
pub(crate) fn enrich(students: &mut [Listed], roster: &[Listed], lang: Lang) -> Option<Doubt> {
    let mut index = BTreeMap::<String, Rows>::new();
    for (row, listed) in roster.iter().enumerate() {
        listed.ids.iter().for_each(|id| _ = index.entry(id_key(id)).or_default().insert(row));
    }
    let with_ids = |own: &Listed| own.ids.iter().filter_map(|id| index.get(&id_key(id))).flatten().copied().collect();
    let (by_id, by_name): (Vec<Rows>, _) = (students.iter().map(with_ids).collect(), namesakes(students, roster));
    let mut pairs = by_id.iter().enumerate().filter_map(|(own, rows)| Some((own, *rows.first()?)));
    let strangers = pairs.find(|(own, row)| share_only_an_address(&students[*own], &roster[*row]));
    if let Some((own, row)) = contradiction(&by_id, &by_name).or(strangers) {
        let (own, other) = (students[own].full_name(), roster[row].full_name());
        let words = say!(
            lang,
            "an ID of {own} in the gradebook is that of {other} in the roster, but the names speak against that; correct the list that is wrong, or do without the roster",
            "成绩册中 {own} 的一个标识在名单中属于 {other}，而姓名与此不符；请改正有误的那份表，或不使用名单"
        );
        return Some(Doubt::new(&words, Remedy::OtherFile));
    }
    let mut match_counts = vec![0; roster.len()];
    for (with_id, with_name) in by_id.iter().zip(&by_name) {
        let rows = if with_id.is_empty() { with_name } else { with_id };
        rows.iter().for_each(|row| match_counts[*row] += 1);
    }
    for (own, (with_id, with_name)) in students.iter_mut().zip(by_id.iter().zip(&by_name)) {
        let contradicts_own_id = |id: &String| own.ids.iter().any(|other| contradict(id, other));
        let is_sole_match = |row: &&usize| {
            with_name.len() == 1 && match_counts[**row] == 1 && !roster[**row].ids.iter().any(contradicts_own_id)
        };
        if let Some(row) = with_id.first().or(with_name.first().filter(is_sole_match)) {
            add_cells(own, &roster[*row]);
        }
    }
    None
}

/// Whether two rows have unlike names in Latin letters, and no ID in common but an address, which may be an advisor's.
fn share_only_an_address(one: &Listed, other: &Listed) -> bool {
    let [own, others] = [one, other].map(|row| words_of(&row.name));
    let are_comparable = own.len() > 1 && others.len() > 1 && own.iter().chain(&others).all(|word| word.is_ascii());
    let has_id = |id: &String| !id.contains('@') && other.ids.iter().any(|it| id_key(it) == id_key(id));
    are_comparable && !own.iter().any(|word| others.contains(word)) && !one.ids.iter().any(has_id)
}

/// The first student, and the roster's row with their ID, that other matches speak against. Names that merely differ do
/// not: one list may have a nickname, or another script.
fn contradiction(by_id: &[Rows], by_name: &[Rows]) -> Option<(usize, usize)> {
    let agrees = |own: &usize| by_id[*own].len() == 1 && by_id[*own].is_subset(&by_name[*own]);
    let (agreeing, others): (Vec<usize>, Vec<usize>) = (0..by_id.len()).partition(agrees);
    let settled = Rows::from_iter(agreeing.iter().flat_map(|own| &by_id[*own]).copied());
    let named = Rows::from_iter(others.iter().flat_map(|own| &by_name[*own]).copied());
    others.into_iter().find_map(|own| {
        let row = *by_id[own].difference(&by_name[own]).next().or(by_id[own].last())?;
        let has_better_row = by_id[own].len() > 1 || !by_name[own].is_subset(&settled);
        (has_better_row || settled.contains(&row) || named.contains(&row)).then_some((own, row))
    })
}

/// The roster rows that have each student's name. Failing that, one list may have a middle name that the other lacks.
fn namesakes(students: &[Listed], roster: &[Listed]) -> Vec<Rows> {
    let [own_index, index] = [students, roster].map(|list| NameIndex::new(list.iter().map(|it| &it.name)));
    let mut candidates: Vec<Rows> = students.iter().map(|it| index.with_name(&it.name)).collect();
    let (taken, open) =
        (Rows::from_iter(candidates.iter().flatten().copied()), Vec::from_iter(candidates.iter().map(Rows::is_empty)));
    for (own, student) in students.iter().enumerate().filter(|(own, _)| open[*own]) {
        candidates[own] = &index.with_all_words(&words_of(&student.name)) - &taken;
    }
    for (row, listed) in roster.iter().enumerate().filter(|(row, _)| !taken.contains(row)) {
        let longer = own_index.with_all_words(&words_of(&listed.name)).into_iter();
        longer.filter(|own| open[*own]).for_each(|own| _ = candidates[own].insert(row));
    }
    candidates
}
