//! The exports of the chunk `actions`: the code and the views that are needed only once the learner interacts.
//!
//! A lesson that runs without input (autoplay) needs none of this, so the chunk is fetched after the first download.
//! Code in the first download must use this table: a direct call would pull the function into that download.

use super::callbacks::Callbacks;
use super::effects::BrowserEffects;
use super::history_entry::HistoryEntry;
use super::replay_loader::RunPage;
use super::views::{LATE_VIEWS, LateViews};
use super::{Props, first_run};
use crate::session::LinkError;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::sheet::CARD_STYLE;
use crate::ui::column::practice::quiz_page;
use crate::ui::column::story::{self, Cards};
use crate::ui::column::{self, Progress};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Modes;
use crate::ui::model::player::{LessonModel, RunPlayer};
use crate::ui::model::route::LessonRoute;
use crate::ui::stage::gestures::{GESTURES, Gestures};
use yew::prelude::*;

/// The chunk's function table. [`ACTIONS`] names the item behind each field.
pub struct Actions {
    pub style: &'static str,
    pub cards: &'static Cards,
    pub progress: &'static Progress,
    pub gestures: &'static Gestures,
    pub views: &'static LateViews,
    pub run_page: fn(LessonRoute) -> Html,
    pub open: fn(&Props, Option<&str>) -> Result<Modes, LinkError>,
    pub arrive: fn(&mut LessonModel, &LessonRoute, Option<&str>),
    pub command: fn(&mut LessonModel, Command),
    pub player_command: fn(&mut RunPlayer, Command),
    pub frame: fn(&mut RunPlayer, f64) -> bool,
    pub refresh: fn(&mut RunPlayer),
    pub save: fn(&mut HistoryEntry, &RunPlayer),
    pub perform_effects: fn(&mut BrowserEffects, &mut RunPlayer, &Callbacks),
    pub compute_explanation: fn(&mut BrowserEffects, &mut RunPlayer, &Callbacks) -> bool,
    pub move_focus: fn(&mut BrowserEffects),
}

/// Filled by the chunk `actions`.
pub(in crate::ui) static ACTIONS_SLOT: Slot<Actions> = Slot::new();

pub static ACTIONS: Actions = Actions {
    style: CARD_STYLE,
    cards: &story::CARDS,
    progress: &column::PROGRESS,
    gestures: &GESTURES,
    views: &LATE_VIEWS,
    run_page: |route| quiz_page(&route).unwrap_or_else(|| html! { <RunPage {route} /> }),
    open: first_run::open,
    arrive: first_run::arrive,
    command: LessonModel::command,
    player_command: RunPlayer::command,
    frame: RunPlayer::frame,
    refresh: RunPlayer::refresh,
    save: HistoryEntry::save,
    perform_effects: BrowserEffects::perform,
    compute_explanation: BrowserEffects::compute_explanation,
    move_focus: BrowserEffects::move_focus,
};
