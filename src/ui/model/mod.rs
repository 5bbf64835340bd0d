//! The page's decisions and plain data. Nothing here needs a browser, so it is tested natively.

// Native tests leave out what only the views use. The lints for wasm find code that nothing uses.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]

#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod cards;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod challenge;
#[cfg(any(test, target_arch = "wasm32"))]
pub mod command;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod design;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod documents;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod focus;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod key_name;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod lecture;
#[cfg(any(target_arch = "wasm32", test))]
pub(super) mod loopback;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod main_settings;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod modes;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod my_courses;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod my_story;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod on_call;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod onward;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod pace;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod partition;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod paths;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod player;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod practice;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod program_draft;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod prose;
pub mod queries;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod reading;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod renumbering;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod report;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod requests;
pub mod route;
#[cfg(any(test, target_arch = "wasm32"))]
pub mod run;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod seed_queue;
pub(super) mod sharer_note;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod stage_tool;
#[cfg(any(test, target_arch = "wasm32"))]
pub(super) mod stories;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod story_progress;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod task_text;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod teach;
#[cfg(all(test, not(feature = "split")))]
mod tests;
pub(super) mod thing;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod topics;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod trial_playback;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod walk;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod warm_ups;
