//! Homework: which tasks were solved, by which runs, as the browser keeps it, as it is handed in, and as it is
//! graded and marked. The page and the command line share it.
//!
//! Homework flows one way, and each folder imports only earlier ones. The small files stand below them all, but for
//! `syllabus`, which stands above. `tests/tidy/layers.rs` holds the order.
//!
//! | Folder | Job |
//! |---|---|
//! | `hand_in` | the data: a hand-in, its source, its student, a name |
//! | `intake` | reading files |
//! | `identity` | whose each hand-in is |
//! | `replay` | whether its run or program solves the task |
//! | `marks` | a row for each student |
//! | `gradebook` | a platform's list of the class, and the column to fill |

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[allow(missing_docs)]
pub mod briefs;
pub mod course;
#[allow(missing_docs)]
pub mod earlier;
pub mod file;
pub mod gradebook;
mod hand_in;
mod identity;
pub mod intake;
pub mod marks;
mod progress;
pub mod query;
#[allow(missing_docs)]
pub mod quiz;
mod replay;
pub mod scorm;
pub mod seat;
pub mod syllabus;
mod syntax;
pub mod text;

pub use hand_in::Row;
pub use progress::{Solved, known, merge, read_kept, write_kept};
pub use replay::grade::{COLUMNS, Grade};
pub use replay::{check, code};
pub use syntax::{csv, is_name, submission};
