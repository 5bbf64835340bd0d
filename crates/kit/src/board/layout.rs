//! Computes the position and size of each node, in pixels, for one size of the stage.
//!
//! A node starts at its position in the lesson's scene, scaled to the stage, unless a zone places it. Plates that
//! overlap then shrink step by step, losing width or rows of facts, and become dots if nothing else helps. The result
//! also caches what depends on it, such as the paths between nodes.
//!
//! A node takes one of three forms: a plate; a *disc*, which is a circle with its name, for narrow screens; or a *dot*.

use super::backdrop::{Drawn, Fit};
use super::changes::Changes;
use super::flights::SharedArrowCache;
use super::labelling::LabelDecision;
use super::lamps;
use super::partition::Partition;
use super::staging::Staging;
use super::svg::{at, grown, joined, within};
use crate::scene::{Area, Form, Mark, Point, STAGE, Scene, Way, Zone, on_circle};
use engine::sim::NodeId;
use std::cell::RefCell;
use std::rc::Rc;

/// The minimum gap between a plate and the edge of the stage. Badges and pins stick out into it.
const MARGIN: f64 = 15.0;
/// The height of a zone's caption.
const CAPTION_HEIGHT: f64 = 24.0;
/// A plate narrower than this has its noun on a line of its own.
const NARROW: f64 = 100.0;
const WIDTH_MIN: f64 = 60.0;
/// A node that a lesson makes no larger than this is a dot.
const DOT_RADIUS: f64 = 20.0;
/// On a backdrop, a node no larger than this stays as narrow as the lesson has it.
const SMALL_RADIUS: f64 = 30.0;

/// The diameter of a disc.
const DISC_DIAMETER: f64 = 38.0;

/// A stage narrower than this has a smaller font, and counts as tall.
pub(super) const PHONE_WIDTH: f64 = 560.0;
/// A stage also counts as tall below this ratio of width to height.
const WIDE_ASPECT_MIN: f64 = 1.2;
/// How far a plate in no zone may reach into the left or right margin.
const SIDE_OVERHANG: f64 = 9.0;
const UNZONED_ROWS_MAX: usize = 3;
const UNZONED_WIDTH_MAX: f64 = 180.0;
const UNZONED_DOT_SIZE_MIN: f64 = 8.0;
/// On a backdrop, a plate may be this much wider than its node's diameter, in the lesson's units.
const BACKDROP_EXTRA_WIDTH: f64 = 48.0;
const BACKDROP_WIDTH_MIN: f64 = 72.0;

/// The gaps that a plate keeps from other nodes.
const GAP_X: f64 = 3.0;
const GAP_Y: f64 = 10.0;
const SHRINK_STEP: f64 = 6.0;
const SHRUNK_DOT_SIZE: f64 = 20.0;
const ZONE_PADDING: f64 = 8.0;
/// The size of a zone's dots, as a share of their spacing.
const ZONE_DOT_SHARE: f64 = 0.62;
const ZONE_DOT_SIZE_MIN: f64 = 7.0;
const ZONE_DOT_SIZE_MAX: f64 = 28.0;

/// The place and the size of a node.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct NodeBox {
    pub area: Area,
    /// The number of facts that fit.
    pub rows: u8,
    pub large: bool,
    /// Whether each fact's value is below its label instead of beside it.
    pub stacked: bool,
    /// Whether its header is low, with a small icon.
    pub compact: bool,
    /// Whether it is left out while a card does not concern it.
    pub aside: bool,
    /// Set only for a node in no zone. Its badges may be wider than its plate, and must stay on the stage.
    pub stage_width_if_unzoned: Option<f64>,
    /// The width of a plate, or of a disc's caption. Zero means that the node is a dot.
    pub width: f64,
    anchor: Anchor,
    /// The boxes of one group shrink together.
    group: usize,
}

#[derive(Copy, Clone, PartialEq, Debug)]
enum Anchor {
    /// A position from 0 to 1 on each axis, as in a [`crate::scene::Spot`], and the height kept free for a caption.
    Aligned(Point, f64),
    /// The middle, in pixels.
    Middle(Point),
}

impl NodeBox {
    pub fn is_dot(&self) -> bool {
        self.width == 0.0
    }

    pub fn is_narrow(&self) -> bool {
        self.width < NARROW
    }

    pub(crate) fn header_height(&self) -> f64 {
        match (self.large, self.is_narrow()) {
            (true, _) => 66.0,
            (_, true) => 52.0,
            _ if self.compact => 29.0,
            _ => 41.0,
        }
    }

    pub fn row_height(&self) -> f64 {
        match (self.large, self.stacked) {
            (true, _) => 56.0,
            (_, true) => 38.0,
            _ => 25.0,
        }
    }

    fn update_area(&mut self, stage: Point, is_disc: bool) {
        if is_disc && !self.is_dot() {
            self.area.size = at(DISC_DIAMETER, DISC_DIAMETER);
        } else if !self.is_dot() {
            let bottom_padding = match (self.rows, self.compact) {
                (0, _) => 2.0,
                (_, true) => 6.0,
                (_, false) => 9.0,
            };
            let height = self.header_height() + self.row_height() * f64::from(self.rows) + bottom_padding;
            self.area.size = at(self.width.min(stage.x - 2.0 * MARGIN), height);
        }
        let size = self.area.size;
        let centre_min = at(MARGIN + size.x / 2.0, MARGIN + size.y / 2.0);
        let centre_max = at(stage.x - centre_min.x, stage.y - centre_min.y);
        self.area.at = match self.anchor {
            Anchor::Aligned(part, top_space) => at(
                centre_min.x + part.x * (centre_max.x - centre_min.x),
                centre_min.y + top_space + part.y * (centre_max.y - centre_min.y - top_space),
            ),
            Anchor::Middle(middle) if self.is_dot() => middle,
            Anchor::Middle(middle) => at(
                middle.x.max(centre_min.x - SIDE_OVERHANG).min(centre_max.x + SIDE_OVERHANG),
                middle.y.max(centre_min.y).min(centre_max.y),
            ),
        };
    }

    /// Its area, plus the gap that other nodes must keep.
    fn padded_area(&self) -> Area {
        let size = at(self.area.size.x + 2.0 * GAP_X, self.area.size.y + 2.0 * GAP_Y);
        Area { size, ..self.area }
    }

    /// Takes one step: drops the large style, else a row or some width, and as a last resort becomes a dot.
    fn shrink(&mut self, horizontal: bool) {
        if self.large {
            self.large = false;
        } else if self.rows > 0 && (!horizontal || self.width <= WIDTH_MIN) {
            self.rows -= 1;
        } else if self.width > WIDTH_MIN {
            self.width = f64::max(self.width - SHRINK_STEP, WIDTH_MIN);
        } else {
            (self.width, self.area.size) = (0.0, at(SHRUNK_DOT_SIZE, SHRUNK_DOT_SIZE));
        }
    }
}

/// The nodes' boxes on a stage of one size.
#[derive(Default)]
pub struct Layout {
    /// The width and height of the stage.
    pub size: Point,
    /// Whether minor nodes ([`Zone::aside`]) are hidden even at a card without pins, as they are on a phone.
    pub is_compact: bool,
    /// Whether the nodes are discs.
    pub has_discs: bool,
    /// The facts that have just changed. Only a page notes any.
    pub changes: Changes,
    /// The nodes that are left out: see [`Staging::absent`]. They keep their places, but messages may pass there.
    pub(super) absent: Vec<NodeId>,
    /// The smallest font size.
    pub(super) font_size: f64,
    pub(super) node_boxes: Vec<NodeBox>,
    /// The zones that have a caption, and the area of each.
    pub(super) captions: Vec<(&'static str, Area)>,
    /// Converts the backdrop's coordinates to pixels.
    pub(super) fit: Fit,
    /// Where the clients' history is drawn.
    pub(super) history: Option<Area>,
    /// Caches the path between each pair of nodes, the lower id first.
    pub(super) ways: RefCell<Vec<(NodeId, NodeId, Way)>>,
    pub(super) labels: RefCell<Vec<LabelDecision>>,
    pub(super) shared_arrows: RefCell<SharedArrowCache>,
    /// Caches the backdrop.
    drawn: RefCell<Option<Drawn>>,
    pub(super) partition: Option<Partition>,
    /// The nodes on each side of the partition. It is set before its wall is sought.
    pub(super) sides: Vec<Vec<NodeId>>,
    zones: Vec<Zone>,
    /// For each node without a zone: its place, and the most facts that it has had.
    places: Vec<(Point, u8)>,
}

impl Layout {
    /// A layout for a small figure: see [`Layout::is_compact`].
    pub fn compact() -> Self {
        Self { is_compact: true, ..Self::default() }
    }

    /// Lays the stage out anew if its size, its nodes or their partition have changed. Otherwise no plate moves.
    pub fn update(&mut self, staging: &Staging, size: Point) {
        self.place_nodes(staging, size);
        let absent = staging.absent(self);
        if absent != self.absent {
            self.absent = absent;
            self.ways.take();
            self.shared_arrows.take();
        }
    }

    fn place_nodes(&mut self, staging: &Staging, size: Point) {
        let font_size = if size.x < PHONE_WIDTH { 13.0 } else { 14.0 };
        let nodes = staging.scene.nodes.iter().zip(&staging.plates);
        let places = nodes.enumerate().map(|(k, (node, plate))| {
            let known = self.places.get(k).filter(|(at, ..)| *at == node.at);
            let rows = plate.facts.len().min(UNZONED_ROWS_MAX) as u8;
            (node.at, known.map_or(rows, |(_, earlier_rows)| rows.max(*earlier_rows)))
        });
        let places: Vec<_> = places.collect();
        let has_discs = staging.has_discs(size.x);
        let zones = if has_discs { &staging.discs } else { &staging.zones };
        if (size, &places, zones) == (self.size, &self.places, &self.zones) && staging.partition == self.partition {
            return;
        }
        // The nodes are laid out without the row of lamps, and then moved below it.
        let top_space = match staging.lamps.is_empty() {
            true => 0.0,
            false => lamps::HEIGHT,
        };
        *self = Self {
            size: at(size.x, size.y - top_space),
            is_compact: self.is_compact,
            font_size,
            fit: Fit::stretched(size),
            has_discs,
            zones: zones.clone(),
            changes: core::mem::take(&mut self.changes),
            labels: self.labels.take().into(),
            places,
            ..Self::default()
        };
        self.place_from_scene(staging);
        for (group, zone) in zones.iter().enumerate() {
            self.place_zone(zone, group);
        }
        self.shrink_until_apart();

        self.size = size;
        for area in self.node_boxes.iter_mut().map(|node_box| &mut node_box.area).chain(&mut self.history) {
            area.at.y += top_space;
        }
        if let Some(partition) = &staging.partition {
            let wall = (partition.gather)(partition, staging, self);
            self.partition = Some(Partition { wall, ..partition.clone() });
        }
        for zone in zones.iter().filter(|zone| !zone.caption.is_empty()) {
            let areas = zone.nodes.iter().map(|id| self.node_box(*id).area);
            if let Some(mut area) = areas.reduce(joined).map(|area| grown(area, ZONE_PADDING)) {
                (area.at.y, area.size.y) = (area.at.y - CAPTION_HEIGHT / 2.0, area.size.y + CAPTION_HEIGHT);
                self.captions.push((zone.caption, area));
            }
        }
    }

    /// The length of the way between two nodes; zero for nodes that it does not have.
    pub fn length(&self, from: NodeId, to: NodeId) -> f64 {
        if from.max(to).index() >= self.node_boxes.len() {
            return 0.0;
        }
        let way = self.lane(from, to);
        way.from.distance(way.at(0.5)) + way.at(0.5).distance(way.to)
    }

    pub(super) fn is_tall(&self) -> bool {
        self.size.x < PHONE_WIDTH || self.size.x < WIDE_ASPECT_MIN * self.size.y
    }

    pub(super) fn node_box(&self, id: NodeId) -> NodeBox {
        self.node_boxes[id.index().min(self.node_boxes.len() - 1)]
    }

    /// Gives every node a box at its position in the scene, scaled to the stage.
    fn place_from_scene(&mut self, staging: &Staging) {
        let plates = &staging.plates;
        // Each zone is a group. Other nodes are grouped by kind, and those groups are numbered after the zones.
        let first_of_kind = |k: usize| plates.iter().position(|plate| plate.kind == plates[k].kind);
        let scale = at(self.size.x / STAGE.x, self.size.y / STAGE.y);
        for (k, node) in staging.scene.nodes.iter().enumerate() {
            let is_dot = node.radius <= DOT_RADIUS;
            let is_same_kind = |other: &usize| plates[*other].kind == plates[k].kind;
            let same_kind = (0..plates.len()).filter(|_| !is_dot).filter(is_same_kind);
            let dot_size = f64::max(2.0 * node.radius * scale.x.min(scale.y), UNZONED_DOT_SIZE_MIN);
            // A backdrop leaves room for a node by its radius.
            let available_width = (2.0 * node.radius + BACKDROP_EXTRA_WIDTH) * scale.x;
            let width = match staging.scene.backdrop.is_empty() {
                true => f64::min(self.size.x / 3.0, UNZONED_WIDTH_MAX),
                false if node.radius <= SMALL_RADIUS => available_width,
                false => available_width.max(BACKDROP_WIDTH_MIN),
            };
            self.node_boxes.push(NodeBox {
                area: Area { at: node.at, size: at(dot_size, dot_size) },
                rows: same_kind.map(|other| self.places[other].1).max().unwrap_or(0),
                large: false,
                stacked: false,
                compact: false,
                aside: false,
                stage_width_if_unzoned: Some(self.size.x),
                width: if is_dot { 0.0 } else { width },
                anchor: Anchor::Middle(self.fit.place(node.at)),
                group: staging.zones.len() + first_of_kind(k).unwrap_or(k),
            });
        }
    }

    /// Moves a zone's nodes into its part of the stage, and gives them its plate size.
    fn place_zone(&mut self, zone: &Zone, group: usize) {
        let spot = if self.is_tall() { zone.tall } else { zone.wide };
        let span = at(spot.to.x - spot.from.x, spot.to.y - spot.from.y);
        let room = at(span.x * self.size.x, span.y * self.size.y);
        let middle = spot.from.toward(spot.to, 0.5);
        let zone_area = Area { at: at(middle.x * self.size.x, middle.y * self.size.y), size: room };
        match zone.form {
            Form::Backdrop(part) => self.fit = Fit::within(part, zone_area),
            Form::History => self.history = Some(zone_area),
            _ => {}
        }
        let count = zone.nodes.len();
        // A grid gets as many columns as give its cells this ratio of width to height.
        let cell_aspect = if spot.width_px > 0.0 { 2.5 } else { 1.0 };
        let aspect = (room.x.abs() + 1.0) / (room.y.abs() + 1.0) / cell_aspect;
        let columns = (libm::ceil(libm::sqrt(count as f64 * aspect)) as usize).clamp(1, count.max(1));
        let spacing = f64::max(room.x.abs() / columns as f64, room.y.abs() / count.div_ceil(columns).max(1) as f64);
        let dot_size = within(spacing * ZONE_DOT_SHARE, ZONE_DOT_SIZE_MIN, ZONE_DOT_SIZE_MAX);
        let top_space = if zone.caption.is_empty() { 0.0 } else { CAPTION_HEIGHT };
        for (id, part) in zone.nodes.iter().zip(unit_positions(zone.form, count, columns)) {
            let Some(node_box) = self.node_boxes.get_mut(id.index()) else {
                continue;
            };
            let part = at(spot.from.x + part.x * span.x, spot.from.y + part.y * span.y);
            node_box.area.size = at(dot_size, dot_size);
            *node_box = NodeBox {
                rows: spot.rows,
                large: spot.large,
                stacked: spot.stacked,
                compact: spot.compact,
                aside: zone.aside,
                stage_width_if_unzoned: None,
                width: spot.width_px,
                anchor: Anchor::Aligned(part, top_space),
                group,
                ..*node_box
            };
        }
    }

    /// Shrinks plates, a group at a time, until none meets another node.
    fn shrink_until_apart(&mut self) {
        loop {
            self.node_boxes.iter_mut().for_each(|node_box| node_box.update_area(self.size, self.has_discs));
            let Some((group, horizontal)) = self.group_to_shrink() else {
                return;
            };
            let node_boxes = self.node_boxes.iter_mut();
            let node_boxes = node_boxes.filter(|node_box| node_box.group == group && !node_box.is_dot());
            node_boxes.for_each(|node_box| node_box.shrink(horizontal));
        }
    }

    /// Finds a plate that overlaps another or is too tall. Returns the group to shrink, and whether in width.
    fn group_to_shrink(&self) -> Option<(usize, bool)> {
        let node_boxes = self.node_boxes.iter().enumerate();
        for (k, node_box) in node_boxes.clone().filter(|(_, node_box)| !node_box.is_dot()) {
            let padded_area = node_box.padded_area();
            if node_box.area.size.y > self.size.y - 2.0 * MARGIN {
                return Some((node_box.group, false));
            }
            let mut others = node_boxes.clone().filter(|(other, _)| *other != k);
            if let Some((_, other)) = others.find(|(_, other)| padded_area.meets(&other.area)) {
                let (one, two) = (node_box.area, other.area);
                // They shrink along the axis on which they are closer to being apart. The larger on that axis gives way.
                let separation_x = (one.at.x - two.at.x).abs() / (padded_area.size.x + two.size.x);
                let separation_y = (one.at.y - two.at.y).abs() / (padded_area.size.y + two.size.y);
                let horizontal = separation_x > separation_y;
                let other_is_larger = match horizontal {
                    true => two.size.x > one.size.x,
                    false => other.rows > node_box.rows,
                };
                let larger = if other_is_larger && !other.is_dot() { other } else { node_box };
                return Some((larger.group, horizontal));
            }
        }
        None
    }

    /// Moves the nodes, links and messages of a scene to their places in pixels.
    pub(super) fn place(&self, scene: &mut Scene) {
        for node in &mut scene.nodes {
            let area = self.node_box(node.id).area;
            (node.at, node.radius) = (area.at, area.size.x / 2.0);
        }
        for link in &mut scene.links {
            link.way = self.wire(link.a, link.b);
        }
        // Hundreds of messages may share a few lanes.
        let mut lanes = Vec::new();
        for message in &mut scene.messages {
            let ends = (message.from, message.to);
            let place = lanes.partition_point(|(known, _)| *known < ends);
            if lanes.get(place).is_none_or(|(known, _)| *known != ends) {
                lanes.insert(place, (ends, self.lane(message.from, message.to)));
            }
            message.way = lanes[place].1;
        }
    }

    /// The backdrop as SVG, cached until the marks change.
    pub(super) fn backdrop(&self, marks: &Rc<[Mark]>) -> Rc<str> {
        let mut last = self.drawn.borrow_mut();
        last.take_if(|drawn| !Rc::ptr_eq(&drawn.marks, marks));
        let drawn = last.get_or_insert_with(|| Drawn::new(marks, self.fit, self.font_size));
        drawn.markup.clone()
    }

    /// The texts of the backdrop that was drawn last.
    pub(super) fn backdrop_text_boxes(&self) -> Vec<(Area, String)> {
        let drawn = self.drawn.borrow();
        drawn.as_ref().map_or_else(Vec::new, |drawn| drawn.text_boxes.clone())
    }
}

#[cfg(test)]
impl Layout {
    /// The fewest facts that a plate of these zones has room for; `None` if one has shrunk to a dot.
    pub(crate) fn least_rows(zones: &[Zone], size: Point) -> Option<u8> {
        let node_box = NodeBox {
            area: Area { at: size, size },
            rows: 0,
            large: false,
            stacked: false,
            compact: false,
            aside: false,
            stage_width_if_unzoned: None,
            width: 0.0,
            anchor: Anchor::Middle(size),
            group: 0,
        };
        let mut layout = Self {
            size,
            node_boxes: vec![node_box; zones.iter().map(|zone| zone.nodes.len()).sum()],
            ..Self::default()
        };
        for (group, zone) in zones.iter().enumerate() {
            layout.place_zone(zone, group);
        }
        layout.shrink_until_apart();
        let rows = |node_box: &NodeBox| (!node_box.is_dot()).then_some(node_box.rows);
        layout.node_boxes.iter().map(rows).min().flatten()
    }
}

/// The positions of `count` nodes in a unit square, spread out to its edges.
fn unit_positions(form: Form, count: usize, columns: usize) -> Vec<Point> {
    let part = |k: usize, total: usize| {
        if total > 1 { k as f64 / (total - 1) as f64 } else { 0.5 }
    };
    let place = |k: usize| match form {
        Form::Grid => at(part(k % columns, columns), part(k / columns, count.div_ceil(columns))),
        Form::Ring if count > 1 => on_circle(Point::default(), 1.0, k as f64 / count as f64),
        _ => at(part(k, count), part(k, count)),
    };
    let mut places: Vec<Point> = (0..count).map(place).collect();
    if form == Form::Ring && count > 1 {
        // Stretches the ring to fill the square. Its top is at -1, and it is symmetric about x = 0. The minimum of
        // 0.01 avoids a division by zero for two nodes.
        let largest = |coordinate: fn(&Point) -> f64| places.iter().map(coordinate).fold(0.01, f64::max);
        let (right, bottom) = (largest(|place| place.x), largest(|place| place.y));
        for place in &mut places {
            *place = at(0.5 + place.x / right / 2.0, (place.y + 1.0) / (bottom + 1.0));
        }
    }
    places
}
