//! Turns each message of a scene into a sprite: chooses how much of it is shown, and fits its path between the nodes.

use super::capsule::{Face, Look, heading, reach_px};
use super::flights::ARROWHEAD_LENGTH;
use super::labelling::Candidate;
use super::layout::Layout;
use super::room::Occupancy;
use super::staging::{Card, Staging};
use super::{LazyDrawing, Showing};
use crate::scene::{Capsule, Glyph, Point, SceneLink, SceneMessage, Tint, Vital, Way};
use engine::internal::words::loss_words;
use engine::sim::{LossReason, Micros};

/// From this many nodes on, unlabelled messages are tiny dots.
const MANY_NODES: usize = 20;
/// On a stage with many nodes, more messages than this count as heavy traffic.
const LIGHT_TRAFFIC_MAX: usize = 3;

/// With more messages than this, all are tiny dots, since labels would be unreadable and slow to animate.
const DETAILED_MAX: usize = 120;

/// How far the engine takes a message that a cut will stop, in parts per million.
const HALFWAY_PPM: u32 = 500_000;

/// The largest fraction of a path that is trimmed at each end, to keep a message clear of the nodes.
const TRIM_MAX: f64 = 0.3;

/// The gap between a stopped message and the cut, as a fraction of the path.
const CUT_GAP_FRACTION: f64 = 0.02;

/// A message as it is drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Sprite {
    /// How it looks.
    pub look: Look,
    /// While the run is paused: its progress from 0 to 1, and its position, chosen to avoid overlaps.
    pub rest: Option<(f64, Point)>,
    /// Whether it has an arrow of its own.
    pub has_arrow: bool,
    /// How long its tail is at most, if it has an arrow.
    pub(super) tail_length: f64,
    /// The path from its sender's edge to its receiver's.
    pub(super) lane: Way,
    /// The fractions of `lane` between which its centre moves.
    pub(super) span: (f64, f64),
}

impl Sprite {
    /// How far a message has come at a time, from 0 to 1.
    pub fn progress(message: &SceneMessage, now: Micros) -> f64 {
        let leg = message.leg;
        f64::from(if message.held { leg.from_ppm } else { leg.at_ppm(now) }) / 1e6
    }
}

/// The context for drawing messages. `flights.rs`, `resting.rs` and `trails.rs` add methods to it.
pub struct Traffic<'a> {
    pub layout: &'a Layout,
    pub card: &'a Card,
    pub showing: Showing<'a>,
    pub room: &'a mut Occupancy,
}

impl Traffic<'_> {
    pub(super) fn has_many_nodes(&self) -> bool {
        self.layout.node_boxes.len() >= MANY_NODES
    }

    pub fn look(&self, glyph: &Glyph, capsule: Option<&Capsule>, way: Way, has_label: bool) -> Look {
        // If the lesson gives no capsule, the label is the kind's name and its abbreviation, which the story's text uses.
        let default_capsule = || {
            let name = (self.showing.name_of)(glyph)?;
            Some(Capsule::new(name).carrying(glyph.letters.to_owned(), Tint::NEUTRAL))
        };
        let words = has_label.then(|| capsule.cloned().or_else(default_capsule)).flatten();
        let face = match words {
            Some(words) => Face::Words(words),
            None if self.has_many_nodes() => Face::TinyDot,
            None if capsule.is_some() => Face::Symbol,
            None => Face::Letters,
        };
        Look {
            face,
            glyph: glyph.clone(),
            heading: heading(way),
            has_tip: true,
            font_size: self.layout.font_size,
            is_answer: capsule.is_some_and(|capsule| capsule.is_answer),
            delay: None,
            held: false,
            lost: None,
        }
    }

    /// Removes the messages that are not drawn from the scene, and returns a sprite for each of the others.
    ///
    /// A message that the story's card is about has a *trail*, which replaces it once it is lost. While a card dims the
    /// stage, messages without a trail are removed too, unless the traffic is heavy.
    pub(super) fn sprites(&mut self, staging: &mut Staging, lazy: Option<&LazyDrawing>) -> Vec<Sprite> {
        let (card, capsules) = (self.card, core::mem::take(&mut staging.capsules));
        let trail = |message: &SceneMessage| card.trails.iter().find(|trail| trail.id == message.id);
        let light_traffic_max = if self.has_many_nodes() { LIGHT_TRAFFIC_MAX } else { DETAILED_MAX };
        let is_heavy_traffic = staging.scene.messages.len() > light_traffic_max;
        let all = core::mem::take(&mut staging.scene.messages).into_iter().zip(capsules);
        let is_absent = |id| self.room.absent.contains(&id);
        let (mut messages, capsules): (Vec<_>, Vec<_>) = all
            .filter(|(message, _)| message.lost.is_none() || trail(message).is_none() && !card.dims_others())
            .filter(|(message, _)| is_heavy_traffic || !card.dims_others() || trail(message).is_some())
            .filter(|(message, _)| !is_absent(message.from) && !is_absent(message.to))
            .unzip();

        // Every message starts with its label, since choosing among the labels needs their sizes.
        let (mut sprites, are_too_many) = (Vec::new(), messages.len() > DETAILED_MAX);
        for (message, capsule) in messages.iter_mut().zip(&capsules) {
            let has_label = !are_too_many || trail(message).is_some();
            let (look, lane) = (self.look(&message.glyph, capsule.as_ref(), message.way, has_label), message.way);
            let span = trim_path(message, &look, staging);
            sprites.push(Sprite { look, rest: None, has_arrow: false, tail_length: 0.0, lane, span });
        }

        // Chooses the labels that stay. A paused run gets more, by code that is downloaded later (`lazy`).
        let if_paused = lazy.filter(|_| self.showing.resting);
        let candidates = self.candidates(&messages, &sprites, staging);
        let offsets = self.layout.labelled(&candidates, self.room, staging.stepped_at);
        let mut labelled = offsets.iter().map(|(id, _)| *id).collect();
        let required_labels =
            if_paused.map_or_else(Vec::new, |lazy| (lazy.add_labels)(&candidates, staging, &mut labelled));
        for ((message, capsule), Sprite { look, .. }) in messages.iter_mut().zip(&capsules).zip(&mut sprites) {
            let has_trail = trail(message).is_some();
            if are_too_many && !has_trail {
                look.face = Face::TinyDot;
            } else if !has_trail && !labelled.contains(&message.id) {
                look.face = self.unlabelled_face(message, capsule.as_ref(), staging);
            }
            if let Some((_, offset)) = offsets.iter().find(|(id, _)| *id == message.id) {
                message.way = message.way.beside(*offset);
            }
            look.held = message.held;
            look.delay = staging.delayed.iter().find(|(id, _)| *id == message.id).map(|(_, words)| words.clone());
            look.lost = message.lost.map(|reason| loss_words(reason, self.showing.lang));
        }
        if let Some(lazy) = if_paused {
            (lazy.place_while_paused)(self, (&messages, &capsules), &required_labels, staging, &mut sprites);
        }
        staging.scene.messages = messages;
        sprites
    }

    /// How a message looks without its label.
    pub(crate) fn unlabelled_face(&self, message: &SceneMessage, capsule: Option<&Capsule>, staging: &Staging) -> Face {
        let has_label = false;
        match self.look(&message.glyph, capsule, message.way, has_label).face {
            Face::Symbol | Face::Letters if staging.periodic.contains(&message.id) => Face::Dot,
            face => face,
        }
    }

    /// The messages among which `labelling.rs` chooses those that get a label.
    fn candidates<'m>(
        &self,
        messages: &'m [SceneMessage],
        sprites: &[Sprite],
        staging: &Staging,
    ) -> Vec<Candidate<'m>> {
        let mut candidates = Vec::new();
        for (message, Sprite { look, .. }) in messages.iter().zip(sprites) {
            if let Face::Words(capsule) = &look.face
                && !self.has_many_nodes()
                && !self.card.dims_others()
            {
                candidates.push(Candidate {
                    message,
                    capsule: capsule.clone(),
                    size: look.size(),
                    is_periodic: staging.periodic.contains(&message.id),
                    will_wait: staging
                        .scene
                        .nodes
                        .get(message.to.index())
                        .is_some_and(|it| it.vital == Vital::Paused || it.slow > Micros::ZERO),
                });
            }
        }
        candidates
    }
}

/// Trims a message's path, so that it covers neither its sender nor its arrowhead, and stops before a cut. Returns the
/// fractions of the old path at which the new one starts and ends.
fn trim_path(message: &mut SceneMessage, look: &Look, staging: &Staging) -> (f64, f64) {
    let (lane, length) = (message.way, message.way.from.distance(message.way.to).max(1.0));
    let is_periodic = staging.periodic.contains(&message.id);
    let (half_extent, head_length) =
        if is_periodic { (0.0, 0.0) } else { (reach_px(look.heading, look.size()), ARROWHEAD_LENGTH) };
    let start = f64::min(half_extent / length, TRIM_MAX);
    let mut end = 1.0 - f64::min((half_extent + head_length) / length, TRIM_MAX);
    if is_stopped_by_cut(message, staging) {
        // The engine stops such a message at half its path, so the path is scaled to put its midpoint just before the
        // cut, which is at a partition's wall or else in the middle of the link.
        let cut = staging.wall_crossing((message.from, message.to), lane).unwrap_or(0.5);
        let stop = cut - half_extent / length - CUT_GAP_FRACTION;
        end = start + 2.0 * f64::max(stop - start, 0.0);
        message.leg.until_ppm = message.leg.until_ppm.min(HALFWAY_PPM);
    }
    message.way = lane.piece(start, end);
    (start, end)
}

fn is_stopped_by_cut(message: &SceneMessage, staging: &Staging) -> bool {
    let (from, to) = (message.from, message.to);
    let stops_halfway = message.lost.map_or(message.leg.until_ppm == HALFWAY_PPM, |reason| reason == LossReason::Cut);
    let is_cut = |link: &SceneLink| {
        (link.a, link.b) == (from, to) && link.cut_ab || (link.b, link.a) == (from, to) && link.cut_ba
    };
    stops_halfway && staging.scene.links.iter().any(is_cut)
}
