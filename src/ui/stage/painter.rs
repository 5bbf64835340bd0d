//! Per-frame updates: message positions, their tails, and the time left on timers.
//!
//! Yew renders the structure when a step changed it; between steps this sets one transform or
//! attribute for each thing that moves, and nothing else. A transform is set by its numbers: to
//! write it as text, and have the browser read that, takes six times as long.
//!
//! Only new messages are asked for their elements: asking all of them would take a fifth of a frame's script.
//!
//! Three parallel lists describe the messages. A [`SceneMessage`] has the timing and the path (`way`). Its [`Sprite`]
//! has the look, and while the run is paused a position (`rest`). Its `MovingMessage` has what the painter remembers.

use crate::scene::{Point, SceneMessage, Way, decimal};
use crate::sim::{MessageId, Micros, NodeId};
use kit::board::{Board, Sprite, time_left};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgGraphicsElement, SvgTransform};

/// In `message_near`, the path behind a message is divided into this many segments, and counts as this much further.
const TRAIL_SEGMENTS: i32 = 8;
const TRAIL_PENALTY: f64 = 8.0;
/// The distance to a message's centre is divided by this, so that it only breaks ties.
const TIE_BREAK_DIVISOR: f64 = 20.0;
/// The `last_pause` of a new message.
const NEVER_PAUSED: (f64, f64) = (0.0, 0.0);

/// The moving parts of a stage; clones paint the same one.
#[derive(Clone, Default)]
pub struct Painter(Rc<RefCell<Parts>>);

#[derive(Default)]
struct Parts {
    board: Rc<Board>,
    /// The parent of the message elements.
    layer: Option<Element>,
    /// One for each message of the board, in order.
    messages: Vec<MovingMessage>,
    /// The tail of each message that has an arrow of its own.
    tails: Vec<Element>,
    /// One for each of the board's arcs, and of its countdowns.
    arcs: Vec<Element>,
    countdowns: Vec<Element>,
    now: Micros,
}

struct MovingMessage {
    id: MessageId,
    transform: Option<SvgTransform>,
    /// At the last pause: the message's true progress, and the progress at which it was drawn (both from 0 to 1). They
    /// differ if it was moved to avoid an overlap.
    last_pause: (f64, f64),
    /// Whether it is hidden, because it passes under words.
    is_hidden: bool,
    /// Where it was painted last.
    at: Point,
}

impl PartialEq for Painter {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Painter {
    /// Takes over the elements that Yew has just rendered for a board, and paints them.
    pub fn attach(&self, board: &Rc<Board>, svg: &Element) {
        let mut parts = self.0.borrow_mut();
        let layer = svg.query_selector(".messages").ok().flatten();
        // A message keeps its element for its whole lifetime, so only new ones are looked up: a few of hundreds.
        let mut previous = core::mem::take(&mut parts.messages);
        if parts.layer != layer {
            previous.clear();
        }
        let (elements, now) = (layer.as_ref().map(Element::children), parts.now);
        // The messages are in nearly the same order as before, so each search starts after the previous match.
        let mut search_from = 0;
        let track_message = |((index, message), sprite): ((u32, &SceneMessage), &Sprite)| {
            let is_same = |moving: &MovingMessage| moving.id == message.id;
            let found_ahead = previous[search_from..].iter().position(is_same).map(|offset| search_from + offset);
            let old_index = found_ahead.or_else(|| previous[..search_from].iter().position(is_same));
            let (known_transform, last_pause, is_hidden) = match old_index {
                Some(old_index) => {
                    search_from = old_index + 1;
                    let old = &mut previous[old_index];
                    (old.transform.take(), old.last_pause, old.is_hidden)
                }
                None => (None, NEVER_PAUSED, false),
            };
            let look_up_transform = || elements.as_ref()?.item(index).as_ref().and_then(transform);
            MovingMessage {
                id: message.id,
                transform: known_transform.or_else(look_up_transform),
                last_pause: sprite.rest.map_or(last_pause, |(fraction, _)| (Sprite::progress(message, now), fraction)),
                is_hidden,
                at: Point::default(),
            }
        };
        parts.messages = (0..).zip(&board.scene.messages).zip(&board.sprites).map(track_message).collect();
        parts.layer = layer;
        parts.board = board.clone();
        (parts.arcs, parts.countdowns) = (all(svg, ".arc"), all(svg, ".timer__left"));
        parts.tails = all(svg, ".flight__tail");
        parts.repaint(None);
    }

    /// Moves everything to where it is at the time `now`.
    pub fn paint(&self, now: Micros) {
        let mut parts = self.0.borrow_mut();
        let before = parts.now;
        parts.now = now;
        parts.repaint(Some(before));
    }

    /// The length of the link between two nodes, which no message's way on it exceeds by much.
    pub(in crate::ui) fn length(&self, from: NodeId, to: NodeId) -> f64 {
        let parts = self.0.borrow();
        let link = parts.board.scene.links.iter().find(|link| (link.a, link.b) == (from.min(to), from.max(to)));
        let middle = |id: NodeId| parts.board.figures.get(id.index()).map_or(Point::default(), |figure| figure.area.at);
        let way = link.map_or(Way::line(middle(from), middle(to)), |link| link.way);
        // A link may be curved, so measure it through its midpoint.
        way.from.distance(way.at(0.5)) + way.at(0.5).distance(way.to)
    }

    /// The message in flight that is nearest to `at`, within `reach`. People aim behind a moving target, so the
    /// fraction `lag` of its path behind it counts too, with a penalty. Messages drawn as dots count only `with_dots`.
    pub(in crate::ui) fn message_near(&self, at: Point, reach: f64, lag: f64, with_dots: bool) -> Option<MessageId> {
        let parts = self.0.borrow();
        let all = parts.board.scene.messages.iter().zip(&parts.board.sprites).zip(&parts.messages);
        let all = all.filter(|((message, sprite), _)| message.lost.is_none() && (with_dots || !sprite.look.is_dot()));
        let distances = all.map(|((message, sprite), moving)| {
            let (here, size) = (moving.at, sprite.look.size());
            let gap_to_capsule = Point {
                x: ((at.x - here.x).abs() - size.x / 2.0).max(0.0),
                y: ((at.y - here.y).abs() - size.y / 2.0).max(0.0),
            };
            let progress = Sprite::progress(message, parts.now);
            let trail_point =
                |k: i32| message.way.at((progress - lag * f64::from(k) / f64::from(TRAIL_SEGMENTS)).max(0.0));
            let trail_distances = (0..=TRAIL_SEGMENTS).map(|k| trail_point(k).distance(at) + TRAIL_PENALTY);
            let distance = trail_distances.fold(gap_to_capsule.distance(Point::default()), f64::min);
            // The distance to the centre breaks ties between overlapping messages.
            (message.id, distance, distance + here.distance(at) / TIE_BREAK_DIVISOR)
        });
        let near = distances.filter(|(_, distance, _)| *distance <= reach);
        near.min_by_key(|(.., cost)| sort_key(*cost)).map(|(id, ..)| id)
    }

    /// The time at which the next [`Painter::attach`] paints.
    pub fn set_now(&self, now: Micros) {
        self.0.borrow_mut().now = now;
    }
}

impl Parts {
    /// Updates whatever has changed since the time `before`, or everything if there is no such time.
    fn repaint(&mut self, before: Option<Micros>) {
        let (board, mut tails) = (&self.board, self.tails.iter());
        let all = board.scene.messages.iter().zip(&board.sprites).zip(&self.messages);
        let (fractions, mut positions): (Vec<f64>, Vec<Point>) =
            all.map(|((message, sprite), moving)| moving.position(message, sprite, self.now)).unzip();
        board.separate(&mut positions);
        for (index, (sprite, moving)) in board.sprites.iter().zip(&mut self.messages).enumerate() {
            let tail = if sprite.has_arrow { tails.next() } else { None };
            let (x, y) = tenths(positions[index]);
            if before.is_some() && tenths(moving.at) == (x, y) {
                continue;
            }
            moving.at = positions[index];
            if let Some(transform) = &moving.transform {
                // This fails only for a read-only transform.
                let _ = transform.set_translate((x / 10.0) as f32, (y / 10.0) as f32);
            }
            if let Some(tail) = tail {
                set(tail, "d", &sprite.tail(fractions[index], moving.at));
            }
        }
        for (index, moving) in self.messages.iter_mut().enumerate() {
            if moving.is_hidden != board.is_under_words(index, &positions) {
                moving.is_hidden = !moving.is_hidden;
                if let Some(element) = self.layer.as_ref().and_then(|layer| layer.children().item(index as u32)) {
                    set(&element, "data-under-words", if moving.is_hidden { "true" } else { "false" });
                }
            }
        }
        for (arc, element) in board.arcs.iter().zip(&self.arcs) {
            // A timer's arc has the length 1. Draw one dash for the time left, and then a gap that covers the rest.
            set(element, "stroke-dasharray", &format!("{} 2", decimal(arc.left(self.now), 4)));
        }
        for (timer, element) in board.countdowns.iter().zip(&self.countdowns) {
            // Setting a text lays the whole drawing out again, even if it is the same.
            let left = time_left(timer, self.now);
            if before.is_none_or(|before| time_left(timer, before) != left) {
                element.set_text_content(Some(&left));
            }
        }
    }
}

impl MovingMessage {
    /// The progress at which a message is drawn, and its position. After a pause it continues from where it was drawn,
    /// at a speed that still makes it arrive on time.
    fn position(&self, message: &SceneMessage, sprite: &Sprite, now: Micros) -> (f64, Point) {
        let (progress, (paused_at, drawn_at)) = (Sprite::progress(message, now), self.last_pause);
        // The progress at which the message will stop, converted from millionths.
        let end = f64::from(message.leg.until_ppm) / 1e6;
        let is_after_pause = progress >= paused_at && paused_at < end;
        let fraction = if is_after_pause {
            let share_of_rest = (progress - paused_at) / (end - paused_at);
            drawn_at + share_of_rest * (end - drawn_at)
        } else {
            progress
        };
        sprite.rest.unwrap_or_else(|| (fraction, message.way.at(fraction)))
    }
}

fn all(svg: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = svg.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|k| list.item(k)?.dyn_into().ok()).collect()
}

/// A distance in whole tenths of a unit, which unlike a float can be the key of `min_by_key`.
pub(super) fn sort_key(distance: f64) -> u32 {
    (distance * 10.0) as u32
}

/// A position rounded to a tenth of a unit: smaller movements are invisible and not worth an update.
fn tenths(at: Point) -> (f64, f64) {
    (libm::round(at.x * 10.0), libm::round(at.y * 10.0))
}

/// The transform of a message's element, which gets one if it is new.
fn transform(element: &Element) -> Option<SvgTransform> {
    let list = element.dyn_ref::<SvgGraphicsElement>()?.transform().base_val();
    if list.number_of_items() == 0 {
        set(element, "transform", "translate(0 0)");
    }
    list.get_item(0).ok()
}

fn set(element: &Element, name: &str, value: &str) {
    // This fails only for an invalid attribute name.
    let _ = element.set_attribute(name, value);
}
