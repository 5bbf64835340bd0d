//! Detects whether a text is Jepsen's log, EDN or JSON, and parses it into events.
//!
//! An entry of EDN or JSON is either one event (`event.rs`), or a *record* of a whole operation with both of its times
//! (`record.rs`). Records are turned into events once all have been read.
//!
//! An event is an operation's invocation or its completion. As in Jepsen, `process` is the client and `f` the
//! operation.

use super::Reading;
use super::datum::Datum;
use super::edn::{Reader, Wrong};
use super::event::{self, Event, Kind, ParsedEntry};
use super::fields::Entry;
use super::record::{self, Record};
use super::touch::{self, Ties};
use super::unread::Unread;
use crate::i18n::{Text, text};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Value};

/// A parsed history.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Parsed {
    /// The events of clients, in order.
    pub events: Vec<Event>,
    /// The number of events that belong to no client, such as injected faults.
    pub others: u64,
    /// The first line of a log that looks like an event in another form and was left out, and how many
    /// there are.
    pub skipped_lines: Option<(u64, u64)>,
    /// The first line that, by its own index or time, belongs before the preceding one.
    pub out_of_order_line: Option<u64>,
    /// The index and time of the last event, if given.
    order: [Option<i64>; 2],
    /// The client of each record. A record's events have its index as their process.
    pub clients: Vec<u64>,
    /// The first line of such a record that names no client.
    pub unnamed: Option<u64>,
    /// The order of each client's operations, where equal timestamps hide it.
    pub ties: Ties,
    /// The warning about a client whose order is not known.
    pub overlap: Option<Wrong>,
    /// Whether it gives only each client's order: its records have no times, or its events no invocations.
    pub is_untimed: bool,
    /// The fields that were not read.
    pub fields: Unread,
    /// The records, until all are read.
    records: Vec<Record>,
}

/// The events of a text, in order.
pub(super) fn events(text: &str, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    // Some editors begin a file with a byte order mark, which has no bearing on the content.
    // Some programs end lines with a carriage return alone.
    if text.contains('\r') {
        return events(&text.replace("\r\n", "\n").replace('\r', "\n"), options);
    }
    let mut parsed = parse_any_format(text, options)?;
    let has_only_completions =
        !parsed.events.is_empty() && parsed.events.iter().all(|event| event.kind != Kind::Invoke);
    if has_only_completions && !options.needs_times {
        let with_invocation = |completion: Event| [completion.invocation(), completion];
        parsed.events = parsed.events.into_iter().flat_map(with_invocation).collect();
        parsed.is_untimed = true;
    }
    parsed.convert_records()?;
    Ok(parsed)
}

/// Chooses the format by the first two characters after any `[` and comments. Only JSON begins with `{"`.
fn parse_any_format(text: &str, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    let (skipped_lines, body) = trim_comments(text);
    let inside_list = body.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '[');
    let (_, entries) = trim_comments(inside_list);
    let mut letters = entries.trim_start().chars();
    let first = letters.next();
    let second = letters.find(|letter| !letter.is_whitespace());
    match (first, second) {
        (Some('{'), Some('"')) if text.lines().any(is_comment) => {
            // Comments become empty lines, which keeps the line numbers.
            let lines = text.lines().map(|line| if is_comment(line) { "" } else { line });
            json(&lines.collect::<Vec<_>>().join("\n"), options)
        }
        (Some('{'), Some('"')) => json(text, options),
        (Some('{' | '(' | '#' | ';'), _) => edn(body, skipped_lines + 1, options),
        _ if body.trim_start().starts_with('[') => edn(body, skipped_lines + 1, options),
        _ => log(text),
    }
}

/// Whether a line is a comment as people add them to JSON, or a fence of Markdown.
fn is_comment(line: &str) -> bool {
    let line = line.trim();
    // In EDN, `#` also begins tags, sets and skipped values.
    let is_hash = line.starts_with('#') && !line.starts_with("#_") && !line.contains(['{', '[']);
    let is_block = line.starts_with("/*") && line.ends_with("*/");
    is_hash || is_block || ["//", "# ", "```"].iter().any(|it| line.starts_with(it))
}

/// Trims comments and empty lines from both ends, and counts the lines trimmed from the start. Lines in the middle
/// stay, since they may be part of an EDN string.
fn trim_comments(text: &str) -> (u64, &str) {
    let is_trimmed = |line: &&str| line.trim().is_empty() || is_comment(line);
    let before = text.split_inclusive('\n').take_while(is_trimmed);
    let (count, start) = before.fold((0, 0), |(count, at), line| (count + 1, at + line.len()));
    let text = &text[start..];
    let after = text.split_inclusive('\n').rev().take_while(is_trimmed);
    (count, &text[..text.len() - after.map(str::len).sum::<usize>()])
}

impl Parsed {
    /// Turns the records, if there are any, into events in the order of their times.
    fn convert_records(&mut self) -> Result<(), Wrong> {
        let records = std::mem::take(&mut self.records);
        if records.is_empty() {
            return Ok(());
        }
        let line_of = |record: &Record| record.events.first().map(|(_, call)| call.line);
        // An open record has no time of return. The history is refused if that time may be in an unread field: in any
        // such field if all records are open, or in one that first appears in an open record.
        if records.iter().all(|record| record.is_open) {
            self.fields.check_returns()?;
        }
        // In the first record every field appears for the first time, so it is exempt.
        let open = records.iter().skip(1).filter(|record| record.is_open);
        self.fields.check_open(&open.filter_map(line_of).collect::<Vec<_>>())?;
        self.clients = records.iter().map(|it| it.client.unwrap_or(0)).collect();
        self.unnamed = records.iter().find(|it| it.client.is_none()).and_then(line_of);
        (self.events, self.ties) = touch::events(records, &mut self.overlap);
        Ok(())
    }

    /// Adds an entry of EDN or JSON. The first decides whether they are events or records.
    fn enter(&mut self, line: u64, datum: Datum, options: &Reading<'_>) -> Result<(), Wrong> {
        if self.records.is_empty() && !matches!(datum, Datum::Map(_)) {
            self.add(event::parse_tuple(line, &datum)?);
            return Ok(());
        }
        let entry = Entry::new(line, datum, options.fields);
        let has_no_events = self.events.is_empty() && self.others == 0;
        if has_no_events && self.records.is_empty() && record::is_untimed(&entry) {
            self.is_untimed = !options.needs_times;
            // An entry with `process` is more likely an event that lacks its type, and gets that error below.
            if options.needs_times && entry.rest.iter().all(|field| field.path != "process") {
                return Err(record::lacks_times(line));
            }
        }
        let is_record = !self.records.is_empty() || self.is_untimed || (has_no_events && record::is_record(&entry));
        if is_record {
            let nth = self.records.len() as u64;
            self.records.push(record::parse_entry(entry, (nth, self.is_untimed), options.model, &mut self.fields)?);
        } else {
            let found = event::parse_entry(entry, options.model, &mut self.fields)?;
            self.add(found);
        }
        Ok(())
    }

    fn add(&mut self, found: ParsedEntry) {
        let ParsedEntry { line, order, event } = found;
        // Compare with the previous event by index if both have one, and else by time. Times are less reliable, since
        // Jepsen's threads read the clock before they get their index.
        let mut index_then_time = order.iter().zip(self.order);
        let comparable = index_then_time.find_map(|(current, previous)| current.zip(previous));
        if comparable.is_some_and(|(current, previous)| current < previous) {
            self.out_of_order_line = self.out_of_order_line.or(Some(line));
        }
        self.order = order;
        match event {
            Some(event) => self.events.push(event),
            None => self.others += 1,
        }
    }
}

/// Maps or vectors one after another, or in one list.
fn edn(text: &str, line: u64, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    let mut reader = Reader::new(text, line);
    let mut parsed = Parsed::default();
    if !event::is_tuple(text) {
        reader.enter()?;
    }
    while let Some((line, datum)) = reader.next()? {
        parsed.enter(line, datum, options)?;
    }
    if let Some((line, _)) = reader.next()? {
        let why = text!("there is more text after the list; remove it", "列表之后还有内容；请去掉");
        return Err(Wrong { line, why });
    }
    Ok(parsed)
}

/// Objects one after another, or in one array.
fn json(text: &str, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    let objects: Vec<&RawValue> = if text.trim_start().starts_with('[') {
        serde_json::from_str(text).map_err(json_error)?
    } else {
        let stream = Deserializer::from_str(text).into_iter();
        stream.collect::<Result<_, _>>().map_err(json_error)?
    };
    let mut parsed = Parsed::default();
    // A parsed value is a slice of the text, so its offset gives its line.
    let (mut line, mut counted) = (1, 0);
    for object in objects {
        let at = object.get().as_ptr() as usize - text.as_ptr() as usize;
        let newlines = text[counted..at].bytes().filter(|byte| *byte == b'\n');
        line += newlines.count() as u64;
        counted = at;
        let value = serde_json::from_str(object.get()).map_err(|error| Wrong { line, ..json_error(error) })?;
        parsed.enter(line, datum(value), options)?;
    }
    Ok(parsed)
}

fn json_error(error: serde_json::Error) -> Wrong {
    // The parser says where and why in English alone.
    let why = Text::made(
        format!("this is not valid JSON: {error}; correct it there"),
        format!("从第 {} 列起不是合法的 JSON；请改正该处", error.column()),
    );
    let line = error.line() as u64;
    Wrong { line, why }
}

fn datum(value: Value) -> Datum {
    match value {
        Value::Null => Datum::Nil,
        Value::Bool(value) => Datum::Bool(value),
        Value::String(text) => Datum::Text(text),
        Value::Number(number) => match number.as_i64() {
            Some(number) => Datum::Number(number),
            None => decimal(&number.to_string()),
        },
        Value::Array(items) => Datum::List(items.into_iter().map(datum).collect()),
        Value::Object(pairs) => {
            let pair = |(key, value)| (Datum::Text(key), datum(value));
            Datum::map(pairs.into_iter().map(pair).collect())
        }
    }
}

/// Converts a number that is not written as an `i64`. JSON has one kind of number, so 1.0 is 1.
fn decimal(written: &str) -> Datum {
    let whole = written.strip_suffix(".0").and_then(|whole| whole.parse().ok());
    whole.map_or_else(|| Datum::decimal(written), Datum::Number)
}

/// Jepsen's log: one line `process type f value` per event, after the logger's prefix. Other kinds of line are
/// interspersed.
fn log(text: &str) -> Result<Parsed, Wrong> {
    let mut parsed = Parsed::default();
    for (line, written) in (1..).zip(text.lines()) {
        if let Some(found) = parse_log_line(line, written)? {
            parsed.add(found);
        } else if is_other_form(written) {
            let (first, count) = parsed.skipped_lines.unwrap_or((line, 0));
            parsed.skipped_lines = Some((first, count + 1));
        }
    }
    Ok(parsed)
}

/// The event of a line, if it has one.
fn parse_log_line(line: u64, written: &str) -> Result<Option<ParsedEntry>, Wrong> {
    let words = strip_log_prefix(written);
    let event = |event| {
        let order = Default::default();
        Ok(Some(ParsedEntry { line, order, event }))
    };
    let mut fields = words.split_whitespace();
    let (Some(process), Some(kind)) = (fields.next(), fields.next()) else {
        return Ok(None);
    };
    if is_number(process) && kind.starts_with(':') {
        return event(Some(parse_log_event(line, words)?));
    }
    // A process such as `:nemesis` is no client, so its entry is only counted.
    if process.starts_with(':') && is_kind(kind) {
        return event(None);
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
    Ok(None)
}

/// Whether a log line may hold an event as a map or a vector. These are not parsed, since Jepsen's printout of its
/// own verdict is full of them.
fn is_other_form(written: &str) -> bool {
    let words = strip_log_prefix(written);
    let is_map = words.starts_with('{') && words.contains("process") && words.contains("type");
    is_map || (event::is_tuple(words) && words.split_whitespace().any(is_kind))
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

fn parse_log_event(line: u64, words: &str) -> Result<Event, Wrong> {
    let mut reader = Reader::new(words, line);
    let mut field = || Ok(reader.next()?.map(|(_, datum)| datum));
    let process = event::process(line, field()?.as_ref())?;
    let kind = event::kind(line, field()?.as_ref().and_then(Datum::name))?;
    let f = field()?;
    // The value may be followed by the reason for failure.
    let value = field()?;
    match (process, f.as_ref().and_then(Datum::name), value) {
        (Some(process), Some(f), Some(value)) => {
            Ok(Event { line, process, kind, f: event::canonical_name(f), key: None, value })
        }
        _ => Err(Wrong {
            line,
            why: text!(
                "the event is incomplete; write process, type, f and value, as in \
                 `0 :invoke :write 3`",
                "事件不完整；请写出 process、type、f 和 value，例如 `0 :invoke :write 3`"
            ),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::super::event::Kind;
    use super::*;

    /// Lines, processes, types, names and values.
    fn read(text: &str) -> Vec<(u64, u64, Kind, String, String)> {
        let events = events(text, &Reading::PLAIN).expect("it is well formed").events;
        let words = |e: Event| (e.line, e.process, e.kind, e.f, e.value.to_string());
        events.into_iter().map(words).collect()
    }

    #[test]
    fn each_form_gives_the_same_events() {
        let expect = |lines: [u64; 2]| {
            let (f, value) = ("write".to_owned(), "3".to_owned());
            vec![(lines[0], 4, Kind::Invoke, f.clone(), value.clone()), (lines[1], 4, Kind::Ok, f, value)]
        };
        let edn = "{:process 4 :type :invoke :f :write :value 3}\n\n\
                   {:process 4, :type :ok, :f :write, :value 3}";
        assert_eq!(read(edn), expect([1, 3]));
        assert_eq!(read(&format!("\n[ {edn} ]")), expect([2, 4]));
        assert_eq!(read(&format!("; a history\n({edn})")), expect([2, 4]));
        let json = "{\"process\": 4, \"type\": \"invoke\", \"f\": \"write\", \"value\": 3}SEP\n\
                    { \"process\":4,\"type\":\"ok\",\"f\":\"write\",\"value\":3, \"time\": 1.5}";
        assert_eq!(read(&json.replace("SEP", "")), expect([1, 2]));
        let array = format!("[\n{}\n]", json.replace("SEP", ","));
        assert_eq!(read(&array), expect([2, 3]));
        let log = "INFO  jepsen.util - 4\t:invoke\t:write\t3\n\
                   INFO  jepsen.core - Analyzing\n\
                   INFO  jepsen.util - :nemesis :info :start nil\n\
                   2020-01-01 00:00:00,000 INFO [worker 4] jepsen.util: 4 :ok  :write 3 :late";
        assert_eq!(read(log), expect([1, 4]));
        assert_eq!(read("4 :invoke :write 3\n4 :ok :write 3\n"), expect([1, 2]));
    }

    #[test]
    fn the_mark_that_some_editors_put_first_is_skipped() {
        let json = r#"{"process": 4, "type": "ok", "f": "write", "value": 3}"#;
        let edn = "{:process 4 :type :ok :f :write :value 3}";
        let log = "4 :ok :write 3";
        let expect = vec![(1, 4, Kind::Ok, "write".to_owned(), "3".to_owned())];
        for text in [json, edn, log, &format!("[{json}]"), &format!("[{edn}]")] {
            assert_eq!(read(text), expect);
        }
    }

    #[test]
    fn other_lines_of_a_log_are_left_out() {
        let log = "0 okay :write 1\n200 OK\n2020 [worker 3] ok\nsaw 3 ok\nnemesis info 3\n\n7\n\
                   :nemesis :info :start nil\n0.5 seconds\n- ok :write 1\n";
        assert_eq!(read(log), []);
    }

    #[test]
    fn what_is_wrong_is_said_with_its_line() {
        let check = |text: &str, line, expect: &str| {
            let wrong = events(text, &Reading::PLAIN).expect_err(text);
            assert_eq!(wrong.line, line, "{text}");
            assert!(wrong.why.en.contains(expect), "{text}: {}", wrong.why.en);
        };
        check("\n0 :okay :read 1", 2, "`okay` is not a type");
        check("0 :ok :read", 1, "incomplete");
        check("noise\n0 ok :write 1", 2, "write `0 :ok`, or remove");
        check("INFO  jepsen.util - 0\tinvoke\t:write\t1", 1, "`0 :invoke`");
        check("12345678901234567890123 :ok :write 1", 1, "not a number from 0");
        check("-1 :ok :write 1", 1, "not a number from 0");
        check("{:process 0 :f :read}", 1, "no type");
        check("{:type :ok :f :read}", 1, "no process");
        check("{:process 0.5 :type :ok :f :read}", 1, "not a number");
        check("{:process -1 :type :ok :f :read}", 1, "not a number");
        check("{:process 0 :type :ok}", 1, "names no operation");
        check("[{:process 0 :type :ok :f :read}\n] 7", 2, "after the list");
        check("[3]", 1, "not an event");
        let event = "{:process 0 :type :ok :f :read}";
        check(&format!("\n[{event}\n{event}"), 3, "at line 2 does not end");
        check(&format!("[{event})"), 1, "closed by `)`; write `]`");
        check(&format!("({event}\n]"), 2, "closed by `]`; write `)`");
        check("[", 1, "does not end");
        check("[{\"process\": 0,\n \"type\" 3}]", 2, "not valid JSON");
        check("[\n\n{\"process\": \"a\"}]", 3, "not a number");
    }
}
