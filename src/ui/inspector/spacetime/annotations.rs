//! The annotations around the arrows of the space-time diagram (times, the present, the point where branches diverge)
//! and the note below it.
//!
//! Each branch is drawn in a [`Field`], and compared branches share one time axis. A field has two ranges of pixels:
//! `time`, along that axis, and `lanes`, perpendicular to it. Time runs to the right if `across` is set, and else down.

use super::Shown;
use super::field::Field;
use crate::i18n::{Lang, fill};
use crate::scene::width;
use crate::session::{BranchInfo, Sort, SpaceTime};
use crate::sim::Micros;
use crate::strings::{DiagramStrings, MoreStrings, Strings};
use crate::ui::stage::px;
use crate::ui::stage::timeline::branches;
use std::cell::RefCell;
use yew::prelude::*;

/// The minimum spacing of the time labels on a horizontal and on a vertical axis.
const HORIZONTAL_SPACING: f64 = 84.0;
const VERTICAL_SPACING: f64 = 48.0;
const FONT_SIZE: f64 = 11.0;
/// How far the clip area extends beyond the ends of the time axis, to leave room for events' dots.
const CLIP_BEFORE: f64 = 5.0;
const CLIP_AFTER: f64 = 4.0;

/// Adds the diagram's kinds of messages and events to the sorted list `known`.
pub fn keep_sorts(known: &RefCell<Vec<Sort>>, diagram: &SpaceTime) {
    let mut known = known.borrow_mut();
    for (sort, _) in diagram.sorts() {
        if let Err(index) = known.binary_search(&sort) {
            known.insert(index, sort);
        }
    }
}

/// The part of the drawing in which arrows are seen.
pub fn clip(fields: &[Field]) -> Html {
    let (Some(first), Some(last)) = (fields.first(), fields.last()) else {
        return Html::default();
    };
    let (x, y) = first.xy(first.lanes.0, first.time.0 - CLIP_BEFORE);
    let lanes = last.lanes.1 - first.lanes.0;
    let (width, height) = first.xy(lanes, first.time.1 - first.time.0 + (CLIP_BEFORE + CLIP_AFTER));
    html! {
        <clipPath id="space-time-clip">
            <rect x={px(x)} y={px(y)} width={px(width)} height={px(height)} />
        </clipPath>
    }
}

/// The grid lines at round times, with their labels.
pub fn marks(fields: &[Field], width: f64) -> Html {
    const LABELS_MIN: f64 = 2.0;
    const HALF_LABEL_WIDTH: f64 = 24.0;
    const HALF_LABEL_HEIGHT: f64 = 4.0;
    const BELOW_LANES: f64 = 16.0;

    let (Some(first), Some(last)) = (fields.first(), fields.last()) else {
        return Html::default();
    };
    let (start, end) = first.time;
    let spacing = if first.across { HORIZONTAL_SPACING } else { VERTICAL_SPACING };
    let marks = first.axis.marks(((end - start) / spacing).max(LABELS_MIN) as u64);
    let mark = |(at, label): (Micros, String)| {
        let along = first.along(at);
        let (x, y) = match first.across {
            true => (along.clamp(start, width - HALF_LABEL_WIDTH), last.lanes.1 + BELOW_LANES),
            false => (0.0, along + HALF_LABEL_HEIGHT),
        };
        let class = if first.across { "axis__time axis__time--below" } else { "axis__time" };
        html! {
            <g key={at.0}>
                { for fields.iter().map(|field| html! { <path class="axis__mark" d={field.line(at)} /> }) }
                <text {class} x={px(x)} y={px(y)}>{ label }</text>
            </g>
        }
    };
    html! { <g>{ for marks.into_iter().map(mark) }</g> }
}

/// The line of the present, with its time; nothing while that is not shown.
pub fn now(lang: Lang, fields: &[Field], now: Micros) -> Html {
    const BELOW_TOP_EDGE: f64 = 9.0;
    const BELOW_LINE: f64 = 13.0;
    const RIGHT_MARGIN: f64 = 2.0;

    let Some(first) = fields.first() else {
        return Html::default();
    };
    if now < first.axis.from || now > first.axis.until {
        return Html::default();
    }
    let label = format!("{} {now}", MoreStrings::of(lang).now);
    let (along, text_width) = (first.along(now), width(&label, FONT_SIZE));
    let ((time_start, time_end), (lanes_start, lanes_end)) = (first.time, first.lanes);
    // `x` is the label's right end.
    let (x, y) = if first.across {
        let centred_on_line = along + text_width / 2.0;
        let leftmost = time_start + text_width;
        (centred_on_line.clamp(leftmost, time_end.max(leftmost)), lanes_start + BELOW_TOP_EDGE)
    } else {
        (lanes_end - RIGHT_MARGIN, along + BELOW_LINE)
    };
    html! {
        <g class="space-time__now">
            { for fields.iter().map(|field| html! { <path d={field.line(now)} /> }) }
            <text x={px(x)} y={px(y)}>{ label }</text>
        </g>
    }
}

/// The name of a branch.
pub fn branch_name(lang: Lang, all: &[BranchInfo], id: usize) -> String {
    branches::branch_name(Strings::of(lang), all.get(id))
}

/// The name of each compared branch above its field, and a line at the time `at`, when they diverge.
pub fn divergence(lang: Lang, fields: &[Field], names: &[String], at: Micros) -> Html {
    const ABOVE_FIELD: f64 = 7.0;
    const GAP_AFTER_LINE: f64 = 4.0;
    const GAP_AFTER_NAME: f64 = 12.0;

    let named = fields.iter().zip(names).map(|(field, name)| {
        html! { <text class="branch-name" x="2" y={px(field.lanes.0 - ABOVE_FIELD)}>{ name }</text> }
    });
    let Some(first) = fields.first() else {
        return Html::default();
    };
    // The line's label must start to the right of the first branch's name.
    let text_width = names.first().map_or(0.0, |name| width(name, FONT_SIZE));
    let is_shown = (first.axis.from..=first.axis.until).contains(&at);
    html! {
        <g class="parted">
            { for named }
            if is_shown {
                { for fields.iter().map(|field| html! { <path d={field.line(at)} /> }) }
                <text x={px(f64::max(first.along(at) + GAP_AFTER_LINE, text_width + GAP_AFTER_NAME))}
                    y={px(first.lanes.0 - ABOVE_FIELD)}>
                    { fill(DiagramStrings::of(lang).parted, &[&at.to_string()]) }
                </text>
            }
        </g>
    }
}

/// The note below the diagram, which reports omissions, differences or an empty diagram.
pub fn caption(lang: Lang, shown: &[Shown]) -> Html {
    let strings = DiagramStrings::of(lang);
    let mut sentences: Vec<String> = Vec::new();
    let is_empty = |one: &Shown| one.diagram.arrows.is_empty() && one.diagram.points.is_empty();
    if shown.iter().all(is_empty) {
        sentences.push(MoreStrings::of(lang).space_time_empty.to_owned());
    }
    let left_out: usize = shown.iter().map(|one| one.left_out).sum();
    if left_out > 0 {
        let drawn = shown.iter().map(|one| one.diagram.arrows.len() + one.diagram.points.len());
        let drawn: usize = drawn.sum();
        sentences.push(fill(strings.left_out, &[&drawn.to_string(), &(drawn + left_out).to_string()]));
    }
    // When two branches are compared, `news` holds the events that only that branch has.
    if let [one, other] = shown
        && let (Some(one), Some(other)) = (&one.news, &other.news)
    {
        sentences.push(match (one.count(), other.count()) {
            (0, 0) => strings.compare_same.to_owned(),
            (one, other) => fill(strings.compare_news, &[&one.to_string(), &other.to_string()]),
        });
    }
    html! {
        <p class="quiet space-time__told" data-role="space-time-told">
            { if sentences.is_empty() { strings.handling.to_owned() } else { sentences.join(" ") } }
        </p>
    }
}
