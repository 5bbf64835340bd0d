//! Builds Rust's standard library for the site from source, optimised for size and without panic messages. That takes 6
//! % off the first download. To see a panic's message, open the run's link in the development build.
//!
//! The options for this are unstable. If the compiler refuses them or lacks the sources, the site uses the ordinary
//! library, and gets larger size budgets.

use std::path::Path;

use crate::run;
use crate::tree::Tree;

/// The variable that lets a stable compiler take the options.
pub const ALLOWED: &str = "RUSTC_BOOTSTRAP";
pub const FOR_CARGO: [&str; 2] = ["-Zbuild-std=std,panic_abort", "-Zbuild-std-features=optimize_for_size"];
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
        false => "The site will be about 6 % larger: the smallest needs rust-src, and unstable options.",
    });
}

/// Whether the site is built with the small library. `probe` compiles a tiny crate with the unstable options, so that
/// an error in the page's code is not mistaken for their refusal.
pub fn is_used(tree: &Tree, probe: impl FnOnce() -> Result<(), String>) -> bool {
    can_be_built(tree) && is_accepted(probe())
}

fn is_accepted(probed: Result<(), String>) -> bool {
    let ordinary = "Cargo refuses the unstable options for a small standard library, so the ordinary one is used.";
    probed.inspect_err(|_| run::say(ordinary)).is_ok()
}

/// Whether this machine can build the small library.
fn can_be_built(tree: &Tree) -> bool {
    knows_options(tree) && has_sources(tree)
}

fn knows_options(tree: &Tree) -> bool {
    let mut rustc = tree.command("rustc");
    run::ask(rustc.env(ALLOWED, "1").args(FOR_RUSTC).args(["--print", "cfg"])).is_some()
}

fn has_sources(tree: &Tree) -> bool {
    let root = run::ask(tree.command("rustc").args(["--print", "sysroot"]));
    let manifest = "lib/rustlib/src/rust/library/Cargo.lock";
    root.is_some_and(|root| Path::new(root.trim()).join(manifest).is_file())
}

#[cfg(test)]
mod tests {
    use super::is_accepted;

    #[test]
    fn refused_options_mean_the_ordinary_library_and_no_error() {
        assert!(is_accepted(Ok(())) && !is_accepted(Err("unknown -Z flag".into())));
    }
}
