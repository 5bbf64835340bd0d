//! The exports of the chunk `tools`: menus, dialogs, presenter mode, and a lesson in an iframe.

use super::LessonPage;
use super::views::{View, dialogs, embed, presenter};
use crate::session::{Session, repairs};
use crate::sim::Input;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::settings::Prefs;
use crate::ui::browser::sheet::DEFERRED_STYLE;
use crate::ui::site::help::help_dialog;
use yew::prelude::*;

/// The exports of the tools chunk.
pub struct Tools {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Renders a lesson page's overlay.
    pub overlay: fn(&LessonPage) -> Html,
    /// Renders the presenter mode additions to a lesson page.
    pub presenter: fn(&LessonPage) -> Html,
    /// Renders a lesson embedded in a frame on another site.
    pub frame: fn(&LessonPage) -> Html,
    /// Draws help; the callback closes it.
    pub help: fn(&Prefs, &Callback<()>) -> Html,
    /// Returns the inputs that undo the ongoing faults.
    pub repairs: fn(&Session) -> Vec<Input>,
}

/// The tools' chunk.
pub static TOOLS: Tools = Tools {
    style: DEFERRED_STYLE,
    overlay: |page| page.draw(|view, _| dialogs::tray_and_dialog(view)),
    presenter: |page| page.draw(presenter::presenter),
    frame: |page| page.draw(|view, _| embed::embedded_lesson(view)),
    help: help_dialog,
    repairs,
};

/// [`Tools`] plus further exports. Adding a field to `Tools` itself would break the public API.
pub struct ToolsChunk {
    pub tools: &'static Tools,
    pub tray_and_dialog: fn(&View) -> Html,
}

pub static TOOLS_CHUNK: ToolsChunk = ToolsChunk { tools: &TOOLS, tray_and_dialog: dialogs::tray_and_dialog };

/// Filled by the chunk `tools`.
pub(in crate::ui) static TOOLS_SLOT: Slot<ToolsChunk> = Slot::new();
