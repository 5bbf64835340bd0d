//! Text files named by the user: read up to a given limit, with error messages that suggest a remedy.

use super::Failure;
use super::words::{file_words, io_words, say};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// Advice for a file that cannot be used.
pub(super) struct Advice {
    /// When it is not there, or not to be read.
    pub unreadable: String,
    /// When it is too large.
    pub too_large: String,
}

/// The magic numbers of non-text files, each with its format and the tool that unpacks it.
const PACKED: [(&[u8], &str, &str); 5] = [
    (b"\x1f\x8b", "gzip", "gunzip"),
    (b"\x28\xb5\x2f\xfd", "zstd", "unzstd"),
    (b"\xfd7zXZ", "xz", "unxz"),
    (b"BZh", "bzip2", "bunzip2"),
    (b"PK\x03\x04", "zip", "unzip"),
];

/// The bytes of a file, or of standard input for `-`: at most `bytes_max`, plus one if the input is longer.
pub(super) fn bytes(path: &Path, bytes_max: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let most = bytes_max.saturating_add(1);
    if path == Path::new("-") {
        io::stdin().lock().take(most).read_to_end(&mut bytes)?;
    } else {
        File::open(path)?.take(most).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

/// The text of a UTF-8 file, without its byte order mark.
pub(super) fn text(path: &Path, bytes_max: u64, advice: &Advice) -> Result<String, Failure> {
    text_or_decoded(path, bytes_max, advice, |_| None)
}

/// Like [`text`], but falls back on `decode` if the bytes are not UTF-8.
pub(super) fn text_or_decoded(
    path: &Path,
    bytes_max: u64,
    advice: &Advice,
    decode: fn(Vec<u8>) -> Option<String>,
) -> Result<String, Failure> {
    let name = file_words(path);
    let bytes = bytes(path, bytes_max).map_err(|error| {
        let (error, advice) = (io_words(&error), &advice.unreadable);
        Failure::Input(say!("{name} cannot be read: {error}; {advice}", "无法读取 {name}：{error}；{advice}"))
    })?;
    if let Some((_, form, tool)) = PACKED.iter().find(|(start, ..)| bytes.starts_with(start)) {
        return Err(Failure::Input(say!(
            "{name} is a {form} file, not text; unpack it with {tool} first",
            "{name} 不是文本，而是 {form}；请先用 {tool} 解开"
        )));
    }
    if bytes.len() as u64 > bytes_max {
        let (most, advice) = (size(bytes_max), &advice.too_large);
        return Err(Failure::Input(say!("{name} is larger than {most}; {advice}", "{name} 超过 {most}；{advice}")));
    }
    let text = String::from_utf8(bytes).or_else(|error| {
        let before = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        let line = 1 + before.iter().filter(|byte| **byte == b'\n').count();
        decode(error.into_bytes()).ok_or(Failure::Input(say!(
            "{name}, line {line}: it is not UTF-8; save the file in that encoding",
            "{name}，第 {line} 行：不是 UTF-8；请用这种编码保存"
        )))
    })?;
    Ok(match text.strip_prefix('\u{feff}') {
        Some(text) => text.to_owned(),
        None => text,
    })
}

/// A text that is safe to show on a terminal. Every kind of line ending becomes a line feed.
pub(super) fn printable(mut text: String) -> String {
    if text.contains('\r') {
        text = text.replace("\r\n", "\n").replace('\r', "\n");
    }
    let is_terminal_control = |letter: char| letter.is_control() && !matches!(letter, '\n' | '\t');
    match text.contains(is_terminal_control) {
        true => text.replace(is_terminal_control, "\u{fffd}"),
        false => text,
    }
}

/// A single line that is safe to show on a terminal. Tabs are the only control characters left.
pub(super) fn one_line(text: &str) -> String {
    text.replace(|letter: char| letter.is_control() && letter != '\t', "\u{fffd}")
}

fn size(bytes: u64) -> String {
    match bytes >> 20 {
        0 => format!("{} KiB", bytes >> 10),
        mib => format!("{mib} MiB"),
    }
}
