//! The step at which each task is solved in recorded runs. Marks depend on it, so a lesson's `solved.txt` only grows.
//!
//! | row | holds |
//! | --- | --- |
//! | `run LINK TASK=STEP …` | a task's script or a released link, with each task that has its settings |
//! | `varied LINK TASK STEP …` | the random variations of a task's script, one for each seed from 0 |
//!
//! The step `-` means that the task is not solved. Wholly random runs would solve almost none, whereas some variations
//! of a solution still solve the task, and others narrowly fail.

use super::released::{is_released, released_runs};
use super::tasks::play_script;
use crate::Tested;
use crate::seeds::sample;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, Random};
use kit::session::Session;

/// The variations of each script that a full test run plays. `NETSPLIT_SWEEP` plays all recorded ones.
const VARIATIONS: u64 = 3;
/// The variations of each script that are recorded.
const VARIATIONS_RECORDED: u64 = 100;
/// A variation may take twice the steps of its script, plus this number.
const STEPS_EXTRA: u32 = 500;

pub fn tasks_are_solved_at_their_recorded_steps(entry: &Tested) {
    if is_released(entry) && std::env::var_os("NETSPLIT_FREEZE").is_some() {
        append_missing_rows(entry);
    }
    let rows = entry.rows("solved.txt");
    assert_eq!(rows.is_empty(), !is_released(entry), "a released lesson has solved.txt");
    for row in &rows {
        let words: Vec<&str> = row.split(' ').collect();
        let run = (entry.open_link)(words[1]).unwrap_or_else(|error| panic!("{row}: {error:?}"));
        match words[..] {
            ["run", link, ref tasks @ ..] => {
                for (task, step) in tasks.iter().map(|it| it.split_once('=').expect("a task has its step")) {
                    assert_eq!(solved_at(&run, task), step, "{task} in {link}");
                }
            }
            ["varied", _, task, ref steps @ ..] => {
                for (seed, step) in (0..sample(VARIATIONS)).zip(steps) {
                    let mut was_lost = false;
                    let varied = varied(entry, &run, seed, &mut |run| was_lost = check_conditions(run, task, was_lost));
                    assert_eq!(solved_at(&varied, task), *step, "{task} in {:?}", varied.link());
                }
            }
            _ => panic!("solved.txt: {row}"),
        }
    }
}

/// For a release: adds the tasks' scripts in the newest edition, and the released solutions that have no row yet.
fn append_missing_rows(entry: &Tested) {
    let path = entry.folder().join("released/solved.txt");
    let mut text = std::fs::read_to_string(&path).unwrap_or_default();
    let has_row = |text: &str, kind: &str, link: &str| text.contains(&format!("{kind} {link} "));
    let add_run = |text: &mut String, link: &str| {
        if !has_row(text, "run", link) {
            let run = (entry.open_link)(link).unwrap();
            let tasks = run.tasks().into_iter().filter(|task| task.fits);
            let steps = String::from_iter(tasks.map(|task| format!(" {}={}", task.id, solved_at(&run, task.id))));
            *text += &format!("run {link}{steps}\n");
        }
    };
    for task in (entry.task_scripts)() {
        for script in [task.solution, task.tempting] {
            let link = play_script(entry, &task, script, 1).link().unwrap();
            add_run(&mut text, &link);
            if !has_row(&text, "varied", &link) {
                let run = (entry.open_link)(&link).unwrap();
                let step = |seed| solved_at(&varied(entry, &run, seed, &mut |_| ()), task.id);
                let steps = Vec::from_iter((0..VARIATIONS_RECORDED).map(step));
                text += &format!("varied {link} {} {}\n", task.id, steps.join(" "));
            }
        }
    }
    for run in released_runs(entry).iter().filter(|run| run.name.starts_with("task.")) {
        add_run(&mut text, &run.link);
    }
    std::fs::write(path, text).unwrap();
}

fn solved_at(run: &Session, id: &str) -> String {
    let task = run.tasks().into_iter().find(|task| task.id == id && task.fits);
    let task = task.unwrap_or_else(|| panic!("the run no longer counts for {id}"));
    task.solved.map_or_else(|| "-".to_owned(), |step| step.to_string())
}

/// Asserts that a task has an unmet condition exactly while it is unsolved, and that once it is lost (no longer
/// solvable) it stays lost. Returns whether it is lost.
fn check_conditions(run: &Session, task: &str, was_lost: bool) -> bool {
    let lines = run.conditions(task, Lang::En);
    let is_lost = lines.iter().any(|line| line.is_lost);
    let is_open = lines.iter().any(|line| !line.is_met);
    assert_eq!(is_open, solved_at(run, task) == "-", "{task}: {lines:?} in {:?}", run.link());
    assert!(is_lost || !was_lost, "{task} was called lost before {lines:?} in {:?}", run.link());
    is_lost
}

/// The run with one to three changes to its acts, and half as long again. `solved.txt` depends on these draws.
/// `visit` sees it before and after each act, and at its end.
fn varied(entry: &Tested, original: &Session, seed: u64, visit: &mut dyn FnMut(&Session)) -> Box<Session> {
    let (mut random, end) = (Random::stream(seed, original.digest()), original.status());
    let mut acts: Vec<(Micros, Input)> = original.script().0.into_iter().map(|act| (act.at, act.input)).collect();
    for _ in 0..=random.below(3) {
        change(&mut acts, original, &mut random);
    }
    acts.sort_by_key(|(at, _)| *at);
    // Two variations in three also get another seed for their world.
    let mut run = (entry.open)(original.params().clone(), original.seed() + seed % 3).expect("its link has opened");
    // The recorded variations stand for links of release 0.1.9 and earlier.
    assert!(run.keep_old_timers());
    run.set_questions(false);
    run.set_violation_stops(false);
    let steps_left = |run: &Session| (2 * end.step + STEPS_EXTRA).saturating_sub(run.status().step);
    for (at, input) in acts {
        run.advance(at, steps_left(&run));
        visit(&run);
        // A change may have made it impossible.
        let _ = run.inject(input);
        visit(&run);
    }
    run.advance(end.now + Micros(end.now.0 / 2), steps_left(&run));
    visit(&run);
    run
}

/// Leaves an act out, moves or repeats one, or adds a fault, which is mostly cured later.
fn change(acts: &mut Vec<(Micros, Input)>, original: &Session, random: &mut Random) {
    let (nodes, end) = (original.nodes(), original.status().now);
    let index = random.below(acts.len().max(1) as u64) as usize;
    let [one, other] = [(); 2].map(|()| nodes[random.below(nodes.len() as u64) as usize].0);
    let at = random.span(Micros::ZERO, end);
    // From the whole run's length down to 1/128 of it.
    let duration = Micros(end.0 >> random.below(8));
    let fault_and_cure = |fault, cure| [(at, Input::node(one, fault)), (at + duration, Input::node(one, cure))];
    match (random.below(10), acts.get(index).cloned()) {
        (0 | 1, Some(_)) => drop(acts.remove(index)),
        (2, Some(_)) => acts[index].0 = at,
        (3, Some(_)) => acts[index].0 += duration,
        (4, Some((_, input))) => acts.push((at, input)),
        (5, _) => acts.extend(fault_and_cure(NodeFault::Pause, NodeFault::Resume)),
        (6, _) => acts.extend(fault_and_cure(NodeFault::Crash, NodeFault::RestartWiped)),
        (7, _) => acts.extend(fault_and_cure(NodeFault::Slow(duration), NodeFault::Slow(Micros::ZERO))),
        (8, _) => acts.extend([(at, Input::Cut(one, other)), (at + duration, Input::Heal(one, other))]),
        _ => acts.extend(fault_and_cure(NodeFault::Crash, NodeFault::Restart)),
    }
}
