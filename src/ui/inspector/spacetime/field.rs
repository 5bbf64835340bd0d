//! The layout of times and nodes in a space-time diagram, and the drawing of its contents.
//!
//! Time runs downwards in a narrow column and to the right in a wide one. Past events have fixed positions in a layer
//! that moves as a whole, so a window that follows the present changes only one attribute.

use crate::i18n::fill;
use crate::scene::Axis;
use crate::session::{Crossing, EventKind, EventRow, News, SpaceTime, SpaceTimeArrow};
use crate::sim::{Micros, NodeId, RecordId, sin_cos};
use crate::ui::model::command::Command;
use crate::ui::stage::px;
use yew::prelude::*;

/// The position of a label along its arrow: near the middle, where the labels of arrows that fan out or in are well
/// separated, and clear of any node's line.
const LABEL_POSITION: f64 = 0.43;
/// The space that a node's name needs.
const NAME_HEIGHT: f64 = 14.0;
const NAME_WIDTH: f64 = 22.0;
/// With more messages than this, the labels would overlap and are left out.
const LABELS_MAX: usize = 150;
/// From a node's name to the start of its line, if the name is beside or above that line.
const NAME_GAP_BESIDE: f64 = 6.0;
const NAME_GAP_ABOVE: f64 = 10.0;
const HALF_TEXT_HEIGHT: f64 = 4.0;
/// How far a message's label is raised above its arrow.
const LABEL_RISE: f64 = 3.0;
const MILLION: f64 = 1e6;

/// The area in which one branch is drawn. A position in it has two coordinates: `along` the time axis, and `lane`,
/// perpendicular to that axis. Each node's line has a constant `lane`.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Field {
    /// The time that is shown.
    pub axis: Axis,
    /// True when time runs to the right, false when it runs down.
    pub across: bool,
    /// Where the axis of time begins and ends.
    pub time: (f64, f64),
    /// The range of `lane` that the nodes' lines share.
    pub lanes: (f64, f64),
    /// How many nodes there are.
    pub nodes: usize,
}

impl Field {
    /// Converts to SVG coordinates (x, y).
    pub const fn xy(&self, lane: f64, along: f64) -> (f64, f64) {
        match self.across {
            true => (along, lane),
            false => (lane, along),
        }
    }

    /// How far the lines of two nodes are apart.
    pub fn gap(&self) -> f64 {
        (self.lanes.1 - self.lanes.0) / self.nodes.max(1) as f64
    }

    /// Where the line of a node is.
    pub fn lane(&self, node: NodeId) -> f64 {
        self.lanes.0 + self.gap() * (f64::from(node.0) + 0.5)
    }

    /// Pixels per microsecond.
    fn scale(&self) -> f64 {
        (self.time.1 - self.time.0) / (self.axis.until - self.axis.from).0.max(1) as f64
    }

    /// Where a moment is along the axis; one that is not shown lies beyond its ends.
    pub fn along(&self, at: Micros) -> f64 {
        self.time.0 + (at.0 as f64 - self.axis.from.0 as f64) * self.scale()
    }

    /// The time at a position along the axis, clamped to the visible range.
    pub fn time_at(&self, along: f64) -> Micros {
        let fraction = (along - self.time.0) / (self.time.1 - self.time.0).max(1.0);
        let span = (self.axis.until - self.axis.from).0 as f64;
        self.axis.from + Micros((fraction.clamp(0.0, 1.0) * span) as u64)
    }

    /// The SVG coordinates of a time on a node's line.
    pub fn at(&self, node: NodeId, at: Micros) -> (f64, f64) {
        self.xy(self.lane(node), self.along(at))
    }

    /// The field in which the moving layer is drawn, and that layer's offset along the axis. The field starts at a
    /// multiple of the visible span, so it stays the same until the window has moved by its own length.
    fn anchored(&self) -> (Self, f64) {
        let span = (self.axis.until - self.axis.from).0.max(1);
        let from = Micros(self.axis.from.0 / span * span);
        let until = from + Micros(span);
        let anchored = Self { axis: Axis { from, until }, ..*self };
        (anchored, self.along(from) - self.time.0)
    }

    /// A line across all lanes, at a moment.
    pub fn line(&self, at: Micros) -> String {
        let along = self.along(at);
        segment(self.xy(self.lanes.0, along), self.xy(self.lanes.1, along))
    }
}

/// The parts of a diagram to draw in a field, and how to draw them.
pub struct Drawing<'a> {
    pub field: Field,
    /// The diagram to draw.
    pub diagram: &'a SpaceTime,
    /// The time up to which the branch has been simulated.
    pub known: Micros,
    /// The causes that are lit.
    pub why: &'a [EventRow],
    /// The current search hit.
    pub found: Option<RecordId>,
    /// The messages that cross the cut.
    pub crossing: &'a Crossing<'a>,
    /// The events unique to this branch, when two are compared.
    pub news: Option<&'a News>,
    /// Called when something is clicked; `None` for a branch other than the current one.
    pub on: Option<&'a Callback<Command>>,
}

impl Drawing<'_> {
    fn is_cause(&self, id: RecordId) -> bool {
        self.why.iter().any(|row| row.id == id)
    }

    fn show_causes(&self, id: RecordId) -> Option<Callback<MouseEvent>> {
        Some(self.on?.reform(move |_| Command::ShowCauses(id)))
    }

    /// Highlights the events unique to one branch and dims the rest.
    fn news_class(&self, id: RecordId) -> Option<&'static str> {
        self.news.map(|news| match news.has(id) {
            true => "is-news",
            false => "is-known",
        })
    }

    /// The messages and events, as a part of the diagram.
    pub fn draw(&self) -> Html {
        let (field, shift) = self.field.anchored();
        let (x, y) = field.xy(0.0, shift);
        let diagram = self.diagram;
        let has_labels = diagram.arrows.len() <= LABELS_MAX;
        html! {
            <g transform={format!("translate({} {})", px(x), px(y))}>
                { for diagram.arrows.iter().map(|arrow| self.arrow(&field, arrow, has_labels)) }
                { for diagram.points.iter().map(|point| self.point(&field, *point)) }
            </g>
        }
    }

    /// The lines of the nodes, broken where a node was down.
    pub fn lanes(&self) -> Html {
        let field = &self.field;
        let room = if field.across { NAME_HEIGHT } else { NAME_WIDTH };
        // If there is no room for every name, show every second or third one.
        let name_stride = libm::ceil(room / field.gap().max(0.1)) as u16;
        let lanes = self.diagram.names.iter().zip(0..).map(|(name, index)| {
            let lane = field.lane(NodeId(index));
            let (from, until) = (field.xy(lane, field.time.0), field.xy(lane, field.time.1));
            // Beside its line where time runs to the right, and above it where it runs down.
            let (x, y) = match field.across {
                true => (field.time.0 - NAME_GAP_BESIDE, lane + HALF_TEXT_HEIGHT),
                false => (lane, field.time.0 - NAME_GAP_ABOVE),
            };
            let class = if field.across { "lane__name lane__name--beside" } else { "lane__name" };
            html! {
                <g key={index}>
                    <path class="lane" d={segment(from, until)} />
                    if index % name_stride.max(1) == 0 {
                        <text {class} x={px(x)} y={px(y)}>{ name }</text>
                    }
                </g>
            }
        });
        let within = |at| field.along(at).clamp(field.time.0, field.time.1);
        let down = self.diagram.down.iter().map(|(node, from, until)| {
            let lane = field.lane(*node);
            // A node that is down at the end is assumed to stay down.
            let until = if *until >= self.known { &field.axis.until } else { until };
            let (from, until) = (field.xy(lane, within(*from)), field.xy(lane, within(*until)));
            html! { <path class="lane__down" d={segment(from, until)} /> }
        });
        html! { <>{ for lanes }{ for down }</> }
    }

    fn arrow(&self, field: &Field, arrow: &SpaceTimeArrow, has_labels: bool) -> Html {
        let (from, to) = (field.lane(arrow.from), field.lane(arrow.to));
        // `end_ppm` is how far the arrow gets towards the receiver, in millionths.
        let reached = from + (to - from) * f64::from(arrow.end_ppm) / MILLION;
        let line = ((from, field.along(arrow.sent_at)), (reached, field.along(arrow.end_at)));
        // Clip the arrow: it may be a thousand windows long, and a dashed line of that length freezes the browser.
        let length = field.time.1 - field.time.0;
        // The anchored layer moves by up to one length, hence the extra length at the end.
        let drawn_range = (field.time.0 - length, field.time.1 + 2.0 * length);
        let Some(((start_lane, start_along), (end_lane, end_along))) = clipped(line, drawn_range) else {
            return Html::default();
        };
        let (start, end) = (field.xy(start_lane, start_along), field.xy(end_lane, end_along));
        let id = arrow.ended.unwrap_or(arrow.sent);
        let is_cause = self.is_cause(arrow.sent) || arrow.ended.is_some_and(|id| self.is_cause(id));
        let is_among = |arrows: &[&SpaceTimeArrow]| arrows.iter().any(|a| a.message == arrow.message);
        let is_found = self.found.is_some_and(|id| id == arrow.sent || Some(id) == arrow.ended);
        let class = classes!(
            "arrow",
            is_among(&self.crossing.broken).then_some("arrow--broken"),
            is_among(&self.crossing.in_flight).then_some("arrow--crossing"),
            format!("tint-{}", arrow.tint.0),
            arrow.lost.then_some("arrow--lost"),
            arrow.ended.is_none().then_some("arrow--bound"),
            is_cause.then_some("arrow--lit"),
            is_found.then_some("arrow--found"),
            self.news_class(arrow.sent),
        );
        let line = segment(start, end);
        let label_lane = start_lane + (end_lane - start_lane) * LABEL_POSITION;
        let label_along = start_along + (end_along - start_along) * LABEL_POSITION;
        let (label_x, label_y) = field.xy(label_lane, label_along);
        html! {
            <g key={arrow.message.0} {class} onclick={self.show_causes(id)}>
                if has_labels {
                    <title>{ self.describe(arrow) }</title>
                }
                <path class="arrow__hit" d={line.clone()} />
                <path class="arrow__line" d={line} />
                <path class="arrow__head" d={head(start, end, arrow.lost)} />
                if has_labels {
                    <text x={px(label_x)} y={px(label_y - LABEL_RISE)}>{ arrow.letters }</text>
                }
            </g>
        }
    }

    /// A short description of a message: its kind, sender, receiver and latency.
    fn describe(&self, arrow: &SpaceTimeArrow) -> String {
        let name = |id: NodeId| self.diagram.names.get(id.index()).map_or("?", |name| name);
        let took = (arrow.end_at - arrow.sent_at).to_string();
        let parts = [arrow.letters, name(arrow.from), name(arrow.to), &took];
        fill("{0} {1} → {2}, {3}", &parts)
    }

    fn point(&self, field: &Field, (id, node, at, kind): (RecordId, NodeId, Micros, EventKind)) -> Html {
        let kind = match kind {
            EventKind::Fault => "point point--fault",
            EventKind::Note => "point point--note",
            EventKind::Timer => "point point--timer",
            EventKind::Client | EventKind::Message => "point point--client",
        };
        let class = classes!(
            kind,
            self.is_cause(id).then_some("point--lit"),
            (self.found == Some(id)).then_some("point--lit"),
            self.news_class(id),
        );
        let (x, y) = field.at(node, at);
        html! {
            <circle key={format!("p{}", id.0)} {class} r="4.5" cx={px(x)} cy={px(y)} onclick={self.show_causes(id)} />
        }
    }
}

type Position = (f64, f64);

/// The part of a line whose `along` is between `low` and `high`, if any. Its ends are given as (lane,
/// along).
fn clipped((start, end): (Position, Position), (low, high): (f64, f64)) -> Option<(Position, Position)> {
    const EPSILON: f64 = 1e-9;
    let ((start_lane, start_along), (end_lane, end_along)) = (start, end);
    let length = end_along - start_along;
    let point_at = |along: f64| match length.abs() < EPSILON {
        true => start,
        false => (start_lane + (end_lane - start_lane) * (along - start_along) / length, along),
    };
    let (first, last) = (start_along.max(low), end_along.min(high));
    (first <= last).then(|| {
        let clipped_start = if first == start_along { start } else { point_at(first) };
        let clipped_end = if last == end_along { end } else { point_at(last) };
        (clipped_start, clipped_end)
    })
}

/// A line as the data of a path.
pub fn segment((x1, y1): Position, (x2, y2): Position) -> String {
    format!("M{} {}L{} {}", px(x1), px(y1), px(x2), px(y2))
}

/// The head of an arrow; a cross where a message was lost.
fn head((x1, y1): Position, (x2, y2): Position, lost: bool) -> String {
    const CROSS_ARM: f64 = 4.0;
    const BARB_LENGTH: f64 = 8.0;
    const BARB_RADIANS: f64 = 0.4;

    if lost {
        let [left, right, up, down] = [x2 - CROSS_ARM, x2 + CROSS_ARM, y2 - CROSS_ARM, y2 + CROSS_ARM].map(px);
        return format!("M{left} {up}L{right} {down}M{right} {up}L{left} {down}");
    }
    let angle = libm::atan2(y2 - y1, x2 - x1);
    let barb = |turn: f64| {
        let (sin, cos) = sin_cos(angle + turn);
        format!("{} {}", px(x2 - BARB_LENGTH * cos), px(y2 - BARB_LENGTH * sin))
    };
    format!("M{}L{} {}L{}", barb(BARB_RADIANS), px(x2), px(y2), barb(-BARB_RADIANS))
}
