//! A node as a disc: its name, role, timer and faults. The table of nodes has its facts.

use super::Showing;
use super::layout::Layout;
use super::plate::Drawn;
use super::staging::Plate;
use super::svg::{Font, area, chip_width, within};
use crate::scene::{Piece, SceneNode, Vital};

/// How far the middle of a caption is from the disc's edge.
const CAPTION_GAP: f64 = 11.0;

pub fn draw(node: &SceneNode, plate: &Plate, layout: &Layout, showing: Showing<'_>) -> Drawn {
    let mut drawn = Drawn::default();
    let seat = layout.seat(node.id);
    let (middle, radius) = (seat.area.at, seat.area.size.x / 2.0);
    let is_down = node.vital == Vital::Down;
    drawn.svg.circle("node__shape", middle, radius);
    if node.glance.crowned && !is_down {
        drawn.svg.circle("node__head", middle, radius);
    }
    drawn.svg.centred("node__noun", middle, Font::bold(layout.letters + 1.0), &node.name);
    let mut pieces = plate.facts.iter().flat_map(|fact| &fact.value);
    let bar = pieces.find_map(|piece| if let Piece::Timer(timer) = piece { Some(*timer) } else { None });
    if let Some(timer) = node.arc.or(bar).filter(|_| !is_down) {
        drawn.ring(middle, radius - 2.0, timer, showing);
    }

    let mut signs = node.signs.clone();
    let mut role = node.glance.role.clone();
    if is_down {
        signs.insert(0, showing.lang.pick("crashed", "已崩溃").to_owned());
        role.clear();
    } else if role.is_empty() && Font::plain(layout.letters).width(plate.kind.noun) <= seat.width {
        role += plate.kind.noun;
    }
    // Arrows leave on the inner side, so the first caption takes the outer one.
    let mut offset = (radius + CAPTION_GAP).copysign(middle.y - layout.size.y / 2.0 - 1.0);
    let sign_class = if is_down { "sign sign--down" } else { "sign" };
    for (words, class, bold) in [(role, "disc__role", false), (signs.join(" · "), sign_class, true)] {
        if words.is_empty() {
            continue;
        }
        let font = Font { size: layout.letters, bold };
        let words = drawn.svg.fitted(&words, font, seat.width);
        let width = chip_width(font, &words);
        let left = within(middle.x - width / 2.0, 0.0, layout.size.x - width);
        let tab = area(left, middle.y + offset, width, font.size + 5.0);
        drawn.svg.open(class);
        drawn.svg.rect("", tab, 9.0);
        drawn.svg.centred("", tab.at, font, &words);
        drawn.svg.close();
        drawn.tabs.push(tab);
        offset = -offset;
    }
    drawn
}
