//! Has workers fill a table, and keeps the words of its cells, since they take too long to work out at each render.

use super::chart::Line;
use super::work::{Batch, Order};
use crate::i18n::Lang;
use crate::ui::lab::thread::{Thread, cores};
use crate::what_if::{Face, Place, Results, Safest, Sentence, Table};
use std::rc::Rc;
use yew::Callback;

/// Something in each of [`Lang::ALL`].
type Both<T> = [Option<T>; 2];

fn in_lang<T>([en, zh]: &Both<T>, lang: Lang) -> Option<&T> {
    lang.pick(en, zh).as_ref()
}

/// Each worker has its own copy of the wasm.
const WORKERS_MAX: u32 = 4;

/// A worker's number and its batch. `None` says that it has failed.
pub type Delivery = (usize, Option<Batch>);

#[derive(Default)]
struct Worker {
    thread: Option<Thread>,
    /// The table on which it is busy.
    ordered: Option<Table>,
}

pub struct Filling {
    pub results: Rc<Results>,
    pub has_failed: bool,
    /// By row, then by incident.
    faces: Vec<Vec<Both<Face>>>,
    /// The sentence of the last complete table. It keeps its room on the page while the next is filled.
    sentence: Both<Sentence>,
    safest_rows: Vec<usize>,
    /// Whether the verdict has all its trials. The sweep may still lack some.
    is_complete: bool,
    /// The sweep of each row.
    pub lines: Vec<Line>,
    /// Only one until its first batch has come, so that the others find its files in the cache.
    workers: Vec<Worker>,
}

impl Filling {
    pub fn new(table: Table) -> Self {
        let mut filling = Self {
            is_complete: false,
            lines: Vec::new(),
            faces: table.rows.iter().map(|_| no_faces(&table)).collect(),
            results: Rc::new(Results::new(table)),
            has_failed: false,
            sentence: Both::default(),
            safest_rows: Vec::new(),
            workers: vec![Worker::default()],
        };
        filling.begin();
        filling
    }

    pub fn table(&self) -> &Table {
        self.results.table()
    }

    pub fn is_complete(&self) -> bool {
        self.is_complete
    }

    pub fn face(&self, place: Place, lang: Lang) -> Option<&Face> {
        in_lang(&self.faces[place.row][place.incident], lang)
    }

    /// It is of an earlier table, unless this one is complete.
    pub fn sentence(&self, lang: Lang) -> Option<&Sentence> {
        in_lang(&self.sentence, lang)
    }

    pub fn is_safest(&self, row: usize) -> bool {
        self.safest_rows.contains(&row)
    }

    /// Goes on to another table, and keeps the rows that still hold.
    pub fn change_to(&mut self, table: Table) {
        let changed = self.results.changed_to(table);
        let faces_of = |row: usize| {
            let has_figures = |place: Place| place.row == row && *changed.cell(place) != Default::default();
            let old_row = self.table().rows.iter().position(|old| *old == changed.table().rows[row]);
            match old_row {
                Some(old_row) if changed.table().places().any(has_figures) => self.faces[old_row].clone(),
                _ => no_faces(changed.table()),
            }
        };
        self.faces = (0..changed.table().rows.len()).map(faces_of).collect();
        if changed.table().question.listed.id != self.table().question.listed.id {
            self.sentence = Both::default();
        }
        self.results = Rc::new(changed);
        self.begin();
    }

    /// Gives each free worker the trials that its share of the cells lacks. Those of `urgent` come first.
    pub fn work(&mut self, urgent: Option<Place>, on_delivery: &Callback<Delivery>) {
        let (table, count) = (self.results.table(), self.workers.len());
        if self.has_failed || self.workers.iter().all(|worker| worker.ordered.is_some()) {
            return;
        }
        let mut all = if self.is_complete { self.results.lacking(&table.points()) } else { self.results.wanted() };
        if !all.iter().any(|(place, _)| Some(*place) == urgent) {
            all.extend(self.results.lacking(urgent.as_slice()));
        }
        for (number, worker) in self.workers.iter_mut().enumerate() {
            if worker.ordered.is_some() || self.has_failed {
                continue;
            }
            let mut wanted = all.clone();
            // Diagonals spread both a costly row and a costly incident over the workers.
            wanted.retain(|(place, _)| (place.row + place.incident) % count == number);
            if wanted.iter().any(|(place, _)| Some(*place) == urgent) {
                wanted.retain(|(place, _)| Some(*place) == urgent);
            }
            if wanted.is_empty() {
                continue;
            }
            let order = Order { hash: table.hash(None), wanted };
            match &worker.thread {
                Some(thread) => thread.order(&order.bytes()),
                None => worker.thread = order.start(on_delivery.reform(move |batch| (number, batch))),
            }
            self.has_failed = worker.thread.is_none();
            worker.ordered = (!self.has_failed).then(|| table.clone());
        }
    }

    /// Takes a worker's answer, unless the table has changed since the order.
    pub fn take(&mut self, (number, batch): Delivery) {
        let ordered = self.workers[number].ordered.take();
        let Some(batch) = batch else {
            self.workers[number].thread = None;
            self.has_failed = true;
            return;
        };
        // One core is left to the page, unless there are only two: one worker would take nearly twice as long.
        let count = if cores() <= 2 { cores() } else { WORKERS_MAX.min(cores() - 1) };
        self.workers.resize_with(count as usize, Worker::default);
        if ordered.as_ref() != Some(self.table()) {
            return;
        }
        let mut touched = Vec::new();
        for (place, trial, outcome) in batch {
            Rc::make_mut(&mut self.results).take(place, trial, outcome);
            touched.push(place);
        }
        for place in self.results.table().places().filter(|place| touched.contains(place)) {
            self.faces[place.row][place.incident] = Lang::ALL.map(|lang| self.results.face(place, lang));
        }
        for row in kit::distinct(touched.iter().filter(|place| self.results.is_final(**place)).map(|place| place.row)) {
            self.lines[row] = Line::of(&self.results, row);
        }
        // The verdict does not change while the sweep fills, nor before a cell is final.
        if !self.is_complete && touched.iter().any(|place| self.results.is_final(*place)) {
            self.judge();
        }
    }

    /// Words the table anew, with all that it has so far.
    fn begin(&mut self) {
        self.lines = (0..self.table().rows.len()).map(|row| Line::of(&self.results, row)).collect();
        self.judge();
    }

    fn judge(&mut self) {
        self.safest_rows.clear();
        self.is_complete = self.results.wanted().is_empty();
        if !self.is_complete {
            return;
        }
        self.sentence = Lang::ALL.map(|lang| self.results.sentence(lang));
        if let Some(Safest::Rows(rows)) = self.results.safest() {
            self.safest_rows = rows;
        }
    }
}

fn no_faces(table: &Table) -> Vec<Both<Face>> {
    vec![Both::default(); table.question.incidents.len()]
}
