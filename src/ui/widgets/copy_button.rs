//! A button that copies. Where the browser refuses, the text is shown, selected, for the reader to
//! copy.

use super::icons::{Sign, icon};
use crate::i18n::Lang;
use crate::strings::Strings;
use crate::ui::browser::clipboard::copy;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The properties of [`CopyButton`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The words on it.
    pub label: AttrValue,
    /// Extra context, if the label alone does not make the purpose clear.
    #[prop_or_default]
    pub about: Option<AttrValue>,
    /// The text to copy.
    pub text: AttrValue,
    /// True while there is nothing to copy.
    #[prop_or_default]
    pub disabled: bool,
    /// Whether it is its page's main button.
    #[prop_or_default]
    pub is_primary: bool,
    /// The reader's language.
    pub lang: Lang,
}

/// The outcome of copying.
#[derive(Copy, Clone, PartialEq)]
enum CopyState {
    Idle,
    Copied,
    Refused,
}

/// The button.
#[component]
pub fn CopyButton(props: &Props) -> Html {
    let strings = Strings::of(props.lang);
    let outcome = use_state(|| CopyState::Idle);
    let field = use_node_ref();
    {
        let outcome = outcome.setter();
        use_effect_with(props.text.clone(), move |_| outcome.set(CopyState::Idle));
    }
    {
        let field = field.clone();
        use_effect_with(*outcome, move |_| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                // A selectable field is always focusable.
                let _ = field.focus();
                field.select();
            }
        });
    }
    let on_click = {
        let (outcome, text) = (outcome.setter(), props.text.clone());
        move |_: MouseEvent| {
            let (outcome, text) = (outcome.clone(), text.clone());
            spawn_local(async move {
                let copied = copy(&text).await;
                outcome.set(if copied { CopyState::Copied } else { CopyState::Refused });
            });
        }
    };
    let said = match *outcome {
        CopyState::Idle => "",
        CopyState::Copied => strings.more().copied,
        CopyState::Refused => strings.more().copy_by_hand,
    };
    let name = props.about.as_ref().map(|about| format!("{}: {about}", props.label));
    html! {
        <>
            <button type="button" class={if props.is_primary { "btn btn--primary" } else { "btn" }}
                aria-label={name} disabled={props.disabled} onclick={on_click}>
                { icon(Sign::Copy) }<span>{ &props.label }</span>
            </button>
            <span role="status">{ said }</span>
            if *outcome == CopyState::Refused {
                <textarea ref={field} readonly=true rows="2" aria-label={&props.label}
                    value={&props.text} />
            }
        </>
    }
}
