//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// The leader acts as [`super::Variant::OldRoundCounted`] does.
pub const OLD_ROUND_COUNTED: OldFault = OldFault::before(2);
/// A leader that is the only member still waits for a reply.
pub const LONE_LEADER_WAITS: OldFault = OldFault::before(2);
/// A spare can join only if it lacks no committed entry.
pub const SPARE_MUST_LACK_NOTHING: OldFault = OldFault::before(2);
/// A repeated read waits for a new round of heartbeats.
pub const REPEATED_READ_WAITS: OldFault = OldFault::before(3);
