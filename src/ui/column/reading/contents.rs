//! The table of contents. It stays in view and marks the reader's place, or on a narrow screen is folded.

use super::place;
use crate::strings::ReadingStrings;
use crate::ui::browser::animation::is_medium;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::route::LessonRoute;
use gloo_events::EventListener;
use yew::prelude::*;

/// The current section is the last one whose top is less than this many CSS pixels below the top of the window.
const READING_LINE: f64 = 160.0;

/// A part of the page, and the parts within it.
#[derive(Clone, PartialEq)]
pub struct Entry {
    /// Its name in addresses.
    pub anchor: String,
    title: AttrValue,
    pub within: Vec<Entry>,
}

impl Entry {
    pub fn new(anchor: String, title: AttrValue) -> Self {
        Self { anchor, title, within: Vec::new() }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub entries: Vec<Entry>,
    pub route: LessonRoute,
    pub can_print: bool,
}

#[component]
pub fn Contents(props: &Props) -> Html {
    let strings = ReadingStrings::of(use_prefs().lang());
    // The indexes of the current section and of its current subsection.
    let current = use_state_eq(|| (None, None));
    let set = current.setter();
    use_effect_with(props.entries.clone(), move |entries| {
        let (entries, window) = (entries.clone(), web_sys::window().expect("a page has a window"));
        let listener = EventListener::new(&window, "scroll", move |_| {
            let section = last_scrolled_past(&entries);
            set.set((section, section.and_then(|section| last_scrolled_past(&entries[section].within))));
        });
        move || drop(listener)
    });
    let link = |entry: &Entry, is_current: bool| {
        html! {
            <a href={place::address(&props.route, &entry.anchor)} onclick={place::go(&entry.anchor)}
                aria-current={is_current.then_some("location")}>{ &entry.title }</a>
        }
    };
    let (section, subsection) = (current.0.unwrap_or(0), current.1);
    let entries = props.entries.iter().enumerate().map(|(index, entry)| {
        let inner =
            entry.within.iter().enumerate().map(|(k, it)| html! { <li>{ link(it, subsection == Some(k)) }</li> });
        html! {
            <li>
                { link(entry, index == section && subsection.is_none()) }
                if index == section && !entry.within.is_empty() { <ol>{ for inner }</ol> }
            </li>
        }
    });
    html! {
        <nav class="reader__contents" aria-label={strings.contents}>
            <details open={is_medium("(min-width: 75em)")}><summary>{ strings.contents }</summary><ol>{ for entries }</ol></details>
            <button type="button" class="btn" disabled={!props.can_print} onclick={|_| print()}>{ strings.print }</button>
        </nav>
    }
}

fn last_scrolled_past(entries: &[Entry]) -> Option<usize> {
    let is_passed = |section: web_sys::Element| section.get_bounding_client_rect().top() < READING_LINE;
    entries.iter().rposition(|entry| place::element(&entry.anchor).is_some_and(is_passed))
}

fn print() {
    // A browser that cannot print ignores the call.
    let _ = web_sys::window().map(|window| window.print());
}
