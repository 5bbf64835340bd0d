//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// The service looks for the GUID, instead of the worker. ZooKeeper does not.
pub const SERVICE_FINDS_GUID: OldFault = OldFault::before(2);
/// A waiter that gets no answer in time keeps the lock for ever.
pub const WAITER_BLOCKS_QUEUE: OldFault = OldFault::before(4);
