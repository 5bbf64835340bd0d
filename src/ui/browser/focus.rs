//! Moving the keyboard focus, and scrolling to where it goes.

use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, SvgElement};
use yew::prelude::{MouseEvent, TargetCast};

thread_local! {
    /// True if the reader last navigated with a pointer.
    pub static BY_POINTER: Cell<bool> = const { Cell::new(false) };
}

/// Moves the focus to an element of the page, be it HTML or SVG.
pub fn focus(element: &Element) {
    if let Some(svg) = element.dyn_ref::<SvgElement>() {
        // If focusing fails, the element is gone and no longer needs focus.
        let _ = svg.focus();
    } else if let Some(html) = element.dyn_ref::<HtmlElement>() {
        let _ = html.focus();
    }
}

/// Gives the focus back to the page.
pub fn leave_focus() {
    let document = web_sys::window().and_then(|window| window.document());
    let focused = document.and_then(|document| document.active_element());
    if let Some(focused) = focused.and_then(|focused| focused.dyn_into::<HtmlElement>().ok()) {
        // An element that cannot be blurred does not have focus.
        let _ = focused.blur();
    }
}

/// Scrolls to an element, if it exists, and focuses it, so that screen reader and keyboard users land where their
/// attention is needed.
pub fn come_to(selector: &str) {
    if let Some(found) = find(selector) {
        // A button is already close to where the reader is looking.
        if found.tag_name() != "BUTTON" {
            bring(&found);
        }
        take_focus(&found);
    }
}

/// Focuses an element, if it exists, without scrolling the page.
pub fn focus_on(selector: &str) {
    if let Some(found) = find(selector) {
        take_focus(&found);
    }
}

/// Scrolls no further than it takes to see an element; one that is too long to be seen whole is read from its
/// beginning on.
pub fn bring(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
    if let Some(first) = element.first_element_child() {
        first.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Whether any element matches.
pub fn is_on_page(selector: &str) -> bool {
    find(selector).is_some()
}

/// The first element of the page that matches.
pub fn find(selector: &str) -> Option<Element> {
    let document = web_sys::window()?.document()?;
    document.query_selector(selector).ok()?
}

/// A field that is being typed in keeps the focus.
fn take_focus(element: &Element) {
    let document = web_sys::window().and_then(|window| window.document());
    let focused = document.and_then(|document| document.active_element());
    let is_field = |it: Element| it.matches("textarea, select, input").unwrap_or(false);
    if let Some(element) = element.dyn_ref::<HtmlElement>()
        && !focused.is_some_and(is_field)
    {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        // This fails only if the element is not focusable.
        let _ = element.focus_with_options(&options);
    }
}

/// Returns focus to the page after a button is pressed with a pointer, so that Space plays the run instead of
/// pressing the button again. Keyboard users keep their focus.
pub fn leave_after_pointer(event: MouseEvent) {
    let button = event.target_dyn_into::<Element>();
    let button = button.and_then(|element| element.closest("button").ok()?);
    // A keyboard click has a click count of zero. A button that opens a popup gets focus back from the popup.
    let stays = |button: &Element| event.detail() == 0 || button.has_attribute("aria-haspopup");
    if let Some(button) = button.filter(|button| !stays(button))
        && let Ok(button) = button.dyn_into::<HtmlElement>()
    {
        let _ = button.blur();
    }
}

/// Gives the focus back to the page when something was chosen from a list with a pointer, for the same reason.
pub fn leave_list_after_pointer(list: &HtmlElement) {
    if BY_POINTER.get() {
        let _ = list.blur();
    }
}
