//! The questions of the tab *Practice*.

mod order;
mod stamp;

use crate::{ClocksLesson, OPENING};

practice::kinds!(ClocksLesson: stamp::Receipt, order::Pair);

/// The bank that has this index in a vector.
fn bank_name(index: usize) -> String {
    format!("B{}", index + 1)
}
