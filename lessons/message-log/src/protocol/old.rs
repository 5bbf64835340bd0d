//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// A fetch does not name its sender's disk.
pub const DISK_UNNAMED: OldFault = OldFault::before(2);
/// The shop ignores a late confirmation.
pub const LATE_CONFIRMATION_IGNORED: OldFault = OldFault::before(3);
