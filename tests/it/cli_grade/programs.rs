//! Programs in Python: files and links with code.

use super::given::zipped;
use super::{folder, grade, solution};
use crate::common::cli::{assert_refused, fed, program, text};
use crate::common::programs::{checked, reference, starter};
use netsplit::homework::Solved;
use netsplit::homework::file::{self, Homework, Refusal};
use netsplit::session::words::link_value;
use serde_json::Value;

const SEEDS: &str = "100..106";

/// The report on what is fed, what was said beside it, and the exit status.
fn graded(args: &[&str], fed: &[u8]) -> (Value, String, Option<i32>) {
    let output = grade(&[args, &["--json", "--seeds", SEEDS]].concat(), fed);
    let said = text(&output.stderr).to_owned();
    let report = serde_json::from_slice(&output.stdout).expect(&said);
    (report, said, output.status.code())
}

/// Each row as `name task`, with `!` behind one that is not solved.
fn rows(report: &Value) -> Vec<String> {
    let row = |row: &Value| {
        let [name, task] = ["name", "task"].map(|key| row[key].as_str().unwrap());
        format!(
            "{name} {task}{}",
            if row["solved"] == true { "" } else { "!" }
        )
    };
    report["submissions"]
        .as_array()
        .unwrap()
        .iter()
        .map(row)
        .collect()
}

#[test]
fn a_download_of_programs_fills_the_gradebook_and_copies_are_noted() {
    let good = reference("exactly-once");
    let copy = format!("# All my own work.\r\n{}", good.replace('\n', "\r\n"));
    let files = [
        ("Ada_1_assignsubmission_file/node.py", &*good),
        ("Bo_2_assignsubmission_file/mine.PY", &copy),
        (
            "Cy_3_assignsubmission_file/node.py",
            starter("exactly-once"),
        ),
        (
            "Di_4_assignsubmission_file/node.py",
            starter("exactly-once"),
        ),
        ("Ed_5_assignsubmission_file/node.py", "\0"),
    ];
    let download = zipped(&files.map(|(name, text)| (name, text.as_bytes())));
    let course = "#/course?own=0a1b&py=exactly-once&l=&v=1";
    let args = ["-", "--course", course, "--seeds", SEEDS];
    let output = grade(&[&args[..], &["--marks"]].concat(), &download);
    let expect = "\u{feff}name,id,workshop/exactly-once,total,notes\n\
        Ada,1,1,1,workshop/exactly-once: same program as Bo\nBo,2,1,1,workshop/exactly-once: same program as Ada\n\
        Cy,3,0,0,\nDi,4,0,0,\nEd,5,0,0,workshop/exactly-once: The program is not plain text.\n";
    assert_eq!(
        (text(&output.stdout), output.status.code()),
        (expect, Some(0))
    );
    let said = text(&output.stderr);
    let language = format!("seeds {SEEDS}, language version {:08x}", python::language());
    assert!(said.contains(&language), "{said}");
    assert!(
        said.contains(": Programs that another student also handed in: 2."),
        "{said}"
    );

    let book = "Identifier,Full name,Grade,Maximum Grade\nParticipant 1,Ada,#,10.00\nParticipant 3,Cy,#,10.00\n";
    let path = folder("programs-book", &[("a.csv", &book.replace('#', ""))]) + "/a.csv";
    let output = grade(&[&args[..], &["--into", &path]].concat(), &download);
    let expect = book.replacen('#', "10.00", 1).replace('#', "0.00");
    assert_eq!(text(&output.stdout), format!("\u{feff}{expect}"));
}

#[test]
fn a_failing_row_has_what_check_reports() {
    let source = format!("# netsplit: unique-ids\n{}", starter("unique-ids"));
    let failure = &checked("unique-ids", SEEDS, source.as_bytes()).0["failure"];
    let (report, ..) = graded(&["-"], source.as_bytes());
    for key in ["property", "digest", "link"] {
        assert_eq!(report["submissions"][0][key], failure[key], "{key}");
    }
    assert_eq!(report["programs"]["from"], 100);
    let output = grade(&["-", "--seeds", SEEDS], source.as_bytes());
    let row = csv::Reader::from_reader(&output.stdout[..])
        .into_records()
        .next();
    let why = row.unwrap().unwrap()[3].to_owned();
    let [property, words, link] =
        ["property", "why", "link"].map(|it| failure[it].as_str().unwrap());
    assert!(
        why.ends_with(&format!(": {property}: {words} {link}")),
        "{why}"
    );
}

#[test]
fn the_assignment_is_in_the_name_or_the_first_line_and_never_guessed() {
    let mail = "From: Di <di@example.org>\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\
        Content-Disposition: attachment; filename=paxos.py\n\n(\n--b--\n";
    let class = folder(
        "programs",
        &[
            ("ada/election.py", "# netsplit: raft\n("),
            ("ada/raft.py", "("),
            ("bo_1234_cheap-broadcast-1.py", "("),
            ("cy.py", "\u{feff}# netsplit: commit\r\n("),
            ("di.eml", mail),
            ("ed.py", "("),
            ("fay.py", "# netsplit: later\n("),
        ],
    );
    let (report, said, status) = graded(&[&class], b"");
    let found: Vec<String> = rows(&report)
        .iter()
        .map(|row| row.replace(&class, ""))
        .collect();
    let expect = [
        "/ada workshop/election!",
        "/ada workshop/raft!",
        "/bo_1234_cheap-broadcast-1.py workshop/cheap-broadcast!",
        "/cy.py workshop/commit!",
        "Di workshop/paxos!",
    ];
    assert_eq!((found, status), (expect.map(str::to_owned).into(), Some(2)));
    assert!(
        said.contains("ed.py: skipped: it is not clear which assignment"),
        "{said}"
    );
    // A first line that names another assignment outweighs the only one that is set.
    let (report, said, _) = graded(&[&class, "--course", "py=counter&l=&v=1"], b"");
    assert!(rows(&report)[5].ends_with("ed.py workshop/counter!"));
    assert!(said.contains("fay.py: skipped"), "{said}");
}

#[test]
fn of_a_link_only_the_source_counts() {
    let link_of = |source: &str| {
        let file = format!("# netsplit: unique-ids\n{source}");
        let report = graded(&["-"], file.as_bytes()).0;
        report["submissions"][0]["link"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let (good, bad) = (
        link_of(&reference("unique-ids")),
        link_of(starter("unique-ids")),
    );
    let homework = |lesson: &str| Homework {
        name: "Ada".to_owned(),
        lessons: vec![(
            lesson.to_owned(),
            vec![Solved {
                id: "unique-ids".to_owned(),
                link: Some(link_value(&good).to_owned()),
            }],
        )],
    };
    let export = file::write(&homework("workshop"));
    assert_eq!(file::read(&export), Ok(homework("workshop")));
    assert_eq!(
        file::read(&file::write(&homework("raft"))),
        Err(Refusal::Damaged)
    );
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
    let without = |file: &str| {
        fed(
            program().args(args).env("NETSPLIT_PYTHON", "none"),
            file.as_bytes(),
        )
    };
    let output = without(&format!(
        "Ada,raft/two-terms,{}",
        solution("raft", "two-terms")
    ));
    assert_eq!(output.status.code(), Some(0));
    for new in ["programs", "property", "link"] {
        assert!(
            !text(&output.stdout).contains(&format!("\"{new}\"")),
            "{new}"
        );
    }
    assert_refused(&without("# netsplit: raft"), &args, "cargo xtask workshop");
}
