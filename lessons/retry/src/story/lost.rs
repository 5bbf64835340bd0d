//! A request is lost, then a reply, then the service, and no payment is charged twice.
//!
//! Each card has one pin for each sentence, and a sentence appears once its pin is `Some`. So `event.map(|_| subject)`
//! waits for an event, and then points at something else. A card's `act` is called repeatedly, and returns the next
//! input that is needed.

use super::{Card, Script, done_to_service, first_client, somebody_asks};
use crate::RetryLesson as This;
use crate::protocol::policy::breaker::BreakerState;
use crate::protocol::{Answer, BACKUP, FIRST_CLIENT, Message, Note, OPERATOR, Reply, Request, Retry, SERVICE};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId, Power, Record, Schedule, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Catch, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, answers, ask, given, noted, on_note, track};

pub const SCRIPT: Script = Script::new(
    "lost",
    track!("Lost request, lost reply", "请求丢失与回复丢失", ["clients" = 1, "ask_every_ms" = 0, "story" = "usual"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("ask", somebody_asks)
        .act(pay)
        .pins(|seen| vec![Some(Subject::fact(FIRST_CLIENT, "wish")), latest_call(seen), timer(seen)]),
    Card::new("lost-request", call_lost)
        .act(drop_call)
        .waits_for_message()
        .pins(|seen| vec![seen.message(|it| it.lost), seen.fact(SERVICE, "charges"), timer(seen)]),
    Card::new("retry", on_note!(Note::Charged { .. })).pins(|seen| {
        let attempt = latest_call(seen).map(|_| Subject::fact(FIRST_CLIENT, "attempt"));
        vec![attempt, latest_call(seen), seen.fact(SERVICE, "charges")]
    }),
    Card::new("lost-reply", reply_lost)
        .act(drop_receipt)
        .waits_for_message()
        .pins(|seen| vec![Some(Subject::fact(SERVICE, "charges")), seen.message(|it| it.lost), timer(seen)]),
    Card::new("known-key", on_note!(Note::KnownKey { .. }))
        .pins(|seen| vec![latest_call(seen), seen.fact(SERVICE, "keys"), seen.between(SERVICE, FIRST_CLIENT)])
        .offer_replay(given!["variant" = "no-key"], times_charged),
    Card::new("crash", service_crashed)
        .act(crash)
        .pins(|seen| vec![seen.node(SERVICE), seen.fact(SERVICE, "keys"), seen.node(FIRST_CLIENT)]),
    Card::new("backup", on_note!(Note::Alerted)).act(pay).pins(|seen| {
        vec![
            seen.noted(|note| matches!(note, Note::BreakerOpened)).map(|_| Subject::fact(FIRST_CLIENT, "breaker")),
            seen.noted(|note| matches!(note, Note::Kept { .. })).map(|_| Subject::fact(BACKUP, "kept")),
            seen.node(OPERATOR),
        ]
    }),
    Card::new("recover", on_note!(Note::BreakerClosed)).act(recover).pins(|seen| {
        let settled = seen.noted(|note| matches!(note, Note::Settled { .. }));
        vec![
            settled.map(|_| Subject::fact(SERVICE, "keys")).or(seen.fact(SERVICE, "keys")),
            seen.between(SERVICE, FIRST_CLIENT).and_then(|it| seen.once_card_reached(it)),
            seen.fact(FIRST_CLIENT, "breaker"),
        ]
    }),
];

fn latest_call(seen: &Seen<'_, Retry>) -> Option<Subject> {
    seen.between(FIRST_CLIENT, SERVICE)
}

fn timer(seen: &Seen<'_, Retry>) -> Option<Subject> {
    seen.fact(FIRST_CLIENT, "timer")
}

fn times_charged(world: &World<Retry>, lang: Lang) -> String {
    let charges = world.slot(SERVICE).map_or(0, |slot| slot.disk.charges);
    say!(lang, "customer charged {charges}×", "客户被扣款 {charges} 次")
}

fn service_crashed(world: &World<Retry>, records: &[Record<Retry>]) -> bool {
    done_to_service(world, records, |power| matches!(power, Power::Down(_)))
}

/// Whether this step loses a message whose sender and receiver satisfy `is`.
fn lost(records: &[Record<Retry>], is: impl Fn(NodeId, NodeId) -> bool) -> bool {
    records.iter().any(|record| match record.what {
        What::Lost { from, to, .. } => is(from, to),
        _ => false,
    })
}

fn call_lost(_: &World<Retry>, records: &[Record<Retry>]) -> bool {
    lost(records, |_, to| to == SERVICE)
}

fn reply_lost(_: &World<Retry>, records: &[Record<Retry>]) -> bool {
    lost(records, |from, _| from == SERVICE)
}

fn is_idle(world: &World<Retry>) -> bool {
    first_client(world).is_some_and(|client| client.ops.is_empty())
}

fn pay(world: &World<Retry>) -> Option<Input> {
    is_idle(world).then(|| ask(FIRST_CLIENT, &Request::Pay { amount: 5 }))
}

/// Drops a message that satisfies `is`. If none is in flight, starts a payment, which will send one.
fn drop_or_pay(world: &World<Retry>, is: impl Fn(&Message) -> bool) -> Option<Input> {
    let mut flying = world.in_flight().iter();
    match flying.find(|(_, flight)| is(&flight.payload)) {
        Some((id, _)) => Some(Input::Message(*id, MessageFault::Drop)),
        None => pay(world),
    }
}

fn drop_call(world: &World<Retry>) -> Option<Input> {
    drop_or_pay(world, |message| matches!(message, Message::Call(_)))
}

fn drop_receipt(world: &World<Retry>) -> Option<Input> {
    drop_or_pay(world, |message| match message {
        Message::Answer { answer, .. } => matches!(answer, Answer::Paid { .. }),
        _ => false,
    })
}

fn crash(world: &World<Retry>) -> Option<Input> {
    kit::crash(world, SERVICE).filter(|_| is_idle(world))
}

/// Restarts the service, and then pays. While the breaker is open, schedules the payment for when it half-opens.
fn recover(world: &World<Retry>) -> Option<Input> {
    const OPEN_FOR: Micros = Micros::from_s(2);
    if world.node(SERVICE).is_none() {
        return Some(Input::node(SERVICE, NodeFault::Restart));
    }
    let breaker = first_client(world)?.breaker.as_ref()?;
    match breaker.state() {
        BreakerState::Open(since) if world.now() < since + OPEN_FOR => {
            let input = pay(world)?;
            let until_half_open = since + OPEN_FOR - world.now();
            let is_scheduled = world.schedules_running() > 0;
            (!is_scheduled)
                .then(|| Input::Every(Box::new(Schedule { every: until_half_open, times: 1, input, undo_after: None })))
        }
        _ => pay(world),
    }
}

fn questions(_: &Params) -> Vec<Prediction<Retry>> {
    vec![after_lost_request(), after_lost_reply(), while_down()]
}

/// The reply to the request that ends in this step, if one does. The inner `None` means that it was abandoned.
fn replied(records: &[Record<Retry>]) -> Option<Option<&Reply>> {
    let (_, _, reply) = answers(records).next()?;
    Some(reply)
}

// The options of both questions on a lost message.
const CHARGED: usize = 0;
const NOT_CHARGED: usize = 1;

/// The longest that the settings let a client wait.
const DEADLINE_MAX: Micros = Micros::from_s(120);

/// Answers both questions on a lost message by what comes first: a charge, or the end of the request.
fn charged_or_over(world: &World<Retry>, records: &[Record<Retry>]) -> Option<usize> {
    // The payment in question is the client's oldest open request. Once it ends, its number is below all open ones.
    const NONE_OPEN: u64 = u64::MAX;
    let oldest = first_client(world)?.ops.first().map_or(NONE_OPEN, |op| op.sequence);
    let is_charge =
        |note: &Note| matches!(note, Note::Charged { id, .. } if id.client == FIRST_CLIENT && id.sequence == oldest);
    if noted(records, |_, note| is_charge(note)) {
        return Some(CHARGED);
    }
    let has_ended = answers(records).any(|(client, sequence, _)| client == FIRST_CLIENT && sequence < oldest);
    has_ended.then_some(NOT_CHARGED)
}

/// The number of attempts so far, if this link loses a message while the client waits for just one payment.
fn lost_attempt(world: &World<Retry>, records: &[Record<Retry>], link: (NodeId, NodeId)) -> Option<u32> {
    let [op] = &first_client(world)?.ops[..] else { return None };
    (matches!(op.request, Request::Pay { .. }) && lost(records, |from, to| (from, to) == link)).then_some(op.attempts)
}

fn after_lost_request() -> Prediction<Retry> {
    Question::<Retry>::new("after-lost-request")
        .asked_when(|world, records| lost_attempt(world, records, (FIRST_CLIENT, SERVICE)) == Some(1))
        .options(|_| {
            vec![
                Text::new("the customer is still charged in time", "客户仍会被及时扣款"),
                Text::new("the client gives up before any charge", "还没扣款，客户端就放弃了"),
            ]
        })
        .answer(charged_or_over)
        .within(DEADLINE_MAX)
        .or_undecided()
}

fn after_lost_reply() -> Prediction<Retry> {
    Question::<Retry>::new("after-lost-reply")
        .asked_when(|world, records| lost_attempt(world, records, (SERVICE, FIRST_CLIENT)).is_some())
        .options(|_| {
            vec![
                Text::new("the customer is charged again", "客户会被再次扣款"),
                Text::new("the customer is not charged again", "客户不会被再次扣款"),
            ]
        })
        .answer(charged_or_over)
        .within(DEADLINE_MAX)
        .otherwise(NOT_CHARGED)
}

fn while_down() -> Prediction<Retry> {
    const PAID: usize = 0;
    const ACCEPTED: usize = 1;
    const FAILED: usize = 2;
    Question::<Retry>::new("while-down")
        .asked_when(|world, records| {
            let timed_out = noted(records, |_, note| matches!(note, Note::TimedOut { .. }));
            timed_out && world.node(SERVICE).is_none()
        })
        .options(|_| {
            vec![
                Text::new("charged", "已扣款"),
                Text::new("accepted, will be charged", "已受理，稍后扣款"),
                Text::new("failed", "失败"),
            ]
        })
        .answer(|_, records| {
            Some(match replied(records)? {
                Some(Reply::Paid { .. } | Reply::Price { .. }) => PAID,
                Some(Reply::Accepted) => ACCEPTED,
                Some(Reply::Failed { .. }) | None => FAILED,
            })
        })
        .within(Micros::from_s(10))
        .or_undecided()
}

/// A reply is lost, and the client asks again, with a key or without one.
fn playground() -> Playground<Retry> {
    let key = Safeguard::new(
        (Text::new("With a key", "带幂等键"), &[]),
        (Text::new("Without a key", "不带幂等键"), given!["variant" = "no-key"]),
    );
    let scene = Text::new(
        "The client asks again if it hears nothing. A key is a number that names one payment.",
        "客户端收不到回复就会重发。幂等键是标识一笔付款的编号。",
    );
    let pay = Do(|_| Some(ask(FIRST_CLIENT, &Request::Pay { amount: 5 })));
    Playground::new(key, Micros::from_ms(800), outcome, explain)
        .start(scene, &[WaitMs(100)])
        .suggest(Text::new("Drop the next reply", "丢弃下一条回复"), &[Catch(lose_reply)])
        .suggest(Text::new("Pay 5", "支付 5"), &[pay, WaitMs(600)])
}

fn lose_reply(world: &World<Retry>) -> Option<Input> {
    let mut flights = world.in_flight().iter();
    let (id, _) = flights.find(|(_, it)| (it.from, it.to) == (SERVICE, FIRST_CLIENT))?;
    Some(Input::Message(*id, MessageFault::Drop))
}

/// Counts the charges of each payment.
fn outcome(played: &Played<Retry>, lang: Lang) -> Outcome {
    let charges = || {
        played.notes().filter_map(|(_, _, note)| match note {
            Note::Charged { id, .. } => Some(*id),
            _ => None,
        })
    };
    let counts = charges().map(|id| charges().filter(|other| *other == id).count());
    let Some(most) = counts.max() else {
        return Outcome::neutral(say!(lang, "nothing charged", "没有扣款"));
    };
    let is_single_payment = most == charges().count();
    let words = match (most, is_single_payment) {
        (1, true) => say!(lang, "charged once", "扣款一次"),
        (1, false) => say!(lang, "no payment charged twice", "没有重复扣款"),
        (2, true) => say!(lang, "charged twice", "扣款两次"),
        _ => say!(lang, "a payment charged {most} times", "有一笔扣了 {most} 次"),
    };
    Outcome::new(most == 1, words)
}

/// Begins with what became of the first reply, and then describes each retry and its effect. The first call and the
/// first charge get no sentence of their own.
fn explain(played: &Played<Retry>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    for record in &played.records {
        let is_before_first_sentence = sentences.is_empty();
        let (node, words) = match &record.what {
            What::Lost { .. } => {
                (SERVICE, say!(lang, "The service charged 5, but its reply is lost.", "服务已扣款 5，但回复丢失了。"))
            }
            What::Replied { .. } if is_before_first_sentence => (
                FIRST_CLIENT,
                say!(lang, "The reply arrives, so the client need not ask again.", "回复送到了，客户端不必重发。"),
            ),
            What::Sent { payload, .. } if !is_before_first_sentence => match &**payload {
                Message::Call(call) => (FIRST_CLIENT, asks_again(call.key.is_some(), lang)),
                _ => continue,
            },
            What::Noted { note: Note::KnownKey { .. }, .. } => (
                SERVICE,
                say!(
                    lang,
                    "The service knows the key, and answers without charging again.",
                    "服务认出了这个键，直接答复，不再扣款。"
                ),
            ),
            What::Noted { note: Note::Charged { .. }, .. } if !is_before_first_sentence => {
                (SERVICE, say!(lang, "The service charges 5 again.", "服务又扣款 5。"))
            }
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn asks_again(has_key: bool, lang: Lang) -> String {
    match has_key {
        true => say!(lang, "The client asks again, with the same key.", "客户端带着同一个键重发。"),
        false => say!(
            lang,
            "The client asks again. Without a key, that looks like a new payment.",
            "客户端重发。没有键，它看起来就是一笔新的付款。"
        ),
    }
}
