//! What a straight line across the stage cuts.

use crate::scene::{Point, Scene, Way, joined};
use engine::sim::NodeId;

/// The groups that would be left of `among` if these links were cut too.
#[deprecated(note = "name the sides in an `Input::Partition`")]
pub fn groups_without(scene: &Scene, among: &[NodeId], cut: &[(NodeId, NodeId)]) -> Vec<Vec<NodeId>> {
    let open = scene
        .links
        .iter()
        .filter(|link| !(link.cut_ab && link.cut_ba))
        .map(|link| (link.a, link.b))
        .filter(|pair| !cut.contains(pair));
    joined(among, open)
}

/// The links that a line from `from` to `to` crosses.
#[deprecated(note = "name the sides in an `Input::Partition`")]
pub fn crossed(scene: &Scene, from: Point, to: Point) -> Vec<(NodeId, NodeId)> {
    scene.links.iter().filter(|link| is_crossed(link.way, from, to)).map(|link| (link.a, link.b)).collect()
}

/// Whether a line crosses a way, which is looked at in short pieces.
fn is_crossed(way: Way, from: Point, to: Point) -> bool {
    let at = |piece: u8| way.at(f64::from(piece) / 8.0);
    (0..8).any(|piece| cross(at(piece), at(piece + 1), from, to))
}

fn cross(a: Point, b: Point, c: Point, d: Point) -> bool {
    let side = |p: Point, q: Point, r: Point| (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
    side(a, b, c) * side(a, b, d) < 0.0 && side(c, d, a) * side(c, d, b) < 0.0
}
