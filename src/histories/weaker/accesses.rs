//! Turns calls into reads and writes in their clients' order, or says why that cannot be done.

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
        let (mut calls, first) = (self.calls.clone(), content(&self.initial));
        let ((operations, keys), first) = match self.model {
            other if !self.has_weaker_levels() => return Err(unsupported_model(other)),
            Object::Of(LinModel::Kv) => (operation::store_history(&mut calls)?, operation::not_empty(first)),
            _ => (operation::register_history(&mut calls, true)?, first),
        };
        if let Some(line) = self.unnamed {
            let why = text!(
                "this operation names no client, but sequential and causal consistency rest on each client's order; add a field `client`",
                "这个操作没有写明客户端，而顺序一致性和因果一致性要依据各客户端自己的顺序；请加上字段 `client`"
            );
            return Err(Wrong { line, why });
        }
        let (mut key_numbers, mut values) = (BTreeMap::new(), BTreeMap::from([(&first, INITIAL)]));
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
                value: number(&mut values, value),
                kind,
            };
            all.push((access, call_index));
        }
        self.in_clients_order(&all)
    }

    /// Sorts each client's accesses with equal timestamps by their rank (see `touch.rs`), within the slots that the
    /// client already has. Fails if two of a client's operations overlap and ranks do not order them.
    fn in_clients_order(&self, all: &[(Access, usize)]) -> Result<Vec<(Access, usize)>, Wrong> {
        let call = |index: &usize| &self.calls[all[*index].1];
        let rank = |index: &usize| self.ties.ranks.get(&call(index).called.nth);
        let mut clients: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        for (index, (access, _)) in all.iter().enumerate() {
            clients.entry(access.client).or_default().push(index);
        }
        let mut ordered = all.to_vec();
        for slots in clients.into_values() {
            let mut sorted = slots.clone();
            for tied in sorted.chunk_by_mut(|one, other| rank(one).and(rank(other)).is_some()) {
                tied.sort_by_key(rank);
            }
            let mut last_answered: Option<&usize> = None;
            for (slot, index) in slots.into_iter().zip(&sorted) {
                if let Some(before) = last_answered
                    && call(before).end.as_ref().is_some_and(|end| end.0 > call(index).called)
                    && rank(before).zip(rank(index)).is_none_or(|(one, other)| one >= other)
                {
                    return Err(overlap(call(before), call(index)));
                }
                last_answered = call(index).end.as_ref().map(|_| index).or(last_answered);
                ordered[slot] = all[*index];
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

fn overlap(before: &Call, call: &Call) -> Wrong {
    let (client, other, line) = (call.process, before.called.line, call.called.line);
    let why = text!(
        "client {client} begins this operation before the one at line {other} has ended, so their order is not known; give each thread its own client number",
        "客户端 {client} 在第 {other} 行的操作结束之前就发起了这个操作，两者的先后无法确定；请给每个线程单独的客户端编号"
    );
    Wrong { line, why }
}
