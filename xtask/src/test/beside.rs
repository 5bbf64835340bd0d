//! Stages of the tests that run in the background, one after the other, each in a process of its own.

use std::path::Path;
use std::process::Command;
use std::sync::mpsc::{Receiver, channel};
use std::sync::{Arc, OnceLock};
use std::time::Instant;
use std::{env, thread};

use super::named::TestNames;
use super::report::{ONLY_WARNINGS, StageResult, WARNED};
use super::{Scope, counts, turns};
use crate::args::Depth;
use crate::run::{self, Heartbeat};
use crate::tree::Tree;

/// It is set when a lane has run its last stage.
pub type End = Arc<OnceLock<()>>;

/// A lane of stages. Their output is held back, so that it does not mix with other output.
pub struct Background {
    results: Receiver<(String, StageResult)>,
    thread: thread::JoinHandle<()>,
    pub end: End,
}

impl Background {
    /// Starts the first of these stages, once the lane of `scope.busy_lane` has ended.
    pub fn start(tree: &Tree, stages: Vec<&'static str>, scope: &Scope) -> Result<Self, String> {
        let program = env::current_exe().map_err(|error| format!("cannot find xtask: {error}"))?;
        if !stages.is_empty() {
            run::say(&format!("In the background: {}.", stages.join(", then ")));
        }
        let (sender, results) = channel();
        let (tree, scope, end) = (tree.clone(), scope.clone(), End::default());
        let own_end = end.clone();
        let thread = thread::spawn(move || {
            if let Some(earlier) = &scope.busy_lane {
                earlier.wait();
            }
            for stage in stages {
                let result = captured(&tree, &program, stage, &scope);
                let is_last = result.1.problem.is_some() && scope.depth != Depth::Strict;
                if sender.send(result).is_err() || is_last {
                    break;
                }
            }
            own_end.get_or_init(|| ());
        });
        Ok(Self { results, thread, end })
    }

    /// Waits until the next stage has ended, and shows its output.
    pub fn collect(&self) -> StageResult {
        let _heartbeat = Heartbeat::start("in the background");
        let Ok((output, outcome)) = self.results.recv() else {
            return Err("it was never started".to_owned()).into();
        };
        let lines = output.lines();
        lines.filter(|line| counts::parse_closing_line(line).is_none()).for_each(run::tell);
        outcome
    }

    /// Starts no further stage. The current ones may finish, because killing them would leave their compilers running.
    pub fn stop(lanes: Vec<Self>) {
        let threads: Vec<_> = lanes.into_iter().map(|lane| lane.thread).collect();
        for thread in threads {
            if !thread.is_finished() {
                run::say("Waiting for a stage in the background. Ctrl-C stops it.");
            }
            // Its results are no longer needed, even if it panicked.
            let _ = thread.join();
        }
    }
}

fn captured(tree: &Tree, program: &Path, stage: &str, scope: &Scope) -> (String, StageResult) {
    let started = Instant::now();
    let mut command = Command::new(program);
    tree.limit_cores(&mut command);
    command.env(turns::VARIABLE, scope.turn.value());
    command.args(["test", "--only", stage]).args(match scope.depth {
        Depth::Brief => Some("--brief"),
        Depth::Full => None,
        Depth::Strict => Some("--all"),
    });
    let mut output = String::new();
    let ran = run::lines(&mut command, &mut |line| output.extend([line, "\n"]));
    let mut outcome = match ran {
        Ok(success) => outcome_of(&output, success),
        Err(error) => Err(format!("it could not run: {error}")).into(),
    };
    outcome.took = Some(started.elapsed());
    (output, outcome)
}

fn outcome_of(output: &str, success: bool) -> StageResult {
    let counts = output.lines().rev().find_map(counts::parse_closing_line);
    let has_passed = success && counts.is_some_and(|counts| counts.failed == 0);
    let mut named = TestNames::default();
    output.lines().for_each(|line| named.read(line));
    StageResult {
        slowest: Vec::new(),
        counts: counts.unwrap_or_default(),
        named,
        problem: (!has_passed).then(|| "its output is above".into()),
        has_warned: output.contains(WARNED) || output.contains(ONLY_WARNINGS),
        took: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stage_beside_the_others_can_fail_the_run() {
        let passed = |output, success| {
            let outcome = outcome_of(output, success);
            outcome.problem.is_none().then_some(outcome.counts.passed)
        };
        assert_eq!(passed("3 passed, 0 failed", true), Some(3));
        assert_eq!(passed("3 passed, 0 failed", false), None);
        assert_eq!(passed("2 passed, 1 failed", true), None);
        assert_eq!(passed("", true), None);
        let failed = outcome_of("test a ... FAIL\n0 passed, 1 failed", false);
        assert_eq!(failed.named.failed, ["a"]);
    }
}
