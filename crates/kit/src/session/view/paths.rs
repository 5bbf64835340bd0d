//! The paths (`Way`s) that messages take between nodes. They bend around other nodes, and are cached when first drawn.

use crate::scene::{Point, Way};
use crate::session::lesson::declarations::Place;
use engine::sim::NodeId;
use std::cell::RefCell;

/// Nodes up to this radius show no name that a message could cover. There may be hundreds, so their paths are straight.
const UNNAMED_RADIUS_MAX: f64 = 20.0;

/// Finds a way: see [`Paths::between`].
pub(crate) type Route = fn(&Paths, &[Place], NodeId, NodeId) -> Option<Way>;

/// Straight lines. They are enough for a `Board`, which routes its own arrows.
pub(crate) const STRAIGHT: Route =
    |_, places, from, to| Some(Way::line(places.get(from.index())?.at, places.get(to.index())?.at));

/// The cached paths, each from the node with the lower id to the other.
#[derive(Default)]
pub(crate) struct Paths(RefCell<Vec<(NodeId, NodeId, Way)>>);

impl Paths {
    /// The path between the centres of two nodes; the same in both directions.
    pub fn between(&self, places: &[Place], from: NodeId, to: NodeId) -> Option<Way> {
        let (a, b) = (from.min(to), from.max(to));
        let (one, other) = (places.get(a.index())?, places.get(b.index())?);
        let way = if one.radius.min(other.radius) <= UNNAMED_RADIUS_MAX {
            Way::line(one.at, other.at)
        } else {
            let mut known = self.0.borrow_mut();
            let found = known.iter().find(|known| (known.0, known.1) == (a, b));
            let found = found.map(|(_, _, way)| *way);
            found.unwrap_or_else(|| {
                let way = Way::past(one.at, other.at, &obstacles(places, a, b));
                known.push((a, b, way));
                way
            })
        };
        Some(if from == a { way } else { way.back() })
    }
}

/// All named nodes other than these two.
fn obstacles(places: &[Place], a: NodeId, b: NodeId) -> Vec<(Point, f64)> {
    let obstacles = places.iter().enumerate();
    let obstacles =
        obstacles.filter(|(k, place)| *k != a.index() && *k != b.index() && place.radius > UNNAMED_RADIUS_MAX);
    obstacles.map(|(_, place)| (place.at, place.radius)).collect()
}
