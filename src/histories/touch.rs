//! Sorts the calls and returns of timed records into one sequence of events.
//!
//! Two operations *touch* if one returns at the very time at which the other is called. They count as concurrent,
//! unless they belong to one client. If only one client's operations touch at some time, the sequence can express that:
//! other calls, its return, its call, other returns. With two such clients, every sequence would also order one
//! client's operation before the other's. These [`Ties`] are left to `in_order.rs`.
//!
//! Here a *record* is one operation of a history, with the times of its call and its return. An *instant* is all the
//! calls and returns that have the same time.

use super::edn::Wrong;
use super::event::{Event, Kind};
use super::names::Names;
use super::record::Record;
use crate::i18n::text;
use std::collections::BTreeMap;

/// An operation's place among those of its client. It follows every answered operation with a smaller number.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Rank {
    pub client: u64,
    pub number: usize,
}

/// What is known of the operations whose order within their client the sequence of events cannot express.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Ties {
    /// The rank of each such operation, by the index of its call in the sequence.
    pub ranks: BTreeMap<u64, Rank>,
    /// Two likely orders of the tied events, as maps from old to new indices. The first assumes that the file lists
    /// operations in the order of their returns, and the second in the order of their calls.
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
pub(super) fn events(records: Vec<Record>, names: &Names, warning: &mut Option<Wrong>) -> (Vec<Event>, Ties) {
    let ranks = ranks(&records, names, warning);
    let mut endpoints = Vec::new();
    for (index, (record, rank)) in records.iter().zip(ranks).enumerate() {
        // A record's first event is its call, and its second, if any, is its end.
        let events = record.events.iter().zip([false, true]);
        endpoints.extend(events.map(|(&(time, _), is_end)| Endpoint { time, record: index, is_end, rank }));
    }
    // Within an instant, calls come before returns, which makes touching operations overlap.
    endpoints.sort_by_key(|it| (it.time, it.is_end));
    let ties = order_instants(&mut endpoints);
    // Each endpoint takes the next event out of its record.
    let mut remaining: Vec<_> = records.into_iter().map(|it| it.events.into_iter()).collect();
    let events = endpoints.iter().filter_map(|it| remaining[it.record].next());
    (events.map(|(_, event)| event).collect(), ties)
}

/// Reorders each instant in which one client's operations touch. Those with several such clients become the ties.
fn order_instants(endpoints: &mut [Endpoint]) -> Ties {
    let mut ties = Ties::default();
    let mut tied_ranks_by_record = BTreeMap::new();
    let mut first_index = 0;
    for instant in endpoints.chunk_by_mut(|one, other| one.time == other.time) {
        let clients = touching_clients(instant);
        let rank_if_touching = |it: &Endpoint| it.rank.filter(|rank| clients.binary_search(&rank.client).is_ok());
        if clients.len() == 1 {
            // Other clients' calls (whose `None` sorts first), this client's events by rank, other clients' returns.
            instant.sort_by_key(|it| {
                let is_others_return = it.is_end && rank_if_touching(it).is_none();
                (is_others_return, rank_if_touching(it), it.is_end)
            });
        } else if clients.len() > 1 {
            tied_ranks_by_record.extend(instant.iter().filter_map(|it| Some((it.record, rank_if_touching(it)?))));
            for (guess, is_by_calls) in ties.guesses.iter_mut().zip([false, true]) {
                let old_indices = guess_order(instant, is_by_calls).into_iter().map(|nth| first_index + nth as u64);
                let new_indices = first_index..;
                guess.extend(old_indices.zip(new_indices));
            }
        }
        first_index += instant.len() as u64;
    }
    let calls = (0..).zip(endpoints.iter()).filter(|(_, it)| !it.is_end);
    ties.ranks = calls.filter_map(|(index, call)| Some((index, *tied_ranks_by_record.get(&call.record)?))).collect();
    ties
}

/// The clients that end one operation and begin the next at this instant, sorted.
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
/// order of the file: that of the call's record if `is_by_calls`, and else that of the return's. Other calls come
/// first, and other returns last. The result holds indices into `instant`.
fn guess_order(instant: &[Endpoint], is_by_calls: bool) -> Vec<usize> {
    const FIRST: usize = 0;
    const LAST: usize = usize::MAX;
    let mut order: Vec<usize> = (0..instant.len()).collect();
    // This puts each return right before its client's next call.
    order.sort_by_key(|nth| (instant[*nth].rank, instant[*nth].is_end));
    let mut sort_keys: Vec<usize> = instant.iter().map(|it| if it.is_end { LAST } else { FIRST }).collect();
    for pair in order.windows(2) {
        let [end, call] = [instant[pair[0]], instant[pair[1]]];
        let is_same_client = end.rank.zip(call.rank).is_some_and(|(one, other)| one.client == other.client);
        if is_same_client && end.is_end && !call.is_end {
            let position_in_file = if is_by_calls { call.record } else { end.record };
            let sort_key = FIRST + 1 + position_in_file;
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
fn ranks(records: &[Record], names: &Names, warning: &mut Option<Wrong>) -> Vec<Option<Rank>> {
    let mut clients: BTreeMap<u64, (Vec<Span>, Vec<_>)> = BTreeMap::new();
    for (nth, record) in records.iter().enumerate() {
        let Some(client) = record.client else {
            continue;
        };
        let (answered, unanswered) = clients.entry(client).or_default();
        match &record.events[..] {
            [(called, _)] => unanswered.push((*called, nth)),
            [(called, _), (returned, end)] if end.kind == Kind::Ok => {
                answered.push(Span { called: *called, returned: *returned, record: nth })
            }
            _ => {}
        }
    }
    let mut ranks = vec![None; records.len()];
    for (client, (mut answered, unanswered)) in clients {
        // Times cannot order two operations that both begin and end at one instant. Their order in the file decides,
        // provided that the file lists this client's operations chronologically. Otherwise they share a rank.
        let trusts_file_order = answered.is_sorted();
        answered.sort_unstable();
        if let Some(pair) = answered.windows(2).find(|it| it[1].called < it[0].returned) {
            // The client's operations overlap, so they get no ranks. That matters only if some of them also touch.
            let touches_another = |it: &Span| {
                answered.binary_search_by_key(&it.returned, |next| next.called).is_ok_and(|at| answered[at] != *it)
            };
            if warning.is_none() && answered.iter().any(touches_another) {
                let line = |span: Span| records[span.record].events[0].1.line;
                *warning = Some(overlap(&names.written(client), line(pair[1]), line(pair[0])));
            }
            continue;
        }
        // Answered operations get odd numbers, so that unanswered ones fit between them on even numbers.
        let mut number = 0;
        for (at, span) in answered.iter().enumerate() {
            let has_same_times =
                at > 0 && (answered[at - 1].called, answered[at - 1].returned) == (span.called, span.returned);
            if trusts_file_order || !has_same_times {
                number = 2 * at + 1;
            }
            ranks[span.record] = Some(Rank { client, number });
        }
        for (called, nth) in unanswered {
            let is_before =
                |it: &Span| it.returned <= called && (it.called < called || (trusts_file_order && it.record < nth));
            let number = 2 * answered.partition_point(is_before);
            ranks[nth] = Some(Rank { client, number });
        }
    }
    ranks
}

fn overlap(client: &str, line: u64, other: u64) -> Wrong {
    let why = text!(
        "client {client} begins this operation before the one at line {other} has ended, so its operations that touch are taken to overlap too; give each thread its own client number to keep their order",
        "客户端 {client} 在第 {other} 行的操作结束之前就发起了这个操作，所以它的首尾相接的操作也按重叠处理；要保持先后顺序，请给每个线程单独的客户端编号"
    );
    Wrong { line, why }
}
