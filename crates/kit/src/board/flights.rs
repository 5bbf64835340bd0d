//! Draws the arrows of messages in flight, and keeps moving labels from overlapping.
//!
//! An arrow runs from the sender to the receiver. It is thin, and the message trails a wedge on it, its *tail*.
//! On a crowded stage, all messages from one node to another share one thin arrow instead. Periodic messages, such as
//! heartbeats, get a shared arrow only while the run is paused. All lengths are in pixels.

use super::Board;
use super::capsule::reach_px;
use super::layout::PHONE_WIDTH;
use super::room::Target;
use super::staging::Staging;
use super::svg::{Svg, arrowhead, at, contains_point, coordinates, curve, grown, tinted, within};
use super::traffic::{Sprite, Traffic};
use crate::scene::{Area, Point, SceneMessage, Shape, Tint, Way};
use engine::sim::{Micros, NodeId};
use std::rc::Rc;

/// With more non-periodic messages than this, the stage is crowded and arrows are shared.
const OWN_ARROWS_MAX: usize = 40;
/// More shared arrows than this are unreadable in motion, so they are drawn only while the run is paused.
const MOVING_ARROWS_MAX: usize = 100;
/// The length of the head of a message's own arrow.
pub(super) const ARROWHEAD_LENGTH: f64 = 11.0;
const SHARED_ARROWHEAD_LENGTH: f64 = ARROWHEAD_LENGTH * 0.7;
/// From the middle of a message to the point of its tail.
const TAIL_LENGTH: f64 = 120.0;
const PHONE_TAIL_LENGTH: f64 = 60.0;
const TAIL_WIDTH: f64 = 13.0;
const JOINING_WIDTH: f64 = 4.0;
/// The whole distance from sender to receiver, in parts per million.
const WHOLE_PATH_PPM: u32 = 1_000_000;

/// Two labels start to move apart vertically when the horizontal gap between them is smaller than this.
const AVOIDANCE_DISTANCE: f64 = 24.0;
/// The vertical gap between two labels that pass each other.
const LABEL_GAP: f64 = 2.0;
/// Separating two labels may push one onto a third, so it is repeated this many times.
const SEPARATION_PASSES: i32 = 3;

/// The arrows of all messages in flight, as three layers of SVG.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Flights {
    /// The thin arrows that several messages share.
    pub shared: Rc<str>,
    /// The arrows that belong to one message each, in the order of the messages.
    pub own: Rc<str>,
    /// A copy of the thin lines in `own`, drawn on top of the nodes' boxes (plates). Without it, an arrow that passes
    /// behind a node would seem to end there.
    pub over_plates: Rc<str>,
}

/// The shared arrows that were drawn last. They change far less often than the messages on them.
#[derive(Default)]
pub(super) struct SharedArrowCache {
    /// The (sender, receiver) and the colour of each arrow.
    arrows: Vec<((NodeId, NodeId), Tint)>,
    markup: Rc<str>,
}

impl Sprite {
    /// SVG path data for the tail of this message, which is drawn at `position`. `progress` runs from 0 to 1.
    pub fn tail(&self, progress: f64, position: Point) -> String {
        let (start, end) = self.span;
        let reached = start + progress * (end - start);
        if let Some(cross) = self.look.cross_at() {
            // A lost message has no arrow, so its tail leads all the way from its sender to the cross.
            let to = at(position.x + cross.x, position.y + cross.y);
            return wedge(Way { to, ..self.lane.piece(0.0, reached) }, TAIL_WIDTH);
        }
        let lane_length = self.lane.from.distance(self.lane.to).max(1.0);
        let behind = self.lane.piece(f64::max(reached - self.tail_length / lane_length, 0.0), reached);
        if contains_point(grown(Area { at: position, size: self.look.size() }, 2.0), behind.to) {
            return wedge(behind, TAIL_WIDTH);
        }
        // The message was moved aside to avoid an overlap, so a thin wedge joins it to its arrow.
        wedge(behind, TAIL_WIDTH) + &wedge(Way::line(behind.to, position), JOINING_WIDTH)
    }
}

/// Path data for a shape that widens along `way`, from a point to `width`.
fn wedge(way: Way, width: f64) -> String {
    let [right_via, left_via] = [1.0, -1.0].map(|side| coordinates(way.beside(side * width / 4.0).via));
    let [right, left] = [1.0, -1.0].map(|side| coordinates(way.beside(side * width / 2.0).to));
    let point = coordinates(way.from);
    format!("M{point}Q{right_via} {right}L{left}Q{left_via} {point}")
}

impl Traffic<'_> {
    /// Draws the arrows, and sets `has_arrow` on each message that gets its own. It draws none while a story's card
    /// highlights its own messages, whose arrows `trails.rs` draws.
    pub(super) fn draw_arrows(&self, staging: &Staging, sprites: &mut [Sprite]) -> Flights {
        let (messages, is_paused) = (&staging.scene.messages, self.showing.resting);
        let is_shown = |message: &SceneMessage| message.from != message.to && !self.card.dims_others();
        let is_crowded = self.has_many_nodes() || messages.len() > OWN_ARROWS_MAX + staging.periodic.len();
        let (mut own, mut over_plates, mut shared) = (Svg::default(), Svg::default(), Vec::new());
        for (message, sprite) in messages.iter().zip(sprites).filter(|(message, _)| is_shown(message)) {
            let (is_periodic, ends) = (staging.periodic.contains(&message.id), (message.from, message.to));
            let will_not_arrive = message.leg.until_ppm < WHOLE_PATH_PPM;
            // An arrow may stop short of its receiver only if the list of messages below the stage names that receiver.
            let ends_at_partition = staging.has_list && staging.partition.is_some() && will_not_arrive;
            sprite.has_arrow = !is_crowded && (!is_periodic || sprite.look.has_words() && !is_paused);
            if sprite.has_arrow {
                sprite.tail_length = if self.layout.size.x < PHONE_WIDTH { PHONE_TAIL_LENGTH } else { TAIL_LENGTH };
                let end = ends_at_partition.then(|| staging.wall_crossing(ends, sprite.lane)).flatten();
                let path = end.map_or(sprite.lane, |end| sprite.lane.piece(0.0, end));
                self.draw_own_arrow(message, sprite, path, &mut own, &mut over_plates);
                // A label gets a pointed tip, to show its direction, only if it hides most of a short arrow.
                let hidden_length = 2.0 * (reach_px(sprite.look.heading, sprite.look.size()) + ARROWHEAD_LENGTH);
                sprite.look.has_tip = sprite.lane.from.distance(sprite.lane.to) < hidden_length;
            } else if message.lost.is_none() && (is_paused && !ends_at_partition || !is_periodic) {
                // A shared arrow has the colour of its last non-periodic message, and is neutral if it has none.
                match shared.binary_search_by_key(&ends, |(ends, _)| *ends) {
                    Err(index) if is_periodic => shared.insert(index, (ends, Tint::NEUTRAL)),
                    Err(index) => shared.insert(index, (ends, message.glyph.tint)),
                    Ok(index) if !is_periodic => shared[index].1 = message.glyph.tint,
                    Ok(_) => {}
                }
            }
        }
        if shared.len() > MOVING_ARROWS_MAX && !is_paused {
            shared.clear();
        }
        Flights { shared: self.draw_shared_arrows(shared), own: own.text.into(), over_plates: over_plates.text.into() }
    }

    fn draw_shared_arrows(&self, arrows: Vec<((NodeId, NodeId), Tint)>) -> Rc<str> {
        let mut cache = self.layout.shared_arrows.borrow_mut();
        if cache.arrows != arrows {
            let mut svg = Svg::default();
            for &((from, to), tint) in &arrows {
                open_arrow_group(&mut svg, "flight", tint, (from, to));
                draw_thin_arrow(&mut svg, self.layout.lane(from, to), SHARED_ARROWHEAD_LENGTH);
                svg.close();
            }
            *cache = SharedArrowCache { arrows, markup: svg.text.into() };
        }
        cache.markup.clone()
    }

    fn draw_own_arrow(&self, message: &SceneMessage, sprite: &Sprite, path: Way, svg: &mut Svg, over_plates: &mut Svg) {
        let is_client_message = message.glyph.shape == Shape::Pill;
        let class = if is_client_message { "flight flight--client" } else { "flight" };
        open_arrow_group(svg, class, message.glyph.tint, (message.from, message.to));
        if message.lost.is_none() {
            draw_thin_arrow(svg, path, ARROWHEAD_LENGTH);
            over_plates.open(&tinted(class, message.glyph.tint));
            draw_thin_arrow(over_plates, path, ARROWHEAD_LENGTH);
            over_plates.close();
        }
        let progress = Sprite::progress(message, self.showing.now);
        // In a paused run, `rest` overrides the true position with one at which the message covers nothing.
        let (progress, position) = sprite.rest.unwrap_or((progress, message.way.at(progress)));
        svg.path("flight__tail", &sprite.tail(progress, position));
        svg.close();
    }
}

fn open_arrow_group(svg: &mut Svg, class: &str, tint: Tint, (from, to): (NodeId, NodeId)) {
    svg.text += &format!(
        "<g class=\"{class} tint-{}\" data-role=\"flight\" data-from=\"{}\" data-to=\"{}\">",
        tint.0, from.0, to.0
    );
}

fn draw_thin_arrow(svg: &mut Svg, path: Way, head_length: f64) {
    svg.path("flight__line", &curve(path));
    // The path may be curved, so the head takes its direction from the last stretch.
    let near_end = path.at(0.94);
    svg.path("flight__head", &arrowhead(near_end, path.to, head_length));
}

impl Board {
    /// Whether to hide message `index` because it overlaps text, given the `positions` of all messages.
    /// One with a label is hidden only while it passes behind the plate of a third node. A message is never hidden if it
    /// is a tiny dot, was placed for a pause, or was lost.
    pub fn is_under_words(&self, index: usize, positions: &[Point]) -> bool {
        // A label may be overlapped this far before its text is.
        const LABEL_PADDING: f64 = 5.0;
        let area = |index: usize| Area { at: positions[index], size: self.sprites[index].look.size() };
        let sprite = &self.sprites[index];
        if sprite.look.is_tiny_dot() || sprite.rest.is_some() || sprite.look.lost.is_some() {
            return false;
        }
        if sprite.look.has_words() {
            let (message, label) = (&self.scene.messages[index], grown(area(index), -LABEL_PADDING));
            let mut plates = self.scene.nodes.iter().zip(&self.figures).filter(|(_, figure)| !figure.is_dot);
            let is_third = |id| id != message.from && id != message.to && !self.room.absent.contains(&id);
            return plates.any(|(node, figure)| is_third(node.id) && figure.area.meets(&label));
        }
        let own_area = grown(area(index), -1.0);
        let overlaps_label =
            |other: usize| self.sprites[other].look.has_words() && grown(area(other), -LABEL_PADDING).meets(&own_area);
        self.room.covers_text(own_area) || (0..positions.len()).any(overlaps_label)
    }

    /// The position at which each message is drawn at the time `now`.
    pub fn places(&self, now: Micros) -> Vec<Point> {
        let messages = self.scene.messages.iter().zip(&self.sprites);
        let mut positions: Vec<Point> =
            messages.map(|(message, sprite)| sprite.rest.map_or(message.position(now), |(_, at)| at)).collect();
        self.separate(&mut positions);
        positions
    }

    /// Adjusts the positions of moving labels: keeps them within the stage's width, and shifts them vertically where
    /// they would overlap each other, a button, or the label of a link or set.
    pub fn separate(&self, positions: &mut [Point]) {
        let moving = self.sprites.iter().enumerate().filter(|(_, it)| it.look.has_words() && it.rest.is_none());
        let labels: Vec<(usize, Point)> = moving.map(|(index, sprite)| (index, sprite.look.size())).collect();
        for (index, size) in &labels {
            positions[*index].x = within(positions[*index].x, size.x / 2.0, self.size.x - size.x / 2.0);
        }
        let set_labels = self.room.targets.iter().filter(|(target, _)| matches!(target, Target::Set(_)));
        for _ in 0..SEPARATION_PASSES {
            for (k, (index, size)) in labels.iter().enumerate() {
                for (other, other_size) in &labels[..k] {
                    let label = Area { at: positions[*index], size: *size };
                    let shift = shift_to_avoid(label, Area { at: positions[*other], size: *other_size });
                    positions[*index].y += shift / 2.0;
                    positions[*other].y -= shift / 2.0;
                }
                for obstacle in self.room.signs.iter().chain(set_labels.clone().map(|(_, area)| area)) {
                    positions[*index].y += shift_to_avoid(Area { at: positions[*index], size: *size }, *obstacle);
                }
            }
        }
    }
}

/// How far a label must move down (up, if negative) to clear an obstacle. The shift grows gradually as the two approach
/// horizontally, so that the label does not jump.
fn shift_to_avoid(label: Area, obstacle: Area) -> f64 {
    // Two rectangles touch when the distance between their centres is the mean of their sizes.
    let touching_distance = label.size.toward(obstacle.size, 0.5);
    let offset_y = label.at.y - obstacle.at.y;
    let gap_x = (label.at.x - obstacle.at.x).abs() - touching_distance.x;
    let closeness = within(1.0 - gap_x / AVOIDANCE_DISTANCE, 0.0, 1.0);
    let needed_y = (touching_distance.y + LABEL_GAP) * closeness;
    (needed_y - offset_y.abs()).max(0.0).copysign(offset_y)
}
