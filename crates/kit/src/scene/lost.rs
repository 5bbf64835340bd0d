//! Spreads out the symbols of messages that were lost at the same point, so that they do not overlap.

use super::SceneMessage;

/// How far the middles of two lost messages are apart at least, in stage units.
const SPACING_MIN: f64 = 44.0;
/// Above this count, each message stays where it was lost: on a crowded stage they are small.
const SPREAD_MAX: usize = 40;

/// Moves each lost message back along its path until it overlaps none that was lost earlier. A message with no room
/// on its path is omitted; it still appears in the events.
pub(crate) fn lay_apart(lost: &mut Vec<SceneMessage>) {
    if lost.len() > SPREAD_MAX {
        return;
    }
    let mut placed: Vec<SceneMessage> = Vec::with_capacity(lost.len());
    for mut message in lost.drain(..) {
        let length = message.way.from.distance(message.way.to).max(1.0);
        // A message stops at `until_ppm`, in parts per million of its path. Each try moves it a quarter of the spacing.
        let step_ppm = (SPACING_MIN / 4.0 / length * 1e6) as u32;
        let is_free = |message: &SceneMessage| {
            let at = |of: &SceneMessage| of.position(of.leg.until_at);
            let mut others = placed.iter();
            others.all(|other| at(other).distance(at(message)) >= SPACING_MIN)
        };
        while !is_free(&message) && message.leg.until_ppm > 0 {
            message.leg.until_ppm = message.leg.until_ppm.saturating_sub(step_ppm.max(1));
        }
        if is_free(&message) {
            placed.push(message);
        }
    }
    *lost = placed;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::{Glyph, Point, Shape, Tint, Way};
    use engine::sim::{Leg, LossReason, MessageId, Micros, NodeId};

    fn lost(id: u32, letters: &'static str, start: f64, until_ppm: u32) -> SceneMessage {
        let at = |x| Point { x, y: 100.0 };
        SceneMessage {
            id: MessageId(id),
            from: NodeId(0),
            to: NodeId(1),
            way: Way::line(at(start), at(500.0)),
            leg: Leg { from_at: Micros::ZERO, from_ppm: 0, until_at: Micros(9), until_ppm },
            held: false,
            lost: Some(LossReason::ReceiverDown),
            glyph: Glyph { letters, shape: Shape::Circle, tint: Tint(1) },
            words: String::new(),
        }
    }

    fn places(messages: &[SceneMessage]) -> Vec<f64> {
        let at = |message: &SceneMessage| message.position(Micros(9)).x;
        messages.iter().map(at).collect()
    }

    #[test]
    fn what_was_lost_at_one_place_lies_side_by_side() {
        let mut all: Vec<_> = (0..4).map(|id| lost(id, "F", 100.0, 1_000_000)).collect();
        lay_apart(&mut all);
        let places = places(&all);
        assert_eq!((places.len(), places[0]), (4, 500.0), "the first stays");
        let is_apart = |pair: &[f64]| pair[0] - pair[1] >= SPACING_MIN - 1e-6;
        assert!(places.windows(2).all(is_apart), "{places:?}");
    }

    #[test]
    fn where_there_is_no_room_the_first_stands_for_all() {
        let mut all: Vec<_> = (0..3).map(|id| lost(id, "F", 480.0, 1_000_000)).collect();
        lay_apart(&mut all);
        assert_eq!(places(&all), [500.0]);
        assert_eq!(all[0].id, MessageId(0));
    }

    #[test]
    fn what_lies_apart_stays() {
        let mut all = vec![lost(0, "F", 100.0, 200_000), lost(1, "F", 100.0, 900_000)];
        let before = all.clone();
        lay_apart(&mut all);
        assert_eq!(all, before);
    }
}
