//! Draws the layer below the nodes: captioned zones, sites (data centres), sets of nodes such as quorums, and the sides
//! of a partition.

use super::layout::Layout;
use super::room::{Occupancy, Target};
use super::staging::{Card, Staging};
use super::svg::{Font, Svg, at, chip_width, contains_point, coordinates, corner, grown, joined, tinted};
use crate::scene::{Area, Point, SceneSet, Site, round};
use engine::i18n::Lang;

use engine::sim::NodeId;
use std::rc::Rc;

/// Returns the layer's SVG. The labels of sets and sides go into `overlay`, which is drawn above the nodes.
pub fn draw(
    staging: &Staging,
    card: &Card,
    layout: &Layout,
    room: &mut Occupancy,
    overlay: &mut Svg,
    lang: Lang,
) -> Rc<str> {
    let (mut svg, scene) = (Svg::default(), &staging.scene);
    let font = Font::bold(layout.font_size);
    let has_node =
        |zone: Area| scene.nodes.iter().any(|node| contains_point(zone, node.at) && !room.absent.contains(&node.id));
    for (caption, area) in layout.captions.iter().filter(|(_, area)| has_node(*area)) {
        svg.rect("zone", *area, 12.0);
        let begin = at(corner(*area).x + 10.0, corner(*area).y + 14.0);
        svg.words("zone__caption", begin, font, caption);
    }
    for site in &staging.sites {
        draw_site(&mut svg, site, layout);
    }
    room.record_text(&mut svg);
    let sets = || scene.sets.iter().enumerate().filter(|_| card.shows_sets());
    for (set_index, set) in sets() {
        match card.dims_others() && scene.sets.len() > 1 {
            true => draw_rings(&mut svg, set, layout, set_index),
            false => shade_set(&mut svg, set, layout, 7.0 + 4.0 * set_index as f64),
        }
        draw_set_label(overlay, (set_index, set), layout, room);
    }
    // A set's shading may pass behind a node that is not a member, so it is masked round such nodes.
    let is_outside = |id: &NodeId| sets().all(|(_, set)| !set.nodes.contains(id)) && !room.absent.contains(id);
    if sets().any(|(_, set)| set.nodes.len() > 1) && layout.captions.is_empty() {
        for node_box in scene.nodes.iter().map(|node| node.id).filter(is_outside).map(|id| layout.node_box(id)) {
            svg.rect("set__gap", grown(node_box.area, 6.0), 16.0);
        }
    }
    // A partition's sides are the lowest layer. They are computed last, so that their labels avoid all others.
    let sides = staging.partition.as_ref().map(|it| (it.draw)(it, staging, layout, (room, overlay), lang));
    (sides.unwrap_or_default() + &svg.text).into()
}

/// A box round the nodes of a site, with a notch for each other node that stands there.
fn draw_site(svg: &mut Svg, site: &Site, layout: &Layout) {
    let Some(plates) = site.nodes.iter().map(|id| layout.node_box(*id).area).reduce(joined) else { return };
    let mut area = grown(plates, 7.0);
    area.at.y -= layout.font_size / 2.0;
    area.size.y += layout.font_size;
    svg.open(if site.is_offline { "site site--offline" } else { "site" });
    svg.rect("site__box", area, 12.0);
    for (id, node_box) in (0..).map(NodeId).zip(&layout.node_boxes) {
        if !site.nodes.contains(&id) && contains_point(area, node_box.area.at) {
            svg.rect("set__gap", grown(node_box.area, 10.0), 12.0);
        }
    }
    svg.words("", at(corner(area).x + 10.0, corner(area).y + 11.0), Font::bold(layout.font_size), site.label);
    svg.close();
}

/// Shades one translucent area round the members of a set, so that the overlap of two sets is visible.
fn shade_set(svg: &mut Svg, set: &SceneSet, layout: &Layout, margin: f64) {
    let areas: Vec<Area> = set.nodes.iter().map(|id| layout.node_box(*id).area).collect();
    if areas.is_empty() {
        return;
    }
    svg.open(&tinted("set", set.tint));
    for area in &areas {
        svg.rect("", grown(*area, margin), 11.0 + margin);
    }
    let middles: Vec<Point> = areas.iter().map(|area| area.at).collect();
    let corners: Vec<String> = round(&middles).into_iter().map(coordinates).collect();
    svg.path("", &format!("M{}Z", corners.join("L")));
    svg.close();
}

/// Draws a ring round each member. This is for cards that compare sets: a node in both sets gets two rings.
fn draw_rings(svg: &mut Svg, set: &SceneSet, layout: &Layout, set_index: usize) {
    let margin = 3.0 + 4.5 * set_index as f64;
    svg.open(&tinted(if set_index == 0 { "set set--rings" } else { "set set--rings set--later" }, set.tint));
    for id in &set.nodes {
        svg.rect("", grown(layout.node_box(*id).area, margin), 11.0 + margin);
    }
    svg.close();
}

/// The name of a set, as near to its members as there is room.
fn draw_set_label(overlay: &mut Svg, (set_index, set): (usize, &SceneSet), layout: &Layout, room: &mut Occupancy) {
    let font = Font::plain(layout.font_size);
    let label = overlay.truncate_to_fit(&set.label, font, layout.size.x - 24.0);
    let size = at(chip_width(font, &label), font.size + 7.0);
    // Messages pass between the members, so the label goes beyond the first member, away from the stage's centre.
    let wanted = set.nodes.first().map_or(Point::default(), |id| {
        let member = layout.node_box(*id).area.at;
        at(layout.size.x / 2.0, layout.size.y / 2.0).toward(member, 1.3)
    });
    let Some(place) = room.nearest_free(wanted, size) else {
        return room.missing.push(format!("no room for “{label}”"));
    };
    let area = Area { at: place, size };
    overlay.chip(&tinted("key", set.tint), at(corner(area).x, place.y), font, &label);
    room.taken.push(area);
    room.targets.push((Target::Set(set_index), area));
    room.record_text(overlay);
}
