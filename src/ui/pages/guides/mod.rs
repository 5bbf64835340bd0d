//! A lesson's guide for teachers, to be printed.

pub(super) mod worksheet;

use super::address;
use super::lesson_prose::use_words;
use crate::i18n::{Lang, fill};
use crate::lessons;
use crate::session::About;
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::chunks;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::browser::site_url;
use crate::ui::column::reading::quizzes;
use crate::ui::model::challenge::in_lang;
use crate::ui::model::on_call::listing::LISTED;
use crate::ui::model::route::{LessonRoute, Page, lessons_challenge_hash};
use crate::ui::site::tile::Tile;
use yew::prelude::*;

/// The properties of [`Guide`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The lesson, which is known to exist.
    pub lesson: &'static str,
    /// The reader's language.
    pub lang: Lang,
}

/// The page.
#[component]
pub fn Guide(props: &Props) -> Html {
    let Props { lesson, lang } = *props;
    let (strings, lab) = (Strings::of(lang), LabStrings::of(lang));
    let words = use_words(vec![lesson], true, lang);
    let prose = words.of(lesson);
    let title = chunks::entry(lesson).map_or("", |entry| entry.about.title.get(lang));
    let part = |id: &str| {
        let part = prose.get(id);
        part.map(|(title, html)| html! { <section><h2>{ title }</h2>{ prose_text(html) }</section> })
    };
    html! {
        <>
            <h1>{ title }<small class="quiet">{ lab.guide_title }</small></h1>
            <p class="beside__row beside__screen">
                <button type="button" class="btn btn--primary" onclick={|_| print()}
                    disabled={!prose.is_whole()}>{ strings.more().print }</button>
                <a class="btn" href={format!("#/{}/{lesson}{}", Page::Guide.name(), worksheet::END)}>{ worksheet::TITLE.get(lang) }</a>
                <a class="btn" href={format!("#/{}", Page::Teach.name())}>
                    { strings.for_teachers }
                </a>
            </p>
            { words.notice() }
            if !prose.is_whole() {
                <p class="quiet" role="status">{ strings.words_coming }</p>
            }
            <p><a href={address(&LessonRoute::start(lesson))}>{ lab.guide_lesson }</a></p>
            { try_first(lesson, lang) }
            { part("teach") }
            { on_call(lesson, lang) }
            { runs(lesson, prose, "task.", lab.guide_tasks, lab.guide_solution) }
            { runs(lesson, prose, "mistake.", strings.more().mistakes, strings.more().show_run) }
            <section>
                <h2>{ strings.more().quiz_title }</h2>
                <p>{ strings.more().quiz_note }</p>
                { quizzes(strings, prose, true) }
            </section>
            { broken(lesson, prose, lang) }
            { part("sources") }
        </>
    }
}

/// Suggests the lesson's challenge, if it has one.
fn try_first(lesson: &str, lang: Lang) -> Option<Html> {
    let lab = LabStrings::of(lang);
    let address = site_url::site() + &lessons_challenge_hash(lesson)?;
    Some(html! {
        <section data-role="try-first">
            <h2>{ lab.guide_challenge_title }</h2>
            <p>{ lab.guide_challenge_note }</p>
            <p><a href={address}>{ lab.guide_challenge }</a></p>
        </section>
    })
}

/// Suggests the lesson's cases of *On call*, if it has any.
fn on_call(lesson: &str, lang: Lang) -> Option<Html> {
    let lab = LabStrings::of(lang);
    let cases = LISTED.iter().filter(|case| case.lesson == lesson);
    let links = Vec::from_iter(
        cases.map(|case| html! { <p><a href={site_url::site() + &case.hash()}>{ in_lang(case.title, lang) }</a></p> }),
    );
    (!links.is_empty()).then(|| {
        html! {
            <section data-role="on-call">
                <h2>{ lab.guide_on_call_title }</h2>
                <p>{ lab.guide_on_call_note }</p>
                <>{ for links }</>
            </section>
        }
    })
}

/// Every lesson's guide.
pub fn guides(lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    let guide = |about: &&'static About| {
        let tile = Tile {
            picture: lessons::tile_picture(about.id),
            title: about.title.get(lang),
            words: lessons::summary(about, lang).into(),
            address: format!("#/{}/{}", Page::Guide.name(), about.id),
        };
        let minutes = lessons::stories(about.id).first().map_or(about.minutes, |story| story.minutes.into());
        html! {
            <li class="tile" data-lesson={about.id}>
                { tile.link(lang) }
                <p class="tile__foot">{ fill(lab.guides_minutes, &[&minutes.to_string()]) }</p>
            </li>
        }
    };
    html! {
        <>
            <h1>{ Strings::of(lang).guides }</h1>
            <p>{ lab.guides_intro }</p>
            <ul class="tiles">{ for lessons::abouts().iter().map(guide) }</ul>
        </>
    }
}

/// The sections of a kind, each with the run that is stored for it.
fn runs(lesson: &'static str, prose: Prose, kind: &'static str, title: &str, link: &'static str) -> Html {
    let all = prose.under(kind).map(|(id, title, html)| {
        html! {
            <article key={*id} data-run={*id}>
                <h3>{ *title }</h3>
                { prose_text(*html) }
                <p><a href={address(&LessonRoute::stored(lesson, id))}>{ link }</a></p>
            </article>
        }
    });
    html! { <section><h2>{ title.to_owned() }</h2>{ for all }</section> }
}

/// The broken variants, with the runs that show them.
fn broken(lesson: &'static str, prose: Prose, lang: Lang) -> Html {
    let strings = Strings::of(lang);
    let Some(entry) = chunks::entry(lesson) else {
        return Html::default();
    };
    let shown = (entry.breakages)();
    let all = entry.variants().map(|variant| {
        let id = format!("variant.{}", variant.name);
        let is_shown = shown.iter().any(|breakage| breakage.variant == variant.name);
        html! {
            <article key={variant.name} data-variant={variant.name}>
                <h3>{ variant.label.get(lang) }</h3>
                { prose.get(&id).map(|(_, html)| prose_text(html)) }
                if is_shown {
                    <p><a href={address(&LessonRoute::stored(lesson, &id))}>{ strings.more().show_run }</a></p>
                }
            </article>
        }
    });
    html! { <section><h2>{ strings.more().part_variants }</h2>{ for all }</section> }
}

fn print() {
    if let Some(window) = web_sys::window() {
        // A browser that cannot print ignores the call.
        let _ = window.print();
    }
}
