//! Turns one Markdown file of the manual into HTML.

use html_escape::encode_text;
use pulldown_cmark::{Alignment, Event, Options, Parser, Tag, TagEnd, html};

pub struct Heading {
    pub level: usize,
    pub id: String,
    pub text: String,
}

pub struct Document {
    /// The first is the title.
    pub headings: Vec<Heading>,
    pub html: String,
}

pub fn events(markdown: &str) -> Parser<'_> {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
}

/// The headings, with the ids that GitHub gives them, so that one link works there and on the site.
pub fn headings(markdown: &str) -> Vec<Heading> {
    let mut all = Vec::<Heading>::new();
    let mut text = String::new();
    for event in events(markdown) {
        match event {
            Event::Start(Tag::Heading { .. }) => text.clear(),
            Event::Text(part) | Event::Code(part) => text += &part,
            Event::End(TagEnd::Heading(level)) => {
                let mut id = text.to_lowercase().replace(' ', "-");
                id.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
                let repeats = all.iter().filter(|earlier| earlier.text == text).count();
                let id = if repeats > 0 { format!("{id}-{repeats}") } else { id };
                all.push(Heading { level: level as usize, id, text: text.clone() });
            }
            _ => {}
        }
    }
    all
}

fn inline_code(code: &str) -> String {
    let word = |word: &str| {
        let text = encode_text(word);
        if word.starts_with("--") { format!(r#"<span class="flag">{text}</span>"#) } else { text.into_owned() }
    };
    format!("<code>{}</code>", Vec::from_iter(code.split(' ').map(word)).join(" "))
}

/// Renders a file that lies `depth` folders below `docs/`. A translation also gets the ids of its `english` original, so
/// that the site can link to a section without knowing the language.
pub fn render(markdown: &str, depth: usize, english: Option<&str>) -> Result<Document, String> {
    let own = headings(markdown);
    let original = headings(english.unwrap_or(markdown));
    if own.first().is_none_or(|first| first.level != 1) {
        return Err("a page begins with its title, after `# `".into());
    }
    if !own.iter().map(|it| it.level).eq(original.iter().map(|it| it.level)) {
        return Err("a translation has the same headings as the English page, in the same order".into());
    }
    let mut ids = own.iter().zip(&original).map(|(own, original)| (&own.id, &original.id));
    // The site has no source code, so a link that leaves `docs/` becomes plain text.
    let outside = "../".repeat(depth + 1);
    let mut is_outside = false;
    let mut out = Vec::new();
    for event in events(markdown) {
        match event {
            Event::Start(Tag::Heading { level, .. }) => out.extend(ids.next().map(|(id, original)| {
                let alias = if id == original { String::new() } else { format!(r#"<span id="{original}"></span>"#) };
                Event::Html(format!(r#"<{level} id="{id}">{alias}"#).into())
            })),
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with(&outside) => is_outside = true,
            Event::End(TagEnd::Link) if is_outside => is_outside = false,
            Event::Start(Tag::Link { link_type, dest_url, title, id }) if !dest_url.contains(':') => {
                let dest_url = dest_url.replacen(".md", ".html", 1).into();
                out.push(Event::Start(Tag::Link { link_type, dest_url, title, id }));
            }
            // A phone shrinks a picture, so each is a link to its full size.
            Event::Start(Tag::Image { link_type, ref dest_url, .. }) => {
                out.push(Event::Start(Tag::Link {
                    link_type,
                    dest_url: dest_url.clone(),
                    title: "".into(),
                    id: "".into(),
                }));
                out.push(event);
            }
            Event::End(TagEnd::Image) => out.extend([event, Event::End(TagEnd::Link)]),
            // Browsers would break a line after a flag's dashes.
            Event::Code(code) => out.push(Event::Html(inline_code(&code).into())),
            // A wide table scrolls, by keyboard too. Alignment would need inline styles, which the site's policy forbids.
            Event::Start(Tag::Table(columns)) => {
                out.push(Event::Html(r#"<div class="table" tabindex="0">"#.into()));
                out.push(Event::Start(Tag::Table(vec![Alignment::None; columns.len()])));
            }
            Event::End(TagEnd::Table) => out.extend([event, Event::Html("</div>\n".into())]),
            // Chinese has no spaces between words.
            Event::SoftBreak if english.is_some() => {}
            other => out.push(other),
        }
    }
    let mut html = String::new();
    html::push_html(&mut html, out.into_iter());
    Ok(Document { headings: own, html })
}
