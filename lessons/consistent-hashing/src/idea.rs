//! The first part of the lesson, covering only the basic idea: one point per node, one copy per key, one router. Each
//! point bears its node's name, so that a key's path can be followed by eye: clockwise to the first point.
//!
//! This file configures that system and draws its ring. Angles are in turns, from 0 to 1.

use super::Ch;
use super::backdrop::{circled, headline, in_the_middle, label, last_change, moved};
use super::census::Change;
use super::properties::ring_now;
use super::story::idea::WALKING_KEY;
use super::view::{CENTRE, NODES_OUT, tint};
use crate::protocol::placement::{Scheme, key_hash};
use crate::protocol::{Key, Node, node_label};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::scene::{Mark, Point, Subject, Tint, on_circle};
use kit::session::Place;

/// The radius and thickness of the band that shows each node's range.
const BAND: (f64, f64) = (133.0, 14.0);
/// The tick of a node's point: its inner radius, its outer radius, and its width in turns.
const TICK: (f64, f64, f64) = (108.0, 148.0, 0.009);
/// The radius of the keys' dots, and of the arrow from a key to its owner.
const KEYS_AT: f64 = 115.0;
/// The radius of the keys' names.
const KEY_NAMES_AT: f64 = 95.0;
/// The radius of the arc that a joining node will take over.
const NEXT_AT: f64 = 145.0;
/// The radius of the nodes' names.
const NODE_NAMES_AT: f64 = 163.0;

/// The minimal system of the first story.
pub fn system(base: Ch) -> Ch {
    let mut settings = base.settings;
    settings.vnodes = 1;
    Ch {
        members: 3,
        spares: 2,
        routers: 1,
        clients: 1,
        replicas: 1,
        keys: 6,
        scheme: Scheme::Ring,
        settings,
        // Constant heartbeats from every node are not needed here.
        heartbeat: Micros::from_s(2),
        silent_max: 2,
        ..base
    }
}

/// Whether this is the first story's system, the only one with a single router.
pub fn is_idea(config: &Ch) -> bool {
    config.routers == 1
}

/// The positions of all nodes.
pub fn places(config: &Ch) -> Vec<Place> {
    let server = |at| Place { at, radius: 33.0 };
    let storage_node = |id| {
        let angle = point(config, id);
        server(on_circle(CENTRE, node_distance(angle), angle))
    };
    let router = server(CENTRE);
    let client = Place { at: Point { x: 690.0, y: 556.0 }, radius: 30.0 };
    let mut places: Vec<Place> = config.storage_ids().map(storage_node).collect();
    places.push(router);
    places.push(client);
    places
}

/// The distance from the centre of a node whose point is at this angle. Nodes stand on an ellipse, whose half axes
/// are `NODES_OUT`.
fn node_distance(at: f64) -> f64 {
    let direction = on_circle(Point::default(), 1.0, at);
    1.0 / libm::hypot(direction.x / NODES_OUT.x, direction.y / NODES_OUT.y)
}

/// A hash as an angle, in turns: its fraction of 2^64.
pub fn turns(hash: u64) -> f64 {
    hash as f64 / 18_446_744_073_709_551_616.0
}

/// The angle of the one point of a node.
pub fn point(config: &Ch, id: NodeId) -> f64 {
    let ring = config.ring(&[id]);
    ring.points().next().map_or(0.0, |point| turns(point.at))
}

/// The arcs that these members own, clockwise, as start angle, end angle and owner. An arc ends at its owner's point.
pub fn arcs(config: &Ch, members: &[NodeId]) -> Vec<(f64, f64, NodeId)> {
    let ring = config.ring(members);
    let points = ring.points();
    let points = points.map(|point| (turns(point.at), members[point.node as usize]));
    let points: Vec<(f64, NodeId)> = points.collect();
    // The first arc begins at the last point, one turn earlier.
    let Some(mut before) = points.last().map(|(at, _)| at - 1.0) else {
        return Vec::new();
    };
    let arc = |(at, id): &(f64, NodeId)| {
        // An arc cannot be a full circle, so that of a single node stops just short.
        let arc = (before.max(at - 0.999), *at, *id);
        before = *at;
        arc
    };
    points.iter().map(arc).collect()
}

/// The keys on the ring: those that are stored, and those that clients ask for, each with whether a router has just
/// looked for its owner.
pub fn keys(world: &World<Ch>) -> Vec<(Key, bool)> {
    let nodes = || world.slots().iter().filter_map(|slot| slot.node.as_ref());
    let is_stored = |key: Key| {
        let mut slots = world.slots().iter();
        slots.any(|slot| slot.disk.item(key).is_some())
    };
    let client_awaits = |node: &Node, key| {
        let waiting = node.client().and_then(|client| client.waiting);
        waiting.is_some_and(|waiting| waiting.op.key() == key)
    };
    let router_handles = |node: &Node, key| {
        let router = node.router();
        router.is_some_and(|router| router.calls.iter().any(|call| call.op.key() == key))
    };
    let keys = world.protocol().key_ids();
    let keys = keys.map(|key| (key, nodes().any(|node| router_handles(node, key))));
    keys.filter(|(key, is_looked_up)| *is_looked_up || is_stored(*key) || nodes().any(|node| client_awaits(node, *key)))
        .collect()
}

/// The percentage of the ring that each member owns; nothing where keys are placed without the ring.
pub fn shares(world: &World<Ch>) -> Vec<(NodeId, u32)> {
    let config = world.protocol();
    let ring = ring_now(world).filter(|_| config.scheme_used() == Scheme::Ring);
    let members = ring.map_or(&[][..], |ring| &ring.members.nodes);
    let shares = config.ring(members).shares_ppm();
    let percent = shares.into_iter().map(|ppm| (ppm + 5_000) / 10_000);
    members.iter().copied().zip(percent).collect()
}

/// A node's point with its name, for a card to point at.
pub fn point_of(config: &Ch, id: NodeId) -> Subject {
    let (from_centre, radius) = (159.0, 21.0);
    Subject::Circle(on_circle(CENTRE, from_centre, point(config, id)), radius)
}

/// A larger circle than [`point_of`], which includes the whole tick. It suits a point with no key nearby.
pub fn whole_point_of(config: &Ch, id: NodeId) -> Subject {
    let (from_centre, radius) = (140.0, 37.0);
    Subject::Circle(on_circle(CENTRE, from_centre, point(config, id)), radius)
}

/// Where the story's key sets out, for a card to point at.
pub fn walking_key_pin() -> Subject {
    let angle = turns(key_hash(&WALKING_KEY.to_string()));
    let (from_centre, radius) = (105.0, 27.0);
    Subject::Circle(on_circle(CENTRE, from_centre, angle), radius)
}

/// What the ring shows now, in a few short lines.
fn summary(world: &World<Ch>, change: &Change, lang: Lang) -> String {
    let (config, keys, shares) = (world.protocol(), keys(world), shares(world));
    let joined = headline(&last_change(config, change), lang);
    let shares = || shares.iter().map(|(id, share)| (*share, *id));
    match (joined, shares().min().zip(shares().max())) {
        (Some(joined), _) if change.real || keys.is_empty() => joined,
        (Some(joined), _) => {
            let (moved, all) = (moved(world, keys.iter().map(|it| it.0)), keys.len());
            say!(
                lang,
                "{joined}\n{moved} of {all} keys\nmoved (circled)",
                "{joined}\n{all} 个键中\n移动了 {moved} 个\n（已圈出）"
            )
        }
        // There are no shares where keys are placed without the ring.
        (_, None) => say!(lang, "hash modulo {}", "哈希值模 {}", change.now.len()),
        (_, Some(((least, poor), (most, rich)))) if change.now.len() > usize::from(config.members) => {
            say!(
                lang,
                "uneven shares:\nleast S{poor}, {least}%\nmost S{rich}, {most}%",
                "份额不均：\nS{poor} 最少，{least}%\nS{rich} 最多，{most}%"
            )
        }
        _ if keys.is_empty() => {
            say!(lang, "each node is\nhashed to a\npoint on the ring", "每个节点\n经哈希得到\n环上的一个点")
        }
        _ => say!(lang, "a key goes\nclockwise to\nthe next node", "键沿顺时针\n走到\n下一个节点"),
    }
}

/// Draws the ring of the first story.
pub fn marks(world: &World<Ch>, change: &Change, lang: Lang) -> Vec<Mark> {
    let config = world.protocol();
    let is_ring = config.scheme_used() == Scheme::Ring;
    let arcs = if is_ring { arcs(config, &change.now) } else { Vec::new() };
    let mut marks: Vec<Mark> = arcs.iter().flat_map(|arc| arc_marks(*arc)).collect();
    if change.real && is_ring {
        marks.extend(taken_over(config, change));
    }
    for (key, is_looked_up) in keys(world) {
        let angle = turns(key_hash(&key.to_string()));
        if is_looked_up {
            marks.extend(arrow(angle, &arcs));
        }
        marks.extend(dot(world, key, angle));
    }
    let circle_radius = 11.0;
    marks.extend(circled(world, KEYS_AT, circle_radius));
    marks.extend(in_the_middle(&summary(world, change, lang)));
    marks
}

fn arc(radius: f64, width: f64, (from, to): (f64, f64), id: NodeId) -> Mark {
    Mark::Arc { centre: CENTRE, radius, width, from, to, tint: tint(id) }
}

/// The arc that a node owns, the point where it ends, and the node's name.
fn arc_marks((from, to, id): (f64, f64, NodeId)) -> [Mark; 3] {
    let (inner, outer, width) = TICK;
    let across = (to - width / 2.0, to + width / 2.0);
    [arc(BAND.0, BAND.1, (from, to), id), arc((inner + outer) / 2.0, outer - inner, across, id), name(to, id)]
}

fn name(at: f64, id: NodeId) -> Mark {
    label(on_circle(CENTRE, NODE_NAMES_AT, at), node_label(id), tint(id))
}

/// The arcs that joining nodes will own, drawn outside the ring.
fn taken_over(config: &Ch, change: &Change) -> Vec<Mark> {
    let next = arcs(config, &change.next).into_iter();
    let joins = next.filter(|(.., id)| !change.now.contains(id));
    let marks = joins.map(|(from, to, id)| [arc(NEXT_AT, 5.0, (from, to), id), name(to, id)]);
    marks.flatten().collect()
}

/// An arrow from a key's angle, clockwise to the first point.
fn arrow(angle: f64, arcs: &[(f64, f64, NodeId)]) -> Option<Mark> {
    let next = arcs.iter().find(|(_, to, _)| *to >= angle);
    let wrapped_round = arcs.first().map(|(_, to, id)| (to + 1.0, *id));
    let (to, id) = next.map(|(_, to, id)| (*to, *id)).or(wrapped_round)?;
    Some(Mark::Way { centre: CENTRE, radius: KEYS_AT, from: angle, to, tint: tint(id) })
}

fn dot(world: &World<Ch>, key: Key, angle: f64) -> [Mark; 2] {
    let owner = ring_now(world).and_then(|ring| ring.owner(key));
    [
        Mark::Dot { at: on_circle(CENTRE, KEYS_AT, angle), radius: 8.0, tint: owner.map_or(Tint::NEUTRAL, tint) },
        label(on_circle(CENTRE, KEY_NAMES_AT, angle), key.to_string(), Tint::NEUTRAL),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_walks_to_the_point_of_its_owner() {
        let config = system(Ch::new(3));
        let members: Vec<NodeId> = config.storage_ids().collect();
        let ring = config.ring(&members);
        let arcs = arcs(&config, &members);
        for key in 0..200 {
            let hash = key_hash(&format!("k{key}"));
            let Some(Mark::Way { from, to, tint: of, .. }) = arrow(turns(hash), &arcs) else {
                panic!("there are members");
            };
            assert!((from..from + 1.0).contains(&to), "clockwise, once at most");
            assert_eq!(of, tint(members[ring.owner(hash) as usize]));
        }
    }

    #[test]
    fn arcs_make_up_the_whole_ring() {
        let config = system(Ch::new(3));
        let all: Vec<NodeId> = config.storage_ids().collect();
        for count in 1..=all.len() {
            let arcs = arcs(&config, &all[..count]);
            let whole: f64 = arcs.iter().map(|(from, to, _)| to - from).sum();
            assert!((whole - 1.0).abs() < 0.002, "{count}: {whole}");
        }
    }

    /// No node overlaps another node or the ring.
    #[test]
    fn everybody_has_room() {
        let config = system(Ch::new(3));
        let places = places(&config);
        assert_eq!(places.len(), 7);
        for (k, one) in places.iter().enumerate() {
            for other in &places[k + 1..] {
                let apart = one.at.distance(other.at) - one.radius - other.radius;
                assert!(apart > 15.0, "{one:?} and {other:?}");
            }
        }
    }
}
