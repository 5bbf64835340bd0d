//! What every page has around its content: the bar, the map, help, sharing and handing in.

pub(super) mod bar;
pub(super) mod challenge_progress;
pub(super) mod hand_in;
pub(super) mod help;
pub(super) mod manual;
pub(super) mod map;
pub(super) mod my_story;
pub(super) mod offline;
pub(super) mod passed;
pub(super) mod practice_progress;
pub mod progress;
pub mod qr_code;
pub(super) mod quiz_progress;
pub(in crate::ui) mod report;
pub mod share;
pub(super) mod shell;
pub(super) mod story_progress;
pub(super) mod tile;
