//! Which values a client may read, by the clients' requests and answers alone.

use crate::cluster::{Record, World};
use crate::protocol::{Count, FLIPS, INVENTS, Reply};
use engine::i18n::{Text, text};
use engine::sim::What;

/// Whether a disk has lost data, or a replica tells a lie that no checksum reveals.
pub(super) fn ends_promise(world: &World, _: &[Record]) -> bool {
    let checksum = world.protocol().checksum;
    let is_deceived = world.slots().iter().any(|slot| slot.lie == INVENTS || (slot.lie == FLIPS && !checksum));
    is_deceived || world.last_data_loss().is_some()
}

/// A read includes its client's confirmed updates and earlier reads, and nothing beyond what all clients have requested.
pub(super) fn impossible_read(history: &[Record]) -> Option<Text> {
    let (last, earlier) = history.split_last()?;
    let What::Replied { node: reader, reply: Some(Reply::Value(value)), .. } = last.what else { return None };
    let mut requested = Count::default();
    // The least that the reader's replica has counted.
    let mut known = Count::default();
    for record in earlier {
        match record.what {
            What::Invoked { request, .. } => requested = requested.plus(Count::of(request.amount().unwrap_or(0))),
            What::Replied { node, reply: Some(Reply::Counted(amount)), .. } if node == reader => {
                known = known.plus(Count::of(amount));
            }
            // A value is P minus N, so a bound on either is a bound on the other.
            What::Replied { node, reply: Some(Reply::Value(seen)), .. } if node == reader => {
                known = known.zip(Count { p: known.n.saturating_add(seen), n: known.p.saturating_sub(seen) }, i64::max);
            }
            _ => {}
        }
    }
    let least = known.p.saturating_sub(requested.n);
    let most = requested.p.saturating_sub(known.n);
    if (least..=most).contains(&value) {
        return None;
    }
    Some(text!(
        "A client read {value}, but the requests and its earlier answers allow only {least} to {most}.",
        "客户端读到了 {value}，但根据各个请求和它先前得到的答复，结果只能在 {least} 到 {most} 之间。"
    ))
}
