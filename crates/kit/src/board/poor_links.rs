//! Shows that a link is worse than it was at the start. A slow link is a zigzag and a lossy one is dashed, and a label
//! says by how much.

use super::layout::Layout;
use super::room::Occupancy;
use super::staging::Staging;
use super::svg::{CHIP_PADDING, Font, Svg, at, chip_width, coordinates};
use crate::scene::{Area, SceneLink, Way};
use engine::sim::NodeId;

/// If more links than this are poor in the same way, they share one label.
const OWN_LABELS_MAX: usize = 3;
/// The length of one stroke of a zigzag along the link, and how far it reaches to each side.
const ZIGZAG_STEP: f64 = 7.0;
const ZIGZAG_REACH: f64 = 3.5;

/// A link that is slow, or loses messages.
#[derive(Clone, PartialEq, Debug)]
pub struct PoorLink {
    /// Its nodes, the lower id first.
    pub ends: (NodeId, NodeId),
    /// Whether its messages take much longer than usual.
    pub is_slow: bool,
    /// Whether it loses more of them than usual.
    pub is_lossy: bool,
    /// Its label, such as "loses 40 %".
    pub words: String,
}

impl Staging {
    /// What is wrong with a link. `None` for one that is cut, since its other faults do not matter then.
    pub(super) fn poor_link(&self, link: &SceneLink) -> Option<&PoorLink> {
        self.poor_links.iter().find(|poor| poor.ends == (link.a, link.b) && !link.cut_ab && !link.cut_ba)
    }
}

/// The path data of a slow link.
pub fn zigzag(way: Way) -> String {
    let steps = ((way.from.distance(way.to) / ZIGZAG_STEP) as u32).max(1);
    let sides = [way.beside(ZIGZAG_REACH), way.beside(-ZIGZAG_REACH)];
    let corner = |step: u32| coordinates(sides[step as usize % 2].at(f64::from(step) / f64::from(steps)));
    format!("M{}", Vec::from_iter((0..=steps).map(corner)).join("L"))
}

/// Labels the poor links where there is room left, on them or just beside them.
pub(crate) fn draw_labels(staging: &Staging, layout: &Layout, room: &mut Occupancy, svg: &mut Svg) {
    let (font, mut labelled) = (Font::bold(layout.font_size), Vec::new());
    for link in staging.scene.links.iter() {
        let is_absent = room.absent.contains(&link.a) || room.absent.contains(&link.b);
        let Some(PoorLink { words, .. }) = staging.poor_link(link).filter(|_| !is_absent) else { continue };
        let is_shared = staging.poor_links.iter().filter(|other| other.words == *words).count() > OWN_LABELS_MAX;
        if is_shared && labelled.contains(&words) {
            continue;
        }
        let size = at(chip_width(font, words), font.size + CHIP_PADDING.y);
        if let Some((_, middle)) = room.free_along(link.way, (0.5, 1.0), size) {
            svg.chip("sign link__label", at(middle.x - size.x / 2.0, middle.y), font, words);
            room.taken.push(Area { at: middle, size });
            room.signs.push(Area { at: middle, size });
            room.record_text(svg);
            labelled.push(words);
        }
    }
}
