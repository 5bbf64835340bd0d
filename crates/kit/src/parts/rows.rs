//! Protocol-independent details of a node for the stage and the State tab.

use crate::scene::{Glance, Shape, TimerArc, Tint};
use crate::session::ViewRow;
use core::hash::{Hash, Hasher};
use engine::i18n::Lang;
use engine::sim::{Protocol, Slot};
use xxhash_rust::xxh64::Xxh64;

/// The placeholder for a missing node or value.
pub const NOBODY: &str = "–";

/// A node that shows nothing but its name.
pub fn blank(shape: Shape) -> Glance {
    Glance {
        shape,
        tint: Tint::NEUTRAL,
        role: String::new(),
        crowned: false,
        badge: String::new(),
        dots: Vec::new(),
        strip: Vec::new(),
        strip_hidden: 0,
        strip_framed: None,
        arc: None,
    }
}

/// The arc of a timer of a node, while the timer is armed.
pub fn timer_arc<P: Protocol>(slot: &Slot<P>, timer: &P::Timer) -> Option<TimerArc> {
    let armed = slot.timers.get(timer)?;
    Some(TimerArc { armed_at: armed.armed_at, fire_at: armed.fire_at })
}

/// The label shown instead of a node's role while it is down.
pub fn down(lang: Lang) -> &'static str {
    lang.pick("down", "已宕机")
}

/// A row of the State tab; durable when it is on the node's disk.
pub fn row(name: &'static str, value: impl Into<String>, durable: bool) -> ViewRow {
    ViewRow { name, value: value.into(), durable }
}

/// A row of the State tab for a value that survives a crash.
pub fn disk_row(name: &'static str, value: impl Into<String>) -> ViewRow {
    row(name, value, true)
}

/// A row of the State tab for a value that a crash loses.
pub fn memory_row(name: &'static str, value: impl Into<String>) -> ViewRow {
    row(name, value, false)
}

/// Several values in one row, or nothing.
pub fn joined(values: impl IntoIterator<Item = String>, between: &str) -> String {
    let values: Vec<String> = values.into_iter().collect();
    if values.is_empty() { NOBODY.to_owned() } else { values.join(between) }
}

/// How many there are, as a count of a scene.
pub fn count_as_u32(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

/// A cache key for a backdrop's content: see [`crate::session::Picture::backdrop_key`].
pub fn key_of(shown: &impl Hash) -> u64 {
    let mut hasher = Xxh64::new(0);
    shown.hash(&mut hasher);
    hasher.finish()
}
