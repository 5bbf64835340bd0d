//! Opening and closing what lies over the page or beside the stage.

use super::opening::wear_presenter;
use super::{INSIDE, LessonPage, Open, inspector_is_kept_open};
use crate::sim::NodeId;
use crate::ui::browser::focus::leave_focus;
use crate::ui::browser::{resume, storage};
use crate::ui::model::partition::PartitionDraft;
use crate::ui::model::standstill::Motion;
use crate::ui::stage::menus::Tool;
use std::rc::Rc;

impl LessonPage {
    /// Opens something over the page. The run waits for it.
    pub(super) fn open(&mut self, open: Open) {
        if matches!(open, Open::Menu(_)) {
            self.end_coaching();
        }
        self.wait();
        self.hover.meant = Rc::default();
        self.panes.open = Some(open);
    }

    /// The tray holds a clock that runs, and lets it go when it closes.
    pub(super) fn toggle_tray(&mut self) {
        self.panes.tray ^= true;
        self.hover.pointed = None;
        match (self.panes.tray, self.playback.motion) {
            (true, Motion::Plays | Motion::Waits) => self.hold(),
            (false, Motion::Held) => self.playback.motion = Motion::Waits,
            _ => {}
        }
        self.close();
        self.attention.focus = (!self.panes.tray).then_some("[data-role=act]");
        self.end_coaching();
        self.refresh();
    }

    pub(super) fn hold(&mut self) {
        (self.free.skip, self.free.skip_to) = (None, None);
        self.playback.stop();
        self.playback.motion = Motion::Held;
    }

    pub(super) fn is_choosing_partition(&self) -> bool {
        matches!(self.panes.open, Some(Open::Tool(Tool::Partition)))
    }

    /// Changes the partition that is being chosen, or a new one, and previews it.
    pub(super) fn choose_partition(&mut self, change: impl FnOnce(&mut PartitionDraft, &[(NodeId, String, bool)])) {
        if !self.is_choosing_partition() {
            self.panes.partition = PartitionDraft::default();
            self.open(Open::Tool(Tool::Partition));
            self.end_coaching();
        }
        change(&mut self.panes.partition, &self.data.nodes);
        self.hover.meant = Rc::new(self.panes.partition.sides(&self.data.nodes).into());
    }

    /// Closes the overlay, and resumes the run if the overlay paused it.
    pub(super) fn close(&mut self) {
        if self.is_choosing_partition() && self.panes.tray {
            self.attention.focus = Some("[data-of=network] > button, .tray:not(:has([data-of=network]))");
        }
        (self.panes.open, self.panes.is_adding) = (None, false);
        self.hover.meant = Rc::default();
        if self.playback.motion == Motion::Waits {
            self.play();
        }
    }

    pub(super) fn why(&mut self, id: Option<crate::sim::RecordId>) {
        self.panes.why = match (&self.run, id) {
            (Some(run), Some(id)) => run.borrow().why(id, self.prefs.lang()).into(),
            _ => Rc::from([]),
        };
        self.panes.lit = Rc::new(self.panes.why.iter().filter_map(|row| row.node).collect());
    }

    pub(super) fn present(&mut self, on: bool) {
        (self.panes.presenter, self.panes.slide) = (on, None);
        // The button that was pressed is gone: space is for the run.
        leave_focus();
        self.panes.story = false;
        self.panes.inside = !on && inspector_is_kept_open();
        wear_presenter(on);
        resume::set_presented(self.source.entry.as_deref(), on);
        self.refresh_stage();
    }

    /// Opens or closes the inspector. The choice is not saved in presenter mode.
    pub(super) fn look_inside(&mut self, on: bool) {
        self.panes.inside = on;
        if !self.panes.presenter {
            storage::set(INSIDE, if on { "open" } else { "closed" });
        }
        if !on {
            self.panes.measured = 0;
            self.why(None);
        }
        self.attention.focus = Some(if on { ".inside" } else { "[data-role=inside]" });
        self.refresh_stage();
    }
}
