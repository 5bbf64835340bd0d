//! Draws the key ranges: a row of cells, one for each key in its order, coloured by its owner and filled once it is
//! stored. A second row shows the owners that the same keys would have on a ring of the same members.
//!
//! A unit is a pixel on a phone.

use super::Ch;
use super::backdrop::{BASELINE, label};
use super::outlook::stored;
use super::properties::ring_now;
use super::view::tint;
use crate::protocol::placement::Scheme;
use crate::protocol::{Key, View, node_label};
use core::ops::RangeInclusive;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::key_of;
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint};

/// Both rows, with their words.
pub const AREA: Area = Area { at: Point { x: 195.0, y: 74.0 }, size: Point { x: 390.0, y: 148.0 } };
/// The left edge of the first cell, and the distance from each to the next.
const LEFT: f64 = 9.0;
const PITCH: f64 = 15.5;
const CELL: Point = Point { x: 12.0, y: 16.0 };
// The middle of each line, from the top.
const RANGE_TITLE_Y: f64 = 10.0;
const RANGE_OWNERS_Y: f64 = 29.0;
const RANGE_CELLS_Y: f64 = 51.0;
const KEY_NAMES_Y: f64 = 73.0;
const RING_CELLS_Y: f64 = 95.0;
const RING_OWNERS_Y: f64 = 114.0;
const RING_TITLE_Y: f64 = 137.0;

/// A hash of all that the drawing depends on and that can change during a run.
pub fn key(world: &World<Ch>) -> u64 {
    key_of(&(ring_now(world).map(|view| &view.members), stored(world)))
}

fn middle_x(keys: &RangeInclusive<Key>) -> f64 {
    LEFT + PITCH * f64::from(keys.start().0 + keys.end().0) / 2.0 + CELL.x / 2.0
}

/// A frame round the cells of these keys, from the middle of one line to that of another.
fn frame(keys: &RangeInclusive<Key>, lines: RangeInclusive<f64>) -> Subject {
    let width = PITCH * f64::from(keys.end().0 - keys.start().0) + CELL.x;
    let at = Point { x: middle_x(keys), y: (lines.start() + lines.end()) / 2.0 };
    Subject::Frame(Area { at, size: Point { x: width + 2.0, y: lines.end() - lines.start() + CELL.y + 8.0 } })
}

/// The cells of these keys in the row of ranges, for a card to point at.
pub fn in_ranges(keys: &RangeInclusive<Key>) -> Subject {
    frame(keys, RANGE_CELLS_Y..=RANGE_CELLS_Y)
}

/// The cells of these keys in the row of the ring, with the digits of their owners.
pub fn on_ring(keys: &RangeInclusive<Key>) -> Subject {
    frame(keys, RING_CELLS_Y..=RING_OWNERS_Y)
}

/// The range of a member.
pub fn owned(world: &World<Ch>, id: NodeId) -> Option<RangeInclusive<Key>> {
    let view = ring_now(world)?;
    let mut keys = world.protocol().key_ids().filter(|key| view.owner(*key) == Some(id));
    let first = keys.next()?;
    Some(first..=keys.last().unwrap_or(first))
}

/// The range of a member in words, such as `k5–k9`.
pub fn range_of(world: &World<Ch>, id: NodeId) -> String {
    owned(world, id).map_or_else(String::new, |keys| format!("{}–{}", keys.start(), keys.end()))
}

/// Both rows. Before there are members, no key has an owner.
pub fn marks(world: &World<Ch>, lang: Lang) -> Vec<Mark> {
    let (config, stored) = (world.protocol(), stored(world));
    let ranges = ring_now(world).cloned().unwrap_or_default();
    let ring = View::new(&Ch { scheme: Scheme::Ring, ..config.clone() }, ranges.members.clone());
    let title = |y: f64, text| Mark::label((LEFT, y + BASELINE), Align::Start, text, Tint::NEUTRAL);
    let mut marks = vec![
        title(RANGE_TITLE_Y, say!(lang, "Owner of each key, by range", "按范围划分时，各键所在的节点")),
        title(RING_TITLE_Y, say!(lang, "Its owner on a ring, for comparison", "作为对比：在哈希环上所在的节点")),
    ];
    for key in config.key_ids() {
        let left = LEFT + PITCH * f64::from(key.0);
        for (view, y) in [(&ranges, RANGE_CELLS_Y), (&ring, RING_CELLS_Y)] {
            let tint = view.owner(key).map_or(Tint::NEUTRAL, tint);
            marks.push(Mark::Bar(Bar { at: Point { x: left, y }, size: CELL, tint, filled: stored.contains(&key) }));
        }
        let at = Point { x: middle_x(&(key..=key)), y: RING_OWNERS_Y };
        marks.extend(ring.owner(key).map(|id| label(at, id.to_string(), tint(id))));
    }
    for id in ranges.members.nodes.iter().copied() {
        let Some(keys) = owned(world, id) else { continue };
        let (first, left) = (*keys.start(), LEFT + PITCH * f64::from(keys.start().0));
        marks.push(label(Point { x: middle_x(&keys), y: RANGE_OWNERS_Y }, node_label(id), tint(id)));
        marks.push(Mark::label((left, KEY_NAMES_Y + BASELINE), Align::Start, first.to_string(), Tint::NEUTRAL));
    }
    marks
}
