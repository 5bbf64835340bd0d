//! Extracts the clients' history from a run's trace, and checks it for linearizability.

use super::register::{Input, Output, Register};
use super::{Answer, Model, Operation, Report, Value, check_by_key};
use crate::protocols::register;
use crate::sim::{NodeId, Protocol, Record, What};
use core::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// A request translated for the checker, as its key and the model's input; `None` leaves it out of the history.
pub type Asked<K, I> = Option<(K, I)>;

/// The outcome that a reply reports for its operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Told<O> {
    /// It took effect, with this answer.
    Answer(O),
    /// It may have taken effect, or may yet.
    Nothing,
    /// It did not take effect, and never will.
    Failed,
}

/// The operations that clients asked for in a run, as a history with the key of each. `to_input` and
/// `to_output` translate the protocol's requests and replies; a request that gives `None` is left
/// out. Times are the numbers of records, so that they name the moments on the page.
///
/// The trace lists a handler's calls before its replies. An answer therefore takes the time of its handler, so that it
/// precedes the queued request that it releases. An answer to a call of the same handler keeps its own time.
pub fn recorded<'a, P: Protocol, M: Model, K>(
    records: impl IntoIterator<Item = &'a Record<P>>,
    to_input: impl Fn(&P::Request) -> Asked<K, M::Input>,
    to_output: impl Fn(&P::Reply) -> Told<M::Output>,
) -> (Vec<Operation<M>>, Vec<K>) {
    let mut history: Vec<(Operation<M>, K)> = Vec::new();
    let mut calls = Calls::default();
    for record in records {
        let at = u64::from(record.id.0);
        match &record.what {
            What::Invoked { node, op, request } => {
                // A client whose disk was wiped restarts its numbering: its earlier request stays unanswered.
                calls.end(*node, *op);
                if let Some((key, input)) = to_input(request) {
                    calls.begin(*node, *op, history.len());
                    let operation = Operation { client: u64::from(node.0), called: at, input, answer: None };
                    history.push((operation, key));
                }
            }
            What::Replied { node, op, reply } => {
                let Some(index) = calls.end(*node, *op) else {
                    continue;
                };
                let operation = &mut history[index].0;
                let handler = record.cause.map(|cause| u64::from(cause.0));
                let at = handler.filter(|at| *at > operation.called).unwrap_or(at);
                match reply.as_ref().map_or(Told::Nothing, &to_output) {
                    Told::Answer(output) => operation.answer = Some(Answer { at, output }),
                    Told::Nothing => {}
                    Told::Failed => calls.fail(operation.called),
                }
            }
            _ => {}
        }
    }
    history.retain(|(operation, _)| !calls.has_failed(operation.called));
    history.into_iter().unzip()
}

/// The calls of a history. The maps are behind functions so that no protocol compiles them again.
#[derive(Default)]
struct Calls {
    /// The place in the history of each call that waits, by its client and number.
    waiting: BTreeMap<(NodeId, u64), usize>,
    /// The call times of the operations that are known to have had no effect.
    failed: BTreeSet<u64>,
}

impl Calls {
    fn begin(&mut self, client: NodeId, op: u64, index: usize) {
        self.waiting.insert((client, op), index);
    }

    fn end(&mut self, client: NodeId, op: u64) -> Option<usize> {
        self.waiting.remove(&(client, op))
    }

    fn fail(&mut self, called: u64) {
        self.failed.insert(called);
    }

    fn has_failed(&self, called: u64) -> bool {
        self.failed.contains(&called)
    }
}

/// A command to the replicated register, with its key.
pub fn register_input(command: &register::Command) -> (register::Key, Input) {
    let content = |value: register::Value| Some(Value::Number(i64::from(value)));
    match *command {
        register::Command::Put { key, value } => (key, Input::Write(content(value))),
        register::Command::Get { key } => (key, Input::Read),
        register::Command::Cas { key, expect, value } => (key, Input::Cas(expect.and_then(content), content(value))),
    }
}

/// An answer of the replicated register.
pub fn register_output(reply: &register::Reply) -> Told<Output> {
    Told::Answer(match *reply {
        register::Reply::Written => Output::Done,
        register::Reply::Value(value) => {
            let content = value.map(|value| Value::Number(i64::from(value)));
            Output::Holds(content)
        }
        register::Reply::Swapped(is_swapped) => Output::Swapped(is_swapped),
    })
}

/// Checks the responses to clients of the replicated register, exploring at most `limit` configurations per key.
pub fn judged_register<P>(records: &mut dyn Iterator<Item = &Record<P>>, limit: u64) -> Judged
where
    P: Protocol<Request = register::Command, Reply = register::Reply>,
{
    let to_input = |command: &register::Command| Some(register_input(command));
    check_register_history(&recorded(records, to_input, register_output), limit)
}

/// Not generic, so that the checker is compiled once for all protocols of a register.
#[inline(never)]
fn check_register_history(history: &(Vec<Operation<Register>>, Vec<register::Key>), limit: u64) -> Judged {
    judged(&Register::default(), history, limit)
}

/// The result of checking a run's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Judged {
    /// The result of the check. It identifies operations by their index in `calls`.
    pub report: Report,
    /// The number of the record of each operation's call.
    pub calls: Vec<u64>,
    /// How many operations have an unknown outcome.
    pub unknown: usize,
}

/// Checks the recorded history, exploring at most `limit` configurations per key.
pub fn judged<M: Model, K: Ord>(model: &M, (history, keys): &(Vec<Operation<M>>, Vec<K>), limit: u64) -> Judged {
    let ranks = ranks(keys.len(), &|one, other| keys[one].cmp(&keys[other]));
    check_ranked(model, history, &ranks, limit)
}

/// The rank of each of `count` keys; equal keys share a rank. With ranks for keys, the checker is compiled once per
/// model and not once per key type.
fn ranks(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let order = super::sorting::order(count, compare);
    let mut ranks = vec![0; count];
    for pair in order.windows(2) {
        ranks[pair[1]] = ranks[pair[0]] + usize::from(compare(pair[0], pair[1]).is_lt());
    }
    ranks
}

fn check_ranked<M: Model>(model: &M, history: &[Operation<M>], ranks: &[usize], limit: u64) -> Judged {
    Judged {
        report: check_by_key(model, history, ranks, limit),
        calls: history.iter().map(|operation| operation.called).collect(),
        unknown: history.iter().filter(|one| one.answer.is_none()).count(),
    }
}
