//! Tracks which areas of the stage are occupied, and finds free positions for labels, pins and buttons.

use super::plate::Drawn;
use super::svg::{Svg, at, grown};
use crate::scene::{Area, Point, Way, on_circle};
use engine::sim::{NodeId, RecordId};

/// The clearance that a free area needs on every side, in pixels.
const GAP_MIN: f64 = 2.0;
/// The distances from a path at which positions are tried.
const SIDEWAYS_OFFSETS: [f64; 5] = [0.0, 14.0, -14.0, 28.0, -28.0];
/// A pixel sideways costs as much as this many pixels along the path.
const SIDEWAYS_COST: f64 = 6.0;
/// The number of intervals in which a path is searched.
const PATH_STEPS: i32 = 20;

/// Something that a pin can point at.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Target {
    Node(NodeId),
    Fact(NodeId, &'static str),
    Message(RecordId),
    Set(usize),
    Lamp(usize),
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Occupancy {
    size: Point,
    /// Plates, capsules and pins: nothing is put upon them.
    pub taken: Vec<Area>,
    /// The heads of arrows, which are taken too. A pin covers one only if it must.
    pub tips: Vec<Area>,
    /// The buttons and the labels of links, which are taken too. The labels of moving messages give way to them.
    pub signs: Vec<Area>,
    /// The callouts, which are taken too. Messages at rest give way to them.
    pub callouts: Vec<Area>,
    /// Every text, with its bounding box.
    pub text_boxes: Vec<(Area, String)>,
    /// Where each thing that a pin can point at was drawn.
    pub targets: Vec<(Target, Area)>,
    /// The nodes that are left out.
    pub absent: Vec<NodeId>,
    /// A description of each item that did not fit.
    pub missing: Vec<String>,
    /// How many of those items are pins.
    pub unplaced_pin_count: usize,
}

impl Occupancy {
    pub fn new(size: Point) -> Self {
        Self { size, ..Self::default() }
    }

    /// Records a node's box, the badges that stick out of it (`tabs`), its facts and its text.
    pub(crate) fn add_node(&mut self, id: NodeId, area: Area, drawn: &mut Drawn) {
        self.taken.push(area);
        self.taken.append(&mut drawn.tabs);
        self.targets.push((Target::Node(id), area));
        for (fact, area) in &drawn.facts {
            self.targets.push((Target::Fact(id, fact), *area));
        }
        self.record_text(&mut drawn.svg);
    }

    /// Takes over the text boxes and the truncated texts that `svg` has collected since the last call.
    pub fn record_text(&mut self, svg: &mut Svg) {
        self.text_boxes.append(&mut svg.text_boxes);
        for words in svg.cut.drain(..) {
            self.missing.push(format!("no room for “{words}”"));
        }
    }

    pub(crate) fn area_of(&self, target: Target) -> Option<Area> {
        let found = self.targets.iter().find(|(known, _)| *known == target);
        found.map(|(_, area)| *area)
    }

    pub fn is_on_stage(&self, area: Area) -> bool {
        let half = at(area.size.x / 2.0, area.size.y / 2.0);
        (half.x..=self.size.x - half.x).contains(&area.at.x) && (half.y..=self.size.y - half.y).contains(&area.at.y)
    }

    pub(crate) fn covers_text(&self, area: Area) -> bool {
        self.text_boxes.iter().any(|(text_box, _)| text_box.meets(&area))
    }

    pub fn is_free(&self, area: Area) -> bool {
        let area = grown(area, GAP_MIN);
        self.is_on_stage(area) && !self.taken.iter().any(|other| other.meets(&area)) && !self.covers_text(area)
    }

    /// Finds a free position for a box of `size` on the path `way`, or just beside it. It is as near as possible to the
    /// fraction `wanted` of the path; other fractions are tried up to `limit`. Returns the fraction and the position.
    pub(crate) fn free_along(&self, way: Way, (wanted, limit): (f64, f64), size: Point) -> Option<(f64, Point)> {
        let length = way.from.distance(way.to);
        // (cost, fraction, position)
        let mut best: Option<(f64, f64, Point)> = None;
        for sideways in SIDEWAYS_OFFSETS {
            let lane = way.beside(sideways);
            let fractions = (1..PATH_STEPS).map(|k| f64::from(k) / f64::from(PATH_STEPS) * limit);
            for fraction in [wanted].into_iter().chain(fractions) {
                let cost = (fraction - wanted).abs() * length + SIDEWAYS_COST * sideways.abs();
                let at = lane.at(fraction);
                if best.is_none_or(|(lowest, ..)| cost < lowest) && self.is_free(Area { at, size }) {
                    best = Some((cost, fraction, at));
                }
            }
        }
        best.map(|(_, fraction, at)| (fraction, at))
    }

    /// A position near `wanted` at which a box of `size` covers no text. It may lie on a plate.
    pub(crate) fn nearest_off_text(&self, wanted: Point, size: Point) -> Option<Point> {
        const DIRECTIONS: i32 = 8;
        const CIRCLES: i32 = 12;
        const CIRCLE_SPACING: f64 = 8.0;
        // Goes round ever larger circles. All points of circle 0 are `wanted` itself, so only its last is tried.
        let mut around = (DIRECTIONS - 1..CIRCLES * DIRECTIONS).map(|index| {
            let (circle, direction) = (index / DIRECTIONS, index % DIRECTIONS);
            on_circle(wanted, f64::from(circle) * CIRCLE_SPACING, f64::from(direction) / f64::from(DIRECTIONS))
        });
        around.find(|&at| self.is_on_stage(Area { at, size }) && !self.covers_text(Area { at, size }))
    }

    /// The free position nearest to `wanted` for a box of `size`.
    pub(crate) fn nearest_free(&self, wanted: Point, size: Point) -> Option<Point> {
        self.nearest_free_where(wanted, size, &|_| true)
    }

    /// Searches a grid for the position nearest to `wanted` that is both free and `allowed`.
    pub(crate) fn nearest_free_where(
        &self,
        wanted: Point,
        size: Point,
        allowed: &dyn Fn(Point) -> bool,
    ) -> Option<Point> {
        const STEP: f64 = 8.0;
        const NEARBY: f64 = 80.0;
        const WHOLE_STAGE: f64 = 1e4;
        let mut best = None;
        // A small radius usually succeeds, which saves testing the whole stage.
        for radius in [NEARBY, WHOLE_STAGE] {
            let mut lowest = radius * radius;
            for row in 0..(self.size.y / STEP) as u32 {
                for column in 0..(self.size.x / STEP) as u32 {
                    let at = at(f64::from(column) * STEP, f64::from(row) * STEP);
                    let (x, y) = (at.x - wanted.x, at.y - wanted.y);
                    let distance_squared = x * x + y * y;
                    if distance_squared < lowest && self.is_free(Area { at, size }) && allowed(at) {
                        (lowest, best) = (distance_squared, Some(at));
                    }
                }
            }
            if best.is_some() {
                break;
            }
        }
        best
    }
}
