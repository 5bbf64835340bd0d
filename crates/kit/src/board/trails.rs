//! Draws trails: the paths of the messages that a story's card is about. A trail is a labelled line that ends in an
//! arrowhead, or in a cross with a reason if the message was lost.
//!
//! A position on a path (`Way`) is a fraction, from 0 at the sender to 1 at the receiver. `end` is the fraction at which
//! a trail stops. Lengths are in pixels.

use super::layout::Layout;
use super::room::Target;
use super::staging::{Card, Ending, Staging, Trail};
use super::svg::{Font, Svg, arrowhead, at, cross, curve, segment, tinted};
use super::traffic::Traffic;
use crate::scene::{Area, Subject, Way};
use engine::i18n::Lang;
use engine::internal::words::loss_words;
use engine::sim::{LossReason, RecordId};
use std::rc::Rc;

/// With up to this many trails, each gets a label, even if the labels are equal.
const REPEATS_MAX: usize = 3;

/// An arrow shorter than this would be hidden by its label and pin.
const SHORT_ARROW_PX: f64 = 190.0;

const LONGER_FACTOR: f64 = 1.25;
/// How far a cross stays from the cut or the receiver: in pixels, and at most as a fraction of the path.
const CROSS_MARGIN: f64 = 12.0;
const CROSS_MARGIN_FRACTION_MAX: f64 = 0.4;
/// The shortest trail of a message that a cut stopped, and of one that was lost otherwise.
const CUT_END_MIN: f64 = 0.05;
const LOST_END_MIN: f64 = 0.6;
/// A line stops just short of its end, so that it does not stick out of the arrowhead.
const LINE_SHARE: f64 = 0.98;
const CROSS_RADIUS: f64 = 8.0;
const ARROWHEAD_LENGTH: f64 = 12.0;
/// An arrowhead takes its direction from this fraction of its path, which may be curved.
const NEAR_END: f64 = 0.94;
/// The sides of the squares that are reserved for a cross and for an arrowhead.
const CROSS_BOX: f64 = 18.0;
const ARROWHEAD_BOX: f64 = 16.0;
/// How far before the end of the path the centre of an arrowhead's square is.
const ARROWHEAD_SETBACK: f64 = 7.0;
/// The reason for a loss is left out if it would be further than this from its cross.
const REASON_GAP_MAX: f64 = 40.0;

/// A pin goes on the first message of its subject. If that message's arrow is short, this swaps in the longest one with
/// the same label and outcome, provided it is over 25 % longer.
pub(super) fn choose_labels(card: &Card, layout: &Layout) -> Card {
    let mut card = card.clone();
    let trail = |sent: &RecordId| card.trails.iter().find(|trail| trail.sent == *sent);
    let length = |trail: &Trail| {
        let way = layout.lane(trail.from, trail.to);
        way.from.distance(way.to)
    };
    for pin in &mut card.pins {
        let Some(Subject::Messages(messages)) = pin else { continue };
        let Some(first) = messages.first().and_then(trail).filter(|it| length(it) < SHORT_ARROW_PX) else { continue };
        let (mut best_index, mut length_to_beat) = (0, length(first) * LONGER_FACTOR);
        for (index, other) in messages.iter().enumerate().filter_map(|(index, sent)| Some((index, trail(sent)?))) {
            if (&other.capsule, other.ending) == (&first.capsule, first.ending) && length(other) > length_to_beat {
                (best_index, length_to_beat) = (index, length(other));
            }
        }
        messages.swap(0, best_index);
    }
    card
}

impl Traffic<'_> {
    /// Returns the SVG of the trails' lines, and writes their labels into `overlay`.
    pub fn trails(&mut self, staging: &Staging, overlay: &mut Svg) -> Rc<str> {
        let mut lines = Svg::default();
        let ended = || self.card.trails.iter().filter(|trail| trail.ending != Ending::Flying);
        // Until the run reaches the card, `flights.rs` draws the arrows of messages in flight.
        for trail in self.card.trails.iter().filter(|trail| trail.ending != Ending::Flying || self.card.dims_others()) {
            self.draw_line(trail, self.path_and_end(trail, staging), &mut lines, overlay);
        }
        // Required labels choose their positions first.
        for must_have_label in [true, false] {
            for trail in ended() {
                if self.must_have_label(trail) == must_have_label {
                    self.draw_label(trail, self.path_and_end(trail, staging), &mut lines, overlay);
                }
            }
        }
        for trail in ended() {
            self.draw_loss_reason(trail, self.path_and_end(trail, staging), overlay);
        }
        lines.text.into()
    }

    /// A trail's full path, and the fraction of it at which the trail ends.
    fn path_and_end(&self, trail: &Trail, staging: &Staging) -> (Way, f64) {
        let way = self.layout.lane(trail.from, trail.to);
        let margin = f64::min(CROSS_MARGIN / way.from.distance(way.to).max(1.0), CROSS_MARGIN_FRACTION_MAX);
        match trail.ending {
            Ending::Lost(_, LossReason::Cut) => {
                // The cut is at a partition's wall, or else in the middle of the link.
                let cut = staging.wall_crossing((trail.from, trail.to), way).unwrap_or(0.5);
                (way, (cut - margin).max(CUT_END_MIN))
            }
            Ending::Lost(ppm, _) => (way, (f64::from(ppm) / 1e6).max(LOST_END_MIN).min(1.0 - margin)),
            _ => (way, 1.0),
        }
    }

    fn draw_line(&mut self, trail: &Trail, (way, end): (Way, f64), lines: &mut Svg, overlay: &mut Svg) {
        let class = if trail.ending == Ending::Flying { "trail trail--ahead" } else { "trail" };
        lines.open(&tinted(class, trail.glyph.tint));
        lines.path("trail__line", &curve(way.piece(0.0, end * LINE_SHARE)));
        if let Ending::Lost(..) = trail.ending {
            overlay.path("trail__cross", &cross(way.at(end), CROSS_RADIUS));
            let size = at(CROSS_BOX, CROSS_BOX);
            self.room.taken.push(Area { at: way.at(end), size });
        } else {
            lines.path("trail__head", &arrowhead(way.at(NEAR_END), way.to, ARROWHEAD_LENGTH));
            let length = way.from.distance(way.to).max(2.0 * ARROWHEAD_SETBACK);
            let tip = Area { at: way.at(1.0 - ARROWHEAD_SETBACK / length), size: at(ARROWHEAD_BOX, ARROWHEAD_BOX) };
            self.room.taken.push(tip);
            self.room.tips.push(tip);
        }
        lines.close();
    }

    /// Whether a trail has a pin, or is the one that represents all trails with its label.
    pub(super) fn must_have_label(&self, trail: &Trail) -> bool {
        let has_same_label = |other: &&Trail| (&other.capsule, &other.glyph) == (&trail.capsule, &trail.glyph);
        // The first pinned trail represents them, or the first of all if none is pinned.
        let first = self.card.trails.iter().filter(has_same_label).min_by_key(|it| !self.card.is_pinned(it.sent));
        first.is_some_and(|first| first.sent == trail.sent) || self.card.is_pinned(trail.sent)
    }

    /// Whether a trail gets a label if there is room.
    pub(super) fn has_words(&self, trail: &Trail) -> bool {
        self.card.trails.len() <= REPEATS_MAX || self.must_have_label(trail)
    }

    fn draw_label(&mut self, trail: &Trail, (way, end): (Way, f64), lines: &mut Svg, overlay: &mut Svg) {
        let has_label = true;
        let look = self.look(&trail.glyph, trail.capsule.as_ref(), way, has_label);
        let (size, middle) = (look.size(), way.at(end / 2.0));
        let on_path = self
            .has_words(trail)
            .then(|| self.room.free_along(way, (end / 2.0, end), size))
            .flatten()
            .map(|(_, at)| at);
        let off_path = || self.must_have_label(trail).then(|| self.room.nearest_free(middle, size))?;
        let Some(position) = on_path.or_else(off_path) else {
            // A pin can still point at the end of its way.
            self.room
                .targets
                .push((Target::Message(trail.sent), Area { at: way.at(end), size: at(CROSS_BOX, CROSS_BOX) }));
            return;
        };
        if on_path.is_none() {
            lines.path(&tinted("trail__leader", trail.glyph.tint), &segment(middle, position));
        }
        overlay.open(&look.kind_class("trail__label"));
        look.draw(overlay, position);
        overlay.close();
        let area = Area { at: position, size };
        self.room.taken.push(area);
        self.room.targets.push((Target::Message(trail.sent), area));
        self.room.record_text(overlay);
    }

    /// Says beside its cross why a message was lost.
    fn draw_loss_reason(&mut self, trail: &Trail, (way, end): (Way, f64), overlay: &mut Svg) {
        let Ending::Lost(_, reason) = trail.ending else {
            return;
        };
        let (font, words) = (Font::bold(self.layout.font_size), lost_words(reason, self.showing.lang));
        let size = at(font.width(words), font.size);
        let just_past_cross = way.at(end / 2.0).toward(way.at(end), 1.1);
        let position = self.room.nearest_free(just_past_cross, size).filter(|_| self.must_have_label(trail));
        if let Some(position) =
            position.filter(|position| position.distance(way.at(end)) < size.x / 2.0 + REASON_GAP_MAX)
        {
            overlay.centred("message__why", position, font, words);
            self.room.record_text(overlay);
        }
    }
}

fn lost_words(reason: LossReason, lang: Lang) -> &'static str {
    match reason {
        LossReason::Dropped | LossReason::Chance => lang.pick("lost", "丢失"),
        _ => loss_words(reason, lang),
    }
}
