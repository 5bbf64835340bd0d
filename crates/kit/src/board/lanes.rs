//! Draws the history strip, a space-time diagram in which time runs to the right. Each node has a horizontal lane. Its
//! states are coloured bands on that lane, messages are arrows between lanes, and the reader's acts are flags above
//! them.
//!
//! There are two layers: `svg` holds the shapes, and `words` the text on top. Text is placed before the arrows are
//! drawn, so that they can leave gaps for it. All lengths are in pixels.

use super::staging::Ending;
use super::svg::{Font, Svg, area, arrowhead, at, contains_point, cross, grown, segment, tinted, within};
use crate::scene::{Area, Point, Stretch, Tint};
use engine::i18n::Lang;
use engine::sim::Micros;

/// The height of the row of flags, and the minimum height of a lane, in pixels.
const ROW_HEIGHT: f64 = 17.0;

const LANES_MIN: f64 = 2.0;
const LANES_MAX: f64 = 6.0;
/// The gap between a lane and its name.
const NAME_GAP: f64 = 8.0;
const CORNER_RADIUS: f64 = 3.0;

const FLAG_ROW_GAP: f64 = 2.0;
const FLAG_EXTRA_WIDTH: f64 = 10.0;
/// How many positions a pin tries, and how far apart they are.
const PIN_POSITIONS: i32 = 24;
const PIN_STEP: f64 = 5.0;

/// The band of a node that is cut off is higher than the others, so that it shows behind them.
const CUT_OFF_HEIGHT_MAX: f64 = 26.0;
const BAND_HEIGHT_MAX: f64 = 18.0;
const BAND_GAP: f64 = 4.0;
const BAND_WIDTH_MIN: f64 = 3.0;
const BAND_NAME_EXTRA_WIDTH: f64 = 8.0;
/// The distance between the positions that a band's name tries.
const BAND_NAME_STEP: f64 = 12.0;
/// A position is tested with a box this flat, which meets only bands of the same lane.
const BAND_NAME_PROBE_HEIGHT: f64 = 4.0;

const LABEL_EXTRA_WIDTH: f64 = 4.0;
/// How far an event's label is from its point: beside it, straight above or below it, and diagonally.
const LABEL_GAP_X: f64 = 7.0;
const LABEL_OFFSET_Y: f64 = 13.0;
const LABEL_DIAGONAL_Y: f64 = 11.0;
const EVENT_DOT_RADIUS: f64 = 3.5;
/// Arrows count as dense if the strip has less than this width for each.
const DENSE_SPACING: f64 = 12.0;
/// A cross is left out within this distance of text.
const CROSS_CLEARANCE: f64 = 6.0;

/// A message between two lanes.
#[derive(Clone, PartialEq, Debug)]
pub struct Arrow {
    /// The lanes of its sender and its receiver.
    pub lanes: (usize, usize),
    /// When it was sent, and when it ended or was last seen.
    pub times: (Micros, Micros),
    /// How far it got, in parts per million.
    pub end_ppm: u32,
    /// What became of it.
    pub ending: Ending,
    /// Whether it is a periodic message, such as a heartbeat, on which nothing depends. Only its loss is drawn.
    pub is_periodic: bool,
    /// Whether it is an answer on which its receiver acted.
    pub is_deciding: bool,
    /// Its colour.
    pub tint: Tint,
}

impl Arrow {
    fn is_lost(&self) -> bool {
        matches!(self.ending, Ending::Lost(..))
    }
}

/// What a band stands for.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum BandKind {
    /// The node is cut off. Its other states are drawn upon this.
    CutOff,
    /// It is paused.
    Paused,
    /// It is down.
    Down,
    /// It is in a state of its protocol.
    State(Tint),
}

/// A state of a node over time.
#[derive(Clone, PartialEq, Debug)]
pub struct Band {
    /// The lane of the node.
    pub lane: usize,
    /// The kind of state.
    pub kind: BandKind,
    /// When it began.
    pub from: Micros,
    /// When it ended; the largest time while it lasts.
    pub until: Micros,
    /// Its name.
    pub words: String,
}

/// What a flag stands for.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum FlagKind {
    /// A fault.
    Fault,
    /// A repair or a request.
    Other,
    /// A number that refers to a sentence about an act's consequences.
    Pin,
}

/// A moment that is marked above the lanes.
#[derive(Clone, PartialEq, Debug)]
pub struct Flag {
    /// When.
    pub at: Micros,
    /// A word or a number.
    pub words: String,
    /// What it is.
    pub kind: FlagKind,
}

/// What happened to a few nodes in a stretch of time.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lanes {
    /// The name of each lane.
    pub names: Vec<String>,
    /// The messages between them, the latest first.
    pub arrows: Vec<Arrow>,
    /// Their states.
    pub bands: Vec<Band>,
    /// Labelled events as (lane, time, label), the latest first.
    pub moments: Vec<(usize, Micros, &'static str)>,
}

/// How a strip is to be shown. Time runs over the width of `size`; the names stand before its left edge.
#[derive(Copy, Clone)]
pub struct Strip<'a> {
    /// The time that it covers.
    pub stretch: Stretch,
    /// The present, up to which a state that lasts is drawn.
    pub now: Micros,
    /// Its width and height.
    pub size: Point,
    /// The flags above it, the most important first.
    pub flags: &'a [Flag],
    /// The language.
    pub lang: Lang,
}

impl Strip<'_> {
    /// How many lanes it has room for.
    pub fn room(&self) -> usize {
        within((self.size.y - self.top()) / ROW_HEIGHT, LANES_MIN, LANES_MAX) as usize
    }

    fn top(&self) -> f64 {
        if self.flags.is_empty() { 0.0 } else { ROW_HEIGHT + FLAG_ROW_GAP }
    }

    fn x(&self, time: Micros) -> f64 {
        (time.0 as f64 - self.stretch.from.0 as f64) / self.stretch.span.0 as f64 * self.size.x
    }

    fn font(&self) -> Font {
        Font::bold(if self.size.x < 500.0 { 13.0 } else { 14.0 })
    }

    /// Draws each flag at its time. Where it would overlap another, a pin moves to the right, and any other flag loses
    /// its label.
    fn draw_flags(&self, svg: &mut Svg) {
        let (font, mut taken) = (Font::bold(13.0), Vec::<Area>::new());
        for flag in self.flags.iter().filter(|flag| flag.at >= self.stretch.from) {
            let (class, width) = match flag.kind {
                FlagKind::Fault => ("flag flag--fault", font.width(&flag.words) + FLAG_EXTRA_WIDTH),
                FlagKind::Other => ("flag", font.width(&flag.words) + FLAG_EXTRA_WIDTH),
                FlagKind::Pin => ("flag", ROW_HEIGHT),
            };
            let (x, is_pin) = (self.x(flag.at.min(self.now)), flag.kind == FlagKind::Pin);
            let left = f64::min(if is_pin { x - ROW_HEIGHT / 2.0 } else { x }, self.size.x - width);
            let position_count = if is_pin { PIN_POSITIONS } else { 1 };
            let mut candidates =
                (0..position_count).map(|k| area(left + PIN_STEP * f64::from(k), ROW_HEIGHT / 2.0, width, ROW_HEIGHT));
            svg.open(class);
            if !is_pin {
                svg.path("", &segment(at(x, 0.0), at(x, self.size.y)));
            }
            if let Some(place) = candidates.find(|place| !taken.iter().any(|other| other.meets(place))) {
                svg.rect("", place, if is_pin { ROW_HEIGHT / 2.0 } else { CORNER_RADIUS });
                svg.centred("", place.at, font, &flag.words);
                taken.push(grown(place, 1.0));
            }
            svg.close();
        }
    }
}

impl Lanes {
    /// The strip as SVG.
    pub fn markup(&self, strip: Strip) -> String {
        let (mut svg, mut words, font) = (Svg::default(), Svg::default(), strip.font());
        let lane_height = (strip.size.y - strip.top()) / self.names.len().max(1) as f64;
        let y = |lane: usize| strip.top() + lane_height * (lane as f64 + 0.5);
        for (lane, name) in self.names.iter().enumerate() {
            let plain = Font::plain(font.size);
            words.words("lane__name", at(-plain.width(name) - NAME_GAP, y(lane)), plain, name);
            svg.path("lane__line", &segment(at(0.0, y(lane)), at(strip.size.x, y(lane))));
        }
        self.draw_bands(strip, (lane_height, &y), (&mut svg, &mut words));
        let arrow_lines = self.arrow_lines(strip, &y);
        self.draw_event_labels(strip, &arrow_lines, &y, (&mut svg, &mut words));
        draw_arrows(strip, arrow_lines, &mut svg, &words);
        strip.draw_flags(&mut words);
        svg.text + &words.text
    }

    /// Draws the bands. Each gets its name at the leftmost position that no later band and no flag's line covers.
    fn draw_bands(
        &self,
        strip: Strip,
        (lane_height, y): (f64, &dyn Fn(usize) -> f64),
        (svg, words): (&mut Svg, &mut Svg),
    ) {
        let font = strip.font();
        let outline = |band: &Band| {
            let (left, right) = (strip.x(band.from).max(0.0), strip.x(band.until.min(strip.now)).min(strip.size.x));
            let height = if band.kind == BandKind::CutOff {
                lane_height.min(CUT_OFF_HEIGHT_MAX)
            } else {
                (lane_height - BAND_GAP).min(BAND_HEIGHT_MAX)
            };
            area(left, y(band.lane), f64::max(right - left, BAND_WIDTH_MIN), height)
        };
        for band in &self.bands {
            let class = match band.kind {
                BandKind::CutOff => "band band--cut".to_owned(),
                BandKind::Paused => "band band--paused".to_owned(),
                BandKind::Down => "band band--down".to_owned(),
                BandKind::State(tint) => tinted("band", tint),
            };
            svg.rect(&class, outline(band), CORNER_RADIUS);
        }
        for (k, band) in self.bands.iter().enumerate().rev() {
            let (bounds, width) = (outline(band), font.width(&band.words) + BAND_NAME_EXTRA_WIDTH);
            let left = bounds.at.x - bounds.size.x / 2.0;
            let position_count = ((bounds.size.x - width) / BAND_NAME_STEP + 1.0) as u32;
            let name_area =
                |step: u32| area(left + BAND_NAME_STEP * f64::from(step), bounds.at.y, width, BAND_NAME_PROBE_HEIGHT);
            let is_uncovered = |place: &Area| !self.bands[k + 1..].iter().any(|later| outline(later).meets(place));
            let mut candidates = (0..position_count).map(name_area).filter(is_uncovered);
            let is_on_flag_line = |place: &Area| {
                strip
                    .flags
                    .iter()
                    .any(|flag| flag.kind != FlagKind::Pin && (strip.x(flag.at) - place.at.x).abs() < width / 2.0 - 1.0)
            };
            if let Some(place) = candidates.find(|place| !is_on_flag_line(place)) {
                words.centred("band__words", place.at, font, &band.words);
            }
        }
    }

    /// The arrows to draw, each with its start and end point: at most one for every two pixels of width, the latest
    /// first.
    fn arrow_lines(&self, strip: Strip, y: &dyn Fn(usize) -> f64) -> Vec<(&Arrow, Point, Point)> {
        let mut arrow_lines = Vec::new();
        // The losses of periodic messages are counted apart, or they would crowd out the arrows.
        let (mut periodic_count, mut other_count) = (0.0, 0.0);
        for arrow in &self.arrows {
            let count = if arrow.is_periodic { &mut periodic_count } else { &mut other_count };
            *count += 1.0;
            if *count > strip.size.x / 2.0 {
                continue;
            }
            let ((sender, receiver), (sent_at, ended_at)) = (arrow.lanes, arrow.times);
            let from = at(strip.x(sent_at), y(sender));
            let to = at(strip.x(ended_at), from.y + (y(receiver) - from.y) * f64::from(arrow.end_ppm) / 1e6);
            // A message that was sent before the strip begins comes in at its edge.
            let hidden_fraction = if from.x < 0.0 { from.x / (from.x - to.x.max(0.0)) } else { 0.0 };
            arrow_lines.push((arrow, from.toward(to, hidden_fraction), to));
        }
        arrow_lines
    }

    /// Labels the latest lost message and the events. Each label takes the first of eight positions round its point
    /// that covers no text and no arrow, or is left out.
    fn draw_event_labels(
        &self,
        strip: Strip,
        arrow_lines: &[(&Arrow, Point, Point)],
        y: &dyn Fn(usize) -> f64,
        (svg, words): (&mut Svg, &mut Svg),
    ) {
        let lost = arrow_lines.iter().filter(|(arrow, ..)| arrow.is_lost() && !arrow.is_periodic).take(1);
        let lost = lost.map(|(.., to)| ("lane__bad", *to, strip.lang.pick("lost", "丢失")));
        // An event at the start of a band is skipped, because the band's name says the same.
        let moments = self
            .moments
            .iter()
            .filter(|(lane, time, _)| !self.bands.iter().any(|band| (band.lane, band.from) == (*lane, *time)));
        for (class, place, label) in
            lost.chain(moments.map(|(lane, time, label)| ("lane__label", at(strip.x(*time), y(*lane)), *label)))
        {
            let size = at(strip.font().width(label) + LABEL_EXTRA_WIDTH, strip.font().size);
            let beside = size.x / 2.0 + LABEL_GAP_X;
            let bounds = area(0.0, (strip.size.y + strip.top()) / 2.0, strip.size.x, strip.size.y - strip.top());
            let is_free = |area: &Area| {
                contains_point(Area { size: at(bounds.size.x - size.x, bounds.size.y - size.y), ..bounds }, area.at)
                    && !words.text_boxes.iter().any(|(text_box, _)| text_box.meets(area))
                    && !arrow_lines.iter().any(|(arrow, from, to)| !arrow.is_periodic && passes(*area, *from, *to))
            };
            let candidates = [
                (beside, 0.0),
                (0.0, -LABEL_OFFSET_Y),
                (0.0, LABEL_OFFSET_Y),
                (-beside, 0.0),
                (beside, -LABEL_DIAGONAL_Y),
                (beside, LABEL_DIAGONAL_Y),
                (-beside, -LABEL_DIAGONAL_Y),
                (-beside, LABEL_DIAGONAL_Y),
            ];
            if let Some(area) =
                candidates.into_iter().map(|(x, y)| Area { at: at(place.x + x, place.y + y), size }).find(is_free)
            {
                words.centred(class, area.at, strip.font(), label);
                // An event gets a dot. A loss has its cross instead.
                if class == "lane__label" {
                    svg.circle("lane__moment", place, EVENT_DOT_RADIUS);
                }
            }
        }
    }
}

fn draw_arrows(strip: Strip, arrow_lines: Vec<(&Arrow, Point, Point)>, svg: &mut Svg, words: &Svg) {
    // Dense arrows get thinner lines, so that they stay distinct.
    let is_dense =
        arrow_lines.iter().filter(|(arrow, ..)| !arrow.is_periodic).count() as f64 > strip.size.x / DENSE_SPACING;
    // Dense arrows of one colour share an SVG element, since hundreds are redrawn several times a second.
    let (mut paths, mut crosses) = (Vec::<((&str, Tint), String)>::new(), String::new());
    for (arrow, from, to) in arrow_lines {
        if !arrow.is_periodic {
            let (mut line, is_tip_free) =
                if is_dense { (segment(from, to), true) } else { line_avoiding_text(words, from, to) };
            // A message in flight ends between the lanes, where a head would point at a bystander.
            if is_tip_free && arrow.ending == Ending::Arrived {
                let head_length = if is_dense { 4.0 } else { 7.0 };
                line += &arrowhead(from, to, head_length);
            }
            let class = match arrow.ending {
                _ if is_dense => "lane__arrow lane__arrow--fine",
                Ending::Flying => "lane__arrow lane__arrow--flying",
                _ if arrow.is_deciding => "lane__arrow lane__arrow--deciding",
                _ => "lane__arrow",
            };
            match paths.iter_mut().find(|(look, _)| is_dense && *look == (class, arrow.tint)) {
                Some((_, data)) => *data += &line,
                None => paths.push(((class, arrow.tint), line)),
            }
        }
        if arrow.is_lost()
            && !words.text_boxes.iter().any(|(text_box, _)| contains_point(grown(*text_box, CROSS_CLEARANCE), to))
        {
            let half_size = if arrow.is_periodic || is_dense { 2.5 } else { 4.5 };
            crosses += &cross(to, half_size);
        }
    }
    for ((class, tint), data) in paths {
        svg.path(&tinted(class, tint), &data);
    }
    if !crosses.is_empty() {
        svg.path("lane__cross", &crosses);
    }
}

/// Path data for a line with a gap wherever it would cross text, and whether its end is visible.
fn line_avoiding_text(words: &Svg, from: Point, to: Point) -> (String, bool) {
    let (mut line, mut drawn_until) = (String::new(), 0.0);
    while drawn_until < 1.0 {
        let gaps = words.text_boxes.iter();
        let gaps = gaps.filter_map(|(text_box, _)| overlap(grown(*text_box, 1.0), from, to));
        let next = gaps.filter(|(_, leaves)| *leaves > drawn_until).min_by(|(a, _), (b, _)| a.total_cmp(b));
        let (enters, leaves) = next.unwrap_or((1.0, 1.0));
        if enters > drawn_until {
            line += &segment(from.toward(to, drawn_until), from.toward(to, enters));
        }
        if next.is_none() {
            return (line, true);
        }
        drawn_until = leaves;
    }
    (line, false)
}

/// Whether a line passes through an area.
pub(super) fn passes(area: Area, from: Point, to: Point) -> bool {
    overlap(area, from, to).is_some()
}

/// Where a line enters an area and leaves it, as fractions of its length. The line is clipped on each axis in turn;
/// the 1e-9 avoids a division by zero if it is horizontal or vertical.
fn overlap(area: Area, from: Point, to: Point) -> Option<(f64, f64)> {
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    for (start, end, middle, half) in
        [(from.x, to.x, area.at.x, area.size.x / 2.0), (from.y, to.y, area.at.y, area.size.y / 2.0)]
    {
        let [one, other] = [middle - half, middle + half].map(|edge| (edge - start) / (end - start + 1e-9));
        (enters, leaves) = (enters.max(one.min(other)), leaves.min(one.max(other)));
    }
    (enters < leaves).then_some((enters, leaves))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arrow_has_a_gap_where_it_meets_words() {
        let (mut words, from) = (Svg::default(), at(0.0, 0.0));
        assert_eq!(line_avoiding_text(&words, from, at(100.0, 0.0)), (segment(from, at(100.0, 0.0)), true));
        words.centred("", at(50.0, 0.0), Font::bold(14.0), "Yes");
        let half = words.text_boxes[0].0.size.x / 2.0 + 1.0;
        let before = segment(from, at(50.0 - half, 0.0));
        let after = segment(at(50.0 + half, 0.0), at(100.0, 0.0));
        assert_eq!(line_avoiding_text(&words, from, at(100.0, 0.0)), (before.clone() + &after, true));
        assert_eq!(line_avoiding_text(&words, from, at(50.0, 0.0)), (before, false));
    }
}
