//! Builds the workshop, where students write Python: the interpreter, and the site's files in `workshop/`. The output
//! is cached under a hash of its sources.

use std::fs;
use std::path::{Path, PathBuf};
use std::process;

use crate::chunks::{hashed, io_error};
use crate::run;
use crate::setup::npm;
use crate::site::{self, files_below};
use crate::tree::Tree;

/// The workshop's folder in the site.
pub const FOLDER: &str = "workshop/";
/// The output folder. It ignores `CARGO_TARGET_DIR`, because the command line and the tests look here.
const OUTPUT: &str = "target/workshop";
const INTERPRETER: &str = "python.wasm";
/// Below [`OUTPUT`], the site's files are in a folder named by this and the hash of the sources.
const SITE_PREFIX: &str = "site-";
const UPSTREAM_WASM: &str = "node_modules/@micropython/micropython-webassembly-pyscript/micropython.wasm";
const SCRIPT: &str = "xtask/workshop.mjs";
/// The sources: these files, and everything in these folders.
const SOURCE_FILES: [&str; 3] = ["package-lock.json", "crates/python/netsplit.pyi", SCRIPT];
const SOURCE_FOLDERS: [&str; 2] = ["crates/rewrite/", "static/workshop/"];

/// Builds the workshop unless it is up to date. Returns the folder with the site's files.
pub fn ready(tree: &Tree) -> Result<PathBuf, String> {
    let site = site_folder(tree)?;
    if !is_up_to_date(tree, &site) {
        npm::ready(tree)?;
        // Another task may be making it too.
        let work = tree.path(OUTPUT).join(format!("work-{}", process::id()));
        let made = make(tree, &work).and_then(|()| publish(tree, &work, &site));
        let _ = fs::remove_dir_all(&work);
        made?;
    }
    Ok(site)
}

/// Adds the workshop's files to the site in `dist`.
pub fn put(tree: &Tree, dist: &Path) -> Result<(), String> {
    site::link_all(&ready(tree)?, &dist.join(FOLDER))
}

/// Whether the workshop has been built in this checkout before. A rebuild takes only seconds.
pub fn was_made(tree: &Tree) -> bool {
    tree.path(OUTPUT).join(INTERPRETER).is_file()
}

/// Warns that the development site has no workshop. The lessons still work.
pub fn warn(problem: &str) {
    run::tell(&format!("warning: the site has no workshop ({problem}); `cargo xtask workshop` makes it"));
}

/// Runs the assignments' long tests, with wasmtime for speed.
pub fn sweep(tree: &Tree) -> Result<(), String> {
    ready(tree)?;
    let mut cargo = tree.command("cargo");
    cargo.args(["test", "--release", "--package", "netsplit-workshop"]);
    cargo.args(["--features", "python/wasmtime", "--", "--nocapture"]);
    run::stream(cargo.env("NETSPLIT_SWEEP", "1"))
}

/// The folder for the site's files that the present sources make.
fn site_folder(tree: &Tree) -> Result<PathBuf, String> {
    let mut files = Vec::from(SOURCE_FILES.map(str::to_owned));
    for folder in SOURCE_FOLDERS {
        files.extend(files_below(&tree.path(folder), folder)?);
    }
    let read = |file: &String| {
        let path = tree.path(file);
        fs::read(&path).map_err(|error| io_error(&path, &error))
    };
    let contents: Vec<Vec<u8>> = files.iter().map(read).collect::<Result<_, _>>()?;
    Ok(tree.path(OUTPUT).join(SITE_PREFIX.to_owned() + &hashed(&contents)))
}

fn is_up_to_date(tree: &Tree, site: &Path) -> bool {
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
    run::stream(cargo.arg(UPSTREAM_WASM).arg(&interpreter))?;
    let mut node = tree.command("node");
    run::stream(node.arg(SCRIPT).arg(interpreter).arg(work.join(SITE_PREFIX)))
}

/// Moves what was made into place, so that no reader sees half a file.
fn publish(tree: &Tree, work: &Path, site: &Path) -> Result<(), String> {
    let made = tree.path(OUTPUT);
    // Removes the folders of other hashes. If their sources came back, they would make this interpreter look up to
    // date.
    let entries = fs::read_dir(&made).map_err(|error| io_error(&made, &error))?;
    for entry in entries.flatten() {
        if entry.file_name().to_string_lossy().starts_with(SITE_PREFIX) && entry.path() != site {
            let _ = fs::remove_dir_all(entry.path());
        }
    }
    let interpreter = made.join(INTERPRETER);
    fs::rename(work.join(INTERPRETER), &interpreter).map_err(|error| io_error(&interpreter, &error))?;
    match fs::rename(work.join(SITE_PREFIX), site) {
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
        let is_fresh = || is_up_to_date(&tree, &site_folder(&tree).unwrap());
        let made = |text: &str| {
            let work = tree.path(OUTPUT).join("work");
            write(&work.join(INTERPRETER), text);
            write(&work.join(SITE_PREFIX).join("start.js"), text);
            publish(&tree, &work, &site_folder(&tree).unwrap()).unwrap();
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
        fs::remove_file(tree.path(OUTPUT).join(INTERPRETER)).unwrap();
        assert!(!is_fresh());
        made("again");
        fs::remove_dir_all(top).unwrap();
    }
}
