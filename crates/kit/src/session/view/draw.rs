//! Builds the data of two pictures: the [`Scene`], with the nodes, links and messages at one instant, and the
//! [`SpaceTime`] diagram, with an arrow for each message in a window of time.
//!
//! A `Flight` is a message in flight, and a `Way` is its path on the stage. Its `Leg` gives its progress along that
//! path at two times, in parts per million (ppm). A message *ends* when it is delivered or lost. The `cause` of that
//! record is the record of its sending, which `Trace::head` looks up by id.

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

/// The number of the `Lie` of a node that does not lie.
const HONEST: u16 = 0;
/// The progress of a message that has arrived.
const WHOLE_WAY_PPM: u32 = 1_000_000;

/// The number of records after a window that are searched for messages in flight during it.
const LOOKAHEAD_RECORDS_MAX: u32 = 20_000;

/// More messages in flight than this are a flood, which is too large to draw in full.
const FLOOD_THRESHOLD: usize = 700;
/// How many messages of a flood are drawn. They are the oldest.
const FLOOD_SAMPLE_SIZE: usize = 250;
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
    /// Each node's centre and radius, by the node's index.
    pub places: &'a [Place],
    pub paths: &'a Paths,
    /// Computes the way between two nodes from `paths` and `places`.
    pub route: Route,
    pub now: Micros,
    pub lang: Lang,
}

/// The distinct unordered pairs of nodes, sorted.
fn sorted_pairs(ends: impl Iterator<Item = (NodeId, NodeId)>) -> Vec<(NodeId, NodeId)> {
    let mut pairs = Vec::new();
    for pair in ends.map(|(a, b)| (a.min(b), a.max(b))) {
        // Inserting in order is fast enough here, and calling `sort` would make the WebAssembly larger.
        if let Err(index) = pairs.binary_search(&pair) {
            pairs.insert(index, pair);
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
        let drawn = if count > FLOOD_THRESHOLD { FLOOD_SAMPLE_SIZE } else { count };
        let drawn_flights = flights[..drawn].iter();
        let mut messages: Vec<SceneMessage> = drawn_flights.filter_map(|flight| self.message(flight, None)).collect();
        messages.extend(self.recently_lost(linger));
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
        let (condition, place) = (self.world.condition(id)?, self.places.get(id.index())?);
        // The lesson's summary of the node, such as its role and a badge like "term 3".
        let glance = self.world.glance(id, self.lang);
        let vital = match condition.power {
            // `Off` means not started yet, which must not look like a crash.
            Power::Up | Power::Off => Vital::Up,
            Power::Paused(_) => Vital::Paused,
            Power::Down(_) => Vital::Down,
        };
        let name = self.world.name(id);
        let signs = fault_labels(&condition, self.now, self.world, self.lang);
        let down = match (vital, self.lang) {
            (Vital::Down, Lang::En) => "down",
            (Vital::Down, Lang::Zh) => "已宕机",
            _ => "",
        };
        let description = [&*name, down]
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
            slow: condition.slow,
            drift_ppm: condition.clock.drift_ppm(),
            lying: condition.lie.0 != HONEST,
            disk_faulty: condition.writes != Writes::Durable,
            signs,
            arc: glance.arc,
            glance,
            words: description,
        })
    }

    /// A message as it is drawn. `lost` is `None` while it is still in flight.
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

    /// The messages lost at most `linger` ago, oldest first, and moved apart so that they do not overlap.
    fn recently_lost(&self, linger: Micros) -> Vec<SceneMessage> {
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

    /// A message's path from one node's outline to the other's, on the right-hand side of the direction of travel.
    fn way(&self, from: NodeId, to: NodeId) -> Option<Way> {
        let way = (self.route)(self.paths, self.places, from, to)?;
        let (a, b) = (self.places.get(from.index())?, self.places.get(to.index())?);
        let length = a.at.distance(b.at);
        let do_ends_coincide = length < 1.0;
        if do_ends_coincide {
            return Some(way);
        }
        // A gap at each end keeps a message off the node's name. It takes at most a quarter of the free length.
        let free_length = length - a.radius - b.radius;
        let gap = f64::min(END_GAP, free_length / 4.0);
        let (start, end) = (a.radius + gap, b.radius + gap);
        Some(way.beside(LANE_OFFSET).piece(start / length, 1.0 - end / length))
    }

    /// The links to draw: those that the lesson always shows, and those with a message, a cut or settings of their
    /// own (`special`), such as a longer delay.
    fn links(&self, messages: &[SceneMessage]) -> Vec<SceneLink> {
        let network = self.world.network();
        // Among two hundred nodes there are twenty thousand pairs, so the three lists are sorted for binary search.
        let used_pairs = sorted_pairs(messages.iter().map(|message| (message.from, message.to)));
        let special_pairs = sorted_pairs(network.special().map(|(a, b, _)| (a, b)));
        let cuts: Vec<(NodeId, NodeId)> = network.cuts().collect();
        let is_cut = |a, b| cuts.binary_search(&(a, b)).is_ok();
        let mut links = Vec::new();
        for a in self.world.ids() {
            for b in self.world.ids().skip(a.index() + 1) {
                let is_among = |pairs: &[(NodeId, NodeId)]| pairs.binary_search(&(a, b)).is_ok();
                let (used, special) = (is_among(&used_pairs), is_among(&special_pairs));
                let (cut_ab, cut_ba) = (is_cut(a, b), is_cut(b, a));
                let is_altered = special || cut_ab || cut_ba;
                let is_notable = used || (is_altered && links.len() < LINKS_MAX);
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
                diagram.arrows.extend(self.in_flight_arrow(flight));
            }
        }
        diagram
    }

    /// The diagram of a window according to the first `record_count` records, excluding messages still in flight.
    pub fn past(&self, record_count: u32, (from, until): (Micros, Micros), count_max: usize) -> SpaceTime {
        let names = self.world.ids().map(|id| self.world.name(id)).collect();
        // The records in the window are `start..end`. Subtracting a microsecond includes those exactly at `from`.
        let start = if from == Micros::ZERO { 0 } else { self.trace.first_after(from - Micros(1)) };
        let end = self.trace.first_after(until).min(record_count);
        // Both lists are built latest first, so that `count_max` cuts off the oldest, and are reversed at the end.
        let mut arrows = Vec::new();
        let mut points = Vec::new();

        // First, the messages that were sent by the window's end and ended after it. They are found earliest first.
        let after_window = self.trace.range(end, record_count.min(end.saturating_add(LOOKAHEAD_RECORDS_MAX)));
        let crossing = after_window.filter(|record| record.cause.is_some_and(|sent| sent.0 < end));
        arrows.extend(crossing.filter_map(|record| self.ended_arrow(record)).take(count_max));
        arrows.reverse();

        // Then the window itself: an arrow for each message that ended, and a point for each other event at a node.
        for record in self.trace.range(start, end).rev() {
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

    /// The arrow of a message in flight, as far as the message has come.
    fn in_flight_arrow(&self, flight: &Flight) -> Option<SpaceTimeArrow> {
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

    /// The arrow of the message whose delivery or loss is `record`; `None` for any other record.
    fn ended_arrow(&self, record: AnyRecord) -> Option<SpaceTimeArrow> {
        let AnyEvent::MessageEnd { message, from, to, lost } = record.what else {
            return None;
        };
        let (end_ppm, lost) = (lost.map_or(WHOLE_WAY_PPM, |(at_ppm, _)| at_ppm), lost.is_some());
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
