//! Spans in the [JSON encoding](https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding) of the OpenTelemetry
//! protocol. Each node is a service. The times are the simulator's, so clock faults do not move them.

use super::{Events, arrows, quoted};
use crate::scene::{Span, SpanId, Tint};
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId};

/// Every run starts at noon UTC on 1 January 2025, because the protocol treats time zero as missing.
const EPOCH: Micros = Micros::from_s(1_735_732_800);
/// The status code of a failed span. Other spans have the default, zero.
const ERROR: u8 = 2;

/// The protocol's `SpanKind`.
#[derive(Copy, Clone)]
enum Kind {
    Internal = 1,
    Server = 2,
    Client = 3,
    Producer = 4,
    Consumer = 5,
}

/// The kind of each span. It is derived from the first English word of the span's name (see
/// [`crate::session::Spans::begin`]), so that lessons need no code for it.
fn kinds(run: &Session, count: usize) -> Vec<Kind> {
    if !run.has_spans() {
        // These spans come from `messages`: the run itself, and then one for each message.
        let kind_at = |index| if index == 0 { Kind::Internal } else { Kind::Producer };
        return (0..count).map(kind_at).collect();
    }
    let kind_of = |span: &Span| match span.words.split(' ').next() {
        Some("request") => Kind::Server,
        Some("call" | "attempt" | "asks") => Kind::Client,
        Some("handover") => Kind::Producer,
        Some("job") => Kind::Consumer,
        _ => Kind::Internal,
    };
    let spans = run.spans(Micros::ZERO, Micros::MAX, usize::MAX, Lang::En);
    spans.iter().map(kind_of).collect()
}

/// Puts what a node is before its name, as in `Orders O`: a letter alone says nothing in a list of services.
fn name_services(run: &Session, spans: &mut [Span], lang: Lang) {
    let staging = run.staging(Micros::ZERO, None, lang);
    for span in spans {
        let mut nodes = staging.scene.nodes.iter().zip(&staging.plates);
        if let Some((_, plate)) = nodes.find(|(node, _)| node.id == span.node) {
            span.name = format!("{} {}", plate.kind.noun, span.name);
        }
    }
}

/// The spans of the waterfall. A lesson without a waterfall exports its messages instead.
pub fn traces(run: &Session, lang: Lang) -> String {
    let mut spans = match run.has_spans() {
        true => run.spans(Micros::ZERO, Micros::MAX, usize::MAX, lang),
        false => messages(run, lang),
    };
    // When messages are exported, the first span stands for the whole run, and keeps its name.
    let first_of_node = usize::from(!run.has_spans());
    name_services(run, &mut spans[first_of_node..], lang);
    let (now, digest) = (run.status().now, run.digest());
    // The trace id and the span id of each span so far.
    let mut ids: Vec<(u128, u64)> = Vec::new();
    let mut resources = Vec::new();
    // The list is complete, so a span's number is its index.
    for (span, kind) in spans.iter().zip(kinds(run, spans.len())) {
        let parent = span.parent.and_then(|id| ids.get(id.0 as usize)).copied();
        // Ids are made up where the lesson has none. A span id must not be zero, and the digest keeps the trace
        // ids of different runs apart.
        let number = u64::from(span.id.0) + 1;
        let new_trace = u128::from(digest) << 64 | u128::from(number);
        let own_ids = span.ids.unwrap_or((parent.map_or(new_trace, |(trace_id, _)| trace_id), number));
        ids.push(own_ids);
        resources.push(resource(span, kind, own_ids, parent.map(|(_, span_id)| span_id), now));
    }
    format!("{{\"resourceSpans\":[\n{}\n]}}\n", resources.join(",\n"))
}

/// One span with its service. An open span is cut off at `now` and marked as open.
fn resource(span: &Span, kind: Kind, (trace, id): (u128, u64), parent: Option<u64>, now: Micros) -> String {
    format!(
        concat!(
            r#"{{"resource":{{"attributes":[{{"key":"service.name","value":{{"stringValue":{}}}}}]}},"#,
            r#""scopeSpans":[{{"scope":{{"name":"netsplit"}},"spans":[{{"#,
            r#""traceId":"{:016x}{:016x}","spanId":"{:016x}","parentSpanId":"{}","name":{},"kind":{},"#,
            r#""startTimeUnixNano":"{}000","endTimeUnixNano":"{}000","status":{{"code":{}}},"#,
            r#""attributes":[{{"key":"netsplit.outcome","value":{{"stringValue":{}}}}},"#,
            r#"{{"key":"netsplit.open","value":{{"boolValue":{}}}}}]}}]}}]}}"#,
        ),
        quoted(&span.name),
        (trace >> 64) as u64,
        trace as u64,
        id,
        parent.map_or_else(String::new, |id| format!("{id:016x}")),
        quoted(&span.words),
        kind as u8,
        (EPOCH + span.start).0,
        (EPOCH + span.end.unwrap_or(now)).0,
        if span.failed { ERROR } else { 0 },
        quoted(&span.outcome),
        span.end.is_none(),
    )
}

/// One trace: a root span for the run, and a child for each message. A lost message is a failed span.
fn messages(run: &Session, lang: Lang) -> Vec<Span> {
    let events = Events::of(run, lang);
    let root = Span {
        id: SpanId(0),
        parent: None,
        ids: None,
        node: NodeId(0),
        name: "netsplit".to_owned(),
        start: Micros::ZERO,
        end: None,
        words: run.about().id.to_owned(),
        outcome: String::new(),
        tint: Tint::NEUTRAL,
        failed: false,
    };
    let mut spans = vec![root.clone()];
    for arrow in arrows(run) {
        let Some(sent) = events.rows.get(arrow.sent.0 as usize) else {
            continue;
        };
        let ended = arrow.ended.and_then(|id| events.rows.get(id.0 as usize));
        spans.push(Span {
            id: SpanId(spans.len() as u32),
            parent: Some(root.id),
            node: arrow.from,
            name: events.name(Some(arrow.from)).to_owned(),
            start: sent.at,
            end: ended.map(|row| row.at),
            words: sent.words.clone(),
            failed: arrow.lost,
            ..root.clone()
        });
    }
    spans
}
