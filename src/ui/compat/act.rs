//! The page's `act`.
#![allow(deprecated)]

pub use crate::ui::model::queries::{EventQuery, Window};
pub use crate::ui::model::thing::Thing;

use crate::session::Params;
use crate::sim::{Input, Micros, RecordId};

/// One thing that the reader asked for.
#[derive(Clone, PartialEq, Debug)]
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
#[allow(missing_docs)]
pub enum Act {
    /// Fetch the prose outside the story, which a tab is about to show.
    MoreWords,
    /// Play, or pause.
    TogglePlay,
    /// Let the story make its next step happen.
    Continue,
    /// Go back in the story.
    StoryBack,
    /// Continue the story, or play or pause the run: the space key's current action.
    Onward,
    /// Pause, if it plays.
    Pause,
    /// Take one step.
    Step,
    /// Take one step back.
    StepBack,
    /// Go on to the next event that leaves a mark.
    NextInteresting,
    /// Play at this speed, in thousandths of real time.
    Speed(u32),
    /// Seek to just after this many steps.
    Seek(u32),
    /// Seek to a time that is already known.
    SeekTime(Micros),
    /// Do these things to the world now.
    Inject(Vec<Input>),
    /// Show why an event happened.
    Why(RecordId),
    /// Stop showing why.
    WhyNot,
    /// Use the tool on something on the stage, or open its menu.
    Menu(Thing),
    /// Close every menu.
    CloseMenus,
    /// Answer the current question with the option at this index; an out-of-range index reveals the answer.
    Answer(usize),
    /// Go on after a question, answered or not.
    PassQuestion,
    /// Ask questions, or do not.
    Questions(bool),
    /// Stop where a property breaks, or do not.
    Stops(bool),
    /// Go on after a property broke, as before.
    GoOn,
    /// Repair the faults that block the story, and continue it.
    Repair,
    /// Go a second of real time back.
    SecondBack,
    /// Begin again with these parameters and this seed.
    Restart {
        /// The parameters.
        params: Params,
        seed: u64,
    },
    /// Go back to the run that was left when this one began.
    Return,
    /// Play a run that was shared from its start, up to the moment that was shared.
    Replay,
    /// Restart the run with its original settings.
    Rerun,
    /// Begin again with another seed.
    NewSeed,
    /// Show another branch.
    Branch(usize),
    /// Take up the run of an address (`#/lesson/...`) as a branch.
    Adopt(String),
    /// Name a branch.
    NameBranch(usize, String),
    /// Open the share dialog.
    Share,
    /// Hand in the task of that name.
    HandIn(&'static str),
    /// Opens the questions for a class.
    Quiz,
    /// Open the inspector, or close it.
    Inside,
    /// Turn presenter mode on or off.
    Presenter,
    /// Show the story while presenting, or hide it.
    Story,
    /// Show the address of this moment as a code that phones can read.
    Code,
    /// Show the reader a success message.
    Notice(String),
    /// Show the reader a warning that they must not miss.
    Warn(&'static str),
}
