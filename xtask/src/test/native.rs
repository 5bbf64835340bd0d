//! The stage of the native tests.

use std::cmp::Reverse;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::thread::{self, JoinHandle};

use serde_json::Value;

use super::report::StageResult;
use super::tally::Tally;
use super::{Depth, lints};
use crate::chunks::io_error;
use crate::run::{self, Heartbeat};
use crate::tree::Tree;

/// The variable that names the folder of the histories which `tests/it/cli_lin/known.rs` reads.
const HISTORIES: &str = "NETSPLIT_HISTORIES";

/// The flags that make a test binary print each test's duration. They need `RUSTC_BOOTSTRAP`, which would make cargo
/// rebuild dependencies. So this module runs the binaries directly.
const REPORT_TIME_FLAGS: [&str; 2] = ["-Zunstable-options", "--report-time"];

/// Cargo's arguments that select packages.
type Packages = &'static [&'static str];

const WORKSPACE: Packages = &["--workspace"];
const CORE: Packages = &[
    "--package=netsplit-engine",
    "--package=netsplit-kit",
    "--package=netsplit-raft",
    "--package=lesson-retry",
    "--package=lesson-voting",
    "--package=lesson-paxos",
    "--package=lesson-raft",
    "--package=lesson-consistent-hashing",
];
/// What `--core` says that it has left out of this stage.
pub const BEYOND_CORE: &str = "the native tests of the command line, the page, grading, the workshop and the build tools, \
    and of all lessons but retry, voting, Paxos, Raft and consistent hashing";

/// `cargo test` for the whole workspace.
pub fn cargo_test(tree: &Tree) -> Command {
    cargo_test_for(tree, WORKSPACE)
}

fn cargo_test_for(tree: &Tree, packages: Packages) -> Command {
    let mut cargo = lints::with_clippy(tree, "cargo");
    cargo.arg("test").args(packages);
    cargo
}

/// Compiles the tests in the background. The stage of the lints repeats what cargo has to say.
pub fn compile_ahead(tree: &Tree) -> JoinHandle<()> {
    run::say("In the background: compiling the native tests.");
    let mut cargo = cargo_test(tree);
    thread::spawn(move || drop(run::quietly(cargo.arg("--no-run"))))
}

pub fn tests(tree: &Tree, depth: Depth) -> StageResult {
    run_all(tree, WORKSPACE, depth).unwrap_or_else(|problem| Err(problem).into())
}

pub fn core_tests(tree: &Tree, depth: Depth) -> StageResult {
    run_all(tree, CORE, depth).unwrap_or_else(|problem| Err(problem).into())
}

/// Runs several binaries at once, since each ends with its slowest test alone on one core.
fn run_all(tree: &Tree, packages: Packages, depth: Depth) -> Result<StageResult, String> {
    const NO_PANIC: &str = "counting does not panic";
    let mut binaries = compile(tree, packages)?;
    // The largest tend to take longest.
    binaries.sort_by_key(|(binary, _)| Reverse(binary.metadata().map_or(0, |file| file.len())));
    let results = Mutex::new((Tally::default(), 0));
    let mut doctests = cargo_test_for(tree, packages);
    // Doctests get their own thread, since they compile on one core and may wait for cargo's lock.
    let doctests = thread::spawn(move || captured(doctests.arg("--doc")));
    let heartbeat = Heartbeat::start("running the tests");
    run::on_all_cores(&binaries, |(binary, package)| {
        let runner = || runner(tree, binary, package, depth);
        let reports_times = run::ask(runner().args(REPORT_TIME_FLAGS).arg("--list")).is_some();
        let (output, ran) = captured(runner().args(REPORT_TIME_FLAGS.iter().filter(|_| reports_times)));
        let (tally, allowed_skips) = &mut *results.lock().expect(NO_PANIC);
        run::tell(&format!("    $ {} in {}", binary.display(), package.display()));
        tally.add(&output, ran.map_err(|error| io_error(binary, &error)));
        *allowed_skips += output.lines().filter(|line| lacks_histories(line)).count() as u64;
        Ok(())
    })?;
    let (output, ran) = doctests.join().expect(NO_PANIC);
    drop(heartbeat);
    let (mut tally, allowed_skips) = results.into_inner().expect(NO_PANIC);
    run::tell("    $ cargo test --doc");
    tally.add(&output, ran.map_err(|error| format!("cargo could not run: {error}")));
    Ok(tally.finish().with_skips_up_to(allowed_skips, depth))
}

/// All that a command prints, and whether it succeeded.
fn captured(command: &mut Command) -> (String, io::Result<bool>) {
    let mut output = String::new();
    let ran = run::lines(command, &mut |line| output.extend([line, "\n"]));
    (output, ran)
}

/// Runs the tests of the lessons and of grading with the largest numbers of seeds.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    let mut cargo = tree.command("cargo");
    cargo.args(["test", "--package", "lesson-*", "--package", "netsplit-homework"]);
    run::stream(cargo.env("NETSPLIT_SWEEP", "1"))
}

fn runner(tree: &Tree, binary: &Path, package: &Path, depth: Depth) -> Command {
    // These tests can fill every core, so they yield to the other stages, which often can use only one.
    let is_nice = cfg!(unix) && tree.which("nice").is_some();
    let binary = binary.to_string_lossy();
    let mut runner = tree.command(if is_nice { "nice" } else { &binary });
    if is_nice {
        runner.args(["-n", "7", &binary]);
    }
    runner.current_dir(package).env("CARGO_MANIFEST_DIR", package);
    runner.env("RUSTC_BOOTSTRAP", "1").env_remove("NETSPLIT_ALL");
    runner.envs((depth != Depth::Brief).then_some(("NETSPLIT_ALL", "1")));
    // A wrong folder must fail those tests, so only the variable is checked.
    let has_histories = std::env::var_os(HISTORIES).is_some();
    runner.args(has_histories.then_some("--include-ignored"));
    runner
}

/// Whether a line reports a test that was skipped for want of [`HISTORIES`]. Set-up cannot fetch those files.
fn lacks_histories(line: &str) -> bool {
    line.contains(&format!(" ... ignored, needs {HISTORIES}"))
}

/// Compiles the tests, and gives each binary with the folder of its package.
fn compile(tree: &Tree, packages: Packages) -> Result<Vec<(PathBuf, PathBuf)>, String> {
    let mut cargo = cargo_test_for(tree, packages);
    cargo.args(["--no-run", "--message-format=json-render-diagnostics"]);
    let mut binaries = Vec::new();
    let succeeded = run::watch(&mut cargo, |line| match line.find("{\"reason\":") {
        Some(start) => binaries.extend(binary(&line[start..])),
        None => run::tell(line),
    })?;
    if succeeded { Ok(binaries) } else { Err("the tests do not compile".into()) }
}

/// The test binary that a message of cargo announces.
fn binary(message: &str) -> Option<(PathBuf, PathBuf)> {
    let message: Value = serde_json::from_str(message).ok()?;
    let binary = message["executable"].as_str()?;
    let package = Path::new(message["manifest_path"].as_str()?).parent()?;
    (message["profile"]["test"] == true).then(|| (binary.into(), package.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_core_compiles_its_five_lessons_and_neither_the_top_crate_nor_python() {
        let mut cargo = Tree::find().unwrap().command("cargo");
        let all = run::ask(cargo.args(["tree", "--prefix=none", "--format={p}"]).args(CORE)).unwrap();
        let names = all.lines().filter_map(|line| line.split(' ').next());
        let own = std::collections::BTreeSet::from_iter(
            names.filter(|it| it.starts_with("netsplit") || it.starts_with("lesson-")),
        );
        assert_eq!(
            Vec::from_iter(own).join(" "),
            "lesson-consistent-hashing lesson-paxos lesson-raft lesson-retry lesson-voting \
             netsplit-engine netsplit-kit netsplit-practice netsplit-press netsplit-raft netsplit-testkit"
        );
        assert!(["engine", "kit", "raft"].iter().all(|it| CORE.contains(&&*format!("--package=netsplit-{it}"))));
    }

    #[test]
    fn only_test_binaries_are_run() {
        let message =
            |test| format!(r#"{{"manifest_path":"a/Cargo.toml","profile":{{"test":{test}}},"executable":"b\\c"}}"#);
        assert_eq!(binary(&message(true)), Some(("b\\c".into(), "a".into())));
        assert_eq!(binary(&message(false)), None);
        assert_eq!(binary(r#"{"reason":"build-finished","success":true}"#), None);
    }

    #[test]
    fn the_tests_of_histories_read_the_same_variable() {
        let tests = include_str!("../../../tests/it/cli_lin/known.rs");
        assert!(tests.contains(&format!("var_os(\"{HISTORIES}\")")));
        assert!(tests.contains(&format!("#[ignore = \"needs {HISTORIES}\"]")));
        assert!(lacks_histories(&format!("test a ... ignored, needs {HISTORIES}")));
        assert!(!lacks_histories("test a ... ignored, too slow"));
    }
}
