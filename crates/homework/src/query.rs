//! The query of an address: its values, and the percent-encoding of texts in it.

use kit::session::{seal_link, unseal_link};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// All but the unreserved characters of RFC 3986. Stored course addresses depend on this set.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// Some learning platforms refuse a longer link.
pub const PORTABLE_CHARS_MAX: usize = 2_000;
/// A longer query is packed. The rest of a portable link is left for the site's address.
const PLAIN_CHARS_MAX: usize = PORTABLE_CHARS_MAX - 200;

/// The plain form of a query, which earlier releases read too, unless it is long and the packed one is shorter.
pub fn plain_or_packed(plain: String, packed: impl FnOnce() -> String) -> String {
    (plain.len() > PLAIN_CHARS_MAX).then(packed).filter(|packed| packed.len() < plain.len()).unwrap_or(plain)
}

/// Compresses texts as a run's link is. Percent-encoding takes nine characters for a Chinese one.
pub(crate) fn pack(texts: &[&str]) -> String {
    seal_link(&postcard::to_vec(texts).expect("texts always serialise"))
}

pub(crate) fn unpack(packed: &str) -> Option<Vec<String>> {
    postcard::from_bytes(&unseal_link(packed).ok()?).ok()
}

/// The value of a key in a query; an empty one counts as absent.
pub fn value<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    query
        .split('&')
        .filter_map(|pair| pair.split_once('='))
        .find(|(name, value)| *name == key && !value.is_empty())
        .map(|(_, value)| value)
}

/// A name or a number without the punctuation that a chat took into the link after it, as in `raft。` or `1).`
pub fn unstuck(value: &str) -> &str {
    let is_stuck = |letter: char| !letter.is_ascii_alphanumeric() && !"-_.".contains(letter);
    let (name, stuck) = value.split_at(value.find(is_stuck).unwrap_or(value.len()));
    // `en,zh-CN` is a list, and not a name with a comma after it.
    let goes_on = stuck.starts_with(|it: char| it.is_ascii_punctuation() && it != '%')
        && stuck.contains(|it: char| it.is_ascii_alphabetic());
    if goes_on { value } else { name.trim_end_matches('.') }
}

/// Percent-encodes text for use in an address.
pub fn encoded(text: &str) -> String {
    utf8_percent_encode(text, ENCODED).to_string()
}

/// The text that was [`encoded`]; `None` when it is damaged.
pub fn decoded(text: &str) -> Option<String> {
    let bytes: Vec<u8> = percent_decode_str(text).collect();
    // The library lets a `%` without two digits stand, but here it means a cut address. Each good one saves two bytes.
    let escapes = text.bytes().filter(|byte| *byte == b'%').count();
    if bytes.len() + 2 * escapes != text.len() {
        return None;
    }
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_but_the_unreserved_characters_are_encoded() {
        let (text, stored) = ("aZ09-_.~ +%&=;:/*中", "aZ09-_.~%20%2B%25%26%3D%3B%3A%2F%2A%E4%B8%AD");
        assert_eq!(encoded(text), stored);
        assert_eq!(decoded(stored).as_deref(), Some(text));
        assert_eq!(decoded("a+%2b中").as_deref(), Some("a++中"));
    }

    #[test]
    fn a_damaged_escape_is_refused() {
        for text in ["%", "a%2", "%zz", "%%41", "%+1", "%中", "%E4%B8"] {
            assert_eq!(decoded(text), None, "{text}");
        }
    }
}
