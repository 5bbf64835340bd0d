//! Draws one message: as a capsule (a label in the shape of its kind), or as a small symbol. Requests are filled, and
//! answers are outlined. All lengths are in pixels.

use super::svg::{Font, Svg, arrowhead, at, chip_width, coordinates, cross, px, tinted};
use crate::scene::{Area, Capsule, Glyph, Point, Shape, Way, on_circle};

/// The length of the pointed tip that shows a capsule's direction.
const TIP: f64 = 10.0;
/// The smallest side of the invisible area that receives clicks and taps.
const TAP_TARGET: f64 = 44.0;
/// The font size on a wide stage. Capsules are more compact where it is smaller, as on a phone.
const REGULAR_FONT_SIZE: f64 = 14.0;

/// How far the base of the tip lies inside the capsule's outline.
const TIP_OVERLAP: f64 = 3.0;
/// The gap between a label's verb and its chip.
const CHIP_GAP: f64 = 6.0;
const TAP_CORNER_RADIUS: f64 = 12.0;
/// How far above the outline the middle of a delay's text is.
const DELAY_OFFSET: f64 = 10.0;
/// The height reserved for a delay's text. As much is added below, since a bounding box is centred on its message.
const DELAY_SPACE: f64 = 18.0;
const CROSS_RADIUS: f64 = 6.0;
/// How far ahead of a lost message's outline the centre of its cross is.
const CROSS_GAP: f64 = 2.0;
/// Prevents division by zero.
const DIVISOR_MIN: f64 = 0.01;

/// How much of a message is shown.
#[derive(Clone, PartialEq, Debug)]
pub enum Face {
    /// Its full label.
    Words(Capsule),
    /// Its abbreviation, of one or two letters.
    Letters,
    /// Only the shape and the colour of its kind.
    Symbol,
    /// A dot, for periodic messages such as heartbeats.
    Dot,
    /// A smaller dot in its colour, for a stage with very many nodes or messages.
    TinyDot,
}

/// Everything that determines how a message is drawn, except its position.
#[derive(Clone, PartialEq, Debug)]
pub struct Look {
    pub(super) face: Face,
    /// The shape, colour and abbreviation of its kind.
    pub(super) glyph: Glyph,
    /// Its direction, as a unit vector.
    pub(super) heading: Point,
    /// Whether its label has a tip that points in the direction of travel.
    pub(super) has_tip: bool,
    pub(super) font_size: f64,
    pub(super) is_answer: bool,
    /// How much it was delayed.
    pub(super) delay: Option<String>,
    /// Whether it is held back in mid-flight.
    pub(super) held: bool,
    /// Why it was lost.
    pub(super) lost: Option<&'static str>,
}

/// The unit vector from a path's start to its end.
pub fn heading(way: Way) -> Point {
    let length = way.from.distance(way.to).max(DIVISOR_MIN);
    at((way.to.x - way.from.x) / length, (way.to.y - way.from.y) / length)
}

/// The distance from the centre of a rectangle of `size` to its edge, in the direction `toward`.
pub(crate) fn reach_px(toward: Point, size: Point) -> f64 {
    f64::min(size.x / toward.x.abs().max(DIVISOR_MIN), size.y / toward.y.abs().max(DIVISOR_MIN)) / 2.0
}

impl Look {
    /// The CSS classes of its SVG group.
    pub fn class(&self) -> String {
        let mut class = self.kind_class("message");
        class += if self.held { " message--held" } else { "" };
        class + if self.lost.is_some() { " message--lost" } else { "" }
    }

    /// `class`, followed by the CSS classes for this kind of message.
    pub(super) fn kind_class(&self, class: &str) -> String {
        let mut class = tinted(class, self.glyph.tint);
        class += if self.is_answer { " message--answer" } else { "" };
        class += if self.glyph.shape == Shape::Pill { " message--pill" } else { "" };
        class + if self.face == Face::Dot { " message--periodic" } else { "" }
    }

    /// Whether it shows its label.
    pub fn has_words(&self) -> bool {
        matches!(self.face, Face::Words(_))
    }

    /// Whether it is drawn as the dot of a periodic message.
    pub fn is_dot(&self) -> bool {
        self.face == Face::Dot
    }

    pub(super) fn is_tiny_dot(&self) -> bool {
        self.face == Face::TinyDot
    }

    /// Its SVG, centred on the origin.
    pub fn markup(&self) -> String {
        let (mut svg, middle) = (Svg::default(), Point::default());
        let size = self.size();
        let size = at(size.x.max(TAP_TARGET), size.y.max(TAP_TARGET));
        if self.lost.is_none() {
            svg.rect("message__hit", Area { at: middle, size }, TAP_CORNER_RADIUS);
        }
        self.draw(&mut svg, middle);
        if let Some(delay) = &self.delay {
            svg.centred(
                "message__why",
                at(0.0, -self.body_size().y / 2.0 - DELAY_OFFSET),
                Font::bold(self.font_size),
                delay,
            );
        }
        if let Some(place) = self.cross_at() {
            svg.path("message__cross", &cross(place, CROSS_RADIUS));
        }
        svg.text
    }

    /// The offset from its centre to the cross that marks it as lost; `None` unless it was lost.
    pub(super) fn cross_at(&self) -> Option<Point> {
        let ahead = if self.is_dot() { 0.0 } else { reach_px(self.heading, self.body_size()) + CROSS_GAP };
        self.lost.map(|_| at(self.heading.x * ahead, self.heading.y * ahead))
    }

    fn is_compact(&self) -> bool {
        self.font_size < REGULAR_FONT_SIZE
    }

    /// The font of a label's verb.
    fn font(&self) -> Font {
        Font::bold(if self.is_compact() { 14.0 } else { 16.0 })
    }

    fn is_horizontal(&self) -> bool {
        self.heading.x.abs() >= self.heading.y.abs()
    }

    /// The room on each side of its words. Pointed and round ends need more.
    fn padding(&self) -> f64 {
        if self.glyph.shape == Shape::Square || self.is_compact() { 8.0 } else { 11.0 }
    }

    /// The size of its outline, without the tip.
    fn body_size(&self) -> Point {
        match &self.face {
            Face::Words(capsule) => {
                let chip = capsule.chip.as_ref();
                let chip = chip.map_or(0.0, |(words, _)| chip_width(Font::bold(self.font_size), words) + CHIP_GAP);
                let width = self.font().width(&capsule.verb) + chip + 2.0 * self.padding();
                let height = if self.is_compact() { 28.0 } else { 32.0 };
                at(width, height)
            }
            Face::Letters => at(28.0, 28.0),
            Face::Symbol => at(18.0, 18.0),
            Face::Dot => at(11.0, 11.0),
            Face::TinyDot => at(9.0, 9.0),
        }
    }

    /// The size of its bounding box, including the tip.
    pub fn size(&self) -> Point {
        let body_size = self.body_size();
        match self.face {
            Face::Words(_) if self.is_horizontal() => at(body_size.x + 2.0 * TIP - 2.0 * TIP_OVERLAP, body_size.y),
            Face::Words(_) => at(body_size.x, body_size.y + TIP),
            _ => body_size,
        }
    }

    /// The size of its bounding box, including any delay that is written above it.
    pub(super) fn size_at_rest(&self) -> Point {
        let (size, font) = (self.size(), Font::bold(self.font_size));
        let delay = self.delay.as_ref();
        delay.map_or(size, |words| at(size.x.max(font.width(words)), self.body_size().y + 2.0 * DELAY_SPACE))
    }

    pub(super) fn draw(&self, svg: &mut Svg, middle: Point) {
        let small_font = Font::bold(self.font_size);
        match &self.face {
            Face::Words(capsule) => {
                self.outline(svg, middle);
                let mut x = middle.x - self.body_size().x / 2.0 + self.padding();
                x += svg.words("message__words", at(x, middle.y), self.font(), &capsule.verb) + CHIP_GAP;
                if let Some((words, tint)) = &capsule.chip {
                    svg.chip(&tinted("chip", *tint), at(x, middle.y), small_font, words);
                }
            }
            Face::Letters => {
                shape(svg, self.glyph.shape, middle, 14.0);
                svg.centred("message__words message__letters", middle, small_font, self.glyph.letters);
            }
            Face::Symbol => shape(svg, self.glyph.shape, middle, 8.5),
            Face::Dot => svg.circle("message__shape", middle, 5.5),
            Face::TinyDot => svg.circle("message__shape", middle, 4.5),
        }
    }

    /// Draws the shape round the label, and the tip.
    fn outline(&self, svg: &mut Svg, middle: Point) {
        let body_size = self.body_size();
        let (half_width, half_height) = (body_size.x / 2.0, body_size.y / 2.0);
        let ahead = match self.is_horizontal() {
            true => at((half_width + TIP - TIP_OVERLAP).copysign(self.heading.x), 0.0),
            false => at(0.0, (half_height + TIP - TIP_OVERLAP).copysign(self.heading.y)),
        };
        if self.has_tip {
            svg.path("message__tip", &arrowhead(middle, at(middle.x + ahead.x, middle.y + ahead.y), TIP));
        }
        // The remaining shapes are rectangles whose corners are cut off by this width and height.
        let (cut_x, cut_y) = match self.glyph.shape {
            Shape::Square => {
                return svg.rect("message__shape", Area { at: middle, size: body_size }, 2.0);
            }
            Shape::Pill | Shape::Circle => {
                return svg.rect("message__shape", Area { at: middle, size: body_size }, half_height);
            }
            Shape::Hexagon => (self.padding(), half_height),
            Shape::Diamond | Shape::Triangle => (8.0, 8.0),
        };
        // The ends of the top and right edges. Negating them gives those of the bottom and left edges.
        let top_and_right = [
            (cut_x - half_width, -half_height),
            (half_width - cut_x, -half_height),
            (half_width, cut_y - half_height),
            (half_width, half_height - cut_y),
        ];
        let corners = [1.0, -1.0].map(|sign| {
            top_and_right.map(|(x, y)| coordinates(at(middle.x + sign * x, middle.y + sign * y))).join("L")
        });
        svg.path("message__shape", &format!("M{}Z", corners.join("L")));
    }
}

/// An outline that is about as large as a circle of this radius.
fn shape(svg: &mut Svg, shape: Shape, middle: Point, radius: f64) {
    // A regular polygon. Its rotation is a fraction of the angle between two corners.
    let (corners, rotation, radius_scale) = match shape {
        Shape::Circle => return svg.circle("message__shape", middle, radius),
        Shape::Pill => {
            let size = at(2.4 * radius, 1.6 * radius);
            return svg.rect("message__shape", Area { at: middle, size }, 0.8 * radius);
        }
        Shape::Square => (4, 0.5, 1.27),
        Shape::Diamond => (4, 0.0, 1.2),
        Shape::Triangle => (3, 0.0, 1.35),
        Shape::Hexagon => (6, 0.5, 1.08),
    };
    let mut data = String::new();
    for k in 0..corners {
        let corner = on_circle(middle, radius * radius_scale, (f64::from(k) + rotation) / f64::from(corners));
        data += &format!("{}{} {}", if k == 0 { 'M' } else { 'L' }, px(corner.x), px(corner.y));
    }
    svg.path("message__shape", &(data + "Z"));
}
