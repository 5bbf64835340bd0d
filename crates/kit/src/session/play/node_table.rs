//! The layout for narrow screens: nodes are drawn as small discs, and their state goes into a table. The *main* nodes
//! are those of the kind that the table's columns describe, such as the servers.

use super::log_reader::{LogReader, LogTable};
use crate::board::Staging;
use crate::scene::{Cell, Column, Fact, Form, NodeTable, Piece, Point, Source, Spot, Tint, Zone, on_circle};
use crate::session::api::session::Session;
use crate::session::run::any_run::AnyRun;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;

const NODES_MAX: usize = 12;
/// More discs than this do not fit into one row of a small phone, and stand in a ring instead.
const PER_ROW_MAX: usize = 6;
const LOG_ENTRIES: u64 = 4;
/// The width that the captions of a row of discs share, and the most that one gets.
const CAPTIONS_PX: f64 = 380.0;
const CAPTION_PX_MAX: f64 = 150.0;
/// The part of the stage's height that is left for the captions, above and below the discs.
const CAPTION_PART: f64 = 0.04;

/// The row of a node.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct NodeRow {
    pub node: NodeId,
    /// Whether it has a fact for each column. Otherwise they are those of its plate, and need their labels.
    pub has_columns: bool,
    pub facts: Vec<Fact>,
}

/// The table of nodes at one moment.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct TableView {
    /// The heading of each column, and whether it is that of a log.
    pub headings: Vec<(String, bool)>,
    /// A row for each node. Those with columns come first.
    pub rows: Vec<NodeRow>,
}

impl TableView {
    /// The table of a run, if it has one. `staging` then gets the positions of the discs.
    /// A run with too many nodes, a backdrop or sites keeps its plates, and has no table.
    pub fn read(run: &dyn Session, staging: &mut Staging, lang: Lang) -> Option<Self> {
        let any = AnyRun::of(run)?;
        let table = any.table()?;
        let (main_nodes, others): (Vec<_>, Vec<_>) =
            any.state.world.ids().partition(|id| staging.plates[id.index()].kind.pictogram == table.of);
        let has_picture = !staging.scene.backdrop.is_empty() || !staging.sites.is_empty();
        if main_nodes.is_empty() || staging.plates.len() > NODES_MAX || has_picture {
            return None;
        }
        staging.discs = discs(table, &main_nodes, &others);
        let logs = LogReader::present_entries(any, None, LOG_ENTRIES, lang);
        let heading = |column: &Column| lang.pick(column.heading.0, column.heading.1);
        let facts = |id: NodeId| &staging.plates[id.index()].facts;
        let value = |id: NodeId, column: &Column| match column.source {
            Source::Fact(name) => Some(without_heading(facts(id).iter().find(|it| it.id == name)?, heading(column))),
            Source::Variable(name) => {
                let mut rows = any.state.world.inspect(id, lang).rows.into_iter();
                let row = rows.find(|row| row.name == name || row.name == heading(column))?;
                Some(vec![Piece::Words(row.value)])
            }
            Source::Log => Some(vec![log(logs.as_ref()?, id)?]),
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
            match logs.as_ref().map(|logs| logs.columns.start).filter(|first| is_log && *first > 1) {
                Some(first) => (say!(lang, "{}, from entry {first}", "{}（从第 {first} 条起）", heading(column)), true),
                None => (heading(column).to_owned(), is_log),
            }
        });
        Some(Self { headings: headings.collect(), rows })
    }
}

/// Below the heading "term", the chip "term 2" is "2".
fn without_heading(fact: &Fact, heading: &str) -> Vec<Piece> {
    let mut value = fact.value.clone();
    if let [Piece::Chip(words, _)] = &mut value[..]
        && let Some(rest) = words.strip_prefix(heading).and_then(|rest| rest.strip_prefix(' '))
    {
        *words = rest.to_owned();
    }
    value
}

/// A cell for each index that is shown, and one that counts any later entries. A missing entry has no label.
fn log(logs: &LogTable, id: NodeId) -> Option<Piece> {
    let row = logs.rows.iter().find(|row| row.node == id)?;
    let cell = |index| match (row.cell(index), row.snapshot.as_ref().filter(|last| index <= last.index)) {
        (Some(entry), _) => Cell { label: entry.value.clone(), tint: entry.tint, solid: entry.is_committed },
        // A snapshot has replaced this entry.
        (None, Some(last)) => Cell { label: format!("≤{}", last.index), tint: last.tint, solid: true },
        (None, None) => Cell { label: String::new(), tint: Tint::NEUTRAL, solid: false },
    };
    let mut cells: Vec<Cell> = logs.columns.clone().map(cell).collect();
    let later = (row.last_index + 1).saturating_sub(logs.columns.end);
    let label = if later > 0 { format!("+{later}") } else { String::new() };
    cells.push(Cell { label, tint: Tint::NEUTRAL, solid: false });
    Some(Piece::Cells(cells, 0))
}

/// Places the discs in two rows, with the main nodes below, or else in a ring. Each gets a zone of its own, as wide as
/// its caption may be. Coordinates are fractions of the stage.
fn discs(table: &NodeTable, main_nodes: &[NodeId], others: &[NodeId]) -> Vec<Zone> {
    let mut zones = Vec::new();
    let mut place = |id: NodeId, x: f64, y: f64, per_row: usize| {
        let y = CAPTION_PART + y * (1.0 - 2.0 * CAPTION_PART);
        let width_px = f64::min(CAPTIONS_PX / per_row as f64, CAPTION_PX_MAX);
        let spot = Spot::on_stage().x(x).y(y).box_width_px(width_px);
        zones.push(Zone::of(Form::Line, [id]).on_laptop(spot).on_phone(spot));
    };
    if table.form == Form::Line && main_nodes.len().max(others.len()) <= PER_ROW_MAX {
        for (row, y) in [(others, 0.0), (main_nodes, 1.0)] {
            // The margin at each end, in units of the distance between two discs. A long row has no room for one.
            let margin = if row.len() > 4 { 0.0 } else { 0.25 };
            let row_width = row.len() as f64 - 1.0 + 2.0 * margin;
            for (k, id) in row.iter().enumerate() {
                place(*id, (k as f64 + margin) / row_width, y, row.len());
            }
        }
        return zones;
    }
    // With an even count, the ring is turned by half a step. Two discs are then on top, and the shortest links longer.
    let count = main_nodes.len() + others.len();
    let rotation = if count.is_multiple_of(2) { -0.5 } else { 0.0 };
    let ring =
        Vec::from_iter((0..count).map(|k| on_circle(Point::default(), 1.0, (k as f64 + rotation) / count as f64)));
    // Stretch the ring's bounding box over the stage. The lower bound avoids a division by zero.
    let extent = |of: fn(&Point) -> f64| ring.iter().map(of).fold(0.01, f64::max);
    let (right, top, bottom) = (extent(|it| it.x), extent(|it| -it.y), extent(|it| it.y));
    for (id, at) in main_nodes.iter().chain(others).zip(&ring) {
        let (x, y) = (0.5 + at.x / right / 2.0, (at.y + top) / (top + bottom));
        let per_row = count.div_ceil(2);
        place(*id, x, y, per_row);
    }
    zones
}
