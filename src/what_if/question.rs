//! What a question declares.

use super::listing::Listed;
use super::plan::Plan;
use super::sweep::Sweep;
use super::trial::Ratio;
use super::trouble::Trouble;
use super::units::word;
use crate::i18n::{Lang, Text};
use crate::session::{Param, Session};
use crate::sim::Micros;

/// A choice that engineers face, with the options and the incidents that tell them apart.
///
/// In `sentence`, `corner` and the incidents' titles, `{key}` stands for one of the `numbers`, with its unit.
#[derive(Debug)]
pub struct Question {
    /// Its name, its title and its lessons.
    pub listed: &'static Listed,
    /// The numbers of the user's system, and those of the incidents.
    pub numbers: &'static [Param],
    /// Describes the user's system.
    pub sentence: Text,
    /// What follows from the user's numbers, and whether the runs are smaller than their system.
    pub remark: fn(&Values, Lang) -> Option<String>,
    /// Says what the cells count.
    pub corner: Text,
    /// The settings of a row.
    pub options: &'static [Param],
    /// The default rows, each as it is written in an address.
    pub rows: &'static [&'static str],
    /// Names a row.
    pub name: fn(&Values, Lang) -> RowName,
    /// Why a row's settings do not go together, or not with the numbers.
    pub objection: fn(&Values, &Values) -> Option<Text>,
    /// Whether a row can answer with old data by design, whatever its runs show.
    pub may_read_old: fn(&Values) -> bool,
    /// The columns.
    pub incidents: &'static [Incident],
    /// The incident that is also tried in other sizes.
    pub sweep: Option<Sweep>,
    /// How many runs a cell has.
    pub trials: u8,
    /// The run of one trial.
    pub plan: fn(&Case) -> Plan,
    /// What is counted in that run.
    pub count: Count,
    /// What theory expects of a cell. It does not depend on the trial.
    pub theory: fn(&Case) -> Option<Theory>,
    /// Whether the table names a safest row. It does not where the rows solve different problems.
    pub is_ranked: bool,
    /// What the model fixes or leaves out, each as whole sentences.
    pub assumptions: &'static [Text],
}

/// A column.
#[derive(Debug)]
pub struct Incident {
    /// What happens in it.
    pub trouble: Trouble,
    /// Its heading.
    pub title: Text,
    /// What its cells show.
    pub shows: Shows,
}

/// The figure by which the cells of a column differ, where they serve equally many requests.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Shows {
    /// The 99th percentile.
    Slow,
    /// The median.
    Median,
    /// Each trial's longest wait.
    LongestWait,
    /// The median of saves and that of reloads.
    SaveAndReload,
    /// A [`Ratio`], as a multiple.
    Multiple,
    /// A [`Ratio`], in percent.
    Percent,
}

/// What a question counts.
#[derive(Debug)]
pub enum Count {
    /// The clients' requests, as the plan describes them.
    Requests,
    /// Those, and Raft's needless elections.
    RequestsAndElections,
    /// One ratio of keys.
    Keys(fn(&Case, &Session) -> Ratio),
}

/// A figure that follows from a formula, and not from a run.
#[derive(Clone, PartialEq, Debug)]
pub struct Theory {
    /// The share of requests that are served, or the ratio of keys.
    pub value: f64,
    /// Where it comes from, and what it leaves out.
    pub reason: Text,
}

/// The words for a row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RowName {
    /// Its heading.
    pub title: String,
    /// The line below that, or nothing.
    pub detail: String,
    /// The row within a sentence: "a timeout of 1 s, with 3 attempts".
    pub phrase: String,
}

/// A value for each of some parameters.
#[derive(Clone, Debug)]
pub struct Values {
    specs: &'static [Param],
    values: Vec<i64>,
}

impl PartialEq for Values {
    fn eq(&self, other: &Self) -> bool {
        core::ptr::eq(self.specs, other.specs) && self.values == other.values
    }
}

impl Values {
    /// Each parameter at its default.
    pub fn defaults(specs: &'static [Param]) -> Self {
        Self { specs, values: specs.iter().map(|spec| spec.default).collect() }
    }

    /// Each parameter with its value.
    pub fn iter(&self) -> impl Iterator<Item = (&'static Param, i64)> {
        self.specs.iter().zip(self.values.iter().copied())
    }

    fn index(&self, key: &str) -> usize {
        self.specs.iter().position(|spec| spec.key == key).expect("a question asks only for its own parameters")
    }

    /// The value of a parameter.
    pub fn get(&self, key: &str) -> i64 {
        self.values[self.index(key)]
    }

    /// The value of a parameter whose range begins at zero or more.
    pub fn number(&self, key: &str) -> u64 {
        self.get(key).unsigned_abs()
    }

    /// The value of a parameter in milliseconds.
    pub fn ms(&self, key: &str) -> Micros {
        Micros::from_ms(self.number(key))
    }

    /// The value as the command line writes it: the name of a choice, `on`, or a number.
    pub fn word(&self, key: &str) -> String {
        let index = self.index(key);
        word(&self.specs[index], self.values[index])
    }

    /// Changes a value to one that its parameter allows.
    pub fn set(&mut self, key: &str, value: i64) {
        let index = self.index(key);
        assert!(self.specs[index].allows(value), "a value is checked when it is read");
        self.values[index] = value;
    }
}

/// One trial of one cell, as a question sees it.
#[derive(Clone, Debug)]
pub struct Case<'a> {
    /// The user's numbers; in a sweep, with another size of the incident.
    pub numbers: Values,
    /// The row's settings.
    pub row: &'a Values,
    /// What happens in the run.
    pub incident: Trouble,
    /// The number of the trial, from zero.
    pub trial: u8,
    /// How many trials the cell has.
    pub trials: u8,
    /// The trial's seed, which is the same in every cell.
    pub seed: u64,
}

impl Case<'_> {
    /// Spreads the trials evenly between two times, so that no option wins by the luck of one moment or length.
    pub fn spread(&self, low: Micros, high: Micros) -> Micros {
        let (trial, trials) = (u64::from(self.trial), u64::from(self.trials));
        Micros(low.0 + (high.0 - low.0) * (2 * trial + 1) / (2 * trials))
    }

    /// Gives each of so many servers its turn, counted from one, so that no option wins by a lucky leader.
    pub fn turn(&self, servers: u64) -> u64 {
        u64::from(self.trial) % servers + 1
    }
}

/// A part of a text that has numbers in it.
#[derive(Copy, Clone, Debug)]
pub enum Piece {
    /// Words.
    Words(&'static str),
    /// One of the question's numbers, with its unit.
    Number(&'static Param),
}

/// Splits one of a question's texts at its `{key}`s.
pub fn pieces(question: &'static Question, text: &'static Text, lang: Lang) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for (index, part) in text.get(lang).split(['{', '}']).enumerate() {
        if index % 2 == 1 {
            let spec = question.numbers.iter().find(|spec| spec.key == part);
            pieces.push(Piece::Number(spec.expect("a question's texts name only its own numbers")));
        } else if !part.is_empty() {
            pieces.push(Piece::Words(part));
        }
    }
    pieces
}
