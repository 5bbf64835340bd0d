//! A partition: its sides on pale grounds, the rift between them, and plates that move to their side.

use super::layout::Layout;
use super::room::Room;
use super::staging::Staging;
use super::svg::{Font, Svg, at, chip_width, pair, segment};
use crate::scene::{Area, Point, STAGE, Scene, SceneLink, Way, borders, groups, on_circle};
use engine::i18n::Lang;
use engine::sim::NodeId;

/// Sides are apart if a straight line passes between the middles of their plates with so much room.
const APART: f64 = 40.0;

/// The rift keeps equally far from places that lie so far within the plates, so that a wide plate has more room.
const INSET: f64 = 40.0;

/// The rift leaves so much room on either side of an open link.
const GAP: f64 = 13.0;

/// Nodes that no cut keeps apart.
#[derive(Clone, PartialEq, Debug)]
pub struct Side {
    /// The nodes.
    pub nodes: Vec<NodeId>,
    /// What they can do: see [`crate::session::Picture::side`].
    pub verdict: Option<String>,
}

/// The sides, with the code that draws them. A first visit has no partition, and so does not load that code.
#[derive(Clone)]
pub struct Partition {
    /// There are two or more.
    pub sides: Vec<Side>,
    pub(super) gather: fn(&Self, &Staging, &mut Layout),
    pub(super) draw: fn(&Self, &Staging, &Layout, (&mut Room, &mut Svg), Lang) -> String,
    pub(super) crossing: fn(&Self, &Scene, (NodeId, NodeId), Way) -> Option<f64>,
}

impl PartialEq for Partition {
    fn eq(&self, other: &Self) -> bool {
        self.sides == other.sides
    }
}

/// The groups of servers that cuts keep apart, each with the other nodes that reach it alone.
pub fn sides(scene: &Scene, servers: &[NodeId], is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Option<Vec<Vec<NodeId>>> {
    let links = |is_cut: bool| scene.links.iter().filter(move |link| (link.cut_ab && link.cut_ba) == is_cut);
    links(true).next()?;
    let mut sides = groups(scene, servers);
    // Servers that were never linked are not parted.
    sides.retain(|side| {
        links(true).any(|link| {
            side.contains(&link.a) != side.contains(&link.b) && [link.a, link.b].iter().all(|id| servers.contains(id))
        })
    });
    let mut sides = joined_unless_cut(sides, is_cut);
    if sides.len() < 2 {
        return None;
    }
    for id in scene.nodes.iter().map(|node| node.id).filter(|id| !servers.contains(id)) {
        let peers =
            links(false).filter_map(|link| [(link.a, link.b), (link.b, link.a)].into_iter().find(|ends| ends.0 == id));
        let mut reached = peers
            .filter(|(_, peer)| servers.contains(peer))
            .map(|(_, peer)| sides.iter().position(|side| side.contains(&peer)));
        if let Some(side) = reached.next().filter(|first| reached.all(|side| side == *first)).flatten() {
            sides[side].push(id);
        }
    }
    // The smallest side has the same colour in every partition.
    if let Some(least) = (0..sides.len()).min_by_key(|side| sides[*side].len()) {
        sides.swap(0, least);
    }
    Some(sides)
}

/// Groups with no cut between them are one side, even if they have no link: two modules that lost their voter.
fn joined_unless_cut(groups: Vec<Vec<NodeId>>, is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Vec<NodeId>> {
    let mut sides: Vec<Vec<NodeId>> = Vec::new();
    for group in groups {
        match sides.iter_mut().find(|side| side.iter().all(|a| group.iter().all(|b| !is_cut(*a, *b)))) {
            Some(side) => side.extend(group),
            None => sides.push(group),
        }
    }
    sides
}

/// Places near the left and right edge of each node, and its group. A node of no group counts as one of the nearest.
fn sites(scene: &Scene, groups: &[&[NodeId]]) -> Vec<(Point, usize)> {
    let group_of = |id: NodeId| groups.iter().position(|group| group.contains(&id));
    let grouped: Vec<(Point, usize)> =
        scene.nodes.iter().filter_map(|node| Some((node.at, group_of(node.id)?))).collect();
    let mut sites = Vec::new();
    for node in &scene.nodes {
        let (group, reach) = (group_at(&grouped, node.at), node.radius - INSET);
        let offsets = if reach > 1.0 { &[-reach, reach][..] } else { &[0.0] };
        sites.extend(offsets.iter().map(|x| (at(node.at.x + x, node.at.y), group)));
    }
    sites
}

fn group_at(sites: &[(Point, usize)], place: Point) -> usize {
    let nearest = sites.iter().min_by_key(|site| (place.distance(site.0) * 100.0) as u64);
    nearest.map_or(0, |site| site.1)
}

fn lines(sites: &[(Point, usize)], size: Point) -> Vec<(Point, Point)> {
    // Borders end at the edge of a lesson's own stage, so this one is made to fit into that.
    let scale = f64::min(STAGE.x / size.x, STAGE.y / size.y);
    let scaled = |place: Point, by: f64| at(place.x * by, place.y * by);
    let sites: Vec<_> = sites.iter().map(|(place, group)| (scaled(*place, scale), *group)).collect();
    borders(&sites).into_iter().map(|(from, to)| (scaled(from, 1.0 / scale), scaled(to, 1.0 / scale))).collect()
}

/// Opens the lines where a link passes that `is_open`, such as that of a client which reaches both sides.
fn with_gaps(
    mut lines: Vec<(Point, Point)>,
    scene: &Scene,
    servers: &[NodeId],
    is_open: &dyn Fn(&SceneLink) -> bool,
) -> Vec<(Point, Point)> {
    let is_drawn = |link: &SceneLink| link.used || servers.contains(&link.a) || servers.contains(&link.b);
    for link in scene.links.iter().filter(|link| is_drawn(link) && is_open(link)) {
        let corner = |k: u8| link.way.at(f64::from(k) / 8.0);
        for piece in (0..8).map(|k| (corner(k), corner(k + 1))) {
            for k in (0..lines.len()).rev() {
                let Some(part) = intersection(lines[k], piece) else { continue };
                let (from, to) = lines.swap_remove(k);
                let gap = GAP / from.distance(to);
                lines.extend((part > gap).then(|| (from, from.toward(to, part - gap))));
                lines.extend((part + gap < 1.0).then(|| (from.toward(to, part + gap), to)));
            }
        }
    }
    lines
}

/// How far along the first line the second crosses it. A line includes its start, and not its end.
pub fn intersection((a, b): (Point, Point), (c, d): (Point, Point)) -> Option<f64> {
    let across = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
    let first = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / across;
    let second = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / across;
    ((0.0..1.0).contains(&first) && (0.0..1.0).contains(&second)).then_some(first)
}

/// The line that would part these groups on a stage of this size, as the data of a path.
pub fn fence(scene: &Scene, servers: &[NodeId], groups: &[Vec<NodeId>], size: Point) -> String {
    let group_of = |id: NodeId| groups.iter().position(|group| group.contains(&id));
    let stays = |link: &SceneLink| group_of(link.a).zip(group_of(link.b)).is_none_or(|(a, b)| a == b);
    let groups: Vec<&[NodeId]> = groups.iter().map(Vec::as_slice).collect();
    let lines = with_gaps(lines(&sites(scene, &groups), size), scene, servers, &stays);
    lines.into_iter().map(|(from, to)| segment(from, to)).collect()
}

/// The part of the stage that is nearer to one site than to any other.
fn cell(site: Point, sites: &[(Point, usize)], size: Point) -> Vec<Point> {
    let mut corners = vec![at(0.0, 0.0), at(size.x, 0.0), size, at(0.0, size.y)];
    for (other, _) in sites.iter().filter(|(other, _)| *other != site) {
        let lead = |place: Point| place.distance(*other).powi(2) - place.distance(site).powi(2);
        let mut kept = Vec::new();
        for (k, from) in corners.iter().enumerate() {
            let to = corners[(k + 1) % corners.len()];
            kept.extend((lead(*from) >= 0.0).then_some(*from));
            if (lead(*from) >= 0.0) != (lead(to) >= 0.0) {
                kept.push(from.toward(to, lead(*from) / (lead(*from) - lead(to))));
            }
        }
        corners = kept;
    }
    corners
}

impl Partition {
    /// A partition with these sides.
    pub fn new(sides: Vec<Side>) -> Self {
        Self { sides, gather: Self::gather, draw: Self::draw, crossing: Self::crossing }
    }

    fn side_of(&self, id: NodeId) -> Option<usize> {
        self.sides.iter().position(|side| side.nodes.contains(&id))
    }

    fn sites(&self, scene: &Scene) -> Vec<(Point, usize)> {
        sites(scene, &self.sides.iter().map(|side| &side.nodes[..]).collect::<Vec<_>>())
    }

    /// The end of the rift that is lowest, or else furthest to the right.
    pub(super) fn foot(&self, scene: &Scene, size: Point) -> Option<Point> {
        let lines = lines(&self.sites(scene), size).into_iter();
        let places = lines.flat_map(|(from, to)| (0..=20).map(move |k| from.toward(to, f64::from(k) / 20.0)));
        places
            .filter(|place| place.x <= size.x && place.y <= size.y)
            .max_by_key(|place| (place.y + place.x / 4.0) as u32)
    }

    /// How far along a way between two sides it meets the rift.
    fn crossing(&self, scene: &Scene, (from, to): (NodeId, NodeId), way: Way) -> Option<f64> {
        let (own, other) = (self.side_of(from)?, self.side_of(to)?);
        let sites = (own != other).then(|| self.sites(scene))?;
        let mut parts = (0..=50).map(|k| f64::from(k) / 50.0);
        Some(parts.find(|part| group_at(&sites, way.at(*part)) != own).unwrap_or(1.0))
    }

    fn draw(&self, staging: &Staging, layout: &Layout, (room, notes): (&mut Room, &mut Svg), lang: Lang) -> String {
        let (mut svg, sites, size) = (Svg::default(), self.sites(&staging.scene), layout.size);
        for side in 0..self.sides.len() {
            let cells = sites.iter().filter(|site| site.1 == side).map(|site| cell(site.0, &sites, size));
            let outline =
                |corners: Vec<Point>| format!("M{}Z", corners.into_iter().map(pair).collect::<Vec<_>>().join("L"));
            svg.path(
                &format!("side tint-{}", side % 7 + 1),
                &cells.filter(|corners| !corners.is_empty()).map(outline).collect::<String>(),
            );
        }
        let is_open = |link: &SceneLink| {
            !(link.cut_ab && link.cut_ba || room.absent.contains(&link.a) || room.absent.contains(&link.b))
        };
        let lines = with_gaps(lines(&sites, size), &staging.scene, &staging.servers, &is_open);
        svg.path("rift", &lines.iter().map(|(from, to)| segment(*from, *to)).collect::<String>());
        let (data, name) = (lines.into_iter().map(zigzag).collect::<String>(), lang.pick("Partition", "网络分区"));
        svg.text += &format!("<path class=\"split\" d=\"{data}\" role=\"img\" aria-label=\"{name}\"/>");
        let font = Font::bold(layout.letters);
        for (k, side) in self.sides.iter().enumerate() {
            let Some(words) = &side.verdict else { continue };
            let middle = mean(side.nodes.iter().map(|id| layout.seat(*id).area.at));
            let (wanted, room_for) =
                (at(size.x / 2.0, size.y / 2.0).toward(middle, 1.4), at(chip_width(font, words), font.size + 8.0));
            let is_own = |place: Point| {
                [-0.5, 0.5].iter().all(|end| group_at(&sites, at(place.x + end * room_for.x, place.y)) == k)
            };
            if let Some(place) = room.near_where(wanted, room_for, &is_own) {
                notes.chip(&format!("key tint-{}", k % 7 + 1), at(place.x - room_for.x / 2.0, place.y), font, words);
                room.taken.push(Area { at: place, size: room_for });
                room.read(notes);
            }
        }
        svg.text
    }

    /// Where the sides are interleaved, plates of one kind and size change places, so that each side stands together.
    /// A backdrop may give the places a meaning, so there they stay.
    fn gather(&self, staging: &Staging, layout: &mut Layout) {
        let home: Vec<Point> = layout.seats.iter().map(|seat| seat.area.at).collect();
        if !staging.scene.backdrop.is_empty() || self.is_apart(&home, &staging.servers) {
            return;
        }
        let [across, down] = [|place: Point| place.x + place.y / 1e3, |place: Point| place.y + place.x / 1e3];
        let axes = if layout.size.x < layout.size.y { [down, across] } else { [across, down] };
        let [first, second] = axes.map(|axis| self.sorted(staging, layout, axis));
        let places = if !self.is_apart(&first, &staging.servers) && self.is_apart(&second, &staging.servers) {
            second
        } else {
            first
        };
        for (seat, place) in layout.seats.iter_mut().zip(places) {
            seat.area.at = place;
        }
    }

    /// The places of all nodes, with the sides in their order along an axis.
    fn sorted(&self, staging: &Staging, layout: &Layout, axis: fn(Point) -> f64) -> Vec<Point> {
        let home = |id: &NodeId| layout.seat(*id).area.at;
        let rank = |id: &NodeId| {
            self.side_of(*id)
                .map_or(0.0, |side| axis(mean(self.sides[side].nodes.iter().map(home))) + side as f64 / 1e3)
        };
        let class = |id: &NodeId| (&staging.plates[id.index()].kind, layout.seat(*id).area.size);
        let mut places: Vec<Point> = layout.seats.iter().map(|seat| seat.area.at).collect();
        let all = || self.sides.iter().flat_map(|side| &side.nodes);
        for id in all() {
            let peers = || all().filter(|other| class(other) == class(id));
            let before = peers().filter(|other| (rank(other), axis(home(other))) < (rank(id), axis(home(id)))).count();
            let is_nth =
                |slot: &&NodeId| peers().filter(|other| axis(home(other)) < axis(home(slot))).count() == before;
            places[id.index()] = home(peers().find(is_nth).unwrap_or(id));
        }
        places
    }

    /// Whether a straight line runs between the servers of any two sides.
    fn is_apart(&self, places: &[Point], servers: &[NodeId]) -> bool {
        let is_between = |one: &Side, other: &Side, toward: Point| {
            let along = |id: &NodeId| {
                servers.contains(id).then(|| places[id.index()].x * toward.x + places[id.index()].y * toward.y)
            };
            one.nodes.iter().filter_map(along).fold(f64::MIN, f64::max) + APART
                < other.nodes.iter().filter_map(along).fold(f64::MAX, f64::min)
        };
        let directions = || (0..24).map(|k| on_circle(Point::default(), 1.0, f64::from(k) / 24.0));
        let mut sides = self.sides.iter().enumerate();
        sides.all(|(k, one)| {
            self.sides[..k].iter().all(|other| directions().any(|toward| is_between(one, other, toward)))
        })
    }
}

fn mean(places: impl Iterator<Item = Point>) -> Point {
    places.zip(1..).fold(Point::default(), |mean, (place, count)| mean.toward(place, 1.0 / f64::from(count)))
}

fn zigzag((from, to): (Point, Point)) -> String {
    let (way, teeth) = (Way::line(from, to), (from.distance(to) / 20.0) as u32 + 1);
    let tooth =
        |k: u32| way.beside(if k.is_multiple_of(2) { 5.0 } else { -5.0 }).at((f64::from(k) + 0.5) / f64::from(teeth));
    let corners: Vec<String> = (0..teeth).map(tooth).chain([to]).map(pair).collect();
    format!("M{}L{}", pair(from), corners.join("L"))
}
