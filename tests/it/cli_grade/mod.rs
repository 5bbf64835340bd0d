//! `netsplit grade`: its rows for lists of links and for exported homework, and the helpers of the modules below.

mod classes;
mod clues;
mod downloads;
mod folders;
mod given;
mod guesses;
mod lists;
mod marks;
mod open;
mod programs;
mod question;
mod quirks;
mod quizzes;
mod rosters;
mod unread;
mod whose;

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use netsplit::homework::Solved;
use netsplit::homework::course::{Course, Part};
use netsplit::homework::file::{self, Homework};
use netsplit::lessons;
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Output;

// The columns of the result.
const NAME: usize = 0;
const SOLVED: usize = 2;
const WHY: usize = 3;
const STEPS: usize = 4;
const FAULTS: usize = 5;
const DIGEST: usize = 6;

fn grade(args: &[&str], submissions: &[u8]) -> Output {
    run_with_stdin(program().arg("grade").args(args), submissions)
}

/// The lines of standard error, except the counts of files read and of the site's own runs.
fn warnings(output: &Output) -> Vec<&str> {
    let lines = text(&output.stderr).lines();
    lines.filter(|line| !line.contains("the site's own") && !line.contains("Files read: ")).collect()
}

/// Grades a list. Returns the cells of each row of the result, without the header.
fn rows(submissions: &str) -> Vec<Vec<String>> {
    let output = grade(&["-"], submissions.as_bytes());
    assert_eq!(warnings(&output), [""; 0]);
    assert_eq!(output.status.code(), Some(0));
    let mut reader = csv::Reader::from_reader(&output.stdout[..]);
    let heads: Vec<String> = reader.headers().expect("a row of heads").iter().map(str::to_owned).collect();
    assert_eq!(heads, ["name", "task", "solved", "why", "steps", "faults", "digest"]);
    let cells = |record: csv::StringRecord| record.iter().map(str::to_owned).collect();
    reader.records().map(|record| cells(record.expect("CSV"))).collect()
}

/// The stored solution of a task: its link.
fn solution(lesson: &str, task: &str) -> String {
    let entry = lessons::find(lesson).expect("the lesson is there");
    let run =
        (entry.stored)().into_iter().find(|run| run.name == format!("task.{task}")).expect("the task has a solution");
    assert!(run.shows);
    run.link
}

#[test]
fn every_stored_solution_solves_its_task() {
    let mut submissions = String::new();
    let mut expected = 0;
    for entry in lessons::all() {
        let id = entry.about.id;
        for run in (entry.stored)() {
            if let Some(task) = run.name.strip_prefix("task.") {
                submissions += &format!("{id},{id}/{task},#/lesson/{id}?run={}\n", run.link);
                expected += 1;
            }
        }
    }
    let rows = rows(&submissions);
    assert_eq!(rows.len(), expected);
    assert!(expected >= 15, "five lessons have three tasks each");
    for row in rows {
        assert_eq!(row[SOLVED], "yes", "{row:?}");
        assert!(row[STEPS].parse::<u32>().expect("steps") > 0);
        assert_eq!(row[DIGEST].len(), 16, "a digest");
    }
}

#[test]
fn what_solves_nothing_or_can_not_be_graded_is_a_row_with_its_reason() {
    let good = solution("raft", "two-terms");
    let broken = solution("raft", "break-vote");
    let long = "1.".to_owned() + &"A".repeat(200_000);
    let mut damaged = good.clone();
    damaged.replace_range(6..7, if &good[6..7] == "x" { "y" } else { "x" });
    let foreign = format!("{}{}", u32::MAX, &good[1..]);
    let cases = [
        ("a", "two-leaders", &*good, "does not do what the task asks"),
        ("b", "two-terms", &broken, "variant=none, the run in vote-not-persisted"),
        ("c", "two-termz", &good, "did you mean `two-terms`?"),
        ("d", "paxos/two-terms", &good, "the link is of lesson `raft`, the task of `paxos`"),
        ("e", "two-terms", &damaged, "damaged"),
        ("f", "two-terms", &foreign, "of engine 4294967295"),
        ("g", "two-terms", &long, "too long"),
        ("h", "two-terms", "", "there is no link"),
        ("i", "two-terms", "https://example.org/", "damaged"),
        ("j", "", &good, "no task ``"),
    ];
    let line = |(name, task, link, _): &(&str, &str, &str, &str)| format!("{name},{task},{link}\n");
    let submissions: String = cases.iter().map(line).collect();
    let rows = rows(&(submissions + "k,two-terms\n"));
    for (row, (name, task, _, why)) in rows.iter().zip(&cases) {
        assert_eq!(row[..3], [*name, *task, "no"], "{row:?}");
        assert!(row[WHY].contains(why), "{row:?}");
    }
    assert_eq!(rows.len(), cases.len() + 1, "a short row is graded too");
    assert!(rows[cases.len()][WHY].contains("there is no link"));
}

#[test]
fn columns_are_found_by_their_names_and_names_may_have_anything() {
    let link = solution("raft", "two-terms");
    let submissions = format!("\u{feff}Link,Group,Name,Task\n{link},1,\"李, \"\"明\"\"\",two-terms\n\n");
    let rows = rows(&submissions);
    assert_eq!(rows.len(), 1);
    assert_eq!(rows[0][..3], ["李, \"明\"", "two-terms", "yes"]);
}

/// Names, and whether they solved their task.
fn solved(submissions: &str) -> Vec<[String; 2]> {
    let pair = |row: Vec<String>| [row[NAME].clone(), row[SOLVED].clone()];
    rows(submissions).into_iter().map(pair).collect()
}

#[test]
fn a_stray_quote_costs_no_row_and_moves_no_link() {
    // Each row has a run of its own, and one or two quotes stand anywhere between the cells.
    let links = [5, 6, 7, 8].map(marks::run);
    let cells =
        Vec::from_iter(["a", "b", "c", "d"].iter().zip(&links).flat_map(|(name, link)| [name, "two-terms", link]));
    let file = |opened: usize, closed: Option<usize>| {
        let cell = |(at, cell): (usize, &&str)| {
            let [open, close] = [at == opened, Some(at) == closed].map(|is_there| if is_there { "\"" } else { "" });
            format!("{open}{cell}{close}{}", if at % 3 == 2 { '\n' } else { ',' })
        };
        cells.iter().enumerate().map(cell).collect::<String>()
    };
    let clean = rows(&file(usize::MAX, None));
    for opened in 0..6 {
        for closed in [None, Some(6), Some(7), Some(8)] {
            for header in ["", "name,task,link\n"] {
                let file = header.to_owned() + &file(opened, closed);
                let found = Vec::from_iter(rows(&file).into_iter().map(|row| (row[NAME].clone(), row[DIGEST].clone())));
                assert_eq!(
                    found,
                    Vec::from_iter(clean.iter().map(|row| (row[NAME].clone(), row[DIGEST].clone()))),
                    "{file}"
                );
            }
        }
    }
    let link = &links[0];
    assert_eq!(solved(&format!("\"a\nb\",two-terms,{link}\nc,two-terms,{link}")), [["a\nb", "yes"], ["c", "yes"]]);
}

#[test]
fn other_separators_are_read() {
    let link = solution("raft", "two-terms");
    for file in [
        format!("Task;NAME;link\ntwo-terms;\"a;b\";{link}\n"),
        format!("姓名\t任务\t链接\r\na;b\ttwo-terms\t{link}\r\n"),
        format!("a;b,two-terms,{link}\n"),
    ] {
        assert_eq!(solved(&file), [["a;b", "yes"]], "{file}");
    }
}

#[test]
fn the_run_is_that_of_the_link() {
    let link = solution("raft", "lost-entry");
    let row = &rows(&format!("a,lost-entry,{link}\n"))[0];
    assert_eq!(row[FAULTS], "fire 2; heal 1; latency 1; partition 1");
    let run = run_with_stdin(program().args(["run", "raft", "--link", &link, "--json"]), b"");
    let json: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    assert_eq!(json["digest"], row[DIGEST].as_str());
}

/// Creates a temporary folder with these files, and returns its path. Each test needs its own `name`.
fn folder(name: &str, files: &[(&str, &str)]) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    // An earlier test run may have left the folder behind.
    let _ = fs::remove_dir_all(&folder);
    for (file, text) in files {
        let path = folder.join(file);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder");
        fs::write(path, text).expect("a file");
    }
    folder.to_string_lossy().into_owned()
}

/// The homework file that the page exports for a student who solved one task of Raft.
fn export(name: &str, task: &str, link: Option<&str>) -> String {
    let solved = Solved { id: task.to_owned(), link: link.map(str::to_owned) };
    file::write(&Homework { name: name.to_owned(), lessons: vec![("raft".to_owned(), vec![solved])] })
}

#[test]
fn folders_of_exports_and_of_lines_are_read() {
    let link = solution("raft", "two-terms");
    let line = format!("Cleo,raft/two-terms,#/lesson/raft?run={link}\n");
    let class = folder(
        "class",
        &[
            ("ada/homework.json", &export("Ada", "two-terms", Some(&link))),
            ("bob/homework.json", &export("", "lost-entry", Some(&link))),
            ("cleo.txt", &line),
            (".hidden", "nothing"),
        ],
    );
    let more = folder("more", &[("a.csv", &line.replace("Cleo", "Dan"))]);
    let output = grade(&[&class, &format!("{more}/a.csv"), "--json"], b"");
    assert_eq!(warnings(&output), [""; 0]);
    assert_eq!(output.status.code(), Some(0));
    let json: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let rows = json["submissions"].as_array().expect("rows");
    let rows = rows.iter().map(|row| (row["name"].as_str(), row["solved"].as_bool()));
    let nameless = format!("{class}/bob/homework.json");
    let expect = [("Ada", true), (&*nameless, false), ("Cleo", true), ("Dan", true)];
    let expect = expect.map(|(name, solved)| (Some(name), Some(solved)));
    assert_eq!(rows.collect::<Vec<_>>(), expect);
}

#[test]
fn a_file_without_links_is_warned_of_and_costs_the_others_nothing() {
    let link = solution("raft", "two-terms");
    let good = format!("Ada,two-terms,{link}\n");
    let class = folder(
        "linkless",
        &[
            ("a.csv", &good),
            ("b.csv", "Bob,two-terms,\nBo,two-terms,done\n"),
            ("c.json", "{\"steps\": 1}"),
            ("d.json", &export("Dan", "two-terms", None)),
        ],
    );
    let output = grade(&[&class, "--json"], b"");
    let json: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!((&json["solved"], json["submissions"].as_array().map(Vec::len)), (&1.into(), Some(4)));
    let warnings = warnings(&output);
    assert_eq!(warnings.len(), 3, "{warnings:?}");
    for (file, why) in [
        ("b.csv", "no row has a link to a run"),
        ("c.json", "it is JSON, but no homework"),
        ("d.json", "no row has a link to a run"),
    ] {
        assert!(warnings.iter().any(|line| line.contains(file) && line.contains(why)), "{file}: {warnings:?}");
    }
    assert_eq!(output.status.code(), Some(2));
    let empty = folder("empty", &[(".hidden", "")]);
    assert_refused(&grade(&[&empty], b""), &[&empty], "has no files");
}

#[test]
fn a_file_that_can_not_be_read_is_one_line_that_says_what_to_do() {
    let output = grade(&["no-such-file.csv"], b"");
    assert_refused(&output, &["no-such-file.csv"], "name a CSV file with the columns name, task, link");
    let empty = grade(&["-", "--json"], b"");
    let json: Value = serde_json::from_slice(&empty.stdout).expect("JSON");
    assert_eq!(json["submissions"], Value::Array(vec![]));
}

#[test]
fn a_course_can_set_a_build_task_and_its_proof_is_graded() {
    let course = Course::read("l=raft:build-vote&v=1").expect("it is a course");
    let part = Part::of(&course.query(), "raft").expect("the course has the lesson");
    let mut tasks = (lessons::find("raft").expect("the lesson is there").tasks)();
    tasks.retain(|task| part.has_task(task));
    assert_eq!(tasks, ["build-vote"]);
    for (built, solved) in [("build-vote", "yes"), ("build-accept", "no")] {
        let line = format!("Ada,raft/{},{}\n", tasks[0], solution("raft", built));
        assert_eq!(rows(&line)[0][SOLVED], solved, "{built}");
    }
}
