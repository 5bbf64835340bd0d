//! Draws what the stage adds while the reader injects faults: a repair button at each fault, numbered pins for the
//! consequences, and a label on a link whose next message will be intercepted.

use super::layout::Layout;
use super::pins;
use super::room::Occupancy;
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, chip_width, curve};
use crate::scene::{Area, Point, Subject};
use engine::sim::{Input, NodeId};
use std::rc::Rc;

/// With more faults than this, the stage has no buttons for them.
const BUTTONS_MAX: usize = 6;
/// The height of a button, and of the area round it that takes presses.
const BUTTON_HEIGHT: f64 = 28.0;
const TAP_TARGET: f64 = 44.0;

/// How much wider a button is than its text.
const BUTTON_EXTRA_WIDTH: f64 = 20.0;
const TAP_CORNER_RADIUS: f64 = 8.0;
const CHIP_EXTRA_HEIGHT: f64 = 7.0;
/// How far outside a plate's edge the centre of its button is.
const EDGE_OFFSET: f64 = 5.0;
/// The distance between the positions that are tried along that edge.
const EDGE_STEP: f64 = 8.0;
/// How much nearer a button is to its own disc than to any other.
const DISC_LEAD: f64 = 10.0;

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
    /// The full description: "Restart S1".
    pub words: String,
    /// What it does.
    pub inputs: Vec<Input>,
}

/// What is marked on a stage.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Marks {
    /// The node of each consequence, in order. One without a node uses up its number, but gets no pin.
    pub pins: Vec<Option<NodeId>>,
    /// The repairs.
    pub remedies: Vec<Remedy>,
    /// The sender and receiver whose next message will be intercepted, and a label that says what will happen to it.
    pub armed: Option<(NodeId, NodeId, &'static str)>,
}

/// Marks as they are drawn.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct DrawnMarks {
    /// The SVG of everything except the buttons.
    pub markup: Rc<str>,
    /// The button of each remedy that has room.
    pub buttons: Vec<(Remedy, Rc<str>)>,
}

impl Marks {
    /// Draws the marks in the space that the plates leave free.
    pub(super) fn draw(&self, staging: &Staging, layout: &Layout, room: &mut Occupancy) -> DrawnMarks {
        let (mut svg, font) = (Svg::default(), Font::bold(layout.font_size));
        let mut buttons = Vec::new();
        for remedy in self.remedies.iter().filter(|_| self.remedies.len() <= BUTTONS_MAX) {
            let size = at(f64::max(font.width(remedy.label) + BUTTON_EXTRA_WIDTH, TAP_TARGET), BUTTON_HEIGHT);
            let Some(wanted) = Self::preferred_position(remedy.place, staging, layout) else { continue };
            let at_node = match remedy.place {
                RemedyPlace::Node(id) if layout.has_discs => reserve_at_disc(room, layout, id, wanted, size),
                RemedyPlace::Node(id) if !layout.node_box(id).is_dot() => {
                    reserve_on_edge(room, layout.node_box(id).area, size)
                }
                _ => None,
            };
            let Some(place) = at_node.or_else(|| reserve_near(room, wanted, size)) else { continue };
            let mut button = Svg::default();
            button.rect("remedy__hit", Area { at: place, size: at(size.x, TAP_TARGET) }, TAP_CORNER_RADIUS);
            button.rect("remedy__shape", Area { at: place, size }, BUTTON_HEIGHT / 2.0);
            button.centred("", place, font, remedy.label);
            room.record_text(&mut button);
            room.signs.push(Area { at: place, size });
            buttons.push((remedy.clone(), button.text.into()));
        }
        if let Some((from, to, words)) = self.armed {
            let size = at(chip_width(font, words), font.size + CHIP_EXTRA_HEIGHT);
            let lane = layout.lane(from, to);
            svg.path("armed__way", &curve(lane.piece(0.0, 0.5)));
            if let Some(place) = reserve_near(room, lane.at(0.5), size) {
                svg.chip("armed", at(place.x - size.x / 2.0, place.y), font, words);
            }
        }
        // `pins::draw` takes a story's card, so the consequences become a card that has only pins.
        let subject = |node: &Option<NodeId>| Some(Subject::Nodes(node.iter().copied().collect()));
        let card = Card { pins: self.pins.iter().map(subject).collect(), ..Card::default() };
        pins::draw(&card, staging, layout, room, &mut svg);
        DrawnMarks { markup: svg.text.into(), buttons }
    }

    fn preferred_position(place: RemedyPlace, staging: &Staging, layout: &Layout) -> Option<Point> {
        Some(match place {
            // Beside a disc, and away from the middle, where the arrows are.
            RemedyPlace::Node(id) if layout.has_discs => {
                let disc = layout.node_box(id).area.at;
                let outward = at(disc.x - layout.size.x / 2.0, disc.y - layout.size.y / 2.0);
                at(disc.x + TAP_TARGET.copysign(outward.x), disc.y + BUTTON_HEIGHT.copysign(outward.y))
            }
            // On the left half of a plate's lower edge.
            RemedyPlace::Node(id) => {
                let plate = layout.node_box(id).area;
                at(plate.at.x - plate.size.x / 4.0, plate.at.y + plate.size.y / 2.0)
            }
            RemedyPlace::Link(a, b) => layout.wire(a, b).beside(BUTTON_HEIGHT).at(0.5),
            // At the lower end of the wall between the sides.
            RemedyPlace::Rift => staging.partition.as_ref()?.foot(&staging.scene, layout.size)?,
            // In a corner, since the messages cross in the middle.
            RemedyPlace::Network => at(TAP_TARGET, layout.size.y - BUTTON_HEIGHT),
        })
    }
}

/// Reserves a position on the lower or upper edge of a plate, at which a button covers no text and no other node.
fn reserve_on_edge(room: &mut Occupancy, plate: Area, size: Point) -> Option<Point> {
    // Positions run from flush left to flush right, and one step further at each end.
    let flush_left = plate.at.x - (plate.size.x - size.x) / 2.0;
    let steps = ((plate.size.x - size.x) / EDGE_STEP) as i32;
    let x_candidates = || (-1..=steps + 1).map(|step| flush_left + EDGE_STEP * f64::from(step));
    let below = plate.size.y / 2.0 + EDGE_OFFSET;
    let mut places =
        [below, -below].into_iter().flat_map(|y| x_candidates().map(move |x| Area { at: at(x, plate.at.y + y), size }));
    let area = places.find(|area| {
        room.is_on_stage(*area)
            && !room.covers_text(*area)
            && room.taken.iter().all(|it| *it == plate || !it.meets(area))
    })?;
    room.taken.push(area);
    Some(area.at)
}

/// Reserves a position that is clearly nearer to the disc `id` than to any other, so that it is plain whose the button is.
fn reserve_at_disc(room: &mut Occupancy, layout: &Layout, id: NodeId, wanted: Point, size: Point) -> Option<Point> {
    let own = layout.node_box(id).area.at;
    let is_nearest = |place: Point| {
        let mut others = layout.node_boxes.iter().map(|node_box| node_box.area.at).filter(|other| *other != own);
        others.all(|other| place.distance(other) > place.distance(own) + DISC_LEAD)
    };
    let Some(at) = room.nearest_free_where(wanted, size, &is_nearest) else {
        room.missing.push(format!("the button of node {} is not at its disc", id.0));
        return None;
    };
    room.taken.push(Area { at, size });
    Some(at)
}

fn reserve_near(room: &mut Occupancy, wanted: Point, size: Point) -> Option<Point> {
    let at = room.nearest_free(wanted, size)?;
    room.taken.push(Area { at, size });
    Some(at)
}
