//! The map's search field.

use super::Props;
use crate::i18n::{Lang, fill};
use crate::lessons::search::{Hit, search};
use crate::lessons::{stories, story_title};
use crate::strings::HomeStrings;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::tile::fetch_ahead;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The field, and below it the stories that fit. Enter opens the first.
#[component]
pub fn Search(props: &Props) -> Html {
    let (lang, strings) = (props.lang, HomeStrings::of(props.lang));
    let query = use_state(String::new);
    let hits = search(&query);
    let typed = {
        let query = query.setter();
        move |event: InputEvent| query.set(event.target_unchecked_into::<HtmlInputElement>().value())
    };
    let first = hits.first().map(address);
    let submitted = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some((address, window)) = first.as_ref().zip(web_sys::window()) {
            // If the browser refuses, the same link is in the list.
            let _ = window.location().set_hash(address);
        }
    };
    let status = match hits.len() {
        _ if query.trim().is_empty() => String::new(),
        0 => strings.search_none.to_owned(),
        count => fill(strings.search_found, &[&count.to_string()]),
    };
    html! {
        <form class="topics" role="search" onsubmit={submitted}>
            <label>
                <strong>{ strings.search }</strong>
                <input type="search" placeholder={strings.search_example} oninput={typed} maxlength="100"
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" />
            </label>
            <p class="quiet" role="status">{ status }</p>
            if !hits.is_empty() {
                <ul data-role="hits">{ for hits.iter().map(|hit| link(hit, lang)) }</ul>
            }
        </form>
    }
}

fn address(hit: &Hit) -> String {
    let lesson = LessonRoute::start(hit.about.id);
    match hit.story {
        0 => lesson.hash(),
        place => lesson.story_hash(stories(hit.about.id)[place].name),
    }
}

fn link(hit: &Hit, lang: Lang) -> Html {
    let (lesson, story) = (hit.about.title.get(lang), story_title(hit.about, hit.story, lang));
    html! {
        <li>
            <a href={address(hit)} onpointerenter={fetch_ahead(hit.about.id)}>
                <strong>{ lesson }</strong>
                if story != lesson { <span>{ story }</span> }
                if ![lesson, story].contains(&hit.term) { <small>{ hit.term }</small> }
            </a>
        </li>
    }
}
