//! Places messages while the run is paused. They move a little from their true positions so that they do not overlap,
//! and more of them get a label.
//!
//! Messages choose in order of importance. One whose label fits nowhere is drawn without it. The result is stored in
//! each sprite's `rest`, as (progress, position).
//!
//! A *sprite* is a message as it is drawn, and its *progress* is the fraction of its path that lies behind it. A *trail*
//! is the highlighted path of a message that the story's card is about. A *required* label is placed early, and may
//! leave its path to find room.

use super::capsule::Face;
use super::labelling::Candidate;
use super::room::{Occupancy, Target};
use super::staging::{Staging, Trail};
use super::svg::{Svg, contains_point, grown};
use super::traffic::{Sprite, Traffic};
use crate::scene::{Area, Capsule, SceneMessage};
use engine::sim::MessageId;

/// With more messages than this, only the important ones search for a free position.
const PLACED_MAX: usize = 30;

/// How many messages get a label while the reader is choosing one to intercept.
const CATCHABLE_MAX: usize = 12;
/// When a story stops at a card, a message is drawn at least this far along its path. Otherwise the messages of a
/// broadcast would all lie on their sender.
const PROGRESS_MIN: f64 = 0.35;
/// The extra progress of a message that another one follows on the same path.
const LEAD_PROGRESS: f64 = 0.35;

/// The order in which messages choose their positions.
#[derive(Copy, Clone, PartialEq)]
enum Priority {
    HasTrail,
    RequiredLabel,
    Other,
}

/// The progress at which a message will stop: 1, unless it is stopped on the way.
fn final_progress(message: &SceneMessage) -> f64 {
    f64::from(message.leg.until_ppm) / 1e6
}

/// The least progress at which `message` is drawn at a card. Of two messages on one path, the first to arrive is ahead.
fn least_progress(message: &SceneMessage, messages: &[SceneMessage]) -> f64 {
    let follows = |other: &SceneMessage| {
        (other.from, other.to) == (message.from, message.to)
            && (other.leg.until_at, other.id) > (message.leg.until_at, message.id)
    };
    if messages.iter().any(follows) { PROGRESS_MIN + LEAD_PROGRESS } else { PROGRESS_MIN }
}

/// Adds more messages to `labelled`. Returns those whose label is required.
pub(super) fn add_labels(candidates: &[Candidate], staging: &Staging, labelled: &mut Vec<MessageId>) -> Vec<MessageId> {
    let mut required_labels = label_each_kind(candidates, labelled);
    // Messages that the reader could intercept need labels; periodic ones only if there are no others.
    let catchable = || candidates.iter().filter(|it| staging.is_catching && it.message.lost.is_none());
    let all_are_periodic = catchable().all(|it| it.is_periodic);
    let wanted = catchable().filter(|it| all_are_periodic || !it.is_periodic);
    let wanted: Vec<MessageId> = wanted.take(CATCHABLE_MAX).map(|it| it.message.id).collect();
    labelled.extend(&wanted);
    required_labels.extend(wanted);
    required_labels
}

/// Labels each non-periodic message that repeats no other, and the first message of each kind. Returns those first
/// messages. Messages that already have a label are considered first.
fn label_each_kind(candidates: &[Candidate], labelled: &mut Vec<MessageId>) -> Vec<MessageId> {
    let (mut chosen, mut required_labels) = (Vec::<&Candidate>::new(), Vec::new());
    for had_label in [true, false] {
        for candidate in candidates.iter().filter(|it| it.message.lost.is_none()) {
            let (id, glyph) = (candidate.message.id, &candidate.message.glyph);
            let is_first_of_kind = !chosen.iter().any(|other| match candidate.is_periodic {
                true => other.message.glyph == *glyph,
                false => other.is_like(candidate),
            });
            let is_distinct = !candidate.is_periodic
                && !candidate.is_one_of_many(candidates)
                && !chosen.iter().any(|other| other.repeats(candidate));
            let is_in_this_pass = labelled.contains(&id) == had_label;
            if is_in_this_pass && (had_label || is_first_of_kind || is_distinct) {
                required_labels.extend(is_first_of_kind.then_some(id));
                chosen.push(candidate);
            }
        }
    }
    labelled.extend(chosen.iter().map(|candidate| candidate.message.id));
    required_labels
}

/// Moves each message that lies under a callout to the nearest free position.
pub(super) fn leave_callouts(room: &mut Occupancy, sprites: &mut [Sprite]) {
    for sprite in sprites {
        let Some((progress, at)) = sprite.rest else { continue };
        let size = sprite.look.size_at_rest();
        let is_covered = room.callouts.iter().any(|callout| callout.meets(&Area { at, size }));
        if is_covered && let Some(free) = room.nearest_free(at, size) {
            sprite.rest = Some((progress, free));
            room.taken.push(Area { at: free, size });
        }
    }
}

impl Traffic<'_> {
    /// Places the messages, in one pass for each [`Priority`].
    pub(super) fn place_while_paused(
        &mut self,
        (messages, capsules): (&[SceneMessage], &[Option<Capsule>]),
        required_labels: &[MessageId],
        staging: &Staging,
        sprites: &mut [Sprite],
    ) {
        let card = self.card;
        let trail = |message: &SceneMessage| card.trails.iter().find(|trail| trail.id == message.id);
        for pass in [Priority::HasTrail, Priority::RequiredLabel, Priority::Other] {
            for ((message, sprite), capsule) in messages.iter().zip(&mut *sprites).zip(capsules) {
                let (trail, must_have_label) = (trail(message), required_labels.contains(&message.id));
                let priority = match trail {
                    Some(_) => Priority::HasTrail,
                    None if must_have_label => Priority::RequiredLabel,
                    None => Priority::Other,
                };
                if priority == pass && (pass != Priority::Other || messages.len() <= PLACED_MAX) {
                    let must_have_label = must_have_label || trail.is_some_and(|trail| self.must_have_label(trail));
                    let unlabelled_face = self.unlabelled_face(message, capsule.as_ref(), staging);
                    if trail.is_some_and(|trail| !self.has_words(trail)) {
                        // Its trail already shows this message, so a dot is enough.
                        sprite.look.face = Face::Dot;
                    }
                    let progress_min = least_progress(message, messages);
                    // Where a list below the stage names the messages, staying on the arrow matters more than a label.
                    if staging.has_list && trail.is_none() {
                        self.place_on_arrow(message, unlabelled_face, sprite);
                    } else {
                        self.place_near_path(message, (unlabelled_face, must_have_label, progress_min), sprite);
                    }
                    self.reserve_area(trail, sprite);
                }
            }
        }
        // A message that found no free position loses its label, and only moves off any text.
        for ((message, sprite), capsule) in messages.iter().zip(sprites).zip(capsules) {
            if sprite.rest.is_none() {
                if sprite.look.has_words() {
                    sprite.look.face = self.unlabelled_face(message, capsule.as_ref(), staging);
                }
                let fraction = Sprite::progress(message, self.showing.now);
                let place = self.room.nearest_off_text(message.way.at(fraction), sprite.look.size_at_rest());
                sprite.rest = place.map(|at| (fraction, at));
            }
        }
    }

    /// Finds a free position along the message's path, or anywhere nearby for a required label. If there is none, it
    /// tries again without the label.
    fn place_near_path(
        &mut self,
        message: &SceneMessage,
        (unlabelled_face, must_have_label, progress_min): (Face, bool, f64),
        sprite: &mut Sprite,
    ) {
        let progress_max = final_progress(message);
        let progress_min = if self.card.is_reached { progress_min.min(progress_max) } else { 0.0 };
        let progress = Sprite::progress(message, self.showing.now).max(progress_min);
        let (way, look) = (message.way, &mut sprite.look);
        let on_path = |size| self.room.free_along(way, (progress, progress_max), size);
        let off_path = |size| Some((progress, self.room.nearest_free(way.at(progress), size)?));
        sprite.rest = on_path(look.size_at_rest());
        if sprite.rest.is_none() && must_have_label {
            sprite.rest = off_path(look.size_at_rest());
        }
        if sprite.rest.is_none() {
            look.face = unlabelled_face;
            sprite.rest = on_path(look.size_at_rest());
        }
        // A lost message stays on its path, or it might appear beyond the cut that stopped it.
        if sprite.rest.is_none() && message.lost.is_none() {
            sprite.rest = off_path(look.size_at_rest());
        }
    }

    /// Finds a free position at which the message touches its arrow, dropping its label if necessary.
    fn place_on_arrow(&self, message: &SceneMessage, unlabelled_face: Face, sprite: &mut Sprite) {
        let (progress, progress_max) = (Sprite::progress(message, self.showing.now), final_progress(message));
        let way = sprite.lane.piece(sprite.span.0, sprite.span.1);
        let place = |size| {
            let found = self.room.free_along(way, (progress, progress_max), size);
            found.filter(|&(fraction, at)| contains_point(grown(Area { at, size }, 1.0), way.at(fraction)))
        };
        sprite.rest = place(sprite.look.size_at_rest());
        if sprite.rest.is_none() {
            sprite.look.face = unlabelled_face;
            sprite.rest = place(sprite.look.size_at_rest());
        }
    }

    fn reserve_area(&mut self, trail: Option<&Trail>, Sprite { look, rest, .. }: &Sprite) {
        if let Some((_, at)) = *rest {
            let (area, mut svg) = (Area { at, size: look.size_at_rest() }, Svg::default());
            // The drawing is discarded: it only measures the text.
            look.draw(&mut svg, at);
            self.room.record_text(&mut svg);
            self.room.taken.push(area);
            if let (Some(trail), Face::Words(_)) = (trail, &look.face) {
                self.room.targets.push((Target::Message(trail.sent), area));
            }
        }
    }
}
