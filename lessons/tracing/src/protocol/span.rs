//! Spans: the work done, its parent span and its duration (Dapper 2010).

use super::{Ask, Context, Note, RANDOM, SAMPLED, Timer, Tracing, Variant, fresh};
use engine::sim::{Cx, Micros, NodeId};
use serde::Serialize;

/// How long a service collects spans before it sends them.
const EXPORT_AFTER: Micros = Micros::from_ms(100);

/// The kind of a span.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Kind {
    /// A service handles a request.
    Server,
    /// A service waits for the answer to a call.
    Client,
    /// A service hands over a job.
    Producer,
    /// A service does a job.
    Consumer,
}

/// A span that has ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Span {
    /// The number of its trace.
    pub trace: u128,
    /// Its own number.
    #[serde(serialize_with = "super::ids::in_hex")]
    pub id: u64,
    /// The number of the span that has caused it; `None` for the root of a trace.
    #[serde(serialize_with = "super::ids::in_hex")]
    pub parent: Option<u64>,
    /// The kind of span.
    pub kind: Kind,
    /// Where it was measured.
    pub service: NodeId,
    /// The user's request.
    pub ask: Ask,
    /// When it began, by the wall clock of that service.
    pub began_us: i64,
    /// How long it took.
    pub took: Micros,
    /// How much of that was in the queue.
    pub queued: Micros,
    /// Whether it ended in failure.
    pub failed: bool,
}

/// A span that has not ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Open {
    /// The span, as its headers name it.
    pub context: Context,
    /// The number of its parent.
    pub parent: Option<u64>,
    /// The kind of span.
    pub kind: Kind,
    /// The user's request.
    pub ask: Ask,
    /// When it began, by the wall clock.
    pub began_us: i64,
    /// When it began, by the monotonic clock.
    pub since: Micros,
    /// How long it was in the queue.
    pub queued: Micros,
}

impl Open {
    /// A span below the one that has caused it, in the same trace; or the root of a new trace, which is recorded.
    pub(super) fn below(cause: Option<Context>, kind: Kind, ask: Ask, cx: &mut Cx<Tracing>) -> Self {
        let span = fresh(cx);
        let (trace, flags) = match cause {
            Some(cause) => (cause.trace, cause.flags),
            None => {
                let halves = [fresh(cx), fresh(cx)].map(u128::from);
                (halves[0] << 64 | halves[1], SAMPLED | RANDOM)
            }
        };
        Self {
            context: Context { trace, span, flags },
            parent: cause.map(|cause| cause.span),
            kind,
            ask,
            began_us: 0,
            since: Micros::ZERO,
            queued: Micros::ZERO,
        }
    }

    /// Starts the span now. `call` is the id of the incoming call that it handles, if any.
    pub(super) fn begin(&mut self, call: Option<u64>, cx: &mut Cx<Tracing>) {
        (self.began_us, self.since) = (cx.now_us(), cx.monotonic());
        cx.note(Note::Began { context: self.context, parent: self.parent, kind: self.kind, call });
    }
}

impl Tracing {
    /// A span ends. It is kept until the service sends its spans, unless its trace is not recorded.
    pub(super) fn end(&self, ended: &mut Vec<Span>, open: &Open, ok: bool, cx: &mut Cx<Self>) {
        if open.context.flags & SAMPLED == 0 {
            return;
        }
        let took = if self.variants.has(Variant::WallDurations) {
            // After the clock was set back this is negative, which wraps around to an absurdly long time.
            Micros(cx.now_us().wrapping_sub(open.began_us) as u64)
        } else {
            cx.monotonic() - open.since
        };
        let span = Span {
            trace: open.context.trace,
            id: open.context.span,
            parent: open.parent,
            kind: open.kind,
            service: cx.me(),
            ask: open.ask,
            began_us: open.began_us,
            took,
            queued: open.queued,
            failed: !ok,
        };
        cx.note(Note::Ended { span: span.clone() });
        if ended.is_empty() {
            cx.arm(Timer::Export, EXPORT_AFTER);
        }
        ended.push(span);
    }
}
