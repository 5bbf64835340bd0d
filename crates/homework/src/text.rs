//! Turns the bytes of a user's file into text, for every reader.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use engine::i18n::{Lang, say};
use std::borrow::Cow;

/// An encoding is guessed from this many bytes, from the first that is not ASCII on.
const SAMPLE_BYTES: usize = 64 << 10;

/// The text of a file, without its byte order mark.
pub struct Decoded<'a> {
    /// All of it, also what was guessed.
    pub text: Cow<'a, str>,
    /// That of the byte order mark, or a guess. `None` stands for UTF-8.
    pub(crate) encoding: Option<&'static Encoding>,
    /// If the encoding is a guess: the text as UTF-8, with U+FFFD wherever it is not.
    unguessed: Option<Cow<'a, str>>,
}

/// Any bytes give a text, so a reader also asks [`Decoded::unless_binary`].
pub fn decode(bytes: &[u8]) -> Decoded<'_> {
    let (text, encoding, has_errors) = UTF_8.decode(bytes);
    if !has_errors || Encoding::for_bom(bytes).is_some() {
        return Decoded { text, encoding: Some(encoding), unguessed: None };
    }
    let encoding = guessed_encoding(bytes, false);
    Decoded { text: encoding.decode(bytes).0, encoding: Some(encoding), unguessed: Some(text) }
}

impl<'a> Decoded<'a> {
    /// What [`decode`] gives for valid UTF-8. It spares the page the tables of other encodings.
    pub fn of_utf8(text: &'a str) -> Self {
        Self { text: text.trim_prefix('\u{feff}').into(), encoding: None, unguessed: None }
    }

    /// `None` if it has a NUL character, which no text has.
    pub fn unless_binary(self) -> Option<Self> {
        (!self.text.contains('\0')).then_some(self)
    }

    /// The name of the encoding, if that had to be guessed.
    pub fn guess(&self) -> Option<&'static str> {
        self.unguessed.as_ref().and(self.encoding).map(Encoding::name)
    }

    /// The text with U+FFFD in place of all that was guessed, for a reader whose result a wrong guess would change.
    pub fn without_guess(self) -> Cow<'a, str> {
        self.unguessed.unwrap_or(self.text)
    }
}

/// Tells the user of [`Decoded::guess`].
pub fn guess_words(encoding: &str, lang: Lang) -> String {
    say!(
        lang,
        "it is not UTF-8, and was read as {encoding}; check the names",
        "它不是 UTF-8 编码，已按 {encoding} 读取；请核对其中的名字"
    )
}

/// The likeliest encoding of bytes that are not UTF-8.
pub(crate) fn guessed_encoding(bytes: &[u8], expects_chinese: bool) -> &'static Encoding {
    let rest = &bytes[Encoding::ascii_valid_up_to(bytes).saturating_sub(8)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&rest[..rest.len().min(SAMPLE_BYTES)], rest.len() <= SAMPLE_BYTES);
    detector.guess(expects_chinese.then_some(b"cn"), Utf8Detection::Deny)
}

/// The usual extension of the format whose signature these bytes have, such as `gz`. `None` for a text.
pub fn format_of(bytes: &[u8]) -> Option<&'static str> {
    let extension = infer::get(bytes)?.extension();
    // A text may begin with the letters of a signature, as the name "BZhang" does.
    (extension == "pdf" || bytes.contains(&0) || str::from_utf8(bytes).is_err()).then_some(extension)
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
            let decoded = decode(&bytes);
            assert_eq!((&*decoded.text, decoded.guess()), (text, Some(encoding.name())));
            assert!(decoded.without_guess().contains(char::REPLACEMENT_CHARACTER));
        }
    }

    #[test]
    fn a_byte_order_mark_names_the_encoding_and_is_dropped() {
        for bytes in [&b"\xef\xbb\xbf\xc3\xa9"[..], b"\xff\xfe\xe9\0", b"\xfe\xff\0\xe9"] {
            let decoded = decode(bytes).unless_binary().unwrap();
            assert_eq!((&*decoded.text, decoded.guess()), ("é", None));
        }
    }

    #[test]
    fn a_picture_is_no_text_and_a_name_is_no_signature() {
        let picture = b"\x89PNG\r\n\x1a\n\0";
        assert!(decode(picture).unless_binary().is_none());
        assert_eq!([format_of(picture), format_of(b"BZhang,raft/two-terms")], [Some("png"), None]);
    }
}
