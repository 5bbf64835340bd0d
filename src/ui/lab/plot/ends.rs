//! The labels at the ends of a plot's lines.

use super::{HALF_TEXT_HEIGHT, MARKER_RADIUS};
use crate::scene::{Point, Shape, Tint, width as width_of};
use crate::ui::stage::shapes::{outline, px};
use yew::prelude::*;

const FONT_SIZE: f64 = 11.0;
const LINE_HEIGHT: f64 = 12.5;
const LABEL_GAP: f64 = 4.0;
/// The width for the leader line from a curve's end to its label, including the marker before the text.
const LEADER_WIDTH: f64 = 20.0;
/// From the marker's centre to the text.
const MARKER_GAP: f64 = 8.0;

/// The end point of a line, and its label.
pub struct End {
    pub at: Point,
    pub words: String,
    pub tint: Tint,
    /// The marker of the line's data points. The curve of a mistaken formula has none.
    pub shape: Option<Shape>,
}

/// Stacks the labels between `left` and `right`, from the top down. Each is level with its line's end, unless it must
/// move up to leave room above `bottom` for the rest, or down to clear the previous one. Also returns the y coordinate
/// at which the last label ends.
pub fn labelled(mut ends: Vec<End>, (left, right): (f64, f64), bottom: f64) -> (Html, f64) {
    ends.sort_by(|one, other| one.at.y.total_cmp(&other.at.y));
    let texts: Vec<Vec<&str>> = (ends.iter()).map(|end| wrapped(&end.words, right - left - LEADER_WIDTH)).collect();
    let heights: Vec<f64> =
        (texts.iter()).map(|lines| lines.iter().map(|_| LINE_HEIGHT).sum::<f64>() + LABEL_GAP).collect();
    let (mut remaining_height, mut next_free_y) = (heights.iter().sum::<f64>(), 0.0_f64);
    let mut labels = Vec::new();
    for ((end, lines), height) in ends.iter().zip(&texts).zip(heights) {
        let level_with_end = end.at.y - LINE_HEIGHT / 2.0;
        let lowest_top = bottom - remaining_height;
        let top = level_with_end.min(lowest_top).max(next_free_y);
        labels.push(label(end, lines, left, top + LINE_HEIGHT / 2.0));
        (remaining_height, next_free_y) = (remaining_height - height, top + height);
    }
    (html! { <g aria-hidden="true">{ for labels }</g> }, next_free_y)
}

/// Draws the leader line, the marker and the text. `y` is the middle of the text's first line.
fn label(end: &End, lines: &[&str], left: f64, y: f64) -> Html {
    let (marker_x, x) = (left + LEADER_WIDTH - MARKER_GAP, px(left + LEADER_WIDTH));
    let (from, to) = (px(end.at.x), px(marker_x));
    let leader = format!("M{from} {}L{to} {}", px(end.at.y), px(y));
    let lines = (0..).zip(lines).map(|(nth, line)| {
        let y = px(y + HALF_TEXT_HEIGHT + LINE_HEIGHT * f64::from(nth));
        html! { <tspan x={x.clone()} {y}>{ (*line).to_owned() }</tspan> }
    });
    html! {
        <g class={classes!("plot__end", super::tint(end.tint))}>
            <path d={leader} />
            if let Some(shape) = end.shape {
                <g transform={format!("translate({to} {})", px(y))}>
                    { outline(shape, MARKER_RADIUS, "plot__mark") }
                </g>
            }
            <text>{ for lines }</text>
        </g>
    }
}

/// Lines of at most this width, broken at spaces and between Chinese characters.
fn wrapped(words: &str, width: f64) -> Vec<&str> {
    let is_han = |letter: char| ('\u{4e00}'..='\u{9fff}').contains(&letter);
    let (mut lines, mut begin, mut last_break) = (Vec::new(), 0, 0);
    for (at, letter) in words.char_indices() {
        if letter == ' ' || is_han(letter) {
            last_break = at;
        }
        let line = words[begin..at + letter.len_utf8()].trim();
        if last_break > begin && width_of(line, FONT_SIZE) > width {
            lines.push(words[begin..last_break].trim());
            begin = last_break;
        }
    }
    lines.push(words[begin..].trim());
    lines
}
