//! What every page has around its content: the bar, the map, help, sharing and handing in.

pub mod bar;
pub(super) mod challenge_progress;
pub mod hand_in;
pub mod help;
pub(super) mod manual;
pub mod map;
pub(super) mod my_story;
pub mod offline;
pub(super) mod practice_progress;
pub mod progress;
pub mod qr_code;
pub(super) mod quiz_progress;
pub mod share;
pub mod shell;
pub mod story_progress;
pub mod tile;
