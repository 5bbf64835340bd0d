//! The map's search field.

use super::Props;
use super::topics::{self, TOPICS_SLOT};
use crate::i18n::{Lang, fill};
use crate::lessons::search::{Hit, search};
use crate::lessons::{stories, story_title};
use crate::strings::HomeStrings;
use crate::ui::browser::chunks::{Chunk, use_chunks};
use crate::ui::model::route::LessonRoute;
use crate::ui::site::tile::fetch_ahead;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

thread_local! {
    /// What was typed last, for a reader who returns from one result to try the next.
    static LAST_QUERY: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The field, and below it the stories that fit, or else passages of the lessons' text. Enter opens the first.
#[component]
pub fn Search(props: &Props) -> Html {
    let (lang, strings) = (props.lang, HomeStrings::of(props.lang));
    let query = use_state(|| LAST_QUERY.with_borrow(String::clone));
    let hits = search(&query);
    // Enter may come before the text has been searched, and then waits for the first result.
    let (form, is_submitted) = (use_node_ref(), use_state_eq(|| false));
    let typed = {
        let (query, is_submitted) = (query.setter(), is_submitted.setter());
        move |event: InputEvent| {
            is_submitted.set(false);
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            LAST_QUERY.set(typed.clone());
            query.set(typed);
        }
    };
    let submitted = {
        let is_submitted = is_submitted.setter();
        move |event: SubmitEvent| {
            event.prevent_default();
            is_submitted.set(true);
        }
    };
    {
        let form = form.clone();
        use_effect(move || {
            let first = || form.cast::<Element>()?.query_selector("[data-role=hits] a").ok()?;
            if *is_submitted && let Some(first) = first() {
                is_submitted.set(false);
                first.unchecked_into::<HtmlElement>().click();
            }
        });
    }
    let is_in_text = hits.is_empty() && !query.trim().is_empty();
    let text_status = use_state_eq(String::new);
    let loading = use_chunks(if is_in_text { &[Chunk::Topics] } else { &[] });
    let passages = || {
        let on_status = text_status.setter();
        let on_status = Callback::from(move |status| on_status.set(status));
        Some(TOPICS_SLOT.get()?(topics::Props { query: (*query).clone(), lang, on_status }))
    };
    let status = match hits.len() {
        _ if is_in_text => (*text_status).clone(),
        0 => String::new(),
        count => fill(strings.search_found, &[&count.to_string()]),
    };
    html! {
        <form ref={form} class="topics" role="search" onsubmit={submitted}>
            <label>
                <strong>{ strings.search }</strong>
                <input type="search" placeholder={strings.search_example} value={(*query).clone()} oninput={typed} maxlength="100"
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" />
            </label>
            <p class="quiet" role="status">{ status }</p>
            if is_in_text {
                { loading.or_else(passages) }
            } else if !hits.is_empty() {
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
