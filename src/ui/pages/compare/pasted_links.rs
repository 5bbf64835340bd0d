//! Runs supplied by the reader: their links are pasted in and then stored in the page's URL.

use super::{address, go_to, runs};
use crate::i18n::Lang;
use crate::session::lesson_of;
use crate::session::words::{link_value, link_words};
use crate::strings::LabStrings;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The properties of [`PastedLinks`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The reader's language.
    pub lang: Lang,
}

/// Two fields for the links of runs.
#[component]
pub fn PastedLinks(props: &Props) -> Html {
    let (lang, lab) = (props.lang, LabStrings::of(props.lang));
    let fields = [use_node_ref(), use_node_ref()];
    let problem = use_state(String::new);
    let compare = {
        let (fields, problem) = (fields.clone(), problem.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            let texts = fields.iter().map(|field| {
                let field = field.cast::<HtmlInputElement>();
                field.map_or_else(String::new, |field| field.value())
            });
            let texts: Vec<String> = texts.collect();
            let links = texts.iter().map(|text| {
                let link = link_value(text);
                lesson_of(link).map(|lesson| (lesson, link))
            });
            match links.collect::<Result<Vec<_>, _>>() {
                Ok(links) => {
                    problem.set(String::new());
                    go_to(&address(&runs::query_of_links(&links)));
                }
                Err(error) => problem.set(link_words(&error, None, lang)),
            }
        }
    };
    let field = |(index, field): (usize, &NodeRef)| {
        html! {
            <label class="field" key={index}>
                <span>{ [lab.compare_first, lab.compare_second][index] }</span>
                <input ref={field.clone()} type="text" required=true autocomplete="off" spellcheck="false" />
            </label>
        }
    };
    html! {
        <section aria-labelledby="compare-own">
            <h2 id="compare-own">{ lab.compare_own }</h2>
            <p>{ lab.compare_own_how }</p>
            <form onsubmit={compare}>
                { for fields.iter().enumerate().map(field) }
                <button type="submit" class="btn">{ lab.compare_go }</button>
            </form>
            if !problem.is_empty() {
                <p class="notice notice--bad" role="alert">{ (*problem).clone() }</p>
            }
        </section>
    }
}
