use super::markdown::{events, headings, render};
use super::*;
use pulldown_cmark::{Event, Tag};

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
}

/// The file and the fragment that a relative link on a page leads to.
fn resolve<'a>(page: &str, link: &'a str) -> (String, &'a str) {
    let (path, fragment) = link.split_once('#').unwrap_or((link, ""));
    let mut parts = Vec::from_iter(page.split('/'));
    if !path.is_empty() {
        parts.pop();
        for part in path.split('/') {
            if part == ".." && !parts.is_empty() { _ = parts.pop() } else { parts.push(part) }
        }
    }
    (parts.join("/"), fragment)
}

fn broken_links(files: &BTreeMap<String, Vec<u8>>) -> Vec<String> {
    let mut broken = Vec::new();
    for (page, html) in files.iter().filter(|(path, _)| path.ends_with(".html")) {
        let html = str::from_utf8(html).unwrap();
        let links = [" href=\"", " src=\""].into_iter().flat_map(|attribute| html.split(attribute).skip(1));
        for link in links.filter_map(|rest| rest.split('"').next()).filter(|link| !link.contains(':')) {
            let (target, fragment) = resolve(page, link);
            let id = format!(" id=\"{}\"", percent_encoding::percent_decode_str(fragment).decode_utf8_lossy());
            let exists =
                files.get(&target).is_some_and(|it| fragment.is_empty() || String::from_utf8_lossy(it).contains(&id));
            if !exists && !["../", "../favicon.svg"].contains(&&*target) {
                broken.push(format!("{page}: {link}"));
            }
        }
    }
    broken
}

#[test]
fn every_link_and_picture_of_the_manual_leads_somewhere() {
    let mut files = files(root()).unwrap();
    assert!(files.contains_key("zh-CN/grading.html") && files.contains_key("reference/lin.html"));
    assert_eq!(broken_links(&files), [""; 0]);
    files.insert("a/b.html".into(), br#"<a href="../grading.html#zebra"><img src="c.png">"#.into());
    assert_eq!(broken_links(&files), ["a/b.html: ../grading.html#zebra", "a/b.html: c.png"]);
}

#[test]
fn every_link_of_the_markdown_leads_somewhere_in_the_repository() {
    let mut pages = files_below(&root().join("docs"), "docs/").unwrap();
    pages.extend(["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md"].map(String::from));
    let text = |path: &str| fs::read_to_string(root().join(path)).unwrap_or_default();
    let mut broken = Vec::new();
    for page in pages.iter().filter(|path| path.ends_with(".md")) {
        for event in events(&text(page)) {
            let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event else { continue };
            let (target, fragment) = resolve(page, &dest_url);
            let has_section = fragment.is_empty() || headings(&text(&target)).iter().any(|it| it.id == fragment);
            if !(dest_url.contains(':') || root().join(&target).exists() && has_section) {
                broken.push(format!("{page}: {dest_url}"));
            }
        }
    }
    assert_eq!(broken, [""; 0]);
}

#[test]
fn links_lead_to_pages_and_those_to_the_source_become_text() {
    let html = render("# T\n[a](../b.md#c) [d](../../src/e.rs) [f](https://example.org/g.md)", 1, None).unwrap().html;
    assert!(html.contains(r#"<a href="../b.html#c">a</a> d <a href="https://example.org/g.md">f</a>"#), "{html}");
}

#[test]
fn a_translation_has_the_english_ids_too_and_must_match_its_headings() {
    let english = Some("# T\n## Whose `work` is it?");
    let html = render("# 题\n## 是谁的？", 1, english).unwrap().html;
    assert!(html.contains(r#"<h2 id="是谁的"><span id="whose-work-is-it"></span>"#), "{html}");
    assert!(render("# 题", 1, english).is_err());
    assert!(render("No title", 0, None).is_err());
}

#[test]
fn a_picture_is_a_link_a_flag_stays_whole_and_a_title_alone_makes_no_contents() {
    let html = |markdown| page("a", &render(markdown, 0, None).unwrap());
    let short = html("# T\n![b](c.png) `--max <n>`");
    assert!(short.contains(r#"<a href="c.png"><img src="c.png" alt="b" /></a>"#), "{short}");
    assert!(short.contains(r#"<code><span class="flag">--max</span> &lt;n&gt;</code>"#), "{short}");
    assert_eq!([short, html("# T\n## U")].map(|page| page.contains("On this page")), [false, true]);
}
