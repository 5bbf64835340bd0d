//! Translates a history's calls into operations on objects that hold several values.
//!
//! A [`Call`] has the operation's name (`f`), its `argument`, and its answer (`end`). It becomes an input and an
//! optional output. For sets and banks, `None` means unanswered, `Some(None)` an acknowledged change, and
//! `Some(Some(_))` the result of a read.

use super::datum::Datum;
use super::edn::Wrong;
use super::model::{LinModel, Object};
use super::operation::{
    History, check_acknowledgement, check_known, check_single_object, content, error_at_answer, history, is_pair,
    unknown, wrong,
};
use super::pair::Call;
use crate::checks::linearizable::{Bag, Bank, Set, Value, bag, bank, set};
use crate::i18n::{Text, text};
use std::collections::{BTreeMap, BTreeSet};

/// Translates calls on a set.
pub(super) fn set_history(calls: &mut [Call]) -> Result<History<Set>, Wrong> {
    history(calls, |call| {
        if call.f == "read" {
            // A pair as the answer is just two members, but a pair as the argument suggests `[key value]`.
            let repeats_answer = || call.end.as_ref().is_some_and(|(_, answer)| *answer == call.argument);
            if is_pair(&call.argument) && !repeats_answer() {
                check_single_object(call)?;
            }
            let read = call.end.as_ref().map(|(_, answer)| members(call, answer));
            return Ok((set::Input::Read, read.transpose()?.map(Some)));
        }
        check_known(call, "set", &["add", "remove", "delete", "read"])?;
        check_single_object(call)?;
        let input = match &*call.f {
            "add" => set::Input::Add(value(call)?),
            _ => set::Input::Remove(value(call)?),
        };
        check_acknowledgement(call)?;
        Ok((input, call.end.as_ref().map(|_| None)))
    })
}

fn members(call: &Call, answer: &Datum) -> Result<BTreeSet<Value>, Wrong> {
    let items = match answer {
        Datum::Nil => &[],
        Datum::List(items) | Datum::Set(items) => &items[..],
        _ => {
            let why = text!(
                "the set was read as {answer}; write its members, as in [1 2]",
                "集合读到的是 {answer}；请写出其中的元素，例如 [1 2]"
            );
            return Err(error_at_answer(call, why));
        }
    };
    Ok(items.iter().filter_map(content).collect())
}

fn value(call: &Call) -> Result<Value, Wrong> {
    content(&call.argument).ok_or_else(|| {
        let f = &call.f;
        let why = text!("`{f}` has no value; write one", "`{f}` 没有值；请写出一个值");
        wrong(call, why)
    })
}

/// Translates calls on an unordered queue. Unless a dequeue found it empty, values are independent, so each gets a key
/// of its own and is checked separately.
pub(super) fn bag_history(calls: &mut [Call]) -> Result<History<Bag>, Wrong> {
    let finds_nothing = |call: &Call| call.f == "dequeue" && matches!(&call.end, Some((_, Datum::Nil)));
    let is_keyed_by_value = !calls.iter().any(finds_nothing);
    let (operations, mut keys) = history::<Bag>(calls, |call| {
        check_known(call, "unordered-queue", &["enqueue", "dequeue", "drain"])?;
        if call.f != "drain" {
            check_single_object(call)?;
        }
        match (&*call.f, &call.end) {
            ("enqueue", end) => {
                check_acknowledgement(call)?;
                Ok((bag::Input::Enqueue(value(call)?), end.as_ref().map(|_| ())))
            }
            (_, Some((_, taken))) => Ok((bag::Input::Dequeue(content(taken)), Some(()))),
            // A dequeue with an unknown outcome can only have taken a value that no other returned. No answer depends
            // on that, so it is treated as taking nothing.
            (_, None) if is_keyed_by_value => Ok((bag::Input::Dequeue(None), None)),
            (_, None) => {
                let why = text!(
                    "the result of this `dequeue` is unknown, and another found the queue empty: the two cannot be checked together; use the model `queue` if the queue keeps order",
                    "无法知道这次 `dequeue` 取走了什么，而另一次发现队列为空：两者无法一起检查；如果队列保持顺序，请用模型 `queue`"
                );
                Err(wrong(call, why))
            }
        }
    })?;
    if is_keyed_by_value {
        for ((key, operation), call) in keys.iter_mut().zip(&operations).zip(&*calls) {
            let value = match &operation.input {
                bag::Input::Enqueue(value) | bag::Input::Dequeue(Some(value)) => Some(value.clone()),
                // A drain that is left finds no copy of the value that it lacks: see `losses`.
                bag::Input::Dequeue(None) => content(&call.argument).filter(|_| call.f == "drain"),
            };
            let Some(value) = value else { continue };
            let value_key = Datum::Text(format!("{value:?}"));
            *key = Some(Datum::List(vec![key.take().unwrap_or(Datum::Nil), value_key]));
        }
    }
    Ok((operations, keys))
}

/// Replaces each `drain` of a queue with concurrent `dequeue`s: one for each value that it returned, and one that finds
/// the queue empty.
pub(super) fn without_drains(calls: Vec<Call>, model: Object, warn: &mut dyn FnMut(Wrong)) -> Result<Vec<Call>, Wrong> {
    let is_unordered = model == Object::Of(LinModel::UnorderedQueue);
    if !is_unordered && model != Object::Of(LinModel::Queue) {
        return Ok(calls);
    }
    // An empty answer ties all values of an unordered queue together, which unknown outcomes make too costly to check.
    let is_emptiness_checked = !is_unordered || calls.iter().all(|call| call.end.is_some());
    let mut losses = if is_emptiness_checked { Vec::new() } else { losses(&calls, warn) };
    let mut all = Vec::new();
    for call in calls {
        if call.f != "drain" {
            all.push(call);
            continue;
        }
        let Some((point, Datum::List(items) | Datum::Set(items))) = &call.end else {
            let why = text!(
                "the result of this `drain` is unknown; write the list of its values",
                "无法知道这次 `drain` 取走了什么；请写出取走的值的列表"
            );
            return Err(wrong(&call, why));
        };
        all.extend(losses.extract_if(.., |loss| loss.called == call.called));
        let empty: &[Datum] = if is_emptiness_checked { &[Datum::Nil] } else { &[] };
        all.extend(items.iter().chain(empty).map(|item| Call {
            f: "dequeue".to_owned(),
            argument: Datum::Nil,
            end: Some((*point, item.clone())),
            key: call.key.clone(),
            ..call
        }));
    }
    Ok(all)
}

/// Counts what each drain lacks: the values that were confirmed before it began, and that nobody had taken by its end. An
/// unknown dequeue may have taken one each. If there are more, the result has that drain with one of them as its argument.
fn losses(calls: &[Call], warn: &mut dyn FnMut(Wrong)) -> Vec<Call> {
    let mut losses = Vec::new();
    for drain in calls.iter().filter(|call| call.f == "drain") {
        let Some((end, _)) = drain.end else { continue };
        let (mut left, mut unknown) = (BTreeMap::<&Datum, i64>::new(), 0);
        for call in calls.iter().take_while(|call| call.called < end).filter(|call| call.key == drain.key) {
            match (&*call.f, &call.end) {
                ("enqueue", Some((confirmed, _))) if *confirmed < drain.called => {
                    *left.entry(&call.argument).or_default() += 1
                }
                ("dequeue", Some((_, taken))) => *left.entry(taken).or_default() -= 1,
                ("dequeue", None) => unknown += 1,
                ("drain", Some((_, Datum::List(taken) | Datum::Set(taken)))) => {
                    taken.iter().for_each(|value| *left.entry(value).or_default() -= 1);
                }
                _ => {}
            }
        }
        left.retain(|_, count| *count > 0);
        let (Some(value), lacking) = (left.keys().next(), left.values().sum::<i64>()) else { continue };
        if unknown > 0 {
            let why = text!(
                "confirmed values that this `drain` lacks: {lacking}, such as {value}; dequeues with an unknown outcome, which may have taken one each: {unknown}",
                "这次 `drain` 缺少 {lacking} 个已确认的值，例如 {value}；有 {unknown} 次出队结果未知，每次最多可能取走一个"
            );
            warn(wrong(drain, why));
        }
        if lacking > unknown {
            losses.push(Call { argument: (*value).clone(), end: Some((end, Datum::Nil)), ..drain.clone() });
            // One is enough for the verdict, and each count reads the whole history.
            break;
        }
    }
    losses
}

/// Translates calls on a bank with these initial balances.
pub(super) fn bank_history(calls: &mut [Call], initial: &bank::Balances) -> Result<History<Bank>, Wrong> {
    history(calls, |call| match &*call.f {
        "read" => {
            let Some((point, answer)) = &call.end else {
                return Ok((bank::Input::Read, None));
            };
            // A read may give only the total, which transfers never change. The right total fits every order, so the
            // read counts as unanswered. A wrong one becomes the balance of a made-up account, which fits no order.
            if let Datum::Number(total) = answer {
                let expected: i128 = initial.values().map(|balance| i128::from(*balance)).sum();
                let read = bank::Balances::from([(Value::Text("total".to_owned()), *total)]);
                let impossible_output = (i128::from(*total) != expected).then_some(Some(read));
                return Ok((bank::Input::Read, impossible_output));
            }
            let line = point.line;
            let read = balances(answer, &|name| known_account(name, initial));
            let read = read.map_err(|why| Wrong { line, why })?;
            Ok((bank::Input::Read, Some(Some(read))))
        }
        "transfer" => {
            let parts = ["from", "to", "amount"].map(|name| call.argument.get(name));
            let [Some(from), Some(to), Some(Datum::Number(amount))] = parts else {
                let why = text!(
                    "`transfer` of {}: write {{:from A, :to B, :amount N}}",
                    "`transfer` 的值是 {}；请写成 {{:from A, :to B, :amount N}}",
                    call.argument
                );
                return Err(wrong(call, why));
            };
            let known = |name| known_account(name, initial).map_err(|why| wrong(call, why));
            let input = bank::Input::Transfer(known(from)?, known(to)?, *amount);
            check_acknowledgement(call)?;
            Ok((input, call.end.as_ref().map(|_| None)))
        }
        _ => Err(unknown(call, "bank", &["transfer", "read"])),
    })
}

/// The account of a name. JSON's keys can only be strings, so "0" is account 0, and "a" is account :a.
fn account(name: &Datum) -> Value {
    let text = name.name().map_or_else(|| name.to_string(), str::to_owned);
    match text.parse::<i64>() {
        Ok(number) if number.to_string() == text => Value::Number(number),
        _ => Value::Text(text),
    }
}

/// An account without an initial balance would fail every history, through no fault of the bank.
fn known_account(name: &Datum, initial: &bank::Balances) -> Result<Value, Text> {
    let known = Some(account(name)).filter(|account| initial.contains_key(account));
    known.ok_or_else(|| {
        text!(
            "the account {name} has no initial balance; give every account one in the initial value, as in {{0 10, 1 20}}",
            "账户 {name} 没有初始余额；请在初始值中写出每个账户的余额，例如 {{0 10, 1 20}}"
        )
    })
}

/// Parses the initial balances.
pub(super) fn first_balances(datum: &Datum) -> Result<bank::Balances, Text> {
    balances(datum, &|name| Ok(account(name)))
}

/// Parses a map from accounts to balances.
fn balances(datum: &Datum, account: &dyn Fn(&Datum) -> Result<Value, Text>) -> Result<bank::Balances, Text> {
    let malformed = || {
        text!(
            "`{datum}` does not give the balances; write a map of whole numbers, as in {{0 10, 1 20}}",
            "`{datum}` 没有说明各账户的余额；请写成整数的映射，例如 {{0 10, 1 20}}"
        )
    };
    let Datum::Map(pairs) = datum else {
        return Err(malformed());
    };
    let mut all = bank::Balances::new();
    for (name, balance) in pairs {
        let Datum::Number(balance) = balance else {
            return Err(malformed());
        };
        if all.insert(account(name)?, *balance).is_some() {
            return Err(text!(
                "`{datum}` names the account {name} twice; keep one balance",
                "`{datum}` 中账户 {name} 出现了两次；请只保留一个余额"
            ));
        }
    }
    Ok(all)
}
