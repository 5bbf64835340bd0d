//! The stages that run in a browser, and the benchmarks there.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::report::StageResult;
use super::turns::{self, Turn};
use super::{Depth, Scope, lints, native, tally};
use crate::chunks::io_error;
use crate::setup::toolchain::TARGET;
use crate::setup::{self, Need, browser};
use crate::tree::Tree;
use crate::{bundle, hook, run};

const RUNNER: &str = "wasm-bindgen-test-runner";
const WEBKIT_TESTS: &str = "tests/e2e/webkit.mjs";
/// Clippy's build for wasm is only used for the tests. Optimising it would take longer than they run, and the names of
/// its functions are most of what the runner would have to process. A brief run has them in its stack traces.
const CLIPPY_PROFILE: [&str; 2] =
    ["--config=profile.dev.opt-level=0", "--config=profile.dev.package.netsplit.strip=true"];

/// Runs the component tests in `tests/web`, with wasm-bindgen-test.
pub fn components(tree: &Tree, &Scope { depth, .. }: &Scope) -> StageResult {
    // To reuse a build, a brief run compiles as trunk does, and a full run with clippy, as the lints do.
    tally::run_stage(in_browser(tree, depth != Depth::Brief).args(["--", "--skip", "bench::"])).without_skips(depth)
}

/// Runs the benchmarks of the browser, built as the site is; they print their numbers.
pub fn bench(tree: &Tree) -> Result<(), String> {
    setup::ready(tree, &[Need::Wasm, Need::Chrome, Need::Driver, Need::TestRunner])?;
    let arguments = ["--profile", "web", "--", "--include-ignored", "--nocapture", "bench::"];
    run::stream(in_browser(tree, false).args(arguments))
}

/// `cargo test` for wasm, in headless Chromium.
pub fn in_browser(tree: &Tree, has_clippy: bool) -> Command {
    let mut cargo = if has_clippy { lints::with_clippy(tree, "cargo") } else { tree.without_clippy("cargo") };
    cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", RUNNER);
    prepare_runner(tree, &mut cargo);
    cargo.args(["test", "--package", "netsplit", "--target", TARGET, "--test", "web"]);
    cargo.args(if has_clippy { &CLIPPY_PROFILE[..] } else { &hook::PAGE_PROFILE });
    cargo
}

/// Runs a test program that plain `cargo test` has compiled for wasm, with the runner and the browser of set-up.
pub fn run_wasm(tree: &Tree, arguments: &[String]) -> Result<(), String> {
    if arguments.first().is_some_and(|program| has_only_native_tests(Path::new(program))) {
        run::tell("No test here is for the browser. Run these with `cargo test`, without `--target`.");
        return Ok(());
    }
    setup::ready(tree, &[Need::Chrome, Need::Driver, Need::TestRunner])?;
    let mut runner = tree.command(RUNNER);
    prepare_runner(tree, &mut runner);
    run::stream(runner.args(arguments))
}

/// Whether `program` is a test binary (in a folder `out`, unlike a doctest) that exports no wasm-bindgen test.
fn has_only_native_tests(program: &Path) -> bool {
    const EXPORTED_TEST: &[u8] = b"__wbgt_";
    program.parent().is_some_and(|folder| folder.ends_with("out"))
        && fs::read(program).is_ok_and(|bytes| !bytes.windows(EXPORTED_TEST.len()).any(|it| it == EXPORTED_TEST))
}

fn prepare_runner(tree: &Tree, command: &mut Command) {
    browser::set_paths(tree, command);
    // In seconds. The defaults, 20 and 5, are too short while the machine is also compiling.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "900");
    command.env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "60");
}

/// All tests on the site in `dist/`, or a few on trunk's build.
pub fn end_to_end(tree: &Tree, scope: &Scope) -> StageResult {
    match scope.depth {
        Depth::Brief => on_trunks_build(tree, &tree.compiled("xtask/tested")),
        // Everything that these tests need is installed by now, so none should be skipped.
        Depth::Full | Depth::Strict => on_dist(tree, "tests/e2e/run.mjs", &scope.turn).without_skips(scope.depth),
    }
}

/// Builds the site, and runs all end-to-end tests in all browsers, with the thorough ones for every lesson.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    let more = [Need::Lints, Need::Shell, Need::Firefox, Need::WebKit];
    setup::ready(tree, &[setup::TO_BUILD, &more].concat())?;
    // The sweep needs the `netsplit` binary to list the lessons. Building it this way reuses the tests' build.
    run::stream(native::cargo_test(tree).arg("--no-run"))?;
    bundle::build(tree, None)?;
    let node = || node(tree, &tree.path("dist"), &Turn::Everything);
    run::stream(node().args(["tests/e2e/run.mjs", "--thorough"]))?;
    run::stream(node().arg(WEBKIT_TESTS))
}

/// Builds the site, and checks what Orca says in it.
pub fn sweep_screen_reader(tree: &Tree) -> Result<(), String> {
    browser::orca(tree)?;
    setup::ready(tree, setup::TO_BUILD)?;
    bundle::build(tree, None)?;
    run::stream(node(tree, &tree.path("dist"), &Turn::Everything).arg("tests/e2e/screen-reader.mjs"))
}

pub fn webkit(tree: &Tree, scope: &Scope) -> StageResult {
    let outcome = on_dist(tree, WEBKIT_TESTS, &scope.turn);
    match browser::can_have_webkit(tree) {
        true => outcome.without_skips(scope.depth),
        false => outcome,
    }
}

/// Has trunk build the site into `dist`, from the library that the tests in the browser use, and runs the brief
/// end-to-end tests on it.
fn on_trunks_build(tree: &Tree, dist: &Path) -> StageResult {
    let mut trunk = tree.without_clippy("trunk");
    let made = fs::create_dir_all(dist).map_err(|error| io_error(dist, &error));
    let built = made.and_then(|()| run::stream(trunk.args(["build", "--dist"]).arg(dist)));
    let mut node = node(tree, dist, &Turn::Everything);
    StageResult::from(built).and_then(|| tally::run_stage(node.args(["tests/e2e/run.mjs", "--brief"])))
}

fn on_dist(tree: &Tree, script: &str, turn: &Turn) -> StageResult {
    let dist = tree.path("dist");
    match dist.join("raft").is_dir() {
        true => tally::run_stage(node(tree, &dist, turn).arg(script)),
        false => Err("there is no built site in dist/: run `cargo xtask build` first".to_owned()).into(),
    }
}

fn node(tree: &Tree, dist: &Path, turn: &Turn) -> Command {
    let mut node = browser::node(tree);
    node.env("NETSPLIT_DIST", dist).env(turns::VARIABLE, turn.value());
    if std::env::var_os("NETSPLIT_CLI").is_none() {
        node.env("NETSPLIT_CLI", tree.compiled(&format!("debug/netsplit{EXE_SUFFIX}")));
    }
    node
}
