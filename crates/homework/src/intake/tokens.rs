//! The tags and the text of markup, as `html5gum` reads them. The XML of Word and LibreOffice is read the same way.

use html5gum::emitters::callback::{CallbackEmitter, CallbackEvent};
use html5gum::{Span, Tokenizer};
use std::mem::take;

#[derive(Default)]
pub struct Tag {
    /// In lower case, as are the names of the attributes.
    pub name: String,
    pub is_end: bool,
    /// Whether it closes itself, as `<br/>` does.
    pub is_empty: bool,
    pub attributes: Vec<(String, String)>,
}

impl Tag {
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(own, _)| own == name).map(|(_, value)| &**value)
    }
}

pub enum Token {
    Text(String),
    Tag(Tag),
}

pub fn tokens(markup: &str) -> impl Iterator<Item = Token> {
    let (mut tag, mut tag_start) = (Tag::default(), 0);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let token = move |event: CallbackEvent<'_>, span: Span<usize>| {
        match event {
            CallbackEvent::OpenStartTag { name } => {
                (tag, tag_start) = (Tag { name: text(name), ..Tag::default() }, span.start)
            }
            CallbackEvent::AttributeName { name } => tag.attributes.push((text(name), String::new())),
            CallbackEvent::AttributeValue { value } => tag.attributes.last_mut()?.1 = text(value),
            // People put an address in angle brackets.
            CallbackEvent::CloseStartTag { .. } if tag.name.contains(['@', '.']) || tag.name.ends_with(':') => {
                return Some(Token::Text(markup.get(tag_start..span.end)?.to_owned()));
            }
            CallbackEvent::CloseStartTag { self_closing } => {
                return Some(Token::Tag(Tag { is_empty: self_closing, ..take(&mut tag) }));
            }
            CallbackEvent::EndTag { name } => {
                return Some(Token::Tag(Tag { name: text(name), is_end: true, ..Tag::default() }));
            }
            CallbackEvent::String { value } => return Some(Token::Text(text(value))),
            _ => {}
        }
        None
    };
    Tokenizer::new_with_emitter(markup, CallbackEmitter::new(token)).flatten()
}
