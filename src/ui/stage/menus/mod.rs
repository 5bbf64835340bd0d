//! Where the reader acts: the menus of things on the stage, the tray, and the panels that it opens.

mod choices;
mod controls;
mod fields;
mod link_menu;
mod links;
pub mod model;
pub(in crate::ui) mod panel;
mod partition;
mod popover;
mod quick;
mod schedule;
mod tray;
pub mod words;

pub(in crate::ui) use controls::Acting;
pub use links::LinksPanel;
pub use model::{Menu, menu};
pub(in crate::ui) use partition::partition_panel;
pub(in crate::ui) use popover::Popover;
pub use schedule::ScheduleDialog;
pub(in crate::ui) use tray::Tray;

/// The panels that can be opened.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tool {
    /// The panel of partitions, with which a line can be drawn.
    Partition,
    /// The panel for the behaviour of all links.
    Links,
    /// The panel of schedules.
    Schedule,
    /// Opens nothing: the tray lists the requests.
    Ask,
    /// Opens nothing: the tray lists what is on the stage.
    Things,
}
