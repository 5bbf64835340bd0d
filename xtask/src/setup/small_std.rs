//! The standard library of the site: compiled from its sources for size, with panics that trap without a message. That
//! takes 6 % off the first load. The development build keeps the messages, and a run replays there from its link.
//!
//! These options are unstable. A compiler that lacks them or the sources builds the same site, only larger.

use std::path::Path;

use crate::run;
use crate::tree::Tree;

/// The variable that lets a stable compiler take the options.
pub const ALLOWED: &str = "RUSTC_BOOTSTRAP";
pub const FOR_CARGO: [&str; 2] = [
    "-Zbuild-std=std,panic_abort",
    "-Zbuild-std-features=optimize_for_size",
];
/// Rust 1.92 is the first to know them.
pub const FOR_RUSTC: [&str; 2] = ["-Zunstable-options", "-Cpanic=immediate-abort"];

/// Has rustup install the sources, if the compiler can use them.
pub fn ready(tree: &Tree) {
    if knows_options(tree) && !has_sources(tree) {
        run::announce(
            "The sources of Rust's standard library",
            "the site is smaller with its own build of them; rustup downloads them (seconds)",
        );
        let mut rustup = tree.command("rustup");
        rustup.envs([("RUSTUP_DOWNLOAD_TIMEOUT", "10"), ("RUST_BACKTRACE", "0")]);
        // The site can be built without them, as the next lines say.
        let _ = run::stream(rustup.args(["component", "add", "rust-src"]));
    }
    run::say(match can_be_built(tree) {
        true => "The sources of the standard library are there.",
        false => "The site will be over its budgets: they need Rust 1.92 or newer, with rust-src.",
    });
}

/// Whether this machine can build it.
pub fn can_be_built(tree: &Tree) -> bool {
    knows_options(tree) && has_sources(tree)
}

fn knows_options(tree: &Tree) -> bool {
    let mut rustc = tree.command("rustc");
    run::ask(
        rustc
            .env(ALLOWED, "1")
            .args(FOR_RUSTC)
            .args(["--print", "cfg"]),
    )
    .is_some()
}

fn has_sources(tree: &Tree) -> bool {
    let root = run::ask(tree.command("rustc").args(["--print", "sysroot"]));
    let manifest = "lib/rustlib/src/rust/library/Cargo.lock";
    root.is_some_and(|root| Path::new(root.trim()).join(manifest).is_file())
}
