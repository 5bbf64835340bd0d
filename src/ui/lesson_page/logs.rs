//! The table of logs in the strip, and the button that shows it. Part of the chunk `actions`.

use super::LessonPage;
use crate::strings::PlayStrings;
use crate::ui::browser::animation::is_medium;
use crate::ui::browser::focus::leave_after_pointer;
use crate::ui::browser::sheet::Sheet;
use crate::ui::inspector::logs::{LogsPanel, STYLE};
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::run::OpenedRun;
use kit::session::LogReader;
use yew::prelude::*;

impl LessonPage {
    /// The table, if the run has one.
    pub(super) fn log_table(&self, is_far: bool) -> Option<Html> {
        let run = self.run.clone()?;
        LogReader::about(&**run.borrow())?;
        let (staging, revision) = (self.shown.staging.clone(), self.shown.revision);
        Some(html! { <><LogsPanel key={self.source.begun} run={OpenedRun(run)} {staging} {revision} {is_far} /></> })
    }

    pub(super) fn logs(&self) -> Option<Html> {
        let (_, is_usual) = LogReader::about(&**self.run.as_ref()?.borrow())?;
        // On a phone and for an audience, a playground's words need that room.
        let has_room = || self.free.playground.is_none() || !(self.panes.presenter || is_medium("(max-width: 900px)"));
        let is_open = self.panes.logs.unwrap_or_else(|| is_usual && has_room());
        let toggle = self.links.play.reform(move |event: MouseEvent| {
            leave_after_pointer(event);
            PlayAct::Logs(!is_open)
        });
        Some(html! {
            <>
                <Sheet css={STYLE} />
                <button type="button" class="btn logs-switch" data-role="show-logs" aria-pressed={is_open.to_string()} onclick={toggle}>
                    { PlayStrings::of(self.lang()).logs }
                </button>
                if is_open { { self.log_table(self.panes.presenter) } }
            </>
        })
    }
}
