//! Whether a read is fresh, by the clients' requests and answers alone.

use crate::protocol::{Command, Quorums, Reply};
use engine::i18n::Text;
use engine::sim::{NodeId, Record, What};

/// The position and the key of the last request for which `is_wanted` holds.
fn last_request(
    history: &[Record<Quorums>],
    is_wanted: impl Fn((NodeId, u64), u8, Command) -> bool,
) -> Option<(usize, u8)> {
    history.iter().enumerate().rev().find_map(|(index, record)| {
        let What::Invoked { node, op, request } = record.what else { return None };
        let (key, command, _) = request.asked()?;
        is_wanted((node, op), key, command).then_some((index, key))
    })
}

/// A read knows of every write that was answered before it began. If no write followed that one, the read holds it too.
pub(super) fn missed_write(history: &[Record<Quorums>]) -> Option<Text> {
    let What::Replied { node, op, reply: Some(Reply::Found(ref register)) } = history.last()?.what else {
        return None;
    };
    let (began, key) = last_request(history, |id, _, _| id == (node, op))?;
    let (last_write, _) = last_request(history, |_, other, command| other == key && command != Command::Get)?;
    for (index, record) in history[..began].iter().enumerate() {
        let What::Replied { node, op, reply: Some(Reply::Written(dot)) } = record.what else { continue };
        let (write, written_key) = last_request(&history[..index], |id, _, _| id == (node, op))?;
        let is_included = if write == last_write { register.holds(dot) } else { register.vector.covers(dot) };
        if written_key == key && !is_included {
            return Some(Text::new(
                "A read missed a write that had been answered before it began.",
                "一次读取漏掉了在它开始之前就已答复的写入。",
            ));
        }
    }
    None
}
