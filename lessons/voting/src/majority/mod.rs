//! The short lesson on N-modular redundancy.

pub mod plates;
pub mod properties;
pub mod view;
mod words;

use super::{Mode, Record, World, lies};
use crate::protocol::majority::{Majority, Note, Output};

/// The output that the client uses in a step, and whether it is correct.
pub fn used(records: &[Record]) -> Option<(Output, bool)> {
    Majority::notes(records).find_map(|(_, note)| match note {
        Note::Used { output, right, .. } => Some((*output, *right)),
        _ => None,
    })
}

/// True while a voter lies.
pub fn a_voter_lies(world: &World) -> bool {
    Majority::of(world).is_some_and(|majority| majority.voter_ids().any(|id| lies(world, id)))
}
