//! The hook that trunk runs in each development build. It adds the page's wasm (not split into chunks), the lessons'
//! texts and the workshop to trunk's staging folder.
//!
//! Trunk's own Rust pipeline runs wasm-bindgen after any change of any file, which takes seconds, and does not know the
//! project's tools. So `index.html` skips it, and this hook runs wasm-bindgen only when the wasm has changed.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use crate::chunks::{self, PAGE, hashed, io_error};
use crate::run;
use crate::setup::toolchain::TARGET;
use crate::setup::{self, Need};
use crate::site;
use crate::tree::Tree;
use crate::workshop;

/// Cargo's arguments for the development page. The tests in the browser have the same, so that they share its build.
pub const PAGE_PROFILE: [&str; 2] = ["--config", ".cargo/page.toml"];
/// In the site: `pending` while the workshop is first built. `xtask/pending-workshop.js` reads it.
const WORKSHOP_STATE: &str = "workshop-state.txt";
/// In cargo's folder: why the workshop's first build failed. Otherwise every edit would try to install Node again.
const WORKSHOP_FAILURE: &str = "xtask/workshop-failure.txt";
/// The variable that keeps the names of functions, for stack traces. They are two thirds of the page's size.
const KEEPS_NAMES: &str = "NETSPLIT_NAMES";
/// A page has this only under `trunk serve`, in the script that reloads it.
const RELOAD_SOCKET: &str = ".well-known/trunk/ws";

fn trunks_folder(variable: &str) -> Result<PathBuf, String> {
    Ok(env::var_os(variable).ok_or("trunk runs this task: use `cargo xtask serve` or `trunk serve`")?.into())
}

fn xtask() -> Result<Command, String> {
    env::current_exe().map(Command::new).map_err(|error| format!("xtask cannot find itself: {error}"))
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    fs::write(path, text).map_err(|error| io_error(path, &error))
}

/// Completes the staged site.
pub fn complete(tree: &Tree) -> Result<(), String> {
    let staged = trunks_folder("TRUNK_STAGING_DIR")?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    setup::ready_to_compile(tree)?;
    // The prose is rendered first, because that is quick and so reports mistakes early.
    site::press(tree, &staged)?;
    let (folder, stem) = compile_and_bind(tree, is_release)?;
    site::link_all(&folder, &staged)?;
    let index = staged.join("index.html");
    let mut html = fs::read_to_string(&index).map_err(|error| io_error(&index, &error))?;
    let defers_workshop = html.contains(RELOAD_SOCKET) && !is_release && !workshop::was_made(tree);
    let failure = tree.compiled(WORKSHOP_FAILURE);
    if defers_workshop && failure.exists() {
        workshop::warn(&format!("{} says why", failure.display()));
    } else if defers_workshop {
        write(&staged.join(WORKSHOP_STATE), "pending")?;
        html = html.replacen(
            "</head>",
            &format!("<script>{}</script></head>", tree.read("xtask/pending-workshop.js")?),
            1,
        );
        run::start(xtask()?.arg("trunk-workshop").stdin(Stdio::null()))?;
    } else if let Err(problem) = workshop::put(tree, &staged) {
        workshop::warn(&problem);
    }
    let public_url = env::var("TRUNK_PUBLIC_URL").unwrap_or_else(|_| "./".into());
    let html = with_start_script(&html, &format!("{public_url}{stem}"))?;
    write(&index, &html)
}

/// Makes the workshop while trunk already serves the lessons, and adds it to that site.
pub fn add_workshop(tree: &Tree) -> Result<(), String> {
    let dist = trunks_folder("TRUNK_DIST_DIR")?;
    let staged_state = trunks_folder("TRUNK_STAGING_DIR")?.join(WORKSHOP_STATE);
    // Each edit starts this task again, until the workshop is there.
    let _lock = tree.lock("workshop");
    // The address of the site should stay the last thing on the screen, so only a failure is shown in full.
    run::say(
        "The workshop follows in about a minute. For that, Node and the packages of package-lock.json are installed, \
         and curl if it is missing, which may ask for your password.",
    );
    let made = run::quietly(xtask()?.arg("workshop"));
    // Waits up to 10 s for trunk to replace the served site with the staged one, which would discard these files.
    for _ in (0..50).take_while(|_| staged_state.exists()) {
        thread::sleep(Duration::from_millis(200));
    }
    let is_there = dist.join(workshop::FOLDER).exists();
    match made.and_then(|()| if is_there { Ok(()) } else { workshop::put(tree, &dist) }) {
        Ok(()) => run::say("The workshop is ready."),
        Err(problem) => {
            workshop::warn(&problem);
            write(&tree.compiled(WORKSHOP_FAILURE), &problem)?;
        }
    }
    write(&dist.join(WORKSHOP_STATE), "done")
}

/// Compiles the page. Gives the folder of its script and its wasm, and the name that they share.
fn compile_and_bind(tree: &Tree, is_release: bool) -> Result<(PathBuf, String), String> {
    let (profile, arguments) = match is_release {
        true => ("web", ["--profile", "web"]),
        // The feature of the tests in the browser, so that both use one build of the library.
        false => ("debug", ["--features", "yew/test"]),
    };
    let mut cargo = tree.without_clippy("cargo");
    cargo.args(["build", "--package", "netsplit", "--target", TARGET, "--bin", PAGE]);
    run::stream(cargo.args(arguments).args(PAGE_PROFILE))?;
    let wasm = tree.compiled(&format!("{TARGET}/{profile}/{PAGE}.wasm"));
    let made = wasm.metadata().and_then(|file| Ok((file.modified()?, file.len())));
    let stem = format!("{PAGE}-{}", hashed(&(made.map_err(|error| io_error(&wasm, &error))?, keeps_names())));
    let cache = tree.compiled(&format!("xtask/bound-{profile}"));
    let folder = cache.join(&stem);
    if !folder.exists() {
        // Removes the output of older or interrupted builds.
        let _ = fs::remove_dir_all(&cache);
        let work = cache.join("work");
        run_bindgen(tree, &wasm, &work, &stem, is_release)?;
        fs::rename(&work, &folder).map_err(|error| io_error(&folder, &error))?;
    }
    Ok((folder, stem))
}

fn keeps_names() -> bool {
    env::var_os(KEEPS_NAMES).is_some()
}

fn run_bindgen(tree: &Tree, wasm: &Path, folder: &Path, stem: &str, is_release: bool) -> Result<(), String> {
    let mut bindgen = tree.command("wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--out-name", stem]);
    if !keeps_names() {
        bindgen.args(["--remove-name-section", "--no-demangle"]);
    }
    run::stream(bindgen.arg("--out-dir").arg(folder).arg(wasm))?;
    if is_release {
        setup::ready(tree, &[Need::Npm, Need::Binaryen])?;
        chunks::optimise(tree, &folder.join(format!("{stem}_bg.wasm")), &chunks::QUICK)?;
    }
    Ok(())
}

/// Adds the script that starts the app to `html`. The lab finds that script by its `modulepreload` link.
fn with_start_script(html: &str, stem: &str) -> Result<String, String> {
    let (head, rest) = html.split_once("</head>").ok_or("index.html has no </head>")?;
    Ok(format!(
        "{head}<link rel=\"modulepreload\" href=\"{stem}.js\">\n\
         <script type=\"module\">import start from \"{stem}.js\"; if (!isUnfit) await start();</script>\n</head>{rest}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_started_from_its_head() {
        let html = with_start_script("<head></head><body>", "./a-1").expect("it has a head");
        assert!(html.starts_with("<head><link rel=\"modulepreload\" href=\"./a-1.js\">"), "{html}");
        assert!(html.ends_with("from \"./a-1.js\"; if (!isUnfit) await start();</script>\n</head><body>"), "{html}");
        assert!(with_start_script("<body>", "./a-1").is_err());
    }
}
