//! The spans of a run, for the waterfall: a lesson reads from each record which spans it begins and ends.
//!
//! Every record is read once, and each span remembers the records of its beginning and its end. The spans of
//! an earlier moment are then those that had begun by then, so that a rewound run reads nothing again.
//!
//! A *trace* here is the tree of spans of one request. Its root span is called the *whole*, and has the part number 0.
//! The other spans are its *parts*.

use crate::scene::{SpanId, Tint};
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, Protocol, Record, RecordId};

/// Reads a record and reports to [`Spans`] which spans it begins and ends, described in the given language. The
/// message is the one that the record sent, delivered or lost.
pub type ReadSpans<P> = fn(&Record<P>, Option<&<P as Protocol>::Message>, Lang, &mut Spans);

/// Identifies a span of an unfinished trace. Here a trace is the tree of spans of one request.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct SpanKey {
    /// Where the trace began.
    pub origin: NodeId,
    /// The number of the trace there.
    pub trace: u64,
    /// The span's number in its trace; zero is the root.
    pub part: u32,
}

impl SpanKey {
    /// The key of a trace's root span.
    pub fn whole(origin: NodeId, trace: u64) -> Self {
        Self { origin, trace, part: 0 }
    }

    /// Another part of the same trace.
    pub fn part(self, part: u32) -> Self {
        Self { part, ..self }
    }

    fn is_in_trace(self, whole: Self) -> bool {
        (self.origin, self.trace) == (whole.origin, whole.trace)
    }
}

/// How a span ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SpanEnd {
    /// True when it ended in failure.
    pub failed: bool,
    /// How, in a few words.
    pub words: String,
}

impl SpanEnd {
    /// A successful end.
    pub fn done(words: String) -> Self {
        Self { failed: false, words }
    }

    /// An end in failure.
    pub fn failed(words: String) -> Self {
        Self { failed: true, words }
    }
}

/// How many recent spans are searched for a parent.
const PARENTS_MAX: usize = 4_096;

pub(crate) struct StoredSpan {
    /// The protocol's own trace id and span id, if it has any.
    pub ids: Option<(u128, u64)>,
    pub parent: Option<SpanId>,
    pub node: NodeId,
    pub words: String,
    pub tint: Tint,
    /// The record that began it, and its time.
    pub begun: (RecordId, Micros),
    /// The record that ended it, its time and the outcome; `None` while the span is open.
    pub ended: Option<(RecordId, Micros, SpanEnd)>,
}

/// The spans that were read so far.
pub struct Spans {
    /// All, in the order in which they began.
    pub(crate) stored: Vec<StoredSpan>,
    /// The spans of unfinished traces, sorted by key, each with its index in `stored`.
    live: Vec<(SpanKey, usize)>,
    /// The record that is being read, and its time.
    pub(crate) current_record: (RecordId, Micros),
}

impl Spans {
    pub(crate) fn new() -> Self {
        Self { stored: Vec::new(), live: Vec::new(), current_record: (RecordId(0), Micros::ZERO) }
    }

    /// Begins a span at a node. It is a child of its trace's root span, unless it is the root itself. It is ignored
    /// if it is a child in an unknown trace, or has already begun (a duplicate message reports it again).
    ///
    /// The first English word gives an exported span its kind: `request` a server's, `call`, `attempt` or `asks` a
    /// client's, `handover` a producer's and `job` a consumer's. Other spans are internal.
    pub fn begin(&mut self, key: SpanKey, node: NodeId, words: String, tint: Tint) {
        let Err(index) = self.find(key) else {
            return;
        };
        let root = match key.part {
            0 => None,
            _ => match self.find(key.part(0)) {
                Ok(index) => Some(self.live[index].1),
                Err(_) => return,
            },
        };
        self.live.insert(index, (key, self.stored.len()));
        self.stored.push(StoredSpan {
            ids: None,
            parent: root.map(id),
            node,
            words,
            tint,
            begun: self.current_record,
            ended: None,
        });
    }

    /// Gives an open span the protocol's trace id and span id, and nests it below the span with the id `parent`.
    /// Trees of any depth are built this way, and a child may outlive its parent.
    pub fn identify(&mut self, key: SpanKey, (trace, span): (u128, u64), parent: Option<u64>) {
        let Ok(found) = self.find(key) else {
            return;
        };
        let index = self.live[found].1;
        let mut recent = (0..index).rev().take(PARENTS_MAX);
        let parent = parent.and_then(|parent| recent.find(|other| self.stored[*other].ids == Some((trace, parent))));
        self.stored[index].parent = parent.map(id);
        self.stored[index].ids = Some((trace, span));
    }

    /// Ends a span. Ending a root span ends its whole trace: open children get the root's outcome, so end them first
    /// with [`Spans::end_parts`] to be more specific. Spans that are not open are unaffected.
    pub fn end(&mut self, key: SpanKey, end: SpanEnd) {
        if key.part == 0 {
            let (from, until) = self.trace_range(key);
            for (_, index) in self.live.drain(from..until) {
                close(&mut self.stored[index], self.current_record, &end);
            }
        } else if let Ok(index) = self.find(key) {
            close(&mut self.stored[self.live[index].1], self.current_record, &end);
        }
    }

    /// Ends every open child span of a trace, and leaves the root open.
    pub fn end_parts(&mut self, whole: SpanKey, end: &SpanEnd) {
        let (from, until) = self.trace_range(whole);
        for (key, index) in &self.live[from..until] {
            if key.part != 0 {
                close(&mut self.stored[*index], self.current_record, end);
            }
        }
    }

    /// Every open trace that began at a node ends, as when that node crashed.
    pub fn end_all_of(&mut self, origin: NodeId, end: &SpanEnd) {
        let (stored, current_record) = (&mut self.stored, self.current_record);
        self.live.retain(|(key, index)| {
            if key.origin == origin {
                close(&mut stored[*index], current_record, end);
            }
            key.origin != origin
        });
    }

    fn find(&self, key: SpanKey) -> Result<usize, usize> {
        self.live.binary_search_by_key(&key, |(key, _)| *key)
    }

    /// The index range of a trace's parts in `live`.
    fn trace_range(&self, whole: SpanKey) -> (usize, usize) {
        let from = self.live.partition_point(|(key, _)| *key < whole.part(0));
        let count = self.live[from..].partition_point(|(key, _)| key.is_in_trace(whole));
        (from, from + count)
    }

    /// The sorted indexes of the last `count_max` spans that began before the record `upto` and overlap the time from
    /// `from` to `until`, and those of their ancestors.
    pub(crate) fn indexes_in_window(
        &self,
        upto: RecordId,
        from: Micros,
        until: Micros,
        count_max: usize,
    ) -> Vec<usize> {
        let begun = self.stored.partition_point(|stored| stored.begun.0 < upto);
        let overlaps = |index: &usize| {
            let StoredSpan { begun: (_, begun_at), ended, .. } = &self.stored[*index];
            let ended = ended.as_ref().filter(|(record, ..)| *record < upto);
            *begun_at <= until && ended.is_none_or(|(_, ended_at, _)| *ended_at >= from)
        };
        let mut found: Vec<usize> = (0..begun).rev().filter(overlaps).take(count_max).collect();
        // `found` is also the queue: each parent that is appended is visited in turn.
        let mut next = 0;
        while let Some(index) = found.get(next) {
            if let Some(parent) = self.stored[*index].parent {
                found.push(parent.0 as usize);
            }
            next += 1;
        }
        found.sort_unstable();
        found.dedup();
        found
    }
}

/// The id of the span at this index.
pub(crate) fn id(index: usize) -> SpanId {
    SpanId(u32::try_from(index).unwrap_or(u32::MAX))
}

fn close(stored: &mut StoredSpan, (record, at): (RecordId, Micros), end: &SpanEnd) {
    if stored.ended.is_none() {
        stored.ended = Some((record, at, end.clone()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WHOLE: SpanKey = SpanKey { origin: NodeId(3), trace: 1, part: 0 };

    struct Reader(Spans);

    impl Reader {
        fn at(&mut self, record: u32) -> &mut Spans {
            self.0.current_record = (RecordId(record), Micros::from_ms(u64::from(record)));
            &mut self.0
        }

        fn begin(&mut self, record: u32, key: SpanKey) {
            self.at(record).begin(key, NodeId(3), String::new(), Tint(1));
        }

        /// All spans as reported after this many records: index, parent, end, failed.
        fn reported(&self, upto: u32) -> Vec<(usize, Option<u32>, Option<u64>, bool)> {
            let upto = RecordId(upto);
            let indexes_in_window = self.0.indexes_in_window(upto, Micros::ZERO, Micros::MAX, usize::MAX);
            let reported = |index: usize| {
                let stored = &self.0.stored[index];
                let end = stored.ended.as_ref().filter(|end| end.0 < upto);
                (index, stored.parent.map(|id| id.0), end.map(|end| end.1.as_ms()), end.is_some_and(|end| end.2.failed))
            };
            indexes_in_window.into_iter().map(reported).collect()
        }
    }

    fn reader() -> Reader {
        Reader(Spans::new())
    }

    fn done() -> SpanEnd {
        SpanEnd::done(String::new())
    }

    fn failed() -> SpanEnd {
        SpanEnd::failed(String::new())
    }

    #[test]
    fn what_a_later_record_did_is_not_told_of_an_earlier_moment() {
        let mut reader = reader();
        reader.begin(1, WHOLE);
        reader.begin(2, WHOLE.part(1));
        reader.at(5).end(WHOLE.part(1), failed());
        reader.at(9).end(WHOLE, done());
        assert_eq!(reader.reported(1), []);
        assert_eq!(reader.reported(2), [(0, None, None, false)]);
        let open = (0, None, None, false);
        assert_eq!(reader.reported(5), [open, (1, Some(0), None, false)]);
        assert_eq!(reader.reported(9), [open, (1, Some(0), Some(5), true)]);
        let whole = (0, None, Some(9), false);
        assert_eq!(reader.reported(10), [whole, (1, Some(0), Some(5), true)]);
    }

    #[test]
    fn a_second_copy_of_a_message_begins_nothing() {
        let mut reader = reader();
        reader.begin(1, WHOLE);
        reader.begin(2, WHOLE.part(1));
        reader.begin(3, WHOLE.part(1));
        reader.at(4).end(WHOLE.part(1), done());
        reader.begin(5, WHOLE.part(1));
        reader.at(6).end(WHOLE, done());
        reader.begin(7, WHOLE.part(1));
        assert_eq!(reader.reported(99).len(), 2, "nor when its trace is over");
        reader.begin(8, WHOLE);
        assert_eq!(reader.reported(99).len(), 3, "the same number, used anew");
    }

    #[test]
    fn a_trace_ends_with_its_whole_and_with_the_node_that_began_it() {
        let mut reader = reader();
        reader.begin(1, WHOLE);
        reader.begin(2, WHOLE.part(1));
        reader.begin(2, WHOLE.part(2));
        let other = SpanKey::whole(NodeId(4), 1);
        reader.begin(3, other);
        reader.at(4).end_parts(WHOLE, &failed());
        reader.at(5).end(WHOLE, done());
        let ends = |reader: &Reader| -> Vec<_> {
            let reported = reader.reported(99).into_iter();
            reported.map(|(_, _, end, failed)| (end, failed)).collect()
        };
        let parts = (Some(4), true);
        let first = [(Some(5), false), parts, parts, (None, false)];
        assert_eq!(ends(&reader), first);
        reader.at(6).end_all_of(NodeId(3), &failed());
        assert_eq!(ends(&reader), first, "all of it was over");
        reader.at(7).end_all_of(NodeId(4), &failed());
        assert_eq!(ends(&reader)[3], (Some(7), true));
    }

    #[test]
    fn a_window_holds_the_latest_that_touch_it_and_what_they_are_parts_of() {
        let mut reader = reader();
        reader.begin(1, WHOLE);
        for part in 1..6 {
            reader.begin(part * 10, WHOLE.part(part));
            reader.at(part * 10 + 5).end(WHOLE.part(part), done());
        }
        let indexes_in_window = |from, until, count| {
            let upto = RecordId(u32::MAX);
            let ms = Micros::from_ms;
            reader.0.indexes_in_window(upto, ms(from), ms(until), count)
        };
        assert_eq!(indexes_in_window(25, 30, 9), [0, 2, 3]);
        assert_eq!(indexes_in_window(26, 29, 9), [0]);
        assert_eq!(indexes_in_window(0, 90, 2), [0, 4, 5]);
    }
}
