//! What the page takes from the browser: files, storage, frames, focus and keys.

pub mod animation;
pub(super) mod announcer;
pub mod awake;
pub mod chunks;
pub mod classroom_url;
pub mod clipboard;
pub mod deferred;
pub(super) mod documents;
pub mod download;
pub mod enrolment;
pub mod focus;
pub mod keyboard;
pub mod prose;
pub mod python;
pub mod resume;
pub mod settings;
pub mod sheet;
pub mod site_url;
pub mod size;
pub mod storage;
pub mod texts;
