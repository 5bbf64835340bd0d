//! Finds the rows of a list by a student's name, without reading the whole list.

use super::work::{Rows, intersection};
use crate::hand_in::names::{Spelling, spellings, words_of};
use std::collections::BTreeMap;

#[derive(Default)]
pub struct NameIndex {
    /// Each word order of each name with its rows, keyed by the name without spaces.
    spellings: BTreeMap<String, Vec<(Spelling, Rows)>>,
    /// The rows whose names contain each word.
    words: BTreeMap<String, Rows>,
}

impl NameIndex {
    pub fn new(names: impl Iterator<Item = impl AsRef<str>>) -> Self {
        let mut index = Self::default();
        for (row, name) in names.enumerate() {
            for spelling in spellings(name.as_ref()) {
                let alike = index.spellings.entry(spelling.letters.clone()).or_default();
                match alike.iter_mut().find(|(other, _)| *other == spelling) {
                    Some((_, rows)) => _ = rows.insert(row),
                    None => alike.push((spelling, Rows::from([row]))),
                }
            }
            for word in words_of(name.as_ref()) {
                index.words.entry(word).or_default().insert(row);
            }
        }
        index
    }

    pub fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    pub(crate) fn with_name(&self, name: &str) -> Rows {
        self.with_words(&words_of(name))
    }

    /// The rows whose names have these words, in any order.
    pub(crate) fn with_words(&self, words: &[impl AsRef<str>]) -> Rows {
        let mut sorted = Vec::from_iter(words.iter().map(AsRef::as_ref));
        let mut rows = self.spelled(&Spelling::of(&sorted));
        // Both orders of two words are in the index.
        if sorted.len() > 2 {
            sorted.sort_unstable();
            rows.extend(self.spelled(&Spelling::of(&sorted)));
        }
        rows
    }

    /// Exact matches are preferred. If there are none, or the name is a single word, names that differ only by omitted
    /// spaces match too.
    fn spelled(&self, name: &Spelling) -> Rows {
        let rows = |fits: fn(&Spelling, &Spelling) -> bool| -> Rows {
            let alike = self.spellings.get(&name.letters).into_iter().flatten();
            alike.filter(|(own, _)| fits(own, name)).flat_map(|(_, rows)| rows).copied().collect()
        };
        match rows(Spelling::eq) {
            same if same.is_empty() || name.is_one_word() => rows(Spelling::may_be),
            same => same,
        }
    }

    /// The row whose name has any of these words, if there is only one.
    pub(crate) fn only_row_sharing(&self, words: &[String]) -> Option<usize> {
        let mut rows = words.iter().filter_map(|word| self.words.get(word)).flatten().copied();
        let first = rows.next()?;
        rows.all(|row| row == first).then_some(first)
    }

    /// The rows whose names have all of these words and perhaps more, such as a middle name.
    pub(crate) fn with_all_words(&self, words: &[String]) -> Rows {
        let sets = words.iter().map(|word| self.words.get(word)).collect::<Option<Vec<&Rows>>>();
        intersection(&sets.unwrap_or_default())
    }

    pub fn has_word(&self, row: usize, word: &str) -> bool {
        self.words.get(word).is_some_and(|rows| rows.contains(&row))
    }
}
