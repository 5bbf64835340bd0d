//! Performs the player's effects in the browser. Only this file knows the CSS selectors behind a [`Focus`].

use super::callbacks::Callbacks;
use super::driver::Msg;
use crate::i18n::Lang;
use crate::strings::Strings;
use crate::ui::browser::animation::is_phone;
use crate::ui::browser::announcer::announce;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::focus::{come_to, find, focus_on, is_on_page, leave_focus};
use crate::ui::browser::{site_url, storage, texts};
use crate::ui::model::command::Command;
use crate::ui::model::player::RunPlayer;
use crate::ui::model::player::outbox::{Effect, Focus};
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

/// How long a success notice is shown. It can expire because the task list also shows the success.
const SUCCESS_NOTICE_MS: u32 = 15_000;
/// The storage key that says whether the inspector is open.
const INSPECTOR_KEY: &str = "inside";
/// The storage key that is set once the learner has pressed something on the stage.
const STAGE_HINT_KEY: &str = "coached";

/// Whether the inspector should start open, as the learner left it. Never on a phone, where it would cover the stage.
pub fn prefers_inspector() -> bool {
    storage::get(INSPECTOR_KEY).as_deref() == Some("open") && !is_phone()
}

pub struct BrowserEffects {
    /// The selector of an element to scroll to and focus after the next render.
    scroll_to: Option<&'static str>,
    /// The selector of an element to focus without scrolling. Applied after `scroll_to`.
    focus: Option<&'static str>,
    /// They wait for the next render, since a screen reader stops speaking when the focus moves.
    announcements: Vec<String>,
    narration_timer: Option<Timeout>,
    needs_stage_hint: bool,
}

impl BrowserEffects {
    pub fn new() -> Self {
        let needs_stage_hint = storage::get(STAGE_HINT_KEY).is_none();
        Self { scroll_to: None, focus: None, announcements: Vec::new(), narration_timer: None, needs_stage_hint }
    }

    pub fn needs_stage_hint(&self) -> bool {
        self.needs_stage_hint
    }

    pub fn perform(&mut self, player: &mut RunPlayer, on: &Callbacks) {
        let send_later = |delay_ms, msg| {
            let send = on.message.clone();
            Timeout::new(delay_ms, move || send.emit(msg))
        };
        for effect in player.take_effects() {
            match effect {
                Effect::Focus(focus) => self.plan_focus(focus),
                Effect::Announce(text) => self.announcements.push(text),
                Effect::Navigate(address) => site_url::go_to(&address),
                Effect::FetchLinkCodec => on.fetch(Chunk::Links),
                Effect::FetchRepairs => on.fetch(Chunk::Tools),
                Effect::FetchAllProse(lang) => fetch_remaining_prose(player.run().borrow().about().id, lang, on),
                Effect::PrefetchLesson(id) => Chunk::Lesson(id).ahead(),
                Effect::SaveInspector(is_open) => {
                    _ = storage::set(INSPECTOR_KEY, if is_open { "open" } else { "closed" })
                }
                Effect::RemoveStageHint if !self.needs_stage_hint => {}
                Effect::RemoveStageHint => {
                    self.needs_stage_hint = false;
                    storage::set(STAGE_HINT_KEY, "1");
                }
                Effect::ClearHover => on.hover.emit(None),
                Effect::Present(is_on) => {
                    // Clear the focus, so that Space plays the run instead of pressing a button that is now hidden.
                    leave_focus();
                    set_presenter_class(is_on);
                }
                Effect::DismissLater(id) => {
                    _ = send_later(SUCCESS_NOTICE_MS, Msg::Command(Command::DismissNotice(id))).forget()
                }
                Effect::ComputeExplanationSoon => self.narration_timer = Some(send_later(0, Msg::Narrate)),
            }
        }
    }

    /// Continues computing the last act's consequences. Returns whether they are complete and ready to render.
    pub fn compute_explanation(&mut self, player: &mut RunPlayer, on: &Callbacks) -> bool {
        let has_finished = player.compute_explanation();
        if has_finished {
            player.refresh();
        }
        self.perform(player, on);
        has_finished
    }

    fn plan_focus(&mut self, focus: Focus) {
        const FAULT_HAS_FOCUS: &str =
            ".message :focus-visible, .remedy:focus-visible, .repairs :focus-visible, [data-role=repair]:focus-visible";
        const SUGGESTION: &str = ".playground .btn--primary[data-role=suggestion], \
            .playground:not(:has(.btn--primary[data-role=suggestion])) [data-role=side]";
        match focus {
            Focus::ContinueButton => self.scroll_to = Some(".story__onward"),
            Focus::ContinueOrRunButton => self.scroll_to = Some(".story__onward, .transport__play"),
            Focus::StorySummary => self.scroll_to = Some(".story__end, .story__onward, .transport__play"),
            Focus::Question => self.scroll_to = Some(".predict"),
            Focus::Answer => self.scroll_to = Some(".predict__outcome"),
            Focus::Violation => self.scroll_to = Some(".climax"),
            Focus::Causes => self.scroll_to = Some(".why"),
            Focus::Measurements => self.scroll_to = Some("#tab-measure"),
            Focus::ButtonAfterAnswer => self.focus = Some(".predict__go, :root:not(:has(.predict__go)) .story__onward"),
            Focus::Inspector => self.focus = Some(".inside"),
            // An opening hides the dock again.
            Focus::InspectorButton => self.focus = Some(".lesson--opening .story__onward, [data-role=inside]"),
            Focus::TrayButton => self.focus = Some(".lesson--opening .story__onward, [data-role=act]"),
            Focus::Column => self.focus = Some(".story__onward, #panel-play, .task--asked"),
            Focus::PlayTab => self.focus = Some("#panel-play"),
            Focus::Task => self.focus = Some(".task--asked"),
            Focus::TrayNetworkRow => {
                self.focus = Some("[data-of=network] > button, .tray:not(:has([data-of=network]))")
            }
            Focus::AwayFromSuggestion if !is_on_page("[data-role=suggestion]:focus") => {}
            Focus::NextSuggestion | Focus::AwayFromSuggestion => self.focus = Some(SUGGESTION),
            Focus::Outcome => self.focus = Some("[data-role=shown-side]"),
            Focus::AwayFromFault if !is_on_page(FAULT_HAS_FOCUS) => {}
            Focus::AwayFromStory if !is_on_page(".aside :focus, .lesson__controls :focus") => {}
            Focus::AwayFromFault | Focus::AwayFromStory => self.focus = Some("[data-role=act], .story__onward"),
        }
    }

    pub fn move_focus(&mut self) {
        if let Some(selector) = self.scroll_to.take() {
            come_to(selector);
        }
        if let Some(selector) = self.focus.take() {
            focus_on(selector);
        }
        announce(&core::mem::take(&mut self.announcements).join(" "));
    }
}

impl Drop for BrowserEffects {
    fn drop(&mut self) {
        set_presenter_class(false);
    }
}

fn set_presenter_class(is_on: bool) {
    // This fails only for an invalid class name.
    let _ = find(":root").map(|root| root.class_list().toggle_with_force("presenter", is_on));
}

fn fetch_remaining_prose(lesson: &'static str, lang: Lang, on: &Callbacks) {
    let send = on.message.clone();
    spawn_local(async move {
        send.emit(match texts::fetch(lesson, lang, true).await {
            Some(prose) => Msg::Prose(lesson, lang, Some(prose)),
            None => Msg::Command(Command::Warn(Strings::of(lang).actions().more_words_missing)),
        });
    });
}
