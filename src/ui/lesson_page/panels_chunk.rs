//! The chunk `panels`: the inspector's tabs, and the column's other than the first two.
//!
//! A panel takes plain data and emits [`Act`](crate::ui::model::act::Act)s. It uses queries for data that it needs only
//! while open (event rows, a window of the space-time diagram), so closed panels cost nothing during playback.

use crate::ui::browser::sheet::DEFERRED_STYLE;
use crate::ui::column;
use crate::ui::inspector::{self, chart};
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
    pub(in crate::ui) story: column::DrawTab,
}

/// The panels' chunk.
pub static PANELS: Panels = Panels {
    style: DEFERRED_STYLE,
    inspector: |props| html! { <inspector::Inspector ..props /> },
    chart: |props| html! { <chart::ChartView ..props /> },
    story: column::tabs::story_tab,
};
