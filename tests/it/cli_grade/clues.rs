//! Who owns a hand-in when its path, the roster and a typed name disagree; and files that hold no work.

use super::{folder, grade};
use crate::common::cli::text;

const NAME_COLUMN: usize = 0;
const TOTAL_COLUMN: usize = 4;
const CASES: &str = "tests/it/cli_grade/cases/clues";
const TWO_TERMS: &str = include_str!("cases/clues/hw1-submissions/hw1-nq-dev/links.txt");

/// Each student's name and total, and the exit status.
fn marks(args: &[&str]) -> (Vec<String>, Option<i32>) {
    let output = grade(&[args, &["--marks", "--course", "l=raft:two-terms,no-leader&v=1"]].concat(), b"");
    let mark = |row: &str| {
        let cells: Vec<&str> = row.split(',').collect();
        format!("{} {}", cells[NAME_COLUMN], cells[TOTAL_COLUMN])
    };
    (text(&output.stdout).lines().skip(1).map(mark).collect(), output.status.code())
}

#[track_caller]
fn check(args: &[&str], expect: &[&str]) {
    assert_eq!(marks(args), (expect.iter().map(|it| it.to_string()).collect(), Some(0)));
}

#[test]
fn a_column_whose_cells_stand_in_the_paths_goes_before_a_name() {
    let (work, roster) = (format!("{CASES}/hw1-submissions"), format!("{CASES}/classroom_roster.csv"));
    let expect = ["Alex Imura 2", "Alex Oduya 0", "Nora Quist 1"];
    check(&[&work, "--roster", &roster], &expect);
    let other_title = std::fs::read_to_string(roster).unwrap().replace("github_username", "handle");
    let lists = folder("unknown-column", &[("roster.csv", &other_title)]);
    check(&[&work, "--roster", &format!("{lists}/roster.csv")], &expect);
}

#[test]
fn an_empty_column_of_names_hides_no_other() {
    check(&[&format!("{CASES}/forms.csv")], &["Efua Boateng 2", "Yaw Darko 1"]);
}

#[test]
fn a_typed_name_does_not_join_what_a_platform_keeps_apart() {
    check(&[&format!("{CASES}/sakai.zip")], &["Chris Lee (clee14) 1", "Chris Lee (clee27) 1"]);
    let line = format!("Chris Lee,raft/two-terms,{TWO_TERMS}");
    let with = |name, folders: [&str; 2]| {
        let [one, other] = folders.map(|it| format!("{it}/work.txt"));
        marks(&[&folder(name, &[(&one, &line), (&other, &line)])])
    };
    assert_eq!(with("two-accounts", ["clee14", "clee27"]), (Vec::new(), Some(2)));
    assert_eq!(with("two-weeks", ["week1", "week2"]), (vec!["Chris Lee 1".to_owned()], Some(0)));
}

#[test]
fn a_text_without_a_link_is_named_and_is_no_failure_unless_it_may_be_work() {
    let line = format!("Ada Example,raft/two-terms,{TWO_TERMS}");
    let with = |name, readme: &str| folder(name, &[("ada/work.txt", &line), ("ada/README.md", readme)]);
    let plain = with("side-file", "Put your links into work.txt.");
    check(&[&plain], &["Ada Example 1"]);
    assert!(text(&grade(&[&plain], b"").stderr).contains("README.md: skipped"));
    assert_eq!(marks(&[&with("side-program", "def on_start():\n    pass")]).1, Some(2));
}
