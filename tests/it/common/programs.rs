//! Programs in Python, as students hand them in.

use super::cli::{program, run_with_stdin};
use serde_json::Value;
use workshop::Assignment;

/// The reference solution of an assignment.
pub fn reference(id: &str) -> String {
    std::fs::read_to_string(format!("crates/workshop/tests/solutions/{id}/reference.py")).unwrap()
}

pub fn starter(id: &str) -> &'static str {
    Assignment::named(id).unwrap().starter
}

/// What `netsplit check --json` reports, and its exit status.
pub fn check_report(id: &str, seeds: &str, file: &[u8]) -> (Value, Option<i32>) {
    let args = ["check", id, "-", "--json", "--seeds", seeds];
    let output = run_with_stdin(program().args(args), file);
    let report = serde_json::from_slice(&output.stdout);
    (report.unwrap_or_else(|_| panic!("{output:?}")), output.status.code())
}
