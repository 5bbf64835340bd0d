//! Puts a lesson's prose on the page.

pub use crate::ui::model::prose::Prose;
pub(in crate::ui) use crate::ui::model::prose::QuestionProse;
use yew::prelude::*;

impl Prose {
    /// The title of a section; its id where the prose lacks it.
    pub fn title(self, id: &str) -> AttrValue {
        match self.get(id) {
            Some((title, _)) => AttrValue::Static(title),
            None => id.to_owned().into(),
        }
    }
}

/// How long it takes to read a text in HTML, in milliseconds: four words a second. A Chinese word is
/// counted as one and a half characters.
pub fn reading_ms(html: &str) -> f64 {
    let (mut words, mut chinese_chars) = (0, 0);
    let (mut in_tag, mut in_word) = (false, false);
    for letter in html.chars() {
        in_tag = letter == '<' || in_tag && letter != '>';
        let is_word = !in_tag && letter.is_ascii_alphanumeric();
        words += u32::from(is_word && !in_word);
        chinese_chars += u32::from(('\u{4e00}'..='\u{9fff}').contains(&letter));
        in_word = is_word || in_word && letter == '\'';
    }
    (f64::from(words) + f64::from(chinese_chars) / 1.5) * 250.0
}

/// Prose on the page: HTML from the lesson's own prose.
pub fn prose_text(html: impl Into<AttrValue>) -> Html {
    html! { <div class="prose">{ fragment(html.into()) }</div> }
}

/// Adds the current course to a link to *Design a system*, so that levels won there count for the course.
fn in_course(html: AttrValue) -> AttrValue {
    let linked = html.split_once("\"#/design\"").and_then(|(before, after)| {
        // A browser escapes the quotes in an address.
        let course = super::enrolment::course().filter(|course| !course.contains('"'))?;
        Some([before, "\"#/design?course=", &course, "\"", after].concat())
    });
    linked.map_or(html, AttrValue::from)
}

/// Turns HTML into Yew nodes, wrapping inline content in a `div`. Yew removes nodes by walking from sibling to sibling,
/// which fails once the browser's translator has replaced bare text between them.
pub(in crate::ui) fn fragment(html: AttrValue) -> Html {
    let html = in_course(html);
    let is_block = ["<p", "<ol", "<ul", "<h", "<div", "<table", "<details", "<blockquote", "<figure"]
        .iter()
        .any(|tag| html.trim_start().starts_with(tag));
    Html::from_html_unchecked(match is_block || html.is_empty() {
        true => html,
        false => format!("<div>{html}</div>").into(),
    })
}

/// The first sentence of HTML that begins with a paragraph. It may have unclosed tags, which the browser closes.
pub fn first_sentence(html: &'static str) -> &'static str {
    let html = html.trim_start().trim_start_matches("<p>");
    let html = html.split("</p>").next().unwrap_or_default();
    let mut in_tag = false;
    let mut is_after_stop = false;
    for (at, letter) in html.char_indices() {
        // A full stop ends a sentence only before white space, so not in "0.5".
        if is_after_stop && !in_tag && letter.is_whitespace() {
            return &html[..at];
        }
        in_tag = letter == '<' || in_tag && letter != '>';
        if matches!(letter, '。' | '！' | '？') {
            return &html[..at + letter.len_utf8()];
        }
        if !in_tag && letter != '>' {
            is_after_stop = matches!(letter, '.' | '!' | '?');
        }
    }
    html
}
