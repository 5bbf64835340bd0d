//! The page *What if*, `#/what-if`. It is a chunk of its own, and only shows what [`crate::what_if`] works out.

mod address;
mod chart;
mod controller;
mod dialogs;
mod filling;
mod form;
mod table;
mod view;
mod watch;
mod work;

use crate::ui::browser::chunks::Slot;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::{DEFERRED_STYLE, Sheet};
use crate::ui::lab::worker;
use crate::ui::site::shell::Shell;
use controller::Controller;
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/what-if.css");

/// The exports of the chunk.
pub(in crate::ui) struct WhatIfParts {
    /// The styles that it shares with other chunks.
    pub style: &'static str,
    /// Draws the page, which reads its address itself.
    pub page: fn() -> Html,
    /// Makes a thread listen for the page's orders.
    pub listen: fn(),
}

/// Filled by the chunk `what_if`.
pub(in crate::ui) static WHAT_IF_SLOT: Slot<WhatIfParts> = Slot::new();

/// The chunk.
pub(in crate::ui) static WHAT_IF: WhatIfParts = WhatIfParts {
    style: DEFERRED_STYLE,
    page: || html! { <><Sheet css={STYLE} /><Page /></> },
    listen: || worker::serve(|order, post| Box::pin(work::in_thread(order, post))),
};

#[component]
fn Page() -> Html {
    let lang = use_prefs().lang();
    html! { <Shell class="page"><Controller {lang} /></Shell> }
}
