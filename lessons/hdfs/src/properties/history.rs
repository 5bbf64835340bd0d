//! Whether reads are complete, by the clients' requests and answers alone.

use crate::cluster::{Cluster, Records, letter};
use crate::protocol::Reply;
use engine::i18n::{Text, text};
use kit::answers;

/// A name node without its journal reuses the names of files.
pub(super) fn has_name_node_lost_data(world: &Cluster, _: &Records) -> bool {
    world.last_data_loss().is_some_and(|loss| loss.node == world.protocol().name_node())
}

/// All reads of one file return the same length. So do those of all files whose write was confirmed, since they are full.
pub(super) fn reads_differ(history: &Records) -> Option<Text> {
    let replies = || answers(history).filter_map(|(_, _, reply)| reply.copied());
    let Reply::Read(block, len) = replies().last()? else { return None };
    let is_full = |file: u16| replies().any(|reply| matches!(reply, Reply::Written(written, _) if written == file));
    replies().find_map(|reply| {
        let Reply::Read(other, other_len) = reply else { return None };
        let is_wrong = other_len != len && (other == block || (is_full(other) && is_full(block)));
        is_wrong.then(|| {
            text!(
                "A read of file {} returned {other_len} packets, and one of file {} returned {len}. Both must be as long.",
                "读取文件 {} 得到 {other_len} 个数据包，读取文件 {} 却得到 {len} 个，而两者本应一样长。",
                letter(other),
                letter(block)
            )
        })
    })
}
