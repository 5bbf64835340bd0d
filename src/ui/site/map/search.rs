//! The home page's search field.

use super::topics::{self, TOPICS_SLOT};
use crate::i18n::Lang;
use crate::strings::HomeStrings;
use crate::ui::browser::chunks::{Chunk, use_chunks};
use crate::ui::browser::focus::{find, focus};
use crate::ui::browser::resume::{self, OpenedResult};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

thread_local! {
    /// What was typed last, for a reader who returns from one result to try the next.
    static LAST_QUERY: RefCell<String> = const { RefCell::new(String::new()) };
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub lang: Lang,
}

/// The field with three examples, and below it the topics that fit. Enter opens the first.
#[component]
pub fn Search(props: &Props) -> Html {
    let (lang, strings) = (props.lang, HomeStrings::of(props.lang));
    let returns_from = use_mut_ref(resume::take_opened_result);
    let query = use_state(|| match &*returns_from.borrow() {
        Some(result) => result.query.clone(),
        None => LAST_QUERY.with_borrow(String::clone),
    });
    // Enter may come before the text has been searched, and then waits for the first result.
    let (form, is_submitted) = (use_node_ref(), use_state_eq(|| false));
    let ask = {
        let (query, is_submitted) = (query.setter(), is_submitted.setter());
        Callback::from(move |text: String| {
            is_submitted.set(false);
            LAST_QUERY.set(text.clone());
            query.set(text);
        })
    };
    let typed = ask.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let example = |text: &'static str| {
        html! { <button type="button" class="btn" data-role="example" onclick={ask.reform(move |_| text.to_owned())}>{ text }</button> }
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
            if returns_from.borrow().as_ref().is_some_and(|result| come_back_to(&result.address)) {
                returns_from.take();
            }
            let first = || form.cast::<Element>()?.query_selector("[data-role=hits]:not([aria-busy]) a").ok()?;
            if *is_submitted && let Some(first) = first() {
                is_submitted.set(false);
                first.unchecked_into::<HtmlElement>().click();
            }
        });
    }
    // The text is fetched while the reader types the first word.
    let (has_had_focus, status) = (use_state_eq(|| false), use_state(String::new));
    let is_asked = !query.trim().is_empty();
    let loading = use_chunks(if *has_had_focus || is_asked { &[Chunk::Topics] } else { &[] });
    let results = || {
        let on_status = status.setter();
        let on_status = Callback::from(move |status| on_status.set(status));
        Some(TOPICS_SLOT.get()?(topics::Props { query: query.trim().to_owned(), lang, on_status }))
    };
    let results = match loading {
        Some(placeholder) => Some(html! { <div hidden={!is_asked}>{ placeholder }</div> }),
        None => (*has_had_focus || is_asked).then(results).flatten(),
    };
    html! {
        <form ref={form} class="topics" role="search" onsubmit={submitted} onclick={note_opened_result((*query).clone())}>
            <div class="topics__ask">
                <label>
                    <strong>{ strings.search }</strong>
                    <input type="search" data-role="topic" placeholder={strings.search_example} value={(*query).clone()} oninput={typed}
                        onfocus={move |_| has_had_focus.set(true)} maxlength="100" autocomplete="off" autocapitalize="off"
                        spellcheck="false" enterkeyhint="go" />
                </label>
                { for [strings.search_mails, strings.search_old_data, strings.search_lock].map(example) }
            </div>
            <p class="quiet" role="status">{ &*status }</p>
            { results.unwrap_or_default() }
        </form>
    }
}

/// A click handler that notes which result is opened, so that Back can return to it.
fn note_opened_result(query: String) -> impl Fn(MouseEvent) {
    move |event| {
        let link = event.target_dyn_into::<Element>().and_then(|it| it.closest("[data-role=hits] a").ok()?);
        if let Some(address) = link.and_then(|link| link.get_attribute("href")) {
            resume::set_opened_result(&OpenedResult { query: query.clone(), address });
        }
    }
}

/// Scrolls to the results, and focuses the one with this address. Returns false while they are not listed.
fn come_back_to(address: &str) -> bool {
    let Some(form) = find(".topics:has([data-role=hits])") else { return false };
    form.scroll_into_view();
    find(&format!("[data-role=hits] a[href=\"{address}\"]")).inspect(focus);
    true
}
