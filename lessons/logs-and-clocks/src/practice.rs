//! The questions of the tab *Practice*.

mod order;
mod stamp;

use crate::{ClocksLesson, OPENING};

practice::kinds!(ClocksLesson: stamp::Receipt, order::Pair);

/// The bank that has this place in a vector.
fn bank_name(place: usize) -> String {
    format!("B{}", place + 1)
}
