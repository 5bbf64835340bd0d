//! The backdrop: a table of the headers of pending calls, or, once the collector has spans, the tree of a trace.
//!
//! Each row of the tree is one call, and pairs two spans: `call` is the caller's, and `work` the callee's.
//!
//! ```text
//! • headline
//! orders   [ ---=============== ]   40 ms     [ ] the call
//!   stock         [ ====== ]        15 ms     --- the time in the callee's queue
//! • remark                                    === the rest of the callee's span
//! ```
//!
//! Story cards point into the drawing with pins. The functions that return a `Subject` say where those go.

use super::remark::{drawn_spans, is_undecided, remark, true_start_us};
use super::{COLLECTED, FAILED, kind, tint};
use crate::parts::{Header, end_us, headers};
use crate::protocol::{Part, Row, SAMPLED, STOCK, Span, Tracing, is_whole, rows, slowest};
use crate::words::{name, part, short, short_span, time};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::join_with;
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint};
use kit::session::{Backdrop, NodeView, ViewRow};

/// The part that is drawn on. A unit is about one pixel of a phone.
pub const AREA: Area = Area { at: Point { x: 200.0, y: 90.0 }, size: Point { x: 400.0, y: 180.0 } };
/// The bullets of the lines above and under the rows. A pin takes a bullet's place.
const HEADLINE_BULLET: Point = Point { x: 40.0, y: 10.0 };
const REMARK_BULLET: Point = Point { x: 40.0, y: 164.0 };
pub const HEADLINE: Subject = pin_at(HEADLINE_BULLET);
pub const REMARK: Subject = pin_at(REMARK_BULLET);
/// The middle of the first row, and how far rows are apart.
const FIRST_Y: f64 = 33.0;
const ROW_HEIGHT: f64 = 21.0;
/// The maximum number of rows that fit.
const ROWS_MAX: u8 = 6;
/// The ends of the time axis.
const AXIS_LEFT: f64 = 90.0;
const AXIS_RIGHT: f64 = 344.0;
/// How far a call is indented below the one that has caused it.
const INDENT: f64 = 8.0;
/// The heights of the bars for a call, the work on it, and its time in the queue.
const CALL_HEIGHT: f64 = 16.0;
const WORK_HEIGHT: f64 = 10.0;
const QUEUE_HEIGHT: f64 = 3.0;
/// The room that a word beside a bar needs.
const WORD_WIDTH: f64 = 50.0;
/// The room that a pin beside a bar needs.
const PIN_WIDTH: f64 = 30.0;
/// The positions of the columns of headers.
const COLUMNS_X: [f64; 4] = [54.0, 130.0, SPAN_ID_X, 320.0];
const SPAN_ID_X: f64 = 215.0;
/// The right edge of the column of durations.
const DURATION_X: f64 = 395.0;
/// How far the baseline of a text lies below its middle.
const BASELINE: f64 = 5.6;
/// How far a line's text begins to the right of its bullet.
const BULLET_GAP: f64 = 12.0;
/// The space between a text and the bar or edge beside it.
const TEXT_GAP: f64 = 6.0;
/// The stage draws a pin this far above and left of its target, so targets are shifted the other way.
const PIN_SHIFT: f64 = 2.0;
/// The rightmost position of a pin, which keeps it clear of the durations.
const PIN_X_MAX: f64 = AXIS_RIGHT - 8.0;
/// How far the label of the stock service's true start lies below that service's row.
const TRUE_START_DROP: f64 = 2.0 * ROW_HEIGHT;

/// A pin's target with no ring around it, since a ring would cross other rows.
const fn pin_at(at: Point) -> Subject {
    Subject::Circle(at, 0.0)
}

fn label(x: f64, y: f64, align: Align, text: &str, tint: Tint) -> Mark {
    Mark::label((x, y + BASELINE), align, text.to_owned(), tint)
}

fn bulleted_line(at: Point, text: &str, tint: Tint) -> [Mark; 2] {
    let words = label(at.x + BULLET_GAP, at.y, Align::Start, text, tint);
    [Mark::Dot { at, radius: 4.0, tint }, words]
}

fn row_y(row: u8) -> f64 {
    FIRST_Y + ROW_HEIGHT * f64::from(row)
}

pub fn backdrop(world: &World<Tracing>, lang: Lang) -> Backdrop {
    let spans = drawn_spans(world);
    let (mut marks, views) = match spans.is_empty() {
        true => (header_table(&headers(world), lang), Vec::new()),
        false => span_tree(world, &spans, lang),
    };
    if let Some(remark) = remark(world, &spans, lang) {
        marks.extend(bulleted_line(REMARK_BULLET, &remark, COLLECTED));
    } else if !spans.is_empty() {
        let legend = lang
            .pick("outline: the caller waits · bar: the callee's span", "方框：调用方在等待 · 横条：被调用方的跨度");
        marks.push(label(REMARK_BULLET.x + BULLET_GAP, REMARK_BULLET.y, Align::Start, legend, Tint::NEUTRAL));
    }
    Backdrop { marks: marks.into(), views }
}

/// The headers, stacked to show which parts stay the same.
fn header_table(headers: &[Header], lang: Lang) -> Vec<Mark> {
    if headers.is_empty() {
        let head = lang.pick("C has no spans yet", "C 还没有任何跨度");
        return bulleted_line(HEADLINE_BULLET, head, Tint::NEUTRAL).into();
    }
    let head = lang.pick("The headers of the open calls", "尚未结束的调用的请求头");
    let mut marks = Vec::from(bulleted_line(HEADLINE_BULLET, head, Tint::NEUTRAL));
    let titles = [("call", "调用"), ("trace ID", "调用链编号"), ("span ID", "跨度编号"), ("recorded", "是否记录")];
    for (x, (en, zh)) in COLUMNS_X.into_iter().zip(titles) {
        marks.push(label(x, FIRST_Y, Align::Start, lang.pick(en, zh), Tint::NEUTRAL));
    }
    for (row, (from, to, context)) in (1..ROWS_MAX).zip(headers) {
        let (en, zh) = if context.flags & SAMPLED == 0 { ("no", "否") } else { ("yes", "是") };
        let texts = [
            (format!("{} → {}", name(*from), name(*to)), tint(*from)),
            (short(context.trace), COLLECTED),
            (short_span(context.span), tint(*from)),
            (lang.pick(en, zh).to_owned(), Tint::NEUTRAL),
        ];
        for (x, (text, tint)) in COLUMNS_X.into_iter().zip(texts) {
            marks.push(label(x, row_y(row), Align::Start, &text, tint));
        }
    }
    marks
}

/// The target of a pin on the span ID of a header in the table, counted from zero.
pub fn header(index: u8) -> Subject {
    let (half_id_width, ring_radius) = (14.0, 16.0);
    let row_below_titles = index + 1;
    Subject::Circle(Point { x: SPAN_ID_X + half_id_width, y: row_y(row_below_titles) + PIN_SHIFT }, ring_radius)
}

/// The target of a pin in a call's row: at the wait before the work if `is_wait`, and otherwise after the work.
pub fn in_row(world: &World<Tracing>, from: NodeId, to: NodeId, is_wait: bool) -> Option<Subject> {
    let spans = drawn_spans(world);
    let spans: Vec<&Span> = spans.iter().collect();
    let axis = Axis::over(&spans);
    (0..ROWS_MAX).zip(rows(&spans)).find_map(|(index, row)| {
        let call = row.call.filter(|call| call.service == from)?;
        let work = row.work.filter(|work| work.service == to)?;
        let (called, dequeued) = (axis.x(call.began_us), axis.x(dequeued_us(work)));
        let x = if is_wait {
            let fits_inside = dequeued - called > 2.0 * PIN_WIDTH;
            if fits_inside { called.midpoint(dequeued) } else { called - PIN_WIDTH / 2.0 }
        } else {
            // A wrong clock can put all of the work before its call.
            let precedes_call = end_us(work) < call.began_us;
            let after_us = if precedes_call { end_us(work) } else { end_us(call).max(end_us(work)) };
            axis.x(after_us) + PIN_WIDTH / 2.0
        };
        Some(pin_at(Point { x: x.min(PIN_X_MAX) + PIN_SHIFT, y: row_y(index) + PIN_SHIFT }))
    })
}

/// The target of a pin before the duration of a service's first span.
pub fn at_duration(world: &World<Tracing>, service: NodeId) -> Option<Subject> {
    let spans = drawn_spans(world);
    let spans: Vec<&Span> = spans.iter().collect();
    Some(pin_at(Point { x: PIN_X_MAX + PIN_SHIFT, y: service_row_y(&spans, service)? + PIN_SHIFT }))
}

/// The target of a pin at the foot of the line that marks when the stock service really began.
pub fn at_true_start(world: &World<Tracing>) -> Option<Subject> {
    let spans = drawn_spans(world);
    let at_us = true_start_us(world, &spans)?;
    let spans: Vec<&Span> = spans.iter().collect();
    let clear_of_label = 21.0;
    let x = Axis::over(&spans).x(at_us) + clear_of_label;
    let y = service_row_y(&spans, STOCK)? + TRUE_START_DROP + PIN_SHIFT;
    Some(pin_at(Point { x, y }))
}

/// The middle of the row of a service's first span.
fn service_row_y(spans: &[&Span], service: NodeId) -> Option<f64> {
    let found = (0..ROWS_MAX).zip(rows(spans)).find(|(_, row)| row.work.is_some_and(|work| work.service == service));
    found.map(|(index, _)| row_y(index))
}

/// When a request left the queue.
fn dequeued_us(work: &Span) -> i64 {
    let queued = i64::try_from(work.queued.0).unwrap_or(0);
    work.began_us.saturating_add(queued)
}

/// The time that the bars are drawn over.
struct Axis {
    from_us: i64,
    until_us: i64,
}

/// Longer spans do not stretch the axis, since that would make all others invisible.
const PLAUSIBLE_MAX: Micros = Micros::from_s(60);

impl Axis {
    fn over(spans: &[&Span]) -> Self {
        let plausible = spans.iter().filter(|span| span.took < PLAUSIBLE_MAX);
        let began = plausible.clone().map(|span| span.began_us);
        let (from_us, until_us) = (began.min(), plausible.map(|span| end_us(span)).max());
        Self { from_us: from_us.unwrap_or(0), until_us: until_us.unwrap_or(0) }
    }

    fn x(&self, at_us: i64) -> f64 {
        let whole = (self.until_us - self.from_us).max(1) as f64;
        let part = at_us.saturating_sub(self.from_us) as f64 / whole;
        AXIS_LEFT + (AXIS_RIGHT - AXIS_LEFT) * part.clamp(0.0, 1.0)
    }

    /// A bar that is centred on `y`. From `CALL_HEIGHT` up it is only an outline, so that thinner bars show inside it.
    fn bar(&self, (from_us, until_us): (i64, i64), y: f64, height: f64, tint: Tint) -> Mark {
        let x = self.x(from_us);
        let size = Point { x: self.x(until_us) - x, y: height };
        Mark::Bar(Bar { at: Point { x, y }, size, tint, filled: height < CALL_HEIGHT })
    }
}

/// A frame for the call, as the caller has measured it; in it a line for the queue and a bar for the rest.
fn bars(axis: &Axis, row: &Row, y: f64) -> Vec<Mark> {
    let mut marks = Vec::new();
    if let Some(call) = row.call {
        let tint = if call.failed { FAILED } else { tint(call.service) };
        marks.push(axis.bar((call.began_us, end_us(call)), y, CALL_HEIGHT, tint));
    }
    if let Some(work) = row.work {
        let tint = if work.failed { FAILED } else { tint(work.service) };
        let dequeued_us = dequeued_us(work);
        if dequeued_us > work.began_us {
            marks.push(axis.bar((work.began_us, dequeued_us), y, QUEUE_HEIGHT, tint));
        }
        marks.push(axis.bar((dequeued_us, end_us(work)), y, WORK_HEIGHT, tint));
    }
    marks
}

/// A word beside a row that has failed, or that holds the longest wait.
fn row_annotation(axis: &Axis, row: &Row, longest: Option<(Part, Micros)>, y: f64, lang: Lang) -> Option<Mark> {
    let (call, work) = (row.call?, row.work?);
    let (en, zh, tint) = match longest? {
        _ if work.failed => ("error", "出错", FAILED),
        (Part::Queue(at), took) if at == work.service && took == work.queued => ("queue", "排队", tint(at)),
        (Part::Network(from, to), _) if (from, to) == (call.service, work.service) => ("network", "网络", tint(from)),
        _ => return None,
    };
    let left = axis.x(call.began_us.min(work.began_us));
    let right = axis.x(end_us(call).max(end_us(work))) + PIN_WIDTH;
    // The word goes before the bars if it fits there, else after them, else nowhere.
    let before = (left - AXIS_LEFT >= WORD_WIDTH).then_some((left - TEXT_GAP, Align::End));
    let (x, align) = before.or((AXIS_RIGHT - right >= WORD_WIDTH).then_some((right, Align::Start)))?;
    Some(label(x, y, align, lang.pick(en, zh), tint))
}

/// The tree of a trace, as far as the collector has it; and the same in words for the State tab.
fn span_tree(world: &World<Tracing>, spans: &[Span], lang: Lang) -> (Vec<Mark>, Vec<NodeView>) {
    let true_start_us = true_start_us(world, spans);
    let spans = &spans.iter().collect::<Vec<_>>();
    let (rows, axis, longest) = (rows(spans), Axis::over(spans), slowest(spans));
    let trace = spans.first().map_or(0, |span| span.trace);
    let about = match longest {
        _ if spans.iter().any(|span| span.failed) => say!(lang, "it has an error", "含有错误"),
        _ if is_undecided(world, trace) => {
            say!(lang, "stored until C decides", "暂存，等待 C 决定")
        }
        Some(longest) if is_whole(spans) => {
            say!(lang, "longest part: {}", "最长的部分：{}", part(longest, lang))
        }
        _ => say!(lang, "spans are missing", "还缺少跨度"),
    };
    let head = say!(lang, "Trace {} · {about}", "调用链 {} · {about}", short(trace));
    let mut marks = Vec::from(bulleted_line(HEADLINE_BULLET, &head, COLLECTED));
    for (index, row) in (0..ROWS_MAX).zip(&rows) {
        // The callee is unknown until its span has arrived.
        let callee = row.work.map(|work| work.service);
        let (noun, colour) = callee.map_or(("?", Tint::NEUTRAL), |id| (kind(id, lang).noun, tint(id)));
        let noun = noun.to_lowercase();
        let (x, y) = (TEXT_GAP + INDENT * f64::from(row.depth), row_y(index));
        marks.push(label(x, y, Align::Start, &noun, colour));
        marks.extend(bars(&axis, row, y));
        if let Some(at_us) = true_start_us.filter(|_| callee == Some(STOCK)) {
            let words = lang.pick("S's true start", "S 的实际起点");
            // A bar of no width makes a vertical line, from this row down to the label.
            let (line_middle_y, line_height) = (y + 0.55 * ROW_HEIGHT, 2.0 * ROW_HEIGHT);
            let label_end_x = axis.x(at_us) + 4.0;
            marks.push(label(label_end_x, y + TRUE_START_DROP, Align::End, words, Tint::NEUTRAL));
            marks.push(axis.bar((at_us, at_us), line_middle_y, line_height, Tint::NEUTRAL));
        } else if true_start_us.is_none() {
            marks.extend(row_annotation(&axis, row, longest, y, lang));
        }
        let took = row.work.or(row.call).map(|span| time(span.took));
        marks.push(label(DURATION_X, y, Align::End, &took.unwrap_or_default(), Tint::NEUTRAL));
    }
    (marks, vec![state_view(&rows, spans, lang)])
}

/// The names of the rows in the State tab.
const ROW_NAMES: [&str; 8] = ["1", "2", "3", "4", "5", "6", "7", "8"];

fn state_view(rows: &[Row], spans: &[&Span], lang: Lang) -> NodeView {
    let in_words = |row: &Row| {
        let caller = row.call.map(|call| {
            let (from, took) = (name(call.service), time(call.took));
            say!(lang, "{from} has waited {took}", "{from} 等待 {took}")
        });
        let work = row.work.map(|work| {
            let (at, took, queued) = (name(work.service), time(work.took), time(work.queued));
            let span = short_span(work.id);
            say!(
                lang,
                "{at} took {took}, {queued} of it in the queue (span {span})",
                "{at} 用了 {took}，其中排队 {queued}（跨度 {span}）"
            )
        });
        join_with([caller, work].into_iter().flatten(), " · ")
    };
    let named = ROW_NAMES.into_iter().zip(rows);
    let trace = spans.first().map_or(0, |span| span.trace);
    NodeView {
        name: say!(lang, "trace {}", "调用链 {}", short(trace)),
        role: String::new(),
        rows: named.map(|(name, row)| ViewRow { name, value: in_words(row), durable: true }).collect(),
    }
}
