//! The arrows that messages ride: bold where a message has been, and thin where it is going.

use super::Board;
use super::capsule::reach_px;
use super::staging::Staging;
use super::svg::{Svg, at, curve, grown, head, holds, pair, tinted, within};
use super::traffic::{Courier, Traffic};
use crate::scene::{Area, Point, SceneMessage, Shape, Tint, Way};
use engine::sim::{Micros, NodeId};
use std::rc::Rc;

/// With more messages than this, those on one direction of a link share an arrow.
const OWN_ARROWS_MAX: usize = 40;
/// More shared arrows than this would be a smear in motion, so they are drawn only while the clock stands.
const MOVING_ARROWS_MAX: usize = 100;
/// The length of an arrowhead.
pub(super) const HEAD: f64 = 11.0;

/// Two labels begin to make way for each other when they are this far apart.
const APPROACH: f64 = 24.0;

/// The arrows of a board.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Flights {
    /// The thin ones of periodic messages, and of a crowd.
    pub shared: Rc<str>,
    /// Those of the couriers that have their own, in order.
    pub own: Rc<str>,
    /// The thin lines of those again, so that an arrow which passes a plate does not seem to begin or end there.
    pub over_plates: Rc<str>,
}

/// The thin arrows that were drawn last, and their markup. In a crowd they change far less often than the messages.
#[derive(Default)]
pub(super) struct ThinArrows(Vec<((NodeId, NodeId), Tint)>, Rc<str>);

impl Courier {
    /// The bold part of its arrow, as the data of a path, when it is drawn `part` of its way along, at a `place`.
    pub fn travelled(&self, part: f64, place: Point) -> String {
        let (start, end) = self.span;
        let behind = self.lane.piece(0.0, start + part * (end - start));
        match self.look.cross_at() {
            Some(cross) => curve(Way { to: at(place.x + cross.x, place.y + cross.y), ..behind }),
            None if holds(grown(Area { at: place, size: self.look.size() }, 2.0), behind.to) => curve(behind),
            // A resting message may have found room only beside its arrow.
            None => format!("{}L{}", curve(behind), pair(place)),
        }
    }
}

impl Traffic<'_> {
    /// Decides which messages have an arrow of their own. A card has its trails instead.
    pub(super) fn flights(&self, staging: &Staging, couriers: &mut [Courier]) -> Flights {
        let is_shown = |message: &SceneMessage| message.from != message.to && !self.card.dims();
        let is_periodic = |message: &SceneMessage| staging.periodic.contains(&message.id);
        let is_crowd = self.is_swarm() || staging.scene.messages.len() > OWN_ARROWS_MAX + staging.periodic.len();
        let (mut own, mut over_plates, mut shared) = (Svg::default(), Svg::default(), Vec::new());
        for (message, courier) in staging.scene.messages.iter().zip(couriers).filter(|it| is_shown(it.0)) {
            let (is_periodic, ends) = (is_periodic(message), (message.from, message.to));
            let is_stopped = staging.has_list && staging.partition.is_some() && message.leg.until_ppm < 1_000_000;
            courier.has_arrow = !is_crowd && (!is_periodic || courier.look.has_words() && !self.showing.resting);
            if courier.has_arrow {
                // The list names the receiver of a message that the wall will stop, so its arrow can end there.
                let end = is_stopped.then(|| staging.rift_on(ends, courier.lane)).flatten();
                let lane = end.map_or(courier.lane, |end| courier.lane.piece(0.0, end));
                self.own_arrow(message, courier, lane, &mut own, &mut over_plates);
                // Where its arrowhead is in sight, a tip that points elsewhere would mislead.
                let covered = 2.0 * (reach_px(courier.look.heading, courier.look.size()) + HEAD);
                courier.look.has_tip = courier.lane.from.distance(courier.lane.to) < covered;
            } else if message.lost.is_none() && (self.showing.resting && !is_stopped || !is_periodic) {
                match shared.binary_search_by_key(&ends, |(ends, _)| *ends) {
                    Err(place) if is_periodic => shared.insert(place, (ends, Tint::NEUTRAL)),
                    Err(place) => shared.insert(place, (ends, message.glyph.tint)),
                    Ok(place) if !is_periodic => shared[place].1 = message.glyph.tint,
                    Ok(_) => {}
                }
            }
        }
        if shared.len() > MOVING_ARROWS_MAX && !self.showing.resting {
            shared.clear();
        }
        let mut known = self.layout.thin_arrows.borrow_mut();
        if known.0 != shared {
            let mut thin = Svg::default();
            for (ends, tint) in &shared {
                open(&mut thin, "flight flight--thin", *tint, *ends);
                ahead(&mut thin, self.layout.lane(ends.0, ends.1), HEAD * 0.7);
                thin.close();
            }
            *known = ThinArrows(shared, thin.text.into());
        }
        Flights { shared: known.1.clone(), own: own.text.into(), over_plates: over_plates.text.into() }
    }

    fn own_arrow(&self, message: &SceneMessage, courier: &Courier, lane: Way, svg: &mut Svg, over_plates: &mut Svg) {
        let class = if message.glyph.shape == Shape::Pill { "flight flight--client" } else { "flight" };
        open(svg, class, message.glyph.tint, (message.from, message.to));
        if message.lost.is_none() {
            ahead(svg, lane, HEAD);
            over_plates.open(&tinted(class, message.glyph.tint));
            ahead(over_plates, lane, HEAD);
            over_plates.close();
        }
        let part = Courier::progress(message, self.showing.now);
        let (part, place) = courier.rest.unwrap_or((part, message.way.at(part)));
        svg.path("flight__travelled", &courier.travelled(part, place));
        svg.close();
    }
}

fn open(svg: &mut Svg, class: &str, tint: Tint, (from, to): (NodeId, NodeId)) {
    svg.text += &format!(
        "<g class=\"{class} tint-{}\" data-role=\"flight\" data-from=\"{}\" data-to=\"{}\">",
        tint.0, from.0, to.0
    );
}

fn ahead(svg: &mut Svg, lane: Way, head_length: f64) {
    svg.path("flight__line", &curve(lane));
    svg.path("flight__head", &head(lane.at(0.94), lane.to, head_length));
}

impl Board {
    /// Whether the message at this index passes under words, when all messages are at these `places`. Only its arrow is
    /// shown meanwhile. A message with words of its own, or one at rest, is always shown.
    pub fn is_under_words(&self, index: usize, places: &[Point]) -> bool {
        let area = |index: usize| Area { at: places[index], size: self.couriers[index].look.size() };
        let courier = &self.couriers[index];
        if courier.look.has_words() || courier.look.is_speck() || courier.rest.is_some() {
            return false;
        }
        let token = grown(area(index), -1.0);
        let is_met = |other: usize| self.couriers[other].look.has_words() && grown(area(other), -5.0).meets(&token);
        courier.look.lost.is_none() && (self.room.covers_words(token) || (0..places.len()).any(is_met))
    }

    /// Where each message is drawn at a time.
    pub fn places(&self, now: Micros) -> Vec<Point> {
        let all = self.scene.messages.iter().zip(&self.couriers);
        let mut places: Vec<Point> =
            all.map(|(message, courier)| courier.rest.map_or(message.position(now), |(_, at)| at)).collect();
        self.separate(&mut places);
        places
    }

    /// Keeps labels within the stage's width, and moves those that pass each other or a button up and down.
    pub fn separate(&self, places: &mut [Point]) {
        let moving = self.couriers.iter().enumerate().filter(|(_, it)| it.look.has_words() && it.rest.is_none());
        let labels: Vec<(usize, Point)> = moving.map(|(index, it)| (index, it.look.size())).collect();
        for (index, size) in &labels {
            places[*index].x = within(places[*index].x, size.x / 2.0, self.size.x - size.x / 2.0);
        }
        // Parting two labels may push one onto a third.
        for _ in 0..3 {
            for (k, (one, size)) in labels.iter().enumerate() {
                for (other, other_size) in &labels[..k] {
                    let push =
                        push(Area { at: places[*one], size: *size }, Area { at: places[*other], size: *other_size });
                    places[*one].y += push / 2.0;
                    places[*other].y -= push / 2.0;
                }
                for button in &self.room.buttons {
                    places[*one].y += push(Area { at: places[*one], size: *size }, *button);
                }
            }
        }
    }
}

/// How far down a label has to go to pass something. It grows as the two approach from the side, so the label glides.
fn push(label: Area, other: Area) -> f64 {
    let (least, below) = (label.size.toward(other.size, 0.5), label.at.y - other.at.y);
    let gap = (label.at.x - other.at.x).abs() - least.x;
    let needed = (least.y + 2.0) * within(1.0 - gap / APPROACH, 0.0, 1.0);
    (needed - below.abs()).max(0.0).copysign(below)
}
