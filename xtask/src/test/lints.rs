//! The stages that read the code without running it.

use super::Depth;
use super::report::Outcome;
use crate::run;
use crate::setup::{self, toolchain::TARGET};
use crate::site;
use crate::tree::Tree;

pub fn format(tree: &Tree, _: Depth) -> Outcome {
    let Some(words) = setup::rustfmt(tree) else {
        return Err("rustfmt is missing".to_owned()).into();
    };
    let done = run::stream(tree.command("cargo").args(words).args(["--all", "--check"]));
    let mend = |problem| format!("{problem}; `cargo {} --all` mends it", words.join(" "));
    done.map_err(mend).into()
}

pub fn native(tree: &Tree, depth: Depth) -> Outcome {
    match depth {
        Depth::Brief => clippy(tree, depth, &["--workspace"]),
        Depth::Full | Depth::Strict => clippy(tree, depth, &["--workspace", "--all-targets"]),
    }
}

/// Not `--all-targets`: benchmarks are native programs. The page as it is split compiles other lines than
/// the page in one piece.
pub fn wasm(tree: &Tree, depth: Depth) -> Outcome {
    let of = |targets: &[&str]| {
        clippy(
            tree,
            depth,
            &[&["--package", "netsplit", "--target", TARGET][..], targets].concat(),
        )
    };
    if depth == Depth::Brief {
        return of(&["--lib", "--bins"]);
    }
    of(&["--lib", "--bins", "--tests"]).and_then(|| of(&["--bins", "--features", "split"]))
}

/// ESLint and `tsc --checkJs`. Their versions are pinned, so what they find always fails.
pub fn javascript(tree: &Tree, _: Depth) -> Outcome {
    run::stream(tree.command("npm").args(["run", "--silent", "lint"])).into()
}

/// ruff for all Python, and mypy for its sources. Their versions are pinned, so what they find always fails.
pub fn python(tree: &Tree, _: Depth) -> Outcome {
    let lint = || {
        let module = |name| setup::python::module(tree, name);
        run::stream(module("ruff")?.args(["check", "crates"]))?;
        run::stream(module("ruff")?.args(["format", "--check", "crates"]))?;
        let files = site::files_below(&tree.path("crates"), "crates/")?;
        let mut mypy = module("mypy")?;
        mypy.args(["--strict", "--cache-dir", "target/xtask/mypy"]);
        run::stream(mypy.args(files.iter().filter(|file| is_python_source(file))))
    };
    lint().into()
}

/// Solutions are tests, and written as students write: without types.
fn is_python_source(file: &str) -> bool {
    (file.ends_with(".py") || file.ends_with(".pyi")) && !file.contains("/tests/")
}

pub fn clippy(tree: &Tree, depth: Depth, targets: &[&str]) -> Outcome {
    let mut cargo = tree.command("cargo");
    cargo.arg("clippy");
    let mut has_warned = false;
    let done = run::stream_but(cargo.args(targets), |line| {
        has_warned |= counts_warnings(line);
        false
    });
    match done {
        Ok(()) if has_warned => Outcome::warned("clippy has warnings", depth == Depth::Strict),
        done => done.into(),
    }
}

/// Whether this is cargo's line that sums up the warnings of a crate, and not one about its network, say.
fn counts_warnings(line: &str) -> bool {
    line.contains("warning") && line.contains(") generated ")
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

    #[test]
    fn only_warnings_about_the_code_count() {
        assert!(counts_warnings(
            "warning: `netsplit` (lib test) generated 1 warning"
        ));
        assert!(counts_warnings(
            "warning: `xtask` (bin \"xtask\") generated 2 warnings (1 duplicate)"
        ));
        assert!(!counts_warnings(
            "warning: spurious network error (2 tries remaining)"
        ));
    }
}
