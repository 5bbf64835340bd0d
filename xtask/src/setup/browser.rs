//! The browsers that build and test the site: where each system keeps them, and how to get them.

use std::env::{self, consts};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::chunks::io_error;
use crate::run;
use crate::setup::apt::{self, Distribution};
use crate::setup::npm;
use crate::tree::Tree;

/// A browser or a driver.
pub struct Program {
    name: &'static str,
    why: &'static str,
    /// The variable in which a user names it, and the tests are given it.
    variable: &'static str,
    /// Its names on the PATH.
    commands: &'static [&'static str],
    /// Where its installer puts it, below the folders of applications of macOS and of Windows.
    macos: &'static [&'static str],
    windows: &'static [&'static str],
    /// Debian's package.
    package: &'static str,
    /// How to get it by hand.
    advice: &'static str,
}

pub const CHROME: Program = Program {
    name: "Chrome or Chromium",
    why: "the build captures each page in it, and the tests run in it",
    variable: "CHROME",
    commands: &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"],
    macos: &["Google Chrome.app/Contents/MacOS/Google Chrome", "Chromium.app/Contents/MacOS/Chromium"],
    windows: &["Google/Chrome/Application/chrome.exe"],
    package: "chromium",
    advice: "install it from google.com/chrome",
};

pub const DRIVER: Program = Program {
    name: "chromedriver",
    why: "wasm-bindgen-test drives the browser through it",
    variable: "CHROMEDRIVER",
    commands: &["chromedriver"],
    macos: &[],
    windows: &[],
    package: "chromium-driver",
    advice: "install the one of your Chrome's version from the Chrome for Testing page",
};

pub const FIREFOX: Program = Program {
    name: "Firefox",
    why: "stories, links and digests are also tested in a second browser",
    variable: "FIREFOX",
    commands: &["firefox-esr", "firefox"],
    macos: &["Firefox.app/Contents/MacOS/firefox"],
    windows: &["Mozilla Firefox/firefox.exe"],
    package: "firefox-esr",
    advice: "install it from mozilla.org",
};

/// Chromium without its windows, in Debian. The end-to-end tests take a quarter less time in it.
const SHELL: &str = "chromium-headless-shell";

/// Installs [`SHELL`] where it is a package.
pub fn shell(tree: &Tree) -> Result<(), String> {
    if tree.which(SHELL).is_some() || !apt::is_debian(tree) {
        return Ok(());
    }
    apt::install(tree, "Chromium's headless shell", "hundreds of visits are quicker in it", &[SHELL])
}

/// Finds a program, or installs it where one command can.
pub fn ready(tree: &Tree, program: &Program) -> Result<(), String> {
    let Program { name, why, variable, advice, .. } = program;
    if find(tree, program).is_none() && apt::is_debian(tree) {
        apt::install(tree, name, why, &[program.package])?;
    }
    let path = find(tree, program);
    let path = path.ok_or_else(|| format!("{name} is missing ({why}): {advice}, or set {variable} to its path"))?;
    run::say(&format!("{name} is there ({}).", path.display()));
    if is_snap(&path) {
        run::say(&format!("It is a snap, which cannot read the tests' temporary files. If it fails, {advice}."));
    }
    Ok(())
}

/// Among the tools, the file that has the path of the driver that was downloaded last.
const DOWNLOADED_DRIVER: &str = "chromedriver/path.txt";

/// Finds or installs the driver. Chrome updates itself, so a downloaded one is matched to it again each time.
pub fn driver(tree: &Tree) -> Result<(), String> {
    // Debian's package fits only Debian's Chromium.
    let is_packaged = |chrome: &PathBuf| apt::is_debian(tree) && chrome.ends_with(CHROME.package);
    let chrome = find(tree, &CHROME).filter(|it| find(tree, &DRIVER).is_none() && !is_packaged(it));
    let Some(chrome) = chrome else { return ready(tree, &DRIVER) };
    let Program { name, why, variable, advice, .. } = DRIVER;
    run::announce(name, &format!("{why}; it comes from Chrome for Testing, unless the one for your Chrome is here"));
    download_driver(tree, &chrome)
        .map_err(|problem| format!("{name} could not be had ({problem}): {advice}, and set {variable} to its path"))
}

fn download_driver(tree: &Tree, chrome: &Path) -> Result<(), String> {
    npm::ready(tree)?;
    let mut node = tree.command("node");
    node.arg("xtask/driver.mjs").arg(chrome).arg(tree.among_tools(DRIVER.name));
    node.args(env::var_os("NETSPLIT_DRIVER_MIRROR"));
    let mut path = String::new();
    let succeeded = run::watch(&mut node, |line| {
        run::say(line);
        line.clone_into(&mut path);
    })?;
    succeeded.ok_or("the reason is above")?;
    let note = tree.among_tools(DOWNLOADED_DRIVER);
    fs::write(&note, path).map_err(|error| io_error(&note, &error))
}

/// A `node` command with the browsers' paths in its environment.
pub fn node(tree: &Tree) -> Command {
    let mut node = tree.command("node");
    set_paths(tree, &mut node);
    if let (None, Some(shell)) = (env::var_os(CHROME.variable), tree.which(SHELL)) {
        node.env(CHROME.variable, shell);
    }
    node
}

/// Puts the paths of the browsers and the driver into a command's environment.
pub fn set_paths(tree: &Tree, command: &mut Command) {
    command.envs(fs::read_to_string(tree.among_tools(DOWNLOADED_DRIVER)).map(|path| (DRIVER.variable, path)));
    for program in [&CHROME, &DRIVER, &FIREFOX] {
        command.envs(find(tree, program).map(|path| (program.variable, path)));
    }
}

fn find(tree: &Tree, program: &Program) -> Option<PathBuf> {
    let variable = |name: &str| env::var_os(name).map(PathBuf::from);
    // The variable wins even when there is no such file, so that the tests never run in another
    // browser than the one that was asked for.
    variable(program.variable).or_else(|| {
        let on_path = program.commands.iter().filter_map(|name| tree.which(name));
        let installed = install_paths(program, consts::OS, variable).into_iter();
        let found = on_path.chain(installed.filter(|path| path.is_file()));
        found.min_by_key(|path| is_snap(path))
    })
}

/// Where a system's installers put a program, given that system's variables.
fn install_paths(program: &Program, os: &str, variable: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let (folders, files) = match os {
        "macos" => {
            let own = variable("HOME").map(|home| home.join("Applications"));
            (vec![Some("/Applications".into()), own], program.macos)
        }
        "windows" => {
            let folders = ["ProgramFiles", "ProgramFiles(x86)", "LocalAppData"].map(variable);
            (folders.into(), program.windows)
        }
        _ => return Vec::new(),
    };
    let within = |folder: PathBuf| files.iter().map(move |file| folder.join(file));
    folders.into_iter().flatten().flat_map(within).collect()
}

fn is_snap(path: &Path) -> bool {
    const SCRIPT_BYTES_MAX: u64 = 64 * 1024;
    let is_small = path.metadata().is_ok_and(|file| file.len() < SCRIPT_BYTES_MAX);
    let script = is_small.then(|| fs::read_to_string(path).ok()).flatten();
    starts_a_snap(path, &script.unwrap_or_default())
}

/// Ubuntu's `firefox` and `chromium-browser` are scripts that start a snap.
fn starts_a_snap(path: &Path, script: &str) -> bool {
    path.starts_with("/snap") || script.contains("/snap/bin/")
}

/// Installs a Chinese font if there is none. Without it, screenshots of the Chinese pages would show boxes.
pub fn chinese_font(tree: &Tree) -> Result<(), String> {
    let fonts = run::ask(tree.command("fc-list").args([":lang=zh", "family"]));
    if fonts.is_some_and(|fonts| !fonts.trim().is_empty()) || apt::distribution(tree) == Distribution::Other {
        return Ok(());
    }
    let why = "the build takes pictures of the pages, and half of them are in Chinese";
    apt::install(tree, "A Chinese font", why, &["fonts-wqy-microhei"])
}

/// Installs Liberation Sans if it is missing. It has Arial's widths, which the stage's layout assumes.
pub fn stage_font(tree: &Tree) -> Result<(), String> {
    let fonts = run::ask(tree.command("fc-list").args(["Liberation Sans", "family"]));
    if fonts.is_some_and(|fonts| !fonts.trim().is_empty()) || apt::distribution(tree) == Distribution::Other {
        return Ok(());
    }
    let why = "the stage is set in it where there is no Arial, and its pictures are measured";
    apt::install(tree, "Liberation Sans", why, &["fonts-liberation"])
}

/// Installs WebKit's driver where that is a package. Elsewhere its tests are reported as skipped.
pub fn webkit(tree: &Tree) -> Result<(), String> {
    if has_webkit(tree) || !can_have_webkit(tree) {
        return Ok(());
    }
    let why = "a story and a saved picture are also tested in Safari's engine";
    let install = |driver| apt::install(tree, "WebKit", why, &[driver, "xvfb"]);
    // Newer systems have the second name.
    install("webkit2gtk-driver").or_else(|_| install("webkitgtk-webdriver"))
}

/// Installs the screen reader Orca, and the least desktop that it needs.
pub fn orca(tree: &Tree) -> Result<(), String> {
    if apt::distribution(tree) == Distribution::Other {
        return Err("the screen reader's tests need Orca, which set-up installs only on Debian and Ubuntu".to_owned());
    }
    let speech = ["orca", "at-spi2-core", "speech-dispatcher", "speech-dispatcher-espeak-ng"];
    let desktop = ["xvfb", "xdotool", "dbus-x11", "openbox", "libglib2.0-bin", "gsettings-desktop-schemas"];
    let keyboard = ["x11-xkb-utils", "x11-xserver-utils", "xkb-data"];
    apt::install(tree, "Orca", "the tests listen to a real screen reader", &[&speech[..], &desktop, &keyboard].concat())
}

fn has_webkit(tree: &Tree) -> bool {
    let programs = ["WebKitWebDriver", "Xvfb"];
    programs.iter().all(|name| tree.which(name).is_some())
}

/// Whether WebKit's driver is there, or set-up can install it.
pub fn can_have_webkit(tree: &Tree) -> bool {
    has_webkit(tree) || apt::distribution(tree) != Distribution::Other
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_sought_where_each_system_installs_it() {
        let variable = |name: &str| match name {
            "HOME" => Some("/me".into()),
            "ProgramFiles" => Some("C:/Program Files".into()),
            _ => None,
        };
        let check = |program, os, expect: &[&str]| {
            let expect: Vec<PathBuf> = expect.iter().map(PathBuf::from).collect();
            assert_eq!(install_paths(program, os, variable), expect);
        };
        let firefox = "Applications/Firefox.app/Contents/MacOS/firefox";
        check(&FIREFOX, "macos", &[&format!("/{firefox}"), &format!("/me/{firefox}")]);
        check(&FIREFOX, "windows", &["C:/Program Files/Mozilla Firefox/firefox.exe"]);
        check(&CHROME, "windows", &["C:/Program Files/Google/Chrome/Application/chrome.exe"]);
        check(&CHROME, "linux", &[]);
    }

    #[test]
    fn a_snap_is_told_from_a_package() {
        let check = |path: &str, script| starts_a_snap(Path::new(path), script);
        assert!(check("/snap/bin/chromium", ""));
        assert!(check("/usr/bin/firefox", "#!/bin/sh\nexec /snap/bin/firefox \"$@\"\n"));
        assert!(!check("/usr/bin/chromium", "#!/bin/sh\nexec /usr/lib/chromium/chromium\n"));
    }
}
