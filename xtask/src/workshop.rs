//! `workshop`: the interpreter of students' Python, and the files that the site has in `workshop/`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process;

use crate::chunks::{hashed, io_error};
use crate::run;
use crate::setup::npm;
use crate::site::{self, files_below};
use crate::tree::Tree;

/// The folder of its files in the site.
pub const FOLDER: &str = "workshop/";
/// Where it is made. Not in cargo's target folder, which can be moved: the command line and the tests look here.
const MADE: &str = "target/workshop";
const INTERPRETER: &str = "python.wasm";
/// Below [`MADE`], the site's files are in a folder named by this and the hash of the sources.
const SITE: &str = "site-";
const PUBLISHED: &str = "node_modules/@micropython/micropython-webassembly-pyscript/micropython.wasm";
const SCRIPT: &str = "xtask/workshop.mjs";
/// What it is made of: these files, and all in these folders.
const SOURCE_FILES: [&str; 3] = ["package-lock.json", "crates/python/netsplit.pyi", SCRIPT];
const SOURCE_FOLDERS: [&str; 2] = ["crates/rewrite/", "static/workshop/"];

/// Makes it, unless it is made of these sources already. Gives the folder of the site's files.
pub fn ready(tree: &Tree) -> Result<PathBuf, String> {
    let site = site_of(tree)?;
    if !is_made(tree, &site) {
        npm::ready(tree)?;
        // Another task may be making it too.
        let work = tree.path(MADE).join(format!("work-{}", process::id()));
        let made = make(tree, &work).and_then(|()| publish(tree, &work, &site));
        let _ = fs::remove_dir_all(&work);
        made?;
    }
    Ok(site)
}

/// Puts its files into a site.
pub fn put(tree: &Tree, dist: &Path) -> Result<(), String> {
    site::link_all(&ready(tree)?, &dist.join(FOLDER))
}

/// Whether it has ever been made in this checkout. Making it again takes only seconds.
pub fn was_made(tree: &Tree) -> bool {
    tree.path(MADE).join(INTERPRETER).is_file()
}

/// Says why a site for development lacks it. The lessons work without.
pub fn warn(problem: &str) {
    run::tell(&format!("warning: the site has no workshop ({problem}); `cargo xtask workshop` makes it"));
}

/// Runs the long sweeps of the assignments, on the faster of the two native hosts.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    ready(tree)?;
    let mut cargo = tree.command("cargo");
    cargo.args(["test", "--release", "--package", "netsplit-workshop"]);
    cargo.args(["--features", "python/wasmtime", "--", "--nocapture"]);
    run::stream(cargo.env("NETSPLIT_SWEEP", "1"))
}

/// The folder for the site's files that the present sources make.
fn site_of(tree: &Tree) -> Result<PathBuf, String> {
    let mut files = Vec::from(SOURCE_FILES.map(str::to_owned));
    for folder in SOURCE_FOLDERS {
        files.extend(files_below(&tree.path(folder), folder)?);
    }
    let read = |file: &String| {
        let path = tree.path(file);
        fs::read(&path).map_err(|error| io_error(&path, &error))
    };
    let contents: Vec<Vec<u8>> = files.iter().map(read).collect::<Result<_, _>>()?;
    Ok(tree.path(MADE).join(SITE.to_owned() + &hashed(&contents)))
}

fn is_made(tree: &Tree, site: &Path) -> bool {
    site.is_dir() && was_made(tree)
}

fn make(tree: &Tree, work: &Path) -> Result<(), String> {
    run::announce(
        "The workshop",
        "MicroPython is rewritten to run any program safely, and the editor is bundled (a minute at first)",
    );
    fs::create_dir_all(work).map_err(|error| io_error(work, &error))?;
    let interpreter = work.join(INTERPRETER);
    let mut cargo = tree.command("cargo");
    cargo.args(["run", "--package", "netsplit-rewrite", "--"]);
    run::stream(cargo.arg(PUBLISHED).arg(&interpreter))?;
    let mut node = tree.command("node");
    run::stream(node.arg(SCRIPT).arg(interpreter).arg(work.join(SITE)))
}

/// Moves what was made into place, so that no reader sees half a file.
fn publish(tree: &Tree, work: &Path, site: &Path) -> Result<(), String> {
    let made = tree.path(MADE);
    // A folder that stayed would vouch for an interpreter of other sources.
    let entries = fs::read_dir(&made).map_err(|error| io_error(&made, &error))?;
    for entry in entries.flatten() {
        if entry.file_name().to_string_lossy().starts_with(SITE) && entry.path() != site {
            let _ = fs::remove_dir_all(entry.path());
        }
    }
    let interpreter = made.join(INTERPRETER);
    fs::rename(work.join(INTERPRETER), &interpreter).map_err(|error| io_error(&interpreter, &error))?;
    match fs::rename(work.join(SITE), site) {
        Err(error) if !site.is_dir() => Err(io_error(site, &error)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(path: &Path, text: &str) {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    #[test]
    fn it_is_made_again_only_for_other_sources() {
        let top = std::env::temp_dir().join(format!("netsplit-workshop-{}", process::id()));
        let tree = Tree::at(&top);
        let in_folders = SOURCE_FOLDERS.map(|folder| format!("{folder}deep/file"));
        let sources = [SOURCE_FILES.map(str::to_owned).as_slice(), &in_folders].concat();
        let is_fresh = || is_made(&tree, &site_of(&tree).unwrap());
        let made = |text: &str| {
            let work = tree.path(MADE).join("work");
            write(&work.join(INTERPRETER), text);
            write(&work.join(SITE).join("start.js"), text);
            publish(&tree, &work, &site_of(&tree).unwrap()).unwrap();
            assert!(is_fresh());
            assert_eq!(tree.read("target/workshop/python.wasm").unwrap(), text);
        };
        sources.iter().for_each(|file| write(&tree.path(file), "old"));
        made("first");
        write(&tree.path("crates/python/src/lib.rs"), "no source of it");
        assert!(is_fresh());
        for file in &sources {
            for text in ["new", "old"] {
                write(&tree.path(file), text);
                assert!(!is_fresh(), "{file} is {text}");
                made(text);
            }
        }
        fs::remove_file(tree.path(MADE).join(INTERPRETER)).unwrap();
        assert!(!is_fresh());
        made("again");
        fs::remove_dir_all(top).unwrap();
    }
}
