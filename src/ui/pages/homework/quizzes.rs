//! A course's quizzes among a reader's tasks.

use super::task_row::{TaskContext, hand_in_buttons};
use crate::homework::Solved;
use crate::homework::quiz::{AnswerSheet, PASS_MARK, is_quiz};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::{abouts, position};
use crate::quizzes::fetch_score;
use crate::strings::{QuizStrings, Strings};
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::route::LessonRoute;
use crate::ui::site::hand_in::{Run, kept_runs};
use crate::ui::site::progress::{light, solved_before};
use crate::ui::site::quiz_progress::{best_failure, is_begun};
use yew::prelude::*;

/// The ids of the quizzes that were passed in this browser, for a page without a course.
pub fn passed(lesson: &str) -> Vec<String> {
    solved_before(lesson).into_iter().map(|it| it.id).filter(|id| is_quiz(id)).collect()
}

/// The id under which a course's quiz is listed: that of an earlier version which the student has passed and the course
/// accepts, or else the present one.
pub fn task(syllabus: &Syllabus, lesson: &str) -> Option<String> {
    let (tasks, solved) = (syllabus.quiz_tasks(lesson), solved_before(lesson));
    let is_passed = |task: &&String| solved.iter().any(|it| it.id == **task && it.link.is_some());
    tasks.iter().find(is_passed).or(tasks.first()).cloned()
}

/// The best attempt at a quiz that is not passed, with its score. In a package there is nothing to hand in.
fn failed(lesson: &str, task: &str) -> Option<(usize, Solved)> {
    let is_open = site_url::packed_course().is_none() && solved_before(lesson).iter().all(|it| it.id != task);
    let (score, link) = best_failure(lesson, task).filter(|_| is_open)?;
    Some((score, Solved { id: task.to_owned(), link: Some(link) }))
}

pub fn failed_run(lesson: &'static str, task: &str) -> Option<Run> {
    kept_runs(lesson, &[failed(lesson, task)?.1], |_| true).pop()
}

pub fn title(lesson: &str, lang: Lang) -> String {
    fill(QuizStrings::of(lang).title, &[position(lesson).map_or(lesson, |place| abouts()[place].title.get(lang))])
}

/// Whether imported answers pass the quiz that they are kept for, with one of the reader's seeds.
pub async fn passes(solved: &Solved) -> bool {
    let Some(sheet) = solved.link.as_deref().and_then(AnswerSheet::of_link) else { return false };
    let is_own = sheet.quiz.task() == solved.id && enrolment::seed(sheet.seed) == sheet.seed;
    is_own && sheet.is_complete() && matches!(fetch_score(&sheet).await, Ok(Some(PASS_MARK..)))
}

pub fn row(context: &TaskContext<'_>, task: &str) -> Html {
    let strings = QuizStrings::of(context.lang);
    let solved = context.solved.iter().find(|solved| solved.id == task);
    let title = AttrValue::from(title(context.lesson, context.lang));
    let route = LessonRoute {
        task: Some(task.to_owned()),
        course: context.course.map(str::to_owned),
        ..LessonRoute::start(context.lesson)
    };
    let start = if is_begun(context.lesson, task) { strings.resume } else { strings.start };
    html! {
        <li key={task} class={classes!("task", solved.map(|_| "task--solved"))} data-id={task.to_owned()}>
            <h3><span>{ &title }</span>{ light(Strings::of(context.lang), solved.is_some()) }</h3>
            { solved.map(|solved| hand_in_buttons(context, solved, &title)) }
            if solved.is_none_or(|solved| solved.link.is_none()) {
                <p>{ strings.terms }</p>
                <a class="btn btn--primary" href={route.hash()} aria-label={format!("{start}. {title}")} data-role="take-quiz">{ start }</a>
            }
            if let Some((score, attempt)) = failed(context.lesson, task) {
                <p class="quiet">{ fill(strings.best_failure, &[&score.to_string()]) }</p>
                { hand_in_buttons(context, &attempt, &title) }
            }
        </li>
    }
}
