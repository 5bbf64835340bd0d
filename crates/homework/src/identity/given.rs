//! The IDs and names that students gave with their work. They show what a list's columns hold where its titles do not.

use crate::hand_in::Student;
use crate::hand_in::columns::{Column, bare_id, is_like_id, is_like_name, is_mail};
use crate::hand_in::names::{id_key, with_local_part, words_of};
use crate::hand_in::who::Basis;
use crate::seat::unsigned;
use std::collections::BTreeSet;

#[derive(Default)]
pub struct Given {
    ids: BTreeSet<String>,
    /// The words of each name.
    names: Vec<Vec<String>>,
}

/// The cells of a column that are not blank.
pub(super) fn cells(rows: &[Vec<String>], column: usize) -> impl Iterator<Item = &str> {
    rows.iter().filter_map(move |row| row.get(column)).map(|cell| cell.trim()).filter(|cell| !cell.is_empty())
}

fn as_id(cell: &str) -> String {
    id_key(&bare_id(cell))
}

impl Given {
    pub fn of(students: &[Student]) -> Self {
        let typed = students.iter().flat_map(|it| &it.sources).filter_map(|source| unsigned(&source.typed).1);
        let ids = students.iter().flat_map(Student::known_ids).map(String::as_str).chain(typed);
        // A file's or a folder's name may be anything, and Canvas runs a name's words together.
        let named = students.iter().filter(|it| !matches!(it.basis, Basis::File | Basis::Folder | Basis::Canvas));
        let names = named.map(|it| unsigned(&it.name).0).filter(|name| is_like_name(name));
        Self { ids: ids.map(id_key).collect(), names: names.map(words_of).collect() }
    }

    /// The columns that hold given IDs which the known columns of IDs lack.
    pub(crate) fn id_columns(&self, kinds: &[Option<Column>], rows: &[Vec<String>]) -> Vec<usize> {
        let of_ids = (0..kinds.len()).filter(|column| kinds[*column] == Some(Column::Id));
        let known: BTreeSet<String> = of_ids.flat_map(|column| cells(rows, column)).map(as_id).collect();
        let mails = rows.iter().flatten().map(|cell| cell.trim()).filter(|cell| is_mail(cell));
        let mails: BTreeSet<String> = mails.flat_map(with_local_part).map(id_key).collect();
        let wanted = self.ids.iter().filter(|id| !mails.contains(*id)).map(String::as_str);
        let wanted = BTreeSet::from_iter(wanted.filter(|id| !known.contains(*id)));
        let holds_ids = |column: &usize| {
            let distinct: BTreeSet<String> = cells(rows, *column).map(as_id).collect();
            let found = Vec::from_iter(distinct.iter().filter(|cell| wanted.contains(cell.as_str())));
            // A word in brackets may be a nickname or a remark, so it takes many, and a column that has no other meaning.
            let are_many = kinds[*column].is_none() && !found.is_empty() && found.len() * 2 >= self.ids.len();
            distinct.len() * 3 > cells(rows, *column).count() * 2 && (are_many || found.iter().any(|id| is_like_id(id)))
        };
        (0..kinds.len())
            .filter(|column| {
                !wanted.is_empty()
                    && !matches!(kinds[*column], Some(Column::Group | Column::Groups | Column::RowNumber))
            })
            .filter(holds_ids)
            .collect()
    }

    /// Those of the `candidates`, columns of words, that may hold the names or a part of them.
    pub(crate) fn name_columns(&self, mut candidates: Vec<usize>, rows: &[Vec<String>]) -> Vec<usize> {
        let has_names = |column: &usize| {
            let words: BTreeSet<String> = cells(rows, *column).flat_map(words_of).collect();
            self.names.iter().filter(|name| name.iter().any(|word| words.contains(word))).count() * 2
                >= self.names.len()
        };
        let is_part = |name: &[String]| matches!(name, [word] if word.is_ascii());
        // Students who give only a first name show nothing about the column beside one of first names.
        let first_names = candidates.iter().copied().find(|column| {
            self.names.iter().all(|name| is_part(name))
                && has_names(column)
                && cells(rows, *column).all(|cell| is_part(&words_of(cell)))
        });
        candidates.retain(|column| has_names(column) || first_names.is_some_and(|first| first.abs_diff(*column) == 1));
        candidates
    }
}
