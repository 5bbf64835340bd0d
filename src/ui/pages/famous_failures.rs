//! The gallery of famous failures: each can be played.

use crate::i18n::Lang;
use crate::lessons::{FAMOUS, Famous};
use crate::strings::{LabStrings, Strings};
use crate::ui::model::route::{LessonRoute, Page};
use crate::ui::site::map::page_link;
use crate::ui::site::tile::{Pictures, Tile, fetch_ahead, find_picture, pictures};
use yew::prelude::*;

/// The part of the gallery's URL after the name of the broken variants page.
pub const NAME: &str = "famous";

/// The picture of each failure, by the name of its stored run.
static PICTURES: Pictures = pictures! {
    "failures": "mistake.modulo-is-fine" "variant.acts-in-doubt" "variant.commit-by-counting" "variant.votes-ignored"
        "variant.reads-unconfirmed" "variant.truncates-always" "mistake.retries-only-help" "variant.joins-empty"
        "variant.quorums-apart" "mistake.half-cut" "task.deaf-leader" "variant.vote-not-persisted"
        "variant.no-conflict-check" "variant.acks-one"
};

/// The page.
pub fn famous(lang: Lang) -> Html {
    let lab = LabStrings::of(lang);
    html! {
        <>
            <h1>{ lab.famous }</h1>
            <p>{ lab.famous_intro }</p>
            <ul class="tiles tiles--wide">{ for FAMOUS.iter().map(|one| one_failure(one, lang)) }</ul>
            <p>{ page_link(Strings::of(lang), Page::Broken, "") }</p>
        </>
    }
}

fn one_failure(one: &'static Famous, lang: Lang) -> Html {
    let (name, address) = one.source;
    let tile = Tile {
        picture: find_picture(PICTURES, one.show),
        title: one.title.get(lang),
        words: one.words.get(lang).into(),
        address: LessonRoute::stored(one.lesson, one.show).hash(),
    };
    html! {
        <li key={one.show} class="tile" data-famous={one.show} onpointerenter={fetch_ahead(one.lesson)}>
            { tile.link(lang) }
            <p class="tile__foot">{ LabStrings::of(lang).famous_source }{ " " }<a href={address}>{ name }</a></p>
        </li>
    }
}
