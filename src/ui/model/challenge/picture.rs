//! What a challenge draws: some of the lesson's nodes, some of their facts, and their lines of program.

use super::names::PlainNames;
use super::program::Program;
use super::{Words, in_lang};
use crate::i18n::Lang;
use crate::scene::{Fact, Form, Piece, Point, Scene, Spot, Zone};
use crate::session::{Outcome, Session};
use crate::sim::{Micros, NodeId};
use crate::ui::model::thing::Thing;
use kit::board::Staging;

/// The heights that the kit gives a plate's head with its padding, and each of its rows.
const HEAD_PX: f64 = 50.0;
const ROW_PX: f64 = 25.0;
/// The room that a message needs between two rows of plates, and the stage's margins.
const GAP_PX: f64 = 48.0;
const MARGINS_PX: f64 = 30.0;
/// The least width of a plate that has a row to itself.
const LONE_WIDTH_PX: f64 = 190.0;
/// Of more links than this, only those that are used or cut are drawn.
const LINKS_MAX: usize = 7;
/// How many of the latest requests are searched for a client's.
const REQUESTS_MAX: usize = 20;
/// The part of the stage's height that a crowd takes.
const CROWD_HEIGHT: f64 = 0.12;

#[derive(Copy, Clone)]
pub struct Picture {
    /// The nodes' names, row by row, with spaces between. `-` leaves a place empty, and `C*` is a crowd of all nodes
    /// whose names begin with `C`, drawn as dots.
    pub grid: &'static [&'static str],
    pub width_px: f64,
    pub plates: &'static [PlateRows],
    /// The caption of the crowd.
    pub crowd: Option<Words>,
    /// False if the nodes of a row never talk to each other, so that their links would only be in the way.
    has_links_in_rows: bool,
}

/// What the plates of some nodes show.
pub struct PlateRows {
    /// How the nodes' names begin.
    nodes: &'static str,
    /// The id of one of the lesson's facts for each row. Of `a|b`, it shows the first that the node has.
    facts: &'static [&'static str],
    /// A plainer label for the first fact, which then keeps only the first piece of its value.
    label: Option<Words>,
    /// Whether the node's role is shown, such as "leader".
    has_role: bool,
    /// Whether it shows the answer to the client's latest request.
    has_answer: bool,
    /// In the place of the picture's width.
    width_px: Option<f64>,
    /// The rows that the facts leave free for a queue's tiles.
    queue_rows: usize,
    /// If it is above one, each cell of a fact has a row to itself, and there are at most this many.
    cell_rows: usize,
}

impl PlateRows {
    pub const fn of(nodes: &'static str, facts: &'static [&'static str]) -> Self {
        Self {
            nodes,
            facts,
            label: None,
            has_role: false,
            has_answer: false,
            width_px: None,
            queue_rows: 0,
            cell_rows: 1,
        }
    }

    pub const fn of_clients(nodes: &'static str) -> Self {
        Self { has_answer: true, ..Self::of(nodes, &[]) }
    }

    pub const fn labelled(self, label: Words) -> Self {
        Self { label: Some(label), ..self }
    }

    pub const fn with_role(self) -> Self {
        Self { has_role: true, ..self }
    }

    pub const fn with_width_px(self, width_px: f64) -> Self {
        Self { width_px: Some(width_px), ..self }
    }

    pub const fn with_queue_rows(self, queue_rows: usize) -> Self {
        Self { queue_rows, ..self }
    }

    pub const fn with_cells_in_rows(self, cell_rows: usize) -> Self {
        Self { cell_rows, ..self }
    }

    fn count(&self) -> usize {
        self.facts.len() + self.queue_rows + (self.cell_rows - 1) + usize::from(self.has_answer)
    }
}

fn row_for_each_cell(fact: &Fact) -> Vec<Fact> {
    let [Piece::Cells(cells, _)] = &fact.value[..] else { return vec![fact.clone()] };
    cells.iter().map(|cell| Fact::new(fact.id, fact.label, vec![Piece::Cells(vec![cell.clone()], 0)])).collect()
}

/// What has become of a client's latest request.
fn answer(run: &Session, client: NodeId, lang: Lang) -> String {
    let latest = run.history(REQUESTS_MAX, lang).into_iter().rfind(|it| it.client == client);
    match latest.map(|it| it.outcome) {
        // The rest of a long answer gives its reasons, which the caption has.
        Some(Outcome::Answered(reply)) => reply.split(lang.pick(": ", "：")).next().unwrap_or_default().to_owned(),
        Some(Outcome::Unknown) => lang.pick("gave up", "已放弃").to_owned(),
        Some(Outcome::Pending) => lang.pick("waits", "在等待").to_owned(),
        None => lang.pick("no request", "没有请求").to_owned(),
    }
}

/// Whether a place of the grid has this node.
fn holds(place: &str, name: &str) -> bool {
    place.strip_suffix('*').map_or(place == name, |start| name.starts_with(start))
}

impl Picture {
    pub const fn new(grid: &'static [&'static str], width_px: f64, plates: &'static [PlateRows]) -> Self {
        Self { grid, width_px, plates, crowd: None, has_links_in_rows: true }
    }

    pub const fn with_crowd(self, caption: Words) -> Self {
        Self { crowd: Some(caption), ..self }
    }

    pub const fn without_links_in_rows(self) -> Self {
        Self { has_links_in_rows: false, ..self }
    }

    fn row_of(&self, name: &str) -> Option<usize> {
        self.grid.iter().position(|row| row.split(' ').any(|place| holds(place, name)))
    }

    /// The places of its grid that are not empty, with their positions as shares of the width and the height.
    pub fn spots(&self) -> Vec<(&'static str, Point)> {
        let share = |index: usize, count: usize| if count > 1 { index as f64 / (count - 1) as f64 } else { 0.5 };
        let mut spots = Vec::new();
        for (row, line) in self.grid.iter().enumerate() {
            for (column, place) in line.split(' ').enumerate().filter(|(_, place)| *place != "-") {
                spots
                    .push((place, Point { x: share(column, line.split(' ').count()), y: share(row, self.grid.len()) }));
            }
        }
        spots
    }

    pub fn draws(&self, name: &str) -> bool {
        self.row_of(name).is_some()
    }

    fn plate_of(&self, name: &str) -> Option<&'static PlateRows> {
        self.plates.iter().find(|rows| name.starts_with(rows.nodes))
    }

    fn row_count(&self, name: &str, program: &Program) -> usize {
        self.plate_of(name).map_or(0, |rows| rows.count() + program.on_card(name).len())
    }

    /// The least height of a stage on which no plate loses a row.
    pub fn height_px(&self, program: &Program) -> f64 {
        let rows = |row: &&str| row.split(' ').map(|name| self.row_count(name, program)).max();
        let plates: f64 = self.grid.iter().map(|row| HEAD_PX + ROW_PX * rows(row).unwrap_or(0) as f64).sum();
        plates + GAP_PX * (self.grid.len() - 1) as f64 + MARGINS_PX
    }

    /// Lost messages stay for `linger`.
    pub fn draw(&self, run: &Session, program: &Program, linger: Micros, lang: Lang) -> Drawing {
        let mut staging = run.staging(linger, None, lang);
        let nodes = Vec::from_iter(staging.scene.nodes.iter().filter(|it| self.draws(&it.name)).map(|it| it.id));
        let Scene { nodes: all, links, .. } = &mut staging.scene;
        let row = |id: NodeId| self.row_of(&all[id.index()].name);
        links.retain(|link| self.has_links_in_rows || row(link.a) != row(link.b));
        // A challenge sets its links before the player begins, so they are not faults.
        staging.poor_links.clear();
        keep_only(&mut staging, &nodes);
        for ((node, plate), id) in staging.scene.nodes.iter_mut().zip(&mut staging.plates).zip(&nodes) {
            let Some(rows) = self.plate_of(&node.name) else {
                plate.facts.clear();
                node.glance.role.clear();
                node.signs.clear();
                // A crown fills the header, and a plate that is all header would look crashed.
                node.glance.crowned = false;
                continue;
            };
            let find = |id: &str| plate.facts.iter().find(|fact| fact.id == id);
            let facts = rows.facts.iter().filter_map(|ids| ids.split('|').find_map(find)).cloned();
            plate.facts = facts.collect();
            if rows.cell_rows > 1 {
                plate.facts = plate.facts.iter().flat_map(row_for_each_cell).collect();
            }
            if let Some((label, fact)) = rows.label.zip(plate.facts.first_mut()) {
                fact.label = in_lang(label, lang);
                fact.value.truncate(1);
            }
            plate.facts.splice(0..0, program.rows(run, (*id, &node.name), lang));
            // Without a label, the answer would look like one more line of the program.
            let label = if plate.facts.is_empty() { "" } else { lang.pick("now", "现在") };
            plate.facts.extend(rows.has_answer.then(|| Fact::words("answer", label, answer(run, *id, lang))));
            if !rows.has_role {
                node.glance.role.clear();
            }
        }
        staging.zones = self.zones(&staging, program, lang);
        let names = PlainNames::of(run, self, lang);
        for (node, plate) in staging.scene.nodes.iter_mut().zip(&mut staging.plates).filter(|it| names.has(&it.0.name))
        {
            node.name = core::mem::take(&mut plate.kind.noun).to_owned();
        }
        Drawing { staging, nodes }
    }

    fn zones(&self, staging: &Staging, program: &Program, lang: Lang) -> Vec<Zone> {
        let mut zones = Vec::new();
        for (place, Point { x, y }) in self.spots() {
            let nodes = staging.scene.nodes.iter().filter(|node| holds(place, &node.name)).map(|node| node.id);
            let width_px = self.plate_of(place).and_then(|rows| rows.width_px).unwrap_or(self.width_px);
            let is_alone_in_row = self.grid.contains(&place);
            let width_px = if is_alone_in_row { width_px.max(LONE_WIDTH_PX) } else { width_px };
            let rows = self.row_count(place, program) as u8;
            let (zone, spot) = match self.crowd.filter(|_| place.ends_with('*')) {
                Some(caption) => (
                    Zone::of(Form::Grid, nodes).captioned(in_lang(caption, lang)),
                    Spot::on_stage().x(0.05..=0.95).y(y..=y + CROWD_HEIGHT),
                ),
                None => (Zone::of(Form::Line, nodes), Spot::on_stage().x(x).y(y).box_width_px(width_px).box_rows(rows)),
            };
            zones.push(zone.on_laptop(spot).on_phone(spot));
        }
        zones
    }
}

/// A stage has its nodes' ids as indexes, so those that are drawn are numbered anew.
pub struct Drawing {
    pub staging: Staging,
    /// The run's id of each node that is drawn.
    pub nodes: Vec<NodeId>,
}

fn renumbered(nodes: &[NodeId], id: NodeId) -> Option<NodeId> {
    nodes.iter().position(|known| *known == id).map(|index| NodeId(index as u16))
}

/// A thing of the run, as a stage with these nodes knows it.
pub fn on_stage(nodes: &[NodeId], thing: Thing) -> Option<Thing> {
    Some(match thing {
        Thing::Node(id) => Thing::Node(renumbered(nodes, id)?),
        Thing::Link(a, b) => Thing::Link(renumbered(nodes, a)?, renumbered(nodes, b)?),
        Thing::Message(_) => thing,
    })
}

/// Leaves only these nodes, with the links and messages between them.
fn keep_only(staging: &mut Staging, nodes: &[NodeId]) {
    let renumber = |id: &mut NodeId| renumbered(nodes, *id).map(|new| *id = new).is_some();
    let Staging { mut scene, plates, capsules, periodic, mut transient_links, mut servers, stepped_at, .. } =
        core::mem::take(staging);
    let plates = nodes.iter().map(|id| plates[id.index()].clone()).collect();
    scene.nodes.retain_mut(|node| renumber(&mut node.id));
    scene.links.retain_mut(|link| renumber(&mut link.a) && renumber(&mut link.b));
    if scene.links.len() > LINKS_MAX {
        scene.links.retain(|link| link.used || link.cut_ab || link.cut_ba);
    }
    let messages = core::mem::take(&mut scene.messages).into_iter().zip(capsules);
    let kept = messages
        .filter_map(|(mut it, capsule)| (renumber(&mut it.from) && renumber(&mut it.to)).then_some((it, capsule)));
    let capsules;
    (scene.messages, capsules) = kept.unzip();
    (scene.backdrop, scene.sets) = Default::default();
    transient_links.retain_mut(|(a, b)| renumber(a) && renumber(b));
    servers.retain_mut(renumber);
    *staging =
        Staging { scene, plates, capsules, periodic, transient_links, servers, stepped_at, ..Staging::default() };
}
