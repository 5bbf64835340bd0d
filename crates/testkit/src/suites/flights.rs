//! What one frame of a running stage must show of the messages in flight.

use engine::i18n::Lang;
use engine::sim::{Micros, NodeId};
use kit::board::{Board, Staging};
use kit::scene::{Area, Point, Shape};
use kit::session::{Session, in_flight};

/// With more nodes or messages than this, a stage is a crowd, in which messages may share arrows and have no words.
const NODES_MAX: usize = 19;
const MESSAGES_MAX: usize = 40;
/// With more messages than this, arrows are not required.
const ARROWS_MAX: usize = 100;

/// Asserts that no unlabelled message covers a label, that each message has an arrow unless it is periodic, and that it
/// or a message like it is labelled. `board.sprites[i]` says how message `i` is drawn.
pub(super) fn assert_flights_can_be_read(staging: &Staging, board: &Board, now: Micros) {
    let (messages, places, arrows) =
        (&board.scene.messages, board.places(now), [&*board.flights.shared, &board.flights.own].concat());
    let is_crowd = board.figures.len() > NODES_MAX || messages.len() > MESSAGES_MAX;
    // The label that the lesson gives to the board's message with this index.
    let capsule = |index: usize| {
        let place = staging.scene.messages.iter().position(|it| it.id == messages[index].id)?;
        staging.capsules[place].as_ref()
    };
    let labelled = || (0..messages.len()).filter(|index| board.sprites[*index].look.has_words());
    for (index, (message, sprite)) in messages.iter().zip(&board.sprites).enumerate() {
        let name = &message.words;
        if message.lost.is_some() || message.from == message.to {
            continue;
        }
        if !is_crowd && !sprite.look.has_words() && !board.is_under_words(index, &places) {
            let middle = Area { at: places[index], size: Point::default() };
            // A label may be touched at its edge, so it counts as 10 % smaller.
            let inner_size = |other: usize| board.sprites[other].look.size().toward(Point::default(), 0.1);
            let covered = labelled().find(|other| Area { at: places[*other], size: inner_size(*other) }.meets(&middle));
            assert_eq!(covered, None, "“{name}” lies on words");
        }
        if staging.periodic.contains(&message.id) {
            assert!(!sprite.has_arrow || sprite.look.has_words(), "the periodic “{name}” has an arrow in motion");
            continue;
        }
        let has_arrow = arrows.contains(&format!("data-from=\"{}\" data-to=\"{}\"", message.from.0, message.to.0));
        assert!(has_arrow && (is_crowd || sprite.has_arrow) || messages.len() > ARROWS_MAX, "“{name}” has no arrow");
        // All messages of clients have the same shape, a pill, so their labels must be equal too.
        let is_same_kind = |other: usize| {
            messages[other].glyph == message.glyph
                && (message.glyph.shape != Shape::Pill || capsule(other) == capsule(index))
        };
        assert!(is_crowd || capsule(index).is_none() || labelled().any(is_same_kind), "no words tell what “{name}” is");
    }
}

/// Each message that is not periodic is in one row of the list, which has its look, its words and its two ends.
pub(super) fn assert_flights_are_listed(run: &Session, staging: &Staging) {
    let (rows, scene) = (in_flight(run, Lang::En), &staging.scene);
    let id_of = |name: &str| scene.nodes.iter().find(|node| node.name == name).expect("a row names nodes").id;
    // `names` lists nodes, ranges and counts, as in "S1 S3–S5 C1 (2 messages)".
    let is_among = |names: &str, id: NodeId| {
        names.split(' ').any(|part| match part.split_once('–') {
            Some((first, last)) => (id_of(first)..=id_of(last)).contains(&id),
            None => part == scene.nodes[id.index()].name,
        })
    };
    for (message, capsule) in scene.messages.iter().zip(&staging.capsules) {
        let own = Vec::from_iter(rows.iter().filter(|row| row.messages.contains(&message.id)));
        let must_be_listed = message.lost.is_none() && !staging.periodic.contains(&message.id);
        assert_eq!(own.len(), usize::from(must_be_listed), "the rows of “{}”", message.words);
        let Some(row) = own.first() else { continue };
        let mut routes = row.routes.split("; ").filter_map(|route| route.split_once(" → "));
        let has_ends = routes.any(|(from, to)| is_among(from, message.from) && is_among(to, message.to));
        let has_words = scene.messages.len() > MESSAGES_MAX || capsule.iter().all(|it| row.label.starts_with(&it.verb));
        assert!(has_ends && has_words && row.glyph == message.glyph, "“{}” is listed as {row:?}", message.words);
    }
}
