//! Only some of many requests are recorded, and the one that fails may not be among them.
//!
//! The front service first records only a share of the traces (head sampling), and misses an error. Then it records
//! all, and the collector keeps the share and every failure (tail sampling). The stage draws the latest trace as bars,
//! between two lines of text, `HEADLINE` and `REMARK`.

use super::{Card, Script};
use crate::TracingLesson as This;
use crate::parts::{disk, known_slowest};
use crate::properties::fails_unrecorded;
use crate::protocol::{
    Ask, COLLECTOR, DATABASE, FRONT, Message, Note, ORDERS, Request, SAMPLED, Tracing, USER, is_in_share,
};
use crate::view::tree::{HEADLINE, REMARK};
use engine::i18n::Text;
use engine::sim::{Input, Lie, Micros, NodeFault, Record, Schedule, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{Question, ask, find_in_notes, inputs, noted, sent, track};

pub const SCRIPT: Script =
    Script::new("sampling", track!("Too many traces", "调用链太多", ["mode" = "sample"]), CARDS, questions);

const CARDS: &[Card] = &[
    // The slowest part is known once the collector has a whole trace.
    Card::new("share", |world, _| known_slowest(world).is_some())
        .act(start_orders)
        .fast_forward()
        .pins(|seen| vec![seen.node(USER), seen.fact(FRONT, "share"), seen.node(COLLECTOR)]),
    Card::new("unrecorded", |_, records| goes_unrecorded(records))
        .fast_forward()
        .pins(|seen| vec![seen.fact(FRONT, "trace"), seen.once_card_reached(REMARK), seen.once_card_reached(HEADLINE)]),
    Card::new("error", |_, records| fails_unrecorded(records)).act(make_database_fail).fast_forward().pins(|seen| {
        let error = seen.message(|it| it.to == USER && matches!(it.payload, Message::Answer { ok: false, .. }));
        vec![
            seen.node(DATABASE),
            seen.once_card_reached(error.unwrap_or(Subject::node(USER))),
            seen.once_card_reached(HEADLINE),
        ]
    }),
    Card::new("all", keeps_for_error)
        .act(record_all)
        .fast_forward()
        .pins(|seen| vec![seen.fact(FRONT, "share"), seen.node(COLLECTOR), seen.once_card_reached(REMARK)]),
    Card::new("dropped", |_, records| noted(records, |_, note| matches!(note, Note::Decided { keep: false, .. })))
        .fast_forward()
        .pins(|seen| vec![seen.once_card_reached(HEADLINE), seen.once_card_reached(REMARK)]),
];

/// How often the user orders something.
const EVERY: Micros = Micros::from_ms(150);
/// How many requests in a hundred the database fails.
const FAILS: Lie = Lie(30);
const NEVER_FAILS: Lie = Lie(0);

/// Lets the user order something again and again.
fn start_orders(world: &World<Tracing>) -> Option<Input> {
    const FOR_EVER: u16 = 0;
    let orders =
        Schedule { every: EVERY, times: FOR_EVER, input: ask(USER, &Request::Ask(Ask::Order)), undo_after: None };
    (world.schedules_running() == 0).then(|| Input::Every(Box::new(orders)))
}

/// Whether a trace begins in this step that is not recorded.
fn goes_unrecorded(records: &[Record<Tracing>]) -> bool {
    noted(records, |_, note| match note {
        Note::Began { context, parent: None, .. } => context.flags & SAMPLED == 0,
        _ => false,
    })
}

fn make_database_fail(world: &World<Tracing>) -> Option<Input> {
    let is_honest = world.slot(DATABASE).is_some_and(|slot| slot.lie == NEVER_FAILS);
    is_honest.then(|| Input::node(DATABASE, NodeFault::Lie(FAILS)))
}

fn record_all(world: &World<Tracing>) -> Option<Input> {
    let records_all = disk(world, FRONT).is_some_and(|disk| disk.records_all);
    (!records_all).then(|| ask(FRONT, &Request::RecordAll(true)))
}

/// Whether the collector keeps a trace in this step only because something in it has failed.
fn keeps_for_error(world: &World<Tracing>, records: &[Record<Tracing>]) -> bool {
    let percent = world.protocol().percent.unwrap_or(100);
    noted(records, |_, note| match note {
        Note::Decided { trace, failed: true, .. } => !is_in_share(*trace, percent),
        _ => false,
    })
}

// The options of "who-else".
const RECORD_NOTHING: usize = 0;
const RECORD_OWN_PARTS: usize = 1;

// The options of "next-error".
const RECORDED: usize = 0;
const UNRECORDED: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Tracing>> {
    vec![
        Question::<Tracing>::new("who-else")
            .asked_when(|_, records| goes_unrecorded(records))
            .options(|_| {
                vec![
                    Text::new("They record nothing, either.", "它们也不记录。"),
                    Text::new("They record their own parts.", "它们仍记录自己的部分。"),
                ]
            })
            .answer(who_else)
            .within(Micros::from_s(2))
            .otherwise(RECORD_NOTHING),
        Question::<Tracing>::new("next-error")
            .asked_when(|_, records| {
                let lies = |fault: &NodeFault| matches!(fault, NodeFault::Lie(lie) if *lie != NEVER_FAILS);
                inputs(records).any(|input| matches!(input, Input::Node(_, fault) if lies(fault)))
            })
            .options(|_| vec![Text::new("yes", "会"), Text::new("no", "不会")])
            .answer(next_error)
            .within(Micros::from_s(10))
            .or_undecided(),
    ]
}

/// Whether the order service records its part of the next request.
fn who_else(_: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    find_in_notes(records, |node, note| match note {
        Note::Began { context, call: Some(_), .. } if node == ORDERS => {
            Some(if context.flags & SAMPLED != 0 { RECORD_OWN_PARTS } else { RECORD_NOTHING })
        }
        _ => None,
    })
}

/// Whether the next request that fails was recorded.
fn next_error(_: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let fails = |message: &Message| matches!(message, Message::Answer { ok: false, .. });
    let is_reported = sent(records).any(|(to, message)| to == USER && fails(message));
    is_reported.then(|| if fails_unrecorded(records) { UNRECORDED } else { RECORDED })
}
