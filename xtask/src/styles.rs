//! Minifies the site's style sheets and inlines them in the page. A separate sheet would cost a round trip, during
//! which the browser shows no text and runs no script.

use std::fs;
use std::path::Path;

use crate::chunks::io_error;

const LINK: &str = "<link rel=\"stylesheet\" href=\"";

/// Puts the style sheets that the page names into the page, where the first was named, and removes their files.
pub fn join(html: &str, dist: &Path) -> Result<String, String> {
    let mut sheet = String::new();
    let mut page = String::new();
    let mut rest = html;
    let mut first_link_at = None;
    while let Some(from) = rest.find(LINK) {
        let (before, link) = rest.split_at(from);
        let end = link.find('>').ok_or("a link to a style sheet does not end")? + 1;
        let address = link[LINK.len()..].split('"').next().unwrap_or_default();
        let name = address.rsplit('/').next().unwrap_or_default();
        let path = dist.join(name);
        let text = fs::read_to_string(&path).map_err(|error| io_error(&path, &error))?;
        sheet += &short(&text);
        fs::remove_file(&path).map_err(|error| io_error(&path, &error))?;
        page += before;
        first_link_at.get_or_insert(page.len());
        rest = &link[end..];
    }
    page += rest;
    let at = first_link_at.ok_or("the page names no style sheet")?;
    page.insert_str(at, &format!("<style>{sheet}</style>"));
    Ok(page)
}

/// A style sheet without its comments, and without space that separates nothing. Text within
/// quotes stays as it is.
pub fn short(css: &str) -> String {
    let mut out = String::new();
    let mut rest = css;
    while let Some(next) = rest.chars().next() {
        if let Some(comment) = rest.strip_prefix("/*") {
            rest = comment.split_once("*/").map_or("", |(_, after)| after);
        } else if next == '"' || next == '\'' {
            let end = rest[1..].find(next).map_or(rest.len(), |end| end + 2);
            out += &rest[..end];
            rest = &rest[end..];
        } else if next.is_whitespace() {
            rest = rest.trim_start();
            let before = out.chars().next_back();
            let is_separator = |at: Option<char>| at.is_none_or(|at| matches!(at, '{' | '}' | ';' | ','));
            if !is_separator(before) && !is_separator(rest.chars().next()) {
                out.push(' ');
            }
        } else {
            if next == '}' && out.ends_with(';') {
                out.pop();
            }
            out.push(next);
            rest = &rest[next.len_utf8()..];
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_means_something_stays() {
        let check = |css: &str, expect: &str| assert_eq!(short(css), expect);
        check("a , b {\n  color: red;\n}\n", "a,b{color: red}");
        check("a b > c { width: calc(1px + 2px); }", "a b > c{width: calc(1px + 2px)}");
        check("/* x */ a::after { content: \" ;  } \"; }", "a::after{content: \" ;  } \"}");
        check("@media (width < 9px) and (hover) { a { b: c } }", "@media (width < 9px) and (hover){a{b: c}}");
        check("a:not(.b) :hover { c: d; }", "a:not(.b) :hover{c: d}");
        check("a { b: c } /* open", "a{b: c}");
    }

    #[test]
    fn the_page_has_the_sheets_where_the_first_was_named() {
        let dist = std::env::temp_dir().join(format!("netsplit-styles-{}", std::process::id()));
        fs::create_dir_all(&dist).unwrap();
        fs::write(dist.join("a-1.css"), "a { b: c }\n").unwrap();
        fs::write(dist.join("b-2.css"), "d { e: f }\n").unwrap();
        let link = |name: &str| format!("{LINK}/sub/{name}\" integrity=\"x\"/>");
        let html = format!("<head>{}\n{}<p>", link("a-1.css"), link("b-2.css"));
        let page = join(&html, &dist).unwrap();
        let left = fs::read_dir(&dist).unwrap().count();
        fs::remove_dir_all(&dist).unwrap();
        assert_eq!((left, page.matches("stylesheet").count()), (0, 0), "{page}");
        let begins = "<head><style>a{b: c}d{e: f}</style>";
        assert!(page.starts_with(begins), "{page}");
        assert!(page.ends_with("<p>"), "{page}");
    }
}
