//! 100,000 keys, placed by every scheme on the current and the next membership. The stage shows them as a density,
//! and the State tab compares them side by side.

use super::Ch;
use super::properties::ring_now;
use crate::protocol::Variant;
use crate::protocol::placement::{Scheme, Settings, key_hash};
use engine::protocols::variants::Variants;
use engine::sim::{NodeId, World, sort_few};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// How many keys are counted.
pub const KEYS: u32 = 100_000;
/// Into how many equal parts the ring is cut for drawing; a power of two.
pub const PARTS: usize = 128;
/// How many results of each kind are remembered: three memberships under every scheme, for both sides of a playground.
const REMEMBERED_MAX: usize = 36;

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

/// All that decides where the keys are placed.
#[derive(Clone, PartialEq, Debug)]
struct Layout {
    scheme: Scheme,
    settings: Settings,
    salt: u16,
    variants: Variants<Variant>,
    members: Vec<NodeId>,
}

impl Layout {
    fn new(config: &Ch, scheme: Scheme, members: &[NodeId]) -> Self {
        let (settings, salt) = (config.settings_used(), config.salt);
        Self { scheme, settings, salt, variants: config.variants, members: members.to_vec() }
    }
}

/// The latest results of a computation, with the most recently used one last.
type Remembered<K, V> = RefCell<Vec<(K, V)>>;

/// The remembered result for `key`, or else that of `compute`, which is then remembered.
fn recall<K: PartialEq, V: Clone>(remembered: &Remembered<K, V>, key: K, compute: impl FnOnce() -> V) -> V {
    let mut remembered = remembered.borrow_mut();
    let value = match remembered.iter().position(|(known, _)| *known == key) {
        Some(index) => remembered.remove(index).1,
        None => compute(),
    };
    if remembered.len() >= REMEMBERED_MAX {
        remembered.remove(0);
    }
    remembered.push((key, value.clone()));
    value
}

/// Counts the keys, and remembers its results, since every scene needs them and the members seldom change.
#[derive(Debug)]
pub struct Census(Rc<Results>);

#[derive(Default, Debug)]
struct Results {
    hashes: OnceCell<Vec<u64>>,
    owners: Remembered<Layout, Owners>,
    /// These two are by the layout before a change, and the members after it.
    counts: Remembered<(Layout, Vec<NodeId>), Count>,
    parts: Remembered<(Layout, Vec<NodeId>), Vec<Part>>,
}

/// All runs share their results: each restart, story and side of a playground begins with the same few rings.
impl Default for Census {
    fn default() -> Self {
        thread_local! {
            static SHARED: Rc<Results> = Rc::default();
        }
        Self(SHARED.with(Rc::clone))
    }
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
    fn hashes(&self) -> &[u64] {
        self.0.hashes.get_or_init(|| (0..KEYS).map(|key| key_hash(&format!("key-{key}"))).collect())
    }

    fn owners(&self, config: &Ch, scheme: Scheme, members: &[NodeId]) -> Owners {
        recall(&self.0.owners, Layout::new(config, scheme, members), || {
            let owners = config.placement(scheme, members).assign(self.hashes()).into_iter();
            // There are at most ten nodes.
            owners.map(|node| u8::try_from(node).unwrap_or(0)).collect()
        })
    }

    /// How each scheme distributes the keys, in the order of [`Scheme::BY_HASH`].
    pub fn counts(&self, config: &Ch, change: &Change) -> Vec<Count> {
        Scheme::BY_HASH.iter().map(|scheme| self.count(config, *scheme, change)).collect()
    }

    /// How a scheme distributes the keys.
    pub fn count(&self, config: &Ch, scheme: Scheme, change: &Change) -> Count {
        let key = (Layout::new(config, scheme, &change.now), change.next.clone());
        recall(&self.0.counts, key, || self.count_keys(config, scheme, change))
    }

    fn count_keys(&self, config: &Ch, scheme: Scheme, change: &Change) -> Count {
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
    pub fn parts(&self, config: &Ch, change: &Change) -> Vec<Part> {
        let scheme = config.scheme_used();
        let key = (Layout::new(config, scheme, &change.now), change.next.clone());
        recall(&self.0.parts, key, || self.count_parts(config, scheme, change))
    }

    fn count_parts(&self, config: &Ch, scheme: Scheme, change: &Change) -> Vec<Part> {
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
        let (census, config) = (Census::default(), Ch::new(5));
        for scheme in Scheme::BY_HASH {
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
        let (census, config) = (Census::default(), Ch::new(5));
        let parts = census.parts(&config, &change(5, 6));
        assert_eq!(parts.iter().map(|part| part.keys).sum::<u32>(), KEYS);
        assert!(parts.iter().all(|part| (600..1_000).contains(&part.keys)));
        let untouched = parts.iter().filter(|part| part.moved == 0).count();
        assert!(untouched > PARTS / 2, "{untouched}");
        let moved: u32 = parts.iter().map(|part| part.moved).sum();
        assert_eq!(moved, census.count(&config, Scheme::Ring, &change(5, 6)).moved);
    }

    #[test]
    fn runs_share_their_results_and_other_settings_or_members_get_their_own() {
        let (config, change_of_five) = (Ch::new(5), change(5, 6));
        let owners = || Census::default().owners(&config, Scheme::Ring, &change_of_five.now);
        assert!(Rc::ptr_eq(&owners(), &owners()));
        let of = |census: Census, config: &Ch, change: &Change| {
            (census.counts(config, change), census.parts(config, change))
        };
        let with = |settings| Ch { settings, ..Ch::new(5) };
        let mut known = vec![of(Census::default(), &config, &change_of_five)];
        for (config, change) in [
            (Ch::new(5), change(5, 4)),
            (Ch { salt: 1, ..Ch::new(5) }, change(5, 6)),
            (with(Settings { vnodes: 2, ..config.settings }), change(5, 6)),
            (with(Settings { table: 101, ..config.settings }), change(5, 6)),
        ] {
            let shared = of(Census::default(), &config, &change);
            assert!(shared == of(Census(Rc::default()), &config, &change) && !known.contains(&shared));
            known.push(shared);
        }
    }

    #[test]
    fn who_joins_or_leaves_is_told() {
        assert_eq!(change(5, 6).joiner_or_leaver(), Some((NodeId(5), true)));
        assert_eq!(change(6, 5).joiner_or_leaver(), Some((NodeId(5), false)));
        assert_eq!(change(5, 7).joiner_or_leaver(), None);
        assert_eq!(change(5, 5).joiner_or_leaver(), None);
    }
}
