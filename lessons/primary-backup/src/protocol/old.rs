//! The faults of earlier editions, which old links still replay.

use engine::protocols::OldFault;

/// The servers act as [`super::Variant::NoDiskIdentity`] does.
pub const NO_DISK_IDENTITY: OldFault = OldFault::before(2);
/// One ping brings a silent server back.
pub const ONE_PING_SUFFICES: OldFault = OldFault::before(3);
/// A server redirects a request any number of times.
pub const REDIRECTS_FOR_EVER: OldFault = OldFault::before(3);
/// A server counts as steady however briefly it has been back.
pub const STEADY_TOO_SOON: OldFault = OldFault::before(4);
