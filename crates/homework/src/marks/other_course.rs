//! Hand-ins that may belong to another course than the one that is graded.

use super::seeds::Seeds;
use super::{Mark, Marks, Rules};
use crate::replay::check::Checked;
use engine::i18n::{Lang, say};
use std::collections::BTreeSet;

/// The most tasks that one message names.
const TASKS_NAMED: usize = 6;

/// How a hand-in differs from what the course asks for.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(crate) enum Misfit {
    /// The course does not set its task.
    Task,
    /// Its seed is not one that the course gives to any known ID.
    Seed,
}

impl Rules {
    /// Whether a hand-in could be graded, but is for a task that was not set.
    pub(super) fn leaves_out(&self, hand_in: &Checked) -> bool {
        let task = hand_in.task.as_ref().filter(|_| hand_in.link.is_some() || hand_in.is_program);
        !self.tasks.is_empty() && task.is_some_and(|task| !self.tasks.contains(task))
    }
}

fn task_list(tasks: &BTreeSet<String>, lang: Lang) -> String {
    let more = (tasks.len() > TASKS_NAMED).then_some("…");
    Vec::from_iter(tasks.iter().take(TASKS_NAMED).map(String::as_str).chain(more)).join(lang.pick(", ", "、"))
}

impl Mark {
    /// Notes the tasks that were handed in but not `set`. Beside full marks, such tasks are only extra work.
    pub(super) fn note_unset_tasks(&mut self, set: &[String], lang: Lang) {
        if (self.total as usize) < set.len().max(1) && !self.unset_tasks.is_empty() {
            let tasks = task_list(&self.unset_tasks, lang);
            self.notes.push(say!(
                lang,
                "handed in tasks that this course does not set: {tasks}",
                "提交了这份课程安排没有布置的任务：{tasks}"
            ));
            let is_other_quiz = |task: &&String| {
                let lesson = task.split_once("/quiz-").map(|(lesson, _)| format!("{lesson}/quiz-"));
                lesson.is_some_and(|start| self.unset_tasks.iter().any(|unset| unset.starts_with(&start)))
            };
            let missing = set.iter().zip(&self.hand_ins).filter(|(_, best)| best.is_none()).map(|(task, _)| task);
            self.notes.extend(missing.filter(is_other_quiz).map(|task| {
                say!(
                    lang,
                    "{task}: the answers are for another version of this quiz; this course does not accept that version",
                    "{task}：提交的是这个测验的另一个版本，这门课程不接受那个版本"
                )
            }));
        }
    }
}

impl Marks {
    /// Says so if some students have no point, and their work looks like that for another course.
    pub(super) fn other_course_caution(&self, lang: Lang) -> Option<String> {
        let without_points = Vec::from_iter(
            self.marks.iter().filter(|mark| !mark.is_withheld && mark.total == 0 && !mark.unset_tasks.is_empty()),
        );
        if !without_points.is_empty() {
            let tasks = task_list(&without_points.iter().flat_map(|mark| mark.unset_tasks.clone()).collect(), lang);
            let count = without_points.len();
            return Some(say!(
                lang,
                "Students without a point who handed in tasks that this course does not set: {count}. The tasks are {tasks}. If that work belongs to another course, grade it with that one.",
                "有 {count} 名学生没有得分，但提交了这门课程没有布置的任务：{tasks}。如果这些作业属于另一门课程，请用那门课程批改。"
            ));
        }
        // While the teacher is asked about such runs, a doubt says this.
        self.other_seeds_words(lang).filter(|_| self.open.is_empty()).map(|words| say!(lang, "{words}.", "{words}。"))
    }

    pub(super) fn other_seeds_words(&self, lang: Lang) -> Option<String> {
        let has_other_seeds = self.findings.iter().any(|finding| finding.misfit == Some(Misfit::Seed));
        (has_other_seeds && self.nobody_has_points()).then(|| {
            say!(
                lang,
                "Nobody has a point, and runs have other seeds than this course gives. If your students got another course, or another version of this one, grade with that",
                "没有人得分，而且有些运行的种子不是这门课程给出的。如果学生拿到的是另一门课程或另一个版本，请用学生拿到的那个批改"
            )
        })
    }

    fn nobody_has_points(&self) -> bool {
        self.marks.iter().all(|mark| mark.total == 0)
    }

    /// How many hand-ins that do not fit this course would earn points under other rules. `judge` gives the marks under those.
    pub fn count_fitting(&self, checked: &[Checked], other: &Rules, judge: impl FnOnce() -> Self) -> usize {
        let may_fit = |at: &usize| {
            self.findings[*at].misfit.is_some()
                && checked[*at]
                    .task
                    .as_ref()
                    .is_some_and(|it| other.tasks.contains(it) || other.earlier_tasks.contains_key(it))
        };
        let candidates = Vec::from_iter((0..checked.len()).filter(may_fit));
        let Some(other_marks) = (!candidates.is_empty()).then(judge) else { return 0 };
        // A course that accepts any seed accepts a copied run's too. So a wrong seed points to such a course only if nobody
        // has a point in this one.
        let is_any_seed_evidence = self.nobody_has_points();
        let fits = |at: &&usize| {
            let there = &other_marks.findings[**at];
            let is_evidence = self.findings[**at].misfit == Some(Misfit::Task) || there.seeds == Some(Seeds::Own);
            there.counts && (is_evidence || is_any_seed_evidence)
        };
        candidates.iter().filter(fits).count()
    }
}
