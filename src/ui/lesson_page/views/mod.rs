//! Draws a run. Each view is a function of a [`View`], through which it can read the player and send commands.

mod as_node;
mod bar;
mod column;
pub mod dialogs;
pub mod dock;
pub mod embed;
pub mod inspector;
pub mod layout;
pub mod play_panel;
mod playground_panel;
pub mod presenter;
mod signs;
pub mod slides;
pub mod stage;
pub mod strip;
pub mod warnings;

use super::LessonPage;
use super::actions_chunk::ACTIONS_SLOT;
use super::callbacks::{Callbacks, RunQueries};
use super::driver::Msg;
use crate::i18n::Lang;
use crate::session::LinkError;
use crate::sim::NodeId;
use crate::strings::Strings;
use crate::ui::browser::chunks::{Chunk, Coming, over};
use crate::ui::browser::sheet::Sheet;
use crate::ui::column::conditions::ConditionsQuery;
use crate::ui::model::command::Command;
use crate::ui::model::player::explanation::ActExplanation;
use crate::ui::model::player::{RunPlayer, Snapshot};
use crate::ui::model::thing::Thing;
use crate::ui::stage::Painter;
use crate::ui::stage::terms::{Named, named, terms_of};
use kit::board::{Marks, Staging};
use std::rc::Rc;
use yew::prelude::*;

/// The state and callbacks that the view functions need for one render.
pub struct View<'a> {
    pub player: &'a RunPlayer,
    pub snapshot: &'a Snapshot,
    /// The explanation of the learner's last act and its consequences.
    pub explanation: &'a ActExplanation,
    /// A page may override `staging`, `stage_marks` and `lane_nodes` to highlight other parts of the run.
    pub staging: Rc<Staging>,
    pub stage_marks: Rc<Marks>,
    pub lane_nodes: Rc<Vec<NodeId>>,
    pub lang: Lang,
    pub strings: &'static Strings,
    pub on: &'a Callbacks,
    pub queries: &'a RunQueries,
    pub painter: &'a Painter,
    pub hovered_term: Option<&'a str>,
    pub hovered_thing: Option<Thing>,
    pub has_shortcuts: bool,
    pub has_prose_failed: bool,
    /// True until the learner has pressed something on a stage.
    pub needs_stage_hint: bool,
}

impl View<'_> {
    /// A click handler that sends `command`.
    pub fn send(&self, command: Command) -> Callback<MouseEvent> {
        self.on.command.reform(move |_| command.clone())
    }

    pub fn lesson_title(&self) -> &'static str {
        self.player.run().borrow().about().title.get(self.lang)
    }

    /// Draws one of the [`LateViews`]. Until their chunk has loaded, it returns an empty node as a placeholder,
    /// because Yew would rebuild the sibling nodes if their number changed.
    fn late(&self, choose: fn(&LateViews) -> Draw) -> Html {
        late_views().map(|views| choose(views)(self)).unwrap_or_default()
    }

    /// A loading placeholder that fetches `chunks`, and shows an error if that fails.
    fn loading(&self, chunks: &[Chunk]) -> Html {
        html! { <Coming chunks={chunks.to_vec()} on_here={self.on.message.reform(|()| Msg::ChunkLoaded)} /> }
    }

    /// Shows [`Self::loading`] as an overlay, with a button that cancels the action waiting for the chunks.
    fn loading_over_page(&self, chunks: &[Chunk], cancel: &Callback<()>) -> Html {
        over(self.loading(chunks), self.strings, cancel)
    }
}

type Draw = fn(&View) -> Html;

/// Views that are needed only once the learner interacts. They load with the chunk `actions`.
pub struct LateViews {
    picker: Draw,
    menu: Draw,
    column_heading: Draw,
    column_cover: Draw,
    sharers_column: fn(&View) -> Option<Html>,
    play_panel: Draw,
    tool_bar: Draw,
    stage_foot: Draw,
    as_node: Draw,
    large_figure: Draw,
    strip: Draw,
    story_buttons: Draw,
    clock_controls: Draw,
    undo_and_restart: Draw,
    overlays: fn(&View, &LessonPage) -> Html,
    link_failure: fn(&LinkError, &str, &Strings) -> Html,
    conditions_query: fn(&View) -> ConditionsQuery,
    /// The stage elements that the hovered glossary term refers to.
    things_of_hovered_term: fn(&View) -> Option<Named>,
    /// Highlights the glossary terms that refer to the hovered stage element.
    terms_of_hovered_thing: fn(&View) -> Option<Html>,
}

pub static LATE_VIEWS: LateViews = LateViews {
    picker: |view| bar::picker(view).unwrap_or_default(),
    menu: bar::menu,
    column_heading: column::heading,
    column_cover: |view| column::cover(view).unwrap_or_default(),
    sharers_column: column::sharers_column,
    play_panel: play_panel::play_panel,
    tool_bar: stage::tool_bar,
    stage_foot: stage::foot,
    as_node: |view| as_node::picture(view).unwrap_or_default(),
    large_figure: |view| strip::large_figure(view).unwrap_or_default(),
    strip: strip::strip,
    story_buttons: dock::story_buttons,
    clock_controls: dock::clock_controls,
    undo_and_restart: |view| dock::undo_and_restart(view).unwrap_or_default(),
    overlays: layout::lesson_overlays,
    link_failure: layout::link_failure,
    conditions_query: column::conditions_query,
    things_of_hovered_term: |it| {
        Some(named(it.player.prose()?, &it.staging.scene, &it.staging.servers, it.hovered_term?))
    },
    terms_of_hovered_thing: |it| {
        let terms = terms_of(it.player.prose()?, &it.staging.scene, &it.staging.servers, it.hovered_thing?);
        let rule = |term| format!(".lesson__story .w-{term} {{ background: var(--accent-soft); }}");
        Some(html! { <Sheet css={String::from_iter(terms.split_terminator(' ').map(rule))} /> })
    },
};

fn late_views() -> Option<&'static LateViews> {
    Some(ACTIONS_SLOT.get()?.views)
}
