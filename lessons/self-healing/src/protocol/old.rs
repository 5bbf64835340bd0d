//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// A round of probes that ends without its timeout loses its answers.
pub const ANSWERS_LOST: OldFault = OldFault::before(2);
/// A heartbeat of any age withdraws the verdict that its host is lost.
pub const UNDATED_HEARTBEATS: OldFault = OldFault::before(3);
/// A repeated kill restarts the timer for repetitions.
pub const REPEATED_KILL_DELAYS: OldFault = OldFault::before(3);
/// A copy of a probe counts as the next one.
pub const COPIED_PROBE_COUNTS: OldFault = OldFault::before(4);
