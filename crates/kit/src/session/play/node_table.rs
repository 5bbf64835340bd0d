//! The layout for narrow screens: nodes are drawn as small discs, and their state goes into a table. The *main* nodes
//! are those of the kind that the table's columns describe, such as the servers. Any other node, such as a client,
//! gets a row with the facts of its plate.
//!
//! A lesson declares the columns in a [`NodeTable`], and [`TableView`] is that table filled in. A value is a list of
//! [`Piece`]s: text, a coloured chip, or the cells of a log. [`Staging`] is everything that the stage is about to show.

use super::log_reader::{LogReader, LogTable};
use crate::board::Staging;
use crate::scene::{Cell, Column, Fact, Form, NodeTable, Piece, Point, Source, Spot, Tint, Zone, on_circle};
use crate::session::run::session::Session;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;

/// A run with more nodes has no table.
const NODES_MAX: usize = 12;
/// The most rows that stay in sight while the others scroll.
const FOOT_ROWS_MAX: usize = 4;
/// More discs than this do not fit into one row of a phone, and stand in a ring instead.
const PER_ROW_MAX: usize = 9;
/// A row of up to this many discs has a margin at each end, of `ROW_MARGIN` times the distance between two discs.
const SHORT_ROW_MAX: usize = 4;
const ROW_MARGIN: f64 = 0.25;
/// The longest row reaches into the stage's margins.
const FULL_ROW_MARGIN: f64 = -0.2;
/// How many consecutive entries of each log are shown.
const LOG_ENTRIES: u64 = 4;
/// The width that the captions of a row of discs share, and the most that one gets.
const CAPTIONS_PX: f64 = 380.0;
const CAPTION_PX_MAX: f64 = 150.0;
/// The part of the stage's height that is left for the captions, above and below the discs.
const CAPTION_PART: f64 = 0.04;
// Coordinates, as fractions of the area that the discs may use.
const TOP: f64 = 0.0;
const CENTRE: f64 = 0.5;
const BOTTOM: f64 = 1.0;

/// The row of a node.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct NodeRow {
    pub node: NodeId,
    /// Whether it has a fact for each column. If not, `facts` are those of its plate, and are shown with labels.
    pub has_columns: bool,
    pub facts: Vec<Fact>,
}

/// The table of nodes at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct TableView {
    /// The heading of each column, and whether it is that of a log.
    pub headings: Vec<(String, bool)>,
    /// A row for each node. Those with columns come first.
    pub rows: Vec<NodeRow>,
}

impl TableView {
    /// Splits the rows into those that scroll, and those that stay in sight below them. The latter are the last rows of
    /// the other nodes, such as clients, which hold the results.
    pub fn body_and_foot(&self) -> (&[NodeRow], &[NodeRow]) {
        let other_count = self.rows.iter().filter(|row| !row.has_columns).count();
        self.rows.split_at(self.rows.len() - other_count.min(FOOT_ROWS_MAX))
    }

    /// Fills in the lesson's table, and writes the positions of the discs to `staging.discs`. Returns `None` if the
    /// lesson declares no table, or if the plates must stay: with too many nodes, a background picture or sites.
    pub fn read(run: &Session, staging: &mut Staging, lang: Lang) -> Option<Self> {
        let table = run.table()?;
        let main_pictogram = table.of;
        let is_main = |id: &NodeId| staging.plates[id.index()].kind.pictogram == main_pictogram;
        let (main_nodes, others): (Vec<_>, Vec<_>) = run.state.world.ids().partition(is_main);
        let has_picture = !staging.scene.backdrop.is_empty() || !staging.sites.is_empty();
        if main_nodes.is_empty() || staging.plates.len() > NODES_MAX || has_picture {
            return None;
        }
        staging.discs = discs(table, &main_nodes, &others);
        // Given no first index, the reader picks the entries where the logs conflict, or else the last ones.
        let logs = LogReader::present_entries(run, None, LOG_ENTRIES, lang);
        let heading = |column: &Column| {
            let (english, chinese) = column.heading;
            lang.pick(english, chinese)
        };
        let facts = |id: NodeId| &staging.plates[id.index()].facts;
        let value = |id: NodeId, column: &Column| match column.source {
            Source::Fact(name) => Some(without_heading(facts(id).iter().find(|it| it.id == name)?, heading(column))),
            Source::Variable(name) => {
                // A variable is found by its name in the code, or by a translated name that equals the heading.
                let mut variables = run.state.world.inspect(id, lang).rows.into_iter();
                let variable = variables.find(|it| it.name == name || it.name == heading(column))?;
                Some(vec![Piece::Words(variable.value)])
            }
            Source::Log => Some(vec![log_cells(logs.as_ref()?, id)?]),
        };
        let mut rows = Vec::new();
        for node in main_nodes {
            // A cell is a fact without an id or a label, since its column has a heading.
            let cells = table.columns.iter().map(|column| Fact::new("", "", value(node, column).unwrap_or_default()));
            rows.push(NodeRow { node, has_columns: true, facts: cells.collect() });
        }
        rows.extend(others.into_iter().map(|node| NodeRow { node, has_columns: false, facts: facts(node).clone() }));
        let headings = table.columns.iter().map(|column| {
            let is_log = column.source == Source::Log;
            let first_shown_index = logs.as_ref().map(|logs| logs.columns.start);
            match first_shown_index.filter(|first| is_log && *first > 1) {
                Some(first) => {
                    (say!(lang, "{}, from entry {first}", "{}（从第 {first} 条起）", heading(column)), is_log)
                }
                None => (heading(column).to_owned(), is_log),
            }
        });
        Some(Self { headings: headings.collect(), rows })
    }
}

/// A fact's value, shortened so that it does not repeat its heading: below "term", the chip "term 2" becomes "2".
fn without_heading(fact: &Fact, heading: &str) -> Vec<Piece> {
    let mut value = fact.value.clone();
    if let [Piece::Chip(words, _)] = &mut value[..]
        && let Some(rest) = words.strip_prefix(heading).and_then(|rest| rest.strip_prefix(' '))
    {
        *words = rest.to_owned();
    }
    value
}

/// A node's log: a cell for each index in `logs.columns`, blank if the node lacks that entry, and a last cell that
/// counts any later entries, as in "+3".
fn log_cells(logs: &LogTable, id: NodeId) -> Option<Piece> {
    let row = logs.rows.iter().find(|row| row.node == id)?;
    let cell = |index| match (row.cell(index), row.snapshot.as_ref().filter(|snapshot| index <= snapshot.index)) {
        (Some(entry), _) => Cell { label: entry.value.clone(), tint: entry.tint, solid: entry.is_committed },
        // A snapshot has replaced this entry.
        (None, Some(snapshot)) => Cell { label: format!("≤{}", snapshot.index), tint: snapshot.tint, solid: true },
        (None, None) => Cell { label: String::new(), tint: Tint::NEUTRAL, solid: false },
    };
    let mut cells: Vec<Cell> = logs.columns.clone().map(cell).collect();
    let later_count = (row.last_index + 1).saturating_sub(logs.columns.end);
    let label = if later_count > 0 { format!("+{later_count}") } else { String::new() };
    cells.push(Cell { label, tint: Tint::NEUTRAL, solid: false });
    // The heading says where the cells start, so they show no count of earlier entries.
    let earlier_count = 0;
    Some(Piece::Cells(cells, earlier_count))
}

/// Places the discs in two rows, with the main nodes below, or else in a ring. Each gets a zone of its own, as wide as
/// its caption may be. Coordinates are fractions of the stage.
fn discs(table: &NodeTable, main_nodes: &[NodeId], others: &[NodeId]) -> Vec<Zone> {
    let mut zones = Vec::new();
    let mut add_disc = |id: NodeId, x: f64, y: f64, per_row: usize| {
        let y = CAPTION_PART + y * (1.0 - 2.0 * CAPTION_PART);
        let width_px = f64::min(CAPTIONS_PX / per_row as f64, CAPTION_PX_MAX);
        let spot = Spot::on_stage().x(x).y(y).box_width_px(width_px);
        zones.push(Zone::of(Form::Line, [id]).on_laptop(spot).on_phone(spot));
    };
    if table.form == Form::Line && main_nodes.len().max(others.len()) <= PER_ROW_MAX {
        for (row, y) in [(others, TOP), (main_nodes, BOTTOM)] {
            // These lengths are in units of the distance between two discs.
            let margin = match row.len() {
                ..=SHORT_ROW_MAX => ROW_MARGIN,
                PER_ROW_MAX => FULL_ROW_MARGIN,
                _ => 0.0,
            };
            let row_width = row.len() as f64 - 1.0 + 2.0 * margin;
            for (k, id) in row.iter().enumerate() {
                add_disc(*id, (k as f64 + margin) / row_width, y, row.len());
            }
        }
        return zones;
    }
    // The ring starts as points on the unit circle, clockwise from the top. An even count is turned by half a step, so
    // that two discs share the top and two the bottom. That leaves more room between neighbours.
    let count = main_nodes.len() + others.len();
    let offset_steps = if count.is_multiple_of(2) { -0.5 } else { 0.0 };
    let turns = |k: usize| (k as f64 + offset_steps) / count as f64;
    let (origin, radius) = (Point::default(), 1.0);
    let ring = Vec::from_iter((0..count).map(|k| on_circle(origin, radius, turns(k))));

    // The ring is then stretched to fill the area. Its reach is how far it extends from the origin in one direction.
    const REACH_MIN: f64 = 0.01; // Avoids a division by zero.
    let reach = |distance: fn(&Point) -> f64| ring.iter().map(distance).fold(REACH_MIN, f64::max);
    let (reach_right, reach_up, reach_down) = (reach(|it| it.x), reach(|it| -it.y), reach(|it| it.y));
    // For the width of the captions, the upper and the lower half of the ring each count as a row.
    let per_row = count.div_ceil(2);
    for (id, point) in main_nodes.iter().chain(others).zip(&ring) {
        let x = CENTRE + point.x / reach_right / 2.0;
        let y = (point.y + reach_up) / (reach_up + reach_down);
        add_disc(*id, x, y, per_row);
    }
    zones
}
