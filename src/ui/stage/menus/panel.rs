//! A panel next to the stage for choosing among its items. Unlike a dialog, it covers none of them, and they remain
//! usable while it is open.

use crate::ui::browser::focus::focus;
use crate::ui::browser::settings::use_prefs;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, KeyboardEvent};
use yew::prelude::*;

/// The properties of [`Panel`].
#[derive(Properties, PartialEq)]
#[allow(missing_docs)]
pub struct Props {
    pub title: AttrValue,
    /// The panel's name for a screen reader, where the title is an instruction.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    /// The panel's content.
    pub children: Html,
    /// True if the panel applies to all links, which are then highlighted while it is open.
    #[prop_or_default]
    pub links: bool,
    /// True if the panel stands below the stage, so that the words in the left column can be read while it is open.
    #[prop_or_default]
    pub low: bool,
    /// Emitted when the reader closed it: stop rendering it then.
    pub on_close: Callback<()>,
}

/// A panel that is open for as long as it is rendered. Escape closes it, wherever the focus is.
#[component]
pub fn Panel(props: &Props) -> Html {
    let strings = use_prefs().strings();
    let panel = use_node_ref();
    let on_close = props.on_close.clone();
    use_effect_with(panel.clone(), move |panel| {
        let document = web_sys::window().and_then(|window| window.document());
        let opener = document.as_ref().and_then(Document::active_element);
        let first = panel.cast::<Element>();
        let first = first.and_then(|panel| panel.query_selector("form button, input, li button").ok()?);
        if let Some(first) = first {
            focus(&first);
        }
        let keys = document.map(|document| {
            EventListener::new(&document, "keydown", move |event| {
                let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                if key.as_deref() == Some("Escape") {
                    on_close.emit(());
                }
            })
        });
        move || {
            drop(keys);
            if let Some(opener) = opener {
                focus(&opener);
            }
        }
    });
    let close = props.on_close.reform(|_: MouseEvent| ());
    let class = classes!("aside", props.links.then_some("aside--links"), props.low.then_some("aside--low"));
    html! {
        <dialog ref={panel} open=true {class} aria-label={props.name.as_ref().unwrap_or(&props.title)}>
            <header class="dialog__head">
                <h2>{ &props.title }</h2>
                <button type="button" class="btn btn--quiet btn--icon" aria-label={strings.more().close} onclick={close}>
                    { icon(Sign::Close) }
                </button>
            </header>
            { props.children.clone() }
        </dialog>
    }
}
