//! Node and the packages in `package-lock.json`.

use std::fs;

use crate::run;
use crate::setup::{catalog, tools};
use crate::tree::Tree;

/// A copy of the installed lock file. `npm ci` removes the folder when it starts, so this file exists only after a
/// complete installation.
const STAMP: &str = "node_modules/.installed-package-lock.json";

/// Installs Node, and the packages.
pub fn ready(tree: &Tree) -> Result<(), String> {
    // `serve` makes the workshop in the background, so two tasks may get here at once.
    let _turn = tree.lock("npm");
    tools::ready(tree, &catalog::NODE)?;
    let lock = tree.read("package-lock.json")?;
    if tree.read(STAMP).is_ok_and(|installed| installed == lock) {
        run::say("The packages of package-lock.json are there.");
        return Ok(());
    }
    run::announce(
        "The packages of package-lock.json",
        "they make the workshop, and shrink, lint and test the site (seconds)",
    );
    run::stream(tree.command("npm").args(["ci", "--no-audit", "--no-fund"]))?;
    fs::write(tree.path(STAMP), lock).map_err(|error| format!("cannot write {STAMP}: {error}"))
}
