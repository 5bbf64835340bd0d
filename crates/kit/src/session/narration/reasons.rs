//! The short answer to *Why?*: the few causes of an event that matter, in the sentences of the narration.
//!
//! Each event in the chain of causes gets a weight, and the lightest are dropped until few enough remain.

use super::act::acts;
use super::report::Consequence;
use super::sentences::{Narrator, fix_spacing};
use crate::session::api::views::{EventKind, EventRow};
use crate::session::lesson::rows::Rank;
use crate::session::run::session::Session;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::{Lang, say};
use engine::sim::RecordId;

const REASONS_MAX: usize = 5;

/// How much each kind of event explains.
mod weight {
    pub const FAULT: u8 = 5;
    pub const DUPLICATE: u8 = 5;
    pub const LOSS: u8 = 4;
    pub(crate) const MAJOR_NOTE: u8 = 4;
    pub(crate) const MINOR_NOTE: u8 = 3;
    pub const REPLY: u8 = 3;
    pub const REQUEST: u8 = 1;
    pub(crate) const DETAIL: u8 = 0;
    /// Added in the step of the event that is being explained.
    pub(crate) const SAME_STEP_BONUS: u8 = 2;
}

/// At most five events of a `chain` of causes ([`Session::why`]), or notes made on its way, in order. The acts from
/// the step `own_from` on are the reader's.
pub fn reasons(run: &Session, chain: &[EventRow], own_from: u32, lang: Lang) -> Vec<Consequence> {
    let Some(last) = chain.last() else {
        return Vec::new();
    };
    let (trace, narrator) = (run.trace(), Narrator { run, lang });
    // The candidates in the order of their records, each with its weight.
    let mut found: Vec<(u8, RecordId, Consequence)> = Vec::new();
    for row in chain {
        // Each event of the chain is a candidate, and so is what it directly caused in the same step.
        let effects = trace.range(row.id.0, last.id.0 + 1).take_while(|record| record.step == row.step);
        for record in effects.filter(|record| record.id == row.id || record.cause == Some(row.id)) {
            let Some((weight, sentence)) = weight_and_sentence(narrator, &record, own_from) else {
                continue;
            };
            // Keep each record once, and only the latest of equal sentences.
            found.retain(|(_, id, known)| *id != record.id && known.sentence != fix_spacing(&sentence));
            let weight = if record.step == last.step { weight + weight::SAME_STEP_BONUS } else { weight };
            let reason = Consequence {
                at: record.at,
                node: record.node,
                record: Some(record.id),
                sentence: fix_spacing(&sentence),
            };
            found.insert(found.partition_point(|(_, id, _)| *id < record.id), (weight, record.id, reason));
        }
    }
    while let Some(lightest) =
        (0..found.len()).min_by_key(|index| found[*index].0).filter(|_| found.len() > REASONS_MAX)
    {
        found.remove(lightest);
    }
    found.into_iter().map(|(.., reason)| reason).collect()
}

/// How much an event explains, and its sentence. `None` for an event that is not worth a sentence.
fn weight_and_sentence(narrator: Narrator, record: &AnyRecord, own_from: u32) -> Option<(u8, String)> {
    let (run, lang) = (narrator.run, narrator.lang);
    let weight = match record.what {
        AnyEvent::Input(_) => {
            let script = &run.branch().script;
            let act = acts(&script.0).find(|act| act.0.iter().any(|entry| entry.step == record.step))?;
            let (title, weight) = (
                narrator.title(act, record.node),
                if record.kind == EventKind::Fault { weight::FAULT } else { weight::REQUEST },
            );
            return Some((weight, say!(lang, "{}{title}.", "{}{title}。", act.author(own_from, lang))));
        }
        AnyEvent::MessageEnd { lost: Some(_), .. } => weight::LOSS,
        AnyEvent::MessageEnd { .. } => {
            // A delivery counts only for a duplicate, whose sending was caused by the sending of the original.
            let sending = run.trace().head(record.cause?)?;
            let is_duplicate = matches!(run.trace().head(sending.cause?)?.what, AnyEvent::Sent);
            if !is_duplicate {
                return None;
            }
            let (label, to) = (narrator.label(record.id)?, narrator.name(record.node?));
            return Some((
                weight::DUPLICATE,
                say!(lang, "A copy of “{label}” reaches {to}.", "复制出的“{label}”送到了 {to}。"),
            ));
        }
        AnyEvent::Replied { .. } => weight::REPLY,
        _ => match run.state.world.note_row(run.trace(), record.id, lang)?.rank {
            Rank::Major => weight::MAJOR_NOTE,
            Rank::Minor => weight::MINOR_NOTE,
            Rank::Detail => weight::DETAIL,
        },
    };
    Some((weight, narrator.event(record.id)?))
}
