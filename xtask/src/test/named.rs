//! The tests that the summary of a run names, read from the test runners' output.

/// The tests that failed, and those that passed only when they were run again.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TestNames {
    pub failed: Vec<String>,
    pub flaky: Vec<String>,
}

impl TestNames {
    /// Notes the test that a line of cargo, of wasm-bindgen's runner or of the end-to-end tests names.
    pub fn read(&mut self, line: &str) {
        let of_cargo = line
            .strip_prefix("test ")
            .and_then(|rest| rest.rsplit_once(" ... "))
            .and_then(|(name, result)| result.starts_with("FAIL").then_some(name));
        let failed = of_cargo.or(line.strip_prefix("Failed twice: "));
        self.failed.extend(failed.map(str::to_owned));
        self.flaky.extend(line.strip_prefix("Flaky: ").map(str::to_owned));
    }

    pub fn append(&mut self, other: Self) {
        self.failed.extend(other.failed);
        self.flaky.extend(other.flaky);
    }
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
        ] {
            named.read(line);
        }
        assert_eq!(named.failed, ["a::b", "c", "links: retry"]);
        assert_eq!(named.flaky, ["story: raft"]);
    }
}
