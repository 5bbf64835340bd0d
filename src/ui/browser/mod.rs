//! What the page takes from the browser: files, storage, frames, focus and keys.

pub(super) mod animation;
pub(super) mod announcer;
pub(super) mod awake;
pub(super) mod chunks;
pub(super) mod classroom_url;
pub(super) mod clipboard;
pub(super) mod deferred;
pub(super) mod documents;
pub(super) mod download;
pub(super) mod enrolment;
pub mod focus;
pub(super) mod keyboard;
pub mod prose;
pub(super) mod python;
pub mod resume;
pub(super) mod settings;
pub(super) mod sheet;
pub mod site_url;
pub(super) mod size;
pub mod storage;
pub mod texts;
