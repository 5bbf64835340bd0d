//! One line of Jepsen's log: an event `process type f value` after the logger's prefix, or anything else.

use super::datum::Datum;
use super::edn::{Reader, Wrong};
use super::event::{self, Event, Kind};
use super::fields::is_same_name;
use super::left_out::{Doubt, LeftOut};
use super::names::Names;
use crate::i18n::text;

/// The event of a line, if it has one. A line that only resembles one is refused, or noted in `left_out`.
pub(super) fn parse(
    line: u64,
    written: &str,
    names: &mut Names,
    left_out: &mut LeftOut,
) -> Result<Option<Event>, Wrong> {
    let content = strip_log_prefix(written);
    let mut words = content.split_whitespace();
    let [process, kind, f] = [(); 3].map(|()| words.next().unwrap_or_default());
    let is_numbered_event = is_number(process) && kind.starts_with(':');
    let is_named_event = is_name(process) && is_kind(kind) && f.starts_with(':');
    if is_numbered_event || is_named_event {
        return parse_event(line, content, names, left_out).map(Some);
    }
    if is_number(process) && event::kind(line, Some(kind)).is_ok() {
        let why = text!(
            "`{process} {kind}` looks like an event whose colon is missing; write \
             `{process} :{kind}`, or remove the line",
            "`{process} {kind}` 像是漏写了冒号的事件；请写成 `{process} :{kind}`，或删掉这一行"
        );
        return Err(Wrong { line, why });
    }
    let all: Vec<&str> = written.split_whitespace().collect();
    let hidden = all.windows(2).find(|pair| is_number(pair[0]) && is_kind(pair[1]));
    if let Some([process, kind]) = hidden {
        let why = text!(
            "`{process} {kind}` looks like an event, but its prefix is not recognised; remove the prefix or the line",
            "`{process} {kind}` 像是一个事件，但它前面的内容无法识别；请删掉前面的内容，或删掉这一行"
        );
        return Err(Wrong { line, why });
    }
    let has_other_type =
        (is_number(process) || is_name(process)) && f.strip_prefix(':').is_some_and(event::is_operation);
    if is_other_form(content) {
        left_out.note(line, Doubt::OtherForm);
    } else if has_other_type || mentions_event(written) {
        left_out.note(line, Doubt::OddLine);
    }
    Ok(None)
}

fn parse_event(line: u64, content: &str, names: &mut Names, left_out: &mut LeftOut) -> Result<Event, Wrong> {
    let incomplete = || {
        let why = text!(
            "the event is incomplete; write process, type, f and value, as in `0 :invoke :write 3`",
            "事件不完整；请写出 process、type、f 和 value，例如 `0 :invoke :write 3`"
        );
        Wrong { line, why }
    };
    let mut reader = Reader::new(content, line);
    let process = names.number(line, &next(&mut reader)?.ok_or_else(incomplete)?)?;
    let kind = event::kind(line, next(&mut reader)?.as_ref().and_then(Datum::name))?;
    let f = next(&mut reader)?.ok_or_else(incomplete)?;
    let f = event::canonical_name(f.name().ok_or_else(incomplete)?);
    let mut event = Event { line, process, kind, f, key: None, value: Datum::Nil };
    // The value of a fault need not be EDN.
    let has_value = event.may_be_of_client(names);
    if has_value {
        event.value = next(&mut reader)?.ok_or_else(incomplete)?;
    }
    // A completion may go on with the reason for its failure. An invocation has none.
    let rest = reader.rest().trim_start_matches([' ', '\t', ',']);
    let has_further_argument = has_value && kind == Kind::Invoke && !rest.is_empty() && !rest.starts_with(';');
    if has_further_argument || mentions_event(rest) {
        left_out.note(line, Doubt::AfterValue);
    }
    Ok(event)
}

fn next(reader: &mut Reader<'_>) -> Result<Option<Datum>, Wrong> {
    Ok(reader.next()?.map(|(_, datum)| datum))
}

/// The words of a text, without any punctuation.
fn bare_words(text: &str) -> Vec<&str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').filter(|word| !word.is_empty()).collect()
}

/// Whether a text has the type of an event, and then an operation. `INFO` is the level of a logger.
fn mentions_event(text: &str) -> bool {
    let is_type = |word: &str| word != "INFO" && Kind::named(&word.to_lowercase()).is_some();
    bare_words(text).windows(2).any(|pair| is_type(pair[0]) && event::is_operation(&event::canonical_name(pair[1])))
}

/// Whether a line may hold an event or a record as a map or a vector. These are not parsed, since Jepsen's printout of
/// its own verdict is full of them.
fn is_other_form(content: &str) -> bool {
    let (_, map) = content.split_once('{').unwrap_or_default();
    let words = bare_words(map);
    let has = |names: &[&str]| names.iter().any(|name| words.iter().any(|word| is_same_name(name, word)));
    let is_map = has(&["process", "client", "clientid", "call", "start", "starttime"]) && has(&["type", "f", "op"]);
    is_map || (event::is_tuple(content) && content.split_whitespace().any(is_kind))
}

/// Whether a word may be the name of a process. In a map that is printed over several lines, `:type` is a key.
fn is_name(word: &str) -> bool {
    word.contains(char::is_alphabetic) && !word.contains(['[', ']', '{', '}', '(', ')', ';', '#']) && word != ":type"
}

/// The content of a log line after the logger's prefix. The prefix names the source, one of two parts of Jepsen, in
/// one of the four layouts used over time:
///
/// - `INFO  jepsen.util - 0 :invoke :read nil`
/// - `INFO [...] jepsen worker 0 - jepsen.util 0 :invoke :read nil`
/// - `... [jepsen worker 0] jepsen.util: 0 :invoke :read nil`
/// - `... [jepsen worker 0] jepsen.print: 0 :invoke :read nil`
fn strip_log_prefix(written: &str) -> &str {
    let begins = written.trim_start();
    if begins.split_whitespace().next().is_some_and(is_number) {
        return begins;
    }
    let loggers = ["jepsen.util", "jepsen.print"];
    let after_logger = loggers.iter().filter_map(|logger| {
        let at = written.find(logger)?;
        Some((at, &written[at + logger.len()..]))
    });
    let first = after_logger.min_by_key(|(at, _)| *at);
    first.map_or(begins, |(_, rest)| {
        let rest = rest.strip_prefix(':').unwrap_or(rest).trim_start();
        rest.strip_prefix("- ").unwrap_or(rest).trim_start()
    })
}

fn is_kind(word: &str) -> bool {
    matches!(word, ":invoke" | ":ok" | ":fail" | ":info")
}

/// Whether a word looks like a process number. Invalid ones, such as -1, count too, so that their lines are reported
/// instead of skipped.
fn is_number(word: &str) -> bool {
    let digits = word.strip_prefix('-').unwrap_or(word);
    !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())
}
