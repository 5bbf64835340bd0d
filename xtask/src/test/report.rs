//! How each stage ended, and the summary of a run.

use std::time::{Duration, Instant};

use super::counts::Counts;
use super::named::TestNames;
use super::{Depth, END_TO_END};
use crate::run;

/// How a stage ended.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StageResult {
    /// Its tests, as far as it came.
    pub counts: Counts,
    /// Those that failed, and the flaky ones.
    pub named: TestNames,
    /// A line for each of the slowest, with its time.
    pub slowest: Vec<String>,
    /// Why it failed.
    pub problem: Option<String>,
    /// Whether it had warnings, which fail only a strict run (`--all`).
    pub has_warned: bool,
    /// How long it took, if it ran in the background.
    pub took: Option<Duration>,
}

impl StageResult {
    /// A finding that fails only a strict run.
    pub fn warned(finding: &str, is_strict: bool) -> Self {
        Self { problem: is_strict.then(|| finding.to_owned()), has_warned: true, ..Self::default() }
    }

    /// In a strict run, fails the stage if any test was skipped.
    pub fn without_skips(self, depth: Depth) -> Self {
        self.with_skips_up_to(0, depth)
    }

    /// In a strict run, fails the stage if more than `allowed_skips` tests were skipped.
    pub fn with_skips_up_to(mut self, allowed_skips: u64, depth: Depth) -> Self {
        if depth == Depth::Strict && self.counts.skipped > allowed_skips {
            let problem = "tests were skipped, which fails `--all`; their reasons are above";
            self.problem.get_or_insert(problem.into());
        }
        self
    }

    /// Goes on with another part of the stage, unless this one failed.
    pub fn and_then(mut self, next: impl FnOnce() -> Self) -> Self {
        if self.problem.is_none() {
            let next = next();
            self.counts += next.counts;
            self.named.append(next.named);
            self.slowest.extend(next.slowest);
            self.problem = next.problem;
            self.has_warned |= next.has_warned;
        }
        self
    }
}

impl From<Result<(), String>> for StageResult {
    fn from(done: Result<(), String>) -> Self {
        Self { problem: done.err(), ..Self::default() }
    }
}

/// Ends the summary's line of a stage that warned.
pub const WARNED: &str = "with warnings, which fail `--all`";

/// Ends the summary's line of a stage that warned, and so failed `--all`.
pub const ONLY_WARNINGS: &str = "for its warnings";

/// The results of the stages.
#[derive(Default)]
pub struct Report {
    /// Whether stages are run after one has failed.
    continues_after_failure: bool,
    lines: Vec<String>,
    counts: Counts,
    /// The failed stages whose dependents cannot run. A stage that failed only for warnings is not among them.
    incomplete: Vec<&'static str>,
    /// A line for each failed stage and test, and for each flaky test.
    findings: Vec<String>,
    /// A line for each missing tool of each stage that was left out for it.
    missing_tools: Vec<String>,
    /// The names of those stages.
    without_tools: Vec<String>,
    /// The slowest end-to-end tests. That stage is the longest, and nothing runs beside it.
    slowest: Vec<String>,
    /// Lines about the whole run, below the table of stages.
    pub remarks: Vec<String>,
}

impl Report {
    /// A strict run goes on after a failure, so that one run of CI tells everything.
    pub fn new(depth: Depth) -> Self {
        Self { continues_after_failure: depth == Depth::Strict, ..Self::default() }
    }

    /// Whether a stage has failed.
    pub fn has_failed(&self) -> bool {
        self.counts.failed > 0
    }

    /// Notes a stage whose tools could not be installed, and what to do about each.
    pub fn leave_out(&mut self, name: &str, remedies: &[&str]) {
        run::tell(&format!("\nThe stage `{name}` will be left out: {}", remedies.join("; ")));
        self.without_tools.push(name.to_owned());
        self.lines.push(format!("{name:<22} left out"));
        self.missing_tools.extend(remedies.iter().map(|remedy| format!("{name}: {remedy}")));
    }

    /// Runs a stage that needs the work of the stages `after`, unless the run has ended.
    pub fn stage(&mut self, name: &'static str, after: &[&str], run: impl FnOnce() -> StageResult) {
        let lacking = after.iter().find(|stage| self.incomplete.contains(stage));
        if lacking.is_some() || self.has_failed() && !self.continues_after_failure {
            let why = lacking.map_or(String::new(), |stage| format!(": it needs `{stage}`"));
            return self.lines.push(format!("{name:<22} not run{why}"));
        }
        run::tell(&format!("\n=== {name} ==="));
        let started = Instant::now();
        let mut outcome = run();
        let took_s = outcome.took.unwrap_or_else(|| started.elapsed()).as_secs();
        let mut line = format!("{name:<22} ok      {took_s:>5} s");
        if let Some(problem) = &outcome.problem {
            run::tell(&format!("\n=== {name} failed: {problem} ==="));
            line = format!("{name:<22} FAILED  {took_s:>5} s");
            // A stage can fail without a failing test, as by a compile error: the closing line must not say that all
            // is well.
            outcome.counts.failed = outcome.counts.failed.max(1);
            self.findings.push(format!("FAILED  {name}: {problem}"));
            self.incomplete.extend((!outcome.has_warned).then_some(name));
        } else {
            run::tell(&format!("=== {name}: {took_s} s ==="));
        }
        if outcome.took.is_some() {
            line += "  beside the others";
        }
        match (outcome.has_warned, &outcome.problem) {
            (true, None) => line += &format!("  {WARNED}"),
            (true, Some(_)) => line += &format!("  {ONLY_WARNINGS}"),
            (false, _) => {}
        }
        let TestNames { failed, flaky, commands } = outcome.named;
        for (word, tests) in [("FAILED", failed), ("flaky ", flaky), ("repeat", commands)] {
            let lines = tests.iter().map(|test| format!("{word}  {name}: {test}"));
            self.findings.extend(lines);
        }
        if name == END_TO_END {
            self.slowest = outcome.slowest;
        }
        self.counts += outcome.counts;
        self.lines.push(line);
    }

    /// The table of stages with their times, the slowest tests, what was left out, what failed, and the closing line.
    pub fn summary(&self, took: Duration, left_out: &[String]) -> String {
        let mut text = format!("\n{}\n{} s in all\n\n", self.lines.join("\n"), took.as_secs());
        if !self.remarks.is_empty() {
            text += &format!("{}\n\n", self.remarks.join("\n"));
        }
        if !self.slowest.is_empty() {
            text += &format!("The slowest end-to-end tests:\n{}\n\n", self.slowest.join("\n"));
        }
        if !left_out.is_empty() {
            text += &format!("Left out, and run by `cargo xtask test --all`:\n  - {}\n\n", left_out.join("\n  - "));
        }
        if !self.missing_tools.is_empty() {
            text += &format!(
                "Left out, because a tool could not be installed:\n  - {}\n\n",
                self.missing_tools.join("\n  - ")
            );
        }
        if !self.findings.is_empty() {
            text += &format!("{}\n\n", self.findings.join("\n"));
        }
        text += &self.counts.to_string();
        if !self.without_tools.is_empty() {
            text += &format!(" (not run, for want of a browser or another tool: {})", self.without_tools.join(", "));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passed(passed: u64) -> StageResult {
        let counts = Counts { passed, ..Counts::default() };
        StageResult { counts, ..StageResult::default() }
    }

    #[test]
    fn a_stage_that_does_not_compile_is_not_closed_with_none_failed() {
        let mut report = Report::default();
        report.stage("tests", &[], || passed(3));
        report.stage("lints", &[], || Err("does not compile".to_owned()).into());
        report.stage("build", &[], || passed(1));
        let summary = report.summary(Duration::ZERO, &[]);
        assert!(report.has_failed() && summary.contains("not run"), "{summary}");
        assert!(summary.ends_with("\n3 passed, 1 failed"), "{summary}");
    }

    #[test]
    fn all_goes_on_except_into_stages_that_need_the_failed_one_and_names_every_failure() {
        let mut failed = StageResult::from(Err("tests failed".to_owned()));
        failed.named.failed.push("a::b".into());
        failed.named.commands.push("cargo test a::b".into());
        let mut flaky = passed(2);
        flaky.named.flaky.push("story: raft".into());
        let mut report = Report::new(Depth::Strict);
        report.stage("tests", &[], || failed);
        report.stage("build", &[], || StageResult::warned("too large", true));
        report.stage("end to end", &["build"], || flaky);
        report.stage("later", &["tests"], || passed(100));
        let summary = report.summary(Duration::ZERO, &[]);
        assert!(summary.contains("not run: it needs `tests`"), "{summary}");
        let end = "FAILED  tests: tests failed\nFAILED  tests: a::b\nrepeat  tests: cargo test a::b\n\
            FAILED  build: too large\nflaky   end to end: story: raft\n\n2 passed, 2 failed";
        assert!(summary.ends_with(end), "{summary}");
    }

    #[test]
    fn the_summary_has_the_time_of_each_stage_and_the_slowest_end_to_end_tests() {
        let timed = |took_s, test: &str| StageResult {
            took: Some(Duration::from_secs(took_s)),
            slowest: vec![test.into()],
            ..passed(1)
        };
        let mut report = Report::default();
        report.stage("tests", &[], || timed(61, "a::b"));
        report.stage(END_TO_END, &[], || passed(0).and_then(|| timed(0, "story: raft")));
        let summary = report.summary(Duration::ZERO, &[]);
        assert!(summary.contains("tests                  ok         61 s") && !summary.contains("a::b"), "{summary}");
        assert!(summary.contains("The slowest end-to-end tests:\nstory: raft\n"), "{summary}");
    }

    #[test]
    fn failed_tests_are_counted_as_they_are() {
        let mut failed = StageResult::from(Err("tests failed".to_owned()));
        failed.counts.failed = 2;
        let mut report = Report::default();
        report.stage("tests", &[], || passed(3).and_then(|| failed).and_then(|| passed(1)));
        assert_eq!(report.counts.to_string(), "3 passed, 2 failed");
    }

    #[test]
    fn a_skip_without_an_excuse_fails_a_strict_run() {
        let fails = |skipped, allowed_skips, depth| {
            let mut outcome = passed(3);
            outcome.counts.skipped = skipped;
            outcome.with_skips_up_to(allowed_skips, depth).problem.is_some()
        };
        assert!(fails(1, 0, Depth::Strict) && fails(3, 2, Depth::Strict));
        assert!(!fails(2, 2, Depth::Strict) && !fails(1, 0, Depth::Full));
    }

    #[test]
    fn a_warning_is_shown_and_fails_only_a_strict_run() {
        for is_strict in [false, true] {
            let mut report = Report::default();
            report.stage("lints", &[], || StageResult::warned("a new lint", is_strict));
            assert_eq!(report.has_failed(), is_strict);
            assert_eq!(report.summary(Duration::ZERO, &[]).contains(WARNED), !is_strict);
        }
    }
}
