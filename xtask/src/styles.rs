//! Minifies the site's style sheets and inlines them in the page. A separate sheet would cost a round trip, during
//! which the browser shows no text and runs no script.

use std::fs;
use std::path::Path;

use crate::chunks::io_error;
use crate::run;
use crate::tree::Tree;

const LINK: &str = "<link rel=\"stylesheet\" href=\"";

/// Puts the style sheets that the page names into the page, where the first was named, and removes their files.
pub fn join(html: &str, dist: &Path, shorten: impl Fn(&str) -> Result<String, String>) -> Result<String, String> {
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
        sheet += &text;
        fs::remove_file(&path).map_err(|error| io_error(&path, &error))?;
        page += before;
        first_link_at.get_or_insert(page.len());
        rest = &link[end..];
    }
    page += rest;
    let at = first_link_at.ok_or("the page names no style sheet")?;
    page.insert_str(at, &format!("<style>{}</style>", shorten(&sheet)?));
    Ok(page)
}

/// A style sheet without its comments, and without space that separates nothing.
pub fn short(tree: &Tree, css: &str) -> Result<String, String> {
    const MINIFY: &str = "process.stdout.write(require('esbuild').transformSync(fs.readFileSync(process.argv[1], 'utf8'), \
        { loader: 'css', charset: 'utf8', minifyWhitespace: true }).code.trimEnd())";
    let file = tree.compiled("inline.css");
    fs::write(&file, css).map_err(|error| io_error(&file, &error))?;
    run::ask(tree.command("node").args(["--eval", MINIFY]).arg(&file))
        .ok_or(format!("esbuild could not shorten {}", file.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_has_the_sheets_where_the_first_was_named() {
        let dist = std::env::temp_dir().join(format!("netsplit-styles-{}", std::process::id()));
        fs::create_dir_all(&dist).unwrap();
        fs::write(dist.join("a-1.css"), "a { b: c }\n").unwrap();
        fs::write(dist.join("b-2.css"), "d { e: f }\n").unwrap();
        let link = |name: &str| format!("{LINK}/sub/{name}\" integrity=\"x\"/>");
        let html = format!("<head>{}\n{}<p>", link("a-1.css"), link("b-2.css"));
        let page = join(&html, &dist, |css| Ok(css.replace([' ', '\n'], ""))).unwrap();
        let left = fs::read_dir(&dist).unwrap().count();
        fs::remove_dir_all(&dist).unwrap();
        assert_eq!((left, page.matches("stylesheet").count()), (0, 0), "{page}");
        let begins = "<head><style>a{b:c}d{e:f}</style>";
        assert!(page.starts_with(begins), "{page}");
        assert!(page.ends_with("<p>"), "{page}");
    }
}
