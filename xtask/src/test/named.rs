//! The tests that the summary of a run names, read from the test runners' output.

/// Begins a line with the command that repeats a failed test.
pub const TO_REPEAT: &str = "To repeat: ";

/// The tests that failed, and those that passed only when they were run again.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TestNames {
    pub failed: Vec<String>,
    pub flaky: Vec<String>,
    /// The commands that repeat the failed tests.
    pub commands: Vec<String>,
}

impl TestNames {
    /// Notes the test that a line of cargo, of wasm-bindgen's runner or of the end-to-end tests names.
    pub fn read(&mut self, line: &str) {
        let failed = failed_in_cargo(line).or(line.strip_prefix("Failed twice: "));
        self.failed.extend(failed.map(str::to_owned));
        self.flaky.extend(line.strip_prefix("Flaky: ").map(str::to_owned));
        self.commands.extend(line.strip_prefix(TO_REPEAT).map(str::to_owned));
    }

    pub fn append(&mut self, other: Self) {
        self.failed.extend(other.failed);
        self.flaky.extend(other.flaky);
        self.commands.extend(other.commands);
    }
}

/// The test whose failure a line of a test binary reports.
pub fn failed_in_cargo(line: &str) -> Option<&str> {
    let (name, result) = line.strip_prefix("test ")?.rsplit_once(" ... ")?;
    result.starts_with("FAIL").then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_failures_of_all_three_runners_are_named() {
        let mut named = TestNames::default();
        for line in [
            "test a::b ... FAILED <1.250s>",
            "test c ... FAIL",
            "test d ... ok",
            "test result: FAILED. 1 passed; 2 failed",
            "FAILED   2.0 s  story: raft",
            "Flaky: story: raft",
            "Failed twice: links: retry",
            "To repeat: node run.mjs 'links: retry'",
        ] {
            named.read(line);
        }
        assert_eq!(named.failed, ["a::b", "c", "links: retry"]);
        assert_eq!(named.flaky, ["story: raft"]);
        assert_eq!(named.commands, ["node run.mjs 'links: retry'"]);
    }
}
