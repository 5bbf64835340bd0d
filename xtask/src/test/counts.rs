//! The numbers of passed, failed and skipped tests, parsed from the test runners' output.

use std::fmt;
use std::ops::AddAssign;

/// How tests ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The tests that passed.
    pub passed: u64,
    /// The tests that failed.
    pub failed: u64,
    /// The tests that did not run, because their data or their browser is missing.
    pub skipped: u64,
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

/// The summary line of a run. Tools parse it, so nothing may come before the counts.
impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)?;
        match self.skipped {
            0 => Ok(()),
            skipped => write!(f, ", {skipped} skipped"),
        }
    }
}

/// Reads the `test result:` line of a test binary, native or in the browser.
pub fn parse_cargo_result(line: &str) -> Option<Counts> {
    let result = line.trim().strip_prefix("test result: ")?;
    Some(Counts {
        passed: number_before(result, " passed")?,
        failed: number_before(result, " failed")?,
        skipped: number_before(result, " ignored")?,
    })
}

/// Reads the line `N passed, N failed` of the end-to-end tests, or of this program.
pub fn parse_closing_line(line: &str) -> Option<Counts> {
    let (passed, rest) = line.trim().split_once(" passed, ")?;
    Some(Counts {
        passed: passed.parse().ok()?,
        failed: rest.split_once(" failed")?.0.parse().ok()?,
        skipped: number_before(rest, " skipped").unwrap_or(0),
    })
}

/// The number immediately before `word`.
fn number_before(text: &str, word: &str) -> Option<u64> {
    text[..text.find(word)?].rsplit(' ').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ignored_test_is_not_counted_as_passed() {
        let line = "test result: FAILED. 3 passed; 1 failed; 2 ignored; 0 filtered out; finished in 0.12s";
        let counts = parse_cargo_result(line).expect("it is a result");
        assert_eq!(counts.to_string(), "3 passed, 1 failed, 2 skipped");
    }

    #[test]
    fn other_lines_count_nothing() {
        assert_eq!(parse_cargo_result("error: could not compile `netsplit`"), None);
        assert_eq!(parse_closing_line("Error: no browser"), None);
    }

    #[test]
    fn the_closing_line_is_read_back_as_it_was_written() {
        for line in ["120 passed, 3 failed", "4 passed, 0 failed, 2 skipped"] {
            assert_eq!(parse_closing_line(line).expect(line).to_string(), line);
        }
    }
}
