//! A table as an address: `#/what-if/retry?queue=20&row=1000,1,200&row=300,3,200&cell=2.3`. Defaults are left out.

use super::question::{Question, Values};
use super::table::{FIRST_SEED, Place, ROWS_MAX, Table};
use super::typed;
use super::units::{accepted, both, word};
use crate::homework::query::decoded;
use crate::i18n::{Text, say, text};
use crate::session::Param;

/// Further settings are left out at the end of a row while they have their defaults. Programs find rows by this text.
const SETTINGS_WRITTEN_MIN: usize = 4;

/// Something in an address, a field or an argument that cannot be used.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Complaint {
    /// What is wrong, and what would be right, as a whole sentence.
    pub wrong: Text,
    /// What a page shows in its place, as a whole sentence. The command line stops instead.
    pub instead: Text,
}

/// What an address holds.
#[derive(Clone, PartialEq, Debug)]
pub struct Reading {
    /// The table, with defaults where something was wrong.
    pub table: Table,
    /// The cell that is being watched.
    pub cell: Option<Place>,
    /// All that was wrong.
    pub complaints: Vec<Complaint>,
}

impl Values {
    /// Sets a value as it was typed.
    ///
    /// # Errors
    /// Names the field and what it takes. Nothing is changed then.
    pub fn read(&mut self, spec: &Param, word: &str) -> Result<(), Text> {
        let Some(value) = typed::parse(spec, word) else {
            return Err(both(|lang| {
                let (label, accepted) = (spec.label.get(lang), accepted(spec, lang));
                let key = spec.key;
                say!(
                    lang,
                    "“{label}” ({key}) takes {accepted}, and not “{word}”.",
                    "“{label}”（{key}）只能是{accepted}，不能是“{word}”。"
                )
            }));
        };
        self.set(spec.key, value);
        Ok(())
    }

    /// A row as it is written in an address.
    pub fn row_text(&self) -> String {
        let changed = self.iter().enumerate().filter(|(_, (spec, value))| *value != spec.default).last();
        let count = changed.map_or(0, |(index, _)| index + 1).max(SETTINGS_WRITTEN_MIN);
        self.iter().take(count).map(|(spec, value)| spec.word(value)).collect::<Vec<_>>().join(",")
    }
}

/// Reads a row. Settings that are missing at its end have their defaults.
fn read_row(question: &'static Question, text: &str) -> Result<Values, Text> {
    let mut row = Values::defaults(question.options);
    let narrow = typed::narrowed(text);
    if narrow.split(',').count() > question.options.len() {
        let keys = question.options.iter().map(|spec| spec.key).collect::<Vec<_>>().join(",");
        return Err(text!(
            "The row “{text}” has too many values. A row is written as {keys}.",
            "“{text}”这一行的值太多。一行的写法是 {keys}。"
        ));
    }
    for (spec, word) in question.options.iter().zip(narrow.split(',')) {
        row.read(spec, word)?;
    }
    Ok(row)
}

fn default_rows(question: &'static Question) -> Vec<Values> {
    question.rows.iter().map(|row| read_row(question, row).expect("a question's own rows are right")).collect()
}

impl Table {
    /// A question's default table.
    pub fn new(question: &'static Question) -> Self {
        Self { question, numbers: Values::defaults(question.numbers), rows: default_rows(question), seed: FIRST_SEED }
    }

    /// Reads what follows the `?` of an address.
    pub fn read(question: &'static Question, query: &str) -> Reading {
        let plain = |text: &str| decoded(text).unwrap_or_else(|| text.to_owned());
        let pairs = query.split('&').filter(|pair| !pair.is_empty());
        let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        let mut pairs: Vec<_> = pairs.map(|(key, word)| (plain(key), plain(word))).collect();
        if let Some((_, last)) = pairs.last_mut() {
            // If nothing is left, the complaint should quote what was there.
            let unstuck = typed::unstuck(last);
            if !unstuck.is_empty() {
                *last = unstuck;
            }
        }
        Self::read_pairs(question, pairs)
    }

    /// Reads the keys and values of an address. Of two values for one number, the later counts.
    pub fn read_pairs(question: &'static Question, pairs: impl IntoIterator<Item = (String, String)>) -> Reading {
        let mut table = Self { rows: Vec::new(), ..Self::new(question) };
        let mut complaints = Vec::new();
        let mut cell = None;
        for (key, word) in pairs {
            match key.as_str() {
                // The page's language is not the table's concern.
                "lang" => {}
                "cell" => cell = Some(word),
                _ => complaints.extend(table.take(&key, &word).err()),
            }
        }
        if table.rows.is_empty() {
            table.rows = default_rows(question);
        }
        let cell = cell.and_then(|word| table.read_cell(&word).map_err(|complaint| complaints.push(complaint)).ok());
        Reading { table, cell, complaints: kit::distinct(complaints) }
    }

    fn take(&mut self, key: &str, word: &str) -> Result<(), Complaint> {
        let left_out = |wrong| Complaint { wrong, instead: Text::new("It is left out.", "已将它略去。") };
        if key == "row" {
            if self.rows.len() == ROWS_MAX {
                return Err(Complaint {
                    wrong: text!("A table has at most {ROWS_MAX} rows.", "一张表最多 {ROWS_MAX} 行。"),
                    instead: Text::new("The further rows are left out.", "已略去多出的行。"),
                });
            }
            let instead = Text::new("That row is left out.", "已略去这一行。");
            self.rows.push(read_row(self.question, word).map_err(|wrong| Complaint { wrong, instead })?);
            return Ok(());
        }
        if key == "seed" {
            let most = u32::MAX;
            let wrong = text!(
                "The seed is a whole number from 0 to {most}, and not “{word}”.",
                "种子只能是 0 到 {most} 之间的整数，不能是“{word}”。"
            );
            self.seed = word.parse::<u32>().map_err(|_| left_out(wrong))?.into();
            return Ok(());
        }
        let Some(spec) = self.question.numbers.iter().find(|spec| spec.key == key) else {
            let keys = self.question.numbers.iter().map(|spec| spec.key).collect::<Vec<_>>().join(", ");
            return Err(left_out(text!(
                "This question has no number “{key}”. It has {keys}.",
                "这个问题没有“{key}”这一项，只有 {keys}。"
            )));
        };
        let used = self.numbers.word(key);
        let instead = text!("The table uses {used}.", "表中用的是 {used}。");
        self.numbers.read(spec, word).map_err(|wrong| Complaint { wrong, instead })
    }

    fn read_cell(&self, word: &str) -> Result<Place, Complaint> {
        self.places().chain(self.points()).find(|place| self.cell_name(*place) == word).ok_or_else(|| Complaint {
            wrong: text!("The table has no cell “{word}”.", "表中没有“{word}”这一格。"),
            instead: Text::new("No run is played.", "因此不播放任何运行。"),
        })
    }

    /// Its address, with the cell that is being watched.
    pub fn hash(&self, cell: Option<Place>) -> String {
        let changed = self.numbers.iter().filter(|(spec, value)| *value != spec.default);
        let mut pairs: Vec<String> =
            changed.map(|(spec, value)| format!("{}={}", spec.key, word(spec, value))).collect();
        if self.rows != default_rows(self.question) {
            pairs.extend(self.rows.iter().map(|row| format!("row={}", row.row_text())));
        }
        if self.seed != FIRST_SEED {
            pairs.push(format!("seed={}", self.seed));
        }
        pairs.extend(cell.map(|place| format!("cell={}", self.cell_name(place))));
        let separator = if pairs.is_empty() { "" } else { "?" };
        format!("{}{separator}{}", self.question.listed.hash(), pairs.join("&"))
    }

    /// A cell as an address names it: `2.3`, or `2.3@1500` for another size of that incident.
    pub fn cell_name(&self, place: Place) -> String {
        match self.swept_column().zip(self.size_at(place)) {
            Some((column, ms)) => format!("{}.{}@{ms}", place.row + 1, column + 1),
            None => format!("{}.{}", place.row + 1, place.incident + 1),
        }
    }
}
