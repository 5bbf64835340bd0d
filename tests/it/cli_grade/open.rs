//! Submissions that fit no single student: whose marks they withhold, what is suggested, and how answers settle them.

use super::downloads::Printed;
use super::marks::run;
use super::whose::{csv_file, marks, with_links, zip_of};
use netsplit::homework::seat::Seat;

/// Grades a hand-in under each of the `names`. Zoe Zed is in every list, and has handed in.
fn graded(test: &str, rows: &str, names: &[&str], answers: &[&str]) -> Printed {
    let roster = csv_file(test, &format!("Name,Student ID\n{rows}\nZoe Zed,77777777\n"));
    let lines = names.iter().chain(&["Zoe Zed (77777777)"]).map(|name| format!("\"{name}\",raft/two-terms,@1\n"));
    let answers = answers.iter().flat_map(|answer| ["--same-student", answer]);
    marks(with_links(&lines.collect::<String>()), &Vec::from_iter(["--roster", &roster].into_iter().chain(answers)))
}

/// The answers that the messages offer, in their order.
fn offered(printed: &Printed) -> Vec<&str> {
    printed.stderr.lines().filter_map(|line| Some(line.split_once(": --same-student ")?.1)).collect()
}

#[test]
fn spelling_does_not_matter() {
    for (row, typed) in [
        ("\"GARCIA, JOSE\",", "José García"),
        ("\"Nguyen, Van An\",", "An Văn Nguyễn"),
        ("Dang Lukasz,", "Đặng Łukasz"),
        ("\"O'NEILL, SIOBHÁN\",", "Siobhan ONeill"),
        ("\"LAU, WINGYAN\",612-977-024", "Kit Lau (612977024)"),
        ("Lea Okafor,412349", "Lea Okafor (00 412 349)"),
        ("Lea Okafor,412349", "Lea"),
        ("Zoe Jane Okafor,412349", "Zoe Okafor (412349)"),
        ("Zoe Okafor,412349", "Zoe Jane Okafor (412349)"),
        ("Lea Okafor,412349\n\"Okafor, Lea J.\",412349", "Lea Okafor (412349)"),
        ("张三,2023010101", "张三2023010101"),
        ("Lea Okafor,412349\nLea Okafor,412349", "Lea Okafor (412349)"),
    ] {
        let printed = graded("spellings", row, &[typed], &[]);
        let totals = Vec::from_iter(printed.rows.iter().skip(1).map(|row| &*row[3]));
        assert_eq!((totals, offered(&printed)), (vec!["1", "1"], Vec::new()), "{typed}");
    }
}

#[test]
fn the_first_option_of_the_message_settles_a_slip() {
    let rows = "Lea Okafor,412349\nMax Okafor,412350\nJan Mueller,598000";
    for (typed, withheld) in [
        ("Lea Okafor (412394)", "Jan Mueller 0; Lea Okafor ; Max Okafor 0"),
        ("Lea Okafor (412350)", "Jan Mueller 0; Lea Okafor ; Max Okafor "),
        ("Lee Okafor (412349)", "Jan Mueller ; Lea Okafor ; Max Okafor "),
        ("Lee Okafor 412349", "Jan Mueller ; Lea Okafor ; Max Okafor "),
        ("Leah Okafor; $(x)", "Jan Mueller ; Lea Okafor ; Max Okafor "),
    ] {
        let asked = graded("slips", rows, &[typed], &[]).totals_with_doubt(&format!("{withheld}; Zoe Zed 1"), typed);
        let first = offered(&asked)[0];
        assert!(first.bytes().all(|it| it.is_ascii_alphanumeric() || b"-=".contains(&it)), "{first}");
        graded("slips", rows, &[typed], &[first]).totals("Jan Mueller 0; Lea Okafor 1; Max Okafor 0; Zoe Zed 1");
    }
}

#[test]
fn an_answer_may_name_any_student_or_none_and_one_that_settles_nothing_is_reported() {
    let graded = |answer| graded("answers", "Lea Okafor,412349\nMax Roe,598000", &["Pat Guest (314159)"], &[answer]);
    for answer in ["314159=598000", "pat-guest=max-roe", "314159=Roe, Max"] {
        graded(answer).totals("Lea Okafor 0; Max Roe 1; Zoe Zed 1");
    }
    graded("314159=none").totals("Lea Okafor 0; Max Roe 0; Pat Guest (314159) 1; Zoe Zed 1");
    for answer in ["314159=598001", "314158=598000", "77777777=598000"] {
        graded(answer)
            .totals_with_doubt("Lea Okafor ; Max Roe ; Zoe Zed 1", &format!("`{answer}` of --same-student settles"));
    }
}

#[test]
fn the_likeliest_of_many_neighbours_is_suggested_first() {
    let rows = "Bo Roe,41000001\nCy Roe,41000002\nDi Roe,41000003\nEd Roe,41000004\nFlo Roe,41000005";
    assert!(offered(&graded("neighbours", rows, &["Florence Roe (41000009)"], &[]))[0].ends_with("=41000005"));
}

#[test]
fn namesakes_without_ids_are_answered_one_by_one() {
    let roster = csv_file("namesakes", "Name\nSam Roe\nSam Roe\nZoe Zed\n");
    let lines = with_links("Sam Roe,raft/two-terms,@1\nSam Roe,raft/two-terms,@2\nZoe Zed,raft/two-terms,@3");
    let asked =
        marks(&lines, &["--roster", &roster]).totals_with_doubt("Sam Roe ; Sam Roe ; Zoe Zed 1", "fits several");
    let [one, _, _, _, other, _] = offered(&asked)[..] else { panic!("{}", asked.stderr) };
    marks(&lines, &["--roster", &roster, "--same-student", one, "--same-student", other])
        .totals("Sam Roe 1; Sam Roe 1; Zoe Zed 1");
}

#[test]
fn the_seeds_of_another_id_count_only_if_the_teacher_says_that_it_was_mistyped() {
    let roster = csv_file("other-seeds", "Name,Student ID\nNora Vance,101\nOmar Reyes,102\nKit Lau,103\n");
    let line = |name: &str, id| format!("{name},raft/two-terms,?run={}\n", run(Seat::of("0a1b", id).seed(1)));
    // The second has corrected the ID by hand.
    for (kit, withheld) in [("Kit Lau (102)", "Omar Reyes "), ("Kit Lau (103)", "Omar Reyes 0")] {
        let lines = line("Nora Vance (101)", "101") + &line(kit, "102");
        let args = ["-", "--course", "own=0a1b&l=raft:two-terms&v=1", "--marks", "--roster", &roster];
        let graded = |more: &[&str]| Printed::grade(&[&args, more].concat(), lines.as_bytes());
        let asked = graded(&[]).totals_with_doubt(
            &format!("Kit Lau ; Nora Vance 1; {withheld}"),
            "the seeds of Omar Reyes (102). No other submission of that student has the same run.",
        );
        graded(&["--same-student", offered(&asked)[0]]).totals("Kit Lau 1; Nora Vance 1; Omar Reyes 0");
        graded(&["--same-student", offered(&asked)[1]]).totals("Kit Lau 0; Nora Vance 1; Omar Reyes 0");
    }
}

#[test]
fn an_account_decides_against_a_name_of_nobody_and_not_against_a_classmates() {
    let roster = csv_file("accounts", "Name,Student ID\nLea Okafor,412349\nJan Roe,598000\nZoe Zed,777777\n");
    let graded = |typed: &str| {
        let lea = ("Lea Okafor_7001_assignsubmission_file/a.txt", &*format!("{typed},raft/two-terms,@1"));
        marks(zip_of(&[lea, ("Zoe Zed_7002_assignsubmission_file/a.txt", "@2")]), &["--roster", &roster])
    };
    graded("Lulu (412394)").totals("Jan Roe 0; Lea Okafor 1; Zoe Zed 1");
    graded("Jan").totals_with_doubt("Jan Roe ; Lea Okafor ; Zoe Zed 1", "names different students");
    graded("Lea Okafor (598000)").totals_with_doubt("Jan Roe ; Lea Okafor ; Zoe Zed 1", "names different students");
}

#[test]
fn a_gradebook_keeps_the_cells_that_are_withheld_and_fills_every_row_of_one_student() {
    let book = csv_file("open-book", "Name,ID number,Grade\nLea Okafor,412349,-\nZoe Zed,777777,-\nZoe Zed,777777,-\n");
    let lines = with_links("Lea Okafor (412394),raft/two-terms,@1\nZoe Zed,raft/two-terms,@2");
    let filled = marks(&lines, &["--into", &book, "--max", "5"]).assert_stderr("Some students have no marks yet");
    assert_eq!(Vec::from_iter(filled.rows.iter().skip(1).map(|row| &*row[2])), ["-", "5.00", "5.00"]);
}

#[test]
fn without_a_list_other_accents_make_another_student_only_on_both_sides() {
    let graded =
        |one: &str, other: &str| marks(with_links(&format!("{one},raft/two-terms,@1\n{other},raft/two-terms,@2")), &[]);
    graded("José García", "GARCIA JOSE").totals("José García 1");
    graded("Lê An", "Lệ An").totals("Lê An 1; Lệ An 1");
}

#[test]
fn each_row_and_each_mail_is_asked_about_by_itself() {
    let roster = csv_file("own-labels", "Name,Student ID\nWei Zhang,101\nWei Zhang,102\n");
    let mail = |link| format!("From: Tutor <t@example.org>\nSubject: Fwd: homework\n\n{link}");
    let form = with_links("Name,Your link\nWei Zhang,@1\nWei Zhang,@2").into_bytes();
    let dated =
        with_links("Time,Name,Task,Link\n9:00,Wei Zhang,two-terms,@1\n9:01,Wei Zhang,raft/two-terms,@2").into_bytes();
    for work in [form, dated, zip_of(&[("1.eml", &mail("@1")), ("2.eml", &mail("@2"))])] {
        let asked = marks(&work, &["--roster", &roster]);
        let labels = Vec::from_iter(offered(&asked).into_iter().filter_map(|it| it.strip_suffix("=none")));
        let answers = [format!("--same-student={}=101", labels[0]), format!("--same-student={}=102", labels[1])];
        marks(&work, &["--roster", &roster, &answers[0], &answers[1]]).totals("Wei Zhang 1; Wei Zhang 1");
        let contrary = answers[0].replace("=101", "=102");
        marks(&work, &["--roster", &roster, &answers[0], &contrary]).assert_stops("another answer has the label too");
    }
}

#[test]
fn without_a_list_one_address_beside_two_names_is_a_question_and_late_work_joins_its_student() {
    let form = |rows: &str| marks(with_links(&format!("Email,Name,Student ID,Your link\n{rows}")), &[]);
    form("n@example.org,Nora Vance,101,@1\nn@example.org,Omar Reyes,102,@2").assert_stops("beside several names");
    form("n@example.org,Nora Vance,101,@1\nnora@example.com,Nora Vance,101,@2").totals("Nora Vance (n@example.org) 1");
    let late =
        [("Nora Vance_7001_assignsubmission_file/a.txt", "@1"), ("late.txt", "Nora Vance (101),raft/two-terms,@2")];
    marks(zip_of(&late), &[]).totals("Nora Vance 1");
}

#[test]
fn a_members_name_in_two_spellings_leaves_a_folder_the_groups() {
    let roster = csv_file(
        "two-spellings",
        "Name,Student ID,Group\nNora Vance,101,Team A\nOmar Reyes,102,Team A\nKit Lau,103,Team B\n",
    );
    let files = [("Team A/a.txt", "Nora Vance (101),@1"), ("Team A/b.txt", "Vance Nora,@2"), ("Team B/a.txt", "@3")];
    marks(zip_of(&files), &["--roster", &roster]).totals("Kit Lau 1; Nora Vance 1; Omar Reyes 1");
}
