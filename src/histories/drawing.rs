//! A history as SVG: a lane for each client, and a bar from each call to its answer.
//!
//! The horizontal axis keeps the order of the events, not their times, so every bar has room for its
//! label. Colours are presentation attributes. A file therefore needs no style sheet, and the page can
//! override them under a strict content security policy.
//!
//! A verdict is proved by a *witness* (a valid order) or by a *core* (a few operations that cannot be ordered). Both
//! are lists of indices of operations.

// Text from a history never goes into an attribute.
use super::{LISTED_MAX, Recording, Row, verdict_name};
use crate::checks::linearizable::Verdict;
use crate::i18n::{Lang, say};
use crate::strings::HistoryStrings;
use html_escape::encode_text as escaped;

/// A history of up to so many operations is drawn whole. A longer one is drawn as an excerpt.
pub const DRAWN_MAX: usize = 100;

// Lengths in pixels.
const GAP: usize = 10;
const LANE_HEIGHT: usize = 36;
const BAR_HEIGHT: usize = 26;
const LINE_HEIGHT: usize = 18;
const ASCII_CHAR_WIDTH: usize = 8;
const WIDE_CHAR_WIDTH: usize = 14;
/// From the middle of a line of text down to its baseline.
const BASELINE_OFFSET: usize = 4;

/// The operations that a drawing highlights.
#[derive(Copy, Clone)]
pub enum Marks<'a> {
    /// A verdict's proof: a valid order (the witness), or the operations that cannot be ordered (the core).
    Verdict(&'a Verdict),
    /// An order that the reader is trying.
    Tried(&'a [usize]),
}

/// The title of a drawing, and what it highlights.
#[derive(Default)]
pub(super) struct Marked<'a> {
    pub title: &'a str,
    pub order: &'a [usize],
    /// Whether `order` is a witness. A long history then shows only its first operations.
    pub is_witness: bool,
    pub core: &'a [usize],
    /// The operation at which the history fails. A long history shows only its neighbours and the core.
    pub stuck: Option<usize>,
}

/// The class, fill, stroke and stroke width of a bar.
type BarStyle = [&'static str; 4];
const PLAIN: BarStyle = ["plain", "#f0f0f0", "#767676", "1"];
const ORDERED: BarStyle = ["ordered", "#def3e6", "#1a7047", "1"];
const CORE: BarStyle = ["core", "#fde5e2", "#b3261e", "3"];

struct Bar {
    row: Row,
    label: String,
    style: BarStyle,
    /// The numbers of its first and last event. An unknown end comes after all events.
    events: [u64; 2],
    /// Its left and right edge.
    edges: [usize; 2],
}

impl Recording {
    /// Draws the history. The size of the drawing is bounded, and all text from the history is escaped.
    pub fn svg(&self, marks: Marks<'_>, lang: Lang) -> String {
        let mut marked = Marked::default();
        match marks {
            Marks::Tried(order) => marked.order = order,
            Marks::Verdict(Verdict::Linearizable(order)) => {
                (marked.order, marked.is_witness) = (order, true);
            }
            Marks::Verdict(Verdict::Not(found)) => {
                (marked.core, marked.stuck) = (&found.core, Some(found.stuck));
            }
            Marks::Verdict(Verdict::GaveUp(_)) => {}
        }
        marked.title = match marks {
            Marks::Verdict(verdict) => verdict_name(verdict, lang),
            Marks::Tried(_) => HistoryStrings::of(lang).your_order,
        };
        self.render_svg(&marked, lang)
    }

    pub(super) fn render_svg(&self, marks: &Marked<'_>, lang: Lang) -> String {
        let excerpt = self.excerpt(marks).into_iter();
        let mut bars: Vec<Bar> = excerpt.map(|index| self.bar(index, marks, lang)).collect();
        bars.sort_by_key(|bar| (bar.row.process, bar.events));
        let names = bars.iter().map(|bar| text_width(&bar.row.client(lang)));
        let left = names.max().unwrap_or(0) + 2 * GAP;
        let right = lay_out_bars(&mut bars, left) + GAP;
        let title = format!("{} · {}", marks.title, self.model.name());
        let (mut body, mut y) = (text(GAP, LINE_HEIGHT, &title), LINE_HEIGHT);
        let mut previous: Option<&Bar> = None;
        for bar in &bars {
            // A new lane for each client, and for each of the simultaneous dequeues that a `drain` was split into.
            let shares_lane = |it: &Bar| it.row.process == bar.row.process && it.events != bar.events;
            if !previous.is_some_and(shares_lane) {
                y += LANE_HEIGHT;
                body += &text(GAP, y, &bar.row.client(lang));
                body += &format!("<path d='M{left} {y}H{right}' stroke='#ddd'/>\n");
            }
            body += &bar.svg(y, lang);
            previous = Some(bar);
        }
        let mut width = right.max(GAP + text_width(&title));
        y += LINE_HEIGHT;
        for line in self.legend(&bars, lang) {
            y += LINE_HEIGHT;
            body += &text(GAP, y, &line);
            width = width.max(GAP + text_width(&line));
        }
        let (width, height, tag) = (width + GAP, y + LINE_HEIGHT, lang.tag());
        format!(
            "<svg xmlns='http://www.w3.org/2000/svg' class='lanes' role='img' lang='{tag}' \
             width='{width}' height='{height}' viewBox='0 0 {width} {height}' \
             font-family='monospace' font-size='13'><title>{title}</title>\n\
             <rect width='{width}' height='{height}' fill='#fff'/>\n{body}</svg>"
        )
    }

    /// The indices of the operations to draw: all, the beginning of the witness, or the core and its surroundings.
    fn excerpt(&self, marks: &Marked<'_>) -> Vec<usize> {
        let (count, Marked { order, core, .. }) = (self.calls.len(), marks);
        match marks.stuck {
            _ if count <= DRAWN_MAX => (0..count).collect(),
            _ if marks.is_witness && !order.is_empty() => order[..order.len().min(LISTED_MAX)].to_vec(),
            Some(stuck) => {
                let core = &core[core.len().saturating_sub(LISTED_MAX)..];
                let near = (stuck.saturating_sub(LISTED_MAX / 2)..count).take(LISTED_MAX);
                near.filter(|index| !core.contains(index)).chain(core.iter().copied()).collect()
            }
            None => (0..LISTED_MAX).collect(),
        }
    }

    fn bar(&self, index: usize, marks: &Marked<'_>, lang: Lang) -> Bar {
        let Marked { order, core, .. } = marks;
        let (call, row) = (&self.calls[index], self.row(index, lang));
        let (label, style) = match order.iter().position(|it| *it == index) {
            Some(nth) => (format!("{}. {}", nth + 1, row.label()), ORDERED),
            None if core.contains(&index) => (format!("× {}", row.label()), CORE),
            None => (row.label(), PLAIN),
        };
        let end = call.end.as_ref().map_or(u64::MAX, |(point, _)| point.nth);
        Bar { row, label, style, events: [call.called.nth, end], edges: [0, 0] }
    }

    fn legend(&self, bars: &[Bar], lang: Lang) -> Vec<String> {
        let strings = HistoryStrings::of(lang);
        let mut lines = vec![strings.legend_time.to_owned()];
        for (style, line) in [(ORDERED, strings.legend_order), (CORE, strings.legend_core)] {
            if bars.iter().any(|bar| bar.style == style) {
                lines.push(line.to_owned());
            }
        }
        let (shown, all) = (bars.len(), self.calls.len());
        if shown < all {
            lines.push(say!(lang, "Shown: {shown} of {all} operations.", "共 {all} 个操作，图中画出 {shown} 个。"));
        }
        lines
    }
}

impl Bar {
    fn svg(&self, middle: usize, lang: Lang) -> String {
        let [class, fill, stroke, thickness] = self.style;
        let [x, right] = self.edges;
        let (y, width) = (middle - BAR_HEIGHT / 2, right - x);
        let is_answered = self.row.returned_line.is_some();
        let dashes = if is_answered { "none" } else { "5 3" };
        let name = escaped(&self.row.name(lang)).into_owned();
        let label = text(x + GAP, middle, &self.label);
        format!(
            "<g class='lanes__{class}'><title>{name}</title>\
             <rect x='{x}' y='{y}' width='{width}' height='{BAR_HEIGHT}' rx='4' fill='{fill}' \
             stroke='{stroke}' stroke-width='{thickness}' stroke-dasharray='{dashes}'/>{label}</g>\n"
        )
    }
}

/// Sets the edges of the bars in the order of their events, from `x` on. Returns the last edge.
fn lay_out_bars(bars: &mut [Bar], mut x: usize) -> usize {
    let mut events: Vec<(u64, usize)> = Vec::new();
    for (index, bar) in bars.iter().enumerate() {
        events.extend(bar.events.map(|event| (event, index)));
    }
    events.sort_unstable();
    for (event, index) in events {
        let bar = &mut bars[index];
        x += GAP;
        let [call_event, _] = bar.events;
        let [left, right] = &mut bar.edges;
        if event == call_event {
            *left = x;
        } else {
            // A bar ends no sooner than its label does.
            x = x.max(*left + text_width(&bar.label) + 2 * GAP);
            *right = x;
        }
    }
    x
}

/// An upper estimate for a monospaced font of 13 pixels.
fn text_width(text: &str) -> usize {
    text.chars().map(|it| if it.is_ascii() { ASCII_CHAR_WIDTH } else { WIDE_CHAR_WIDTH }).sum()
}

fn text(x: usize, middle: usize, words: &str) -> String {
    format!("<text x='{x}' y='{}'>{}</text>", middle + BASELINE_OFFSET, escaped(words))
}
