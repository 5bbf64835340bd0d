//! The limits of a run, and why a link is refused.

/// The most steps that a run takes. It can still be rewound then, and branched from before.
pub const STEPS_MAX: u32 = 150_000;

/// The most work that a run may do (see [`engine::sim::World::work`]). Steps alone do not bound the cost: a shared link
/// can inject thousands of faults, each of which affects thousands of messages in flight.
pub(crate) const WORK_MAX: u64 = 4_000_000;

/// A run saves an extra checkpoint after each such amount of work, and a lookahead stops after it. It takes a fraction
/// of a second in a browser.
pub(crate) const WORK_STRIDE: u64 = 250_000;

/// Why a link cannot be created or opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// The run is too long for a link.
    TooLong,
    /// Characters are missing or changed.
    Damaged,
    /// It was made by a later version of the engine, and might not replay the same.
    OtherVersion(u32),
    /// It is of another lesson.
    OtherLesson(String),
    /// It is undamaged, but has content that this lesson does not accept.
    Refused,
}
