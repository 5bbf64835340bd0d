//! Draws the links between nodes. A working link is a line, a cut link has a gap, and a link that is cut one way is two
//! parallel lines. A link across a partition is two stubs that end at the wall between the sides.

use super::layout::Layout;
use super::poor_links::zigzag;
use super::room::Occupancy;
use super::staging::{Card, Staging};
use super::svg::{Svg, arrowhead, curve, segment};
use crate::scene::{SceneLink, Site, Way};
use engine::sim::NodeId;
use std::rc::Rc;

/// How far each direction of a link that is cut one way is from the middle.
const ONE_WAY_OFFSET: f64 = 7.0;
/// If more links than this cross a partition, their stubs are left out as clutter. They are also left out if the nodes
/// are discs, or no wall is drawn.
const STUBBED_LINKS_MAX: usize = 12;

/// How many pixels before the wall a stub ends.
const STUB_GAP: f64 = 14.0;
const STUB_END_RADIUS: f64 = 3.5;
/// Half the gap in a cut link, in pixels, and at most as a fraction of the link.
const CUT_HALF_GAP: f64 = 7.0;
const CUT_HALF_GAP_FRACTION_MAX: f64 = 0.2;
/// Half a crossbar's length, relative to an arrowhead's.
const CROSSBAR_SCALE: f64 = 0.6;
/// The dot that marks a link with its own network settings.
const SPECIAL_DOT_RADIUS: f64 = 5.0;

/// Returns the CSS classes and the SVG of each link.
///
/// `focus` holds the nodes that the story's current card is about, if there is such a card. Stubs are then left out,
/// and so are cuts between other nodes. A card shows the working links that it names; a story's first card shows all.
pub fn draw(
    staging: &Staging,
    card: &Card,
    focus: Option<&[NodeId]>,
    room: &Occupancy,
    layout: &Layout,
) -> Vec<(String, Rc<str>)> {
    let links = &staging.scene.links;
    let crossings = |link: &SceneLink| {
        staging.wall_crossing((link.a, link.b), link.way).zip(staging.wall_crossing((link.b, link.a), link.way.back()))
    };
    let has_wall = staging.partition.as_ref().is_some_and(|partition| partition.wall.is_some());
    let has_stubs = focus.is_none()
        && has_wall
        && !layout.has_discs
        && links.iter().filter_map(crossings).count() <= STUBBED_LINKS_MAX;
    let is_left_out = |link: &SceneLink| {
        let is_unrelated_cut =
            (link.cut_ab || link.cut_ba) && focus.is_some_and(|it| !it.contains(&link.a) && !it.contains(&link.b));
        // An offline data centre is drawn dark, which makes its cut links redundant.
        let is_at_offline_site = [link.a, link.b].iter().any(|id| Site::is_dark(&staging.sites, *id)) && link.cut_ab;
        is_unrelated_cut || is_at_offline_site || room.absent.contains(&link.a) || room.absent.contains(&link.b)
    };
    let draw_link = |link: &SceneLink| {
        let (mut class, poor) = ("link".to_owned(), staging.poor_link(link));
        for (applies, modifier) in [
            (staging.transient_links.contains(&(link.a, link.b)), " link--transient"),
            (card.is_first && card.trails.is_empty(), " link--shown"),
            (card.names_link(link.a, link.b), " link--shown link--named"),
            (link.special, " link--special"),
            (poor.is_some(), " link--shown link--poor"),
            (poor.is_some_and(|poor| poor.is_lossy), " link--lossy"),
            (link.cut_ab && link.cut_ba, " link--cut"),
            (link.cut_ab != link.cut_ba, " link--half"),
            (is_left_out(link), " link--absent"),
        ] {
            class += if applies { modifier } else { "" };
        }
        let markup = match poor {
            Some(poor) => poor_markup(link.way, poor.is_slow),
            None => markup(link, crossings(link), has_stubs, layout.font_size),
        };
        (class, markup.into())
    };
    links.iter().map(draw_link).collect()
}

/// Draws one link. If it crosses a wall, `crossings` says where, as a fraction of its length from each end.
fn markup(link: &SceneLink, crossings: Option<(f64, f64)>, has_stubs: bool, mark_size: f64) -> String {
    let (mut svg, whole) = (Svg::default(), curve(link.way));
    // An invisible line that receives clicks.
    svg.path("link__hit", &whole);
    match (link.cut_ab, link.cut_ba, crossings) {
        (false, false, _) => svg.path("link__wire", &whole),
        // Cut by a partition.
        (true, true, Some(_)) if !has_stubs => {}
        (true, true, Some((from_a, from_b))) => {
            let gap = STUB_GAP / link.way.from.distance(link.way.to).max(1.0);
            for (way, end) in
                [(link.way, from_a - gap), (link.way.back(), from_b - gap)].into_iter().filter(|(_, end)| *end > 0.0)
            {
                svg.path("link__wire link__wire--parted", &curve(way.piece(0.0, end)));
                svg.circle("link__end", way.at(end), STUB_END_RADIUS);
            }
        }
        // Cut both ways, but not by a partition.
        (true, true, None) => draw_cut(&mut svg, link.way, mark_size * CROSSBAR_SCALE),
        // Cut one way.
        (is_cut_from_a, ..) => {
            let way = if is_cut_from_a { link.way } else { link.way.back() };
            let (open, cut) = (way.back().beside(ONE_WAY_OFFSET), way.beside(ONE_WAY_OFFSET));
            svg.path("link__wire", &curve(open));
            // The working direction has its arrowhead past the middle, and the cut direction before its gap.
            let (base, tip) = (open.at(0.6), open.at(0.66));
            svg.path("link__head", &arrowhead(base, tip, mark_size));
            draw_cut(&mut svg, cut, mark_size * CROSSBAR_SCALE);
            let (base, tip) = (cut.at(0.28), cut.at(0.34));
            svg.path("link__head link__head--stopped", &arrowhead(base, tip, mark_size));
        }
    }
    if link.special {
        svg.circle("link__mark", link.way.at(0.5), SPECIAL_DOT_RADIUS);
    }
    svg.text
}

fn poor_markup(way: Way, is_slow: bool) -> String {
    let mut svg = Svg::default();
    svg.path("link__hit", &curve(way));
    svg.path("link__wire", &if is_slow { zigzag(way) } else { curve(way) });
    svg.text
}

/// Draws a line with a gap in the middle, and a crossbar on each side of the gap.
fn draw_cut(svg: &mut Svg, way: Way, mark_size: f64) {
    let gap = f64::min(CUT_HALF_GAP / way.from.distance(way.to).max(1.0), CUT_HALF_GAP_FRACTION_MAX);
    let bar = |part: f64| segment(way.beside(-mark_size).at(part), way.beside(mark_size).at(part));
    svg.path("link__wire link__wire--stopped", &curve(way.piece(0.0, 0.5 - gap)));
    svg.path("link__wire link__wire--gone", &curve(way.piece(0.5 + gap, 1.0)));
    svg.path("break", &(bar(0.5 - gap) + &bar(0.5 + gap)));
}
