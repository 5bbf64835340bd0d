//! Which shortcut a key is, on any keyboard layout.

/// The shortcut name for a keyboard event's `key` and `code`.
///
/// A Latin letter is named by itself in lower case, which suits AZERTY and Dvorak. A key of another script, or one that
/// an input method has taken, is named by its position on a US keyboard. So are digits, which need Shift on AZERTY.
pub fn on_any_layout(key: String, code: &str, is_shifted: bool) -> String {
    // Unicode's blocks up to Latin Extended-B, and Latin Extended Additional.
    let is_latin = |letter: char| letter < '\u{250}' || ('\u{1e00}'..'\u{1f00}').contains(&letter);
    // Hebrew and Greek have punctuation on these letter keys.
    let is_punctuation_on_letter = matches!((&*key, code), ("/" | ";", "KeyQ") | ("'", "KeyW"));
    // In Turkish, the capital of "i" is "İ".
    let key = if key == "İ" { "i".to_owned() } else { key };
    // Browsers report "Process" for a key that an input method has taken.
    let is_foreign = is_punctuation_on_letter || key == "Process" || !key.chars().all(is_latin);
    // The character at this position on a US keyboard. `code` is a name such as `Digit2` or `KeyP`.
    let us_key = match (code.as_bytes(), is_shifted) {
        ([b'D', b'i', b'g', b'i', b't', digit], false) => Some(*digit),
        _ if !is_foreign => None,
        ([b'K', b'e', b'y', letter], _) => Some(*letter),
        (b"Period", false) => Some(b'.'),
        (b"Slash", true) => Some(b'?'),
        _ => None,
    };
    // A single ASCII character is lowered. Anything else, such as `PageDown`, stays as it is.
    match (us_key, key.as_bytes()) {
        (Some(letter), _) | (None, &[letter]) => char::from(letter.to_ascii_lowercase()).into(),
        _ => key,
    }
}

#[cfg(test)]
mod tests {
    use super::on_any_layout;

    #[test]
    fn a_key_goes_by_its_letter_if_that_is_latin_and_else_by_its_place() {
        for (layout, key, code, is_shifted, name) in [
            ("Caps Lock", "P", "KeyP", false, "p"),
            ("Russian", "з", "KeyP", false, "p"),
            ("Russian", "ю", "Period", false, "."),
            ("Arabic", "؟", "Slash", true, "?"),
            ("Arabic", "لا", "KeyB", false, "b"),
            ("an input method", "Process", "KeyK", false, "k"),
            ("AZERTY", "a", "KeyQ", false, "a"),
            ("AZERTY", "é", "Digit2", false, "2"),
            ("Dvorak", "p", "KeyR", false, "p"),
            ("Dvorak", ",", "KeyW", false, ","),
            ("Turkish", "ı", "KeyI", false, "ı"),
            ("Turkish", "İ", "Quote", false, "i"),
            ("Hebrew", "/", "KeyQ", false, "q"),
            ("US", "!", "Digit1", true, "!"),
            ("US", "PageDown", "PageDown", false, "PageDown"),
        ] {
            assert_eq!(on_any_layout(key.into(), code, is_shifted), name, "{layout}");
        }
    }
}
