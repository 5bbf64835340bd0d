//! Draws the history strip, a space-time diagram in which time runs to the right. Each node has a horizontal lane. Its
//! states are coloured bands on that lane, messages are arrows between lanes, and the reader's acts are flags above
//! them.

use super::staging::Ending;
use super::svg::{Font, Svg, area, arrowhead, at, contains_point, cross, grown, segment, tinted, within};
use crate::scene::{Area, Point, Stretch, Tint};
use engine::i18n::Lang;
use engine::sim::Micros;

/// The height of the row of flags, and the minimum height of a lane, in pixels.
const ROW_HEIGHT: f64 = 17.0;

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
        within((self.size.y - self.top()) / ROW_HEIGHT, 2.0, 6.0) as usize
    }

    fn top(&self) -> f64 {
        if self.flags.is_empty() { 0.0 } else { ROW_HEIGHT + 2.0 }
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
                FlagKind::Fault => ("flag flag--fault", font.width(&flag.words) + 10.0),
                FlagKind::Other => ("flag", font.width(&flag.words) + 10.0),
                FlagKind::Pin => ("flag", ROW_HEIGHT),
            };
            let (x, is_pin) = (self.x(flag.at.min(self.now)), flag.kind == FlagKind::Pin);
            let left = f64::min(if is_pin { x - ROW_HEIGHT / 2.0 } else { x }, self.size.x - width);
            let mut candidates = (0..if is_pin { 24 } else { 1 })
                .map(|k| area(left + 5.0 * f64::from(k), ROW_HEIGHT / 2.0, width, ROW_HEIGHT));
            svg.open(class);
            if !is_pin {
                svg.path("", &segment(at(x, 0.0), at(x, self.size.y)));
            }
            if let Some(place) = candidates.find(|place| !taken.iter().any(|other| other.meets(place))) {
                svg.rect("", place, if is_pin { ROW_HEIGHT / 2.0 } else { 3.0 });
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
            words.words("lane__name", at(-plain.width(name) - 8.0, y(lane)), plain, name);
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
            let height =
                if band.kind == BandKind::CutOff { lane_height.min(26.0) } else { (lane_height - 4.0).min(18.0) };
            area(left, y(band.lane), f64::max(right - left, 3.0), height)
        };
        for band in &self.bands {
            let class = match band.kind {
                BandKind::CutOff => "band band--cut".to_owned(),
                BandKind::Paused => "band band--paused".to_owned(),
                BandKind::Down => "band band--down".to_owned(),
                BandKind::State(tint) => tinted("band", tint),
            };
            svg.rect(&class, outline(band), 3.0);
        }
        for (k, band) in self.bands.iter().enumerate().rev() {
            let (bounds, width) = (outline(band), font.width(&band.words) + 8.0);
            let candidates = (0..((bounds.size.x - width) / 12.0 + 1.0) as u32)
                .map(|k| area(bounds.at.x - bounds.size.x / 2.0 + 12.0 * f64::from(k), bounds.at.y, width, 4.0));
            let mut candidates =
                candidates.filter(|place| !self.bands[k + 1..].iter().any(|over| outline(over).meets(place)));
            let is_flagged = |place: &Area| {
                strip
                    .flags
                    .iter()
                    .any(|flag| flag.kind != FlagKind::Pin && (strip.x(flag.at) - place.at.x).abs() < width / 2.0 - 1.0)
            };
            if let Some(place) = candidates.find(|place| !is_flagged(place)) {
                words.centred("band__words", place.at, font, &band.words);
            }
        }
    }

    /// The arrows to draw, each with its start and end point: at most one for every two pixels of width, the latest
    /// first.
    fn arrow_lines(&self, strip: Strip, y: &dyn Fn(usize) -> f64) -> Vec<(&Arrow, Point, Point)> {
        let mut arrow_lines = Vec::new();
        // The losses of periodic messages are counted apart, or they would crowd out the arrows.
        let mut counts = [0.0; 2];
        for arrow in &self.arrows {
            let count = &mut counts[usize::from(arrow.is_periodic)];
            *count += 1.0;
            if *count > strip.size.x / 2.0 {
                continue;
            }
            let from = at(strip.x(arrow.times.0), y(arrow.lanes.0));
            let to = at(strip.x(arrow.times.1), from.y + (y(arrow.lanes.1) - from.y) * f64::from(arrow.end_ppm) / 1e6);
            // One that was sent before the strip begins comes in at its edge.
            let hidden = if from.x < 0.0 { from.x / (from.x - to.x.max(0.0)) } else { 0.0 };
            arrow_lines.push((arrow, from.toward(to, hidden), to));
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
            let size = at(strip.font().width(label) + 4.0, strip.font().size);
            let beside = size.x / 2.0 + 7.0;
            let bounds = area(0.0, (strip.size.y + strip.top()) / 2.0, strip.size.x, strip.size.y - strip.top());
            let is_free = |area: &Area| {
                contains_point(Area { size: at(bounds.size.x - size.x, bounds.size.y - size.y), ..bounds }, area.at)
                    && !words.text_boxes.iter().any(|(text_box, _)| text_box.meets(area))
                    && !arrow_lines.iter().any(|(arrow, from, to)| !arrow.is_periodic && passes(*area, *from, *to))
            };
            let candidates = [
                (beside, 0.0),
                (0.0, -13.0),
                (0.0, 13.0),
                (-beside, 0.0),
                (beside, -11.0),
                (beside, 11.0),
                (-beside, -11.0),
                (-beside, 11.0),
            ];
            if let Some(area) =
                candidates.into_iter().map(|(x, y)| Area { at: at(place.x + x, place.y + y), size }).find(is_free)
            {
                words.centred(class, area.at, strip.font(), label);
                if class == "lane__label" {
                    svg.circle("lane__moment", place, 3.5);
                }
            }
        }
    }
}

fn draw_arrows(strip: Strip, arrow_lines: Vec<(&Arrow, Point, Point)>, svg: &mut Svg, words: &Svg) {
    // Dense arrows get thinner lines, so that they stay distinct.
    let is_dense = arrow_lines.iter().filter(|(arrow, ..)| !arrow.is_periodic).count() as f64 > strip.size.x / 12.0;
    // Dense arrows of one colour share an SVG element, since hundreds are redrawn several times a second.
    let (mut paths, mut crosses) = (Vec::<((&str, Tint), String)>::new(), String::new());
    for (arrow, from, to) in arrow_lines {
        if !arrow.is_periodic {
            let (mut line, is_tip_free) =
                if is_dense { (segment(from, to), true) } else { line_avoiding_text(words, from, to) };
            // A message in flight ends between the lanes, where a head would point at a bystander.
            if is_tip_free && arrow.ending == Ending::Arrived {
                line += &arrowhead(from, to, if is_dense { 4.0 } else { 7.0 });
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
        if arrow.is_lost() && !words.text_boxes.iter().any(|(text_box, _)| contains_point(grown(*text_box, 6.0), to)) {
            crosses += &cross(to, if arrow.is_periodic || is_dense { 2.5 } else { 4.5 });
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
    let (mut line, mut done) = (String::new(), 0.0);
    while done < 1.0 {
        let gaps = words.text_boxes.iter();
        let gaps = gaps.filter_map(|(text_box, _)| overlap(grown(*text_box, 1.0), from, to));
        let next = gaps.filter(|gap| gap.1 > done).min_by(|a, b| a.0.total_cmp(&b.0));
        let (enters, leaves) = next.unwrap_or((1.0, 1.0));
        if enters > done {
            line += &segment(from.toward(to, done), from.toward(to, enters));
        }
        if next.is_none() {
            return (line, true);
        }
        done = leaves;
    }
    (line, false)
}

/// Whether a line passes through an area.
pub(super) fn passes(area: Area, from: Point, to: Point) -> bool {
    overlap(area, from, to).is_some()
}

/// Where a line enters an area and leaves it, as parts of its length.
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
