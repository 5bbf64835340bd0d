//! Which values a key may have, by the clients' requests and answers alone.

use super::Ch;
use crate::protocol::{Key, Op, Reply, Request, Value};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, Record, What};
use litemap::LiteMap;

/// A client, and its number for a request.
type RequestId = (NodeId, u64);

#[derive(Clone, Hash)]
struct LiveWrite {
    request: RequestId,
    value: Value,
    is_confirmed: bool,
    is_read: bool,
    /// The writes that began after this one was confirmed or read. It is replaced once one of them is confirmed.
    successors: Vec<RequestId>,
}

#[derive(Clone, Hash, Default)]
struct Writes {
    live: Vec<LiveWrite>,
    /// The value of every write so far.
    values: Vec<Value>,
}

/// For each key, the writes that no confirmed write has replaced. One that was neither confirmed nor read may take effect
/// at any time.
#[derive(Clone, Hash, Default)]
pub(super) struct LiveWrites(LiteMap<Key, Writes>);

impl LiveWrites {
    pub(super) fn follow(&mut self, records: &[Record<Ch>]) {
        for record in records {
            match record.what {
                What::Invoked { node, op, request: Request::Do(Op::Put(key, value)) } => {
                    let Writes { live, values } = self.0.entry(key).or_default();
                    let request = (node, op);
                    for earlier in live.iter_mut().filter(|write| write.is_confirmed || write.is_read) {
                        earlier.successors.push(request);
                    }
                    live.push(LiveWrite {
                        request,
                        value,
                        is_confirmed: false,
                        is_read: false,
                        successors: Vec::new(),
                    });
                    values.push(value);
                }
                What::Replied { node, op, reply: Some(Reply::Written(key, _)) } => {
                    let live = &mut self.0.entry(key).or_default().live;
                    live.retain(|write| !write.successors.contains(&(node, op)));
                    if let Some(write) = live.iter_mut().rfind(|write| write.request == (node, op)) {
                        write.is_confirmed = true;
                    }
                }
                What::Replied { reply: Some(Reply::Found(key, Some(item))), .. } => {
                    let Writes { live, values } = self.0.entry(key).or_default();
                    if let Some(write) = live.iter_mut().find(|write| write.value == item.value && !write.is_confirmed)
                    {
                        // If two writes have this value, the reader cannot tell which it has seen.
                        write.is_read |= values.iter().filter(|value| **value == item.value).count() == 1;
                    }
                }
                _ => {}
            }
        }
    }

    /// Whether the key may have this value now, or with `None` no value.
    pub(super) fn allows(&self, key: Key, value: Option<Value>) -> bool {
        let writes = self.0.get(&key).map_or(&[][..], |writes| writes.live.as_slice());
        match value {
            Some(value) => writes.iter().any(|write| write.value == value),
            None => !writes.iter().any(|write| write.is_confirmed),
        }
    }
}

/// Judges the last answer of a history. A read may return what its key could hold when it began, or what was written since.
pub(super) fn replaced_read(history: &[Record<Ch>]) -> Option<Text> {
    let What::Replied { node, op, reply: Some(Reply::Found(key, item)) } = history.last()?.what else {
        return None;
    };
    let is_call =
        |record: &Record<Ch>| matches!(record.what, What::Invoked { node: by, op: it, .. } if (by, it) == (node, op));
    let (before, since) = history.split_at(history.iter().rposition(is_call)?);
    let mut writes = LiveWrites::default();
    writes.follow(before);
    for call in since.iter().filter(|record| matches!(record.what, What::Invoked { .. })) {
        writes.follow(core::slice::from_ref(call));
    }
    if writes.allows(key, item.map(|item| item.value)) {
        return None;
    }
    Some(text!(
        "A read of {key} missed a write that was confirmed before it began.",
        "对 {key} 的一次读取没有读到在它开始之前就已确认的写入。"
    ))
}
