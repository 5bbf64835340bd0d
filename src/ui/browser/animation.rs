//! Helpers for playback: advancing a run by one frame, the speed slider's scale, the frame loop, and media queries.

use super::deferred::Slice;
use crate::scene::decimal;
use crate::session::{Advance, Session};
use crate::sim::Micros;
pub use crate::ui::model::pace::{FRAME_MS_MAX, Pace, SPEED_MILLI_MAX, SPEED_MILLI_MIN};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// The most steps in one frame, so that the page stays responsive at any speed.
pub const STEPS_PER_FRAME: u32 = 600;

/// Advances a run towards `until`. Returns `Advance::Budget` if the frame's steps or its real time run out first.
pub fn advance(run: &mut Session, until: Micros) -> Advance {
    let slice = Slice::begin();
    for _ in 0..STEPS_PER_FRAME {
        let ended = run.advance(until, 1);
        if ended != Advance::Budget || slice.is_over() {
            return ended;
        }
    }
    Advance::Budget
}

/// The speed factor per slider position: a hundred positions make a factor of ten.
const FACTOR_PER_POSITION: f64 = 1.023_292_992_280_754;

/// The position of a speed on the logarithmic slider: 100 × log10 of the speed, rounded.
pub fn speed_to_slider(speed_milli: u32) -> u32 {
    let speed = f64::from(speed_milli.max(SPEED_MILLI_MIN));
    let (mut position, mut reached) = (0, 1.0);
    while reached * FACTOR_PER_POSITION < speed {
        (position, reached) = (position + 1, reached * FACTOR_PER_POSITION);
    }
    // Round up if the speed exceeds the geometric mean of the two neighbouring positions' speeds.
    position + u32::from(speed * speed > reached * reached * FACTOR_PER_POSITION)
}

/// The speed at a slider position, rounded to two significant digits.
pub fn slider_to_speed(position: u32) -> u32 {
    let exact = (0..position.min(1_000)).fold(1.0, |speed, _| speed * FACTOR_PER_POSITION);
    let mut step = 1.0;
    while step * 100.0 <= exact {
        step *= 10.0;
    }
    let rounded = libm::round(exact / step) * step;
    (rounded as u32).clamp(SPEED_MILLI_MIN, SPEED_MILLI_MAX)
}

/// How much virtual time goes by in a second of real time: `32 ms`, `2 s`.
pub fn speed_words(speed_milli: u32) -> String {
    match speed_milli {
        0..1_000 => format!("{speed_milli} ms"),
        _ => format!("{} s", decimal(f64::from(speed_milli) / 1000.0, 1)),
    }
}

/// A `requestAnimationFrame` loop. It reuses one closure for all frames, and stops when it is dropped.
pub struct Frames(Rc<Inner>);

type FrameClosure = Closure<dyn FnMut(f64)>;

struct Inner {
    closure: RefCell<Option<FrameClosure>>,
    /// The id of the requested frame.
    pending: Cell<Option<i32>>,
}

impl Frames {
    /// Nothing is called before [`Frames::start`]. The callback gets the frame's time in
    /// milliseconds.
    pub fn new(on_frame: impl Fn(f64) + 'static) -> Self {
        let inner = Rc::new(Inner { closure: RefCell::new(None), pending: Cell::new(None) });
        let weak = Rc::downgrade(&inner);
        let closure = Closure::new(move |frame_ms: f64| {
            if let Some(inner) = weak.upgrade() {
                inner.request();
                on_frame(frame_ms);
            }
        });
        *inner.closure.borrow_mut() = Some(closure);
        Self(inner)
    }

    /// Calls back from the next frame on.
    pub fn start(&self) {
        if self.0.pending.get().is_none() {
            self.0.request();
        }
    }

    /// Cancels the next frame.
    pub fn stop(&self) {
        if let (Some(id), Some(window)) = (self.0.pending.take(), web_sys::window()) {
            // Cancelling cannot fail for an id that the browser returned.
            let _ = window.cancel_animation_frame(id);
        }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.stop();
    }
}

impl Inner {
    fn request(&self) {
        let closure = self.closure.borrow();
        let (Some(closure), Some(window)) = (closure.as_ref(), web_sys::window()) else {
            return;
        };
        let frame_id = window.request_animation_frame(closure.as_ref().unchecked_ref());
        self.pending.set(frame_id.ok());
    }
}

/// True when the reader asked the system for less motion.
pub fn reduced_motion() -> bool {
    is_medium("(prefers-reduced-motion: reduce)")
}

/// Whether the reader points with a finger.
pub(in crate::ui) fn is_touch() -> bool {
    is_medium("(pointer: coarse)")
}

/// Whether the style sheets lay the page out for a phone.
pub(in crate::ui) fn is_phone() -> bool {
    is_medium("(max-width: 56.25em)")
}

/// Whether a CSS media query matches.
pub(in crate::ui) fn is_medium(query: &str) -> bool {
    let list = web_sys::window().and_then(|window| window.match_media(query).ok()?);
    list.is_some_and(|list| list.matches())
}
