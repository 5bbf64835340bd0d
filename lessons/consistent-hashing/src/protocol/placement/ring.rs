//! The ring of Karger et al., "Consistent Hashing and Random Trees" (1997): nodes and keys are
//! hashed to one circle, and a key belongs to the first node at or after it, clockwise.
//!
//! Each node has several points (*virtual nodes*), because the arc before a single point is
//! exponentially distributed: with one point each, the standard deviation of the shares is as large
//! as their mean; with V points it is 1/sqrt(V) of the mean.
//!
//! [Karger et al]: https://doi.org/10.1145/258533.258660

use super::hash::key_hash;
use engine::sim::sort_few;

/// A node's point on the circle of 2^64 positions.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RingPoint {
    /// The place.
    pub at: u64,
    /// The node, by its place in the list of names.
    pub node: u32,
}

/// Nodes on a ring.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ring {
    // Two columns: a lookup searches the places alone, so more of them fit in a cache.
    at: Vec<u64>,
    node: Vec<u32>,
    nodes: u32,
    /// Whether a search continues to the last point, regardless of the key.
    runs_on: bool,
}

impl Ring {
    /// A ring with `vnodes` points a node. Point r of a node is XXH64 of `name-r`, seed 0, for r
    /// from 0. Should two points coincide, the node that comes first by name has the place, so that
    /// the order of the list never matters.
    pub fn new(names: &[&str], vnodes: u32) -> Self {
        let mut points = Vec::with_capacity(names.len() * vnodes as usize);
        let mut label = String::new();
        for (node, name) in (0..).zip(names) {
            for r in 0..vnodes {
                label.clear();
                label.push_str(name);
                label.push('-');
                push_decimal(&mut label, r);
                let at = key_hash(&label);
                points.push((at, *name, node));
            }
        }
        sort_clockwise(&mut points);
        points.dedup_by_key(|point| point.0);
        Self {
            at: points.iter().map(|point| point.0).collect(),
            node: points.iter().map(|point| point.2).collect(),
            nodes: u32::try_from(names.len()).unwrap_or(u32::MAX),
            runs_on: false,
        }
    }

    /// The same ring, searched by a program that does not compare the points with the key: it ends at the last
    /// point every time.
    pub fn searched_to_its_end(self) -> Self {
        Self { runs_on: true, ..self }
    }

    /// How many nodes it was made of.
    pub fn nodes(&self) -> u32 {
        self.nodes
    }

    /// Every point, clockwise from place zero.
    pub fn points(&self) -> impl ExactSizeIterator<Item = RingPoint> {
        let both = self.at.iter().zip(&self.node);
        both.map(|(at, node)| RingPoint { at: *at, node: *node })
    }

    /// The index of the first point at or after a place, clockwise.
    fn successor(&self, place: u64) -> usize {
        if self.runs_on {
            return self.at.len().saturating_sub(1);
        }
        let index = self.at.partition_point(|at| *at < place);
        if index == self.at.len() { 0 } else { index }
    }

    /// The node of a key; zero when the ring is empty.
    pub fn owner(&self, key_hash: u64) -> u32 {
        self.node.get(self.successor(key_hash)).copied().unwrap_or(0)
    }

    /// The nodes of all points from the key on, once round: the same node can come again.
    pub fn walk(&self, key_hash: u64) -> impl Iterator<Item = u32> {
        let (before, after) = self.node.split_at(self.successor(key_hash).min(self.node.len()));
        after.iter().chain(before).copied()
    }

    /// The share of the circle that each node owns, in parts of a million.
    pub fn shares_ppm(&self) -> Vec<u32> {
        let mut owned = vec![0_u128; self.nodes as usize];
        let Some(mut before) = self.at.last().copied() else {
            return vec![0; owned.len()];
        };
        if self.runs_on {
            let last = self.owner(0) as usize;
            owned[last] = 1 << 64;
            return owned.into_iter().map(ppm).collect();
        }
        let alone = self.at.len() == 1;
        for point in self.points() {
            let arc = u128::from(point.at.wrapping_sub(before));
            owned[point.node as usize] += if alone { 1 << 64 } else { arc };
            before = point.at;
        }
        owned.into_iter().map(ppm).collect()
    }
}

/// A bucket sort of (place, name, node). Hashes are spread evenly, so it takes linear time. That matters because every
/// node of a run builds each ring for itself.
fn sort_clockwise(points: &mut [(u64, &str, u32)]) {
    let count = points.len();
    let bucket = |at: u64| (((at >> 32) * count as u64) >> 32) as usize;
    let mut ends = vec![0; count];
    for point in points.iter() {
        ends[bucket(point.0)] += 1;
    }
    for index in 1..count {
        ends[index] += ends[index - 1];
    }
    let unsorted = points.to_vec();
    for point in unsorted {
        let end = &mut ends[bucket(point.0)];
        *end -= 1;
        points[*end] = point;
    }
    // Only the few points of one bucket can still be out of order.
    sort_few(points);
}

/// A part of the circle, in parts of a million.
fn ppm(arc: u128) -> u32 {
    u32::try_from((arc * 1_000_000) >> 64).unwrap_or(1_000_000)
}

fn push_decimal(text: &mut String, number: u32) {
    if number >= 10 {
        push_decimal(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_belongs_to_the_first_point_at_or_after_it() {
        let ring = Ring { at: vec![10, 20, 30], node: vec![1, 0, 1], nodes: 2, runs_on: false };
        let owners: Vec<u32> = [0, 10, 11, 20, 30, 31, u64::MAX].map(|at| ring.owner(at)).into();
        assert_eq!(owners, [1, 1, 0, 0, 1, 1, 1]);
        assert_eq!(ring.walk(15).collect::<Vec<_>>(), [0, 1, 1]);
    }

    #[test]
    fn points_are_the_hashes_of_numbered_names() {
        let ring = Ring::new(&["a", "b"], 12);
        assert_eq!(ring.points().len(), 24);
        let mut expect: Vec<u64> =
            (0..12).flat_map(|r| [key_hash(&format!("a-{r}")), key_hash(&format!("b-{r}"))]).collect();
        expect.sort_unstable();
        assert_eq!(ring.points().map(|point| point.at).collect::<Vec<_>>(), expect);
        assert_eq!(ring.owner(key_hash("b-11")), 1);
    }

    #[test]
    fn an_empty_ring_and_a_single_point_are_no_trouble() {
        assert_eq!(Ring::new(&[], 3).owner(7), 0);
        assert_eq!(Ring::new(&["a"], 0).walk(7).count(), 0);
        assert_eq!(Ring::new(&["a"], 1).shares_ppm(), [1_000_000]);
        assert_eq!(Ring::new(&["a", "b"], 0).shares_ppm(), [0, 0]);
    }

    #[test]
    fn shares_are_the_arcs() {
        let ring = Ring { at: vec![1 << 62, 1 << 63], node: vec![0, 1], nodes: 2, runs_on: false };
        assert_eq!(ring.shares_ppm(), [750_000, 250_000]);
    }
}
