//! Computes the path (`Way`) between two nodes: straight, or curved round the nodes in between.
//!
//! A link is drawn along that path, its *wire*. Messages travel on a parallel *lane* on each side of it, like road
//! traffic.

use super::layout::Layout;
use super::svg::{at, contains_point, grown};
use crate::scene::{Area, Point, Way};
use engine::sim::NodeId;

/// The sideways bends that are tried, as fractions of the path's length.
const BENDS: [f64; 11] = [0.0, 0.1, -0.1, 0.2, -0.2, 0.32, -0.32, 0.46, -0.46, 0.62, -0.62];
/// The number of intervals in which a path is sampled.
const SAMPLES: u8 = 40;
/// The visible length, in pixels, that a path needs to have room for a message.
const VISIBLE_MIN: f64 = 80.0;
/// Up to this many nodes, the two directions are far enough apart for a capsule on each.
const WIDE_LANES_NODES_MAX: usize = 4;
/// The distance of a lane from its wire, if the usual distance would lead it through a node.
const NEAR_LANE: f64 = 22.0;

/// A lane's usual distance from its wire, as a share of the smaller node's extent across the path.
const LANE_OFFSET_SHARE: f64 = 0.24;
/// Capsules are wider than high, so they need more distance to pass each other on vertical lanes.
const VERTICAL_LANE_OFFSET_MAX: f64 = 84.0;
const HORIZONTAL_LANE_OFFSET_MAX: f64 = 36.0;
const CROWDED_LANE_OFFSET_MAX: f64 = 11.0;
/// The gap between the end of a lane and its node.
const LANE_END_GAP: f64 = 3.0;

/// A path counts as hidden within this distance of another node or of the stage's edge.
const CLEARANCE: f64 = 8.0;
/// The cost of each hidden pixel and each pixel of bend. A missing pixel of visible length costs 1.
const HIDDEN_COST: f64 = 4.0;
const BEND_COST: f64 = 0.5;
const BISECTION_STEPS: i32 = 9;

impl Layout {
    /// From the edge of one node to that of the other.
    pub(super) fn wire(&self, from: NodeId, to: NodeId) -> Way {
        self.trimmed(self.between(from, to), from, to, 0.0)
    }

    /// The way of a message, on the right-hand side of the wire.
    pub(super) fn lane(&self, from: NodeId, to: NodeId) -> Way {
        let (one, other) = (self.node_box(from).area, self.node_box(to).area);
        if from == to {
            let top_centre = at(one.at.x, one.at.y - one.size.y / 2.0);
            return Way::line(top_centre, top_centre);
        }
        let is_vertical = (one.at.x - other.at.x).abs() < (one.at.y - other.at.y).abs() / 2.0;
        let (breadth, offset_max) = match is_vertical {
            true => (one.size.x.min(other.size.x), VERTICAL_LANE_OFFSET_MAX),
            false => (one.size.y.min(other.size.y), HORIZONTAL_LANE_OFFSET_MAX),
        };
        let offset_max =
            if self.node_boxes.len() <= WIDE_LANES_NODES_MAX { offset_max } else { CROWDED_LANE_OFFSET_MAX };
        let (wire, mut offset) = (self.between(from, to), f64::min(breadth * LANE_OFFSET_SHARE, offset_max));
        // The wire passes between other nodes, but a lane far from it may run through one. This is corrected only on
        // a stage with a list of messages (`has_list`), where no node is ever hidden.
        if self.has_list
            && offset > NEAR_LANE
            && self.node_boxes.iter().any(|node_box| contains_point(node_box.area, wire.beside(offset).at(0.5)))
        {
            offset = NEAR_LANE;
        }
        self.trimmed(wire.beside(offset), from, to, LANE_END_GAP)
    }

    /// The path between two nodes' centres. Both directions use the same curve, which is cached.
    fn between(&self, from: NodeId, to: NodeId) -> Way {
        let (a, b) = (from.min(to), from.max(to));
        let (one, other) = (self.node_box(a), self.node_box(b));
        if one.is_dot() || other.is_dot() {
            return Way::line(self.node_box(from).area.at, self.node_box(to).area.at);
        }
        let mut cache = self.ways.borrow_mut();
        let found = cache.iter().find(|(low, high, _)| (*low, *high) == (a, b));
        let way = found.map(|(.., way)| *way).unwrap_or_else(|| {
            let way = self.cheapest_path(one.area, other.area);
            cache.push((a, b, way));
            way
        });
        if from == a { way } else { way.back() }
    }

    /// Tries each bend. A path is penalised for passing behind nodes or off the stage, for being too short, and for
    /// bending.
    fn cheapest_path(&self, one: Area, other: Area) -> Way {
        let line = Way::line(one.at, other.at);
        let length = one.at.distance(other.at);
        let stage = Area {
            at: at(self.size.x / 2.0, self.size.y / 2.0),
            size: at(self.size.x - 2.0 * CLEARANCE, self.size.y - 2.0 * CLEARANCE),
        };
        let (mut lowest_cost, mut best) = (f64::MAX, line);
        let visible_min = if self.has_discs { VISIBLE_MIN / 2.0 } else { VISIBLE_MIN };
        for bend in BENDS {
            // A quadratic Bézier curve bends half as far as its control point, `via`, is moved.
            let via = line.beside(2.0 * bend * length).via;
            let way = Way { via, ..line };
            let (mut visible, mut hidden, mut last) = (0.0, 0.0, way.from);
            for point in sample_points(way) {
                let step = point.distance(last);
                last = point;
                if contains_point(one, point) || contains_point(other, point) {
                    continue;
                }
                let mut node_boxes =
                    self.node_boxes.iter().filter(|node_box| node_box.area != one && node_box.area != other);
                let is_behind_node = node_boxes.any(|node_box| contains_point(grown(node_box.area, CLEARANCE), point));
                match is_behind_node || !contains_point(stage, point) {
                    true => hidden += step,
                    false => visible += step,
                }
            }
            let cost = HIDDEN_COST * hidden + f64::max(visible_min - visible, 0.0) + BEND_COST * bend.abs() * length;
            if cost < lowest_cost {
                (lowest_cost, best) = (cost, way);
            }
        }
        best
    }

    /// The part of a way that is outside the nodes at its ends.
    fn trimmed(&self, way: Way, from: NodeId, to: NodeId, margin: f64) -> Way {
        // Bisects for the fraction at which the path leaves a node.
        let exit_fraction = |way: Way, id| {
            let area = grown(self.node_box(id).area, margin);
            let (mut inside, mut outside) = (0.0, 1.0);
            for _ in 0..BISECTION_STEPS {
                let middle = (inside + outside) / 2.0;
                let point = way.at(middle);
                let is_inside =
                    contains_point(area, point) && !(self.has_discs && point.distance(area.at) > area.size.x / 2.0);
                if is_inside {
                    inside = middle;
                } else {
                    outside = middle;
                }
            }
            outside
        };
        let start = exit_fraction(way, from);
        way.piece(start, f64::max(1.0 - exit_fraction(way.back(), to), start))
    }
}

fn sample_points(way: Way) -> impl Iterator<Item = Point> {
    (1..SAMPLES).map(move |k| way.at(f64::from(k) / f64::from(SAMPLES)))
}
