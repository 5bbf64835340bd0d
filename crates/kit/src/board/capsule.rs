//! How a message looks: the shape of its kind, with its words or without. It is filled if it asks, and outlined
//! if it answers.

use super::svg::{Font, Svg, at, chip_width, cross, head, pair, px, tinted};
use crate::scene::{Area, Capsule, Glyph, Point, Shape, Way, on_circle};

/// How far the tip of a capsule reaches.
const TIP: f64 = 10.0;

/// How much of a message is shown.
#[derive(Clone, PartialEq, Debug)]
pub enum Face {
    /// Its words.
    Words(Capsule),
    /// The letters by which its lesson's cards name it.
    Letters,
    /// Only the shape and the colour of its kind.
    Sign,
    /// A dot: one of those that go on all the time.
    Dot,
    /// Only its colour: one of hundreds.
    Speck,
}

/// All that decides the drawing of a message, wherever it is.
#[derive(Clone, PartialEq, Debug)]
pub struct Look {
    pub(super) face: Face,
    pub(super) glyph: Glyph,
    /// Where it is bound, as a step of length one.
    pub(super) heading: Point,
    /// Whether its words have a tip that points that way.
    pub(super) has_tip: bool,
    pub(super) letters: f64,
    pub(super) is_answer: bool,
    /// How much it was delayed.
    pub(super) delay: Option<String>,
    pub(super) held: bool,
    /// Why it was lost.
    pub(super) lost: Option<&'static str>,
}

pub fn heading(way: Way) -> Point {
    let length = way.from.distance(way.to).max(0.01);
    at((way.to.x - way.from.x) / length, (way.to.y - way.from.y) / length)
}

/// How far something of this size reaches from its middle in a direction.
pub fn reach_px(toward: Point, size: Point) -> f64 {
    f64::min(size.x / toward.x.abs().max(0.01), size.y / toward.y.abs().max(0.01)) / 2.0
}

impl Look {
    /// The classes of its group.
    pub fn class(&self) -> String {
        let mut class = self.kind_class("message");
        class += if self.held { " message--held" } else { "" };
        class + if self.lost.is_some() { " message--lost" } else { "" }
    }

    /// A class with those of its kind.
    pub(super) fn kind_class(&self, class: &str) -> String {
        let mut class = tinted(class, self.glyph.tint);
        class += if self.is_answer { " message--answer" } else { "" };
        class += if self.glyph.shape == Shape::Pill { " message--pill" } else { "" };
        class + if self.face == Face::Dot { " message--periodic" } else { "" }
    }

    /// Whether it shows its words.
    pub fn has_words(&self) -> bool {
        matches!(self.face, Face::Words(_))
    }

    /// Whether it is one of those that go on all the time, and shows no words.
    pub fn is_dot(&self) -> bool {
        self.face == Face::Dot
    }

    pub(super) fn is_speck(&self) -> bool {
        self.face == Face::Speck
    }

    /// Its content, round the origin.
    pub fn markup(&self) -> String {
        let (mut svg, middle) = (Svg::default(), Point::default());
        let size = self.size();
        let size = at(size.x.max(44.0), size.y.max(44.0));
        if self.lost.is_none() {
            svg.rect("message__hit", Area { at: middle, size }, 12.0);
        }
        self.draw(&mut svg, middle);
        if let Some(delay) = &self.delay {
            svg.centred("message__why", at(0.0, -self.body().y / 2.0 - 10.0), Font::bold(self.letters), delay);
        }
        if let Some(place) = self.cross_at() {
            svg.path("message__cross", &cross(place, 6.0));
        }
        svg.text
    }

    /// Where the cross of a lost message is, from its middle: on its front edge, or in the place of a dot.
    pub(super) fn cross_at(&self) -> Option<Point> {
        let ahead = if self.is_dot() { 0.0 } else { reach_px(self.heading, self.body()) + 2.0 };
        self.lost.map(|_| at(self.heading.x * ahead, self.heading.y * ahead))
    }

    fn font(&self) -> Font {
        Font::bold(if self.letters < 14.0 { 14.0 } else { 16.0 })
    }

    fn is_level(&self) -> bool {
        self.heading.x.abs() >= self.heading.y.abs()
    }

    /// The room on each side of its words. Pointed and round ends need more.
    fn padding(&self) -> f64 {
        if self.glyph.shape == Shape::Square || self.letters < 14.0 { 8.0 } else { 11.0 }
    }

    /// The size of its outline, without the tip.
    fn body(&self) -> Point {
        match &self.face {
            Face::Words(capsule) => {
                let chip = capsule.chip.as_ref();
                let chip = chip.map_or(0.0, |(words, _)| chip_width(Font::bold(self.letters), words) + 6.0);
                let width = self.font().width(&capsule.verb) + chip + 2.0 * self.padding();
                at(width, if self.letters < 14.0 { 28.0 } else { 32.0 })
            }
            Face::Letters => at(28.0, 28.0),
            Face::Sign => at(18.0, 18.0),
            Face::Dot => at(11.0, 11.0),
            Face::Speck => at(9.0, 9.0),
        }
    }

    /// The room that it takes round its middle.
    pub fn size(&self) -> Point {
        let body = self.body();
        match self.face {
            Face::Words(_) if self.is_level() => at(body.x + 2.0 * TIP - 6.0, body.y),
            Face::Words(_) => at(body.x, body.y + TIP),
            _ => body,
        }
    }

    /// The same with the delay that is written above it.
    pub(super) fn size_at_rest(&self) -> Point {
        let (size, font) = (self.size(), Font::bold(self.letters));
        let delay = self.delay.as_ref();
        delay.map_or(size, |words| at(size.x.max(font.width(words)), self.body().y + 36.0))
    }

    pub(super) fn draw(&self, svg: &mut Svg, middle: Point) {
        let small = Font::bold(self.letters);
        match &self.face {
            Face::Words(capsule) => {
                self.outline(svg, middle);
                let mut x = middle.x - self.body().x / 2.0 + self.padding();
                x += svg.words("message__words", at(x, middle.y), self.font(), &capsule.verb) + 6.0;
                if let Some((words, tint)) = &capsule.chip {
                    svg.chip(&tinted("chip", *tint), at(x, middle.y), small, words);
                }
            }
            Face::Letters => {
                shape(svg, self.glyph.shape, middle, 14.0);
                svg.centred("message__words message__letters", middle, small, self.glyph.letters);
            }
            Face::Sign => shape(svg, self.glyph.shape, middle, 8.5),
            Face::Dot => svg.circle("message__shape", middle, 5.5),
            Face::Speck => svg.circle("message__shape", middle, 4.5),
        }
    }

    /// The shape of its kind round its words, and a tip on the side that it moves to.
    fn outline(&self, svg: &mut Svg, middle: Point) {
        let body = self.body();
        let (x, y) = (body.x / 2.0, body.y / 2.0);
        let ahead = match self.is_level() {
            true => at((x + TIP - 3.0).copysign(self.heading.x), 0.0),
            false => at(0.0, (y + TIP - 3.0).copysign(self.heading.y)),
        };
        if self.has_tip {
            svg.path("message__tip", &head(middle, at(middle.x + ahead.x, middle.y + ahead.y), TIP));
        }
        let (across, down) = match self.glyph.shape {
            Shape::Square => {
                return svg.rect("message__shape", Area { at: middle, size: body }, 2.0);
            }
            Shape::Pill | Shape::Circle => {
                return svg.rect("message__shape", Area { at: middle, size: body }, y);
            }
            Shape::Hexagon => (self.padding(), y),
            Shape::Diamond | Shape::Triangle => (8.0, 8.0),
        };
        let half = [(across - x, -y), (x - across, -y), (x, down - y), (x, y - down)];
        let corners =
            [1.0, -1.0].map(|side| half.map(|(x, y)| pair(at(middle.x + side * x, middle.y + side * y))).join("L"));
        svg.path("message__shape", &format!("M{}Z", corners.join("L")));
    }
}

/// An outline that is about as large as a circle of this radius.
fn shape(svg: &mut Svg, shape: Shape, middle: Point, radius: f64) {
    let (corners, turn, reach) = match shape {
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
        let corner = on_circle(middle, radius * reach, (f64::from(k) + turn) / f64::from(corners));
        data += &format!("{}{} {}", if k == 0 { 'M' } else { 'L' }, px(corner.x), px(corner.y));
    }
    svg.path("message__shape", &(data + "Z"));
}
