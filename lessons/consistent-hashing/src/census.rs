//! 100,000 keys, placed by every scheme on the current and the next membership. The stage shows them as a density,
//! and the State tab compares them side by side.

use super::Ch;
use super::properties::ring_now;
use crate::protocol::placement::{Scheme, key_hash};
use crate::protocol::{Variant, node_label};
use engine::protocols::variants::Variants;
use engine::sim::{NodeId, World, sort_few};
use std::rc::Rc;

/// How many keys are counted.
pub const KEYS: u32 = 100_000;
/// Into how many equal parts the ring is cut for drawing; a power of two.
pub const PARTS: usize = 128;
/// The number of cached placements: the current and next for every scheme, and those of the previous step.
const PLACEMENTS_MAX: usize = 18;

/// A change of membership: the members before and after it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Change {
    /// The members now.
    pub now: Vec<NodeId>,
    /// The members of the ring that is being prepared. Without one, [`Self::of`] imagines that the first spare joins,
    /// or, if there is no spare, that the last member leaves.
    pub next: Vec<NodeId>,
    /// Whether the change is shown as really happening, as when the keeper prepares a ring.
    pub real: bool,
}

impl Change {
    /// The change in this world; `None` before the first ring.
    pub fn of(world: &World<Ch>) -> Option<Self> {
        let keeper = world.slot(world.protocol().keeper())?;
        let now = ring_now(world)?.members.nodes.clone();
        if now.is_empty() {
            return None;
        }
        if let Some(pending) = &keeper.disk.pending {
            return Some(Self { now, next: pending.view.members.nodes.clone(), real: true });
        }
        let mut next = now.clone();
        match world.protocol().storage_ids().find(|id| !now.contains(id)) {
            Some(joins) => {
                next.push(joins);
                sort_few(&mut next);
            }
            None => next.truncate(now.len() - 1),
        }
        Some(Self { now, next, real: false })
    }

    /// The node that joins or leaves, if there is only one: (node, joins).
    pub fn joiner_or_leaver(&self) -> Option<(NodeId, bool)> {
        // The node of `some` that is not in `others`, if there is exactly one.
        let sole_extra = |some: &[NodeId], others: &[NodeId]| {
            let mut rest = some.iter().filter(|id| !others.contains(id));
            rest.next().filter(|_| rest.next().is_none()).copied()
        };
        match (sole_extra(&self.next, &self.now), sole_extra(&self.now, &self.next)) {
            (Some(joins), None) => Some((joins, true)),
            (None, Some(leaves)) => Some((leaves, false)),
            _ => None,
        }
    }
}

/// The owner of each key, as an index into the list of members.
type Owners = Rc<[u8]>;

/// How many changes are remembered: the one on the ring, and the one of the chart.
const CHANGES_MAX: usize = 2;

/// A cache of placements, since every scene needs them and the members seldom change.
#[derive(Default, Debug)]
pub struct Census {
    hashes: Rc<[u64]>,
    cached: Vec<Cached>,
    /// Every scheme's counts for the most recently requested ring changes.
    counted: Vec<(Change, Rc<[Count]>)>,
}

/// One cached placement.
#[derive(Debug)]
struct Cached {
    scheme: Scheme,
    /// Points per node, the load factor, and the deliberate bugs.
    parameters: (u32, u32, Variants<Variant>),
    members: Vec<NodeId>,
    owners: Owners,
}

/// How one scheme distributes the keys.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Count {
    /// How many keys each member has before the change.
    pub loads: Vec<u32>,
    /// How many keys get another node.
    pub moved: u32,
}

/// One part of the ring.
#[derive(Copy, Clone, PartialEq, Eq, Default, Debug)]
pub struct Part {
    /// How many keys there are.
    pub keys: u32,
    /// The member that has most of them, by its place in the list.
    pub owner: u8,
    /// How many get another node.
    pub moved: u32,
}

impl Census {
    /// The hashes of the keys.
    fn hashes(&mut self) -> Rc<[u64]> {
        if self.hashes.is_empty() {
            self.hashes = (0..KEYS).map(|key| key_hash(&format!("key-{key}"))).collect();
        }
        self.hashes.clone()
    }

    fn owners(&mut self, config: &Ch, scheme: Scheme, members: &[NodeId]) -> Owners {
        let settings = config.settings_used();
        let parameters = (settings.vnodes, settings.load_percent, config.variants);
        let hashes = self.hashes();
        let is_wanted =
            |cached: &Cached| cached.scheme == scheme && cached.parameters == parameters && cached.members == members;
        if let Some(index) = self.cached.iter().position(is_wanted) {
            // The most recently used entry is evicted last.
            let found = self.cached.remove(index);
            let owners = found.owners.clone();
            self.cached.push(found);
            return owners;
        }
        let names: Vec<String> = members.iter().map(|id| node_label(*id)).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let placement = config.placement(scheme, &names);
        let owners = placement.assign(&hashes).into_iter();
        // There are at most ten nodes.
        let owners: Owners = owners.map(|node| u8::try_from(node).unwrap_or(0)).collect();
        if self.cached.len() >= PLACEMENTS_MAX {
            self.cached.remove(0);
        }
        self.cached.push(Cached { scheme, parameters, members: members.to_vec(), owners: owners.clone() });
        owners
    }

    /// How each scheme distributes the keys, in the order of [`Scheme::ALL`]. All queries to one census use the same
    /// configuration.
    pub fn counts(&mut self, config: &Ch, change: &Change) -> Rc<[Count]> {
        if let Some((_, counts)) = self.counted.iter().find(|(cached, _)| cached == change) {
            return counts.clone();
        }
        let counts = Scheme::ALL.map(|scheme| self.count(config, scheme, change));
        let counts: Rc<[Count]> = counts.into();
        if self.counted.len() >= CHANGES_MAX {
            self.counted.remove(0);
        }
        self.counted.push((change.clone(), counts.clone()));
        counts
    }

    /// How a scheme distributes the keys.
    pub fn count(&mut self, config: &Ch, scheme: Scheme, change: &Change) -> Count {
        let now = self.owners(config, scheme, &change.now);
        let next = self.owners(config, scheme, &change.next);
        let mut loads = vec![0; change.now.len()];
        let mut moved = 0;
        for (from, to) in now.iter().zip(&*next) {
            loads[usize::from(*from)] += 1;
            moved += u32::from(change.now.get(usize::from(*from)) != change.next.get(usize::from(*to)));
        }
        Count { loads, moved }
    }

    /// The parts of the ring, clockwise from place zero, under the scheme in use.
    pub fn parts(&mut self, config: &Ch, change: &Change) -> Vec<Part> {
        let scheme = config.scheme_used();
        let now = self.owners(config, scheme, &change.now);
        let next = self.owners(config, scheme, &change.next);
        let members = change.now.len();
        let mut parts = vec![Part::default(); PARTS];
        // A table of key counts, with a row for each part and a column for each member.
        let mut loads = vec![0_u32; PARTS * members];
        for (hash, (from, to)) in self.hashes().iter().zip(now.iter().zip(&*next)) {
            // The top bits of a hash are the index of its part.
            let index = (hash >> (64 - PARTS.trailing_zeros())) as usize;
            let (from, to) = (usize::from(*from), usize::from(*to));
            parts[index].keys += 1;
            parts[index].moved += u32::from(change.now.get(from) != change.next.get(to));
            loads[index * members + from] += 1;
        }
        for (part, loads) in parts.iter_mut().zip(loads.chunks(members)) {
            let most = (0..).zip(loads).max_by_key(|(_, load)| **load);
            part.owner = most.map_or(0, |(owner, _)| owner);
        }
        parts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(now: u16, next: u16) -> Change {
        Change { now: (0..now).map(NodeId).collect(), next: (0..next).map(NodeId).collect(), real: false }
    }

    #[test]
    fn every_key_is_counted_once_and_few_move_but_under_modulo() {
        let (mut census, config) = (Census::default(), Ch::new(5));
        for scheme in Scheme::ALL {
            let count = census.count(&config, scheme, &change(5, 6));
            assert_eq!(count.loads.iter().sum::<u32>(), KEYS);
            let share = f64::from(count.moved) / f64::from(KEYS);
            let expect = match scheme {
                Scheme::Modulo => 0.82..0.85,
                Scheme::Ring | Scheme::Bounded => 0.10..0.35,
                _ => 0.15..0.20,
            };
            assert!(expect.contains(&share), "{scheme:?}: {share}");
            let back = census.count(&config, scheme, &change(6, 5));
            assert_eq!(back.moved, count.moved, "what joins can leave again");
        }
    }

    #[test]
    fn the_parts_hold_all_keys_and_only_some_move() {
        let (mut census, config) = (Census::default(), Ch::new(5));
        let parts = census.parts(&config, &change(5, 6));
        assert_eq!(parts.iter().map(|part| part.keys).sum::<u32>(), KEYS);
        assert!(parts.iter().all(|part| (600..1_000).contains(&part.keys)));
        let untouched = parts.iter().filter(|part| part.moved == 0).count();
        assert!(untouched > PARTS / 2, "{untouched}");
        let moved: u32 = parts.iter().map(|part| part.moved).sum();
        assert_eq!(moved, census.count(&config, Scheme::Ring, &change(5, 6)).moved);
    }

    #[test]
    fn who_joins_or_leaves_is_told() {
        assert_eq!(change(5, 6).joiner_or_leaver(), Some((NodeId(5), true)));
        assert_eq!(change(6, 5).joiner_or_leaver(), Some((NodeId(5), false)));
        assert_eq!(change(5, 7).joiner_or_leaver(), None);
        assert_eq!(change(5, 5).joiner_or_leaver(), None);
    }
}
