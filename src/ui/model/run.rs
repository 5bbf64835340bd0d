//! A run that several parts of the page hold at once.

use crate::session::Session;
use std::cell::RefCell;
use std::rc::Rc;

/// The seed of a lesson that was opened without a link: everybody sees the same first run.
pub const FIRST_SEED: u64 = 1;

/// A run, shared between the page that owns it and the panels that ask it.
pub type RunCell = Rc<RefCell<Box<Session>>>;

/// A run as the page keeps it.
pub fn cell(run: Box<Session>) -> RunCell {
    Rc::new(RefCell::new(run))
}

/// A run that was opened elsewhere.
#[derive(Clone)]
pub struct OpenedRun(pub RunCell);

impl PartialEq for OpenedRun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
