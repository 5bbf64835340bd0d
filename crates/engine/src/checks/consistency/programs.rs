//! A history, indexed for the consistency checks. A *program* is one client's operations in order. A *cell* is a pair
//! of a key and a value, and links the reads of that value to the writes that may have supplied it.

use super::{Access, AccessKind, INITIAL};
use std::collections::BTreeMap;

/// The operations that concern one value of one key.
#[derive(Default)]
pub struct Cell {
    pub is_initial: bool,
    pub writes: Vec<usize>,
    pub reads: usize,
}

impl Cell {
    /// In how many ways the key can come to hold this value.
    pub fn sources(&self) -> usize {
        self.writes.len() + usize::from(self.is_initial)
    }
}

/// An operation's indices into the tables of [`Programs`].
#[derive(Copy, Clone, Default)]
pub struct Place {
    pub program: usize,
    /// How many operations of that program come before it.
    pub position: usize,
    /// The operation of its client that it follows.
    pub previous: Option<usize>,
    pub cell: usize,
    /// Its key, numbered from zero.
    pub key: usize,
}

pub struct Programs<'a> {
    pub history: &'a [Access],
    /// The operations of each program, in order. A write with an unknown outcome is left out if nobody read its value,
    /// and is otherwise a program of its own.
    pub programs: Vec<Vec<usize>>,
    /// The indices of each operation, in the order of `history`.
    pub places: Vec<Place>,
    pub cells: Vec<Cell>,
    /// For each key, the cell of its initial value.
    pub initial: Vec<usize>,
}

/// Maps `name` to a dense index, assigned in order of first use.
fn intern(numbers: &mut BTreeMap<u64, usize>, name: u64) -> usize {
    let next = numbers.len();
    *numbers.entry(name).or_insert(next)
}

impl<'a> Programs<'a> {
    pub fn of(history: &'a [Access]) -> Self {
        let mut all = Self {
            history,
            programs: Vec::new(),
            places: vec![Place::default(); history.len()],
            cells: Vec::new(),
            initial: Vec::new(),
        };
        all.find_cells();
        all.find_programs();
        all
    }

    fn find_cells(&mut self) {
        let (mut keys, mut cells) = (BTreeMap::new(), BTreeMap::new());
        for (index, access) in self.history.iter().enumerate() {
            let mut cell_of = |value: u64| intern(&mut cells, u64::from(access.key) << 32 | value);
            let (initial, cell) = (cell_of(INITIAL.into()), cell_of(access.value.into()));
            self.cells.resize_with(cells.len(), Cell::default);
            let key = intern(&mut keys, access.key.into());
            if key == self.initial.len() {
                self.initial.push(initial);
                self.cells[initial].is_initial = true;
            }
            match access.kind {
                AccessKind::Read => self.cells[cell].reads += 1,
                _ => self.cells[cell].writes.push(index),
            }
            (self.places[index].key, self.places[index].cell) = (key, cell);
        }
    }

    fn find_programs(&mut self) {
        let mut clients = BTreeMap::new();
        for (index, access) in self.history.iter().enumerate() {
            let next = self.programs.len();
            let client_program = *clients.entry(access.client).or_insert(next);
            if client_program == next {
                self.programs.push(Vec::new());
            }
            let place = &mut self.places[index];
            place.previous = self.programs[client_program].last().copied();
            if access.kind != AccessKind::UnknownWrite {
                (place.program, place.position) = (client_program, self.programs[client_program].len());
                self.programs[client_program].push(index);
            } else if self.cells[place.cell].reads > 0 {
                place.program = self.programs.len();
                self.programs.push(vec![index]);
            }
        }
    }

    pub fn is_read(&self, operation: usize) -> bool {
        self.history[operation].kind == AccessKind::Read
    }

    pub fn cell(&self, operation: usize) -> &Cell {
        &self.cells[self.places[operation].cell]
    }

    /// Whether `operation` is among the first `counts[p]` operations of its program `p`.
    pub fn is_within(&self, operation: usize, counts: &[u32]) -> bool {
        let place = self.places[operation];
        place.position < counts[place.program] as usize
    }

    /// The first read of a value that nobody wrote.
    pub fn unwritten(&self) -> Option<usize> {
        (0..self.history.len()).find(|read| self.cell(*read).sources() == 0)
    }
}
