//! The readers of hand-ins, on classes that are made up for each seed.
#![cfg(not(target_arch = "wasm32"))]

mod accounting;
mod bounds;
mod fuzz;
mod gradebooks;
mod samples;

use engine::i18n::Lang;
use netsplit_homework::intake::{Intake, Pile, TaskName};

/// What was read of a file, or why it was refused.
fn read(name: &str, bytes: &[u8]) -> Result<Pile, String> {
    let tasks = [TaskName::new("raft", "two-terms", Vec::new())];
    let mut intake = Intake::new(&tasks, Lang::En);
    intake.add(name, bytes)?;
    Ok(intake.finish())
}
