//! The pictures of tiles follow the reader's language and theme.

use super::Breach;

const COLOUR: &str = "a picture takes its colours from static/tokens.css, or it stays light in the dark theme";
const STYLE: &str = "the site's content security policy refuses style attributes and elements";
const LANGUAGES: &str = "the page drops the lines of the other language, so each word has a line with lang=\"en\" and \
    one with lang=\"zh-CN\"";

/// Whether the page inlines this file.
pub fn is_picture(path: &str) -> bool {
    path.ends_with("/tile.svg") || path.starts_with("static/pictures/")
}

pub fn breaches(path: &str, text: &str) -> Vec<Breach> {
    let breach = |line: usize, found: &str, rule| Breach { path: path.to_owned(), line, found: found.to_owned(), rule };
    let mut all = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let is_literal = |rest: &str| !rest.starts_with("var(--") && !rest.starts_with("none");
        let has_literal = ["fill=\"", "stroke=\""].iter().any(|name| line.split(name).skip(1).any(is_literal));
        let is_alone = line.starts_with("<text") && line.ends_with("</text>") && line.matches("lang=").count() == 1;
        let rules =
            [(has_literal, COLOUR), (line.contains("style"), STYLE), (line.contains("lang=") && !is_alone, LANGUAGES)];
        all.extend(rules.into_iter().filter(|it| it.0).map(|(_, rule)| breach(number, line, rule)));
    }
    if text.contains("lang=\"en\"") != text.contains("lang=\"zh-CN\"") {
        all.push(breach(1, "words in one language alone", LANGUAGES));
    }
    all
}

#[test]
fn each_rule_catches_its_case() {
    let (en, zh) = ("<text lang=\"en\">paid</text>", "<text lang=\"zh-CN\">已付</text>");
    for (text, expect) in [
        (format!("<rect fill=\"var(--bad)\" stroke=\"none\"/>\n{en}\n{zh}"), vec![]),
        ("<rect fill=\"#fff\"/>".to_owned(), vec![COLOUR]),
        ("<rect style=\"opacity: 0\"/>".to_owned(), vec![STYLE]),
        (format!("{en}{zh}"), vec![LANGUAGES]),
        (en.to_owned(), vec![LANGUAGES]),
    ] {
        assert_eq!(Vec::from_iter(breaches("tile.svg", &text).iter().map(|it| it.rule)), expect, "{text}");
    }
}
