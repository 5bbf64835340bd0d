//! Draws a question's ring, as SVG. The question's fields have the same values, so a screen reader skips it.

use super::markup::text;
use practice::RingMark;
use std::f32::consts::TAU;

const RADIUS: f32 = 100.0;
/// How far a label's centre is from the ring, and how much further each one stands that would cover an earlier one.
const LABEL_GAP: f32 = 20.0;
const LABEL_STEP: f32 = 9.0;
/// Half the width of a character of a label, and half a label's height.
const HALF_CHAR: f32 = 4.3;
const HALF_LINE: f32 = 8.0;

/// The point at a position, this far from the centre.
fn point(position: u8, radius: f32) -> (f32, f32) {
    let (sin, cos) = (f32::from(position) / 100.0 * TAU).sin_cos();
    (radius * sin, -radius * cos)
}

/// A label's centre, and half its width.
struct Label {
    x: f32,
    y: f32,
    half_width: f32,
}

impl Label {
    fn covers(&self, other: &Self) -> bool {
        (self.x - other.x).abs() < self.half_width + other.half_width && (self.y - other.y).abs() < 2.0 * HALF_LINE
    }
}

/// The nearest place for a mark's label that is clear of the `placed` ones. It moves up or down, away from its neighbour.
fn place(mark: &RingMark, chars: usize, placed: &[Label]) -> Label {
    let half_width = chars as f32 * HALF_CHAR;
    let (sideways, _) = point(mark.position, 1.0);
    let gap = LABEL_GAP + sideways.abs() * (half_width - HALF_LINE);
    let (x, y) = point(mark.position, if mark.is_inside { RADIUS - gap } else { RADIUS + gap });
    let shifts = (0..12).map(|step: i8| f32::from((step + 1) / 2 * if step % 2 == 0 { 1 } else { -1 }) * LABEL_STEP);
    let is_on_its_side =
        |it: &Label| (it.x.hypot(it.y) - RADIUS).abs() > gap - 4.0 && (it.x.hypot(it.y) < RADIUS) == mark.is_inside;
    let mut places = shifts.map(|shift| Label { x, y: y + shift, half_width });
    places.find(|it| is_on_its_side(it) && placed.iter().all(|other| !it.covers(other))).unwrap_or(Label {
        x,
        y,
        half_width,
    })
}

/// Nothing if there are no marks.
pub fn ring(marks: &[RingMark]) -> String {
    let (mut placed, mut lines, mut labels) = (Vec::new(), String::new(), String::new());
    for mark in marks {
        let RingMark { position, value, is_inside, .. } = mark;
        let detail = format!("{position} {}", value.caption);
        let label = place(mark, value.words.len() + detail.len().min(9), &placed);
        let [[x, y], [to_x, to_y]] = [point(*position, RADIUS), (label.x, label.y)].map(|(x, y)| [x as i32, y as i32]);
        let (tint, radius) = (value.tint.map_or(0, |it| it.0), if *is_inside { 4 } else { 7 });
        lines += &format!(
            "<path d=\"M{x} {y}L{to_x} {to_y}\"/><circle class=\"tint-{tint}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>"
        );
        let words = text("tspan", "ring__name", &value.words) + &text("tspan", "", detail.trim_end());
        labels += &format!("<text x=\"{to_x}\" y=\"{to_y}\">{words}</text>");
        placed.push(label);
    }
    if marks.is_empty() {
        return String::new();
    }
    format!(
        "<svg class=\"ring\" viewBox=\"-205 -148 410 296\" aria-hidden=\"true\"><circle class=\"ring__line\" r=\"{RADIUS}\"/>\
         <path class=\"ring__line\" d=\"M0 -108v16M-9 9a13 13 0 1 1 18 0m0 -7v7h7\"/>{lines}{labels}</svg>"
    )
}
