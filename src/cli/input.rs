//! Text files named by the user: read up to a given limit, with error messages that suggest a remedy.

use super::words::{file_words, io_words, lang, say};
use super::{Failure, warn};
use crate::homework::text::{Decoded, decode, format_of, guess_words};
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

/// The text of a file. A warning says if its encoding had to be guessed.
pub(super) fn text(path: &Path, bytes_max: u64, advice: &Advice) -> Result<String, Failure> {
    read_text(path, bytes_max, advice, |decoded| {
        if let Some(encoding) = decoded.guess() {
            let (name, guess) = (file_words(path), guess_words(encoding, lang()));
            warn(&say!("{name}: {guess}", "{name}：{guess}"));
        }
        decoded.text.into_owned()
    })
}

/// See [`Decoded::without_guess`].
pub(super) fn text_without_guess(path: &Path, bytes_max: u64, advice: &Advice) -> Result<String, Failure> {
    read_text(path, bytes_max, advice, |decoded| decoded.without_guess().into_owned())
}

fn read_text(
    path: &Path,
    bytes_max: u64,
    advice: &Advice,
    take: impl Fn(Decoded) -> String,
) -> Result<String, Failure> {
    let name = file_words(path);
    let bytes = bytes(path, bytes_max).map_err(|error| {
        let (error, advice) = (io_words(&error), &advice.unreadable);
        Failure::Input(say!("{name} cannot be read: {error}; {advice}", "无法读取 {name}：{error}；{advice}"))
    })?;
    if let Some((form, tool)) = format_of(&bytes).and_then(packer) {
        return Err(Failure::Input(say!(
            "{name} is a {form} file, not text; unpack it with {tool} first",
            "{name} 不是文本，而是 {form}；请先用 {tool} 解开"
        )));
    }
    if bytes.len() as u64 > bytes_max {
        let (most, advice) = (size(bytes_max), &advice.too_large);
        return Err(Failure::Input(say!("{name} is larger than {most}; {advice}", "{name} 超过 {most}；{advice}")));
    }
    decode(&bytes).unless_binary().map(take).ok_or_else(|| {
        Failure::Input(say!(
            "{name} has a NUL byte, so it is not read as text; if it is a text, save it as UTF-8",
            "{name} 中含有 NUL 字节，因此没有按文本读取；如果它是文本，请以 UTF-8 编码保存"
        ))
    })
}

/// The name of a compressed format, and the tool that unpacks it.
fn packer(extension: &str) -> Option<(&'static str, &'static str)> {
    match extension {
        "gz" => Some(("gzip", "gunzip")),
        "zst" => Some(("zstd", "unzstd")),
        "xz" => Some(("xz", "unxz")),
        "bz2" => Some(("bzip2", "bunzip2")),
        "zip" => Some(("zip", "unzip")),
        _ => None,
    }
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
