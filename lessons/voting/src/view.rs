//! The picture: each mode draws its own nodes.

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
pub const OPEN: Tint = Tint(1);

/// How a mode is drawn.
pub trait Drawn: Mode {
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
pub trait Staged: Mode {
    fn zones(&self) -> Vec<Zone>;
    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind;
    fn facts(&self, world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts);
}

/// Lists the facts of a node.
pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    each!(Voting, world.protocol() => |M, its| M::facts(its, world, id, lang, facts));
    facts.inspect(|| each!(Voting, world.protocol() => |M, its| M::rows(its, world, id, lang)));
}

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
    const OBSERVED: &'static [&'static str] = &["role", "battle", "战斗", "decided", "决定", "v"];

    fn places(params: &Params) -> Vec<Place> {
        each!(Voting, Self::protocol(params) => |M, its| M::places(&its))
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        each!(Voting, Self::protocol(params) => |M, its| M::zones(&its))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        Some(match Self::protocol(params) {
            Voting::Majority(its) if its.voters == 1 => &const { NodeTable::row(Pictogram::Processor, MODULES) },
            Voting::Majority(_) => &const { NodeTable::ring(Pictogram::Processor, MODULES) },
            Voting::Quorum(_) => &const { NodeTable::row(Pictogram::Disk, COPIES) },
            Voting::Byzantine(its) if its.generals == 3 => &const { NodeTable::ring(Pictogram::Flag, ONE_REPORT) },
            Voting::Byzantine(_) => &const { NodeTable::ring(Pictogram::Flag, REPORTS) },
        })
    }
    fn kind(world: &World, id: NodeId, lang: Lang) -> NodeKind {
        each!(Voting, world.protocol() => |M, its| M::kind(its, id, lang))
    }
    fn name(world: &World, id: NodeId) -> String {
        each!(Voting, world.protocol() => |M, its| M::name(its, id))
    }
    fn is_server(world: &World, id: NodeId) -> bool {
        each!(Voting, world.protocol() => |M, its| M::is_server(its, id))
    }
    fn is_linked(world: &World, a: NodeId, b: NodeId) -> bool {
        each!(Voting, world.protocol() => |M, its| M::is_linked(its, a, b))
    }
    fn sets(world: &World, lang: Lang) -> Vec<SceneSet> {
        each!(Voting, world.protocol() => |M, its| M::sets(its, world, lang))
    }
    fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
}

/// Nodes in a ring, inset far enough from the edge of the stage that their labels fit on the outside, clear of the
/// message paths.
pub fn circle(count: u16, radius: f64, low: f64) -> impl Iterator<Item = Place> {
    let (from, to) = (Point { x: 110.0, y: 130.0 }, Point { x: 690.0, y: low });
    ring(count, from, to).into_iter().map(move |at| Place { at, radius })
}
