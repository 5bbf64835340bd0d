//! The results of the search field. This is a separate chunk, and the lessons' text a separate file, so that neither is
//! fetched before the reader turns to the field.

use crate::i18n::{Lang, fill};
use crate::strings::{Strings, TopicStrings};
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::deferred::next_task;
use crate::ui::browser::texts::text_of;
use crate::ui::model::topics::{Found, Index, Kind, Marked, Results, is_chinese};
use crate::ui::site::tile::fetch_ahead;
use js_sys::Promise;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use yew::prelude::*;

pub(in crate::ui) type DrawTopics = fn(Props) -> Html;

/// Filled by the chunk `topics`.
pub(in crate::ui) static TOPICS_SLOT: Slot<DrawTopics> = Slot::new();

pub(in crate::ui) static TOPICS: DrawTopics = |props| html! { <Topics ..props /> };

thread_local! {
    /// The index of each language.
    static INDEXES: RefCell<[Option<Rc<Index>>; 2]> = const { RefCell::new([None, None]) };
    /// For each language, the work on its index, which all queries that are typed meanwhile wait for.
    static LOADING: RefCell<[Option<Promise>; 2]> = const { RefCell::new([None, None]) };
}

#[derive(PartialEq, Properties)]
pub(in crate::ui) struct Props {
    /// While it is empty, the text is only fetched.
    pub query: String,
    pub lang: Lang,
    /// Takes the sentence for the field's status, which must outlive this list to be announced.
    pub on_status: Callback<String>,
}

/// How the search for a query ended.
struct Outcome {
    query: String,
    status: String,
    /// An item for each topic. `None` if a text is unavailable.
    items: Option<Vec<Html>>,
}

#[component]
fn Topics(props: &Props) -> Html {
    let lang = props.lang;
    let (outcome, attempt) = (use_state(|| None::<Rc<Outcome>>), use_state(|| 0_u32));
    let (set, on_status) = (outcome.setter(), props.on_status.clone());
    use_effect_with((props.query.clone(), lang, *attempt), move |(query, ..)| {
        if !query.is_empty() && loaded(first_language(query, lang)).is_none() {
            on_status.emit(TopicStrings::of(lang).searching.to_owned());
        }
        // The setter is dropped with its query, so that a slow search does not replace a later one.
        let (query, set) = (query.clone(), Rc::new(set));
        let current = Rc::downgrade(&set);
        spawn_local(async move {
            let outcome = search(query, lang).await;
            // Searching and drawing are separate tasks, so that neither keeps the page waiting.
            next_task().await;
            current.upgrade().inspect(|set| set.set(Some(Rc::new(outcome))));
        });
        move || drop(set)
    });
    let (latest, on_status) = ((*outcome).clone(), props.on_status.clone());
    use_effect_with(outcome.as_ref().map(Rc::as_ptr), move |_| {
        latest.inspect(|outcome| on_status.emit(outcome.status.clone()));
    });
    let Some(outcome) = outcome.as_ref().filter(|it| !it.query.is_empty()) else { return Html::default() };
    match &outcome.items {
        None => html! {
            <button type="button" class="btn" onclick={move |_| attempt.set(*attempt + 1)}>{ Strings::of(lang).try_again }</button>
        },
        Some(items) if items.is_empty() => Html::default(),
        Some(items) => html! {
            <ul data-role="hits" aria-busy={(outcome.query != props.query).then_some("true")}>{ for items.iter().cloned() }</ul>
        },
    }
}

fn first_language(query: &str, page_lang: Lang) -> Lang {
    if query.contains(is_chinese) { Lang::Zh } else { page_lang }
}

async fn search(query: String, page_lang: Lang) -> Outcome {
    let (status, items) = match items(&query, page_lang).await {
        Some((status, items)) => (status, Some(items)),
        None => (TopicStrings::of(page_lang).missing.to_owned(), None),
    };
    Outcome { status: if query.is_empty() { String::new() } else { status }, query, items }
}

/// A summary and the items. Latin letters are looked for in the page's language first, since the Chinese text has many
/// English names. `None` if a text is unavailable.
async fn items(query: &str, page_lang: Lang) -> Option<(String, Vec<Html>)> {
    let mut text_lang = first_language(query, page_lang);
    let mut index = load(text_lang).await?;
    if !query.contains(is_chinese) && !index.has_every_word(query) {
        text_lang = Lang::En;
        index = load(text_lang).await?;
    }
    next_task().await;
    let results = index.search(query);
    Some((summary(&results, page_lang), results.found.iter().map(|found| item(found, page_lang, text_lang)).collect()))
}

fn loaded(lang: Lang) -> Option<Rc<Index>> {
    INDEXES.with_borrow(|all| all[lang as usize].clone())
}

/// `None` if the text is unavailable.
async fn load(lang: Lang) -> Option<Rc<Index>> {
    if loaded(lang).is_none() {
        let loading = LOADING.with_borrow_mut(|all| {
            all[lang as usize].get_or_insert_with(|| future_to_promise(build_index(lang))).clone()
        });
        let _ = JsFuture::from(loading).await;
        LOADING.with_borrow_mut(|all| all[lang as usize] = None);
    }
    loaded(lang)
}

async fn build_index(lang: Lang) -> Result<JsValue, JsValue> {
    let file = text_of(&format!("text/search.{}.txt", lang.tag())).await.ok().and_then(|text| text.as_string());
    let mut index = file.and_then(|file| Index::new(file, lang)).ok_or(JsValue::NULL)?;
    loop {
        next_task().await;
        if !index.grow() {
            INDEXES.with_borrow_mut(|all| all[lang as usize] = Some(Rc::new(index)));
            return Ok(JsValue::NULL);
        }
    }
}

fn summary(results: &Results, lang: Lang) -> String {
    let strings = TopicStrings::of(lang);
    if results.found.is_empty() {
        return strings.none.to_owned();
    }
    let count = results.found.len().to_string();
    if results.unknown.is_empty() {
        return fill(strings.found, &[&count]);
    }
    fill(strings.found_without, &[&count, &results.unknown.join(lang.pick(", ", "、"))])
}

fn item(found: &Found, page_lang: Lang, text_lang: Lang) -> Html {
    let (topic, strings) = (found.topic, TopicStrings::of(text_lang));
    let kind = match topic.kind {
        Kind::Story => strings.story,
        Kind::Challenge => strings.challenge,
        Kind::Case => strings.case,
        Kind::WhatIf => strings.what_if,
        Kind::Mistake => strings.mistake,
        Kind::Symptom | Kind::Passage | Kind::Sources => "",
    };
    html! {
        <li>
            <a href={topic.address.clone()} onpointerenter={fetch_ahead(topic.about.id)}>
                <strong>{ topic.about.title.get(page_lang) }</strong>
                <span lang={text_lang.tag()}><b>{ kind }</b>{ marked(&found.title) }</span>
                if topic.kind == Kind::Symptom || found.keyword.is_none() {
                    <small lang={text_lang.tag()}>{ marked(&found.sentence) }</small>
                }
                if let Some(keyword) = &found.keyword { <small lang={text_lang.tag()}>{ marked(keyword) }</small> }
                if topic.kind == Kind::Symptom { <em>{ TopicStrings::of(page_lang).see_run }</em> }
            </a>
        </li>
    }
}

fn marked(Marked { text, marks }: &Marked) -> Html {
    let (mut parts, mut end) = (Vec::new(), 0);
    for mark in marks {
        parts.push(html! { <><span>{ &text[end..mark.start] }</span><mark>{ &text[mark.clone()] }</mark></> });
        end = mark.end;
    }
    html! { <>{ for parts }<span>{ &text[end..] }</span></> }
}
