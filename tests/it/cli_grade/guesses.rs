//! Ambiguous inputs, on which a guess would give a wrong mark. Grading gives the right marks, or stops and says why.
//!
//! In the inputs, `@1` to `@3` stand for three different links that each solve the task. A student hands in a bare
//! link, or a line `NAME (ID),TASK,LINK`.
//!
//! `marks(input, options)` runs `netsplit grade`. On its output, `totals("Ada 1; Bo 0")` asserts each student's points,
//! and `assert_stops(text)` asserts that it gave no marks and that its error contains `text`.

use super::downloads::{PROGRAM_COURSE, Printed, TASK_COURSE};
use super::whose::{CLASS, csv_file, marks, with_links, zip_of};

/// The platform Canvas names files `STUDENT_NUMBER_NUMBER_FILE`, where the first number identifies the student. These
/// files only look like that. Taking their shared 3 for a student's number would merge the students.
#[test]
fn files_that_share_a_number_are_no_download_of_canvas() {
    let student_count = |files: &[(&str, &str)]| {
        let printed = Printed::grade(&["-", "--course", PROGRAM_COURSE, "--marks"], &zip_of(files));
        let header_rows = 1;
        printed.rows.len() - header_rows
    };
    // Only the file names matter, so each program is a single arbitrary character.
    assert_eq!(student_count(&[("ada_3_2026_node.py", "("), ("bo_3_2026_node.py", ")")]), 2);
    // "Blatt" and "Übung" are German for "sheet" and "exercise".
    let sheets = [("blatt_3_7001_ada.py", "("), ("blatt_3_7002_bo.py", ")"), ("uebung_3_7003_cy.py", "[")];
    assert_eq!(student_count(&sheets), 3);
}

/// A file named after a team counts for all its members, even if its text names only one. In the roster `CLASS`, Team G
/// is Ada and a Sam Sample, and Team H is another Sam Sample and 伟 张.
#[test]
fn a_groups_file_is_every_members_whoever_typed_a_name() {
    let files =
        [("Team G.txt", "Ada Example (s101),raft/two-terms,@1"), ("Team H.txt", "Sam Sample (s103),raft/two-terms,@2")];
    marks(zip_of(&files), &["--roster", &csv_file("teams", CLASS)])
        .totals("Ada Example 1; Sam Sample 1; Sam Sample 1; 伟 张 1");
}

#[test]
fn an_id_that_contradicts_a_name_stops_the_run() {
    let roster = csv_file("contradicted", "name,student id\nAda Example,7001\nBo Sample,7002\n");
    let grade_with_roster = |stdin: Vec<u8>| marks(stdin, &["--roster", &roster]);
    // The file's name says Bo, but its text says Ada.
    for file in ["Bo Sample.txt", "7002.txt"] {
        grade_with_roster(zip_of(&[(file, "Ada Example (7001),raft/two-terms,@1")]))
            .assert_stops("names different students");
    }
    // Ada's name stands beside Bo's ID.
    grade_with_roster(with_links("Name,Student ID,Link\nAda,7002,@1").into()).assert_stops("names different students");
    // 7009 looks like an ID and is not Ada's, whereas 2026 can be a year.
    grade_with_roster(zip_of(&[("Ada Example_7009.txt", "@1")])).assert_stops("matches no student exactly");
    grade_with_roster(zip_of(&[("Ada Example_2026.txt", "@1")])).totals("Ada Example 1; Bo Sample 0");
}

#[test]
fn a_table_neither_merges_nor_invents_students() {
    let table = |text: &str| marks(with_links(text), &[]);
    // "n/a" is not an address that the two students share.
    table("First name,Last name,Email address,Link\nAda,Example,n/a,@1\nBo,Example,N/A,@2")
        .totals("Ada Example 1; Bo Example 1");
    // One ID with two names is a question, however alike they are.
    table("Name,Student ID,Link\nAda Sample,7001,@1\nBo Sample,7001,@2").assert_stops("stands beside several names");
    let misspelt = with_links("Name,Student ID,Link\nAda Sample,7001,@1\nAda Sampel,7001,@2");
    marks(&misspelt, &[]).assert_stops("stands beside several names");
    marks(&misspelt, &["--same-student", "7001"]).totals("Ada Sample 1");
    // These German titles identify no student column: "time, course, who, submission" and "tutor, student number,
    // submission". The courses and tutors must not be taken for students.
    table("Zeit,Kurs,Wer,Abgabe\n1.10.,DS,ada_1,@1\n1.10.,OS,bo_2,@2\n1.10.,DS,cy_3,@3").assert_stops("--name-column");
    table("Tutor,Matr.,Abgabe\nMeier,70-01,@1\nMeier,70-02,@2\nKunz,70-03,@3").assert_stops("--name-column");
    // A link without a name is not given to the student above it, unless her HTML cells span both rows.
    table("Name,Student ID,Link\nAda,7001,@1\n,,@2\nBo,7002,@3").assert_stops("nothing says whose");
    let spanned =
        "<table><tr><th>Name<th>Student ID<th>Link<tr><td rowspan=2>Ada<td rowspan=2>7001<td>@1<tr><td>@2</table>";
    table(spanned).totals("Ada 1");
}

/// A tutor forwards two students' mails, and the points go to the students. In the first case, the quoted senders have
/// no addresses. In the second, the subject has no "FW:".
#[test]
fn a_forwarded_mail_is_its_authors_without_an_address_or_a_mark_in_the_subject() {
    let rule = "---------- Forwarded message ---------";
    for (subject, body) in [
        ("FW: hw", "From: Ada Example\nSent: Monday\n\n@1\n\nFrom: Bo Sample\nSent: Monday\n\n@2".to_owned()),
        (
            "My group",
            format!("{rule}\nFrom: Ada Example <a@example.org>\n\n@1\n\n{rule}\nFrom: Bo Sample <b@example.org>\n\n@2"),
        ),
    ] {
        let mail = format!("From: Tu Tor <tu@example.org>\nTo: ds@example.org\nSubject: {subject}\n\n{body}\n");
        marks(with_links(&mail), &[]).totals("Ada Example 1; Bo Sample 1");
    }
}

/// `--into` writes the totals into a column of a gradebook. If that column is out of 100, say, a total of 1 solved task
/// would be misread, so the teacher must give the scale with `--max`.
#[test]
fn a_gradebook_whose_maximum_is_unknown_is_not_filled() {
    let fill = |book: &str, column| {
        let (book, stdin) = (csv_file("unscaled", book), with_links("Ada Example (7001),raft/two-terms,@1"));
        Printed::grade(&["-", "--course", TASK_COURSE, "--into", &book, "--column", column], stdin.as_bytes())
    };
    // Columns count from one.
    let (id_column, homework_column) = ("2", "3");
    for book in [
        // An export from Canvas.
        "Student,SIS User ID,Homework 1 (77)\nAda Example,7001,",
        // An export from Blackboard in Spanish, with the maximum in the title.
        "Name,Student ID,Lab 2 [Puntos totales: 100] |66\nAda Example,7001,",
        // The maximum has its own row.
        "Name,Student ID,HW1\nPoints,,100\nAda Example,7001,",
        // The maximum has its own column.
        "Name,Student ID,HW1,HW1 - Max Points\nAda Example,7001,,20",
        "Name,Student ID,Retries Score,Retries Max\nAda Example,7001,,20",
        "Name,Student ID,Homework 1 /25\nAda Example,7001,",
        "Name,Student ID,HW1\nAda Example,7001,",
    ] {
        fill(book, homework_column).assert_stops("--max");
    }
    let plain_book = "Name,Student ID,HW1\nAda Example,7001,";
    fill(plain_book, id_column).assert_stderr("says who the students are");
}
