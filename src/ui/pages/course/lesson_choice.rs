//! A list of lessons, and links that lead into the chosen one.

use crate::i18n::Lang;
use crate::lessons::{abouts, position};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub label: &'static str,
    /// The ids of the lessons to offer, if not all. There is at least one.
    #[prop_or_default]
    pub only: Option<&'static [&'static str]>,
    /// Renders the links for a lesson's id.
    pub links: Callback<&'static str, Html>,
    pub lang: Lang,
}

#[component]
pub fn LessonChoice(Props { label, only, links, lang }: &Props) -> Html {
    let offered = Vec::from_iter(abouts().iter().filter(|about| only.is_none_or(|ids| ids.contains(&about.id))));
    let chosen = use_state(|| offered[0].id);
    let set = chosen.setter();
    let onchange = move |event: Event| {
        if let Some(index) = position(&event.target_unchecked_into::<HtmlSelectElement>().value()) {
            set.set(abouts()[index].id);
        }
    };
    let options = offered.iter().map(|about| {
        html! { <option value={about.id} selected={about.id == *chosen}>{ about.title.get(*lang) }</option> }
    });
    html! {
        <div class="beside__row">
            <select aria-label={*label} {onchange}>{ for options }</select>
            { links.emit(*chosen) }
        </div>
    }
}
