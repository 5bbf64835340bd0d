//! Grading Python programs, handed in as files or as links that carry code.
//!
//! Where only the owner or the assignment matters, the program is a lone bracket, which fails at once.

use super::given::zipped;
use super::{folder, grade, solution};
use crate::common::cli::{program, run_with_stdin, text};
use crate::common::programs::{check_report, reference, starter};
use netsplit::homework::Solved;
use netsplit::homework::code::signed_source;
use netsplit::homework::file::{self, Homework, Refusal};
use netsplit::session::words::link_value;
use serde_json::Value;

const SEEDS: &str = "100..106";

/// Grades with `--json`. Returns the report, standard error and the exit status.
fn graded(args: &[&str], stdin: &[u8]) -> (Value, String, Option<i32>) {
    let output = grade(&[args, &["--json", "--seeds", SEEDS]].concat(), stdin);
    let stderr = text(&output.stderr).to_owned();
    let report = serde_json::from_slice(&output.stdout).expect(&stderr);
    (report, stderr, output.status.code())
}

/// Each row as `name task`, with `!` behind one that is not solved.
fn rows(report: &Value) -> Vec<String> {
    let row = |row: &Value| {
        let [name, task] = ["name", "task"].map(|key| row[key].as_str().unwrap());
        format!("{name} {task}{}", if row["solved"] == true { "" } else { "!" })
    };
    report["submissions"].as_array().unwrap().iter().map(row).collect()
}

#[test]
fn a_download_of_programs_fills_the_gradebook_and_copies_are_noted() {
    let good = reference("exactly-once");
    let copy = format!("# All my own work.\r\n{}", good.replace('\n', "\r\n"));
    let files = [
        ("Ada_1_assignsubmission_file/node.py", &*good),
        ("Bo_2_assignsubmission_file/mine.PY", &copy),
        ("Cy_3_assignsubmission_file/node.py", starter("exactly-once")),
        ("Di_4_assignsubmission_file/node.py", starter("exactly-once")),
        ("Ed_5_assignsubmission_file/node.py", "\0"),
    ];
    let download = zipped(&files.map(|(name, text)| (name, text.as_bytes())));
    let course = "#/course?own=0a1b&py=exactly-once&l=&v=1";
    let args = ["-", "--course", course, "--seeds", SEEDS];
    let output = grade(&[&args[..], &["--marks"]].concat(), &download);
    let expect = "\u{feff}name,id,workshop/exactly-once,total,notes\n\
        Ada,1,1,1,workshop/exactly-once: same program as Bo\nBo,2,1,1,workshop/exactly-once: same program as Ada\n\
        Cy,3,0,0,\"workshop/exactly-once: fails in run 1";
    let found = text(&output.stdout);
    assert!(found.starts_with(expect) && found.contains("\nDi,4,0,0,\"workshop/exactly-once: fails"), "{found}");
    assert!(found.ends_with("\nEd,5,0,0,workshop/exactly-once: The program is not plain text.\n"), "{found}");
    assert_eq!(output.status.code(), Some(0));
    let stderr = text(&output.stderr);
    let language = format!("seeds {SEEDS}, language version {:08x}", python::language());
    assert!(stderr.contains(&language), "{stderr}");
    assert!(stderr.contains(": Programs that another student also handed in: 2."), "{stderr}");

    let book = "Identifier,Full name,Grade,Maximum Grade\nParticipant 1,Ada,#,10.00\nParticipant 3,Cy,#,10.00\n";
    let path = folder("programs-book", &[("a.csv", &book.replace('#', ""))]) + "/a.csv";
    let output = grade(&[&args[..], &["--into", &path]].concat(), &download);
    assert_eq!(text(&output.stdout), book.replacen('#', "10.00", 1).replace('#', ""), "Bo's program may be Cy's");
    let strangers = ["--same-student=bo=none", "--same-student=di=none", "--same-student=ed=none"];
    let output = grade(&[&args[..], &["--into", &path], &strangers].concat(), &download);
    let expect = book.replacen('#', "10.00", 1).replace('#', "0.00");
    assert_eq!(text(&output.stdout), expect);
}

#[test]
fn a_saved_program_says_whose_it_is() {
    let friends = signed_source("commit", "Ada (s101)", "(");
    let own = signed_source("commit", "Bo (s102)", &friends);
    assert_eq!(own, "# netsplit: commit\n# student: Bo (s102)\n(");
    let class = folder("signed-programs", &[("commit.py", &friends), ("commit (2).py", &own.replace('\n', "\r\n"))]);
    assert_eq!(rows(&graded(&[&class], b"").0), ["Bo (s102) workshop/commit!", "Ada (s101) workshop/commit!"]);
    let roster = folder("signed-roster", &[("a.csv", "Name,ID\nAda Roe,s101\nBo Lee,s102\nCy Wu,s103")]) + "/a.csv";
    let marks = grade(&[&class, "--marks", "--roster", &roster], b"");
    assert!(marks.status.success() && text(&marks.stderr).contains("nothing: Cy Wu"), "{}", text(&marks.stderr));
}

#[test]
fn a_failing_row_has_what_check_reports() {
    let source = format!("# netsplit: unique-ids\n{}", starter("unique-ids"));
    let failure = &check_report("unique-ids", SEEDS, source.as_bytes()).0["failure"];
    let (report, ..) = graded(&["-"], source.as_bytes());
    for key in ["property", "digest", "link"] {
        assert_eq!(report["submissions"][0][key], failure[key], "{key}");
    }
    assert_eq!(report["programs"]["from"], 100);
    let output = grade(&["-", "--seeds", SEEDS], source.as_bytes());
    let row = csv::Reader::from_reader(&output.stdout[..]).into_records().next();
    let why = row.unwrap().unwrap()[3].to_owned();
    let [property, words, link] = ["property", "why", "link"].map(|it| failure[it].as_str().unwrap());
    assert!(why.ends_with(&format!(": {property}: {words} {link}")), "{why}");
}

#[test]
fn the_assignment_is_in_the_name_or_the_first_line_and_never_guessed() {
    let mail = "From: Di <di@example.org>\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\
        Content-Disposition: attachment; filename=paxos.py\n\n(\n--b--\n";
    let class = folder(
        "programs",
        &[
            ("ada/election.py", "("),
            ("ada/raft.py", "("),
            ("bo_1234_cheap-broadcast-1.py", "("),
            ("cy.py", "\u{feff}# netsplit: commit\r\n("),
            ("di.eml", mail),
            ("ed.py", "("),
            ("fay.py", "# netsplit: later\n("),
        ],
    );
    let (report, stderr, status) = graded(&[&class], b"");
    let expect = [
        "ada workshop/election!",
        "ada workshop/raft!",
        "bo_1234 workshop/cheap-broadcast!",
        "cy workshop/commit!",
        "Di workshop/paxos!",
    ];
    assert_eq!(rows(&report), expect);
    assert_eq!(status, Some(2));
    assert!(stderr.contains("ed.py: skipped: it is not clear which assignment"), "{stderr}");
    // A first line that names another assignment outweighs the only one that is set.
    let (report, stderr, _) = graded(&[&class, "--course", "py=counter&l=&v=1"], b"");
    assert_eq!(rows(&report)[3], "cy workshop/commit!");
    assert!(stderr.contains("cy.py: its first line names `commit`"), "{stderr}");
    assert_eq!(rows(&report)[5], "ed workshop/counter!");
    assert!(stderr.contains("fay.py: skipped"), "{stderr}");
}

#[test]
fn of_a_link_only_the_source_counts() {
    let link_of = |source: &str| {
        let file = format!("# netsplit: unique-ids\n{source}");
        let report = graded(&["-"], file.as_bytes()).0;
        report["submissions"][0]["link"].as_str().unwrap().to_owned()
    };
    let (good, bad) = (link_of(&reference("unique-ids")), link_of(starter("unique-ids")));
    let homework = |lesson: &str| Homework {
        name: "Ada".to_owned(),
        lessons: vec![(
            lesson.to_owned(),
            vec![Solved { id: "unique-ids".to_owned(), link: Some(link_value(&good).to_owned()) }],
        )],
    };
    let export = file::write(&homework("workshop"));
    assert_eq!(file::read(&export), Ok(homework("workshop")));
    assert_eq!(file::read(&file::write(&homework("raft"))), Err(Refusal::Damaged));
    let list = format!(
        "Bo,workshop/unique-ids,{bad}\nCy Unique ids {good}\nDi,raft/two-terms,{good}\nEd, {good}\n\
         Fay,raft/two-terms,?run={}\n",
        solution("raft", "two-terms")
    );
    let download = zipped(&[("a.json", export.as_bytes()), ("b.txt", list.as_bytes())]);
    let (report, ..) = graded(&["-"], &download);
    let expect = [
        "Ada workshop/unique-ids",
        "Bo workshop/unique-ids!",
        "Cy workshop/unique-ids",
        "Di workshop/unique-ids!",
        "Ed workshop/unique-ids",
        "Fay raft/two-terms",
    ];
    assert_eq!(rows(&report), expect);
}

#[test]
fn the_interpreter_is_needed_only_for_code() {
    let args = ["grade", "-", "--json"];
    let without = |file: &[u8]| run_with_stdin(program().args(args).env("NETSPLIT_PYTHON", "none"), file);
    let list = format!("Ada,raft/two-terms,{}", solution("raft", "two-terms"));
    let output = without(list.as_bytes());
    assert_eq!(output.status.code(), Some(0));
    for new in ["programs", "property", "link"] {
        assert!(!text(&output.stdout).contains(&format!("\"{new}\"")), "{new}");
    }
    let download = zipped(&[("bo_raft.py", b"pass"), ("list.csv", list.as_bytes())]);
    let output = without(&download);
    let (report, stderr) = (serde_json::from_slice(&output.stdout), text(&output.stderr));
    let report: Value = report.expect(stderr);
    assert_eq!(rows(&report), ["bo workshop/raft!", "Ada raft/two-terms"]);
    let why = report["submissions"][0]["why"].as_str().unwrap();
    assert!(why.starts_with("the program was not checked: Python cannot be loaded"));
    assert!(stderr.contains(&format!("bo: {why}")), "{stderr}");
    assert!(!stderr.contains("programs were checked"), "{stderr}");
    assert_eq!(output.status.code(), Some(2));

    let args = ["grade", "-", "--marks", "--max", "10", "--course", "py=raft&l=raft:two-terms&v=1"];
    let marks = run_with_stdin(program().args(args).env("NETSPLIT_PYTHON", "none"), &download);
    let row = text(&marks.stdout).lines().last().unwrap();
    assert!(row.starts_with("bo,,,,0,") && row.contains("not checked") && row.ends_with(','), "{row}");
}

#[test]
fn a_heading_does_not_make_a_program_of_a_text() {
    let run = solution("raft", "two-terms");
    let [ada, bo] = [("Netsplit: Raft", "Ada"), ("netsplit: raft", "Bo")]
        .map(|(head, name)| format!("# {head}\n\n{name},raft/two-terms,{run}\n"));
    let download = zipped(&[
        ("ada.md", ada.as_bytes()),
        ("bo.md", bo.as_bytes()),
        ("cy.md", b"# Netsplit: Raft\n\nTo follow."),
        ("di.txt", b"# netsplit: raft\r\n("),
    ]);
    let (report, stderr, _) = graded(&["-"], &download);
    let expect = ["Ada raft/two-terms", "Bo raft/two-terms", "di workshop/raft!"];
    assert_eq!(rows(&report), expect);
    assert!(stderr.contains("cy.md: skipped"), "{stderr}");
}

#[test]
fn the_first_line_outweighs_the_name_which_counts_only_for_what_is_set() {
    let download = zipped(&[("cy/counter.py", b"# netsplit: exactly-once\n("), ("di/counter.py", b"(")]);
    for (course, of_di) in [
        ("py=exactly-once&l=&v=1", "di workshop/exactly-once!"),
        ("py=exactly-once,counter&l=&v=1", "di workshop/counter!"),
    ] {
        let (report, ..) = graded(&["-", "--course", course], &download);
        assert_eq!(rows(&report), ["cy workshop/exactly-once!", of_di]);
    }
}

#[test]
fn the_files_in_a_folder_are_one_students() {
    let good = reference("exactly-once");
    let files = [
        ("ada/node.py", ")"),
        ("ada/my_raft.py", ")"),
        ("bob/exactly-once.py", "("),
        ("bob/exactly-once (1).py", &good),
        ("bob/exactly-once-1.py", "("),
    ];
    let (class, course) = (folder("programs-owners", &files), "py=exactly-once&l=&v=1");
    let output = grade(&[&class, "--course", course, "--seeds", SEEDS, "--marks"], b"");
    let found = text(&output.stdout);
    assert!(found.contains("\nada,,0,0,\"workshop/exactly-once: fails without any fault"), "{found}");
    assert!(found.ends_with("\nbob,,1,1,\n") && found.lines().count() == 3, "{found}");
    let stderr = text(&output.stderr);
    assert_eq!(stderr.matches("a further program of bob").count(), 2, "{stderr}");
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn a_program_with_the_hash_of_another_has_its_own_verdict() {
    let [good, bad] = ["#aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", ")BD0gNeIaaaaaaaaaaaaaaaaaaaaaaaaB5qw0uSa"]
        .map(|line| format!("{line}\n{}", reference("unique-ids")));
    let hash = |source: &str| xxhash_rust::xxh64::xxh64(source.as_bytes(), 0);
    assert_eq!(hash(&good), hash(&bad));
    let download = zipped(&[("ada/unique-ids.py", good.as_bytes()), ("bo/unique-ids.py", bad.as_bytes())]);
    let expect = ["ada workshop/unique-ids", "bo workshop/unique-ids!"];
    assert_eq!(rows(&graded(&["-"], &download).0), expect);
}
