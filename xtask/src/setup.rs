//! Set-up: installs a task's prerequisites on this machine, first announcing each one and why it is needed.
//!
//! Each step first looks whether there is anything to do, so a task runs all the steps that it needs,
//! each time.

mod apt;
pub mod browser;
pub mod catalog;
mod download;
mod lints;
pub mod npm;
pub mod python;
pub mod small_std;
pub mod toolchain;
mod tools;

use std::collections::BTreeSet;
use std::process::Command;

use crate::run;
use crate::tree::Tree;
use crate::workshop;

use browser::{CHROME, FIREFOX};
use catalog::{BINARYEN, BINDGEN_ALONE, SPLITTER, TRUNK, WASM_BINDGEN};
pub use lints::has_rustfmt;

/// Something that a task needs on the machine. Later ones are installed with the help of earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// A compiler for wasm32.
    Wasm,
    /// The sources of its standard library, if they can be had.
    StdSources,
    /// clippy and rustfmt.
    Lints,
    /// Node, and the npm packages of this checkout.
    Npm,
    /// ruff and mypy.
    PythonLints,
    /// Chromium or Chrome.
    Chrome,
    /// Its headless shell, where the system has one.
    Shell,
    /// Chromium's driver.
    Driver,
    Firefox,
    /// WebKit's driver, where the system has one.
    WebKit,
    Trunk,
    /// wasm-bindgen's test runner. It brings the command line too.
    TestRunner,
    /// wasm-bindgen's command line.
    Bindgen,
    /// The tool that splits the page into chunks.
    Splitter,
    /// wasm-opt as a native program, if it can be had.
    Binaryen,
    /// The interpreter of students' Python, and the workshop's files for the site.
    Workshop,
}

/// For the optimised site. The browser captures the initial view of each page.
pub const TO_BUILD: &[Need] = &[
    Need::Wasm,
    Need::StdSources,
    Need::Npm,
    Need::Chrome,
    Need::Bindgen,
    Need::Splitter,
    Need::Binaryen,
    Need::Workshop,
];

/// For the site during development: its lessons need neither wasm-opt nor Node.
pub const TO_SERVE: &[Need] = &[Need::Wasm, Need::Trunk, Need::Bindgen];

/// Installs any missing `needs`.
pub fn ready(tree: &Tree, needs: &[Need]) -> Result<(), String> {
    in_order(needs).try_for_each(|need| provide(tree, need))?;
    run::say("All that is needed is there.");
    Ok(())
}

/// Installs those of `needs` that it can, and returns the others, each with what to do about it.
pub fn ready_as_possible(tree: &Tree, needs: &[Need]) -> Vec<(Need, String)> {
    in_order(needs).filter_map(|need| Some((need, provide(tree, need).err()?))).collect()
}

fn in_order(needs: &[Need]) -> impl Iterator<Item = Need> {
    run::tell("Set-up:");
    BTreeSet::from_iter(needs.iter().copied()).into_iter()
}

fn provide(tree: &Tree, need: Need) -> Result<(), String> {
    match need {
        Need::Wasm => toolchain::ready(tree)?,
        Need::StdSources => small_std::ready(tree),
        Need::Lints => lints::ready(tree)?,
        Need::Npm => npm::ready(tree)?,
        Need::PythonLints => python::ready(tree)?,
        Need::Chrome => {
            browser::ready(tree, &CHROME)?;
            browser::chinese_font(tree)?;
            browser::stage_font(tree)?;
        }
        Need::Shell => browser::shell(tree)?,
        Need::Driver => browser::driver(tree)?,
        Need::Firefox => browser::ready(tree, &FIREFOX)?,
        Need::WebKit => browser::webkit(tree)?,
        Need::Trunk => {
            tools::ready(tree, &TRUNK)?;
            tools::offer_trunk(tree);
        }
        Need::TestRunner => tools::ready(tree, &WASM_BINDGEN)?,
        Need::Bindgen => tools::ready(tree, &BINDGEN_ALONE)?,
        Need::Splitter => tools::ready(tree, &SPLITTER)?,
        Need::Binaryen => {
            if tools::ready(tree, &BINARYEN).is_err() {
                run::say("The slower binaryen of npm stands in.");
            }
        }
        Need::Workshop => {
            workshop::ready(tree)?;
            run::say("The workshop is there.");
        }
    }
    Ok(())
}

/// The native wasm-opt, or else that of npm.
pub fn wasm_opt(tree: &Tree) -> Command {
    match tools::is_there(tree, &BINARYEN) {
        true => tree.command("wasm-opt"),
        false => tree.npm_tool("binaryen/bin/wasm-opt"),
    }
}

/// Installs what compiles the page. It is quick and silent if that is there, since every edit waits for it.
pub fn ready_to_compile(tree: &Tree) -> Result<(), String> {
    match toolchain::has_wasm(tree) && tools::is_there(tree, &BINDGEN_ALONE) {
        true => Ok(()),
        false => ready(tree, &[Need::Wasm, Need::Bindgen]),
    }
}
