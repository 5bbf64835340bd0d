//! The ways that the messages of a card took, and what became of them.

use super::layout::Layout;
use super::room::Target;
use super::staging::{Card, Ending, Staging, Trail};
use super::svg::{Font, Svg, at, cross, curve, head, segment, tinted};
use super::traffic::Traffic;
use crate::scene::{Area, Subject, Way};
use engine::i18n::Lang;
use engine::internal::words::loss_words;
use engine::sim::{LossReason, RecordId};
use std::rc::Rc;

/// A card with at most so many trails labels each of them.
const REPEATS_MAX: usize = 3;

/// On a shorter arrow a label and its number would cover the arrow, and those beside it.
const ROOMY_PX: f64 = 190.0;

/// Moves the number of a sentence from a short arrow to the longest of its messages that says the same.
pub(super) fn choose_labels(card: &Card, layout: &Layout) -> Card {
    let mut card = card.clone();
    let trail = |sent: &RecordId| card.trails.iter().find(|trail| trail.sent == *sent);
    let length = |trail: &Trail| {
        let way = layout.lane(trail.from, trail.to);
        way.from.distance(way.to)
    };
    for pin in &mut card.pins {
        let Some(Subject::Messages(all)) = pin else { continue };
        let Some(first) = all.first().and_then(trail).filter(|it| length(it) < ROOMY_PX) else { continue };
        let mut best = (0, length(first) * 1.25);
        for (place, other) in all.iter().enumerate().filter_map(|(place, sent)| Some((place, trail(sent)?))) {
            if (&other.capsule, other.ending) == (&first.capsule, first.ending) && length(other) > best.1 {
                best = (place, length(other));
            }
        }
        all.swap(0, best.0);
    }
    card
}

impl Traffic<'_> {
    /// Draws the trails. Gives their lines, and writes their labels on `notes`.
    pub fn trails(&mut self, staging: &Staging, notes: &mut Svg) -> Rc<str> {
        let mut lines = Svg::default();
        let ended = || self.card.trails.iter().filter(|trail| trail.ending != Ending::Flying);
        // On the way to a card, a message in flight rides its own arrow.
        for trail in self.card.trails.iter().filter(|trail| trail.ending != Ending::Flying || self.card.dims()) {
            self.line(trail, self.way_of(trail, staging), &mut lines, notes);
        }
        for leads in [true, false] {
            for trail in ended() {
                if self.leads(trail) == leads {
                    self.label(trail, self.way_of(trail, staging), &mut lines, notes);
                }
            }
        }
        for trail in ended() {
            self.reason(trail, self.way_of(trail, staging), notes);
        }
        lines.text.into()
    }

    /// The way of a trail, and how far along it the trail ends.
    fn way_of(&self, trail: &Trail, staging: &Staging) -> (Way, f64) {
        let way = self.layout.lane(trail.from, trail.to);
        let air = f64::min(12.0 / way.from.distance(way.to).max(1.0), 0.4);
        match trail.ending {
            Ending::Lost(_, LossReason::Cut) => {
                (way, (staging.rift_on((trail.from, trail.to), way).unwrap_or(0.5) - air).max(0.05))
            }
            Ending::Lost(ppm, _) => (way, (f64::from(ppm) / 1e6).max(0.6).min(1.0 - air)),
            _ => (way, 1.0),
        }
    }

    fn line(&mut self, trail: &Trail, (way, end): (Way, f64), lines: &mut Svg, notes: &mut Svg) {
        let class = if trail.ending == Ending::Flying { "trail trail--ahead" } else { "trail" };
        lines.open(&tinted(class, trail.glyph.tint));
        lines.path("trail__line", &curve(way.piece(0.0, end * 0.98)));
        if let Ending::Lost(..) = trail.ending {
            notes.path("trail__cross", &cross(way.at(end), 8.0));
            let size = at(18.0, 18.0);
            self.room.taken.push(Area { at: way.at(end), size });
        } else {
            lines.path("trail__head", &head(way.at(0.94), way.to, 12.0));
            let tip = Area { at: way.at(1.0 - 7.0 / way.from.distance(way.to).max(14.0)), size: at(16.0, 16.0) };
            self.room.taken.push(tip);
            self.room.tips.push(tip);
        }
        lines.close();
    }

    /// Whether a message is the first of a pin, or says what no pinned or earlier one does. Its words must be seen.
    pub(super) fn leads(&self, trail: &Trail) -> bool {
        let says = |other: &&Trail| (&other.capsule, &other.glyph) == (&trail.capsule, &trail.glyph);
        let first = self.card.trails.iter().filter(says).min_by_key(|it| !self.card.is_pinned(it.sent));
        first.is_some_and(|first| first.sent == trail.sent) || self.card.is_pinned(trail.sent)
    }

    /// Among many trails, one label stands for all that say the same.
    pub(super) fn has_words(&self, trail: &Trail) -> bool {
        self.card.trails.len() <= REPEATS_MAX || self.leads(trail)
    }

    fn label(&mut self, trail: &Trail, (way, end): (Way, f64), lines: &mut Svg, notes: &mut Svg) {
        let look = self.look(&trail.glyph, trail.capsule.as_ref(), way, true);
        let (size, middle) = (look.size(), way.at(end / 2.0));
        let on_it =
            self.has_words(trail).then(|| self.room.along(way, (end / 2.0, end), size)).flatten().map(|(_, at)| at);
        let beside = || self.leads(trail).then(|| self.room.near(middle, size))?;
        let Some(place) = on_it.or_else(beside) else {
            // A pin can still point at the end of its way.
            self.room.targets.push((Target::Message(trail.sent), Area { at: way.at(end), size: at(18.0, 18.0) }));
            return;
        };
        if on_it.is_none() {
            lines.path(&tinted("trail__leader", trail.glyph.tint), &segment(middle, place));
        }
        notes.open(&look.kind_class("trail__label"));
        look.draw(notes, place);
        notes.close();
        let area = Area { at: place, size };
        self.room.taken.push(area);
        self.room.targets.push((Target::Message(trail.sent), area));
        self.room.read(notes);
    }

    /// Says beside its cross why a message was lost.
    fn reason(&mut self, trail: &Trail, (way, end): (Way, f64), notes: &mut Svg) {
        let Ending::Lost(_, reason) = trail.ending else {
            return;
        };
        let (font, words) = (Font::bold(self.layout.letters), lost_words(reason, self.showing.lang));
        let size = at(font.width(words), font.size);
        let place = self.room.near(way.at(end / 2.0).toward(way.at(end), 1.1), size).filter(|_| self.leads(trail));
        if let Some(place) = place.filter(|place| place.distance(way.at(end)) < size.x / 2.0 + 40.0) {
            notes.centred("message__why", place, font, words);
            self.room.read(notes);
        }
    }
}

fn lost_words(reason: LossReason, lang: Lang) -> &'static str {
    match reason {
        LossReason::Dropped | LossReason::Chance => lang.pick("lost", "丢失"),
        _ => loss_words(reason, lang),
    }
}
