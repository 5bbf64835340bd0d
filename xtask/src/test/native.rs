//! The stage of the native tests.

use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use std::{io, iter};

use serde_json::Value;

use super::beside::End;
use super::named::{TO_REPEAT, failed_in_cargo};
use super::report::StageResult;
use super::tally::Tally;
use super::{Depth, Scope, lints, turns};
use crate::chunks::io_error;
use crate::run::{self, Heartbeat};
use crate::setup::{self, Need};
use crate::tree::Tree;

/// The variable that names the folder of the histories which `tests/it/cli_lin/known.rs` reads.
const HISTORIES: &str = "NETSPLIT_HISTORIES";

/// The flags that make a test binary print each test's duration. They need `RUSTC_BOOTSTRAP`, which would make cargo
/// rebuild dependencies. So this module runs the binaries directly.
const REPORT_TIME_FLAGS: [&str; 2] = ["-Zunstable-options", "--report-time"];

/// The variables that give a test binary its full numbers of seeds: for all sweeps, or only for those of safety and of
/// released samples. See `crates/testkit/src/seeds.rs`.
const ALL_SEEDS: &str = "NETSPLIT_ALL";
const SAFETY_SEEDS: &str = "NETSPLIT_SAFETY";

/// A compiled test program.
#[derive(Debug, PartialEq, Eq)]
struct Binary {
    path: PathBuf,
    /// The name of its target, such as `it`.
    target: String,
    package: String,
    /// The package's folder.
    folder: PathBuf,
}

impl Binary {
    /// The lesson or part in whose turn it is tested in full.
    fn turn_name(&self, tree: &Tree) -> &str {
        let lesson = self.folder.strip_prefix(tree.path("lessons")).ok().and_then(Path::to_str);
        match (self.package.as_str(), self.target.as_str()) {
            ("netsplit", "it") => turns::INTEGRATION,
            ("netsplit-workshop", _) => turns::WORKSHOP,
            _ => lesson.unwrap_or(turns::CRATES),
        }
    }

    /// Whether a change of this lesson alone can fail it. Only the top crate uses lessons.
    fn depends_on(&self, lesson: &str) -> bool {
        self.package == "netsplit" || self.package == format!("lesson-{lesson}")
    }

    /// The variable that is set for it, if any.
    fn seeds_variable(&self, tree: &Tree, scope: &Scope) -> Option<&'static str> {
        let is_in_full = scope.turn.has(self.turn_name(tree));
        (scope.depth != Depth::Brief).then_some(if is_in_full { ALL_SEEDS } else { SAFETY_SEEDS })
    }

    /// For each test that failed in `output`, a line with the command that repeats it.
    fn repeat_lines(&self, output: &str, variable: Option<&str>) -> String {
        let (variable, package) = (variable.map(|name| format!("{name}=1 ")).unwrap_or_default(), &self.package);
        let line = |test| format!("{TO_REPEAT}{variable}cargo test -p {package} -- --include-ignored --exact {test}\n");
        output.lines().filter_map(failed_in_cargo).map(line).collect()
    }
}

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

/// What `--lesson` says that it has left out.
pub fn beyond_lesson(id: &str) -> String {
    format!("the native tests of other crates, and `node tests/e2e/run.mjs --thorough --lesson {id}`")
}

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

pub fn tests(tree: &Tree, scope: &Scope) -> StageResult {
    run_all(tree, WORKSPACE, scope).unwrap_or_else(|problem| Err(problem).into())
}

pub fn core_tests(tree: &Tree, scope: &Scope) -> StageResult {
    run_all(tree, CORE, scope).unwrap_or_else(|problem| Err(problem).into())
}

/// Runs one binary at a time on each half of the cores, except on the half that a lane in the background is using.
fn run_all(tree: &Tree, packages: Packages, scope: &Scope) -> Result<StageResult, String> {
    const NO_PANIC: &str = "counting does not panic";
    let mut binaries = compile(tree, packages)?;
    binaries.retain(|binary| scope.lesson.as_ref().is_none_or(|lesson| binary.depends_on(lesson)));
    // The largest tend to take longest.
    binaries.sort_by_key(|binary| Reverse(binary.path.metadata().map_or(0, |file| file.len())));
    let results = Mutex::new((Tally::default(), 0));
    let mut doctests = cargo_test_for(tree, packages);
    // Doctests get their own thread, since they compile on one core and may wait for cargo's lock.
    let doctests = thread::spawn(move || captured(doctests.arg("--doc")));
    let heartbeat = Heartbeat::start("running the tests");
    let threads = tree.on_half_the_cores().cores().to_string();
    let run = |binary: &Binary| {
        let variable = binary.seeds_variable(tree, scope);
        let runner = || runner(tree, binary, variable);
        let reports_times = run::ask(runner().args(REPORT_TIME_FLAGS).arg("--list")).is_some();
        let flags = REPORT_TIME_FLAGS.iter().filter(|_| reports_times);
        let (mut output, ran) = captured(runner().args(["--test-threads", &threads]).args(flags));
        output += &binary.repeat_lines(&output, variable);
        let (tally, allowed_skips) = &mut *results.lock().expect(NO_PANIC);
        run::tell(&format!("    $ {} in {}", binary.path.display(), binary.folder.display()));
        tally.add(&output, ran.map_err(|error| io_error(&binary.path, &error)));
        *allowed_skips += output.lines().filter(|line| lacks_histories(line)).count() as u64;
    };
    in_two_lanes(&binaries, scope.busy_lane.as_ref(), run);
    let (output, ran) = doctests.join().expect(NO_PANIC);
    drop(heartbeat);
    let (mut tally, allowed_skips) = results.into_inner().expect(NO_PANIC);
    run::tell("    $ cargo test --doc");
    tally.add(&output, ran.map_err(|error| format!("cargo could not run: {error}")));
    Ok(tally.finish().with_skips_up_to(allowed_skips, scope.depth))
}

/// Does the work for each item, in order, on one thread. A second thread joins it once `busy_lane` has ended.
fn in_two_lanes<T: Sync>(items: &[T], busy_lane: Option<&End>, work: impl Fn(&T) + Sync) {
    let next = AtomicUsize::new(0);
    let work_off = || iter::from_fn(|| items.get(next.fetch_add(1, Ordering::Relaxed))).for_each(&work);
    thread::scope(|threads| {
        threads.spawn(|| {
            while busy_lane.is_some_and(|end| end.get().is_none()) && next.load(Ordering::Relaxed) < items.len() {
                thread::sleep(Duration::from_millis(100));
            }
            work_off();
        });
        work_off();
    });
}

/// All that a command prints, and whether it succeeded.
fn captured(command: &mut Command) -> (String, io::Result<bool>) {
    let mut output = String::new();
    let ran = run::lines(command, &mut |line| output.extend([line, "\n"]));
    (output, ran)
}

/// Runs the tests of the lessons, of grading and of the top crate with the largest numbers of seeds.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    setup::ready(tree, &[Need::Workshop])?;
    let mut cargo = tree.command("cargo");
    cargo.args(["test", "--package", "lesson-*", "--package", "netsplit-homework", "--package", "netsplit"]);
    run::stream(cargo.env("NETSPLIT_SWEEP", "1"))
}

fn runner(tree: &Tree, binary: &Binary, seeds_variable: Option<&str>) -> Command {
    // Some tests start threads of their own. They yield to the lane in the background, which thus keeps its cores.
    let is_nice = cfg!(unix) && tree.which("nice").is_some();
    let program = binary.path.to_string_lossy();
    let mut runner = tree.command(if is_nice { "nice" } else { &program });
    if is_nice {
        runner.args(["-n", "7", &program]);
    }
    runner.current_dir(&binary.folder).env("CARGO_MANIFEST_DIR", &binary.folder);
    runner.env("RUSTC_BOOTSTRAP", "1").env_remove(ALL_SEEDS).env_remove(SAFETY_SEEDS);
    runner.envs(seeds_variable.map(|name| (name, "1")));
    // A wrong folder must fail those tests, so only the variable is checked.
    let has_histories = std::env::var_os(HISTORIES).is_some();
    runner.args(has_histories.then_some("--include-ignored"));
    runner
}

/// Whether a line reports a test that was skipped for want of [`HISTORIES`]. Set-up cannot fetch those files.
fn lacks_histories(line: &str) -> bool {
    line.contains(&format!(" ... ignored, needs {HISTORIES}"))
}

/// Compiles the tests.
fn compile(tree: &Tree, packages: Packages) -> Result<Vec<Binary>, String> {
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
fn binary(message: &str) -> Option<Binary> {
    let message: Value = serde_json::from_str(message).ok().filter(|it: &Value| it["profile"]["test"] == true)?;
    // The id ends in `FOLDER#NAME@VERSION`, or in `NAME#VERSION` if the folder has the package's name.
    let (location, rest) = message["package_id"].as_str()?.rsplit_once('#')?;
    let package = rest.split_once('@').map(|(name, _)| name).or(location.rsplit('/').next())?;
    Some(Binary {
        path: message["executable"].as_str()?.into(),
        target: message["target"]["name"].as_str()?.into(),
        package: package.into(),
        folder: Path::new(message["manifest_path"].as_str()?).parent()?.into(),
    })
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

    fn announced(folder: &str, package_id: &str, target: &str, is_test: bool) -> Option<Binary> {
        let message = serde_json::json!({
            "package_id": format!("path+file://{folder}#{package_id}"),
            "manifest_path": format!("{folder}/Cargo.toml"),
            "target": { "name": target },
            "profile": { "test": is_test },
            "executable": "b\\c",
        });
        binary(&message.to_string())
    }

    #[test]
    fn a_second_thread_joins_only_when_the_busy_lane_has_ended() {
        let (end, own) = (End::default(), thread::current().id());
        // Two items wait for each other, so only two threads can finish them.
        let (meeting, done) = (std::sync::Barrier::new(2), AtomicUsize::new(0));
        in_two_lanes(&["alone", "alone", "end", "meet", "meet"], Some(&end), |&item| {
            match item {
                "alone" => assert_eq!(thread::current().id(), own),
                "end" => end.set(()).unwrap(),
                _ => _ = meeting.wait(),
            }
            done.fetch_add(1, Ordering::Relaxed);
        });
        assert_eq!(done.into_inner(), 5);
        in_two_lanes(&["the lane may outlast the tests"], Some(&End::default()), |_| ());
    }

    #[test]
    fn only_test_binaries_are_run() {
        let expect =
            Binary { path: "b\\c".into(), target: "t".into(), package: "xtask".into(), folder: "/xtask".into() };
        assert_eq!(announced("/xtask", "0.1.7", "t", true), Some(expect));
        assert_eq!(announced("/xtask", "0.1.7", "t", false), None);
        assert_eq!(binary(r#"{"reason":"build-finished","success":true}"#), None);
    }

    #[test]
    fn what_waits_for_its_turn_keeps_its_sweeps_of_safety() {
        let (tree, turn) = (Tree::at(Path::new("/top")), turns::Turn::Only(vec!["raft".into(), "crates".into()]));
        for (folder, package, target, expect) in [
            ("/top/lessons/raft", "lesson-raft", "lesson", ALL_SEEDS),
            ("/top/lessons/paxos", "lesson-paxos", "lesson", SAFETY_SEEDS),
            ("/top", "netsplit", "it", SAFETY_SEEDS),
            ("/top/crates/workshop", "netsplit-workshop", "workshop", SAFETY_SEEDS),
            ("/top", "netsplit", "netsplit", ALL_SEEDS),
            ("/top/crates/kit", "netsplit-kit", "kit", ALL_SEEDS),
        ] {
            let binary = announced(folder, &format!("{package}@0.1.7"), target, true).unwrap();
            let variable = |depth| {
                binary.seeds_variable(&tree, &Scope { depth, turn: turn.clone(), lesson: None, busy_lane: None })
            };
            assert_eq!([Depth::Strict, Depth::Brief].map(variable), [Some(expect), None], "{package} {target}");
        }
    }

    #[test]
    fn a_failure_comes_with_the_command_that_repeats_it() {
        let binary = announced("/top/lessons/paxos", "lesson-paxos@0.1.7", "lesson", true).unwrap();
        assert_eq!(
            binary.repeat_lines("test a::b ... FAILED <1.2s>\ntest c ... ok", Some(SAFETY_SEEDS)),
            "To repeat: NETSPLIT_SAFETY=1 cargo test -p lesson-paxos -- --include-ignored --exact a::b\n"
        );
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
