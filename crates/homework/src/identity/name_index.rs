//! Finds the rows of a list by a student's name, without reading the whole list.

use super::roster::Rows;
use crate::hand_in::names::{Spelling, spellings, words_of};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct NameIndex {
    /// Each word order of each name with its row, keyed by the name without spaces.
    spellings: BTreeMap<String, Vec<(Spelling, usize)>>,
    /// The rows whose names contain each word.
    words: BTreeMap<String, Rows>,
}

impl NameIndex {
    pub fn new(names: impl Iterator<Item = impl AsRef<str>>) -> Self {
        let mut index = Self::default();
        for (row, name) in names.enumerate() {
            for spelling in spellings(name.as_ref()) {
                let alike = index.spellings.entry(spelling.letters.clone()).or_default();
                alike.push((spelling, row));
            }
            for word in words_of(name.as_ref()) {
                index.words.entry(word).or_default().insert(row);
            }
        }
        index
    }

    pub(crate) fn with_name(&self, name: &str) -> Rows {
        self.spelled(&Spelling::of(&words_of(name)))
    }

    /// The rows with this name. Exact matches are preferred. If there are none, or the name is a single word, names
    /// that differ only by omitted spaces match too.
    pub(crate) fn spelled(&self, name: &Spelling) -> Rows {
        let rows = |fits: fn(&Spelling, &Spelling) -> bool| -> Rows {
            let alike = self.spellings.get(&name.letters).into_iter().flatten();
            alike.filter(|(own, _)| fits(own, name)).map(|(_, row)| *row).collect()
        };
        match rows(Spelling::eq) {
            same if same.is_empty() || name.is_one_word() => rows(Spelling::may_be),
            same => same,
        }
    }

    /// The rows whose names contain every word of `name`, which may be just a first name.
    pub(crate) fn with_words(&self, name: &str) -> Rows {
        let rows_per_word: Option<Vec<&Rows>> = words_of(name).iter().map(|word| self.words.get(word)).collect();
        let rows_per_word = rows_per_word.unwrap_or_default();
        let rarest = rows_per_word.iter().copied().min_by_key(|rows| rows.len());
        let rows = rarest.into_iter().flatten().copied();
        rows.filter(|row| rows_per_word.iter().all(|rows| rows.contains(row))).collect()
    }

    /// The rows whose names share an uncommon word with `name`.
    pub(crate) fn with_rare_word(&self, name: &str) -> Rows {
        const RARE_ROWS_MAX: usize = 64;
        let rows_per_word = words_of(name).into_iter().filter_map(|word| self.words.get(&word));
        rows_per_word.filter(|rows| rows.len() <= RARE_ROWS_MAX).flatten().copied().collect()
    }

    pub fn has_word(&self, row: usize, word: &str) -> bool {
        self.words.get(word).is_some_and(|rows| rows.contains(&row))
    }
}
