//! The room that things take: rectangles, and the width of words.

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
    /// True when the two share any place.
    pub fn meets(&self, other: &Self) -> bool {
        (self.at.x - other.at.x).abs() * 2.0 < self.size.x + other.size.x
            && (self.at.y - other.at.y).abs() * 2.0 < self.size.y + other.size.y
    }
}

/// How wide words are, at the most, in letters of that size.
pub fn width(words: &str, letters: f64) -> f64 {
    let ems = |c: char| if c.is_ascii() { 0.59 } else { 1.0 };
    letters * words.chars().map(ems).sum::<f64>()
}
