//! How to read a trace: the tree of its spans, and which part of it took longest (Dapper 2010).
//!
//! A call has two spans: the caller's (`call`), and below it the callee's (`work`). The difference between their
//! durations was spent on the network. What remains of `work` without its queue and its own calls is the service's
//! work.

use super::{Kind, Span, callees};
use engine::sim::{Micros, NodeId};

/// The spans of a trace, in the order in which they came.
pub fn spans_of(all: &[Span], trace: u128) -> Vec<&Span> {
    all.iter().filter(|span| span.trace == trace).collect()
}

/// A line of the tree: a call, as both ends have measured it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Row<'a> {
    /// The caller's span; `None` if it is missing, and for the root, whose caller measures nothing.
    pub call: Option<&'a Span>,
    /// The callee's span; `None` if it is missing.
    pub work: Option<&'a Span>,
    /// How many calls lead to this one.
    pub depth: u8,
}

/// The tree from the root down, with each call above the calls it caused. Children of a missing
/// parent appear at the top level.
pub fn rows<'a>(spans: &[&'a Span]) -> Vec<Row<'a>> {
    let is_known = |id: u64| spans.iter().any(|span| span.id == id);
    let children_of = |id: u64| {
        let mut found = spans.to_vec();
        found.retain(|span| span.parent == Some(id));
        // Latest first, so that the stack pops the earliest child first.
        found.sort_by_key(|span| core::cmp::Reverse(span.began_us));
        found
    };
    let is_top = |span: &&&Span| span.parent.is_none_or(|id| !is_known(id));
    let tops = spans.iter().rev().filter(is_top);
    let mut stack: Vec<(&'a Span, u8)> = tops.map(|span| (*span, 0)).collect();
    // The root is popped before the spans whose parent is missing.
    stack.sort_by_key(|(span, _)| span.parent.is_none());
    // A depth-first walk. A caller's span shares its row with its child, the callee's span, so the rows
    // below it are that child's children.
    let mut rows = Vec::new();
    while let Some((span, depth)) = stack.pop() {
        let mut children = children_of(span.id);
        let is_call = matches!(span.kind, Kind::Client | Kind::Producer);
        let work = match is_call {
            true => children.pop(),
            false => Some(span),
        };
        if let Some(work) = work.filter(|_| is_call) {
            children.extend(children_of(work.id));
        }
        rows.push(Row { call: is_call.then_some(span), work, depth });
        stack.extend(children.into_iter().map(|child| (child, depth + 1)));
    }
    rows
}

/// A part of the time that a user waits.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Part {
    /// A service works.
    Work(NodeId),
    /// A request is in the queue of a service.
    Queue(NodeId),
    /// A request and its answer are on the way between two services.
    Network(NodeId, NodeId),
}

/// The slowest part and its duration. Only durations are used, so the clocks need not be right.
/// Jobs are excluded, since nothing waits for them.
pub fn slowest(spans: &[&Span]) -> Option<(Part, Micros)> {
    let rows = rows(spans);
    let mut parts = Vec::new();
    for work in rows.iter().filter_map(|row| row.work) {
        if work.kind != Kind::Server {
            continue;
        }
        let calls = spans.iter().filter(|span| span.parent == Some(work.id));
        let in_calls = calls.fold(Micros::ZERO, |sum, call| sum + call.took);
        parts.push((Part::Queue(work.service), work.queued));
        parts.push((Part::Work(work.service), work.took - work.queued - in_calls));
    }
    for row in &rows {
        if let (Some(call), Some(work)) = (row.call, row.work)
            && call.kind == Kind::Client
        {
            let network = Part::Network(call.service, work.service);
            parts.push((network, call.took - work.took));
        }
    }
    parts.into_iter().max_by_key(|(_, took)| *took)
}

/// Whether a trace is complete. A collector cannot tell, because that requires knowing which calls
/// each service makes.
pub fn is_whole(spans: &[&Span]) -> bool {
    let rows = rows(spans);
    let is_complete = |row: &Row| {
        let Some(work) = row.work else {
            return false;
        };
        let calls = spans.iter().filter(|span| span.parent == Some(work.id));
        let is_called = row.call.is_some() || work.parent.is_none();
        is_called && calls.count() == callees(work.service, work.ask).len()
    };
    let has_one_root = rows.iter().filter(|row| row.depth == 0).count() == 1;
    has_one_root && rows.iter().all(is_complete)
}
