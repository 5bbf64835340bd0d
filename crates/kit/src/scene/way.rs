//! The paths between nodes: straight lines, or gentle curves round any nodes in between.

use super::{Point, STAGE};

/// The clearance that a path tries to keep from a node's outline, so that a message fits in between.
const CLEARANCE: f64 = 25.0;
/// The clearance that a path tries to keep from the centre of a node's name.
const NAME_CLEARANCE: f64 = 54.0;
/// How far a node's name is above its centre.
const NAME_OFFSET: f64 = 7.0;
/// How much more a name counts than an outline.
const NAME_WEIGHT: f64 = 5.0;
/// The penalty for each unit of bend, in units of clearance.
const BEND_PENALTY: f64 = 0.12;
/// The furthest that a way bends, in sixty-fourths of its length.
const BEND_MAX: u8 = 24;
/// The shifts of the control point along the path that are tried, as fractions of its length.
const LEANS: [f64; 3] = [0.0, -0.35, 0.35];
/// The number of intervals in which a path is sampled.
const SAMPLES: u8 = 16;

/// A path between two points: a quadratic Bézier curve.
#[derive(Copy, Clone, PartialEq, Debug, Default)]
pub struct Way {
    /// Where it begins.
    pub from: Point,
    /// The control point; midway between the ends for a straight line.
    pub via: Point,
    /// Where it ends.
    pub to: Point,
}

impl Way {
    /// A line.
    pub fn line(from: Point, to: Point) -> Self {
        Self::bent(from, to, 0.0, 0.0)
    }

    /// A path that bends this far to the right of the straight line, in the direction of travel, and leans towards
    /// one end.
    fn bent(from: Point, to: Point, offset: f64, lean: f64) -> Self {
        let line = Self { from, via: from.toward(to, 0.5 + lean), to };
        // A quadratic curve reaches only halfway to its control point.
        Self { via: line.beside(2.0 * offset).via, ..line }
    }

    /// A path that avoids `obstacles`, each a centre and a radius. It tries ever larger bends to both sides, and scores
    /// each by its clearance minus a penalty for bending.
    pub fn past(from: Point, to: Point, obstacles: &[(Point, f64)]) -> Self {
        let length = from.distance(to);
        // Labels are on the outer side of the nodes, so try bending inward first.
        let middle = STAGE.toward(Point::default(), 0.5);
        let (x, y) = (middle.x - from.x, middle.y - from.y);
        // The sign of the cross product tells on which side of the line the middle of the stage is.
        let is_middle_on_right = (to.x - from.x) * y > (to.y - from.y) * x;
        let inward = if is_middle_on_right { 1.0 } else { -1.0 };
        let (mut best_score, mut best_way) = (f64::MIN, Self::line(from, to));
        for bend in 0..=BEND_MAX {
            let offset = f64::from(bend) / 64.0 * length;
            let best_possible = CLEARANCE - BEND_PENALTY * offset;
            if best_score >= best_possible {
                break;
            }
            // Shifting the control point does not change a straight line.
            let leans = if bend == 0 { &LEANS[..1] } else { &LEANS[..] };
            for side in [inward, -inward] {
                for lean in leans {
                    let way = Self::bent(from, to, side * offset, *lean);
                    let score = way.clearance(obstacles) - BEND_PENALTY * offset;
                    if score > best_score {
                        (best_score, best_way) = (score, way);
                    }
                }
            }
        }
        best_way
    }

    /// The path's smallest distance from the obstacles, capped at `CLEARANCE`, and reduced where it passes near a name.
    fn clearance(self, obstacles: &[(Point, f64)]) -> f64 {
        let mut clearance = CLEARANCE;
        for k in 1..SAMPLES {
            let at = self.at(f64::from(k) / f64::from(SAMPLES));
            for (centre, radius) in obstacles {
                let distance = |above_centre: f64| {
                    let (x, y) = (centre.x - at.x, centre.y - above_centre - at.y);
                    (x * x + y * y).sqrt()
                };
                // Negative if the path is too near the name, and otherwise zero.
                let name_shortfall = f64::min(distance(NAME_OFFSET) - NAME_CLEARANCE, 0.0);
                let to_outline = distance(0.0) - radius;
                clearance = clearance.min(to_outline).min(CLEARANCE + NAME_WEIGHT * name_shortfall);
            }
        }
        clearance
    }

    /// The place a fraction `part` of the way along.
    pub fn at(self, part: f64) -> Point {
        let (near, far) = (self.from.toward(self.via, part), self.via.toward(self.to, part));
        near.toward(far, part)
    }

    /// The part of the path between two fractions of it, by De Casteljau's subdivision.
    pub fn piece(self, start: f64, end: f64) -> Self {
        let via = self.from.toward(self.via, start);
        Self { from: self.at(start), via: via.toward(self.via.toward(self.to, start), end), to: self.at(end) }
    }

    /// The same way, walked back.
    pub fn back(self) -> Self {
        Self { from: self.to, via: self.via, to: self.from }
    }

    /// The same path, shifted this far to the right of the direction of travel.
    pub fn beside(self, offset: f64) -> Self {
        let length = self.from.distance(self.to).max(1.0);
        let x = -(self.to.y - self.from.y) / length * offset;
        let y = (self.to.x - self.from.x) / length * offset;
        let moved = |place: Point| Point { x: place.x + x, y: place.y + y };
        Self { from: moved(self.from), via: moved(self.via), to: moved(self.to) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    #[test]
    fn a_way_is_a_line_unless_somebody_stands_on_it() {
        let (from, to) = (at(100.0, 300.0), at(700.0, 300.0));
        let clear = Way::past(from, to, &[(at(400.0, 100.0), 40.0)]);
        assert_eq!(clear, Way::line(from, to));
        let round = Way::past(from, to, &[(at(400.0, 300.0), 40.0)]);
        let away = round.at(0.5).distance(at(400.0, 300.0));
        assert!((55.0..80.0).contains(&away), "{away} from its middle");
        let back = Way::past(to, from, &[(at(400.0, 300.0), 40.0)]);
        assert!(back.at(0.5).distance(round.at(0.5)) < 1e-6, "one way for both");
    }

    #[test]
    fn a_piece_lies_on_its_way() {
        let way = Way::bent(at(0.0, 0.0), at(100.0, 0.0), 20.0, 0.0);
        let piece = way.piece(0.25, 0.75);
        for (of_piece, of_way) in [(0.0, 0.25), (0.5, 0.5), (1.0, 0.75)] {
            assert!(piece.at(of_piece).distance(way.at(of_way)) < 1e-9);
        }
        assert!((way.at(0.5).y - 20.0).abs() < 1e-9, "right is down for who walks right");
    }
}
