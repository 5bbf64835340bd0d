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

pub(in crate::ui) use controls::MenuContext;
pub use links::LinksPanel;
pub use model::menu;
pub(in crate::ui) use partition::partition_panel;
pub(in crate::ui) use popover::Popover;
pub use schedule::ScheduleDialog;
pub(in crate::ui) use tray::Tray;
