//! Deltas: a peer receives only the slots that changed since its last acknowledgement (Almeida et al. 2016).
//!
//! A later version of a slot includes all earlier ones. The buffer therefore keeps only the number of each slot's last
//! change, and needs no garbage collection. Empty deltas are sent too: their acknowledgements reveal a wiped peer.

use super::{Counter, Counters, Identity, Mode};
use engine::sim::{Cx, NodeId};
use litemap::LiteMap;
use serde::Serialize;

/// A range of one sender's changes.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Interval {
    /// The sender's random number for this boot. The numbering of changes restarts after a crash.
    boot: u64,
    /// The last change before the range; `None` for the whole state.
    pub since: Option<u64>,
    /// The last change in the range.
    upto: u64,
}

/// The changes since a replica booted, and the progress of its peers. It is lost in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Buffer {
    boot: u64,
    /// The number of the last change.
    last: u64,
    /// The last change of each slot.
    changed: LiteMap<Identity, u64>,
    /// For each peer, the random id of its disk (its `life`), and the last change that it acknowledged.
    acked: LiteMap<NodeId, (u64, u64)>,
}

impl Buffer {
    pub(super) fn start(counters: &Counters, cx: &mut Cx<Counters>) -> Self {
        let mut buffer = Self::default();
        if counters.mode == Mode::Delta {
            buffer.boot = cx.random().below(u64::MAX);
        }
        buffer
    }

    pub(super) fn record(&mut self, owner: Identity) {
        self.last += 1;
        self.changed.insert(owner, self.last);
    }

    /// Whether a peer has acknowledged every change.
    pub fn is_acked_by(&self, peer: NodeId) -> bool {
        self.acked.get(&peer).is_some_and(|(_, upto)| *upto == self.last)
    }

    /// The current counts of the slots that a peer may lack. A peer that has acknowledged nothing gets the whole
    /// state (Almeida et al. 2016).
    pub(super) fn delta_for(&self, peer: NodeId, counter: &Counter) -> (Interval, Counter) {
        let since = self.acked.get(&peer).map(|(_, upto)| *upto);
        let mut delta = Counter::default();
        for (owner, count) in counter.slots() {
            // A slot without a change since the boot has `None`, which is less than any `Some`.
            if since.is_none() || self.changed.get(owner).copied() > since {
                delta.set(*owner, *count);
            }
        }
        (Interval { boot: self.boot, since, upto: self.last }, delta)
    }

    /// Advances a peer's progress, provided that the interval leaves no gap (Almeida et al. 2016).
    pub(super) fn on_delta_ack(&mut self, peer: NodeId, interval: Interval, life: u64) {
        if interval.boot != self.boot {
            return;
        }
        // If the peer's disk was wiped, it has a new `life`, and its earlier progress is void.
        let known = self.acked.remove(&peer).filter(|(known_life, _)| *known_life == life);
        let mut progress = known.map(|(_, upto)| upto);
        // `None` is less than any `Some`, so the whole state never leaves a gap.
        let leaves_no_gap = interval.since <= progress;
        if leaves_no_gap {
            progress = progress.max(Some(interval.upto));
        }
        if let Some(upto) = progress {
            self.acked.insert(peer, (life, upto));
        }
    }
}
