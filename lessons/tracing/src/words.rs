//! The wording: messages, timers and notes in words.

use super::TracingLesson;
use crate::protocol::{
    Ask, COLLECTOR, Call, Context, DATABASE, FRONT, Kind, Message, Note, ORDERS, Part, Reply, Request, SAMPLED, SECOND,
    STOCK, Timer, Tracing, USER, WORKER, parse,
};
use crate::view::{FAILED, tint, trace_chip};
use engine::i18n::{Lang, say, text};
use engine::sim::{Lie, Micros, NodeId, World};
use kit::phrases;
use kit::scene::{Capsule, Tint, decimal};
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};

/// A node's name on the stage.
pub fn name(id: NodeId) -> &'static str {
    match id {
        FRONT => "F",
        ORDERS => "O",
        STOCK => "S",
        DATABASE => "D",
        WORKER => "W",
        COLLECTOR => "C",
        SECOND => "C2",
        _ => "U",
    }
}

/// The first digits of the number of a trace.
pub fn short(trace: u128) -> String {
    format!("{:04x}", trace >> 112)
}

/// The first digits of the number of a span.
pub fn short_span(span: u64) -> String {
    format!("{:04x}", span >> 48)
}

const DAY_US: u64 = 86_400_000_000;

/// A duration in milliseconds; an absurd one in days.
pub fn time(took: Micros) -> String {
    match took.0 {
        us if us >= DAY_US => format!("{} d", us / DAY_US),
        us => format!("{} ms", decimal(us as f64 / 1e3, 0)),
    }
}

/// A part of a trace in words, with how long it took.
pub fn part((part, took): (Part, Micros), lang: Lang) -> String {
    let took = time(took);
    phrases! { lang, match part {
        Part::Work(at) => say("{took} of work at {}", "{} 处理 {took}", name(at)),
        Part::Queue(at) => say("{took} in the queue of {}", "在 {} 排队 {took}", name(at)),
        Part::Network(from, to) => say("{took} between {} and {}", "{} 与 {} 之间 {took}", name(from), name(to)),
    } }
}

/// What a user asks for.
pub fn request_name(ask: Ask, lang: Lang) -> &'static str {
    match ask {
        Ask::Order => lang.pick("order", "订单"),
        Ask::Report => lang.pick("report", "报表"),
    }
}

/// Describes a call's request and its header.
fn call(call: &Call, lang: Lang) -> String {
    let request = request_name(call.ask, lang);
    let header = call.traceparent.as_deref().and_then(parse);
    let Some(context) = header else {
        return request.to_owned();
    };
    let (trace, span) = (short(context.trace), short_span(context.span));
    let state = call.tracestate.as_ref().map_or_else(String::new, |state| format!(" · tracestate: {state}"));
    say!(lang, "{request}; trace {trace}, from span {span}{state}", "{request}；调用链 {trace}，来自跨度 {span}{state}")
}

/// Everything that can be asked.
const REQUESTS: [Request; 6] = [
    Request::Ask(Ask::Order),
    Request::Ask(Ask::Report),
    Request::RecordAll(true),
    Request::RecordAll(false),
    Request::Adjust(true),
    Request::Adjust(false),
];
/// The prefix of a lie in scripts; the failure rate follows it.
const FAILS: &str = "fails-";
/// How many requests in a hundred a service can be made to fail.
const FAILURE_PERCENTS: [u16; 3] = [100, 30, 10];

/// Longer than any call of an order normally takes.
const LONG_CALL: Micros = Micros::from_ms(120);

impl Wording for TracingLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Work => say("work", "处理"),
            Timer::Thread(thread) => say("work of thread {}", "线程 {} 的处理", u32::from(*thread) + 1),
            Timer::Order => say("next order", "下一个订单"),
            Timer::GiveUp(call) => say("patience with {}", "等待 {} 的耐心", short_span(*call)),
            Timer::Export => say("sending of spans", "发送跨度"),
            Timer::Decide(trace) => say("decision on trace {}", "决定调用链 {} 的去留", short(*trace)),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Ask(ask) => request_name(*ask, lang).to_owned(),
            Request::RecordAll(true) => say("record every trace", "记录所有调用链"),
            Request::RecordAll(false) => say("record a share of the traces", "只记录一部分调用链"),
            Request::Adjust(true) => say("move spans that stick out", "移动超出范围的跨度"),
            Request::Adjust(false) => say("leave all spans where they are", "不移动任何跨度"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        let Reply { ok, took } = *reply;
        let took = time(took);
        phrases! { lang, match ok {
            true => say("done after {took}", "{took} 后完成"),
            false => say("error after {took}", "{took} 后出错"),
        } }
    }
    fn serves(reply: &Reply) -> bool {
        reply.ok
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["F record all", "F record some", "C adjust", "C do not adjust"]
    }
    fn parse_request(words: &str) -> Option<Request> {
        let mut asks = REQUESTS.into_iter();
        asks.find(|request| Self::print_request(request) == words)
    }
    fn print_request(request: &Request) -> String {
        let words = match request {
            Request::Ask(ask) => request_name(*ask, Lang::En),
            Request::RecordAll(true) => "record all",
            Request::RecordAll(false) => "record some",
            Request::Adjust(true) => "adjust",
            Request::Adjust(false) => "do not adjust",
        };
        words.to_owned()
    }
    /// Services can fail requests.
    fn lies(world: &World<Tracing>, node: NodeId) -> Vec<LieChoice> {
        let mut services = world.protocol().service_ids();
        let choice = |share: u16| LieChoice {
            label: text!("{share} % of its answers are errors", "{share}% 的答复是错误"),
            lie: Lie(share),
        };
        match services.any(|id| id == node) {
            true => FAILURE_PERCENTS.map(choice).into(),
            false => Vec::new(),
        }
    }
    fn lie(_: &World<Tracing>, lie: Lie, lang: Lang) -> Option<String> {
        let share = lie.0.min(100);
        Some(say!(lang, "{share} % of its answers are errors", "{share}% 的答复是错误"))
    }
    fn parse_lie(_: &World<Tracing>, words: &str) -> Option<Lie> {
        let share = words.strip_prefix(FAILS)?.parse::<u16>().ok();
        share.filter(|share| (1..=100).contains(share)).map(Lie)
    }
    fn print_lie(_: &World<Tracing>, lie: Lie) -> Option<String> {
        let is_valid = (1..=100).contains(&lie.0);
        is_valid.then(|| format!("{FAILS}{}", lie.0))
    }
    fn handler(_: &World<Tracing>, node: NodeId, handled: Handled<'_, Tracing>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::Answer { .. }) if node == USER => "on_answer",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Work | Timer::Thread(_)) => "work_done",
            Handled::Timer(Timer::Export) => "export",
            Handled::Timer(Timer::Decide(_)) => "decide",
            Handled::Timer(Timer::GiveUp(_)) if node == USER => "user::give_up",
            Handled::Timer(Timer::GiveUp(_)) => "call_ended",
            Handled::Request(Request::Ask(_)) | Handled::Timer(Timer::Order) => "user::ask",
            Handled::Request(_) => "on_request",
        }
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let capsule = |verb: &str, trace: Option<u128>| match trace {
        Some(trace) => Capsule::new(verb).with_chip(trace_chip(trace, lang)),
        None => Capsule::new(verb),
    };
    let label = |verb, call: &Call| match call.traceparent.as_deref().and_then(parse) {
        Some(context) if !is_recorded(&context) => capsule(lang.pick("don't record", "不记录"), Some(context.trace)),
        context => capsule(verb, context.map(|context| context.trace)),
    };
    kit::messages! { wanted, match message {
        Request(it) => {
            kind: Client, exchange: Asks, letters: "R", handler: "receive",
            label: {label(request_name(it.ask, lang), it)},
            description: {call(it, lang)},
        }
        Job(it) => {
            kind: Control, exchange: Asks, letters: "J", handler: "receive",
            label: {label(lang.pick("job", "任务"), it)},
            description: ("job: {}", "后台任务：{}", call(it, lang)),
        }
        Answer { ok: true, .. } => {
            kind: Client, exchange: Answers, letters: "ok", handler: "call_ended",
            label: ("answer: done", "答复：完成"),
            description: ("done", "完成"),
        }
        Answer { .. } => {
            kind: Client, exchange: Answers, letters: "E", handler: "call_ended",
            label: ("answer", "答复"), chip: (say!(lang, "error", "出错"), FAILED),
            description: ("error", "出错"),
        }
        // One batch can hold spans of several traces.
        Spans(all) => {
            kind: Data, exchange: Asks, letters: "sp", handler: "collect",
            label: {capsule(
                lang.pick("spans", "跨度"),
                all.first().map(|span| span.trace).filter(|trace| all.iter().all(|span| span.trace == *trace)),
            )},
            description: ("{} spans that have ended", "{} 个已结束的跨度", all.len()),
        }
    }}
}

pub fn is_recorded(context: &Context) -> bool {
    context.flags & SAMPLED != 0
}

/// Only notes of rank `Detail` show IDs, because random IDs would make equal notes of two runs look different. No note
/// has a mark on the timeline, since spans begin and end all the time.
pub fn note(note: &Note, world: Option<&World<Tracing>>, lang: Lang) -> NoteRow {
    use Note::*;
    let span = |it: &Context| {
        say!(lang, "span {0} of trace {1}", "调用链 {1} 的跨度 {0}", short_span(it.span), short(it.trace))
    };
    kit::notes! { world, lang, match note {
        // An unrecorded span ends without a note, so it must not begin a state in the history strip.
        Began { context, parent: None, .. } if !is_recorded(context) => {
            rank: Minor, text: ("begins a trace that it does not record", "开始一条调用链，但不记录它"),
            history_label: ("unrecorded", "不记录"),
        }
        Began { context, .. } if !is_recorded(context) => {
            rank: Detail, text: ("does not record {}", "不记录{}", span(context)),
        }
        Began { parent: None, .. } => {
            rank: Minor, text: ("begins to record a new trace", "开始记录一条新的调用链"),
            history_label: ("new trace", "新调用链"), begins_state: ("has a request", "收到请求"), tint: tint(ORDERS),
        }
        Began { context, kind: Kind::Client, .. } => {
            rank: Detail, text: ("makes a call as {}", "发起调用，记作{}", span(context)),
            begins_state: ("awaits an answer", "等待答复"), tint: Tint::NEUTRAL,
        }
        Began { context, kind: Kind::Producer, .. } => {
            rank: Detail, text: ("hands over a job as {}", "交付后台任务，记作{}", span(context)),
        }
        Began { context, .. } => {
            rank: Detail, text: ("begins {}", "开始{}", span(context)),
            begins_state: ("has a request", "收到请求"), tint: tint(ORDERS),
        }
        Ended { span } if span.failed && span.kind == Kind::Client => {
            rank: Minor, text: ("records that its call failed after {}", "记下自己的调用在 {} 后失败", time(span.took)),
            history_label: ("error", "出错"), ends_state: true,
        }
        Ended { span } if span.failed => {
            rank: Major,
            text: (
                "records an error for the {} after {}",
                "记下{}在 {} 后出错",
                request_name(span.ask, lang), time(span.took),
            ),
            history_label: ("error", "出错"), ends_state: true,
        }
        Ended { span } if span.queued > Micros::ZERO => {
            rank: Minor,
            text: (
                "records that the {} waited {} in its queue",
                "记下{}在自己这里排队了 {}",
                request_name(span.ask, lang), time(span.queued),
            ),
            ends_state: true,
        }
        Ended { span } if span.kind == Kind::Client && span.took > LONG_CALL => {
            rank: Minor, text: ("records a long call of {}", "记下一次长达 {} 的调用", time(span.took)),
            ends_state: true,
        }
        Ended { span } if span.service == FRONT && span.kind == Kind::Server => {
            rank: Minor,
            text: (
                "records {1} for the whole {0}",
                "记下整个{0}用时 {1}",
                request_name(span.ask, lang), time(span.took),
            ),
            ends_state: true,
        }
        Ended { span } if span.kind == Kind::Consumer => {
            rank: Major, text: ("finishes a job and records its span", "完成后台任务并记下它的跨度"),
            ends_state: true,
        }
        Ended { span } => {
            rank: Detail, text: ("ends span {} after {}", "结束跨度 {}，用时 {}", short_span(span.id), time(span.took)),
            ends_state: true,
        }
        Decided { failed: true, .. } => {
            rank: Major, text: ("keeps a trace because it has an error", "保留一条含有错误的调用链"),
            history_label: ("kept", "保留"),
        }
        Decided { trace, keep: true, .. } => {
            rank: Detail, text: ("keeps trace {}", "保留调用链 {}", short(*trace)),
            history_label: ("kept", "保留"),
        }
        Decided { trace, .. } => {
            rank: Detail, text: ("drops trace {}", "舍弃调用链 {}", short(*trace)),
            history_label: ("deleted", "删除"),
        }
    }}
}

#[cfg(test)]
mod tests {
    use super::*;
    use kit::session::{Lesson, Params};
    use testkit::requests_read_back;

    #[test]
    fn requests_read_back_as_they_are_written() {
        requests_read_back::<TracingLesson>(
            &["order", "report", "record all", "record some", "adjust", "do not adjust"],
            &["", "orders", "order 1"],
        );
    }

    #[test]
    fn a_lie_reads_back_as_it_is_written() {
        let params = Params::defaults(TracingLesson::PARAMS);
        let protocol = TracingLesson::protocol(&params);
        let world = World::new(protocol, TracingLesson::config(&params, 1));
        let again = |words| {
            let lie = TracingLesson::parse_lie(&world, words)?;
            TracingLesson::print_lie(&world, lie)
        };
        for words in ["fails-1", "fails-30", "fails-100"] {
            assert_eq!(again(words).as_deref(), Some(words));
        }
        for nonsense in ["fails-0", "fails-101", "30", "fails-x"] {
            assert_eq!(again(nonsense), None);
        }
    }

    #[test]
    fn a_time_is_told_in_milliseconds_and_an_absurd_one_in_days() {
        let check = |us, expect: &str| assert_eq!(time(Micros(us)), expect);
        check(0, "0 ms");
        check(96_400, "96 ms");
        check(1_013_000, "1013 ms");
        check(u64::MAX, "213503982 d");
    }
}
