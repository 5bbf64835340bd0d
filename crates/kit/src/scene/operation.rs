//! An operation of a client, for the diagram of a history.

use super::Tint;
use engine::sim::{NodeId, RecordId};

/// A read or a write: see [`crate::session::Picture::HISTORY`].
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Operation {
    pub client: NodeId,
    /// The record at which it began.
    pub called: RecordId,
    /// The record at which it was answered, if it has been.
    pub answered: Option<RecordId>,
    /// What it does, in about ten letters of the reader's language.
    pub words: String,
    /// The colour of its value.
    pub tint: Tint,
}

impl Operation {
    /// One that has begun, and has no answer yet.
    pub fn new(client: NodeId, called: RecordId, (words, tint): (String, Tint)) -> Self {
        Self { client, called, answered: None, words, tint }
    }
}
