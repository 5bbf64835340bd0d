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

/// Turns each direction slightly, so that the nodes of one row or column do not tie when they are sorted.
const TIE_BREAK_TURNS: f64 = 0.001;
const NODE_GAP_MIN: f64 = 2.0;

/// Applies the cheapest arrangement that allows a wall, and returns that wall. Moves nothing if there is none.
pub(super) fn gather(partition: &Partition, staging: &Staging, layout: &mut Layout) -> Option<Wall> {
    layout.sides = partition.sides.iter().map(|side| side.nodes.clone()).collect();
    let original: Vec<Area> = layout.node_boxes.iter().map(|node_box| node_box.area).collect();
    // Each arrangement as (cost, every node's area), the cheapest first.
    let mut candidates = vec![(0.0, original.clone())];
    // Nodes must stay where a backdrop or a data centre's box gives their positions a meaning. Under a caption such as
    // "Clients", only nodes of one kind may swap.
    let may_move = staging.scene.backdrop.is_empty() && staging.sites.is_empty();
    let may_mix_kinds = layout.has_discs || staging.zones.iter().all(|zone| zone.caption.is_empty());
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
    let is_tried =
        |direction: &u8| may_move && (original.len() <= ALL_DIRECTIONS_NODES_MAX || direction.is_multiple_of(3));
    for direction in (0..DIRECTIONS).filter(is_tried) {
        let toward = on_circle(Point::default(), 1.0, f64::from(direction) / f64::from(DIRECTIONS) + TIE_BREAK_TURNS);
        for (looseness, may_swap) in (0..).zip(rules).filter(|(looseness, _)| may_mix_kinds || *looseness == 0) {
            let areas = lined_up(partition, &original, toward, may_swap);
            let moves = areas.iter().zip(&original).filter(|(new, old)| new != old);
            let cost: f64 = moves.map(|(new, old)| MOVE_COST + new.at.distance(old.at)).sum();
            let cost = cost + LOOSER_RULE_COST * f64::from(looseness);
            let is_new_or_cheaper = candidates.iter().all(|(known_cost, known)| *known != areas || cost < *known_cost);
            if is_new_or_cheaper && !has_overlap(&areas, &original) && !swaps_pair(staging, &areas, &original) {
                candidates.insert(candidates.partition_point(|(other, _)| *other <= cost), (cost, areas));
            }
        }
    }
    let mut apply_and_find_wall = |areas: &[Area]| {
        for (node_box, area) in layout.node_boxes.iter_mut().zip(areas) {
            node_box.area = *area;
        }
        partition.find_wall(staging, layout)
    };
    // If all fail, the last call puts the nodes back.
    candidates.iter().find_map(|(_, areas)| apply_and_find_wall(areas)).or_else(|| apply_and_find_wall(&original))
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
    // How far along `toward` a node stands.
    let projection = |id: &NodeId| {
        let place = original[id.index()].at;
        place.x / bounds.size.x * toward.x + place.y / bounds.size.y * toward.y
    };
    let mut unassigned: Vec<NodeId> = partition.sides.iter().flat_map(|side| side.nodes.iter().copied()).collect();
    // Each round takes one set of nodes that may swap with each other. They stay grouped by side.
    while let Some(&first) = unassigned.first() {
        let peers = Vec::from_iter(unassigned.iter().copied().filter(|id| may_swap(first, *id)));
        unassigned.retain(|id| !peers.contains(id));
        // A slot is a position, named by the node that originally stands there. They are sorted along `toward`.
        let mut slots: Vec<NodeId> = Vec::new();
        for id in &peers {
            slots.insert(slots.partition_point(|other| projection(other) < projection(id)), *id);
        }
        let mut free_slots = &slots[..];
        for side in peers.chunk_by(|a, b| partition.side_of(*a) == partition.side_of(*b)) {
            let (side_slots, later_slots) = free_slots.split_at(side.len());
            free_slots = later_slots;
            // Members that stand outside their side's slots take those in which other sides' nodes stood.
            let vacated = side_slots.iter().filter(|id| !side.contains(id));
            let movers = side.iter().filter(|id| !side_slots.contains(id));
            for (mover, slot) in movers.zip(vacated) {
                let moved = Area { at: original[slot.index()].at, ..original[mover.index()] };
                areas[mover.index()].at = clamped_centre(bounds, moved);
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
    moved.any(|k| (0..areas.len()).any(|other| other != k && grown(areas[k], NODE_GAP_MIN).meets(&areas[other])))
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
