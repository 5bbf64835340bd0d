//! A service: it works on one request after the other, calls other services, and makes a span of all that (Dapper 2010).
//!
//! A request becomes a [`Task`]. It waits for a thread, is worked on, calls its callees one by one, and is answered. A
//! *job* is a request that needs no answer. An [`Open`] is a span that has not ended.

use super::{
    Ask, COLLECTOR, Call, Context, DATABASE, Disk, FRONT, Kind, Message, ORDERS, Open, RANDOM, Route, SAMPLED, SECOND,
    STOCK, Span, Timer, Tracing, Variant, WORKER, is_in_share, parse, threshold, trace_state,
};
use engine::sim::{Cx, Micros, NodeId};

/// How long a service waits for the answer to a call.
pub const PATIENCE: Micros = Micros::from_s(1);
/// The number of calls that a service remembers in order to detect duplicates.
const SEEN_MAX: usize = 64;
const PPM_PER_PERCENT: u32 = 10_000;
// How a request or a span ends.
const SUCCEEDED: bool = true;
const FAILED: bool = false;

/// The services that a service calls, in sequence, for a user's request.
pub fn callees(service: NodeId, ask: Ask) -> &'static [NodeId] {
    match (service, ask) {
        (FRONT, _) => &[ORDERS],
        (ORDERS, Ask::Order) => &[STOCK, DATABASE, WORKER],
        (ORDERS, Ask::Report) | (STOCK, _) => &[DATABASE],
        _ => &[],
    }
}

/// How far a service has come with a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stage {
    /// It is in the queue.
    Waiting,
    /// A thread works on it until this timer fires.
    InWork(Timer),
    /// The service waits for the answer to a call.
    Calling(Open),
}

/// A request that a service has not answered yet, or a job that it has not done.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Task {
    /// The sender.
    pub from: NodeId,
    /// The number of the sender's call.
    pub call: u64,
    /// The span that measures it.
    pub span: Open,
    /// How far it has come.
    pub stage: Stage,
    /// How many of the calls that it needs were made.
    pub calls: u8,
    /// The `tracestate` header for those calls.
    pub state: Option<String>,
}

/// A service.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Service {
    /// Its pending tasks, in order of arrival.
    pub tasks: Vec<Task>,
    /// The ids of the latest calls, to detect duplicates.
    pub seen: Vec<u64>,
    /// Spans that have ended and were not sent yet.
    pub ended: Vec<Span>,
    /// Alternates with each export under [`Route::InTurn`].
    pub turn: bool,
}

impl Service {
    /// Sends the spans that have ended to the collector.
    pub(super) fn export(&mut self, route: Route, cx: &mut Cx<Tracing>) {
        let ended = core::mem::take(&mut self.ended);
        if route == Route::InTurn {
            self.turn = !self.turn;
        }
        let goes_to_second = |span: &Span| match route {
            Route::Single => false,
            Route::ByTrace => span.trace % 2 == 1,
            // Odd and even services begin with different collectors.
            Route::InTurn => self.turn == (span.service.0 % 2 == 1),
        };
        let (second, first): (Vec<Span>, Vec<Span>) = ended.into_iter().partition(goes_to_second);
        for (collector, spans) in [(COLLECTOR, first), (SECOND, second)] {
            if !spans.is_empty() {
                cx.send(collector, Message::Spans(spans));
            }
        }
    }
}

impl Tracing {
    /// A request or a job arrives. Its span begins at once, below the span that the header names; without a header that can
    /// be read, it begins a new trace (Trace Context 2024).
    pub(super) fn receive(
        &self,
        (service, disk): (&mut Service, &Disk),
        from: NodeId,
        call: &Call,
        kind: Kind,
        cx: &mut Cx<Self>,
    ) {
        if service.seen.contains(&call.id) {
            return;
        }
        if service.seen.len() == SEEN_MAX {
            service.seen.remove(0);
        }
        service.seen.push(call.id);
        let is_dropped = kind == Kind::Consumer && self.variants.has(Variant::ContextDropped);
        let header = call.traceparent.as_deref().filter(|_| !is_dropped);
        let cause = header.and_then(|header| self.understood(header, cx));
        let mut span = Open::below(cause, kind, call.ask, cx);
        if cause.is_none() && !self.records(span.context.trace, disk) {
            span.context.flags &= !SAMPLED;
        }
        if !self.variants.has(Variant::QueueUntraced) {
            span.begin(Some(call.id), cx);
        }
        let state = self.state_for(&span, call, disk, cx.me());
        service.tasks.push(Task { from, call: call.id, span, stage: Stage::Waiting, calls: 0, state });
        self.begin_work(service, cx);
    }

    /// The `tracestate` of a recorded span. A service that makes the sampling decision writes its own threshold, and any
    /// other service forwards the header (OpenTelemetry sampling).
    fn state_for(&self, span: &Open, call: &Call, disk: &Disk, me: NodeId) -> Option<String> {
        if !self.sends_state || span.context.flags & SAMPLED == 0 {
            return None;
        }
        let percent = match span.parent {
            Some(_) if !self.own_rates => return call.tracestate.clone(),
            None if disk.records_all => 100,
            _ => self.rate(me),
        };
        Some(trace_state(threshold(percent)))
    }

    /// Whether a trace that begins here is recorded. All others will obey (OpenTelemetry sampling).
    fn records(&self, trace: u128, disk: &Disk) -> bool {
        let percent = self.percent.filter(|_| !disk.records_all);
        percent.is_none_or(|percent| is_in_share(trace, percent))
    }

    /// Interprets a header. Each flag is a bit, independent of the others (Trace Context 2024).
    fn understood(&self, header: &str, cx: &mut Cx<Self>) -> Option<Context> {
        let mut context = parse(header)?;
        if self.variants.has(Variant::ReadsTwice) {
            context = parse(&context.header())?;
        }
        let mut is_sampled = match self.variants.has(Variant::FlagsWhole) {
            true => context.flags == SAMPLED,
            false => context.flags & SAMPLED != 0,
        };
        if self.own_rates {
            is_sampled = is_in_share(context.trace, self.rate(cx.me()));
        }
        if self.variants.has(Variant::DecidesAgain) {
            let percent = self.percent.unwrap_or(100);
            is_sampled = cx.random().chance_ppm(u32::from(percent) * PPM_PER_PERCENT);
        }
        let sampled_flag = if is_sampled { SAMPLED } else { 0 };
        context.flags = (context.flags & RANDOM) | sampled_flag;
        Some(context)
    }

    /// Starts the task that has waited longest, unless all threads are busy.
    fn begin_work(&self, service: &mut Service, cx: &mut Cx<Self>) {
        let is_free = |timer: &Timer| service.tasks.iter().all(|task| task.stage != Stage::InWork(*timer));
        let Some(timer) = (0..self.threads).map(Timer::of_thread).find(is_free) else {
            return;
        };
        let mut tasks = service.tasks.iter_mut();
        let Some(task) = tasks.find(|task| task.stage == Stage::Waiting) else {
            return;
        };
        if self.variants.has(Variant::QueueUntraced) {
            task.span.begin(Some(task.call), cx);
        }
        task.span.queued = cx.monotonic() - task.span.since;
        task.stage = Stage::InWork(timer);
        cx.arm(timer, self.work_on(cx.me(), task.span.ask));
    }

    /// The work on a request is done. Only its calls remain, so the thread is free for the next request.
    pub(super) fn work_done(&self, service: &mut Service, timer: Timer, cx: &mut Cx<Self>) {
        let mut tasks = service.tasks.iter();
        if let Some(index) = tasks.position(|task| task.stage == Stage::InWork(timer)) {
            self.go_on(service, index, cx);
        }
        self.begin_work(service, cx);
    }

    /// Makes the next call that a request needs; after the last one, answers it.
    fn go_on(&self, service: &mut Service, index: usize, cx: &mut Cx<Self>) {
        let Service { tasks, ended, .. } = service;
        let task = &mut tasks[index];
        let callees = callees(cx.me(), task.span.ask);
        while let Some(to) = callees.get(usize::from(task.calls)) {
            task.calls += 1;
            let call = self.call(task, *to, cx);
            if call.kind == Kind::Client {
                cx.arm(Timer::GiveUp(call.context.span), PATIENCE);
                task.stage = Stage::Calling(call);
                return;
            }
            // Nobody waits for a job, so the span of its handover ends at once.
            self.end(ended, &call, SUCCEEDED, cx);
        }
        self.answer(service, index, SUCCEEDED, cx);
    }

    /// The context in a call's header, which identifies the call itself (Trace Context 2024).
    pub fn named(&self, span: &Open, call: &Open) -> Context {
        match span.parent {
            Some(parent) if self.variants.has(Variant::HeaderPassedOn) => Context { span: parent, ..call.context },
            _ => call.context,
        }
    }

    /// Calls another service, or hands it a job. That is a span of its own (Trace Context 2024).
    fn call(&self, task: &Task, to: NodeId, cx: &mut Cx<Self>) -> Open {
        let span = &task.span;
        let is_job = to == WORKER;
        let kind = if is_job { Kind::Producer } else { Kind::Client };
        let mut call = Open::below(Some(span.context), kind, span.ask, cx);
        call.begin(None, cx);
        let (id, context) = (call.context.span, self.named(span, &call));
        let message = Call { id, ask: span.ask, traceparent: Some(context.header()), tracestate: task.state.clone() };
        let message = match is_job {
            true => Message::Job(message),
            false => Message::Request(message),
        };
        cx.send(to, message);
        call
    }

    /// A call was answered, or there has been no answer for too long. Without one, the whole request fails.
    pub(super) fn call_ended(&self, service: &mut Service, call: u64, ok: bool, cx: &mut Cx<Self>) {
        let Service { tasks, ended, .. } = service;
        let made_call = |task: &Task| match &task.stage {
            Stage::Calling(open) => open.context.span == call,
            _ => false,
        };
        let Some(index) = tasks.iter().position(made_call) else {
            return;
        };
        if let Stage::Calling(open) = &tasks[index].stage {
            self.end(ended, open, ok, cx);
        }
        cx.disarm(Timer::GiveUp(call));
        match ok {
            true => self.go_on(service, index, cx),
            false => self.answer(service, index, FAILED, cx),
        }
    }

    /// Finishes a request and ends its span. A job needs no answer. If the service lies, the value
    /// of its lie is the percentage of requests that fail.
    fn answer(&self, service: &mut Service, index: usize, ok: bool, cx: &mut Cx<Self>) {
        let task = service.tasks.remove(index);
        let failure_ppm = u32::from(cx.lie().0.min(100)) * PPM_PER_PERCENT;
        let ok = ok && !cx.random().chance_ppm(failure_ppm);
        self.end(&mut service.ended, &task.span, ok, cx);
        if task.span.kind == Kind::Server {
            let call = task.call;
            cx.send(task.from, Message::Answer { call, ok });
        }
    }
}
