//! Builds the static site: the wasm and its chunks, the HTML pages with their styles, the lessons' texts, and the
//! service worker for offline use.

mod offline;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::chunks::{self, Page, io_error};
use crate::links::{Links, ROOT};
use crate::pages;
use crate::plan;
use crate::run;
use crate::scripts;
use crate::styles;
use crate::tree::Tree;
use crate::workshop;

pub use offline::is_fetched_ahead;

/// The lesson of the home page and of the first challenge; matches `FIRST` in `src/ui/pages/home.rs`.
pub const HOME_LESSON: &str = "retry";
/// The service worker.
pub const OFFLINE: &str = "offline.js";

/// Builds the site into `dist` and returns the parts that make up the page.
pub fn build(tree: &Tree, dist: &Path, public_url: Option<&str>) -> Result<Page, String> {
    if dist.exists() {
        fs::remove_dir_all(dist).map_err(|error| io_error(dist, &error))?;
    }
    fs::create_dir_all(dist).map_err(|error| io_error(dist, &error))?;
    let page = chunks::build(tree, dist)?;
    // The press writes a style sheet too.
    press(tree, dist)?;
    workshop::put(tree, dist)?;
    let (read, place) = (|source: &str| tree.read(source), |source: &str| placed(tree, dist, source));
    let html = expand_trunk_links(&tree.read("index.html")?, ROOT, &page, read, place)?;
    let html = scripts::minify_inline(tree, &styles::join(&html, dist, |css| styles::short(tree, css))?)?;
    let lessons: Vec<String> = plan::lessons(&page.chunks).iter().map(|lesson| lesson.replace('_', "-")).collect();
    let links = Links::parse(public_url);
    pages::write(tree, dist, &links, &html, &lessons, &workshop_preloads(&page))?;
    offline::write(tree, dist, &page)?;
    Ok(page)
}

/// Runs `press`, which renders the lessons' prose, their protocols' source and a style sheet into `site`.
pub fn press(tree: &Tree, site: &Path) -> Result<(), String> {
    let mut press = tree.command("cargo");
    press.args(["run", "--quiet", "--package", "netsplit-press"]);
    run::stream(press.env("TRUNK_STAGING_DIR", site))
}

/// Puts a file of the checkout into `dist`; gives its name there.
fn placed(tree: &Tree, dist: &Path, source: &str) -> Result<String, String> {
    let from = tree.path(source);
    let name = from.file_name().unwrap_or_default();
    fs::copy(&from, dist.join(name)).map_err(|error| io_error(&from, &error))?;
    Ok(name.to_string_lossy().into_owned())
}

/// Expands the `<link data-trunk …>` tags of `index.html`, as trunk would. `place` copies a file into the site and
/// returns its name there.
///
/// `read` loads an inline script at run time. With `include_str!`, editing the script would make cargo replace this
/// program while `serve` runs it, which Windows forbids.
fn expand_trunk_links(
    source: &str,
    public: &str,
    page: &Page,
    read: impl Fn(&str) -> Result<String, String>,
    mut place: impl FnMut(&str) -> Result<String, String>,
) -> Result<String, String> {
    let mut html = String::new();
    for line in source.lines() {
        let is_trunk_link = line.trim_start().starts_with("<link data-trunk ");
        if !is_trunk_link {
            html += &line.replace("rel=\"manifest\" href=\"", &format!("rel=\"manifest\" href=\"{public}"));
            html.push('\n');
            continue;
        }
        // The chunks that need these styles bring them along.
        if line.contains(" data-later") {
            continue;
        }
        let rel = attribute(line, "rel").unwrap_or_default();
        if rel == "rust" {
            html += &startup_html(public, page);
            continue;
        }
        let href = attribute(line, "href").ok_or_else(|| format!("no file is named in {line}"))?;
        if rel == "inline" && href.ends_with(".js") {
            html += &format!("<script>{}</script>\n", read(href)?);
            continue;
        }
        let name = place(href)?;
        html += &match (rel, attribute(line, "type")) {
            ("css", _) => format!("<link rel=\"stylesheet\" href=\"{public}{name}\">\n"),
            ("icon", Some(kind)) => {
                format!("<link rel=\"icon\" type=\"{kind}\" href=\"{public}{name}\">\n")
            }
            ("copy-file", _) => String::new(),
            _ => return Err(format!("what is this link for? {line}")),
        };
    }
    Ok(html)
}

/// The value of an attribute in a tag.
fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    Some(rest.split_once('"')?.0)
}

/// The page's start-up code. It requests the wasm and the chunks that the URL needs in parallel with the script,
/// which would otherwise request them one after another.
fn startup_html(public: &str, page: &Page) -> String {
    let files = |names: &[&str]| -> BTreeSet<&str> {
        let needs = names.iter().flat_map(|name| plan::needs(&page.chunks, name));
        let chunks = needs.filter(|chunk| *chunk != plan::SHARED).chain(names.iter().copied());
        chunks.filter_map(|chunk| page.file(chunk)).collect()
    };
    let line = |key: &str, files| preload_entry(page, key, files);
    let lesson = |name: &&str| line(&format!("/{}", name.replace('_', "-")), files(&[name]));
    let mut lines: Vec<String> = plan::lessons(&page.chunks).iter().map(lesson).collect();
    let (script, wasm) = (format!("{}.js", page.stem), format!("{}_bg.wasm", page.stem));
    let all = page.file(plan::SHARED).into_iter().chain([wasm.as_str()]);
    lines.extend([
        line("/", files(&[HOME_LESSON, plan::HOME])),
        line("actions", files(&[plan::ACTIONS])),
        line("challenges", files(&[plan::CHALLENGES])),
        // The pages of lessons leave out the keys that begin with a slash.
        line("/on-call", files(&[plan::ON_CALL])),
        line("/what-if/", files(&[plan::WHAT_IF])),
        line("links", files(&[plan::LINKS])),
        line("tools", files(&[plan::TOOLS])),
        line("panels", files(&[plan::PANELS])),
        line("all", all.collect()),
    ]);
    let script = format!("\"{public}{script}\" integrity=\"{}\"", page.hash(&script));
    format!(
        "<link rel=\"modulepreload\" href={script}>\n{FILES}{{\n{}}}</script>\n\
         <script>{}</script>\n<script type=\"module\" src={script}></script>\n",
        lines.join(",\n"),
        include_str!("../ahead.js")
    )
}

/// One JSON entry for the preloader, `ahead.js`: a route, and the files that it needs with their hashes.
fn preload_entry(page: &Page, key: &str, files: BTreeSet<&str>) -> String {
    let file = |file: &&str| format!("{file:?}:{:?}", page.hash(file));
    let files: Vec<String> = files.iter().map(file).collect();
    format!("{key:?}:{{{}}}", files.join(","))
}

/// The preload list of the workshop's pages. It uses the key "all", because `ahead.js` would take a route for a lesson
/// and request its text.
fn workshop_preloads(page: &Page) -> String {
    let wasm = format!("{}_bg.wasm", page.stem);
    let chunks = plan::needs(&page.chunks, plan::WORKSHOP).into_iter();
    let files = chunks.chain([plan::WORKSHOP, plan::ACTIONS]).filter_map(|chunk| page.file(chunk));
    format!("{{{}}}", preload_entry(page, "all", files.chain([&*wasm]).collect()))
}

/// The element that lists the files of each address for `ahead.js`, an address a line.
pub const FILES: &str = "<script type=\"application/json\" id=\"files\">";

/// Strips comments and indentation from a script that is inlined in every page.
pub fn slim(script: &str) -> String {
    let lines = script.lines().map(str::trim_start);
    let code = lines.filter(|line| !["//", "/*", "* ", "*/"].iter().any(|mark| line.starts_with(mark)));
    code.map(|line| format!("{line}\n")).collect()
}

/// Hard-links every file below `from` into `to`, or copies it where that fails.
pub fn link_all(from: &Path, to: &Path) -> Result<(), String> {
    for file in files_below(from, "")? {
        let (from, to) = (from.join(&file), to.join(&file));
        let linked = fs::create_dir_all(to.parent().unwrap_or(&to))
            .and_then(|()| fs::hard_link(&from, &to).or_else(|_| fs::copy(&from, &to).map(drop)));
        linked.map_err(|error| io_error(&to, &error))?;
    }
    Ok(())
}

/// The paths of the files in a folder and below, in order, relative to it.
pub fn files_below(folder: &Path, prefix: &str) -> Result<Vec<String>, String> {
    let entries = fs::read_dir(folder).map_err(|error| io_error(folder, &error))?;
    let mut names: Vec<String> =
        entries.filter_map(Result::ok).map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    let mut files = Vec::new();
    for name in names {
        let path = format!("{prefix}{name}");
        if folder.join(&name).is_dir() {
            files.extend(files_below(&folder.join(&name), &format!("{path}/"))?);
        } else {
            files.push(path);
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "<head>
<link data-trunk rel=\"css\" href=\"static/a.css\">
<link data-trunk rel=\"icon\" type=\"image/svg+xml\" href=\"static/i.svg\">
<link data-trunk rel=\"copy-file\" href=\"static/b.js\">
<link rel=\"manifest\" href=\"m\">
<link data-trunk rel=\"inline\" href=\"static/c.js\">
<link data-trunk rel=\"rust\" data-bin=\"x\">
</head>
";

    fn page() -> Page {
        let names = ["a_b", "a_b_lab", "base", "home", "lab", "shared", "workshop"];
        Page {
            stem: "netsplit-web-1".into(),
            files: names.map(|name| (name.to_owned(), format!("{name}.wasm"))).into(),
            chunks: names.map(|name| (name.to_owned(), vec![])).into(),
            hashes: [("netsplit-web-1.js".into(), "S".into()), ("a_b.wasm".into(), "A".into())].into(),
            has_small_std: true,
            has_warnings: false,
        }
    }

    fn read(source: &str) -> Result<String, String> {
        Ok(format!("run('{source}');"))
    }

    #[test]
    fn links_for_trunk_become_what_they_stand_for() {
        let mut placed = Vec::new();
        let html = expand_trunk_links(SOURCE, "/sub/", &page(), read, |source| {
            placed.push(source.to_owned());
            Ok(source.replace("static/", ""))
        })
        .unwrap();
        assert_eq!(placed, ["static/a.css", "static/i.svg", "static/b.js"]);
        let begins = "<head>\n<link rel=\"stylesheet\" href=\"/sub/a.css\">\n\
            <link rel=\"icon\" type=\"image/svg+xml\" href=\"/sub/i.svg\">\n\
            <link rel=\"manifest\" href=\"/sub/m\">\n<script>run('static/c.js');</script>\n\
            <link rel=\"modulepreload\" href=\"/sub/netsplit-web-1.js\" integrity=\"S\">\n";
        assert!(html.starts_with(begins), "{html}");
        assert!(!html.contains("data-trunk"), "{html}");
        for files in [
            r#""/a-b":{"a_b.wasm":"A"},"#,
            r#""/":{"base.wasm":"","home.wasm":""},"#,
            r#""all":{"netsplit-web-1_bg.wasm":"","shared.wasm":""}}</script>"#,
        ] {
            assert!(html.contains(files), "{html}");
        }
        assert!(html.ends_with("</script>\n</head>\n"), "{html}");
    }

    #[test]
    fn only_the_pages_of_the_workshop_name_its_chunk() {
        let all = r#"{"all":{"base.wasm":"","netsplit-web-1_bg.wasm":"","shared.wasm":"","workshop.wasm":""}}"#;
        assert_eq!(workshop_preloads(&page()), all);
        assert!(!startup_html("./", &page()).contains("workshop"));
    }

    #[test]
    fn a_link_that_nobody_knows_is_an_error() {
        let place = |source: &str| Ok(source.to_owned());
        let unknown = "<link data-trunk rel=\"sass\" href=\"a\">";
        assert!(expand_trunk_links(unknown, "./", &page(), read, place).is_err());
        let nameless = "<link data-trunk rel=\"css\">";
        assert!(expand_trunk_links(nameless, "./", &page(), read, place).is_err());
    }
}
