//! The page: Yew components, and the only folder that names yew, web-sys and gloo.
//!
//! [`app::App`] routes between the home page and a lesson. The lesson page owns the run; panels take plain data and
//! emit a `Command` for each of the reader's actions, so each panel can be mounted and tested in isolation.
//! Routes and commands are plain data too, and are tested natively. The folders are layers: see ARCHITECTURE.md.
//! A module is public only if the browser tests use it.

// Modules that need a browser. Each is declared separately, since rustfmt does not follow modules declared in a
// macro.
#[cfg(target_arch = "wasm32")]
pub mod app;
#[cfg(target_arch = "wasm32")]
pub mod browser;
#[cfg(target_arch = "wasm32")]
pub mod column;
#[cfg(target_arch = "wasm32")]
pub mod inspector;
#[cfg(target_arch = "wasm32")]
pub mod lab;
#[cfg(target_arch = "wasm32")]
pub mod lesson_page;
pub mod model;
#[cfg(target_arch = "wasm32")]
pub mod pages;
#[cfg(target_arch = "wasm32")]
pub mod site;
#[cfg(target_arch = "wasm32")]
pub mod stage;
#[cfg(target_arch = "wasm32")]
mod startup;
#[cfg(target_arch = "wasm32")]
pub mod widgets;
#[cfg(target_arch = "wasm32")]
mod wiring;

#[cfg(target_arch = "wasm32")]
pub use wiring::connect;

/// Mounts the page on the document body, replacing its contents. In a worker thread, which has no document, runs the
/// lab instead.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    connect();
    if web_sys::window().is_none() {
        return lab::work();
    }
    startup::begin();
}
