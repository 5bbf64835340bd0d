//! The lesson's drawing. Each function passes the call on to the mode that runs: majority, quorum or Byzantine.

use super::mode::each;
use super::{Mode, VotingLesson, World, outlook};
use crate::protocol::Voting;
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{Column, NodeKind, NodeTable, Pictogram, Point, SceneSet, Tint, Zone, ring};
use kit::session::{Lesson, NodeFacts, Params, Picture, Place, ViewRow};

/// The colour for correct or agreed.
pub const RIGHT: Tint = Tint(3);
/// The colour for wrong.
pub const WRONG: Tint = Tint(6);
/// The colour for pending.
pub const PENDING: Tint = Tint(1);

/// How a mode is drawn.
pub trait ModePicture: Mode {
    /// The positions of the nodes.
    fn places(&self) -> Vec<Place>;
    /// A node's name.
    fn name(&self, id: NodeId) -> String;
    /// False for clients.
    fn is_server(&self, id: NodeId) -> bool;
    /// Whether two nodes ever talk.
    fn is_linked(&self, _: NodeId, _: NodeId) -> bool {
        true
    }
    /// A node's rows in the State tab.
    fn rows(&self, world: &World, id: NodeId, lang: Lang) -> Vec<ViewRow>;
    /// The sets of nodes that the stage shows.
    fn sets(&self, _: &World, _: Lang) -> Vec<SceneSet> {
        Vec::new()
    }
}

/// What a mode's plates say, and where they stand.
pub trait ModePlates: Mode {
    fn zones(&self) -> Vec<Zone>;
    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind;
    fn facts(&self, world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts);
}

/// Lists the facts of a node.
pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    each!(Voting, world.protocol() => |M, inner| M::facts(inner, world, id, lang, facts));
    facts.inspect(|| each!(Voting, world.protocol() => |M, inner| M::rows(inner, world, id, lang)));
}

// The columns of the table of nodes in each mode.
const MODULES: &[Column] = &[Column::fact("input", ("computes", "计算")), Column::fact("answer", ("answer", "答案"))];
const COPIES: &[Column] = &[
    Column::variable("votes", ("votes", "票数")),
    Column::fact("copy", ("copy", "副本")),
    Column::variable("intention", ("intention", "待定的更新")),
];
const ORDER: Column = Column::fact("order", ("order", "命令"));
const REPORT: Column = Column::fact("report", ("report", "转告"));
const ONE_REPORT: &[Column] = &[ORDER, REPORT];
const REPORTS: &[Column] = &[ORDER, REPORT, Column::fact("last", ("report", "转告"))];

impl Picture for VotingLesson {
    type Memo = ();
    // The rows that *See as this node* hides, by their names in both languages.
    const OBSERVED: &'static [&'static str] = &["role", "battle", "战斗", "decided", "决定", "v"];

    fn places(params: &Params) -> Vec<Place> {
        each!(Voting, Self::protocol(params) => |M, inner| M::places(&inner))
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        each!(Voting, Self::protocol(params) => |M, inner| M::zones(&inner))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        Some(match Self::protocol(params) {
            Voting::Majority(inner) if inner.voters == 1 => &const { NodeTable::row(Pictogram::Processor, MODULES) },
            Voting::Majority(_) => &const { NodeTable::ring(Pictogram::Processor, MODULES) },
            Voting::Quorum(_) => &const { NodeTable::row(Pictogram::Disk, COPIES) },
            Voting::Byzantine(inner) if inner.generals == 3 => &const { NodeTable::ring(Pictogram::Flag, ONE_REPORT) },
            Voting::Byzantine(_) => &const { NodeTable::ring(Pictogram::Flag, REPORTS) },
        })
    }
    fn kind(world: &World, id: NodeId, lang: Lang) -> NodeKind {
        each!(Voting, world.protocol() => |M, inner| M::kind(inner, id, lang))
    }
    fn name(world: &World, id: NodeId) -> String {
        each!(Voting, world.protocol() => |M, inner| M::name(inner, id))
    }
    fn is_server(world: &World, id: NodeId) -> bool {
        each!(Voting, world.protocol() => |M, inner| M::is_server(inner, id))
    }
    fn is_linked(world: &World, a: NodeId, b: NodeId) -> bool {
        each!(Voting, world.protocol() => |M, inner| M::is_linked(inner, a, b))
    }
    fn sets(world: &World, lang: Lang) -> Vec<SceneSet> {
        each!(Voting, world.protocol() => |M, inner| M::sets(inner, world, lang))
    }
    fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
}

/// Nodes in a ring, inset far enough from the edge of the stage that their labels fit on the outside, clear of the
/// message paths.
pub fn circle(count: u16, radius: f64, bottom_y: f64) -> impl Iterator<Item = Place> {
    let (from, to) = (Point { x: 110.0, y: 130.0 }, Point { x: 690.0, y: bottom_y });
    ring(count, from, to).into_iter().map(move |at| Place { at, radius })
}
