//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// The balancer acts as [`super::Variant::StartsOver`] does.
pub const STARTS_OVER: OldFault = OldFault::before(2);
