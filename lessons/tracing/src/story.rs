//! Lists the lesson's stories, tasks and requests, and holds the acts and pins that the three stories share.

pub mod clocks;
mod sampling;
mod trace;

use crate::parts::{adjusts, disk, offset_us, stored, wishes};
use crate::protocol::{Ask, COLLECTOR, FRONT, Note, ORDERS, Request, Span, Tracing, USER};
use crate::view::tree::{HEADLINE, in_row};
use crate::{TracingLesson as This, experiments, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{ask, inputs, notes};

type Script = kit::session::story::Script<Tracing>;
type Card = kit::session::story::Card<Tracing>;

/// The delay that stories give to a link from the order service.
const LONG_DELAY: Latency = Latency::Fixed(Micros::from_ms(60));

impl Teaching for This {
    kit::teaching!([trace, sampling, clocks], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(_: &Self::P) -> Option<Micros> {
        Some(crate::protocol::PATIENCE)
    }
    // An order makes five calls, one after another.
    const ROUND_TRIPS: u64 = 6;
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the timeout of a call", "一次调用的超时时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("order", "订单"), |it| *it == Request::Ask(Ask::Order))
                .answered_with(|it| it.ok)
                .described_as(("is confirmed", "得到确认")),
        )
    }
    fn outlook(world: &World<Tracing>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// Adjusting spans for skew is offered once a clock is wrong or a call has failed.
    fn requests(world: &World<Tracing>) -> Vec<(NodeId, Request)> {
        let asks = [Ask::Order, Ask::Report].map(|ask| (USER, Request::Ask(ask)));
        let records_all = disk(world, FRONT).is_some_and(|disk| disk.records_all);
        let records = (FRONT, Request::RecordAll(!records_all));
        let mut services = world.protocol().service_ids();
        let is_skewed = services.any(|id| offset_us(world, id) != 0);
        let toggle_adjusting = (COLLECTOR, Request::Adjust(!adjusts(world)));
        let records = world.protocol().percent.map(|_| records);
        let has_failed = stored(world).iter().any(|span| span.failed);
        let toggle_adjusting = (is_skewed || has_failed || adjusts(world)).then_some(toggle_adjusting);
        asks.into_iter().chain(records).chain(toggle_adjusting).collect()
    }
}

/// Orders something, unless the user waits for something.
fn order(world: &World<Tracing>) -> Option<Input> {
    let is_idle = world.node(USER).is_some() && wishes(world).is_empty();
    is_idle.then(|| ask(USER, &Request::Ask(Ask::Order)))
}

/// Slows the link from the order service to `service`, in that direction only. Once it is slow, places an order.
fn delay_then_order(world: &World<Tracing>, service: NodeId) -> Option<Input> {
    match world.network().settings(ORDERS, service).latency == LONG_DELAY {
        true => order(world),
        false => Some(Input::Link(LinkTo::OneWay(ORDERS, service), LinkChange::Latency(LONG_DELAY))),
    }
}

/// The first span that ends in this step and passes the test.
fn ended_span(records: &[Record<Tracing>], test: impl Fn(&Span) -> bool) -> Option<&Span> {
    notes(records).find_map(|(_, note)| match note {
        Note::Ended { span } if test(span) => Some(span),
        _ => None,
    })
}

/// A pin in the trace's row for a call, or on the headline if a reader's own faults have left no such row.
fn pin_in_row(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId, is_wait: bool) -> Option<Subject> {
    seen.once_card_reached(in_row(seen.world, from, to, is_wait).unwrap_or(HEADLINE))
}

/// A pin after the bar of the callee's span.
fn span_bar(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId) -> Option<Subject> {
    pin_in_row(seen, from, to, false)
}

/// A pin at the wait before the callee's work.
fn wait_bar(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId) -> Option<Subject> {
    pin_in_row(seen, from, to, true)
}

/// Whether the user orders something in this step, and waits for nothing else.
fn is_ordered(world: &World<Tracing>, records: &[Record<Tracing>]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Request(USER, _))) && wishes(world) == [Ask::Order]
}
