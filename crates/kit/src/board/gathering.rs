//! Moves nodes to their side of a partition, so that no open link crosses its wall.

use super::layout::Layout;
use super::partition::{Partition, Wall};
use super::staging::Staging;
use super::svg::{at, grown, joined, within};
use crate::scene::{Area, Point, on_circle};
use engine::sim::NodeId;

/// The sides are lined up in so many directions.
const DIRECTIONS: u8 = 12;
/// With more nodes than this, only every third direction is tried, since each try takes long.
const FEW: usize = 16;
/// What moving a node costs besides its distance, in pixels: a reader has to find it again.
const MOVE_COST: f64 = 400.0;

/// Chooses the smallest change of places that allows a wall. It moves nothing if there is none.
pub(super) fn gather(partition: &Partition, staging: &Staging, layout: &mut Layout) -> Option<Wall> {
    let home: Vec<Area> = layout.seats.iter().map(|seat| seat.area).collect();
    let mut candidates = vec![(0.0, home.clone())];
    // A backdrop or a site gives the places a meaning, and a caption names the kind of the nodes below it.
    let may_move = staging.scene.backdrop.is_empty() && staging.sites.is_empty();
    let may_mix = layout.has_discs || staging.zones.iter().all(|zone| zone.caption.is_empty());
    let is_alike = |a: NodeId, b: NodeId| {
        staging.plates[a.index()].kind == staging.plates[b.index()].kind && home[a.index()].size == home[b.index()].size
    };
    let is_abreast = |a: NodeId, b: NodeId| {
        let (one, other) = (home[a.index()], home[b.index()]);
        (one.at.y - other.at.y).abs() < one.size.y.max(other.size.y) / 2.0
    };
    // Rows of one kind say who talks to whom, so they are broken up last.
    let rules: [&dyn Fn(NodeId, NodeId) -> bool; 3] = [&is_alike, &is_abreast, &|_, _| true];
    for direction in (0..DIRECTIONS).filter(|k| may_move && (home.len() <= FEW || k % 3 == 0)) {
        // A little off the axes, so that no two places tie.
        let toward = on_circle(Point::default(), 1.0, f64::from(direction) / f64::from(DIRECTIONS) + 0.001);
        for (rank, may_swap) in (0..).zip(rules).filter(|(rank, _)| may_mix || *rank == 0) {
            let areas = lined_up(partition, &home, toward, may_swap);
            let moves = areas.iter().zip(&home).filter(|(new, old)| new != old);
            let cost: f64 = moves.map(|(new, old)| MOVE_COST + new.at.distance(old.at)).sum();
            let cost = cost + 1e6 * f64::from(rank);
            let is_new = candidates.iter().all(|(least, known)| *known != areas || cost < *least);
            if is_new && !overlap(&areas, &home) && !swaps_pair(staging, &areas, &home) {
                candidates.insert(candidates.partition_point(|(other, _)| *other <= cost), (cost, areas));
            }
        }
    }
    let mut try_out = |areas: &[Area]| {
        for (seat, area) in layout.seats.iter_mut().zip(areas) {
            seat.area = *area;
        }
        partition.find_wall(staging, layout)
    };
    candidates.iter().find_map(|(_, areas)| try_out(areas)).or_else(|| try_out(&home))
}

/// The areas of all nodes, with the smallest side first in a direction. Only nodes that `may_swap` take each other's
/// places, and one that already has a place of its side keeps it.
fn lined_up(
    partition: &Partition,
    home: &[Area],
    toward: Point,
    may_swap: &dyn Fn(NodeId, NodeId) -> bool,
) -> Vec<Area> {
    let mut areas = home.to_vec();
    let Some(bounds) = home.iter().copied().reduce(joined) else { return areas };
    let along = |id: &NodeId| {
        let place = home[id.index()].at;
        place.x / bounds.size.x * toward.x + place.y / bounds.size.y * toward.y
    };
    let mut rest: Vec<NodeId> = partition.sides.iter().flat_map(|side| side.nodes.iter().copied()).collect();
    while let Some(&first) = rest.first() {
        let peers = Vec::from_iter(rest.iter().copied().filter(|id| may_swap(first, *id)));
        rest.retain(|id| !peers.contains(id));
        let mut places: Vec<NodeId> = Vec::new();
        for id in &peers {
            places.insert(places.partition_point(|other| along(other) < along(id)), *id);
        }
        let mut places = &places[..];
        for side in peers.chunk_by(|a, b| partition.side_of(*a) == partition.side_of(*b)) {
            let own;
            (own, places) = places.split_at(side.len());
            let vacated = own.iter().filter(|id| !side.contains(id));
            for (id, place) in side.iter().filter(|id| !own.contains(id)).zip(vacated) {
                areas[id.index()].at = inside(bounds, Area { at: home[place.index()].at, ..home[id.index()] });
            }
        }
    }
    areas
}

/// The middle of an area that is pushed into the bounds.
fn inside(bounds: Area, area: Area) -> Point {
    let (x, y) = ((bounds.size.x - area.size.x) / 2.0, (bounds.size.y - area.size.y) / 2.0);
    at(within(area.at.x, bounds.at.x - x, bounds.at.x + x), within(area.at.y, bounds.at.y - y, bounds.at.y + y))
}

/// Whether a node that has moved meets another.
fn overlap(areas: &[Area], home: &[Area]) -> bool {
    let mut moved = (0..areas.len()).filter(|k| areas[*k] != home[*k]);
    moved.any(|k| (0..areas.len()).any(|other| other != k && grown(areas[k], 2.0).meets(&areas[other])))
}

/// Whether one of only two servers of a kind takes the other's place. A reader knows those by their places.
fn swaps_pair(staging: &Staging, areas: &[Area], home: &[Area]) -> bool {
    let kind = |id: &NodeId| &staging.plates[id.index()].kind;
    staging.servers.iter().any(|id| {
        let mut others = staging.servers.iter().filter(|other| *other != id && kind(other) == kind(id));
        others.next().is_some_and(|other| areas[id.index()].meets(&home[other.index()])) && others.next().is_none()
    })
}
