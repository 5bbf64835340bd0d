//! The numbers of a card's sentences, each on its subject.

use super::layout::Layout;

use super::room::{Room, Target};
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, grown, joined, segment};
use crate::scene::{Area, Scene, SceneLink, Subject};
use engine::sim::{NodeId, RecordId};

const RADIUS: f64 = 13.0;

/// Where on the edge of its subject a pin may sit, the best first. A fact has it at one end, between no two rows.
#[rustfmt::skip]
const EDGES: [(f64, f64); 10] = [
    (-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0), (0.0, -1.0), (0.0, 1.0), (-0.5, -1.0), (-0.5, 1.0), (-1.0, 0.0), (1.0, 0.0),
];
const ENDS: &[(f64, f64)] = EDGES.split_at(8).1;

/// A message without words is at most this wide. On a full stage, a fact that a card points at may cover it.
const SIGN_MAX: f64 = 40.0;

impl Card {
    /// Whether a message bears a number.
    pub(super) fn is_pinned(&self, sent: RecordId) -> bool {
        let mut pins = self.pins.iter().flatten();
        pins.any(|pin| matches!(pin, Subject::Messages(all) if all.first() == Some(&sent)))
    }
}

pub fn draw(card: &Card, staging: &Staging, layout: &Layout, room: &mut Room, notes: &mut Svg) {
    let mut discs: Vec<Area> = Vec::new();
    let mut numbers = Svg::default();
    for (number, pin) in (1..).zip(card.pins.iter().flatten().take(card.told())) {
        if staging.is_beside_logs && matches!(pin, Subject::Cells(_)) || matches!(pin, Subject::Chart(_)) {
            continue;
        }
        if let Subject::Facts(nodes, fact) = pin
            && let Some(id) = nodes.first().filter(|id| layout.seat(**id).is_dot())
        {
            call_out((*id, fact), staging, layout, room, notes);
        }
        let mut areas = areas(pin, &staging.scene, layout, room);
        let is_fact = matches!(pin, Subject::Facts(..) | Subject::Lamp(_));
        if let Subject::Circle(..) = pin {
            notes.circle("outline", areas[0].at, areas[0].size.x / 2.0);
            // A pin on a corner of this square touches the circle from outside.
            areas[0] = grown(areas[0], RADIUS / 2.0 - 0.146 * areas[0].size.x);
        } else if is_fact {
            areas.iter().for_each(|area| notes.rect("outline", *area, 7.0));
        }
        // On a narrow stage, the sign of the next lamp is where a lamp's pin would be.
        let lamps = (room.targets.iter()).filter(|it| matches!(it.0, Target::Lamp(_)) && !areas.contains(&it.1));
        let others: Vec<Area> = lamps.map(|it| it.1).chain(discs.iter().copied()).collect();
        let place = |edges| areas.iter().find_map(|area| disc(*area, edges, room, &others));
        // Between two plates or two labels, a pin would be read as the neighbour's.
        let apart = || {
            let is_whole =
                matches!(pin, Subject::Nodes(_) | Subject::Cells(_) | Subject::Messages(_) | Subject::Set(_));
            let own = areas.first().filter(|_| is_whole)?;
            let is_rival = |it: &&(Target, Area)| matches!(it.0, Target::Node(_) | Target::Message(_)) && it.1 != *own;
            let plates = room.targets.iter().filter(is_rival);
            let cuts = staging.scene.links.iter().filter(|link| link.cut_ab || link.cut_ba).map(middle);
            let others: Vec<Area> = plates
                .map(|it| it.1)
                .chain(cuts.filter(|_| staging.partition.is_none()))
                .chain(discs.iter().chain(&room.tips).copied())
                .collect();
            disc(*own, &EDGES, room, &others)
        };
        let off_tips = || disc(*areas.first()?, ENDS, room, &[&others[..], &room.tips[..]].concat());
        let found =
            is_fact.then(|| off_tips().or_else(|| place(ENDS))).flatten().or_else(apart).or_else(|| place(&EDGES));
        if found.is_none() {
            room.missing.push(format!("pin {number} has no place"));
        }
        let Some(disc) = found.or_else(|| nearby(pin, card, layout, room)) else {
            continue;
        };
        room.taken.push(disc);
        discs.push(disc);
        numbers.open("pin");
        numbers.circle("", disc.at, RADIUS);
        numbers.centred("", disc.at, Font::bold(15.0), &number.to_string());
        numbers.close();
    }
    room.read(&mut numbers);
    notes.text += &numbers.text;
}

/// On a stage too small for a subject, its pin stands as near as it can to where that would be.
fn nearby(pin: &Subject, card: &Card, layout: &Layout, room: &Room) -> Option<Area> {
    let wanted = match pin {
        Subject::Nodes(nodes) | Subject::Facts(nodes, _) => layout.seat(*nodes.first()?).area.at,
        Subject::Cells(cells) => layout.seat(cells.first()?.0).area.at,
        Subject::Messages(all) => {
            let trail = card.trails.iter().find(|trail| all.contains(&trail.sent))?;
            layout.lane(trail.from, trail.to).at(0.5)
        }
        _ => return None,
    };
    let size = at(2.0 * RADIUS, 2.0 * RADIUS);
    Some(Area { at: room.near(wanted, size).unwrap_or(wanted), size })
}

/// Writes a fact of a dot beside it.
fn call_out(
    (id, fact): (NodeId, &'static str),
    staging: &Staging,
    layout: &Layout,
    room: &mut Room,
    notes: &mut Svg,
) -> Option<()> {
    let plate = staging.plates.get(id.index())?;
    let found = plate.facts.iter().find(|other| other.id == fact)?;
    let (name, font) = (&staging.scene.nodes[id.index()].name, Font::bold(layout.letters + 1.0));
    let words = format!("{} {name} · {}", plate.kind.noun, found.line());
    let words = notes.fitted(&words, font, layout.size.x - 60.0);
    let (dot, size) = (layout.seat(id).area, at(font.width(&words) + 24.0, 32.0));
    let with_pin = at(size.x + 30.0, size.y + 10.0);
    let over_signs = || {
        let mut room = room.clone();
        room.taken.retain(|area| area.size.x > SIGN_MAX || room.targets.iter().any(|target| target.1 == *area));
        room.near(dot.at, with_pin)
    };
    let area = Area { at: room.near(dot.at, with_pin).or_else(over_signs)?, size };
    notes.path("outline", &segment(dot.at, area.at));
    notes.rect("node__shape", area, 7.0);
    notes.centred("", area.at, font, &words);
    room.taken.push(area);
    room.targets.push((Target::Fact(id, fact), area));
    room.read(notes);
    Some(())
}

/// The middle of a link, with the marks of its cut if it has one.
fn middle(link: &SceneLink) -> Area {
    let side = if link.cut_ab || link.cut_ba { 40.0 } else { 8.0 };
    Area { at: link.way.at(0.5), size: at(side, side) }
}

fn areas(pin: &Subject, scene: &Scene, layout: &Layout, room: &Room) -> Vec<Area> {
    let link =
        |(a, b): (NodeId, NodeId)| scene.links.iter().find(|it| (it.a, it.b) == (a.min(b), a.max(b))).map(middle);
    let targets: Vec<Target> = match pin {
        // A crowd is one thing.
        Subject::Nodes(nodes) if nodes.iter().all(|id| layout.seat(*id).is_dot()) => {
            let areas = nodes.iter().map(|id| layout.seat(*id).area);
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
    };
    targets.into_iter().filter_map(|target| room.area_of(target)).collect()
}

/// A place on the edge of an area where a pin covers no words and no other pin.
fn disc(area: Area, edges: &[(f64, f64)], room: &Room, others: &[Area]) -> Option<Area> {
    let size = at(2.0 * RADIUS, 2.0 * RADIUS);
    let aways: &[f64] = if edges == ENDS { &[12.0, 9.0] } else { &[2.0, 7.0, 12.0, 17.0] };
    for away in aways {
        for (x, y) in edges {
            let half = at(area.size.x / 2.0 + away, area.size.y / 2.0 + away);
            let disc = Area { at: at(area.at.x + x * half.x, area.at.y + y * half.y), size };
            if room.is_within(disc)
                && !room.covers_words(grown(disc, -1.5))
                && !others.iter().any(|other| other.meets(&disc))
            {
                return Some(disc);
            }
        }
    }
    None
}
