//! Where results go: standard output, which is buffered and coloured only on a terminal, or a file.

use super::words::say;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use serde_json::Value;
use std::borrow::Cow;
use std::fs::File;
use std::io::{self, BufWriter, IsTerminal, Write};
use std::path::Path;
use unicode_width::UnicodeWidthStr;

/// Where results go.
pub(super) struct Output {
    out: BufWriter<Box<dyn Write>>,
    coloured: bool,
}

/// A colour, named by its meaning. The value is its ANSI code.
#[derive(Copy, Clone)]
pub(super) enum Colour {
    Good = 32,
    Warning = 33,
    Bad = 31,
    Dim = 2,
}

impl Output {
    pub fn stdout() -> Self {
        Self { coloured: is_coloured(), out: BufWriter::new(Box::new(io::stdout().lock())) }
    }

    /// Has `write` fill a file. One that exists is replaced only once the new one is whole.
    pub fn to_file(path: &Path, write: impl FnOnce(&mut Self) -> io::Result<()>) -> io::Result<()> {
        let fill = |file: File| {
            let mut output = Self { coloured: false, out: BufWriter::new(Box::new(file)) };
            write(&mut output).and_then(|()| output.flush())
        };
        // This refuses a file that is read-only, which a rename would replace.
        let earlier = match File::options().append(true).open(path) {
            Ok(device) if !device.metadata()?.is_file() => return fill(device),
            Ok(file) => Some(file.metadata()?.permissions()),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => return Err(error),
        };
        // A symbolic link stays one.
        let path = path.canonicalize().or_else(|_| std::path::absolute(path))?;
        let new = tempfile::Builder::new().make_in(path.parent().unwrap_or(&path), |path| File::create_new(path))?;
        if let Some(permissions) = earlier {
            new.as_file().set_permissions(permissions)?;
        }
        fill(new.as_file().try_clone()?)?;
        new.as_file().sync_all()?;
        new.persist(&path)?;
        Ok(())
    }

    pub fn line(&mut self, line: &str) -> io::Result<()> {
        writeln!(self.out, "{line}")
    }

    /// Prints a text that brings its own line ends and encoding.
    pub fn text(&mut self, text: &(impl AsRef<[u8]> + ?Sized)) -> io::Result<()> {
        self.out.write_all(text.as_ref())
    }

    pub fn json(&mut self, value: &Value) -> io::Result<()> {
        self.json_text(&serde_json::to_string_pretty(value)?)
    }

    /// Prints serialised JSON. The control characters that JSON allows in strings are escaped too.
    pub fn json_text(&mut self, text: &str) -> io::Result<()> {
        let mut from = 0;
        for (at, letter) in text.char_indices() {
            if matches!(letter, '\u{7f}'..='\u{9f}') {
                write!(self.out, "{}\\u{:04x}", &text[from..at], u32::from(letter))?;
                from = at + letter.len_utf8();
            }
        }
        self.line(&text[from..])
    }

    /// Shows the lines written so far.
    pub fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }

    pub fn paint(&self, text: &str, colour: Colour) -> String {
        if self.coloured { format!("\x1b[{}m{text}\x1b[0m", colour as u8) } else { text.to_owned() }
    }
}

/// Whether standard output is a terminal and colours are not disabled (no-color.org).
pub(super) fn is_coloured() -> bool {
    let plain = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    io::stdout().is_terminal() && !plain
}

/// Pads a text with trailing spaces to the given number of terminal columns; a Chinese character takes two.
pub(super) fn padded(text: &str, width: usize) -> String {
    format!("{text}{}", spaces(text, width))
}

/// Like [`padded`], with leading spaces.
pub(super) fn aligned_right(text: &str, width: usize) -> String {
    format!("{}{text}", spaces(text, width))
}

fn spaces(text: &str, width: usize) -> String {
    " ".repeat(width.saturating_sub(text.width()))
}

/// A progress bar on standard error, if that is a terminal: how many of `count` are done.
pub(super) fn progress(label: impl Into<Cow<'static, str>>, count: u64) -> ProgressBar {
    if !io::stderr().is_terminal() {
        return ProgressBar::hidden();
    }
    let bar = ProgressBar::with_draw_target(Some(count), ProgressDrawTarget::stderr_with_hz(10));
    let style = ProgressStyle::with_template("{msg} {wide_bar} {human_pos}/{human_len} {eta}");
    bar.set_message(label);
    match style {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}

/// A counter on standard error, if that is a terminal, for work with no known total.
pub(super) fn counter(label: &str, what: &str) -> ProgressBar {
    if !io::stderr().is_terminal() {
        return ProgressBar::hidden();
    }
    let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr_with_hz(10));
    let style = ProgressStyle::with_template("{msg} {human_pos} ({per_sec}, {elapsed})");
    bar.set_message(say!("{label}: {what}", "{label}：{what}"));
    match style {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}
