//! Renders `docs/` as the site's manual: plain pages that need no WebAssembly.
//!
//! `docs/a/b.md` becomes `manual/a/b.html`, so relative links keep working. A guide's translation has the same name in
//! `docs/zh-CN/`, and the same headings in the same order.

mod markdown;
#[cfg(test)]
mod tests;

use html_escape::encode_text;
use markdown::{Document, Heading};
use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs};

const CHINESE: &str = "zh-CN/";
/// The translated guides, with their labels in the top bar in English and Chinese.
const GUIDES: [(&str, [&str; 2]); 6] = [
    ("learning", ["Learning", "学习"]),
    ("teaching", ["Teaching", "教学"]),
    ("grading", ["Grading", "批改"]),
    ("python", ["Python", "Python"]),
    ("hosting", ["Hosting", "发布"]),
    ("accessibility", ["Accessibility", "无障碍"]),
];
/// The content security policy of the site's other pages, without their inline code.
const POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; base-uri 'none'";
const STYLES: [&str; 2] = ["static/tokens.css", "static/manual/manual.css"];

fn read(path: &Path) -> Result<Vec<u8>, String> {
    fs::read(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// The paths of the files in a folder and below, each after `prefix`.
fn files_below(folder: &Path, prefix: &str) -> Result<Vec<String>, String> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?.flatten() {
        let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
        files.extend(if entry.path().is_dir() { files_below(&entry.path(), &(path + "/"))? } else { vec![path] });
    }
    Ok(files)
}

/// The manual's files by their paths, given the root of the checkout.
pub fn files(root: &Path) -> Result<BTreeMap<String, Vec<u8>>, String> {
    let docs = root.join("docs");
    let text = |path: &str| read(&docs.join(path)).map(String::from_utf8_lossy_owned);
    let mut files = BTreeMap::new();
    for path in files_below(&docs, "")? {
        if let Some(name) = path.strip_suffix(".md") {
            let english = path.strip_prefix(CHINESE).map(text).transpose()?;
            let document = markdown::render(&text(&path)?, name.matches('/').count(), english.as_deref());
            let document = document.map_err(|why| format!("docs/{path}: {why}"))?;
            files.insert(format!("{name}.html"), page(name, &document).into_bytes());
        } else if path.starts_with("screenshots/") {
            files.insert(path.clone(), read(&docs.join(path))?);
        }
    }
    let styles: Result<Vec<_>, _> = STYLES.iter().map(|path| read(&root.join(path))).collect();
    files.insert("manual.css".into(), styles?.concat());
    files.insert("theme.js".into(), read(&root.join("static/manual/theme.js"))?);
    Ok(files)
}

/// A whole page. Its `name` is its path without the ending.
fn page(name: &str, Document { headings, html }: &Document) -> String {
    let up = "../".repeat(name.matches('/').count());
    let (lang, contents_label) =
        if name.starts_with(CHINESE) { ("zh-CN", "本页内容") } else { ("en", "On this page") };
    let title = encode_text(&headings[0].text);
    let bar = top_bar(name, &up);
    let item = |Heading { level, id, text }: &Heading| {
        format!(r##"<li class="level-{level}"><a href="#{id}">{}</a></li>"##, encode_text(text))
    };
    let items: String = headings.iter().filter(|heading| heading.level <= 3).map(item).collect();
    let contents = if headings.len() > 1 {
        format!(r#"<nav class="contents" aria-label="{contents_label}"><ul>{items}</ul></nav>"#)
    } else {
        String::new()
    };
    format!(
        r#"<!doctype html>
<html lang="{lang}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Netsplit</title>
<link rel="icon" type="image/svg+xml" href="{up}../favicon.svg">
<link rel="stylesheet" href="{up}manual.css">
<script src="{up}theme.js"></script>
</head>
<body>
<header>{bar}</header>
{contents}
<main>
{html}</main>
</body>
</html>
"#
    )
}

/// Links to the site, to the guides, and to this guide in the other language. `up` leads to the manual's folder.
fn top_bar(name: &str, up: &str) -> String {
    let is_chinese = name.starts_with(CHINESE);
    let own = name.trim_start_matches(CHINESE);
    let (folder, label) = if is_chinese { (CHINESE, "使用手册") } else { ("", "Manual") };
    let mut links = format!(r#"<a class="home" href="{up}../"><img src="{up}../favicon.svg" alt="">Netsplit</a>"#);
    for (guide, labels) in GUIDES {
        let current = if guide == own { r#" aria-current="page""# } else { "" };
        links += &format!(r#"<a href="{up}{folder}{guide}.html"{current}>{}</a>"#, labels[usize::from(is_chinese)]);
    }
    // Only a build in GitHub's workflow knows the repository whose releases have the ZIP and the executable.
    if let (Ok(server), Ok(repository)) = (env::var("GITHUB_SERVER_URL"), env::var("GITHUB_REPOSITORY")) {
        let label = if is_chinese { "下载" } else { "Downloads" };
        links += &format!(r#"<a href="{server}/{repository}/releases">{label}</a>"#);
    }
    if GUIDES.iter().any(|(guide, _)| *guide == own) {
        let (folder, lang, label) = if is_chinese { ("", "en", "English") } else { (CHINESE, "zh-CN", "中文") };
        links += &format!(r#"<a href="{up}{folder}{own}.html" lang="{lang}" hreflang="{lang}">{label}</a>"#);
    }
    format!(r#"<nav aria-label="{label}">{links}</nav>"#)
}
