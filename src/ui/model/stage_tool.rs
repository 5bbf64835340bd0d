//! The tools: what a press on the stage does.

use crate::sim::{MessageFault, Micros};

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
