//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// Clients measure time by their wall clocks.
pub const WALL_CLOCK: OldFault = OldFault::before(2);
/// A client may report "no charge" although a copy of its payment can still be charged.
pub const FALSE_NO_CHARGE: OldFault = OldFault::before(3);
