//! `build`: the site as files for any static host, and the check of its size.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::budget::{self, Load, Site, Size};
use crate::plan;
use crate::run;
use crate::setup::{self, Need, browser};
use crate::site;
use crate::tree::Tree;

/// Builds the optimised site into `dist/`, prints each visit's download size, and returns what it warns of, if
/// anything. Another compiler gives other sizes, so a download that is over its budget is only a warning here.
pub fn build(tree: &Tree, public_url: Option<&str>) -> Result<Option<&'static str>, String> {
    let dist = tree.path("dist");
    let page = site::build(tree, &dist, public_url)?;
    let read = read(&dist)?;
    let mut visits = Vec::new();
    for lesson in plan::lessons(&page.chunks) {
        visits.extend(budget::files(&read, &page, lesson).map(|visit| (lesson, visit)));
    }
    // Of the lessons that have a challenge or a question, the first is the usual one, and the second the largest.
    for lesson in ["retry", "raft"] {
        let files = |chunk| budget::page_files(&read, &page, chunk, lesson);
        visits.push((lesson, (budget::Budget::Challenge, files(plan::CHALLENGES))));
        visits.push((lesson, (budget::Budget::OnCall, files(plan::ON_CALL))));
        visits.push((lesson, (budget::Budget::WhatIf, files(plan::WHAT_IF))));
    }
    visits.push((plan::WORKSHOP, budget::workshop_files(&read, &page)));
    // Visits share the largest files, so each file is compressed only once.
    let files = visits.iter().flat_map(|(_, (_, files))| files.clone());
    let all = sizes(tree, &dist, files.collect())?;
    let mut loads = Vec::new();
    for (lesson, (budget, files)) in visits {
        let own = all.iter().filter(|size| files.contains(&size.path));
        loads.push(Load {
            budget,
            has_small_std: page.has_small_std,
            lesson: lesson.replace('_', "-"),
            sizes: own.cloned().collect(),
        });
    }
    run::tell(&format!("\n{}", budget::table(&loads)));
    let verdict = budget::verdict(&loads);
    if let Err(excess) = &verdict {
        run::tell(&format!("warning: {excess}"));
    }
    run::say("The site is in dist/: copy that folder to any static host.");
    let excess = verdict.is_err().then_some("a download is over its budget");
    Ok(excess.or(page.has_warnings.then_some("the compiler has warnings")))
}

/// Records the README's animation and the manual's screenshots from the built site.
pub fn picture(tree: &Tree) -> Result<(), String> {
    if !tree.path("dist/raft").is_dir() {
        return Err("there is no built site in dist/: run `cargo xtask build` first".into());
    }
    setup::ready(tree, &[Need::Npm, Need::Chrome])?;
    run::stream(browser::node(tree).args(["xtask/readme-picture.mjs", "dist", "docs/stage.gif"]))?;
    run::stream(browser::node(tree).args(["xtask/screenshots.mjs", "dist", "docs/screenshots"]))
}

/// Measures file sizes. Node is already required for wasm-opt, and includes brotli and gzip.
fn sizes(tree: &Tree, dist: &Path, files: BTreeSet<String>) -> Result<Vec<Size>, String> {
    let mut node = tree.command("node");
    node.current_dir(dist).arg(tree.path("xtask/brotli.mjs"));
    node.args(files);
    let output = run::ask(&mut node).ok_or("node could not measure the files in dist/")?;
    output.lines().map(size).collect()
}

/// One line of `brotli.mjs`.
fn size(line: &str) -> Result<Size, String> {
    let mut words = line.splitn(4, ' ');
    let mut parsed = || {
        Some(Size {
            raw: words.next()?.parse().ok()?,
            brotli: words.next()?.parse().ok()?,
            gzip: words.next()?.parse().ok()?,
            path: words.next()?.to_owned(),
        })
    };
    parsed().ok_or_else(|| format!("node measured something else: {line}"))
}

/// Reads the built site.
fn read(dist: &Path) -> Result<Site, String> {
    let mut site = Site::new();
    for path in site::files_below(dist, "")? {
        let file = dist.join(&path);
        let names_others = [".html", ".js", ".mjs", ".css"].iter().any(|end| path.ends_with(end));
        let text = names_others.then(|| fs::read_to_string(&file));
        let text = text.transpose();
        let text = text.map_err(|error| format!("cannot read {}: {error}", file.display()))?;
        site.insert(path, text);
    }
    Ok(site)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_measured_line_is_read() {
        let expected = Size { path: "a b.wasm".into(), raw: 20, brotli: 10, gzip: 12 };
        assert_eq!(size("20 10 12 a b.wasm"), Ok(expected));
    }

    #[test]
    fn a_line_of_something_else_is_an_error() {
        assert!(size("Error: out of memory").is_err());
    }
}
