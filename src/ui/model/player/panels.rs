//! Which panels are shown beside the stage. The inspector is the panel *Look inside*.

use crate::session::EventRow;
use crate::sim::NodeId;
use std::rc::Rc;

#[derive(Default)]
pub struct Panels {
    is_presenting: bool,
    /// Whether the presenter has asked for the text column in place of the caption.
    presents_column: bool,
    has_inspector: bool,
    /// Whether the learner has asked for the timeline and the dock during this story.
    wants_controls: bool,
    /// Counts the requests for the inspector's tab *Measure*, so that a repeated request selects that tab again.
    measure_requests: usize,
    /// The answer to *Why?*: the causes of an event, followed by the event itself.
    causes: Rc<[EventRow]>,
    /// Whether the learner wants the table of the servers' logs. `None` until they have chosen.
    wants_logs: Option<bool>,
    /// The node of *See as this node*, whose picture replaces the stage.
    viewpoint: Option<NodeId>,
    /// Whether the story follows that picture: the reader has come from it, and has not acted since.
    returns_to_story: bool,
}

impl Panels {
    pub fn is_presenting(&self) -> bool {
        self.is_presenting
    }

    pub fn presents_column(&self) -> bool {
        self.presents_column
    }

    /// Whether presenter mode shows a caption in place of the text column.
    pub fn has_caption(&self) -> bool {
        self.is_presenting && !self.presents_column
    }

    pub fn has_inspector(&self) -> bool {
        self.has_inspector
    }

    pub fn wants_controls(&self) -> bool {
        self.wants_controls
    }

    pub fn show_controls(&mut self, is_shown: bool) {
        self.wants_controls = is_shown;
    }

    pub fn measure_requests(&self) -> usize {
        self.measure_requests
    }

    pub fn causes(&self) -> &Rc<[EventRow]> {
        &self.causes
    }

    pub fn wants_logs(&self) -> Option<bool> {
        self.wants_logs
    }

    pub fn viewpoint(&self) -> Option<NodeId> {
        self.viewpoint
    }

    pub fn returns_to_story(&self) -> bool {
        self.returns_to_story
    }

    pub fn see_as(&mut self, node: Option<NodeId>, returns_to_story: bool) {
        self.viewpoint = node;
        self.returns_to_story = returns_to_story && node.is_some();
    }

    /// Enters or leaves presenter mode, with all panels closed.
    pub fn present(&mut self, is_on: bool) {
        self.is_presenting = is_on;
        self.presents_column = false;
        self.has_inspector = false;
    }

    pub fn toggle_column(&mut self) {
        self.presents_column = !self.presents_column;
    }

    /// Shows or hides the inspector, which keeps its contents.
    pub fn show_inspector(&mut self, is_shown: bool) {
        self.has_inspector = is_shown;
    }

    /// Opens the inspector, or closes and empties it.
    pub fn toggle_inspector(&mut self) {
        self.has_inspector = !self.has_inspector;
        if !self.has_inspector {
            self.measure_requests = 0;
            self.causes = Rc::default();
        }
    }

    pub fn show_measurements(&mut self) {
        self.measure_requests += 1;
        self.has_inspector = true;
    }

    pub fn show_causes(&mut self, causes: Vec<EventRow>) {
        self.causes = causes.into();
    }

    pub fn show_logs(&mut self, is_shown: bool) {
        self.wants_logs = Some(is_shown);
    }
}
