//! Geometry helpers, and an SVG writer that records where it puts text. An `Area` is a rectangle given by its centre
//! and size.

use crate::scene::{Area, Point, Tint, Way, decimal};

/// How much wider and higher a chip is than its text.
pub(super) const CHIP_PADDING: Point = at(10.0, 7.0);
const CHIP_RADIUS: f64 = 5.0;

/// Formats a length for an attribute, with at most one decimal.
pub fn px(length: f64) -> String {
    decimal(length, 1)
}

/// Clamps a number. The panic message of `f64::clamp` would add float formatting to the first download.
pub fn within(number: f64, least: f64, most: f64) -> f64 {
    number.max(least).min(most)
}

pub const fn at(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// An area from the x of its left edge and the y of its centre.
pub fn area(left: f64, y: f64, width: f64, height: f64) -> Area {
    Area { at: at(left + width / 2.0, y), size: at(width, height) }
}

/// Expands an area by `by` on each side, or shrinks it if `by` is negative.
pub fn grown(area: Area, by: f64) -> Area {
    let size = at(area.size.x + 2.0 * by, area.size.y + 2.0 * by);
    Area { size, ..area }
}

/// The upper left corner of an area.
pub fn corner(area: Area) -> Point {
    at(area.at.x - area.size.x / 2.0, area.at.y - area.size.y / 2.0)
}

/// The smallest area that holds both.
pub fn joined(one: Area, other: Area) -> Area {
    let (a, b) = (corner(one), corner(other));
    let (left, top) = (a.x.min(b.x), a.y.min(b.y));
    let right = f64::max(a.x + one.size.x, b.x + other.size.x);
    let bottom = f64::max(a.y + one.size.y, b.y + other.size.y);
    area(left, (top + bottom) / 2.0, right - left, bottom - top)
}

pub(crate) fn contains_point(area: Area, place: Point) -> bool {
    let size = Point::default();
    area.meets(&Area { at: place, size })
}

pub fn coordinates(place: Point) -> String {
    format!("{} {}", px(place.x), px(place.y))
}

/// A straight line, as the data of a path.
pub fn segment(from: Point, to: Point) -> String {
    format!("M{}L{}", coordinates(from), coordinates(to))
}

pub fn curve(way: Way) -> String {
    format!("M{}Q{} {}", coordinates(way.from), coordinates(way.via), coordinates(way.to))
}

pub fn cross(middle: Point, half_size: f64) -> String {
    let to = |x: f64, y: f64| at(middle.x + x * half_size, middle.y + y * half_size);
    segment(to(-1.0, -1.0), to(1.0, 1.0)) + &segment(to(-1.0, 1.0), to(1.0, -1.0))
}

/// Path data for a triangular arrowhead at `tip`, pointing away from `from`.
pub(crate) fn arrowhead(from: Point, tip: Point, length: f64) -> String {
    const HALF_WIDTH_PER_LENGTH: f64 = 0.55;
    // The lower bound avoids a division by zero.
    let base = tip.toward(from, length / from.distance(tip).max(0.01));
    // From the middle of the base to one corner, at a right angle to the arrow.
    let (x, y) = ((tip.y - base.y) * HALF_WIDTH_PER_LENGTH, (base.x - tip.x) * HALF_WIDTH_PER_LENGTH);
    let (one, other) = (at(base.x + x, base.y + y), at(base.x - x, base.y - y));
    format!("{}L{}Z", segment(one, tip), coordinates(other))
}

/// `class`, followed by the CSS class of a colour.
pub fn tinted(class: &str, tint: Tint) -> String {
    format!("{class} tint-{}", tint.0)
}

/// The size and the weight of letters.
#[derive(Copy, Clone)]
#[allow(missing_docs)]
pub struct Font {
    pub size: f64,
    pub bold: bool,
}

#[allow(missing_docs)]
impl Font {
    pub const fn plain(size: f64) -> Self {
        Self { size, bold: false }
    }

    pub const fn bold(size: f64) -> Self {
        Self { size, bold: true }
    }

    /// Estimates the width of a text without a browser. The stage uses Arial, or a font with the same widths.
    pub fn width(self, words: &str) -> f64 {
        let ems = |letter: char| match (letter, self.bold) {
            // Arrows, other symbols and Chinese characters.
            ('\u{2190}'.., _) | ('…', _) => 1.0,
            ('i' | 'j' | 'l' | '\'', false) => 0.23,
            ('i' | 'j' | 'l' | '\'' | ' ' | '.' | ',' | 'I' | '/', _) => 0.28,
            ('f' | 't' | ':' | '!', false) => 0.28,
            ('r', true) => 0.39,
            ('f' | 't' | 'r' | ':' | '!' | '-' | '(' | ')' | '·', _) => 0.34,
            ('m' | 'M' | 'W' | '%', _) => 0.9,
            ('w' | 'A'..='Z', _) => 0.73,
            ('0'..='9' | 'a' | 'c' | 'e' | 'k' | 's' | 'v' | 'x' | 'y' | 'z', _) => 0.556,
            (_, true) => 0.61,
            (_, false) => 0.57,
        };
        self.size * words.chars().map(ems).sum::<f64>()
    }
}

/// A builder for a fragment of SVG.
#[derive(Default)]
pub struct Svg {
    pub text: String,
    /// Each text that was written, with its bounding box.
    pub text_boxes: Vec<(Area, String)>,
    /// The texts that were truncated or dropped.
    pub cut: Vec<String>,
}

impl Svg {
    pub fn open(&mut self, class: &str) {
        self.text += &format!("<g class=\"{class}\">");
    }

    pub fn close(&mut self) {
        self.text += "</g>";
    }

    pub fn path(&mut self, class: &str, data: &str) {
        self.text += &format!("<path class=\"{class}\" d=\"{data}\"/>");
    }

    pub fn rect(&mut self, class: &str, area: Area, radius: f64) {
        let Point { x, y } = corner(area);
        let [x, y, width, height, radius] = [x, y, area.size.x, area.size.y, radius].map(px);
        self.text += &format!(
            "<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\"/>"
        );
    }

    pub fn circle(&mut self, class: &str, middle: Point, radius: f64) {
        let [x, y, radius] = [middle.x, middle.y, radius].map(px);
        self.text += &format!("<circle class=\"{class}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>");
    }

    /// Writes left-aligned text, vertically centred on `begin`. Returns its width.
    pub fn words(&mut self, class: &str, begin: Point, font: Font, words: &str) -> f64 {
        let width = font.width(words);
        self.write(class, begin, font, "", words);
        self.record_text_box(area(begin.x, begin.y, width, font.size), words);
        width
    }

    /// Writes text centred on `middle`.
    pub(crate) fn centred(&mut self, class: &str, middle: Point, font: Font, words: &str) {
        let size = at(font.width(words), font.size);
        self.write(class, middle, font, " text-anchor=\"middle\"", words);
        self.record_text_box(Area { at: middle, size }, words);
    }

    fn record_text_box(&mut self, area: Area, words: &str) {
        if !words.is_empty() {
            self.text_boxes.push((area, words.to_owned()));
        }
    }

    fn write(&mut self, class: &str, place: Point, font: Font, attributes: &str, words: &str) {
        // SVG positions text by its baseline, which lies below its visual centre.
        let baseline = place.y + font.size * 0.35;
        let [x, y, size] = [place.x, baseline, font.size].map(px);
        let weight = if font.bold { " font-weight=\"700\"" } else { "" };
        let words = html_escape::encode_text_minimal(words);
        self.text += &format!(
            "<text class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\"{weight}{attributes}>{words}</text>"
        );
    }

    /// Shortens a text with "…" if it is wider than `width_max`.
    pub(crate) fn truncate_to_fit(&mut self, words: &str, font: Font, width_max: f64) -> String {
        if font.width(words) <= width_max + 0.5 {
            return words.to_owned();
        }
        self.cut.push(words.to_owned());
        let mut kept = words.to_owned();
        let ellipsis_width = font.size;
        while font.width(&kept) + ellipsis_width > width_max && kept.pop().is_some() {}
        if kept.is_empty() { kept } else { kept + "…" }
    }

    /// Draws a chip: text on a rounded, coloured background. Returns its width.
    pub fn chip(&mut self, class: &str, begin: Point, font: Font, words: &str) -> f64 {
        let chip = area(begin.x, begin.y, chip_width(font, words), font.size + CHIP_PADDING.y);
        self.open(class);
        self.rect("", chip, CHIP_RADIUS);
        self.centred("", chip.at, font, words);
        self.close();
        chip.size.x
    }
}

pub(crate) fn chip_width(font: Font, words: &str) -> f64 {
    font.width(words) + CHIP_PADDING.x
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_stay_text() {
        let mut svg = Svg::default();
        svg.words("", at(0.0, 0.0), Font::plain(14.0), "<b>&");
        assert!(svg.text.ends_with(">&lt;b>&amp;</text>"), "{}", svg.text);
    }

    #[test]
    fn words_without_room_are_cut_and_reported() {
        let (mut svg, font) = (Svg::default(), Font::plain(10.0));
        assert_eq!(svg.truncate_to_fit("0123", font, 23.0), "0123");
        assert!(svg.cut.is_empty());
        assert_eq!(svg.truncate_to_fit("012345", font, 23.0), "01…");
        assert_eq!(svg.cut, ["012345"]);
    }
}
