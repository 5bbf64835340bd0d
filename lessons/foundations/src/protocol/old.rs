//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// A node does not keep its messages for others that have fallen behind.
pub const NO_CATCHING_UP: OldFault = OldFault::before(2);
