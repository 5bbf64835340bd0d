//! A moment of a run as a still picture, laid out for a column and cropped to what is drawn.

use crate::i18n::Lang;
use crate::scene::{Area, Chart, Glyph, Point, Stretch, decimal};
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::run::{OpenedRun, cell};
use kit::board::{Board, Card, Layout, Showing, Staging};
use kit::session::LogReader;
use std::rc::Rc;

/// The stage of a phone, on which the tests of every lesson find all its cards readable.
const PHONE: Point = Point { x: 390.0, y: 412.0 };
/// A stage narrower than this many pixels has a phone's layout, with a smaller font.
const WIDE_MIN: f64 = 560.0;
/// Scales a phone's 13-pixel font to the 14 pixels of a wide stage.
const NARROW_ZOOM: f64 = 14.0 / 13.0;
/// The heights at which a wide stage is tried.
const WIDE_HEIGHTS: [f64; 2] = [375.0, 440.0];
const NARROW_WIDTH_MAX: f64 = 510.0;
/// Zones and bent arrows reach this far beyond the plates and words.
const MARGIN: f64 = 14.0;
const CHART_SPAN_MIN: Micros = Micros::from_ms(4);

/// The text column that figures are drawn for.
#[derive(Copy, Clone)]
pub struct Column<'a> {
    /// In CSS pixels.
    pub width: f64,
    pub lang: Lang,
    /// Names a kind of message: see [`Showing::name_of`].
    pub name_of: &'a dyn Fn(&Glyph) -> Option<&'static str>,
    /// The HTML of a section of the prose.
    pub text_of: &'a dyn Fn(&str) -> &'static str,
}

/// The stage, and what the lesson shows below it.
#[derive(Clone, PartialEq)]
pub struct Figure {
    /// An `svg` element.
    pub svg: Rc<str>,
    /// Its size in CSS pixels.
    pub size: Point,
    /// Its visible facts, for a screen reader.
    pub words: String,
    /// The lesson's chart, and the span of time that it covers.
    pub chart: Option<(Chart, Stretch)>,
    /// See [`Card::chart_pins`].
    pub chart_pins: Vec<Option<usize>>,
    pub logs: Option<Logs>,
}

/// A run whose table of logs is shown.
#[derive(Clone, PartialEq)]
pub struct Logs {
    pub run: OpenedRun,
    pub staging: Rc<Staging>,
    pub width_px: f64,
}

impl Column<'_> {
    /// The figure of a run's present moment, with the pins of a card and the nodes that a section of the prose names.
    pub fn figure(self, run: &Session, card: Card, section: &str) -> Figure {
        let (mut staging, now) = (run.staging(Micros::ZERO, Some(card), self.lang), run.status().now);
        staging.show_named((self.text_of)(section));
        let board = self.board(&staging, now);
        let area = cropped(&board);
        let is_narrow_in_wide_column = self.width >= WIDE_MIN && board.size.x < WIDE_MIN;
        let zoom = if is_narrow_in_wide_column { NARROW_ZOOM } else { 1.0 };
        let Area { at: centre, size } = area;
        let (left, top) = (centre.x - size.x / 2.0, centre.y - size.y / 2.0);
        let view_box = [left, top, size.x, size.y];
        let stretch = Stretch::fitted(Micros::ZERO, now, CHART_SPAN_MIN);
        Figure {
            svg: format!("<svg viewBox=\"{}\">{}</svg>", view_box.map(|it| decimal(it, 1)).join(" "), board.still(now))
                .into(),
            size: Point { x: area.size.x * zoom, y: area.size.y * zoom },
            words: self.alt_text(&board),
            chart: run.chart_in(Some(stretch), self.lang).map(|chart| (chart, stretch)),
            chart_pins: staging.card.as_ref().map_or_else(Vec::new, Card::chart_pins),
            logs: self.logs(run, staging),
        }
    }

    /// Lays the stage out at the first size at which all labels and pins fit: wide, then narrow, and else a phone's.
    pub(super) fn board(self, staging: &Staging, now: Micros) -> Board {
        let draw = |size: Point| {
            let mut layout = Layout::compact();
            layout.update(staging, size);
            Board::new(staging.clone(), &layout, Showing { now, resting: true, lang: self.lang, name_of: self.name_of })
        };
        let narrow = Point { x: self.width.min(NARROW_WIDTH_MAX), ..PHONE };
        let wide = WIDE_HEIGHTS.map(|y| Point { x: self.width, y });
        let sizes = wide.into_iter().filter(|_| self.width >= WIDE_MIN).chain([narrow]);
        sizes.map(draw).find(|board| board.flaws().is_empty()).unwrap_or_else(|| draw(PHONE))
    }

    /// Describes the lamp, and the nodes and messages that are drawn in full, for a screen reader.
    fn alt_text(self, board: &Board) -> String {
        let nodes = board.figures.iter().filter(|it| !it.is_dot && !it.class.contains("--absent")).map(|it| &*it.words);

        let messages = board.scene.messages.iter().zip(&board.sprites);
        let messages = messages.filter(|(_, it)| !it.look.is_dot()).map(|(it, _)| &*it.words);
        let all = [&*board.lamp_words].into_iter().chain(nodes).chain(messages);
        Vec::from_iter(all.filter(|words| !words.is_empty())).join(self.lang.pick("; ", "；"))
    }

    fn logs(self, run: &Session, staging: Staging) -> Option<Logs> {
        LogReader::about(run).filter(|(_, is_open_by_default)| *is_open_by_default)?;
        Some(Logs {
            run: OpenedRun(cell(Box::new(run.fork()))),
            staging: Rc::new(staging),
            width_px: self.width - MARGIN,
        })
    }
}

/// The part of a board that has something on it. A backdrop, such as a ring, may reach anywhere.
fn cropped(board: &Board) -> Area {
    let whole = Area { at: Point { x: board.size.x / 2.0, y: board.size.y / 2.0 }, size: board.size };
    let Some(drawn) = board.drawing().filter(|_| board.scene.backdrop.is_empty()) else {
        return whole;
    };
    // On one axis: adds the margin without leaving the board, and returns the new middle and length.
    let padded_span = |middle: f64, length: f64, limit: f64| {
        let (from, to) = ((middle - length / 2.0 - MARGIN).max(0.0), (middle + length / 2.0 + MARGIN).min(limit));
        ((from + to) / 2.0, to - from)
    };
    let (x, width) = padded_span(drawn.at.x, drawn.size.x, board.size.x);
    let (y, height) = padded_span(drawn.at.y, drawn.size.y, board.size.y);
    Area { at: Point { x, y }, size: Point { x: width, y: height } }
}
