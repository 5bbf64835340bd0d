//! Filters for a space-time diagram: the kinds that the reader selects, a limit that keeps it legible, and the
//! differences between branches.

use crate::session::api::views::{EventKind, SpaceTime, SpaceTimeArrow};
use engine::sim::{Micros, NodeId, RecordId};

/// The category of an item in a diagram.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Sort {
    /// A message with these letters.
    Message(&'static str),
    /// An event at a node.
    Event(EventKind),
}

/// The reader's filter.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sieve {
    /// Only items that involve this node.
    pub node: Option<NodeId>,
    /// All but these.
    pub hidden: Vec<Sort>,
}

impl Sieve {
    /// Hides a sort, or shows it again.
    pub fn toggle(&mut self, sort: Sort) {
        match self.hidden.iter().position(|known| *known == sort) {
            Some(index) => drop(self.hidden.remove(index)),
            None => self.hidden.push(sort),
        }
    }
}

/// The message sends and other events that are in one diagram but not another, in order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct News(Vec<RecordId>);

impl News {
    /// Whether the record of a sending or of another event is among it.
    pub fn has(&self, id: RecordId) -> bool {
        self.0.binary_search(&id).is_ok()
    }

    /// How many there are.
    pub fn count(&self) -> usize {
        self.0.len()
    }
}

/// Hashes a number into one of `stride` buckets, a power of two. Keeping only bucket zero thins consecutive numbers
/// evenly, and always keeps the same ones, so that nothing flickers while the window moves.
const fn bucket(number: u32, stride: usize) -> u32 {
    // Fibonacci hashing: Knuth, The Art of Computer Programming, volume 3, section 6.4.
    let mixed = number.wrapping_mul(2_654_435_769);
    match stride.ilog2() {
        0 => 0,
        bits => mixed >> (32 - bits),
    }
}

impl SpaceTime {
    /// The distinct sorts in the diagram, in order, each with its count.
    pub fn sorts(&self) -> Vec<(Sort, usize)> {
        let messages = self.arrows.iter().map(|arrow| Sort::Message(arrow.letters));
        let events = self.points.iter().map(|&(.., kind)| Sort::Event(kind));
        let mut sorts: Vec<(Sort, usize)> = Vec::new();
        for sort in messages.chain(events) {
            match sorts.binary_search_by(|(known, _)| known.cmp(&sort)) {
                Ok(index) => sorts[index].1 += 1,
                Err(index) => sorts.insert(index, (sort, 1)),
            }
        }
        sorts
    }

    /// Keeps only the items that pass the reader's filter.
    pub fn sift(&mut self, sieve: &Sieve) {
        let shows = |sort| !sieve.hidden.contains(&sort);
        let is_selected = |node: NodeId| sieve.node.is_none_or(|wanted| wanted == node);
        self.arrows
            .retain(|arrow| shows(Sort::Message(arrow.letters)) && (is_selected(arrow.from) || is_selected(arrow.to)));
        self.points.retain(|&(_, node, _, kind)| shows(Sort::Event(kind)) && is_selected(node));
    }

    /// Thins out the commonest sorts until about `count_max` messages and events remain, and returns the number
    /// dropped. Rare sorts, such as an election among heartbeats, are kept in full, as is anything that `is_wanted`
    /// accepts.
    pub fn thin(&mut self, count_max: usize, is_wanted: impl Fn(RecordId) -> bool) -> usize {
        let before = self.arrows.len() + self.points.len();
        if before <= count_max {
            return 0;
        }
        let mut sorts = self.sorts();
        sorts.sort_by_key(|(_, count)| *count);
        // From the rarest category to the commonest, each gets an equal share of the remaining room.
        let (mut room, mut sorts_left) = (count_max, sorts.len());
        let mut strides = Vec::new();
        for (sort, count) in sorts {
            let fair_share = (room / sorts_left.max(1)).max(1);
            let stride = count.div_ceil(fair_share).next_power_of_two();
            room = room.saturating_sub(count / stride);
            sorts_left -= 1;
            strides.push((sort, stride));
        }
        let stays = |sort, number| {
            let entry = strides.iter().find(|(known, _)| *known == sort);
            entry.is_none_or(|(_, stride)| bucket(number, *stride) == 0)
        };
        self.arrows.retain(|arrow| {
            stays(Sort::Message(arrow.letters), arrow.message.0)
                || is_wanted(arrow.sent)
                || arrow.ended.is_some_and(&is_wanted)
        });
        self.points.retain(|&(id, .., kind)| stays(Sort::Event(kind), id.0) || is_wanted(id));
        before - self.arrows.len() - self.points.len()
    }

    /// The items that are in this diagram but not the other.
    pub fn news(&self, other: &Self) -> News {
        let known_arrows = sorted(other.arrows.iter().map(message_key));
        let known_points = sorted(other.points.iter().map(|&(_, node, at, kind)| (at, node, kind)));
        let arrows = self.arrows.iter();
        let arrows = arrows.filter(|arrow| known_arrows.binary_search(&message_key(arrow)).is_err());
        let points = self.points.iter();
        let points = points.filter(|&&(_, node, at, kind)| known_points.binary_search(&(at, node, kind)).is_err());
        News(sorted(arrows.map(|arrow| arrow.sent).chain(points.map(|&(id, ..)| id))))
    }
}

/// The key that identifies the same message across branches. Record numbers would not work, since they count other
/// events too.
fn message_key(arrow: &SpaceTimeArrow) -> (Micros, Micros, NodeId, NodeId, &'static str, u8, bool) {
    let (sent, end) = (arrow.sent_at, arrow.end_at);
    let tint = arrow.tint.0;
    (sent, end, arrow.from, arrow.to, arrow.letters, tint, arrow.lost)
}

fn sorted<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut items: Vec<T> = items.collect();
    items.sort_unstable();
    items
}
