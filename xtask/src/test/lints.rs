//! The stages that read the code without running it.

use std::process::Command;

use super::report::StageResult;
use super::{Depth, Scope, browser, native};
use crate::run;
use crate::setup::{self, toolchain::TARGET};
use crate::site;
use crate::tree::Tree;

/// The one crate outside the workspace.
const BINDGEN_MANIFEST: &str = "--manifest-path=xtask/bindgen/Cargo.toml";

pub fn format(tree: &Tree, _: &Scope) -> StageResult {
    if !setup::has_rustfmt(tree) {
        return Err("rustfmt is missing".to_owned()).into();
    }
    let check = |packages: &str| run::stream(tree.command("cargo").args(["fmt", packages, "--check"]));
    let done = check("--all").and_then(|()| check(BINDGEN_MANIFEST));
    done.map_err(|problem| format!("{problem}; `cargo fmt --all` mends it")).into()
}

/// A command whose cargo compiles the project's crates with clippy, which is the compiler with more warnings. Tests and
/// lints then share one build, where `cargo clippy` would go through every crate and dependency a second time.
pub fn with_clippy(tree: &Tree, program: &str) -> Command {
    let mut command = tree.command(program);
    command.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    command
}

/// Compiles the native tests, and in full the benchmarks, the rewriter and the small wasm-bindgen too.
pub fn native(tree: &Tree, &Scope { depth, .. }: &Scope) -> StageResult {
    let lint_targets = |targets: &[&str]| check_warnings(native::cargo_test(tree).arg("--no-run").args(targets), depth);
    if depth == Depth::Brief {
        return lint_targets(&[]);
    }
    // `netsplit-rewrite` is built alone, as set-up built it. With the workspace, its dependencies would get other
    // features and be compiled again.
    let mut rewriter = with_clippy(tree, "cargo");
    rewriter.args(["build", "--package", "netsplit-rewrite"]);
    let mut bindgen = tree.command("cargo");
    bindgen.args(["clippy", "--locked", BINDGEN_MANIFEST]);
    let workspace = lint_targets(&[]).and_then(|| lint_targets(&["--bench", "*"]));
    workspace.and_then(|| check_warnings(&mut rewriter, depth)).and_then(|| check_warnings(&mut bindgen, depth))
}

/// Lints the page and its tests for wasm. The kit is linted again with the feature `split`, since only it has code for
/// that feature alone.
pub fn wasm(tree: &Tree, &Scope { depth, .. }: &Scope) -> StageResult {
    let mut split = tree.command("cargo");
    split.args(["clippy", "--target", TARGET, "--no-deps", "--features", "split", "--package", "netsplit-kit"]);
    check_warnings(browser::in_browser(tree, true).arg("--no-run"), depth)
        .and_then(|| check_warnings(&mut split, depth))
}

/// ESLint and `tsc --checkJs`. Their versions are pinned, so what they find always fails.
pub fn javascript(tree: &Tree, _: &Scope) -> StageResult {
    run::stream(tree.command("npm").args(["run", "--silent", "lint"])).into()
}

/// ruff for all Python, and mypy for its sources. Their versions are pinned, so what they find always fails.
pub fn python(tree: &Tree, _: &Scope) -> StageResult {
    let lint = || {
        let module = |name| setup::python::module(tree, name);
        run::stream(module("ruff")?.args(["check", "crates"]))?;
        run::stream(module("ruff")?.args(["format", "--check", "crates"]))?;
        let files = site::files_below(&tree.path("crates"), "crates/")?;
        let mut mypy = module("mypy")?;
        // The interpreter knows some modules by other names than their files'.
        mypy.env("MYPYPATH", tree.path("xtask/lint/names"));
        mypy.args(["--strict", "--cache-dir", "target/xtask/mypy"]);
        run::stream(mypy.args(files.iter().filter(|file| is_python_source(file))))
    };
    lint().into()
}

/// Whether mypy checks a file. The solutions under `tests/` have no type annotations, like students' code.
fn is_python_source(file: &str) -> bool {
    (file.ends_with(".py") || file.ends_with(".pyi")) && !file.contains("/tests/")
}

/// Runs cargo, which repeats the warnings of what it has compiled before.
fn check_warnings(cargo: &mut Command, depth: Depth) -> StageResult {
    match run::compile(cargo) {
        Ok(true) => StageResult::warned("clippy has warnings", depth == Depth::Strict),
        done => done.map(drop).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_are_checked_in_sources_alone() {
        let files = [
            "crates/python/netsplit.pyi",
            "crates/workshop/starters/exactly-once.py",
            "crates/workshop/tests/solutions/raft/reference.py",
            "crates/python/src/lib.rs",
        ];
        assert_eq!(files.map(is_python_source), [true, true, false, false]);
    }
}
