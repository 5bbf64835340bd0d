//! A world as a scene, and a trace as a space-time diagram.
//!
//! A `Flight` is a message in flight, its `Leg` says when it is where, and a `Way` is its path on the stage. Progress
//! along a path is in parts per million (ppm).

use super::fault_labels::fault_labels;
use super::paths::{Paths, Route};
use crate::scene::{Mark, Scene, SceneLink, SceneMessage, SceneNode, Vital, Way, lay_apart};
use crate::session::api::views::{EventKind, SpaceTime, SpaceTimeArrow};
use crate::session::describe::loss_words;
use crate::session::lesson::declarations::Place;
use crate::session::world::monitored::MonitoredWorld;
use crate::session::world::trace::{AnyEvent, AnyRecord, Trace};
use crate::session::world::world_view::Flight;
use engine::i18n::Lang;
use engine::sim::{Leg, LossReason, Micros, NodeId, Power, Writes};
use std::rc::Rc;

/// How far the two directions of a link are drawn apart, in stage units.
const LANE_OFFSET: f64 = 9.0;
/// How far from a node's outline a message's way begins and ends, in stage units.
const END_GAP: f64 = 20.0;

/// The number of records after a window that are searched for messages in flight during it.
const LATER_MAX: u32 = 20_000;

/// The most messages in flight that a scene has. A link can ask for twenty thousand.
const DRAWN_MAX: usize = 700;
/// When there are more, it has only this many, the oldest.
const DRAWN_OF_FLOOD: usize = 250;
/// The most lost messages that linger in a scene, the latest first.
const LOST_MAX: usize = 200;
/// Beyond this many links, a scene leaves out cuts between nodes that do not talk to each other.
const LINKS_MAX: usize = 600;

/// The inputs for building a scene.
pub(crate) struct Draw<'a> {
    pub world: &'a (dyn MonitoredWorld + 'static),
    /// The number of records up to the present.
    pub records: u32,
    pub trace: &'a (dyn Trace + 'static),
    pub places: &'a [Place],
    pub paths: &'a Paths,
    pub route: Route,
    pub now: Micros,
    pub lang: Lang,
}

/// The distinct unordered pairs of nodes, sorted.
fn pairs(ways: impl Iterator<Item = (NodeId, NodeId)>) -> Vec<(NodeId, NodeId)> {
    let mut pairs = Vec::new();
    for pair in ways.map(|(a, b)| (a.min(b), a.max(b))) {
        // Insertion is fast enough for so few, and keeps a sort's code out of the download.
        if let Err(place) = pairs.binary_search(&pair) {
            pairs.insert(place, pair);
        }
    }
    pairs
}

impl Draw<'_> {
    /// The present scene on this backdrop, including the messages that were lost at most `linger` ago.
    pub fn scene(&self, backdrop: Rc<[Mark]>, linger: Micros) -> Scene {
        let nodes = self.world.ids().filter_map(|id| self.node(id)).collect();
        let flights = self.world.flights();
        let count = flights.len();
        let drawn = if count > DRAWN_MAX { DRAWN_OF_FLOOD } else { count };
        let drawn_flights = flights[..drawn].iter();
        let mut messages: Vec<SceneMessage> = drawn_flights.filter_map(|flight| self.message(flight, None)).collect();
        messages.extend(self.lost(linger));
        Scene {
            backdrop,
            nodes,
            links: self.links(&messages),
            messages,
            undrawn: count - drawn,
            sets: self.world.sets(self.lang),
        }
    }

    fn node(&self, id: NodeId) -> Option<SceneNode> {
        let (slot, place) = (self.world.condition(id)?, self.places.get(id.index())?);
        let glance = self.world.glance(id, self.lang);
        let vital = match slot.power {
            // A node that is still to start is not one that failed.
            Power::Up | Power::Off => Vital::Up,
            Power::Paused(_) => Vital::Paused,
            Power::Down(_) => Vital::Down,
        };
        let name = self.world.name(id);
        let signs = fault_labels(&slot, self.now, self.world, self.lang);
        let down = match (vital, self.lang) {
            (Vital::Down, Lang::En) => "down",
            (Vital::Down, Lang::Zh) => "已宕机",
            _ => "",
        };
        let words = [&*name, down]
            .into_iter()
            .chain(signs.iter().map(|sign| &**sign))
            .chain([&*glance.role, &*glance.badge])
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join(self.lang.pick(", ", "，"));
        Some(SceneNode {
            id,
            name,
            at: place.at,
            radius: place.radius,
            vital,
            slow: slot.slow,
            drift_ppm: slot.clock.drift_ppm(),
            lying: slot.lie.0 != 0,
            disk_faulty: slot.writes != Writes::Durable,
            signs,
            arc: glance.arc,
            glance,
            words,
        })
    }

    fn message(&self, flight: &Flight, lost: Option<LossReason>) -> Option<SceneMessage> {
        let (a, b) = (self.world.name(flight.from), self.world.name(flight.to));
        let says = self.trace.says(flight.sent, self.lang)?;
        Some(SceneMessage {
            id: flight.id,
            from: flight.from,
            to: flight.to,
            way: self.way(flight.from, flight.to)?,
            leg: flight.leg,
            held: flight.held,
            lost,
            glyph: self.trace.glyph(flight.sent)?,
            words: match lost {
                None => format!("{a} → {b}: {says}"),
                Some(reason) => format!("{a} → {b}: {says} ({})", loss_words(reason, self.lang)),
            },
        })
    }

    fn lost(&self, linger: Micros) -> Vec<SceneMessage> {
        let mut lost: Vec<SceneMessage> = self
            .trace
            .range(0, self.records)
            .rev()
            .take_while(|record| record.at + linger >= self.now)
            .filter_map(|record| self.lost_message(record))
            .take(LOST_MAX)
            .collect();
        lost.reverse();
        lay_apart(&mut lost);
        lost
    }

    fn lost_message(&self, record: AnyRecord) -> Option<SceneMessage> {
        let AnyEvent::MessageEnd { message, from, to, lost: Some((at_ppm, reason)) } = record.what else {
            return None;
        };
        let sent = self.trace.head(record.cause?)?;
        let leg = Leg { from_at: sent.at, from_ppm: 0, until_at: record.at, until_ppm: at_ppm };
        let flight = Flight { id: message, from, to, sent: sent.id, leg, held: false };
        self.message(&flight, Some(reason))
    }

    /// From edge to edge along the link, on the right-hand side of the direction of travel.
    fn way(&self, from: NodeId, to: NodeId) -> Option<Way> {
        let way = (self.route)(self.paths, self.places, from, to)?;
        let (a, b) = (self.places.get(from.index())?, self.places.get(to.index())?);
        let length = a.at.distance(b.at);
        if length < 1.0 {
            return Some(way);
        }
        // If the link is long enough, leave a gap at both ends, so that a message does not cover a node's name.
        let gap = f64::min(END_GAP, (length - a.radius - b.radius) / 4.0);
        let (start, end) = (a.radius + gap, b.radius + gap);
        Some(way.beside(LANE_OFFSET).piece(start / length, 1.0 - end / length))
    }

    /// The links to draw: those that the lesson always shows, and those with a message, a cut or `special` settings.
    fn links(&self, messages: &[SceneMessage]) -> Vec<SceneLink> {
        let network = self.world.network();
        // Among two hundred nodes there are twenty thousand pairs, so these are looked up fast.
        let used = pairs(messages.iter().map(|message| (message.from, message.to)));
        let special = pairs(network.special().map(|(a, b, _)| (a, b)));
        let cuts: Vec<(NodeId, NodeId)> = network.cuts().collect();
        let cut = |a, b| cuts.binary_search(&(a, b)).is_ok();
        let mut links = Vec::new();
        for a in self.world.ids() {
            for b in self.world.ids().skip(a.index() + 1) {
                let has = |pairs: &[(NodeId, NodeId)]| pairs.binary_search(&(a, b)).is_ok();
                let (used, special) = (has(&used), has(&special));
                let (cut_ab, cut_ba) = (cut(a, b), cut(b, a));
                let is_notable = used || (special || cut_ab || cut_ba) && links.len() < LINKS_MAX;
                if !is_notable && !self.world.is_linked(a, b) {
                    continue;
                }
                let Some(way) = (self.route)(self.paths, self.places, a, b) else {
                    debug_assert!(false, "a node has no place: {a:?} or {b:?}");
                    continue;
                };
                links.push(SceneLink { a, b, way, cut_ab, cut_ba, used, special });
            }
        }
        links
    }

    /// A window of the space-time diagram, with at most `count_max` messages: the latest.
    pub fn space_time(&self, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        let mut diagram = self.past(self.records, (from, until), count_max);
        for flight in &self.world.flights() {
            if flight.leg.from_at <= until && diagram.arrows.len() < count_max {
                diagram.arrows.extend(self.open_arrow(flight));
            }
        }
        diagram
    }

    /// The diagram of a window according to the first `upto` records, excluding messages still in flight.
    pub fn past(&self, upto: u32, (from, until): (Micros, Micros), count_max: usize) -> SpaceTime {
        let names = self.world.ids().map(|id| self.world.name(id)).collect();
        // The records in the window are `first..last`.
        let first = if from == Micros::ZERO { 0 } else { self.trace.first_after(from - Micros(1)) };
        let last = self.trace.first_after(until).min(upto);
        let mut arrows = Vec::new();
        let mut points = Vec::new();
        // Both lists are filled from the latest to the earliest, and reversed at the end. First come the messages
        // that were sent by the window's end, and ended after it.
        let later = self.trace.range(last, upto.min(last.saturating_add(LATER_MAX)));
        let crossing = later.filter(|record| record.cause.is_some_and(|cause| cause.0 < last));
        arrows.extend(crossing.filter_map(|record| self.ended_arrow(record)).take(count_max));
        arrows.reverse();
        for record in self.trace.range(first, last).rev() {
            if arrows.len() >= count_max {
                break;
            }
            arrows.extend(self.ended_arrow(record));
            if let Some(node) = record.node.filter(|_| record.kind != EventKind::Message) {
                points.push((record.id, node, record.at, record.kind));
            }
        }
        arrows.reverse();
        points.reverse();
        SpaceTime { names, arrows, down: Vec::new(), points }
    }

    fn open_arrow(&self, flight: &Flight) -> Option<SpaceTimeArrow> {
        let sent = self.trace.head(flight.sent)?;
        let glyph = self.trace.glyph(flight.sent)?;
        Some(SpaceTimeArrow {
            sent: flight.sent,
            ended: None,
            message: flight.id,
            from: flight.from,
            to: flight.to,
            sent_at: sent.at,
            end_at: self.now.min(flight.leg.until_at).max(sent.at),
            end_ppm: flight.at_ppm(self.now),
            lost: false,
            letters: glyph.letters,
            tint: glyph.tint,
        })
    }

    fn ended_arrow(&self, record: AnyRecord) -> Option<SpaceTimeArrow> {
        let AnyEvent::MessageEnd { message, from, to, lost } = record.what else {
            return None;
        };
        let (end_ppm, lost) = (lost.map_or(1_000_000, |(at_ppm, _)| at_ppm), lost.is_some());
        let sent = self.trace.head(record.cause?)?;
        let glyph = self.trace.glyph(sent.id)?;
        Some(SpaceTimeArrow {
            sent: sent.id,
            ended: Some(record.id),
            message,
            from,
            to,
            sent_at: sent.at,
            end_at: record.at,
            end_ppm,
            lost,
            letters: glyph.letters,
            tint: glyph.tint,
        })
    }
}
