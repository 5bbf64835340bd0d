//! The chunk `panels`: the inspector's tabs, and the text column's tabs other than *Story* and *Play*.
//!
//! A panel takes plain data and emits commands. It uses queries for data that it needs only
//! while open (event rows, a window of the space-time diagram), so closed panels cost nothing during playback.

use crate::ui::browser::sheet::DEFERRED_STYLE;
use crate::ui::column;
use crate::ui::inspector::{self, chart};
use yew::{Html, html};

/// The exports of the chunk `panels`.
pub struct Panels {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Draws the inspector.
    pub inspector: fn(inspector::Props) -> Html,
    /// Draws the lesson's chart.
    pub chart: fn(chart::Props) -> Html,
    /// Draws the text column's tab with the given id.
    pub(in crate::ui) story: column::DrawTab,
}

/// The panels' chunk.
pub static PANELS: Panels = Panels {
    style: DEFERRED_STYLE,
    inspector: |props| html! { <inspector::Inspector ..props /> },
    chart: |props| html! { <chart::ChartView ..props /> },
    story: column::tabs::story_tab,
};
