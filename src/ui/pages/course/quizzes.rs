//! The view *Quizzes and exams*.

use super::lesson_choice::LessonChoice;
use super::quick_quiz::QuickQuiz;
use super::teach::{Props, asked_query, head, way};
use crate::i18n::Lang;
use crate::lessons::practice;
use crate::strings::{CourseStrings, LabStrings};
use crate::ui::browser::chunks::{Chunk, use_chunks};
use crate::ui::model::route::{LessonRoute, PRACTICE, Page};
use crate::ui::model::teach::View;
use crate::ui::pages::class::CLASS_SLOT;
use crate::ui::pages::guides::worksheet;
use crate::ui::site::manual::manual_link;
use yew::prelude::*;

pub fn quizzes(lang: Lang) -> Html {
    html! {
        <>
            { head(CourseStrings::of(lang).quizzes, Html::default()) }
            <QuickQuiz {lang} />
            <ul class="beside__ways" data-role="ways">
                { exam(lang) }
                { in_class(lang) }
                { sheet(lang) }
            </ul>
        </>
    }
}

fn exam(lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let link = html! { <div><a class="btn btn--primary" href={View::Exam.address("")}>{ strings.new_exam }</a></div> };
    way(strings.make_exam, strings.make_exam_note, link)
}

/// The editor of an exam, once its chunk has loaded.
#[component]
pub fn ExamView(props: &Props) -> Html {
    let (lang, strings) = (props.lang, CourseStrings::of(props.lang));
    let coming = use_chunks(&[Chunk::Class]);
    html! {
        <>
            <a class="btn btn--link" href={View::Courses.address("")}>{ "← " }{ strings.name }</a>
            { head(strings.make_exam, manual_link("teaching.html#an-exam-on-paper-or-in-moodle", LabStrings::of(lang).manual, lang)) }
            { coming.or_else(|| Some((CLASS_SLOT.get()?.exam)(asked_query(), lang))) }
        </>
    }
}

fn in_class(lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let links = Callback::from(move |lesson: &'static str| {
        let href = LessonRoute::start(lesson).hash_with(&format!("{PRACTICE}=1"));
        html! { <a class="btn" {href}>{ strings.in_class_open }</a> }
    });
    let choice = html! { <LessonChoice label={strings.in_class_lesson} only={Some(practice::IDS)} {links} {lang} /> };
    way(strings.in_class, strings.in_class_note, choice)
}

fn sheet(lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let links = Callback::from(move |lesson: &'static str| {
        let guide = format!("#/{}/{lesson}", Page::Guide.name());
        html! {
            <>
                <a class="btn" href={format!("{guide}{}", worksheet::END)}>{ worksheet::TITLE.get(lang) }</a>
                <a class="btn" href={guide}>{ strings.sheet_answers }</a>
            </>
        }
    });
    way(strings.sheet, strings.sheet_note, html! { <LessonChoice label={strings.sheet_lesson} {links} {lang} /> })
}
