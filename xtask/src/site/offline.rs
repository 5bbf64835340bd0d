//! Generates the service worker for offline use: lists of the site's files, followed by the code of
//! `static/offline.js`.

use std::fs;
use std::path::Path;

use super::{OFFLINE, files_below};
use crate::chunks::{Page, hashed, io_error};
use crate::pages::{NOT_FOUND, OEMBED};
use crate::plan;
use crate::policy::{HEADERS, integrity};
use crate::tree::Tree;

/// The chunks of the pages beside the lessons. No lesson needs them.
const PAGES: [&str; 2] = ["class", "pages"];

/// When the service worker caches a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Caching {
    /// On a first visit: any lesson needs it to open, or for its menus and tabs.
    OnFirstVisit,
    /// Once it was opened, or when the reader asks for everything.
    OnDemand,
    /// Only hosts and other sites ask for it.
    Never,
}

/// Writes the service worker for the site in `dist`.
pub fn write(tree: &Tree, dist: &Path, page: &Page) -> Result<(), String> {
    let mut contents = Vec::new();
    for file in files_below(dist, "")? {
        let path = dist.join(&file);
        contents.push((file, fs::read(&path).map_err(|error| io_error(&path, &error))?));
    }
    let list = |when: Caching| -> String {
        let files = contents.iter().map(|(file, _)| file);
        let files = files.filter(|file| caching(file, page) == when);
        files.map(|file| format!("  {:?},\n", address(file))).collect()
    };
    let (version, files, rest) = (hashed(&contents), list(Caching::OnFirstVisit), list(Caching::OnDemand));
    let checks: String =
        contents.iter().filter_map(|(file, bytes)| Some(format!("{file:?}:{},", check(file, bytes)?))).collect();
    let head = format!(
        "const VERSION = \"{version}\";\nconst FILES = [\n{files}];\nconst REST = [\n{rest}];\nconst CHECKS = {{{checks}}};\n"
    );
    let path = dist.join(OFFLINE);
    fs::write(&path, head + &tree.read("static/offline.js")?).map_err(|error| io_error(&path, &error))
}

/// The JavaScript value by which the service worker verifies a download: a hash for content-named code, or the length
/// of a text. Other files get none, because hosts may rewrite them.
fn check(file: &str, bytes: &[u8]) -> Option<String> {
    let (stem, ending) = file.rsplit_once('.')?;
    let hash = stem.trim_end_matches("_bg").rsplit('-').next()?;
    match ending {
        "js" | "wasm" if hash.len() >= 8 && hash.bytes().all(|it| it.is_ascii_hexdigit()) => {
            Some(format!("{:?}", integrity(bytes)))
        }
        "txt" => Some(bytes.len().to_string()),
        _ => None,
    }
}

/// Whether the service worker fetches a file on a first visit to the lesson with this chunk: see `companions` there.
pub fn is_fetched_ahead(file: &str, page: &Page, lesson: &str) -> bool {
    let texts = format!("text/{}.", lesson.replace('_', "-"));
    caching(file, page) == Caching::OnFirstVisit
        || file.starts_with(&texts)
        || page.file(&[lesson, plan::PRACTICE_OF].concat()) == Some(file)
}

fn caching(file: &str, page: &Page) -> Caching {
    let is_in_skipped_folder = file.starts_with(OEMBED) || file.starts_with("manual/");
    if file.ends_with(".png") || is_in_skipped_folder || [HEADERS, NOT_FOUND, "sitemap.xml"].contains(&file) {
        return Caching::Never;
    }
    let is_needed = match page.files.iter().find(|(_, chunk)| chunk == file) {
        Some((name, _)) => plan::is_for_all(name) && !PAGES.contains(&&**name),
        None => !file.contains('/'),
    };
    if is_needed { Caching::OnFirstVisit } else { Caching::OnDemand }
}

/// The URL of a file: `raft/index.html` is requested as `raft/`.
fn address(file: &str) -> &str {
    let folder = file.strip_suffix("index.html");
    folder.filter(|folder| !folder.is_empty()).unwrap_or(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_first_visit_keeps_only_what_any_lesson_needs() {
        let names = ["lab", "pages", "raft", "shared", "tools", "workshop"];
        let page = Page { files: names.map(|name| (name.into(), format!("{name}.wasm"))).into(), ..Page::default() };
        let check = |files: &str, when: Caching| {
            for file in files.split(' ') {
                assert_eq!(caching(file, &page), when, "{file}");
            }
        };
        check("index.html page_bg.wasm shared.wasm tools.wasm", Caching::OnFirstVisit);
        check("raft.wasm lab.wasm pages.wasm raft/index.html", Caching::OnDemand);
        check("text/raft.en.txt code/raft.txt", Caching::OnDemand);
        check("workshop.wasm workshop/start.js workshop/python-1.wasm zh-CN/workshop/index.html", Caching::OnDemand);
        check("pictures/raft.en.png oembed/raft.en.json _headers manual/teaching.html manual/theme.js", Caching::Never);
    }

    #[test]
    fn a_page_in_a_folder_is_kept_as_that_folder() {
        assert_eq!(["index.html", "raft/index.html"].map(address), ["index.html", "raft/"]);
    }
}
