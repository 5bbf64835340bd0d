//! The solved challenges, in the browser's storage.

use crate::ui::browser::storage;
use crate::ui::model::challenge::progress::Progress;

const KEY: &str = "challenges";

pub fn progress() -> Progress {
    Progress(storage::get(KEY).unwrap_or_default())
}

/// Returns false if the browser refuses to store it.
pub fn record(id: &str, moves: usize) -> bool {
    storage::set(KEY, &progress().with(id, moves).0)
}

/// See [`Progress::is_repair_due`]. If the browser refuses to store it, it lasts as long as the page.
pub fn set_repair_due(is_due: bool) {
    storage::set(KEY, &progress().with_repair_due(is_due).0);
}
