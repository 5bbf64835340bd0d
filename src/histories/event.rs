//! The events of a history: invocations and completions, one per line.
//!
//! The names are Jepsen's: a `process` is a client, `f` is the operation, and the type `info` means an unknown outcome.
//!
//! The user can say with `--field` which field has a [`Role`], and `entry.fields.has(role)` is then true. Reading a
//! field (`exactly`, `first`) removes it from its [`Entry`]. [`Unread`] checks that the fields left over are harmless.

use super::datum::Datum;
use super::edn::Wrong;
use super::fields::{Entry, Field, Role, Within, value_of};
use super::left_out::{Doubt, LeftOut};
use super::model::Object;
use super::names::{Names, is_named};
use super::record::CLIENT;
use super::time::Time;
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

impl Kind {
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "invoke" => Some(Self::Invoke),
            "ok" => Some(Self::Ok),
            "fail" => Some(Self::Fail),
            "info" => Some(Self::Info),
            _ => None,
        }
    }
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

    /// False for the event of a named process that no model could take, such as an injected fault.
    pub fn may_be_of_client(&self, names: &Names) -> bool {
        !is_named(self.process) || (is_operation(&self.f) && !names.is_nemesis(self.process))
    }
}

/// The content of one history entry.
pub(super) struct ParsedEntry {
    /// Its fields `index` and `time`, if given. They serve only to warn of entries that are out of order.
    pub order: [Option<Time>; 2],
    pub event: Event,
}

/// Whether a text begins with an event as a vector, `[process type f value]`, and not with a list of
/// events.
pub(super) fn is_tuple(text: &str) -> bool {
    let inside = text.trim_start().strip_prefix('[').map(str::trim_start);
    let begins_process = |first: char| first.is_alphanumeric() || matches!(first, '-' | ':' | '"');
    inside.is_some_and(|inside| inside.starts_with(begins_process))
}

/// An event from a vector that holds process, type, f and value.
pub(super) fn parse_tuple(line: u64, datum: &Datum, names: &mut Names, left_out: &mut LeftOut) -> Result<Event, Wrong> {
    let items = match datum {
        Datum::List(items) if items.len() >= 3 => items,
        _ => {
            let why = text!(
                "`{datum}` is not an event; write a map with process, type, f and value, as in {{:process 0, :type :ok, :f :read, :value 1}}",
                "`{datum}` 不是事件；请写一个含有 process、type、f 和 value 的映射，例如 {{:process 0, :type :ok, :f :read, :value 1}}"
            );
            return Err(Wrong { line, why });
        }
    };
    let event = parse_parts(line, [0, 1, 2, 3].map(|at| items.get(at).cloned()), names)?;
    // A completion may go on with the reason for its failure.
    let items_max = if event.kind == Kind::Invoke { 4 } else { 5 };
    if items.len() > items_max {
        left_out.note(line, Doubt::AfterValue);
    }
    Ok(event)
}

/// Parses an event from a map. The fields that are left over go to `unread`.
pub(super) fn parse_entry(
    mut entry: Entry<'_>,
    object: Object,
    names: &mut Names,
    unread: &mut Unread,
) -> Result<ParsedEntry, Wrong> {
    const TOP: &[Within] = &[Within::Entry];
    let line = entry.line;
    let order = ["index", "time"].map(|name| Time::read(&entry.exactly(name)?.value));
    // `Some` only for `versioned-kv`, and then it holds the error code, if any, which that model takes as an answer.
    let versioned_reply = (object == Object::VersionedKv).then(|| versioned::reply(&mut entry, TOP));
    let mut take = |role: Role, name: &str, other_names: &[&str]| match entry.fields.has(role) {
        true => entry.first(role, TOP, &[name]),
        false => entry.exactly(name).or_else(|| entry.first(role, TOP, other_names)),
    };
    let process = take(Role::Client, "process", CLIENT);
    let kind = take(Role::Status, "type", &[]);
    let f = take(Role::Op, "f", &["op"]);
    let key = take(Role::Key, "key", &[]);
    let mut value_field = take(Role::Value, "value", &[]);
    let is_call = kind.as_ref().and_then(|it| it.value.name()) == Some("invoke");
    if entry.fields.has(Role::Output) && !is_call {
        value_field = entry.first(Role::Output, TOP, &[]);
    }
    let parts = [process, kind, f, value_field.clone()].map(|it| it.map(|it: Field| it.value));
    let mut event = parse_parts(line, parts, names)?;
    if event.may_be_of_client(names) {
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
    Ok(ParsedEntry { order, event })
}

/// An event without a key.
fn parse_parts(line: u64, parts: [Option<Datum>; 4], names: &mut Names) -> Result<Event, Wrong> {
    let [process_field, type_field, f, value] = parts;
    let kind = kind(line, type_field.as_ref().and_then(Datum::name));
    let Some(process) = process_field else {
        return Err(if kind.is_ok() { lacks_process(line) } else { neither_event_nor_record(line) });
    };
    let process = names.number(line, &process)?;
    let f = f.as_ref().and_then(Datum::name).map(canonical_name);
    if names.is_nemesis(process) {
        // A fault need have neither a type nor a name.
        let kind = kind.unwrap_or(Kind::Info);
        return Ok(Event { line, process, kind, f: f.unwrap_or_default(), key: None, value: Datum::Nil });
    }
    let kind = kind?;
    let Some(f) = f else {
        if value.as_ref().is_some_and(is_transaction) {
            let why = text!(
                "the value is a transaction of several operations, which cannot be checked here; Jepsen's Elle checks those",
                "这个值是由多个操作组成的事务，这里无法检查；请用 Jepsen 的 Elle"
            );
            return Err(Wrong { line, why });
        }
        let why = text!(
            "the event names no operation; write f, as in `\"f\": \"read\"`, or name its field with `--field op=NAME`",
            "事件没有说明是什么操作；请写出 f，例如 `\"f\": \"read\"`，或用 `--field op=字段名` 指明字段"
        );
        return Err(Wrong { line, why });
    };
    Ok(Event { line, process, kind, f, key: None, value: value.unwrap_or(Datum::Nil) })
}

/// The name by which the models know an operation.
pub(super) fn canonical_name(f: &str) -> String {
    let f = f.to_lowercase();
    match &*f {
        // Jepsen's test of causal consistency calls the first read of a key so.
        "read-init" => "read".to_owned(),
        "del" => "delete".to_owned(),
        _ => f,
    }
}

/// Whether some model has this operation, or it is a transaction. Only clients do such things.
pub(super) fn is_operation(f: &str) -> bool {
    const CHANGES: &str =
        "write put append cas delete acquire release enqueue add remove increment decrement transfer txn transaction";
    is_query(f) || CHANGES.split(' ').any(|change| change == f)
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

fn lacks_process(line: u64) -> Wrong {
    let why = text!(
        "the event has no process; add the number or name of its client as `process`, or name its field with `--field client=NAME`",
        "事件没有说明属于哪个进程；请写出 process，或用 `--field client=字段名` 指明字段"
    );
    Wrong { line, why }
}

fn neither_event_nor_record(line: u64) -> Wrong {
    let why = text!(
        "this is neither an event, with `process` and a `type` such as invoke, nor a record, with `call` and `return`; name such fields with `--field client=NAME,status=NAME` or `--field call=NAME,return=NAME`. If the operations are in a list inside it, give that list alone",
        "这既不是事件（有 `process` 和 invoke 之类的 `type`），也不是记录（有 `call` 和 `return`）；请用 `--field client=字段名 --field status=字段名` 或 `--field call=字段名 --field return=字段名` 指明这些字段。如果操作在它里面的某个列表中，请只给出那个列表"
    );
    Wrong { line, why }
}

pub(super) fn kind(line: u64, name: Option<&str>) -> Result<Kind, Wrong> {
    if let Some(kind) = name.and_then(Kind::named) {
        return Ok(kind);
    }
    let why = match name {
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
