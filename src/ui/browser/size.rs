//! The size of an element, as it changes.

use crate::scene::Point;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The present size of an element. `None` if it is out of sight.
pub(in crate::ui) fn size_of_element(element: &Element) -> Option<Point> {
    let area = element.get_bounding_client_rect();
    // Rounded down, so that a drawing of this size is never made smaller.
    let (x, y) = (libm::floor(area.width()), libm::floor(area.height()));
    (x > 0.0 && y > 0.0).then_some(Point { x, y })
}

/// Tells the size of an element before it is first painted and whenever it changes, for as long as this is kept.
pub(in crate::ui) struct Watch {
    observer: ResizeObserver,
    _tell: Closure<dyn FnMut()>,
}

impl Watch {
    pub(in crate::ui) fn new(element: Element, on_size: Callback<Point>) -> Option<Self> {
        let watched = element.clone();
        let tell = Closure::<dyn FnMut()>::new(move || {
            // An element that is out of sight keeps its last size.
            if let Some(size) = size_of_element(&watched) {
                on_size.emit(size);
            }
        });
        let observer = ResizeObserver::new(tell.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(Self { observer, _tell: tell })
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// The size of an element; zero until it is known.
#[hook]
pub(in crate::ui) fn use_size(element: &NodeRef) -> Point {
    let size = use_state_eq(Point::default);
    let setter = size.setter();
    use_effect_with(element.clone(), move |element| {
        let on_size = Callback::from(move |size| setter.set(size));
        let watch = element.cast().and_then(|element| Watch::new(element, on_size));
        move || drop(watch)
    });
    *size
}
