//! Why no bank is in doubt although the coordinator, T, has stopped.

use crate::outlook::without_coordinator;
use crate::protocol::{Body, Note, State, Transactions};
use crate::queries::{Record, coordinator, locks};
use engine::i18n::{Lang, say};
use engine::sim::What;
use kit::is_awake;
use kit::session::{Aftermath, Conclusion};

/// Says from whom the last bank has learned the decision. `None` while T runs, or a bank is in doubt.
pub fn conclusion(aftermath: &Aftermath<Transactions>, lang: Lang) -> Option<Conclusion> {
    let (world, coordinator_id) = (aftermath.world, coordinator(aftermath.world));
    if is_awake(world, coordinator_id) || locks(world) > 0 {
        return None;
    }
    let (record, bank) = aftermath.records.iter().rev().find_map(|record| match record.what {
        What::Noted { node, note: Note::Wrote(_, State::Committed | State::Aborted) } if node != coordinator_id => {
            Some((*record, node))
        }
        _ => None,
    })?;
    let cause = |effect: &Record| aftermath.all().find(|it| Some(it.id) == effect.cause);
    let What::Sent { from, payload, .. } = &cause(cause(record)?)?.what else { return None };
    if !matches!(payload.body, Body::Commit | Body::Abort) {
        return None;
    }
    let sentence = match *from == coordinator_id {
        true => say!(
            lang,
            "B{bank} is not in doubt, because T had already sent it the decision.",
            "B{bank} 没有陷入存疑，因为 T 此前已经把决定发给了它。"
        ),
        false => say!(
            lang,
            "B{bank} is not in doubt, because B{from} told it the outcome.",
            "B{bank} 不再存疑，因为 B{from} 把结果告诉了它。"
        ),
    };
    Some(Conclusion::new(sentence, &[record.id]).then(&without_coordinator(world, lang), lang))
}
