//! Checks that each task is solved by its solution, but not by its tempting wrong script or by doing nothing. Also
//! checks the lesson's stored runs.

use crate::seeds::share;
use crate::{Lack, Tested};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::entry::{Entry, StoredCheck, TaskScripts};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Params, Session, TaskView, VARIANT};

/// A default test run takes only the last seed.
const SEEDS: [u64; 5] = [u64::MAX, 2_026, 3, 2, 1];

fn open(entry: &Entry, task: &TaskScripts, seed: u64) -> Box<Session> {
    let params = Params::defaults(entry.params)
        .with_each(entry.params, task.params)
        .expect("a task is set in parameters that the lesson has");
    let mut session = (entry.open)(params, seed).expect("these parameters are allowed");
    session.set_questions(false);
    session
}

fn view(session: &Session, task: &TaskScripts) -> TaskView {
    let found = session.tasks().into_iter().find(|view| view.id == task.id);
    found.expect("a run knows the tasks of its lesson")
}

pub(super) fn play_script(entry: &Entry, task: &TaskScripts, script: &str, seed: u64) -> Box<Session> {
    let mut session = open(entry, task, seed);
    let script = parse(script, &NamesOf(&session)).unwrap_or_else(|error| panic!("{}: {error}", task.id));
    assert!(!script.acts.is_empty(), "{}: a stored script does something", task.id);
    play(&mut session, &script).unwrap_or_else(|error| panic!("{}: {error}", task.id));
    session
}

fn played(entry: &Entry, task: &TaskScripts, script: &str, seed: u64) -> TaskView {
    let mut session = play_script(entry, task, script, seed);
    let view = view(&session, task);
    if let Some(step) = view.solved {
        session.seek(step);
    }
    // What the page lists as the task's conditions agrees with its goal.
    for lang in Lang::ALL {
        let conditions = session.conditions(task.id, lang);
        assert!(!conditions.iter().any(|line| line.words.contains('{')), "a value is missing in {conditions:?}");
        let are_met = conditions.iter().all(|condition| condition.is_met);
        assert!(
            conditions.is_empty() || are_met == view.solved.is_some(),
            "{}, seed {seed}: {view:?}, but {conditions:?}",
            task.id
        );
    }
    view
}

fn for_each_task_and_seed(entry: &Entry, check: impl Fn(&Entry, &TaskScripts, u64)) {
    let tasks = (entry.task_scripts)();
    assert!(!tasks.is_empty(), "{} has no tasks", entry.about.id);
    for task in &tasks {
        for seed in share(SEEDS.into()) {
            check(entry, task, seed);
        }
    }
}

pub fn the_solution_solves(entry: &Tested) {
    for_each_task_and_seed(entry, |entry, task, seed| {
        let view = played(entry, task, task.solution, seed);
        assert!(view.solved.is_some(), "{} is not solved, seed {seed}", task.id);
    });
}

pub fn the_tempting_wrong_move_does_not(entry: &Tested) {
    for_each_task_and_seed(entry, |entry, task, seed| {
        let view = played(entry, task, task.tempting, seed);
        assert_eq!(view.solved, None, "{} is fooled, seed {seed}", task.id);
    });
}

pub fn doing_nothing_does_not(entry: &Tested) {
    for_each_task_and_seed(entry, |entry, task, seed| {
        let mut session = open(entry, task, seed);
        session.advance(Micros::from_s(15), u32::MAX);
        assert_eq!(view(&session, task).solved, None, "{} solves itself, seed {seed}", task.id);
    });
}

/// The solution of a task that is set in a broken variant, played on the correct protocol.
pub fn the_solution_in_other_parameters_does_not_count(entry: &Tested) {
    let is_broken = |(key, value): &(&str, i64)| *key == VARIANT && *value != 0;
    let mut tasks = (entry.task_scripts)();
    tasks.retain(|task| task.params.iter().any(is_broken));
    entry.assert_has(Lack::VariantTasks, !tasks.is_empty());
    for task in tasks {
        let params = Params::defaults(entry.params).with_each(entry.params, task.params);
        let params = params.and_then(|params| params.with(entry.params, VARIANT, 0));
        let session = params.and_then(|params| (entry.open)(params, 1));
        let mut session = session.expect("every lesson has its correct protocol");
        let script = parse(task.solution, &NamesOf(&session)).expect("it is well formed");
        // The correct protocol takes other steps, so it may refuse a later act.
        let _ = play(&mut session, &script);
        let view = view(&session, &task);
        assert!(!view.fits && view.solved.is_none(), "{}", task.id);
    }
}

/// Each stored run must show its effect, and its control run must not.
pub fn every_stored_run_shows_what_it_is_stored_for(entry: &Tested) {
    let stored = entry.stored_runs();
    assert!(stored.iter().any(|run| run.name.starts_with("mistake.")));
    let inconclusive = stored.iter().filter(|run| run.control_shows);
    let inconclusive: Vec<&str> = inconclusive.map(|run| &*run.name).collect();
    assert!(inconclusive.is_empty(), "their controls show it too: {inconclusive:?}");
    for checked in stored {
        let name = &checked.name;
        assert!(checked.shows, "{name} does not show it");
        let mut run = (entry.open_link)(&checked.link).expect("a stored run opens");
        run.seek_time(Micros::ZERO);
        assert_eq!(run.status().now, Micros::ZERO);
        assert!(run.status().in_past, "{name}: what is to come is known");
    }
}

/// The page opens stored runs by the links in these files.
pub fn the_links_of_stored_runs_are_those_in_the_file(entry: &Tested) {
    let line = |run: &StoredCheck| format!("{} {}\n", run.name, run.link);
    entry.compare("runs.txt", &entry.stored_runs().iter().map(line).collect::<String>());
}

pub fn every_mistake_is_refuted_in_the_prose(entry: &Tested) {
    for lang in engine::i18n::Lang::ALL {
        for (section, ..) in entry.prose(lang) {
            if section.starts_with("mistake.") {
                assert!(entry.stored_runs().iter().any(|run| run.name == *section), "{section} has no run");
            }
        }
    }
}
