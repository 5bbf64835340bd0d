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
    let (mut words, mut han) = (0, 0);
    let (mut in_tag, mut in_word) = (false, false);
    for letter in html.chars() {
        in_tag = letter == '<' || in_tag && letter != '>';
        let is_word = !in_tag && letter.is_ascii_alphanumeric();
        words += u32::from(is_word && !in_word);
        han += u32::from(('\u{4e00}'..='\u{9fff}').contains(&letter));
        in_word = is_word || in_word && letter == '\'';
    }
    (f64::from(words) + f64::from(han) / 1.5) * 250.0
}

/// Prose on the page: HTML from the lesson's own prose.
pub fn prose_text(html: impl Into<AttrValue>) -> Html {
    html! { <div class="prose">{ fragment(html.into()) }</div> }
}

/// Keeps a link to *Design a system* in the course, or the levels that are won there would not count.
fn in_course(html: AttrValue) -> AttrValue {
    let linked = html.split_once("\"#/design\"").and_then(|(before, after)| {
        // A browser escapes the quotes in an address.
        let course = super::enrolment::course().filter(|course| !course.contains('"'))?;
        Some([before, "\"#/design?course=", &course, "\"", after].concat())
    });
    linked.map_or(html, AttrValue::from)
}

/// Prose as nodes. Yew removes those by going from sibling to sibling, which fails once a browser has translated the text
/// between them. So a part of a paragraph gets an element of its own.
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

/// The first sentence of a text in HTML that begins with a paragraph. What it leaves open, the browser closes.
pub fn first_sentence(html: &'static str) -> &'static str {
    let html = html.trim_start().trim_start_matches("<p>");
    let html = html.split("</p>").next().unwrap_or_default();
    let mut in_tag = false;
    let mut ended = false;
    for (at, letter) in html.char_indices() {
        // A full stop within a number or a name ends nothing.
        if ended && !in_tag && letter.is_whitespace() {
            return &html[..at];
        }
        in_tag = letter == '<' || in_tag && letter != '>';
        if matches!(letter, '。' | '！' | '？') {
            return &html[..at + letter.len_utf8()];
        }
        if !in_tag && letter != '>' {
            ended = matches!(letter, '.' | '!' | '?');
        }
    }
    html
}
