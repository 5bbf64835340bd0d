//! A scene laid out in CSS pixels and written as SVG: plates, capsules, trails and pins.
//!
//! It is all pure, so tests measure natively what the page shows. The page adds what can be pressed, and the motion.
//! This is the page's own, and no part of the released interface.

mod backdrop;
mod capsule;
mod disc;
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
mod resting;
mod room;
mod route;
mod staging;
mod svg;
mod traffic;
mod trails;

pub use capsule::Look;
pub use flights::Flights;
pub use history::History;
pub use lanes::{Arrow, Band, BandKind, Flag, FlagKind, Lanes, Strip};
pub use layout::Layout;
pub use marks::{DrawnMarks, Marks, Remedy, RemedyPlace};
pub use naming::{mentions, plain_text};
pub use partition::{Partition, Side, fence, intersection, sides};
pub use pictogram::strokes;
pub use staging::{Card, Ending, Plate, Staging, Trail};
pub use svg::{joined, segment, within};
pub use traffic::Courier;

use crate::scene::{Area, Capsule, Glyph, Point, Scene, SceneMessage, SceneNode, Site, TimerArc};
use engine::i18n::Lang;
use engine::sim::{MessageId, Micros, NodeId};
use labelling::Candidate;
use room::Room;
use std::rc::Rc;
use svg::Svg;
use traffic::Traffic;

/// How a scene is to be shown.
#[derive(Copy, Clone)]
pub struct Showing<'a> {
    /// The time that is shown.
    pub now: Micros,
    /// True while the run stands still: messages then make room for one another.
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
    /// True for one of a crowd.
    pub is_dot: bool,
    /// The classes of its group.
    pub class: String,
    /// What the group holds.
    pub markup: Rc<str>,
    /// All that it says, for a screen reader.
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
    /// All that they say, for a screen reader.
    pub lamp_words: String,
    /// Zones, sets and partitions.
    pub ground: Rc<str>,
    /// The classes and the content of each link of the scene.
    pub links: Vec<(String, Rc<str>)>,
    /// The lines of trails.
    pub trails: Rc<str>,
    /// The arrows of messages.
    pub flights: Flights,
    /// One for each node of the scene.
    pub figures: Vec<Figure>,
    /// One for each message of the scene.
    pub couriers: Vec<Courier>,
    /// The labels of trails and sets, and the pins.
    pub notes: Rc<str>,
    /// The timers of the elements of class `arc`, in order.
    pub arcs: Vec<TimerArc>,
    /// The timers of the elements of class `timer__left`, in order.
    pub countdowns: Vec<TimerArc>,
    /// Where the words are, and what was left out.
    room: Room,
}

/// Messages, and what each says.
type Messages<'a> = (&'a [SceneMessage], &'a [Option<Capsule>]);

/// What only a card, free play or a paused run needs. As a table, it stays out of the page's first load.
struct Still {
    /// Pins read the plates.
    plates: fn(&[Plate]) -> Vec<Plate>,
    disc: fn(&SceneNode, &Plate, &Layout, Showing) -> plate::Drawn,
    choose_labels: fn(&Card, &Layout) -> Card,
    trails: fn(&mut Traffic, &Staging, &mut Svg) -> Rc<str>,
    name: fn(&[Candidate], &Staging, &mut Vec<MessageId>) -> Vec<MessageId>,
    rest_all: fn(&mut Traffic, Messages, &[MessageId], &Staging, &mut [Courier]),
    pins: fn(&Card, &Staging, &Layout, &mut Room, &mut Svg),
}

static STILL: Still = Still {
    plates: <[Plate]>::to_vec,
    disc: disc::draw,
    choose_labels: trails::choose_labels,
    trails: |traffic, staging, notes| traffic.trails(staging, notes),
    name: resting::name,
    rest_all: |traffic, messages, leading, staging, couriers| traffic.rest_all(messages, leading, staging, couriers),
    pins: pins::draw,
};

impl Board {
    /// Draws a scene.
    pub fn new(staging: Staging, layout: &Layout, showing: Showing<'_>) -> Self {
        Self::draw(&staging, layout, showing, Some(&STILL), &mut |_, _| ())
    }

    /// The same with the marks of free play. They keep their places: messages pass under them, and rest beside them.
    pub fn marked(staging: &Staging, marks: &Marks, layout: &Layout, showing: Showing<'_>) -> (Self, DrawnMarks) {
        let mut drawn = DrawnMarks::default();
        let mut mark = |placed: &Staging, room: &mut Room| drawn = marks.draw(placed, layout, room);
        (Self::draw(staging, layout, showing, Some(&STILL), &mut mark), drawn)
    }

    /// Draws a scene without a card's trails and pins, and with each message at its place in time.
    pub fn moving(staging: &Staging, layout: &Layout, showing: Showing<'_>) -> Self {
        Self::draw(staging, layout, showing, None, &mut |_, _| ())
    }

    fn draw(
        source: &Staging,
        layout: &Layout,
        showing: Showing<'_>,
        still: Option<&Still>,
        mark: &mut dyn FnMut(&Staging, &mut Room),
    ) -> Self {
        let mut board = Self {
            size: layout.size,
            room: Room::new(layout.size),
            backdrop: layout.backdrop(&source.scene.backdrop),
            ..Self::default()
        };
        let mut staging = source.placed(layout);
        staging.plates = still.map_or_else(Vec::new, |still| (still.plates)(&source.plates));
        let concerned = source.card.as_ref().map(|card| card.concerned(&staging.scene));
        let chosen = still.zip(source.card.as_ref()).map(|(still, card)| (still.choose_labels)(card, layout));
        let no_card = Card::default();
        let card = chosen.as_ref().or(source.card.as_ref()).unwrap_or(&no_card);
        let mut notes = Svg::default();
        board.room.inks = layout.backdrop_inks();
        let mut verdicts = lamps::draw(&source.lamps, layout, &mut board.room);
        board.lamp_words = lamps::spoken(&source.lamps, showing.lang);
        if let Some(history) = &source.history {
            let (markup, words) = (history.draw)(history, &staging.scene, layout, &mut board.room, showing.lang);
            (verdicts, board.lamp_words) = (verdicts + &markup, board.lamp_words + &words);
        }
        board.lamps = verdicts.into();
        board.draw_nodes((&staging, &source.plates), layout, card, concerned.as_deref(), still, showing);
        board.ground = ground::draw(&staging, card, layout, &mut board.room, &mut notes, showing.lang);
        for link in staging.scene.links.iter_mut().filter(|_| card.dims()) {
            link.used = false;
        }
        board.links = link::draw(&staging, card, concerned.as_deref().filter(|_| card.dims()), &board.room, layout);
        mark(&staging, &mut board.room);
        let mut traffic = Traffic { layout, card, showing, room: &mut board.room };
        if let Some(still) = still {
            board.trails = (still.trails)(&mut traffic, &staging, &mut notes);
        }
        board.couriers = traffic.couriers(&mut staging, still);
        board.flights = traffic.flights(&staging, &mut board.couriers);
        if let Some(still) = still {
            (still.pins)(card, &staging, layout, &mut board.room, &mut notes);
        }
        board.notes = notes.text.into();
        board.scene = staging.scene;
        board
    }

    /// Writes a hint beside a node, where no plate is and, if there is room, no message passes.
    pub fn hint(&mut self, layout: &Layout, node: NodeId, words: &str) {
        let (font, node) = (svg::Font::bold(layout.letters), layout.seat(node).area);
        let size = svg::at(font.width(words) + 20.0, 28.0);
        let mut room = Room::new(self.size);
        let plates = self.figures.iter().map(|figure| svg::grown(figure.area, 10.0));
        room.taken = plates.collect();
        room.inks = layout.backdrop_inks();
        let outward = svg::at(self.size.x / 2.0, self.size.y / 2.0).toward(node.at, 1.1);
        let is_off_links = |at: Point| {
            let area = svg::grown(Area { at, size }, 18.0);
            !self.scene.links.iter().any(|link| {
                lanes::passes(area, link.way.from, link.way.at(0.5))
                    || lanes::passes(area, link.way.at(0.5), link.way.to)
            })
        };
        let clear =
            room.near_where(outward, size, &is_off_links).filter(|at| at.distance(node.at) < node.size.x + size.x);
        if let Some(at) = clear.or_else(|| room.near(outward, size)) {
            let mut hint = Svg::default();
            let reach = |middle: f64, side: f64, to: f64| within(to, middle - side / 2.0, middle + side / 2.0);
            let edge = svg::at(reach(node.at.x, node.size.x, at.x), reach(node.at.y, node.size.y, at.y));
            hint.open("coach");
            hint.path("", &segment(at, edge));
            hint.rect("", Area { at, size }, 14.0);
            hint.centred("", at, font, words);
            hint.close();
            self.notes = format!("{}{}", self.notes, hint.text).into();
        }
    }

    fn draw_nodes(
        &mut self,
        (staging, plates): (&Staging, &[Plate]),
        layout: &Layout,
        card: &Card,
        concerned: Option<&[NodeId]>,
        still: Option<&Still>,
        showing: Showing<'_>,
    ) {
        let is_small = layout.is_compact || layout.is_tall();
        for (node, plate) in staging.scene.nodes.iter().zip(plates) {
            let seat = layout.seat(node.id);
            let is_other = concerned.is_some_and(|nodes| !nodes.contains(&node.id));
            let pinned = |fact: &str| card.points_at(node.id, fact);
            let mut drawn = match still.filter(|_| layout.has_discs && !seat.is_dot()) {
                Some(still) => (still.disc)(node, plate, layout, showing),
                None => plate::draw(node, plate, seat, layout.letters, &pinned, showing),
            };
            let mut class = plate::class(node, seat);
            class += if Site::is_dark(&staging.sites, node.id) { " node--offline" } else { "" };
            class += if card.actor == Some(node.id) { " node--actor" } else { "" };
            let is_spare = match card.pins.is_empty() {
                true => seat.aside && is_small,
                false => seat.aside || !seat.is_dot() && !staging.servers.contains(&node.id),
            };
            if is_other && is_spare || staging.introduces_later(node.id) {
                class += " node--absent";
                self.room.absent.push(node.id);
            } else {
                class += if is_other && card.dims() { " node--dim" } else { "" };
                // A pin lies across a node's edge, where it would cover a disc's name.
                self.room.seat(node.id, svg::grown(seat.area, if layout.has_discs { 5.0 } else { 0.0 }), &mut drawn);
            }
            self.arcs.append(&mut drawn.arcs);
            self.countdowns.append(&mut drawn.countdowns);
            self.figures.push(Figure {
                area: seat.area,
                is_dot: seat.is_dot(),
                class,
                markup: drawn.svg.text.into(),
                words: plate::spoken(node, plate, showing.lang),
            });
        }
    }
}

/// The time that is left of a timer, as its bar says it.
pub fn time_left(timer: &TimerArc, now: Micros) -> String {
    let left_us = timer.fire_at.0.saturating_sub(now.0);
    match left_us.div_ceil(1_000) {
        ms @ 0..1_000 => format!("{ms} ms"),
        ms @ 1_000..10_000 => format!("{}.{} s", ms / 1_000, ms / 100 % 10),
        ms => format!("{} s", ms / 1_000),
    }
}
