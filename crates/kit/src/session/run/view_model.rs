//! A run as the page draws it: plates and capsules, the sides of a partition, and the subjects of a card.
//!
//! A `Passage` is one message's journey. A *subject* is what a card's sentence points at, and a `Trail` is a message
//! whose path stays drawn for that sentence.

use super::link::queries;
use super::session::Session;
use crate::board::{Card, Ending, Partition, Plate, Side, Staging, Trail, sides};
use crate::scene::{Fact, Form, Glance, Piece, Scene, SceneLink, SceneNode, Site, Subject, Vital, groups};
use crate::session::view::fault_labels::short;
use crate::session::view::poor_links::poor_links;
use crate::session::world::monitored::Passage;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::{Lang, say};
use engine::sim::{Input, MessageId, Micros, NodeId, RecordId};

/// The most records that are looked through for a card or a strip, the latest first.
pub(super) const RECORDS_MAX: u32 = 4_000;
/// With more messages than this, only those that a card points at are labelled.
const CAPSULES_MAX: usize = 64;
/// The most trails of a card without pins.
const UNPINNED_TRAILS_MAX: usize = 2;

impl Session {
    /// The messages that ended from this record on, or are on their way, in the order of their sending.
    pub(super) fn passages(&self, first: u32) -> Vec<Passage> {
        let mut all: Vec<Passage> = Vec::new();
        let mut add = |passage: Passage| {
            // They come nearly in order.
            let position = all.iter().rposition(|other| other.sent < passage.sent);
            all.insert(position.map_or(0, |position| position + 1), passage);
        };
        for record in self.trace().range(first, self.state.at.records) {
            if let (AnyEvent::MessageEnd { message: id, from, to, lost }, Some(sent)) = (record.what, record.cause) {
                let ending = lost.map_or(Ending::Arrived, |(ppm, reason)| Ending::Lost(ppm, reason));
                add(Passage {
                    sent,
                    id,
                    from,
                    to,
                    ending,
                    had_effect: lost.is_none() && self.had_effect(&record),
                    until: record.at,
                });
            }
        }
        for flight in self.state.world.flights().into_iter().take(RECORDS_MAX as usize) {
            let (sent, id, from, to) = (flight.sent, flight.id, flight.from, flight.to);
            add(Passage { sent, id, from, to, ending: Ending::Flying, had_effect: false, until: self.now });
        }
        all
    }

    /// The scene as the page draws it, with the subjects of a step of the story.
    pub fn staging(&self, linger: Micros, card: Option<Card>, lang: Lang) -> Staging {
        let (world, mut scene) = (&self.state.world, self.scene(linger, lang));
        let servers: Vec<NodeId> = world.ids().filter(|id| world.is_server(*id)).collect();
        let partition = queries().and_then(|queries| (queries.partition)(self, &mut scene, &servers, lang));
        let plate = |node: &SceneNode| {
            let mut facts = world.facts(node.id, lang).unwrap_or_else(|| facts_of(&node.glance));
            // A node that is down shows only what is on its disk, and the unlabelled facts of its summary.
            facts.retain(|fact| fact.durable || fact.label.is_empty() || node.vital != Vital::Down);
            let kind = world.kind(node.id, lang);
            Plate { kind, facts }
        };

        let flights = world.flights();
        let labels_all = scene.messages.len() <= CAPSULES_MAX;
        let trail = |id| card.iter().flat_map(|card| &card.trails).find(|trail| trail.id == id);
        let (mut capsules, mut periodic) = (Vec::new(), Vec::new());
        for id in scene.messages.iter().map(|message| message.id) {
            // A message that is not in flight was lost. Its sending is searched for only if it needs a label.
            let sent = match flights.binary_search_by_key(&id, |flight| flight.id) {
                Ok(position) => Some(flights[position].sent),
                Err(_) if labels_all || trail(id).is_some() => self.sending_of_lost(id),
                Err(_) => None,
            };
            let own = || self.trace().capsule(sent.filter(|_| labels_all)?, lang);
            capsules.push(trail(id).map_or_else(own, |trail| trail.capsule.clone()));
            periodic.extend(sent.filter(|sent| self.is_periodic(*sent, id)).map(|_| id));
        }
        let is_transient = |link: &&SceneLink| {
            link.used && !(link.special || link.cut_ab || link.cut_ba || world.is_linked(link.a, link.b))
        };
        let (zones, here) = ((self.facts.zones)(&self.params, lang), self.state.at.records);
        let history = zones.iter().find(|zone| zone.form == Form::History);
        let history = history.and_then(|_| world.history(self.trace(), (here.saturating_sub(RECORDS_MAX), here), lang));
        Staging {
            plates: scene.nodes.iter().map(plate).collect(),
            capsules,
            periodic,
            transient_links: scene.links.iter().filter(is_transient).map(|link| (link.a, link.b)).collect(),
            poor_links: poor_links(&scene, world.network(), self.first_link_settings(), lang),
            stepped_at: self.state.at.now,
            delayed: Vec::new(),
            lamps: world.lamps(lang),
            discs: Vec::new(),
            sites: world.sites(lang),
            zones,
            partition,
            history,
            servers,
            card,
            scene,
            is_beside_logs: false,
            has_list: false,
            is_catching: false,
            is_opening: false,
        }
    }

    fn sending_of_lost(&self, id: MessageId) -> Option<RecordId> {
        let records = self.trace().range(0, self.state.at.records).rev();
        let is_its_end =
            |record: &AnyRecord| matches!(record.what, AnyEvent::MessageEnd { message, .. } if message == id);
        records.take(RECORDS_MAX as usize).find(is_its_end)?.cause
    }

    /// What a card of the story points at, so far.
    pub fn card(&self, index: usize, lang: Lang) -> Card {
        let (at, trace) = (&self.state.at, self.trace());
        let previous_card = at.story.iter().take(index).flatten().next_back();
        let since = previous_card.map_or(0, |(step, _)| *step);
        let records = trace.range(at.records.saturating_sub(RECORDS_MAX), at.records).rev();
        let records = records.take_while(|record| record.step >= since);
        let first = records.clone().last().map_or(at.records, |record| record.id.0);
        let passages = self.passages(first);
        let is_reached = at.story.len() > index;
        let pins = self.state.world.pins(index, trace, (first, at.records), &passages, is_reached);
        let mut card = Card { is_reached, is_first: index == 0, pins, ..Card::default() };
        // The messages that get a trail, and those whose label also gives their travel time.
        let (mut followed, mut timed) = (Vec::<RecordId>::new(), Vec::<RecordId>::new());
        for pin in card.pins.iter_mut().flatten() {
            if let Subject::Timed(sent) = pin {
                timed.extend(&*sent);
                *pin = Subject::Messages(core::mem::take(sent));
            }
        }
        for pin in card.pins.iter().flatten().take(card.told()) {
            if let Subject::Messages(sent) = pin {
                followed.extend(sent);
            }
        }
        if card.pins.is_empty() && is_reached {
            // The records run backwards, so `last` gives the one that set the step off.
            let event = records.take_while(|record| record.step + 1 == at.steps);
            let ended = event.clone().filter(|record| matches!(record.what, AnyEvent::MessageEnd { .. }));
            followed.extend(ended.filter_map(|record| record.cause).take(UNPINNED_TRAILS_MAX));
            card.actor = event.last().and_then(|record| record.node);
        }
        for passage in passages.iter().filter(|passage| passage.from != passage.to) {
            for id in [passage.from, passage.to] {
                if !is_reached && !card.others.contains(&id) {
                    card.others.push(id);
                }
            }
            if let (true, Some(glyph)) = (followed.contains(&passage.sent), trace.glyph(passage.sent)) {
                let Passage { sent, id, from, to, ending, .. } = *passage;
                let mut capsule = trace.capsule(sent, lang);
                if let (Some(capsule), true) = (&mut capsule, timed.contains(&sent))
                    && let Some(span) = self.duration(passage)
                {
                    capsule.verb += &say!(lang, " (takes {})", "（耗时 {}）", short(span));
                }
                card.trails.push(Trail { sent, id, from, to, glyph, capsule, ending });
            }
        }
        card
    }

    /// The way of a message that is in flight or has ended recently.
    pub fn trail(&self, id: MessageId, lang: Lang) -> Option<Trail> {
        let passages = self.passages(self.state.at.records.saturating_sub(RECORDS_MAX));
        let Passage { sent, from, to, ending, .. } = *passages.iter().find(|it| it.id == id && it.from != it.to)?;
        Some(Trail {
            sent,
            id,
            from,
            to,
            glyph: self.trace().glyph(sent)?,
            capsule: self.trace().capsule(sent, lang),
            ending,
        })
    }

    /// How long a message took to arrive, or will take unless something happens to it.
    fn duration(&self, passage: &Passage) -> Option<Micros> {
        let end = match passage.ending {
            Ending::Arrived => passage.until,
            Ending::Flying => self.state.world.flights().iter().find(|it| it.id == passage.id)?.leg.until_at,
            Ending::Lost(..) => return None,
        };
        Some(end - self.trace().head(passage.sent)?.at)
    }

    /// The sides of the partition, if the servers are split and a dividing line should be drawn. A client that reaches
    /// all sides must still be drawn on one, so it gets the label "not cut off".
    pub(super) fn partition(&self, scene: &mut Scene, servers: &[NodeId], lang: Lang) -> Option<Partition> {
        let sides = sides(scene, servers, &|from, to| self.state.world.network().cut(from, to).is_some())?;
        // A site that has failed as a whole is drawn dark, and needs no dividing line.
        let sites = self.state.world.sites(lang);
        if sides.iter().filter(|side| !Site::is_dark(&sites, side[0])).count() < 2 {
            return None;
        }
        let connected = groups(scene, servers);
        let component_count = |nodes: &[NodeId]| connected.iter().filter(|group| nodes.contains(&group[0])).count();
        // A side gets a caption such as "no majority" only if all its nodes are connected.
        let side = |nodes: Vec<NodeId>| Side {
            verdict: self.state.world.side(&nodes, lang).filter(|_| component_count(&nodes) == 1),
            nodes,
        };
        // If only a few single links were cut, marks on those links are clearer than a dividing line.
        let is_cut =
            |link: &&SceneLink| link.cut_ab && link.cut_ba && servers.contains(&link.a) && servers.contains(&link.b);
        let script = self.branch().script.before(self.state.at.steps).0;
        let mut since_heal = script.iter().rev().take_while(|entry| entry.input != Input::HealAll);
        let is_explicit_partition = since_heal.any(|entry| matches!(entry.input, Input::Partition(_)));
        if !is_explicit_partition
            && scene.links.iter().filter(is_cut).count() < sides.iter().map(|side| component_count(side)).sum()
        {
            return None;
        }
        let reaches_all_sides = |id: NodeId| {
            let mut own = scene.links.iter().filter(|link| link.a == id || link.b == id);
            !servers.contains(&id)
                && sides.iter().all(|side| !side.contains(&id))
                && own.all(|it| !it.cut_ab && !it.cut_ba)
        };
        let label = lang.pick("not cut off", "未被隔离");
        for node in scene
            .nodes
            .iter_mut()
            .filter(|node| reaches_all_sides(node.id) && node.signs.is_empty() && node.vital == Vital::Up)
        {
            node.signs.push(label.to_owned());
        }
        Some(Partition::new(sides.into_iter().map(side).collect()))
    }

    /// Whether a message is of those that go on all the time.
    pub(crate) fn is_periodic(&self, sent: RecordId, id: MessageId) -> bool {
        self.trace().is_periodic(sent) || self.state.world.is_background(id)
    }
}

/// For a lesson that declares no facts: unlabelled ones, made from the node's summary (`Glance`).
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
