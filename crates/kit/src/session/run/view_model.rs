//! A run as the page draws it: plates and capsules, the subjects of a card, and the lanes of its history.

use super::any_run::AnyRun;
use crate::board::{Arrow, Card, Ending, Lanes, Plate, Staging, Trail};
use crate::scene::{Fact, Glance, Piece, SceneNode, Stretch, Subject, Vital};
use crate::session::api::session::Session;
use crate::session::world::monitored::Passage;
use crate::session::world::trace::{Head, Plain, Trace};
use engine::i18n::Lang;
use engine::sim::{MessageId, Micros, NodeId, RecordId};

/// The most records that are looked through for a card or a strip, the latest first.
const RECORDS_MAX: u32 = 4_000;
/// Of more messages than this none has words, unless a card concerns it.
const CAPSULES_MAX: usize = 64;

impl AnyRun {
    fn trace(&self) -> &(dyn Trace + 'static) {
        &*self.branch().trace
    }

    /// The messages that ended from this record on, or are on their way, in the order of their sending.
    fn passages(&self, first: u32) -> Vec<Passage> {
        let mut all: Vec<Passage> = Vec::new();
        let mut add = |passage: Passage| {
            // They come nearly in order.
            let place = all.iter().rposition(|other| other.sent < passage.sent);
            all.insert(place.map_or(0, |place| place + 1), passage);
        };
        for record in self.trace().range(first, self.state.at.records) {
            if let (
                Plain::Ended {
                    message: id,
                    from,
                    to,
                    lost,
                },
                Some(sent),
            ) = (record.what, record.cause)
            {
                let ending =
                    lost.map_or(Ending::Arrived, |(ppm, reason)| Ending::Lost(ppm, reason));
                add(Passage {
                    sent,
                    id,
                    from,
                    to,
                    ending,
                    until: record.at,
                });
            }
        }
        for flight in self
            .state
            .world
            .flights()
            .into_iter()
            .take(RECORDS_MAX as usize)
        {
            let (sent, id, from, to) = (flight.sent, flight.id, flight.from, flight.to);
            add(Passage {
                sent,
                id,
                from,
                to,
                ending: Ending::Flying,
                until: self.now,
            });
        }
        all
    }

    /// See [`Session::staging`].
    pub(super) fn stage(&self, linger: Micros, card: Option<usize>, lang: Lang) -> Staging {
        let (world, scene) = (&self.state.world, self.scene(linger, lang));
        let plate = |node: &SceneNode| {
            let mut facts = world
                .facts(node.id, lang)
                .unwrap_or_else(|| facts_of(&node.glance));
            facts.retain(|fact| fact.durable || fact.label.is_empty() || node.vital != Vital::Down);
            let kind = world.kind(node.id, lang);
            Plate { kind, facts }
        };
        let card = card.map(|index| self.card(index, lang));
        let flights = world.flights();
        let capsule = |id: MessageId| {
            let sent = match flights.binary_search_by_key(&id, |flight| flight.id) {
                Ok(place) => Some(flights[place].sent),
                Err(_) => self.sending_of_lost(id),
            };
            self.trace().capsule(sent?, lang)
        };
        let is_few = scene.messages.len() <= CAPSULES_MAX;
        let has_trail = |id| {
            card.iter()
                .flat_map(|card| &card.trails)
                .any(|trail| trail.id == id)
        };
        let capsules = scene.messages.iter().map(|message| message.id);
        Staging {
            plates: scene.nodes.iter().map(plate).collect(),
            capsules: capsules
                .map(|id| (is_few || has_trail(id)).then(|| capsule(id))?)
                .collect(),
            zones: (self.facts.zones)(&self.params, lang),
            servers: world.ids().filter(|id| world.is_server(*id)).collect(),
            card,
            scene,
        }
    }

    fn sending_of_lost(&self, id: MessageId) -> Option<RecordId> {
        let records = self.trace().range(0, self.state.at.records).rev();
        let is_it =
            |record: &Head| matches!(record.what, Plain::Ended { message, .. } if message == id);
        records.take(RECORDS_MAX as usize).find(is_it)?.cause
    }

    fn card(&self, index: usize, lang: Lang) -> Card {
        let (at, trace) = (&self.state.at, self.trace());
        let before = at.story.iter().take(index).flatten().next_back();
        let since = before.map_or(0, |(step, _)| *step);
        let records = trace
            .range(at.records.saturating_sub(RECORDS_MAX), at.records)
            .rev();
        let records = records.take_while(|record| record.step >= since);
        let first = records
            .clone()
            .last()
            .map_or(at.records, |record| record.id.0);
        let passages = self.passages(first);
        let is_reached = at.story.len() > index;
        let pins = self
            .state
            .world
            .pins(index, trace, (first, at.records), &passages, is_reached);
        let mut card = Card {
            is_reached,
            pins,
            ..Card::default()
        };
        let mut followed: Vec<RecordId> = Vec::new();
        for pin in card.pins.iter().flatten().take(card.told()) {
            if let Subject::Messages(sent) = pin {
                followed.extend(sent);
            }
        }
        if card.pins.is_empty() && is_reached {
            // The first record of a step is what set it off.
            let event = records.take_while(|record| record.step + 1 == at.steps);
            let ended = event
                .clone()
                .filter(|record| matches!(record.what, Plain::Ended { .. }));
            followed.extend(ended.filter_map(|record| record.cause).take(2));
            card.actor = event.last().and_then(|record| record.node);
        }
        for passage in passages.iter().filter(|passage| passage.from != passage.to) {
            if let (true, Some(glyph)) =
                (followed.contains(&passage.sent), trace.glyph(passage.sent))
            {
                let Passage {
                    sent,
                    id,
                    from,
                    to,
                    ending,
                    ..
                } = *passage;
                let capsule = trace.capsule(sent, lang);
                card.trails.push(Trail {
                    sent,
                    id,
                    from,
                    to,
                    glyph,
                    capsule,
                    ending,
                });
            }
        }
        card
    }

    /// See [`Session::lanes`].
    pub(super) fn history_lanes(
        &self,
        stretch: Stretch,
        actors: &[NodeId],
        count: usize,
        lang: Lang,
    ) -> Lanes {
        let (world, trace, here) = (&self.state.world, self.trace(), self.state.at.records);
        let first = if stretch.from == Micros::ZERO {
            0
        } else {
            trace.first_after(stretch.from - Micros(1))
        };
        let first = first.max(here.saturating_sub(RECORDS_MAX));
        let passages = self.passages(first);
        let nodes = lane_nodes(world.node_count(), actors, &passages, count);
        let lane = |id: NodeId| nodes.binary_search(&id).ok();
        let name = |id: &NodeId| {
            let kind = world.kind(*id, lang);
            let is_alone = world
                .ids()
                .all(|other| other == *id || world.kind(other, lang) != kind);
            // The strip has room for seven letters, or three Chinese ones.
            let room = if lang == Lang::Zh { 3 } else { 7 };
            if is_alone && kind.noun.chars().count() <= room {
                kind.noun.to_owned()
            } else {
                world.name(*id)
            }
        };
        let arrow = |passage: &Passage| {
            let (lost, end_ppm) = match passage.ending {
                Ending::Flying => (false, world.on_its_way(passage.id, self.now)?),
                Ending::Arrived => (false, 1_000_000),
                Ending::Lost(ppm, _) => (true, ppm),
            };
            Some(Arrow {
                lanes: (lane(passage.from)?, lane(passage.to)?),
                times: (trace.head(passage.sent)?.at, passage.until),
                end_ppm,
                lost,
                tint: trace.glyph(passage.sent)?.tint,
            })
        };
        let moment = |record: Head| {
            Some((
                lane(record.node?)?,
                record.at,
                trace.moment(record.id, lang)?,
            ))
        };
        Lanes {
            names: nodes.iter().map(name).collect(),
            arrows: passages.iter().rev().filter_map(arrow).collect(),
            down: self.down_in(stretch, &lane),
            moments: trace
                .range(first, here)
                .rev()
                .filter_map(moment)
                .take(40)
                .collect(),
        }
    }

    fn down_in(
        &self,
        stretch: Stretch,
        lane: &dyn Fn(NodeId) -> Option<usize>,
    ) -> Vec<(usize, Micros, Micros)> {
        let mut down: Vec<(usize, Micros, Micros)> = Vec::new();
        let changes = self.branch().landmarks.power.iter();
        for (_, at, node, is_up) in changes.take_while(|(step, ..)| *step < self.state.at.steps) {
            let Some(lane) = lane(*node) else { continue };
            if !is_up {
                down.push((lane, *at, self.now));
            } else if let Some(last) = down.iter_mut().rfind(|span| span.0 == lane) {
                last.2 = last.2.min(*at);
            }
        }
        down.retain(|(_, _, until)| *until >= stretch.from);
        down
    }
}

/// At most `count` nodes, in order: the actors, and then those that talked last.
fn lane_nodes(
    node_count: u16,
    actors: &[NodeId],
    passages: &[Passage],
    count: usize,
) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = Vec::new();
    let talkers = passages
        .iter()
        .rev()
        .flat_map(|passage| [passage.from, passage.to]);
    let all = (0..node_count).map(NodeId).filter(|_| actors.is_empty());
    // Lanes stay as they are while the run plays, if all nodes have room.
    let steady = all.clone().filter(|_| usize::from(node_count) <= count);
    for id in actors
        .iter()
        .copied()
        .chain(steady)
        .chain(talkers)
        .chain(all)
    {
        if let (Err(place), true) = (nodes.binary_search(&id), nodes.len() < count) {
            nodes.insert(place, id);
        }
    }
    nodes
}

/// The facts of a lesson that gives none: what its glance shows, without labels.
fn facts_of(glance: &Glance) -> Vec<Fact> {
    let mut line = Vec::new();
    if !glance.badge.is_empty() {
        line.push(Piece::Words(glance.badge.clone()));
    }
    if !glance.dots.is_empty() {
        line.push(Piece::Dots(glance.dots.clone()));
    }
    let mut facts = Vec::new();
    if !line.is_empty() {
        facts.push(Fact::new("badge", "", line));
    }
    if !glance.strip.is_empty() {
        let cells = Piece::Cells(glance.strip.clone(), glance.strip_hidden);
        facts.push(Fact::new("strip", "", vec![cells]));
    }
    facts
}
