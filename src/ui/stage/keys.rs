//! Maps DOM events to the stage's nodes, links and messages (each a [`Pick`]), and moves the focus between them.

use super::pick::{self, Pick};
use crate::ui::browser::focus::focus;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent};

/// The thing that an event happened on.
pub fn picked(target: web_sys::EventTarget) -> Option<Pick> {
    let element: Element = target.dyn_into().ok()?;
    let item = element.closest("[data-pick]").ok()??;
    pick::from_tag(&item.get_attribute("data-pick")?)
}

/// The thing that was clicked. The middle of a node belongs to it, even while a message passes over it.
pub fn clicked(event: &MouseEvent) -> Option<Pick> {
    let (top, (x, y)) = (picked(event.target()?)?, (f64::from(event.client_x()), f64::from(event.client_y())));
    let is_in_middle = |pick: &Pick| {
        let area = element_of(*pick).filter(|_| matches!(pick, Pick::Node(_))).map(|it| it.get_bounding_client_rect());
        let is_near = |at: f64, start: f64, length: f64| (at - start - length / 2.0).abs() < length / 4.0;
        area.is_some_and(|it| is_near(x, it.x(), it.width()) && is_near(y, it.y(), it.height()))
    };
    let below = web_sys::window()?.document()?.elements_from_point(x as f32, y as f32);
    below.iter().filter_map(|it| picked(it.dyn_into().ok()?)).find(is_in_middle).or(Some(top))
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
