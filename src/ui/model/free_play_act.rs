//! The requests of free play. [`Act`](super::act::Act) is released and exhaustive, so it gets no further variants.

use super::partition::Options;
use super::stage_tool::StageTool;
use crate::sim::{MessageFault, Micros, NodeId};

/// A fault that waits for the next message on a link.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Awaited {
    pub from: NodeId,
    pub to: NodeId,
    /// Whether a message in the other direction is spared.
    pub is_one_way: bool,
    pub fault: MessageFault,
}

/// One thing that the reader asked for.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum PlayAct {
    /// Play at reading speed.
    ReadingSpeed,
    /// Hurry on to this time.
    SkipTo(Micros),
    /// Hurry on to the next change of the goal, to the outcome, or to the next event.
    Skip,
    /// Begin a new run for this task.
    StartTask(&'static str),
    /// Open the tray, or close it.
    Tray,
    /// Strike the next message on a link, or stop waiting for it.
    Await(Awaited),
    /// Change how the partition that is being chosen will cut.
    PartitionOptions(Options),
    /// Take a tool, or put it down if it is in hand.
    Tool(StageTool),
    /// Take the last act back.
    Undo,
    /// Take acts back until this task can be solved again.
    UndoLoss(&'static str),
    /// Stand still until the next act.
    Wait,
    /// Open the playground at its start.
    Playground,
    /// Follow the playground's suggestion at this place.
    Suggest(usize),
    /// Show the playground with its safeguard (0), or without (1).
    Side(usize),
    /// Show the table of logs, or hide it.
    Logs(bool),
    /// Open the dialog that adds this moment to *My story*.
    AddToStory,
    /// Show only what this node sees, or everything again.
    SeeAs(Option<NodeId>),
}
