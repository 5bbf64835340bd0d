//! A lesson's sheet for students, to be printed: its questions and tasks, without answers.

use super::print;
use crate::i18n::{Lang, Text};
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::classroom_url;
use crate::ui::browser::prose::{QuestionProse, prose_text};
use crate::ui::model::route::LessonRoute;
use crate::ui::pages::address;
use crate::ui::pages::lesson_prose::use_words;
use yew::prelude::*;

/// What follows the lesson in its address: `#/guide/raft/sheet`.
pub const END: &str = "/sheet";
pub static TITLE: Text = Text::new("Student's sheet", "学习单");

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The lesson, which is known to exist.
    pub lesson: &'static str,
    pub lang: Lang,
}

#[component]
pub fn Worksheet(props: &Props) -> Html {
    let Props { lesson, lang } = *props;
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let words = use_words(vec![lesson], true, lang);
    let prose = words.of(lesson);
    let title = chunks::entry(lesson).map_or("", |entry| entry.about.title.get(lang));
    let part = |kind: &'static str, heading: &'static str| {
        let all = prose.under(kind).map(|(id, title, html)| {
            html! {
                <article key={*id}>
                    <h3>{ *title }</h3>
                    { prose_text(asked(html)) }
                    if kind != "quiz." { <div class="beside__lines" /> }
                </article>
            }
        });
        html! { <section><h2>{ heading }</h2>{ for all }</section> }
    };
    let address = address(&LessonRoute::start(lesson));
    html! {
        <>
            <h1>{ title }<small class="quiet">{ TITLE.get(lang) }</small></h1>
            <p class="beside__row beside__screen">
                <button type="button" class="btn btn--primary" onclick={|_| print()}
                    disabled={!prose.is_whole()}>{ strings.more().print }</button>
            </p>
            { words.notice() }
            <p><a href={classroom_url::for_others(&address)}>{ lab.guide_lesson }</a></p>
            <div class="beside__screen">{ classroom_url::note(strings, &address) }</div>
            { part("prompt.", lang.pick("Explain", "解释")) }
            { part("quiz.", lang.pick("Choose", "选择")) }
            { part("task.", lang.pick("Solve", "解题")) }
        </>
    }
}

/// What a section asks, without its answer and its hints.
pub fn asked(html: &'static str) -> &'static str {
    let question = QuestionProse::parse(html).question;
    question.split("<details").next().unwrap_or(question)
}
