//! The clients' history: a row for each client, with its operations from left to right. The order is exact, but lengths are
//! not to scale: one operation is left of another only if it ended before the other began.
//!
//! Time is divided into *columns*, and each operation is a bar over a *span* of them. Normally all columns are equally
//! wide. If they do not fit, the history is *crowded*: labels take two lines, each column is only as wide as its
//! labels, and the time axis may be dropped. If they still do not fit, the oldest columns are left out.
//! All lengths are in pixels.

use super::layout::Layout;
use super::room::Occupancy;
use super::svg::{Font, Svg, area, arrowhead, at, corner, grown, segment, tinted};
use crate::scene::{Area, Operation, Scene};
use core::ops::RangeInclusive;
use engine::i18n::Lang;
use engine::sim::NodeId;

/// The width of the clients' names.
const NAMES_WIDTH: f64 = 30.0;
const ROW_HEIGHT_MAX: f64 = 64.0;

const PANEL_CORNER_RADIUS: f64 = 11.0;
const BORDER_INSET: f64 = 1.0;
const SIDE_PADDING: f64 = 6.0;
const TOP_PADDING: f64 = 3.0;
const BOTTOM_PADDING: f64 = 6.0;
const TEXT_INDENT: f64 = 4.0;
const HEADING_HEIGHT: f64 = 30.0;
/// How far above the rows the middle of the heading is.
const HEADING_RISE: f64 = 12.0;

const LARGE_FONT_SIZE: f64 = 16.0;
const LABEL_WIDTH_MIN: f64 = 40.0;
const LABEL_GAP: f64 = 5.0;
const TWO_LINE_PADDING: f64 = 3.0;
const BAR_SHARE_OF_ROW: f64 = 0.8;
const BAR_GAP: f64 = 2.0;
const BAR_CORNER_RADIUS: f64 = 5.0;

const AXIS_HEIGHT: f64 = 22.0;
const AXIS_LABEL_GAP: f64 = 6.0;
const ARROWHEAD_LENGTH: f64 = 8.0;

/// Returns the SVG, and a description for screen readers.
type Draw = fn(&History, &Scene, &Layout, &mut Occupancy, Lang) -> (String, String);

/// The operations, with the code that draws them. Only a lesson that has a history loads that code.
#[derive(Clone)]
pub struct History {
    clients: Vec<NodeId>,
    operations: Vec<Operation>,
    pub(super) draw: Draw,
}

impl PartialEq for History {
    fn eq(&self, other: &Self) -> bool {
        self.operations == other.operations
    }
}

impl History {
    /// The operations are in the order of their calls. Each of the `clients` has a row, and so has any other node that
    /// has made one.
    pub fn new(mut clients: Vec<NodeId>, operations: Vec<Operation>) -> Self {
        for operation in &operations {
            if let Err(index) = clients.binary_search(&operation.client) {
                clients.insert(index, operation.client);
            }
        }
        Self { clients, operations, draw }
    }
}

/// The span of each operation. A new column begins with the first call after an answer.
fn columns(operations: &[Operation]) -> Vec<RangeInclusive<usize>> {
    let mut spans: Vec<RangeInclusive<usize>> = Vec::new();
    let mut column = 0_usize;
    for (index, next) in operations.iter().enumerate() {
        // An unanswered operation ends when its client makes another call, as it does after a crash.
        let has_ended =
            |earlier: &Operation| earlier.answered.map_or(earlier.client == next.client, |end| end < next.called);
        let last_column = column;
        let mut placed = operations[..index].iter().zip(&spans);
        if placed.any(|(earlier, span)| *span.end() == last_column && has_ended(earlier)) {
            column += 1;
        }
        // Operations that are still open extend into the column of `next`.
        for (earlier, span) in operations.iter().zip(&mut spans) {
            if *span.end() == last_column && !has_ended(earlier) {
                *span = *span.start()..=column;
            }
        }
        spans.push(column..=column);
    }
    spans
}

/// Splits a bar's label for a crowded history: "put x=70" becomes "put" above "x=70".
fn two_lines(words: &str) -> (&str, &str) {
    words.split_once(' ').unwrap_or((words, ""))
}

/// The x of each column boundary, if every column is only as wide as its two-line labels.
fn narrow_edges(operations: &[Operation], spans: &[RangeInclusive<usize>], font: Font) -> Vec<f64> {
    let mut edges: Vec<f64> = vec![0.0];
    for (operation, span) in operations.iter().zip(spans) {
        let ((verb, rest), column) = (two_lines(&operation.words), *span.start());
        let end = edges[column] + f64::max(font.width(verb), font.width(rest)) + LABEL_GAP;
        edges.resize(column + 2, 0.0);
        edges[column + 1] = f64::max(edges[column + 1], end);
    }
    edges
}

/// How a history is fitted into its zone.
struct Grid {
    font: Font,
    /// Zero if there is no heading.
    heading_height: f64,
    row_height: f64,
    bar_height: f64,
    footer_height: f64,
    /// How many columns of equal width fit.
    column_capacity: usize,
    column_count: usize,
    is_crowded: bool,
    has_axis: bool,
}

impl Grid {
    fn new(history: &History, spans: &[RangeInclusive<usize>], zone: Area, layout: &Layout) -> Self {
        let capacity_with = |font: Font| {
            let label_widths = history.operations.iter().map(|operation| font.width(&operation.words));
            let column_width = label_widths.fold(LABEL_WIDTH_MIN, f64::max) + LABEL_GAP;
            (((zone.size.x - 2.0 * SIDE_PADDING - NAMES_WIDTH) / column_width) as usize).max(1)
        };
        let has_large_font =
            !layout.is_tall() && spans.iter().all(|span| *span.end() < capacity_with(Font::bold(LARGE_FONT_SIZE)));
        let font = Font::bold(if has_large_font { LARGE_FONT_SIZE } else { layout.font_size });
        let column_capacity = capacity_with(font);
        let column_count = spans.last().map_or(0, |span| span.end() + 1);

        let heading_height = if layout.is_tall() { 0.0 } else { HEADING_HEIGHT };
        let row_height_with_footer = |footer_height: f64| {
            f64::min((zone.size.y - heading_height - footer_height) / history.clients.len() as f64, ROW_HEIGHT_MAX)
        };
        let two_line_height = 2.0 * font.size + TWO_LINE_PADDING;
        // Early operations explain the later ones, so narrow columns are better than leaving some out.
        let is_crowded = column_count > column_capacity && row_height_with_footer(0.0) >= two_line_height;
        let has_axis = !is_crowded || row_height_with_footer(AXIS_HEIGHT) >= two_line_height;
        let footer_height = if has_axis { AXIS_HEIGHT } else { BOTTOM_PADDING };
        let row_height = row_height_with_footer(footer_height);
        let bar_height = f64::max(row_height * BAR_SHARE_OF_ROW, if is_crowded { two_line_height } else { 0.0 });
        Self {
            font,
            heading_height,
            row_height,
            bar_height,
            footer_height,
            column_capacity,
            column_count,
            is_crowded,
            has_axis,
        }
    }
}

fn draw(history: &History, scene: &Scene, layout: &Layout, room: &mut Occupancy, lang: Lang) -> (String, String) {
    let Some(zone) = layout.history.filter(|zone| zone.size.x > 0.0 && !history.clients.is_empty()) else {
        return Default::default();
    };
    let (mut svg, mut screen_reader_text) = (Svg::default(), String::new());
    let spans = columns(&history.operations);
    let grid = Grid::new(history, &spans, zone, layout);
    let small_font = Font::plain(layout.font_size);

    let panel_height = grid.heading_height + grid.row_height * history.clients.len() as f64 + grid.footer_height;
    let panel = Area { size: at(zone.size.x, panel_height), ..zone };
    let (left, right) = (corner(panel).x + SIDE_PADDING, corner(panel).x + panel.size.x - SIDE_PADDING);
    let (top, bars_left) = (corner(panel).y + grid.heading_height, left + NAMES_WIDTH);
    svg.rect("history", grown(panel, -BORDER_INSET), PANEL_CORNER_RADIUS);
    if grid.heading_height > 0.0 {
        svg.words("", at(left + TEXT_INDENT, top - HEADING_RISE), grid.font, lang.pick("History", "历史"));
    }
    let row_y = |client| {
        let index = history.clients.iter().position(|id| *id == client).unwrap_or(0);
        top + TOP_PADDING + grid.row_height * (index as f64 + 0.5)
    };
    for id in &history.clients {
        svg.words("", at(left + TEXT_INDENT, row_y(*id)), grid.font, &scene.nodes[id.index()].name);
        svg.path("lane__line", &segment(at(bars_left, row_y(*id)), at(right, row_y(*id))));
    }

    let bars_width = right - left - NAMES_WIDTH;
    let equal_width = bars_width / grid.column_capacity as f64;
    let crowded_edges = narrow_edges(&history.operations, &spans, small_font);
    let left_edge = |column: usize| if grid.is_crowded { crowded_edges[column] } else { column as f64 * equal_width };
    let overflows_from = |column: &usize| left_edge(grid.column_count) - left_edge(*column) > bars_width + BAR_GAP;
    let first_shown = (0..grid.column_count).take_while(overflows_from).count();
    for (operation, span) in history.operations.iter().zip(&spans).filter(|(_, span)| *span.end() >= first_shown) {
        let (from, to) = (left_edge(first_shown.max(*span.start())), left_edge(span.end() + 1));
        let bar_left = bars_left + from - left_edge(first_shown);
        let bar = area(bar_left, row_y(operation.client), to - from - BAR_GAP, grid.bar_height);
        draw_bar(&mut svg, operation, bar, &grid, small_font);
        let name = &scene.nodes[operation.client.index()].name;
        screen_reader_text += &[name.as_str(), " ", &operation.words, lang.pick(". ", "。")].concat();
    }

    // An ellipsis shows that columns were left out.
    if grid.has_axis {
        let y = corner(panel).y + panel.size.y - AXIS_HEIGHT / 2.0;
        let label = if first_shown > 0 { lang.pick("… time", "… 时间") } else { lang.pick("time", "时间") };
        let label_width = svg.words("lane__name", at(bars_left, y), small_font, label);
        let begin = at(bars_left + label_width + AXIS_LABEL_GAP, y);
        let (line_end, tip) = (at(right - 4.0, y), at(right - 2.0, y));
        svg.path("history__axis", &(segment(begin, line_end) + &arrowhead(begin, tip, ARROWHEAD_LENGTH)));
    } else if first_shown > 0 {
        let below_first_name = at(left + 14.0, top + TOP_PADDING + grid.row_height);
        svg.words("lane__name", below_first_name, small_font, "…");
    }
    room.taken.push(panel);
    room.record_text(&mut svg);
    (svg.text, screen_reader_text)
}

fn draw_bar(svg: &mut Svg, operation: &Operation, bar: Area, grid: &Grid, small_font: Font) {
    svg.open(&tinted(if operation.answered.is_some() { "chip" } else { "chip chip--open" }, operation.tint));
    svg.rect("", bar, BAR_CORNER_RADIUS);
    let (verb, rest) = two_lines(&operation.words);
    if grid.is_crowded && !rest.is_empty() {
        svg.centred("", at(bar.at.x, bar.at.y - small_font.size / 2.0), small_font, verb);
        svg.centred("", at(bar.at.x, bar.at.y + small_font.size / 2.0), small_font, rest);
    } else {
        svg.centred("", bar.at, if grid.is_crowded { small_font } else { grid.font }, &operation.words);
    }
    svg.close();
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Tint;
    use engine::sim::RecordId;

    /// Each call is (client, time of the call, time of the answer).
    fn check(calls: &[(u16, u32, Option<u32>)], expected: &[RangeInclusive<usize>]) {
        let operation = |&(client, called, answered): &(u16, u32, Option<u32>)| Operation {
            answered: answered.map(RecordId),
            ..Operation::new(NodeId(client), RecordId(called), (String::new(), Tint::NEUTRAL))
        };
        assert_eq!(columns(&Vec::from_iter(calls.iter().map(operation))), expected);
    }

    #[test]
    fn two_deposits_and_a_retry_fit_a_phone() {
        let words = ["get x=50", "get x=50", "put x=70", "commit", "conflict", "get x=70", "put x=80", "commit"];
        let operations = words.map(|it| Operation::new(NodeId(0), RecordId(0), (it.to_owned(), Tint::NEUTRAL)));
        let edges = narrow_edges(&operations, &columns(&operations), Font::plain(13.0));
        let (phone_width, zone_share) = (375.0, 0.96);
        assert!(edges[8] <= zone_share * phone_width - 2.0 * SIDE_PADDING - NAMES_WIDTH, "{edges:?}");
    }

    #[test]
    fn operations_share_a_column_only_if_they_overlap_in_time() {
        check(&[(0, 1, Some(2)), (1, 3, Some(4)), (0, 5, None)], &[0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, Some(3)), (1, 2, Some(4))], &[0..=0, 0..=0]);
        check(&[(0, 1, Some(9)), (1, 2, Some(3)), (1, 4, Some(5)), (1, 10, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, None), (1, 2, Some(3)), (1, 4, Some(5)), (0, 6, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
    }
}
