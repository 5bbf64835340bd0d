//! Why a request has survived a fault, or what it waits for.

use crate::outlook::{outlook, runs};
use crate::protocol::{BACKUP, FIRST_CLIENT, Note, Reply, Retry};
use crate::view::is_open;
use engine::i18n::Lang;
use engine::sim::What;
use kit::session::Aftermath;

/// The last sentence of the explanation of a fault: what became of the affected request if there is one client, and
/// otherwise what the system can still do.
pub fn conclusion(aftermath: &Aftermath<Retry>, lang: Lang) -> String {
    let sentence = request_outcome(aftermath, lang).filter(|_| aftermath.world.protocol().clients == 1);
    sentence.map_or_else(|| outlook(aftermath.world, lang).sentence, str::to_owned)
}

/// What has become of the only client's latest request that needed a retry or failed. The present state comes first;
/// otherwise the records since the fault are read in order, and a later outcome replaces an earlier one.
/// `None` if there is nothing to report.
fn request_outcome(aftermath: &Aftermath<Retry>, lang: Lang) -> Option<&'static str> {
    let world = aftermath.world;
    if runs(world, BACKUP) && !world.slot(BACKUP)?.disk.kept.is_empty() {
        return Some(lang.pick(
            "The backup holds the payment, and keeps sending it until the service answers.",
            "备用节点保存着这笔付款，会不断转交，直到服务答复。",
        ));
    }
    let client = world.node(FIRST_CLIENT)?.client()?;
    if is_open(client) {
        return Some(lang.pick(
            "Too many of its latest calls failed, so the client's breaker is open. It tries again after a pause.",
            "最近的调用失败太多，所以客户端的断路器断开了，要等一段时间才会再试。",
        ));
    }
    // Since the last reply to the user: whether the client has retried, and the service has recognised a duplicate.
    let (mut has_retried, mut was_key_known) = (false, false);
    let mut previous_failed = false;
    let mut sentence = None;
    for record in &aftermath.records {
        match &record.what {
            What::Noted { note: Note::WillRetry { .. }, .. } => {
                has_retried = true;
                // A newer request is in trouble, so the earlier outcome no longer matters.
                sentence = None;
            }
            What::Noted { note: Note::KnownKey { .. }, .. } => was_key_known = true,
            What::Noted { note: Note::Settled { .. }, .. } => {
                sentence = Some(lang.pick(
                    "The affected payment is charged, because the backup kept it until the service answered.",
                    "受影响的那笔付款已完成，因为备用节点一直保存着它，直到服务答复。",
                ));
            }
            What::Replied { reply, .. } => {
                sentence = match reply {
                    Some(Reply::Paid { .. }) if has_retried && was_key_known => Some(lang.pick(
                        "The client asked again, and the key kept the service from charging twice.",
                        "客户端重发了请求，幂等键使服务没有重复扣款。",
                    )),
                    Some(Reply::Paid { .. }) if has_retried => Some(lang.pick(
                        "The affected payment succeeded, because the client asked again.",
                        "受影响的那笔付款成功了，因为客户端重发了请求。",
                    )),
                    // A success at the first attempt keeps the earlier sentence, unless that reports a failure.
                    Some(Reply::Paid { .. }) => sentence.filter(|_| !previous_failed),
                    Some(Reply::Failed { .. }) => Some(lang.pick(
                        "The request failed, because no attempt succeeded in time. It is not sent again.",
                        "请求失败了，因为没有一次尝试及时成功。它不会再被重发。",
                    )),
                    _ => None,
                };
                (has_retried, was_key_known) = (false, false);
                previous_failed = matches!(reply, Some(Reply::Failed { .. }));
            }
            _ => {}
        }
    }
    let awaits_lost_message = !client.ops.is_empty() && aftermath.dropped.is_some();
    sentence.or(awaits_lost_message.then(|| {
        lang.pick(
            "The client has no answer yet. Only a timeout tells it of a loss.",
            "客户端还没有得到答复。它只能靠超时发现丢失。",
        )
    }))
}
