//! ruff and mypy, in a virtual environment among the project's tools.

use std::env::consts::{EXE_SUFFIX, OS};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use super::apt::{self, Distribution};
use crate::chunks::{hashed, io_error};
use crate::run;
use crate::tree::Tree;

const REQUIREMENTS: &str = "xtask/lint/requirements.txt";
/// A marker file, written once the installation is complete.
const STAMP: &str = "installed";
/// Fails in a Python that is too old for mypy to check the workshop's code, and in Debian's without `python3-venv`.
const VERSION_CHECK: &str = "import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 11))";

/// Installs ruff and mypy if they are missing.
pub fn ready(tree: &Tree) -> Result<(), String> {
    let folder = folder(tree)?;
    // An environment stops working when the Python that made it is removed.
    if folder.join(STAMP).is_file() && run::ask(module(tree, "ruff")?.arg("--version")).is_some() {
        run::say("ruff and mypy are there.");
        return Ok(());
    }
    let mut python = tree.command(system_python(tree)?);
    let why = format!("they lint the workshop's Python; pip puts them into {} (seconds)", folder.display());
    run::announce("ruff and mypy", &why);
    run::stream(python.args(["-m", "venv", "--clear"]).arg(&folder))?;
    let mut pip = module(tree, "pip")?;
    pip.args(["install", "--quiet", "--disable-pip-version-check"]);
    run::stream(pip.args(["--requirement", REQUIREMENTS]))?;
    fs::write(folder.join(STAMP), "").map_err(|error| io_error(&folder, &error))
}

/// The command that runs one of the environment's modules.
pub fn module(tree: &Tree, name: &str) -> Result<Command, String> {
    let programs = if OS == "windows" { "Scripts" } else { "bin" };
    let python = folder(tree)?.join(programs).join(format!("python{EXE_SUFFIX}"));
    let mut command = tree.command(&python.to_string_lossy());
    command.args(["-m", name]);
    Ok(command)
}

/// The virtual environment's folder. Its name has a hash of the pinned versions, so that checkouts do not conflict.
fn folder(tree: &Tree) -> Result<PathBuf, String> {
    let pins = hashed(&tree.read(REQUIREMENTS)?);
    Ok(tree.among_tools(&format!("python-lints-{pins}")))
}

/// The name of a Python that can make the environment.
fn system_python(tree: &Tree) -> Result<&'static str, String> {
    let is_suitable = |name: &&str| run::ask(tree.command(name).args(["-c", VERSION_CHECK])).is_some();
    let found = || ["python3", "python", "py"].into_iter().find(is_suitable);
    if found().is_none() && apt::distribution(tree) != Distribution::Other {
        apt::install(tree, "Python", "it installs ruff and mypy", &["python3-venv"])?;
    }
    found().ok_or_else(|| "the lints for Python need Python 3.11 or newer: install it".into())
}
