//! The tests that run in a browser, as one program: the page's components, and the digests and numbers that must be
//! the same as natively.
#![cfg(target_arch = "wasm32")]

mod bench;
mod common;
mod homework;
mod inspector;
mod measure_tab;
mod mounted;
mod pages;
mod panels;
mod recorded;
#[path = "../it/replay/mod.rs"]
mod replay;
mod shell;
mod stage;
#[path = "../it/what_if/random.rs"]
mod what_if_random;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
