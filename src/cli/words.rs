//! The language of the command line: `--lang`, else the locale of the terminal, else English.
//!
//! All human-readable output uses it. Names that scripts rely on are the same in every language: commands, options,
//! columns, JSON fields and their fixed values, and script actions.

use crate::i18n::Lang;
use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::path::Path;
use std::sync::OnceLock;

/// Chosen once, before any output: a process has one language, just as it has one locale.
static LANG: OnceLock<Lang> = OnceLock::new();

/// The language to speak.
pub(super) fn lang() -> Lang {
    LANG.get().copied().unwrap_or_default()
}

/// Formats a message in the command line's language. Takes the same format string in each language, English first.
macro_rules! say {
    ($en:literal, $zh:literal $($values:tt)*) => {
        $crate::i18n::say!($crate::cli::words::lang(), $en, $zh $($values)*)
    };
}
pub(super) use say;

/// A file's name in messages, where `-` is standard input.
pub(super) fn file_words(path: &Path) -> String {
    if path == Path::new("-") { say!("standard input", "标准输入") } else { path.display().to_string() }
}

/// Describes a file error, which the system reports only in English.
pub(super) fn io_words(error: &io::Error) -> String {
    let chinese = match error.kind() {
        _ if lang() == Lang::En => return error.to_string(),
        ErrorKind::NotFound => "没有这个文件或目录",
        ErrorKind::PermissionDenied => "没有权限",
        ErrorKind::IsADirectory => "它是一个目录",
        ErrorKind::NotADirectory => "它不是一个目录",
        ErrorKind::InvalidData => "它不是 UTF-8 编码的文本",
        ErrorKind::StorageFull => "磁盘已满",
        _ => return error.to_string(),
    };
    chinese.to_owned()
}

/// Sets the language before clap runs, so that usage errors are translated too. Returns the arguments without a valid
/// `--lang`, because the `help` command accepts only names of commands.
pub(super) fn choose(mut arguments: Vec<OsString>) -> Result<Vec<OsString>, String> {
    let first = find_lang_option(&arguments).and_then(|(position, tag)| Some((position, Lang::from_tag(tag)?)));
    let lang = first.as_ref().map(|(_, lang)| *lang);
    if let Some((position, _)) = first {
        arguments.drain(position);
    }
    let _ = LANG.set(lang.or_else(locale).unwrap_or_default());
    if lang.is_some() && find_lang_option(&arguments).is_some() {
        return Err(say!("`--lang` is given twice; leave one out", "`--lang` 写了两次；请去掉一个"));
    }
    Ok(arguments)
}

/// The value of `--lang`, in either form, and the position of the option and its value.
fn find_lang_option(arguments: &[OsString]) -> Option<(Range<usize>, &str)> {
    let words = arguments.iter().map(|argument| argument.to_str());
    let words: Vec<Option<&str>> = words.take_while(|word| *word != Some("--")).collect();
    words.iter().enumerate().find_map(|(position, word)| {
        let rest = word.as_ref()?.strip_prefix("--lang")?;
        match rest.strip_prefix('=') {
            Some(tag) => Some((position..position + 1, tag)),
            None if rest.is_empty() => Some((position..position + 2, (*words.get(position + 1)?)?)),
            None => None,
        }
    })
}

/// The locale's language. The first variable that is set decides, as in POSIX (IEEE 1003.1, 8.2).
fn locale() -> Option<Lang> {
    let mut set = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| std::env::var(name).ok());
    let locale = set.find(|value| !value.is_empty())?;
    let (tag, charset) = locale.split_once('.').unwrap_or((&locale, ""));
    // Chinese would be unreadable in any charset other than the one this program writes.
    let charset = charset.to_ascii_lowercase().replace('-', "");
    let is_legible = charset.is_empty() || charset.starts_with("utf8");
    Lang::from_tag(tag).filter(|_| is_legible)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_language_is_found_in_arguments_that_are_not_parsed_yet() {
        let check = |line: &str, expect: Option<&str>| {
            let words: Vec<OsString> = line.split(' ').map(OsString::from).collect();
            assert_eq!(find_lang_option(&words).map(|(_, tag)| tag), expect, "{line}");
        };
        check("netsplit run raft --lang zh", Some("zh"));
        check("netsplit --lang=zh-CN run", Some("zh-CN"));
        check("netsplit --lang", None);
        check("netsplit --language zh", None);
        check("netsplit run -- --lang zh", None);
        check("netsplit run", None);
    }
}
