//! The page *My story*: its editor, and the presentation of a story. It is a chunk of its own.

mod add_moment;
mod change;
mod editor;
mod files;
mod moment_form;
mod moment_row;
mod pointer_picker;
mod presentation;
mod presenting;
mod runs;
mod story_list;

use crate::ui::browser::chunks::Slot;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::site_url;
use crate::ui::lesson_page::views::layout::DrawAdding;
use crate::ui::model::route::asked;
use crate::ui::site::shell::Shell;
use add_moment::adding;
use moment_form::STYLE;
use yew::prelude::*;

/// The exports of the chunk.
pub struct StoryParts {
    pub page: fn() -> Html,
    pub adding: DrawAdding,
}

/// Filled by the chunk `story`.
pub(in crate::ui) static STORY_SLOT: Slot<StoryParts> = Slot::new();

pub static STORY: StoryParts = StoryParts { page, adding };

fn page() -> Html {
    let hash = site_url::asked();
    // A presentation has a packed story (`s`), the number of a story in a course (`n`), or a slide (`at`).
    let is_presented = ["s", "n", "at"].iter().any(|key| asked(&hash, key).is_some());
    html! {
        <>
            <Sheet css={STYLE} />
            if is_presented { <presenting::Presenting /> } else { <Shell class="page"><editor::Editor /></Shell> }
        </>
    }
}
