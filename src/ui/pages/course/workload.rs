//! A rough estimate of the time that tasks take, from the length of their stored solutions.

use crate::homework::quiz::{QUESTIONS, is_quiz};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::session::{asked_rule, script_of};
use crate::strings::LabStrings;
use crate::ui::browser::{chunks, texts};
use crate::ui::model::route::is_level;
use std::collections::BTreeMap;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The estimate for designing a system or a rule. It is fixed, since a solution's length says nothing about its effort.
pub const DESIGN_MINUTES: u16 = 15;
/// A minute for each question of one attempt.
pub const QUIZ_MINUTES: u16 = QUESTIONS as u16;

/// How many acts the solution of each `lesson/task` has.
#[derive(Clone, Default)]
pub struct Workload(BTreeMap<String, usize>);

impl Workload {
    /// Five minutes and one for each act, to the nearest five, and at most thirty.
    pub fn minutes(&self, task: &str) -> Option<u16> {
        let (_, id) = task.split_once('/')?;
        match is_level(id) || asked_rule(id).is_some() {
            true => Some(DESIGN_MINUTES),
            false if is_quiz(id) => Some(QUIZ_MINUTES),
            false => Some((5 + (self.0.get(task)? + 2) / 5 * 5).min(30) as u16),
        }
    }

    /// How many tasks a course sets, and how long they take apart from its programs.
    pub fn summary(&self, syllabus: &Syllabus, lang: Lang) -> Option<Html> {
        let mut tasks = syllabus.rules(chunks::entry, &[]).tasks;
        let count = tasks.len();
        tasks.retain(|task| !task.starts_with(workshop::ID));
        let minutes = tasks.iter().map(|task| self.minutes(task)).sum::<Option<u16>>().filter(|sum| *sum > 0)?;
        let words = fill(LabStrings::of(lang).teach_workload, &[&count.to_string(), &minutes.to_string()]);
        Some(html! { <p data-role="workload">{ words }</p> })
    }
}

/// Fetches each lesson's stored solutions once, and returns the workload of those that have loaded so far.
#[hook]
pub fn use_workload(lessons: Vec<&'static str>) -> Workload {
    let (known, draw) = (use_mut_ref(Workload::default), use_force_update());
    let (loaded_so_far, requested) = (known.borrow().clone(), use_mut_ref(Vec::new));
    for lesson in lessons {
        if requested.borrow().contains(&lesson) {
            continue;
        }
        requested.borrow_mut().push(lesson);
        let (known, draw) = (known.clone(), draw.clone());
        spawn_local(async move {
            let runs = texts::stored_runs(lesson).await.unwrap_or_default();
            let solutions = runs.lines().filter_map(|line| line.strip_prefix("task.")?.split_once(' '));
            let acts =
                solutions.filter_map(|(task, link)| Some((format!("{lesson}/{task}"), script_of(link).ok()?.0.len())));
            known.borrow_mut().0.extend(acts);
            draw.force_update();
        });
    }
    loaded_so_far
}
