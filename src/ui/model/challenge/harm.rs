//! The line that shows a challenge's harm: what was promised or believed, beside the fact.

use super::{Round, attempt};
use crate::i18n::Lang;
use crate::questions::Told;
use crate::scene::Piece;
use crate::session::{Operation, Session};
use crate::sim::{Input, Micros, NodeFault, NodeId};
use kit::session::RunReader;
use kit::session::export::note_values;

/// How many of the latest requests are read.
const REQUESTS_MAX: usize = 200;

/// A label and its value.
pub type Figure = (String, String);

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Harm {
    pub promise: Figure,
    pub fact: Figure,
    /// If the two have parted, the names of the nodes that show it. Figures that differ only while a message is on its
    /// way have not parted.
    pub harmed: Vec<String>,
}

impl Harm {
    pub fn of(round: &Round, run: &Session, lang: Lang) -> Self {
        let is_solved = attempt::goal_step(run, round).is_some();
        (round.harm)(Reading { run, reader: RunReader::of(run), is_solved, lang })
    }

    pub fn new(promise: (impl Into<String>, impl ToString), fact: (impl Into<String>, impl ToString)) -> Self {
        let (promise, fact) = ((promise.0.into(), promise.1.to_string()), (fact.0.into(), fact.1.to_string()));
        Self { promise, fact, harmed: Vec::new() }
    }

    /// Marks these nodes, if the figures have parted.
    pub fn parted_if(self, has_parted: bool, nodes: &[impl AsRef<str>]) -> Self {
        Self { harmed: nodes.iter().filter(|_| has_parted).map(|it| it.as_ref().to_owned()).collect(), ..self }
    }

    pub fn has_parted(&self) -> bool {
        !self.harmed.is_empty()
    }
}

/// A note, with its values in JSON.
pub struct Note {
    pub node: String,
    pub at: Micros,
    pub step: u32,
    values: String,
}

impl Note {
    /// The text of the first value with this name, without its quotation marks.
    pub fn text(&self, field: &str) -> &str {
        let rest = self.values.split_once(&format!("\"{field}\":")).map_or("", |(_, rest)| rest);
        rest.split([',', '}']).next().unwrap_or_default().trim_matches('"')
    }

    pub fn number(&self, field: &str) -> i64 {
        self.text(field).parse().unwrap_or_default()
    }
}

/// What a challenge reads its figures from.
#[derive(Copy, Clone)]
pub struct Reading<'a> {
    pub run: &'a Session,
    pub reader: RunReader<'a>,
    pub is_solved: bool,
    pub lang: Lang,
}

impl Reading<'_> {
    /// The notes with this name, in order.
    pub fn notes(self, wanted: &str) -> Vec<Note> {
        let notes = self.reader.records().filter_map(|record| {
            let (_, values) = note_values(self.run, record.id).filter(|(name, _)| name == wanted)?;
            Some(Note { node: self.reader.name(record.node?), at: record.at, step: record.step, values })
        });
        notes.collect()
    }

    /// The clients' requests, in order. Their words are in the reader's language.
    pub fn requests(self) -> Vec<Operation> {
        self.run.history(REQUESTS_MAX, self.lang)
    }

    /// The nodes whose names begin like this.
    pub fn nodes(self, start: &str) -> Vec<(NodeId, String)> {
        let all = self.run.nodes().into_iter().map(|(id, name, _)| (id, name));
        all.filter(|(_, name)| name.starts_with(start)).collect()
    }

    /// What a node's plate shows for the fact with this id.
    pub fn fact(self, node: NodeId, id: &str) -> Vec<String> {
        let (_, plate) = self.reader.plate(node, self.lang);
        let pieces = plate.facts.into_iter().filter(|fact| fact.id == id).flat_map(|fact| fact.value);
        let texts = pieces.flat_map(|piece| match piece {
            Piece::Words(text) | Piece::Good(text) | Piece::Bad(text) | Piece::Chip(text, _) => vec![text],
            Piece::Cells(cells, _) => cells.into_iter().map(|cell| cell.label).collect(),
            _ => Vec::new(),
        });
        texts.collect()
    }

    /// The first number of such a fact.
    pub fn figure(self, node: NodeId, id: &str) -> Option<i64> {
        self.fact(node, id).iter().find_map(|text| first_number(text))
    }

    /// The running nodes that act as leaders.
    pub fn leaders(self) -> Vec<String> {
        let nodes = self.run.scene(Micros::ZERO, self.lang).nodes.into_iter();
        nodes.filter(|node| node.glance.crowned).map(|node| node.name).collect()
    }

    /// The items as a list, or a dash.
    pub fn list(self, items: &[String]) -> String {
        if items.is_empty() { "–".to_owned() } else { items.join(self.lang.pick(", ", "、")) }
    }
}

/// Whether, before a step, a node is down or has started since the last of its messages that arrived.
pub fn has_crashed_unheard(reader: RunReader, node: NodeId, step: u32) -> bool {
    let mut is_heard = false;
    for record in reader.records().rev().skip_while(|record| record.step >= step) {
        match reader.content(record.id, Lang::En) {
            Some(Told::Delivered(from, ..)) => is_heard |= from == node,
            Some(Told::Booted(id)) if id == node => return !is_heard,
            Some(Told::Input(Input::Node(_, NodeFault::Crash), Some(id))) if id == node => return true,
            _ => {}
        }
    }
    false
}

pub fn first_number(text: &str) -> Option<i64> {
    let (before, rest) = text.split_at(text.find(|it: char| it.is_ascii_digit())?);
    let number: i64 = rest.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok()?;
    Some(if before.ends_with(['-', '−']) { -number } else { number })
}
