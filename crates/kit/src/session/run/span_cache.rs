//! Caches the tracing spans of a run, for the waterfall diagram. Every record is read once, even after a rewind.

use super::session::Session;
use crate::scene::{Span, SpanId};
use crate::session::lesson::spans::id;
use crate::session::lesson::spans::{Spans, StoredSpan};
use engine::i18n::Lang;
use engine::sim::{Micros, RecordId};

/// The spans of one branch, in one language, as far as its trace was read.
pub(super) struct SpanCache {
    branch: usize,
    lang: Lang,
    records_read: u32,
    spans: Spans,
}

impl SpanCache {
    pub fn new(branch: usize, lang: Lang) -> Self {
        Self { branch, lang, records_read: 0, spans: Spans::new() }
    }
}

impl Session {
    /// See [`crate::session::Session::spans`].
    pub(super) fn spans_now(&self, (from, until): (Micros, Micros), count_max: usize, lang: Lang) -> Vec<Span> {
        if !self.facts.has_spans {
            return Vec::new();
        }
        let mut cache = self.span_cache.borrow_mut();
        if (cache.branch, cache.lang) != (self.current, lang) {
            *cache = SpanCache::new(self.current, lang);
        }
        let trace = &self.branch().trace;
        for record in trace.range(cache.records_read, trace.len()) {
            cache.spans.current_record = (record.id, record.at);
            trace.read_spans(record.id, lang, &mut cache.spans);
        }
        cache.records_read = trace.len();
        let (spans, upto) = (&cache.spans, RecordId(self.state.at.records));
        let indexes = spans.indexes_in_window(upto, from, until, count_max);
        let span_at = |index: usize| self.span_before(id(index), &spans.stored[index], upto);
        indexes.into_iter().map(span_at).collect()
    }

    /// A span as it stood before the record `upto`.
    fn span_before(&self, id: SpanId, stored: &StoredSpan, upto: RecordId) -> Span {
        let ended = stored.ended.as_ref().filter(|end| end.0 < upto);
        let (end, outcome) = ended.map(|(_, at, outcome)| (*at, outcome)).unzip();
        Span {
            id,
            parent: stored.parent,
            ids: stored.ids,
            node: stored.node,
            name: self.state.world.name(stored.node),
            start: stored.begun.1,
            end,
            words: stored.words.clone(),
            outcome: outcome.map_or_else(String::new, |outcome| outcome.words.clone()),
            tint: stored.tint,
            failed: outcome.is_some_and(|outcome| outcome.failed),
        }
    }
}
