//! The files of a made-up class, as the teacher gets them.

use super::made_up::{Channel, Class, Lines, Person, TASKS};
use crate::cli_grade::given::zipped;
use crate::cli_grade::solution;
use netsplit::homework::seat::{Seat, signed};
use netsplit::homework::{csv, submission};
use netsplit::lessons;
use netsplit::session::STEPS_MAX;
use netsplit::sim::Micros;
use std::collections::BTreeMap;
use std::sync::Mutex;

pub const LESSON: &str = "broadcast";
pub const TASK_IDS: [&str; TASKS] = ["stuck", "left-out"];
pub const KEY: &str = "0a1b";

/// A run that solves a task with the acts of the site's solution, and with this seed or one of the next.
fn solve(task: &'static str, first_seed: u64) -> String {
    static MADE: Mutex<BTreeMap<(&str, u64), String>> = Mutex::new(BTreeMap::new());
    let entry = lessons::find(LESSON).unwrap();
    let make = || {
        let stored = (entry.open_link)(&solution(LESSON, task)).unwrap();
        let with_seed = |seed| {
            let mut run = (entry.open)(stored.params().clone(), seed).unwrap();
            run.set_questions(false);
            for act in stored.script().0 {
                run.advance(act.at, STEPS_MAX);
                run.inject(act.input).unwrap();
            }
            run.advance(Micros::from_s(2), STEPS_MAX);
            run.tasks().iter().any(|it| it.id == task && it.solved.is_some()).then(|| run.link().unwrap())
        };
        (first_seed..first_seed + SEEDS_EACH).find_map(with_seed).expect("one of these seeds solves the task")
    };
    MADE.lock().unwrap().entry((task, first_seed)).or_insert_with(make).clone()
}

/// How many seeds each person of a class may try, so that two with one ID still make different runs.
const SEEDS_EACH: u64 = 16;

fn signature(class: &Class, lines: &Lines) -> String {
    match &lines.id {
        Some(id) if class.has_ids_in_names => format!("{} {id}", lines.name),
        Some(id) => signed(&lines.name, id),
        None => lines.name.clone(),
    }
}

/// What the dialog *Hand in* gives.
fn text(class: &Class, lines: &Lines) -> String {
    let like = lines.maker as u64 * SEEDS_EACH;
    let seed = if class.has_own_seeds { Seat::of(KEY, &lines.seeds_id).seed(like) } else { 1_000 + like };
    let line = |task| {
        let address = format!("https://example.org/#/lesson/{LESSON}?run={}", solve(task, seed));
        submission(&signature(class, lines), LESSON, task, &address) + "\n"
    };
    TASK_IDS.into_iter().zip(lines.tasks).filter(|(_, is_solved)| *is_solved).map(|(task, _)| line(task)).collect()
}

/// Where a platform or the teacher puts a person's file.
fn path(class: &Class, person: &Person, lines: &Lines) -> String {
    let words = signature(class, lines).replace(|it: char| it.is_ascii() && !it.is_ascii_alphanumeric(), " ");
    let file = format!("netsplit-{}.txt", Vec::from_iter(words.split_whitespace()).join("-"));
    let Person { first_name, last_name, id, number, .. } = person;
    let name = person.name();
    match (class.channel, person.group) {
        (Channel::Moodle, Some(group)) => format!("{group}_{}_assignsubmission_file/{file}", number + 1),
        (Channel::Moodle, None) => format!("{name}_{number}_assignsubmission_file/{file}"),
        (Channel::Canvas, _) => {
            let letters = format!("{last_name}{first_name}").to_lowercase().replace(|it: char| !it.is_alphabetic(), "");
            format!("{letters}_{number}_9{number}_{file}")
        }
        (Channel::Blackboard, _) => format!("Week 1_{id}_attempt_2027-03-02-09-15-00_{file}"),
        (Channel::Brightspace, _) => format!("{number}-2557369 - {name} - Mar 2, 2027 926 PM/{file}"),
        (Channel::Teams, _) => format!("Submitted files/{name}/Week 1/Version {}/{file}", number % 100),
        (Channel::Sakai, _) => format!("{last_name}, {first_name}({id})/Submission attachment(s)/{file}"),
        (_, Some(group)) => format!("{group}/{file}"),
        // A browser numbers files that have one name.
        _ => file.replace(".txt", &format!(" ({}).txt", number % 100)),
    }
}

/// One file with all the work.
pub struct Download {
    pub bytes: Vec<u8>,
    /// By the path of each file that has lines, the person who handed in each line.
    pub senders: BTreeMap<String, Vec<usize>>,
}

pub const DOWNLOAD: &str = "download";

pub fn download(class: &Class) -> Download {
    let (mut files, mut senders) = (BTreeMap::<String, String>::new(), BTreeMap::<String, Vec<usize>>::new());
    let is_one_text = matches!(class.channel, Channel::Pasted | Channel::Form);
    if class.channel == Channel::Form {
        files.insert(DOWNLOAD.to_owned(), "Timestamp,Name,Student ID,Your lines\n".to_owned());
    }
    for (at, person) in class.people.iter().enumerate() {
        let Some(lines) = &person.lines else { continue };
        let (mut text, path) = (text(class, lines), path(class, person, lines));
        let full_path = if is_one_text { DOWNLOAD.to_owned() } else { format!("{DOWNLOAD}/{path}") };
        senders.entry(full_path).or_default().extend(text.lines().map(|_| at));
        if class.channel == Channel::Form {
            let id = person.typed_id.as_deref().unwrap_or_default();
            text = csv(["2027-03-02 09:15", &person.typed_name, id, text.trim()]) + "\n";
        }
        if class.channel == Channel::Blackboard {
            let receipt = format!("Name: {} ({})\nAssignment: Week 1\n", person.name(), person.id);
            files.insert(format!("Week 1_{}_attempt_2027-03-02-09-15-00.txt", person.id), receipt);
        }
        *files.entry(if is_one_text { DOWNLOAD.to_owned() } else { path }).or_default() += &text;
    }
    let bytes = match is_one_text {
        true => files[DOWNLOAD].clone().into_bytes(),
        false => zipped(&Vec::from_iter(files.iter().map(|(path, text)| (&**path, text.as_bytes())))),
    };
    Download { bytes, senders }
}
