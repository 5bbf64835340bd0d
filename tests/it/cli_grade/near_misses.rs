//! Hand-ins whose name or ID is nearly a listed student's.

use super::downloads::Printed;
use super::solution;
use super::whose::{csv_file, marks, with_links, zip_of};

/// Grades a hand-in under each of the `names`. Zoe Zed is in every list, and has handed in.
fn graded(test: &str, rows: &str, names: &[&str], more: &[&str]) -> Printed {
    let roster = csv_file(test, &format!("Name,Student ID\n{rows}\nZoe Zed,77777777\n"));
    let lines = names.iter().chain(&["Zoe Zed"]).map(|name| format!("\"{name}\",raft/two-terms,@1\n"));
    marks(with_links(&lines.collect::<String>()), &[&["--roster", &roster], more].concat())
}

#[test]
fn a_mistyped_id_withholds_the_mark_until_the_teacher_settles_it() {
    let rows = "Lea Okafor,00412349\nMax Absent,00598000";
    for (name, id) in [("Lea Okafor", "00412394"), ("Lea Okafor", "99999999"), ("Lea Okaofr", "00412348")] {
        let (typed, pair) = (format!("{name} ({id})"), format!("{id}=00412349"));
        let graded = |more: &[&str]| graded("mistyped-id", rows, &[&typed], more);
        graded(&[])
            .totals_with_doubt(
                &format!("Lea Okafor ; {typed} ; Max Absent 0; Zoe Zed 1"),
                "but may be Lea Okafor (00412349)",
            )
            .assert_stderr(&format!("--same-student {pair}."));
        graded(&["--same-student", &pair]).totals("Lea Okafor 1; Max Absent 0; Zoe Zed 1");
    }
    let stranger = graded("mistyped-id", rows, &["Pat Guest (31415926)"], &["--same-student", "31415926=00598000"]);
    stranger.totals("Lea Okafor 0; Max Absent 0; Pat Guest (31415926) 1; Zoe Zed 1");
}

#[test]
fn under_another_name_an_id_is_near_only_with_a_single_error() {
    let graded = |id: &str| graded("near-ids", "Lea Okafor,412349", &[&format!("Pat ({id})")], &[]);
    for id in ["412340", "41234", "12349", "4123497", "9412349", "142349", "123449"] {
        graded(id).totals_with_doubt(&format!("Lea Okafor ; Pat ({id}) ; Zoe Zed 1"), "but may be Lea Okafor");
    }
    for id in ["412354", "412300", "4123"] {
        graded(id).totals(&format!("Lea Okafor 0; Pat ({id}) 1; Zoe Zed 1"));
    }
}

#[test]
fn a_name_that_differs_only_in_accents_is_a_match() {
    for (listed, typed) in [
        ("GARCIA, JOSE", "José García"),
        ("Chloé Roe", "Chloe Roe"),
        ("Nguyen, Van An", "Nguyễn Văn An"),
        ("Dang Lukasz", "Đặng Łukasz"),
        ("O'NEILL, SIOBHÁN", "Siobhan ONeill"),
    ] {
        graded("accents", &format!("\"{listed}\","), &[typed], &[]).totals(&format!("{listed} 1; Zoe Zed 1"));
    }
    graded("accents", "Jose Garcia,", &["Jose Garcia", "José García"], &[]).totals("Jose Garcia 1; Zoe Zed 1");
}

#[test]
fn another_spelling_or_order_is_a_doubt() {
    for (listed, typed, pair) in [
        ("Jan Mueller", "Jan Müller", "jan-müller=jan-mueller"),
        ("Jan Strauss", "Jan Strauß", "jan-strauß=jan-strauss"),
        ("Lyu Wei", "Wei Lü", "wei-lü=lyu-wei"),
        ("Ana Diaz Ruiz", "Ruíz Díaz Ana", "ruíz-díaz-ana=ana-diaz-ruiz"),
        ("Ana Diaz", "Ana Díaz $HOME; x", "ana-díaz-home-x=ana-diaz"),
    ] {
        let graded = |more: &[&str]| graded("spellings", &format!("{listed},"), &[typed], more);
        graded(&[]).totals_with_doubt(&format!("{listed} ; {typed} ; Zoe Zed 1"), &format!("--same-student {pair}."));
        graded(&["--same-student", pair]).totals(&format!("{listed} 1; Zoe Zed 1"));
    }
}

#[test]
fn no_work_reaches_a_namesake() {
    let graded = |rows, names: &[&str], more: &[&str]| graded("near-namesakes", rows, names, more);
    let twins = "Sam Roe,412349\nSam Roe,598000";
    graded(twins, &["Sam Roe (412394)"], &[])
        .totals_with_doubt("Sam Roe ; Sam Roe ; Sam Roe (412394) ; Zoe Zed 1", "412394=412349")
        .assert_stderr("412394=598000");
    graded(twins, &["Sam Roe (412394)"], &["--same-student", "412394=412349"])
        .totals("Sam Roe 1; Sam Roe 0; Zoe Zed 1");
    graded(twins, &["Sam Roe (412394)", "Sam Roe (598000)"], &[])
        .totals_with_doubt("Sam Roe ; Sam Roe 1; Sam Roe (412394) ; Zoe Zed 1", "412394=412349");
    graded("Sam Roe,412349", &["Sam Roe (412349)", "Sam Roe (412394)"], &[])
        .totals("Sam Roe 1; Sam Roe (412394) 1; Zoe Zed 1");
    graded("Jose Roe,412349", &["José Roe (598000)"], &[])
        .totals_with_doubt("Jose Roe ; José Roe (598000) ; Zoe Zed 1", "may be");
    graded("Lê An,\nLệ An,", &["Le An"], &[]).totals_with_doubt("Le An ; Lê An ; Lệ An ; Zoe Zed 1", "le-an=lệ-an");
    graded("Le An,", &["Lê An", "Lệ An"], &[]).totals_with_doubt("Le An ; Lê An ; Lệ An ; Zoe Zed 1", "lệ-an=le-an");
    graded("Lê An,", &["Lê An", "Lệ An"], &[]).totals("Lê An 1; Lệ An 1; Zoe Zed 1");
    graded("Le An,\nLe An,", &["Lê An"], &["--same-student", "lê-an=le-an"])
        .totals_with_doubt("Le An ; Le An ; Lê An ; Zoe Zed 1", "Put the right ID");
    graded("Jose Roe,\nJosé Roe Diaz,", &["José Roe"], &[])
        .totals_with_doubt("Jose Roe ; José Roe ; José Roe Diaz ; Zoe Zed 1", "fits several students");
}

#[test]
fn work_from_before_a_corrected_id_is_not_lost() {
    let roster = csv_file("corrected-id", "Name,Student ID\nLea Okafor,412349\nZoe Zed,777777\n");
    let second = solution("raft", "lost-entry");
    let lines = with_links(&format!(
        "Lea Okafor (412394),raft/two-terms,@1\nLea Okafor (412349),raft/lost-entry,?run={second}\nZoe Zed,raft/two-terms,@2"
    ));
    let args =
        ["-", "--course", "l=raft:two-terms,lost-entry&v=1", "--marks", "--count-site-runs", "--roster", &roster];
    Printed::grade(&args, lines.as_bytes()).totals_with_doubt("Lea Okafor ; Lea Okafor (412394) ; Zoe Zed 1", "may be");
    Printed::grade(&[&args[..], &["--same-student", "412394=412349"]].concat(), lines.as_bytes())
        .totals("Lea Okafor 2; Zoe Zed 1");
}

#[test]
fn near_misses_are_found_in_paths_and_keep_their_cells_in_a_gradebook() {
    let book = csv_file(
        "near-book",
        "First name,Last name,ID number,Grade\nLea,Okafor,412349,-\nJan,Mueller,598000,-\nZoe,Zed,777777,-\n",
    );
    let graded = |files: &[(&str, &str)]| {
        marks(zip_of(&[files, &[("Zoe Zed_7002_assignsubmission_file/a.txt", "@2")]].concat()), &["--roster", &book])
    };
    let moodle = [("Lea Okafor_7001_assignsubmission_file/a.txt", "Lea (412394),raft/two-terms,@1")];
    graded(&moodle).totals_with_doubt("Jan Mueller 0; Lea Okafor ; Lea Okafor ; Zoe Zed 1", "412394=412349");
    graded(&[("hw Jan Müller.txt", "@1")]).assert_stderr("but may be Jan Mueller (598000)");
    graded(&[("412394.txt", "@1")]).assert_stderr("but may be Lea Okafor (412349)");
    let lines = with_links("Lea Okafor (412394),raft/two-terms,@1\nZoe Zed,raft/two-terms,@2");
    let filled = marks(&lines, &["--into", &book, "--max", "5"]);
    assert_eq!([&filled.rows[1][3], &filled.rows[3][3]], ["-", "5.00"]);
    filled.assert_stderr("Some students have no marks yet");
}
