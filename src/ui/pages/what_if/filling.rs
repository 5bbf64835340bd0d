//! Has the worker fill a table, and keeps the words of its cells, since they take too long to work out at each render.

use super::work::{Batch, Order};
use crate::i18n::Lang;
use crate::ui::lab::thread::Thread;
use crate::what_if::{Face, Place, Results, Safest, Sentence, Table};
use std::rc::Rc;
use yew::Callback;

/// Something in each of [`Lang::ALL`].
type Both<T> = [Option<T>; 2];

fn in_lang<T>([en, zh]: &Both<T>, lang: Lang) -> Option<&T> {
    lang.pick(en, zh).as_ref()
}

pub struct Filling {
    pub results: Rc<Results>,
    pub has_failed: bool,
    /// By row, then by incident.
    faces: Vec<Vec<Both<Face>>>,
    /// The sentence of the last complete table. It keeps its room on the page while the next is filled.
    sentence: Both<Sentence>,
    safest_rows: Vec<usize>,
    thread: Option<Thread>,
    /// The table on which the worker is busy.
    ordered: Option<Table>,
}

impl Filling {
    pub fn new(table: Table) -> Self {
        Self {
            faces: table.rows.iter().map(|_| no_faces(&table)).collect(),
            results: Rc::new(Results::new(table)),
            has_failed: false,
            sentence: Both::default(),
            safest_rows: Vec::new(),
            thread: None,
            ordered: None,
        }
    }

    pub fn table(&self) -> &Table {
        self.results.table()
    }

    pub fn is_complete(&self) -> bool {
        self.table().places().all(|place| self.results.is_final(place))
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
        self.judge();
    }

    /// Gives the worker its next order, if it is free and there is one. The trials of `urgent` come first.
    pub fn work(&mut self, urgent: Option<Place>, on_batch: Callback<Option<Batch>>) {
        if self.ordered.is_some() || self.has_failed || self.is_complete() {
            return;
        }
        let mut wanted = self.results.wanted();
        if urgent.is_some_and(|place| !self.results.is_final(place)) {
            wanted.retain(|(place, _)| Some(*place) == urgent);
        }
        let order = Order { hash: self.table().hash(None), wanted };
        match &self.thread {
            Some(thread) => thread.order(&order.bytes()),
            None => self.thread = order.start(on_batch),
        }
        self.has_failed = self.thread.is_none();
        self.ordered = (!self.has_failed).then(|| self.table().clone());
    }

    /// Takes the worker's answer, unless the table has changed since the order. `None` says that the worker failed.
    pub fn take(&mut self, batch: Option<Batch>) {
        let ordered = self.ordered.take();
        let Some(batch) = batch else {
            self.thread = None;
            self.has_failed = true;
            return;
        };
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
        self.judge();
    }

    fn judge(&mut self) {
        self.safest_rows.clear();
        if !self.is_complete() {
            return;
        }
        self.sentence = Lang::ALL.map(|lang| self.results.sentence(lang));
        // A mark on every row would say nothing.
        if let Some(Safest::Rows(rows)) = self.results.safest()
            && rows.len() < self.table().rows.len()
        {
            self.safest_rows = rows.iter().map(|(row, _)| *row).collect();
        }
    }
}

fn no_faces(table: &Table) -> Vec<Both<Face>> {
    vec![Both::default(); table.question.incidents.len()]
}
