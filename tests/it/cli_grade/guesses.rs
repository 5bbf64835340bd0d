//! Ambiguous inputs, on which a guess would give a wrong mark. Grading gives the right marks, or stops and says why.
//!
//! In the inputs, `@1` to `@3` stand for three different links that each solve the task.

use super::downloads::{PROGRAM_COURSE, Printed, TASK_COURSE};
use super::whose::{CLASS, csv_file, marks, with_links, zip_of};

#[test]
fn files_that_share_a_number_are_no_download_of_canvas() {
    let totals = |files: &[(&str, &str)]| {
        let printed = Printed::grade(&["-", "--course", PROGRAM_COURSE, "--marks"], &zip_of(files));
        printed.rows.len() - 1
    };
    assert_eq!(totals(&[("ada_3_2026_node.py", "("), ("bo_3_2026_node.py", ")")]), 2);
    let sheets = [("blatt_3_7001_ada.py", "("), ("blatt_3_7002_bo.py", ")"), ("uebung_3_7003_cy.py", "[")];
    assert_eq!(totals(&sheets), 3);
}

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
    let with = |stdin: Vec<u8>| marks(stdin, &["--roster", &roster]);
    for file in ["Bo Sample.txt", "7002.txt"] {
        with(zip_of(&[(file, "Ada Example (7001),raft/two-terms,@1")]))
            .assert_stops("one student's ID and another's name");
    }
    with(with_links("Name,Student ID,Link\nAda,7002,@1").into()).assert_stops("one student's ID and another's name");
    with(zip_of(&[("Ada Example_7009.txt", "@1")])).assert_stops("none of those who handed in");
    with(zip_of(&[("Ada Example_2026.txt", "@1")])).totals("Ada Example 1; Bo Sample 0");
}

#[test]
fn a_table_neither_merges_nor_invents_students() {
    let table = |text: &str| marks(with_links(text), &[]);
    table("First name,Last name,Email address,Link\nAda,Example,n/a,@1\nBo,Example,N/A,@2")
        .totals("Ada Example 1; Bo Example 1");
    table("Name,Student ID,Link\nAda Sample,7001,@1\nBo Sample,7001,@2").assert_stops("stands beside several names");
    table("Name,Student ID,Link\nAda Sample,7001,@1\nAda Sampel,7001,@2").totals("Ada Sample 1");
    table("Zeit,Kurs,Wer,Abgabe\n1.10.,DS,ada_1,@1\n1.10.,OS,bo_2,@2\n1.10.,DS,cy_3,@3").assert_stops("--name-column");
    table("Tutor,Matr.,Abgabe\nMeier,70-01,@1\nMeier,70-02,@2\nKunz,70-03,@3").assert_stops("--name-column");
    table("Name,Student ID,Link\nAda,7001,@1\n,,@2\nBo,7002,@3").assert_stops("nothing says whose");
    let spanned =
        "<table><tr><th>Name<th>Student ID<th>Link<tr><td rowspan=2>Ada<td rowspan=2>7001<td>@1<tr><td>@2</table>";
    table(spanned).assert_stops("nothing says whose");
}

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

#[test]
fn a_gradebook_that_expects_a_scale_is_not_filled_with_raw_totals() {
    let fill = |book: &str, column| {
        let (book, stdin) = (csv_file("unscaled", book), with_links("Ada Example (7001),raft/two-terms,@1"));
        Printed::grade(&["-", "--course", TASK_COURSE, "--into", &book, "--column", column], stdin.as_bytes())
    };
    for book in [
        "Student,SIS User ID,Homework 1 (77)\nAda Example,7001,",
        "Name,Student ID,Lab 2 [Puntos totales: 100] |66\nAda Example,7001,",
        "Name,Student ID,HW1\nPoints,,100\nAda Example,7001,",
        "Name,Student ID,HW1,HW1 - Max Points\nAda Example,7001,,20",
    ] {
        fill(book, "3").assert_stops("--max");
    }
    let own = "Name,Student ID,HW1\nAda Example,7001,";
    fill(own, "3").column(3, "1");
    fill(own, "2").assert_stderr("says who the students are");
}
