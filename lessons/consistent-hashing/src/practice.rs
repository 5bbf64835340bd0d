//! The questions of the tab *Practice*, and the small ring that they show.

mod moves;
mod route;

use crate::plates::KEY;
use crate::protocol::placement::{Scheme, key_hash};
use crate::protocol::{Key, node_label};
use crate::view::tint;
use crate::{Ch, HashingLesson, OPENING};
use engine::i18n::Lang;
use engine::sim::NodeId;
use practice::Value;
use serde::Serialize;

practice::kinds!(HashingLesson: route::Route, moves::Moves);

/// Questions scale the hashes down to this many positions.
const POSITIONS: u64 = 100;

fn position(hash: u64) -> u64 {
    hash / u64::MAX.div_ceil(POSITIONS)
}

/// The sentence that explains the positions.
fn scale(lang: Lang) -> &'static str {
    lang.pick("Positions on the ring run clockwise from 0 to 99.", "环上的位置按顺时针从 0 到 99 编号。")
}

/// One of a node's points on the ring.
#[derive(Serialize)]
struct Point {
    node: String,
    position: u64,
    #[serde(skip)]
    id: NodeId,
}

impl Point {
    /// The points of these nodes, clockwise. `None` if there are too many, or if scaling hides their order.
    fn all(config: &Ch, nodes: &[NodeId], count_max: usize) -> Option<Vec<Self>> {
        if config.scheme_used() != Scheme::Ring || nodes.len() * config.settings_used().vnodes as usize > count_max {
            return None;
        }
        let ring = config.ring(nodes);
        let points = Vec::from_iter(ring.points().map(|point| {
            let id = nodes[point.node as usize];
            Self { node: node_label(id), position: position(point.at), id }
        }));
        points.windows(2).all(|pair| pair[0].position < pair[1].position).then_some(points)
    }

    fn chip(&self) -> Value {
        Value::chip(&self.node, tint(self.id))
    }
}

/// A key on the ring.
#[derive(Serialize)]
struct PlacedKey {
    name: String,
    position: u64,
    #[serde(skip)]
    id: Key,
}

impl PlacedKey {
    /// `None` if scaling hides on which side of a point the key lies.
    fn new(id: Key, ring: &[Point]) -> Option<Self> {
        let name = id.to_string();
        let position = position(key_hash(&name));
        ring.iter().all(|point| point.position != position).then_some(Self { name, position, id })
    }

    fn chip(&self) -> Value {
        Value::chip(&self.name, KEY)
    }
}
