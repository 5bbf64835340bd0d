//! The geometry of partitions: which nodes are separated, and where to draw the line between them.

use super::{Point, STAGE, Scene};
use engine::sim::NodeId;

/// The connected components of `among`, where a link connects unless it is cut both ways. Groups and their members
/// keep the order of `among`. One group means no partition.
pub fn groups(scene: &Scene, among: &[NodeId]) -> Vec<Vec<NodeId>> {
    let open = scene.links.iter().filter(|link| !(link.cut_ab && link.cut_ba)).map(|link| (link.a, link.b));
    joined(among, open)
}

/// The connected components of `among`, given the `open` links.
fn joined(among: &[NodeId], open: impl Iterator<Item = (NodeId, NodeId)>) -> Vec<Vec<NodeId>> {
    let mut groups: Vec<Vec<NodeId>> = among.iter().map(|id| vec![*id]).collect();
    for (a, b) in open {
        let group_of = |id| groups.iter().position(|group| group.contains(&id));
        if let (Some(one), Some(other)) = (group_of(a), group_of(b))
            && one != other
        {
            let moved = groups.remove(one.max(other));
            groups[one.min(other)].extend(moved);
        }
    }
    // Merging kept the groups in order, but not their members.
    let in_order = |group: Vec<NodeId>| {
        let members = among.iter().filter(|id| group.contains(id));
        members.copied().collect()
    };
    groups.into_iter().map(in_order).collect()
}

/// The line segments that separate the groups. A site is a point with the index of its group. The segments are those
/// edges of the sites' Voronoi diagram that lie between different groups, clipped to the stage.
pub(crate) fn borders(sites: &[(Point, usize)]) -> Vec<(Point, Point)> {
    let mut lines = Vec::new();
    for (i, (p, group)) in sites.iter().enumerate() {
        for (q, other) in &sites[i + 1..] {
            if group != other {
                lines.extend(border(*p, *q, sites));
            }
        }
    }
    lines
}

/// The part of the line half way between `p` and `q` that is nearer to no other site.
fn border(p: Point, q: Point, sites: &[(Point, usize)]) -> Option<(Point, Point)> {
    const UNBOUNDED: f64 = 1e9;
    const SLOPE_MIN: f64 = 1e-9;
    const RANGE_MIN: f64 = 1e-6;
    let middle = p.toward(q, 0.5);
    let along = Point { x: -(q.y - p.y), y: q.x - p.x };
    // Points of the line are middle + t * along; every half-plane bounds t on one side.
    let (mut low, mut high) = (-UNBOUNDED, UNBOUNDED);
    // Narrows low..high to the values of t for which slope * t <= limit.
    let mut clip = |slope: f64, limit: f64| {
        if slope > SLOPE_MIN {
            high = f64::min(high, limit / slope);
        } else if slope < -SLOPE_MIN {
            low = f64::max(low, limit / slope);
        } else if limit < 0.0 {
            // The line runs parallel to the half-plane's edge, and outside it, so the range becomes empty.
            high = low - 1.0;
        }
    };
    // The stage's right, left, bottom and top edges.
    clip(along.x, STAGE.x - middle.x);
    clip(-along.x, middle.x);
    clip(along.y, STAGE.y - middle.y);
    clip(-along.y, middle.y);
    for (rival, _) in sites.iter().filter(|(site, _)| *site != p && *site != q) {
        // A point must be no further from `p` than from `rival`. In squared distances the t² terms cancel.
        let slope = 2.0 * (along.x * (rival.x - p.x) + along.y * (rival.y - p.y));
        let to_rival_squared = (middle.x - rival.x).powi(2) + (middle.y - rival.y).powi(2);
        let to_p_squared = (middle.x - p.x).powi(2) + (middle.y - p.y).powi(2);
        clip(slope, to_rival_squared - to_p_squared);
    }
    let at = |t: f64| Point { x: middle.x + along.x * t, y: middle.y + along.y * t };
    (high - low > RANGE_MIN).then(|| (at(low), at(high)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::{SceneLink, Way};

    /// Four fully linked nodes, numbered clockwise from the top left.
    fn square(cut: &[(u16, u16)]) -> Scene {
        let at =
            |k: u16| Point { x: if k == 0 || k == 3 { 300.0 } else { 700.0 }, y: if k < 2 { 200.0 } else { 400.0 } };
        let mut scene = Scene::default();
        for a in 0..4 {
            for b in a + 1..4 {
                scene.links.push(SceneLink {
                    a: NodeId(a),
                    b: NodeId(b),
                    way: Way::line(at(a), at(b)),
                    cut_ab: cut.contains(&(a, b)),
                    cut_ba: cut.contains(&(a, b)),
                    used: false,
                    special: false,
                });
            }
        }
        scene
    }

    fn ids(numbers: &[u16]) -> Vec<NodeId> {
        numbers.iter().copied().map(NodeId).collect()
    }

    #[test]
    fn nodes_are_apart_only_when_every_way_is_cut() {
        let all = ids(&[0, 1, 2, 3]);
        let check = |cut: &[(u16, u16)], expect: &[&[u16]]| {
            let expect: Vec<_> = expect.iter().map(|group| ids(group)).collect();
            assert_eq!(groups(&square(cut), &all), expect, "{cut:?}");
        };
        check(&[], &[&[0, 1, 2, 3]]);
        check(&[(0, 1)], &[&[0, 1, 2, 3]]);
        check(&[(0, 1), (0, 2), (1, 3), (2, 3)], &[&[0, 3], &[1, 2]]);
    }

    #[test]
    fn the_border_runs_half_way_and_ends_at_the_stage() {
        let at = |x, y| Point { x, y };
        let two = [(at(300.0, 320.0), 0), (at(700.0, 320.0), 1)];
        let mut ends = borders(&two);
        assert_eq!(ends.len(), 1);
        let (one, other) = ends.remove(0);
        assert!((one.x - 500.0).abs() < 1e-6 && (other.x - 500.0).abs() < 1e-6);
        assert!((one.y - other.y).abs() > STAGE.y - 1.0);
        let together = [(at(300.0, 320.0), 0), (at(700.0, 320.0), 0)];
        assert!(borders(&together).is_empty());
    }
}
