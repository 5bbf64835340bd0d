//! What several modules of tests share.

pub mod cli;
pub mod explored;
pub mod forged;
pub mod programs;

/// The path of a file that tests record for a lesson.
pub fn record_path(lesson: &str, name: &str) -> std::path::PathBuf {
    netsplit_press::record_path(&std::path::Path::new("lessons").join(lesson), name)
}
