//! Messages on the stage: how each looks, and the way that it takes.

use super::capsule::{Face, Look, heading, reach_px};
use super::flights::HEAD;
use super::labelling::Candidate;
use super::layout::Layout;
use super::room::Room;
use super::staging::{Card, Staging};
use super::{Showing, Still};
use crate::scene::{Capsule, Glyph, Point, SceneLink, SceneMessage, Tint, Vital, Way};
use engine::internal::words::loss_words;
use engine::sim::{LossReason, Micros};

/// With this many nodes, messages are specks.
const SWARM: usize = 20;
/// So few specks show nothing of a crowd.
const STRAYS_MAX: usize = 3;

/// With more messages than this, they are specks too: their letters would be a heap, and costly to move.
const FLOOD: usize = 120;

/// How far the engine takes a message that a cut will stop, in parts per million.
const HALFWAY_PPM: u32 = 500_000;

/// At most this part of a way is left out at each end, to keep a message clear of the nodes.
const END_MAX: f64 = 0.3;

/// A message as it is drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Courier {
    /// How it looks.
    pub look: Look,
    /// Where it is drawn while the run stands still, and how far along its way that is.
    pub rest: Option<(f64, Point)>,
    /// Whether it has an arrow of its own.
    pub has_arrow: bool,
    /// From its sender's edge to its receiver's.
    pub(super) lane: Way,
    /// Where on that lane its way begins and ends.
    pub(super) span: (f64, f64),
}

impl Courier {
    /// How far a message has come at a time, from 0 to 1.
    pub fn progress(message: &SceneMessage, now: Micros) -> f64 {
        let leg = message.leg;
        f64::from(if message.held { leg.from_ppm } else { leg.at_ppm(now) }) / 1e6
    }
}

pub struct Traffic<'a> {
    pub layout: &'a Layout,
    pub card: &'a Card,
    pub showing: Showing<'a>,
    pub room: &'a mut Room,
}

impl Traffic<'_> {
    pub(super) fn is_swarm(&self) -> bool {
        self.layout.seats.len() >= SWARM
    }

    pub fn look(&self, glyph: &Glyph, capsule: Option<&Capsule>, way: Way, has_words: bool) -> Look {
        // The cards of a lesson without capsules name messages by their letters.
        let named = || {
            let name = (self.showing.name_of)(glyph)?;
            Some(Capsule::new(name).carrying(glyph.letters.to_owned(), Tint::NEUTRAL))
        };
        let words = has_words.then(|| capsule.cloned().or_else(named)).flatten();
        let face = match words {
            Some(words) => Face::Words(words),
            None if self.is_swarm() => Face::Speck,
            None if capsule.is_some() => Face::Sign,
            None => Face::Letters,
        };
        Look {
            face,
            glyph: glyph.clone(),
            heading: heading(way),
            has_tip: true,
            letters: self.layout.letters,
            is_answer: capsule.is_some_and(|capsule| capsule.is_answer),
            delay: None,
            held: false,
            lost: None,
        }
    }

    /// One for each message of the scene. Lost messages that have a trail leave the scene. At a card, so do those that no
    /// sentence points at, unless they are a crowd's.
    pub(super) fn couriers(&mut self, staging: &mut Staging, still: Option<&Still>) -> Vec<Courier> {
        let (card, capsules) = (self.card, core::mem::take(&mut staging.capsules));
        let trail = |message: &SceneMessage| card.trails.iter().find(|trail| trail.id == message.id);
        let is_crowd = staging.scene.messages.len() > if self.is_swarm() { STRAYS_MAX } else { FLOOD };
        let all = core::mem::take(&mut staging.scene.messages).into_iter().zip(capsules);
        let is_absent = |id| self.room.absent.contains(&id);
        let (mut messages, capsules): (Vec<_>, Vec<_>) = all
            .filter(|(message, _)| message.lost.is_none() || trail(message).is_none() && !card.dims())
            .filter(|(message, _)| is_crowd || !card.dims() || trail(message).is_some())
            .filter(|(message, _)| !is_absent(message.from) && !is_absent(message.to))
            .unzip();
        let (mut couriers, is_flood) = (Vec::new(), messages.len() > FLOOD);
        for (message, capsule) in messages.iter_mut().zip(&capsules) {
            let has_words = !is_flood || trail(message).is_some();
            let (look, lane) = (self.look(&message.glyph, capsule.as_ref(), message.way, has_words), message.way);
            let span = shorten(message, &look, staging);
            couriers.push(Courier { look, rest: None, has_arrow: false, lane, span });
        }
        let still = still.filter(|_| self.showing.resting);
        let candidates = self.candidates(&messages, &couriers, staging);
        let offsets = self.layout.labelled(&candidates, self.room, staging.stepped_at);
        let mut labelled = offsets.iter().map(|(id, _)| *id).collect();
        let leading = still.map_or_else(Vec::new, |still| (still.name)(&candidates, staging, &mut labelled));
        for ((message, capsule), Courier { look, .. }) in messages.iter_mut().zip(&capsules).zip(&mut couriers) {
            let is_subject = trail(message).is_some();
            if is_flood && !is_subject {
                look.face = Face::Speck;
            } else if !is_subject && !labelled.contains(&message.id) {
                look.face = self.bare(message, capsule.as_ref(), staging);
            }
            if let Some((_, offset)) = offsets.iter().find(|(id, _)| *id == message.id) {
                message.way = message.way.beside(*offset);
            }
            look.held = message.held;
            look.delay = staging.delayed.iter().find(|(id, _)| *id == message.id).map(|(_, words)| words.clone());
            look.lost = message.lost.map(|reason| loss_words(reason, self.showing.lang));
        }
        if let Some(still) = still {
            (still.rest_all)(self, (&messages, &capsules), &leading, staging, &mut couriers);
        }
        staging.scene.messages = messages;
        couriers
    }

    /// How a message looks without its words.
    pub fn bare(&self, message: &SceneMessage, capsule: Option<&Capsule>, staging: &Staging) -> Face {
        match self.look(&message.glyph, capsule, message.way, false).face {
            Face::Sign | Face::Letters if staging.periodic.contains(&message.id) => Face::Dot,
            face => face,
        }
    }

    /// The messages that could have words though no card concerns them.
    fn candidates<'m>(
        &self,
        messages: &'m [SceneMessage],
        couriers: &[Courier],
        staging: &Staging,
    ) -> Vec<Candidate<'m>> {
        let mut candidates = Vec::new();
        for (message, Courier { look, .. }) in messages.iter().zip(couriers) {
            if let (Face::Words(capsule), true) = (&look.face, !self.is_swarm() && !self.card.dims()) {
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

/// Keeps a message off its sender, off its arrowhead, and before a cut, as far as its way is long enough. Returns the
/// part of the way that is left.
fn shorten(message: &mut SceneMessage, look: &Look, staging: &Staging) -> (f64, f64) {
    let (lane, length) = (message.way, message.way.from.distance(message.way.to).max(1.0));
    let is_periodic = staging.periodic.contains(&message.id);
    let (reach, head) = if is_periodic { (0.0, 0.0) } else { (reach_px(look.heading, look.size()), HEAD) };
    let start = f64::min(reach / length, END_MAX);
    let mut end = 1.0 - f64::min((reach + head) / length, END_MAX);
    if meets_cut(message, staging) {
        // The engine ends it halfway. This puts that place just before the cut.
        let stop = staging.rift_on((message.from, message.to), lane).unwrap_or(0.5) - reach / length - 0.02;
        end = start + 2.0 * f64::max(stop - start, 0.0);
        message.leg.until_ppm = message.leg.until_ppm.min(HALFWAY_PPM);
    }
    message.way = lane.piece(start, end);
    (start, end)
}

fn meets_cut(message: &SceneMessage, staging: &Staging) -> bool {
    let (from, to) = (message.from, message.to);
    let is_doomed = message.lost.map_or(message.leg.until_ppm == HALFWAY_PPM, |reason| reason == LossReason::Cut);
    let is_cut = |link: &SceneLink| {
        (link.a, link.b) == (from, to) && link.cut_ab || (link.b, link.a) == (from, to) && link.cut_ba
    };
    is_doomed && staging.scene.links.iter().any(is_cut)
}
