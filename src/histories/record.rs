//! Parses histories that have one record for each operation, as those of the checker Porcupine do. For example:
//! `{"client": 1, "op": "get", "key": "a", "call": 30, "output": "x", "return": 40}`.
//!
//! Fields are found by their usual names, at the top or in nested `input` and `output` maps. Each record becomes an
//! invocation and, if its outcome is known, a completion. Fields that are left over go to [`Unread`].
//!
//! A field is looked up by its [`Role`], the maps that may hold it, and its usual names. The user can name another
//! field with `--field`, and `entry.fields.has(role)` says so. `Entry::peek` only looks at a field, `first` consumes
//! it, and `only` also fails if a second candidate disagrees.
//!
//! As in Jepsen, `f` is the operation's name, and `Kind::Info` means an unknown outcome. A *query* is an operation such
//! as a read, which takes no value and answers with one.

use super::datum::Datum;
use super::edn::Wrong;
use super::event::{self, Event, Kind};
use super::fields::{Entry, Field, Role, Within, is_same_name, value_of};
use super::model::{LinModel, Object};
use super::names::Names;
use super::numbering::{Numbering, USUAL};
use super::time::{Form, Time};
use super::unread::{Understood, Unread};
use super::versioned;
use crate::i18n::text;

// The usual names of fields.
pub(super) const CLIENT: &[&str] = &["clientid", "client", "process"];
const CALL: &[&str] = &["call", "calltime", "start", "starttime"];
const RETURN: &[&str] = &["return", "returntime", "end", "endtime"];

// The maps in which a field is looked for.
const TOP: &[Within] = &[Within::Entry];
const REQUEST: &[Within] = &[Within::Entry, Within::Input];
const REPLY: &[Within] = &[Within::Entry, Within::Output];

/// One operation.
#[derive(PartialEq, Debug)]
pub(super) struct Record {
    /// `None` if the record names none.
    pub client: Option<u64>,
    /// Whether it has no return, and no status that says why.
    pub is_open: bool,
    /// Its call and, if the outcome is known, its end, each with its time.
    pub events: Vec<(i128, Event)>,
}

/// What reading a record needs of the rest of its history.
pub(super) struct Context<'a> {
    /// The record's index.
    pub nth: u64,
    pub is_untimed: bool,
    pub names: &'a mut Names,
    /// The form of all times so far.
    pub time_form: &'a mut Option<Form>,
    pub unread: &'a mut Unread,
    pub numbering: &'a mut Numbering,
}

/// Whether the first entry of a history is a whole operation, and not an event.
pub(super) fn is_record(first: &Entry<'_>) -> bool {
    let has = |role, names| first.peek(role, TOP, names).is_some_and(|it| it.value != Datum::Nil);
    let kind = first.rest.iter().find(|it| it.path == "type");
    let is_whole = match kind.and_then(|it| it.value.name()) {
        None => true,
        Some("invoke") => false,
        // A record's `type` is its outcome or its operation.
        Some(_) => has(Role::Return, RETURN) || first.rest.iter().all(|it| it.path != "process"),
    };
    (is_whole || first.fields.has(Role::Call)) && has(Role::Call, CALL)
}

/// Whether the first entry of a history is a whole operation of a client, without times. An entry with `process` and `type`
/// is an event, and so is one in which any field holds a word such as "invoke".
pub(super) fn is_untimed(first: &Entry<'_>) -> bool {
    let has = |role, names| first.peek(role, TOP, names).is_some();
    let has_named = |name: &str| first.rest.iter().any(|it| it.path == name);
    let mut fields = first.rest.iter().chain(first.named.iter().map(|(_, field)| field));
    let means_invoke =
        |word: &str| ["invoke", "call", "start", "begin", "request"].iter().any(|it| is_same_name(it, word));
    let is_event = has_named("type") && (has_named("process") || first.fields.has(Role::Client));
    let has_times = || has(Role::Call, CALL) || has(Role::Return, RETURN) || first.fields.has(Role::Call);
    has(Role::Client, CLIENT)
        && !is_event
        && !has_times()
        && !fields.any(|it| it.value.name().is_some_and(means_invoke))
}

pub(super) fn lacks_times(line: u64) -> Wrong {
    let why = text!(
        "the record has no times, and linearizability needs them; write `call` and `return`, or name them with `--field call=NAME,return=NAME`. Sequential and causal consistency need none",
        "记录没有时间，而检查可线性化需要时间；请写出 `call` 和 `return`，或用 `--field call=字段名 --field return=字段名` 指明字段。顺序一致性和因果一致性不需要时间"
    );
    Wrong { line, why }
}

/// Reads a record. Its events get its index as their process, because such histories need not tell clients apart.
pub(super) fn parse_entry(mut entry: Entry<'_>, object: Object, context: Context<'_>) -> Result<Record, Wrong> {
    let Context { nth, is_untimed, names, time_form, unread, numbering } = context;
    let line = entry.line;
    let client = match value_of(entry.first(Role::Client, TOP, CLIENT)) {
        Some(written) => Some(names.number(line, &written)?),
        None => None,
    };
    let (called, returned) = if is_untimed { sequential_times(&entry, nth)? } else { times(&mut entry, time_form)? };
    open_input(&mut entry);
    let key = value_of(entry.only(Role::Key, REQUEST, &["key"])?);
    let (f, usual_number) = name(&mut entry, key.is_some())?;
    let input = entry.peek(Role::Value, &[Within::Input], &["value"]).map(|it| it.value.clone());
    let is_query = event::is_query(&f);
    let Values { argument, answer, may_be_status } = values(&mut entry, &f, object)?;
    if let Some(number) = usual_number {
        let given = argument.as_ref().map(|it| &it.value).or(input.as_ref());
        numbering.note(line, number, given, answer.as_ref().map(|it| &it.value));
    }
    let reply = (object == Object::VersionedKv).then(|| versioned::reply(&mut entry, REPLY));
    let status = outcome(&mut entry, answer.as_ref())?;
    // Without times, only its missing answer shows that a read never returned.
    let status = if is_untimed && is_query && answer.is_none() { Kind::Info } else { status };
    let is_done = status == Kind::Ok && returned.is_some();
    if let Some(answer) = answer.as_ref().filter(|_| is_query && is_done && may_be_status) {
        unread.note_answer(line, answer);
    }
    let [request, response] = event_values(&mut entry, is_query, [&argument, &answer], reply)?;
    let is_answered = object.is_answered(&f);
    let gives_answer = is_answered && is_done;
    let understood = Understood {
        f: &f,
        has_key: key.is_some(),
        is_request: status != Kind::Fail,
        is_done,
        is_answered,
        given: if gives_answer { &answer } else { &argument }.as_ref(),
    };
    unread.note(entry, &understood);
    let event = |kind, value: Option<Datum>| {
        let (f, key, value) = (f.clone(), key.clone(), value.unwrap_or(Datum::Nil));
        Event { line, process: nth, kind, f, key, value }
    };
    let call = (called, event(Kind::Invoke, request));
    let events = match (status, returned) {
        (Kind::Fail, _) => vec![call, (called, event(Kind::Fail, None))],
        (Kind::Ok, Some(at)) => vec![call, (at, event(Kind::Ok, response))],
        _ => vec![call],
    };
    let is_open = status == Kind::Ok && returned.is_none();
    Ok(Record { client, is_open, events })
}

/// Makes the fields of `input` available. An `input` that is no map is the operation's value.
fn open_input(entry: &mut Entry<'_>) {
    for input in entry.remove(TOP, &["input"]) {
        match input.value {
            Datum::Map(_) => entry.open(Within::Input, input),
            _ => entry.rest.insert(0, input),
        }
    }
}

/// The values of the invocation and the completion. `reply` is `Some` only for `versioned-kv`, and then holds the
/// record's error code, if any.
fn event_values(
    entry: &mut Entry<'_>,
    is_query: bool,
    [argument, answer]: [&Option<Field>; 2],
    reply: Option<Option<Datum>>,
) -> Result<[Option<Datum>; 2], Wrong> {
    let is_acknowledgement = |it: &Datum| !is_query && matches!(it.name(), Some("" | "ok" | "OK"));
    let plain_values = [value_of(argument.clone()), value_of(answer.clone()).filter(|it| !is_acknowledgement(it))];
    let Some(reply) = reply else { return Ok(plain_values) };
    let side = if is_query { REPLY } else { REQUEST };
    let version = value_of(entry.only(Role::Version, side, &["version"])?);
    // Go writes every field of a struct, also on the side where it means nothing.
    entry.remove(&[Within::Input, Within::Output], &["version"]);
    Ok(versioned::merge_version(is_query, plain_values, version, reply))
}

/// The name of the operation, and its number if the usual numbering gave that name.
fn name(entry: &mut Entry<'_>, has_key: bool) -> Result<(String, Option<usize>), Wrong> {
    let mut named = value_of(entry.only(Role::Op, REQUEST, &["f", "op"])?);
    if named.is_none() && !entry.fields.has(Role::Op) {
        // Without `op`, a `type` such as "PUT" is the operation, and not its outcome.
        let kind = entry.peek(Role::Op, REQUEST, &["type"]).and_then(|it| it.value.name());
        if kind.is_some_and(|kind| event::is_operation(&event::canonical_name(kind))) {
            named = value_of(entry.first(Role::Op, REQUEST, &["type"]));
        }
    }
    let (f, usual_number) = match &named {
        Some(Datum::Number(code)) if let Some(f) = entry.fields.operation(*code) => (Some(f), None),
        // Key-value histories for Porcupine number their operations.
        Some(Datum::Number(code @ 0..3)) if has_key => (Some(USUAL[*code as usize]), Some(*code as usize)),
        named => (named.as_ref().and_then(Datum::name), None),
    };
    f.map(|f| (event::canonical_name(f), usual_number)).ok_or_else(|| {
        let why = text!(
            "the record names no operation; write `op` as a name, such as \"read\", or beside a `key` as 0 (get), 1 (put) or 2 (append). `--field 3=delete` names another number, and `--field op=NAME` reads another field",
            "记录没有说明是什么操作；请把 `op` 写成名称，例如 \"read\"，或在有 `key` 时写成 0（get）、1（put）或 2（append）。用 `--field 3=delete` 可以说明别的编号，用 `--field op=字段名` 可以改读别的字段"
        );
        let line = entry.line;
        Wrong { line, why }
    })
}

/// The fields that hold what an operation was given, and what it returned.
struct Values {
    argument: Option<Field>,
    answer: Option<Field>,
    /// Whether the answer was guessed to be the whole of `output` or `result`, where programs also put a mere status.
    may_be_status: bool,
}

fn values(entry: &mut Entry<'_>, f: &str, object: Object) -> Result<Values, Wrong> {
    let user_named_output = entry.fields.has(Role::Output);
    let (mut answer, mut may_be_status) = (entry.first(Role::Output, TOP, &["output", "result"]), false);
    match answer.take_if(|it| !user_named_output && is_wrapper(&it.value, f)) {
        // As in `"output": {"value": 1}`.
        Some(output) => {
            entry.open(Within::Output, output);
            answer = entry.first(Role::Output, &[Within::Output], &["value"]);
        }
        // As in `"output": 1`. A bank is exempt from the doubt, since nothing writes the map of balances that it reads.
        None if user_named_output || answer.as_ref().is_some_and(|it| it.value != Datum::Nil) => {
            may_be_status = !user_named_output && object != Object::Of(LinModel::Bank);
        }
        // As in `"op": "read", "value": 1`, without an output.
        None if event::is_query(f) => {
            answer = entry.only(Role::Value, REQUEST, &["value", "input"])?.or(answer);
        }
        None => {}
    }
    let argument = if event::is_query(f) {
        // A query takes no value, but Go writes every field of a struct.
        entry.remove(&[Within::Input], &["value"]);
        if user_named_output {
            entry.remove(TOP, &["value"]);
        }
        None
    } else {
        entry.only(Role::Value, REQUEST, &["value", "input"])?
    };
    Ok(Values { argument, answer, may_be_status })
}

/// Whether an output is a map around the answer. A `read` may return a map, so its wrapper must have a key `value`.
fn is_wrapper(output: &Datum, f: &str) -> bool {
    let is_value = |pair: &(Datum, Datum)| pair.0.name().is_some_and(|it| is_same_name(it, "value"));
    matches!(output, Datum::Map(pairs) if f != "read" || pairs.iter().any(is_value))
}

/// The times of the call and, if it is known, of the return.
fn times(entry: &mut Entry<'_>, form: &mut Option<Form>) -> Result<(i128, Option<i128>), Wrong> {
    let line = entry.line;
    let Some(called) = value_of(entry.only(Role::Call, TOP, CALL)?) else {
        let why = text!(
            "the record lacks its times; write `call` and `return`, as in \"call\": 10, \"return\": 20",
            "记录缺少时间；请写出 `call` 和 `return`，例如 \"call\": 10, \"return\": 20"
        );
        return Err(Wrong { line, why });
    };
    let called = ticks(line, &called, form)?;
    let Some(returned) = value_of(entry.only(Role::Return, TOP, RETURN)?) else {
        return Ok((called, None));
    };
    let returned = ticks(line, &returned, form)?;
    if returned < called {
        let why = text!(
            "the operation returns before it is called; correct its times, or leave `return` out if its outcome is unknown",
            "操作的返回早于调用；请改正时间，如果结果未知，请去掉 `return`"
        );
        return Err(Wrong { line, why });
    }
    Ok((called, Some(returned)))
}

/// Reads a time, which must have the `form` of those before it.
fn ticks(line: u64, written: &Datum, form: &mut Option<Form>) -> Result<i128, Wrong> {
    let Some(time) = Time::read(written) else {
        let why = text!(
            "the record lacks its times, since {written} is not one; write a number, or a date and time as in \"2026-03-01T12:00:00.25Z\"",
            "记录缺少时间，因为 {written} 不是时间；请写成数字，或写成日期加时间，例如 \"2026-03-01T12:00:00.25Z\""
        );
        return Err(Wrong { line, why });
    };
    if *form.get_or_insert(time.form) != time.form {
        let why = text!(
            "the time {written} cannot be compared with those before it; write all as numbers, or all with `Z` or an offset, or all without",
            "时间 {written} 无法与之前的时间比较；请全部写成数字，或全部带上 `Z` 或时区偏移，或全部不带"
        );
        return Err(Wrong { line, why });
    }
    Ok(time.ticks)
}

/// Makes up times for a history without any, so that its records follow each other in the order of the file.
fn sequential_times(entry: &Entry<'_>, nth: u64) -> Result<(i128, Option<i128>), Wrong> {
    if entry.peek(Role::Call, TOP, CALL).is_none() {
        return Ok((2 * i128::from(nth), Some(2 * i128::from(nth) + 1)));
    }
    let why = text!(
        "this record has times, but the first has none; give them to all records, or to none",
        "这条记录有时间，第一条却没有；请给所有记录都写上时间，或者都不写"
    );
    Err(Wrong { line: entry.line, why })
}

/// How the operation ended. An error alone does not say whether it took effect, and a guess could change the verdict.
fn outcome(entry: &mut Entry<'_>, answer: Option<&Field>) -> Result<Kind, Wrong> {
    const ERRORS: &[&str] = &["err", "error", "unknown"];
    const FLAGS: &[&str] = &["ok", "success"];
    let line = entry.line;
    let status = value_of(entry.only(Role::Status, TOP, &["type", "status"])?);
    let (errors, flags) = (entry.remove(REPLY, ERRORS), entry.remove(REPLY, FLAGS));
    if let Some(kind) = status {
        let name = kind.name().map_or_else(|| kind.to_string(), str::to_lowercase);
        let kind = match &*name {
            "success" | "true" => Kind::Ok,
            "timeout" | "unknown" => Kind::Info,
            _ => event::kind(line, Some(&name))?,
        };
        let false_flag = flags.iter().find(|flag| flag.value == Datum::Bool(false));
        return match false_flag.filter(|_| kind == Kind::Ok && !entry.fields.has(Role::Status)) {
            Some(Field { path, .. }) => {
                let why = text!(
                    "the record's status is {name}, but `{path}` is false; write `--field status=NAME` for the field that says whether it took effect, or `--field ignore={path}`",
                    "记录的状态是 {name}，`{path}` 却是 false；请用 `--field status=字段名` 指明哪个字段表示操作是否生效，或写 `--field ignore={path}`"
                );
                Err(Wrong { line, why })
            }
            None => Ok(kind),
        };
    }
    // Without a status, the operation succeeded, unless a field beside or inside the answer reports an error.
    let inside = match answer.map(|it| &it.value) {
        Some(Datum::Map(pairs)) => &pairs[..],
        _ => &[],
    };
    let inside = inside.iter().filter_map(|(key, value)| Some((key.name()?, value)));
    let beside = errors.iter().chain(&flags).map(|it| (it.name(), &it.value));
    let reports_error = |(name, value): &(&str, &Datum)| {
        let is_among = |names: &[&str]| names.iter().any(|it| is_same_name(it, name));
        match value {
            Datum::Bool(false) => is_among(FLAGS),
            _ => is_among(ERRORS) && *value != &Datum::Nil && !matches!(value.name(), Some("" | "OK")),
        }
    };
    let Some((name, value)) = beside.chain(inside).find(reports_error) else {
        return Ok(Kind::Ok);
    };
    let why = match versioned::is_reply(value) {
        true => text!(
            "the record reports an error, {value}; use the model `versioned-kv` for the histories of MIT 6.5840, or add `type`: fail or info",
            "记录中有错误 {value}；MIT 6.5840 的历史请用模型 `versioned-kv`，否则请加上 `type`：fail 或 info"
        ),
        false => text!(
            "the record reports an error in `{name}`; add `type`: fail if the operation did not happen, or info if that is unknown",
            "记录的 `{name}` 中有错误；请加上 `type`：操作没有发生写 fail，结果未知写 info"
        ),
    };
    Err(Wrong { line, why })
}
