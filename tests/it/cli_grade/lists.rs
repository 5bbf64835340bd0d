//! Lists of a class whose rows are not simply one student each, and columns whose maximum is not simply stated.
//!
//! In the inputs, `@1` stands for a link that solves the task.

use super::downloads::Printed;
use super::whose::{csv_file, marks, with_links, zip_of};

fn line(name: &str) -> String {
    with_links(&format!("{name},raft/two-terms,@1\n"))
}

fn filled(test: &str, work: impl AsRef<[u8]>, book: &str, more: &[&str]) -> Printed {
    marks(work, &[&["--into", &csv_file(test, book), "--column", "HW", "--max", "10"], more].concat())
}

#[test]
fn a_value_that_students_share_gives_nobody_anothers_grade() {
    let tutors = "Marker,Candidate,Mail,HW\nt@example.edu,Nora,n@example.edu,\nt@example.edu,Omar,o@example.edu,\n";
    filled("shared", line("Omar (o@example.edu)"), tutors, &[]).column(4, "|10.00").assert_stderr(
        "in the gradebook: for names none; for IDs \"Mail\"; for groups none. Filled the column \"HW\".",
    );
    filled("shared", line("(t@example.edu)"), tutors, &[]).assert_stops("fits several students");
    let logins = "Name,ID number,Account,HW\nWei Chen,pending,wchen,\nWei Chen,pending,weic,\nNora,5200418,nvance,\n";
    filled("shared", zip_of(&[("weic.txt", "@1")]), logins, &[]).column(4, "|10.00|");
}

#[test]
fn only_a_value_that_identifies_makes_two_rows_one_students() {
    for rows in ["Li Wei,,t@example.edu,\nWei Li,,t@example.edu,", "Li Wei,NA,,\nLi Wei,NA,,", "Li Wei,0,,\nLi Wei,0,,"]
    {
        let book = format!("Name,Student ID,Tutor,HW\n{rows}\nNora,5200418,,\n");
        filled("namesake-rows", line("Li Wei"), &book, &[]).assert_stops("fits several students");
    }
    let twice = "Name,Student ID,Remark,HW\nNora,5200418,dropped,\nNora,5200418,back,\nOmar,5200771,,\nKit,5200902,,\n";
    filled("namesake-rows", line("Nora"), twice, &[]).column(4, "10.00|10.00||");
    let roster = csv_file("advisors-roster", "Name,Advisor,Group\nKit Lau,t@example.edu,Red\n");
    let book = "Name,Advisor,HW\nNora Vance,t@example.edu,\n";
    filled("advisors-book", zip_of(&[("Red/a.txt", "@1")]), book, &["--roster", &roster])
        .assert_stops("names speak against");
}

#[test]
fn two_lists_are_not_joined_by_row_numbers_or_against_their_names() {
    let roster = csv_file("numbered-roster", "ID,Name,Group\n1,Nora Vance,Red\n2,Omar Reyes,Red\n3,Kit Lau,Blue\n");
    let book = "ID,Name,HW\n1,Kit Lau,\n2,Omar Reyes,\n3,Nora Vance,\n";
    filled("numbered-book", zip_of(&[("Red/a.txt", "@1")]), book, &["--roster", &roster]).column(3, "|10.00|10.00");

    let book = "Student ID,Name,HW\n5200418,Nora Vance,\n5200771,Omar Reyes,\n";
    let with_roster = |rows: &str| {
        let roster = csv_file("joined-roster", &format!("Student ID,Name,Username\n{rows}"));
        filled("joined-book", zip_of(&[("nvance.txt", "@1")]), book, &["--roster", &roster])
    };
    with_roster("5200418,诺拉,nvance\n5200771,Omar Reyes,oreyes").column(3, "10.00|");
    with_roster("5200771,Nora Vance,nvance\n5200418,Omar Reyes,oreyes")
        .assert_stops("Nora Vance (5200418) in the gradebook is that of Omar Reyes (5200418) in the roster");
}

#[test]
fn a_list_that_cannot_be_read_row_by_row_is_refused_with_its_place() {
    for (list, why) in [
        (
            "Week 1\nStudent ID,Name,Student ID,Name\n5200418,Nora,5200902,Kit",
            "line 2 has names or IDs twice, as under \"Student ID\"",
        ),
        ("Name,Student ID,Student name,Student number\nNora,5200418,Kit,5200902", "line 1 has names or IDs twice"),
        ("Name,ID,Note\nNora,5200418,\"\nKit,5200902,\"\n", "line 2 begins with a quote"),
        ("Name 1,Name 2\nNora,Kit", "line 1 has names or IDs twice, as under \"Name 2\""),
        (
            "<table><tr><td>Name<td>Name<tr><td>Nora<td>Kit</table>",
            "the header has names or IDs twice, as under \"Name\"",
        ),
        ("Name,ID\r\nNora,5200418\r\n\"Bo,5200419\r\nKit,5200902\r\n", "line 3 begins with a quote"),
        ("Name,ID\n\"Nora,5200418\n\"Lau, Kit\",5200902\n", "line 2 begins with a quote"),
        ("Name,ID\n\"Nora,5200418\nKit\",5200902\n", "line 2 begins with a quote"),
        ("Name,ID\nNora,5200418\nKit,5200902\nName,Email,Group\nTu,t@example.edu,Red", "may be the header"),
    ] {
        let printed = marks(line("Nora"), &["--roster", &csv_file("refused-list", list)]).assert_stderr(why);
        assert!(printed.rows.is_empty(), "{list}");
    }
}

#[test]
fn a_partners_id_is_not_the_students() {
    let pairs = "Student ID,Name,Partner,Their number\n5200418,Nora,Kit,5200902\n5200771,Omar,Mei,5200955\n";
    for work in [zip_of(&[("5200902.txt", "@1")]), line("(5200902)").into_bytes()] {
        marks(work, &["--roster", &csv_file("pairs", pairs)]).assert_stops("matches no student exactly");
    }
}

#[test]
fn lines_above_the_header_and_words_below_it_are_no_titles() {
    for list in [
        "Group,Tuesday\nStudent ID,Name\n5200418,Nora\n5200771,Omar",
        "Email,office@example.edu\nMatr.,Name\n5200418,Nora\n5200771,Omar",
        "课程,网络,工号,10023,姓名,王老师\n学号,姓名\n5200418,Nora\n5200771,Omar",
        "Name,Networks\nName,Matr.\nNora,5200418\nOmar,5200771",
        "Name,Role,Kind,Matr.\nNora,Student,Group,5200418\nOmar,Student,Group,5200771",
        "Name,姓名,ID\n\"Nora\" ,诺拉,5200418\nOmar,奥马尔,5200771",
    ] {
        marks(line("Nora 5200418"), &["--roster", &csv_file("above", list)]).totals("Nora 1; Omar 0");
    }
}

#[test]
fn the_maximum_of_another_assignment_is_not_taken() {
    let book = csv_file("other-maximum", "Student ID,Name,HW1,Maximum grade,HW2\n5200418,Nora,40,50,\n");
    marks(line("Nora"), &["--into", &book, "--column", "HW2"]).assert_stops("--max");
}

#[test]
fn the_questions_about_another_classs_roster_fit_a_screen() {
    let rows = String::from_iter((0..100).map(|number| format!("Ada Roe,{}\n", 5_200_000 + number)));
    let work = String::from_iter((0..100).map(|number| line(&format!("Bo Lee ({})", 5_300_000 + number))));
    let printed = marks(work, &["--roster", &csv_file("other-class", &format!("Name,ID\n{rows}"))]);
    assert!(printed.stderr.lines().count() < 24, "{}", printed.stderr);
    printed.assert_stops("none of those who handed in").assert_stderr("when these are answered: 97");
}

#[test]
fn namesakes_are_not_said_to_match_nobody() {
    let roster = csv_file("only-namesakes", "Name,ID\nWei Chen,5200418\nWei Chen,5200771\n");
    let work = with_links("Wei Chen,raft/two-terms,@1\nWei Chen,raft/two-terms,@2");
    let printed = marks(work, &["--roster", &roster]).assert_stops("fits several students");
    assert!(!printed.stderr.contains("none of those"), "{}", printed.stderr);
}
