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
use super::enclosing::{self, Member};
use super::event::{self, Event, Kind, ParsedEntry};
use super::fields::Entry;
use super::left_out::{Doubt, LeftOut};
use super::log_line;
use super::names::{Names, is_named};
use super::numbering::Numbering;
use super::record::{self, Record};
use super::time::{Form, Time};
use super::touch::{self, Ties};
use super::unread::Unread;
use crate::i18n::{Text, text};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Value};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A parsed history.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Parsed {
    /// The events of clients, in order.
    pub events: Vec<Event>,
    pub names: Names,
    pub left_out: LeftOut,
    /// The warning about the other fields of an object that encloses the history.
    pub beside: Option<Wrong>,
    /// The first line that, by its own index or time, belongs before the preceding one.
    pub out_of_order_line: Option<u64>,
    /// The index and time of the last event, if given.
    order: [Option<Time>; 2],
    /// The form of the records' times, once one has been read.
    time_form: Option<Form>,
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
    numbering: Numbering,
    /// With [`Reading::split_by`]: that field's value in each request of each process, in order.
    pub scopes: BTreeMap<u64, VecDeque<Datum>>,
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
    parsed.keep_clients();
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
    // An event may stand between two comments, or behind a fence.
    let is_block = line.starts_with("/*") && line.split_once("*/").is_some_and(|(_, after)| after.is_empty());
    let is_fence = line.starts_with("```") && !line.contains(['{', '[']);
    is_hash || is_block || is_fence || line.starts_with("//") || line.starts_with("# ")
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
    /// Leaves out the processes that are no clients: `nemesis`, and any other named one without an operation of some model.
    fn keep_clients(&mut self) {
        let of_records = self.records.iter().filter_map(|it| Some((it.client?, &it.events.first()?.1)));
        let all = self.events.iter().map(|event| (event.process, event)).chain(of_records);
        let mut clients = BTreeSet::new();
        for (process, event) in all {
            if !is_named(process) || (event::is_operation(&event.f) && !self.names.is_nemesis(process)) {
                clients.insert(process);
            }
        }
        let has_client = !clients.is_empty() || self.records.iter().any(|it| it.client.is_none());
        let (names, left_out) = (&self.names, &mut self.left_out);
        let mut keep = |process: u64, event: &Event| {
            let is_nemesis = names.is_nemesis(process);
            // Without any client, the others stay, so that the model refuses their operations by name.
            if clients.contains(&process) || (!has_client && !is_nemesis) {
                return true;
            }
            left_out.ignored += 1;
            // Jepsen records all faults as `info`.
            if event.kind != Kind::Info && !is_nemesis {
                left_out.note(event.line, Doubt::NoClient(names.written(process)));
            } else if event.kind != Kind::Info && event::is_operation(&event.f) {
                left_out.note(event.line, Doubt::Nemesis);
            }
            false
        };
        self.events.retain(|event| keep(event.process, event));
        for record in &mut self.records {
            if let (Some(client), Some((_, call))) = (record.client, record.events.first())
                && !keep(client, call)
            {
                record.events.clear();
            }
        }
    }

    /// Turns the records, if there are any, into events in the order of their times.
    fn convert_records(&mut self) -> Result<(), Wrong> {
        let records = std::mem::take(&mut self.records);
        if records.is_empty() {
            return Ok(());
        }
        self.numbering.check()?;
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
        (self.events, self.ties) = touch::events(records, &self.names, &mut self.overlap);
        Ok(())
    }

    /// Adds an entry of EDN or JSON. The first decides whether they are events or records.
    fn enter(&mut self, line: u64, datum: Datum, options: &Reading<'_>) -> Result<(), Wrong> {
        if self.records.is_empty() && !matches!(datum, Datum::Map(_)) {
            let event = event::parse_tuple(line, &datum, &mut self.names, &mut self.left_out)?;
            self.events.push(event);
            return Ok(());
        }
        let has_no_events = self.events.is_empty();
        let is_first = has_no_events && self.records.is_empty();
        if is_first && let Datum::Map(pairs) = &datum {
            enclosing::check_is_entry(line, pairs, options.fields)?;
        }
        let entry = Entry::new(line, datum, options.fields);
        if is_first && record::is_untimed(&entry) {
            self.is_untimed = !options.needs_times;
            // An entry with `process` is more likely an event that lacks its type, and gets that error below.
            if options.needs_times && entry.rest.iter().all(|field| field.path != "process") {
                return Err(record::lacks_times(line));
            }
        }
        let scope = options
            .split_by
            .map(|path| entry.rest.iter().find(|it| it.path == path).map_or(Datum::Nil, |it| it.value.clone()));
        let is_record = !self.records.is_empty() || self.is_untimed || (has_no_events && record::is_record(&entry));
        if is_record {
            let context = record::Context {
                nth: self.records.len() as u64,
                is_untimed: self.is_untimed,
                names: &mut self.names,
                time_form: &mut self.time_form,
                unread: &mut self.fields,
                numbering: &mut self.numbering,
            };
            let record = record::parse_entry(entry, options.model, context)?;
            self.add_scope(self.records.len() as u64, scope);
            self.records.push(record);
        } else {
            let found = event::parse_entry(entry, options.model, &mut self.names, &mut self.fields)?;
            self.add_scope(found.event.process, scope.filter(|_| found.event.kind == Kind::Invoke));
            self.add(found);
        }
        Ok(())
    }

    fn add_scope(&mut self, process: u64, scope: Option<Datum>) {
        if let Some(scope) = scope {
            self.scopes.entry(process).or_default().push_back(scope);
        }
    }

    fn add(&mut self, found: ParsedEntry) {
        let ParsedEntry { order, event } = found;
        // Compare with the previous event by index if both have one, and else by time. Times are less reliable, since
        // Jepsen's threads read the clock before they get their index.
        let mut index_then_time = order.iter().zip(self.order);
        let comparable = index_then_time.find_map(|(current, previous)| current.zip(previous));
        if comparable.is_some_and(|(current, previous)| current.form == previous.form && current.ticks < previous.ticks)
        {
            self.out_of_order_line = self.out_of_order_line.or(Some(event.line));
        }
        self.order = order;
        self.events.push(event);
    }
}

/// Maps or vectors one after another, or in one list. That list may be a field of the only map.
fn edn(text: &str, line: u64, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    let mut reader = Reader::new(text, line);
    let mut parsed = Parsed::default();
    if !event::is_tuple(text) {
        reader.enter()?;
    }
    let mut is_enclosed = false;
    if let Some((line, pairs)) = reader.peek_only_map() {
        let members: Vec<Member> = pairs.iter().map(Member::of_datum).collect();
        if let Some(enclosed) = enclosing::find(line, &members, options.fields)? {
            reader.enter_at(&pairs[enclosed.index].0)?;
            parsed.beside = enclosed.warning;
            is_enclosed = true;
        }
    }
    while let Some((line, datum)) = reader.next()? {
        parsed.enter(line, datum, options)?;
    }
    if !is_enclosed && let Some((line, _)) = reader.next()? {
        let why = text!("there is more text after the list; remove it", "列表之后还有内容；请去掉");
        return Err(Wrong { line, why });
    }
    Ok(parsed)
}

/// Objects one after another, or in one array. That array may be a field of the only object.
fn json(text: &str, options: &Reading<'_>) -> Result<Parsed, Wrong> {
    let mut objects: Vec<&RawValue> = if text.trim_start().starts_with('[') {
        serde_json::from_str(text).map_err(json_error)?
    } else {
        let stream = Deserializer::from_str(text).into_iter();
        stream.collect::<Result<_, _>>().map_err(json_error)?
    };
    let mut parsed = Parsed::default();
    // A parsed value is a slice of the text, so its offset gives its line.
    let offset = |value: &RawValue| value.get().as_ptr() as usize - text.as_ptr() as usize;
    let newlines = |part: &str| part.bytes().filter(|byte| *byte == b'\n').count() as u64;
    if let [only] = objects[..] {
        let fields = enclosing::json_fields(only);
        let members: Vec<Member> = fields.iter().map(Member::of_json).collect();
        if let Some(enclosed) = enclosing::find(1 + newlines(&text[..offset(only)]), &members, options.fields)? {
            let list: &RawValue = fields[enclosed.index].1;
            objects = serde_json::from_str(list.get()).map_err(json_error)?;
            parsed.beside = enclosed.warning;
        }
    }
    let (mut line, mut counted) = (1, 0);
    for object in objects {
        let at = offset(object);
        line += newlines(&text[counted..at]);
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
        let event = log_line::parse(line, written, &mut parsed.names, &mut parsed.left_out)?;
        parsed.events.extend(event);
    }
    Ok(parsed)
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
        check("[\n\n{\"process\": true, \"type\": \"ok\"}]", 3, "not a number");
    }
}
