//! Divides the space-time diagram's area between the time axis and one [`Field`] per branch. Lengths are in pixels.
//!
//! Each node has a line along the time axis. A field's `lanes` is the range over which those lines are spread.

use super::field::Field;
use crate::scene::Axis;

/// The width of the diagram before it was measured.
pub const WIDTH: f64 = 340.0;
/// From this width on, time runs to the right.
const HORIZONTAL_WIDTH_MIN: f64 = 600.0;
/// The left margin. It holds the time labels if time runs down, and the nodes' names if it runs to the right.
const LEFT: f64 = 46.0;
/// The top margin, for the nodes' names, if time runs down.
const TOP: f64 = 28.0;
/// The bottom margin, for the time labels, if time runs to the right.
const BOTTOM: f64 = 24.0;
/// The room above each of two branches for its name.
const TITLE: f64 = 22.0;
/// The distance between the horizontal lines of two nodes.
const GAP_MIN: f64 = 20.0;
const GAP_MAX: f64 = 56.0;
/// With more lines than this, they may be closer together.
const CROWDED_LINES: f64 = 24.0;
const CROWDED_GAP_MIN: f64 = 5.0;
/// The window height that the rest of the page needs, for each direction of time.
const RESERVED_IF_HORIZONTAL: f64 = 450.0;
const RESERVED_IF_VERTICAL: f64 = 300.0;
const HEIGHT_MIN: f64 = 240.0;
const HEIGHT_MAX: f64 = 640.0;
const FALLBACK_WINDOW_HEIGHT: f64 = 800.0;
/// The margins at edges that have no labels.
const SIDE_PADDING: f64 = 8.0;
const VERTICAL_PADDING: f64 = 4.0;

/// The space available to the diagram.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Room {
    width: f64,
    height: f64,
    /// True when time runs to the right.
    pub across: bool,
}

impl Room {
    /// Takes the height from the browser's window. Compared branches are stacked, so time then runs to the right.
    pub fn of(width: f64, is_compared: bool) -> Self {
        let window = web_sys::window().and_then(|window| window.inner_height().ok()?.as_f64());
        let across = is_compared || width >= HORIZONTAL_WIDTH_MIN;
        let reserved = if across { RESERVED_IF_HORIZONTAL } else { RESERVED_IF_VERTICAL };
        Self {
            width,
            height: (window.unwrap_or(FALLBACK_WINDOW_HEIGHT) - reserved).clamp(HEIGHT_MIN, HEIGHT_MAX),
            across,
        }
    }

    /// Where the axis of time begins and ends.
    pub fn time(&self) -> (f64, f64) {
        match self.across {
            true => (LEFT, self.width - SIDE_PADDING),
            false => (TOP, self.height - VERTICAL_PADDING),
        }
    }

    /// A field for each branch, given how many nodes each has, and the height of the whole.
    pub fn fields(&self, axis: Axis, nodes: &[usize]) -> (Vec<Field>, f64) {
        let time = self.time();
        let field = |lanes, nodes| Field { axis, across: self.across, time, lanes, nodes };
        if !self.across {
            let fields = nodes.iter().map(|nodes| field((LEFT, self.width), *nodes));
            return (fields.collect(), self.height);
        }
        let title = if nodes.len() > 1 { TITLE } else { VERTICAL_PADDING };
        let line_count = nodes.iter().sum::<usize>().max(1) as f64;
        let free = self.height - BOTTOM - title * nodes.len() as f64;
        let gap_min = if line_count > CROWDED_LINES { CROWDED_GAP_MIN } else { GAP_MIN };
        let gap = (free / line_count).clamp(gap_min, GAP_MAX);
        let mut top = 0.0;
        let mut fields = Vec::new();
        for count in nodes {
            let lanes = (top + title, top + title + gap * *count as f64);
            fields.push(field(lanes, *count));
            top = lanes.1;
        }
        (fields, top + BOTTOM)
    }
}
