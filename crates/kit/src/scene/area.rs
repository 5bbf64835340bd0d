//! Rectangles, and an estimate of the width of text.

use super::Point;

/// A rectangle on the stage.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Area {
    /// Its middle.
    pub at: Point,
    /// How wide and high it is.
    pub size: Point,
}

impl Area {
    /// Whether the two rectangles overlap.
    pub fn meets(&self, other: &Self) -> bool {
        (self.at.x - other.at.x).abs() * 2.0 < self.size.x + other.size.x
            && (self.at.y - other.at.y).abs() * 2.0 < self.size.y + other.size.y
    }
}

/// A generous estimate of the width of `text`.
pub fn width(text: &str, font_size: f64) -> f64 {
    let ems = |c: char| if c.is_ascii() { 0.59 } else { 1.0 };
    font_size * text.chars().map(ems).sum::<f64>()
}
