//! The limits of a run, and why a link is refused.

/// The most steps that a run takes. It can still be rewound then, and branched from before.
pub const STEPS_MAX: u32 = 150_000;

/// The most work that its faults may be (see [`engine::sim::World::work`]): a link can ask for thousands while thousands
/// of messages are on their way.
pub(crate) const WORK_MAX: u64 = 4_000_000;

/// The work between two checkpoints, and the most that a lookahead does: a fraction of a second in a browser.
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
    /// It is whole, but holds something that this lesson does not take.
    Refused,
}
