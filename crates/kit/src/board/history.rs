//! The clients' history: a row for each client, with its operations from left to right. The order is exact, but lengths are
//! not to scale: one operation is left of another only if it ended before the other began.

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

/// The columns of each operation. A new column begins with the first call after an answer.
fn columns(operations: &[Operation]) -> Vec<RangeInclusive<usize>> {
    let (mut all, mut column): (Vec<RangeInclusive<usize>>, usize) = (Vec::new(), 0);
    for (index, next) in operations.iter().enumerate() {
        // A client that crashed has given its operation up.
        let is_over = |it: &Operation| it.answered.map_or(it.client == next.client, |end| end < next.called);
        let mut earlier = operations[..index].iter().zip(&all);
        let previous_column = column;
        column += usize::from(earlier.any(|(it, span)| *span.end() == previous_column && is_over(it)));
        for (_, span) in
            operations.iter().zip(&mut all).filter(|(it, span)| *span.end() == previous_column && !is_over(it))
        {
            *span = *span.start()..=column;
        }
        all.push(column..=column);
    }
    all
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
        let end = edges[column] + f64::max(font.width(verb), font.width(rest)) + 5.0;
        edges.resize(column + 2, 0.0);
        edges[column + 1] = f64::max(edges[column + 1], end);
    }
    edges
}

/// Draws each operation as a bar over its columns. If the columns do not fit, labels take two lines, for which the time
/// axis may be dropped. If they still do not fit, the oldest columns are left out.
fn draw(history: &History, scene: &Scene, layout: &Layout, room: &mut Occupancy, lang: Lang) -> (String, String) {
    let Some(zone) = layout.history.filter(|zone| zone.size.x > 0.0 && !history.clients.is_empty()) else {
        return Default::default();
    };
    let (mut svg, mut screen_reader_text) = (Svg::default(), String::new());
    let spans = columns(&history.operations);
    let columns_that_fit = |font: Font| {
        let widest = history.operations.iter().map(|it| font.width(&it.words)).fold(40.0, f64::max);
        (((zone.size.x - 12.0 - NAMES_WIDTH) / (widest + 5.0)) as usize).max(1)
    };
    let is_roomy = !layout.is_tall() && spans.iter().all(|span| *span.end() < columns_that_fit(Font::bold(16.0)));
    let font = Font::bold(if is_roomy { 16.0 } else { layout.font_size });
    let (count, heading) = (columns_that_fit(font), if layout.is_tall() { 0.0 } else { 30.0 });
    let row_height_with =
        |footer: f64| f64::min((zone.size.y - heading - footer) / history.clients.len() as f64, ROW_HEIGHT_MAX);
    // Early operations explain the later ones, so narrow columns are better than leaving some out.
    let (used, two_line_height) = (spans.last().map_or(0, |span| span.end() + 1), 2.0 * font.size + 3.0);
    let is_crowded = used > count && row_height_with(0.0) >= two_line_height;
    let has_axis = !is_crowded || row_height_with(22.0) >= two_line_height;
    let footer = if has_axis { 22.0 } else { 6.0 };
    let (row, small) = (row_height_with(footer), Font::plain(layout.font_size));
    let panel = Area { size: at(zone.size.x, heading + row * history.clients.len() as f64 + footer), ..zone };
    let (left, top, right) = (corner(panel).x + 6.0, corner(panel).y + heading, corner(panel).x + panel.size.x - 6.0);
    svg.rect("history", grown(panel, -1.0), 11.0);
    if heading > 0.0 {
        svg.words("", at(left + 4.0, top - 12.0), font, lang.pick("History", "历史"));
    }
    let row_y = |client| {
        let index = history.clients.iter().position(|id| *id == client).unwrap_or(0);
        top + 3.0 + row * (index as f64 + 0.5)
    };
    for id in &history.clients {
        svg.words("", at(left + 4.0, row_y(*id)), font, &scene.nodes[id.index()].name);
        svg.path("lane__line", &segment(at(left + NAMES_WIDTH, row_y(*id)), at(right, row_y(*id))));
    }
    let width = (right - left - NAMES_WIDTH) / count as f64;
    let narrow = narrow_edges(&history.operations, &spans, small);
    let edge = |column: usize| if is_crowded { narrow[column] } else { column as f64 * width };
    let first_shown =
        (0..used).take_while(|column| edge(used) - edge(*column) > right - left - NAMES_WIDTH + 2.0).count();
    let height = f64::max(row * 0.8, if is_crowded { two_line_height } else { 0.0 });
    for (operation, span) in history.operations.iter().zip(&spans).filter(|(_, span)| *span.end() >= first_shown) {
        let (from, to) = (edge(first_shown.max(*span.start())), edge(span.end() + 1));
        let bar = area(left + NAMES_WIDTH + from - edge(first_shown), row_y(operation.client), to - from - 2.0, height);
        svg.open(&tinted(if operation.answered.is_some() { "chip" } else { "chip chip--open" }, operation.tint));
        svg.rect("", bar, 5.0);
        let (verb, rest) = two_lines(&operation.words);
        if is_crowded && !rest.is_empty() {
            svg.centred("", at(bar.at.x, bar.at.y - small.size / 2.0), small, verb);
            svg.centred("", at(bar.at.x, bar.at.y + small.size / 2.0), small, rest);
        } else {
            svg.centred("", bar.at, if is_crowded { small } else { font }, &operation.words);
        }
        svg.close();
        let name = &scene.nodes[operation.client.index()].name;
        screen_reader_text += &[name.as_str(), " ", &operation.words, lang.pick(". ", "。")].concat();
    }
    if has_axis {
        let y = corner(panel).y + panel.size.y - 11.0;
        let axis = if first_shown > 0 { lang.pick("… time", "… 时间") } else { lang.pick("time", "时间") };
        let begin = at(left + NAMES_WIDTH + svg.words("lane__name", at(left + NAMES_WIDTH, y), small, axis) + 6.0, y);
        svg.path("history__axis", &(segment(begin, at(right - 4.0, y)) + &arrowhead(begin, at(right - 2.0, y), 8.0)));
    } else if first_shown > 0 {
        svg.words("lane__name", at(left + 14.0, top + 3.0 + row), small, "…");
    }
    room.taken.push(panel);
    room.record_text(&mut svg);
    (svg.text, screen_reader_text)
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
        assert!(edges[8] <= 0.96 * 375.0 - 12.0 - NAMES_WIDTH, "{edges:?}");
    }

    #[test]
    fn operations_share_a_column_only_if_they_overlap_in_time() {
        check(&[(0, 1, Some(2)), (1, 3, Some(4)), (0, 5, None)], &[0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, Some(3)), (1, 2, Some(4))], &[0..=0, 0..=0]);
        check(&[(0, 1, Some(9)), (1, 2, Some(3)), (1, 4, Some(5)), (1, 10, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, None), (1, 2, Some(3)), (1, 4, Some(5)), (0, 6, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
    }
}
