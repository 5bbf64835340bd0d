//! One order is followed through five services, and its trace shows where the time went.
//!
//! Nodes are called by their letters on the stage: F(ront), O(rders), S(tock), D(atabase), W(orker) and C(ollector).
//!
//! A call has two spans: the caller's (`call`), and below it the callee's (`work`). A trace attributes the *gap*
//! between their durations to the network. So if the callee does not time its queue, the network is blamed for that
//! wait. `known_slowest` gives the longest part of the latest trace, once the collector has all its spans.

use super::{Card, LONG_DELAY, Script, delay_then_order, ended_span, is_ordered, order, span_bar, wait_bar};
use crate::TracingLesson as This;
use crate::parts::{headers, known_slowest, shown, waits_at_database, wishes};
use crate::protocol::{
    Ask, COLLECTOR, DATABASE, FRONT, Kind, Message, Note, ORDERS, Part, Request, STOCK, Span, Tracing, USER, WORKER,
    parse, rows,
};
use crate::view::tree::{HEADLINE, header};
use crate::words::{name, part, time};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, Latency, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, answers, ask, given, sent, track};

pub const SCRIPT: Script =
    Script::new("trace", track!("Where did the time go?", "时间花在了哪里？", ["mode" = "follow"]), CARDS, questions)
        .playground(playground);

/// The index of O's call to S in the table of headers, which begins with F's call to O.
const HEADER_TO_STOCK: u8 = 1;

const CARDS: &[Card] = &[
    Card::new("ask", |_, records| is_called(records, ORDERS))
        .act(order)
        .pins(|seen| vec![seen.fact(FRONT, "trace"), message_or_receiver(seen, FRONT, ORDERS)]),
    Card::new("child", |_, records| is_called(records, STOCK)).pins(|seen| {
        vec![
            seen.node(ORDERS),
            message_or_receiver(seen, ORDERS, STOCK),
            seen.once_card_reached(header(HEADER_TO_STOCK)),
        ]
    }),
    Card::new("answered", |_, records| answers(records).next().is_some()).pins(|seen| {
        vec![message_or_receiver(seen, ORDERS, WORKER), seen.fact(USER, "answer"), seen.fact(WORKER, "trace")]
    }),
    Card::new("whole", |world, _| known_slowest(world).is_some())
        .pins(|seen| vec![seen.fact(COLLECTOR, "spans"), span_bar(seen, FRONT, ORDERS), wait_bar(seen, ORDERS, STOCK)]),
    Card::new("busy", |world, _| waits_at_database(world))
        .act(order_during_report)
        .pins(|seen| vec![seen.node(DATABASE), seen.fact(DATABASE, "queue"), seen.once_card_reached(HEADLINE)]),
    Card::new("queue", |world, _| is_slowest(world, Part::Queue(DATABASE)))
        .pins(|seen| vec![span_bar(seen, STOCK, DATABASE), wait_bar(seen, STOCK, DATABASE)])
        .offer_replay(given!["variant" = "queue-untraced"], longest_part),
    Card::new("far", |world, _| is_slowest(world, Part::Network(ORDERS, DATABASE)))
        .act(|world| delay_then_order(world, DATABASE))
        .pins(|seen| {
            vec![seen.once_card_reached(HEADLINE), span_bar(seen, ORDERS, DATABASE), wait_bar(seen, ORDERS, DATABASE)]
        }),
];

fn message_or_receiver(seen: &Seen<'_, Tracing>, from: NodeId, to: NodeId) -> Option<Subject> {
    seen.between(from, to).or(seen.node(to))
}

fn longest_part(world: &World<Tracing>, lang: Lang) -> String {
    let slowest = known_slowest(world).map_or_else(String::new, |it| part(it, lang));
    say!(lang, "longest: {slowest}", "最长的部分：{slowest}")
}

/// The header of a request that is sent to a service in this step.
fn header_to(records: &[Record<Tracing>], service: NodeId) -> Option<&str> {
    sent(records).find_map(|(to, message)| match message {
        Message::Request(call) if to == service => call.traceparent.as_deref(),
        _ => None,
    })
}

/// Whether another service calls this one in this step.
fn is_called(records: &[Record<Tracing>], service: NodeId) -> bool {
    header_to(records, service).is_some()
}

/// Whether the collector has the whole trace of the last order, and this part of it took longest.
fn is_slowest(world: &World<Tracing>, part: Part) -> bool {
    known_slowest(world).is_some_and(|(slowest, _)| slowest == part)
}

/// Asks for a report, and orders something while the database works on the report.
fn order_during_report(world: &World<Tracing>) -> Option<Input> {
    let request = match wishes(world)[..] {
        [] => Ask::Report,
        [Ask::Report] => Ask::Order,
        _ => return None,
    };
    world.node(USER).map(|_| ask(USER, &Request::Ask(request)))
}

// The options of "next-header".
const SAME_SPAN: usize = 0;
const NEW_SPAN: usize = 1;
const NEW_TRACE: usize = 2;

// The options of "how-long".
const AS_LONG_AS_WORK: usize = 0;
const MUCH_LONGER: usize = 1;

// The options of "whose-span".
const IN_DATABASE_SPAN: usize = 0;
const ONLY_IN_CALL: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Tracing>> {
    vec![
        Question::<Tracing>::new("next-header")
            .asked_when(|_, records| is_called(records, ORDERS))
            .options(|_| {
                vec![
                    Text::new("the same trace, and the same span", "调用链相同，跨度也相同"),
                    Text::new("the same trace, and another span", "调用链相同，跨度不同"),
                    Text::new("another trace, and another span", "调用链不同，跨度也不同"),
                ]
            })
            .answer(next_header)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Tracing>::new("how-long")
            .asked_when(|world, _| waits_at_database(world))
            .options(|world| {
                let work = world.protocol().work[DATABASE.index()].as_ms();
                vec![
                    text!("{work} ms, as long as the work", "{work} ms，与处理时间相同"),
                    Text::new("much longer", "长得多"),
                ]
            })
            .answer(how_long)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Tracing>::new("whose-span")
            .asked_when(|world, records| {
                is_ordered(world, records) && world.network().settings(ORDERS, DATABASE).latency == LONG_DELAY
            })
            .options(|_| {
                vec![
                    Text::new("in the span of D", "在 D 的跨度中"),
                    Text::new("only in the time that callers wait", "只在调用方的等待时间中"),
                ]
            })
            .answer(whose_span)
            .within(Micros::from_s(5))
            .or_undecided(),
    ]
}

/// Which parts the header sent to S shares with the one sent to O.
fn next_header(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let next = parse(header_to(records, STOCK)?)?;
    let mut calls = headers(world).into_iter();
    let (.., first) = calls.find(|(from, ..)| *from == FRONT)?;
    Some(match (next.trace == first.trace, next.span == first.span) {
        (true, true) => SAME_SPAN,
        (true, false) => NEW_SPAN,
        _ => NEW_TRACE,
    })
}

/// Whether the span of the order at D is more than twice as long as the work on it, once it ends.
fn how_long(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let is_order_at_database =
        |span: &Span| span.service == DATABASE && span.ask == Ask::Order && span.kind == Kind::Server;
    let work = world.protocol().work[DATABASE.index()];
    ended_span(records, is_order_at_database)
        .map(|span| if span.took > work + work { MUCH_LONGER } else { AS_LONG_AS_WORK })
}

/// Which span the higher latency has lengthened: the first to end that took longer than that latency.
fn whose_span(_: &World<Tracing>, records: &[Record<Tracing>]) -> Option<usize> {
    let Latency::Fixed(delay) = LONG_DELAY else {
        return None;
    };
    let is_lengthened = |span: &Span| {
        let is_call = span.service == ORDERS && span.kind == Kind::Client;
        span.took > delay && (is_call || span.service == DATABASE)
    };
    ended_span(records, is_lengthened).map(|span| if span.service == ORDERS { ONLY_IN_CALL } else { IN_DATABASE_SPAN })
}

/// The time after an order by which the collector has its whole trace.
const TRACED_MS: u64 = 330;

fn playground() -> Playground<Tracing> {
    let timing = Safeguard::new(
        (Text::new("Queues are timed", "排队也计时"), &[]),
        (Text::new("Only work is timed", "只对处理计时"), given!["variant" = "queue-untraced"]),
    );
    let scene = Text::new(
        "Each service times its part of an order, and should include its queue. The collector joins the times into a trace.",
        "每个服务为订单中自己的部分计时，排队的时间也应计入。收集器把这些时间拼成调用链。",
    );
    let order = || Do(|_| Some(ask(USER, &Request::Ask(Ask::Order))));
    let report = Do(|_| Some(ask(USER, &Request::Ask(Ask::Report))));
    // Both requests are one press, because the report could be over before a second press.
    Playground::new(timing, Micros::from_ms(TRACED_MS), outcome, explain)
        .start(scene, &[WaitMs(10), order(), WaitMs(TRACED_MS)])
        .suggest(
            Text::new("Order during a slow report", "在生成报表时下单"),
            &[report, WaitMs(10), order(), WaitMs(TRACED_MS)],
        )
}

/// The longest part of the trace on the stage, if that trace is new and whole.
fn blamed_part(played: &Played<Tracing>) -> Option<(Part, Micros)> {
    let [old, new] = [played.start, played.world].map(|world| shown(world).first().map(|span| span.trace));
    known_slowest(played.world).filter(|_| old != new)
}

/// The record of a call's arrival at its callee.
fn arrival<'a>(played: &Played<'a, Tracing>, call: u64) -> Option<&'a Record<Tracing>> {
    let mut records = played.records.iter().copied();
    let sent = records.find_map(|record| match &record.what {
        What::Sent { message, payload, .. } => {
            matches!(&**payload, Message::Request(it) if it.id == call).then_some(*message)
        }
        _ => None,
    })?;
    records.find(|record| matches!(record.what, What::Delivered { message, .. } if message == sent))
}

/// How long a call was at its callee before the span began.
fn untimed_wait(played: &Played<Tracing>, call: u64) -> Option<Micros> {
    let begins = |note: &Note| matches!(note, Note::Began { call: Some(id), .. } if *id == call);
    let (began, ..) = played.notes().find(|(_, _, note)| begins(note))?;
    Some(began.at - arrival(played, call)?.at)
}

/// The caller's and the callee's span, if most of the time that the trace blames on the network was spent in a queue.
fn misread_call<'a>(played: &Played<'a, Tracing>) -> Option<(&'a Span, &'a Span)> {
    let longest = blamed_part(played)?;
    rows(&shown(played.world)).into_iter().find_map(|row| {
        let (call, work) = (row.call?, row.work?);
        let (network, gap) = (Part::Network(call.service, work.service), call.took - work.took);
        if (network, gap) != longest {
            return None;
        }
        let was_mostly_queued = untimed_wait(played, call.id)?.0 > gap.0 / 2;
        was_mostly_queued.then_some((call, work))
    })
}

fn outcome(played: &Played<Tracing>, lang: Lang) -> Outcome {
    let Some((part, _)) = blamed_part(played) else {
        return Outcome::neutral(say!(lang, "no new order fully traced yet", "新订单尚无完整的调用链"));
    };
    match part {
        Part::Queue(at) => Outcome::new(true, say!(lang, "trace blames {}'s queue", "查出慢在 {} 的队列", name(at))),
        Part::Work(at) => Outcome::neutral(say!(lang, "trace blames {}'s work", "归因于 {} 的处理", name(at))),
        Part::Network(..) if misread_call(played).is_some() => {
            Outcome::new(false, say!(lang, "trace wrongly blames the network", "错怪了网络"))
        }
        Part::Network(..) => Outcome::neutral(say!(lang, "trace blames the network", "归因于网络")),
    }
}

fn explain(played: &Played<Tracing>, lang: Lang) -> Vec<Sentence> {
    let sentences =
        [queueing_sentence(played, lang), measurement_sentence(played, lang), conclusion_sentence(played, lang)];
    sentences.into_iter().flatten().collect()
}

/// Says that the order queues at D. That needs no check: its first call always arrives during the report.
fn queueing_sentence(played: &Played<Tracing>, lang: Lang) -> Option<Sentence> {
    let call = played.records.iter().find_map(|record| match &record.what {
        What::Sent { to: DATABASE, payload, .. } => match &**payload {
            Message::Request(call) if call.ask == Ask::Order => Some(call.id),
            _ => None,
        },
        _ => None,
    })?;
    let words = say!(
        lang,
        "Database D is busy with the report, so the order waits in its queue.",
        "数据库 D 正忙于报表，订单只好排队。"
    );
    Some(Sentence::new(arrival(played, call)?, DATABASE, words))
}

fn measurement_sentence(played: &Played<Tracing>, lang: Lang) -> Option<Sentence> {
    let (record, span) = played.notes().find_map(|(record, node, note)| match note {
        Note::Ended { span } if node == DATABASE && span.ask == Ask::Order => Some((record, span)),
        _ => None,
    })?;
    let work = time(span.took - span.queued);
    let queued = time(span.queued + untimed_wait(played, span.parent?)?);
    let words = match span.queued > Micros::ZERO {
        true => say!(
            lang,
            "D records {queued} in its queue, and only {work} of work.",
            "D 记下：排队 {queued}，处理只用了 {work}。"
        ),
        false => say!(
            lang,
            "D records its {work} of work, but not the {queued} in its queue.",
            "D 只记下处理用的 {work}，漏掉了排队的 {queued}。"
        ),
    };
    Some(Sentence::new(record, DATABASE, words))
}

fn conclusion_sentence(played: &Played<Tracing>, lang: Lang) -> Option<Sentence> {
    let words = if blamed_part(played)?.0 == Part::Queue(DATABASE) {
        say!(
            lang,
            "That queue is the trace's longest part. The callers are slow because they wait for D.",
            "这段排队是调用链中最长的部分。上游服务慢，是因为在等 D。"
        )
    } else {
        let (call, work) = misread_call(played)?;
        let (caller, waited, took) = (name(call.service), time(call.took), time(work.took));
        say!(
            lang,
            "{caller} waited {waited} for D, which recorded {took}. The gap looks like a slow network.",
            "{caller} 等了 {waited}，D 却只记了 {took}。差额看起来像是网络慢。"
        )
    };
    let mut records = played.records.iter();
    let last = records.rfind(|it| matches!(it.what, What::Delivered { to: COLLECTOR, .. }))?;
    Some(Sentence::new(last, COLLECTOR, words))
}
