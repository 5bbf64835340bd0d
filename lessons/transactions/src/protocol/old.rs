//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// Transactions that wait for one bank can keep out those between other banks.
pub const ONE_BANK_BLOCKS_ALL: OldFault = OldFault::before(2);
