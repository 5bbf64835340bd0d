//! From the bytes of a file to its text.

use super::event::Event;
use super::{Reading, read};

/// Decodes a history file: UTF-8, or UTF-16 with a byte order mark. Invalid UTF-8 is tolerated outside operations, such
/// as in other lines of a log. Within an operation it gives `None`, since different values could then look equal.
pub fn decoded(bytes: Vec<u8>) -> Option<String> {
    let bytes = match String::from_utf8(bytes) {
        Ok(text) => return Some(text),
        Err(error) => error.into_bytes(),
    };
    match &bytes[..] {
        [0xff, 0xfe, rest @ ..] => return utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => return utf16(rest, u16::from_be_bytes),
        // A binary file, such as a tar archive, is refused even if it contains readable lines of a log.
        _ if bytes.contains(&0) => return None,
        _ => {}
    }
    let text = String::from_utf8_lossy(&bytes).into_owned();
    let is_usable = match read::events(&text, &Reading::PLAIN) {
        Ok(parsed) => !parsed.events.is_empty() && !parsed.events.iter().any(has_damage),
        // A syntax error in a line that decoded well is left for the parser to report.
        Err(wrong) => (1..).zip(text.lines()).any(|(line, it)| line == wrong.line && !is_damaged(it)),
    };
    is_usable.then_some(text)
}

fn is_damaged(text: &str) -> bool {
    text.contains(char::REPLACEMENT_CHARACTER)
}

/// Whether an event holds the mark of bytes that could not be decoded.
pub(super) fn has_damage(Event { f, key, value, .. }: &Event) -> bool {
    is_damaged(&format!("{f}{key:?}{value}"))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, []) = bytes.as_chunks() else {
        return None;
    };
    let letters = char::decode_utf16(pairs.iter().copied().map(unit));
    letters.map(Result::ok).collect()
}
