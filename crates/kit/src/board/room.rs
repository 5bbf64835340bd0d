//! What stands where on the stage, and where there is room for more.

use super::plate::Drawn;
use super::svg::{Svg, at, grown};
use crate::scene::{Area, Point, Way, on_circle};
use engine::sim::{NodeId, RecordId};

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
pub struct Room {
    size: Point,
    /// Plates, capsules and pins: nothing is put upon them.
    pub taken: Vec<Area>,
    /// The heads of arrows, which are taken too. A pin covers one only if it must.
    pub tips: Vec<Area>,
    /// The buttons, which are taken too. They lie over the messages.
    pub buttons: Vec<Area>,
    /// All words.
    pub inks: Vec<(Area, String)>,
    pub targets: Vec<(Target, Area)>,
    /// The nodes that are left out.
    pub absent: Vec<NodeId>,
    /// What could not be shown, in words.
    pub missing: Vec<String>,
}

impl Room {
    pub fn new(size: Point) -> Self {
        Self { size, ..Self::default() }
    }

    pub fn seat(&mut self, id: NodeId, area: Area, drawn: &mut Drawn) {
        self.taken.push(area);
        self.taken.append(&mut drawn.tabs);
        self.targets.push((Target::Node(id), area));
        for (fact, area) in &drawn.facts {
            self.targets.push((Target::Fact(id, fact), *area));
        }
        self.read(&mut drawn.svg);
    }

    /// Takes note of the words that were written since it was last read.
    pub fn read(&mut self, svg: &mut Svg) {
        self.inks.append(&mut svg.inks);
        for words in svg.cut.drain(..) {
            self.missing.push(format!("no room for “{words}”"));
        }
    }

    pub fn area_of(&self, target: Target) -> Option<Area> {
        let found = self.targets.iter().find(|(known, _)| *known == target);
        found.map(|(_, area)| *area)
    }

    pub fn is_within(&self, area: Area) -> bool {
        let half = at(area.size.x / 2.0, area.size.y / 2.0);
        (half.x..=self.size.x - half.x).contains(&area.at.x) && (half.y..=self.size.y - half.y).contains(&area.at.y)
    }

    pub fn covers_words(&self, area: Area) -> bool {
        self.inks.iter().any(|(ink, _)| ink.meets(&area))
    }

    pub fn is_free(&self, area: Area) -> bool {
        let area = grown(area, 2.0);
        self.is_within(area) && !self.taken.iter().any(|other| other.meets(&area)) && !self.covers_words(area)
    }

    /// A free place for something of this size, on a way or just beside it, as near to a part of it as can be: how far
    /// along the way that is, and where.
    pub fn along(&self, way: Way, (wanted, most): (f64, f64), size: Point) -> Option<(f64, Point)> {
        let length = way.from.distance(way.to);
        let mut best: Option<(f64, f64, Point)> = None;
        for off in [0.0_f64, 14.0, -14.0, 28.0, -28.0] {
            let lane = way.beside(off);
            let parts = (1..20).map(|k| f64::from(k) / 20.0 * most);
            for part in [wanted].into_iter().chain(parts) {
                let cost = (part - wanted).abs() * length + 6.0 * off.abs();
                let at = lane.at(part);
                if best.is_none_or(|(least, ..)| cost < least) && self.is_free(Area { at, size }) {
                    best = Some((cost, part, at));
                }
            }
        }
        best.map(|(_, part, at)| (part, at))
    }

    /// The nearest of a few places round this one at which something covers no words. It may lie on a plate.
    pub fn off_words(&self, wanted: Point, size: Point) -> Option<Point> {
        let mut around = (7..96).map(|k| on_circle(wanted, f64::from(k / 8) * 8.0, f64::from(k % 8) / 8.0));
        around.find(|&at| self.is_within(Area { at, size }) && !self.covers_words(Area { at, size }))
    }

    /// The free place for something of this size that is nearest to a place.
    pub fn near(&self, wanted: Point, size: Point) -> Option<Point> {
        self.near_where(wanted, size, &|_| true)
    }

    /// The same among the places that are `allowed`.
    pub fn near_where(&self, wanted: Point, size: Point, allowed: &dyn Fn(Point) -> bool) -> Option<Point> {
        const STEP: f64 = 8.0;
        let mut best = None;
        // Most searches end close by, and spare the tests of all other places.
        for reach in [80.0_f64, 1e4] {
            let mut least = reach * reach;
            for row in 0..(self.size.y / STEP) as u32 {
                for column in 0..(self.size.x / STEP) as u32 {
                    let at = at(f64::from(column) * STEP, f64::from(row) * STEP);
                    let (x, y) = (at.x - wanted.x, at.y - wanted.y);
                    if x * x + y * y < least && self.is_free(Area { at, size }) && allowed(at) {
                        (least, best) = (x * x + y * y, Some(at));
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
