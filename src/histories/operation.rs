//! Translates a history's calls into a model's operations.
//!
//! A [`Call`] has the operation's name (`f`), its `argument`, and its `end`: the position and value of its answer, or
//! `None` if the outcome is unknown. A call that does not fit the model gives a [`Wrong`], an error with its line.

use super::datum::Datum;
use super::edn::Wrong;
use super::event::{Event, Kind, is_query, is_transaction};
use super::pair::Call;
use super::vocabulary::is_blank;
use crate::checks::linearizable::{
    Answer, Counter, Lock, Model, Operation, Queue, Register, Value, counter, lock, queue, register,
};
use crate::i18n::{Text, text};
use crate::session::words::nearest;

/// One call in a model's terms: its input, and its output if it returned.
pub(super) type Translated<M> = (<M as Model>::Input, Option<<M as Model>::Output>);

/// The operations of a history, and the key of each.
pub(super) type History<M> = (Vec<Operation<M>>, Vec<Option<Datum>>);

/// Translates every call with `translate`, keeping its client, key and position in the history.
pub(super) fn history<M: Model>(
    calls: &mut [Call],
    translate: impl Fn(&mut Call) -> Result<Translated<M>, Wrong>,
) -> Result<History<M>, Wrong> {
    let (mut operations, mut keys) = (Vec::new(), Vec::new());
    for call in calls {
        let (input, output) = translate(call)?;
        let end = call.end.as_ref().map(|(point, _)| point.nth);
        operations.push(Operation {
            client: call.process,
            called: call.called.nth,
            input,
            answer: end.zip(output).map(|(at, output)| Answer { at, output }),
        });
        keys.push(call.key.clone());
    }
    Ok((operations, keys))
}

/// Translates calls on a register, with or without compare-and-set.
pub(super) fn register_history(calls: &mut [Call], has_cas: bool) -> Result<History<Register>, Wrong> {
    history(calls, |call| {
        if has_cas {
            check_known(call, "cas-register", &["read", "write", "cas", "delete"])?;
        } else if call.f == "cas" {
            let why = text!(
                "the model register has no `cas`; use the model `cas-register`",
                "模型 register 没有 `cas`；请用模型 `cas-register`"
            );
            return Err(wrong(call, why));
        } else {
            check_known(call, "register", &["read", "write", "delete"])?;
        }
        check_single_object(call)?;
        match &*call.f {
            "read" => Ok(read(call)),
            "write" => Ok((register::Input::Write(content(&call.argument)), write_output(call)?)),
            "delete" => delete(call),
            _ => cas(call),
        }
    })
}

/// Translates calls on a key-value store, where an empty string counts as no value.
pub(super) fn store_history(calls: &mut [Call]) -> Result<History<Register>, Wrong> {
    const KNOWN: [&str; 7] = ["get", "read", "put", "write", "cas", "append", "delete"];
    history(calls, |call| {
        if !KNOWN.contains(&&*call.f) {
            return Err(unknown(call, "kv", &["get", "put", "append", "cas", "delete"]));
        }
        let is_bare_key = matches!(call.argument, Datum::Text(_) | Datum::Keyword(_) | Datum::Number(_));
        if call.key.is_none() && call.f == "delete" && is_bare_key {
            take_as_key(call);
        } else if call.key.is_none() {
            split_key(call)?;
        }
        let (input, output) = match &*call.f {
            "get" | "read" => read(call),
            "put" | "write" => (register::Input::Write(content(&call.argument)), write_output(call)?),
            "cas" => cas(call)?,
            "delete" => delete(call)?,
            _ => (append_input(call)?, write_output(call)?),
        };
        Ok((without_empty(input), output.map(answer_without_empty)))
    })
}

/// Translates calls on a lock or a semaphore. A fenced lock answers with a token.
pub(super) fn lock_history(calls: &mut [Call], is_fenced: bool) -> Result<History<Lock>, Wrong> {
    history(calls, |call| {
        check_known(call, "lock", &["acquire", "release"])?;
        if let (true, "acquire", Some((_, Datum::Number(token)))) = (is_fenced, &*call.f, &call.end) {
            return Ok((lock::Input::Fenced(call.process, *token), Some(())));
        }
        if matches!(&call.end, Some((_, Datum::Bool(false)))) {
            let why = text!(
                "the answer to `{}` is false; write fail for an operation that was refused",
                "`{}` 的答复是 false；被拒绝的操作请写成 fail",
                call.f
            );
            return Err(error_at_answer(call, why));
        }
        if call.argument != Datum::Nil {
            // The value may name one of several locks, and treating them as one would give a wrong verdict.
            let why = text!(
                "`{}` has the value {}, but a lock takes none; leave it out, or, if there are several locks, write which one as `key`",
                "`{}` 的值是 {}，而锁的操作没有值；请去掉，如果有多个锁，请用 `key` 指明是哪一个",
                call.f,
                call.argument
            );
            return Err(wrong(call, why));
        }
        check_acknowledgement(call)?;
        let output = call.end.as_ref().map(|_| ());
        match &*call.f {
            "acquire" => Ok((lock::Input::Acquire(call.process), output)),
            _ => Ok((lock::Input::Release(call.process), output)),
        }
    })
}

/// Translates calls on a FIFO queue.
pub(super) fn queue_history(calls: &mut [Call]) -> Result<History<Queue>, Wrong> {
    history(calls, |call| {
        check_known(call, "queue", &["enqueue", "dequeue"])?;
        check_single_object(call)?;
        match &*call.f {
            "enqueue" => {
                let Some(value) = content(&call.argument) else {
                    let why = text!("`enqueue` has no value; write one", "入队的操作没有值；请写出一个值");
                    return Err(wrong(call, why));
                };
                check_acknowledgement(call)?;
                let output = call.end.as_ref().map(|_| queue::Output::Done);
                Ok((queue::Input::Enqueue(value), output))
            }
            _ => {
                let taken = |datum: &Datum| queue::Output::Taken(content(datum));
                let output = call.end.as_ref().map(|(_, datum)| taken(datum));
                Ok((queue::Input::Dequeue, output))
            }
        }
    })
}

/// Translates calls on a counter.
pub(super) fn counter_history(calls: &mut [Call]) -> Result<History<Counter>, Wrong> {
    history(calls, |call| counter_operation(call))
}

/// One operation on a counter. The counter's output is itself an option: the count for a read, and `None` for an add.
pub(super) fn counter_operation(call: &Call) -> Result<Translated<Counter>, Wrong> {
    match (&*call.f, &call.argument) {
        ("read", _) => match &call.end {
            None => Ok((counter::Input::Read, None)),
            Some((_, Datum::Number(count))) => Ok((counter::Input::Read, Some(Some(i128::from(*count))))),
            Some((_, other)) => {
                let (least, most) = (i64::MIN, i64::MAX);
                let why = text!(
                    "the counter was read as {other}; write a whole number from {least} to {most}",
                    "计数器读到的是 {other}；请写一个从 {least} 到 {most} 的整数"
                );
                Err(error_at_answer(call, why))
            }
        },
        ("add" | "increment", Datum::Number(amount)) => add(call, *amount),
        ("increment", Datum::Nil) => add(call, 1),
        ("decrement", Datum::Nil) => add(call, -1),
        ("decrement", Datum::Number(amount)) if *amount > i64::MIN => add(call, -amount),
        ("add" | "increment" | "decrement", other) => {
            // A decrement is added with its sign flipped, and the minimum value cannot be negated.
            let least = if call.f == "decrement" { -i64::MAX } else { i64::MIN };
            let most = i64::MAX;
            let why = text!(
                "the value of `{}` cannot be {other}; write a whole number from {least} to {most}",
                "`{}` 的值不能是 {other}；请写一个从 {least} 到 {most} 的整数",
                call.f
            );
            Err(wrong(call, why))
        }
        _ => Err(unknown(call, "counter", &["add", "increment", "decrement", "read"])),
    }
}

fn add(call: &Call, amount: i64) -> Result<Translated<Counter>, Wrong> {
    check_acknowledgement(call)?;
    Ok((counter::Input::Add(amount), call.end.as_ref().map(|_| None)))
}

fn read(call: &Call) -> Translated<Register> {
    let holds = |datum: &Datum| register::Output::Holds(content(datum));
    let output = call.end.as_ref().map(|(_, datum)| holds(datum));
    (register::Input::Read, output)
}

fn write_output(call: &Call) -> Result<Option<register::Output>, Wrong> {
    check_acknowledgement(call)?;
    Ok(call.end.as_ref().map(|_| register::Output::Done))
}

/// A delete writes nil. The model cannot tell whether it found a value, so an answer that may say so is refused.
fn delete(call: &Call) -> Result<Translated<Register>, Wrong> {
    if !is_blank(&call.argument) {
        let why = text!(
            "`delete` has the value {}, but takes none; leave it out, or write `cas` with [FROM nil] if it deletes only that value",
            "`delete` 的值是 {}，而删除没有值；请去掉，如果它只删除这个值，请写成 `cas` 和 [旧值 nil]",
            call.argument
        );
        return Err(wrong(call, why));
    }
    if let Some((_, answer)) = &call.end
        && check_acknowledgement(call).is_err()
    {
        let why = text!(
            "`delete` answers {answer}, which cannot be checked; write fail if it did not happen, and otherwise leave the answer out, or write `--field ignore=NAME` for its field",
            "`delete` 的答复是 {answer}，这无法检查；没有发生的删除请写成 fail，否则请去掉答复，或对它所在的字段写 `--field ignore=字段名`"
        );
        return Err(error_at_answer(call, why));
    }
    Ok((register::Input::Write(None), write_output(call)?))
}

/// Reads the argument of a call as its key, as in `delete "a"`. Its answer may repeat it.
fn take_as_key(call: &mut Call) {
    let key = std::mem::replace(&mut call.argument, Datum::Nil);
    if let Some((_, answer)) = &mut call.end
        && *answer == key
    {
        *answer = Datum::Nil;
    }
    call.key = Some(key);
}

fn cas(call: &Call) -> Result<Translated<Register>, Wrong> {
    let pair = match &call.argument {
        Datum::List(pair) => &pair[..],
        _ => &[],
    };
    let [from, to] = pair else {
        let why = text!("`cas` needs two values; write [FROM TO]", "`cas` 需要两个值；请写成 [旧值 新值]");
        return Err(wrong(call, why));
    };
    let is_swapped = match &call.end {
        Some((_, Datum::Bool(false))) => false,
        _ => {
            check_acknowledgement(call)?;
            true
        }
    };
    let output = register::Output::Swapped(is_swapped);
    let input = register::Input::Cas(content(from), content(to));
    Ok((input, call.end.as_ref().map(|_| output)))
}

fn append_input(call: &Call) -> Result<register::Input, Wrong> {
    match &call.argument {
        Datum::Text(text) => Ok(register::Input::Append(text.clone())),
        _ => Err(wrong(
            call,
            text!("only a string can be appended; write it in quotes", "只能追加字符串；请用引号括起来"),
        )),
    }
}

/// Splits `[key value]` arguments, if they certainly hold keys: every argument is a pair, even that of an operation
/// that takes no value, as in `read [:x nil]`.
pub(super) fn split_keys(calls: &mut [Call], events: &[Event]) -> Result<(), Wrong> {
    let is_keyed = |call: &Call| match &call.argument {
        _ if call.key.is_some() || is_transaction(&call.argument) => false,
        // `[key [from to]]` or `[key from to]`.
        Datum::List(all) if call.f == "cas" => matches!(all[..], [_, Datum::List(_)] | [_, _, _]),
        argument => is_pair(argument),
    };
    // An operation that failed is no call, but shows the form too.
    let has_only_key = |event: &Event| {
        let is_nil = matches!(&event.value, Datum::List(pair) if matches!(pair[..], [_, Datum::Nil]));
        event.kind == Kind::Invoke && is_nil && (is_query(&event.f) || event.f == "acquire")
    };
    match calls.iter().all(is_keyed) && events.iter().any(has_only_key) {
        true => calls.iter_mut().try_for_each(split_key),
        false => Ok(()),
    }
}

pub(super) fn is_pair(datum: &Datum) -> bool {
    matches!(datum, Datum::List(items) if items.len() == 2)
}

/// Jepsen's independent keys: the key comes with the value, as `[key value]`.
fn split_key(call: &mut Call) -> Result<(), Wrong> {
    let is_cas = call.f == "cas";
    let is_delete = call.f == "delete";
    let key_and_value = |datum: &Datum| match datum {
        Datum::List(pair) if pair.len() == 2 => Some((pair[0].clone(), pair[1].clone())),
        // A compare-and-set may have both of its values beside the key.
        Datum::List(all) if is_cas && all.len() == 3 => Some((all[0].clone(), Datum::List(all[1..].to_vec()))),
        _ => None,
    };
    let Some((key, argument)) = key_and_value(&call.argument) else {
        let why = text!(
            "the event has no key; write `key`, or [KEY VALUE] as the value",
            "事件没有键；请写出 `key`，或把值写成 [键 值]"
        );
        return Err(wrong(call, why));
    };
    if let Some((point, answer)) = &mut call.end {
        match key_and_value(answer) {
            Some((answer_key, value)) if answer_key == key => *answer = value,
            // A bare acknowledgement of a `cas` or a `delete` need not repeat the key.
            None if (is_cas || is_delete) && matches!(answer, Datum::Nil | Datum::Bool(_)) => {}
            _ => {
                let why = text!(
                    "the answer is not about the key {key}; write [{key} VALUE]",
                    "答复的不是键 {key}；请写成 [{key} 值]"
                );
                let line = point.line;
                return Err(Wrong { line, why });
            }
        }
    }
    (call.key, call.argument) = (Some(key), argument);
    Ok(())
}

/// Checks that the call concerns a single object. A pair looks like Jepsen's independent keys, and treating many
/// objects as one would give a confident but wrong verdict.
pub(super) fn check_single_object(call: &Call) -> Result<(), Wrong> {
    let has_pair = match (&*call.f, &call.argument) {
        // Its own pair holds the expected value and the new value.
        ("cas", Datum::List(items)) => items.iter().any(is_pair),
        (_, argument) => is_pair(argument),
    };
    let (line, pair) = match &call.end {
        _ if call.key.is_some() => return Ok(()),
        _ if has_pair => (call.called.line, &call.argument),
        Some((point, answer)) if call.f != "cas" && is_pair(answer) => (point.line, answer),
        _ => return Ok(()),
    };
    let why = text!(
        "{pair} looks like [KEY VALUE] of one of several objects; split the history by key, give each event a `key`, or use the model `kv`",
        "{pair} 像是多个对象之一的 [键 值]；请按键拆分历史，或在每个事件中写出 `key`，或用模型 `kv`"
    );
    Err(Wrong { line, why })
}

/// Checks the answer of an operation that returns nothing: it must be nil, true, or an echo of the request.
pub(super) fn check_acknowledgement(call: &Call) -> Result<(), Wrong> {
    match &call.end {
        None | Some((_, Datum::Nil | Datum::Bool(true))) => Ok(()),
        Some((_, answer)) if *answer == call.argument => Ok(()),
        Some((point, answer)) => {
            let (f, argument, line) = (&call.f, &call.argument, point.line);
            let why = text!(
                "`{f}` of {argument} answers {answer}; write {argument} or nothing",
                "`{f}` 的值是 {argument}，答复却是 {answer}；答复请写 {argument}，或者不写"
            );
            Err(Wrong { line, why })
        }
    }
}

pub(super) fn content(datum: &Datum) -> register::Content {
    match datum {
        Datum::Nil => None,
        Datum::Number(number) => Some(Value::Number(*number)),
        Datum::Text(text) => Some(Value::Text(text.clone())),
        other => Some(Value::Term(other.to_string())),
    }
}

pub(super) fn not_empty(content: register::Content) -> register::Content {
    content.filter(|value| *value != Value::Text(String::new()))
}

fn without_empty(input: register::Input) -> register::Input {
    match input {
        register::Input::Write(value) => register::Input::Write(not_empty(value)),
        register::Input::Cas(from, to) => register::Input::Cas(not_empty(from), not_empty(to)),
        other => other,
    }
}

fn answer_without_empty(output: register::Output) -> register::Output {
    match output {
        register::Output::Holds(value) => register::Output::Holds(not_empty(value)),
        other => other,
    }
}

/// Refuses an operation that the model lacks. This comes before any complaint about its value.
pub(super) fn check_known(call: &Call, model: &str, known: &[&str]) -> Result<(), Wrong> {
    match known.contains(&&*call.f) {
        true => Ok(()),
        false => Err(unknown(call, model, known)),
    }
}

pub(super) fn unknown(call: &Call, model: &str, known: &[&str]) -> Wrong {
    if matches!(&*call.f, "txn" | "transaction") || is_transaction(&call.argument) {
        let why = text!(
            "`{}` is a transaction of several operations, which cannot be checked here; Jepsen's Elle checks those",
            "`{}` 是由多个操作组成的事务，这里无法检查；请用 Jepsen 的 Elle",
            call.f
        );
        return wrong(call, why);
    }
    let f = &call.f;
    let why = match nearest(f, known.iter().copied()) {
        Some(near) => text!(
            "the model {model} has no `{f}`; did you mean `{near}`?",
            "模型 {model} 没有 `{f}`；是否想写 `{near}`？"
        ),
        None => {
            text!("the model {model} has no `{f}`; it has {}", "模型 {model} 没有 `{f}`；它支持 {}", known.join(", "))
        }
    };
    wrong(call, why)
}

/// A refusal that names the line of a call's answer.
pub(super) fn error_at_answer(call: &Call, why: Text) -> Wrong {
    let line = call.end.as_ref().map_or(call.called, |(end, _)| *end).line;
    Wrong { line, why }
}

pub(super) fn wrong(call: &Call, why: Text) -> Wrong {
    let line = call.called.line;
    Wrong { line, why }
}
