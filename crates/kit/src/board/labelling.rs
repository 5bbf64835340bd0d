//! Chooses which messages in flight show a label, and how far to the side of its arrow each label travels.
//!
//! Labelling every message would be unreadable. So one message of each kind always gets a label, and others get one
//! only if it overlaps no other label. To find overlaps, the rest of each flight is sampled in time. A message keeps
//! its label until it arrives, so that labels do not flicker.

use super::capsule::heading;
use super::layout::Layout;
use super::room::Occupancy;
use super::svg::grown;
use super::traffic::Sprite;
use crate::scene::{Area, Capsule, Point, SceneMessage, Shape};
use engine::sim::{MessageId, Micros, NodeId};

/// Once this many messages have a label, only required labels are added.
const LABELS_MAX: usize = 8;
/// More like messages than this share the one label that their kind requires.
const OWN_LABELS_MAX: usize = 4;
/// The number of time intervals in which a flight is sampled.
const SAMPLES: u32 = 24;
/// The sideways offsets that are tried. At 0 a label is centred on its arrow, and at ±1 it just touches it.
const SIDES: [f64; 5] = [0.0, 0.5, -0.5, 1.0, -1.0];
/// The cost, for each sample, of overlapping another label, and of covering fixed text or leaving the stage.
const OVERLAP_COST: f64 = 4.0;
const COVERING_COST: f64 = 1.0;

/// The cost of the largest sideways offset.
const SIDE_COST: f64 = 2.0;
/// The width of a label's two ends, which may be round or pointed, and so do not count as touching the arrow.
const ENDS_WIDTH: f64 = 20.0;
/// How many pixels of fixed text a label may cover at no cost.
const TEXT_OVERLAP_MAX: f64 = 2.0;
/// Prevents division by zero.
const DIVISOR_MIN: f64 = 0.01;

/// The shape of clients' messages.
const CLIENT_SHAPE: Shape = Shape::Pill;

/// A message that could get a label.
pub struct Candidate<'a> {
    pub message: &'a SceneMessage,
    pub capsule: Capsule,
    /// Its size with the label.
    pub size: Point,
    pub is_periodic: bool,
    /// Whether it will wait at its end, for a receiver that is paused or slow.
    pub will_wait: bool,
}

/// A message's (id, sender, receiver), and the side of its label if it got one. The id alone is not enough, because a
/// run that is rewound and changed reuses ids.
pub type LabelDecision = ((MessageId, NodeId, NodeId), Option<f64>);

/// A candidate's label, on one of the [`SIDES`].
#[derive(Copy, Clone)]
struct Label<'a> {
    candidate: &'a Candidate<'a>,
    side: f64,
}

impl Candidate<'_> {
    fn key(&self) -> (MessageId, NodeId, NodeId) {
        (self.message.id, self.message.from, self.message.to)
    }

    /// Whether both have the same sender and the same label.
    pub fn repeats(&self, other: &Self) -> bool {
        self.message.from == other.message.from && self.capsule == other.capsule
    }

    fn is_broadcast_with(&self, other: &Self) -> bool {
        self.repeats(other) && self.message.leg.from_at == other.message.leg.from_at
    }

    /// Whether one label can stand for both messages. Numbers are ignored, so "vote 3" is like "vote 4". The messages
    /// of clients must match exactly.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let (one, two) = (self.message, other.message);
        let is_not_digit = |byte: &u8| !byte.is_ascii_digit();
        let says_same = match one.glyph.shape {
            CLIENT_SHAPE => self.capsule == other.capsule && (one.from == two.from || one.to == two.to),
            _ => self.capsule.verb.bytes().filter(is_not_digit).eq(other.capsule.verb.bytes().filter(is_not_digit)),
        };
        says_same && one.glyph == two.glyph && one.lost.is_some() == two.lost.is_some()
    }

    /// Whether so many messages are like it that they share one label.
    pub(crate) fn is_one_of_many(&self, all: &[Candidate]) -> bool {
        all.iter().filter(|other| self.is_like(other)).count() > OWN_LABELS_MAX
    }

    /// Whether it stays on the stage after it has stopped moving.
    fn stays(&self) -> bool {
        self.will_wait || self.message.lost.is_some() || self.message.held
    }
}

impl Label<'_> {
    /// How far to the right of its arrow it is.
    fn offset(self) -> f64 {
        let (toward, size) = (heading(self.candidate.message.way), self.candidate.size);
        // The label's extent at right angles to the arrow is limited by either its width or its height.
        let extent_by_width = (size.x - ENDS_WIDTH) / toward.y.abs().max(DIVISOR_MIN);
        let extent_by_height = size.y / toward.x.abs().max(DIVISOR_MIN);
        self.side * f64::min(extent_by_width, extent_by_height) / 2.0
    }

    fn area(self, time: Micros) -> Area {
        let message = self.candidate.message;
        Area { at: message.way.beside(self.offset()).at(Sprite::progress(message, time)), size: self.candidate.size }
    }

    /// Returns the number of samples from `now` on in which it overlaps one of `others`, and its total cost.
    fn cost(self, others: &[Label], room: &Occupancy, now: Micros) -> (u32, f64) {
        let stop_time = |label: &Label| label.candidate.message.leg.until_at;
        // A label that stays on the stage can be overlapped until the last of the others has stopped.
        let until = others.iter().filter(|_| self.candidate.stays()).map(stop_time).fold(stop_time(&self), Micros::max);
        let (mut overlaps, mut cost) = (0, SIDE_COST * self.side.abs());
        for sample in 0..=SAMPLES {
            let time = now + Micros((until - now).0 / u64::from(SAMPLES) * u64::from(sample));
            let area = self.area(time);
            let is_overlapping =
                |other: &Label| (time <= stop_time(other) || other.candidate.stays()) && other.area(time).meets(&area);
            overlaps += u32::from(others.iter().any(is_overlapping));
            if room.covers_text(grown(area, -TEXT_OVERLAP_MAX)) || !room.is_on_stage(area) {
                cost += COVERING_COST;
            }
        }
        (overlaps, cost + OVERLAP_COST * f64::from(overlaps))
    }
}

/// The cheapest label for any one message of `group`, and whether it avoids all `others`. The message with the most
/// flight time left is preferred, because on its arrival another message has to be labelled.
fn best<'a>(group: &[&'a Candidate<'a>], others: &[Label], room: &Occupancy, now: Micros) -> Option<(Label<'a>, bool)> {
    // The extra microsecond keeps `longest_us` above zero.
    let remaining_us = |candidate: &Candidate| (candidate.message.leg.until_at - now).0 as f64 + 1.0;
    let longest_us = group.iter().map(|candidate| remaining_us(candidate)).fold(0.0, f64::max);
    let (mut best, mut lowest_cost) = (None, f64::MAX);
    for candidate in group {
        for side in SIDES {
            let label = Label { candidate, side };
            let (overlaps, cost) = label.cost(others, room, now);
            let early_arrival_cost = f64::from(SAMPLES) * (1.0 - remaining_us(candidate) / longest_us);
            let cost = cost + early_arrival_cost;
            if cost < lowest_cost {
                (best, lowest_cost) = (Some((label, overlaps == 0)), cost);
            }
        }
    }
    best
}

impl Layout {
    /// Returns the messages that get a label, each with its sideways offset in pixels. The first pass adds the required
    /// labels, one for each kind. The second adds optional ones: one for each new broadcast, and each new client
    /// message.
    pub(super) fn labelled(&self, candidates: &[Candidate], room: &Occupancy, now: Micros) -> Vec<(MessageId, f64)> {
        let mut decided = self.labels.borrow_mut();
        // `None` for a new message, and `Some(None)` for a message that was left without a label.
        let earlier_decision =
            |candidate: &Candidate| decided.iter().find(|(key, _)| *key == candidate.key()).map(|(_, side)| *side);
        let mut labels: Vec<Label> = candidates
            .iter()
            .filter_map(|candidate| Some(Label { candidate, side: earlier_decision(candidate).flatten()? }))
            .collect();
        for is_required in [true, false] {
            for candidate in candidates.iter().filter(|it| !it.is_periodic) {
                // Whether a label on `other` would make a label on `candidate` unnecessary in this pass.
                let shares_label = |other: &Candidate| match candidate.message.glyph.shape {
                    _ if is_required => candidate.is_like(other),
                    CLIENT_SHAPE => candidate.key() == other.key(),
                    _ => candidate.is_broadcast_with(other),
                };
                let is_eligible = match is_required {
                    true => candidate.message.lost.is_none(),
                    false => {
                        earlier_decision(candidate).is_none()
                            && labels.len() < LABELS_MAX
                            && !candidate.is_one_of_many(candidates)
                    }
                };
                if is_eligible && !labels.iter().any(|label| shares_label(label.candidate)) {
                    let group: Vec<_> = candidates.iter().filter(|it| !it.is_periodic && shares_label(it)).collect();
                    let found = best(&group, &labels, room, now).filter(|(_, is_clear)| is_required || *is_clear);
                    labels.extend(found.map(|(label, _)| label));
                }
            }
        }
        let side = |candidate: &Candidate| {
            labels.iter().find(|label| label.candidate.key() == candidate.key()).map(|label| label.side)
        };
        *decided = candidates.iter().map(|candidate| (candidate.key(), side(candidate))).collect();
        labels.iter().map(|label| (label.candidate.message.id, label.offset())).collect()
    }
}
