//! The gallery of famous failures: each can be played.

use crate::i18n::Lang;
use crate::lessons::{FAMOUS, Famous};
use crate::strings::{LabStrings, Strings};
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::site::map::page_link;
use yew::prelude::*;

/// The part of the gallery's URL after the name of the broken variants page.
pub const NAME: &str = "famous";

/// The page.
pub fn famous(lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    html! {
        <>
            <h1>{ lab.famous }</h1>
            <p>{ lab.famous_intro }</p>
            { for FAMOUS.iter().map(|one| one_failure(one, lang)) }
            <p>{ page_link(Strings::of(lang), Page::Broken, "") }</p>
        </>
    }
}

fn one_failure(one: &'static Famous, lang: Lang) -> Html {
    let (lab, (name, address)) = (LabStrings::of(lang), one.source);
    html! {
        <article key={one.show} class="beside__case" data-famous={one.show}>
            <h2>{ one.title.get(lang) }</h2>
            <p>{ one.words.get(lang) }</p>
            <p class="beside__row">
                <a class="btn btn--primary" href={LessonRoute::stored(one.lesson, one.show).hash()}>{ lab.famous_play }</a>
                <a href={address}>{ name }</a>
            </p>
        </article>
    }
}
