//! Connects the prose to the stage: the legend of messages in flight, the stage items that a word refers to, and the
//! words for each item. All of this comes from the lesson's glossary, which the build ships with the prose.

use super::Pick;
use crate::scene::{Glyph, Scene, SceneNode, Shape};
use crate::sim::{MessageId, NodeId};
use crate::ui::browser::prose::Prose;

/// A line of the legend.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Kind {
    /// The abbreviation that is drawn on messages of this kind.
    pub letters: &'static str,
    /// Their shape, where others have the same letters; empty otherwise.
    shape: &'static str,
    /// The glossary term for this kind; may be empty.
    term: &'static str,
    /// The name of this kind of message.
    pub name: &'static str,
}

/// The legend of a lesson.
pub fn legend(prose: Prose) -> impl Iterator<Item = Kind> {
    rows(prose, "legend").filter_map(|row| {
        let mut cells = row.split('\t');
        Some(Kind { letters: cells.next()?, shape: cells.next()?, term: cells.next()?, name: cells.next()? })
    })
}

impl Kind {
    /// Whether a message is of this kind.
    pub fn is_of(&self, glyph: &Glyph) -> bool {
        self.letters == glyph.letters && (self.shape.is_empty() || self.shape == shape_name(glyph.shape))
    }
}

/// A shape as the glossary names it.
const fn shape_name(shape: Shape) -> &'static str {
    match shape {
        Shape::Circle => "circle",
        Shape::Square => "square",
        Shape::Diamond => "diamond",
        Shape::Triangle => "triangle",
        Shape::Pill => "pill",
        Shape::Hexagon => "hexagon",
    }
}

/// A detail of the nodes' drawings that a glossary term can refer to.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Part {
    /// The rows of cells, such as log entries.
    Cells,
    /// Only the final cells, such as committed entries.
    Settled,
    /// The words below their names.
    Badges,
    /// The dots beside them, or the piles of their queues on a stage without dots.
    Dots,
    /// The arcs of their timers.
    Arcs,
}

impl Part {
    /// The class set on the stage while this part is highlighted.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Cells => "stage__svg--cells",
            Self::Settled => "stage__svg--settled",
            Self::Badges => "stage__svg--badges",
            Self::Dots => "stage__svg--dots",
            Self::Arcs => "stage__svg--arcs",
        }
    }
}

/// The stage items that a word refers to.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Named {
    /// These nodes.
    pub nodes: Vec<NodeId>,
    /// These links, each with its lower node first.
    pub links: Vec<(NodeId, NodeId)>,
    /// These messages.
    pub messages: Vec<MessageId>,
    /// A detail that is highlighted on every node.
    pub part: Option<Part>,
}

/// The stage items that a glossary term currently refers to.
pub fn named(prose: Prose, scene: &Scene, servers: &[NodeId], term: &str) -> Named {
    let mut named = Named::default();
    if let Some((_, target, forms)) = terms(prose).find(|(name, ..)| *name == term) {
        named.part = part(target);
        let nodes = scene.nodes.iter();
        let nodes = nodes.filter(|node| term_matches(node, servers, target, forms));
        named.nodes = nodes.map(|node| node.id).collect();
    }
    let kinds: Vec<Kind> = legend(prose).filter(|kind| kind.term == term).collect();
    let messages = scene.messages.iter().filter(|message| {
        let mut kinds = kinds.iter();
        kinds.any(|kind| kind.is_of(&message.glyph))
    });
    named.messages = messages.map(|message| message.id).collect();
    named
}

/// The glossary terms that refer to a node or a message, separated by spaces.
pub fn terms_of(prose: Prose, scene: &Scene, servers: &[NodeId], pick: Pick) -> String {
    let names: Vec<&str> = match pick {
        Pick::Node(id) => {
            let node = scene.nodes.iter().find(|node| node.id == id);
            let refers_to_node = |(_, target, forms): &(_, &str, &str)| {
                node.is_some_and(|node| term_matches(node, servers, target, forms))
            };
            terms(prose).filter(refers_to_node).map(|(name, ..)| name).collect()
        }
        Pick::Message(id) => {
            let message = scene.messages.iter().find(|message| message.id == id);
            let kind = message.and_then(|m| legend(prose).find(|kind| kind.is_of(&m.glyph)));
            kind.map(|kind| kind.term).into_iter().collect()
        }
        Pick::Link(..) => Vec::new(),
    };
    names.join(" ")
}

fn term_matches(node: &SceneNode, servers: &[NodeId], target: &str, forms: &str) -> bool {
    match target {
        "role" => {
            let role = node.glance.role.as_str();
            !role.is_empty() && forms.split(',').any(|form| form == role)
        }
        "servers" => servers.contains(&node.id),
        "clients" => !servers.contains(&node.id),
        _ => false,
    }
}

fn part(target: &str) -> Option<Part> {
    Some(match target {
        "cells" => Part::Cells,
        "settled" => Part::Settled,
        "badges" => Part::Badges,
        "dots" | "piles" => Part::Dots,
        "arcs" => Part::Arcs,
        _ => return None,
    })
}

/// The terms that refer to something on the stage: name, target on the stage, and written forms.
fn terms(prose: Prose) -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    rows(prose, "named").filter_map(|row| {
        let mut cells = row.split('\t');
        Some((cells.next()?, cells.next()?, cells.next()?))
    })
}

fn rows(prose: Prose, section: &str) -> impl Iterator<Item = &'static str> + use<> {
    let (_, rows) = prose.get(section).unwrap_or_default();
    rows.lines()
}
