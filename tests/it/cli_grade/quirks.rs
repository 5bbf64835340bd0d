//! Oddities of platforms' files, modelled on public bug reports and on the platforms' source code.

use super::downloads::{Printed, graded};
use super::grade;
use crate::common::cli::text;

const COURSE: &str = "l=raft:two-terms,no-leader&v=1";
const ONE_EACH: &str = "Ada Example 1; Bo Sample 1; Cy Probe 1";

fn case(line: &str) -> Printed {
    graded("quirks", COURSE, line)
}

/// The bytes of a filled gradebook, and standard error.
fn filled(work: &str, book: &str, column: &str) -> (Vec<u8>, String) {
    let [work, book] = [work, book].map(|it| format!("tests/it/cli_grade/cases/quirks/{it}"));
    let output = grade(&[&work, "--into", &book, "--column", column, "--course", COURSE, "--max", "5"], b"");
    (output.stdout, text(&output.stderr).to_owned())
}

#[test]
fn each_mail_of_a_thunderbird_mailbox_is_its_senders() {
    case("thunderbird-mixed.mbox --marks --roster roster.csv").totals(ONE_EACH);
    case("thunderbird-quoted-from.mbox --marks --roster roster.csv").totals(ONE_EACH);
    case("thunderbird-bare.mbox --marks").totals("Ada Example 1; Cy Probe 1");
    case("bom.eml --marks").totals("Cy Probe 1");
}

#[test]
fn each_group_gets_its_own_marks() {
    case("groups.zip --marks --roster participants.csv").totals(ONE_EACH);
    case("group-numbers.zip --into group-numbers.csv").column(6, "10.00|10.00|5.00|5.00");
    case("group-amp.zip --into group-amp.csv").column(6, "10.00|10.00|5.00|5.00");
    case("canvas-group.zip --into canvas.csv --roster canvas-groups.csv").column(6, "10.00|EX|5.00|5.00|");
}

#[test]
fn a_damaged_workbook_does_not_stop_the_class() {
    case("links.csv count.xlsx --marks")
        .totals_with_loss("Ada Example 2; Bo Sample 1")
        .assert_stderr("count.xlsx: skipped");
}

#[test]
fn decomposed_file_names_match_the_roster() {
    case("mac-names.zip --marks --roster mac-roster.csv").totals("Bo Sample 1; José Pérez 1; Zoë Müller 1; 김민수 1");
}

#[test]
fn a_link_counts_in_a_footnote_a_formula_and_a_note_that_looks_like_a_mail() {
    case("word-footnote.zip --marks --roster roster.csv").totals("Ada Example 2; Bo Sample 1; Cy Probe 0");
    case("header-like.zip --marks").totals("Ada Example 2; Bo Sample 1");
    case("comment.ods --marks").totals("Ada Example 2; Bo Sample 1");
    case("formula.ods --marks").totals("Ada Example 1; Bo Sample 1");
    case("word-online.zip --marks --roster roster.csv").totals(ONE_EACH).assert_stderr("skipped: 0");
}

#[test]
fn a_worksheets_scale_is_understood_or_refused() {
    case("moodle.zip --into worksheet-three-decimals.csv").column(5, "10,00|5,00");
    case("moodle.zip --into worksheet-scale.csv --max 2").assert_stops("Not yet competent, Competent");
    case("moodle.zip --marks --max 10,000").assert_stderr("decimals or thousands");
}

#[test]
fn a_gradebook_keeps_its_encoding_its_excuses_and_its_decimal_mark() {
    let (bytes, stderr) = filled("ids.csv", "mac-roman-book.csv", "3");
    assert!(bytes.starts_with(b"name,student id,grade\nZo\x91 M\x9fller,s101,2.50\n"));
    assert!(stderr.contains("is not UTF-8, and was read as"), "{stderr}");
    assert!(filled("canvas.zip", "canvas-split.csv", "7").0.starts_with(b"LastName"));
    assert!(
        filled("links.csv", "semicolon-book.csv", "3").0.ends_with(b";5,00\nBo Sample;7002;2,50\nCy Probe;7003;3,5\n")
    );
    case("canvas.zip --into canvas.csv").column(6, "10.00|EX|5.00||").assert_stderr("\"EX\" stays");
    case("links.csv --into no-id.csv --max 2").column(3, "2.00|1.00||");
}

#[test]
fn no_cell_of_the_marks_is_a_formula_at_either_separator() {
    let cells = case("text.csv --marks").rows.concat();
    assert!(cells.iter().any(|cell| cell.contains("=2+2")));
    for piece in cells.iter().flat_map(|cell| cell.split(';')) {
        assert!(!piece.trim_start().starts_with(['=', '+', '-', '@']), "{piece}");
    }
}

#[test]
fn a_run_that_falls_short_of_its_tasks_text_solves_nothing() {
    let rows = case("short-of-the-text.csv").rows;
    assert_eq!(rows.len(), 15);
    for row in &rows[1..] {
        assert!(row[2] == "no" && row[3].contains("does not do what the task asks"), "{row:?}");
    }
}

#[test]
fn a_gradebook_is_filled_in_its_own_file_and_a_refusal_leaves_that_alone() {
    let (work, folder) = ("tests/it/cli_grade/cases/quirks/ids.csv", tempfile::tempdir().unwrap());
    let book = folder.path().join("book.csv").display().to_string();
    std::fs::copy("tests/it/cli_grade/cases/quirks/mac-roman-book.csv", &book).unwrap();
    let fill = |column, file| {
        grade(&[work, "--into", &book, "--column", column, "--course", COURSE, "--max", "5", "--output", file], b"")
    };
    let before = std::fs::read(&book).unwrap();
    assert_eq!((fill("99", &book).status.code(), std::fs::read(&book).unwrap()), (Some(2), before));
    assert!(text(&fill("3", "no-such-folder/book.csv").stderr).contains("no-such-folder/book.csv cannot be written"));
    assert_eq!(fill("3", &book).stdout, b"");
    assert_eq!(std::fs::read(&book).unwrap(), filled("ids.csv", "mac-roman-book.csv", "3").0);
}

#[test]
fn the_result_never_replaces_a_submission_or_the_roster() {
    let work = std::fs::read_to_string("tests/it/cli_grade/cases/quirks/ids.csv").unwrap();
    let class = super::folder("own-output", &[("work/a.csv", &work), ("roster.csv", "Name\nAda\n")]);
    let [folder, file, roster] = ["work", "work/../work/a.csv", "roster.csv"].map(|it| format!("{class}/{it}"));
    for output in [&file, &roster] {
        let before = std::fs::read(output).unwrap();
        let refused = grade(&[&folder, "--roster", &roster, "--output", output], b"");
        assert!(text(&refused.stderr).contains("is among the files that are read"), "{}", text(&refused.stderr));
        assert_eq!((refused.status.code(), std::fs::read(output).unwrap()), (Some(2), before));
    }
}

/// A limit on the size of files stands in for a full disk.
#[cfg(unix)]
#[test]
fn a_gradebook_stays_whole_if_its_new_version_cannot_be_written() {
    let rows = String::from_iter((101..400).map(|number| format!(",s{number},\n")));
    let before = format!("name,student id,grade\n{rows}");
    let class = super::folder("full-disk", &[("book.csv", &before)]);
    let book = format!("{class}/book.csv");
    let mut shell = std::process::Command::new("sh");
    shell.args([
        "-c",
        "trap '' XFSZ; ulimit -f 1; exec \"$@\"",
        "sh",
        env!("CARGO_BIN_EXE_netsplit"),
        "--lang=en",
        "grade",
    ]);
    shell.args(["tests/it/cli_grade/cases/quirks/ids.csv", "--course", COURSE, "--max", "5"]);
    let output = shell.args(["--into", &book, "--output", &book]).output().unwrap();
    assert!(text(&output.stderr).contains("book.csv cannot be written"), "{}", text(&output.stderr));
    assert_eq!(std::fs::read_to_string(&book).unwrap(), before);
    assert_eq!(std::fs::read_dir(class).unwrap().count(), 1);
}
