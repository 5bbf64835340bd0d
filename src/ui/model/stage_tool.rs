//! The tools: what a press on the stage does.

use super::thing::Thing;
use crate::scene::{Scene, Vital};
use crate::sim::{Input, MessageFault, Micros, NodeFault};

/// How much later a delayed message arrives.
pub const DELAY: Micros = Micros::from_ms(200);

/// What a press on the stage does. Where a tool does not apply, the press opens a menu.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum StageTool {
    /// No tool is in hand: a press opens a menu.
    #[default]
    Look,
    /// Crashes a node, or restarts it.
    Crash,
    /// Cuts a link, or heals it.
    Cut,
    /// Loses a message.
    Drop,
    /// Delays a message.
    Delay,
}

impl StageTool {
    /// Each tool with its key. The keys A to F answer questions.
    pub const ALL: [(Self, &'static str); 5] =
        [(Self::Look, "l"), (Self::Crash, "k"), (Self::Cut, "x"), (Self::Drop, "r"), (Self::Delay, "w")];

    /// What it does to a message.
    pub fn fault(self) -> Option<MessageFault> {
        match self {
            Self::Drop => Some(MessageFault::Drop),
            Self::Delay => Some(MessageFault::Delay(DELAY)),
            Self::Look | Self::Crash | Self::Cut => None,
        }
    }
}

/// The inputs that break an item, or repair it if it is broken: crash or restart a node, cut or heal a link, or drop
/// a message.
pub fn toggled(scene: &Scene, thing: Thing) -> Vec<Input> {
    let is_down = |id| scene.nodes.iter().any(|node| node.id == id && node.vital == Vital::Down);
    let is_cut = |a, b| scene.links.iter().any(|link| (link.a, link.b) == (a, b) && link.cut_ab);
    match thing {
        Thing::Node(id) if is_down(id) => vec![Input::node(id, NodeFault::Restart)],
        Thing::Node(id) => vec![Input::node(id, NodeFault::Crash)],
        Thing::Link(a, b) if is_cut(a, b) => vec![Input::Heal(a, b), Input::Heal(b, a)],
        Thing::Link(a, b) => vec![Input::Cut(a, b), Input::Cut(b, a)],
        Thing::Message(id) => vec![Input::Message(id, MessageFault::Drop)],
    }
}
