//! What a lesson declares for the table that shows the servers' replicated logs side by side.

use crate::scene::LogRow;
use core::ops::Range;
use engine::i18n::{Lang, Text};
use engine::sim::{Protocol, Record, World};

/// Gives a row for each server, with its entries at these indexes.
pub type ReadLogs<P> = fn(&World<P>, Range<u64>, Lang) -> Vec<LogRow>;

/// The words of a table of logs, in the lesson's own terms.
#[derive(Clone, PartialEq, Debug)]
pub struct LogWords {
    /// What a column is: "index".
    pub index: Text,
    /// What an entry's colour stands for: "term".
    pub term: Text,
    /// What a filled entry is: "known here to be committed".
    pub committed: Text,
}

impl LogWords {
    /// These words, in the order of the fields.
    pub const fn new(index: Text, term: Text, committed: Text) -> Self {
        Self { index, term, committed }
    }
}

/// A table with a row for each server and a column for each index: see [`crate::session::Picture::logs`].
pub struct Logs<P: Protocol> {
    pub(crate) words: LogWords,
    pub(crate) rows: ReadLogs<P>,
    pub(crate) overwrites: fn(&Record<P>) -> bool,
    pub(crate) is_open: bool,
}

impl<P: Protocol> Logs<P> {
    /// `overwrites` says whether a record's node may have replaced or deleted log entries in that step. The table finds
    /// the old entries by reading that node's log before the step.
    pub fn new(words: LogWords, rows: ReadLogs<P>, overwrites: fn(&Record<P>) -> bool) -> Self {
        Self { words, rows, overwrites, is_open: false }
    }

    /// Whether the page shows the table before the reader asks for it.
    pub fn open(self, is_open: bool) -> Self {
        Self { is_open, ..self }
    }
}
