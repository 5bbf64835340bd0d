//! Prerendered pages that are readable before the wasm loads: the home page, the first challenge and the lessons,
//! each in both languages.
//!
//! A browser opens the built site and captures the initial view of each URL (`pages.mjs`). This module turns each
//! capture into a page with metadata for search engines and chat apps. The app replaces it once loaded. Without
//! JavaScript, the lesson's prose is still readable there.
//!
//! A second renderer, on this side, could disagree with the page's own, whose components need a DOM.

use html_escape::encode_double_quoted_attribute as escaped;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use crate::chunks::io_error;
use crate::links::{LANGS, Links, ROOT, path};
use crate::plan::WORKSHOP;
use crate::policy::Inline;
use crate::run;
use crate::scripts;
use crate::setup::browser;
use crate::site::{FILES, HOME_LESSON, slim};
use crate::styles;
use crate::tree::Tree;

/// The loading message in `index.html`, which these pages replace.
const BOOT: (&str, &str) = ("<main class=\"boot\" id=\"boot\">", "</main>");
/// The home page, among the names of lessons.
pub const HOME: &str = "home";
/// The page of the first challenge, among the names of lessons. It is that challenge's route too.
const FIRST_CHALLENGE: &str = "challenges/retry/charged-twice";
/// The folder for the pages' preview images.
pub const PICTURES: &str = "pictures";
/// The folder for the oEmbed responses requested by pages that embed a lesson.
pub const OEMBED: &str = "oembed";
/// The page for an address that the site lacks. Without one, some hosts answer with the home page.
pub const NOT_FOUND: &str = "404.html";
/// The number of header lines that `pages.mjs` writes before the body.
const LINES: usize = 4;

/// The initial view of a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The lesson, [`HOME`] or [`FIRST_CHALLENGE`].
    pub name: String,
    /// The tag of the language.
    pub lang: String,
    /// The title of the document.
    pub title: String,
    /// The name of the page's subject.
    pub heading: String,
    /// A one-sentence description of the page.
    pub description: String,
    /// How many minutes it takes; empty unless it is a lesson.
    pub minutes: String,
    /// The body.
    pub body: String,
}

impl Snapshot {
    /// Parses the output of `pages.mjs`.
    fn parse(name: &str, lang: &str, file: &str) -> Option<Self> {
        let mut parts = file.splitn(LINES + 1, '\n');
        let mut next = || parts.next().map(str::to_owned);
        Some(Self {
            name: name.to_owned(),
            lang: lang.to_owned(),
            title: next()?,
            heading: next()?,
            description: next()?,
            minutes: next()?,
            body: next()?,
        })
    }

    /// The lesson, if this is a lesson's page.
    pub fn lesson(&self) -> Option<&str> {
        (![HOME, FIRST_CHALLENGE].contains(&&*self.name)).then_some(&self.name)
    }
}

/// Writes the pages into `dist`. `html` is the page that they are made of, with [`ROOT`] where an address of the site
/// begins. `workshop_files` lists the files that the workshop's pages ask for at once.
pub fn write(
    tree: &Tree,
    dist: &Path,
    links: &Links,
    html: &str,
    lessons: &[String],
    workshop_files: &str,
) -> Result<(), String> {
    let app = html.replace(ROOT, &links.root(0));
    write_file(&dist.join("index.html"), &app)?;
    let captures = tree.path("target/xtask/pages");
    run::announce("The pages", "a browser keeps what each address shows first, so that it can be read at once");
    let mut node = browser::node(tree);
    node.arg(tree.path("xtask/pages.mjs")).arg(dist).arg(&captures).arg(FIRST_CHALLENGE).args(lessons);
    run::stream(&mut node)?;
    let names = Vec::from_iter([HOME, FIRST_CHALLENGE].into_iter().chain(lessons.iter().map(String::as_str)));
    let mut inline = Inline::default();
    for lang in LANGS {
        let workshop_html = inline.seal(&workshop(html, lang, workshop_files, links)?)?;
        write_file(&dist.join(path(WORKSHOP, lang)).join("index.html"), &workshop_html)?;
        for &name in &names {
            let file = captures.join(format!("{name}.{lang}.html"));
            let snapshot = fs::read_to_string(&file).map_err(|error| io_error(&file, &error))?;
            let mut snapshot = Snapshot::parse(name, lang, &snapshot)
                .ok_or_else(|| format!("{} is not what pages.mjs writes", file.display()))?;
            match name {
                HOME => snapshot.body.insert_str(0, &own_code(tree, &["tiles", "home"])?),
                FIRST_CHALLENGE => snapshot.body.insert_str(0, &own_code(tree, &["challenges"])?),
                _ => {}
            }
            let text = snapshot.lesson().map(|lesson| text(dist, lesson, lang));
            let page = page(html, &snapshot, &text.transpose()?.unwrap_or_default(), links)?;
            write_file(&dist.join(path(name, lang)).join("index.html"), &inline.seal(&page)?)?;
            if let (Some(_), Some(oembed)) = (snapshot.lesson(), links.oembed(&snapshot)) {
                write_file(&dist.join(format!("{OEMBED}/{name}.{lang}.json")), &oembed)?;
            }
        }
    }
    write_file(&dist.join(NOT_FOUND), &inline.seal(&not_found(links))?)?;
    for (file, text) in inline.files() {
        write_file(&dist.join(file), &text)?;
    }
    match links.sitemap(&names) {
        Some(sitemap) => write_file(&dist.join("sitemap.xml"), &sitemap),
        None => Ok(()),
    }
}

/// What a page that answers early presses has inline: the style sheets that its chunk would bring, and `early.js`.
fn own_code(tree: &Tree, sheets: &[&str]) -> Result<String, String> {
    let sheets = sheets.iter().chain(&["early"]).map(|name| tree.read(&format!("static/{name}.css")));
    let style = styles::short(tree, &sheets.collect::<Result<String, _>>()?)?;
    scripts::minify_inline(tree, &format!("<style>{style}</style><script>{}</script>", tree.read("xtask/early.js")?))
}

/// The 404 page. Hosts serve it for any path, so it loads no other file and has no relative link.
fn not_found(links: &Links) -> String {
    let root = escaped(match links {
        Links::Path(root) | Links::Absolute(root) => root.as_str(),
        Links::Relative => "/",
    });
    format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width\"><meta name=\"color-scheme\" content=\"light dark\">\n\
         <title>Netsplit</title><main>\n<h1>There is no page at this address.</h1><p><a href=\"{root}\">All lessons</a></p>\n\
         <p lang=\"zh-CN\">这个地址没有页面。<a href=\"{root}\">各课一览</a></p>\n</main></html>\n"
    )
}

/// The part of a lesson's prose that the page loads first.
fn text(dist: &Path, lesson: &str, lang: &str) -> Result<String, String> {
    let file = dist.join(format!("text/{lesson}.{lang}.txt"));
    fs::read_to_string(&file).map_err(|error| io_error(&file, &error))
}

fn write_file(path: &Path, text: &str) -> Result<(), String> {
    let at = |error: std::io::Error| io_error(path, &error);
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(at)?;
    }
    fs::write(path, text).map_err(at)
}

/// One page: `html` with its metadata, its initial view and the lesson's prose.
fn page(html: &str, snapshot: &Snapshot, text: &str, links: &Links) -> Result<String, String> {
    let boot = between(html, BOOT)?;
    let head = format!("{}{}</head>", links.head(snapshot), render_blocker(snapshot));
    let page = html.replacen(boot, &body(snapshot, text, boot), 1).replacen("</head>", &head, 1);
    let page = match snapshot.lesson() {
        Some(lesson) => with_own_files(&page, lesson)?,
        None if snapshot.name == FIRST_CHALLENGE => with_own_files(&page, HOME_LESSON)?,
        None => page,
    };
    let words = (&*snapshot.title, &*snapshot.description);
    with_metadata(&page, &snapshot.name, &snapshot.lang, words, links)
}

/// A page of the workshop. It only starts the app, since there is nothing to read before that runs.
fn workshop(html: &str, lang: &str, files: &str, links: &Links) -> Result<String, String> {
    let words = match lang {
        "en" => {
            ("Workshop · Netsplit", "Write a node in Python, break it, and watch the shortest run in which it fails.")
        }
        _ => ("编程工坊 · Netsplit", "用 Python 编写节点，给它制造故障，再观看让它出错的最短运行过程。"),
    };
    let own = format!("{FILES}{files}</script>");
    let page = html.replacen(between(html, (FILES, "</script>"))?, &own, 1);
    with_metadata(&page, WORKSHOP, lang, words, links)
}

/// Fills in the language, title, description and root URL for the page `name`.
fn with_metadata(
    html: &str,
    name: &str,
    lang: &str,
    (title, description): (&str, &str),
    links: &Links,
) -> Result<String, String> {
    let depth = path(name, lang).matches('/').count();
    let own = match (name, lang) {
        // The home page with no explicit language uses the reader's language.
        (HOME, "en") => String::new(),
        (HOME, _) => " data-page=\"#/\"".to_owned(),
        (FIRST_CHALLENGE, _) => format!(" data-page=\"#/{name}\""),
        _ => format!(" data-page=\"#/lesson/{name}\""),
    };
    let html_tag = format!("<html lang=\"{lang}\" data-root=\"{ROOT}\"{own}>");
    let title = format!("<title>{}</title>", escaped(title));
    let description = format!("<meta name=\"description\" content=\"{}\">", escaped(description));
    let page = html
        .replacen("<html lang=\"en\">", &html_tag, 1)
        .replacen(between(html, ("<title>", "</title>"))?, &title, 1)
        .replacen(between(html, ("<meta name=\"description\"", ">"))?, &description, 1)
        .replacen(FILES, &(slim(START) + FILES), 1);
    Ok(page.replace(ROOT, &links.root(depth)))
}

/// A lesson's page preloads that lesson's files and need not list those of other lessons.
fn with_own_files(page: &str, lesson: &str) -> Result<String, String> {
    let all = between(page, (FILES, "</script>"))?;
    let own = format!("\"/{lesson}\":");
    let is_kept = |line: &&str| !line.starts_with("\"/") || line.starts_with(&own);
    let kept: String = all.split_inclusive('\n').filter(is_kept).collect();
    Ok(page.replacen(all, &kept, 1))
}

/// A tag that delays the first paint until the page's opening text is parsed, so that it appears with the stage.
fn render_blocker(snapshot: &Snapshot) -> String {
    let words = match snapshot.lesson() {
        Some(_) => "panel-story",
        None if snapshot.name == HOME => "promise",
        None => "harm",
    };
    format!("<link rel=\"expect\" href=\"#{words}\" blocking=\"render\">\n")
}

/// Runs before the first paint: hides this page if the URL points elsewhere, and gives readers of Chinese the Chinese
/// home page.
const START: &str = r##"<script>
(() => {
  const page = document.documentElement;
  page.dataset.root = new URL(page.dataset.root, location.href).href;
  if (location.hash.length > 1) return page.classList.add("elsewhere");
  if (page.dataset.page) return;
  let lang = null;
  try { lang = localStorage.getItem("netsplit.lang"); } catch { }
  lang ??= navigator.languages.find((tag) => /^(en|zh)/i.test(tag));
  globalThis.isLeaving = /^zh/i.test(lang) && location.protocol !== "file:";
  if (isLeaving) location.replace(`${page.dataset.root}zh-CN/`);
})();
</script>
"##;

/// The part of a text from one mark to another, with both.
fn between<'a>(text: &'a str, (from, to): (&str, &str)) -> Result<&'a str, String> {
    let part = || {
        let start = text.find(from)?;
        let end = text[start..].find(to)? + start + to.len();
        Some(&text[start..end])
    };
    part().ok_or_else(|| format!("index.html has no {from}...{to}"))
}

/// The page's content until the app loads.
fn body(snapshot: &Snapshot, text: &str, boot: &str) -> String {
    let noscript = between(boot, ("<noscript>", "</noscript>")).unwrap_or_default();
    let waiting = boot.replace(noscript, "").replace(BOOT.0, "<div class=\"boot\">").replace(BOOT.1, "</div>");
    let mut out = format!("<div id=\"boot\">\n{waiting}\n{noscript}\n<div class=\"before\">");
    out += &with_static_links(&snapshot.body, &snapshot.lang);
    if !text.is_empty() {
        out += &story_html(text, &snapshot.lang);
        // Embeds the prose, which saves the app a request. HTML forbids U+001F, so its visible symbol replaces it.
        let _ = write!(
            out,
            "<script type=\"text/plain\" id=\"text\" data-text=\"{} {}\">{}</script>",
            snapshot.name,
            snapshot.lang,
            text.replace('\u{1f}', "\u{241f}")
        );
    }
    out + "</div></div>"
}

/// The body, with links that work before the app has loaded.
fn with_static_links(body: &str, lang: &str) -> String {
    let home = path(HOME, lang);
    let mut out = String::new();
    let mut rest = body;
    while let Some(at) = rest.find("href=\"#/") {
        let (before, link) = rest.split_at(at);
        let link = &link["href=\"#/".len()..];
        let end = link.find('"').unwrap_or(link.len());
        let target = &link[..end];
        out += before;
        out += &match target.strip_prefix("lesson/") {
            Some(id) if !id.contains('?') => format!("href=\"{ROOT}{}", path(id, lang)),
            _ if target == "challenges/next" => format!("href=\"{ROOT}{}", path(FIRST_CHALLENGE, lang)),
            _ if target.is_empty() => format!("href=\"{ROOT}{home}"),
            _ => format!("href=\"{ROOT}#/{target}"),
        };
        rest = &link[end..];
    }
    out + rest
}

/// The lesson's story as plain HTML. `text` holds an id, a title and a body for each section, separated by U+001F.
fn story_html(text: &str, lang: &str) -> String {
    let title = match lang {
        "en" => "The lesson to read",
        _ => "本课文字",
    };
    let parts: Vec<&str> = text.split('\u{1f}').collect();
    let mut out = format!("<section class=\"page reading\"><h2>{title}</h2>");
    for &[id, title, html] in parts.as_chunks().0 {
        let is_read = id == "hook" || id.starts_with("story.") || id.starts_with("end.");
        if is_read {
            let _ = write!(out, "<h3>{}</h3><div class=\"prose\">{html}</div>", escaped(title));
        }
    }
    out + "</section>"
}

#[cfg(test)]
mod tests {
    use super::*;

    const HTML: &str = "<!doctype html>\n<html lang=\"en\">\n<head>\n<title>Netsplit</title>\n\
        <meta name=\"description\" content=\"short\">\n<script src=\"@root/a.js\"></script>\n\
        <script type=\"application/json\" id=\"files\">{\n\"/paxos\":{},\n\"/raft\":{},\n\"all\":{}}</script>\n</head>\n<body>\n\
        <main class=\"boot\" id=\"boot\">\n<p>Loading</p>\n<noscript><p>No</p></noscript>\n</main>\n</body></html>";

    fn snapshot(name: &str, lang: &str) -> Snapshot {
        Snapshot {
            name: name.into(),
            lang: lang.into(),
            title: "Raft · Netsplit".into(),
            heading: "Raft \"<&\"".into(),
            description: "Elect a leader.".into(),
            minutes: "40".into(),
            body: "<a href=\"#/\">a</a><a href=\"#/lesson/paxos\">b</a><a href=\"#/tasks\">c</a>\
                <a href=\"#/lesson/raft?show=task.a\">d</a>"
                .into(),
        }
    }

    #[test]
    fn a_page_lies_in_its_folder_and_has_what_the_address_shows_first() {
        let text = "hook\u{1f}Hook\u{1f}<p>One</p>\u{1f}predict.a\u{1f}Ask\u{1f}<p>Two</p>\u{1f}";
        let page = page(HTML, &snapshot("raft", "zh-CN"), text, &Links::Relative).unwrap();
        let parts = [
            "<html lang=\"zh-CN\" data-root=\"../../\" data-page=\"#/lesson/raft\">",
            "<title>Raft · Netsplit</title>",
            "<meta name=\"description\" content=\"Elect a leader.\">",
            "<script src=\"../../a.js\">",
            "<div class=\"boot\">\n<p>Loading</p>",
            "<a href=\"../../zh-CN/\">a</a><a href=\"../../zh-CN/paxos/\">b</a><a href=\"../../#/tasks\">c</a>",
            "<a href=\"../../#/lesson/raft?show=task.a\">d</a>",
            "<h3>Hook</h3><div class=\"prose\"><p>One</p></div>",
            "data-text=\"raft zh-CN\">hook\u{241f}Hook\u{241f}<p>One</p>\u{241f}predict.a",
            "<link rel=\"canonical\" href=\"../../zh-CN/raft/\">",
        ];
        for part in parts {
            assert!(page.contains(part), "{part} is not in\n{page}");
        }
        assert!(page.contains(">{\n\"/raft\":{},\n\"all\":{}}"));
        assert_eq!(page.matches("id=\"boot\"").count(), 1);
        assert!(!page.contains("<h3>Ask"), "what is asked is not read ahead");
        assert!(!page.contains(ROOT), "{page}");
        assert!(!page.contains('\u{1f}'), "HTML has no control characters");
    }

    #[test]
    fn the_home_page_leads_to_the_page_of_the_first_challenge() {
        let home = Snapshot { body: "<a href=\"#/challenges/next\">".into(), ..snapshot(HOME, "zh-CN") };
        let home = page(HTML, &home, "", &Links::Relative).unwrap();
        assert!(home.contains("<a href=\"../zh-CN/challenges/retry/charged-twice/\">"), "{home}");
        let first = page(HTML, &snapshot(FIRST_CHALLENGE, "en"), "", &Links::Relative).unwrap();
        assert!(first.contains("data-root=\"../../../\" data-page=\"#/challenges/retry/charged-twice\""), "{first}");
        assert!(!first.contains("\"/raft\"") && !first.contains("timeRequired"), "{first}");
    }

    #[test]
    fn a_page_of_the_workshop_only_starts_the_app() {
        let page = workshop(HTML, "zh-CN", "{\"all\":{}}", &Links::Relative).unwrap();
        for part in [
            "<html lang=\"zh-CN\" data-root=\"../../\" data-page=\"#/lesson/workshop\">",
            "<title>编程工坊 · Netsplit</title>",
            "id=\"files\">{\"all\":{}}</script>",
            "<script src=\"../../a.js\">",
            "page.dataset.root = ",
            BOOT.0,
        ] {
            assert!(page.contains(part), "{part} is not in\n{page}");
        }
    }

    #[test]
    fn the_home_page_without_a_language_has_its_readers() {
        let page = |lang| page(HTML, &snapshot(HOME, lang), "", &Links::Path("/sub/".into())).unwrap();
        assert!(page("en").contains("<html lang=\"en\" data-root=\"/sub/\">"));
        assert!(page("zh-CN").contains("<html lang=\"zh-CN\" data-root=\"/sub/\" data-page=\"#/\">"));
    }

    #[test]
    fn the_page_for_a_missing_address_leads_to_the_site() {
        let site = "https://a.example/b/";
        for (public_url, root) in [(None, "/"), (Some("/sub"), "/sub/"), (Some(site), site)] {
            let page = not_found(&Links::parse(public_url));
            assert_eq!(page.matches(&format!("href=\"{root}\"")).count(), 2, "{page}");
        }
    }

    #[test]
    fn a_page_without_its_marks_is_refused() {
        for mark in ["<title>", "<meta name=\"description\"", FILES, "<main class=\"boot\""] {
            let html = HTML.replace(mark, "<p");
            assert!(page(&html, &snapshot("raft", "en"), "", &Links::Relative).is_err(), "{mark}");
        }
    }

    #[test]
    fn what_the_browser_kept_is_read_line_by_line() {
        let read = Snapshot::parse("raft", "en", "a\nb\nc\n12\n<p>\nd").unwrap();
        assert_eq!((&*read.title, &*read.minutes, &*read.body), ("a", "12", "<p>\nd"));
        assert_eq!(Snapshot::parse("raft", "en", "a\nb"), None);
    }
}
