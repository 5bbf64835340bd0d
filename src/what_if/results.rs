//! The trials of a table, as far as they have been run.

use super::figures::Figures;
use super::judge::Fate;
use super::sweep::QUARTERS;
use super::table::{Place, Table};
use super::trial::{Trial, Unmeasured};
use crate::lessons::Find;

/// The trials of one cell.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Cell {
    /// Those that have been run, in order.
    pub trials: Vec<Trial>,
    /// Set once a trial could not be measured. The cell then shows no figure, since the rest would be a biased sample.
    pub unmeasured: Option<Unmeasured>,
}

impl Cell {
    /// Its trials from the worst to the best.
    fn ranked(&self) -> Vec<&Trial> {
        let badness = |trial: &&Trial| {
            let figures = Figures::of([*trial]);
            let millionths = |share: f64| (share * 1e6) as u64;
            let keys = figures.keys.map(|ratio| millionths(ratio.value()));
            let unserved = millionths(1.0 - figures.share(Fate::Served));
            core::cmp::Reverse((keys, figures.count(Fate::Lost) > 0, unserved, figures.longest()))
        };
        let mut trials: Vec<&Trial> = self.trials.iter().collect();
        trials.sort_by_cached_key(badness);
        trials
    }

    /// The trial in the middle, which a press plays.
    pub fn middle(&self) -> Option<&Trial> {
        self.ranked().get(self.trials.len() / 2).copied()
    }

    /// The worst trial.
    pub fn worst(&self) -> Option<&Trial> {
        self.ranked().first().copied()
    }
}

/// A table and its trials.
#[derive(Clone, PartialEq, Debug)]
pub struct Results {
    table: Table,
    /// By row, then by incident.
    cells: Vec<Vec<Cell>>,
}

impl Results {
    /// A table of which nothing has been run.
    pub fn new(table: Table) -> Self {
        let cells = vec![vec![Cell::default(); table.question.incidents.len() + QUARTERS.len()]; table.rows.len()];
        Self { table, cells }
    }

    /// A table with all the trials that its verdict needs, run on this thread.
    pub fn complete(table: Table, find: Find) -> Self {
        let mut results = Self::new(table);
        while !results.wanted().is_empty() {
            results.run(results.wanted(), find);
        }
        results
    }

    /// Runs these trials on this thread.
    pub fn run(&mut self, trials: Vec<(Place, u8)>, find: Find) {
        for (place, trial) in trials {
            if !self.is_final(place) {
                let outcome = self.table.run(place, trial, find);
                self.take(place, trial, outcome);
            }
        }
    }

    /// The results for another table, with those rows of this one that still hold.
    pub fn changed_to(&self, table: Table) -> Self {
        let mut changed = Self::new(table);
        if changed.table.has_same_incidents(&self.table) {
            for (row, cells) in changed.table.rows.iter().zip(&mut changed.cells) {
                if let Some(index) = self.table.rows.iter().position(|old| old == row) {
                    cells.clone_from(&self.cells[index]);
                }
            }
        }
        changed
    }

    /// The table.
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// One cell.
    pub fn cell(&self, place: Place) -> &Cell {
        &self.cells[place.row][place.incident]
    }

    /// Whether a cell needs no more trials.
    pub fn is_final(&self, place: Place) -> bool {
        let cell = self.cell(place);
        cell.unmeasured.is_some() || cell.trials.len() == usize::from(self.table.question.trials)
    }

    /// The trials that these cells lack. The first of every cell comes first, so that figures appear early.
    pub fn lacking(&self, places: &[Place]) -> Vec<(Place, u8)> {
        let mut wanted = Vec::new();
        for trial in 0..self.table.question.trials {
            let lacks_it = |place: &&Place| !self.is_final(**place) && self.cell(**place).trials.len() <= trial.into();
            wanted.extend(places.iter().filter(lacks_it).map(|place| (*place, trial)));
        }
        wanted
    }

    /// The next trials that the verdict needs: first the table's, and then some of the sweep's.
    pub fn wanted(&self) -> Vec<(Place, u8)> {
        let own = self.lacking(&Vec::from_iter(self.table.places()));
        if own.is_empty() { self.lacking(&self.margin()) } else { own }
    }

    /// How much of the table has been run, in percent.
    pub fn progress(&self) -> usize {
        let places = Vec::from_iter(self.table.places());
        let all = places.len() * usize::from(self.table.question.trials);
        100 * (all - self.lacking(&places).len()) / all
    }

    /// Adds the outcome of a trial, unless it is not the next that its cell needs.
    pub fn take(&mut self, place: Place, trial: u8, outcome: Result<Trial, Unmeasured>) {
        if self.is_final(place) || self.cell(place).trials.len() != usize::from(trial) {
            return;
        }
        let cell = &mut self.cells[place.row][place.incident];
        match outcome {
            Ok(trial) => cell.trials.push(trial),
            Err(unmeasured) => *cell = Cell { trials: Vec::new(), unmeasured: Some(unmeasured) },
        }
    }
}
