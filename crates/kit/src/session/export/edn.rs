//! The client history in Jepsen's format. Where a lesson judges its history, `netsplit lin` must come to the same verdict.
//!
//! Each `Call` becomes two lines: its invocation, and its completion unless it is still pending. Both name a *process*,
//! which is Jepsen's term for a thread of a client.

use super::quoted;
use crate::register;
use crate::session::api::history::{Operation, Outcome};
use crate::session::api::views::EventKind;
use crate::session::lesson::declarations::Returned;
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::protocols::register::Reply;
use engine::sim::{Micros, RecordId};
use std::collections::{BTreeMap, BTreeSet};

const NIL: &str = "nil";

/// Jepsen's `:type` of a completion. `Info` means that the result is unknown.
#[derive(Copy, Clone, PartialEq, Eq)]
enum End {
    Ok,
    Fail,
    Info,
}

/// An operation, or a part of one, in Jepsen's terms.
#[derive(Clone)]
struct Call<'a> {
    operation: &'a Operation,
    function: &'a str,
    key: Option<&'a str>,
    /// The `:value` of the invocation.
    asked: String,
    /// The `:type` and the `:value` of the completion; unused while the operation is pending.
    answer: (End, String),
}

/// The keys that clients used.
pub fn keys(run: &Session) -> Vec<String> {
    let operations = run.history(usize::MAX, Lang::En);
    let is_for_knossos = false;
    let keys = operations.iter().filter_map(|operation| call(operation, is_for_knossos).key);
    let keys: BTreeSet<&str> = keys.collect();
    keys.into_iter().map(str::to_owned).collect()
}

/// The whole history, or that of one key as the history of a single register.
pub fn history(run: &Session, only_key: Option<&str>) -> String {
    let operations = run.history(usize::MAX, Lang::En);
    let mut calls = Vec::new();
    for operation in &operations {
        let is_for_knossos = only_key.is_some();
        let call = call(operation, is_for_knossos);
        match (only_key, run.accounts()) {
            (Some(_), _) if call.key != only_key => {}
            (Some(_), _) => calls.push(Call { key: None, ..call }),
            (None, Some((count, _))) => calls.extend(bank_calls(call, count)),
            (None, None) => calls.push(call),
        }
    }
    let mut processes = Processes::of(&operations);
    let mut process_of_call = vec![0; calls.len()];
    let mut lines = Vec::new();
    for (_, index, at, is_end) in in_order(run, &calls) {
        let call = &calls[index];
        let client = call.operation.client.index();
        if !is_end {
            process_of_call[index] = processes.take(client);
        } else if call.answer.0 != End::Info {
            processes.free[client].push(process_of_call[index]);
        }
        lines.push(line(call, process_of_call[index], at, is_end));
    }
    format!("[{}]\n", lines.join("\n "))
}

/// A process makes one call at a time, and none after a call without a definite result. A client therefore takes as many
/// as it needs, numbered as Jepsen does: with n clients, client c gets c, c + n, c + 2n and so on.
struct Processes {
    /// The idle processes of each client.
    free: Vec<Vec<usize>>,
    /// The next new process of each client.
    next: Vec<usize>,
}

impl Processes {
    fn of(operations: &[Operation]) -> Self {
        let clients = operations.iter().map(|it| it.client.index() + 1);
        let count = clients.max().unwrap_or(0);
        Self { free: vec![Vec::new(); count], next: (0..count).collect() }
    }

    fn take(&mut self, client: usize) -> usize {
        self.free[client].pop().unwrap_or_else(|| {
            let process = self.next[client];
            self.next[client] += self.next.len();
            process
        })
    }
}

/// All invocations and completions in order, each as (record to sort by, index in `calls`, time, is a completion).
fn in_order(run: &Session, calls: &[Call]) -> BTreeSet<(RecordId, usize, Micros, bool)> {
    let rows = run.events(None, usize::MAX, None, &[EventKind::Client], Lang::En);
    let handlers: BTreeMap<RecordId, RecordId> = rows.iter().filter_map(|row| Some((row.id, row.cause?))).collect();
    let mut events = BTreeSet::new();
    for (index, call) in calls.iter().enumerate() {
        let invoked = call.operation.invoked;
        events.insert((invoked.record, index, invoked.at, false));
        if let Some(ended) = call.operation.ended {
            // A handler records the client's next request before the reply that let it begin. Sorting the reply by the
            // event that ran the handler puts it first, unless that would put it before its own invocation.
            let handler = handlers.get(&ended.record).copied();
            let record = handler.filter(|record| *record > invoked.record);
            events.insert((record.unwrap_or(ended.record), index, ended.at, true));
        }
    }
    events
}

fn line(call: &Call, process: usize, at: Micros, is_end: bool) -> String {
    let (kind, value) = match &call.answer {
        _ if !is_end => ("invoke", &call.asked),
        (End::Ok, value) => ("ok", value),
        (End::Fail, value) => ("fail", value),
        (End::Info, value) => ("info", value),
    };
    let value = match call.key {
        Some(key) => format!("[{} {value}]", quoted(key)),
        None => value.clone(),
    };
    let (function, nanoseconds) = (call.function, at.0 * 1_000);
    format!("{{:process {process}, :type :{kind}, :f :{function}, :value {value}, :time {nanoseconds}}}")
}

/// Translates an operation from script syntax, such as `put x 1`. With `is_for_knossos`, a `cas` whose comparison
/// failed becomes `:fail`, the only form that the Knossos checker knows; otherwise it is `:ok` with the value `false`.
fn call(operation: &Operation, is_for_knossos: bool) -> Call<'_> {
    let words = operation.asked.as_str();
    let parts: Vec<&str> = words.split(' ').collect();
    let modelled = match parts[..] {
        ["put", key, value] => Some(("write", value.to_owned(), Some(key))),
        ["get", key] => Some(("read", NIL.to_owned(), Some(key))),
        ["cas", key, "none", to] => Some(("cas", format!("[{NIL} {to}]"), Some(key))),
        ["cas", key, from, to] => Some(("cas", format!("[{from} {to}]"), Some(key))),
        ["add", amount] => Some(("add", edn_value(amount), None)),
        ["sub", amount] => Some(("decrement", edn_value(amount), None)),
        _ => None,
    };
    // Checkers have a model for the forms above. Any other request is exported with its own verb and text.
    let is_modelled = modelled.is_some();
    let (function, asked, key) = modelled.unwrap_or_else(|| match words.split_once(' ') {
        Some((verb, rest)) => (verb, quoted(rest), None),
        None => (words, NIL.to_owned(), None),
    });
    let is_reply = |words: &str, reply| words == register::reply(reply, Lang::En);
    let answer = match (&operation.outcome, operation.returned) {
        (Outcome::Unknown | Outcome::Pending, _) => (End::Info, asked.clone()),
        (_, Some(Returned::Done)) => (End::Ok, asked.clone()),
        (_, Some(Returned::Failed)) => (End::Fail, asked.clone()),
        (_, Some(Returned::Value(None))) => (End::Ok, NIL.to_owned()),
        (_, Some(Returned::Value(Some(value)))) => (End::Ok, value.to_string()),
        // No client wrote this text as a value, so a checker rejects the read.
        (Outcome::Answered(reply), Some(Returned::Conflict(_))) => (End::Ok, quoted(reply)),
        (Outcome::Answered(reply), None) => match function {
            "cas" if is_reply(reply, Reply::Swapped(false)) => match is_for_knossos {
                true => (End::Fail, asked.clone()),
                false => (End::Ok, "false".to_owned()),
            },
            "write" | "cas" | "add" | "decrement" if is_modelled => (End::Ok, asked.clone()),
            "read" if is_reply(reply, Reply::Value(None)) => (End::Ok, NIL.to_owned()),
            "read" => (End::Ok, edn_value(reply)),
            _ => (End::Ok, quoted(reply)),
        },
    };
    Call { operation, function, key, asked, answer }
}

/// A number as it is, and anything else in quotes.
fn edn_value(words: &str) -> String {
    match words.parse::<i64>() {
        Ok(number) => number.to_string(),
        Err(_) => quoted(words),
    }
}

/// Translates a request to the calls of Jepsen's bank workload, which has `count` accounts.
fn bank_calls(call: Call<'_>, count: u16) -> Vec<Call<'_>> {
    let transfer = |from: i64, to: i64, amount: i64| {
        let asked = format!("{{:from {from}, :to {to}, :amount {amount}}}");
        Call { function: "transfer", answer: (call.answer.0, asked.clone()), asked, ..call.clone() }
    };
    let words = call.operation.asked.split([' ', '>']);
    let numbers: Vec<i64> = words.filter_map(|word| word.parse().ok()).collect();
    let count = i64::from(count);
    match (call.function, &numbers[..]) {
        ("move", &[amount, from, to]) => vec![transfer(from, to, amount)],
        // `share` divides the amount equally among all the other accounts.
        ("share", &[amount, from]) => {
            (1..=count).filter(|to| *to != from).map(|to| transfer(from, to, amount / (count - 1).max(1))).collect()
        }
        ("audit", []) => vec![audit(call)],
        _ => vec![call],
    }
}

/// An audit is a read that answers with the total alone.
fn audit(mut call: Call<'_>) -> Call<'_> {
    if let Outcome::Answered(reply) = &call.operation.outcome
        && call.answer.0 == End::Ok
    {
        call.answer.1 = edn_value(reply.rsplit(' ').next().unwrap_or_default());
    }
    Call { function: "read", ..call }
}
