//! A one-sentence note that the sharer of a run can add to its link. It is separate from the run in the URL, so links
//! without a note are unchanged.

use crate::homework::query;

/// The most characters that it has.
pub const CHARS_MAX: usize = 200;

/// Sanitises the note for display on someone else's page, leaving one line of plain text. Removes invisible
/// characters, especially those that change the direction of adjacent text.
pub fn clean(text: &str) -> String {
    plain_line(text).chars().take(CHARS_MAX).collect()
}

/// The same at any length.
pub(in crate::ui) fn plain_line(text: &str) -> String {
    let line = text.chars().map(|letter| match letter {
        '\t' | '\n' | '\r' | '\u{2028}' | '\u{2029}' => ' ',
        letter => letter,
    });
    String::from_iter(line.filter(|letter| !is_unseen(*letter))).trim().to_owned()
}

fn is_unseen(letter: char) -> bool {
    matches!(letter,
        '\0'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}'
        | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff9}'..='\u{fffb}')
}

/// Encodes the note as the value of `say=` in a URL.
pub fn encoded(text: &str) -> String {
    query::encoded(text)
}

/// Decodes the note from a URL. Returns `None` if it is empty or malformed; the run is complete without it.
pub fn decoded(value: &str) -> Option<String> {
    let text = clean(&query::decoded(value)?);
    (!text.is_empty()).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_comes_back_from_an_address() {
        let check = |text: &str| {
            let value = encoded(text);
            assert!(!value.contains(['&', '=', '#', ' ', '"', '<']), "{value}");
            assert_eq!(decoded(&value).as_deref(), Some(text));
        };
        check("S3 leads term 2 & the client was told x=2. 100 %?");
        check("客户端以为 x=2 已经写入。🙂");
        check("run=1.AbC&course=#/lesson/<b>\"");
        assert_eq!(decoded("plain-text").as_deref(), Some("plain-text"));
    }

    #[test]
    fn what_is_damaged_or_empty_says_nothing() {
        for value in ["", "%", "%4", "%zz", "%FF%FE", "%20%0A", "%E2%80%AE"] {
            assert_eq!(decoded(value), None, "{value}");
        }
    }

    #[test]
    fn nothing_unseen_is_left_and_nothing_too_long() {
        assert_eq!(clean("  a\u{202e}b\nc\u{0}\u{2066}d\u{200f} "), "ab cd");
        assert_eq!(clean(&"长".repeat(500)).chars().count(), CHARS_MAX);
    }
}
