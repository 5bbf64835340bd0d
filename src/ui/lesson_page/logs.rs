//! The table of logs, and the button that shows it. Part of the chunk `actions`.

use super::{LessonPage, Mode, Words};
use crate::strings::PlayStrings;
use crate::ui::browser::animation::is_medium;
use crate::ui::browser::focus::leave_after_pointer;
use crate::ui::browser::sheet::Sheet;
use crate::ui::inspector::logs::{LogsPanel, STYLE, Setting};
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::run::OpenedRun;
use kit::session::LogReader;
use yew::prelude::*;

impl LessonPage {
    /// The table, if the run has one.
    pub(super) fn log_table(&self, setting: Setting) -> Option<Html> {
        let run = self.run.clone()?;
        LogReader::about(&**run.borrow())?;
        let (staging, revision) = (self.data.staging.clone(), self.data.revision);
        Some(html! { <><LogsPanel key={self.source.begun} run={OpenedRun(run)} {staging} {revision} {setting} /></> })
    }

    /// Whether the table is shown; `None` if the run has none.
    fn are_logs_open(&self) -> Option<bool> {
        let (_, is_usual) = LogReader::about(&**self.run.as_ref()?.borrow())?;
        // On a phone, a playground's words need that room.
        let has_room = || self.free.playground.is_none() || !is_medium("(max-width: 900px)");
        Some(self.panes.logs.unwrap_or_else(|| is_usual && has_room()))
    }

    /// Whether the table is the main picture: in a story that is about logs, and in its playground on a projector.
    pub(super) fn has_main_logs(&self) -> bool {
        let about = self.run.as_ref().and_then(|run| LogReader::about(&**run.borrow()));
        let is_projected =
            self.panes.presenter && self.modes.shown().player.is_some() && !is_medium("(max-width: 900px)");
        (self.modes.shown().mode == Mode::Story || is_projected)
            && about.is_some_and(|(_, is_usual)| is_usual)
            && self.panes.logs != Some(false)
    }

    /// The table beside the stage. It has the leader's marks only where the card speaks of them.
    pub(super) fn main_logs(&self) -> Option<Html> {
        let text = match (self.card(), self.reading.words) {
            (Some(card), Words::Here(prose)) => prose.get(&card).unwrap_or_default().1,
            _ => "",
        };
        let setting = Setting::Main { next: text.contains("nextIndex"), matched: text.contains("matchIndex") };
        let table = self.has_main_logs().then(|| self.log_table(setting))??;
        Some(html! { <><Sheet css={STYLE} />{ table }</> })
    }

    /// The button, and the table where it stands in the strip.
    pub(super) fn logs(&self) -> Option<Html> {
        let is_open = self.are_logs_open()?;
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
                if is_open && !self.has_main_logs() {
                    { self.log_table(if self.panes.presenter { Setting::Far } else { Setting::Near }) }
                }
            </>
        })
    }
}
