//! A sequence diagram of Mermaid.

use super::{Events, put};
use crate::session::api::views::{EventKind, EventRow, SpaceTimeArrow};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, RecordId};
use std::collections::BTreeMap;

/// Mermaid's default `maxTextSize`, in UTF-16 units. It draws an error in place of a longer diagram.
pub const TEXT_MAX: usize = 50_000;

/// Draws messages at their send times, interleaved with notes and faults. If the text is too long for Mermaid, this
/// also returns a time up to which the run would fit.
pub fn diagram(events: &Events, arrows: &[SpaceTimeArrow], lang: Lang) -> (String, Option<Micros>) {
    const HEAD: &str = "sequenceDiagram\n";
    let mut out = HEAD.to_owned();
    for name in events.names.values() {
        put(&mut out, format_args!("    participant {name}\n"));
    }
    let sent: BTreeMap<RecordId, &SpaceTimeArrow> = arrows.iter().map(|arrow| (arrow.sent, arrow)).collect();
    let utf16_len = |text: &str| text.encode_utf16().count();
    let (mut size, mut overflows_at) = (utf16_len(&out), None);
    for row in &events.rows {
        let arrow = sent.get(&row.id).copied();
        let Some(line) = line(events, row, arrow, lang) else {
            continue;
        };
        // In a shorter run a lost message may still be in flight, and `->>` is one character longer than `-x`.
        size += utf16_len(&line) + usize::from(arrow.is_some_and(|arrow| arrow.lost));
        overflows_at = overflows_at.or((size > TEXT_MAX).then_some(row.at));
        out += &line;
    }
    let last_whole_ms_before = |at: Micros| Micros::from_ms((at - Micros(1).min(at)).as_ms());
    // `size` is an upper bound, so the text itself may still fit.
    let fits_until = overflows_at.filter(|_| utf16_len(&out) > TEXT_MAX).map(last_whole_ms_before);
    if let Some(until) = fits_until {
        let note = say!(
            lang,
            "Mermaid draws at most {TEXT_MAX} characters. Raise its maxTextSize, or save the run only up to {until}.",
            "Mermaid 最多绘制 {TEXT_MAX} 个字符。请调大它的 maxTextSize，或只保存到 {until} 为止的运行。"
        );
        out.insert_str(HEAD.len(), &format!("    %% {note}\n"));
    }
    (out, fits_until)
}

fn line(events: &Events, row: &EventRow, arrow: Option<&SpaceTimeArrow>, lang: Lang) -> Option<String> {
    let (colon, words) = (lang.pick(": ", "："), row.words.as_str());
    if let Some(arrow) = arrow {
        let (from, to) = (events.name(Some(arrow.from)), events.name(Some(arrow.to)));
        let arrow_style = if arrow.lost { "-x" } else { "->>" };
        // The text before the colon names the sender and the receiver, which the arrow already shows.
        let content = words.split_once(colon).map_or(words, |(_, content)| content);
        return Some(format!("    {from}{arrow_style}{to}: {}\n", escape(content)));
    }
    if matches!(row.kind, EventKind::Message | EventKind::Timer) {
        return None;
    }
    let mut names = events.names.values();
    let participants = match row.node {
        Some(_) => events.name(row.node).to_owned(),
        // An event at no node, such as a partition, spans from the first participant to the last.
        None => format!("{},{}", names.clone().next()?, names.next_back()?),
    };
    let words = words.strip_prefix(&format!("{participants}{colon}")).unwrap_or(words);
    Some(format!("    Note over {participants}: {}\n", escape(words)))
}

/// Replaces `;`, which ends a statement in Mermaid, and `#`, which begins an entity code.
fn escape(text: &str) -> String {
    text.replace(';', ",").replace('#', "no. ")
}
