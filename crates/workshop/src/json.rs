//! Values that come out of a program as JSON.

use core::fmt;
use serde::de::{Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::value::RawValue;

/// The limit for values that are otherwise shown in full.
pub(crate) const WHOLE_CHARS_MAX: usize = 100_000;

pub fn is_valid(text: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(text).is_ok()
}

struct Fields;

impl<'de> Visitor<'de> for Fields {
    type Value = Vec<(String, &'de str)>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut fields = Vec::new();
        while let Some((name, value)) = map.next_entry::<String, &RawValue>()? {
            fields.push((name, value.get()));
        }
        Ok(fields)
    }
}

/// The fields of an object in their order, each with its JSON. Anything else has none.
pub fn fields(text: &str) -> Vec<(String, &str)> {
    let mut reader = serde_json::Deserializer::from_str(text);
    reader.deserialize_map(Fields).unwrap_or_default()
}

pub fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let found = fields(text).into_iter().find(|field| field.0 == name);
    found.map(|field| field.1)
}

/// Parses an integer.
pub fn whole(text: &str) -> Option<i64> {
    text.parse().ok()
}

/// Parses a list of integers.
pub(crate) fn wholes(text: &str) -> Option<Vec<i64>> {
    let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
    items.iter().map(|item| whole(item.get())).collect()
}

/// A value as Python would print it, in at most so many characters.
pub fn shown(text: &str, chars_max: usize) -> String {
    let text = match text {
        "null" => "None",
        "true" => "True",
        "false" => "False",
        other => other,
    };
    cut(text, chars_max)
}

/// A value with Python's words for JSON's `null`, `true` and `false`, at any depth.
pub fn python(text: &str) -> String {
    let (mut is_string, mut is_escaped) = (false, false);
    let mut written = String::new();
    for piece in text.split_inclusive(['"', '\\']) {
        match is_string {
            true => written += piece,
            false => {
                let piece = piece.replace("null", "None").replace("true", "True");
                written += &piece.replace("false", "False");
            }
        }
        // Each piece ends with a quote or a backslash, which is escaped if it directly follows an escaping backslash.
        let is_delimiter = !(is_escaped && piece.len() == 1);
        is_string ^= is_delimiter && piece.ends_with('"');
        is_escaped = is_delimiter && piece.ends_with('\\');
    }
    cut(&written, WHOLE_CHARS_MAX)
}

/// A message or an announcement as the call that made it: `ask(term=3)`.
pub fn call(kind: &str, text: &str) -> String {
    let own = fields(text).into_iter().filter(|(name, _)| name != "type");
    let own: Vec<_> = own.map(|(name, value)| format!("{name}={}", python(value))).collect();
    cut(&format!("{kind}({})", own.join(", ")), WHOLE_CHARS_MAX)
}

/// Truncates a text with `…`. Control characters, line breaks and bidirectional overrides become spaces.
pub fn cut(text: &str, chars_max: usize) -> String {
    let plain = |it: char| match it {
        '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => ' ',
        _ if it.is_control() => ' ',
        _ => it,
    };
    let mut line: String = text.chars().take(chars_max).map(plain).collect();
    if text.chars().nth(chars_max).is_some() {
        line.pop();
        line.push('…');
    }
    line
}
