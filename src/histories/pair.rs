//! Turns events into operations by pairing each invocation with its completion.

use super::datum::Datum;
use super::edn::Wrong;
use super::event::{Event, Kind, is_operation};
use super::left_out::{Doubt, LeftOut};
use super::names::{Names, is_named};
use crate::i18n::text;
use std::collections::BTreeMap;

/// A client's request and its completion. Failed requests never happened and do not count as calls.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Call {
    pub process: u64,
    /// The operation's name, such as `write`.
    pub f: String,
    pub key: Option<Datum>,
    /// The value that was passed, or nil.
    pub argument: Datum,
    pub called: Point,
    /// The response and its time; `None` if the outcome is unknown.
    pub end: Option<(Point, Datum)>,
}

/// An event's zero-based index in the history, and its line in the file.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Point {
    pub nth: u64,
    pub line: u64,
}

/// The state of a process.
enum Process {
    /// It is waiting for the call at this index to complete.
    Waits(usize),
    /// It never learned the outcome of its call on this line.
    Lost(u64),
}

/// The operations of a history, in order of their calls.
pub(super) fn calls(events: &[Event], names: &Names, left_out: &mut LeftOut) -> Result<Vec<Call>, Wrong> {
    let mut calls: Vec<Call> = Vec::new();
    let mut failed: Vec<usize> = Vec::new();
    let mut processes: BTreeMap<u64, Process> = BTreeMap::new();
    for (nth, event) in (0..).zip(events) {
        let point = Point { nth, line: event.line };
        if event.kind == Kind::Invoke {
            check_idle(event, processes.get(&event.process), &calls, names)?;
            processes.insert(event.process, Process::Waits(calls.len()));
            calls.push(Call {
                process: event.process,
                f: event.f.clone(),
                key: event.key.clone(),
                argument: event.value.clone(),
                called: point,
                end: None,
            });
            continue;
        }
        let index = match processes.remove(&event.process) {
            Some(Process::Waits(index)) => index,
            // An unknown outcome means nothing when there is no pending call.
            before if event.kind == Kind::Info => {
                processes.extend(before.map(|before| (event.process, before)));
                left_out.ignored += 1;
                if is_operation(&event.f) {
                    left_out.note(event.line, Doubt::Uninvoked);
                }
                continue;
            }
            _ => return Err(unmatched_completion(event, names)),
        };
        let call = &mut calls[index];
        check_same(event, call, names)?;
        match event.kind {
            Kind::Ok => call.end = Some((point, event.value.clone())),
            Kind::Fail => failed.push(index),
            // Jepsen gives a client a new number after an unknown outcome. A name stays.
            _ if is_named(event.process) => {}
            _ => {
                processes.insert(event.process, Process::Lost(event.line));
            }
        }
    }
    left_out.failed = failed.len();
    let mut is_kept = vec![true; calls.len()];
    for index in failed {
        is_kept[index] = false;
    }
    let kept = calls.into_iter().zip(is_kept).filter(|(_, kept)| *kept);
    Ok(kept.map(|(call, _)| call).collect())
}

/// Refuses an invocation by a process whose previous call is still pending, or ended with an unknown outcome.
fn check_idle(event: &Event, process: Option<&Process>, calls: &[Call], names: &Names) -> Result<(), Wrong> {
    let Some(process) = process else {
        return Ok(());
    };
    let client = names.written(event.process);
    let why = match process {
        Process::Waits(index) => text!(
            "process {client} begins an operation before the one at line {} has ended; write how that one ended, or give this one another process",
            "进程 {client} 在第 {} 行发起的操作还没有结束，这里又发起了操作；请写出前一个操作\
             如何结束，或给这个操作另一个进程号",
            calls[*index].called.line
        ),
        Process::Lost(line) => text!(
            "process {client} begins an operation after its last one ended in info at line {line}; a client continues as a new process after info, so give this one another process",
            "进程 {client} 在第 {line} 行得到 info，这里又发起了操作；结果未知之后，客户端应以\
             新的进程号继续，请给这个操作另一个进程号"
        ),
    };
    let line = event.line;
    Err(Wrong { line, why })
}

fn unmatched_completion(event: &Event, names: &Names) -> Wrong {
    let why = text!(
        "process {} gets an answer without having begun an operation; write its invoke first. If the history has no invocations at all, only sequential and causal consistency can be checked",
        "进程 {} 没有发起操作就得到了答复；请在此之前写出它的 invoke。如果整个历史都没有 invoke，就只能检查顺序一致性和因果一致性",
        names.written(event.process)
    );
    let line = event.line;
    Wrong { line, why }
}

fn check_same(event: &Event, call: &Call, names: &Names) -> Result<(), Wrong> {
    let is_key = event.key.is_none() || event.key == call.key;
    if event.f == call.f && is_key {
        return Ok(());
    }
    let why = text!(
        "process {} began {} at line {}, but this event ends a different operation; write the same f and key in both",
        "进程 {0} 在第 {2} 行发起的是 {1}，这里答复的是别的操作；请让两处的 f 和 key 相同",
        names.written(event.process),
        call.f,
        call.called.line
    );
    let line = event.line;
    Err(Wrong { line, why })
}
