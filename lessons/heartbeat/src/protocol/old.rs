//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// The accrual detector can learn from a pause of its own.
pub const LEARNS_FROM_PAUSE: OldFault = OldFault::before(2);
/// A server takes the acknowledgements of its earlier process, and its confirmation names no order.
pub const TAKES_OLD_ANSWERS: OldFault = OldFault::before(2);
/// A watcher whose looks are all late never judges.
pub const SLOW_WATCHER_NEVER_JUDGES: OldFault = OldFault::before(3);
