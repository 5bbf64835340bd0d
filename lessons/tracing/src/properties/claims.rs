//! The safety monitors. They know which call caused which span, regardless of the headers.
//!
//! A call begins two spans, each with a `Note::Began`. The caller's note has `call: None`. The callee's has `call:
//! Some(id)`, where `id` is the caller's span. Matching the two gives the true cause, which the monitors compare with
//! what the callee has recorded.
//!
//! Their memory is bounded. So `forgotten_call` and `untimed` report no violation, but that a check is impossible.

use super::super::words::{name, short, time};
use crate::protocol::{COLLECTOR, Context, DATABASE, FRONT, Note, SAMPLED, SECOND, Tracing};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::{data_loss, noted, notes};

/// The number of calls remembered. A call that is forgotten before it arrives is not checked.
const CALLS_MAX: usize = 64;

/// Calls, each with the service that has made it.
type Calls = Vec<(Context, NodeId)>;

/// A span at a callee, and the call that has caused it.
struct CausedSpan {
    caller: &'static str,
    callee: &'static str,
    cause: Context,
    span: Context,
    parent: Option<u64>,
}

/// Remembers the calls that begin in a step, and returns the span that a remembered call causes.
fn track_calls(calls: &mut Calls, records: &[Record<Tracing>]) -> Option<CausedSpan> {
    let mut found = None;
    for (node, note) in notes(records) {
        let Note::Began { context, parent, call, .. } = note else {
            continue;
        };
        let Some(id) = call else {
            // This is a caller's span.
            if calls.len() == CALLS_MAX {
                calls.remove(0);
            }
            calls.push((*context, node));
            continue;
        };
        // A user's request is caused by no span.
        let cause = calls.iter().find(|(known, _)| known.span == *id);
        found = found.or(cause.map(|(cause, caller)| CausedSpan {
            caller: name(*caller),
            callee: name(node),
            cause: *cause,
            span: *context,
            parent: *parent,
        }));
    }
    found
}

/// Hits when a span begins whose call is no longer in `calls`. `FRONT` is exempt, since users make no spans.
pub fn forgotten_call(calls: &mut Calls, _: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let is_known = track_calls(calls, records).is_some();
    let is_called = |node, note: &Note| node != FRONT && matches!(note, Note::Began { call: Some(_), .. });
    (!is_known && noted(records, is_called))
        .then(|| Text::new("a call arrived too late to be checked.", "有一次调用到得太晚，无法检查。"))
}

/// Hits when a span has a different trace id from the call that caused it.
pub fn one_trace(calls: &mut Calls, _: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let CausedSpan { callee, cause, span, .. } = track_calls(calls, records)?;
    let (own_trace, callers_trace) = (short(span.trace), short(cause.trace));
    (span.trace != cause.trace).then(|| {
        text!(
            "{callee} works for a request of trace {callers_trace}, but has begun another trace for it, {own_trace}.",
            "{callee} 处理的请求属于调用链 {callers_trace}，它却另起了一条调用链 {own_trace}。"
        )
    })
}

/// Hits when a span's parent is not the call that caused it.
pub fn parent_known(calls: &mut Calls, _: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let CausedSpan { caller, callee, cause, span, parent } = track_calls(calls, records)?;
    // `one_trace` already reports a span that starts its own trace.
    let is_wrong = span.trace == cause.trace && parent != Some(cause.span);
    is_wrong.then(|| {
        text!(
            "{caller} called {callee}, but the span of {callee} names another call as its parent.",
            "{caller} 调用了 {callee}，{callee} 的跨度却把另一次调用记作父跨度。"
        )
    })
}

/// Hits when a service records a span of a trace that is not recorded, or the other way round.
pub fn sampled(calls: &mut Calls, _: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let CausedSpan { caller, callee, cause, span, .. } = track_calls(calls, records)?;
    let is_recorded = |context: Context| context.flags & SAMPLED != 0;
    let (does, does_not) = match (is_recorded(cause), is_recorded(span)) {
        (true, false) => (caller, callee),
        (false, true) => (callee, caller),
        _ => return None,
    };
    Some(text!(
        "{caller} called {callee}. {does} records its part of the trace, but {does_not} does not.",
        "{caller} 调用了 {callee}。{does} 记录了调用链中自己的部分，{does_not} 却没有记录。"
    ))
}

/// Hits when a service records a span although its caller does not record the call.
pub fn nested(calls: &mut Calls, world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let is_recorded = |note: &Note| matches!(note, Note::Began { context, .. } if context.flags & SAMPLED != 0);
    // `sampled` finds a mismatch in either direction. Here it counts only if the callee records.
    sampled(calls, world, records).filter(|_| notes(records).any(|(_, note)| is_recorded(note)))
}

/// The number of decisions remembered.
const DECISIONS_MAX: usize = 64;

/// Hits when the collector contradicts its earlier decision on whether to keep a trace.
pub fn one_decision(
    decisions: &mut Vec<(u128, bool)>,
    _: &World<Tracing>,
    records: &[Record<Tracing>],
) -> Option<Text> {
    let mut found = None;
    for (_, note) in notes(records) {
        let Note::Decided { trace, keep, .. } = note else {
            continue;
        };
        let known = decisions.iter().find(|(other, _)| other == trace);
        match known {
            Some((_, before)) if before != keep => found = Some(*trace),
            Some(_) => {}
            None => {
                if decisions.len() == DECISIONS_MAX {
                    decisions.remove(0);
                }
                decisions.push((*trace, *keep));
            }
        }
    }
    let trace = short(found?);
    Some(text!(
        "C keeps one part of trace {trace}, but throws the rest away.",
        "C 保留了调用链 {trace} 的一部分，却舍弃了其余部分。"
    ))
}

/// Like [`one_decision`], but forgets the earlier decisions when a collector's disk loses data.
pub fn one_remembered_decision(
    decisions: &mut Vec<(u128, bool)>,
    world: &World<Tracing>,
    records: &[Record<Tracing>],
) -> Option<Text> {
    let found = one_decision(decisions, world, records);
    if lost_decisions(world, records).is_some() {
        decisions.clear();
    }
    found
}

/// Hits when a collector's disk, which holds its decisions, loses data.
pub fn lost_decisions(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let loss = data_loss(world, records).filter(|loss| matches!(loss.node, COLLECTOR | SECOND))?;
    let who = name(loss.node);
    Some(text!("the disk of {who} lost data.", "{who} 的磁盘丢失了数据。"))
}

/// Hits if automatic orders bring a service at least as much work as its threads can do, so its queue has no bound.
pub fn overloaded(world: &World<Tracing>, _: &[Record<Tracing>]) -> Option<Text> {
    let tracing = world.protocol();
    if tracing.order_every == Micros::ZERO {
        return None;
    }
    let available_us = tracing.order_every.0 * u64::from(tracing.threads);
    // An order comes to the database twice.
    let visits = |id: NodeId| -> u64 { if id == DATABASE { 2 } else { 1 } };
    let is_overloaded = |id: &NodeId| visits(*id) * tracing.work[id.index()].0 >= available_us;
    let who = name(tracing.service_ids().find(is_overloaded)?);
    Some(text!("orders come too fast for {who}.", "订单来得太快，{who} 处理不过来。"))
}

/// Hits when a request's span begins in a step in which no message arrives, so the request has been waiting.
pub fn late_beginning(_: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let arrives = |record: &Record<Tracing>| matches!(record.what, What::Delivered { .. });
    let mut begins = notes(records).filter(|(_, note)| matches!(note, Note::Began { call: Some(_), .. }));
    let (node, _) = begins.next().filter(|_| !records.iter().any(arrives))?;
    let who = name(node);
    Some(text!(
        "A request has waited in the queue of {who}, but {who} begins its span only now.",
        "一个请求早已在 {who} 排队，{who} 却现在才开始它的跨度。"
    ))
}

/// The number of open spans remembered.
const OPEN_MAX: usize = 256;

/// Keeps the start of each open span in `open`, and returns the first hit of `check` on a span that ends. `check` gets
/// the node, the reported duration, and the duration by the node's monotonic clock (`None` if the start is forgotten).
fn check_ended_spans(
    open: &mut Vec<(u64, Micros)>,
    world: &World<Tracing>,
    records: &[Record<Tracing>],
    check: &dyn Fn(NodeId, Micros, Option<Micros>) -> Option<Text>,
) -> Option<Text> {
    let mut found = None;
    for (node, note) in notes(records) {
        let clock = world.slot(node).map(|slot| &slot.clock);
        let now = clock.map_or(Micros::ZERO, |clock| clock.monotonic(world.now()));
        match note {
            Note::Began { context, .. } => {
                if open.len() == OPEN_MAX {
                    open.remove(0);
                }
                open.push((context.span, now));
            }
            Note::Decided { .. } => {}
            Note::Ended { span } => {
                let index = open.iter().position(|(id, _)| *id == span.id);
                let took = index.map(|index| now - open.remove(index).1);
                found = found.or_else(|| check(node, span.took, took));
            }
        }
    }
    found
}

/// Hits when a span ends with a duration that differs from the time that has passed.
pub fn true_durations(
    open: &mut Vec<(u64, Micros)>,
    world: &World<Tracing>,
    records: &[Record<Tracing>],
) -> Option<Text> {
    check_ended_spans(open, world, records, &|node, reported, took| {
        let took = time(took.filter(|took| *took != reported)?);
        // A negative duration has wrapped around, so it is read as signed.
        let (who, reported) = (name(node), reported.0.cast_signed() / 1_000);
        Some(text!(
            "{who} says that its span took {reported} ms. In truth it took {took}.",
            "{who} 说自己的跨度用了 {reported} ms，实际上用了 {took}。"
        ))
    })
}

/// Hits when [`true_durations`] cannot compare a span with the true time.
pub fn untimed(open: &mut Vec<(u64, Micros)>, world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let drifts = |id: &NodeId| world.slot(*id).is_some_and(|slot| slot.clock.drift_ppm() != 0);
    if let Some(who) = world.protocol().service_ids().find(drifts).map(name) {
        return Some(text!("the clock of {who} ran at the wrong rate.", "{who} 的时钟快慢不准。"));
    }
    check_ended_spans(open, world, records, &|_, _, took| {
        took.is_none()
            .then(|| Text::new("too many spans were open to check them all.", "未结束的跨度太多，无法全部检查。"))
    })
}
