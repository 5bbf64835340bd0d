//! Lays a scene out in CSS pixels, and renders it as layers of SVG.
//!
//! `Board::draw` draws the lamps, the nodes, the ground below them, the links, the messages and the pins, in that
//! order. Each step records the areas that it occupies, so that later labels avoid them.
//!
//! That record is an `Occupancy`, called `room`. A `Figure` is a drawn node, and a `Sprite` a drawn message. A node is
//! a plate, a *disc* on a narrow stage above a table of nodes, or a *dot* where there are many.
//!
//! Nothing here needs a browser, so native tests measure what the page shows. The page adds input handling and
//! animation. This module is no part of the released interface.

mod backdrop;
mod capsule;
mod changes;
mod disc;
mod fitting;
mod flaws;
mod flights;
mod gathering;
mod ground;
mod history;
mod labelling;
mod lamps;
mod lanes;
mod layout;
mod link;
mod marks;
mod naming;
mod partition;
mod pictogram;
mod pins;
mod plate;
mod poor_links;
mod queue;
mod resting;
mod room;
mod route;
mod staging;
mod svg;
mod traffic;
mod trails;

pub use capsule::Look;
pub use changes::Changes;
pub use fitting::Fitting;
pub use flights::Flights;
pub use history::History;
pub use lanes::{Arrow, Band, BandKind, Flag, FlagKind, Lanes, Strip};
pub use layout::Layout;
pub use marks::{DrawnMarks, Marks, Remedy, RemedyPlace};
pub use naming::{mentions, plain_text};
pub use partition::{Partition, Side, fence, intersection, sides};
pub use pictogram::strokes;
pub use poor_links::PoorLink;
pub use staging::{Card, Ending, Plate, Staging, Trail};
pub use svg::{Font, joined, segment, within};
pub use traffic::Sprite;

use crate::scene::{Area, Capsule, Glyph, Point, Scene, SceneMessage, SceneNode, Site, TimerArc, Vital};
use engine::i18n::Lang;
use engine::sim::{MessageId, Micros, NodeId};
use labelling::Candidate;
use room::Occupancy;
use std::rc::Rc;
use svg::Svg;
use traffic::Traffic;

/// How a scene is to be shown.
#[derive(Copy, Clone)]
pub struct Showing<'a> {
    /// The time that is shown.
    pub now: Micros,
    /// Whether the run is paused. Messages are then moved apart, so that they do not overlap.
    pub resting: bool,
    /// The language.
    pub lang: Lang,
    /// The name of a kind of message, for a lesson that gives no capsules.
    pub name_of: &'a dyn Fn(&Glyph) -> Option<&'static str>,
}

/// A node as it is drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Figure {
    /// Its outline.
    pub area: Area,
    /// Whether it is a small dot instead of a plate.
    pub is_dot: bool,
    /// The CSS classes of its SVG group.
    pub class: String,
    /// The SVG inside that group.
    pub markup: Rc<str>,
    /// Its description for screen readers.
    pub words: String,
}

/// Everything on the stage, from the back to the front.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Board {
    /// Its width and height.
    pub size: Point,
    /// The scene with its nodes, links and messages in pixels.
    pub scene: Scene,
    /// The lesson's backdrop.
    pub backdrop: Rc<str>,
    /// The lamps, and the clients' history.
    pub lamps: Rc<str>,
    /// The description of the lamps and the history for screen readers.
    pub lamp_words: String,
    /// Zones, sets and partitions.
    pub ground: Rc<str>,
    /// The classes and the content of each link of the scene.
    pub links: Vec<(String, Rc<str>)>,
    /// The paths of the messages that the story's current card is about.
    pub trails: Rc<str>,
    /// The arrows of messages.
    pub flights: Flights,
    /// One for each node of the scene.
    pub figures: Vec<Figure>,
    /// One for each message of the scene.
    pub sprites: Vec<Sprite>,
    /// The labels of trails and sets, and the pins.
    pub notes: Rc<str>,
    /// The timers of the elements of class `arc`, in order.
    pub arcs: Vec<TimerArc>,
    /// The timers of the elements of class `timer__left`, in order.
    pub countdowns: Vec<TimerArc>,
    /// The areas of the lamps and of the clients' history.
    panel_areas: Vec<Area>,
    /// The occupied areas, and what did not fit.
    room: Occupancy,
}

/// Messages, and what each says.
type Messages<'a> = (&'a [SceneMessage], &'a [Option<Capsule>]);

/// The drawing functions that autoplay does not need. [`Board::moving`] never refers to this table, so their code stays
/// out of the first download.
struct LazyDrawing {
    /// Copies the plates, whose facts the pins need.
    plates: fn(&[Plate]) -> Vec<Plate>,
    disc: fn(&SceneNode, &Plate, &Layout, &[Area], Showing) -> plate::Drawn,
    choose_labels: fn(&Card, &Layout) -> Card,
    trails: fn(&mut Traffic, &Staging, &mut Svg) -> Rc<str>,
    add_labels: fn(&[Candidate], &Staging, &mut Vec<MessageId>) -> Vec<MessageId>,
    place_while_paused: fn(&mut Traffic, Messages, &[MessageId], &Staging, &mut [Sprite]),
    pins: fn(&Card, &Staging, &Layout, &mut Occupancy, &mut Svg),
    leave_callouts: fn(&mut Occupancy, &mut [Sprite]),
    link_labels: fn(&Staging, &Layout, &mut Occupancy, &mut Svg),
}

static LAZY_DRAWING: LazyDrawing = LazyDrawing {
    plates: <[Plate]>::to_vec,
    disc: disc::draw,
    choose_labels: trails::choose_labels,
    trails: |traffic, staging, notes| traffic.trails(staging, notes),
    add_labels: resting::add_labels,
    place_while_paused: |traffic, messages, required_labels, staging, sprites| {
        traffic.place_while_paused(messages, required_labels, staging, sprites)
    },
    pins: pins::draw,
    leave_callouts: resting::leave_callouts,
    link_labels: poor_links::draw_labels,
};

impl Board {
    /// Draws a scene.
    pub fn new(staging: Staging, layout: &Layout, showing: Showing<'_>) -> Self {
        Self::draw(&staging, layout, showing, Some(&LAZY_DRAWING), &mut |_, _| ())
    }

    /// Draws a scene with repair buttons and other [`Marks`]. They are placed before the messages, so they never move.
    pub fn marked(staging: &Staging, marks: &Marks, layout: &Layout, showing: Showing<'_>) -> (Self, DrawnMarks) {
        let mut drawn = DrawnMarks::default();
        let mut draw_marks = |placed: &Staging, room: &mut Occupancy| drawn = marks.draw(placed, layout, room);
        (Self::draw(staging, layout, showing, Some(&LAZY_DRAWING), &mut draw_marks), drawn)
    }

    /// Draws a running scene: without a card's trails and pins, and with each message at its true position.
    pub fn moving(staging: &Staging, layout: &Layout, showing: Showing<'_>) -> Self {
        Self::draw(staging, layout, showing, None, &mut |_, _| ())
    }

    /// `lazy` is `None` for [`Self::moving`]. `draw_marks` is called after the links are drawn, and before the
    /// messages.
    fn draw(
        source: &Staging,
        layout: &Layout,
        showing: Showing<'_>,
        lazy: Option<&LazyDrawing>,
        draw_marks: &mut dyn FnMut(&Staging, &mut Occupancy),
    ) -> Self {
        let mut board = Self {
            size: layout.size,
            room: Occupancy::new(layout.size),
            backdrop: layout.backdrop(&source.scene.backdrop),
            ..Self::default()
        };
        let mut staging = source.placed(layout);
        source.remove_queued(&mut staging);
        staging.plates = lazy.map_or_else(Vec::new, |lazy| (lazy.plates)(&source.plates));
        let nodes_of_card = source.card.as_ref().map(|card| card.concerned(&staging.scene));
        let relabelled_card = lazy.zip(source.card.as_ref()).map(|(lazy, card)| (lazy.choose_labels)(card, layout));
        let no_card = Card::default();
        let card = relabelled_card.as_ref().or(source.card.as_ref()).unwrap_or(&no_card);
        let mut notes = Svg::default();
        board.room.absent = layout.absent.clone();
        board.room.text_boxes = layout.backdrop_text_boxes();
        let mut lamps_markup = lamps::draw(&source.lamps, layout, &mut board.room);
        board.lamp_words = lamps::screen_reader_text(&source.lamps, showing.lang);
        if let Some(history) = &source.history {
            let (markup, words) = (history.draw)(history, &staging.scene, layout, &mut board.room, showing.lang);
            (lamps_markup, board.lamp_words) = (lamps_markup + &markup, board.lamp_words + &words);
        }
        board.lamps = lamps_markup.into();
        board.panel_areas = board.room.taken.clone();
        board.draw_nodes((&staging, &source.plates), layout, card, nodes_of_card.as_deref(), lazy, showing);
        board.ground = ground::draw(&staging, card, layout, &mut board.room, &mut notes, showing.lang);
        // While a card highlights its own subjects, no link is drawn as busy.
        for link in staging.scene.links.iter_mut().filter(|_| card.dims_others()) {
            link.used = false;
        }
        let highlighted = nodes_of_card.as_deref().filter(|_| card.dims_others());
        board.links = link::draw(&staging, card, highlighted, &board.room, layout);
        draw_marks(&staging, &mut board.room);
        // A card's messages and pins choose their places first. Otherwise a link's label does, so that it never moves.
        let link_labels = |room: &mut Occupancy, notes: &mut Svg, staging: &Staging| {
            lazy.inspect(|lazy| (lazy.link_labels)(staging, layout, room, notes));
        };
        if card.pins.is_empty() {
            link_labels(&mut board.room, &mut notes, &staging);
        }
        let mut traffic = Traffic { layout, card, showing, room: &mut board.room };
        if let Some(lazy) = lazy {
            board.trails = (lazy.trails)(&mut traffic, &staging, &mut notes);
        }
        board.sprites = traffic.sprites(&mut staging, lazy);
        board.flights = traffic.draw_arrows(&staging, &mut board.sprites);
        if let Some(lazy) = lazy {
            (lazy.pins)(card, &staging, layout, &mut board.room, &mut notes);
            (lazy.leave_callouts)(&mut board.room, &mut board.sprites);
        }
        if !card.pins.is_empty() {
            link_labels(&mut board.room, &mut notes, &staging);
        }
        board.notes = notes.text.into();
        board.scene = staging.scene;
        board
    }

    /// Writes a hint beside a node, clear of plates, lamps and the history and, if there is room, of links.
    pub fn hint(&mut self, layout: &Layout, node: NodeId, words: &str) {
        const HEIGHT: f64 = 28.0;
        const PADDING: f64 = 10.0;
        const PLATE_CLEARANCE: f64 = 10.0;
        const LINK_CLEARANCE: f64 = 18.0;
        let (font, node) = (svg::Font::bold(layout.font_size), layout.node_box(node).area);
        let size = svg::at(font.width(words) + 2.0 * PADDING, HEIGHT);
        let mut room = Occupancy::new(self.size);
        let plates = self.figures.iter().map(|figure| svg::grown(figure.area, PLATE_CLEARANCE));
        room.taken = plates.collect();
        room.taken.extend_from_slice(&self.panel_areas);
        room.text_boxes = layout.backdrop_text_boxes();
        // The search for space starts a little beyond the node, as seen from the centre of the stage.
        let outward = svg::at(self.size.x / 2.0, self.size.y / 2.0).toward(node.at, 1.1);
        let is_off_links = |at: Point| {
            let area = svg::grown(Area { at, size }, LINK_CLEARANCE);
            // A curved link is approximated by two straight halves.
            !self.scene.links.iter().any(|link| {
                lanes::passes(area, link.way.from, link.way.at(0.5))
                    || lanes::passes(area, link.way.at(0.5), link.way.to)
            })
        };
        let near_and_off_links = room
            .nearest_free_where(outward, size, &is_off_links)
            .filter(|at| at.distance(node.at) < node.size.x + size.x);
        if let Some(at) = near_and_off_links.or_else(|| room.nearest_free(outward, size)) {
            let mut hint = Svg::default();
            // A line joins the hint to the nearest point of the node's outline.
            let clamp_to_side = |middle: f64, side: f64, to: f64| within(to, middle - side / 2.0, middle + side / 2.0);
            let edge =
                svg::at(clamp_to_side(node.at.x, node.size.x, at.x), clamp_to_side(node.at.y, node.size.y, at.y));
            hint.open("coach");
            hint.path("", &segment(at, edge));
            hint.rect("", Area { at, size }, HEIGHT / 2.0);
            hint.centred("", at, font, words);
            hint.close();
            self.notes = format!("{}{}", self.notes, hint.text).into();
        }
    }

    /// Draws each node. During a story, those outside `nodes_of_card` may be dimmed or hidden.
    fn draw_nodes(
        &mut self,
        (staging, plates): (&Staging, &[Plate]),
        layout: &Layout,
        card: &Card,
        nodes_of_card: Option<&[NodeId]>,
        lazy: Option<&LazyDrawing>,
        showing: Showing<'_>,
    ) {
        for (node, plate) in staging.scene.nodes.iter().zip(plates) {
            let node_box = layout.node_box(node.id);
            let is_unrelated = nodes_of_card.is_some_and(|nodes| !nodes.contains(&node.id));
            let pinned = |fact: &str| card.points_at(node.id, fact);
            // A card's pins use the same highlighter, and would compete with it.
            let shows_changes = card.pins.is_empty() && node.vital == Vital::Up;
            let changed = |fact: &str| shows_changes && layout.changes.is_highlighted(node.id, fact);
            let mut drawn = match lazy.filter(|_| layout.has_discs && !node_box.is_dot()) {
                Some(lazy) => (lazy.disc)(node, plate, layout, &self.room.taken, showing),
                None => plate::draw(node, plate, node_box, layout.font_size, &pinned, &changed, showing),
            };
            let mut class = plate::class(node, node_box);
            class += if Site::is_dark(&staging.sites, node.id) { " node--offline" } else { "" };
            class += if card.actor == Some(node.id) { " node--actor" } else { "" };
            if self.room.absent.contains(&node.id) {
                class += " node--absent";
            } else {
                class += if is_unrelated && card.dims_others() { " node--dim" } else { "" };
                // A pin lies across a node's edge, where it would cover a disc's name.
                let pin_margin = if layout.has_discs { 5.0 } else { 0.0 };
                self.room.add_node(node.id, svg::grown(node_box.area, pin_margin), &mut drawn);
            }
            self.arcs.append(&mut drawn.arcs);
            self.countdowns.append(&mut drawn.countdowns);
            self.figures.push(Figure {
                area: node_box.area,
                is_dot: node_box.is_dot(),
                class,
                markup: drawn.svg.text.into(),
                words: plate::screen_reader_text(node, plate, showing.lang),
            });
        }
    }
}

/// The remaining time of a timer, such as "250 ms", "1.5 s" or "12 s".
pub fn time_left(timer: &TimerArc, now: Micros) -> String {
    let left_us = timer.fire_at.0.saturating_sub(now.0);
    match left_us.div_ceil(1_000) {
        ms @ 0..1_000 => format!("{ms} ms"),
        ms @ 1_000..10_000 => format!("{}.{} s", ms / 1_000, ms / 100 % 10),
        ms => format!("{} s", ms / 1_000),
    }
}
