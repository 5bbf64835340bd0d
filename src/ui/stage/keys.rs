//! Maps DOM events to the stage's nodes, links and messages (each a [`Pick`]), and moves the focus between them.

use super::pick::{self, Pick};
use crate::ui::browser::focus::focus;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The thing that an event happened on.
pub fn picked(target: web_sys::EventTarget) -> Option<Pick> {
    let element: Element = target.dyn_into().ok()?;
    let item = element.closest("[data-pick]").ok()??;
    pick::from_tag(&item.get_attribute("data-pick")?)
}

/// Whether an event happened within an element that matches a selector.
pub fn is_within(event: &web_sys::Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

/// Returns the thing whose menu the key opens: Enter does, and Space if `space_opens`. Up and Down move the focus.
pub fn on_key(event: KeyboardEvent, space_opens: bool) -> Option<Pick> {
    match event.key().as_str() {
        " " if !space_opens => None,
        "Enter" | " " => {
            let pick = picked(event.target()?)?;
            event.prevent_default();
            event.stop_propagation();
            Some(pick)
        }
        key @ ("ArrowUp" | "ArrowDown") => {
            let element: Element = event.target()?.dyn_into().ok()?;
            let next = neighbour(&element, key == "ArrowDown");
            event.prevent_default();
            focus(&next?);
            None
        }
        _ => None,
    }
}

/// The thing after or before this one in its layer.
fn neighbour(element: &Element, after: bool) -> Option<Element> {
    let item = element.closest("[data-pick]").ok()??;
    let layer = item.closest(".links, .nodes, .messages").ok()??;
    let all = layer.query_selector_all("[data-pick]").ok()?;
    let here = (0..all.length()).find(|k| all.item(*k).as_ref() == Some(item.as_ref()))?;
    let next = if after { here + 1 } else { here.checked_sub(1)? };
    all.item(next)?.dyn_into().ok()
}

/// The element of a thing on the stage.
pub fn element_of(pick: Pick) -> Option<Element> {
    let selector = format!("[data-pick=\"{}\"]", pick::tag(pick));
    web_sys::window()?.document()?.query_selector(&selector).ok()?
}
