//! The page *Design a system*, `#/design`. It is a chunk of its own, and its logic is in `model::design`.
//!
//! The learner buys the parts of a web shop with coins. Each level tests the design in several incidents, such as a
//! crash, and the result of each is a cell of the scorecard. A brief is a level with a client's own budget and targets.

mod address;
mod board;
mod brief_form;
mod chart;
pub(super) mod clients;
mod controller;
mod ending;
mod icons;
mod intro;
mod judging;
mod kept;
mod other_designs;
mod outcome;
mod progress;
mod rules;
mod scorecard;
mod search;
mod search_panel;
mod settings;
mod unfinished_briefs;
mod view;
mod watch;
mod watch_stage;
mod watch_view;
mod words;
mod work;

use crate::ui::browser::chunks::Slot;
use crate::ui::browser::sheet::Sheet;
use crate::ui::lab::worker::{Post, Working};
use yew::prelude::*;

const STYLE: &str = include_str!("../../../../static/designer.css");

/// The exports of the chunk.
pub(in crate::ui) struct DesignerParts {
    /// Draws the page, which reads its address itself.
    pub page: fn() -> Html,
    /// Carries out an order in a thread.
    pub work: fn(Vec<u8>, Post) -> Working,
}

/// Filled by the chunk `designer`.
pub(in crate::ui) static DESIGNER_SLOT: Slot<DesignerParts> = Slot::new();

/// The chunk.
pub(in crate::ui) static DESIGNER: DesignerParts = DesignerParts {
    page: || html! { <><Sheet css={STYLE} /><controller::Controller /></> },
    work: |order, post| Box::pin(work::in_thread(order, post)),
};
