//! While the run stands still, messages make room for one another, and each kind has its words.

use super::capsule::Face;
use super::labelling::Candidate;
use super::room::Target;
use super::staging::{Staging, Trail};
use super::svg::{Svg, grown, holds};
use super::traffic::{Courier, Traffic};
use crate::scene::{Area, Capsule, SceneMessage};
use engine::sim::MessageId;

/// With more messages than this, none makes room for another.
const RESTING_MAX: usize = 30;

/// While the reader is about to catch a message, so many have words.
const CATCHABLE_MAX: usize = 12;
/// How far along its way a message is drawn at least when a card stops, so that a broadcast is no heap.
const SET_OUT: f64 = 0.35;
/// How much further, if another follows it.
const AHEAD: f64 = 0.35;

/// Gives words to more messages, and returns those that lead, whose words must be seen.
pub(super) fn name(candidates: &[Candidate], staging: &Staging, labelled: &mut Vec<MessageId>) -> Vec<MessageId> {
    let mut leading = name_kinds(candidates, labelled);
    let catchable = || candidates.iter().filter(|it| staging.is_catching && it.message.lost.is_none());
    let all_are_periodic = catchable().all(|it| it.is_periodic);
    let wanted = catchable().filter(|it| all_are_periodic || !it.is_periodic);
    let wanted: Vec<MessageId> = wanted.take(CATCHABLE_MAX).map(|it| it.message.id).collect();
    labelled.extend(&wanted);
    leading.extend(wanted);
    leading
}

/// Those that lead are the first of each kind.
fn name_kinds(candidates: &[Candidate], labelled: &mut Vec<MessageId>) -> Vec<MessageId> {
    let (mut named, mut leading) = (Vec::<&Candidate>::new(), Vec::new());
    for had_words in [true, false] {
        for candidate in candidates.iter().filter(|it| it.message.lost.is_none()) {
            let (id, glyph) = (candidate.message.id, &candidate.message.glyph);
            let is_first = !named.iter().any(|other| match candidate.is_periodic {
                true => other.message.glyph == *glyph,
                false => other.is_like(candidate),
            });
            let is_new = !candidate.is_periodic && !named.iter().any(|other| other.repeats(candidate));
            if labelled.contains(&id) == had_words && (had_words || is_first || is_new) {
                leading.extend(is_first.then_some(id));
                named.push(candidate);
            }
        }
    }
    labelled.extend(named.iter().map(|candidate| candidate.message.id));
    leading
}

impl Traffic<'_> {
    /// The card's messages choose their places first, and then those that lead.
    pub(super) fn rest_all(
        &mut self,
        (messages, capsules): (&[SceneMessage], &[Option<Capsule>]),
        leading: &[MessageId],
        staging: &Staging,
        couriers: &mut [Courier],
    ) {
        let card = self.card;
        let trail = |message: &SceneMessage| card.trails.iter().find(|trail| trail.id == message.id);
        for turn in 0..3 {
            for ((message, courier), capsule) in messages.iter().zip(&mut *couriers).zip(capsules) {
                let (trail, leads) = (trail(message), leading.contains(&message.id));
                let own_turn = if trail.is_some() { 0 } else { 2 - usize::from(leads) };
                if own_turn == turn && (turn < 2 || messages.len() <= RESTING_MAX) {
                    let leads = leads || trail.is_some_and(|trail| self.leads(trail));
                    let bare = self.bare(message, capsule.as_ref(), staging);
                    if trail.is_some_and(|trail| !self.has_words(trail)) {
                        // Its arrow is there, and a sign on each of many would be a heap.
                        courier.look.face = Face::Dot;
                    }
                    // Of two on one way, the one that arrives first stays ahead.
                    let follows = |it: &SceneMessage| {
                        (it.from, it.to) == (message.from, message.to)
                            && (it.leg.until_at, it.id) > (message.leg.until_at, message.id)
                    };
                    let least = SET_OUT + AHEAD * f64::from(u8::from(messages.iter().any(follows)));
                    if staging.has_list && trail.is_none() {
                        self.rest_on_arrow(message, bare, courier);
                    } else {
                        self.rest(message, (bare, leads, least), courier);
                    }
                    self.take_room(trail, courier);
                }
            }
        }
        // Those that have found no room of their own at least cover no words.
        for ((message, courier), capsule) in messages.iter().zip(couriers).zip(capsules) {
            if courier.rest.is_none() {
                if courier.look.has_words() {
                    courier.look.face = self.bare(message, capsule.as_ref(), staging);
                }
                let part = Courier::progress(message, self.showing.now);
                let place = self.room.off_words(message.way.at(part), courier.look.size_at_rest());
                courier.rest = place.map(|at| (part, at));
            }
        }
    }

    /// Finds a place where a message covers nothing. Unless it leads, it goes `bare` where its words have no room.
    fn rest(&mut self, message: &SceneMessage, (bare, leads, least): (Face, bool, f64), courier: &mut Courier) {
        let most = f64::from(message.leg.until_ppm) / 1e6;
        let least = if self.card.is_reached { least.min(most) } else { 0.0 };
        let wanted = (Courier::progress(message, self.showing.now).max(least), most);
        let (way, look) = (message.way, &mut courier.look);
        let beside = |size| Some((wanted.0, self.room.near(way.at(wanted.0), size)?));
        courier.rest = self.room.along(way, wanted, look.size_at_rest());
        if courier.rest.is_none() && leads {
            courier.rest = beside(look.size_at_rest());
        }
        if courier.rest.is_none() {
            look.face = bare;
            // Off its way, a lost message might be beyond its cut.
            courier.rest = self
                .room
                .along(way, wanted, look.size_at_rest())
                .or_else(|| message.lost.is_none().then(|| beside(look.size_at_rest()))?);
        }
    }

    /// Finds a place at which a message touches its arrow. It goes `bare` if its words have no room there.
    fn rest_on_arrow(&self, message: &SceneMessage, bare: Face, courier: &mut Courier) {
        let wanted = (Courier::progress(message, self.showing.now), f64::from(message.leg.until_ppm) / 1e6);
        let way = courier.lane.piece(courier.span.0, courier.span.1);
        let place = |size| {
            let found = self.room.along(way, wanted, size);
            found.filter(|&(part, at)| holds(grown(Area { at, size }, 1.0), way.at(part)))
        };
        courier.rest = place(courier.look.size_at_rest());
        if courier.rest.is_none() {
            courier.look.face = bare;
            courier.rest = place(courier.look.size_at_rest());
        }
    }

    fn take_room(&mut self, trail: Option<&Trail>, Courier { look, rest, .. }: &Courier) {
        if let Some((_, at)) = *rest {
            let (area, mut svg) = (Area { at, size: look.size_at_rest() }, Svg::default());
            look.draw(&mut svg, at);
            self.room.read(&mut svg);
            self.room.taken.push(area);
            if let (Some(trail), Face::Words(_)) = (trail, &look.face) {
                self.room.targets.push((Target::Message(trail.sent), area));
            }
        }
    }
}
