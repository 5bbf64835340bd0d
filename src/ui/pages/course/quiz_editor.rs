//! A lesson's quiz in the course editor: whether the course sets it, and with which kinds of question.

use super::lesson_editor::LessonEditor;
use super::workload::QUIZ_MINUTES;
use crate::homework::quiz::Quiz;
use crate::i18n::fill;
use crate::lessons::practice::{kind_title, pool_sizes};
use crate::strings::QuizStrings;
use crate::ui::model::route::{LessonRoute, PRACTICE};
use crate::ui::pages::homework::quizzes::title;
use crate::ui::site::map::minutes;
use yew::prelude::*;

/// The quiz's checkboxes, or `None` for a lesson without practice questions.
pub fn chooser(lesson: &LessonEditor) -> Option<Html> {
    let &LessonEditor { entry, syllabus, lang, .. } = lesson;
    let (id, strings) = (entry.about.id, QuizStrings::of(lang));
    let pools = pool_sizes(id);
    let with_all_kinds = Quiz::new(id, pools)?;
    let quiz = syllabus.quiz_of(id);
    // A lesson without stories must keep its quiz.
    let is_needed = quiz.is_some() && syllabus.stories.iter().any(|(of, names)| of == id && names.is_empty());
    let toggle = match quiz {
        Some(_) => lesson.edit_callback(move |syllabus| syllabus.quizzes.retain(|it| it.lesson != id)),
        None => set_quiz_callback(lesson, with_all_kinds),
    };
    Some(html! {
        <fieldset data-role="quiz">
            <legend>{ title(id, lang) }</legend>
            <label class="check">
                <input type="checkbox" checked={quiz.is_some()} disabled={is_needed} onchange={toggle} data-role="set-quiz" />
                <span>{ strings.set }{ " · " }{ minutes(QUIZ_MINUTES, lang) }</span>
            </label>
            if is_needed { <p class="field__help">{ strings.needed }</p> }
            if let Some(quiz) = quiz.filter(|_| pools.len() > 1) {
                <details>
                    <summary>{ fill(strings.kinds, &[&quiz.pools.len().to_string(), &pools.len().to_string()]) }</summary>
                    { for pools.iter().map(|pool| kind_box(lesson, quiz, *pool)) }
                    if quiz.pools.len() == 1 { <p class="field__help">{ strings.kinds_note }</p> }
                </details>
            }
        </fieldset>
    })
}

fn set_quiz_callback(lesson: &LessonEditor, quiz: Quiz) -> Callback<Event> {
    lesson.edit_callback(move |syllabus| syllabus.set_quiz(quiz.clone()))
}

/// The checkbox of one kind of question, whose pool has `size` questions. The last kind cannot be unticked.
fn kind_box(lesson: &LessonEditor, quiz: &Quiz, (kind, size): (&'static str, u32)) -> Html {
    let strings = QuizStrings::of(lesson.lang);
    let size_in_quiz = quiz.pools.iter().find(|(id, _)| id == kind).map(|(_, size)| *size);
    let others = quiz.pools.iter().filter(|(id, _)| id != kind).map(|(id, size)| (id.as_str(), *size));
    let toggled =
        Quiz::new(&quiz.lesson, &Vec::from_iter(others.chain(size_in_quiz.is_none().then_some((kind, size)))));
    let (disabled, title) = (toggled.is_none(), kind_title(&quiz.lesson, kind, lesson.lang));
    let href = LessonRoute::start(&quiz.lesson).hash_with(&format!("{PRACTICE}={kind}"));
    html! {
        <div class="beside__choice">
            <label class="check">
                <input type="checkbox" checked={size_in_quiz.is_some()} {disabled} onchange={toggled.map(|it| set_quiz_callback(lesson, it))} data-kind={kind} />
                <span>{ title }{ " · " }{ fill(strings.pool_size, &[&size_in_quiz.unwrap_or(size).to_string()]) }</span>
            </label>
            <a class="btn btn--link" {href} target="_blank" rel="noopener" aria-label={format!("{}: {title}", strings.examples)}>{ strings.examples }</a>
        </div>
    }
}
