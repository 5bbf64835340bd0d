//! The view *Quizzes and exams*.

use super::lesson_choice::LessonChoice;
use super::quick_quiz::QuickQuiz;
use super::teach::{head, way};
use crate::i18n::Lang;
use crate::lessons::practice;
use crate::strings::CourseStrings;
use crate::ui::model::route::{LessonRoute, PRACTICE, Page};
use crate::ui::pages::guides::worksheet;
use yew::prelude::*;

pub fn quizzes(lang: Lang) -> Html {
    html! {
        <>
            { head(CourseStrings::of(lang).quizzes, Html::default()) }
            <QuickQuiz {lang} />
            <ul class="beside__ways" data-role="ways">
                { in_class(lang) }
                { sheet(lang) }
            </ul>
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
