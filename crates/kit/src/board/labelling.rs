//! Which messages in flight have words, and how far beside its arrow each is drawn. A message keeps its words to the end
//! of its way. It gains them on the way only if its kind would otherwise have none.

use super::capsule::heading;
use super::layout::Layout;
use super::room::Room;
use super::svg::grown;
use super::traffic::Courier;
use crate::scene::{Area, Capsule, Point, SceneMessage, Shape};
use engine::sim::{MessageId, Micros, NodeId};

/// While so many messages have words, another gets them only if it must.
const LABELS_MAX: usize = 8;
/// A way is looked at in so many moments.
const LOOKS: u32 = 24;
/// Where a label can be, across its arrow: at 1 it only just touches the arrow.
const SIDES: [f64; 5] = [0.0, 0.5, -0.5, 1.0, -1.0];
/// What it costs to meet another label, and to cover the stage's own words, in one moment.
const MEETING_COST: f64 = 4.0;
const COVERING_COST: f64 = 1.0;

/// A message that could have words.
pub struct Candidate<'a> {
    pub message: &'a SceneMessage,
    pub capsule: Capsule,
    /// The room that it takes with its words.
    pub size: Point,
    pub is_periodic: bool,
    /// Whether it will wait at its end, for a receiver that is paused or slow.
    pub will_wait: bool,
}

/// A message that has been seen, and the side of its label if it has one. Branches use the same numbers for other messages.
pub type Decided = ((MessageId, NodeId, NodeId), Option<f64>);

/// A candidate with words, on one of the [`SIDES`].
#[derive(Copy, Clone)]
struct Label<'a> {
    of: &'a Candidate<'a>,
    side: f64,
}

impl Candidate<'_> {
    fn key(&self) -> (MessageId, NodeId, NodeId) {
        (self.message.id, self.message.from, self.message.to)
    }

    /// Whether both have one sender, and the same words.
    pub fn repeats(&self, other: &Self) -> bool {
        self.message.from == other.message.from && self.capsule == other.capsule
    }

    fn is_broadcast_with(&self, other: &Self) -> bool {
        self.repeats(other) && self.message.leg.from_at == other.message.leg.from_at
    }

    /// Whether the words of one tell what the other is. What a client asks or is told must agree in every detail.
    pub fn is_like(&self, other: &Self) -> bool {
        let (one, two) = (self.message, other.message);
        let is_letter = |byte: &u8| !byte.is_ascii_digit();
        let says_same = match one.glyph.shape {
            Shape::Pill => self.capsule == other.capsule && (one.from == two.from || one.to == two.to),
            _ => self.capsule.verb.bytes().filter(is_letter).eq(other.capsule.verb.bytes().filter(is_letter)),
        };
        says_same && one.glyph == two.glyph && one.lost.is_some() == two.lost.is_some()
    }

    /// Whether it stays where it is after the end of its leg.
    fn stays(&self) -> bool {
        self.will_wait || self.message.lost.is_some() || self.message.held
    }
}

impl Label<'_> {
    /// How far to the right of its arrow it is.
    fn offset(self) -> f64 {
        let (toward, size) = (heading(self.of.message.way), self.of.size);
        self.side * f64::min((size.x - 20.0) / toward.y.abs().max(0.01), size.y / toward.x.abs().max(0.01)) / 2.0
    }

    fn area(self, time: Micros) -> Area {
        let message = self.of.message;
        Area { at: message.way.beside(self.offset()).at(Courier::progress(message, time)), size: self.of.size }
    }

    /// In how many moments from `now` on it meets one of the `others`, and what its place costs in all.
    fn cost(self, others: &[Label], room: &Room, now: Micros) -> (u32, f64) {
        let end = |label: &Label| label.of.message.leg.until_at;
        let until = others.iter().filter(|_| self.of.stays()).map(end).fold(end(&self), Micros::max);
        let (mut meetings, mut cost) = (0, 2.0 * self.side.abs());
        for look in 0..=LOOKS {
            let time = now + Micros((until - now).0 / u64::from(LOOKS) * u64::from(look));
            let area = self.area(time);
            let is_met = |other: &Label| (time <= end(other) || other.of.stays()) && other.area(time).meets(&area);
            meetings += u32::from(others.iter().any(is_met));
            if room.covers_words(grown(area, -2.0)) || !room.is_within(area) {
                cost += COVERING_COST;
            }
        }
        (meetings, cost + MEETING_COST * f64::from(meetings))
    }
}

/// The best label for one of a `group` of messages, and whether it meets no other. One that is long on its way is
/// preferred, since another message would have to take over its words.
fn best<'a>(group: &[&'a Candidate<'a>], others: &[Label], room: &Room, now: Micros) -> Option<(Label<'a>, bool)> {
    let left_us = |of: &Candidate| (of.message.leg.until_at - now).0 as f64 + 1.0;
    let longest_us = group.iter().map(|of| left_us(of)).fold(0.0, f64::max);
    let (mut best, mut least) = (None, f64::MAX);
    for of in group {
        for side in SIDES {
            let label = Label { of, side };
            let (meetings, cost) = label.cost(others, room, now);
            let cost = cost + f64::from(LOOKS) * (1.0 - left_us(of) / longest_us);
            if cost < least {
                (best, least) = (Some((label, meetings == 0)), cost);
            }
        }
    }
    best
}

impl Layout {
    /// The candidates that have words, each with its offset. First come one of each kind, and then, where they cover no
    /// other words, one of each new broadcast and all of a client's.
    pub(super) fn labelled(&self, candidates: &[Candidate], room: &Room, now: Micros) -> Vec<(MessageId, f64)> {
        let mut decided = self.labels.borrow_mut();
        let known = |of: &Candidate| decided.iter().find(|(key, _)| *key == of.key()).map(|it| it.1);
        let mut labels: Vec<Label> = candidates.iter().filter_map(|of| Some(Label { of, side: known(of)?? })).collect();
        for is_needed in [true, false] {
            for new in candidates.iter().filter(|it| !it.is_periodic) {
                let is_peer = |other: &Candidate| match (is_needed, new.message.glyph.shape) {
                    (true, _) => new.is_like(other),
                    (false, Shape::Pill) => new.key() == other.key(),
                    (false, _) => new.is_broadcast_with(other),
                };
                let is_due = match is_needed {
                    true => new.message.lost.is_none(),
                    false => known(new).is_none() && labels.len() < LABELS_MAX,
                };
                if is_due && !labels.iter().any(|label| is_peer(label.of)) {
                    let group: Vec<_> = candidates.iter().filter(|it| !it.is_periodic && is_peer(it)).collect();
                    let found = best(&group, &labels, room, now).filter(|(_, is_clear)| is_needed || *is_clear);
                    labels.extend(found.map(|(label, _)| label));
                }
            }
        }
        let side = |of: &Candidate| labels.iter().find(|label| label.of.key() == of.key()).map(|label| label.side);
        *decided = candidates.iter().map(|of| (of.key(), side(of))).collect();
        labels.iter().map(|label| (label.of.message.id, label.offset())).collect()
    }
}
