//! A question with the user's numbers and rows.

use super::plan::Plan;
use super::question::{Case, Incident, Piece, Question, RowName, Theory, Values, pieces};
use super::units::{amount, set_time};
use crate::i18n::{Lang, Text, say};
use serde::{Deserialize, Serialize};

/// The most rows that a table has.
pub const ROWS_MAX: usize = 6;
/// The seed of the first trial, unless another is asked for.
pub(super) const FIRST_SEED: u64 = 1;

/// All that decides the figures of a table.
#[derive(Clone, Debug)]
pub struct Table {
    /// Its question.
    pub question: &'static Question,
    /// The values of [`Question::numbers`].
    pub numbers: Values,
    /// For each row, the values of [`Question::options`].
    pub rows: Vec<Values>,
    /// The seed of each cell's first trial. Those of the others follow it.
    pub seed: u64,
}

impl PartialEq for Table {
    fn eq(&self, other: &Self) -> bool {
        self.has_same_incidents(other) && self.rows == other.rows
    }
}

/// A cell's row and column, from zero. The columns after the table's own belong to [`Table::sizes`].
#[derive(Copy, Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Place {
    pub row: usize,
    pub incident: usize,
}

impl Table {
    /// Whether equal rows of both tables have equal figures.
    pub(super) fn has_same_incidents(&self, other: &Self) -> bool {
        core::ptr::eq(self.question, other.question) && self.numbers == other.numbers && self.seed == other.seed
    }

    /// Its cells, row by row.
    pub fn places(&self) -> impl Iterator<Item = Place> + use<> {
        let columns = self.question.incidents.len();
        (0..self.rows.len()).flat_map(move |row| (0..columns).map(move |incident| Place { row, incident }))
    }

    /// The incident of a cell.
    pub fn incident(&self, place: Place) -> &'static Incident {
        let incidents = self.question.incidents;
        incidents
            .get(place.incident)
            .unwrap_or_else(|| &incidents[self.swept_column().expect("only a sweep has more columns")])
    }

    /// The numbers of a cell.
    pub(super) fn numbers_at(&self, place: Place) -> Values {
        let mut numbers = self.numbers.clone();
        if let (Some(sweep), Some(ms)) = (&self.question.sweep, self.size_at(place)) {
            numbers.set(sweep.key, ms);
        }
        numbers
    }

    /// The heading of a cell's column. A point of a sweep has its size in it.
    pub fn title(&self, place: Place, lang: Lang) -> String {
        let title = &self.incident(place).title;
        let filled = Self { numbers: self.numbers_at(place), ..self.clone() }.filled(title, lang);
        match (&self.question.sweep, self.size_at(place)) {
            (Some(sweep), Some(ms)) if filled == self.filled(title, lang) => {
                say!(lang, "{filled}, with {} of {}", "{filled}，{}为 {}", sweep.sizes.get(lang), set_time(ms))
            }
            _ => filled,
        }
    }

    /// One trial of a cell.
    pub fn case(&self, place: Place, trial: u8) -> Case<'_> {
        Case {
            numbers: self.numbers_at(place),
            row: &self.rows[place.row],
            incident: self.incident(place).trouble,
            trial,
            trials: self.question.trials,
            seed: self.seed + u64::from(trial),
        }
    }

    /// The run of that trial.
    pub fn plan(&self, place: Place, trial: u8) -> Plan {
        (self.question.plan)(&self.case(place, trial))
    }

    /// What theory expects of a cell.
    pub fn theory(&self, place: Place) -> Option<Theory> {
        (self.question.theory)(&self.case(place, 0))
    }

    /// See [`Question::remark`].
    pub fn remark(&self, lang: Lang) -> Option<String> {
        (self.question.remark)(&self.numbers, lang)
    }

    /// The words for a row.
    pub fn name(&self, row: usize, lang: Lang) -> RowName {
        (self.question.name)(&self.rows[row], lang)
    }

    /// One of the question's texts, with the numbers filled in.
    pub fn filled(&self, text: &'static Text, lang: Lang) -> String {
        let words = |piece| match piece {
            Piece::Words(words) => words.to_owned(),
            Piece::Number(spec) => amount(spec, self.numbers.get(spec.key), lang),
        };
        pieces(self.question, text, lang).into_iter().map(words).collect()
    }
}
