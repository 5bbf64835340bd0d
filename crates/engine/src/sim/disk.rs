//! How disks handle writes.

use super::{NodeId, Protocol, RecordId};
use serde::{Deserialize, Serialize};

/// Whether a protocol keeps anything on disk. If it does not, it has no writes to spoil.
pub const fn has_disks<P: Protocol>() -> bool {
    size_of::<P::Disk>() > 0
}

/// A change in a disk's behaviour. All of these happen to real disks: unflushed caches, writes that never reach the
/// platter, and power failures in mid-write.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum DiskFault {
    /// It acknowledges writes but only caches them: a crash loses everything written since the fault began.
    Lies,
    /// It acknowledges the next write but loses it.
    Loses,
    /// Its node crashes in the middle of the next write.
    Tears,
    /// It works correctly again, and flushes its cache.
    Sound,
}

/// A disk has lost data that it had acknowledged.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct DataLoss {
    /// Whose disk.
    pub node: NodeId,
    /// The record of the wipe, the crash or the lost write.
    pub record: RecordId,
    /// Whether the disk was wiped. Otherwise it lost only some writes, which its node cannot tell.
    pub is_wipe: bool,
}

/// How a disk treats writes now.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Writes<D> {
    /// A handler's writes are durable before its messages leave.
    Durable,
    /// Only this state is durable; the rest is in a cache.
    Cached(Box<D>),
    /// The next write is lost, because of this fault.
    LosesNext(RecordId),
    /// The next write is torn, because of this fault.
    TearsNext(RecordId),
}

impl<D: Clone> Writes<D> {
    /// Applies a fault to a disk that holds `disk`. A disk has one fault at a time, so a different one flushes the cache.
    pub(super) fn apply(&mut self, fault: DiskFault, disk: &D, record: RecordId) {
        *self = match fault {
            DiskFault::Lies if matches!(self, Self::Cached(_)) => return,
            DiskFault::Lies => Self::Cached(Box::new(disk.clone())),
            DiskFault::Loses => Self::LosesNext(record),
            DiskFault::Tears => Self::TearsNext(record),
            DiskFault::Sound => Self::Durable,
        };
    }

    /// The fault that strikes the next write.
    pub(crate) const fn strikes_next(&self) -> Option<RecordId> {
        match self {
            Self::LosesNext(record) | Self::TearsNext(record) => Some(*record),
            Self::Durable | Self::Cached(_) => None,
        }
    }
}
