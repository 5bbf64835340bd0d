//! Grading real downloads of Moodle 5.0, and imitations of other platforms' downloads (`moodle/made/`, `public/`).

use super::grade;
use crate::common::cli::text;
use std::fs;

const CASES: &str = "tests/it/cli_grade/cases";
/// The query of a course that sets one task of Raft.
pub const TASK_COURSE: &str = "l=raft:two-terms&v=1";
/// The query of a course that sets one Python assignment.
pub const PROGRAM_COURSE: &str = "py=exactly-once&l=&v=1";

/// The output of `netsplit grade`, with assertions that can be chained.
pub struct Printed {
    pub rows: Vec<Vec<String>>,
    pub stderr: String,
    status: Option<i32>,
}

impl Printed {
    pub fn grade(args: &[&str], stdin: &[u8]) -> Self {
        let output = grade(args, stdin);
        let all = text(&output.stdout).trim_start_matches('\u{feff}');
        let separator = if all.lines().next().is_some_and(|it| it.contains('\t')) { b'\t' } else { b',' };
        let mut reader = csv::ReaderBuilder::new().delimiter(separator).has_headers(false).from_reader(all.as_bytes());
        let rows = reader.records().map(|row| row.unwrap().iter().map(str::to_owned).collect()).collect();
        Self { rows, stderr: text(&output.stderr).to_owned(), status: output.status.code() }
    }

    /// Checks for exit status 0, and each student's name and total, written as `"Ada 1; Bo 0"`.
    #[track_caller]
    pub fn totals(self, expect: &str) -> Self {
        let printed = self.totals_whatever_the_status(expect);
        assert_eq!(printed.status, Some(0), "{}", printed.stderr);
        printed
    }

    /// Checks the totals, and for exit status 2, which warns that somebody's work may be missing.
    #[track_caller]
    pub fn totals_with_loss(self, expect: &str) -> Self {
        let printed = self.totals_whatever_the_status(expect);
        assert_eq!(printed.status, Some(2), "{}", printed.stderr);
        printed
    }

    #[track_caller]
    fn totals_whatever_the_status(self, expect: &str) -> Self {
        let rows = self.rows.iter().skip(1).map(|row| format!("{} {}", row[0], row[row.len() - 2]));
        assert_eq!(rows.collect::<Vec<_>>().join("; "), expect, "{}", self.stderr);
        self.assert_stderr("Files read: ")
    }

    /// Checks the cells of a gradebook's column, counted from one.
    #[track_caller]
    pub fn column(self, number: usize, expect: &str) -> Self {
        let cells: Vec<&str> = self.rows.iter().skip(1).map(|row| &*row[number - 1]).collect();
        assert_eq!((&*cells.join("|"), self.status), (expect, Some(0)), "{}", self.stderr);
        self
    }

    /// Checks that a doubt withholds some marks. In `expect`, those students have nothing after their name and its space.
    #[track_caller]
    pub fn totals_with_doubt(self, expect: &str, why: &str) -> Self {
        self.totals_with_loss(expect).assert_stderr(why).assert_stderr("Some students have no marks yet")
    }

    /// Checks that there are no marks, and why.
    #[track_caller]
    pub fn assert_stops(self, why: &str) -> Self {
        assert_eq!((self.rows.len(), self.status), (0, Some(2)), "{:?}\n{}", self.rows, self.stderr);
        self.assert_stderr(why).assert_stderr("No marks were printed")
    }

    #[track_caller]
    pub fn assert_stderr(self, words: &str) -> Self {
        assert!(self.stderr.contains(words), "{words}\n{}", self.stderr);
        self
    }
}

/// Runs `netsplit grade` with the arguments in `line`. Those with a dot or a slash are paths within `cases/{folder}`.
pub fn graded(folder: &str, course: &str, line: &str) -> Printed {
    let word = |word: &str| {
        if word.contains(['.', '/']) { format!("{CASES}/{folder}/{word}") } else { word.to_owned() }
    };
    let words: Vec<String> = line.split(' ').map(word).collect();
    let fixed = ["--course", course, "--seeds", "7000..7004"];
    Printed::grade(&words.iter().map(String::as_str).chain(fixed).collect::<Vec<_>>(), b"")
}

fn moodle(line: &str) -> Printed {
    graded("moodle", fs::read_to_string(format!("{CASES}/moodle/course-link.txt")).unwrap().trim(), line)
}

#[test]
fn an_assignments_zip_fills_its_worksheet_in_any_language() {
    for zip in ["hw1-folders.zip", "hw1-flat.zip"] {
        moodle(&format!("{zip} --marks"))
            .totals("Ada Example 3; Sam Sample (1) 1; Sam Sample (2) 2; 伟 张 1")
            .assert_stderr("Unscaled");
    }
    let filled = moodle("hw1-folders.zip --into hw1-worksheet.csv").assert_stderr("Scaled to 10, the gradebook's");
    let expected = fs::read_to_string(format!("{CASES}/moodle/hw1-filled.csv")).unwrap();
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(expected.as_bytes());
    assert_eq!(reader.records().map(Result::unwrap).collect::<Vec<_>>(), filled.rows);
    for book in ["made/worksheet-zh.csv", "made/worksheet-de.csv --column Bewertung"] {
        moodle(&format!("hw1-folders.zip --into {book}")).column(5, "7.50|2.50|2.50|5.00");
    }
}

#[test]
fn groups_drafts_and_the_anonymous_are_named() {
    moodle("group-swap.zip --into group-swap-worksheet.csv")
        .column(6, "5.00|5.00|2.50|2.50")
        .assert_stderr("a group in the list (2)");
    moodle("anonymous-folders.zip --into anonymous-worksheet.csv")
        .column(3, "5.00|5.00||")
        .assert_stderr("nothing: Participant 12; Participant 9");
    moodle("draft-flat.zip --into draft-worksheet.csv")
        .column(5, "|2.50||2.50")
        .assert_stderr("伟 张: a draft")
        .assert_stderr("Sam Sample (16)");
}

#[test]
fn a_gradebook_is_not_filled_for_students_whom_it_cannot_tell_apart() {
    for book in ["gradebook.csv", "made/gradebook-short-ids.csv"] {
        let printed = moodle(&format!("hw1-folders.zip --into {book} --column 7 --max 10"));
        let rows =
            |text: &str| Vec::from_iter(text.lines().filter(|row| row.contains("Sam")).map(|row| row.replace('"', "")));
        let filled = Vec::from_iter(printed.rows.iter().map(|row| row.join(","))).join("\n");
        assert_eq!(rows(&filled), rows(&fs::read_to_string(format!("{CASES}/moodle/{book}")).unwrap()));
        assert!(filled.contains(",7.50,") && printed.status == Some(2), "{filled}");
        printed.assert_stderr("grading worksheet");
    }
    moodle("group-swap.zip --into gradebook.csv --column 7 --max 10").assert_stops("grading worksheet");
    moodle("hw1-folders.zip --into draft-worksheet.csv").assert_stops("worksheet of the same assignment");
    moodle("group-swap.zip --into hw1-worksheet.csv").assert_stops("worksheet of the same assignment");
}

#[test]
fn a_packages_report_counts_the_packages_tasks() {
    for ending in ["txt", "xlsx", "ods"] {
        moodle(&format!("scorm-interactions.{ending} --marks"))
            .totals(
                "Ada Example 2; Sam Sample (sam.sample2@example.com) 1; Sam Sample (sam.sample@example.com) 1; 伟 张 1",
            )
            .assert_stderr("the score 100, but runs for only 1 of 3");
    }
    let line = "scorm-interactions.txt --into gradebook.csv --column 12";
    moodle(line).assert_stops("--max");
    let filled = moodle(&format!("{line} --max 100")).column(12, "66.67|33.33|33.33|33.33");
    assert_eq!(filled.stderr.matches("the LMS has the score").count(), 1);
    moodle("scorm-long-run.txt --into hw1-worksheet.csv").column(5, "10.00|3.33||");
    moodle("scorm-basic.txt --marks").totals_with_loss("").assert_stderr("Interactions report");
}

#[test]
fn a_quiz_is_read_in_every_format() {
    for file in
        ["quiz-responses.csv", "quiz-responses.xlsx", "quiz-responses.ods", "quiz-responses.json", "made/quiz-de.csv"]
    {
        moodle(&format!("{file} --marks --ignore-unread"))
            .totals(
                "Ada Example 2; Sam Sample (sam.sample2@example.com) 2; Sam Sample (sam.sample@example.com) 1; 伟 张 0",
            )
            .assert_stderr("伟 张 (zhang.wei@example.com): the attachment netsplit-homework.json")
            .assert_stderr("election.py");
    }
    let line = "quiz-responses.csv --into gradebook.csv --column 11 --max 10";
    moodle(line).assert_stderr("Some students have no marks yet. Points to settle: 2.");
    moodle(&format!("{line} --ignore-unread")).column(11, "5.00|2.50|5.00|-");
}

#[test]
fn what_moodle_did_to_a_link_is_undone() {
    let course = "l=raft:two-terms,no-leader&v=1";
    assert_eq!(
        graded("moodle", course, "quiz-smiley.csv --marks --ignore-unread").rows[4][..3],
        ["伟 张", "zhang.wei@example.com", "1"]
    );
    moodle("hw1-worksheet.csv --marks").totals("Ada Example 2; Sam Sample 1");
}

#[test]
fn canvas_is_matched_by_its_numbers() {
    moodle("made/canvas-plain.zip --into made/canvas-gradebook.csv")
        .column(6, "Manual Posting|10.00|5.00|2.50|2.50|5.00|")
        .assert_stderr("Probe, Pat");
    moodle("made/canvas-plain.zip --into made/canvas-gradebook-split-names.csv")
        .column(7, "10.00|5.00|2.50|2.50|5.00|")
        .assert_stderr("Pat Probe");
    moodle("made/canvas-quiz-files.zip --into made/canvas-gradebook.csv")
        .column(6, "Manual Posting|10.00|2.50|0.00||5.00|");
    let bare = moodle("made/canvas-plain.zip --marks").rows.into_iter().find(|row| row[1] == "103").unwrap();
    assert!(bare[6] == "1" && bare[7].contains("seed was not checked"), "{bare:?}");
    moodle("made/canvas-anonymous.zip --marks")
        .totals("anon_b8Rt2_90003 0; anon_k3Xq9_90001 1; LATE_anon_Zp07a_90002 0");
}

#[test]
fn other_platforms_name_their_students() {
    for (course, line, expect) in [
        (PROGRAM_COURSE, "2a/class", "hw_3_7001_ada 1; hw_3_7002_bo 0; hw_3_7003_cy 0"),
        (PROGRAM_COURSE, "2c/fw.eml", "Ada Example 1; Bo Sample 0; Cy Tester 0"),
        (TASK_COURSE, "2e/form.csv", "Ada Example 1; Bo Sample 0"),
        (TASK_COURSE, "4c/hw.mbox", "Ada Example 1; Bo Sample 1; Cy Tester 1"),
        (PROGRAM_COURSE, "7a/gb", "张伟 1; 李娜 1"),
        (PROGRAM_COURSE, "7c/dl", "Ada Example 1; Bo Sample 1"),
        (TASK_COURSE, "7g/a.xls", "张伟 1; 李娜 1; 王芳 1"),
    ] {
        let printed = graded("public", course, &format!("{line} --marks")).totals(expect);
        assert!(!printed.stderr.contains("skipped: nothing"), "{}", printed.stderr);
    }
    graded("public", PROGRAM_COURSE, "3a/gb --into 3a/book.txt --column 7").column(7, "100.00|0.00");
    graded("public", TASK_COURSE, "7e/l.csv --into 7e/book.csv").column(5, "10.00|10.00");
    graded("public", TASK_COURSE, "8a/homework.pdf --marks")
        .totals_with_loss("")
        .assert_stderr("it is a PDF, which is not read; ask for");
}
