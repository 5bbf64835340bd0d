//! The released `lesson_page::Ask`.
#![allow(deprecated)]

use crate::ui::model::command::Command;

/// A request to move within a lesson.
#[derive(Copy, Clone, PartialEq, Debug)]
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub enum Ask {
    /// Show the tab of this name.
    Tab(&'static str),
    /// Show the story's card with this index.
    Turn(usize),
    /// Replay the run from the previous card to the current one.
    Again,
    /// *Replay without …*: play the story's faults on a system that lacks a safeguard.
    Without,
}

impl From<Ask> for Command {
    fn from(ask: Ask) -> Self {
        match ask {
            Ask::Tab(tab) => Self::ShowTab(tab),
            Ask::Turn(index) => Self::ShowCard(index),
            Ask::Again => Self::ReplayCard,
            Ask::Without => Self::ReplayWithout,
        }
    }
}
