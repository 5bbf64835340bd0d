//! Turns wheel, pointer, key and resize events on the space-time diagram into its messages.

use super::{Msg, SpaceTimePanel};
use crate::sim::Micros;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver, WheelEvent};
use yew::html::Scope as Link;
use yew::prelude::*;

/// The class of a pane in which time runs to the right.
pub const ACROSS: &str = "space-time__pane--across";
/// A pointer that moved less than this clicks, in pixels.
const CLICK_PX: f64 = 4.0;
/// The wheel distance, in pixels, that doubles or halves the visible span.
const DOUBLING_PX: f64 = 240.0;
/// Pixels per wheel line, for browsers that report lines.
const LINE_PX: f64 = 33.0;
/// How far an arrow key pans, in thousandths of the visible span.
const KEY_PAN: i64 = 200;

/// Listens for as long as it is kept.
pub struct Listeners {
    _wheel: EventListener,
    observer: ResizeObserver,
    _measure: Closure<dyn FnMut()>,
}

impl Drop for Listeners {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Listens to the wheel over the pane, and to its width.
pub fn listen(link: &Link<SpaceTimePanel>, pane: &NodeRef) -> Option<Listeners> {
    let element: Element = pane.cast()?;
    let measure = {
        let (link, element) = (link.clone(), element.clone());
        Closure::<dyn FnMut()>::new(move || {
            let (link, width) = (link.clone(), element.get_bounding_client_rect().width());
            // This changes the layout, which browsers object to during a resize notification.
            Timeout::new(0, move || link.send_message(Msg::Width(width))).forget();
        })
    };
    let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok()?;
    observer.observe(&element);
    let options = EventListenerOptions::enable_prevent_default();
    let (link, pane) = (link.clone(), element.clone());
    let wheel = EventListener::new_with_options(&element, "wheel", options, move |event| {
        let wheel_message = event.dyn_ref().and_then(|event| wheel_message(&pane, event));
        if let Some(msg) = wheel_message {
            event.prevent_default();
            link.send_message(msg);
        }
    });
    Some(Listeners { _wheel: wheel, observer, _measure: measure })
}

/// The message for a wheel event. In the narrow column the wheel scrolls, unless Ctrl is held, as it is during a
/// pinch.
fn wheel_message(pane: &Element, event: &WheelEvent) -> Option<Msg> {
    let across = pane.class_list().contains(ACROSS);
    if !across && !event.ctrl_key() {
        return None;
    }
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { LINE_PX } else { 1.0 };
    let (x, y) = (event.delta_x() * unit, event.delta_y() * unit);
    if x.abs() > y.abs() {
        return Some(Msg::Pan(x as i64));
    }
    if event.shift_key() {
        return Some(Msg::Pan(y as i64));
    }
    let area = pane.get_bounding_client_rect();
    let along = match across {
        true => f64::from(event.client_x()) - area.left(),
        false => f64::from(event.client_y()) - area.top(),
    };
    let factor = libm::exp2(y.clamp(-DOUBLING_PX, DOUBLING_PX) / DOUBLING_PX);
    Some(Msg::Magnify { factor, along })
}

/// The message for a key pressed while the diagram has focus.
pub fn key(event: &KeyboardEvent) -> Option<Msg> {
    let msg = match event.key().as_str() {
        "ArrowLeft" | "ArrowUp" => Msg::Pan(-KEY_PAN),
        "ArrowRight" | "ArrowDown" => Msg::Pan(KEY_PAN),
        "+" | "=" => Msg::Zoom { wider: false },
        "-" => Msg::Zoom { wider: true },
        "Home" => Msg::First,
        "End" => Msg::Present,
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg)
}

/// Where a pointer grabbed the diagram, and the diagram's start time at that point.
pub type Grab = Rc<Cell<Option<(f64, Micros)>>>;

fn along(event: &PointerEvent, across: bool) -> f64 {
    f64::from(if across { event.client_x() } else { event.client_y() })
}

/// The `pointerdown` handler, which starts a drag. `from` is the start of the visible time range.
pub fn down(grab: &Grab, across: bool, from: Micros) -> Callback<PointerEvent> {
    let grab = grab.clone();
    Callback::from(move |event: PointerEvent| {
        if event.button() == 0 {
            grab.set(Some((along(&event, across), from)));
        }
    })
}

/// The `pointermove` handler, which pans the diagram during a drag.
pub fn drag(link: &Link<SpaceTimePanel>, grab: &Grab, pane: &NodeRef, across: bool) -> Callback<PointerEvent> {
    let (link, grab, pane) = (link.clone(), grab.clone(), pane.clone());
    Callback::from(move |event: PointerEvent| {
        let Some((start, from)) = grab.get().filter(|_| event.buttons() != 0) else {
            return;
        };
        let by = along(&event, across) - start;
        if by.abs() < CLICK_PX {
            return;
        }
        // From here on this is a drag, not a click on the element under the pointer.
        if let Some(pane) = pane.cast::<Element>() {
            // Capture fails if the pointer is already gone, which is harmless.
            let _ = pane.set_pointer_capture(event.pointer_id());
        }
        link.send_message(Msg::Drag { from, by });
    })
}

/// The handler that ends a drag.
pub fn drop(grab: &Grab) -> Callback<PointerEvent> {
    let grab = grab.clone();
    Callback::from(move |_: PointerEvent| grab.set(None))
}
