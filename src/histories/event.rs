//! The events of a history: invocations and completions, one per line.
//!
//! The names are Jepsen's: a `process` is a client, `f` is the operation, and the type `info` means an unknown outcome.
//!
//! The user can say with `--field` which field has a [`Role`], and `entry.fields.has(role)` is then true. Reading a
//! field (`exactly`, `first`) removes it from its [`Entry`]. [`Unread`] checks that the fields left over are harmless.

use super::datum::Datum;
use super::edn::Wrong;
use super::fields::{Entry, Field, Role, Within, value_of};
use super::model::Object;
use super::unread::{Understood, Unread};
use super::versioned;
use crate::i18n::text;

/// The type of an event.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

/// One event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Event {
    pub line: u64,
    pub process: u64,
    pub kind: Kind,
    /// The operation's name, such as `write`.
    pub f: String,
    pub key: Option<Datum>,
    pub value: Datum,
}

impl Event {
    /// Reconstructs the invocation that this event completes. A write keeps its value. A read's value is its answer, so
    /// it becomes nil, and `[key value]` becomes `[key nil]`.
    pub fn invocation(&self) -> Self {
        let value = match &self.value {
            _ if !is_query(&self.f) => self.value.clone(),
            Datum::List(pair) if pair.len() == 2 && self.key.is_none() => {
                Datum::List(vec![pair[0].clone(), Datum::Nil])
            }
            _ => Datum::Nil,
        };
        Self { kind: Kind::Invoke, value, ..self.clone() }
    }
}

/// The content of one history entry.
pub(super) struct ParsedEntry {
    pub line: u64,
    /// Its fields `index` and `time`, if given. They serve only to warn of entries that are out of order.
    pub order: [Option<i64>; 2],
    /// `None` when it is no event of a client, such as a fault that was injected.
    pub event: Option<Event>,
}

/// Whether a text begins with an event as a vector, `[process type f value]`, and not with a list of
/// events.
pub(super) fn is_tuple(text: &str) -> bool {
    let inside = text.trim_start().strip_prefix('[').map(str::trim_start);
    inside.is_some_and(|inside| {
        let first = inside.chars().next();
        let keyword = inside.strip_prefix(":nemesis").is_some();
        keyword || first.is_some_and(|first| first.is_ascii_digit() || first == '-')
    })
}

/// An event from a vector that holds process, type, f and value.
pub(super) fn parse_tuple(line: u64, datum: &Datum) -> Result<ParsedEntry, Wrong> {
    let parts = match datum {
        Datum::List(items) if items.len() >= 3 => [0, 1, 2, 3].map(|at| items.get(at).cloned()),
        _ => {
            let why = text!(
                "`{datum}` is not an event; write a map with process, type, f and value, as in {{:process 0, :type :ok, :f :read, :value 1}}",
                "`{datum}` 不是事件；请写一个含有 process、type、f 和 value 的映射，例如 {{:process 0, :type :ok, :f :read, :value 1}}"
            );
            return Err(Wrong { line, why });
        }
    };
    let (order, event) = (Default::default(), parse_parts(line, parts)?);
    Ok(ParsedEntry { line, order, event })
}

/// Parses an event from a map. The fields that are left over go to `unread`.
pub(super) fn parse_entry(mut entry: Entry<'_>, object: Object, unread: &mut Unread) -> Result<ParsedEntry, Wrong> {
    const TOP: &[Within] = &[Within::Entry];
    let line = entry.line;
    let order = ["index", "time"].map(|name| match value_of(entry.exactly(name)) {
        Some(Datum::Number(number)) => Some(number),
        _ => None,
    });
    // `Some` only for `versioned-kv`, and then it holds the error code, if any, which that model takes as an answer.
    let versioned_reply = (object == Object::VersionedKv).then(|| versioned::reply(&mut entry, TOP));
    let mut take = |role, name| match entry.fields.has(role) {
        true => entry.first(role, TOP, &[name]),
        false => entry.exactly(name),
    };
    let [process, kind, f, key, mut value_field] = [
        (Role::Client, "process"),
        (Role::Status, "type"),
        (Role::Op, "f"),
        (Role::Key, "key"),
        (Role::Value, "value"),
    ]
    .map(|(role, name)| take(role, name));
    let is_call = kind.as_ref().and_then(|it| it.value.name()) == Some("invoke");
    if entry.fields.has(Role::Output) && !is_call {
        value_field = entry.first(Role::Output, TOP, &[]);
    }
    let parts = [process, kind, f, value_field.clone()].map(|it| it.map(|it: Field| it.value));
    let mut event = parse_parts(line, parts)?;
    if let Some(event) = &mut event {
        event.key = key.map(|it| it.value);
        if let Some(error_code) = versioned_reply {
            let version = value_of(entry.first(Role::Version, TOP, &["version"]));
            // `merge_version` takes an argument and an answer, but an event has only one of the two. So its value is
            // passed as both, and the result that applies is kept.
            let values = [(); 2].map(|()| Some(event.value.clone()));
            let [argument, answer] = versioned::merge_version(is_query(&event.f), values, version, error_code);
            event.value = if is_call { argument } else { answer }.unwrap_or(Datum::Nil);
        }
        // These fields only explain an outcome that `type` already gives.
        entry.remove(TOP, &["error", "exception"]);
        let understood = Understood {
            f: &event.f,
            has_key: event.key.is_some(),
            is_request: is_call,
            is_done: event.kind == Kind::Ok,
            is_answered: object.is_answered(&event.f),
            given: value_field.as_ref(),
        };
        unread.note(entry, &understood);
    }
    Ok(ParsedEntry { line, order, event })
}

/// An event without a key; `None` if it is not of a client.
fn parse_parts(line: u64, [process_field, type_field, f, value]: [Option<Datum>; 4]) -> Result<Option<Event>, Wrong> {
    let Some(process) = process(line, process_field.as_ref())? else {
        return Ok(None);
    };
    let kind = kind(line, type_field.as_ref().and_then(Datum::name))?;
    let Some(f) = f.as_ref().and_then(Datum::name) else {
        if value.as_ref().is_some_and(is_transaction) {
            let why = text!(
                "the value is a transaction of several operations, which cannot be checked here; Jepsen's Elle checks those",
                "这个值是由多个操作组成的事务，这里无法检查；请用 Jepsen 的 Elle"
            );
            return Err(Wrong { line, why });
        }
        let why = text!(
            "the event names no operation; write f, as in `\"f\": \"read\"`",
            "事件没有说明是什么操作；请写出 f，例如 `\"f\": \"read\"`"
        );
        return Err(Wrong { line, why });
    };
    Ok(Some(Event { line, process, kind, f: canonical_name(f), key: None, value: value.unwrap_or(Datum::Nil) }))
}

/// Jepsen's test of causal consistency calls the first read of a key `read-init`.
pub(super) fn canonical_name(f: &str) -> String {
    if f == "read-init" { "read" } else { f }.to_owned()
}

/// Whether a value is a list of Elle's steps, such as `[[:append 1 5] [:r 2 nil]]`.
pub(super) fn is_transaction(value: &Datum) -> bool {
    let is_step = |step: &Datum| {
        matches!(step, Datum::List(parts) if parts.len() == 3
            && matches!(parts[0].name(), Some("r" | "w" | "append")))
    };
    matches!(value, Datum::List(steps) if !steps.is_empty() && steps.iter().all(is_step))
}

/// Whether an operation takes no value, and answers with one.
pub(super) fn is_query(f: &str) -> bool {
    matches!(f, "read" | "get" | "dequeue" | "drain")
}

/// The number of a process; `None` for those that are no clients.
pub(super) fn process(line: u64, process: Option<&Datum>) -> Result<Option<u64>, Wrong> {
    // Some programs write every number as a string.
    if let Some(Datum::Text(digits)) = process
        && let Ok(number @ 0..) = digits.parse::<i64>()
    {
        return Ok(Some(number.unsigned_abs()));
    }
    let why = match process {
        Some(Datum::Number(number)) if *number >= 0 => return Ok(Some(number.unsigned_abs())),
        Some(Datum::Keyword(_)) => return Ok(None),
        Some(Datum::Text(name)) if name == "nemesis" => return Ok(None),
        Some(other) => text!(
            "the process `{other}` is not a number from 0 to {}; give each client one",
            "`{other}` 不是进程号；请给每个客户端一个从 0 到 {} 的编号",
            i64::MAX
        ),
        None => text!(
            "the event has no process; add the number of its client as `process`, or name its field with `--field client=NAME`",
            "事件没有说明属于哪个进程；请写出 process，或用 `--field client=字段名` 指明字段"
        ),
    };
    Err(Wrong { line, why })
}

pub(super) fn kind(line: u64, name: Option<&str>) -> Result<Kind, Wrong> {
    let why = match name {
        Some("invoke") => return Ok(Kind::Invoke),
        Some("ok") => return Ok(Kind::Ok),
        Some("fail") => return Ok(Kind::Fail),
        Some("info") => return Ok(Kind::Info),
        Some(other) => text!(
            "`{other}` is not a type of event; write invoke, ok, fail or info",
            "`{other}` 不是事件的类型；请写 invoke、ok、fail 或 info"
        ),
        None => text!(
            "the event has no type; write invoke, ok, fail or info. For a record of a whole operation, name its times with `--field call=NAME,return=NAME`",
            "事件没有类型；请写 invoke、ok、fail 或 info。如果这是整个操作的记录，请用 `--field call=字段名 --field return=字段名` 指明它的时间"
        ),
    };
    Err(Wrong { line, why })
}
