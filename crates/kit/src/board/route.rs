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
/// Where along a path its bend is tried, as fractions of its length.
const BEND_POSITIONS: [f64; 3] = [0.5, 0.1, 0.9];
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
/// A path counts as crossing a plate within this distance, since it may cut a corner between two samples.
const GRAZE: f64 = 5.0;
/// How far inside a plate's edge a path may begin, if it does not begin at the centre.
const ANCHOR_INSET: f64 = 8.0;
/// The cost of each blocked pixel, each hidden pixel and each pixel of bend. A missing pixel of visible
/// length costs 1.
const BLOCKED_COST: f64 = 1_000.0;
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
        let (wire, usual) = (self.between(from, to), f64::min(breadth * LANE_OFFSET_SHARE, offset_max));
        // The wire passes between other nodes, but a lane far from it may run through one.
        let offsets = [usual, NEAR_LANE, CROWDED_LANE_OFFSET_MAX, 0.0].into_iter();
        let lane_at = |offset: f64| self.trimmed(wire.beside(offset.min(usual)), from, to, LANE_END_GAP);
        offsets.map(lane_at).find(|lane| self.plate_on(*lane, from, to).is_none()).unwrap_or_else(|| lane_at(usual))
    }

    /// The node through which a message from `from` to `to` passes, if no path round it was found.
    pub fn crossed_node(&self, from: NodeId, to: NodeId) -> Option<NodeId> {
        self.plate_on(self.lane(from, to), from, to)
    }

    /// The first visible plate or disc on a path, other than those at its ends.
    fn plate_on(&self, way: Way, from: NodeId, to: NodeId) -> Option<NodeId> {
        let mut third_plates = self.visible_plates().filter(|(id, _)| *id != from && *id != to);
        third_plates.find(|(_, area)| sample_points(way).any(|point| self.is_inside(*area, point))).map(|(id, _)| id)
    }

    fn visible_plates(&self) -> impl Iterator<Item = (NodeId, Area)> {
        let nodes = (0..).map(NodeId).zip(&self.node_boxes);
        nodes.filter(|(id, it)| !it.is_dot() && !self.absent.contains(id)).map(|(id, it)| (id, it.area))
    }

    /// Whether a point is inside a node's outline, which is round for a disc.
    fn is_inside(&self, area: Area, point: Point) -> bool {
        contains_point(area, point) && !(self.has_discs && point.distance(area.at) > area.size.x / 2.0)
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
            let way = self.cheapest_path(a, b);
            cache.push((a, b, way));
            way
        });
        if from == a { way } else { way.back() }
    }

    /// Tries each bend between the nodes' centres. If all of those are blocked, it also tries them between
    /// the edges that face each other, and then with the bend nearer to one end.
    fn cheapest_path(&self, a: NodeId, b: NodeId) -> Way {
        let (one, other) = (self.node_box(a).area, self.node_box(b).area);
        let walled = self.walled_areas(a, b);
        let (mut lowest_cost, mut best) = (f64::MAX, Way::line(one.at, other.at));
        for bend_at in BEND_POSITIONS {
            for from in anchors(one, other.at) {
                for to in anchors(other, one.at) {
                    let (line, length) = (Way { from, via: from.toward(to, bend_at), to }, from.distance(to));
                    for bend in BENDS {
                        // A quadratic Bézier curve bends half as far as its control point, `via`, is moved.
                        let way = Way { via: line.beside(2.0 * bend * length).via, ..line };
                        let cost = self.hiding_cost(way, one, other, &walled) + BEND_COST * bend.abs() * length;
                        if cost < lowest_cost {
                            (lowest_cost, best) = (cost, way);
                        }
                    }
                    if self.has_discs || !sample_points(best).any(|point| self.is_blocked(point, one, other)) {
                        return best;
                    }
                }
            }
        }
        best
    }

    /// The areas that a path within one side of a partition should leave to the wall. That runs halfway between the path
    /// and the middle of a node on another side, and must clear that node.
    fn walled_areas(&self, a: NodeId, b: NodeId) -> Vec<Area> {
        let mut areas = Vec::new();
        if self.sides.iter().any(|side| side.contains(&a) && side.contains(&b)) {
            for id in self.sides.iter().filter(|side| !side.contains(&a)).flatten() {
                let area = self.node_box(*id).area;
                areas.push(grown(area, area.size.y / 2.0 + GRAZE));
            }
        }
        areas
    }

    /// Whether a point of a path between two nodes is off the stage, or in a third plate.
    fn is_blocked(&self, point: Point, one: Area, other: Area) -> bool {
        let mut third_plates = self.visible_plates().filter(|(_, area)| *area != one && *area != other);
        let is_on_stage = (0.0..=self.size.x).contains(&point.x) && (0.0..=self.size.y).contains(&point.y);
        let is_at_end = contains_point(one, point) || contains_point(other, point);
        !is_on_stage || !is_at_end && third_plates.any(|(_, area)| self.is_inside(grown(area, GRAZE), point))
    }

    /// The penalty of a path between two nodes for passing through others, near them, through `walled` areas or off the
    /// stage, and for being too short.
    fn hiding_cost(&self, way: Way, one: Area, other: Area, walled: &[Area]) -> f64 {
        let stage = Area {
            at: at(self.size.x / 2.0, self.size.y / 2.0),
            size: at(self.size.x - 2.0 * CLEARANCE, self.size.y - 2.0 * CLEARANCE),
        };
        let (mut visible, mut cost, mut last) = (0.0, 0.0, way.from);
        for point in sample_points(way) {
            let step = point.distance(last);
            last = point;
            if contains_point(one, point) || contains_point(other, point) {
                continue;
            }
            let mut third_boxes = self.node_boxes.iter().filter(|it| it.area != one && it.area != other);
            if self.is_blocked(point, one, other) {
                cost += BLOCKED_COST * step;
            } else if third_boxes.any(|it| contains_point(grown(it.area, CLEARANCE), point))
                || walled.iter().any(|area| contains_point(*area, point))
                || !contains_point(stage, point)
            {
                cost += HIDDEN_COST * step;
            } else {
                visible += step;
            }
        }
        let visible_min = if self.has_discs { VISIBLE_MIN / 2.0 } else { VISIBLE_MIN };
        cost + f64::max(visible_min - visible, 0.0)
    }

    /// The part of a way that is outside the nodes at its ends.
    fn trimmed(&self, way: Way, from: NodeId, to: NodeId, margin: f64) -> Way {
        // Bisects for the fraction at which the path leaves a node.
        let exit_fraction = |way: Way, id| {
            let area = grown(self.node_box(id).area, margin);
            let (mut inside, mut outside) = (0.0, 1.0);
            for _ in 0..BISECTION_STEPS {
                let middle = (inside + outside) / 2.0;
                if self.is_inside(area, way.at(middle)) {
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

/// Where a path to `toward` may begin in a plate: at its centre, or at an edge or the corner that faces that point.
fn anchors(plate: Area, toward: Point) -> [Point; 4] {
    let x = plate.at.x + (plate.size.x / 2.0 - ANCHOR_INSET).copysign(toward.x - plate.at.x);
    let y = plate.at.y + (plate.size.y / 2.0 - ANCHOR_INSET).copysign(toward.y - plate.at.y);
    [plate.at, at(plate.at.x, y), at(x, plate.at.y), at(x, y)]
}

fn sample_points(way: Way) -> impl Iterator<Item = Point> {
    (1..SAMPLES).map(move |k| way.at(f64::from(k) / f64::from(SAMPLES)))
}
