//! Bytes as text.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16LE};
use engine::i18n::{Lang, say};
use std::borrow::Cow;

/// An encoding is guessed from this many bytes, from the first that is not ASCII on.
const SAMPLE_BYTES: usize = 64 << 10;

/// The text of a file, and the name of its encoding if that had to be guessed. `None` if it is no text.
pub fn decoded(bytes: &[u8]) -> Option<(Cow<'_, str>, Option<&'static str>)> {
    let (encoding, is_guess) = encoding_of(bytes)?;
    Some((encoding.decode(bytes).0, is_guess.then(|| encoding.name())))
}

/// The encoding of a text file, and whether that is a guess.
pub(crate) fn encoding_of(bytes: &[u8]) -> Option<(&'static Encoding, bool)> {
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let is_wide = matches!(bytes, [1..=127, 0, 1..=127, 0, ..]);
    match marked.or(is_wide.then_some(UTF_16LE)) {
        Some(encoding) => Some((encoding, false)),
        None if bytes.contains(&0) || bytes.starts_with(b"%PDF") => None,
        None if std::str::from_utf8(bytes).is_ok() => Some((UTF_8, false)),
        None => Some((guessed_encoding(bytes, false), true)),
    }
}

pub(crate) fn guess_words(encoding: &str, lang: Lang) -> String {
    say!(
        lang,
        "it is not UTF-8, and was read as {encoding}; check the names",
        "它不是 UTF-8 编码，已按 {encoding} 读取；请核对姓名"
    )
}

/// The likeliest encoding of bytes that are not UTF-8.
pub fn guessed_encoding(bytes: &[u8], expects_chinese: bool) -> &'static Encoding {
    let rest = &bytes[Encoding::ascii_valid_up_to(bytes).saturating_sub(8)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&rest[..rest.len().min(SAMPLE_BYTES)], rest.len() <= SAMPLE_BYTES);
    detector.guess(expects_chinese.then_some(b"cn"), Utf8Detection::Deny)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_legacy_code_page_is_guessed_and_named() {
        for (encoding, text) in [
            (encoding_rs::GBK, "姓名,任务,链接\n张三,raft/two-terms,"),
            (encoding_rs::BIG5, "姓名,任務,連結\n陳大文,raft/two-terms,"),
            (encoding_rs::WINDOWS_1252, "Zoë Müller,raft/two-terms,"),
        ] {
            let bytes = encoding.encode(text).0;
            assert_eq!(decoded(&bytes), Some((text.into(), Some(encoding.name()))));
        }
        assert_eq!(decoded(b"\x89PNG\r\n\x1a\n\0"), None);
    }
}
