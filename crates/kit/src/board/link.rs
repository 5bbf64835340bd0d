//! Links: whole, or visibly broken where they are cut.

use super::layout::Layout;
use super::room::Room;
use super::staging::{Card, Staging};
use super::svg::{Svg, curve, head, segment};
use crate::scene::{SceneLink, Site, Way};
use engine::sim::NodeId;
use std::rc::Rc;

/// How far each direction of a link that is cut one way is from the middle.
const LANE: f64 = 7.0;
/// If more links than this cross a partition, their stubs would bury the stage, and the rift stands for them.
/// It always does among discs, and so do the sides' tints where there is no wall.
const PARTED_MAX: usize = 12;

/// The classes and the content of each link.
///
/// At a card, which concerns the nodes of `focus`, the rift stands for the links that it cuts, and a cut between other
/// nodes is left out. Of the whole links it shows those that it names, and all if it introduces the system.
pub fn draw(
    staging: &Staging,
    card: &Card,
    focus: Option<&[NodeId]>,
    room: &Room,
    layout: &Layout,
) -> Vec<(String, Rc<str>)> {
    let links = &staging.scene.links;
    let rifts = |link: &SceneLink| {
        staging.rift_on((link.a, link.b), link.way).zip(staging.rift_on((link.b, link.a), link.way.back()))
    };
    let has_wall = staging.partition.as_ref().is_some_and(|partition| partition.wall.is_some());
    let has_stubs =
        focus.is_none() && has_wall && !layout.has_discs && links.iter().filter_map(rifts).count() <= PARTED_MAX;
    let is_left_out = |link: &SceneLink| {
        let is_other =
            (link.cut_ab || link.cut_ba) && focus.is_some_and(|it| !it.contains(&link.a) && !it.contains(&link.b));
        // A dark site stands for the cuts round it.
        let leaves_dark = [link.a, link.b].iter().any(|id| Site::is_dark(&staging.sites, *id)) && link.cut_ab;
        is_other || leaves_dark || room.absent.contains(&link.a) || room.absent.contains(&link.b)
    };
    let one = |link: &SceneLink| {
        let mut class = "link".to_owned();
        for (is, more) in [
            (staging.transient_links.contains(&(link.a, link.b)), " link--transient"),
            (card.is_first && card.trails.is_empty(), " link--shown"),
            (card.names_link(link.a, link.b), " link--shown link--named"),
            (link.special, " link--special"),
            (link.cut_ab && link.cut_ba, " link--cut"),
            (link.cut_ab != link.cut_ba, " link--half"),
            (is_left_out(link), " link--absent"),
        ] {
            class += if is { more } else { "" };
        }
        let markup = markup(link, rifts(link), has_stubs, layout.letters);
        (class, markup.into())
    };
    links.iter().map(one).collect()
}

/// A link across a partition ends at the rift, which is so far from each of its ends.
fn markup(link: &SceneLink, rifts: Option<(f64, f64)>, has_stubs: bool, reach: f64) -> String {
    let (mut svg, whole) = (Svg::default(), curve(link.way));
    svg.path("link__hit", &whole);
    match (link.cut_ab, link.cut_ba, rifts) {
        (false, false, _) => svg.path("link__wire", &whole),
        (true, true, Some(_)) if !has_stubs => {}
        (true, true, Some((from_a, from_b))) => {
            let gap = 14.0 / link.way.from.distance(link.way.to).max(1.0);
            for (way, end) in
                [(link.way, from_a - gap), (link.way.back(), from_b - gap)].into_iter().filter(|(_, end)| *end > 0.0)
            {
                svg.path("link__wire link__wire--parted", &curve(way.piece(0.0, end)));
                svg.circle("link__end", way.at(end), 3.5);
            }
        }
        (true, true, None) => broken(&mut svg, link.way, reach * 0.6),
        (forth, ..) => {
            let way = if forth { link.way } else { link.way.back() };
            let (open, cut) = (way.back().beside(LANE), way.beside(LANE));
            svg.path("link__wire", &curve(open));
            svg.path("link__head", &head(open.at(0.6), open.at(0.66), reach));
            broken(&mut svg, cut, reach * 0.6);
            svg.path("link__head link__head--stopped", &head(cut.at(0.28), cut.at(0.34), reach));
        }
    }
    if link.special {
        svg.circle("link__mark", link.way.at(0.5), 5.0);
    }
    svg.text
}

/// A wire that stops in the middle.
fn broken(svg: &mut Svg, way: Way, reach: f64) {
    let gap = f64::min(7.0 / way.from.distance(way.to).max(1.0), 0.2);
    let bar = |part: f64| segment(way.beside(-reach).at(part), way.beside(reach).at(part));
    svg.path("link__wire link__wire--stopped", &curve(way.piece(0.0, 0.5 - gap)));
    svg.path("link__wire link__wire--gone", &curve(way.piece(0.5 + gap, 1.0)));
    svg.path("break", &(bar(0.5 - gap) + &bar(0.5 + gap)));
}
