//! The clients' history: a row for each client, with its operations from left to right. The order is exact, but lengths are
//! not to scale: one operation is left of another only if it ended before the other began.

use super::layout::Layout;
use super::room::Room;
use super::svg::{Font, Svg, area, at, corner, grown, head, segment, tinted};
use crate::scene::{Area, Operation, Scene};
use core::ops::RangeInclusive;
use engine::i18n::Lang;
use engine::sim::NodeId;

/// The width of the clients' names.
const NAMES: f64 = 30.0;
const ROW_MAX: f64 = 64.0;

/// Gives the markup, and the same in words.
type Draw = fn(&History, &Scene, &Layout, &mut Room, Lang) -> (String, String);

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
            if let Err(place) = clients.binary_search(&operation.client) {
                clients.insert(place, operation.client);
            }
        }
        Self { clients, operations, draw }
    }
}

/// The columns of each operation. A new column begins with the first call after an answer.
fn columns(operations: &[Operation]) -> Vec<RangeInclusive<usize>> {
    let (mut all, mut column): (Vec<RangeInclusive<usize>>, usize) = (Vec::new(), 0);
    for (place, next) in operations.iter().enumerate() {
        // A client that crashed has given its operation up.
        let is_over = |it: &Operation| it.answered.map_or(it.client == next.client, |end| end < next.called);
        let mut earlier = operations[..place].iter().zip(&all);
        let before = column;
        column += usize::from(earlier.any(|(it, span)| *span.end() == before && is_over(it)));
        for (_, span) in operations.iter().zip(&mut all).filter(|(it, span)| *span.end() == before && !is_over(it)) {
            *span = *span.start()..=column;
        }
        all.push(column..=column);
    }
    all
}

/// The words of a bar in a crowded history: the verb, and below it the rest.
fn two_lines(words: &str) -> (&str, &str) {
    words.split_once(' ').unwrap_or((words, ""))
}

/// The edges of columns that are only as wide as their words in two lines.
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

fn draw(history: &History, scene: &Scene, layout: &Layout, room: &mut Room, lang: Lang) -> (String, String) {
    let Some(zone) = layout.history.filter(|zone| zone.size.x > 0.0 && !history.clients.is_empty()) else {
        return Default::default();
    };
    let (mut svg, mut spoken) = (Svg::default(), String::new());
    let spans = columns(&history.operations);
    let fitting = |font: Font| {
        let widest = history.operations.iter().map(|it| font.width(&it.words)).fold(40.0, f64::max);
        (((zone.size.x - 12.0 - NAMES) / (widest + 5.0)) as usize).max(1)
    };
    let is_roomy = !layout.is_tall() && spans.iter().all(|span| *span.end() < fitting(Font::bold(16.0)));
    let font = Font::bold(if is_roomy { 16.0 } else { layout.letters });
    let (count, heading) = (fitting(font), if layout.is_tall() { 0.0 } else { 30.0 });
    let row_above = |foot: f64| f64::min((zone.size.y - heading - foot) / history.clients.len() as f64, ROW_MAX);
    // Early operations explain the later ones. So before any scrolls away, bars get two lines, even at the axis's cost.
    let (used, two_high) = (spans.last().map_or(0, |span| span.end() + 1), 2.0 * font.size + 3.0);
    let is_crowded = used > count && row_above(0.0) >= two_high;
    let has_axis = !is_crowded || row_above(22.0) >= two_high;
    let foot = if has_axis { 22.0 } else { 6.0 };
    let (row, small) = (row_above(foot), Font::plain(layout.letters));
    let panel = Area { size: at(zone.size.x, heading + row * history.clients.len() as f64 + foot), ..zone };
    let (left, top, right) = (corner(panel).x + 6.0, corner(panel).y + heading, corner(panel).x + panel.size.x - 6.0);
    svg.rect("history", grown(panel, -1.0), 11.0);
    if heading > 0.0 {
        svg.words("", at(left + 4.0, top - 12.0), font, lang.pick("History", "历史"));
    }
    let middle = |client| {
        let place = history.clients.iter().position(|id| *id == client).unwrap_or(0);
        top + 3.0 + row * (place as f64 + 0.5)
    };
    for id in &history.clients {
        svg.words("", at(left + 4.0, middle(*id)), font, &scene.nodes[id.index()].name);
        svg.path("lane__line", &segment(at(left + NAMES, middle(*id)), at(right, middle(*id))));
    }
    let width = (right - left - NAMES) / count as f64;
    let narrow = narrow_edges(&history.operations, &spans, small);
    let edge = |column: usize| if is_crowded { narrow[column] } else { column as f64 * width };
    let first = (0..used).take_while(|column| edge(used) - edge(*column) > right - left - NAMES + 2.0).count();
    let height = f64::max(row * 0.8, if is_crowded { two_high } else { 0.0 });
    for (operation, span) in history.operations.iter().zip(&spans).filter(|(_, span)| *span.end() >= first) {
        let (from, to) = (edge(first.max(*span.start())), edge(span.end() + 1));
        let bar = area(left + NAMES + from - edge(first), middle(operation.client), to - from - 2.0, height);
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
        spoken += &[name.as_str(), " ", &operation.words, lang.pick(". ", "。")].concat();
    }
    if has_axis {
        let y = corner(panel).y + panel.size.y - 11.0;
        let axis = if first > 0 { lang.pick("… time", "… 时间") } else { lang.pick("time", "时间") };
        let begin = at(left + NAMES + svg.words("lane__name", at(left + NAMES, y), small, axis) + 6.0, y);
        svg.path("history__axis", &(segment(begin, at(right - 4.0, y)) + &head(begin, at(right - 2.0, y), 8.0)));
    } else if first > 0 {
        svg.words("lane__name", at(left + 14.0, top + 3.0 + row), small, "…");
    }
    room.taken.push(panel);
    room.read(&mut svg);
    (svg.text, spoken)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Tint;
    use engine::sim::RecordId;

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
        assert!(edges[8] <= 0.96 * 375.0 - 12.0 - NAMES, "{edges:?}");
    }

    #[test]
    fn operations_share_a_column_only_if_they_overlap_in_time() {
        check(&[(0, 1, Some(2)), (1, 3, Some(4)), (0, 5, None)], &[0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, Some(3)), (1, 2, Some(4))], &[0..=0, 0..=0]);
        check(&[(0, 1, Some(9)), (1, 2, Some(3)), (1, 4, Some(5)), (1, 10, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
        check(&[(0, 1, None), (1, 2, Some(3)), (1, 4, Some(5)), (0, 6, None)], &[0..=1, 0..=0, 1..=1, 2..=2]);
    }
}
