//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// Placement also counts racks without a living node.
pub const DEAD_RACKS_COUNT: OldFault = OldFault::before(2);
/// Placement ignores the rack of a copy's source.
pub const SOURCE_RACK_IGNORED: OldFault = OldFault::before(2);
/// A deletion may leave only the replica of a silent node.
pub const RELIES_ON_SILENT_NODE: OldFault = OldFault::before(3);
/// An old heartbeat counts as new, and a damaged replica is deleted without a wait.
pub const DELETES_UNCHECKED: OldFault = OldFault::before(4);
