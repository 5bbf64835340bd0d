//! Every test is in a program that cargo builds, and no native program stops `cargo test` for wasm.

use crate::Breach;

const NEVER_RUN: &str = "its crate has `test = false` under `[lib]`, so this test would never run: remove that line";
const NATIVE_ONLY: &str = "#![cfg(not(target_arch = \"wasm32\"))]";
const UNGUARDED: &str = "a native test program needs this line, or `cargo test` for wasm does not compile";

pub fn breaches(files: &[(String, String)]) -> Vec<Breach> {
    let without_unit_tests = Vec::from_iter(files.iter().filter_map(|(path, text)| {
        let folder = path.strip_suffix("Cargo.toml")?;
        let lib = text.split_once("[lib]")?.1.split("\n[").next()?;
        lib.contains("\ntest = false").then(|| format!("{folder}src/"))
    }));
    let breach = |(path, text): &(String, String)| {
        let (found, rule) = match path.split('/').collect::<Vec<_>>()[..] {
            ["crates", _, "tests", _, "main.rs"] if !text.contains(NATIVE_ONLY) => (NATIVE_ONLY, UNGUARDED),
            // These macros write tests into the lessons' crates.
            ["crates", "testkit", "src", "suites" | "practice", "mod.rs"] => return None,
            _ if text.contains("#[test]") && without_unit_tests.iter().any(|it| path.starts_with(it)) => {
                ("#[test]", NEVER_RUN)
            }
            _ => return None,
        };
        Some(Breach { path: path.clone(), line: 1, found: found.to_owned(), rule })
    };
    files.iter().filter_map(breach).collect()
}

#[test]
fn a_test_that_would_never_run_and_an_unguarded_program_are_caught() {
    let rules = |manifest: &str, program: &str| {
        let files = [("Cargo.toml", manifest), ("src/a.rs", "#[test]"), ("tests/a/main.rs", program)];
        let found = breaches(&files.map(|(path, text)| (format!("crates/a/{path}"), text.to_owned())));
        Vec::from_iter(found.iter().map(|it| it.rule))
    };
    assert_eq!(rules("[lib]\ntest = false", ""), [NEVER_RUN, UNGUARDED]);
    assert!(rules("[lib]\ndoctest = false\n[[bin]]\ntest = false", NATIVE_ONLY).is_empty());
}
