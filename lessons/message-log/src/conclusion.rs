//! Why a broker has deleted records after a fault, and why a record was saved all the same.

use crate::protocol::{Message, MessageLog, Note};
use crate::words::broker;
use engine::i18n::{Lang, say};
use engine::protocols::variants::Variants;
use engine::sim::{Record, What};
use kit::session::{Aftermath, Conclusion};

/// `None` if neither has happened.
pub fn conclusion(aftermath: &Aftermath<MessageLog>, lang: Lang) -> Option<Conclusion> {
    match (deletion(aftermath, lang), second_sending(aftermath, lang)) {
        (Some(mut deletion), Some(sending)) => {
            deletion.credited.extend(sending.credited);
            Some(deletion.then(&sending.sentence, lang))
        }
        (deletion, sending) => deletion.or(sending),
    }
}

fn deletion(aftermath: &Aftermath<MessageLog>, lang: Lang) -> Option<Conclusion> {
    let (record, id, _) = aftermath.noted().rfind(|(.., note)| matches!(note, Note::Truncated { .. }))?;
    let sentence = say!(
        lang,
        "{} deleted records, because the leader lacked them.",
        "{} 删除了一些记录，因为领导者没有它们。",
        broker(id)
    );
    // A broken variant deletes by another rule.
    (aftermath.world.protocol().variants == Variants::NONE).then(|| Conclusion::new(sentence, &[record]))
}

/// The latest confirmed record that a leader appended from a repeated message.
fn second_sending(aftermath: &Aftermath<MessageLog>, lang: Lang) -> Option<Conclusion> {
    let first_id = aftermath.all().next()?.id.0;
    let cause = |record: &Record<MessageLog>| aftermath.all().nth(record.cause?.0.checked_sub(first_id)? as usize);
    let mut confirmed = Vec::new();
    aftermath.records.iter().rev().find_map(|record| {
        let What::Noted { node, note } = &record.what else { return None };
        let number = match *note {
            Note::Confirmed { offset, number } => {
                confirmed.push((*node, offset, number));
                return None;
            }
            Note::Appended { offset, number } if confirmed.contains(&(*node, offset, number)) => number,
            _ => return None,
        };
        // The note's cause is the message's arrival, whose cause is its sending.
        let sending = cause(cause(record)?)?;
        let before = aftermath.all().rev().skip_while(|it| it.id >= sending.id);
        let mut since_start = before.take_while(|it| !matches!(it.what, What::Invoked { op, .. } if op == u64::from(number)));
        let is_this = |it: &Record<MessageLog>| matches!(&it.what, What::Sent { payload, .. } if **payload == Message::Produce { number });
        let is_copy = cause(sending).is_some_and(is_this);
        let sentence = say!(lang, "m{number} is saved, because P sent it again.", "m{number} 得以保存，因为 P 重发了它。");
        (!is_copy && since_start.any(is_this)).then(|| Conclusion::new(sentence, &[sending.id, record.id]))
    })
}
