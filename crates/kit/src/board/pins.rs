//! Draws pins: the numbered circles that tie each sentence of a story's card to its subject on the stage.
//!
//! A pin sits on the edge of its subject, and covers no text and no other pin. Positions are tried in this order: the
//! left or right end of a fact or lamp; an edge that is clear of neighbours; any edge; the nearest free position.

use super::layout::Layout;

use super::room::{Occupancy, Target};
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, grown, joined, segment};
use crate::scene::{Area, Scene, SceneLink, Subject};
use engine::sim::{NodeId, RecordId};

const RADIUS: f64 = 13.0;
/// A narrow stage has no margin to spare, so a pin of the full size would touch the text beside it.
const NARROW_STAGE_RADIUS: f64 = 10.5;

/// The positions on a subject's edge, the best first. (-1, -1) is its top left corner, and (1, 1) its bottom right.
#[rustfmt::skip]
const EDGES: [(f64, f64); 10] = [
    (-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0), (0.0, -1.0), (0.0, 1.0), (-0.5, -1.0), (-0.5, 1.0), (-1.0, 0.0), (1.0, 0.0),
];
/// The left and right ends. Above or below a fact, a pin could be taken to mean the next row.
const ENDS: &[(f64, f64)] = EDGES.split_at(8).1;

/// The maximum width of an unlabelled message. A callout may displace such messages if the stage is full.
const SYMBOL_WIDTH_MAX: f64 = 40.0;

const NUMBER_FONT_SIZE: f64 = 15.0;
const OUTLINE_CORNER_RADIUS: f64 = 7.0;
/// How far an outline stands off its subject, on the left and on the right.
const OUTLINE_MARGIN: f64 = 2.0;
/// How far outside its subject a pin's centre may be, the best first: for `ENDS`, and for `EDGES`.
const END_DISTANCES: &[f64] = &[12.0, 9.0];
const EDGE_DISTANCES: &[f64] = &[2.0, 7.0, 12.0, 17.0];
/// How far a pin's bounding square may reach into text.
const TEXT_OVERLAP_MAX: f64 = 1.5;
/// How much of the stage's width a callout's text must leave free.
const CALLOUT_MARGINS: f64 = 60.0;
const CALLOUT_EXTRA_WIDTH: f64 = 24.0;
const CALLOUT_HEIGHT: f64 = 32.0;

impl Card {
    /// Whether the message that the record `sent` sent has a pin.
    pub(super) fn is_pinned(&self, sent: RecordId) -> bool {
        let mut pins = self.pins.iter().flatten();
        pins.any(|pin| matches!(pin, Subject::Messages(all) if all.first() == Some(&sent)))
    }
}

/// Draws the pins of the sentences that the card has shown so far.
pub fn draw(card: &Card, staging: &Staging, layout: &Layout, room: &mut Occupancy, overlay: &mut Svg) {
    let mut placed_pins: Vec<Area> = Vec::new();
    let mut numbers = Svg::default();
    for (number, pin) in (1..).zip(card.pins.iter().flatten().take(card.told())) {
        // Charts and tables of logs are outside the stage.
        if staging.is_beside_logs && matches!(pin, Subject::Cells(_)) || matches!(pin, Subject::Chart(_)) {
            continue;
        }
        if let Subject::Facts(nodes, fact) = pin
            && let Some(id) = nodes.first().filter(|id| layout.node_box(**id).is_dot())
        {
            draw_callout((*id, fact), staging, layout, room, overlay);
        }
        let mut areas = subject_areas(pin, &staging.scene, layout, room);
        if let Subject::Circle(..) = pin {
            overlay.circle("outline", areas[0].at, areas[0].size.x / 2.0);
            // Shrinks the bounding square until its corners lie just outside the circle: 0.146 is (1 - 1/√2) / 2.
            areas[0] = grown(areas[0], RADIUS / 2.0 - 0.146 * areas[0].size.x);
        } else if is_fact_or_lamp(pin) || matches!(pin, Subject::Frame(_)) {
            for area in &areas {
                let size = at(area.size.x + 2.0 * OUTLINE_MARGIN, area.size.y);
                overlay.rect("outline", Area { size, ..*area }, OUTLINE_CORNER_RADIUS);
            }
        }
        let found = place_on_subject(pin, &areas, &placed_pins, staging, room);
        if found.is_none() {
            room.missing.push(format!("pin {number} has no place"));
            room.unplaced_pin_count += 1;
        }
        let Some(pin_area) = found.or_else(|| nearby(pin, card, layout, room)) else {
            continue;
        };
        room.taken.push(pin_area);
        placed_pins.push(pin_area);
        numbers.open("pin");
        numbers.circle("", pin_area.at, if layout.is_tall() { NARROW_STAGE_RADIUS } else { RADIUS });
        numbers.centred("", pin_area.at, Font::bold(NUMBER_FONT_SIZE), &number.to_string());
        numbers.close();
    }
    room.record_text(&mut numbers);
    overlay.text += &numbers.text;
}

fn is_fact_or_lamp(subject: &Subject) -> bool {
    matches!(subject, Subject::Facts(..) | Subject::Lamp(_))
}

/// The best position for a pin on the edge of one of its subject's `areas`.
fn place_on_subject(
    subject: &Subject,
    areas: &[Area],
    placed_pins: &[Area],
    staging: &Staging,
    room: &Occupancy,
) -> Option<Area> {
    // A pin must avoid the other lamps, which are close together on a narrow stage.
    let other_lamps =
        room.targets.iter().filter(|(target, area)| matches!(target, Target::Lamp(_)) && !areas.contains(area));
    let obstacles: Vec<Area> = other_lamps.map(|(_, area)| *area).chain(placed_pins.iter().copied()).collect();
    let on_any_area = |edges| areas.iter().find_map(|area| place_on_edge(*area, edges, room, &obstacles));
    let first_area = *areas.first()?;
    let preferred = if is_fact_or_lamp(subject) {
        let with_arrowheads = [&obstacles[..], &room.tips[..]].concat();
        place_on_edge(first_area, ENDS, room, &with_arrowheads).or_else(|| on_any_area(ENDS))
    } else if matches!(subject, Subject::Nodes(_) | Subject::Cells(_) | Subject::Messages(_) | Subject::Set(_)) {
        place_on_edge(first_area, &EDGES, room, &neighbours(first_area, placed_pins, staging, room))
    } else {
        None
    };
    preferred.or_else(|| on_any_area(&EDGES))
}

/// What a pin on the area `own` should not touch, or it would seem to point there: other nodes and messages, the marks
/// of cut links, other pins, and arrowheads.
fn neighbours(own: Area, placed_pins: &[Area], staging: &Staging, room: &Occupancy) -> Vec<Area> {
    let nodes_and_messages = room
        .targets
        .iter()
        .filter(|(target, area)| matches!(target, Target::Node(_) | Target::Message(_)) && *area != own);
    let cuts = staging.scene.links.iter().filter(|link| link.cut_ab || link.cut_ba).map(middle);
    nodes_and_messages
        .map(|(_, area)| *area)
        .chain(cuts.filter(|_| staging.partition.is_none()))
        .chain(placed_pins.iter().chain(&room.tips).copied())
        .collect()
}

/// The fallback: the free position nearest to where the subject is, or would be if it had fitted.
fn nearby(pin: &Subject, card: &Card, layout: &Layout, room: &Occupancy) -> Option<Area> {
    let wanted = match pin {
        Subject::Nodes(nodes) | Subject::Facts(nodes, _) => layout.node_box(*nodes.first()?).area.at,
        Subject::Cells(cells) => layout.node_box(cells.first()?.0).area.at,
        Subject::Messages(all) => {
            let trail = card.trails.iter().find(|trail| all.contains(&trail.sent))?;
            layout.lane(trail.from, trail.to).at(0.5)
        }
        _ => return None,
    };
    let size = at(2.0 * RADIUS, 2.0 * RADIUS);
    Some(Area { at: room.nearest_free(wanted, size).unwrap_or(wanted), size })
}

/// Writes a fact in a callout beside a node that is drawn as a dot, and so shows no facts itself.
fn draw_callout(
    (id, fact): (NodeId, &'static str),
    staging: &Staging,
    layout: &Layout,
    room: &mut Occupancy,
    overlay: &mut Svg,
) -> Option<()> {
    let plate = staging.plates.get(id.index())?;
    let found = plate.facts.iter().find(|other| other.id == fact)?;
    let (name, font) = (&staging.scene.nodes[id.index()].name, Font::bold(layout.font_size + 1.0));
    let words = format!("{} {name} · {}", plate.kind.noun, found.line());
    let words = overlay.truncate_to_fit(&words, font, layout.size.x - CALLOUT_MARGINS);
    let (dot, size) = (layout.node_box(id).area, at(font.width(&words) + CALLOUT_EXTRA_WIDTH, CALLOUT_HEIGHT));
    let size_with_pin = at(size.x + 30.0, size.y + 10.0);
    let over_symbols = || {
        let mut room = room.clone();
        room.taken
            .retain(|area| area.size.x > SYMBOL_WIDTH_MAX || room.targets.iter().any(|(_, target)| target == area));
        room.nearest_free(dot.at, size_with_pin)
    };
    let area = Area { at: room.nearest_free(dot.at, size_with_pin).or_else(over_symbols)?, size };
    overlay.path("outline", &segment(dot.at, area.at));
    overlay.rect("node__shape", area, OUTLINE_CORNER_RADIUS);
    overlay.centred("", area.at, font, &words);
    room.taken.push(area);
    room.callouts.push(area);
    room.targets.push((Target::Fact(id, fact), area));
    room.record_text(overlay);
    Some(())
}

/// The middle of a link, with the marks of its cut if it has one.
fn middle(link: &SceneLink) -> Area {
    let side = if link.cut_ab || link.cut_ba { 40.0 } else { 8.0 };
    Area { at: link.way.at(0.5), size: at(side, side) }
}

fn subject_areas(pin: &Subject, scene: &Scene, layout: &Layout, room: &Occupancy) -> Vec<Area> {
    let link =
        |(a, b): (NodeId, NodeId)| scene.links.iter().find(|it| (it.a, it.b) == (a.min(b), a.max(b))).map(middle);
    let targets: Vec<Target> = match pin {
        // A group of dots gets one bounding box.
        Subject::Nodes(nodes) if nodes.iter().all(|id| layout.node_box(*id).is_dot()) => {
            let areas = nodes.iter().map(|id| layout.node_box(*id).area);
            return areas.reduce(joined).into_iter().collect();
        }
        Subject::Nodes(nodes) => nodes.iter().map(|id| Target::Node(*id)).collect(),
        Subject::Facts(nodes, fact) => nodes.iter().map(|id| Target::Fact(*id, fact)).collect(),
        Subject::Chart(_) => Vec::new(),
        Subject::Messages(all) | Subject::Timed(all) => all.iter().map(|sent| Target::Message(*sent)).collect(),
        Subject::Cells(cells) => cells.iter().map(|(id, _)| Target::Node(*id)).collect(),
        Subject::Set(set) => vec![Target::Set(*set)],
        Subject::Lamp(lamp) => vec![Target::Lamp(*lamp)],
        Subject::Link(a, b) => return link((*a, *b)).into_iter().collect(),
        Subject::Links(all) => return all.iter().copied().filter_map(link).collect(),
        Subject::Circle(middle, radius) => {
            let side = 2.0 * layout.fit.length(*radius);
            return vec![Area { at: layout.fit.place(*middle), size: at(side, side) }];
        }
        Subject::Frame(frame) => return vec![layout.fit.area(*frame)],
    };
    targets.into_iter().filter_map(|target| room.area_of(target)).collect()
}

/// A place on the edge of an area where a pin covers no words and no other pin.
fn place_on_edge(area: Area, edges: &[(f64, f64)], room: &Occupancy, obstacles: &[Area]) -> Option<Area> {
    let size = at(2.0 * RADIUS, 2.0 * RADIUS);
    let distances = if edges == ENDS { END_DISTANCES } else { EDGE_DISTANCES };
    for distance in distances {
        for (x, y) in edges {
            let half = at(area.size.x / 2.0 + distance, area.size.y / 2.0 + distance);
            let pin_area = Area { at: at(area.at.x + x * half.x, area.at.y + y * half.y), size };
            if room.is_on_stage(pin_area)
                && !room.covers_text(grown(pin_area, -TEXT_OVERLAP_MAX))
                && !obstacles.iter().any(|other| other.meets(&pin_area))
            {
                return Some(pin_area);
            }
        }
    }
    None
}
