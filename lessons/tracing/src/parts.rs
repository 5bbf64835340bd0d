//! Queries shared across the lesson: the trace shown on the stage, and each node's pending requests.
//!
//! A call has two spans: the caller's (`call`), and below it the callee's (`work`). Services send ended spans to the
//! collector. A *hole* is a span that the collector lacks, although a stored span names it as its parent.

use crate::protocol::{
    Ask, COLLECTOR, Context, DATABASE, Disk, Kind, Message, Part, Service, Span, Stage, Task, Tracing, USER, User,
    adjusted, callees, is_whole, slowest, spans_of,
};
use engine::sim::{Micros, NodeId, Record, World};
use kit::Memory;

/// The user, unless that node is down.
pub fn user(world: &World<Tracing>) -> Option<&User> {
    world.node(USER)?.user()
}

/// A service, unless it is down.
pub fn service(world: &World<Tracing>, id: NodeId) -> Option<&Service> {
    world.node(id)?.service()
}

/// The user's pending requests.
pub fn wishes(world: &World<Tracing>) -> Vec<Ask> {
    let wishes = user(world).map_or(&[][..], |user| user.wishes.as_slice());
    wishes.iter().map(|wish| wish.ask).collect()
}

/// The spans that the collector has, also while it is down.
pub fn stored(world: &World<Tracing>) -> &[Span] {
    let slot = world.slot(COLLECTOR);
    slot.map_or(&[][..], |slot| slot.disk.spans.as_slice())
}

/// The spans of the trace shown on the stage: the latest order's, or else the latest report's.
pub fn shown(world: &World<Tracing>) -> Vec<&Span> {
    let stored = stored(world);
    let mut latest = stored.iter().rev();
    let order = latest.find(|span| span.ask == Ask::Order);
    let span = order.or(stored.last());
    span.map_or_else(Vec::new, |span| spans_of(stored, span.trace))
}

/// The contents of a node's disk.
pub fn disk(world: &World<Tracing>, id: NodeId) -> Option<&Disk> {
    world.slot(id).map(|slot| &slot.disk)
}

/// Whether the collector moves spans whose clocks must be wrong.
pub fn adjusts(world: &World<Tracing>) -> bool {
    disk(world, COLLECTOR).is_some_and(|disk| disk.adjusts)
}

/// The spans of [`shown`], shifted for clock skew if the collector adjusts them.
pub fn placed_spans(world: &World<Tracing>) -> Vec<Span> {
    let spans = shown(world);
    match adjusts(world) {
        true => adjusted(&spans),
        false => spans.into_iter().cloned().collect(),
    }
}

/// How far the wall clock of a node is ahead, in microseconds.
pub fn offset_us(world: &World<Tracing>, id: NodeId) -> i64 {
    let slot = world.slot(id);
    slot.map_or(0, |slot| slot.clock.offset_us(world.now()))
}

/// When a span ended, by the wall clock of its service.
pub fn end_us(span: &Span) -> i64 {
    let took = i64::try_from(span.took.0).unwrap_or(i64::MAX);
    span.began_us.saturating_add(took)
}

/// The first request to `service` among these spans, as the caller's span and the service's own.
pub fn call_of(spans: &[Span], service: NodeId) -> Option<(&Span, &Span)> {
    let work = spans.iter().find(|span| span.service == service && span.kind == Kind::Server)?;
    let call = spans.iter().find(|span| work.parent == Some(span.id))?;
    Some((call, work))
}

/// The slowest part of the trace that the stage shows, once the collector has all of it.
pub fn known_slowest(world: &World<Tracing>) -> Option<(Part, Micros)> {
    let spans = shown(world);
    slowest(&spans).filter(|_| is_whole(&spans))
}

fn contains_span(spans: &[Span], id: u64) -> bool {
    spans.iter().any(|span| span.id == id)
}

/// The ids of the parents that these spans name and do not include.
fn missing_parents(stored: &[Span]) -> impl Iterator<Item = u64> {
    stored.iter().enumerate().filter_map(|(at, span)| {
        // A parent is usually stored within a few places of its child, so the search begins there.
        const NEARBY: usize = 8;
        let (far, near) = stored.split_at(at.saturating_sub(NEARBY));
        span.parent.filter(|id| !contains_span(near, *id) && !contains_span(far, *id))
    })
}

/// The parents that the collector lacks. They are computed again only when its spans change.
#[derive(Clone, Hash, Default)]
pub struct Holes {
    /// The number of spans, and the ids of the oldest and the newest.
    fingerprint: (usize, [Option<u64>; 2]),
    pub missing: Vec<u64>,
}

impl Memory<Tracing> for Holes {
    fn observe(&mut self, world: &World<Tracing>, _: &[Record<Tracing>]) {
        let stored = stored(world);
        let ends = [stored.first(), stored.last()].map(|span| Some(span?.id));
        if self.fingerprint != (stored.len(), ends) {
            self.fingerprint = (stored.len(), ends);
            self.missing = missing_parents(stored).collect();
        }
    }
}

impl Holes {
    /// Updates the list of missing parents, and returns whether one is lost for good.
    pub fn exist(&mut self, world: &World<Tracing>) -> bool {
        self.observe(world, &[]);
        self.is_any_permanent(world)
    }

    /// Whether the collector has a span whose parent is lost for good.
    pub fn is_any_permanent(&self, world: &World<Tracing>) -> bool {
        self.missing.iter().any(|id| is_lost(world, *id))
    }
}

/// Whether a span is neither at a service nor on its way.
fn is_lost(world: &World<Tracing>, id: u64) -> bool {
    let is_open = |task: &Task, id: u64| {
        let call = match &task.stage {
            Stage::Calling(call) => Some(call),
            _ => None,
        };
        task.span.context.span == id || call.is_some_and(|call| call.context.span == id)
    };
    let holds_span = |service: &Service, id: u64| {
        contains_span(&service.ended, id) || service.tasks.iter().any(|task| is_open(task, id))
    };
    let mut services = world.protocol().service_ids();
    let mut flights = world.in_flight().values();
    let is_coming = flights.any(|flight| match &*flight.payload {
        Message::Spans(spans) => contains_span(spans, id),
        _ => false,
    });
    !is_coming && !services.any(|node| service(world, node).is_some_and(|service| holds_span(service, id)))
}

/// A pending call: the caller, the callee, and the context in its header.
pub type Header = (NodeId, NodeId, Context);

/// The headers of all calls that wait for an answer.
pub fn headers(world: &World<Tracing>) -> Vec<Header> {
    let mut headers = Vec::new();
    for id in world.protocol().service_ids() {
        let tasks = service(world, id).map_or(&[][..], |service| service.tasks.as_slice());
        for task in tasks {
            // A task calls its callees in order, and waits for the latest one.
            let latest_call = usize::from(task.calls).checked_sub(1);
            let to = latest_call.and_then(|index| callees(id, task.span.ask).get(index));
            if let (Stage::Calling(call), Some(to)) = (&task.stage, to) {
                headers.push((id, *to, world.protocol().named(&task.span, call)));
            }
        }
    }
    headers
}

/// Whether an order waits in the queue of the database.
pub fn waits_at_database(world: &World<Tracing>) -> bool {
    let tasks = service(world, DATABASE).map_or(&[][..], |service| service.tasks.as_slice());
    let waits = |task: &Task| task.stage == Stage::Waiting && task.span.ask == Ask::Order;
    tasks.iter().any(waits)
}
