//! The paths between the nodes of a run, each found when it is first drawn.

use crate::scene::{Point, Way};
use crate::session::lesson::declarations::Place;
use engine::sim::NodeId;
use std::cell::RefCell;

/// Nodes no larger have no name that a message could cover: there may be hundreds, and their ways are lines.
const NAMELESS: f64 = 20.0;

/// Finds a way: see [`Paths::between`].
pub(crate) type Route = fn(&Paths, &[Place], NodeId, NodeId) -> Option<Way>;

/// Enough for a board, which finds ways of its own.
pub(crate) const STRAIGHT: Route =
    |_, places, from, to| Some(Way::line(places.get(from.index())?.at, places.get(to.index())?.at));

/// The ways between nodes that have names.
#[derive(Default)]
pub(crate) struct Paths(RefCell<Vec<(NodeId, NodeId, Way)>>);

impl Paths {
    /// The path between the centres of two nodes; the same in both directions.
    pub fn between(&self, places: &[Place], from: NodeId, to: NodeId) -> Option<Way> {
        let (a, b) = (from.min(to), from.max(to));
        let (one, other) = (places.get(a.index())?, places.get(b.index())?);
        let way = if one.radius.min(other.radius) <= NAMELESS {
            Way::line(one.at, other.at)
        } else {
            let mut known = self.0.borrow_mut();
            let found = known.iter().find(|known| (known.0, known.1) == (a, b));
            let found = found.map(|(_, _, way)| *way);
            found.unwrap_or_else(|| {
                let way = Way::past(one.at, other.at, &others(places, a, b));
                known.push((a, b, way));
                way
            })
        };
        Some(if from == a { way } else { way.back() })
    }
}

/// All named nodes other than these two.
fn others(places: &[Place], a: NodeId, b: NodeId) -> Vec<(Point, f64)> {
    let others = places.iter().enumerate();
    let others = others.filter(|(k, place)| *k != a.index() && *k != b.index() && place.radius > NAMELESS);
    others.map(|(_, place)| (place.at, place.radius)).collect()
}
