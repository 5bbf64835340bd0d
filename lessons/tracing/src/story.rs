//! The teaching, and what the three stories share.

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
use kit::session::{Outlook, Seen, Teaching};
use kit::{ask, notes};

type Script = kit::session::story::Script<Tracing>;
type Card = kit::session::story::Card<Tracing>;

/// How long a story makes a way from O.
const FAR: Latency = Latency::Fixed(Micros::from_ms(60));

impl Teaching for This {
    kit::teaching!([trace, sampling, clocks], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn outlook(world: &World<Tracing>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    /// Spans are worth moving when a clock is wrong or a call has failed.
    fn requests(world: &World<Tracing>) -> Vec<(NodeId, Request)> {
        let asks = [Ask::Order, Ask::Report].map(|ask| (USER, Request::Ask(ask)));
        let records_all = disk(world, FRONT).is_some_and(|disk| disk.records_all);
        let records = (FRONT, Request::RecordAll(!records_all));
        let mut services = world.protocol().service_ids();
        let is_skewed = services.any(|id| offset_us(world, id) != 0);
        let moves = (COLLECTOR, Request::Adjust(!adjusts(world)));
        let records = world.protocol().percent.map(|_| records);
        let has_failed = stored(world).iter().any(|span| span.failed);
        let moves = (is_skewed || has_failed || adjusts(world)).then_some(moves);
        asks.into_iter().chain(records).chain(moves).collect()
    }
}

/// Orders something, unless the user waits for something.
fn order(world: &World<Tracing>) -> Option<Input> {
    let is_idle = world.node(USER).is_some() && wishes(world).is_empty();
    is_idle.then(|| ask(USER, &Request::Ask(Ask::Order)))
}

/// Makes the way from O to a service long, and not the way back, and then orders something.
fn move_away(world: &World<Tracing>, service: NodeId) -> Option<Input> {
    match world.network().settings(ORDERS, service).latency == FAR {
        true => order(world),
        false => Some(Input::Link(LinkTo::OneWay(ORDERS, service), LinkChange::Latency(FAR))),
    }
}

/// The first such span that ends in this step.
fn ended(records: &[Record<Tracing>], is: impl Fn(&Span) -> bool) -> Option<&Span> {
    notes(records).find_map(|(_, note)| match note {
        Note::Ended { span } if is(span) => Some(span),
        _ => None,
    })
}

/// After a reader's own faults, the tree may lack the row that the card expects.
fn row(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId, is_wait: bool) -> Option<Subject> {
    seen.once_card_reached(in_row(seen.world, from, to, is_wait).unwrap_or(HEADLINE))
}

fn span_bar(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId) -> Option<Subject> {
    row(seen, from, to, false)
}

fn wait_bar(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId) -> Option<Subject> {
    row(seen, from, to, true)
}
