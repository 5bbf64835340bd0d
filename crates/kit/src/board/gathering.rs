//! Rearranges nodes during a network partition, so that a wall can be drawn between the sides without crossing a
//! working link.
//!
//! Nodes only trade positions. For each of several directions, the positions are sorted along that direction and handed
//! out side by side: a row A B A B becomes A A B B. These arrangements are then tried, from the cheapest up, until one
//! allows a wall.

use super::layout::Layout;
use super::partition::{Partition, Wall};
use super::staging::Staging;
use super::svg::{at, grown, joined, within};
use crate::scene::{Area, Point, on_circle};
use engine::sim::NodeId;

/// The number of directions that are tried.
const DIRECTIONS: u8 = 12;
/// With more nodes than this, only every third direction is tried, since each try takes long.
const ALL_DIRECTIONS_NODES_MAX: usize = 16;
/// What moving a node costs besides its distance, in pixels: a reader has to find it again.
const MOVE_COST: f64 = 400.0;
/// The cost of each step to a looser rule about which nodes may swap. It outweighs all moves.
const LOOSER_RULE_COST: f64 = 1e6;

/// Applies the cheapest arrangement that allows a wall, and returns that wall. Moves nothing if there is none.
pub(super) fn gather(partition: &Partition, staging: &Staging, layout: &mut Layout) -> Option<Wall> {
    let original: Vec<Area> = layout.node_boxes.iter().map(|node_box| node_box.area).collect();
    let mut candidates = vec![(0.0, original.clone())];
    // Nodes must stay where a backdrop or a data centre's box gives their positions a meaning. Under a caption such as
    // "Clients", only nodes of one kind may swap.
    let may_move = staging.scene.backdrop.is_empty() && staging.sites.is_empty();
    let may_mix = layout.has_discs || staging.zones.iter().all(|zone| zone.caption.is_empty());
    let is_alike = |a: NodeId, b: NodeId| {
        staging.plates[a.index()].kind == staging.plates[b.index()].kind
            && original[a.index()].size == original[b.index()].size
    };
    let is_in_same_row = |a: NodeId, b: NodeId| {
        let (one, other) = (original[a.index()], original[b.index()]);
        (one.at.y - other.at.y).abs() < one.size.y.max(other.size.y) / 2.0
    };
    // Which nodes may swap, from the strictest rule to the loosest. Rows show who talks to whom, so they are mixed
    // last.
    let rules: [&dyn Fn(NodeId, NodeId) -> bool; 3] = [&is_alike, &is_in_same_row, &|_, _| true];
    for direction in (0..DIRECTIONS).filter(|k| may_move && (original.len() <= ALL_DIRECTIONS_NODES_MAX || k % 3 == 0))
    {
        // A little off the axes, so that no two places tie.
        let toward = on_circle(Point::default(), 1.0, f64::from(direction) / f64::from(DIRECTIONS) + 0.001);
        for (rank, may_swap) in (0..).zip(rules).filter(|(rank, _)| may_mix || *rank == 0) {
            let areas = lined_up(partition, &original, toward, may_swap);
            let moves = areas.iter().zip(&original).filter(|(new, old)| new != old);
            let cost: f64 = moves.map(|(new, old)| MOVE_COST + new.at.distance(old.at)).sum();
            let cost = cost + LOOSER_RULE_COST * f64::from(rank);
            let is_new = candidates.iter().all(|(known_cost, known)| *known != areas || cost < *known_cost);
            if is_new && !has_overlap(&areas, &original) && !swaps_pair(staging, &areas, &original) {
                candidates.insert(candidates.partition_point(|(other, _)| *other <= cost), (cost, areas));
            }
        }
    }
    let mut try_out = |areas: &[Area]| {
        for (node_box, area) in layout.node_boxes.iter_mut().zip(areas) {
            node_box.area = *area;
        }
        partition.find_wall(staging, layout)
    };
    candidates.iter().find_map(|(_, areas)| try_out(areas)).or_else(|| try_out(&original))
}

/// The nodes' areas after ordering the sides along the direction `toward`, the smallest side first. Only nodes that
/// `may_swap` trade positions, and a node that is already in its side's range stays.
fn lined_up(
    partition: &Partition,
    original: &[Area],
    toward: Point,
    may_swap: &dyn Fn(NodeId, NodeId) -> bool,
) -> Vec<Area> {
    let mut areas = original.to_vec();
    let Some(bounds) = original.iter().copied().reduce(joined) else { return areas };
    let projection = |id: &NodeId| {
        let place = original[id.index()].at;
        place.x / bounds.size.x * toward.x + place.y / bounds.size.y * toward.y
    };
    let mut rest: Vec<NodeId> = partition.sides.iter().flat_map(|side| side.nodes.iter().copied()).collect();
    while let Some(&first) = rest.first() {
        let peers = Vec::from_iter(rest.iter().copied().filter(|id| may_swap(first, *id)));
        rest.retain(|id| !peers.contains(id));
        let mut slots: Vec<NodeId> = Vec::new();
        for id in &peers {
            slots.insert(slots.partition_point(|other| projection(other) < projection(id)), *id);
        }
        let mut slots = &slots[..];
        for side in peers.chunk_by(|a, b| partition.side_of(*a) == partition.side_of(*b)) {
            let side_slots;
            (side_slots, slots) = slots.split_at(side.len());
            let vacated = side_slots.iter().filter(|id| !side.contains(id));
            for (id, place) in side.iter().filter(|id| !side_slots.contains(id)).zip(vacated) {
                areas[id.index()].at =
                    clamped_centre(bounds, Area { at: original[place.index()].at, ..original[id.index()] });
            }
        }
    }
    areas
}

/// The centre of `area` after moving it inside `bounds`.
fn clamped_centre(bounds: Area, area: Area) -> Point {
    let (x, y) = ((bounds.size.x - area.size.x) / 2.0, (bounds.size.y - area.size.y) / 2.0);
    at(within(area.at.x, bounds.at.x - x, bounds.at.x + x), within(area.at.y, bounds.at.y - y, bounds.at.y + y))
}

/// Whether a node that has moved meets another.
fn has_overlap(areas: &[Area], original: &[Area]) -> bool {
    let mut moved = (0..areas.len()).filter(|k| areas[*k] != original[*k]);
    moved.any(|k| (0..areas.len()).any(|other| other != k && grown(areas[k], 2.0).meets(&areas[other])))
}

/// Whether one of exactly two servers of a kind takes the other's position. That is avoided, because readers tell such
/// servers apart by position.
fn swaps_pair(staging: &Staging, areas: &[Area], original: &[Area]) -> bool {
    let kind = |id: &NodeId| &staging.plates[id.index()].kind;
    staging.servers.iter().any(|id| {
        let mut others = staging.servers.iter().filter(|other| *other != id && kind(other) == kind(id));
        others.next().is_some_and(|other| areas[id.index()].meets(&original[other.index()])) && others.next().is_none()
    })
}
