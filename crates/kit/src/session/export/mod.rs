//! A run in the formats of other tools.

mod edn;
mod mermaid;
mod notes;
mod otlp;

pub use edn::keys;
pub use mermaid::TEXT_MAX as MERMAID_TEXT_MAX;
pub use notes::note_values;

use crate::session::api::views::{EventKind, EventRow, SpaceTimeArrow};
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::sim::{MessageId, Micros, NodeId, RecordId};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// A format.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Format {
    /// A table of all events, as RFC 4180 has it.
    Csv,
    /// The same as JSON: a list of objects.
    Json,
    /// The client history in Jepsen's format, which `netsplit lin` reads.
    Edn,
    /// A sequence diagram of Mermaid.
    Mermaid,
    /// A log with vector clocks, as a file that ShiViz opens.
    Shiviz,
    /// Spans in the JSON encoding of the OpenTelemetry protocol, as a file that Jaeger opens.
    Otlp,
}

impl Format {
    /// Every format.
    pub const ALL: [Self; 6] = [Self::Csv, Self::Json, Self::Edn, Self::Mermaid, Self::Shiviz, Self::Otlp];

    /// Its name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Json => "json",
            Self::Edn => "edn",
            Self::Mermaid => "mermaid",
            Self::Shiviz => "shiviz",
            Self::Otlp => "otlp",
        }
    }

    /// The file name suffix for this format.
    pub const fn file_end(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Json => "json",
            Self::Edn => "edn",
            Self::Mermaid => "mmd",
            Self::Shiviz => "log",
            Self::Otlp => "otlp.json",
        }
    }
}

/// Why an export may disappoint.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Caveat {
    /// It has no calls, spans or messages, whichever the format is about.
    Empty,
    /// It is too long for Mermaid. The run up to this time is not.
    TooLong(Micros),
}

/// A run in some format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exported {
    /// The content of the file.
    pub text: String,
    /// What its user should know.
    pub caveat: Option<Caveat>,
}

/// Exports the run up to its present moment. Events are described in `lang`, except in the history, whose format has
/// its own vocabulary.
pub fn export(run: &Session, format: Format, lang: Lang) -> String {
    exported(run, format, lang).text
}

/// [`export`], with its caveat.
pub fn exported(run: &Session, format: Format, lang: Lang) -> Exported {
    let arrows = arrows(run);
    let mut fits_until = None;
    let text = match format {
        Format::Csv => csv(&Events::of(run, lang)),
        Format::Json => json(run, &Events::of(run, lang)),
        Format::Edn => edn::history(run, None),
        Format::Mermaid => {
            let (text, until) = mermaid::diagram(&Events::of(run, lang), &arrows, lang);
            fits_until = until;
            text
        }
        Format::Shiviz => shiviz(&Events::of(run, lang), &arrows),
        Format::Otlp => otlp::traces(run, lang),
    };
    let is_empty = match format {
        Format::Edn => run.history(1, lang).is_empty(),
        Format::Otlp if run.has_spans() => run.spans(Micros::ZERO, Micros::MAX, 1, lang).is_empty(),
        _ => arrows.is_empty(),
    };
    let empty = is_empty.then_some(Caveat::Empty);
    let caveat = fits_until.map(Caveat::TooLong).or(empty);
    Exported { text, caveat }
}

/// The history of one of [`keys`] in EDN, as that of a single register. Knossos's command line reads only these.
pub fn history_of_key(run: &Session, key: &str) -> String {
    edn::history(run, Some(key))
}

/// For each record of a send, a receipt or a loss, the number by which scripts name its message.
pub fn message_numbers(run: &Session) -> BTreeMap<RecordId, MessageId> {
    let mut numbers = BTreeMap::new();
    for arrow in arrows(run) {
        numbers.insert(arrow.sent, arrow.message);
        numbers.extend(arrow.ended.map(|ended| (ended, arrow.message)));
    }
    numbers
}

/// All events of a run, in order, and the names of its nodes.
struct Events {
    names: BTreeMap<NodeId, String>,
    rows: Vec<EventRow>,
}

impl Events {
    fn of(run: &Session, lang: Lang) -> Self {
        let names = run.nodes().into_iter().map(|(id, name, _)| (id, name));
        let mut rows = run.events(None, usize::MAX, None, &[], lang);
        rows.reverse();
        Self { names: names.collect(), rows }
    }

    fn name(&self, node: Option<NodeId>) -> &str {
        node.and_then(|node| self.names.get(&node)).map_or("", |name| name)
    }
}

/// Every message up to now.
fn arrows(run: &Session) -> Vec<SpaceTimeArrow> {
    run.space_time(Micros::ZERO, run.status().now, usize::MAX).arrows
}

const fn kind(kind: EventKind) -> &'static str {
    match kind {
        EventKind::Fault => "fault",
        EventKind::Note => "note",
        EventKind::Message => "message",
        EventKind::Timer => "timer",
        EventKind::Client => "client",
    }
}

fn csv(events: &Events) -> String {
    let mut out = "record,step,time_us,node,kind,cause,event\r\n".to_owned();
    for row in &events.rows {
        let cause = row.cause.map_or_else(String::new, |cause| cause.0.to_string());
        let (node, kind) = (events.name(row.node), kind(row.kind));
        let (id, step, at) = (row.id.0, row.step, row.at.0);
        let words = row.words.replace('"', "\"\"");
        put(&mut out, format_args!("{id},{step},{at},{node},{kind},{cause},\"{words}\"\r\n"));
    }
    out
}

fn json(run: &Session, events: &Events) -> String {
    let messages = message_numbers(run);
    let or_null = |number: Option<u32>| number.map_or_else(|| "null".to_owned(), |it| it.to_string());
    let row = |row: &EventRow| {
        let cause = or_null(row.cause.map(|cause| cause.0));
        let message = or_null(messages.get(&row.id).map(|message| message.0));
        let (note, values) = match note_values(run, row.id) {
            Some((name, values)) => (quoted(&name), values),
            None => (or_null(None), or_null(None)),
        };
        format!(
            "{{\"record\":{},\"step\":{},\"time_us\":{},\"node\":{},\"kind\":\"{}\",\"cause\":{cause},\"event\":{},\"message\":{message},\"note\":{note},\"values\":{values}}}",
            row.id.0,
            row.step,
            row.at.0,
            quoted(events.name(row.node)),
            kind(row.kind),
            quoted(&row.words)
        )
    };
    let rows: Vec<String> = events.rows.iter().map(row).collect();
    format!("[\n{}\n]\n", rows.join(",\n"))
}

/// A text in quotes, as JSON and EDN have it.
fn quoted(text: &str) -> String {
    let mut out = "\"".to_owned();
    for letter in text.chars() {
        match letter {
            '"' | '\\' => out.extend(['\\', letter]),
            '\n' => out += "\\n",
            letter if letter < ' ' => put(&mut out, format_args!("\\u{:04x}", u32::from(letter))),
            letter => out.push(letter),
        }
    }
    out + "\""
}

/// ShiViz reads the first line of a file as the pattern of its events, and the second as the delimiter between runs.
const SHIVIZ_HEAD: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

/// The host of the events that happen at no node, such as a partition.
const NETWORK: &str = "network";

/// Each event after its node and the node's vector clock (Fidge 1988, Mattern 1989).
fn shiviz(events: &Events, arrows: &[SpaceTimeArrow]) -> String {
    let delivered = arrows.iter().filter(|arrow| !arrow.lost);
    let sent_by: BTreeMap<RecordId, RecordId> =
        delivered.filter_map(|arrow| Some((arrow.ended?, arrow.sent))).collect();
    let mut clocks: BTreeMap<NodeId, BTreeMap<NodeId, u32>> = BTreeMap::new();
    let mut sent: BTreeMap<RecordId, BTreeMap<NodeId, u32>> = BTreeMap::new();
    for id in sent_by.values() {
        sent.insert(*id, BTreeMap::new());
    }
    let mut out = SHIVIZ_HEAD.to_owned();
    let mut network_count = 0;
    for row in &events.rows {
        let Some(node) = row.node else {
            network_count += 1;
            // No message orders these events among the others, so they give their time.
            let (at, words) = (row.at, &row.words);
            put(&mut out, format_args!("{NETWORK} {{\"{NETWORK}\":{network_count}}}\n{at}  {words}\n"));
            continue;
        };
        let clock = clocks.entry(node).or_default();
        *clock.entry(node).or_default() += 1;
        let seen = sent_by.get(&row.id).and_then(|from| sent.get(from));
        for (other, count) in seen.into_iter().flatten() {
            let known = clock.entry(*other).or_default();
            *known = (*known).max(*count);
        }
        if let Some(carried) = sent.get_mut(&row.id) {
            *carried = clock.clone();
        }
        let clock = clock.iter().map(|(of, count)| format!("{}:{count}", quoted(events.name(Some(*of)))));
        let clock: Vec<String> = clock.collect();
        let name = events.name(Some(node));
        put(&mut out, format_args!("{name} {{{}}}\n{}\n", clock.join(", "), row.words));
    }
    out
}

fn put(out: &mut String, words: std::fmt::Arguments<'_>) {
    out.write_fmt(words).expect("writing to a string cannot fail");
}
