//! One register that can hold several values at once: a dotted version vector set (Preguiça et al. 2010).

use super::{Quorums, Variant};
use engine::sim::{NodeId, sort_few};
use serde::{Deserialize, Serialize};

/// A value that clients write.
pub type Value = u32;

/// One incarnation of a server, starting from an empty disk. A server that has lost its write
/// counter continues as a new actor, so no two writes share a dot.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Actor {
    pub server: NodeId,
    /// A random number, drawn when the server found its disk empty.
    pub life: u32,
}

/// The name of one write: the server that took it, and that server's number for it.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Dot {
    /// The actor that accepted it.
    pub actor: Actor,
    /// Which of its writes this is, counted from one.
    pub number: u32,
}

/// Which writes are known: for each actor, the number of the last; all before that one are known too.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct VersionVector(Vec<(Actor, u32)>);

impl VersionVector {
    /// The number of the last known write of an actor; zero when there is none.
    pub fn last_of(&self, actor: Actor) -> u32 {
        let mut entries = self.0.iter();
        let entry = entries.find(|(other, _)| *other == actor);
        entry.map_or(0, |(_, number)| *number)
    }

    /// The number of a server's last known write, counted across all its incarnations.
    pub fn last_at(&self, server: NodeId) -> u32 {
        let entries = self.0.iter();
        let of_server = entries.filter(|(actor, _)| actor.server == server);
        of_server.map(|(_, number)| *number).sum()
    }

    /// Whether a write is known.
    pub fn covers(&self, dot: Dot) -> bool {
        self.last_of(dot.actor) >= dot.number
    }

    /// Whether every write is known that the other vector knows.
    pub fn descends_from(&self, other: &Self) -> bool {
        let mut entries = other.0.iter();
        entries.all(|(actor, number)| self.last_of(*actor) >= *number)
    }

    /// Marks a write as known, together with all earlier writes of its actor.
    pub fn add(&mut self, dot: Dot) {
        if self.covers(dot) {
            return;
        }
        self.0.retain(|(actor, _)| *actor != dot.actor);
        self.0.push((dot.actor, dot.number));
        sort_few(&mut self.0);
    }

    /// Takes in all that another vector knows: of each actor, the larger number counts.
    pub fn join(&mut self, other: &Self) {
        for (actor, number) in &other.0 {
            self.add(Dot { actor: *actor, number: *number });
        }
    }
}

/// A value that no later write has replaced, as far as is known. If there are several, they are siblings.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Sibling {
    /// The write that stored it.
    pub dot: Dot,
    /// The value; `None` for a deletion, whose trace has to stay (a *tombstone*).
    pub value: Option<Value>,
    /// The wall-clock time of the server that accepted it, in microseconds. Only one variant uses
    /// it.
    pub at_us: i64,
}

/// A copy of the register. Equal vectors mean equal copies: they know of the same writes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Register {
    /// The writes that this copy knows of, also those whose values were replaced.
    pub vector: VersionVector,
    /// The values that are left.
    pub siblings: Vec<Sibling>,
}

impl Register {
    /// The values, without tombstones.
    pub fn values(&self) -> impl Iterator<Item = Value> {
        self.siblings.iter().filter_map(|sibling| sibling.value)
    }

    /// Whether the value of a write is still here.
    pub fn holds(&self, dot: Dot) -> bool {
        self.siblings.iter().any(|sibling| sibling.dot == dot)
    }

    fn sorted(vector: VersionVector, mut siblings: Vec<Sibling>) -> Self {
        sort_few(&mut siblings);
        Self { vector, siblings }
    }
}

impl Quorums {
    /// The register after a write by a client that had seen `context`: the write replaces exactly
    /// the values that the client had seen.
    pub fn written(&self, register: &Register, write: Sibling, context: &VersionVector) -> Register {
        let survives = |sibling: &Sibling| {
            if self.variants.has(Variant::ReplacesAll) {
                return false;
            }
            if self.variants.has(Variant::NoDots) {
                return !context.descends_from(&register.vector);
            }
            self.variants.has(Variant::LatestWins) || !context.covers(sibling.dot)
        };
        let left = register.siblings.iter().copied();
        let mut siblings: Vec<Sibling> = left.filter(survives).collect();
        siblings.push(write);
        let mut vector = register.vector.clone();
        vector.join(context);
        vector.add(write.dot);
        self.reduced(Register::sorted(vector, siblings))
    }

    /// The merge of two copies. A value held by only one of them has been replaced if the other
    /// knows of its write; otherwise the other has not heard of it yet.
    pub fn merged(&self, own: &Register, other: &Register) -> Register {
        if self.variants.has(Variant::EqualSkipped) && own.vector == other.vector {
            return own.clone();
        }
        if self.variants.has(Variant::NoDots) {
            if own.vector.descends_from(&other.vector) {
                return own.clone();
            }
            if other.vector.descends_from(&own.vector) {
                return other.clone();
            }
        }
        let keeps_all = self.variants.has(Variant::ReplacedKept)
            || self.variants.has(Variant::NoDots)
            || self.variants.has(Variant::LatestWins);
        let survives = |sibling: &&Sibling, opposite: &Register| {
            keeps_all || !opposite.vector.covers(sibling.dot) || opposite.siblings.contains(sibling)
        };
        let own_survivors = own.siblings.iter().filter(|one| survives(one, other));
        let new_survivors = other.siblings.iter().filter(|one| {
            let is_new = !own.siblings.contains(one) && !self.variants.has(Variant::NewIgnored);
            is_new && survives(one, own)
        });
        let siblings = own_survivors.chain(new_survivors).copied().collect();
        let mut vector = own.vector.clone();
        if !self.variants.has(Variant::VectorKept) {
            vector.join(&other.vector);
        }
        self.reduced(Register::sorted(vector, siblings))
    }

    /// Where the latest write wins, only its value is left.
    fn reduced(&self, mut register: Register) -> Register {
        if self.variants.has(Variant::LatestWins) {
            let siblings = register.siblings.iter();
            let latest = siblings.max_by_key(|sibling| (sibling.at_us, sibling.dot));
            register.siblings = latest.copied().into_iter().collect();
        }
        register
    }
}
