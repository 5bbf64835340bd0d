//! clippy and rustfmt.

use crate::run;
use crate::tree::Tree;

/// Installs clippy and rustfmt, which rustup's minimal profile leaves out.
pub fn ready(tree: &Tree) -> Result<(), String> {
    for (component, subcommand) in [("clippy", "clippy"), ("rustfmt", "fmt")] {
        if !cargo_has(tree, subcommand) {
            run::announce(component, "the tests hold the code to its rules; rustup downloads it (seconds)");
            run::stream(tree.command("rustup").args(["component", "add", component]))?;
        }
    }
    run::say("clippy and rustfmt are there.");
    Ok(())
}

/// Whether `cargo fmt` runs here.
pub fn has_rustfmt(tree: &Tree) -> bool {
    cargo_has(tree, "fmt")
}

fn cargo_has(tree: &Tree, subcommand: &str) -> bool {
    run::ask(tree.command("cargo").args([subcommand, "--version"])).is_some()
}
