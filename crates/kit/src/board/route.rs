//! The ways between plates: straight, or bent round what stands between.

use super::layout::Layout;
use super::svg::{at, grown, holds};
use crate::scene::{Area, Point, Way};
use engine::sim::NodeId;

/// How far a way may bend, as parts of its length.
const BENDS: [f64; 11] = [0.0, 0.1, -0.1, 0.2, -0.2, 0.32, -0.32, 0.46, -0.46, 0.62, -0.62];
/// At how many places a way is looked at.
const LOOKS: u8 = 40;
/// A way that shows less than this has no room for a message.
const SEEN_MIN: f64 = 80.0;
/// Up to this many nodes, the two directions are far enough apart for a capsule on each.
const FEW: usize = 4;
/// How far such a lane is from its wire if a node stands in its way.
const NEAR_LANE: f64 = 22.0;

impl Layout {
    /// From the edge of one node to that of the other.
    pub(super) fn wire(&self, from: NodeId, to: NodeId) -> Way {
        self.trimmed(self.between(from, to), from, to, 0.0)
    }

    /// The way of a message, on the right-hand side of the wire.
    pub(super) fn lane(&self, from: NodeId, to: NodeId) -> Way {
        let (one, other) = (self.seat(from).area, self.seat(to).area);
        if from == to {
            let over = at(one.at.x, one.at.y - one.size.y / 2.0);
            return Way::line(over, over);
        }
        let is_upright = (one.at.x - other.at.x).abs() < (one.at.y - other.at.y).abs() / 2.0;
        let (breadth, most) = match is_upright {
            true => (one.size.x.min(other.size.x), 84.0),
            false => (one.size.y.min(other.size.y), 36.0),
        };
        let most = if self.seats.len() <= FEW { most } else { 11.0 };
        let (wire, mut offset) = (self.between(from, to), f64::min(breadth * 0.24, most));
        // The wire passes between other nodes, but a lane far from it may not.
        if self.has_list
            && offset > NEAR_LANE
            && self.seats.iter().any(|seat| holds(seat.area, wire.beside(offset).at(0.5)))
        {
            offset = NEAR_LANE;
        }
        self.trimmed(wire.beside(offset), from, to, 3.0)
    }

    /// From middle to middle; the same in both directions.
    fn between(&self, from: NodeId, to: NodeId) -> Way {
        let (a, b) = (from.min(to), from.max(to));
        let (one, other) = (self.seat(a), self.seat(b));
        if one.is_dot() || other.is_dot() {
            return Way::line(self.seat(from).area.at, self.seat(to).area.at);
        }
        let mut known = self.ways.borrow_mut();
        let found = known.iter().find(|known| (known.0, known.1) == (a, b));
        let way = found.map(|known| known.2).unwrap_or_else(|| {
            let way = self.best(one.area, other.area);
            known.push((a, b, way));
            way
        });
        if from == a { way } else { way.back() }
    }

    fn best(&self, one: Area, other: Area) -> Way {
        let line = Way::line(one.at, other.at);
        let length = one.at.distance(other.at);
        let stage =
            Area { at: at(self.size.x / 2.0, self.size.y / 2.0), size: at(self.size.x - 16.0, self.size.y - 16.0) };
        let mut best = (f64::MAX, line);
        let seen_min = if self.has_discs { SEEN_MIN / 2.0 } else { SEEN_MIN };
        for bend in BENDS {
            let via = line.beside(2.0 * bend * length).via;
            let way = Way { via, ..line };
            let (mut seen, mut hidden, mut last) = (0.0, 0.0, way.from);
            for place in looks(way) {
                let step = place.distance(core::mem::replace(&mut last, place));
                if holds(one, place) || holds(other, place) {
                    continue;
                }
                let mut seats = self.seats.iter().filter(|seat| seat.area != one && seat.area != other);
                match seats.any(|seat| holds(grown(seat.area, 8.0), place)) || !holds(stage, place) {
                    true => hidden += step,
                    false => seen += step,
                }
            }
            let cost = 4.0 * hidden + f64::max(seen_min - seen, 0.0) + 0.5 * bend.abs() * length;
            if cost < best.0 {
                best = (cost, way);
            }
        }
        best.1
    }

    /// The part of a way that is outside the nodes at its ends.
    fn trimmed(&self, way: Way, from: NodeId, to: NodeId, air: f64) -> Way {
        let leaves = |way: Way, id| {
            let area = grown(self.seat(id).area, air);
            let (mut inside, mut outside) = (0.0, 1.0);
            for _ in 0..9 {
                let middle = (inside + outside) / 2.0;
                let place = way.at(middle);
                let is_inside = holds(area, place) && !(self.has_discs && place.distance(area.at) > area.size.x / 2.0);
                *(if is_inside { &mut inside } else { &mut outside }) = middle;
            }
            outside
        };
        let start = leaves(way, from);
        way.piece(start, f64::max(1.0 - leaves(way.back(), to), start))
    }
}

fn looks(way: Way) -> impl Iterator<Item = Point> {
    (1..LOOKS).map(move |k| way.at(f64::from(k) / f64::from(LOOKS)))
}
