//! Whether a hand-in solves its task: a run is replayed, and a program is checked.

pub mod check;
pub mod code;
pub mod grade;
mod quiz;
