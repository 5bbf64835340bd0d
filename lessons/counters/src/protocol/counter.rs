//! The data type: a PN-counter (Shapiro et al. 2011). A G-counter is a PN-counter without subtractions.

use super::{Variant, Variants};
use engine::sim::NodeId;
use serde::Serialize;

/// A node during the life of one disk. Each identity has its own slot.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Identity {
    pub node: NodeId,
    /// The random number of its disk.
    pub life: u64,
}

/// Additions and subtractions. They are counted separately, so that both numbers only grow.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Count {
    /// The sum of the additions.
    pub p: i64,
    /// The sum of the subtractions.
    pub n: i64,
}

impl Count {
    /// The count of one update. A negative amount is a subtraction.
    pub fn of(amount: i64) -> Self {
        Self { p: amount.max(0), n: amount.saturating_neg().max(0) }
    }

    /// P minus N.
    pub fn value(self) -> i64 {
        self.p.saturating_sub(self.n)
    }

    /// Combines P with P, and N with N.
    pub fn zip(self, other: Self, combine: fn(i64, i64) -> i64) -> Self {
        Self { p: combine(self.p, other.p), n: combine(self.n, other.n) }
    }

    /// The sum of two counts.
    pub fn plus(self, other: Self) -> Self {
        self.zip(other, i64::saturating_add)
    }

    /// Whether both numbers are at least as large as those of `other`.
    pub fn covers(self, other: Self) -> bool {
        self.p >= other.p && self.n >= other.n
    }
}

/// A count for each identity that has made an update, sorted by identity.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Counter(Vec<(Identity, Count)>);

impl Counter {
    /// All slots.
    pub fn slots(&self) -> &[(Identity, Count)] {
        &self.0
    }

    fn find(&self, owner: Identity) -> Result<usize, usize> {
        self.0.binary_search_by_key(&owner, |slot| slot.0)
    }

    /// The count in a slot, or zero if the slot is unknown.
    pub fn get(&self, owner: Identity) -> Count {
        self.find(owner).map_or(Count::default(), |at| self.0[at].1)
    }

    /// Replaces the count in a slot.
    pub fn set(&mut self, owner: Identity, count: Count) {
        match self.find(owner) {
            Ok(at) => self.0[at].1 = count,
            Err(at) => self.0.insert(at, (owner, count)),
        }
    }

    pub(super) fn remove(&mut self, owner: Identity) {
        self.0.retain(|slot| slot.0 != owner);
    }

    /// The sum of all slots.
    pub fn total(&self) -> Count {
        self.0.iter().fold(Count::default(), |sum, slot| sum.plus(slot.1))
    }

    /// Keeps the maximum of each slot (Shapiro et al. 2011). Returns the owners of the slots that changed.
    pub fn merge(&mut self, other: &Self, variants: Variants<Variant>) -> Vec<Identity> {
        let mut changed = Vec::new();
        for &(owner, theirs) in other.slots() {
            let mine = self.find(owner).ok().map(|at| self.0[at].1);
            let merged = match mine {
                None if variants.has(Variant::NewIgnored) => continue,
                None => theirs,
                Some(mine) if variants.has(Variant::EqualSkipped) && mine == theirs => continue,
                Some(mine) if variants.has(Variant::MergeAdds) => mine.plus(theirs),
                Some(mine) if variants.has(Variant::Averages) => mine.zip(theirs, i64::midpoint),
                Some(_) if variants.has(Variant::Overwrites) => theirs,
                Some(_) if variants.has(Variant::KnownKept) => continue,
                Some(mine) => mine.zip(theirs, i64::max),
            };
            if mine != Some(merged) {
                self.set(owner, merged);
                changed.push(owner);
            }
        }
        changed
    }
}
