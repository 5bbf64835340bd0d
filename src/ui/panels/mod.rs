//! The panels round the stage: the inspector's tabs on one side, the story's on the other.
//!
//! A panel takes plain data and emits [`Act`](super::model::act::Act)s. It uses queries for data that it needs only while
//! open (event rows, a window of the space-time diagram), so closed panels cost nothing during playback.

pub(super) mod conditions;
pub mod more;
pub mod predict;
mod question;
pub mod setup;
pub mod story;
pub mod story_column;
mod story_tabs;
pub mod tasks;
pub mod tracks;
pub mod variants;

use super::browser::sheet::DEFERRED_STYLE;
use yew::{Html, html};

/// The exports of the panels chunk: the inspector, and every story tab except the first.
pub struct Panels {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Draws the inspector.
    pub inspector: fn(inspector::Props) -> Html,
    /// Draws the numbers under the stage.
    pub chart: fn(chart::Props) -> Html,
    /// Draws a tab of the story column by its number.
    pub(in crate::ui) story: story_column::DrawTab,
}

/// The panels' chunk.
pub static PANELS: Panels = Panels {
    style: DEFERRED_STYLE,
    inspector: |props| html! { <inspector::Inspector ..props /> },
    chart: |props| html! { <chart::ChartView ..props /> },
    story: story_tabs::story_tab,
};

super::compat::modules! {
    chart { inspector::chart::* }
    checks { inspector::checks::* }
    code { inspector::code::* }
    events { inspector::events::* }
    history { inspector::history::* }
    inspector { inspector::{Describe, Inspector, Props, Queries}, compat::renamed::Telling }
    measure { lab::measure_panel::* }
    plot { lab::plot::* }
    prose { browser::prose::* }
    spacetime { inspector::spacetime::* }
    state { inspector::state::* }
    tabs { widgets::tabs::* }
    waterfall { inspector::waterfall::* }
    why { inspector::why::* }
}
