//! What lies under the plates: zones, sites, sets of nodes such as quorums, and the sides of a partition.

use super::layout::Layout;
use super::room::{Room, Target};
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, chip_width, corner, grown, holds, joined, pair, tinted};
use crate::scene::{Area, Point, SceneSet, Site, round};
use engine::i18n::Lang;

use engine::sim::NodeId;
use std::rc::Rc;

pub fn draw(staging: &Staging, card: &Card, layout: &Layout, room: &mut Room, notes: &mut Svg, lang: Lang) -> Rc<str> {
    let (mut svg, scene) = (Svg::default(), &staging.scene);
    let font = Font::bold(layout.letters);
    let has_node = |zone: Area| scene.nodes.iter().any(|node| holds(zone, node.at) && !room.absent.contains(&node.id));
    for (caption, area) in layout.captions.iter().filter(|(_, area)| has_node(*area)) {
        svg.rect("zone", *area, 12.0);
        let begin = at(corner(*area).x + 10.0, corner(*area).y + 14.0);
        svg.words("zone__caption", begin, font, caption);
    }
    for site in &staging.sites {
        site_box(&mut svg, site, layout);
    }
    room.read(&mut svg);
    let sets = || scene.sets.iter().enumerate().filter(|_| card.shows_sets());
    for (k, set) in sets() {
        match card.dims() && scene.sets.len() > 1 {
            true => rings(&mut svg, set, layout, k),
            false => band(&mut svg, set, layout, 7.0 + 4.0 * k as f64),
        }
        key(notes, (k, set), layout, room);
    }
    // A band may pass behind a node that is not in its set.
    let is_outside = |id: &NodeId| sets().all(|(_, set)| !set.nodes.contains(id)) && !room.absent.contains(id);
    if sets().any(|(_, set)| set.nodes.len() > 1) && layout.captions.is_empty() {
        for seat in scene.nodes.iter().map(|node| node.id).filter(is_outside).map(|id| layout.seat(id)) {
            svg.rect("set__gap", grown(seat.area, 6.0), 16.0);
        }
    }
    // The sides lie under all else, but their verdicts give way to it.
    let sides = staging.partition.as_ref().map(|it| (it.draw)(it, staging, layout, (room, notes), lang));
    (sides.unwrap_or_default() + &svg.text).into()
}

/// A box round the nodes of a site, with a notch for each other node that stands there.
fn site_box(svg: &mut Svg, site: &Site, layout: &Layout) {
    let Some(plates) = site.nodes.iter().map(|id| layout.seat(*id).area).reduce(joined) else { return };
    let mut area = grown(plates, 7.0);
    area.at.y -= layout.letters / 2.0;
    area.size.y += layout.letters;
    svg.open(if site.is_offline { "site site--offline" } else { "site" });
    svg.rect("site__box", area, 12.0);
    for (id, seat) in (0..).map(NodeId).zip(&layout.seats) {
        if !site.nodes.contains(&id) && holds(area, seat.area.at) {
            svg.rect("set__gap", grown(seat.area, 10.0), 12.0);
        }
    }
    svg.words("", at(corner(area).x + 10.0, corner(area).y + 11.0), Font::bold(layout.letters), site.label);
    svg.close();
}

/// One see-through area round the members of a set, so that overlaps are seen.
fn band(svg: &mut Svg, set: &SceneSet, layout: &Layout, margin: f64) {
    let areas: Vec<Area> = set.nodes.iter().map(|id| layout.seat(*id).area).collect();
    if areas.is_empty() {
        return;
    }
    svg.open(&tinted("set", set.tint));
    for area in &areas {
        svg.rect("", grown(*area, margin), 11.0 + margin);
    }
    let middles: Vec<Point> = areas.iter().map(|area| area.at).collect();
    let corners: Vec<String> = round(&middles).into_iter().map(pair).collect();
    svg.path("", &format!("M{}Z", corners.join("L")));
    svg.close();
}

/// A ring round each member. Where a card compares sets their bands would merge, but two rings can be counted.
fn rings(svg: &mut Svg, set: &SceneSet, layout: &Layout, place: usize) {
    let margin = 3.0 + 4.5 * place as f64;
    svg.open(&tinted(if place == 0 { "set set--rings" } else { "set set--rings set--later" }, set.tint));
    for id in &set.nodes {
        svg.rect("", grown(layout.seat(*id).area, margin), 11.0 + margin);
    }
    svg.close();
}

/// The name of a set, as near to its members as there is room.
fn key(notes: &mut Svg, (k, set): (usize, &SceneSet), layout: &Layout, room: &mut Room) {
    let font = Font::plain(layout.letters);
    let label = notes.fitted(&set.label, font, layout.size.x - 24.0);
    let size = at(chip_width(font, &label), font.size + 7.0);
    // Messages pass between the members, so it stands on their outer side.
    let wanted = set.nodes.first().map_or(Point::default(), |id| {
        let member = layout.seat(*id).area.at;
        at(layout.size.x / 2.0, layout.size.y / 2.0).toward(member, 1.3)
    });
    let Some(place) = room.near(wanted, size) else {
        return room.missing.push(format!("no room for “{label}”"));
    };
    let area = Area { at: place, size };
    notes.chip(&tinted("key", set.tint), at(corner(area).x, place.y), font, &label);
    room.taken.push(area);
    room.targets.push((Target::Set(k), area));
    room.read(notes);
}
