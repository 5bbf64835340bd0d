//! Rust's standard library for wasm32.

use std::fs;

use crate::run;
use crate::tree::Tree;

/// The target of the site.
pub const TARGET: &str = "wasm32-unknown-unknown";

const NEED_RUSTUP: &str = "\
this Rust has no standard library for wasm32-unknown-unknown, and there is no rustup to get it \
with: install rustup (rustup.rs says how), or your system's package of that standard library, and \
run this again";

const NOT_DOWNLOADED: &str = "\
rustup could not get Rust's standard library for wasm32-unknown-unknown; its own words are above.
  Behind a proxy? Set HTTPS_PROXY. Is there a mirror? Set RUSTUP_DIST_SERVER. Then run this again.";

const NOT_FOUND: &str = "\
rustup has the standard library for wasm32-unknown-unknown, but `rustc` does not find it: put rustup's \
`rustc` first on the PATH, and run this again";

/// Has rustup install the library, unless it is there.
pub fn ready(tree: &Tree) -> Result<(), String> {
    if !has_wasm(tree) {
        download(tree)?;
    }
    run::say(&format!("Rust for {TARGET} is there."));
    Ok(())
}

/// Looks for the files of the standard library, as a compiler lists targets that it has none for.
pub fn has_wasm(tree: &Tree) -> bool {
    let folder = run::ask(tree.command("rustc").args(["--print", "target-libdir", "--target", TARGET]));
    let files = folder.and_then(|folder| fs::read_dir(folder.trim()).ok());
    files.is_some_and(|files| files.flatten().any(|file| file.file_name().to_string_lossy().starts_with("libstd-")))
}

fn download(tree: &Tree) -> Result<(), String> {
    tree.which("rustup").ok_or(NEED_RUSTUP)?;
    run::announce(
        &format!("Rust's standard library for {TARGET}"),
        "the site is Rust compiled to WebAssembly; rustup downloads it (seconds)",
    );
    let mut rustup = tree.command("rustup");
    // With a stack trace, a download that was refused would look like a crash.
    rustup.env("RUST_BACKTRACE", "0");
    // Its own patience with a network that does not answer is minutes.
    rustup.env("RUSTUP_DOWNLOAD_TIMEOUT", "10");
    run::stream(rustup.args(["target", "add", TARGET])).map_err(|_| NOT_DOWNLOADED)?;
    match has_wasm(tree) {
        true => Ok(()),
        false => Err(NOT_FOUND.into()),
    }
}
