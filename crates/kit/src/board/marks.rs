//! What free play adds to a board: the numbers of consequences, and on each fault a button that repairs it.

use super::layout::Layout;
use super::pins;
use super::room::Room;
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, chip_width, curve};
use crate::scene::{Area, Point, Subject};
use engine::sim::{Input, NodeId};
use std::rc::Rc;

/// With more faults than this, the stage has no buttons for them.
const BUTTONS_MAX: usize = 6;
/// The height of a button, and of the area round it that takes presses.
const BUTTON: f64 = 28.0;
const TARGET: f64 = 44.0;

/// Where a fault is.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum RemedyPlace {
    /// At a node.
    Node(NodeId),
    /// On a link.
    Link(NodeId, NodeId),
    /// Between the sides of a partition.
    Rift,
    /// On all links.
    Network,
}

/// The repair of a fault that lasts.
#[derive(Clone, PartialEq, Debug)]
pub struct Remedy {
    /// Where the fault is.
    pub place: RemedyPlace,
    /// One word: "Restart".
    pub label: &'static str,
    /// The same with its object: "Restart S1".
    pub words: String,
    /// What it does.
    pub inputs: Vec<Input>,
}

/// What is marked on a stage.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Marks {
    /// The node of each consequence, in order.
    pub pins: Vec<Option<NodeId>>,
    /// The repairs.
    pub remedies: Vec<Remedy>,
    /// A link whose next message is awaited, and what will be done to that.
    pub armed: Option<(NodeId, NodeId, &'static str)>,
}

/// Marks as they are drawn.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct DrawnMarks {
    /// All that cannot be pressed.
    pub markup: Rc<str>,
    /// The button of each remedy that has room.
    pub buttons: Vec<(Remedy, Rc<str>)>,
}

impl Marks {
    /// Draws them where the plates leave room.
    pub(super) fn draw(&self, staging: &Staging, layout: &Layout, room: &mut Room) -> DrawnMarks {
        let (mut svg, font) = (Svg::default(), Font::bold(layout.letters));
        let mut buttons = Vec::new();
        for remedy in self.remedies.iter().filter(|_| self.remedies.len() <= BUTTONS_MAX) {
            let size = at(f64::max(font.width(remedy.label) + 20.0, TARGET), BUTTON);
            let on_edge = match remedy.place {
                RemedyPlace::Node(id) if !layout.seat(id).is_dot() && !layout.has_discs => {
                    take_edge(room, layout.seat(id).area, size)
                }
                _ => None,
            };
            let Some(place) = on_edge.or_else(|| take(room, Self::place_of(remedy.place, staging, layout)?, size))
            else {
                continue;
            };
            let mut button = Svg::default();
            button.rect("remedy__hit", Area { at: place, size: at(size.x, TARGET) }, 8.0);
            button.rect("remedy__shape", Area { at: place, size }, BUTTON / 2.0);
            button.centred("", place, font, remedy.label);
            room.read(&mut button);
            room.buttons.push(Area { at: place, size });
            buttons.push((remedy.clone(), button.text.into()));
        }
        if let Some((from, to, words)) = self.armed {
            let size = at(chip_width(font, words), font.size + 7.0);
            let lane = layout.lane(from, to);
            svg.path("armed__way", &curve(lane.piece(0.0, 0.5)));
            if let Some(place) = take(room, lane.at(0.5), size) {
                svg.chip("armed", at(place.x - size.x / 2.0, place.y), font, words);
            }
        }
        let subject = |node: &Option<NodeId>| Some(Subject::Nodes(node.iter().copied().collect()));
        let card = Card { pins: self.pins.iter().map(subject).collect(), ..Card::default() };
        pins::draw(&card, staging, layout, room, &mut svg);
        DrawnMarks { markup: svg.text.into(), buttons }
    }

    fn place_of(place: RemedyPlace, staging: &Staging, layout: &Layout) -> Option<Point> {
        Some(match place {
            // Beside a disc, and away from the middle, where the arrows are.
            RemedyPlace::Node(id) if layout.has_discs => {
                let disc = layout.seat(id).area.at;
                let outward = at(disc.x - layout.size.x / 2.0, disc.y - layout.size.y / 2.0);
                at(disc.x + TARGET.copysign(outward.x), disc.y + BUTTON.copysign(outward.y))
            }
            RemedyPlace::Node(id) => {
                let plate = layout.seat(id).area;
                at(plate.at.x - plate.size.x / 4.0, plate.at.y + plate.size.y / 2.0)
            }
            RemedyPlace::Link(a, b) => layout.wire(a, b).beside(BUTTON).at(0.5),
            RemedyPlace::Rift => staging.partition.as_ref()?.foot(&staging.scene, layout.size)?,
            RemedyPlace::Network => at(layout.size.x / 2.0, layout.size.y / 2.0),
        })
    }
}

/// A place across the lower or the upper edge of a plate, where a button covers no words and nothing of another node.
fn take_edge(room: &mut Room, plate: Area, size: Point) -> Option<Point> {
    let (left, edge) = (plate.at.x - (plate.size.x - size.x) / 2.0, plate.size.y / 2.0 + 5.0);
    let lefts = || (-1..=((plate.size.x - size.x) / 8.0) as i32 + 1).map(|k| left + 8.0 * f64::from(k));
    let mut places =
        [edge, -edge].into_iter().flat_map(|y| lefts().map(move |x| Area { at: at(x, plate.at.y + y), size }));
    let area = places.find(|area| {
        room.is_within(*area)
            && !room.covers_words(*area)
            && room.taken.iter().all(|it| *it == plate || !it.meets(area))
    })?;
    room.taken.push(area);
    Some(area.at)
}

fn take(room: &mut Room, wanted: Point, size: Point) -> Option<Point> {
    let at = room.near(wanted, size)?;
    room.taken.push(Area { at, size });
    Some(at)
}
