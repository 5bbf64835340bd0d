//! The faults of earlier editions, which old links still replay.

use super::Shop;
use engine::protocols::{Edition, OldFault};

/// The backup takes a position in the log from a primary that has been replaced.
pub const REPLACED_PRIMARY_TRUSTED: OldFault = OldFault::before(2);
/// A standby takes a restore, so its log is no longer a copy of the primary's.
pub const STANDBY_TAKES_RESTORE: OldFault = OldFault::before(2);
/// The replicas run the first edition of Raft.
const FIRST_RAFT: OldFault = OldFault::before(3);
/// A primary without a lease beats like any other.
pub const BEATS_WITHOUT_LEASE: OldFault = OldFault::before(4);

/// The edition of Raft that the replicas run.
pub fn raft_of(shop: &Shop) -> Edition {
    if shop.edition.has(FIRST_RAFT) { Edition::FIRST } else { Edition::NEWEST }
}
