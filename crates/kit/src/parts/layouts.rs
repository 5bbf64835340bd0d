//! Ready layouts for [`crate::session::Picture::zones`]. `facts` is the number of facts that a plate has room for.
//!
//! Each has two versions: *wide* for a laptop, and *tall* for a phone. Positions are fractions of the stage, from 0 at
//! its left or top edge to 1 at the opposite edge.

use crate::scene::{Form, Spot, Zone};
use engine::sim::NodeId;

/// The y of the topmost plates, and of the lowest.
const TOP: f64 = 0.02;
const BOTTOM: f64 = 1.0;

/// The width of a plate on a wide stage and on a tall one, if so many stand side by side. Messages pass between them.
fn widths_px(abreast: usize) -> (f64, f64) {
    match abreast {
        ..=2 => (220.0, 132.0),
        3 => (200.0, 114.0),
        _ => (170.0, 84.0),
    }
}

/// One row above another, such as servers and their clients. Each row holds up to five.
pub fn two_rows(
    top: impl IntoIterator<Item = NodeId>,
    bottom: impl IntoIterator<Item = NodeId>,
    facts: u8,
) -> Vec<Zone> {
    let row = |nodes: Vec<NodeId>, y| {
        let (wide_px, tall_px) = widths_px(nodes.len());
        let side_margin = if nodes.len() > 2 { 0.0 } else { 0.03 };
        let wide = Spot::on_stage().x(side_margin..=1.0 - side_margin).y(y).box_width_px(wide_px).box_rows(facts);
        let tall = Spot::on_stage().x(0.0..=1.0).y(y).box_width_px(tall_px).box_rows(facts);
        Zone::of(Form::Line, nodes).on_laptop(wide).on_phone(tall)
    };
    vec![row(top.into_iter().collect(), TOP), row(bottom.into_iter().collect(), BOTTOM)]
}

/// Three to seven equal nodes, the first at the top, clockwise.
pub fn ring(nodes: impl IntoIterator<Item = NodeId>, facts: u8) -> Vec<Zone> {
    let nodes: Vec<NodeId> = nodes.into_iter().collect();
    // A ring is about half its nodes wide. Four nodes form a diamond, which is three wide.
    let abreast = nodes.len().div_ceil(2) + usize::from(nodes.len() == 4);
    let (wide_px, tall_px) = widths_px(abreast);
    let wide = Spot::on_stage().x(0.03..=0.97).y(TOP..=BOTTOM).box_width_px(wide_px).box_rows(facts);
    let tall = Spot::on_stage().x(0.0..=1.0).y(TOP..=BOTTOM).box_width_px(tall_px).box_rows(facts);
    vec![Zone::of(Form::Ring, nodes).on_laptop(wide).on_phone(tall)]
}

/// Two to four nodes that a request passes in turn, from the upper left to the lower right.
pub fn pipeline(nodes: impl IntoIterator<Item = NodeId>, facts: u8) -> Vec<Zone> {
    let nodes: Vec<NodeId> = nodes.into_iter().collect();
    let wide = Spot::on_stage().y(0.05..=0.95).box_rows(facts);
    let tall = Spot::on_stage().box_rows(facts);
    let (wide, tall) = match nodes.len() {
        ..=2 => (wide.box_width_px(250.0).large(), tall.box_width_px(190.0).large()),
        count => (wide.box_width_px(widths_px(count).0), tall.box_width_px(150.0)),
    };
    vec![Zone::of(Form::Line, nodes).on_laptop(wide).on_phone(tall)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::board::Layout;
    use crate::scene::Point;

    /// A laptop, a phone and a projector.
    const STAGES: [(f64, f64); 3] = [(1006.0, 492.0), (390.0, 412.0), (900.0, 375.0)];

    fn ids(range: core::ops::Range<u16>) -> impl Iterator<Item = NodeId> {
        range.map(NodeId)
    }

    /// The fewest facts that a plate has room for on any screen; `None` if a node has shrunk to a dot.
    fn room(zones: &[Zone]) -> Option<u8> {
        let on = |(x, y)| Layout::least_rows(zones, Point { x, y });
        STAGES.map(on).into_iter().min().flatten()
    }

    #[test]
    fn every_layout_has_room_for_its_facts_with_any_number_of_nodes() {
        for (top, bottom) in (1..=5).flat_map(|top| (1..=5).map(move |bottom| (top, bottom))) {
            let zones = two_rows(ids(0..top), ids(top..top + bottom), 2);
            assert_eq!(room(&zones), Some(2), "{top} above {bottom}");
        }
        assert_eq!(room(&ring(ids(0..3), 3)), Some(3));
        for count in 4..=7 {
            assert!(room(&ring(ids(0..count), 2)) >= Some(1), "{count}");
        }
        for count in 2..=4 {
            assert!(room(&pipeline(ids(0..count), 2)) >= Some(1), "{count}");
        }
    }

    #[test]
    fn a_row_that_is_too_long_is_noticed() {
        assert_eq!(room(&two_rows(ids(0..9), ids(9..10), 2)), None);
    }
}
