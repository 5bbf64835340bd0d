//! The parts of the lesson page's state.

use super::contrast::Contrast;
use super::deadline::Deadline;
use super::{Open, Words};
use crate::session::{Drive, EventRow, LinkError};
use crate::sim::{Input, Micros, NodeId};
use crate::ui::browser::resume::Keeper;
use crate::ui::model::act::Thing;
use crate::ui::model::onward::Slide;
use crate::ui::model::partition::PartitionDraft;
use crate::ui::model::story_progress::Standing;
use crate::ui::widgets::notices::Notice;
use std::rc::Rc;
use yew::AttrValue;

/// Where the run comes from.
#[derive(Default)]
pub struct Source {
    /// The name of this entry of the browser's history, under which the moment of the run is kept.
    pub entry: Option<String>,
    pub keeper: Option<Keeper>,
    pub failed: Option<LinkError>,
    /// The sharer's note on the run.
    pub said: Option<AttrValue>,
    /// The moment that was shared.
    pub brought_at: Option<(u32, Micros)>,
    pub deadline: Option<Deadline>,
    /// How many runs were begun after the first.
    pub begun: usize,
}

/// How the story is told.
#[derive(Default)]
pub struct StoryState {
    /// The step of the story that is on its way.
    pub drive: Option<Drive>,
    /// If the story is stuck, the inputs that would undo the ongoing faults.
    pub stuck: Option<Vec<Input>>,
    pub contrast: Option<Contrast>,
    /// True when the run stops to ask.
    pub questions: bool,
    /// True once the question that waits has taken the card's place.
    pub question_seen: bool,
    /// True when the run stops where a property breaks.
    pub stops: bool,
    /// The reader's place, as it was last stored.
    pub visit: Option<Standing>,
}

/// What is open.
#[derive(Default)]
pub struct Panes {
    pub open: Option<Open>,
    /// Whether the dialog *Add to my story* is open. [`Open`] is released and exhaustive.
    pub is_adding: bool,
    /// The tray stays open under menus and panels.
    pub tray: bool,
    pub partition: PartitionDraft,
    pub presenter: bool,
    pub slide: Option<Slide>,
    /// True while the inspector is open. Presenting, it begins closed.
    pub inside: bool,
    /// How often the inspector was opened for its measurements.
    pub measured: usize,
    /// True while the story column is shown to an audience.
    pub story: bool,
    /// Whether the table of logs is shown, once the reader has chosen that.
    pub logs: Option<bool>,
    pub banner: bool,
    /// True until the reader has clicked something on the stage once.
    pub coach: bool,
    /// The causes of an event, while they are shown, and their nodes.
    pub why: Rc<[EventRow]>,
    pub lit: Rc<Vec<NodeId>>,
}

/// The lesson's prose.
pub struct Reading {
    pub words: Words,
    /// True once a tab has asked for the prose outside of the story.
    pub more_words: bool,
}

/// The reader's hover target and pending selection.
#[derive(Default)]
pub struct HoverState {
    /// The word that the reader points at.
    pub word: Option<AttrValue>,
    /// The thing on the stage that the reader points at.
    pub pointed: Option<Thing>,

    /// The two sides of the partition that is being chosen; empty otherwise.
    pub meant: Rc<Vec<Vec<NodeId>>>,
}

/// The notices shown to the reader.
#[derive(Default)]
pub struct News {
    pub notices: Vec<Notice>,
    pub notice_count: u32,
    /// What a screen reader is told.
    pub live: AttrValue,
}

/// Where the reader's attention goes.
#[derive(Default)]
pub struct Attention {
    /// A new element that may be off screen. It is scrolled into view and focused, unless the reader is typing, in
    /// which case focus stays put.
    pub come: Option<&'static str>,
    /// The element to focus without scrolling the page.
    pub focus: Option<&'static str>,
}
