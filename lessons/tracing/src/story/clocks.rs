//! Clocks that disagree put the bars of a trace in the wrong places, and leave their lengths right.
//!
//! Nodes are called by their letters on the stage: F(ront), O(rders), S(tock), D(atabase), W(orker) and C(ollector).
//!
//! The stage draws the latest trace as bars, between two lines of text, `HEADLINE` and `REMARK`. A call has two spans:
//! the caller's (`call`), and below it the callee's (`work`). The collector can *adjust* a bar that sticks out of its
//! call by centring it there, which is wrong if the two directions have unequal delays.

use super::{Card, Script, delay_then_order, ended_span, is_ordered, order, span_bar, wait_bar};
use crate::TracingLesson as This;
use crate::parts::{adjusts, call_of, end_us, known_slowest, offset_us, placed_spans, service, shown, wishes};
use crate::protocol::{COLLECTOR, FRONT, Kind, Note, ORDERS, Request, STOCK, Span, Stage, Tracing, Variant};
use crate::view::tree::{HEADLINE, REMARK, at_duration, at_true_start};
use crate::words::time;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Record, World};
use kit::session::{Params, Prediction};
use kit::{Question, ask, given, inputs, notes, track};

pub const SCRIPT: Script =
    Script::new("clocks", track!("Clocks that disagree", "不一致的时钟", ["mode" = "clocks"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("right", |world, _| has_whole_trace(world))
        .act(order)
        .fast_forward()
        .pins(|seen| vec![seen.fact(COLLECTOR, "clocks"), wait_bar(seen, ORDERS, STOCK)]),
    Card::new("early", |world, _| begins_early(world)).act(set_back_stock_clock).fast_forward().pins(|seen| {
        vec![
            seen.node(STOCK),
            span_bar(seen, ORDERS, STOCK),
            seen.once_card_reached(at_duration(seen.world, STOCK).unwrap_or(REMARK)),
        ]
    }),
    Card::new("moved", |world, _| adjusts(world))
        .act(adjust)
        .pins(|seen| vec![seen.node(COLLECTOR), span_bar(seen, ORDERS, STOCK)]),
    Card::new("uneven", |world, _| adjusts(world) && is_off(world))
        .act(|world| delay_then_order(world, STOCK))
        .fast_forward()
        .pins(|seen| {
            vec![
                seen.once_card_reached(HEADLINE),
                span_bar(seen, ORDERS, STOCK),
                seen.once_card_reached(at_true_start(seen.world).unwrap_or(REMARK)),
            ]
        }),
    Card::new("jump", |world, _| has_jumped(world))
        .act(set_back_front_clock)
        .fast_forward()
        .pins(|seen| vec![seen.node(FRONT), seen.once_card_reached(REMARK)])
        .offer_replay(given!["variant" = "wall-durations"], length_of_root),
];

/// How far the story sets back S's clock, and then F's, in microseconds.
const BEHIND_US: i64 = 100_000;
const JUMP_US: i64 = 1_000_000;
/// A bar counts as misplaced from this distance to its true position on.
pub const OFF_US: u64 = 20_000;

/// Whether the collector has every span of the trace on the stage. Only then is its slowest part known.
fn has_whole_trace(world: &World<Tracing>) -> bool {
    known_slowest(world).is_some()
}

fn length_of_root(world: &World<Tracing>, lang: Lang) -> String {
    let spans = shown(world);
    let root = spans.iter().find(|span| span.parent.is_none());
    let took = time(root.map_or(Micros::ZERO, |span| span.took));
    say!(lang, "F's span lasts {took}", "F 的跨度长 {took}")
}

/// Whether S seems to have begun before it was called.
pub fn begins_early(world: &World<Tracing>) -> bool {
    let spans: Vec<Span> = shown(world).into_iter().cloned().collect();
    let is_early = call_of(&spans, STOCK).is_some_and(|(call, work)| work.began_us < call.began_us);
    is_early && has_whole_trace(world)
}

/// Whether the bar of S is far from where it would be if all clocks were right.
pub fn is_off(world: &World<Tracing>) -> bool {
    let (placed, shown) = (placed_spans(world), shown(world));
    let work = call_of(&placed, STOCK).map(|(_, work)| work);
    let reported = work.and_then(|work| shown.iter().find(|span| span.id == work.id));
    let off_us = work.zip(reported).map(|(work, reported)| {
        let true_start_us = reported.began_us - offset_us(world, STOCK);
        work.began_us.abs_diff(true_start_us)
    });
    off_us.is_some_and(|off| off >= OFF_US) && has_whole_trace(world)
}

fn set_back_stock_clock(world: &World<Tracing>) -> Option<Input> {
    match offset_us(world, STOCK) {
        0 => Some(Input::node(STOCK, NodeFault::Skew(-BEHIND_US))),
        _ => order(world),
    }
}

fn adjust(world: &World<Tracing>) -> Option<Input> {
    (!adjusts(world)).then(|| ask(COLLECTOR, &Request::Adjust(true)))
}

/// Sets the clock of F back while F is at work.
fn set_back_front_clock(world: &World<Tracing>) -> Option<Input> {
    match (offset_us(world, FRONT), is_front_waiting(world)) {
        (0, true) => Some(Input::node(FRONT, NodeFault::Skew(-JUMP_US))),
        (0, false) => order(world),
        _ => None,
    }
}

/// Whether the collector has the trace during which F's clock was set back. That trace is recognised by F's span: it
/// began before the jump, so its end seems to lie in the future of F's clock.
fn has_jumped(world: &World<Tracing>) -> bool {
    let has_exported = service(world, FRONT).is_some_and(|front| front.ended.is_empty());
    let spans = shown(world);
    let front = spans.iter().find(|span| span.service == FRONT && span.kind == Kind::Server);
    let clock = world.slot(FRONT).map(|slot| slot.clock.read(world.now()));
    let ends_in_future = front.zip(clock).is_some_and(|(span, now)| end_us(span) > now);
    ends_in_future && has_exported && wishes(world).is_empty() && has_whole_trace(world)
}

// The options of "where-is-s".
const NOT_BEFORE_CALL: usize = 0;
const BEFORE_CALL: usize = 1;

// The options of "how-long-f".
const TRUE_LENGTH: usize = 0;
const WRONG_LENGTH: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Tracing>> {
    vec![
        Question::<Tracing>::new("where-is-s")
            .asked_when(|world, records| {
                is_ordered(world, records) && offset_us(world, STOCK) == -BEHIND_US && !adjusts(world)
            })
            .options(|_| {
                vec![
                    Text::new("not before the call", "不会早于调用"),
                    Text::new("further left, before the call", "偏左，在调用开始之前"),
                ]
            })
            .answer(where_is_s)
            .within(Micros::from_s(5))
            .otherwise(NOT_BEFORE_CALL),
        Question::<Tracing>::new("how-long-f")
            .asked_when(|world, records| {
                inputs(records).any(|input| *input == Input::node(FRONT, NodeFault::Skew(-JUMP_US)))
                    && is_front_waiting(world)
            })
            .options(|_| {
                vec![
                    Text::new("unaffected by the jump", "不受时钟跳变的影响"),
                    Text::new("wrong because of the jump", "因时钟跳变而出错"),
                ]
            })
            .answer(how_long_f)
            .within(Micros::from_s(5))
            .or_undecided(),
    ]
}

/// Whether F waits for the answer to a call.
fn is_front_waiting(world: &World<Tracing>) -> bool {
    service(world, FRONT).is_some_and(|front| front.tasks.iter().any(|task| matches!(task.stage, Stage::Calling(_))))
}

/// Whether the span that S begins seems to be earlier than the call of O.
fn where_is_s(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let begins = |note: &Note| matches!(note, Note::Began { call: Some(_), .. });
    let mut begun = notes(records);
    begun.find(|(node, note)| *node == STOCK && begins(note))?;
    let work = service(world, STOCK)?.tasks.last()?;
    let mut tasks = service(world, ORDERS)?.tasks.iter();
    let call = tasks.find_map(|task| match &task.stage {
        Stage::Calling(call) if call.context.span == work.call => Some(call),
        _ => None,
    })?;
    Some(if work.span.began_us < call.began_us { BEFORE_CALL } else { NOT_BEFORE_CALL })
}

/// Whether the clock's jump falsifies the duration of F's span. The variant decides that, because a wrong duration can
/// look plausible: a span of 1.2 s is reported as 0.2 s.
fn how_long_f(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let is_front = |span: &Span| span.service == FRONT && span.kind == Kind::Server;
    let uses_wall_clock = world.protocol().variants.has(Variant::WallDurations);
    ended_span(records, is_front).map(|_| if uses_wall_clock { WRONG_LENGTH } else { TRUE_LENGTH })
}
