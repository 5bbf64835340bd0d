//! Sorts the calls and returns of timed records into one sequence of events.
//!
//! Two operations *touch* if one returns at the very time at which the other is called. They count as concurrent,
//! unless they belong to one client. If only one client's operations touch at some time, the sequence can express that:
//! other calls, its return, its call, other returns. With two such clients, every sequence would also order one
//! client's operation before the other's. These [`Ties`] are left to `in_order.rs`.

use super::edn::Wrong;
use super::event::{Event, Kind};
use super::record::Record;
use crate::i18n::text;
use std::collections::BTreeMap;

/// An operation's place among those of its client. It follows every answered operation with a smaller number.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Rank {
    pub client: u64,
    pub number: usize,
}

/// The order of clients' operations, where the order of the events does not hold it.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Ties {
    /// By the index of the operation's first event.
    pub ranks: BTreeMap<u64, Rank>,
    /// Two orders in which the tied events may have happened: if the records were written at their returns, and if at
    /// their calls. Each gives the new index of every event that it moves.
    pub guesses: [BTreeMap<u64, u64>; 2],
}

/// The call or the return of a record.
#[derive(Copy, Clone)]
struct Endpoint {
    time: i128,
    record: usize,
    is_end: bool,
    rank: Option<Rank>,
}

/// The events in the order of their times. `warning` is set if some client's own order cannot be determined.
pub(super) fn events(records: Vec<Record>, warning: &mut Option<Wrong>) -> (Vec<Event>, Ties) {
    let ranks = ranks(&records, warning);
    let mut endpoints = Vec::new();
    for (record, (one, rank)) in records.iter().zip(ranks).enumerate() {
        let ends = one.events.iter().zip([false, true]);
        endpoints.extend(ends.map(|(&(time, _), is_end)| Endpoint { time, record, is_end, rank }));
    }
    endpoints.sort_by_key(|it| (it.time, it.is_end));
    let (mut ties, mut tied, mut start) = (Ties::default(), BTreeMap::new(), 0);
    for instant in endpoints.chunk_by_mut(|one, other| one.time == other.time) {
        let clients = touching_clients(instant);
        let rank = |it: &Endpoint| it.rank.filter(|it| clients.binary_search(&it.client).is_ok());
        if clients.len() == 1 {
            // Other clients' calls, then this client's events by rank, then other clients' returns.
            instant.sort_by_key(|it| (it.is_end && rank(it).is_none(), rank(it), it.is_end));
        } else if clients.len() > 1 {
            tied.extend(instant.iter().filter_map(|it| Some((it.record, rank(it)?))));
            for (guess, is_by_calls) in ties.guesses.iter_mut().zip([false, true]) {
                let order = guess_order(instant, is_by_calls).into_iter();
                guess.extend(order.map(|nth| start + nth as u64).zip(start..));
            }
        }
        start += instant.len() as u64;
    }
    let calls = (0..).zip(&endpoints).filter(|(_, it)| !it.is_end);
    ties.ranks = calls.filter_map(|(nth, it)| Some((nth, *tied.get(&it.record)?))).collect();
    let mut remaining: Vec<_> = records.into_iter().map(|it| it.events.into_iter()).collect();
    let events = endpoints.iter().filter_map(|it| remaining[it.record].next());
    (events.map(|(_, event)| event).collect(), ties)
}

/// The clients that end an operation at an instant and begin a later one, in order.
fn touching_clients(instant: &[Endpoint]) -> Vec<u64> {
    let mut all: Vec<_> = instant.iter().filter_map(|it| Some((it.rank?, it.is_end))).collect();
    all.sort_unstable();
    let pairs = all.windows(2).filter(|pair| {
        let ((rank, is_end), (next_rank, next_is_end)) = (pair[0], pair[1]);
        rank.client == next_rank.client && is_end && !next_is_end
    });
    let mut clients: Vec<u64> = pairs.map(|it| it[0].0.client).collect();
    clients.dedup();
    clients
}

/// An order of the events of an instant. A client's return and its next call stay together, and such pairs are in the
/// order of the file. Other calls come first, and other returns last.
fn guess_order(instant: &[Endpoint], is_by_calls: bool) -> Vec<usize> {
    let mut order: Vec<usize> = (0..instant.len()).collect();
    order.sort_by_key(|nth| (instant[*nth].rank, instant[*nth].is_end));
    let mut sort_keys: Vec<usize> = instant.iter().map(|it| if it.is_end { usize::MAX } else { 0 }).collect();
    for pair in order.windows(2) {
        let [end, call] = [instant[pair[0]], instant[pair[1]]];
        let clients = end.rank.zip(call.rank);
        if clients.is_some_and(|(one, other)| one.client == other.client) && end.is_end && !call.is_end {
            let sort_key = 1 + if is_by_calls { call.record } else { end.record };
            (sort_keys[pair[0]], sort_keys[pair[1]]) = (sort_key, sort_key);
        }
    }
    order.sort_by_key(|nth| sort_keys[*nth]);
    order
}

/// An answered operation's times, and the index of its record.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Span {
    called: i128,
    returned: i128,
    record: usize,
}

/// The rank of each record. Those that failed have none, nor have those of a client that does several things at once.
fn ranks(records: &[Record], warning: &mut Option<Wrong>) -> Vec<Option<Rank>> {
    let mut clients: BTreeMap<u64, (Vec<Span>, Vec<_>)> = BTreeMap::new();
    for (nth, record) in records.iter().enumerate() {
        let Some(client) = record.client else {
            continue;
        };
        let (answered, unknown) = clients.entry(client).or_default();
        match &record.events[..] {
            [call] => unknown.push((call.0, nth)),
            [call, end] if end.1.kind == Kind::Ok => {
                answered.push(Span { called: call.0, returned: end.0, record: nth })
            }
            _ => {}
        }
    }
    let mut ranks = vec![None; records.len()];
    for (client, (mut answered, unknown)) in clients {
        // Only the file can order operations that take no time, and only if it is in order.
        let is_in_order = answered.is_sorted();
        answered.sort_unstable();
        if let Some(pair) = answered.windows(2).find(|it| it[1].called < it[0].returned) {
            let touches_another = |it: &Span| {
                answered.binary_search_by_key(&it.returned, |next| next.called).is_ok_and(|at| answered[at] != *it)
            };
            if warning.is_none() && answered.iter().any(touches_another) {
                let line = |span: Span| records[span.record].events[0].1.line;
                *warning = Some(overlap(client, line(pair[1]), line(pair[0])));
            }
            continue;
        }
        // Answered operations get odd numbers, so that unanswered ones fit between them on even numbers.
        let mut number = 0;
        for (at, span) in answered.iter().enumerate() {
            let has_same_times =
                at > 0 && (answered[at - 1].called, answered[at - 1].returned) == (span.called, span.returned);
            if is_in_order || !has_same_times {
                number = 2 * at + 1;
            }
            ranks[span.record] = Some(Rank { client, number });
        }
        for (called, nth) in unknown {
            let is_before =
                |it: &Span| it.returned <= called && (it.called < called || (is_in_order && it.record < nth));
            let number = 2 * answered.partition_point(is_before);
            ranks[nth] = Some(Rank { client, number });
        }
    }
    ranks
}

fn overlap(client: u64, line: u64, other: u64) -> Wrong {
    let why = text!(
        "client {client} begins this operation before the one at line {other} has ended, so its operations that touch are taken to overlap too; give each thread its own client number to keep their order",
        "客户端 {client} 在第 {other} 行的操作结束之前就发起了这个操作，所以它的首尾相接的操作也按重叠处理；要保持先后顺序，请给每个线程单独的客户端编号"
    );
    Wrong { line, why }
}
