//! One of the two copies of a run that are compared, with an act and without it. As it steps, it collects the notes,
//! requests and metrics (gauges) to compare.

use crate::session::lesson::declarations::Gauge;
use crate::session::lesson::rows::Rank;
use crate::session::run::mirror::{Mirror, UNCHANGED};
use crate::session::run::session::Session;
use crate::session::world::trace::{AnyEvent, AnyRecord, Trace};
use crate::session::world::value::Group;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, RecordId};

/// How many records before a request's end are searched for its start.
const RECORDS_MAX: u32 = 20_000;

/// A note above the rank of a detail. Notes are compared as data, so that no wording changes what is told.
pub(super) struct Note {
    pub record: RecordId,
    pub at: Micros,
    pub node: NodeId,
    pub rank: Rank,
    pub values: Option<Group>,
    pub kind: String,
}

/// A client's request.
pub(super) struct Call {
    pub client: NodeId,
    pub op: u64,
    pub invoked: RecordId,
    pub invoked_at: Micros,
    pub request: String,
    pub end: Option<End>,
}

/// The end of a request.
pub(super) struct End {
    pub at: Micros,
    /// `None` if the client gave up.
    pub reply: Option<String>,
}

pub(super) struct ObservedRun {
    pub run: Session,
    /// The first record after the moment at which the two copies part.
    pub first: RecordId,
    pub notes: Vec<Note>,
    pub calls: Vec<Call>,
    /// The values of the lesson's gauges at regular times, the first of which is that of the act.
    pub readings: Vec<(Micros, Vec<u32>)>,
    records_read: u32,
    /// The acts of the other copy that this one has yet to repeat.
    mirror: Mirror,
}

/// Removes the digits, so that texts which differ only in numbers are equal.
pub(super) fn without_digits(words: &str) -> String {
    words.chars().filter(|letter| !letter.is_ascii_digit()).collect()
}

/// The record that began the request which this record ends.
pub(super) fn invocation(trace: &dyn Trace, end: RecordId) -> Option<RecordId> {
    let AnyEvent::Replied { client, op, .. } = trace.head(end)?.what else {
        return None;
    };
    let is_start = |record: &AnyRecord| match record.what {
        AnyEvent::Invoked { client: by, op: number } => (by, number) == (client, op),
        _ => false,
    };
    let mut before = (end.0.saturating_sub(RECORDS_MAX)..end.0).rev().filter_map(|id| trace.head(RecordId(id)));
    Some(before.find(is_start)?.id)
}

impl ObservedRun {
    pub fn new(run: Session, mirror: Mirror) -> Self {
        let records_read = run.state.at.records;
        Self {
            run,
            first: RecordId(records_read),
            notes: Vec::new(),
            calls: Vec::new(),
            readings: Vec::new(),
            records_read,
            mirror,
        }
    }

    /// The records since the copies parted.
    pub fn records(&self) -> impl Iterator<Item = AnyRecord<'_>> + Clone {
        self.run.trace().range(self.first.0, self.records_read)
    }

    /// When its next step is: the time up to which all is known.
    pub fn next_at(&self) -> Micros {
        let event_at = self.run.next_at().unwrap_or(Micros::MAX);
        self.mirror.next_act().map_or(event_at, |(_, at)| at.min(event_at))
    }

    /// The lesson's gauges at a time before the next step.
    pub fn gauges(&self, at: Micros, lang: Lang) -> Vec<Gauge> {
        self.run.state.world.gauges(&self.run.past(at, None), lang)
    }

    pub(crate) fn read_gauges(&mut self, at: Micros) {
        let values = self.gauges(at, Lang::En).into_iter().map(|gauge| gauge.value);
        self.readings.push((at, values.collect()));
    }

    /// Takes a step. False at the limit of a run.
    pub fn step(&mut self) -> bool {
        let has_stepped = self.mirror.step(&mut self.run, Micros::MAX, UNCHANGED);
        while self.records_read < self.run.state.at.records {
            self.read_record(RecordId(self.records_read));
            self.records_read += 1;
        }
        has_stepped
    }

    fn read_record(&mut self, id: RecordId) -> Option<()> {
        let trace = self.run.trace();
        let record = trace.head(id)?;
        let call = |client, op, invoked| {
            let (invoked_at, request) = (trace.head(invoked)?.at, trace.request(invoked, Lang::En)?.0);
            Some(Call { client, op, invoked, invoked_at, request, end: None })
        };
        match record.what {
            AnyEvent::Invoked { client, op } => self.calls.push(call(client, op, id)?),
            AnyEvent::Replied { client, op, .. } => {
                let is_open = |call: &Call| (call.client, call.op) == (client, op) && call.end.is_none();
                let index = self.calls.iter().rposition(is_open).unwrap_or(self.calls.len());
                if index == self.calls.len() {
                    self.calls.push(call(client, op, invocation(trace, id)?)?);
                }
                let reply = trace.reply(id, Lang::En).map(|(words, _)| words);
                self.calls[index].end = Some(End { at: record.at, reply });
            }
            _ => {
                let row = self.run.state.world.note_row(trace, id, Lang::En)?;
                if row.rank > Rank::Detail {
                    let (at, node, values) = (record.at, record.node?, trace.note(id));
                    let kind = values.as_ref().map(Group::kind).unwrap_or_default();
                    self.notes.push(Note { record: id, at, node, rank: row.rank, values, kind });
                }
            }
        }
        Some(())
    }
}
