//! Where each node stands and how large it is, for one size of the stage.

use super::backdrop::{Drawn, Fit};
use super::flights::ThinArrows;
use super::labelling::Decided;
use super::lamps;
use super::partition::Partition;
use super::staging::Staging;
use super::svg::{at, grown, joined, within};
use crate::scene::{Area, Form, Mark, Point, STAGE, Scene, Way, Zone, on_circle};
use engine::sim::NodeId;
use std::cell::RefCell;
use std::rc::Rc;

/// The least room between a plate and the edge of the stage: its tabs and pins reach over its own edge.
const MARGIN: f64 = 15.0;
/// The height of a zone's caption.
const CAPTION: f64 = 24.0;
/// A plate narrower than this has its noun on a line of its own.
const NARROW: f64 = 100.0;
const WIDTH_MIN: f64 = 60.0;
/// A node that a lesson makes no larger than this is a dot.
const DOT_RADIUS: f64 = 20.0;
/// On a backdrop, a node no larger than this stays as narrow as the lesson has it.
const SMALL_RADIUS: f64 = 30.0;

/// The diameter of a disc.
const DISC: f64 = 38.0;

/// The place and the size of a node.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Seat {
    pub area: Area,
    pub rows: u8,
    pub large: bool,
    pub stacked: bool,
    /// Whether it is left out while a card does not concern it.
    pub aside: bool,
    /// The width of the stage, for a plate without a zone: its tabs may be wider than it is.
    pub loose_in: Option<f64>,
    /// Zero for a dot. Of a disc, it is the width of its caption.
    pub width: f64,
    anchor: Anchor,
    /// Seats of one group have one size.
    group: usize,
}

#[derive(Copy, Clone, PartialEq, Debug)]
enum Anchor {
    /// As a [`crate::scene::Spot`] has it, with room for so much above.
    Aligned(Point, f64),
    /// The middle, in pixels.
    Middle(Point),
}

impl Seat {
    pub fn is_dot(&self) -> bool {
        self.width == 0.0
    }

    pub fn is_narrow(&self) -> bool {
        self.width < NARROW
    }

    pub fn header_height(&self) -> f64 {
        match (self.large, self.is_narrow()) {
            (true, _) => 66.0,
            (_, true) => 52.0,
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

    fn settle(&mut self, stage: Point, is_disc: bool) {
        if is_disc && !self.is_dot() {
            self.area.size = at(DISC, DISC);
        } else if !self.is_dot() {
            let foot = if self.rows > 0 { 9.0 } else { 2.0 };
            let height = self.header_height() + self.row_height() * f64::from(self.rows) + foot;
            self.area.size = at(self.width.min(stage.x - 2.0 * MARGIN), height);
        }
        let size = self.area.size;
        let least = at(MARGIN + size.x / 2.0, MARGIN + size.y / 2.0);
        let most = at(stage.x - least.x, stage.y - least.y);
        self.area.at = match self.anchor {
            Anchor::Aligned(part, above) => {
                at(least.x + part.x * (most.x - least.x), least.y + above + part.y * (most.y - least.y - above))
            }
            Anchor::Middle(middle) if self.is_dot() => middle,
            Anchor::Middle(middle) => {
                at(middle.x.max(least.x - 9.0).min(most.x + 9.0), middle.y.max(least.y).min(most.y))
            }
        };
    }

    /// The room that it wants round it.
    fn reach(&self) -> Area {
        let size = at(self.area.size.x + 6.0, self.area.size.y + 20.0);
        Area { size, ..self.area }
    }

    fn shrink(&mut self, across: bool) {
        if self.large {
            self.large = false;
        } else if self.rows > 0 && (!across || self.width <= WIDTH_MIN) {
            self.rows -= 1;
        } else if self.width > WIDTH_MIN {
            self.width = f64::max(self.width - 6.0, WIDTH_MIN);
        } else {
            (self.width, self.area.size) = (0.0, at(20.0, 20.0));
        }
    }
}

/// The seats of a run on a stage of one size.
#[derive(Default)]
pub struct Layout {
    /// The width and height of the stage.
    pub size: Point,
    /// Whether a wide stage leaves out the nodes that stand aside even where a card has no pins, as a tall one does.
    pub is_compact: bool,
    /// Whether the nodes are discs.
    pub has_discs: bool,
    /// See [`Staging::has_list`]. Such a stage leaves no node out.
    pub(super) has_list: bool,
    /// The size of the smallest letters.
    pub(super) letters: f64,
    pub(super) seats: Vec<Seat>,
    /// The zones that have a caption, and the area of each.
    pub(super) captions: Vec<(&'static str, Area)>,
    pub(super) fit: Fit,
    /// Where the clients' history is drawn.
    pub(super) history: Option<Area>,
    pub(super) ways: RefCell<Vec<(NodeId, NodeId, Way)>>,
    pub(super) labels: RefCell<Vec<Decided>>,
    pub(super) thin_arrows: RefCell<ThinArrows>,
    drawn: RefCell<Option<Drawn>>,
    pub(super) partition: Option<Partition>,
    zones: Vec<Zone>,
    /// For each node without a zone: its place, and the most facts that it has had.
    places: Vec<(Point, u8)>,
}

impl Layout {
    /// One for a small picture: see [`Layout::is_compact`].
    pub fn compact() -> Self {
        Self { is_compact: true, ..Self::default() }
    }

    /// Lays the stage out anew if its size, its nodes or their partition have changed. Otherwise no plate moves.
    pub fn update(&mut self, staging: &Staging, size: Point) {
        let letters = if size.x < 560.0 { 13.0 } else { 14.0 };
        let nodes = staging.scene.nodes.iter().zip(&staging.plates);
        let places = nodes.enumerate().map(|(k, (node, plate))| {
            let known = self.places.get(k).filter(|(at, ..)| *at == node.at);
            let rows = plate.facts.len().min(3) as u8;
            (node.at, known.map_or(rows, |known| rows.max(known.1)))
        });
        let places: Vec<_> = places.collect();
        let has_discs = staging.has_discs(size.x);
        let zones = if has_discs { &staging.discs } else { &staging.zones };
        if (size, &places, zones) == (self.size, &self.places, &self.zones)
            && staging.partition == self.partition
            && staging.has_list == self.has_list
        {
            return;
        }
        // The nodes are laid out without the row of lamps, and then moved below it.
        let above = match staging.lamps.is_empty() {
            true => 0.0,
            false => lamps::HEIGHT,
        };
        *self = Self {
            size: at(size.x, size.y - above),
            is_compact: self.is_compact,
            letters,
            fit: Fit::stretched(size),
            has_list: staging.has_list,
            has_discs,
            zones: zones.clone(),

            labels: self.labels.take().into(),
            places,
            ..Self::default()
        };
        self.seat_by_places(staging);
        for (group, zone) in zones.iter().enumerate() {
            self.seat_zone(zone, group);
        }
        self.make_room();

        self.size = size;
        for area in self.seats.iter_mut().map(|seat| &mut seat.area).chain(&mut self.history) {
            area.at.y += above;
        }
        if let Some(partition) = &staging.partition {
            let wall = (partition.gather)(partition, staging, self);
            self.partition = Some(Partition { wall, ..partition.clone() });
        }
        for zone in zones.iter().filter(|zone| !zone.caption.is_empty()) {
            let areas = zone.nodes.iter().map(|id| self.seat(*id).area);
            if let Some(mut area) = areas.reduce(joined).map(|area| grown(area, 8.0)) {
                (area.at.y, area.size.y) = (area.at.y - CAPTION / 2.0, area.size.y + CAPTION);
                self.captions.push((zone.caption, area));
            }
        }
    }

    /// The length of the way between two nodes; zero for nodes that it does not have.
    pub fn length(&self, from: NodeId, to: NodeId) -> f64 {
        if from.max(to).index() >= self.seats.len() {
            return 0.0;
        }
        let way = self.lane(from, to);
        way.from.distance(way.at(0.5)) + way.at(0.5).distance(way.to)
    }

    pub(super) fn is_tall(&self) -> bool {
        self.size.x < 560.0 || self.size.x < 1.2 * self.size.y
    }

    pub(super) fn seat(&self, id: NodeId) -> Seat {
        self.seats[id.index().min(self.seats.len() - 1)]
    }

    /// Stretches the lesson's places, and not their sizes.
    fn seat_by_places(&mut self, staging: &Staging) {
        let plates = &staging.plates;
        let group = |k: usize| plates.iter().position(|plate| plate.kind == plates[k].kind);
        let scale = at(self.size.x / STAGE.x, self.size.y / STAGE.y);
        for (k, node) in staging.scene.nodes.iter().enumerate() {
            let is_dot = node.radius <= DOT_RADIUS;
            let is_kin = |other: &usize| plates[*other].kind == plates[k].kind;
            let kin = (0..plates.len()).filter(|_| !is_dot).filter(is_kin);
            let side = f64::max(2.0 * node.radius * scale.x.min(scale.y), 8.0);
            // A backdrop leaves room for a node by its radius.
            let left = (2.0 * node.radius + 48.0) * scale.x;
            let width = match staging.scene.backdrop.is_empty() {
                true => f64::min(self.size.x / 3.0, 180.0),
                false if node.radius <= SMALL_RADIUS => left,
                false => left.max(72.0),
            };
            self.seats.push(Seat {
                area: Area { at: node.at, size: at(side, side) },
                rows: kin.map(|other| self.places[other].1).max().unwrap_or(0),
                large: false,
                stacked: false,
                aside: false,
                loose_in: Some(self.size.x),
                width: if is_dot { 0.0 } else { width },
                anchor: Anchor::Middle(self.fit.place(node.at)),
                group: staging.zones.len() + group(k).unwrap_or(k),
            });
        }
    }

    fn seat_zone(&mut self, zone: &Zone, group: usize) {
        let spot = if self.is_tall() { zone.tall } else { zone.wide };
        let span = at(spot.to.x - spot.from.x, spot.to.y - spot.from.y);
        let room = at(span.x * self.size.x, span.y * self.size.y);
        let middle = spot.from.toward(spot.to, 0.5);
        let whole = Area { at: at(middle.x * self.size.x, middle.y * self.size.y), size: room };
        match zone.form {
            Form::Backdrop(part) => self.fit = Fit::within(part, whole),
            Form::History => self.history = Some(whole),
            _ => {}
        }
        let count = zone.nodes.len();
        let cell = if spot.width_px > 0.0 { 2.5 } else { 1.0 };
        let aspect = (room.x.abs() + 1.0) / (room.y.abs() + 1.0) / cell;
        let columns = (libm::ceil(libm::sqrt(count as f64 * aspect)) as usize).clamp(1, count.max(1));
        let apart = f64::max(room.x.abs() / columns as f64, room.y.abs() / count.div_ceil(columns).max(1) as f64);
        let side = within(apart * 0.62, 7.0, 28.0);
        let above = if zone.caption.is_empty() { 0.0 } else { CAPTION };
        for (id, part) in zone.nodes.iter().zip(parts(zone.form, count, columns)) {
            let Some(seat) = self.seats.get_mut(id.index()) else {
                continue;
            };
            let part = at(spot.from.x + part.x * span.x, spot.from.y + part.y * span.y);
            seat.area.size = at(side, side);
            *seat = Seat {
                rows: spot.rows,
                large: spot.large,
                stacked: spot.stacked,
                aside: zone.aside,
                loose_in: None,
                width: spot.width_px,
                anchor: Anchor::Aligned(part, above),
                group,
                ..*seat
            };
        }
    }

    /// Shrinks plates, a group at a time, until none meets another node.
    fn make_room(&mut self) {
        loop {
            self.seats.iter_mut().for_each(|seat| seat.settle(self.size, self.has_discs));
            let Some((group, across)) = self.crowded() else {
                return;
            };
            let seats = self.seats.iter_mut();
            let seats = seats.filter(|seat| seat.group == group && !seat.is_dot());
            seats.for_each(|seat| seat.shrink(across));
        }
    }

    /// A group whose plates have to shrink, and whether in width.
    fn crowded(&self) -> Option<(usize, bool)> {
        let seats = self.seats.iter().enumerate();
        for (k, seat) in seats.clone().filter(|(_, seat)| !seat.is_dot()) {
            let reach = seat.reach();
            if seat.area.size.y > self.size.y - 2.0 * MARGIN {
                return Some((seat.group, false));
            }
            let mut others = seats.clone().filter(|(other, _)| *other != k);
            if let Some((_, other)) = others.find(|(_, other)| reach.meets(&other.area)) {
                let (one, two) = (seat.area, other.area);
                let across = (one.at.x - two.at.x).abs() / (reach.size.x + two.size.x);
                let down = (one.at.y - two.at.y).abs() / (reach.size.y + two.size.y);
                let is_larger = match across > down {
                    true => two.size.x > one.size.x,
                    false => other.rows > seat.rows,
                };
                let larger = if is_larger && !other.is_dot() { other } else { seat };
                return Some((larger.group, across > down));
            }
        }
        None
    }

    /// Moves the nodes, links and messages of a scene to their places in pixels.
    pub(super) fn place(&self, scene: &mut Scene) {
        for node in &mut scene.nodes {
            let area = self.seat(node.id).area;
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

    /// The backdrop as SVG: the same text for as long as the marks are the same.
    pub(super) fn backdrop(&self, marks: &Rc<[Mark]>) -> Rc<str> {
        let mut last = self.drawn.borrow_mut();
        last.take_if(|drawn| !Rc::ptr_eq(&drawn.marks, marks));
        let drawn = last.get_or_insert_with(|| Drawn::new(marks, self.fit, self.letters));
        drawn.markup.clone()
    }

    /// The words of that backdrop.
    pub(super) fn backdrop_inks(&self) -> Vec<(Area, String)> {
        let drawn = self.drawn.borrow();
        drawn.as_ref().map_or_else(Vec::new, |drawn| drawn.inks.clone())
    }
}

#[cfg(test)]
impl Layout {
    /// The fewest facts that a plate of these zones has room for; `None` if one has shrunk to a dot.
    pub(crate) fn least_rows(zones: &[Zone], size: Point) -> Option<u8> {
        let seat = Seat {
            area: Area { at: size, size },
            rows: 0,
            large: false,
            stacked: false,
            aside: false,
            loose_in: None,
            width: 0.0,
            anchor: Anchor::Middle(size),
            group: 0,
        };
        let mut layout =
            Self { size, seats: vec![seat; zones.iter().map(|zone| zone.nodes.len()).sum()], ..Self::default() };
        for (group, zone) in zones.iter().enumerate() {
            layout.seat_zone(zone, group);
        }
        layout.make_room();
        let rows = |seat: &Seat| (!seat.is_dot()).then_some(seat.rows);
        layout.seats.iter().map(rows).min().flatten()
    }
}

/// Where so many nodes stand in a square of side one. They reach its edges.
fn parts(form: Form, count: usize, columns: usize) -> Vec<Point> {
    let part = |k: usize, of: usize| {
        if of > 1 { k as f64 / (of - 1) as f64 } else { 0.5 }
    };
    let place = |k: usize| match form {
        Form::Grid => at(part(k % columns, columns), part(k / columns, count.div_ceil(columns))),
        Form::Ring if count > 1 => on_circle(Point::default(), 1.0, k as f64 / count as f64),
        _ => at(part(k, count), part(k, count)),
    };
    let mut places: Vec<Point> = (0..count).map(place).collect();
    if form == Form::Ring && count > 1 {
        let most = |of: fn(&Point) -> f64| places.iter().map(of).fold(0.01, f64::max);
        let (right, bottom) = (most(|place| place.x), most(|place| place.y));
        for place in &mut places {
            *place = at(0.5 + place.x / right / 2.0, (place.y + 1.0) / (bottom + 1.0));
        }
    }
    places
}
