//! The view *Lecture*: what a teacher needs before a class, and in it.

use super::lesson_choice::LessonChoice;
use super::teach::{head, way};
use crate::i18n::Lang;
use crate::strings::{CourseStrings, LabStrings, Strings};
use crate::ui::model::lecture::Lecture;
use crate::ui::model::route::{MY_STORY, Page};
use crate::ui::site::manual::manual_link;
use crate::ui::site::map::page_name;
use crate::ui::site::offline::KeepOffline;
use yew::prelude::*;

pub fn lecture(lang: Lang) -> Html {
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let link =
        |page: Page| html! { <a class="btn" href={format!("#/{}", page.name())}>{ page_name(strings, page) }</a> };
    let links = Callback::from(move |lesson: &'static str| {
        html! { <a class="btn btn--primary" href={Lecture::named("1", lesson, None).address(0, false)}>{ lab.teach_present }</a> }
    });
    html! {
        <>
            { head(CourseStrings::of(lang).lecture, Html::default()) }
            <ul class="beside__ways" data-role="ways">
                { way(lab.teach_lecture, lab.teach_lecture_note, html! { <LessonChoice label={lab.teach_present_lesson} {links} {lang} /> }) }
                { way(lab.teach_prepare, lab.guides_intro, link(Page::Guide)) }
                { way(lab.teach_story, lab.teach_story_note, html! { <a class="btn" href={MY_STORY}>{ lab.teach_story_open }</a> }) }
                { way(lab.teach_offline, lab.teach_offline_note, html! { <KeepOffline /> }) }
            </ul>
            <nav class="beside__row" aria-label={lab.manual}>
                <span>{ lab.manual }{ lab.colon }</span>
                { manual_link("teaching.html#a-first-lecture", lab.manual_lecture, lang) }
                { manual_link("teaching.html#a-course-for-a-term", lab.manual_term, lang) }
                { manual_link("grading.html#moodle", lab.manual_moodle, lang) }
                { manual_link("hosting.html#get-the-files", lab.manual_publishing, lang) }
            </nav>
            <p class="beside__row" data-role="as-student">{ lab.teach_as_student }{ link(Page::Course) }{ link(Page::Tasks) }</p>
        </>
    }
}
