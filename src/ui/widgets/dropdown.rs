//! A button that shows and hides a panel of further controls.

use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::focus::focus;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

/// The properties of [`Dropdown`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The value of its `data-role` attribute.
    pub role: &'static str,
    /// The classes of the button.
    pub class: &'static str,
    /// What the button shows.
    pub face: Html,
    /// The name of the button, where its face does not give it.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// The panel. A button or a link in it closes it, unless it is within `[data-stays]`.
    pub children: Html,
}

/// The button and its panel. Escape closes the panel, and so does a press or a focus outside it.
#[component]
pub fn Dropdown(props: &Props) -> Html {
    let (root, button) = (use_node_ref(), use_node_ref());
    let open = use_state_eq(|| false);
    {
        let (root, setter) = (root.clone(), open.setter());
        use_effect_with(*open, move |is_open| {
            let document = web_sys::window().and_then(|window| window.document());
            let listen = |name| {
                let (root, setter) = (root.clone(), setter.clone());
                Some(EventListener::new(document.as_ref().filter(|_| *is_open)?, name, move |event| {
                    let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
                    if !root.get().is_some_and(|root| root.contains(target.as_ref())) {
                        setter.set(false);
                    }
                }))
            };
            let listeners = ["pointerdown", "focusin"].map(listen);
            move || drop(listeners)
        });
    }
    // The button takes the focus, so that a dialog that the panel opens has somewhere to return it.
    let close = {
        let (button, setter) = (button.clone(), open.setter());
        Callback::from(move |()| {
            setter.set(false);
            button.cast::<Element>().inspect(focus);
        })
    };
    let is_open = *open;
    let on_key = close.filter_reform(move |event: KeyboardEvent| (is_open && event.key() == "Escape").then_some(()));
    let on_click = close.filter_reform(|event: MouseEvent| {
        let pressed = event.target_dyn_into::<Element>()?.closest("button, a").ok()??;
        pressed.closest("[data-stays]").ok()?.is_none().then_some(())
    });
    html! {
        <div ref={root} class="dropdown" data-role={props.role} onkeydown={move |event| _ = on_key.emit(event)}>
            <button ref={button} type="button" class={props.class} aria-expanded={is_open.to_string()}
                aria-label={props.label.clone()} title={props.label.clone()}
                onclick={move |_: MouseEvent| open.set(!is_open)}>{ props.face.clone() }</button>
            <div class="dropdown__panel" hidden={!is_open} onclick={move |event| _ = on_click.emit(event)}>
                // Rendering the children would fetch the chunk `actions`, so a closed panel waits until it has loaded.
                if is_open || Chunk::Actions.is_here() { { props.children.clone() } }
            </div>
        </div>
    }
}
