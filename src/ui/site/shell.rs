//! The shell around every page: the skip link, the bar, the content and help.

use super::bar::bar;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::chunks::{Chunk, over, use_chunks};
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::focus::come_to;
use crate::ui::browser::keyboard;
use crate::ui::browser::settings::{Prefs, use_prefs};
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

/// The properties of [`Shell`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The class of the content.
    #[prop_or_default]
    pub class: Classes,
    /// The lesson title shown in the bar.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The story of the lesson that is shown.
    #[prop_or_default]
    pub subtitle: Option<AttrValue>,
    /// What the title opens, beside the way to the other lessons.
    #[prop_or_default]
    pub picker: Html,
    /// A lesson's own entries for the bar's menu. Without any, the bar has no menu.
    #[prop_or_default]
    pub more: Option<Html>,
    /// The course that the page is of, as the query of its address; see [`crate::homework::course`].
    #[prop_or_default]
    pub course: Option<AttrValue>,
    /// Offered as "share" when there is something to share.
    #[prop_or_default]
    pub on_share: Option<Callback<()>>,
    /// Whether presenter mode is on; `None` where there is none.
    #[prop_or_default]
    pub presenter: Option<bool>,
    /// Turns presenter mode on or off.
    #[prop_or_default]
    pub on_presenter: Callback<()>,
    /// The content.
    pub children: Html,
}

/// A page with its bar.
#[component]
pub fn Shell(props: &Props) -> Html {
    let prefs = use_prefs();
    let strings = prefs.strings();
    let help = use_state(|| false);
    let content = use_node_ref();
    use_help_key(prefs.settings.keys, &help);
    let skip = {
        let content = content.clone();
        move |event: MouseEvent| {
            // A link to an anchor would change the route.
            event.prevent_default();
            if let Some(content) = content.cast::<HtmlElement>() {
                let _ = content.focus();
            }
        }
    };
    let skip = html! {
        <>
            <a class="skip" href="#/" onclick={skip}>{ strings.skip_to_content }</a>
            if props.on_share.is_some() {
                <a class="skip" href="#/" onclick={skip_to_next}>{ strings.skip_to_next }</a>
            }
        </>
    };
    let set_help = |on: bool| {
        let help = help.setter();
        Callback::from(move |()| help.set(on))
    };
    html! {
        <>
            { bar(&prefs, props, &set_help(true), skip) }
            <main ref={content} tabindex="-1" class={props.class.clone()}>
                <Deferred>{ props.children.clone() }</Deferred>
            </main>
            if *help {
                <Help on_close={set_help(false)} />
            }
        </>
    }
}

/// Focuses the most urgent part of a lesson: a violation, a question, Continue or Play.
fn skip_to_next(event: MouseEvent) {
    event.prevent_default();
    // The last visible one keeps the focus.
    for selector in [".transport__play", ".story__onward", ".predict", ".climax"] {
        come_to(selector);
    }
}

type DrawHelp = fn(&Prefs, &Callback<()>) -> Html;

/// Filled by the chunk `tools`.
pub(in crate::ui) static HELP_SLOT: Slot<DrawHelp> = Slot::new();

/// The properties of [`Help`].
#[derive(PartialEq, Properties)]
struct HelpProps {
    on_close: Callback<()>,
}

/// The help dialog, once it has loaded.
#[component]
fn Help(props: &HelpProps) -> Html {
    let prefs = use_prefs();
    if let Some(coming) = use_chunks(&[Chunk::Tools]) {
        return over(coming, prefs.strings(), &props.on_close);
    }
    HELP_SLOT.get().map_or_else(Html::default, |help| help(&prefs, &props.on_close))
}

/// Opens help on `?`, when single keys are shortcuts.
#[hook]
fn use_help_key(keys: bool, help: &UseStateHandle<bool>) {
    let help = help.setter();
    use_effect_with(keys, move |keys| {
        let listener = keys.then(|| {
            let window = web_sys::window().expect("a page has a window");
            EventListener::new(&window, "keydown", move |event| {
                let asked = event
                    .dyn_ref::<KeyboardEvent>()
                    .is_some_and(|event| keyboard::key_name(event) == "?" && !keyboard::is_typing(event));
                if asked {
                    help.set(true);
                }
            })
        });
        move || drop(listener)
    });
}
