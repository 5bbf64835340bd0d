//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// A late result makes up for the deadlines that the active module has missed.
pub const LATE_RESULT_COUNTS: OldFault = OldFault::before(2);
