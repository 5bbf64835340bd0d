//! The requests of free play. [`Act`](super::act::Act) is released and exhaustive, so it gets no further variants.

use super::stage_tool::StageTool;
use crate::sim::Micros;

/// One thing that the reader asked for.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum PlayAct {
    /// Play at reading speed.
    ReadingSpeed,
    /// Hurry on to this time.
    SkipTo(Micros),
    /// Hurry on until a condition of this task changes.
    SkipToChange(&'static str),
    /// Choose a tool.
    Tool(StageTool),
    /// Take the last act back.
    Undo,
    /// Stand still until the next act.
    Wait,
}
