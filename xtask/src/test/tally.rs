//! What the test runners of one stage report: their counts, and the slowest tests.

use std::process::Command;
use std::time::Instant;

use super::counts::{self, Counts};
use super::named::TestNames;
use super::report::StageResult;
use crate::run;

/// How many of the slowest tests are named.
const SLOWEST: usize = 10;
/// Results that come within this time of each other were printed together.
const SAME_BATCH_S: f64 = 0.02;

/// The results so far.
#[derive(Default)]
pub struct Tally {
    counts: Counts,
    named: TestNames,
    /// How long each test took, in seconds.
    times: Vec<(f64, String)>,
    problem: Option<String>,
}

impl Tally {
    /// Runs a test runner. Either its exit status or its counts can signal failure, and neither may mask the other.
    pub fn run(&mut self, runner: &mut Command) {
        self.read(|on_line| run::watch(runner, on_line));
    }

    /// Like [`Tally::run`], for a runner that has ended: all that it printed, and whether it succeeded.
    pub fn add(&mut self, output: &str, ran: Result<bool, String>) {
        self.read(|on_line| {
            output.lines().for_each(on_line);
            ran
        });
    }

    fn read(&mut self, runner: impl FnOnce(&mut dyn FnMut(&str)) -> Result<bool, String>) {
        let mut counts: Option<Counts> = None;
        let mut before = Instant::now();
        let ran = runner(&mut |line| {
            let closing = counts::parse_closing_line(line);
            if let Some(more) = closing.or_else(|| counts::parse_cargo_result(line)) {
                *counts.get_or_insert_default() += more;
            }
            self.named.read(line);
            self.record_duration(line, before.elapsed().as_secs_f64());
            before = Instant::now();
            // Anything that scans the output for a closing line must find only one: this program's own.
            match closing {
                Some(_) => run::tell(&format!("[{line}]")),
                None => run::tell(line),
            }
        });
        self.counts += counts.unwrap_or_default();
        if let Err(problem) = ran.and_then(|success| Ok(verdict(success, counts)?)) {
            self.problem.get_or_insert(problem);
        }
    }

    /// Records the duration of the test that `line` reports. wasm-bindgen's runner prints no durations, but runs one
    /// test at a time, so the wait for the line is used. It prints results in batches, which then share one entry.
    fn record_duration(&mut self, line: &str, waited_s: f64) {
        const AND_MORE: &str = ", with the tests right after it";
        match (parse_test_line(line), self.times.last_mut()) {
            (Some((None, _)), Some((_, before))) if waited_s < SAME_BATCH_S => {
                if !before.ends_with(AND_MORE) {
                    *before += AND_MORE;
                }
            }
            (Some((took_s, name)), _) => self.times.push((took_s.unwrap_or(waited_s), name.to_owned())),
            (None, _) => {}
        }
    }

    /// Prints the slowest tests, and says how all ended.
    pub fn finish(mut self) -> StageResult {
        self.times.sort_by(|a, b| b.0.total_cmp(&a.0));
        let slowest = self.times.iter().take(SLOWEST).map(|(took_s, name)| format!("{took_s:>8.1} s  {name}"));
        let slowest = Vec::from_iter(slowest);
        if !slowest.is_empty() {
            run::tell(&format!("\nThe slowest:\n{}", slowest.join("\n")));
        }
        let ran_nothing = (self.counts == Counts::default()).then(|| "it ran no test".to_owned());
        StageResult {
            counts: self.counts,
            named: self.named,
            slowest,
            problem: self.problem.or(ran_nothing),
            ..StageResult::default()
        }
    }
}

/// Runs a stage that has one test runner.
pub fn run_stage(runner: &mut Command) -> StageResult {
    let mut tally = Tally::default();
    tally.run(runner);
    tally.finish()
}

/// The test that a line reports, with its seconds if it tells them.
fn parse_test_line(line: &str) -> Option<(Option<f64>, &str)> {
    if let Some((name, result)) = line.strip_prefix("test ").and_then(|line| line.split_once(" ... ")) {
        let took_s = || result.split_once('<')?.1.strip_suffix("s>")?.parse().ok();
        return (!result.starts_with("ignored")).then(|| (took_s(), name));
    }
    let rest = line.strip_prefix("ok ").or(line.strip_prefix("FAILED "))?;
    let (took_s, name) = rest.trim_start().split_once(" s  ")?;
    Some((Some(took_s.parse().ok()?), name))
}

fn verdict(success: bool, counts: Option<Counts>) -> Result<(), &'static str> {
    match counts {
        None => Err("it broke off before its closing line"),
        Some(counts) if counts.failed > 0 => Err("tests failed; their words are above"),
        Some(_) if !success => Err("it ended with an error; its words are above"),
        Some(_) => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_clean_exit_with_no_failed_test_passes() {
        let counts = counts::parse_closing_line;
        assert_eq!(verdict(true, counts("3 passed, 0 failed")), Ok(()));
        for (success, line) in [(false, "3 passed, 0 failed"), (true, "2 passed, 1 failed"), (true, "")] {
            assert!(verdict(success, counts(line)).is_err(), "{success} {line}");
        }
        assert_eq!(Tally::default().finish().problem.as_deref(), Some("it ran no test"));
    }

    #[test]
    fn the_times_of_all_three_runners_are_read() {
        let mut tally = Tally::default();
        for (line, waited_s) in [
            ("test a::b ... ok <1.250s>", 0.0),
            ("test c ... ignored, needs data", 9.0),
            ("ok      12.5 s  story: raft", 0.0),
            ("test d ... ok", 3.0),
            ("test e ... ok", 0.0),
            ("test f ... ok", 0.0),
            ("test result: ok. 3 passed", 9.0),
        ] {
            tally.record_duration(line, waited_s);
        }
        let expect = [(1.25, "a::b"), (12.5, "story: raft"), (3.0, "d, with the tests right after it")];
        assert_eq!(tally.times, expect.map(|(took_s, name)| (took_s, name.to_owned())));
    }
}
