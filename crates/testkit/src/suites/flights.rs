//! What one frame of a running stage must show of the messages in flight.

use engine::sim::Micros;
use kit::board::{Board, Staging};
use kit::scene::{Area, Point, Shape};

/// With more nodes or messages than this, a stage is a crowd, in which messages may share arrows and have no words.
const NODES_MAX: usize = 19;
const MESSAGES_MAX: usize = 40;

pub(super) fn assert_flights_can_be_read(staging: &Staging, board: &Board, now: Micros) {
    let (messages, places, arrows) =
        (&board.scene.messages, board.places(now), [&*board.flights.shared, &board.flights.own].concat());
    let is_crowd = board.figures.len() > NODES_MAX || messages.len() > MESSAGES_MAX;
    let capsule = |index: usize| {
        let place = staging.scene.messages.iter().position(|it| it.id == messages[index].id)?;
        staging.capsules[place].as_ref()
    };
    let worded = || (0..messages.len()).filter(|index| board.couriers[*index].look.has_words());
    for (index, (message, courier)) in messages.iter().zip(&board.couriers).enumerate() {
        let name = &message.words;
        if message.lost.is_some() || message.from == message.to {
            continue;
        }
        if !is_crowd && !courier.look.has_words() && !board.is_under_words(index, &places) {
            let middle = Area { at: places[index], size: Point::default() };
            let size = |other: usize| board.couriers[other].look.size().toward(Point::default(), 0.1);
            let covered = worded().find(|other| Area { at: places[*other], size: size(*other) }.meets(&middle));
            assert_eq!(covered, None, "“{name}” lies on words");
        }
        if staging.periodic.contains(&message.id) {
            assert!(!courier.has_arrow || courier.look.has_words(), "the periodic “{name}” has an arrow in motion");
            continue;
        }
        let has_arrow = arrows.contains(&format!("data-from=\"{}\" data-to=\"{}\"", message.from.0, message.to.0));
        assert!(has_arrow && (is_crowd || courier.has_arrow) || messages.len() > 100, "“{name}” has no arrow");
        let names_it = |other: usize| {
            messages[other].glyph == message.glyph
                && (message.glyph.shape != Shape::Pill || capsule(other) == capsule(index))
        };
        assert!(is_crowd || capsule(index).is_none() || worded().any(names_it), "no words tell what “{name}” is");
    }
}
