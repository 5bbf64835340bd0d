//! Turns calls into reads and writes in their clients' order, or says why that cannot be done.
//!
//! The checkers of sequential and causal consistency take a list of [`Access`]es, whose keys and values are numbers.
//! They ignore time, so only the order among each client's accesses matters.

use super::super::names::Names;
use super::super::operation::{self, content};
use super::super::pair::Call;
use super::super::{LinModel, Object, Recording, Wrong};
use crate::checks::consistency::{Access, AccessKind, INITIAL};
use crate::checks::linearizable::register::{Input, Output};
use crate::i18n::text;
use std::collections::BTreeMap;

/// The number of a name, in the order of first use.
fn number<T: Ord>(numbers: &mut BTreeMap<T, u32>, name: T) -> u32 {
    let next = numbers.len() as u32;
    *numbers.entry(name).or_insert(next)
}

impl Recording {
    /// The reads and writes, each with the index of its call. A read without an answer says nothing, and is left out.
    pub(super) fn accesses(&self) -> Result<Vec<(Access, usize)>, Wrong> {
        let (mut calls, initial) = (self.calls.clone(), content(&self.initial));
        let ((operations, keys), initial) = match self.model {
            other if !self.has_weaker_levels() => return Err(unsupported_model(other)),
            Object::Of(LinModel::Kv) => (operation::store_history(&mut calls)?, operation::not_empty(initial)),
            _ => {
                // A `cas` is accepted here, so that the loop below refuses it with the right reason.
                let has_cas = true;
                (operation::register_history(&mut calls, has_cas)?, initial)
            }
        };
        if let Some(line) = self.unnamed {
            let why = text!(
                "this operation names no client, but sequential and causal consistency rest on each client's order; add a field `client`",
                "这个操作没有写明客户端，而顺序一致性和因果一致性要依据各客户端自己的顺序；请加上字段 `client`"
            );
            return Err(Wrong { line, why });
        }
        let (mut key_numbers, mut value_numbers) = (BTreeMap::new(), BTreeMap::from([(&initial, INITIAL)]));
        let mut all = Vec::new();
        for (call_index, (operation, key)) in operations.iter().zip(&keys).enumerate() {
            let answer = operation.answer.as_ref().map(|it| &it.output);
            let (kind, value) = match (&operation.input, answer) {
                (Input::Read, Some(Output::Holds(value))) => (AccessKind::Read, value),
                (Input::Read, _) => continue,
                (Input::Write(value), Some(_)) => (AccessKind::Write, value),
                (Input::Write(value), None) => (AccessKind::UnknownWrite, value),
                _ => return Err(unsupported_operation(&calls[call_index])),
            };
            let access = Access {
                client: calls[call_index].process,
                key: number(&mut key_numbers, key),
                value: number(&mut value_numbers, value),
                kind,
            };
            all.push((access, call_index));
        }
        self.in_clients_order(&all)
    }

    /// Puts each client's accesses in the order in which it made them. Fails if two of them overlap.
    ///
    /// `all` is in the order of the calls, which is right except where timestamps are equal. Such *tied* operations
    /// have a rank within their client, and are sorted by it. They only swap positions among themselves.
    fn in_clients_order(&self, all: &[(Access, usize)]) -> Result<Vec<(Access, usize)>, Wrong> {
        let call = |index: &usize| &self.calls[all[*index].1];
        let rank = |index: &usize| self.ties.ranks.get(&call(index).called.nth);
        let overlaps = |earlier: &usize, later: &usize| {
            call(earlier).end.as_ref().is_some_and(|(returned, _)| *returned > call(later).called)
        };
        let is_ranked_before =
            |earlier: &usize, later: &usize| rank(earlier).zip(rank(later)).is_some_and(|(one, other)| one < other);
        let mut positions_by_client: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        for (index, (access, _)) in all.iter().enumerate() {
            positions_by_client.entry(access.client).or_default().push(index);
        }
        let mut ordered = all.to_vec();
        for positions in positions_by_client.into_values() {
            let mut sorted = positions.clone();
            for tied in sorted.chunk_by_mut(|one, other| rank(one).is_some() && rank(other).is_some()) {
                tied.sort_by_key(rank);
            }
            let mut last_answered: Option<&usize> = None;
            for (position, index) in positions.into_iter().zip(&sorted) {
                if let Some(before) = last_answered
                    && overlaps(before, index)
                    && !is_ranked_before(before, index)
                {
                    return Err(overlap(call(before), call(index), &self.names));
                }
                if call(index).end.is_some() {
                    last_answered = Some(index);
                }
                ordered[position] = all[*index];
            }
        }
        Ok(ordered)
    }
}

fn unsupported_model(model: Object) -> Wrong {
    let why = text!(
        "sequential and causal consistency are checked only for reads and writes, and not for the model {}; use `register` or `kv`",
        "顺序一致性和因果一致性只能检查读和写，不适用于模型 {}；请用 `register` 或 `kv`",
        model.name()
    );
    Wrong { line: 1, why }
}

fn unsupported_operation(call: &Call) -> Wrong {
    let why = text!(
        "sequential and causal consistency are checked only for reads and writes, and not for `{}`",
        "顺序一致性和因果一致性只能检查读和写，不能检查 `{}`",
        call.f
    );
    let line = call.called.line;
    Wrong { line, why }
}

fn overlap(before: &Call, call: &Call, names: &Names) -> Wrong {
    let (client, other, line) = (names.written(call.process), before.called.line, call.called.line);
    let why = text!(
        "client {client} begins this operation before the one at line {other} has ended, so their order is not known; give each thread its own client number",
        "客户端 {client} 在第 {other} 行的操作结束之前就发起了这个操作，两者的先后无法确定；请给每个线程单独的客户端编号"
    );
    Wrong { line, why }
}
