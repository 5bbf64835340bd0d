//! A folder whose name is in several rows of the roster: a group's joint submission, or just a section's folder.
//!
//! In the inputs, `@1` to `@3` stand for three different links that each solve the task.

use super::downloads::Printed;
use super::whose::{csv_file, marks, zip_of};

const ADA_LINE: &str = "Ada Example,raft/two-terms,@1";
const BO_LINE: &str = "Bo Sample,raft/two-terms,@2";
const CY_LINE: &str = "Cy Tester,raft/two-terms,@3";
const ALL_BUT_DI: &str = "Ada Example 1; Bo Sample 1; Cy Tester 1; Di Probe 0";

/// Writes a roster whose third column is headed `title`. There Ada and Bo have `pair`, Cy has `cy`, and Di has `di`.
fn roster(test: &str, title: &str, [pair, cy, di]: [&str; 3]) -> String {
    let rows = format!("Ada Example,s101,{pair}\nBo Sample,s102,{pair}\nCy Tester,s103,{cy}\nDi Probe,s104,{di}\n");
    csv_file(test, &format!("Name,Student ID,{title}\n{rows}"))
}

fn graded(roster: &str, files: &[(&str, &str)]) -> Printed {
    marks(zip_of(files), &["--roster", roster])
}

#[test]
fn the_rows_that_name_one_submission_are_a_group() {
    for (title, pair, cy) in [
        ("Submission ID", "41000731", "41000745"),
        ("Palautus", "41000731", "41000745"),
        ("Group", "41000731", "41000745"),
        ("Submission", "7", "8"),
        ("Team name", "otters", "herons"),
    ] {
        let [joint, own] = [pair, cy].map(|cell| format!("export/submission_{cell}/a.txt"));
        for text in [ADA_LINE, "@1"] {
            graded(&roster("joint", title, [pair, cy, ""]), &[(&joint, text), (&own, CY_LINE)])
                .totals(ALL_BUT_DI)
                .assert_stderr("Handed in nothing: Di Probe");
        }
    }
}

#[test]
fn a_submission_is_joint_whatever_names_its_files_bear() {
    let roster = roster("named-joint", "Submission ID", ["41000731", "41000745", ""]);
    graded(&roster, &[("41000731/Ada Example.txt", "@1"), ("41000745/a.txt", CY_LINE)]).totals(ALL_BUT_DI);
    graded(&roster, &[("41000731/a.txt", ADA_LINE)]).totals("Ada Example 1; Bo Sample 1; Cy Tester 0; Di Probe 0");
    let foreign = [("41000731/a.txt", "Di Probe (s104),raft/two-terms,@1"), ("41000745/a.txt", CY_LINE)];
    graded(&roster, &foreign)
        .totals_with_doubt("Ada Example ; Bo Sample ; Cy Tester 1; Di Probe ", "names different students");
}

#[test]
fn a_list_needs_no_ids_beside_its_submissions() {
    let rows = "Name,Submission ID\nAda Example,41000731\nBo Sample,41000731\nCy Tester,41000745\nDi Probe,41000746\n";
    graded(&csv_file("no-ids", rows), &[("41000731/a.txt", ADA_LINE), ("41000745/a.txt", CY_LINE)]).totals(ALL_BUT_DI);
}

#[test]
fn a_section_or_a_date_is_no_group() {
    for (title, pair, cy) in [("Section", "41000731", "41000745"), ("Submission date", "20261001", "20261002")] {
        let [first, second] = [pair, cy].map(|cell| format!("{cell}/a.txt"));
        let printed = graded(&roster("sections", title, [pair, cy, ""]), &[(&first, ADA_LINE), (&second, CY_LINE)])
            .totals("Ada Example 1; Bo Sample 0; Cy Tester 1; Di Probe 0")
            .assert_stderr("Bo Sample: no work bears this student's name")
            .assert_stderr("Handed in nothing: Di Probe");
        assert!(!printed.rows[2][4].contains("nothing was handed in"), "{:?}", printed.rows);
    }
}

#[test]
fn under_an_unknown_title_the_folders_decide_or_the_teacher() {
    let roster = roster("rooms", "Sali", ["north", "south", "south"]);
    graded(&roster, &[("north/a.txt", ADA_LINE), ("north/b.txt", BO_LINE), ("south/a.txt", CY_LINE)])
        .totals(ALL_BUT_DI);
    graded(&roster, &[("north/Ada Example.txt", "@1"), ("south/Cy Tester.txt", "@3")])
        .totals("Ada Example 1; Bo Sample 0; Cy Tester 1; Di Probe 0");
    graded(&roster, &[("north/a.txt", ADA_LINE), ("south/a.txt", CY_LINE)]).assert_stops("title that column `group`");
}

#[test]
fn a_short_cell_names_its_folder() {
    for (title, pair, cy, form) in [
        ("Group", "1", "2", "#/a.txt"),
        ("Group", "G1", "G2", "#/a.txt"),
        ("Team number", "G1", "G2", "#/a.txt"),
        ("Group No", "1", "2", "hw3_group_#.txt"),
        ("小组编号", "1", "2", "第#组/a.txt"),
    ] {
        let [joint, own] = [pair, cy].map(|cell| form.replace('#', cell));
        graded(&roster("short", title, [pair, cy, ""]), &[(&joint, ADA_LINE), (&own, CY_LINE)]).totals(ALL_BUT_DI);
    }
    graded(&roster("short", "Ryhmä", ["1", "2", ""]), &[("1/a.txt", ADA_LINE), ("2/a.txt", CY_LINE)])
        .assert_stops("title that column `group`");
}

#[test]
fn numbered_files_are_not_those_of_the_teams_with_these_numbers() {
    graded(&roster("numbered", "Team ID", ["1", "2", "3"]), &[("1.txt", CY_LINE), ("2.txt", ADA_LINE)])
        .totals("Ada Example 1; Bo Sample 0; Cy Tester 1; Di Probe 0");
}

#[test]
fn a_lab_is_not_taken_for_a_group_on_a_guess() {
    for title in ["Lab", "Lab group", "Übungsgruppe"] {
        let roster = roster("labs", title, ["10231", "10232", ""]);
        graded(&roster, &[("10231/a.txt", ADA_LINE), ("10232/a.txt", CY_LINE)])
            .assert_stops("title that column `group`");
        graded(&roster, &[("10231/Ada Example.txt", "@1"), ("10232/Cy Tester.txt", "@3")])
            .totals("Ada Example 1; Bo Sample 0; Cy Tester 1; Di Probe 0");
    }
}
