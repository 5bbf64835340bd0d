//! Reads the table of replicated logs, which has a row for each server and a column for each log index.

use crate::scene::{LogCell, LogRow};
use crate::session::lesson::logs::LogWords;
use crate::session::run::session::Session;
use crate::session::script::Entry;
use crate::session::world::state::State;
use core::ops::Range;
use engine::i18n::Lang;
use engine::sim::NodeId;

/// How many of the latest overwrites are shown, and how many of the latest records are searched for them.
const OVERWRITES_MAX: usize = 12;
const RECORDS_MAX: u32 = 4_000;

/// Some columns of the table.
#[derive(Clone, PartialEq, Debug)]
pub struct LogTable {
    /// The indexes that are shown.
    pub columns: Range<u64>,
    /// The largest `columns.start`: with it, the table ends where the longest log does.
    pub last_start: u64,
    /// A row for each server.
    pub rows: Vec<LogRow>,
    /// The entries that servers had at these indexes, and have no more.
    pub overwritten: Vec<(NodeId, LogCell)>,
}

/// Reads the table of one run. It keeps the states before overwrites, since finding one replays steps.
#[derive(Default)]
pub struct LogReader {
    /// The script for which `cached_states` is valid.
    script: Vec<Entry>,
    cached_states: Vec<State>,
}

impl LogReader {
    /// The words of a run's table, and whether it is open at first. `None` if the run has none.
    pub fn about(run: &Session) -> Option<(LogWords, bool)> {
        run.state.world.logs(run.params())
    }

    /// Reads `count` columns from the index `first`. By default they show where two logs conflict, or else the end.
    pub fn read(&mut self, run: &Session, first: Option<u64>, count: u64, lang: Lang) -> Option<LogTable> {
        let mut table = Self::present_entries(run, first, count, lang)?;
        self.add_overwritten(run, &mut table, lang);
        Some(table)
    }

    /// Like [`Self::read`], without the overwritten entries.
    pub(super) fn present_entries(run: &Session, first: Option<u64>, count: u64, lang: Lang) -> Option<LogTable> {
        let read = |columns| run.state.world.log_rows(&run.params, columns, lang);
        // Reading no columns still gives the last index of each log.
        let ends: Vec<u64> = read(0..0).iter().map(|row| row.last_index).collect();
        let last_start = (ends.iter().max()? + 1).saturating_sub(count).max(1);
        let conflicts = |index: u64| {
            let rows = read(index..index + 1);
            let mut cells = rows.iter().flat_map(|row| &row.cells);
            cells.next().is_some_and(|one| cells.any(|other| !is_same(one, other)))
        };
        // If two logs conflict anywhere, they do at the end of the shorter one. From there, walk back to the last
        // index at which all agree.
        let before_conflict = || {
            let end = ends.iter().copied().filter(|end| conflicts(*end)).min()?;
            (0..end).rev().find(|index| !conflicts(*index))
        };
        let wanted = first.or_else(before_conflict).unwrap_or(last_start);
        // Log indexes begin at 1.
        let first = wanted.min(last_start).max(1);
        let columns = first..first + count;
        Some(LogTable { rows: read(columns.clone()), columns, last_start, overwritten: Vec::new() })
    }

    /// Finds the replaced and deleted entries, by comparing each node's log before an overwrite with its log now.
    fn add_overwritten(&mut self, run: &Session, table: &mut LogTable, lang: Lang) {
        let (record_count, script) = (run.state.at.records, &run.branch().script.0);
        let records = record_count.saturating_sub(RECORDS_MAX)..record_count;
        let mut overwrites = run.state.world.overwrites(&run.params, run.trace(), records);
        overwrites.truncate(OVERWRITES_MAX);
        if self.script != *script {
            (self.script, self.cached_states) = (script.clone(), Vec::new());
        }
        let mut reusable = core::mem::take(&mut self.cached_states);
        for record in overwrites.into_iter().filter_map(|id| run.trace().head(id)) {
            let state = match reusable.iter().position(|it| it.at.steps == record.step) {
                Some(position) => reusable.swap_remove(position),
                None => run.state_after(record.step),
            };
            let before = state.world.log_rows(&run.params, table.columns.clone(), lang);
            let mut both = before.into_iter().zip(&table.rows);
            if let Some((before, now)) = both.find(|(row, _)| Some(row.node) == record.node) {
                // Entries that went into a snapshot were not overwritten.
                let snapshot_index = now.snapshot.as_ref().map_or(0, |last| last.index);
                for old in before.cells.into_iter().filter(|old| old.index > snapshot_index) {
                    let is_kept = now.cell(old.index).is_some_and(|new| is_same(&old, new));
                    let is_listed = |(node, cell): &(NodeId, LogCell)| (*node, cell.index) == (now.node, old.index);
                    if !is_kept && !table.overwritten.iter().any(is_listed) {
                        table.overwritten.push((now.node, old));
                    }
                }
            }
            self.cached_states.push(state);
        }
    }
}

/// An entry without a term is known by its value alone.
fn is_same(one: &LogCell, other: &LogCell) -> bool {
    one.value == other.value && (one.term == other.term || one.term.is_empty() || other.term.is_empty())
}
