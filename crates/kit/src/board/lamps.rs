//! Draws the row of lamps above the nodes. A lamp is a labelled circle that shows a tick, a cross or a question mark.

use super::layout::Layout;
use super::room::{Occupancy, Target};
use super::svg::{Font, Svg, area, at, coordinates, cross};
use crate::scene::{Lamp, Point};
use engine::i18n::Lang;

/// The height of the row.
pub const HEIGHT: f64 = 34.0;

/// From this width of the stage on, in pixels, lamps are larger and further apart.
const WIDE_STAGE_MIN: f64 = 560.0;
/// The y of the lamps' centres, if they fit in one row.
const ROW_Y: f64 = 19.0;
/// If they do not, they form a grid. Its two columns begin at these fractions of the stage's width.
const GRID_LEFTS: [f64; 2] = [0.15, 0.52];
const GRID_UPPER_Y: f64 = 11.0;
const GRID_LOWER_Y: f64 = 30.0;
/// The distance from a circle's left edge to its label, in radii.
const LABEL_INDENT_RADII: f64 = 2.4;
const CROSS_SIZE_RADII: f64 = 0.4;
/// The space round a lamp that is kept free.
const MARGIN: f64 = 3.0;

/// Draws the lamps, and marks their areas as occupied.
pub fn draw(lamps: &[Lamp], layout: &Layout, room: &mut Occupancy) -> String {
    if lamps.is_empty() {
        return String::new();
    }
    let is_wide = layout.size.x >= WIDE_STAGE_MIN;
    let font = if is_wide { Font::bold(layout.font_size + 3.0) } else { Font::plain(layout.font_size) };
    let radius = if is_wide { 11.0 } else { 8.0 };
    let gap = if is_wide { 44.0 } else { 10.0 };
    let width = |lamp: &Lamp| LABEL_INDENT_RADII * radius + font.width(lamp.label);
    let total_width: f64 = lamps.iter().map(|lamp| width(lamp) + gap).sum();
    let mut svg = Svg::default();
    let mut left = (layout.size.x - total_width + gap) / 2.0;
    let mut y = ROW_Y;
    // This background hides a partition's wall, because the lamps describe the whole system and not one side.
    let row = area(0.0, y, layout.size.x, 2.0 * y);
    svg.rect("lamp__row", row, 0.0);
    for (index, lamp) in lamps.iter().enumerate() {
        // Lamps that are too wide for one row stand in two columns.
        if total_width - gap > layout.size.x {
            (left, y) = (layout.size.x * GRID_LEFTS[index % 2], if index < 2 { GRID_UPPER_Y } else { GRID_LOWER_Y });
        }
        let middle = at(left + radius, y);
        let (class, symbol) = match lamp.is_lit {
            Some(true) => ("lamp lamp--lit", tick(middle, radius)),
            Some(false) => ("lamp lamp--out", cross(middle, CROSS_SIZE_RADII * radius)),
            None => ("lamp", String::new()),
        };
        svg.open(class);
        svg.circle("", middle, radius);
        svg.path("", &symbol);
        if lamp.is_lit.is_none() {
            svg.centred("", middle, font, "?");
        }
        svg.words("", at(left + LABEL_INDENT_RADII * radius, y), font, lamp.label);
        svg.close();
        let bounds = area(left - MARGIN, y, width(lamp) + 2.0 * MARGIN, 2.0 * radius + 2.0 * MARGIN);
        room.taken.push(bounds);
        room.targets.push((Target::Lamp(index), bounds));
        left += width(lamp) + gap;
    }
    room.record_text(&mut svg);
    svg.text
}

/// SVG path data for a tick. Its three points are given in radii from the middle.
fn tick(middle: Point, radius: f64) -> String {
    let corner = |(x, y)| coordinates(at(middle.x + x * radius, middle.y + y * radius));
    let [from, bend, to] = [(-0.5, 0.0), (-0.1, 0.4), (0.5, -0.4)].map(corner);
    format!("M{from}L{bend}L{to}")
}

/// Each lamp's label and state.
pub(crate) fn screen_reader_text(lamps: &[Lamp], lang: Lang) -> String {
    let mut words = String::new();
    for lamp in lamps {
        words += lamp.label;
        words += match lamp.is_lit {
            Some(true) => lang.pick(": yes. ", "：是。"),
            Some(false) => lang.pick(": no. ", "：否。"),
            None => lang.pick(": not known. ", "：未知。"),
        };
    }
    words
}
