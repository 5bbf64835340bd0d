//! The rows of the table of logs.

use super::Tint;
use engine::sim::NodeId;

/// An entry of a log.
#[derive(Clone, PartialEq, Debug)]
pub struct LogCell {
    /// Its index, from 1. A log may have gaps.
    pub index: u64,
    /// Its term, ballot or view, without the noun; empty if it has none.
    pub term: String,
    /// The colour of that term.
    pub tint: Tint,
    /// Its command, in a few letters.
    pub value: String,
    /// Whether this server knows it to be committed.
    pub is_committed: bool,
}

impl LogCell {
    /// The entry at an index.
    pub fn new(index: u64, (term, tint): (String, Tint), value: String, is_committed: bool) -> Self {
        Self { index, term, tint, value, is_committed }
    }
}

/// A server's log.
#[derive(Clone, PartialEq, Debug)]
pub struct LogRow {
    /// The server.
    pub node: NodeId,
    /// A word after its name, such as "leader"; empty for most.
    pub role: &'static str,
    /// The last index of the whole log.
    pub last_index: u64,
    /// The entries at the indexes that were asked for, in order.
    pub cells: Vec<LogCell>,
    /// The index, term and colour of the last entry that a snapshot has replaced.
    pub snapshot: Option<LogCell>,
    /// The next index that the leader will send it.
    pub next_index: Option<u64>,
    /// The index up to which the leader knows that their logs match.
    pub match_index: Option<u64>,
}

impl LogRow {
    /// A row without a role, a snapshot or the leader's marks.
    pub fn new(node: NodeId, last_index: u64, cells: Vec<LogCell>) -> Self {
        Self { node, role: "", last_index, cells, snapshot: None, next_index: None, match_index: None }
    }

    /// Its entry at an index.
    pub fn cell(&self, index: u64) -> Option<&LogCell> {
        self.cells.iter().find(|cell| cell.index == index)
    }
}
