//! How long 15,000 submissions take: `cargo bench --bench grade`.
//!
//! The promise is at most 15 s and 100 MB on two cores. They are the stored solutions of every lesson,
//! again and again, as a class sends them. Then a gradebook is filled for 300 and for 3,000 students, with a roster that
//! shares only their names with it. That should take about ten times as long. Last, 6,000 students of whom a tenth slip,
//! or with another class's roster, should take at most twice as long as a clean class.

use netsplit::lessons;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

const SUBMISSIONS: usize = 15_000;

fn main() {
    let solutions = lessons::all().iter().flat_map(|entry| {
        let runs = (entry.stored)().into_iter();
        runs.filter_map(|run| {
            let task = run.name.strip_prefix("task.")?;
            Some(format!("{}/{task},{}", entry.about.id, run.link))
        })
    });
    let solutions: Vec<String> = solutions.collect();
    let line = |(number, solution): (usize, &String)| format!("student {number},{solution}\n");
    let file: String = (0..SUBMISSIONS).zip(solutions.iter().cycle()).map(line).collect();
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("submissions.csv");
    fs::write(&path, file).expect("the target folder takes files");
    let from = Instant::now();
    let output =
        Command::new(env!("CARGO_BIN_EXE_netsplit")).arg("grade").arg(&path).output().expect("the program starts");
    let seconds = from.elapsed().as_secs_f64();
    let rows = String::from_utf8_lossy(&output.stdout);
    let solved = rows.lines().filter(|row| row.contains(",yes,")).count();
    assert_eq!(solved, SUBMISSIONS, "every solution solves its task");
    println!("{SUBMISSIONS} submissions of {} tasks graded in {seconds:.1} s", solutions.len());
    let [small, large] = [300, 3_000].map(|students| seconds_to_fill_gradebook(students, &solutions[0]));
    println!("3,000 students take {:.1} times as long as 300", large / small);
    let classes = [Class::Clean, Class::Slipping, Class::Unlisted];
    let [clean, slipping, unlisted] = classes.map(|class| seconds_to_grade_class(class, &solutions[0]));
    println!("6,000 students take {clean:.2} s, and {:.2} times as long if a tenth slip", slipping / clean);
    println!("with another class's roster they take {:.2} times as long", unlisted / clean);
}

/// The seconds that `netsplit grade --into` takes for a class of this size.
fn seconds_to_fill_gradebook(students: usize, solution: &str) -> f64 {
    // Writes a CSV file with a row for each student, whose number replaces `#`.
    let file = |name: &str, head: &str, row: &str| {
        let rows = (10_000..10_000 + students).map(|number| row.replace('#', &number.to_string()) + "\n");
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::write(&path, format!("{head}\n{}", rows.collect::<String>())).expect("the target folder takes files");
        path
    };
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.arg("grade").arg(file("work.csv", "name,task,link", &format!("Ada # (s#),{solution}")));
    command.arg("--into").arg(file(
        "book.csv",
        "Identifier,Full name,Grade,Maximum grade",
        "Participant #,Ada #,,10.00",
    ));
    command.arg("--roster").arg(file("roster.csv", "name,student id", "Ada #,s#"));
    let task = solution.split(',').next().unwrap_or_default();
    command.arg(format!("--course=l={}&v=1", task.replace('/', ":")));
    let from = Instant::now();
    assert!(command.output().expect("the program starts").status.success());
    from.elapsed().as_secs_f64()
}

#[derive(Copy, Clone, PartialEq)]
enum Class {
    Clean,
    /// Every tenth student types a nickname or a wrong ID.
    Slipping,
    /// The roster is that of another class.
    Unlisted,
}

/// The seconds that the marks of 6,000 students take.
fn seconds_to_grade_class(class: Class, solution: &str) -> f64 {
    const STUDENTS: usize = 6_000;
    const FIRST_ID: usize = 20_270_000;
    let word = |number: usize| {
        String::from_iter(
            [number / 49, number / 7, number % 7].map(|it| ["ka", "lo", "mi", "ne", "ru", "sa", "to"][it % 7]),
        )
    };
    let (mut roster, mut work) = (String::from("name,student id\n"), String::new());
    for student in 0..STUDENTS {
        let (name, id) = (format!("{} {}n", word(student % 47), word(student / 47)), FIRST_ID + student);
        let signature = match (class == Class::Slipping && student % 10 == 0).then_some(student / 10 % 3) {
            None if class == Class::Unlisted => format!("{name}a ({})", id + 100_000),
            None => format!("{name} ({id})"),
            Some(0) => format!("Kit {}n ({id})", word(student / 47)),
            Some(1) => format!("{name} ({})", id + 1),
            Some(_) => format!("{name} ({})", id + 100_000),
        };
        roster += &format!("{name},{id}\n");
        work += &format!("{signature},{solution}\n");
    }
    let [roster, work] = [("class.csv", roster), ("lines.txt", work)].map(|(name, text)| {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::write(&path, text).expect("the target folder takes files");
        path
    });
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.arg("grade").arg(work).arg("--roster").arg(roster).args(["--marks", "--count-site-runs"]);
    let from = Instant::now();
    let output = command.output().expect("the program starts");
    let seconds = from.elapsed().as_secs_f64();
    let messages = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.success(), class == Class::Clean, "{messages}");
    assert!(messages.lines().count() < 40, "{messages}");
    seconds
}
