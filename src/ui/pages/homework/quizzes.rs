//! A course's quizzes among a reader's tasks.

use super::task_row::{TaskContext, hand_in_buttons};
use crate::homework::Solved;
use crate::homework::quiz::{AnswerSheet, PASS_MARK, is_quiz};
use crate::i18n::{Lang, fill};
use crate::lessons::{abouts, position};
use crate::quizzes::fetch_score;
use crate::strings::{QuizStrings, Strings};
use crate::ui::browser::enrolment;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::progress::{light, solved_before};
use crate::ui::site::quiz_progress::is_begun;
use yew::prelude::*;

/// The ids of the quizzes that were passed in this browser, for a page without a course.
pub fn passed(lesson: &str) -> Vec<String> {
    solved_before(lesson).into_iter().map(|it| it.id).filter(|id| is_quiz(id)).collect()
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
        </li>
    }
}
