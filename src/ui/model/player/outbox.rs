//! The player's output besides the snapshot: notices, announcements for screen readers, and effects for the browser.

use crate::i18n::{Lang, Text, fill};
use crate::session::BranchInfo;
use crate::strings::Strings;
use crate::ui::model::command::Command;

const NOTICES_MAX: usize = 4;

/// The notice after an act in the past; `{0}` is the name of the new branch.
pub static BRANCHED: Text = Text::new(
    "You changed the past, so this is now {0}. The original run is still on the timeline.",
    "你改变了过去：现在是“{0}”。原来的运行保留在时间线上。",
);

/// Something that only a browser can do. `lesson_page/effects.rs` does it.
#[derive(Clone, PartialEq, Debug)]
pub enum Effect {
    Focus(Focus),
    /// Gives plain text to screen readers.
    Announce(String),
    /// Goes to an address of the site.
    Navigate(String),
    /// Fetches the code that writes a run's link, without which a reload would lose the run.
    FetchLinkCodec,
    /// Fetches the code that implements `Platform::repairs`.
    FetchRepairs,
    /// Fetches the lesson's texts that are not part of the story.
    FetchAllProse(Lang),
    PrefetchLesson(&'static str),
    /// Saves whether the inspector is open, for later visits.
    SaveInspector(bool),
    /// Permanently removes the hint that things on the stage can be pressed.
    RemoveStageHint,
    ClearHover,
    /// Switches presenter mode's styles on or off.
    Present(bool),
    /// Dismisses the notice with this id after a while.
    DismissLater(u32),
    /// Calls `RunPlayer::compute_explanation` as soon as the browser is idle.
    ComputeExplanationSoon,
}

/// Where the keyboard focus goes after the next render.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Focus {
    ContinueButton,
    /// *Continue*, or *Run* on a page without it.
    ContinueOrRunButton,
    StorySummary,
    Question,
    Answer,
    ButtonAfterAnswer,
    Violation,
    Causes,
    Measurements,
    Inspector,
    InspectorButton,
    /// The main element of the text column, whichever tab is shown.
    Column,
    PlayTab,
    Task,
    TrayButton,
    TrayNetworkRow,
    NextSuggestion,
    /// A playground's outcome on the side that is shown.
    Outcome,
    /// The next suggestion, if a suggestion has the focus.
    AwayFromSuggestion,
    /// The tray's button, if a message or a repair button has the focus. An act may remove those.
    AwayFromFault,
    /// The tray's button, if one of the story's controls has the focus.
    AwayFromStory,
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum NoticeKind {
    /// Disappears at the next command for which [`Command::works_with_run`] is true.
    Info,
    /// Disappears after a while.
    Success,
    Error,
    /// Has a button that returns to the previous run.
    ReturnOffer,
}

pub struct Notice {
    pub id: u32,
    pub kind: NoticeKind,
    pub text: String,
}

#[derive(Default)]
pub struct Outbox {
    effects: Vec<Effect>,
    notices: Vec<Notice>,
    last_notice_id: u32,
}

impl Outbox {
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    pub fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    pub fn focus(&mut self, focus: Focus) {
        self.emit(Effect::Focus(focus));
    }

    pub fn take_effects(&mut self) -> Vec<Effect> {
        core::mem::take(&mut self.effects)
    }

    /// If the command works with the run, dismisses the `Info` notices and fetches the code needed to save the run.
    pub fn before_command(&mut self, command: &Command) {
        if command.works_with_run() {
            self.dismiss(&|notice| notice.kind == NoticeKind::Info);
            self.emit(Effect::FetchLinkCodec);
        }
    }

    /// Shows a notice, in place of any with the same text.
    pub fn notify(&mut self, kind: NoticeKind, text: &str) {
        self.dismiss(&|notice| notice.text == text);
        if self.notices.len() >= NOTICES_MAX {
            self.notices.remove(0);
        }
        self.last_notice_id += 1;
        self.notices.push(Notice { id: self.last_notice_id, kind, text: text.to_owned() });
        if kind == NoticeKind::Success {
            self.emit(Effect::DismissLater(self.last_notice_id));
        }
    }

    /// Says which of the run's branches is now shown.
    pub fn notify_of_branch(&mut self, branches: &[BranchInfo], strings: &Strings) {
        let name = branch_name(strings, branches.iter().find(|branch| branch.current));
        self.notify(NoticeKind::Info, &fill(BRANCHED.get(strings.lang()), &[&name]));
    }

    pub fn dismiss(&mut self, is_dismissed: &dyn Fn(&Notice) -> bool) {
        self.notices.retain(|notice| !is_dismissed(notice));
    }

    pub fn withdraw_return_offer(&mut self) {
        self.dismiss(&|notice| notice.kind == NoticeKind::ReturnOffer);
    }

    pub fn announce(&mut self, text: &str) {
        self.emit(Effect::Announce(text.to_owned()));
    }
}

/// The name that the learner gave a branch, or else "Main run", "Branch 2" and so on.
pub fn branch_name(strings: &Strings, branch: Option<&BranchInfo>) -> String {
    match branch {
        None => String::new(),
        Some(branch) if branch.name != (branch.id + 1).to_string() => branch.name.clone(),
        Some(branch) if branch.id == 0 => strings.actions().branch_main.to_owned(),
        Some(branch) => fill(strings.actions().branch, &[&branch.name]),
    }
}
