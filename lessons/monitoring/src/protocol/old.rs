//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// A sample of any age counts as an answer, and a window may reach across a gap or a restart.
pub const OLD_SAMPLES_COUNT: OldFault = OldFault::before(2);
