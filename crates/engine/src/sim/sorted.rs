//! A sorted map for a world's messages, links and events, fast at both small and large sizes.
//!
//! A sorted vector ([`litemap`]) shifts all later entries on each insertion or removal, which dominates the cost of a
//! step with a thousand nodes. This map splits the vector into pieces of bounded length. A world of a few nodes has
//! one piece, and costs the same as a sorted vector. The page avoids the standard library's ordered trees, whose code
//! is larger.

use core::cmp::Ordering;
use core::{iter, mem};

/// The most entries in a piece. Smaller pieces shift fewer entries, but lengthen the list of pieces.
const PIECE_MAX: usize = 32;

/// Values by their keys, in the order of the keys.
#[derive(Clone, Debug)]
pub struct Sorted<K, V> {
    /// The first piece is stored separately, so that a small map is a single vector. It is empty only when the map
    /// is.
    first: Vec<(K, V)>,
    /// The later pieces, in key order. Each is sorted, and none is empty.
    more: Vec<Vec<(K, V)>>,
    len: usize,
}

impl<K: Ord, V> Sorted<K, V> {
    /// An empty map.
    pub const fn new() -> Self {
        Self { first: Vec::new(), more: Vec::new(), len: 0 }
    }

    /// How many entries there are.
    pub fn len(&self) -> usize {
        self.len
    }

    /// True when there is none.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The entries, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        let all = iter::once(&self.first).chain(&self.more).flatten();
        all.map(|(key, value)| (key, value))
    }

    /// The entries, in order, with values that can be changed.
    pub fn iter_mut(&mut self) -> impl DoubleEndedIterator<Item = (&K, &mut V)> {
        let pieces = iter::once(&mut self.first).chain(&mut self.more);
        let all = pieces.flatten();
        all.map(|(key, value)| (&*key, value))
    }

    /// The keys, in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// The values, in the order of their keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// The first entry.
    pub fn first(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }

    /// The last entry.
    pub fn last(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }

    /// The piece for `key`, and its index there: `Ok` if it is present, or `Err` with the insertion point.
    #[inline]
    fn find(&self, key: &K) -> (usize, Result<usize, usize>) {
        if self.more.is_empty() {
            // Among few entries a plain walk is quicker than halving.
            let (entries, mut index) = (&self.first[..], 0);
            while index < entries.len() {
                match entries[index].0.cmp(key) {
                    Ordering::Less => index += 1,
                    Ordering::Equal => return (0, Ok(index)),
                    Ordering::Greater => break,
                }
            }
            return (0, Err(index));
        }
        let piece = self.more.partition_point(|piece| piece[0].0 <= *key);
        let entries = self.piece(piece);
        (piece, entries.binary_search_by(|(other, _)| other.cmp(key)))
    }

    #[inline(always)]
    fn piece(&self, piece: usize) -> &[(K, V)] {
        match piece.checked_sub(1) {
            Some(index) => &self.more[index],
            None => &self.first,
        }
    }

    #[inline(always)]
    fn piece_mut(&mut self, piece: usize) -> &mut Vec<(K, V)> {
        match piece.checked_sub(1) {
            Some(index) => &mut self.more[index],
            None => &mut self.first,
        }
    }

    /// The value of a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        let (piece, index) = self.find(key);
        let index = index.ok()?;
        Some(&self.piece(piece)[index].1)
    }

    /// The value of a key, to be changed.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (piece, index) = self.find(key);
        let index = index.ok()?;
        Some(&mut self.piece_mut(piece)[index].1)
    }

    /// True when there is a value for the key.
    pub fn contains_key(&self, key: &K) -> bool {
        self.find(key).1.is_ok()
    }

    /// Inserts a value, and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (piece, index) = self.find(&key);
        match index {
            Ok(index) => Some(mem::replace(&mut self.piece_mut(piece)[index].1, value)),
            Err(index) => {
                self.len += 1;
                self.put(piece, index, (key, value));
                None
            }
        }
    }

    /// Appends an entry whose key is higher than all others.
    #[inline]
    pub(crate) fn push(&mut self, key: K, value: V) {
        if self.more.is_empty() && self.first.len() < PIECE_MAX {
            debug_assert!(self.first.last().is_none_or(|(last, _)| *last < key));
            self.len += 1;
            self.first.push((key, value));
        } else {
            self.insert(key, value);
        }
    }

    /// The value of a key, which is made when there is none.
    pub fn get_or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        let (mut piece, index) = self.find(&key);
        let index = match index {
            Ok(index) => index,
            Err(index) => {
                self.len += 1;
                let (at, index) = self.put(piece, index, (key, make()));
                piece = at;
                index
            }
        };
        &mut self.piece_mut(piece)[index].1
    }

    /// Inserts an entry, splitting its piece if that is full. Returns the entry's final piece and index.
    fn put(&mut self, piece: usize, index: usize, entry: (K, V)) -> (usize, usize) {
        // An append is usually followed by more appends, so keep full pieces full.
        let is_end = index == PIECE_MAX && piece == self.more.len();
        let kept = if is_end { PIECE_MAX } else { PIECE_MAX / 2 };
        let entries = self.piece_mut(piece);
        if entries.len() < PIECE_MAX {
            entries.insert(index, entry);
            return (piece, index);
        }
        let rest = entries.split_off(kept);
        self.more.insert(piece, rest);
        let (piece, index) = match index.checked_sub(kept) {
            Some(index) => (piece + 1, index),
            None => (piece, index),
        };
        self.piece_mut(piece).insert(index, entry);
        (piece, index)
    }

    /// Takes the first entry out.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        (!self.is_empty()).then(|| self.take(0, 0))
    }

    /// Takes a value out.
    #[inline]
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let (piece, index) = self.find(key);
        Some(self.take(piece, index.ok()?).1)
    }

    #[inline(always)]
    fn take(&mut self, piece: usize, index: usize) -> (K, V) {
        self.len -= 1;
        if self.more.is_empty() {
            return self.first.remove(index);
        }
        let entry = self.piece_mut(piece).remove(index);
        self.compact(piece);
        entry
    }

    /// Drops a piece that has become empty, or joins a short one with its neighbours.
    fn compact(&mut self, piece: usize) {
        let before = piece.checked_sub(1);
        match before {
            _ if !self.piece(piece).is_empty() => {
                self.join(piece);
                if let Some(before) = before {
                    self.join(before);
                }
            }
            Some(index) => drop(self.more.remove(index)),
            None => self.first = self.more.remove(0),
        }
    }

    /// Merges a piece with the next if together they fill at most half a piece.
    fn join(&mut self, piece: usize) {
        let next = self.more.get(piece).map_or(PIECE_MAX, Vec::len);
        if self.piece(piece).len() + next <= PIECE_MAX / 2 {
            let next = self.more.remove(piece);
            self.piece_mut(piece).extend(next);
        }
    }
}

impl<K: Ord, V> Default for Sorted<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

/// Sorts a handful of items. The library's sort is designed for large inputs, and adds three kilobytes to the
/// download for each element type.
pub fn sort_few<T: Ord>(few: &mut [T]) {
    for end in 1..few.len() {
        let mut index = end;
        while index > 0 && few[index] < few[index - 1] {
            few.swap(index, index - 1);
            index -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Random;
    use std::collections::BTreeMap;

    impl Sorted<u64, u64> {
        /// No piece is empty or too long, and there are few of them.
        fn assert_compact(&self) {
            let lengths = self.more.iter().map(Vec::len);
            let is_sound = |length| (1..=PIECE_MAX).contains(&length);
            assert!(lengths.clone().all(is_sound));
            assert!(is_sound(self.first.len()) || self.len == 0);
            let lengths = lengths.chain([self.first.len()]);
            assert_eq!(lengths.sum::<usize>(), self.len);
            let pieces_max = 1 + 4 * self.len / PIECE_MAX;
            assert!(self.more.len() < pieces_max, "{} of {}", self.more.len(), self.len);
        }
    }

    fn same(sorted: &Sorted<u64, u64>, tree: &BTreeMap<u64, u64>) {
        assert!(sorted.iter().eq(tree.iter()));
        assert!(sorted.keys().rev().eq(tree.keys().rev()));
        assert!(sorted.values().eq(tree.values()));
        assert_eq!(sorted.len(), tree.len());
        assert_eq!(sorted.is_empty(), tree.is_empty());
        assert_eq!(sorted.first(), tree.first_key_value());
        assert_eq!(sorted.last(), tree.last_key_value());
        sorted.assert_compact();
    }

    /// Under any sequence of operations, it behaves like the standard library's tree map.
    #[test]
    fn is_the_map_that_a_tree_is() {
        for (seed, keys) in [(1, 8), (2, 100), (3, 100_000), (4, 300)] {
            let mut random = Random::stream(seed, 0);
            let (mut sorted, mut tree) = (Sorted::new(), BTreeMap::new());
            same(&sorted, &tree);
            assert_eq!(sorted.get(&1), None);
            assert_eq!(sorted.get_mut(&1), None);
            assert_eq!(sorted.remove(&1), None);
            // It grows first, and shrinks later.
            for round in 0..6_000_u64 {
                let (key, value) = (random.below(keys), round);
                let grows = random.below(6_000) > round;
                match random.below(6) {
                    0 => assert_eq!(sorted.pop_first(), tree.pop_first()),
                    1 => assert_eq!(sorted.remove(&key), tree.remove(&key)),
                    2 => {
                        let made = *sorted.get_or_insert_with(key, || value);
                        assert_eq!(made, *tree.entry(key).or_insert(value));
                    }
                    _ if grows => assert_eq!(sorted.insert(key, value), tree.insert(key, value)),
                    _ => {
                        let next = tree.range(key..).next().map_or(key, |(key, _)| *key);
                        assert_eq!(sorted.remove(&next), tree.remove(&next));
                    }
                }
                let key = random.below(keys);
                assert_eq!(sorted.get(&key), tree.get(&key));
                assert_eq!(sorted.get_mut(&key), tree.get_mut(&key));
                assert_eq!(sorted.contains_key(&key), tree.contains_key(&key));
                if round % 50 == 0 {
                    same(&sorted, &tree);
                }
            }
            for (_, value) in sorted.iter_mut() {
                *value += 1;
            }
            tree.values_mut().for_each(|value| *value += 1);
            same(&sorted, &tree);
        }
    }

    #[test]
    fn what_comes_in_order_fills_its_pieces() {
        let mut sorted = Sorted::new();
        for key in 0..1_000_u64 {
            sorted.insert(key, key);
        }
        assert_eq!(sorted.more.len() + 1, 1_000_usize.div_ceil(PIECE_MAX));
        sorted.assert_compact();
    }

    #[test]
    #[should_panic(expected = "of 3")]
    fn pieces_that_stay_behind_are_noticed() {
        let more = (1..3).map(|key| vec![(key, key)]).collect();
        let first = vec![(0, 0)];
        Sorted { first, more, len: 3 }.assert_compact();
    }

    #[test]
    fn a_handful_is_sorted() {
        let mut few = [3, 1, 2, 1, 5, 4];
        sort_few(&mut few);
        assert_eq!(few, [1, 1, 2, 3, 4, 5]);
        sort_few::<u8>(&mut []);
    }
}
